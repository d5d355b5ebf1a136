/* The network process on a line that damages bytes: the link ends at once, on both sides, and the next one works. */
#include "tests/unit/support/curve_client.h"
#include "tests/unit/support/net_node.h"

#include "node/net/net.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#define SOON_MS 5000 /* well below the timeout of a silent link */

/* --- a relay that damages bytes --- */

struct relay {
    pid_t pid;
    int orders; /* control pipe: a byte written here names a direction, and the relay flips a bit in the next data going that way */
    char endpoint[ENDPOINT_BYTES_MAX];
};
enum { TO_LISTENER = 0, TO_DIALLER = 1 };

static struct sockaddr_in loopback(unsigned port) {
    return (struct sockaddr_in){
        .sin_family = AF_INET, .sin_port = htons((uint16_t)port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
}

/* Forwards the available data; false if this side has closed. */
static bool piece_relay(int from, int to, bool *damage) {
    uint8_t piece[65536];
    ssize_t size = read(from, piece, sizeof piece);
    if (size <= 0) return false;
    if (*damage) piece[size - 1] ^= 0x10;
    *damage = false;
    return write(to, piece, (size_t)size) == size;
}

/* Relays connections one after the other. */
static void relay_run(int listening, int orders, unsigned target_port) {
    const struct sockaddr_in target = loopback(target_port);
    for (;;) {
        int ends[2] = {socket(AF_INET, SOCK_STREAM, 0), accept(listening, NULL, NULL)};
        bool open = connect(ends[0], (const struct sockaddr *)&target, sizeof target) == 0, damage[2] = {false, false};
        while (open) {
            struct pollfd fds[3] = {
                {.fd = orders, .events = POLLIN}, {.fd = ends[1], .events = POLLIN}, {.fd = ends[0], .events = POLLIN}};
            uint8_t order;
            if (poll(fds, 3, -1) < 0) _exit(1);
            if (fds[0].revents && read(orders, &order, 1) != 1) _exit(0);
            if (fds[0].revents) damage[order] = true;
            for (int way = 0; way < 2 && open; way++)
                if (fds[way + 1].revents) open = piece_relay(ends[1 - way], ends[way], &damage[way]);
        }
        close(ends[0]);
        close(ends[1]);
    }
}

static void relay_start(struct relay *relay, const char *endpoint) {
    struct sockaddr_in own = loopback(0);
    socklen_t size = sizeof own;
    int orders[2], listening = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(pipe(orders), 0);
    assert_int_equal(bind(listening, (const struct sockaddr *)&own, sizeof own), 0);
    assert_int_equal(listen(listening, 4), 0);
    assert_int_equal(getsockname(listening, (struct sockaddr *)&own, &size), 0);
    snprintf(relay->endpoint, sizeof relay->endpoint, "tcp://127.0.0.1:%u", ntohs(own.sin_port));
    relay->pid = fork();
    assert_true(relay->pid >= 0);
    if (relay->pid == 0) {
        close(orders[1]);
        relay_run(listening, orders[0], (unsigned)strtoul(strrchr(endpoint, ':') + 1, NULL, 10));
    }
    close(listening);
    close(orders[0]);
    relay->orders = orders[1];
}

static void relay_stop(struct relay *relay) {
    close(relay->orders);
    kill(relay->pid, SIGKILL);
    assert_int_equal(waitpid(relay->pid, NULL, 0), relay->pid);
}

/* --- tests --- */

static uint64_t link_through(struct relay *relay, struct net_node *listener, struct net_node *dialler, uint64_t number) {
    struct frame frame;
    net_node_dial(dialler, number, listener->public_key, relay->endpoint);
    assert_true(net_node_expect(dialler, FRAME_NET_UP, &frame));
    net_node_send(dialler, number, bytes_of_text("hello"));
    assert_true(net_node_expect(listener, FRAME_NET_UP, &frame));
    uint64_t inbound = frame.tag;
    assert_true(net_node_expect(listener, FRAME_NET_MESSAGE, &frame));
    return inbound;
}

/* After one flipped bit in either direction, both sides see the link end within seconds, no process dies, and a new link carries
   messages. */
static void test_wrong_bit(void **state) {
    struct net_node listener, dialler;
    struct relay relay;
    struct frame frame;
    uint64_t number = 1;
    (void)state;
    net_node_start(&listener, "tcp://127.0.0.1:0");
    relay_start(&relay, listener.endpoint);
    net_node_start(&dialler, "");
    net_node_allow(&listener, (const struct net_node *const[]){&dialler}, 1);
    for (uint8_t way = TO_LISTENER; way <= TO_DIALLER; way++, number += 2) {
        uint64_t inbound = link_through(&relay, &listener, &dialler, number);
        assert_int_equal(write(relay.orders, &way, 1), 1);
        usleep(100000); /* wait until the relay has read the control byte */
        net_node_send(way == TO_LISTENER ? &dialler : &listener, way == TO_LISTENER ? number : inbound, bytes_of_text("damaged"));
        assert_true(net_node_next(&listener, FRAME_NET_DOWN, &frame, SOON_MS));
        assert_int_equal(frame.tag, inbound);
        assert_true(net_node_next(&dialler, FRAME_NET_DOWN, &frame, SOON_MS));
        assert_int_equal(frame.tag, number);
    }
    (void)link_through(&relay, &listener, &dialler, number);
    relay_stop(&relay);
    assert_int_equal(net_node_stop(&listener), 0);
    assert_int_equal(net_node_stop(&dialler), 0);
}

/* Sends until the line takes no more, and returns how much it took. */
static size_t line_fill(struct curve_client *client) {
    static const uint8_t message[65536];
    const struct timeval patience = {.tv_usec = 150000};
    size_t bytes = 0;
    assert_int_equal(setsockopt(client->fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience), 0);
    while (bytes < 8 * NET_WAITING_BYTES_MAX && curve_client_send(client, bytes_of(message, sizeof message), false))
        bytes += sizeof message;
    return bytes;
}

/* The engine is behind, partners go on sending, and their lines break. The process takes a bounded amount, outlives the heartbeats
   that follow, and serves the others. */
static void test_lines_break_while_nothing_is_read(void **state) {
    struct net_node listener, partner;
    struct curve_client senders[24], witness;
    const struct linger reset = {.l_onoff = 1, .l_linger = 0};
    struct frame frame;
    SCOPED struct buf ping = {0};
    size_t last = 0;
    (void)state;
    net_node_start(&listener, "tcp://127.0.0.1:0");
    net_node_start(&partner, "");
    net_node_allow(&listener, (const struct net_node *const[]){&partner}, 1);
    assert_true(curve_client_open(&witness, listener.endpoint, listener.public_key, partner.public_key, partner.secret_key));
    assert_true(curve_client_send(&witness, bytes_of_text("hello"), false));
    assert_true(net_node_expect(&listener, FRAME_NET_MESSAGE, &frame));
    for (size_t i = 0; i < countof(senders); i++)
        assert_true(curve_client_open(&senders[i], listener.endpoint, listener.public_key, partner.public_key, partner.secret_key));
    /* One cannot be held back, and is cut off instead. */
    assert_int_equal(setsockopt(senders[0].fd, IPPROTO_IP, IP_TTL, &(int){255}, sizeof(int)), 0);
    for (size_t i = 0; i < countof(senders); i++) {
        last = line_fill(&senders[i]);
        assert_true(last < 8 * NET_WAITING_BYTES_MAX);
        assert_int_equal(setsockopt(senders[i].fd, SOL_SOCKET, SO_LINGER, &reset, sizeof reset), 0);
        curve_client_close(&senders[i]);
    }
    assert_true(last < NET_UNDELIVERED_BYTES_MAX); /* all together had too much by then */
    assert_true(curve_client_receive(&witness, &ping) || curve_client_receive(&witness, &ping));
    assert_true(net_node_quiet(&partner, FRAME_NET_UP, 2000)); /* the senders' heartbeats were due a little later */
    assert_int_equal(waitpid(listener.pid, nullptr, WNOHANG), 0);
    assert_true(curve_client_send(&witness, bytes_of_text("still here"), false));
    do assert_true(net_node_expect(&listener, FRAME_NET_MESSAGE, &frame));
    while (!bytes_equal_text(frame.body, "still here"));
    curve_client_close(&witness);
    assert_int_equal(net_node_stop(&listener), 0);
    assert_int_equal(net_node_stop(&partner), 0);
}

/* What was sent just before a close arrives, and then the link ends there too. */
static void test_last_words(void **state) {
    struct net_node listener, dialler;
    struct frame frame;
    (void)state;
    net_node_start(&listener, "tcp://127.0.0.1:0");
    net_node_start(&dialler, "");
    net_node_allow(&listener, (const struct net_node *const[]){&dialler}, 1);
    struct relay relay;
    relay_start(&relay, listener.endpoint);
    (void)link_through(&relay, &listener, &dialler, 1);
    net_node_send(&dialler, 1, bytes_of_text("goodbye"));
    assert_int_equal(channel_send(&dialler.engine, FRAME_NET_CLOSE, 1, bytes_of(nullptr, 0)), OK);
    assert_true(net_node_expect(&listener, FRAME_NET_MESSAGE, &frame));
    assert_true(bytes_equal_text(frame.body, "goodbye"));
    assert_true(net_node_next(&listener, FRAME_NET_DOWN, &frame, SOON_MS / 2));
    relay_stop(&relay);
    assert_int_equal(net_node_stop(&listener), 0);
    assert_int_equal(net_node_stop(&dialler), 0);
}

int main(void) {
    if (sodium_init() < 0) return 1;
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_wrong_bit), cmocka_unit_test(test_lines_break_while_nothing_is_read),
                                       cmocka_unit_test(test_last_words)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
