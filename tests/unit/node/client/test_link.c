/* Requests over a connection to the engine: each reply finds its request, replies to abandoned requests are dropped, and a client
   process (such as web) that receives an invalid frame can make no more requests. */
#include "node/control/bodies.h"
#include "node/client/link_pool.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include <cmocka.h>

static struct link link;
static struct channel engine;

static int setup(void **state) {
    int fds[2];
    (void)state;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, fds), 0);
    link = (struct link){0};
    channel_init(&link.channel, fds[0]);
    channel_init(&engine, fds[1]);
    return 0;
}

static int teardown(void **state) {
    (void)state;
    channel_close(&link.channel);
    channel_close(&engine);
    return 0;
}

static void done(uint64_t tag, uint64_t count) {
    struct buf body = {0};
    pack_write_array(&body, 1);
    pack_write_uint(&body, count);
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_DONE, tag, bytes_of_buf(&body)), OK);
    buf_free(&body);
}

static void refuse(uint64_t tag, enum err err, const char *why) {
    struct buf body = {0};
    pack_write_array(&body, 2);
    pack_write_uint(&body, err);
    pack_write_str(&body, bytes_of_text(why));
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_ERROR, tag, bytes_of_buf(&body)), OK);
    buf_free(&body);
}

static uint64_t count_of(const struct link_end *end) {
    uint64_t count;
    assert_int_equal(end->err, OK);
    assert_true(told_counts_read(&count, 1, end->done));
    return count;
}

static void late_answers_are_dropped(void **state) {
    const struct link_question hasty = {.type = FRAME_ASK_STATUS, .timeout_ms = 1};
    struct buf document = {0};
    struct link_end end;
    (void)state;
    assert_int_equal(link_ask(&link, &hasty, &end), ERR_TIMEOUT);
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_DOCUMENT, 1, bytes_of_text("late")), OK);
    done(1, 1);
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_DOCUMENT, 2, bytes_of_text("now")), OK);
    done(2, 2);
    const struct link_question patient = {.type = FRAME_ASK_STATUS, .part = link_document, .context = &document};
    assert_int_equal(link_ask(&link, &patient, &end), OK);
    assert_int_equal(count_of(&end), 2);
    assert_true(bytes_equal_text(bytes_of_buf(&document), "now"));
    buf_free(&document);
}

/* Several requests are pipelined, and each reply is handled as it arrives, in pieces. */
static void questions_together(void **state) {
    const struct link_question question = {.type = FRAME_ASK_STATUS, .part = link_document};
    struct link_end end = {0};
    (void)state;
    assert_int_equal(link_send(&link, &question), OK);
    assert_int_equal(link_send(&link, &question), OK);
    assert_int_equal(link_answer(&link, &question, &end, 0), ERR_TIMEOUT);
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_DOCUMENT, 1, bytes_of(NULL, 0)), OK);
    assert_int_equal(link_answer(&link, &question, &end, 0), ERR_TIMEOUT);
    done(1, 7);
    refuse(2, ERR_BUSY, "later");
    assert_int_equal(link_answer(&link, &question, &end, -1), OK);
    assert_int_equal(count_of(&end), 7);
    assert_int_equal(link_answer(&link, &question, &end, -1), OK);
    assert_int_equal(end.err, ERR_BUSY);
    assert_string_equal(end.why, "later");
    /* No request is pending. */
    done(3, 1);
    assert_int_equal(link_answer(&link, &question, &end, -1), ERR_FORMAT);
}

/* If the engine aborted an operation, the client gets the reason when it makes its next request. */
static void last_words(void **state) {
    const struct link_question question = {.type = FRAME_ASK_COMMIT};
    struct link_end end;
    (void)state;
    refuse(0, ERR_CLOSED, "the roster changed");
    assert_int_equal(link_ask(&link, &question, &end), OK);
    assert_int_equal(end.err, ERR_CLOSED);
    assert_string_equal(end.why, "the roster changed");
}

/* An error from the callback that receives the records ends the request, and the connection stays usable. */
static enum err second_refused(void *context, const struct page_record *record) {
    ++*(unsigned *)context;
    return record->cursor == 2 ? ERR_FULL : OK;
}

