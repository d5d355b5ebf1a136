/* jetstream: the sink's stream, through JetStream's JSON API. */
#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/sink/program/engines.h"
#include "node/sink/program/nats_link.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define DESCRIPTION    "Kept by comity-sink"
#define LISTED_AT_ONCE 500
#define ERASED_AT_ONCE 100
#define WITHDRAWN_MS   (30 * DAY_MS)
#define SUBJECT_BYTES  (2 * SINK_TEXT_BYTES)

struct jetstream {
    struct nats_link link;
    struct buf body;
    struct buf surplus; /* sequence numbers of messages that are to be erased, 8 bytes each */
};

static bool no_memory(struct cluster *cluster) { return cluster_fail(cluster, "%s", err_text(ERR_MEMORY)); }

static bool body_ask(struct cluster *cluster, const char *verb, const char *what) {
    struct jetstream *stream = cluster->state;
    if (stream->body.failed) return no_memory(cluster);
    const bool good = nats_link_ask(&stream->link, verb, bytes_of_buf(&stream->body)) && nats_link_good(&stream->link, what);
    buf_clear(&stream->body);
    return good;
}

/* --- the stream --- */

/* While a stream has no leader, any of its servers answers STREAM.INFO from its own copy, and names no leader
   (jsStreamInfoRequest in nats-server). */
static bool info_led(struct cluster *cluster) {
    struct nats_link *link = &((struct jetstream *)cluster->state)->link;
    if (!nats_link_good(link, "looking for it")) return false;
    cluster->unsettled =
        cluster_member(&link->tree, link->root, "cluster") && cluster_text(&link->tree, link->root, "cluster.leader").size == 0;
    return !cluster->unsettled ||
           cluster_fail(cluster, "stream %s has no leader: do most of its servers run?", cluster->settings->name);
}

static bool stream_create(struct cluster *cluster) {
    const struct cluster_settings *settings = cluster->settings;
    struct jetstream *stream = cluster->state;
    buf_put_format(&stream->body,
                   "{\"name\":\"%s\",\"description\":\"" DESCRIPTION "\",\"subjects\":[\"%s.>\"],\"storage\":\"file\","
                   "\"retention\":\"limits\",\"max_msgs_per_subject\":1,\"num_replicas\":%u}",
                   settings->name, settings->subject, settings->copies > 0 ? settings->copies : 1);
    return body_ask(cluster, "STREAM.CREATE", "creating it");
}

/* Checks that an existing stream has the settings that the sink needs. Any other limit or retention policy would let the server
   remove objects. */
static bool stream_check(struct cluster *cluster) {
    const struct nats_link *link = &((struct jetstream *)cluster->state)->link;
    const struct jsontree *tree = &link->tree;
    const uint32_t config = cluster_member(tree, link->root, "config");
    const uint32_t first = cluster_first(tree, cluster_member(tree, config, "subjects"));
    char subjects[SUBJECT_BYTES];
    snprintf(subjects, sizeof subjects, "%s.>", cluster->settings->subject);
    static const char *const bars[] = {"deny_delete", "deny_purge", "sealed"};
    for (size_t i = 0; i < countof(bars); i++) {
        const uint32_t at = cluster_member(tree, config, bars[i]);
        if (at && jsontree_at(tree, at)->kind == JSONTREE_TRUE)
            return cluster_fail(cluster,
                                "the stream %s has the setting %s, so the sink could not erase from it. Choose another name",
                                cluster->settings->name, bars[i]);
    }
    const bool bounded = cluster_number(tree, config, "max_msgs") > 0 || cluster_number(tree, config, "max_bytes") > 0;
    if (bytes_equal_text(cluster_text(tree, first, ""), subjects) && !jsontree_at(tree, first)->next &&
        bytes_equal_text(cluster_text(tree, config, "retention"), "limits") && cluster_number(tree, config, "max_age") == 0 &&
        cluster_number(tree, config, "max_msgs_per_subject") == 1 &&
        (!bounded || bytes_equal_text(cluster_text(tree, config, "discard"), "new")))
        return true;
    return cluster_fail(cluster,
                        "the stream %s is left alone: it must have only the subjects %s, keep one message for each subject, and "
                        "discard no others. Choose another name",
                        cluster->settings->name, subjects);
}

