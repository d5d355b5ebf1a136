#include "node/engine/sharing/restoring/lost_epochs.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/base/memory/copied.h"

#include <string.h>

/* delay before a restored node asks partners for the epoch secrets that it lacks, since this agency's other nodes send the ones
   they have without being asked (heirs.h) */
#define SOON_MS   60000
#define ANSWER_MS 20000
#define GATHER_MS 5000 /* repeated requests for lost epoch secrets within this time get one reply */
/* interval between checks for epochs whose secrets were lost with another node of this agency, since more entries of that node may
   arrive */
#define LOOK_MS (10ull * 60 * 1000)
/* interval at which partners are asked again for lost epoch secrets: a partner may have confirmed this node since, or have
   upgraded */
#define AGAIN_MS DAY_MS
/* stop asking for lost secrets this long after the restore, when the blocks from before it have expired */
#define WANTED_MS (2 * PUBLISHER_EXPIRE_MS)
#define LOGS_MAX  (LOST_LOG_BYTES * AGENCY_NODES_MAX)

static bool asks_soundly(const void *record) { return ((const struct lost_ask *)record)->logs.size % LOST_LOG_BYTES == 0; }
SCHEMA_WITH(lost_ask, 0, asks_soundly, IS(1), BIN(logs, LOST_LOG_BYTES, LOGS_MAX));
SCHEMA(lost_given, IS(1), FIXED(node_id), BIN(epochs, LATE_SECRET_BYTES, (uint64_t)LATE_SECRET_BYTES *LATE_SECRETS_MAX));

/* --- the restored node --- */

/* The log of one of this agency's nodes, and the range of entry numbers of its epochs whose secrets this node lacks. */
struct lacking_epochs {
    struct engine *engine;
    const uint8_t *node_id;
    uint64_t first, last;
};

/* Copies for a partner add nothing to their originals, and that partner alone may have their payload. */
static bool is_wanted(struct engine *engine, const uint8_t *node_id, uint64_t epoch) {
    return epochs_needed(engine, node_id, epoch, engine_wall_ms(engine), copied_block);
}

static bool epoch_look(void *context, const struct stored_row *row) {
    struct lacking_epochs *lacking = context;
    uint64_t seq = row->numbers[0];
    if (epochs_row_ours(row->value) || !is_wanted(lacking->engine, lacking->node_id, seq)) return true;
    if (lacking->first == 0) lacking->first = seq;
    lacking->last = seq;
    return true;
}

/* Appends to `logs`, for each other node of this agency, the range of that node's epochs whose secrets this node lacks. Sets *last
   to the sum of the ranges' highest epoch numbers; a larger sum than before shows that more secrets are missing. */
static void logs_look(struct engine *engine, struct buf *logs, uint64_t *last) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++) {
        struct lacking_epochs lacking = {.engine = engine, .node_id = own->nodes[i].id};
        if (memcmp(lacking.node_id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        if (rows_each(engine->store, ROW_RANGE(ROW_EPOCH, lacking.node_id), epoch_look, &lacking) != OK || lacking.first == 0)
            continue;
        buf_put_raw(logs, lacking.node_id, NODE_ID_BYTES);
        buf_put_u64(logs, lacking.first);
        buf_put_u64(logs, lacking.last);
        *last += lacking.last;
    }
}

static enum err node_ask(struct engine *engine, const struct level_row *node, struct bytes text) {
    struct gossip_log_view log;
    if (memcmp(node->node_id, engine->node_id, NODE_ID_BYTES) == 0 || !gossip_log_find(engine->gossip, node->node_id, &log))
        return OK;
    const struct statement statement = {.type = LOST_ASK_TYPE,
                                        .text = text,
                                        .agencies = log.agency_id,
                                        .agency_count = memcmp(log.agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0,
                                        .tlp = TLP_AMBER,
                                        .carriage = CARRIAGE_RELAY,
                                        .over_link = true,
                                        .node_id = node->node_id};
    return statement_publish(engine, NULL, &statement);
}

static void lost_look(struct engine *engine, uint64_t now_ms) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    SCOPED struct buf logs = {0}, text = {0};
    uint64_t last = 0;
    store_wait(engine->store);
    logs_look(engine, &logs, &last);
    if (now_ms >= lost->again_ms || last > lost->last) {
        lost->asked = 0;
        lost->again_ms = now_ms + AGAIN_MS;
    }
    lost->last = last;
    lost->lacking = logs.size > 0;
    const struct lost_ask ask = {bytes_of_buf(&logs)};
    enum err err = logs.size > 0 ? lost_ask_write(&text, &ask) : ERR_NOT_FOUND;
    for (; err == OK && lost->asked < node_levels_of(engine)->count; lost->asked++)
        err = node_ask(engine, &node_levels_of(engine)->rows[lost->asked], bytes_of_buf(&text));
}

static bool secrets_lacking(struct engine *engine) {
    SCOPED struct buf logs = {0};
    uint64_t last = 0;
    logs_look(engine, &logs, &last);
    return logs.size > 0;
}

static bool gap_known(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct gossip_log_view log;
    if (engine->replaying || late_epochs_of(engine)->lost.due_ms == 0) return engine->replaying;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (gossip_log_find(engine->gossip, node->id, &log) && log.missing > 0 && !log.linked) return true;
    return secrets_lacking(engine);
}

uint64_t lost_epochs_unseen_ms(struct engine *engine) {
    const struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    return gap_known(engine) ? UINT64_MAX : lost->due_ms != 0 ? lost->since_ms : 0;
}

bool lost_epochs_awaited(struct engine *engine) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (lost->until_ms == 0) {
        lost->until_ms = now_ms + ANSWER_MS;
        lost_look(engine, now_ms);
    }
    return now_ms < lost->until_ms && secrets_lacking(engine);
}

