#include "node/engine/sharing/delivery/makeup.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/inherited.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/identity/newnode.h"
#include "node/engine/base/memory/sent.h"
#include "node/identity/trust_admission.h"

#include <stdlib.h>
#include <string.h>

#define LOOK_MS      5000
#define HEARING_MS   120000
#define LAPSED_BYTES (NODE_ID_BYTES + 8)

SCHEMA_SHORT(makeup_reader, 6, NULL, IS(1), FIXED(agency_id), UINT(terms), UINT(unpinned_ms), BIN(lapsed), UINT(nodes),
             BOOL(first));

static enum err floor_load(struct engine *engine) {
    uint64_t *floor = &makeup_of(engine)->history_floor;
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_HISTORY_FLOOR), floor, 1, &found);
    if (found || (err != OK && err != ERR_CORRUPT)) return err; /* a damaged floor is laid anew, which discloses less */
    struct store_batch *batch = store_batch_new(engine->store);
    *floor = store_cursor_next(engine->store);
    rows_put_numbers(batch, ROW_KEY(ROW_HISTORY_FLOOR), floor, 1);
    store_commit(engine->store, batch, 0);
    return OK;
}

enum err makeup_load(struct engine *engine) {
    enum err err = records_load(&makeup_of(engine)->readers, engine->store, ROW_MADE_UP, engine->agency_id);
    if (err == OK) err = floor_load(engine);
    makeup_of(engine)->any_first = true;
    makeup_of(engine)->changes = UINT64_MAX;
    return err == OK ? makeup_review_load(engine) : err;
}

void makeup_free(struct engine *engine) {
    records_free(&makeup_of(engine)->readers);
    free(makeup_of(engine)->returns);
    spans_free(&makeup_of(engine)->unreviewed);
    spans_free(&makeup_of(engine)->undecided);
}

/* --- readers --- */

static bool is_sealed_to(const struct audience *audience, const uint8_t *node_id) {
    for (size_t i = 0; i < audience->count; i++)
        if (memcmp(audience->readers[i].node_id, node_id, NODE_ID_BYTES) == 0) return true;
    return false;
}

/* Since when a node that has just become known was left out. Just after a start, this node may have published before it heard
   of it. A certificate's date alone is not believed: whoever signs one could get old objects by it. */
static uint64_t unknown_since(const struct engine *engine, const struct agency_node *node) {
    const uint64_t running_ms = engine_monotonic_ms(engine) - engine->started_monotonic_ms, now_ms = engine_wall_ms(engine);
    const bool was_there = node->not_before_ms + NEWNODE_EARLY_MS <= now_ms - running_ms;
    return was_there && running_ms < HEARING_MS ? now_ms - running_ms : now_ms;
}

/* Gets the state of a pinned agency, or of this one. This agency's revoked nodes count too: whatever one of them still had to
   tell a reader is left to the others. */
static struct makeup_reader reader_now(struct engine *engine, size_t index,
                                       uint8_t lapsed[static AGENCY_NODES_MAX * LAPSED_BYTES]) {
    const struct agency *own = gossip_agency(engine->gossip, 0), *agency = gossip_agency(engine->gossip, index);
    struct makeup_reader reader = {.lapsed = {lapsed, 0}, .nodes = agency->node_count};
    struct audience audience = {0};
    memcpy(reader.agency_id, agency->id, AGENCY_ID_BYTES);
    if (audience_add(&audience, engine->gossip, index, engine_wall_ms(engine)) != OK) audience.count = 0;
    for (size_t i = 0; i < audience.count; i++) reader.terms += get_be64(audience.readers[i].node_id);
    for (size_t i = 0; audience.count > 0 && i < own->node_count; i++) reader.terms += own->nodes[i].revoked;
    /* After its upgrade, a basic partner is told again what it may have passed over. */
    if (audience.count > 0 && agency_is_basic(engine, agency->id)) reader.terms += UINT64_C(1) << 48;
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
        if (node->revoked || is_sealed_to(&audience, node->id) || gossip_node_waits(engine->gossip, node->id)) continue;
        const struct prekey *prekey = gossip_prekey(engine->gossip, node->id); /* null: its log has not come yet */
        memcpy(lapsed + reader.lapsed.size, node->id, NODE_ID_BYTES);
        put_be64(lapsed + reader.lapsed.size + NODE_ID_BYTES, prekey ? prekey->created_ms : unknown_since(engine, node));
        reader.lapsed.size += LAPSED_BYTES;
    }
    audience_free(&audience);
    return reader;
}

