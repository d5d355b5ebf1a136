#include "node/engine/siblings/listing_grants.h"

#include "node/engine/runtime/runtime.h"

#include <stdio.h>
#include <string.h>

struct bytes listing_grant_key(struct listing_key *out, const uint8_t case_id[static CASE_ID_BYTES], const uint8_t *agency_id) {
    memcpy(out->case_id, case_id, sizeof out->case_id);
    memcpy(out->agency_id, agency_id, sizeof out->agency_id);
    return bytes_of(out, sizeof *out);
}

void listing_grant_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    const char *partner = "an unpinned agency";
    char hex[9];
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, key.data + CASE_ID_BYTES, CASE_KEY_BYTES) == 0) partner = engine->names[i].name;
    hex_encode(hex, bytes_of(key.data, 4));
    snprintf(out, ORIGIN_NAME_BYTES, "%s for %.64s", hex, partner);
}

struct bytes listing_grant_state(const struct engine *engine, struct bytes key) {
    struct case_row row;
    return case_row_find(engine, key.data, CASE_ROW_LISTING, key.data + CASE_ID_BYTES, &row) ? row.body : bytes_of(NULL, 0);
}

static struct grant_change change_of(const struct engine *engine, struct bytes key) {
    return (struct grant_change){.kind = ACCESS_LISTING, .key = key, .after = listing_grant_state(engine, key)};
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
    if (!batch) return ERR_MEMORY;
    memcpy(row.case_id, key.data, CASE_ID_BYTES);
    memcpy(row.key, key.data + CASE_ID_BYTES, CASE_KEY_BYTES);
    enum err err =
        state.size > 0 ? case_row_put(engine, batch, &row) : case_row_remove(engine, batch, row.case_id, row.kind, row.key);
    if (err == OK) err = listing_grant_note(engine, batch, key, by);
    store_commit(engine->store, batch, 0);
    return err;
}

/* --- rows from other nodes --- */

/* A change of a listed case may disclose more: it may open the case again, lower its label or add a record. */
static enum err case_changed(struct engine *engine, struct store_batch *batch, const uint8_t *case_id,
                             const struct origin *origin) {
    enum err err = OK;
    for (size_t i = 0; err == OK && i < engine->name_count; i++) {
        struct listing_key key;
        const struct origin_row row = {.change = change_of(engine, listing_grant_key(&key, case_id, engine->names[i].agency_id)),
                                       .origin = *origin,
                                       .at_ms = engine_wall_ms(engine)};
        if (row.change.after.size > 0) err = origin_add(engine, batch, &row);
    }
    return err;
}

static enum err entry_note(struct engine *engine, struct store_batch *batch, const struct case_entry *entry) {
    struct origin origin = {0};
    struct listing_key key;
    memcpy(origin.node_id, gossip_agency(engine->gossip, 0)->nodes[entry->from - 1].id, NODE_ID_BYTES);
    if (entry->row.kind != CASE_ROW_LISTING) return case_changed(engine, batch, entry->row.case_id, &origin);
    const struct grant_change change = change_of(engine, listing_grant_key(&key, entry->row.case_id, entry->row.key));
    return origin_note(engine, batch, &change, &origin);
}

static void gone_forget(struct engine *engine, struct store_batch *batch) {
    struct origin_row row;
    for (size_t i = origins_of(engine)->rows.count; i-- > 0;)
        if (origin_at(engine, i, &row) && row.change.kind == ACCESS_LISTING &&
            listing_grant_state(engine, row.change.key).size == 0)
            records_drop(&origins_of(engine)->rows, batch, i);
}

enum err listing_grants_load(struct engine *engine) {
    struct listing_grants *state = listing_grants_of(engine);
    for (const struct case_entry *entry; (entry = case_entry_after(engine, state->after));) state->after = entry->number;
    return OK;
}

void listing_grants_work(struct engine *engine) {
    struct listing_grants *state = listing_grants_of(engine);
    const struct case_entry *last = NULL;
    struct store_batch *batch = NULL;
    enum err err = OK;
    for (const struct case_entry *entry; (entry = case_entry_after(engine, state->after)); state->after = entry->number) {
        const struct case_row *row = &entry->row;
        const bool changes = (row->kind == CASE_ROW_CASE || row->kind == CASE_ROW_RECORD) && row->body.size > 0;
        const bool again =
            changes && last && last->from == entry->from && memcmp(last->row.case_id, row->case_id, CASE_ID_BYTES) == 0;
        const bool noted = entry->from != 0 && !again && (changes || row->kind == CASE_ROW_LISTING);
        if (!noted && row->kind != CASE_ROW_ERASURE) continue;
        if (!batch && !(batch = store_batch_new(engine->store))) return;
        if (row->kind == CASE_ROW_ERASURE) gone_forget(engine, batch);
        const enum err one = noted ? entry_note(engine, batch, entry) : OK;
        if (one != OK) err = one;
        last = entry;
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "the origin of a listing for hit/no-hit cannot be recorded: %s", err_text(err));
}
