/* The links that lead in: their keys and state. inward_take.c reads the parcels. */
#include "node/apps/oneway/engine/inward.h"

#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/apps/oneway/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <sys/param.h>

#define TAG_BYTES (NODE_ID_BYTES - (sizeof STORE_CARRIED_PREFIX - 1)) /* of a link's id, in the node id of its pages */

SCHEMA(inward_row, IS(1), RECORD(key, link_key), UINT(trusted_ms), UINT(silent_ms), UINT(series), UINT(number), UINT(written_ms),
       UINT(heartbeat_ms), UINT(heard_ms), UINT(settled), UINT(blocks), BOOL(damaged), BOOL(removed));

/* What changes with every parcel. The large sets are stored apart, and only when they change. */
struct inward_stored {
    struct inward_row row;
    struct bytes seen, names, former_names;
};
SCHEMA_FOR(inward_stored);
SCHEMA(inward_stored, RECORD(row, inward_row), BIN(seen), BIN(names), BIN(former_names));

struct inward_link *inward_find(const struct engine *engine, struct bytes name) {
    struct inward *inward = inward_of(engine);
    for (size_t i = 0; i < inward->count; i++)
        if (bytes_equal_text(name, inward->links[i].row.key.name)) return &inward->links[i];
    return NULL;
}

void inward_node_id(uint8_t out[static NODE_ID_BYTES], const struct inward_link *link) {
    memcpy(out, STORE_CARRIED_PREFIX, NODE_ID_BYTES - TAG_BYTES);
    memcpy(out + NODE_ID_BYTES - TAG_BYTES, link->row.key.link, TAG_BYTES);
}

void inward_keep(struct engine *engine, struct store_batch *batch, const struct inward_link *link, bool sets) {
    struct buf value = {0}, seen = {0};
    parcel_cursors_write(&seen, &link->seen);
    (void)inward_stored_write(&value, &(struct inward_stored){link->row, bytes_of_buf(&seen), bytes_of_buf(&link->names),
                                                              bytes_of_buf(&link->former_names)});
    value.failed |= seen.failed || link->names.failed || link->former_names.failed;
    buf_free(&seen);
    oneway_row_put(engine, batch, ROW_KEY(ROW_INWARD, link->row.key.name), &value);
    if (!sets) return;
    oneway_set_write(&value, &link->inventory);
    oneway_set_write(&value, &link->former);
    for (size_t i = 0; i < INWARD_CAUSES; i++) oneway_set_write(&value, &link->leaving[i]);
    placement_write(&value, &link->placed);
    oneway_row_put(engine, batch, ROW_KEY(ROW_INWARD_SETS, link->row.key.name), &value);
}

enum err inward_series_end(struct inward_link *link) {
    const enum err err = placement_inner(&link->placed, &link->former);
    if (err != OK) return err;
    buf_put(&link->former_names, bytes_of_buf(&link->names));
    buf_clear(&link->names);
    placement_free(&link->placed);
    spans_free(&link->inventory);
    spans_free(&link->seen);
    link->row.series = link->row.number = link->row.written_ms = link->row.settled = 0;
    link->row.damaged = false;
    return OK;
}

/* Adds the cursors of the link's pages to the set. */
static enum err pages_find(struct engine *engine, struct inward_link *link, struct spans *out) {
    struct page_head head;
    uint8_t node_id[NODE_ID_BYTES];
    enum err err = OK;
    inward_node_id(node_id, link);
    for (uint64_t cursor = 1; err == OK && (err = store_page_head(engine->store, cursor, &head)) == OK;) {
        cursor = head.cursor + head.item_count;
        if (memcmp(head.node_id, node_id, NODE_ID_BYTES) != 0) continue;
        link->row.blocks = MAX(link->row.blocks, head.seq);
        err = spans_add(out, head.cursor, cursor);
    }
    return err == ERR_NOT_FOUND ? OK : err;
}

