#include "node/engine/base/ledger/subject_rules.h"

#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/formats/text/person.h"
#include "node/formats/values/search_key.h"

#include <string.h>

/* Keeps one of the texts under which the ledger hashes a name. The words with a date of birth replace the same words without it. */
static void name_text_take(void *context, enum ledger_name kind, struct bytes text) {
    struct subject_meanings *meanings = context;
    meanings->name_count += kind == LEDGER_NAME_WORDS;
    *(kind == LEDGER_NAME_SOUND ? &meanings->sounds[meanings->sound_count++] : &meanings->names[meanings->name_count - 1]) =
        arena_copy(&meanings->arena, text);
}

bool subject_meanings_guess(struct subject_meanings *out, struct bytes value) {
    struct name name;
    struct bytes words;
    uint32_t born;
    if (name_split_birth(value, &words, &born) && name_read(&name, words)) ledger_name_texts(&name, born, name_text_take, out);
    person_wanted_of(&out->wanted, value);
    out->count = observable_guess_same(out->list, value, &out->arena);
    for (size_t i = 0; i < out->count; i++) {
        uint8_t room[ITEM_VALUE_BYTES_MAX];
        const struct bytes key = search_key_for_identity(out->list[i], room).value;
        if (!bytes_equal(key, out->list[i].value)) out->keys[i] = arena_copy(&out->arena, key);
    }
    if (out->count > 0 && value.size <= ITEM_ID_BYTES_MAX)
        out->list[out->count++] = (struct observable){.kind = (enum observable_kind)0, .value = value};
    return out->count > 0;
}

enum subject_match subject_in_kept(const struct item *item, struct bytes value) {
    struct person_wanted wanted;
    person_wanted_of(&wanted, value);
    return subject_in_item(item, &wanted);
}

enum subject_match subject_in_item(const struct item *item, const struct person_wanted *wanted) {
    SCOPED struct buf scratch = {0};
    const enum person_closeness closeness = ledger_match(wanted, item, &scratch).closeness;
    if (closeness == PERSON_EXACT || bytes_equal(item->id, wanted->value)) return SUBJECT_EXACT;
    return closeness == PERSON_ABSENT ? SUBJECT_ABSENT : SUBJECT_SIMILAR_NAME;
}

bool subject_told(struct subject_asked asked, const struct item *item) {
    for (const struct observable *each = asked.list; each < asked.list + asked.count; each++)
        if (ledger_asked_tells(item, *each) || (each->kind == 0 && subject_in_kept(item, each->value) == SUBJECT_EXACT))
            return true;
    return false;
}

enum subject_match subject_in_row(const struct subject_meanings *meanings, struct bytes details,
                                  const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    for (size_t i = 0; i < meanings->count; i++) {
        const uint8_t kind = (uint8_t)meanings->list[i].kind;
        if (ledger_details_asked(details, salt, kind, meanings->list[i].value)) return SUBJECT_EXACT;
        if (meanings->keys[i].size > 0 && ledger_details_asked(details, salt, kind, meanings->keys[i])) return SUBJECT_EXACT;
    }
    for (size_t i = 0; i < meanings->name_count; i++)
        if (ledger_details_asked(details, salt, OBSERVABLE_TEXT, meanings->names[i])) return SUBJECT_EXACT;
    for (size_t i = 0; i < meanings->sound_count; i++)
        if (ledger_details_asked(details, salt, OBSERVABLE_TEXT, meanings->sounds[i])) return SUBJECT_SIMILAR_NAME;
    return SUBJECT_ABSENT;
}

enum subject_match subject_in_reason(const struct subject_meanings *meanings, struct bytes details) {
    static const char *const keys[] = {"about", "reason"};
    enum subject_match match = SUBJECT_ABSENT;
    for (size_t i = 0; i < countof(keys) && match != SUBJECT_EXACT; i++) {
        const struct bytes text = ledger_details_str(details, keys[i]);
        const enum person_closeness closeness =
            text.size > 0 ? person_find(&meanings->wanted, text, bytes_of(NULL, 0)).closeness : PERSON_ABSENT;
        if (closeness != PERSON_ABSENT) match = closeness == PERSON_EXACT ? SUBJECT_EXACT : SUBJECT_SIMILAR_NAME;
    }
    return match;
}

bool subject_row_block(const struct disclosure_row *row, struct bytes details, uint8_t node_id[static NODE_ID_BYTES],
                       uint64_t *seq) {
    if (row->kind != DISCLOSURE_OUT && row->kind != DISCLOSURE_IN) return false;
    const struct bytes node = ledger_details_bin(details, "node");
    if (node.size != NODE_ID_BYTES) return false;
    memcpy(node_id, node.data, NODE_ID_BYTES);
    *seq = ledger_details_uint(details, "seq");
    return true;
}
