#include "node/sink/follower.h"

#include "node/base/clock.h"
#include "node/base/log.h"

#include <inttypes.h>
#include <sodium.h>

#define TURN_MESSAGES    256 /* most messages that are read from one feed session before the other session has its turn */
#define POLL_MS          200
#define GATHER_MS        200 /* the longest that a change waits to be batched with others while the node is still sending */
#define RETRY_MS         250
#define NODE_RETRY_MS    8000 /* the longest pause before a node that failed is tried again */
#define CLUSTER_RETRY_MS 30000
#define PASSES_APART_MS  500
#define COUNTS_APART_MS  2000
#define FULL_RETRY_MS    60000 /* until the objects that found no room are tried again */
/* when a node lacks objects: the pause before the next node is asked for them */
#define OPINION_MS 10000
/* how long a single comparison waits for an unsettled cluster, and how often it asks: one election takes NATS up to 9 s */
#define SETTLE_MS       40000
#define SETTLE_APART_MS 500

static bool on_waiting(void *context) {
    struct follower *follower = context;
    feed_session_keep(&follower->pass);
    feed_session_keep(&follower->tail);
    return !*follower->stopped;
}

static bool on_found(void *context, const struct cluster_found *found, uint64_t *surplus) {
    return replica_found(&((struct follower *)context)->replica, found, surplus);
}

bool follower_init(struct follower *follower, const struct sink_settings *settings, const struct cluster_kind *kind,
                   const uint8_t keys[static 2 * CURVE_KEY_BYTES], const volatile sig_atomic_t *stopped) {
    *follower =
        (struct follower){.settings = settings, .keys = keys, .zmq = zmq_ctx_new(), .stopped = stopped, .swept_node = SIZE_MAX};
    follower->cluster = (struct cluster){
        .kind = kind, .settings = &settings->cluster, .context = follower, .waiting = on_waiting, .found = on_found};
    follower->gauges.behind_ms = clock_monotonic_ms();
    if (!replica_init(&follower->replica, &follower->cluster, settings->personal)) return false;
    return follower->zmq || cluster_fail(&follower->cluster, "ZeroMQ does not start");
}

static void sides_close(struct follower *follower) {
    feed_session_close(&follower->pass);
    feed_session_close(&follower->tail);
    if (follower->cluster.state) follower->cluster.kind->close(&follower->cluster);
}

void follower_free(struct follower *follower) {
    sides_close(follower);
    replica_free(&follower->replica);
    if (follower->zmq) zmq_ctx_term(follower->zmq);
}

/* The pause doubles, and a random part of it keeps several sinks from returning at once. */
static void retry_later(struct retry *retry, uint64_t pause_ms_max) {
    retry->pause_ms = retry->pause_ms == 0 ? RETRY_MS : 2 * retry->pause_ms;
    if (retry->pause_ms > pause_ms_max) retry->pause_ms = pause_ms_max;
    retry->due_ms = clock_monotonic_ms() + retry->pause_ms - randombytes_uniform((uint32_t)retry->pause_ms / 4);
}

static void behind(struct follower *follower, uint64_t since_ms) {
    if (follower->gauges.behind_ms == 0) follower->gauges.behind_ms = since_ms;
}

static const char *address_of(const struct follower *follower, const struct feed_session *session) {
    return follower->settings->nodes[session->node].address;
}

/* --- passes --- */

static void review_note(struct follower *follower, uint64_t review_ms) {
    if (review_ms != 0 && (follower->review_ms == 0 || review_ms < follower->review_ms)) follower->review_ms = review_ms;
}

static void pass_begin(struct follower *follower) {
    follower->doubt = false;
    follower->terms_known = false;
    follower->review_ms = 0;
    follower->cluster.full = false;
    follower->began_ms = clock_monotonic_ms();
    replica_pass_begin(&follower->replica);
    feed_session_open(&follower->pass, follower->zmq, follower->settings, follower->node, follower->keys);
}

/* Returns a pass number: documents that no node has sent since that pass are removed. Usually it is the latest pass. After a change
   to a node that says it lacks older objects, or that lacks most of the cluster's, it is the oldest of all nodes' last passes. Then
   only what all nodes lack is removed. */
