/* The control socket: every request, whatever its content, gets exactly one final reply. */
#include "node/control/protocol.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/engine.h"
#include "node/engine/requests.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/schema_fixture.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "node/control/requests_objects.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define RECORDS 6 /* random bodies for each request; every third one is damaged */
#define TAG     7

/* True for requests whose replies never end, or that have none (node/control/requests.h), and for reloading hooks, which needs a
   parent process that this world lacks. */
static bool endless(const char *name, struct bytes body) {
    static const char *const names[] = {"watch", "held", "hook attach", "hook reload"};
    struct ask_feed feed;
    if (strcmp(name, "feed") == 0) return ask_feed_read(&feed, body) && feed.follow;
    for (size_t i = 0; i < countof(names); i++)
        if (strcmp(name, names[i]) == 0) return true;
    return false;
}

static void body_make(struct schema_fixture *fixture, struct buf *body, const struct request *request) {
    static alignas(max_align_t) uint8_t record[32768]; /* as in node/engine/base/runtime/request.c */
    const struct schema *table = request->table();
    const struct schema_field *first = table->fields;
    const struct bytes verb = bytes_of_text(request->verb ? request->verb : "");
    assert_true(table->bytes <= sizeof record);
    do { /* a body that is valid for one verb may be invalid for another */
        buf_free(body);
        fixture->used = 0;
        schema_fixture_record(fixture, table, record);
        if (request->verb && first->kind == SCHEMA_STR) memcpy(record + first->at, &verb, sizeof verb);
        if (request->verb && first->kind == SCHEMA_UINT)
            *(uint64_t *)(void *)(record + first->at) = strtoull(request->verb, NULL, 10);
    } while (schema_write(body, table, record) != OK);
}

/* Sends the request with a permitted role, and returns the number of final replies. */
static size_t ends(struct world *world, const struct request *request, struct bytes body) {
    struct engine *engine = world->nodes[A].engine;
    struct channel asker;
    struct frame frame;
    size_t count = 0;
    assert_int_equal(control_connect(&asker, world_dir(world, A)), OK);
    world_run(world, 10);
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used) engine->clients[i].principal.role = request->roles & -request->roles;
    assert_int_equal(channel_send(&asker, request->type, TAG, body), OK);
    while (channel_wait(&asker, &frame, count > 0 ? SECOND : MINUTE) == OK)
        count += frame.tag == TAG && (frame.type == FRAME_ANSWER_DONE || frame.type == FRAME_ANSWER_ERROR);
    channel_close(&asker);
    world_run(world, 10);
    return count;
}

static void test_each_ends_once(void **state) {
    (void)state;
    static struct schema_fixture fixture;
    struct world *world = world_open(2, 3);
    schema_fixture_init(&fixture, 1);
    world_publish(world, A, "held.example", "green", "b");
    for (const struct request *request = requests_all(); request->type != 0; request++)
        for (size_t i = 0; i < RECORDS; i++) {
            struct buf body = {0};
            if (i > 0 && request->table) body_make(&fixture, &body, request);
            if (i % 3 == 2 && body.size > 0) schema_fixture_damage(&fixture, &body);
            size_t count = ends(world, request, bytes_of_buf(&body));
            if (count > 1 || (count == 0 && !endless(request->name, bytes_of_buf(&body))))
                fail_msg("'%s' ended %zu times", request->name, count);
            buf_free(&body);
        }
    world_close(world);
}

/* Asks for the sources, and lets the engine do what it does behind a round of `round_ms`. True: the answer has come. */
static bool answered_between_rounds(struct asker *asker, uint64_t round_ms, uint64_t *new_until_ms) {
    struct engine *engine = asker->world->nodes[A].engine;
    struct frame frame;
    const uint64_t rounds = overrules_of(engine)->rounds;
    assert_int_equal(channel_send(&asker->channel, FRAME_ASK_SOURCES, TAG, bytes_of(NULL, 0)), OK);
    engine_commands_serve(engine, round_ms, new_until_ms);
    assert_int_equal(overrules_of(engine)->rounds, rounds);
    assert_int_equal(channel_fill(&asker->channel), OK);
    const bool answered = channel_next(&asker->channel, &frame) == OK;
    if (answered) assert_int_equal(engine_due_ms(engine), 0);
    if (!answered) assert_int_equal(channel_wait(&asker->channel, &frame, MINUTE), OK);
    assert_int_equal(frame.type, FRAME_ANSWER_DOCUMENT);
    assert_int_equal(channel_wait(&asker->channel, &frame, MINUTE), OK);
    assert_int_equal(frame.type, FRAME_ANSWER_DONE);
    return answered;
}

/* Background work gives way to requests only for a moment after a client has connected, and for no longer than it took itself. */
static void test_commands_between_rounds(void **state) {
    struct world *world = *state = world_open(1, 2);
    struct principal principal;
    struct asker asker;
    struct channel newcomer;
    uint64_t new_until_ms = 0;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, A, &principal);
    assert_false(answered_between_rounds(&asker, 50, &new_until_ms));
    assert_int_equal(control_connect(&newcomer, world_dir(world, A)), OK);
    assert_true(answered_between_rounds(&asker, 50, &new_until_ms));
    assert_true(answered_between_rounds(&asker, 50, &new_until_ms));
    assert_false(answered_between_rounds(&asker, 0, &new_until_ms));
    world_run(world, 2 * SECOND);
    assert_false(answered_between_rounds(&asker, 50, &new_until_ms));
    channel_close(&newcomer);
    asker_close(&asker);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_each_ends_once), world_test(test_commands_between_rounds)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
