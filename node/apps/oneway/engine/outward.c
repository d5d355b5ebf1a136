/* The links that lead out: their keys and state, and what a recall means for them. outward_parcel.c makes the parcels. */
#include "node/apps/oneway/engine/outward.h"

#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/apps/oneway/requests.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

SCHEMA(outward_row, IS(1), RECORD(key, link_key), FIXED(seed), UINT(series), UINT(number), UINT(written_ms), UINT(life),
       UINT(named), UINT(turn), UINT(turned_ms), UINT(unconfirmed));

struct outward_link *outward_find(const struct engine *engine, struct bytes name) {
    struct outward *outward = outward_of(engine);
    for (size_t i = 0; i < outward->count; i++)
        if (bytes_equal_text(name, outward->links[i].row.key.name)) return &outward->links[i];
    return NULL;
}

void outward_keep(struct engine *engine, struct store_batch *batch, const struct outward_link *link, bool sets) {
    struct buf value = {0};
    (void)outward_row_write(&value, &link->row);
    oneway_row_put(engine, batch, ROW_KEY(ROW_OUTWARD, link->row.key.name), &value);
    if (!sets) return;
    oneway_set_write(&value, &link->sent);
    oneway_set_write(&value, &link->crossed);
    oneway_set_write(&value, &link->personal);
    oneway_row_put(engine, batch, ROW_KEY(ROW_OUTWARD_SETS, link->row.key.name), &value);
}

/* A series is named by its time, so that it also follows those that a backup does not know. */
void outward_series_begin(struct engine *engine, struct outward_link *link) {
    link->row.series = MAX(engine_wall_ms(engine), link->row.series + 1);
    link->row.life = tombstones_of(engine)->last;
    link->row.number = link->row.written_ms = link->row.named = link->row.turned_ms = 0;
    link->beat_ms = 0;
    link->restored = false;
    spans_free(&link->sent);
}

/* --- renewals --- */

void outward_renewals_drop(struct outward_link *link) {
    for (size_t i = 0; i < link->renewal_count; i++) spans_free(&link->renewals[i].cursors);
    link->renewal_count = 0;
}

/* Null: there is no room. */
static struct parcel_renewal *renewal_of(struct outward_link *link, uint64_t renewed_ms) {
    for (size_t i = link->renewal_count; i-- > 0;)
        if (link->renewals[i].renewed_ms == renewed_ms) return &link->renewals[i];
    if (link->renewal_count == PARCEL_RENEWALS_MAX) return NULL;
    struct parcel_renewal *grown = array_room(link->renewals, link->renewal_count, &link->renewal_capacity, sizeof *grown);
    if (!grown) return NULL;
    link->renewals = grown;
    grown[link->renewal_count] = (struct parcel_renewal){.renewed_ms = renewed_ms};
    return &grown[link->renewal_count++];
}

static void renewed(struct engine *engine, struct span block, struct bytes items, uint64_t renewed_ms) {
    struct outward *outward = outward_of(engine);
    const uint64_t first = block.from;
    for (struct outward_link *link = outward->links; link < outward->links + outward->count; link++) {
        struct parcel_renewal *renewal = NULL;
        for (size_t i = 0; i < 8 * items.size && first + i < block.until; i++) {
            if (!(items.data[i / 8] >> i % 8 & 1) || !spans_has(&link->sent, first + i)) continue;
            if (!renewal) renewal = renewal_of(link, renewed_ms);
            if (!renewal || spans_add(&renewal->cursors, first + i, first + i + 1) != OK) break;
        }
    }
}

/* --- the module --- */

static enum err link_load(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    struct outward *outward = outward_of(engine);
    SCOPED struct buf sets = {0};
    if (outward->count == CARRIED_LINKS_MAX) return ERR_CORRUPT;
    struct outward_link *link = &outward->links[outward->count++];
    if (!outward_row_read(&link->row, row->value)) return ERR_CORRUPT;
    enum err err = rows_need(engine->store, ROW_KEY(ROW_OUTWARD_SETS, link->row.key.name), &sets);
    struct cursor in = cursor_of(bytes_of_buf(&sets));
    if (err == OK) err = oneway_set_read(&link->sent, &in);
    if (err == OK) err = oneway_set_read(&link->crossed, &in);
    if (err == OK) err = oneway_set_read(&link->personal, &in);
    return err == ERR_NOT_FOUND ? OK : err;
}

enum err outward_load(struct engine *engine) {
    carried_of(engine)->renewed = renewed;
    return rows_load(engine->store, ROW_RANGE(ROW_OUTWARD), link_load, engine);
}