static uint32_t sweep_since(const struct follower *follower) {
    const struct replica *replica = &follower->replica;
    const bool believed = !(follower->partial >> follower->tail.node & 1) && 2 * replica_unnamed(replica) <= replica->counts.stored;
    uint32_t since = replica->pass;
    if (replica->differs || follower->tail.node == follower->swept_node || believed) return since;
    for (size_t node = 0; node < follower->settings->node_count; node++)
        if (follower->passed[node] < since) since = follower->passed[node];
    return since;
}

/* Called after a pass and its removals. False if another node of the settings may have more objects, and must be asked. */
static bool node_suffices(struct follower *follower) {
    const struct replica *replica = &follower->replica;
    const char *address = address_of(follower, &follower->tail);
    const uint64_t unnamed = replica_unnamed(replica);
    const bool partial = follower->partial >> follower->tail.node & 1;
    if (unnamed > 0 && unnamed != follower->gauges.removals_waiting)
        log_warn("%s lacks %" PRIu64 " of the cluster's %" PRIu64 " objects. They stay until all nodes lack them; if a node is "
                 "gone for good, take it out of `nodes`",
                 address, unnamed, replica->counts.stored);
    follower->gauges.removals_waiting = unnamed;
    if (partial && unnamed == 0) log_warn("%s lacks the objects from before it was added: see `comity matter list` there", address);
    const bool no_better = !partial || replica->differs || follower->partial == (1u << follower->settings->node_count) - 1;
    return unnamed == 0 && no_better;
}

static bool pass_end(struct follower *follower) {
    struct replica *replica = &follower->replica;
    const uint64_t now_ms = clock_monotonic_ms();
    feed_session_close(&follower->tail);
    /* A zmq_msg_t may not be copied. */
    zmq_msg_close(&follower->pass.frame);
    follower->tail = follower->pass;
    zmq_msg_init(&follower->tail.frame);
    follower->pass.socket = NULL;
    /* Passes take at most half of the node's time. */
    follower->node_retry = (struct retry){.due_ms = now_ms + PASSES_APART_MS + (now_ms - follower->began_ms)};
    follower->passed[follower->tail.node] = replica->pass;
    if (!replica_sweep(replica, sweep_since(follower)) || !replica_flush(replica)) return false;
    if (!node_suffices(follower)) {
        follower->put_off++;
        follower->doubt = true;
        follower->node = (follower->tail.node + 1) % follower->settings->node_count;
        follower->node_retry.due_ms += OPINION_MS;
        return true;
    }
    if (!replica->differs && !follower->cluster.full)
        log_info("the cluster equals %s: %" PRIu64 " objects; %" PRIu64 " withheld as personal data",
                 address_of(follower, &follower->tail), replica->counts.stored, replica->counts.withheld);
    follower->swept_node = follower->tail.node;
    follower->cluster_retry.pause_ms = 0;
    follower->gauges.passes++;
    return true;
}

/* --- messages --- */

static void session_lost(struct follower *follower, struct feed_session *session) {
    log_warn("%s: %s", address_of(follower, session), session->why);
    behind(follower, session->heard_ms);
    feed_session_close(session);
    follower->gauges.node_failures++;
    if (follower->pass.socket) return;
    follower->doubt = true;
    follower->node = (session->node + 1) % follower->settings->node_count;
    retry_later(&follower->node_retry, NODE_RETRY_MS);
}

/* Handles the message that ends a page of the feed. `earlier`: it came over the older session, which stays open during a new pass
   over the feed. */
static bool page_take(struct follower *follower, struct feed_session *session, const struct mirror_page *page, bool earlier) {
    if (session == &follower->tail) follower->current = !page->more;
    if (earlier) return true;
    if (follower->terms_known && page->terms != follower->terms) follower->doubt = true;
    follower->terms_known = true;
    follower->terms = page->terms;
    review_note(follower, page->review_ms);
    if (session != &follower->pass || page->more) return true;
    follower->current = true;
    follower->partial = (follower->partial & ~(1u << session->node)) | (unsigned)page->partial << session->node;
    return pass_end(follower);
}

