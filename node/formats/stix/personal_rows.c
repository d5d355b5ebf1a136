#include "node/formats/stix/personal_rows.h"

#include "node/formats/stix/particulars.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/identifier_scan.h"

#include <stdlib.h>
#include <string.h>

#define NAME_WORDS_MAX 8
#define TIES_DEEP      16 /* objects in a chain from a person; a longer one spares nothing */

void personal_rows_free(struct personal_rows *rows) {
    hashtable_free(&rows->keys);
    buf_free(&rows->ties);
    *rows = (struct personal_rows){0};
}

static bool has(const struct personal_rows *rows, uint64_t key) { return hashtable_find(&rows->keys, key) != NULL; }

/* True: it is new. */
static bool key_add(struct personal_rows *rows, uint64_t key) {
    const enum err err = hashtable_note(&rows->keys, key);
    rows->failed |= err == ERR_MEMORY;
    return err == OK;
}

static uint64_t place_key(const struct intake_place *place) {
    const uint64_t numbers[] = {place->sheet, place->line, place->index};
    return hashtable_hash(bytes_of(numbers, sizeof numbers));
}

static uint64_t id_key(struct bytes id) { return hashtable_hash(id) | 1; }

/* --- names: a text names a person if two words of the name stand side by side, in either order --- */

/* The caller frees the words. Null: out of memory. */
static char *words_of(struct bytes text) {
    const size_t room = 2 * text.size + 2;
    char *words = malloc(room);
    if (words) (void)fold_scripts(words, room, text, false);
    return words;
}

static uint64_t word_next(const char **words) {
    const size_t size = strcspn(*words, " ");
    const uint64_t key = hashtable_hash(bytes_of(*words, size));
    *words += size + ((*words)[size] == ' ');
    return key;
}

static void name_add(struct personal_rows *rows, struct bytes name) {
    uint64_t keys[NAME_WORDS_MAX];
    size_t count = 0;
    char *words = words_of(name);
    rows->failed |= !words;
    for (const char *at = words; at && *at && count < NAME_WORDS_MAX; count++) {
        keys[count] = word_next(&at);
        for (size_t i = 0; i < count; i++) key_add(rows, keys[i] + keys[count]);
    }
    if (count == 1) key_add(rows, keys[0]);
    free(words);
}

static void on_identifier(void *any, const struct identifier_found *found) {
    *(bool *)any |= !found->guessed && found->identifier.kind != IDENTIFIER_WALLET;
}

static bool mentions_person(const struct personal_rows *rows, struct bytes text) {
    if (text.size == 0) return false;
    char *words = words_of(text);
    bool found = !words || memchr(text.data, '@', text.size);
    uint64_t last = 0;
    for (const char *at = words; !found && *at;) {
        const uint64_t word = word_next(&at);
        found = has(rows, word) || has(rows, last + word);
        last = word;
    }
    free(words);
    if (!found) identifier_scan(text, IDENTIFIERS_EVIDENT, on_identifier, &found);
    return found;
}

/* --- the first reading --- */

void personal_rows_note(struct personal_rows *rows, const struct intake_place *place, struct bytes name) {
    rows->any = true;
    key_add(rows, place_key(place));
    if (name.size > 0) name_add(rows, name);
}

struct noting {
    struct personal_rows *rows;
    bool person;
};

static void on_particular(void *context, const struct particular *particular) {
    struct noting *noting = context;
    noting->person |= particular->kind == PARTICULAR_IDENTIFIER && particular->identifier.kind != IDENTIFIER_WALLET;
    if (noting->person && particular->kind == PARTICULAR_PERSON) name_add(noting->rows, particular->name);
}

static void on_reference(void *ties, struct bytes id, enum reference_kind kind) {
    if (kind == REFERENCE_PROPERTY) buf_put_u64(ties, id_key(id));
}

void personal_rows_note_object(struct personal_rows *rows, const struct item *item) {
    struct noting noting = {rows, personal_itself(item)};
    rows->failed |= !particulars_of_item(item, on_particular, &noting);
    rows->any |= noting.person;
    if (noting.person) key_add(rows, id_key(item->id));
    /* These list all that a file has. */
    if (bytes_equal_text(item->type, "report") || bytes_equal_text(item->type, "grouping")) return;
    buf_put_u64(&rows->ties, id_key(item->id));
    rows->failed |= references_each(item->text, on_reference, &rows->ties) != OK;
    buf_put_u64(&rows->ties, 0);
}

/* Ties each object's ids to the persons if one of them is. False: none was added. */
static bool ties_spread(struct personal_rows *rows) {
    const uint8_t *const keys = rows->ties.data;
    bool added = false;
    for (size_t at = 0, end; at < rows->ties.size; at = end + 8) {
        bool tied = false;
        for (end = at; get_be64(keys + end) != 0; end += 8) tied |= has(rows, get_be64(keys + end));
        for (size_t i = at; tied && i < end; i += 8) added |= key_add(rows, get_be64(keys + i));
    }
    return added;
}

void personal_rows_end(struct personal_rows *rows) {
    rows->failed |= rows->ties.failed;
    for (size_t deep = 0; !rows->failed && ties_spread(rows); deep++) rows->failed |= deep == TIES_DEEP;
    buf_free(&rows->ties);
}

/* --- the second --- */

static bool is_technical(struct observable value) { return value.kind != OBSERVABLE_TEXT && value.kind != OBSERVABLE_EMAIL; }

bool personal_rows_spare(const struct personal_rows *rows, const struct intake_place *place, struct observable value,
                         const struct bytes *texts, size_t count) {
    if (!is_technical(value) || has(rows, place_key(place))) return false;
    for (size_t i = 0; i < count; i++)
        if (mentions_person(rows, texts[i])) return false;
    return value.kind != OBSERVABLE_URL || !mentions_person(rows, value.value);
}

bool personal_rows_spare_object(const struct personal_rows *rows, const struct item *item) {
    if (!bytes_equal_text(item->type, "indicator") || item->observable_count == 0 || has(rows, id_key(item->id))) return false;
    for (size_t i = 0; i < item->observable_count; i++)
        if (!is_technical(item->observables[i])) return false;
    return !mentions_person(rows, item->text);
}