/* Returns the index of the agency's row; SIZE_MAX: it has none. */
static size_t reader_find(const struct records *readers, const uint8_t *agency_id, struct makeup_reader *out) {
    for (size_t i = 0; i < readers->count; i++)
        if (memcmp(readers->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) {
            if (!makeup_reader_read(out, records_at(readers, i))) *out = (struct makeup_reader){0};
            return i;
        }
    *out = (struct makeup_reader){0};
    return SIZE_MAX;
}

static enum err reader_make_up(struct engine *engine, struct store_batch *batch, const struct agency *agency,
                               const struct makeup_reader *before) {
    /* Leaves room in the queue for the statements that users cause. */
    enum err err = statements_of(engine)->bytes < STATEMENT_BYTES_MAX / 2 ? OK : ERR_FULL;
    if (err == OK) err = agreements_repeat(engine, batch, agency->id);
    for (size_t i = 0; err == OK && i < groups_of(engine)->count; i++)
        err = group_tell_again(engine, batch, groups_of(engine)->list[i], agency->id);
    return err == OK && before->unpinned_ms != 0 ? makeup_repinned(engine, batch, agency, before->unpinned_ms) : err;
}

/* Makes up for the nodes that are no longer lapsed. Those that still are keep the earlier time. */
static void lapsed_compare(struct engine *engine, struct store_batch *batch, const struct agency *agency, struct bytes before,
                           uint8_t *now, size_t size) {
    for (size_t at = 0; at + LAPSED_BYTES <= before.size; at += LAPSED_BYTES) {
        const uint8_t *row = before.data + at;
        const struct agency_node *node = agency_node_find(agency, row);
        size_t still = 0;
        while (still < size && memcmp(now + still, row, NODE_ID_BYTES) != 0) still += LAPSED_BYTES;
        if (still < size) memcpy(now + still, row, LAPSED_BYTES);
        if (still < size || !node || node->revoked) continue;
        uint64_t since_ms = get_be64(row + NODE_ID_BYTES);
        if (sent_heir_since(engine, row, &since_ms) != OK) /* it may have left while it recovered */
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of successors of lost nodes cannot be read");
        makeup_reachable(engine, batch, agency, row, since_ms);
    }
}

struct expired {
    struct engine *engine;
    const uint8_t *reader;
    uint64_t first_ms; /* the time of the first expired block for that node */
};

static void expiry_note(void *context, const struct entry *entry, const struct block_body *body) {
    struct expired *expired = context;
    if (entry->time_ms >= expired->first_ms || publisher_fetchable(expired->engine, body->expires_ms)) return;
    if (sent_to_node(&address_of(expired->engine, entry->node_id, entry->seq)->readers, expired->reader))
        expired->first_ms = entry->time_ms;
}

enum err makeup_asked(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                      const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms) {
    const struct agency *own = gossip_agency(engine->gossip, 0), *agency = engine_agency(engine, agency_id);
    const struct read_mark reads = store_read_mark(engine->store);
    struct expired expired = {engine, node_id, UINT64_MAX};
    if (engine->unbriefed) return ERR_BUSY;
    for (const struct agency_node *node = own->nodes; agency && node < own->nodes + own->node_count; node++)
        if (node->revoked || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0)
            (void)makeup_blocks(engine, node, since_ms, expiry_note, &expired);
    enum err err = store_read_since(engine->store, reads);
    if (err != OK || expired.first_ms == UINT64_MAX) return err;
    if (agency != own) err = reader_make_up(engine, batch, agency, &(struct makeup_reader){0});
    if (err == OK) makeup_returned(engine, batch, agency, node_id, expired.first_ms);
    return err;
}

static enum err reader_compare(struct engine *engine, struct store_batch *batch, size_t index) {
    struct records *readers = &makeup_of(engine)->readers;
    const struct agency *agency = gossip_agency(engine->gossip, index);
    uint8_t lapsed[AGENCY_NODES_MAX * LAPSED_BYTES];
    struct makeup_reader before, now = reader_now(engine, index, lapsed);
    const size_t at = reader_find(readers, agency->id, &before);
    if (at != SIZE_MAX && before.terms == now.terms && before.lapsed.size == now.lapsed.size) return OK;
    enum err err = index > 0 && now.terms != 0 ? reader_make_up(engine, batch, agency, &before) : OK;
    /* A new node would ask for the payloads that were recalled in a lost node's name, until they expire. */
    if (err == OK && now.terms != 0 && before.unpinned_ms == 0)
        err = lost_recall_repeat(engine, batch, agency, engine_wall_ms(engine) - PUBLISHER_EXPIRE_MS);
    if (err != OK) return err;
    lapsed_compare(engine, batch, agency, before.lapsed, lapsed, now.lapsed.size);
    for (size_t i = before.nodes; before.nodes > 0 && i < now.nodes; i++) {
        const struct agency_node *node = &agency->nodes[i];
        if (!node->revoked && gossip_prekey(engine->gossip, node->id))
            makeup_reachable(engine, batch, agency, node->id, unknown_since(engine, node));
    }
    if (now.terms == 0) now.unpinned_ms = before.unpinned_ms;
    now.first = at == SIZE_MAX ? index > 0 && !trust_was_removed(engine->settings.dir, agency->id) : before.first;
    makeup_of(engine)->any_first |= now.first;
    return records_keep(readers, batch, at, makeup_reader_schema(), &now, &(struct records_cause){.agency_id = agency->id});
}

static enum err unpinned_note(struct engine *engine, struct store_batch *batch) {
    struct records *readers = &makeup_of(engine)->readers;
    struct makeup_reader reader;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < readers->count; i++) {
        if (!makeup_reader_read(&reader, records_at(readers, i)) || reader.unpinned_ms != 0) continue;
        if (engine_agency(engine, reader.agency_id)) continue;
        reader.terms = 0;
        reader.unpinned_ms = engine_wall_ms(engine);
        reader.first = false;
        err = records_keep(readers, batch, i, makeup_reader_schema(), &reader, NULL);
    }
    return err;
}