static void pages(void **state) {
    unsigned seen = 0;
    struct link_records records = {second_refused, &seen};
    const struct link_question question = {.type = FRAME_ASK_PAGE, .timeout_ms = 60000, .part = link_page, .context = &records};
    struct buf page = {0};
    struct link_end end;
    (void)state;
    for (uint64_t cursor = 1; cursor <= 3; cursor++)
        (void)page_record_write(&page, &(struct page_record){.cursor = cursor, .tlp = TLP_GREEN, .author = bytes_of_text("a")});
    for (unsigned i = 0; i < 2; i++) assert_int_equal(channel_send(&engine, FRAME_ANSWER_PAGE, 1, bytes_of_buf(&page)), OK);
    done(1, 3);
    assert_int_equal(link_ask(&link, &question, &end), OK);
    assert_int_equal(end.err, ERR_FULL);
    assert_int_equal(seen, 2);
    assert_int_equal(channel_send(&engine, FRAME_ANSWER_PAGE, 2, bytes_of(page.data, 10)), OK);
    assert_int_equal(link_ask(&link, &question, &end), ERR_FORMAT);
    buf_free(&page);
}

/* --- the pool of connections that the web and live processes use --- */

static void pool_open(struct link_pool *pool, struct channel *watched, struct channel *asked) {
    struct proc_child child = {.link_count = 2};
    int fds[2][2];
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, fds[i]), 0);
        child.links[i] = fds[i][0];
    }
    link_pool_init(pool, 60000, LOG_EVENT_NONE);
    assert_int_equal(link_pool_open(pool, &child), OK);
    assert_int_equal(pool->slots.count, 1);
    channel_init(watched, fds[1][1]);
    channel_init(asked, fds[0][1]);
}

static void outer_process(void **state) {
    struct link_pool pool;
    struct channel watched, asked;
    struct frame frame;
    struct link_end end;
    (void)state;
    pool_open(&pool, &watched, &asked);
    struct channel before = engine;
    engine = asked;
    done(1, 5);
    assert_int_equal(link_pool_ask(&pool, bytes_of_text("somebody"), QUESTION(STATUS, ask_nothing), &end, NULL), OK);
    /* The user that the process acts for is sent before the request. */
    assert_int_equal(channel_wait(&engine, &frame, 60000), OK);
    assert_int_equal(frame.type, FRAME_ASK_AS);
    assert_true(bytes_equal_text(frame.body, "somebody"));
    assert_int_equal(channel_wait(&engine, &frame, 60000), OK);
    assert_int_equal(frame.type, FRAME_ASK_STATUS);
    /* An oversized request is not sent. */
    struct buf body = {0};
    assert_non_null(buf_grow(&body, FRAME_BODY_BYTES_MAX + 1));
    const struct link_question large = {.type = FRAME_ASK_ITEMS, .body = &body};
    assert_int_equal(link_pool_ask(&pool, bytes_of(NULL, 0), &large, &end, NULL), ERR_TOO_BIG);
    buf_free(&body);
    /* A refusal is a normal reply. A frame that matches no request ends the process, and wakes its main thread. */
    refuse(2, ERR_CLOSED, "the other node");
    assert_int_equal(link_pool_ask(&pool, bytes_of(NULL, 0), QUESTION(STATUS, ask_nothing), &end, NULL), ERR_INTERNAL);
    assert_false(pool.broken);
    done(9, 1);
    assert_int_equal(link_pool_ask(&pool, bytes_of(NULL, 0), QUESTION(STATUS, ask_nothing), &end, NULL), ERR_CLOSED);
    assert_true(pool.broken);
    struct pollfd main_thread = {.fd = pool.watch.channel.fd, .events = POLLIN};
    assert_int_equal(poll(&main_thread, 1, 60000), 1);
    link_pool_close(&pool);
    channel_close(&engine);
    channel_close(&watched);
    engine = before;
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(late_answers_are_dropped, setup, teardown),
        cmocka_unit_test_setup_teardown(questions_together, setup, teardown),
        cmocka_unit_test_setup_teardown(last_words, setup, teardown),
        cmocka_unit_test_setup_teardown(pages, setup, teardown),
        cmocka_unit_test_setup_teardown(outer_process, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
