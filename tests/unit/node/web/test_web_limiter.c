/* The door of the HTTPS server: strangers are few and have little time; who crowds pays; a token has its part. */
#include "node/web/web_limiter.h"
#include "node/web/web_socket.h"

#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#define PLACES 600

static struct web_door *door;
static int ends[PLACES][2];
static struct web_guest *guests[PLACES];

static int setup(void **state) {
    (void)state;
    door = web_limiter_new(PLACES);
    assert_non_null(door);
    return 0;
}

static int teardown(void **state) {
    (void)state;
    web_limiter_free(door);
    return 0;
}

static void enter(int at, uint64_t address, uint64_t now_ms) {
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends[at]), 0);
    guests[at] = web_limiter_enter(door, ends[at][0], address, now_ms);
}

static void leave(int at) {
    web_limiter_leave(door, guests[at]);
    close(ends[at][0]);
    close(ends[at][1]);
}

/* The client's side sees an end only of what was shut down. */
static bool is_cut(int at) {
    char byte;
    return recv(ends[at][1], &byte, 1, 0) == 0;
}

/* One address fills the door: its own oldest connections go, and an honest stranger beside it stays, whoever came first. */
static void crowd(void **state) {
    (void)state;
    enter(0, 1, 0);
    for (int i = 1; i <= WEB_STRANGERS_MAX; i++) enter(i, 2, (uint64_t)i);
    assert_false(is_cut(0));
    assert_true(is_cut(1));
    for (int i = 2; i <= WEB_STRANGERS_MAX; i++) assert_false(is_cut(i));
    struct web_limiter_counts counts = web_limiter_counts(door);
    assert_int_equal(counts.strangers, WEB_STRANGERS_MAX);
    assert_int_equal(counts.open, WEB_STRANGERS_MAX + 1); /* what was shut down is there until the server has noticed */
    assert_int_equal(counts.ended, 1);
    enter(WEB_STRANGERS_MAX + 1, 3, 1000);
    assert_false(is_cut(WEB_STRANGERS_MAX + 1));
    assert_false(is_cut(0));
    assert_true(is_cut(2));
    assert_false(is_cut(3));
    for (int i = 0; i <= WEB_STRANGERS_MAX + 1; i++) leave(i);
    /* Nothing is left of them. */
    for (int i = 0; i < WEB_STRANGERS_MAX; i++) enter(i, 4, 2000);
    for (int i = 0; i < WEB_STRANGERS_MAX; i++) assert_false(is_cut(i));
    for (int i = 0; i < WEB_STRANGERS_MAX; i++) leave(i);
}

/* Time is over for strangers only, counted from their beginning, or from their first bad request after a good one. */
static void slow(void **state) {
    (void)state;
    for (int i = 0; i < 3; i++) enter(i, 1, 0);
    assert_true(web_limiter_know(door, guests[1], 7));
    assert_true(web_limiter_know(door, guests[2], 7));
    web_limiter_doubt(door, guests[0], 10000); /* was a stranger: gains nothing */
    web_limiter_doubt(door, guests[2], 10000);
    web_limiter_step(door, WEB_STRANGER_MS);
    for (int i = 0; i < 3; i++) assert_false(is_cut(i));
    web_limiter_step(door, WEB_STRANGER_MS + 1);
    assert_true(is_cut(0));
    assert_false(is_cut(1));
    assert_false(is_cut(2));
    web_limiter_step(door, WEB_STRANGER_MS + 10001);
    assert_true(is_cut(2));
    assert_false(is_cut(1));
    for (int i = 0; i < 3; i++) leave(i);
}

/* A token has its part of the connections; those that it leaves are free again; another token is not concerned. */
static void part(void **state) {
    (void)state;
    for (int i = 0; i <= WEB_TOKEN_CONNECTIONS_MAX; i++) {
        enter(i, 1, 0);
        assert_int_equal(web_limiter_know(door, guests[i], 7), i < WEB_TOKEN_CONNECTIONS_MAX);
    }
    assert_true(web_limiter_know(door, guests[0], 7));
    assert_true(web_limiter_know(door, guests[WEB_TOKEN_CONNECTIONS_MAX], 8));
    leave(1);
    enter(1, 1, 0);
    assert_true(web_limiter_know(door, guests[1], 7));
    web_limiter_step(door, WEB_STRANGER_MS + 1);
    for (int i = 0; i <= WEB_TOKEN_CONNECTIONS_MAX; i++) assert_false(is_cut(i));
    for (int i = 0; i <= WEB_TOKEN_CONNECTIONS_MAX; i++) leave(i);
}

/* Without a place a connection is ended at once, and nothing is remembered of it. */
static void full(void **state) {
    (void)state;
    for (int i = 0; i < PLACES; i++) {
        enter(i, (uint64_t)i, 0);
        assert_non_null(guests[i]);
        assert_true(web_limiter_know(door, guests[i], (uint64_t)i));
    }
    int pair[2];
    char byte;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair), 0);
    assert_null(web_limiter_enter(door, pair[0], 1, 0));
    assert_int_equal(recv(pair[1], &byte, 1, 0), 0);
    assert_false(web_limiter_know(door, NULL, 1));
    web_limiter_doubt(door, NULL, 0);
    web_limiter_leave(door, NULL);
    close(pair[0]);
    close(pair[1]);
    for (int i = 0; i < PLACES; i++) leave(i);
}

static uint64_t key_of(const char *text) {
    struct sockaddr_in6 address = {.sin6_family = AF_INET6};
    assert_int_equal(inet_pton(AF_INET6, text, &address.sin6_addr), 1);
    return web_sockaddr_key((const struct sockaddr *)&address, "test");
}

/* As a listener on [::] sees them. */
static void clients_are_told_apart(void **state) {
    (void)state;
    assert_true(key_of("2001:db8::1") == key_of("2001:db8::2"));
    assert_true(key_of("2001:db8::1") != key_of("2001:db8:0:1::1"));
    assert_true(key_of("::ffff:192.0.2.1") != key_of("::ffff:192.0.2.2"));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(crowd, setup, teardown),
        cmocka_unit_test_setup_teardown(slow, setup, teardown),
        cmocka_unit_test_setup_teardown(part, setup, teardown),
        cmocka_unit_test_setup_teardown(full, setup, teardown),
        cmocka_unit_test(clients_are_told_apart),
    };
    /* A login may open 1,024 files unless it asks for more, and each place takes two. */
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return 1;
    files.rlim_cur = files.rlim_max;
    if (setrlimit(RLIMIT_NOFILE, &files) != 0) return 1;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
