#include "node/engine/sharing/siblings/case_grants.h"

#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/decisions.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

struct bytes case_grant_key(struct case_grant_key *out, const uint8_t case_id[static CASE_ID_BYTES], const uint8_t *row_key) {
    memcpy(out->case_id, case_id, sizeof out->case_id);
    memcpy(out->row_key, row_key, sizeof out->row_key);
    return bytes_of(out, sizeof *out);
}

/* --- listings --- */

void listing_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    const char *partner = "an unpinned agency";
    char hex[9];
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, key.data + CASE_ID_BYTES, CASE_KEY_BYTES) == 0) partner = engine->names[i].name;
    hex_encode(hex, bytes_of(key.data, 4));
    snprintf(out, ORIGIN_NAME_BYTES, "%s for %.64s", hex, partner);
}

static struct bytes listing_body(const struct engine *engine, struct bytes key) {
    struct case_row row;
    return case_row_find(engine, key.data, CASE_ROW_LISTING, key.data + CASE_ID_BYTES, &row) ? row.body : bytes_of(NULL, 0);
}

static struct grant_change change_of(const struct engine *engine, struct bytes key) {
    return (struct grant_change){.kind = ACCESS_LISTING, .key = key, .after = listing_body(engine, key)};
}

enum err listing_grant_state(struct buf *out, const struct engine *engine, struct bytes key) {
    buf_put(out, listing_body(engine, key));
    return buf_result(out);
}

enum err listing_grant_note(struct engine *engine, struct store_batch *batch, struct bytes key, const char *by) {
    const struct grant_change change = change_of(engine, key);
    struct origin origin = origin_here(engine, ACCESS_LISTING);
    snprintf(origin.by, sizeof origin.by, "%s", by);
    return origin_note(engine, batch, &change, &origin);
}

enum err listing_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    struct case_row row = {.kind = CASE_ROW_LISTING, .body = state};
    struct store_batch *batch = store_batch_new(engine->store);
    memcpy(row.case_id, key.data, CASE_ID_BYTES);
    memcpy(row.key, key.data + CASE_ID_BYTES, CASE_KEY_BYTES);
    enum err err =
        state.size > 0 ? case_row_put(engine, batch, &row) : case_row_remove(engine, batch, row.case_id, row.kind, row.key);
    if (err == OK) err = listing_grant_note(engine, batch, key, by);
    store_commit(engine->store, batch, 0);
    return err;
}

/* --- labels --- */

static bool labelled_find(const struct engine *engine, struct bytes key, struct case_row *out) {
    const uint8_t *row_key = key.data + CASE_ID_BYTES;
    return case_row_find(engine, key.data, sodium_is_zero(row_key, CASE_KEY_BYTES) ? CASE_ROW_CASE : CASE_ROW_RECORD, row_key, out);
}

void label_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    char case_id[9], record[9];
    (void)engine;
    hex_encode(case_id, bytes_of(key.data, 4));
    hex_encode(record, bytes_of(key.data + CASE_ID_BYTES, 4));
    const bool whole = sodium_is_zero(key.data + CASE_ID_BYTES, CASE_KEY_BYTES);
    snprintf(out, ORIGIN_NAME_BYTES, "%s%s%s", case_id, whole ? "" : "/", whole ? "" : record);
}

void label_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    buf_put(out, now.size == 1 && change->before.size == 1 && change->before.data[0] > now.data[0] ? change->before : now);
}

enum err label_grant_state(struct buf *out, const struct engine *engine, struct bytes key) {
    struct case_row row;
    if (labelled_find(engine, key, &row)) buf_put_u8(out, (uint8_t)case_row_label(&row));
    return buf_result(out);
}

enum err label_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    struct case_row row;
    SCOPED struct buf body = {0};
    (void)by;
    if (state.size != 1 || state.data[0] > TLP_RED || !labelled_find(engine, key, &row)) return ERR_NOT_FOUND;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = case_row_relabelled(&body, &row, (enum tlp)state.data[0]);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    store_commit(engine->store, batch, 0);
    return err;
}

