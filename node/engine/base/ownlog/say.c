#include "node/engine/base/ownlog/say.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "gossip/core/carriers.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/meter.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/pair_texts.h"

#include <stdlib.h>
#include <string.h>

#define WINDOW      64     /* most unacknowledged messages in flight to one node */
#define WAITING_MAX 100000 /* most messages queued for one node */
#define ANSWER_MS   30000
#define PREKEY_MS   1000  /* a new node's prekey comes with its log, just after the link is up */
#define DIAL_MS     15000 /* pause between attempts to connect to a node with queued messages; doubles up to 32 times this value */
#define DIALS_MAX   5

static struct say_queue *queue_find(const struct says *says, const uint8_t *node_id) {
    for (size_t i = 0; i < says->count; i++)
        if (memcmp(says->queues[i].node_id, node_id, NODE_ID_BYTES) == 0) return &says->queues[i];
    return NULL;
}

static struct say_queue *queue_of(struct says *says, const uint8_t *node_id) {
    struct say_queue *queue = queue_find(says, node_id);
    if (queue) return queue;
    struct say_queue *grown = array_room(says->queues, says->count, &says->capacity, sizeof *grown);
    if (!grown) return NULL;
    says->queues = grown;
    queue = &says->queues[says->count++];
    *queue = (struct say_queue){.first = 1, .at = 1, .next = 1};
    memcpy(queue->node_id, node_id, NODE_ID_BYTES);
    return queue;
}

/* --- queueing direct messages --- */

/* Appends the ids of the agency's unrevoked nodes, except this node. False: the statement cannot go to one of them
   over a link. */
static bool nodes_add(const struct engine *engine, struct buf *nodes, const uint8_t *agency_id, const struct statement *statement) {
    const struct item item = {.type = bytes_of_text(statement->type), .text = statement->text};
    const uint8_t *only = statement->node_id;
    const struct agency *agency = engine_agency(engine, agency_id);
    for (size_t i = 0; agency && i < agency->node_count; i++) {
        const struct agency_node *node = &agency->nodes[i];
        bool meant = !only || memcmp(node->id, only, NODE_ID_BYTES) == 0;
        if (!meant || node->revoked || memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0) continue;
        if (!level_says(engine, node->id, &item)) return false;
        buf_put_raw(nodes, node->id, NODE_ID_BYTES);
    }
    return true;
}

static enum err node_keep(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, struct bytes record) {
    struct say_queue *queue = queue_of(says_of(engine), node_id);
    if (!queue) return ERR_MEMORY;
    if (queue->next - queue->first >= WAITING_MAX) return ERR_FULL;
    if (queue->tries == 0) queue->due_ms = 0;
    rows_put(batch, ROW_KEY(ROW_LINK_STATEMENT, node_id, queue->next++), record);
    says_of(engine)->due_ms = 0;
    return OK;
}

bool say_keep(struct engine *engine, struct store_batch *batch, const struct statement *statement, struct bytes record,
              enum err *err) {
    SCOPED struct buf nodes = {0};
    bool all = statement->text.size < LIMIT_SAY_BYTES / 2 && says_of(engine);
    for (size_t i = 0; all && i < statement->agency_count; i++)
        all = nodes_add(engine, &nodes, statement->agencies + i * AGENCY_ID_BYTES, statement);
    if (all) all = nodes_add(engine, &nodes, engine->agency_id, statement);
    *err = nodes.failed ? ERR_MEMORY : OK;
    for (size_t at = 0; all && *err == OK && at < nodes.size; at += NODE_ID_BYTES)
        *err = node_keep(engine, batch, nodes.data + at, record);
    return all;
}

uint64_t say_queued(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct say_queue *queue = queue_find(says_of(engine), node_id);
    return queue ? queue->next - queue->first : 0;
}

/* --- sending --- */

/* Empties the queue of statements that were to go to one node directly over the link: publishes them in this node's log instead or,
   if `gone` is set, drops them. */