static bool message_take(struct follower *follower, struct feed_session *session, enum feed_news news,
                         const union feed_message *message) {
    const bool earlier = session == &follower->tail && (follower->pass.socket || follower->doubt);
    const bool passing = earlier && follower->pass.socket;
    if (news == FEED_PUT || news == FEED_DROP) {
        if (session == &follower->tail) follower->current = false;
        behind(follower, session->heard_ms);
    }
    switch (news) {
    case FEED_PUT:
        if (bytes_equal_text(message->put.reason, verdict_reason_name(VERDICT_NOT_YET_VALID)))
            review_note(follower, message->put.from_ms);
        return replica_put(&follower->replica, &message->put, passing, clock_wall_ms());
    case FEED_DROP: return replica_drop(&follower->replica, &message->drop, passing, &follower->doubt);
    case FEED_PAGE: return page_take(follower, session, &message->page, earlier);
    case FEED_RESET:
        log_info("%s: this client's permissions have changed", address_of(follower, session));
        feed_session_close(session);
        follower->doubt |= !follower->pass.socket;
        return true;
    default: session_lost(follower, session); return true;
    }
}

/* Handles up to TURN_MESSAGES messages of one feed session. Sets *busy if more may be waiting. */
static bool session_turn(struct follower *follower, struct feed_session *session, bool *busy) {
    union feed_message message;
    for (int i = 0; i < TURN_MESSAGES && session->socket; i++) {
        const enum feed_news news = feed_session_next(session, &message);
        if (news == FEED_NOTHING) return true;
        if (!message_take(follower, session, news, &message)) return false;
    }
    *busy |= session->socket != NULL;
    feed_session_keep(session);
    return true;
}

/* --- the loop --- */

static bool cluster_read(struct follower *follower) {
    struct cluster *cluster = &follower->cluster;
    const uint64_t began_ms = clock_monotonic_ms();
    behind(follower, began_ms);
    feed_session_close(&follower->pass);
    if (cluster->state && !replica_flush(&follower->replica)) return false;
    if (cluster->state) cluster->kind->close(cluster);
    replica_forget(&follower->replica);
    memset(follower->passed, 0, sizeof follower->passed);
    cluster->foreign = 0;
    if (!cluster->kind->open(cluster) || !cluster->kind->list(cluster)) return false;
    if (cluster->foreign > 0) log_warn("%" PRIu64 " entries in the cluster are not a sink's, and are left alone", cluster->foreign);
    follower->compare_ms = UINT64_MAX;
    follower->reading_ms = clock_monotonic_ms() - began_ms;
    follower->strayed = false;
    follower->doubt = true;
    return true;
}

/* Checks that the cluster has taken this sink's writes and no others. A server may carry out a write of a killed sink, or one that
   timed out, after the cluster was read, and so bring back an object that is recalled by now. It may also lose writes in a crash.
   If the counts differ, the cluster is read again after the present pass and a pause as long as the last reading. */
static bool cluster_watch(struct follower *follower) {
    struct cluster *cluster = &follower->cluster;
    const uint64_t now_ms = clock_monotonic_ms();
    if (!cluster->read_only && !follower->strayed && now_ms >= follower->count_ms) {
        uint64_t count;
        if (!cluster->kind->count_writes(cluster, &count)) return false;
        follower->count_ms = now_ms + COUNTS_APART_MS;
        follower->strayed = count != cluster->writes;
        if (follower->strayed)
            log_warn("the cluster counts %" PRIu64 " writes, and this sink %" PRIu64 ": it is read again", count, cluster->writes);
    }
    const bool passed = follower->compare_ms != UINT64_MAX;
    if (follower->strayed && passed && follower->compare_ms > now_ms + follower->reading_ms)
        follower->compare_ms = now_ms + follower->reading_ms;
    return true;
}

static void sides_wait(struct follower *follower, long wait_ms) {
    zmq_pollitem_t items[2];
    int count = 0;
    if (follower->tail.socket) items[count++] = (zmq_pollitem_t){.socket = follower->tail.socket, .events = ZMQ_POLLIN};
    if (follower->pass.socket)
        items[count++] =
            (zmq_pollitem_t){.socket = follower->pass.socket, .events = follower->pass.greeted ? ZMQ_POLLIN : ZMQ_POLLOUT};
    zmq_poll(items, count, wait_ms);
}