static void link_free(struct outward_link *link) {
    outward_renewals_drop(link);
    free(link->renewals);
    stock_free(&link->stock);
    spans_free(&link->sent);
    spans_free(&link->crossed);
    spans_free(&link->personal);
    spans_free(&link->last);
    secret_wipe(link, sizeof *link);
}

void outward_free(struct engine *engine) {
    for (; outward_of(engine)->count > 0; outward_of(engine)->count--)
        link_free(&outward_of(engine)->links[outward_of(engine)->count - 1]);
}

/* A repair that has lost something keeps the node's id, and may still give cursors anew. */
void outward_work(struct engine *engine) {
    for (size_t i = 0; engine->replaying && i < outward_of(engine)->count; i++) outward_of(engine)->links[i].restored = true;
}

/* The inner node knows an object's own end, and needs no parcel for it. */
void outward_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct outward *outward = outward_of(engine);
    for (struct outward_link *link = outward->links; link < outward->links + outward->count; link++) {
        stock_withdrawn(&link->stock, object->cursor);
        if (!spans_has(&link->crossed, object->cursor) || lifetime_over(object->item, engine_wall_ms(engine))) continue;
        carried_left_put(engine, batch, object->item->id, link->row.key.name);
        link->row.unconfirmed++;
    }
}

void outward_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    const struct outward *outward = outward_of(engine);
    struct recall_place place;
    uint32_t held;
    for (const struct outward_link *link = outward->links; link < outward->links + outward->count; link++) {
        if (link->personal.count == 0 || !recall_place_find(engine, node_id, recall->block, &place)) continue;
        for (uint32_t i = 0; i < 8u * recall->map_bytes; i++) {
            if (!recall_marked(recall, i) || !recall_place_of(&place, i, &held) || !spans_has(&link->personal, place.cursor + held))
                continue;
            passed_on_unconfirmed(engine, batch, node_id, recall->block);
            return;
        }
    }
}

/* --- requests --- */

static enum err keys_make(struct engine *engine, struct outward_link *link) {
    struct link_key *key = &link->row.key;
    struct store_batch *batch = store_batch_new(engine->store);
    snprintf(key->agency, sizeof key->agency, "%s", engine->own_name);
    memcpy(key->agency_id, engine->agency_id, AGENCY_ID_BYTES);
    key->made_ms = MAX(engine_wall_ms(engine), key->made_ms + 1);
    random_bytes(&engine->random, link->row.seed, sizeof link->row.seed);
    random_bytes(&engine->random, key->secret, sizeof key->secret);
    sign_public_of_seed(key->public_key, link->row.seed);
    outward_series_begin(engine, link);
    rows_erase(batch, ROW_KEY(ROW_OUTWARD, key->name));
    outward_keep(engine, batch, link, true);
    return oneway_commit(engine, batch);
}

enum err outward_ask_key(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_parcel_key *ask = frame->record;
    struct outward *outward = outward_of(engine);
    struct outward_link *link = outward_find(engine, ask->name);
    SCOPED struct buf file = {0};
    const uint64_t made = !link || ask->replace;
    if (!link_name_valid(ask->name))
        return server_refuse_as(client, ERR_RANGE, "oneway.hook-name", WITH(most, LINK_NAME_BYTES_MAX));
    if (!link && outward->count == CARRIED_LINKS_MAX)
        return server_refuse_as(client, ERR_LIMIT, "oneway.too-many-out", WITH(most, CARRIED_LINKS_MAX));
    if (!link) {
        link = &outward->links[outward->count++];
        memcpy(link->row.key.name, ask->name.data, ask->name.size);
        random_bytes(&engine->random, link->row.key.link, PARCEL_LINK_BYTES);
    }
    enum err err = made ? keys_make(engine, link) : OK;
    link_key_file_write(&file, &link->row.key);
    if (err == OK) err = buf_result(&file);
    if (err == OK)
        server_record(client, FRAME_ANSWER_KEPT, frame->tag, told_bytes_schema(), &(struct told_bytes){bytes_of_buf(&file)});
    if (file.data) secret_wipe(file.data, file.size);
    return err == OK ? server_counts(client, frame->tag, &made, 1) : err;
}

enum err outward_remove(struct engine *engine, struct outward_link *link) {
    struct outward *outward = outward_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    rows_erase(batch, ROW_KEY(ROW_OUTWARD, link->row.key.name));
    rows_erase(batch, ROW_KEY(ROW_OUTWARD_SETS, link->row.key.name));
    link_free(link);
    *link = outward->links[--outward->count];
    secret_wipe(&outward->links[outward->count], sizeof *link);
    return oneway_commit(engine, batch);
}