static void queue_leave(struct engine *engine, struct say_queue *queue, bool gone) {
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf record = {0};
    unsigned moved = 0;
    bool found;
    for (unsigned i = 0; i < WINDOW && queue->first < queue->next; i++) {
        const struct row_key key = ROW_KEY(ROW_LINK_STATEMENT, queue->node_id, queue->first);
        buf_clear(&record);
        enum err err = rows_get_settled(engine->store, key, &record, &found);
        if (err == ERR_BUSY || (found && !gone && statement_again_publish(engine, batch, bytes_of_buf(&record)) != OK)) break;
        if (found) { /* an unreadable row stays for the next start */
            rows_drop(batch, key);
            moved++;
        }
        queue->first++;
    }
    queue->at = queue->first;
    queue->open = 0;
    /* Commit only if a message has left the queue: empty commits would keep the store from ever becoming idle. */
    if (moved > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

/* Moves a message from the queue for direct delivery to the queue of messages to publish in this node's log, where it can wait for
   the keys that it requires without delaying other messages. ERR_NOT_FOUND: the message is no longer queued for direct delivery.
   ERR_NO_PREKEY: try later. */
static enum err record_move(struct engine *engine, struct row_key key, struct bytes record) {
    struct store_batch *batch = store_batch_new(engine->store);
    if (statement_again_publish(engine, batch, record) != OK) {
        store_batch_free(batch);
        return ERR_NO_PREKEY;
    }
    rows_drop(batch, key);
    store_commit(engine->store, batch, 0);
    return ERR_NOT_FOUND;
}

/* Deletes a queued message that is damaged or too old. Returns ERR_NOT_FOUND, as record_move does. */
static enum err record_drop(struct engine *engine, struct row_key key) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, key);
    store_commit(engine->store, batch, 0);
    return ERR_NOT_FOUND;
}

/* Encrypts and sends message `number` of the queue for direct delivery to one node. OK: sent. ERR_BUSY: the message is still being
   written to the store, or the session key is not ready. ERR_NO_PREKEY: try later. Any other error: the stored message is missing,
   damaged or too old. */
static enum err record_send(struct engine *engine, const struct say_queue *queue, uint64_t number) {
    struct event event = {.kind = EVENT_SAY, .say = {.node_id = queue->node_id, .number = number}};
    SCOPED struct buf record = {0}, sealed = {0};
    struct bytes item;
    unsigned needs;
    const struct row_key key = ROW_KEY(ROW_LINK_STATEMENT, queue->node_id, number);
    bool found;
    enum err err = rows_get_settled(engine->store, key, &record, &found);
    if (err == OK && !found) err = ERR_NOT_FOUND;
    if (err == OK && !statement_record_item(engine, bytes_of_buf(&record), &item, &needs)) err = record_drop(engine, key);
    if (err == OK) {
        struct item decoded;
        const bool fits = item_decode(&decoded, item) == OK && level_says(engine, queue->node_id, &decoded);
        err = fits ? say_seal(engine, queue->node_id, number, item, needs, &sealed) : ERR_DENIED;
        if (err == ERR_DENIED)
            err = record_move(engine, key, bytes_of_buf(&record));
        else if (err != OK && err != ERR_BUSY)
            err = ERR_NO_PREKEY;
    }
    event.say.item = bytes_of_buf(&sealed);
    if (err == OK) engine_must_step(engine, &event);
    return err;
}

/* Resends an unacknowledged message. If it has left the queue meanwhile, stops waiting for its acknowledgement. */
static bool record_resend(struct engine *engine, struct say_queue *queue, unsigned place) {
    enum err err = record_send(engine, queue, queue->first + place);
    if (err == ERR_NOT_FOUND) queue->open &= ~(1ull << place);
    return err == OK;
}

static void queue_send(struct engine *engine, struct say_queue *queue, uint64_t now_ms) {
    const bool again = queue->open != 0 && now_ms >= queue->answer_ms, waits = queue->open != 0 && !again;
    bool sent = false;
    enum err err = OK;
    /* messages went unacknowledged: send the encrypted session key again with the next one, since the peer may have forgotten it */
    if (again) say_session_again(engine, queue->node_id);
    for (unsigned i = 0; again && i < WINDOW; i++)
        if (queue->open & 1ull << i) sent |= record_resend(engine, queue, i);
    if (queue->open == 0) queue->first = queue->at;
    while (queue->at < queue->next && queue->at < queue->first + WINDOW) {
        err = record_send(engine, queue, queue->at);
        if (err == ERR_BUSY || err == ERR_NO_PREKEY) break;
        if (err == OK) {
            queue->open |= 1ull << (queue->at - queue->first);
            sent = true;
        }
        queue->at++;
    }
    if (sent && !waits) queue->answer_ms = now_ms + ANSWER_MS; /* new messages must not put off the repeat of older ones */
    queue->due_ms = err == ERR_NO_PREKEY ? now_ms + PREKEY_MS : err == ERR_BUSY || queue->open == 0 ? 0 : queue->answer_ms;
}

