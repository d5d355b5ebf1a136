#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/base/runtime/health.h"
#include "node/engine/base/ownlog/say.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* Tracks this agency's recalls that some reader has not answered yet: how many, and since when. A receipt triggers a check of its
   block. Readers that are revoked or no longer pinned are not waited for, so all blocks are also checked in turn. */

#define LOOK_EACH     32 /* blocks checked in one pass */
#define LOOK_MS       50
#define STORED_MS     500 /* a receipt is on disk by then; if not, the periodic check finds it */
#define AGAIN_MS      60000
#define AGAIN_EACH    256
#define DIAL_LEAST_MS 5000
#define DIAL_MOST_MS  3600000
#define ASK_MS        30000 /* a missing receipt is asked for after this time; the pause doubles up to a day */

static void due_append(struct engine *engine, struct own_block block, const struct own_recall *recalled, bool before) {
    struct recalls *recalls = recalls_of(engine);
    if (recall_ground_of(recalled->reason) == GROUND_LEFT_LIST) return;
    if (recalls->due_count == recalls->due_capacity) {
        size_t capacity = recalls->due_capacity ? 2 * recalls->due_capacity : 64;
        struct recall_due *grown = capacity <= RECALL_DUE_MAX ? realloc(recalls->due, capacity * sizeof *grown) : NULL;
        if (!grown) return; /* only a metric is lost */
        recalls->due = grown, recalls->due_capacity = capacity;
    }
    recalls->due[recalls->due_count++] = (struct recall_due){.block = block,
                                                             .source = recalled->source,
                                                             .noted_ms = recalled->time_ms,
                                                             .waiting = !before,
                                                             .look_ms = 1,
                                                             .passed_on = recall_ground_of(recalled->reason) == GROUND_PASSED_ON,
                                                             .ask_ms = engine_monotonic_ms(engine) + ASK_MS,
                                                             .pause_ms = ASK_MS,
                                                             .before = before};
    recalls->due_next_ms = 0;
}

void recall_due_add(struct engine *engine, struct own_block block, const struct own_recall *recalled, bool before) {
    struct recalls *recalls = recalls_of(engine);
    size_t kept = 0;
    for (size_t i = 0; i < recalls->due_count; i++) {
        const struct own_block *other = &recalls->due[i].block;
        if (other->seq != block.seq || memcmp(other->node_id, block.node_id, NODE_ID_BYTES) != 0)
            recalls->due[kept++] = recalls->due[i];
    }
    recalls->due_count = kept;
    due_append(engine, block, recalled, before);
}

void recall_due_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    struct own_recall recalled;
    struct own_block block;
    (void)batch;
    if (recalled_of_fact(fact, &block, &recalled)) recall_due_add(engine, block, &recalled, true);
}

struct loading {
    struct engine *engine;
    size_t tracked; /* the number of recalls that were in the list before */
};

static bool due_load(void *context, struct own_block block, const struct own_recall *recalled) {
    const struct loading *loading = context;
    for (size_t i = 0; i < loading->tracked; i++) {
        const struct own_block *other = &recalls_of(loading->engine)->due[i].block;
        if (other->seq == block.seq && memcmp(other->node_id, block.node_id, NODE_ID_BYTES) == 0) return true;
    }
    due_append(loading->engine, block, recalled, true);
    return true;
}

enum err recall_due_load(struct engine *engine) {
    return recalled_each(engine, due_load, &(struct loading){engine, recalls_of(engine)->due_count});
}

void recall_due_reopen(struct engine *engine, struct own_block block, const struct own_recall *recalled) {
    (void)due_load(&(struct loading){engine, recalls_of(engine)->due_count}, block, recalled);
}

void recall_due_heir(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    const enum err err = recall_due_load(engine);
    (void)batch;
    (void)fact;
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a restored reader is not asked for its receipts: %s", err_text(err));
}

static void look_later(struct recalls *recalls, struct recall_due *due, uint64_t look_ms) {
    due->look_ms = look_ms;
    if (recalls->due_next_ms > look_ms) recalls->due_next_ms = look_ms;
}

void recall_due_again(struct engine *engine, uint64_t block) {
    struct recalls *recalls = recalls_of(engine);
    for (size_t i = 0; i < recalls->due_count; i++)
        if (recalls->due[i].block.seq == block) look_later(recalls, &recalls->due[i], engine_monotonic_ms(engine) + STORED_MS);
}

struct counting {
    struct engine *engine;
    struct own_block block;
    uint32_t waiting, by_log; /* awaited readers, and those of them that can have no link with this node */
    uint32_t silent;
    bool asks, asked, doubted;
    uint64_t dial_pause_ms; /* between dials of an awaited reader; 0: this node listens, so the readers dial it */
};

static void reader_count(void *context, const struct recall_reader *reader) {
    struct counting *counting = context;
    counting->waiting += reader->outlook == OUTLOOK_AWAITED;
    counting->silent += recall_reader_silent(reader);
    counting->by_log += reader->outlook == OUTLOOK_AWAITED && say_unlinkable(counting->engine, reader->receipt.node_id);
    /* The author may never hear from a reader that keeps a share. Of this agency's own holds it is told directly. */
    const bool own = agency_node_find(gossip_agency(counting->engine->gossip, 0), reader->receipt.node_id) != NULL;
    counting->doubted |= reader->outlook == OUTLOOK_DOUBTED || (reader->outlook == OUTLOOK_KEPT && !own);
    if (counting->dial_pause_ms != 0 && reader->outlook == OUTLOOK_AWAITED && !reader->unknown)
        health_probe(counting->engine, reader->receipt.node_id, counting->dial_pause_ms);
    if (counting->asks && reader->outlook == OUTLOOK_AWAITED && !reader->unknown)
        counting->asked |= recall_receipt_ask(counting->engine, counting->block, &reader->receipt);
}