static enum err lowering_note(struct engine *engine, struct store_batch *batch, const struct case_entry *entry,
                              const struct origin *origin) {
    struct case_grant_key key;
    if (entry->label_before == TLP_NONE || entry->row.body.size == 0) return OK;
    const uint8_t before = entry->label_before, after = (uint8_t)case_row_label(&entry->row);
    const struct grant_change change = {.kind = ACCESS_CASE_LABEL,
                                        .key = case_grant_key(&key, entry->row.case_id, entry->row.key),
                                        .generation = entry->row.changed_ms,
                                        .before = bytes_of(&before, 1),
                                        .after = bytes_of(&after, 1)};
    return after < before ? origin_note(engine, batch, &change, origin) : OK;
}

/* --- rows from other nodes --- */

static bool is_change(const struct case_row *row) { return row->kind <= CASE_ROW_RECORD && row->body.size > 0; }

/* A change of a listed case may disclose more: it may open the case again, lower its label or add a record. */
static enum err case_changed(struct engine *engine, struct store_batch *batch, const uint8_t *case_id,
                             const struct origin *origin) {
    enum err err = OK;
    for (size_t i = 0; err == OK && i < engine->name_count; i++) {
        struct case_grant_key key;
        const struct origin_row row = {.change = change_of(engine, case_grant_key(&key, case_id, engine->names[i].agency_id)),
                                       .origin = *origin,
                                       .at_ms = engine_wall_ms(engine)};
        if (row.change.after.size > 0) err = origin_add(engine, batch, &row);
    }
    return err;
}

/* `again`: the row before it was of the same case and node. */
static enum err entry_note(struct engine *engine, struct store_batch *batch, const struct case_entry *entry, bool again) {
    const struct case_row *row = &entry->row;
    struct origin origin = {0};
    struct case_grant_key key;
    memcpy(origin.node_id, gossip_agency(engine->gossip, 0)->nodes[entry->from - 1].id, NODE_ID_BYTES);
    if (row->kind == CASE_ROW_LISTING) {
        const struct grant_change change = change_of(engine, case_grant_key(&key, row->case_id, row->key));
        return origin_note(engine, batch, &change, &origin);
    }
    if (row->kind != CASE_ROW_SEEN && row->kind != NOTE_END) decision_work_came(engine, WORK_CASE, entry->from - 1u);
    const enum err err = lowering_note(engine, batch, entry, &origin);
    return err == OK && is_change(row) && !again ? case_changed(engine, batch, row->case_id, &origin) : err;
}

enum err case_grants_load(struct engine *engine) {
    struct case_grants *state = case_grants_of(engine);
    for (const struct case_entry *entry; (entry = case_entry_after(engine, state->after));) state->after = entry->number;
    state->tags = tag_rows_of(engine)->next - 1;
    return OK;
}

void case_grants_work(struct engine *engine) {
    struct case_grants *state = case_grants_of(engine);
    const struct case_entry *last = NULL;
    struct store_batch *batch = NULL;
    enum err err = OK;
    for (const struct case_entry *entry; (entry = case_entry_after(engine, state->after)); state->after = entry->number) {
        const struct case_row *row = &entry->row;
        const bool again = last && last->from == entry->from && memcmp(last->row.case_id, row->case_id, CASE_ID_BYTES) == 0;
        if (entry->from == 0 && row->kind != CASE_ROW_ERASURE) continue;
        if (!batch) batch = store_batch_new(engine->store);
        if (row->kind == CASE_ROW_ERASURE) {
            origins_forget_gone(engine, batch, ACCESS_LISTING);
            origins_forget_gone(engine, batch, ACCESS_CASE_LABEL);
        }
        const enum err one = entry->from != 0 ? entry_note(engine, batch, entry, again) : OK;
        if (one != OK) err = one;
        last = is_change(row) ? entry : NULL;
    }
    for (const struct case_entry *entry; (entry = case_entry_after(engine, state->tags)); state->tags = entry->number)
        if (entry->from != 0) decision_work_came(engine, WORK_TAG, entry->from - 1u);
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "the origin of a change to a case cannot be recorded: %s", err_text(err));
}
