#include "node/apps/hits/engine/hit_values.h"

#include "crypto/hash.h"
#include "node/apps/hits/engine/keyless.h"
#include "node/formats/stix/value_kind.h"

#include <stdlib.h>

struct collecting {
    struct hit_values *values;
    const struct hit_record_walk *walk; /* null: the value was typed */
    const struct country *home;
    struct random *random;
    uint32_t place; /* counts the values and persons found in the record so far */
    const char *why;
};

static void value_free(struct hit_value *value) {
    buf_free(&value->text);
    buf_free(&value->keys);
}

void hit_values_cut(struct hit_values *values, size_t count) {
    while (values->count > count) {
        values->key_count -= values->list[--values->count].key_count;
        value_free(&values->list[values->count]);
    }
    if (count > 0) return;
    free(values->list);
    *values = (struct hit_values){0};
}

struct keying {
    struct hit_value *value;
    size_t dated, dated_most; /* keys with a date of birth: how many were visited, and how many are kept */
};

static void key_add(void *context, const struct comparison_key *key) {
    struct keying *keying = context;
    if (key->grade == COMPARISON_NAME_AND_DATE && ++keying->dated > keying->dated_most) return;
    keying->value->kind = key->kind;
    keying->value->key_count++;
    /* Rows have only the grades that release 0.3.0 reads; find_put tells a number without its country by its text. */
    (void)hit_key_write(&keying->value->keys,
                        &(struct hit_key){key->grade == COMPARISON_NO_COUNTRY ? COMPARISON_SAME_VALUE : key->grade, key->key});
}

/* A value must fit into one question. A long name loses its rarest keys with the date: those with the year still hit. */
static const char *keys_make(struct hit_value *value, const struct particular *particular, const struct country *home) {
    struct keying keying = {value, 0, SIZE_MAX};
    const char *why = comparison_keys(particular, home, key_add, &keying);
    if (value->key_count <= HIT_POINTS_MAX) return why;
    keying = (struct keying){value, 0, keying.dated - (value->key_count - HIT_POINTS_MAX)};
    value->key_count = 0;
    buf_clear(&value->keys);
    return comparison_keys(particular, home, key_add, &keying);
}

static bool known(const struct hit_values *values, const struct hit_value *value) {
    for (size_t i = 0; i < values->count; i++)
        if (bytes_equal(bytes_of_buf(&values->list[i].text), bytes_of_buf(&value->text))) return true;
    return false;
}

/* Derives the key of the case row that stores an asked value, from the record's key and version and the value's place in it. So
   asking about the same version again finds the same row, and the key says nothing about the value. Other keys get another row,
   because the audit needs the earlier one. */
static void subject_name(struct hit_value *value, const struct collecting *collecting) {
    const struct case_row *row = collecting->walk->row;
    uint8_t version[8 + 4 + 1 + 2] = {0}, hash[HASH_BYTES];
    put_be64(version, row->changed_ms);
    put_be32(version + 8, collecting->place);
    version[12] = COMPARISON_REVISION;
    if (collecting->home) memcpy(version + 13, collecting->home->two, 2);
    hash_of(hash, "comity-hit-subject", bytes_of(row->key, CASE_KEY_BYTES), bytes_of(version, sizeof version));
    memcpy(value->subject, hash, CASE_KEY_BYTES);
    memcpy(value->record, row->key, CASE_KEY_BYTES);
}

void hit_values_move(struct hit_values *values, struct hit_value *value) {
    struct hit_value *grown = array_room(values->list, values->count, &values->capacity, sizeof *grown);
    if (grown) values->list = grown;
    values->failed |= !grown || value->text.failed || value->keys.failed;
    if (!grown || values->failed) return;
    grown[values->count++] = *value;
    values->key_count += value->key_count;
    value->text = value->keys = (struct buf){0};
}

static void particular_add(void *context, const struct particular *particular) {
    struct collecting *collecting = context;
    const struct hit_record_walk *walk = collecting->walk;
    struct hit_value value = {.typed = !walk};
    collecting->place++;
    /* Computing a name's keys is costly, so persons are skipped at once if their kind is not wanted. */
    if (walk && particular->kind == PARTICULAR_PERSON && !(walk->kinds >> COMPARISON_PERSON & 1)) return;
    particular_text(&value.text, particular);
    collecting->why = keys_make(&value, particular, collecting->home);
    if (walk)
        subject_name(&value, collecting);
    else
        random_bytes(collecting->random, value.subject, sizeof value.subject);
    const bool wanted = value.key_count > 0 && (!walk || (walk->kinds >> value.kind & 1));
    if (wanted && !known(collecting->values, &value)) hit_values_move(collecting->values, &value);
    value_free(&value);
}

const char *hit_values_typed(struct hit_values *values, struct bytes text, const struct country *home, struct random *random) {
    struct collecting collecting = {.values = values, .home = home, .random = random};
    char handle[IDENTIFIER_BYTES];
    if (value_kind_handle(handle, text)) return KEYLESS_HANDLE;
    const char *why = particulars_of_text(text, particular_add, &collecting);
    return why ? why : collecting.why;
}

void hit_values_of_record(struct hit_values *values, const struct hit_record_walk *walk) {
    struct collecting collecting = {.values = values, .walk = walk, .home = walk->home};
    if (!particulars_of_item(walk->item, particular_add, &collecting)) values->failed = true;
}