/* Nothing says where the link's pages are, as after a repair that has lost its rows. */
static enum err pages_adopt(struct engine *engine, struct inward_link *link) {
    const enum err err = inward_series_end(link);
    return err == OK ? pages_find(engine, link, &link->former) : err;
}

/* The objects whose pages are gone are lacking again, and the parcels that are still in the folder may bring them. */
static enum err lost_forget(struct engine *engine, struct store_batch *batch, struct inward_link *link) {
    struct spans stored = {0};
    enum err err = pages_find(engine, link, &stored);
    if (err == OK) err = placement_keep_inner(&link->placed, &stored);
    spans_free(&stored);
    if (err != OK) return err;
    spans_free(&link->seen);
    inward_keep(engine, batch, link, true);
    return OK;
}

static enum err repair_follow(struct engine *engine) {
    bool repaired;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_INWARD_REPAIRED), NULL, &repaired);
    if (err != OK || !repaired) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = 0; err == OK && i < inward_of(engine)->count; i++)
        err = lost_forget(engine, batch, &inward_of(engine)->links[i]);
    if (err == OK) rows_drop(batch, ROW_KEY(ROW_INWARD_REPAIRED));
    store_commit(engine->store, batch, 0);
    return err;
}

/* --- the module --- */

static enum err sets_load(struct engine *engine, struct inward_link *link) {
    SCOPED struct buf sets = {0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_INWARD_SETS, link->row.key.name), &sets);
    struct cursor in = cursor_of(bytes_of_buf(&sets));
    if (err == OK) err = oneway_set_read(&link->inventory, &in);
    if (err == OK) err = oneway_set_read(&link->former, &in);
    for (size_t i = 0; err == OK && i < INWARD_CAUSES; i++) err = oneway_set_read(&link->leaving[i], &in);
    if (err == OK) err = placement_read(&link->placed, cursor_take(&in, in.left));
    return err == ERR_NOT_FOUND ? pages_adopt(engine, link) : err;
}

static enum err link_load(void *context, const struct stored_row *row) {
    struct inward *inward = inward_of(context);
    struct inward_stored stored;
    if (inward->count == CARRIED_LINKS_MAX || !inward_stored_read(&stored, row->value)) return ERR_CORRUPT;
    struct inward_link *link = &inward->links[inward->count++];
    link->row = stored.row;
    buf_put(&link->names, stored.names);
    buf_put(&link->former_names, stored.former_names);
    const enum err err = parcel_cursors_read(&link->seen, stored.seen);
    return err == OK ? sets_load(context, link) : err;
}

enum err inward_load(struct engine *engine) {
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_INWARD), link_load, engine);
    if (err == OK && inward_of(engine)->count > 0) err = repair_follow(engine);
    if (err == OK) inward_names_apply(engine);
    return err;
}

static void link_free(struct inward *inward, struct inward_link *link) {
    spans_free(&link->seen);
    buf_free(&link->names);
    buf_free(&link->former_names);
    spans_free(&link->inventory);
    placement_free(&link->placed);
    spans_free(&link->former);
    for (size_t i = 0; i < INWARD_CAUSES; i++) spans_free(&link->leaving[i]);
    *link = inward->links[--inward->count];
    secret_wipe(&inward->links[inward->count], sizeof *link);
}

void inward_free(struct engine *engine) {
    while (inward_of(engine)->count > 0) link_free(inward_of(engine), inward_of(engine)->links);
}

void inward_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&inward_client_of(client)->file);
}

/* --- requests --- */

void inward_drop(struct engine *engine, struct store_batch *batch, struct inward_link *link) {
    rows_erase(batch, ROW_KEY(ROW_INWARD, link->row.key.name));
    rows_erase(batch, ROW_KEY(ROW_INWARD_SETS, link->row.key.name));
    link_free(inward_of(engine), link);
    inward_names_apply(engine);
}