/* After an error, the readers that are left differ at the next comparison too. */
static void readers_compare(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const size_t count = gossip_agency_count(engine->gossip);
    uint64_t terms = 1;
    for (size_t i = 0; i < count; i++) {
        uint8_t lapsed[AGENCY_NODES_MAX * LAPSED_BYTES];
        const struct makeup_reader reader = reader_now(engine, i, lapsed);
        terms += reader.terms + reader.lapsed.size + get_be64(reader.agency_id);
    }
    if (terms == makeup->terms) return;
    statement_again(engine); /* some may have waited for a key */
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = unpinned_note(engine, batch);
    for (size_t i = 0; err == OK && i < count; i++) err = reader_compare(engine, batch, i);
    if (err == OK) err = inherited_recalls(engine, batch);
    makeup->terms = err == OK ? terms : 0;
    if (err != OK && err != ERR_FULL)
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "what partners have missed cannot be made up: %s; will retry", err_text(err));
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

/* Gives the agencies that were pinned for the first time the history of their groups. */
static void firsts_serve(struct engine *engine) {
    struct records *readers = &makeup_of(engine)->readers;
    struct makeup_reader reader;
    for (size_t i = 0; makeup_of(engine)->any_first && i < readers->count; i++) {
        if (!makeup_reader_read(&reader, records_at(readers, i)) || !reader.first) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        makeup_first_pin(engine, batch, reader.agency_id);
        reader.first = false;
        if (records_keep(readers, batch, i, makeup_reader_schema(), &reader, NULL) != OK)
            engine_fail(engine, "out of memory for what a new partner has missed");
        store_commit(engine->store, batch, 0);
    }
    makeup_of(engine)->any_first = false;
}

/* --- the round --- */

static void changes_look(struct engine *engine) {
    struct makeup *makeup = makeup_of(engine);
    const struct publisher *publisher = publisher_of(engine);
    const uint64_t changes = engine->facts_changes + engine->recipients_changes, now_ms = engine_monotonic_ms(engine);
    if (changes == makeup->changes && now_ms < makeup->look_ms) return;
    if (changes != makeup->changes) {
        makeup->outbox_end = outbox_of(engine)->next;
        makeup->log_end = publisher->count > 0 ? publisher->head : 0;
    }
    makeup->changes = changes;
    makeup->look_ms = now_ms + LOOK_MS;
    readers_compare(engine);
    makeup_retired(engine);
}

/* A node that was off first hears its linked siblings: they may have ended what it is about to copy. After a long absence it waits
   for one that is off, too. */
static bool siblings_awaited(const struct engine *engine) {
    if (memory_outdated(engine)) return true;
    return engine_monotonic_ms(engine) < engine->started_monotonic_ms + HEARING_MS &&
           memory_lagging(engine, MEMORY_ARRIVING, NULL) > 0;
}

/* The policy would refuse the group's objects, and they would leave the queue for good. */
static bool roster_awaited(const struct engine *engine) {
    for (size_t i = 0; i < groups_of(engine)->count; i++)
        if (group_unconfirmed(groups_of(engine)->list[i], engine_wall_ms(engine))) return true;
    return false;
}

void makeup_work(struct engine *engine) {
    const struct makeup *makeup = makeup_of(engine);
    if (engine->unbriefed) return; /* a restored node does not know yet what has happened since its backup */
    changes_look(engine);
    if (!makeup_review(engine)) return;
    const bool published = outbox_of(engine)->first >= makeup->outbox_end && publisher_of(engine)->durable >= makeup->log_end;
    if (published && makeup->retry_ms == 0) { /* a group's history is whole */
        firsts_serve(engine);
        makeup_groups(engine);
    }
    if (!siblings_awaited(engine) && !roster_awaited(engine)) owed_pump(engine);
}