static bool stream_open(struct cluster *cluster) {
    struct jetstream *stream = cluster->state = calloc(1, sizeof *stream);
    if (!stream) return no_memory(cluster);
    if (!nats_link_open(&stream->link, cluster) || !nats_link_ask(&stream->link, "STREAM.INFO", bytes_of(NULL, 0))) return false;
    if (nats_link_error(&stream->link) == JSStreamNotFoundErr && !cluster->read_only) return stream_create(cluster);
    return info_led(cluster) && stream_check(cluster);
}

static bool stream_count_writes(struct cluster *cluster, uint64_t *count) {
    struct nats_link *link = &((struct jetstream *)cluster->state)->link;
    if (!nats_link_ask(link, "STREAM.INFO", bytes_of(nullptr, 0)) || !info_led(cluster)) return false;
    *count = cluster_number(&link->tree, link->root, "state.last_seq");
    return true;
}

static void stream_close(struct cluster *cluster) {
    struct jetstream *stream = cluster->state;
    nats_link_close(&stream->link);
    buf_free(&stream->body);
    buf_free(&stream->surplus);
    free(stream);
    cluster->state = NULL;
}

/* Unlike a purge, this overwrites the messages in the servers' files. */
static bool surplus_erase(struct cluster *cluster) {
    struct jetstream *stream = cluster->state;
    struct cursor left = cursor_of(bytes_of_buf(&stream->surplus));
    char subject[SUBJECT_BYTES], body[64];
    if (stream->surplus.failed) return no_memory(cluster);
    snprintf(subject, sizeof subject, "$JS.API.STREAM.MSG.DELETE.%s", cluster->settings->name);
    while (left.left > 0) {
        size_t sent = 0, number;
        for (; sent < ERASED_AT_ONCE && left.left > 0; sent++) {
            snprintf(body, sizeof body, "{\"seq\":%" PRIu64 "}", cursor_u64(&left));
            if (!nats_link_send(&stream->link, subject, bytes_of_text(body), sent)) return false;
        }
        for (; sent > 0; sent--)
            if (!nats_link_answer(&stream->link, &number) || !nats_link_good(&stream->link, "erasing a message")) return false;
    }
    buf_clear(&stream->surplus);
    return true;
}

/* --- listing --- */

struct listing {
    char consumer[SINK_NAME_BYTES];
    uint64_t expected; /* the leader's count of messages when the listing began */
    uint64_t count;    /* how many of those were read */
    uint64_t last;     /* the sequence number of the last message that was read */
    bool at_leader;    /* the consumer reads the leader's copy */
    uint64_t batch;    /* messages in one request */
    uint64_t outdated; /* the sequence number of the last withdrawal message that is old enough to be purged; 0: none */
};

/* Checks that a NATS subject has the form PREFIX.WORD.KEY, where PREFIX is the subject in the sink's settings, and reads its
   key. */
static bool subject_read(const struct cluster *cluster, const char *subject, const char *word, uint8_t key[static SINK_KEY_BYTES]) {
    char start[SUBJECT_BYTES];
    const size_t size = (size_t)snprintf(start, sizeof start, "%s.%s.", cluster->settings->subject, word);
    return strncmp(subject, start, size) == 0 && sink_key_parse(key, bytes_of_text(subject + size));
}

/* "$JS.ACK.stream.consumer.deliveries.SEQUENCE.number.TIME.pending"; later servers add two words in front of the stream. */
static bool place_read(const char *reply, uint64_t *sequence, uint64_t *time_ms) {
    const char *words[16];
    size_t count = 0;
    for (const char *at = reply; at && count < countof(words); at = strchr(at + 1, '.')) words[count++] = at + 1;
    if (count != 9 && count < 11) return false;
    const size_t first = count == 9 ? 5 : 7;
    *sequence = strtoull(words[first], NULL, 10);
    *time_ms = strtoull(words[first + 2], NULL, 10) / 1000000;
    return *sequence > 0;
}

static bool message_take(struct cluster *cluster, struct listing *listing) {
    struct jetstream *stream = cluster->state;
    const natsMsg *message = stream->link.message;
    const char *subject = natsMsg_GetSubject(message);
    struct cluster_found found = {0};
    uint64_t surplus = 0;
    if (!place_read(natsMsg_GetReply(message), &found.handle, &found.written_ms))
        return cluster_fail(cluster, "NATS: a message has no sequence number");
    listing->count += found.handle <= cluster->writes;
    listing->last = found.handle;
    found.withdrawn = subject_read(cluster, subject, "withdrawn", found.key);
    if (found.withdrawn && found.written_ms + WITHDRAWN_MS < clock_wall_ms()) listing->outdated = found.handle;
    if (found.withdrawn || subject_read(cluster, subject, "object", found.key)) {
        found.digest = sink_digest(bytes_of(natsMsg_GetData(message), (size_t)natsMsg_GetDataLength(message)));
        if (!cluster->found(cluster->context, &found, &surplus)) return false;
    } else {
        cluster->foreign++;
    }
    if (surplus != 0) buf_put_u64(&stream->surplus, surplus);
    return true;
}