bool say_unlinkable(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    struct gossip_log_view log;
    if (!self || self->endpoint_count > 0 || !gossip_log_find(engine->gossip, node_id, &log) || log.linked) return false;
    const struct agency *agency = engine_agency(engine, log.agency_id);
    const struct agency_node *node =
        agency && agency != gossip_agency(engine->gossip, 0) ? agency_node_find(agency, node_id) : NULL;
    return node && node->endpoint_count == 0 && !gossip_route(engine->gossip, node_id).possible;
}

static bool first_time_take(void *context, const struct stored_row *row) {
    *(uint64_t *)context = statement_record_ms(row->value);
    return false;
}

/* Has the oldest message waited long enough for a link that cannot be made? Its own date counts, so a restart changes nothing. */
static bool queue_hopeless(struct engine *engine, const struct say_queue *queue) {
    const uint64_t now_ms = engine_wall_ms(engine);
    uint64_t queued_ms = now_ms;
    if (!say_unlinkable(engine, queue->node_id)) return false;
    const enum err err = rows_each(engine->store, ROW_RANGE(ROW_LINK_STATEMENT, queue->node_id), first_time_take, &queued_ms);
    return err == OK && queued_ms + SAY_LOG_MS < now_ms;
}

/* Dials a node that has queued messages but no link. False: the node's log has kept growing without a link for longer than
   SAY_LOG_MS, so the node is running but neither side can reach the other. */
static bool queue_dial(struct engine *engine, struct say_queue *queue, uint64_t head, uint64_t now_ms) {
    struct event event = {.kind = EVENT_SAY, .say = {.node_id = queue->node_id}};
    if (queue->head == 0) queue->head = head + 1;
    if (head + 1 > queue->head && queue->alive_ms == 0) queue->alive_ms = now_ms;
    if (queue->alive_ms != 0 && now_ms - queue->alive_ms > SAY_LOG_MS) return false;
    engine_must_step(engine, &event);
    queue->due_ms = now_ms + (DIAL_MS << queue->tries) / 2 + random_below(&engine->random, DIAL_MS << queue->tries);
    queue->tries += queue->tries < DIALS_MAX;
    return true;
}

static void queue_work(struct engine *engine, struct say_queue *queue, uint64_t now_ms) {
    struct gossip_log_view log;
    const struct agency_node *node = NULL;
    if (gossip_log_find(engine->gossip, queue->node_id, &log))
        node = agency_node_find(engine_agency(engine, log.agency_id), queue->node_id);
    if (!node || node->revoked)
        queue_leave(engine, queue, true);
    else if (log.linked)
        queue_send(engine, queue, now_ms);
    else if (queue_hopeless(engine, queue) || !queue_dial(engine, queue, log.head, now_ms))
        queue_leave(engine, queue, false);
}

void say_work(struct engine *engine) {
    struct says *says = says_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine), due_ms = UINT64_MAX;
    size_t kept = 0;
    if (!says || says->count == 0 || now_ms < says->due_ms) return;
    for (size_t i = 0; i < says->count; i++) {
        struct say_queue *queue = &says->queues[i];
        if (queue->due_ms <= now_ms && queue->first < queue->next) queue_work(engine, queue, now_ms);
        if (queue->open == 0 && queue->at == queue->next) queue->first = queue->next;
        if (queue->first == queue->next && queue->open == 0) {
            queue->due_ms = UINT64_MAX;
            queue->alive_ms = 0;
            queue->head = 0;
        }
        if (queue->due_ms < due_ms) due_ms = queue->due_ms;
        says->queues[kept++] = *queue;
    }
    says->due_ms = due_ms;
}