static void overdue_say(struct engine *engine, struct recall_due *due, uint64_t now_ms) {
    if (!recall_overdue(due, now_ms) || now_ms < due->said_ms + RECALL_OVERDUE_MS) return;
    due->said_ms = now_ms;
    engine_event(engine, LOG_RECALL_OVERDUE,
                 LOG_FIELDS(LOG_NUMBER("block", due->block.seq), LOG_NUMBER("readers", due->waiting),
                            LOG_NUMBER("hours", (now_ms - due->noted_ms) / 3600000)),
                 "%u reader%s not erased batch %llu, recalled %llu hours ago: `comity recall status`", (unsigned)due->waiting,
                 due->waiting == 1 ? " has" : "s have", (unsigned long long)due->block.seq,
                 (unsigned long long)((now_ms - due->noted_ms) / 3600000));
}

/* True when no receipt is outstanding any more. */
static bool block_look(struct engine *engine, struct recall_due *due, uint64_t now_ms) {
    struct counting counting = {.engine = engine, .block = due->block, .asks = engine_monotonic_ms(engine) >= due->ask_ms};
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    const uint64_t age_ms = now_ms > due->noted_ms ? now_ms - due->noted_ms : 0;
    /* PROTOCOL.md 6.9: a node without an address collects its receipts by dialling the readers. */
    if (self && self->endpoint_count == 0) counting.dial_pause_ms = MIN(MAX(age_ms / 4, DIAL_LEAST_MS), DIAL_MOST_MS);
    due->look_ms = 0;
    if (recall_is_void(engine, due->block)) return true;
    if (recall_readers(engine, due->block, reader_count, &counting) != OK) counting.waiting++;
    due->waiting = counting.waiting;
    due->grace_ms = counting.by_log == counting.waiting ? SAY_LOG_MS : 0;
    if (counting.asked) {
        due->pause_ms = MIN(2 * due->pause_ms, RECALL_OVERDUE_MS);
        due->ask_ms = engine_monotonic_ms(engine) + due->pause_ms;
    }
    if (due->waiting > 0) {
        overdue_say(engine, due, now_ms);
        if (counting.dial_pause_ms != 0 && age_ms < AGAIN_MS) due->look_ms = engine_monotonic_ms(engine) + DIAL_LEAST_MS;
        return false;
    }
    if (due->passed_on && counting.doubted) passed_on_doubt(engine, due->noted_ms);
    if (due->before) return true;
    if (counting.silent > 0) {
        engine_notice(engine,
                      "the recall of batch %llu is unconfirmed: %u of its readers cannot answer, and may still have the objects. "
                      "`comity recall status OBJECT-ID` names them",
                      (unsigned long long)due->block.seq, (unsigned)counting.silent);
        return true;
    }
    engine->counters.recalls_completed++;
    log_event(LOG_RECALL_COMPLETE,
              LOG_FIELDS(LOG_NUMBER("block", due->block.seq), LOG_NUMBER("seconds", (now_ms - due->noted_ms) / 1000)),
              "every reader has erased batch %llu, recalled %llu s ago, or keeps it by a court's order",
              (unsigned long long)due->block.seq, (unsigned long long)((now_ms - due->noted_ms) / 1000));
    return true;
}

static void some_again(struct recalls *recalls, uint64_t monotonic_ms) {
    if (monotonic_ms < recalls->due_look_ms) return;
    recalls->due_look_ms = monotonic_ms + AGAIN_MS;
    for (size_t i = 0; i < AGAIN_EACH && i < recalls->due_count; i++)
        look_later(recalls, &recalls->due[recalls->due_at++ % recalls->due_count], monotonic_ms);
}

void recall_due_pump(struct engine *engine) {
    struct recalls *recalls = recalls_of(engine);
    uint64_t now_ms = engine_wall_ms(engine), monotonic_ms = engine_monotonic_ms(engine);
    size_t kept = 0, looked = 0;
    some_again(recalls, monotonic_ms);
    if (recalls->due_next_ms <= monotonic_ms && !recalls->writing) {
        recalls->due_next_ms = UINT64_MAX;
        for (size_t i = 0; i < recalls->due_count; i++) {
            struct recall_due due = recalls->due[i];
            bool look = due.look_ms != 0 && due.look_ms <= monotonic_ms && looked < LOOK_EACH;
            looked += look;
            if (look && block_look(engine, &due, now_ms)) {
                recalls->passed_on_due |= due.passed_on;
                continue;
            }
            if (due.look_ms != 0) look_later(recalls, &due, due.look_ms > monotonic_ms ? due.look_ms : monotonic_ms + LOOK_MS);
            recalls->due[kept++] = due;
        }
        recalls->due_count = kept;
    }
    passed_on_work(engine);
    engine_wake_at(engine, recalls->due_next_ms);
}

struct recall_dues recall_due_count(const struct engine *engine) {
    struct recall_dues out = {0};
    uint64_t now_ms = engine_wall_ms(engine);
    for (size_t i = 0; i < recalls_of(engine)->due_count; i++) {
        const struct recall_due *due = &recalls_of(engine)->due[i];
        out.waiting += due->waiting > 0;
        out.receipts += due->waiting;
        out.overdue += recall_overdue(due, now_ms);
    }
    return out;
}