/* Reads until the consumer says that it has no more. */
static bool messages_read(struct cluster *cluster, struct listing *listing) {
    struct nats_link *link = &((struct jetstream *)cluster->state)->link;
    char subject[SUBJECT_BYTES], body[64];
    snprintf(subject, sizeof subject, "$JS.API.CONSUMER.MSG.NEXT.%s.%s", cluster->settings->name, listing->consumer);
    snprintf(body, sizeof body, "{\"batch\":%" PRIu64 ",\"no_wait\":true}", listing->batch);
    for (;;) {
        if (!nats_link_send(link, subject, bytes_of_text(body), 0)) return false;
        for (uint64_t i = 0; i < listing->batch; i++) {
            if (!nats_link_next(link)) return false;
            /* A message without a reply subject is a status from the server, which ends the listing. */
            if (!natsMsg_GetReply(link->message)) return true;
            if (!message_take(cluster, listing)) return false;
        }
    }
}

/* Follows the answer to STREAM.INFO. The servers choose which copy the consumer reads. */
static bool consumer_create(struct cluster *cluster, struct listing *listing) {
    struct jetstream *stream = cluster->state;
    const struct nats_link *link = &stream->link;
    char leader[SINK_TEXT_BYTES];
    const bool alone = !cluster_member(&link->tree, link->root, "cluster.replicas");
    text_cut_copy(leader, sizeof leader, cluster_text(&link->tree, link->root, "cluster.leader"));
    buf_put_format(&stream->body,
                   "{\"stream_name\":\"%s\",\"config\":{\"deliver_policy\":\"all\",\"ack_policy\":\"none\",\"mem_storage\":true,"
                   "\"num_replicas\":1,\"inactive_threshold\":30000000000}}",
                   cluster->settings->name);
    if (!body_ask(cluster, "CONSUMER.CREATE", "reading it")) return false;
    text_cut_copy(listing->consumer, sizeof listing->consumer, cluster_text(&link->tree, link->root, "name"));
    listing->at_leader = alone || bytes_equal_text(cluster_text(&link->tree, link->root, "cluster.leader"), leader);
    listing->batch = cluster_number(&link->tree, link->root, "config.max_batch"); /* the server's max_request_batch */
    if (listing->batch == 0 || listing->batch > LISTED_AT_ONCE) listing->batch = LISTED_AT_ONCE;
    return true;
}

/* Every message that the leader counted must have been read, unless it was removed meanwhile. A copy that lags can have as many
   messages, but older ones. So another copy than the leader's must also have no more than those, and reach the last write. */
static bool listing_check(struct cluster *cluster, const struct listing *listing) {
    const struct nats_link *link = &((struct jetstream *)cluster->state)->link;
    uint64_t writes;
    if (!stream_count_writes(cluster, &writes)) return false;
    const uint64_t left = cluster_number(&link->tree, link->root, "state.messages");
    const bool full = writes >= cluster->writes && listing->count + (writes - cluster->writes) >= left;
    const bool current = listing->at_leader || (listing->count <= listing->expected && listing->last >= cluster->writes);
    cluster->unsettled = !full || !current;
    return !cluster->unsettled ||
           cluster_fail(cluster,
                        "stream %s: a server gave %" PRIu64 " messages up to number %" PRIu64 ", but the leader counts %" PRIu64
                        " up to %" PRIu64,
                        cluster->settings->name, listing->count, listing->last, listing->expected, cluster->writes);
}

static bool stream_list(struct cluster *cluster) {
    struct jetstream *stream = cluster->state;
    struct nats_link *link = &stream->link;
    char subject[SUBJECT_BYTES];
    if (!stream_count_writes(cluster, &cluster->writes)) return false;
    struct listing listing = {.expected = cluster_number(&link->tree, link->root, "state.messages")};
    if (listing.expected == 0) return true;
    if (!consumer_create(cluster, &listing) || !messages_read(cluster, &listing)) return false;
    /* Nothing depends on an answer, which may never come: an idle consumer ends by itself. */
    snprintf(subject, sizeof subject, "$JS.API.CONSUMER.DELETE.%s.%s", cluster->settings->name, listing.consumer);
    (void)natsConnection_Publish(link->connection, subject, nullptr, 0);
    if (!listing_check(cluster, &listing)) return false;
    if (cluster->read_only) return true;
    if (!surplus_erase(cluster)) return false;
    if (listing.outdated == 0) return true;
    buf_put_format(&stream->body, "{\"filter\":\"%s.withdrawn.*\",\"seq\":%" PRIu64 "}", cluster->settings->subject,
                   listing.outdated + 1);
    return body_ask(cluster, "STREAM.PURGE", "removing old withdrawals");
}