void say_linked(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    struct say_queue *queue = says_of(engine) ? queue_find(says_of(engine), node_id) : NULL;
    if (says_of(engine)) say_session_again(engine, node_id);
    if (!queue) return;
    queue->due_ms = queue->answer_ms = 0;
    queue->tries = 0;
    queue->alive_ms = 0;
    queue->head = 0;
    says_of(engine)->due_ms = 0;
}

void say_confirmed(struct engine *engine, const struct action *action) {
    struct say_queue *queue = says_of(engine) ? queue_find(says_of(engine), action->said.node_id) : NULL;
    uint64_t number = action->said.number;
    if (!queue || number < queue->first || number >= queue->at || (queue->open & 1ull << (number - queue->first)) == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, ROW_KEY(ROW_LINK_STATEMENT, queue->node_id, number));
    store_commit(engine->store, batch, 0);
    queue->open &= ~(1ull << (number - queue->first));
    if (queue->open == 0) {
        queue->due_ms = 0;
        says_of(engine)->due_ms = 0;
    }
}

/* --- receiving --- */

static void item_take(struct engine *engine, const uint8_t *node_id, uint64_t number, struct bytes encoded) {
    struct item item;
    struct says *says = says_of(engine);
    struct gossip_log_view log;
    if (says->heard_count == SAY_HEARD_MAX || !gossip_log_find(engine->gossip, node_id, &log)) return;
    struct store_batch *batch = store_batch_new(engine->store);
    struct statement_seen seen = {
        .agency_id = log.agency_id, .node_id = node_id, .arrived_ms = engine_wall_ms(engine), .item = &item};
    if (item_decode(&item, encoded) != OK || !statement_take_said(engine, batch, &seen)) engine->counters.statements_unknown++;
    struct say_heard *heard = &says->heard[says->heard_count++];
    *heard = (struct say_heard){.ticket = ticket_of(TICKET_SAY, ++says->tickets), .number = number};
    memcpy(heard->node_id, node_id, NODE_ID_BYTES);
    store_commit(engine->store, batch, heard->ticket);
}

/* Decrypts and handles a statement that a peer sent directly over a link. ERR_BUSY: retry after the key process has replied. A
   statement that cannot be decrypted is not lost: the peer sends it again. */
static enum err message_take(struct engine *engine, const uint8_t *node_id, uint64_t number, struct bytes sealed, bool again) {
    SCOPED struct buf item = {0};
    const struct meter meter = meter_start(node_id);
    enum err err = say_open(engine, node_id, number, sealed, again, &item);
    if (err == OK) item_take(engine, node_id, number, bytes_of_buf(&item));
    meter_stop(engine, &meter, sealed.size);
    return err;
}

/* `keeps` may change the message. The others are dropped: the peer sends them again. */
static void waiting_sift(struct engine *engine, bool (*keeps)(struct engine *, struct say_waiting *, const uint8_t *),
                         const uint8_t *node_id) {
    struct says *says = says_of(engine);
    size_t kept = 0;
    for (size_t i = 0; i < says->waiting_count; i++) {
        struct say_waiting waiting = says->waiting[i];
        if (keeps(engine, &waiting, node_id))
            says->waiting[kept++] = waiting;
        else
            buf_free(&waiting.sealed);
    }
    says->waiting_count = kept;
}

static bool waits_for(const struct say_waiting *waiting, const uint8_t *node_id) {
    return !node_id || memcmp(waiting->node_id, node_id, NODE_ID_BYTES) == 0;
}

static bool unless_failed(struct engine *engine, struct say_waiting *waiting, const uint8_t *node_id) {
    (void)engine;
    return !waiting->failed || !waits_for(waiting, node_id);
}

static bool as_failed(struct engine *engine, struct say_waiting *waiting, const uint8_t *node_id) {
    (void)engine;
    waiting->failed |= waits_for(waiting, node_id);
    return true;
}

static bool unless_taken(struct engine *engine, struct say_waiting *waiting, const uint8_t *node_id) {
    return !waits_for(waiting, node_id) ||
           message_take(engine, waiting->node_id, waiting->number, bytes_of_buf(&waiting->sealed), true) == ERR_BUSY;
}

