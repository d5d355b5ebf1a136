#include "node/engine/holdings/own_records/case_history.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>
#include <sys/param.h>

#define SHOWN_BYTES (256 * 1024) /* older changes are left out once the rows are so long */

SCHEMA(case_change, IS(1), STR(by, 1, PRINCIPAL_TEXT_BYTES), STR(confirmed_by, 0, PRINCIPAL_TEXT_BYTES), UINT(at_ms));

/* --- a record's changes --- */

struct dated {
    uint64_t at_ms;
    uint8_t key[CASE_KEY_BYTES];
};

static int newest_first(const void *one, const void *other) {
    const struct dated *a = one, *b = other;
    return a->at_ms != b->at_ms ? (a->at_ms > b->at_ms ? -1 : 1) : memcmp(a->key, b->key, CASE_KEY_BYTES);
}

/* Appends a struct dated for each, newest first, and returns their number. */
static size_t changes_list(struct buf *out, const struct engine *engine, const struct case_row *record) {
    struct case_change change;
    struct case_row row;
    for (uint32_t at = 0; case_row_about(engine, record, &at, &row);) {
        if (row.kind != NOTE_CHANGE || !case_change_read(&change, row.body)) continue;
        struct dated dated = {.at_ms = change.at_ms};
        memcpy(dated.key, row.key, CASE_KEY_BYTES);
        buf_put_raw(out, &dated, sizeof dated);
    }
    const size_t count = out->failed ? 0 : out->size / sizeof(struct dated);
    if (count > 1) qsort(out->data, count, sizeof(struct dated), newest_first);
    return count;
}

void case_history_keys(struct buf *out, const struct engine *engine, const struct case_row *record) {
    SCOPED struct buf list = {0};
    for (size_t i = changes_list(&list, engine, record); i-- > 0;)
        buf_put_raw(out, ((const struct dated *)(const void *)list.data)[i].key, CASE_KEY_BYTES);
    out->failed |= list.failed;
}

static struct bytes body_of(const struct engine *engine, const struct case_row *record, uint64_t kind, const uint8_t *key) {
    struct case_row row;
    return case_row_find(engine, record->case_id, kind, key, &row) ? row.body : bytes_of(NULL, 0);
}

/* --- storing --- */

/* `seed` tells the changes of one record apart. */
static enum err pair_put(struct engine *engine, struct store_batch *batch, const struct case_row *record, struct bytes seed,
                         struct bytes change, struct bytes earlier) {
    struct case_row row = {.kind = NOTE_CHANGE, .about = bytes_of(record->key, CASE_KEY_BYTES), .body = change};
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-case-change", row.about, seed);
    memcpy(row.case_id, record->case_id, CASE_ID_BYTES);
    memcpy(row.key, hash, CASE_KEY_BYTES);
    const enum err err = case_row_put(engine, batch, &row);
    row.kind = CASE_ROW_EARLIER;
    row.body = earlier;
    return err == OK && earlier.size > 0 ? case_row_put(engine, batch, &row) : err;
}

static enum err change_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                           const struct case_row *record, struct bytes earlier, uint64_t at_ms) {
    const char *first = acting_of(engine)->first;
    char who[PRINCIPAL_TEXT_BYTES];
    SCOPED struct buf body = {0};
    uint8_t seed[CASE_KEY_BYTES];
    principal_text(who, &client->principal);
    random_bytes(&engine->random, seed, sizeof seed);
    const struct case_change change = {bytes_of_text(first[0] ? first : who), bytes_of_text(first[0] ? who : ""), at_ms};
    enum err err = case_change_write(&body, &change);
    if (err == OK) err = pair_put(engine, batch, record, bytes_of(seed, sizeof seed), bytes_of_buf(&body), earlier);
    return err;
}

/* A corrected value has another key, and was still entered by the same person. */
static enum err entered_carry(struct engine *engine, struct store_batch *batch, const struct case_row *before,
                              const struct case_row *record) {
    struct case_row row = *record;
    row.kind = NOTE_ENTERED;
    row.about = bytes_of(record->key, CASE_KEY_BYTES);
    row.body = body_of(engine, before, NOTE_ENTERED, before->key);
    return row.body.size == 0 || body_of(engine, record, NOTE_ENTERED, record->key).size > 0 ? OK
                                                                                             : case_row_put(engine, batch, &row);
}

