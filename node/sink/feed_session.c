#include "node/sink/feed_session.h"

#include "node/base/clock.h"
#include "node/live/live.h"

#include <errno.h>
#include <stdio.h>

#define CREDIT      2000
#define CREDIT_STEP 250
#define WELCOME_MS  5000
#define STILL_MS    2000
/* the largest message from the node: it has an object, and a separate list of the object's values */
#define MESSAGE_BYTES_MAX (8 * 1024 * 1024)

static bool number_set(void *socket, int option, int value) { return zmq_setsockopt(socket, option, &value, sizeof value) == 0; }

void feed_session_open(struct feed_session *session, void *zmq, const struct sink_settings *settings, size_t node,
                       const uint8_t keys[static 2 * CURVE_KEY_BYTES]) {
    const struct sink_node *server = &settings->nodes[node];
    const int64_t bytes_max = MESSAGE_BYTES_MAX;
    void *socket = zmq_socket(zmq, ZMQ_DEALER);
    *session = (struct feed_session){
        .socket = socket, .node = node, .subscription = settings->subscription, .heard_ms = clock_monotonic_ms()};
    zmq_msg_init(&session->frame);
    /* With ZMQ_IMMEDIATE the socket is writable only while it is connected, which shows a node's death at once. Credit bounds the
       queue; libzmq may abort when a queue with a bound of its own is full. */
    const bool good = socket && number_set(socket, ZMQ_LINGER, 0) && number_set(socket, ZMQ_IMMEDIATE, 1) &&
                      number_set(socket, ZMQ_RCVHWM, 0) && number_set(socket, ZMQ_IPV6, strchr(server->address, '[') != NULL) &&
                      number_set(socket, ZMQ_RECONNECT_IVL, 500) &&
                      zmq_setsockopt(socket, ZMQ_MAXMSGSIZE, &bytes_max, sizeof bytes_max) == 0 &&
                      zmq_setsockopt(socket, ZMQ_CURVE_SERVERKEY, server->key, sizeof server->key) == 0 &&
                      zmq_setsockopt(socket, ZMQ_CURVE_PUBLICKEY, keys, CURVE_KEY_BYTES) == 0 &&
                      zmq_setsockopt(socket, ZMQ_CURVE_SECRETKEY, keys + CURVE_KEY_BYTES, CURVE_KEY_BYTES) == 0 &&
                      zmq_connect(socket, server->address) == 0;
    if (!good) snprintf(session->why, sizeof session->why, "no connection can be made: %s", zmq_strerror(errno));
}

void feed_session_close(struct feed_session *session) {
    if (!session->socket) return;
    zmq_msg_close(&session->frame);
    zmq_close(session->socket);
    session->socket = NULL;
}

static bool say(struct feed_session *session, const struct schema *schema, uint64_t credit) {
    SCOPED struct buf out = {0};
    const struct live_ask ask = {.subscription = bytes_of_text(session->subscription), .credit = credit};
    const bool sent = schema_write(&out, schema, &ask) == OK && zmq_send(session->socket, out.data, out.size, ZMQ_DONTWAIT) >= 0;
    if (sent) session->said_ms = clock_monotonic_ms();
    return sent;
}

void feed_session_keep(struct feed_session *session) {
    if (!session->socket) return;
    if (!session->greeted)
        session->greeted = say(session, live_hello_mirror_schema(), CREDIT);
    else if (clock_monotonic_ms() - session->said_ms >= STILL_MS)
        say(session, live_alive_schema(), 0);
}

static enum feed_news ended(struct feed_session *session, const char *why) {
    snprintf(session->why, sizeof session->why, "%s", why);
    return FEED_ENDED;
}

static enum feed_news silence(struct feed_session *session) {
    int events = 0;
    size_t size = sizeof events;
    const uint64_t silent_ms = clock_monotonic_ms() - session->heard_ms;
    feed_session_keep(session);
    if (!session->welcomed && silent_ms > WELCOME_MS)
        return ended(session, "no answer: is the node running, is its key right, and was this key admitted (`comity client add`)?");
    if (!session->welcomed) return FEED_NOTHING;
    if (zmq_getsockopt(session->socket, ZMQ_EVENTS, &events, &size) == 0 && events == 0)
        return ended(session, "the connection ended");
    return silent_ms > LIVE_DEAD_MS ? ended(session, "the node is silent") : FEED_NOTHING;
}

static enum feed_news error_read(struct feed_session *session, struct pack_reader *reader) {
    const struct bytes code = pack_read_str(reader), text = pack_read_str(reader);
    if (pack_failed(reader)) return ended(session, "the node ended the session");
    snprintf(session->why, sizeof session->why, "%.*s: %.*s", (int)code.size, (const char *)code.data, (int)text.size,
             (const char *)text.data);
    return FEED_ENDED;
}

static enum feed_news counted(struct feed_session *session, enum feed_news news) {
    if (++session->taken >= CREDIT_STEP && say(session, live_ack_schema(), session->taken)) session->taken = 0;
    return news;
}

enum feed_news feed_session_next(struct feed_session *session, union feed_message *out) {
    if (session->why[0]) return FEED_ENDED;
    while (zmq_msg_recv(&session->frame, session->socket, ZMQ_DONTWAIT) >= 0) {
        const struct bytes message = bytes_of(zmq_msg_data(&session->frame), zmq_msg_size(&session->frame));
        struct pack_reader reader = pack_reader_of(message);
        const struct bytes word = pack_read_array(&reader) > 0 ? pack_read_str(&reader) : bytes_of(NULL, 0);
        session->heard_ms = clock_monotonic_ms();
        if (bytes_equal_text(word, "put") && mirror_put_read(&out->put, message)) return counted(session, FEED_PUT);
        if (bytes_equal_text(word, "drop") && mirror_drop_read(&out->drop, message)) return counted(session, FEED_DROP);
        if (bytes_equal_text(word, "page") && mirror_page_read(&out->page, message)) return FEED_PAGE;
        if (bytes_equal_text(word, "reset")) return FEED_RESET;
        if (bytes_equal_text(word, "error")) return error_read(session, &reader);
        if (bytes_equal_text(word, "welcome"))
            session->welcomed = true;
        else if (!bytes_equal_text(word, "still"))
            return ended(session, "a message cannot be read: is this a node's live feed?");
    }
    return silence(session);
}