static bool tried_again(struct engine *engine, struct say_waiting *waiting, const uint8_t *node_id) {
    (void)node_id;
    if (!waiting->failed || waiting->texts == pair_texts_of(engine)->found) return true;
    waiting->failed = false;
    waiting->texts = pair_texts_of(engine)->found;
    return message_take(engine, waiting->node_id, waiting->number, bytes_of_buf(&waiting->sealed), false) == ERR_BUSY;
}

void say_retry(struct engine *engine) {
    if (says_of(engine)) waiting_sift(engine, tried_again, NULL);
}

void say_heard(struct engine *engine, const struct action *action) {
    struct says *says = says_of(engine);
    if (!says) return;
    const enum err err = message_take(engine, action->said.node_id, action->said.number, action->said.item, false);
    if (err != ERR_BUSY && err != ERR_NOT_FOUND) return;
    if (err == ERR_BUSY) waiting_sift(engine, unless_failed, action->said.node_id); /* the peer has begun again */
    if (says->waiting_count == SAY_WAITING_MAX) waiting_sift(engine, unless_failed, NULL);
    if (says->waiting_count == SAY_WAITING_MAX) return;
    struct say_waiting *waiting = &says->waiting[says->waiting_count++];
    *waiting =
        (struct say_waiting){.number = action->said.number, .texts = pair_texts_of(engine)->found, .failed = err != ERR_BUSY};
    memcpy(waiting->node_id, action->said.node_id, NODE_ID_BYTES);
    buf_put(&waiting->sealed, action->said.item);
}

void say_answered(struct engine *engine, uint64_t which, const struct frame *frame) {
    struct says *says = says_of(engine);
    bool ready = false;
    const uint8_t *node_id = say_session_answered(engine, which, frame, &ready);
    if (!node_id) return;
    struct say_queue *queue = queue_find(says, node_id);
    if (queue) queue->due_ms = says->due_ms = 0;
    if (frame->type == FRAME_KEY_SIGNED) return; /* the session of the other direction opens no waiting message */
    /* A key also fails if it was encrypted for a prekey that this node has deleted. The peer then sends its messages again, for the
       newest prekey that it knows by then. */
    waiting_sift(engine, ready ? unless_taken : as_failed, node_id);
    say_retry(engine);
}

void say_stored(struct engine *engine, uint64_t ticket) {
    struct says *says = says_of(engine);
    if (ticket_owner(ticket) != TICKET_SAY) return;
    size_t kept = 0, count = says->heard_count;
    for (size_t i = 0; i < count; i++) {
        struct say_heard heard = says->heard[i];
        if (heard.ticket != ticket) {
            says->heard[kept++] = heard;
            continue;
        }
        struct event event = {.kind = EVENT_SAID, .say = {.node_id = heard.node_id, .number = heard.number}};
        engine_must_step(engine, &event);
    }
    says->heard_count = kept;
}

/* --- startup and shutdown --- */

static bool queue_load(void *context, const struct stored_row *row) {
    struct says *says = context;
    const uint64_t number = row->numbers[0];
    struct say_queue *queue = queue_of(says, row->id);
    if (!queue) return false;
    if (queue->first == queue->next) queue->first = queue->at = number;
    queue->next = number + 1;
    return true;
}

enum err say_load(struct engine *engine) {
    says_set(engine, calloc(1, sizeof *says_of(engine)));
    if (says_of(engine)) says_of(engine)->sessions = secret_new(SAY_SESSIONS_MAX * sizeof *says_of(engine)->sessions);
    if (!says_of(engine) || !says_of(engine)->sessions) return ERR_MEMORY;
    memset(says_of(engine)->sessions, 0, SAY_SESSIONS_MAX * sizeof *says_of(engine)->sessions);
    return rows_each(engine->store, ROW_RANGE(ROW_LINK_STATEMENT), queue_load, says_of(engine));
}

void say_free(struct engine *engine) {
    struct says *says = says_of(engine);
    if (!says) return;
    for (size_t i = 0; i < says->waiting_count; i++) buf_free(&says->waiting[i].sealed);
    secret_free(says->sessions);
    free(says->queues);
    free(says);
    says_set(engine, NULL);
}
