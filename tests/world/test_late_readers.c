/* A publication chooses its readers when it begins. Nodes that can be sealed to only since then get its objects all the same, and
   those that were revoked since then get none. */
#include "node/control/items_body.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define ID     "indicator--5d1f6c0a-7b38-4e92-a4c5-0e8b3f71d926"
#define MARKER "made-while-away"

static size_t sibling(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void publication_begin(struct asker *out, struct world *world, const char *to) {
    struct buf names = {0};
    pack_write_str(&names, bytes_of_text(to));
    const struct ask_publish ask = {.tlp = TLP_AMBER, .recipients = {1, bytes_of_buf(&names)}, .exit = POLICY_LOCAL};
    asker_of_principal(out, world, A, &(struct principal){.role = BY_LOGIN});
    (void)asker_text(out, FRAME_ASK_PUBLISH, ask_publish_schema(), &ask);
    assert_int_equal(out->err, OK);
    buf_free(&names);
}

static bool item_send(struct asker *asker) {
    const struct item item = {.type = bytes_of_text("indicator"),
                              .id = bytes_of_text(ID),
                              .tlp = TLP_AMBER,
                              .text = bytes_of_text("{\"type\":\"indicator\",\"id\":\"" ID "\",\"name\":\"" MARKER "\"}")};
    struct buf body = {0}, said = {0};
    assert_int_equal(items_body_put(&body, 0, &item, bytes_of(NULL, 0), bytes_of(NULL, 0)), OK);
    const bool taken = asker_ask(asker, FRAME_ASK_ITEMS, bytes_of_buf(&body), &said);
    buf_free(&body);
    buf_free(&said);
    return taken;
}

static void publication_end(struct asker *asker) {
    assert_true(item_send(asker));
    assert_int_equal(asker_do(asker, "publish commit", "{}"), OK);
    world_run(asker->world, MINUTE);
    asker_close(asker);
}

static bool has_it(struct world *world, size_t node) { return strstr(world_must(world, node, "feed"), MARKER) != NULL; }

static void test_nodes_whose_keys_had_lapsed_come_back(void **state) {
    (void)state;
    struct asker asker;
    struct world *world = world_open(3, 1);
    const size_t away[] = {sibling(world, A), sibling(world, B), sibling(world, C)};
    for (size_t i = 0; i < 3; i++) world_stop(world, away[i]);
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    publication_begin(&asker, world, "b");
    for (size_t i = 0; i < 3; i++) world_start(world, away[i]);
    world_run(world, MINUTE);
    publication_end(&asker);
    assert_true(has_it(world, B));
    assert_true(has_it(world, away[0]));
    assert_true(has_it(world, away[1]));
    assert_false(has_it(world, C) || has_it(world, away[2]));
    world_close(world);
}

static void test_partners_add_nodes(void **state) {
    (void)state;
    struct asker asker;
    struct world *world = world_open(3, 2);
    publication_begin(&asker, world, "b");
    const size_t named = sibling(world, B), other = sibling(world, C);
    publication_end(&asker);
    assert_true(has_it(world, named));
    assert_false(has_it(world, other));
    world_close(world);
}

static void retire(struct world *world, size_t by, size_t node) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_crash(world, node);
    world_must(world, by, "node revoke %s", id);
    world_run(world, 5 * SECOND);
}

static void test_a_revocation_ends_what_would_be_sealed_to_that_node(void **state) {
    (void)state;
    struct asker asker;
    struct world *world = world_open(3, 3);
    const size_t named = sibling(world, B), other = sibling(world, C);
    publication_begin(&asker, world, "b");
    retire(world, C, other);
    assert_true(item_send(&asker));
    retire(world, B, named);
    assert_int_equal(asker_do(&asker, "publish commit", "{}"), ERR_CLOSED);
    assert_non_null(strstr(asker_said(), "was revoked"));
    asker_close(&asker);
    world_run(world, MINUTE);
    assert_false(has_it(world, A) || has_it(world, B));
    publication_begin(&asker, world, "b");
    publication_end(&asker);
    assert_true(has_it(world, B));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_nodes_whose_keys_had_lapsed_come_back),
        world_test(test_partners_add_nodes),
        world_test(test_a_revocation_ends_what_would_be_sealed_to_that_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