void lost_epochs_begin(struct engine *engine) {
    struct store_batch *batch = store_batch_new(engine->store);
    const uint64_t now_ms = engine_wall_ms(engine);
    rows_put_numbers(batch, ROW_KEY(ROW_LOST_EPOCHS), &now_ms, 1);
    store_commit(engine->store, batch, 0);
    late_epochs_of(engine)->lost.since_ms = now_ms;
    late_epochs_of(engine)->lost.due_ms = engine_monotonic_ms(engine) + SOON_MS;
}

void lost_epochs_arrived(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    const uint64_t soon_ms = engine_monotonic_ms(engine) + GATHER_MS;
    if (lost->due_ms > soon_ms && memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) lost->due_ms = soon_ms;
}

void lost_epochs_pinned(struct engine *engine) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    const uint64_t soon_ms = engine_monotonic_ms(engine) + SOON_MS;
    lost->again_ms = 0;
    if (lost->due_ms > soon_ms) lost->due_ms = soon_ms;
}

/* Reports an open matter if epoch secrets are still missing a day after the restore; partners that are online reply sooner. */
void lost_epochs_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = lost->since_ms};
    if (!lost->lacking || lost->since_ms == 0 || visitor->now_ms < lost->since_ms + AGAIN_MS) return;
    matter_id(&matter, MATTER_DELIVERY, "lost");
    matter_cause(&matter, "restored.lost-node",
                 "some objects that this agency's lost node published have not been recovered: their readers are offline, "
                 "run an earlier version, or have not confirmed this node");
    matter_command(&matter, "comity peers");
    visitor->visit(visitor->context, &matter);
}

void lost_epochs_given(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct lost_given given;
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct sent_reader reader = {0};
    SCOPED struct buf unserved = {0};
    if (!lost_given_read(&given, seen->item->text) || !agency_node_find(gossip_agency(engine->gossip, 0), given.node_id)) return;
    memcpy(reader.node_id, seen->node_id, NODE_ID_BYTES);
    memcpy(reader.agency_id, seen->agency_id, AGENCY_ID_BYTES);
    const enum err err = lost_recall_unserved(engine, given.node_id, seen->node_id, &unserved);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "%s may not get what remains of a lost node's blocks: %s",
                     engine_agency_name(engine, seen->agency_id), err_text(err));
    for (size_t at = 0; at + LATE_SECRET_BYTES <= given.epochs.size; at += LATE_SECRET_BYTES) {
        uint64_t epoch = get_be64(given.epochs.data + at);
        const uint8_t *secret = given.epochs.data + at + 8;
        /* Several nodes may send the secret of the same epoch. Check each secret against the EPOCH entry, so that a wrong one
           cannot replace the right one. */
        if (epochs_fit(engine, given.node_id, epoch, secret, agency_id) != OK) continue;
        if (is_wanted(engine, given.node_id, epoch)) late_epochs_keep(engine, batch, given.node_id, epoch, secret);
        sent_witness_note(engine, batch, given.node_id, epoch, &reader);
    }
    for (size_t at = 0; at + 8 <= unserved.size; at += 8) {
        struct own_block block = {.seq = get_be64(unserved.data + at)};
        memcpy(block.node_id, given.node_id, NODE_ID_BYTES);
        lost_recall_lacked(engine, batch, block, seen->node_id);
    }
}