enum err case_history_add(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *before, const uint8_t key[static CASE_KEY_BYTES]) {
    struct case_row record;
    SCOPED struct buf list = {0};
    if (!case_row_find(engine, before->case_id, CASE_ROW_RECORD, key, &record)) return ERR_NOT_FOUND;
    const size_t count = changes_list(&list, engine, before);
    const struct dated *changes = (const void *)list.data;
    enum err err = buf_result(&list);
    /* The copies get new keys: at a sibling, the removal of `before` may come first, and would beat rows with the old ones. */
    for (size_t i = 0; err == OK && i < count && memcmp(key, before->key, CASE_KEY_BYTES) != 0; i++)
        err = pair_put(engine, batch, &record, bytes_of(changes[i].key, CASE_KEY_BYTES),
                       body_of(engine, before, NOTE_CHANGE, changes[i].key),
                       body_of(engine, before, CASE_ROW_EARLIER, changes[i].key));
    if (err == OK) err = entered_carry(engine, batch, before, &record);
    const uint64_t at_ms = MAX(MAX(engine_wall_ms(engine), record.changed_ms), count > 0 ? changes[0].at_ms + 1 : 0);
    if (err == OK) err = change_put(engine, batch, client, &record, before->body, at_ms);
    return err == ERR_FULL ? OK : err; /* the record has changed, and is shown without the rest */
}

enum err own_record_put(struct engine *engine, struct store_batch *batch, const struct client *client, const struct case_row *row,
                        const struct case_row *before) {
    struct case_row earlier = before ? *before : (struct case_row){0};
    SCOPED struct buf body = {0};
    struct item item;
    buf_put(&body, earlier.body);
    earlier.body = bytes_of_buf(&body);
    enum err err = body.failed ? ERR_MEMORY : item_decode(&item, row->body);
    if (err == OK) err = case_row_put(engine, batch, row);
    if (err == OK && !before && own_record_listed(&item)) err = case_entered_put(engine, batch, client, row);
    /* The parts of a file change only with it. */
    if (err == OK && before && own_record_listed(&item)) err = case_history_add(engine, batch, client, &earlier, row->key);
    return err;
}

/* --- showing --- */

static void change_row(struct document_rows *out, const struct case_change *change, const struct item *item) {
    struct document_rows fields = {0};
    struct document_rows roles = {0};
    if (item) {
        amendment_fields(&fields, item);
        roles_rows(&roles, roles_of(item->text));
        document_row(out, KEY("at_ms", change->at_ms), KEY("by", change->by), KEY("confirmed_by", change->confirmed_by),
                     KEY("fields", &fields), KEY("roles", &roles), KEY_IF(pack_utf8_valid(item->text), KEY("text", item->text)),
                     KEY("title", TITLE_OF(item)), KEY("type", item->type));
    } else {
        document_row(out, KEY("at_ms", change->at_ms), KEY("by", change->by), KEY("confirmed_by", change->confirmed_by));
    }
    out->values.failed |= roles.values.failed;
    buf_free(&fields.values);
    buf_free(&roles.values);
}

uint64_t case_history_rows(struct document_rows *out, struct engine *engine, const struct client *client,
                           const struct case_row *record) {
    SCOPED struct buf list = {0};
    struct own_record earlier;
    struct case_change change;
    struct case_row row;
    uint64_t seen = 0;
    const size_t count = changes_list(&list, engine, record);
    const struct dated *changes = (const void *)list.data;
    for (size_t i = 0; i < count; i++) {
        const bool kept = case_row_find(engine, record->case_id, CASE_ROW_EARLIER, changes[i].key, &row);
        if (kept && !own_record_shown(engine, client, &row, &earlier)) continue;
        if (seen++ >= CASE_HISTORY_SHOWN_MAX || out->values.size > SHOWN_BYTES) continue;
        if (case_change_read(&change, body_of(engine, record, NOTE_CHANGE, changes[i].key)))
            change_row(out, &change, kept ? &earlier.item : NULL);
    }
    out->values.failed |= list.failed;
    return seen;
}