static void gauges_set(struct follower *follower) {
    struct sink_gauges *gauges = &follower->gauges;
    const struct replica_counts *counts = &follower->replica.counts;
    gauges->node_up = follower->tail.socket || (follower->pass.socket && follower->pass.welcomed);
    gauges->cluster_up = follower->cluster.state != NULL;
    gauges->objects = counts->stored;
    gauges->withheld = counts->withheld;
    gauges->rejected = counts->rejected;
    gauges->foreign = follower->cluster.foreign;
    gauges->writes = counts->writes;
    gauges->removals = counts->removals;
    if (follower->tail.socket && follower->current && !follower->pass.socket && !follower->doubt && !follower->strayed &&
        !follower->cluster.full && follower->replica.change_count == 0)
        gauges->behind_ms = 0;
    else
        behind(follower, clock_monotonic_ms());
}

/* One round of the sink's loop: takes the node's messages, and writes the changes that are due. False: the cluster failed. */
static bool turn(struct follower *follower) {
    struct cluster *cluster = &follower->cluster;
    struct replica *replica = &follower->replica;
    const uint64_t passes = follower->gauges.passes;
    bool busy = false;
    if ((!cluster->state || clock_monotonic_ms() >= follower->compare_ms) && !cluster_read(follower)) return false;
    if (!cluster_watch(follower)) return false;
    if (cluster->full && !follower->pass.socket) review_note(follower, clock_wall_ms() + FULL_RETRY_MS);
    if (follower->review_ms != 0 && clock_wall_ms() >= follower->review_ms) follower->doubt = true;
    if (follower->doubt && !follower->pass.socket && clock_monotonic_ms() >= follower->node_retry.due_ms) pass_begin(follower);
    if (replica->change_count == 0) follower->gathered_ms = clock_monotonic_ms();
    if (!session_turn(follower, &follower->tail, &busy) || !session_turn(follower, &follower->pass, &busy)) return false;
    if (!replica_expire(replica, clock_wall_ms())) return false;
    const uint64_t now_ms = clock_monotonic_ms();
    /* The time until the next full comparison counts from the end of a pass over the feed, so that a long pass is never cut
       short. */
    if (follower->compare_ms == UINT64_MAX && follower->gauges.passes > passes)
        follower->compare_ms = now_ms + follower->settings->compare_ms;
    const bool all_said = !follower->pass.socket && follower->current;
    if ((all_said || now_ms - follower->gathered_ms >= GATHER_MS) && !replica_flush(replica)) return false;
    gauges_set(follower);
    if (!busy && follower->gauges.passes == passes) sides_wait(follower, POLL_MS);
    return true;
}

static void cluster_lost(struct follower *follower) {
    if (!*follower->stopped) log_warn("%s", follower->cluster.why);
    sides_close(follower);
    follower->gauges.cluster_failures++;
    retry_later(&follower->cluster_retry, CLUSTER_RETRY_MS);
    gauges_set(follower);
}

void follower_run(struct follower *follower) {
    while (!*follower->stopped) {
        if (clock_monotonic_ms() < follower->cluster_retry.due_ms)
            sides_wait(follower, POLL_MS);
        else if (!turn(follower))
            cluster_lost(follower);
    }
}

bool follower_once(struct follower *follower) {
    const uint64_t passes = follower->gauges.passes, failures = follower->gauges.node_failures + follower->settings->node_count;
    const uint64_t put_off = follower->put_off + 2 * follower->settings->node_count;
    uint64_t settle_ms = 0;
    sides_close(follower);
    follower->node_retry.due_ms = 0;
    while (!*follower->stopped && follower->gauges.passes == passes && follower->gauges.node_failures < failures &&
           follower->put_off < put_off) {
        follower->cluster.unsettled = false;
        if (turn(follower)) continue;
        cluster_lost(follower);
        if (settle_ms == 0) settle_ms = clock_monotonic_ms() + SETTLE_MS;
        if (!follower->cluster.unsettled || clock_monotonic_ms() >= settle_ms) return false;
        sides_wait(follower, SETTLE_APART_MS);
    }
    return follower->gauges.passes > passes && !follower->cluster.full;
}
