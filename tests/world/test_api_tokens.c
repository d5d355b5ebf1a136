/* Tokens at the API, where time, crashes or several nodes matter: Idempotency-Keys, and rights at the agency's other nodes. */
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define ZEROS "000000000000000000000000000000000000000000000000000000000000000"

/* Keys are numbered from 0 to 9. */
static enum err key_ask(struct world *world, const char *request, int key, const char *answer) {
    struct asker asker;
    asker_of_api(&asker, world, A, "soar");
    const enum err err = asker_do(&asker, request, "{\"key\":\"" ZEROS "%d\",\"answer\":\"%s\"}", key, answer);
    asker_close(&asker);
    return err;
}

static bool keys_stored(struct world *world) {
    bool found;
    assert_int_equal(rows_any(world->nodes[A].engine->store, ROW_RANGE(ROW_API_KEY), &found), OK);
    return found;
}

/* The node dies after one write has answered, and while another acts. Both keys hold for a day, and are gone after two. */
static void test_keys_outlast_a_crash_and_a_day(void **state) {
    (void)state;
    struct world *world = world_open(1, 1102);
    world_must(world, A, "token add soar --may query");
    assert_int_equal(key_ask(world, "key begin", 1, ""), OK);
    assert_int_equal(key_ask(world, "key end", 1, "first-answer"), OK);
    assert_int_equal(key_ask(world, "key begin", 2, ""), OK);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, 24 * HOUR);
    assert_int_equal(key_ask(world, "key begin", 1, ""), OK);
    assert_non_null(strstr(asker_said(), "first-answer"));
    assert_int_equal(key_ask(world, "key begin", 2, ""), ERR_EXISTS);
    /* An act that does nothing twice is completed by its repeat, and one that has answered is not. */
    assert_int_equal(key_ask(world, "key resume", 1, ""), OK);
    assert_non_null(strstr(asker_said(), "first-answer"));
    assert_int_equal(key_ask(world, "key resume", 2, ""), OK);
    assert_true(keys_stored(world));
    world_run(world, 26 * HOUR);
    assert_false(keys_stored(world));
    assert_int_equal(key_ask(world, "key begin", 2, ""), OK);
    world_close(world);
}

static enum err partners_ask(struct world *world, size_t node, const char *name) {
    struct asker asker;
    asker_of_api(&asker, world, node, name);
    const enum err err = asker_do(&asker, "reach partners", "{}");
    asker_close(&asker);
    return err;
}

/* A thief at the second node opens the API to a firewall's token. That ends when the node is revoked as stolen. */
static void test_rights_are_shared_and_taken_back(void **state) {
    (void)state;
    struct world *world = world_open(1, 1104);
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    char node[2 * NODE_ID_BYTES + 1];
    world_start(world, second);
    world_run(world, MINUTE);
    hex_encode(node, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_must(world, A, "token add firewall");
    world_must(world, A, "token add soar --may query");
    world_run(world, MINUTE);
    assert_int_equal(partners_ask(world, second, "soar"), OK);
    assert_int_equal(partners_ask(world, A, "firewall"), ERR_DENIED);
    world_must(world, second, "token change firewall --may query");
    world_run(world, MINUTE);
    assert_int_equal(partners_ask(world, A, "firewall"), OK);
    world_stop(world, second);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", node, world_dir(world, A));
    world_run(world, MINUTE);
    assert_int_equal(partners_ask(world, A, "firewall"), ERR_DENIED);
    assert_int_equal(partners_ask(world, A, "soar"), OK);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_keys_outlast_a_crash_and_a_day),
        world_test(test_rights_are_shared_and_taken_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