static enum err keep_now(struct engine *engine, const struct inward_link *link) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_erase(batch, ROW_KEY(ROW_INWARD, link->row.key.name)); /* an earlier secret */
    inward_keep(engine, batch, link, true);
    inward_names_apply(engine);
    return oneway_commit(engine, batch);
}

enum err inward_remove(struct engine *engine, struct inward_link *link) {
    enum err err = inward_series_end(link);
    if (err == OK) err = spans_join(&link->leaving[INWARD_RECALLED], &link->former);
    if (err != OK) return err;
    spans_free(&link->former);
    link->leaving_at[INWARD_RECALLED] = 0;
    link->row.removed = true;
    engine_wake_at(engine, 0);
    return keep_now(engine, link);
}

/* Sets *out to the link that the key belongs to, or to null for a new one. */
static enum err key_judge(struct engine *engine, struct client *client, const struct link_key *key, struct inward_link **out) {
    struct inward *inward = inward_of(engine);
    *out = NULL;
    for (size_t i = 0; i < inward->count; i++)
        if (memcmp(inward->links[i].row.key.link, key->link, TAG_BYTES) == 0) *out = &inward->links[i];
    if (memcmp(key->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_DENIED, "oneway.own-key");
    if (*out && (*out)->row.removed) return server_refuse_as(client, ERR_BUSY, "oneway.leaving");
    if (*out && key->made_ms < (*out)->row.key.made_ms) return server_refuse_as(client, ERR_DENIED, "oneway.later-key");
    if (!*out && inward_find(engine, bytes_of_text(key->name)))
        return server_refuse_as(client, ERR_EXISTS, "oneway.name-taken", WITH(name, key->name));
    if (!*out && inward->count == CARRIED_LINKS_MAX)
        return server_refuse_as(client, ERR_LIMIT, "oneway.too-many-in", WITH(most, CARRIED_LINKS_MAX));
    return OK;
}

/* Whoever had the old key may have written any series and number, so a new key begins without either. */
static enum err key_take(struct engine *engine, struct inward_link **link, struct link_key *key, bool *replaced) {
    struct inward *inward = inward_of(engine);
    const bool known = *link != NULL;
    if (known) memcpy(key->name, (*link)->row.key.name, sizeof key->name);
    if (!known) *link = &inward->links[inward->count++];
    *replaced = known && memcmp((*link)->row.key.public_key, key->public_key, sizeof key->public_key) != 0;
    (*link)->row.key = *key;
    if (known && !*replaced) return OK;
    (*link)->row.trusted_ms = (*link)->row.heard_ms = engine_wall_ms(engine);
    const enum err err = known ? inward_series_end(*link) : pages_adopt(engine, *link);
    if (err != OK && !known) link_free(inward, *link);
    return err;
}

enum err inward_ask_trust(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_parcel_trust *ask = frame->record;
    struct inward_link *link;
    struct link_key key;
    char mark[LINK_KEY_MARK_BYTES];
    bool replaced;
    enum err err = link_key_file_read(&key, ask->file);
    if (err != OK) return server_refuse_as(client, ERR_RANGE, "oneway.key-file", WITH(why, err_text(err)));
    if (!link_name_valid(ask->name)) return server_refuse_as(client, ERR_RANGE, "oneway.name", WITH(most, LINK_NAME_BYTES_MAX));
    snprintf(key.name, sizeof key.name, "%.*s", (int)ask->name.size, (const char *)ask->name.data);
    err = key_judge(engine, client, &key, &link);
    if (err == OK) err = key_take(engine, &link, &key, &replaced);
    secret_wipe(&key, sizeof key);
    if (err == OK && ask->silent_ms != 0) link->row.silent_ms = ask->silent_ms;
    if (err == OK) err = keep_now(engine, link);
    if (err != OK) return err;
    link_key_mark(mark, &link->row.key);
    return reply(client, frame, KEY("agency", link->row.key.agency), KEY("key", mark), KEY("link", link->row.key.name),
                 KEY("replaced", replaced));
}