/* --- writing --- */

static bool change_send(struct cluster *cluster, struct cluster_change *change, size_t number, struct bytes documents,
                        size_t *sent) {
    struct jetstream *stream = cluster->state;
    struct json_out json = json_out_of(&stream->body);
    char key[SINK_KEY_CHARS + 1], subject[SUBJECT_BYTES];
    hex_encode(key, bytes_of(change->key, SINK_KEY_BYTES));
    snprintf(subject, sizeof subject, "%s.%s.%s", cluster->settings->subject, change->cause[0] ? "withdrawn" : "object", key);
    buf_clear(&stream->body);
    if (change->cause[0] && change->handle == 0) return true;
    if (change->cause[0]) json_out_map(&json, KEY("key", key), KEY("cause", change->cause));
    if (stream->body.failed) return no_memory(cluster);
    const struct bytes body = change->cause[0] ? bytes_of_buf(&stream->body) : bytes_of(documents.data + change->at, change->size);
    change->rejected = (int64_t)body.size > natsConnection_GetMaxPayload(stream->link.connection);
    if (change->rejected) cluster_fail(cluster, "%s: its %zu bytes are more than the servers' max_payload", key, body.size);
    *sent += !change->rejected;
    return change->rejected || nats_link_send(&stream->link, subject, body, number);
}

static bool lacks_room(const struct nats_link *link) {
    const uint64_t error = nats_link_error(link);
    return error == JSStreamStoreFailedErr || error == JSAccountResourcesExceededErr || error == JSInsufficientResourcesErr;
}

/* Publishes the changes' messages, and marks those that the stream does not take as rejected. `again`: only those that were so
   marked. */
static bool messages_publish(struct cluster *cluster, struct cluster_change *changes, size_t count, struct bytes documents,
                             bool again) {
    struct jetstream *stream = cluster->state;
    struct nats_link *link = &stream->link;
    size_t sent = 0, number;
    for (size_t i = 0; i < count; i++)
        if ((!again || changes[i].rejected) && !change_send(cluster, &changes[i], i, documents, &sent)) return false;
    buf_clear(&stream->body);
    for (; sent > 0; sent--) {
        if (!nats_link_answer(link, &number)) return false;
        if (number >= count) return cluster_fail(cluster, "NATS: an answer belongs to no request");
        struct cluster_change *change = &changes[number];
        change->rejected = lacks_room(link) || nats_link_error(link) == JSStreamMessageExceedsMaximumErr;
        if (!nats_link_good(link, "writing") && !change->rejected) return false;
        cluster->writes += !change->rejected;
        if (change->cause[0]) continue;
        cluster->full |= lacks_room(link);
        change->handle = cluster_number(&link->tree, link->root, "seq");
    }
    return true;
}

/* A withdrawal is announced before its object is erased. After a crash in between, the next pass repeats both. In a full stream it
   is the erasure that makes room for the announcement. */
static bool stream_write(struct cluster *cluster, struct cluster_change *changes, size_t count, struct bytes documents) {
    struct jetstream *stream = cluster->state;
    size_t removals = 0;
    for (; removals < count && changes[removals].cause[0]; removals++)
        if (changes[removals].handle != 0) buf_put_u64(&stream->surplus, changes[removals].handle);
    if (!messages_publish(cluster, changes, removals, documents, false) || !surplus_erase(cluster)) return false;
    if (!messages_publish(cluster, changes, removals, documents, true)) return false;
    size_t untold = 0;
    for (size_t i = 0; i < removals; i++) untold += changes[i].rejected;
    if (untold > 0)
        log_warn("%zu objects were erased without a withdrawal, so readers must read the stream anew: %s", untold, cluster->why);
    return messages_publish(cluster, changes + removals, count - removals, documents, false);
}

const struct cluster_kind jetstream_kind = {.document = document_message,
                                            .open = stream_open,
                                            .list = stream_list,
                                            .write = stream_write,
                                            .count_writes = stream_count_writes,
                                            .close = stream_close};