/* --- the restored node's partners --- */

void lost_epochs_asked(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct lost_ask ask;
    if (!lost_ask_read(&ask, seen->item->text)) return;
    rows_put(batch, ROW_KEY(ROW_LOST_EPOCHS_ASK, seen->node_id), seen->item->text);
    if (late_epochs_of(engine)->lost.asked_ms == 0) late_epochs_of(engine)->lost.asked_ms = engine_monotonic_ms(engine) + GATHER_MS;
}

struct secrets_return {
    struct secrets_send send;
    uint64_t first, last;
};

static bool epoch_give(void *context, const struct stored_row *row) {
    struct secrets_return *back = context;
    uint64_t seq = row->numbers[0];
    if (seq >= back->first && seq <= back->last && epochs_row_secret(row->value))
        secrets_send_add(&back->send, seq, epochs_row_secret(row->value));
    return back->send.err == OK;
}

/* Answers a stored request for lost epoch secrets. A node gets nothing if it asks for another agency's epochs, or is not confirmed
   yet; an unconfirmed node asks again later. */
static bool ask_serve(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    const uint8_t *node_id = row->id;
    struct lost_ask ask;
    struct secrets_return back = {.send = {.engine = engine, .node_id = node_id}};
    if (!lost_ask_read(&ask, row->value)) return true;
    back.send.batch = store_batch_new(engine->store);
    for (size_t at = 0; at < ask.logs.size; at += LOST_LOG_BYTES) {
        const uint8_t *author = ask.logs.data + at;
        back.send.author = author;
        back.first = get_be64(author + NODE_ID_BYTES);
        back.last = get_be64(author + NODE_ID_BYTES + 8);
        if (gossip_gives_back(engine->gossip, author, node_id)) secrets_send_each(&back.send, author, epoch_give, &back);
    }
    if (!secrets_send_end(&back.send, row->key)) late_epochs_of(engine)->lost.asked_ms = engine_monotonic_ms(engine) + SOON_MS;
    return true;
}

/* True if all other nodes of this agency were revoked with its root keys, and this node lacks the secrets of some of their
   epochs. */
static bool left_alone(struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < own->node_count; i++) {
        const struct agency_node *node = &own->nodes[i];
        if ((!node->revoked || node->suspended) && memcmp(node->id, engine->node_id, NODE_ID_BYTES) != 0) return false;
    }
    if (!own->chartered || own->node_count < 2) return false;
    store_wait(engine->store);
    return secrets_lacking(engine);
}

void lost_epochs_work(struct engine *engine) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (lost->asked_ms != 0 && now_ms >= lost->asked_ms) {
        lost->asked_ms = 0;
        store_wait(engine->store);
        if (rows_each(engine->store, ROW_RANGE(ROW_LOST_EPOCHS_ASK), ask_serve, engine) != OK)
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the requests for epochs of a lost node cannot be read");
    }
    if (lost->since_ms == 0 && !engine->replaying && now_ms >= lost->alone_ms) {
        lost->alone_ms = now_ms + SOON_MS;
        if (left_alone(engine)) lost_epochs_begin(engine);
    }
    if (lost->due_ms == 0 || now_ms < lost->due_ms || engine->replaying) return;
    lost->due_ms = now_ms + LOOK_MS;
    lost_look(engine, now_ms);
}

enum err lost_epochs_load(struct engine *engine) {
    struct lost_epochs *lost = &late_epochs_of(engine)->lost;
    bool found;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_LOST_EPOCHS), &lost->since_ms, 1, &found);
    lost->asked_ms = 1;
    if (found && engine_wall_ms(engine) < lost->since_ms + WANTED_MS) lost->due_ms = engine_monotonic_ms(engine) + SOON_MS;
    return err;
}
