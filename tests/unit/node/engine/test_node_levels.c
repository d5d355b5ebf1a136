/* The protocol features that partners' nodes say they support are stored for any number of nodes, and loaded again at the start. */
#include "node/engine/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/engine/ownlog/node_levels.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define NODES 100

static void many_nodes(void **state) {
    static struct engine engine; /* static because it is large; only the needed parts are set up */
    struct fixture fixture;
    (void)state;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    struct store_batch *batch = store_batch_new(engine.store);
    for (uint32_t i = 0; i < NODES; i++) {
        uint8_t node_id[NODE_ID_BYTES] = {(uint8_t)i}, features[4];
        char name[64] = "announced/";
        hex_encode(name + strlen(name), bytes_of(node_id, sizeof node_id));
        put_be32(features, i % 2 ? FEATURES_FULL : FEATURES_FULL >> 1);
        store_batch_meta(batch, name, bytes_of(features, sizeof features));
    }
    store_commit(engine.store, batch, 0);
    store_wait(engine.store);
    for (int round = 0; round < 2; round++) assert_int_equal(node_levels_load(&engine), OK);
    assert_int_equal(node_levels_of(&engine)->count, NODES);
    assert_true(node_levels_of(&engine)->capacity >= NODES);
    for (uint32_t i = 0; i < NODES; i++) {
        const uint8_t node_id[NODE_ID_BYTES] = {(uint8_t)i};
        assert_true(node_was_met(&engine, node_id));
        assert_int_equal(node_is_basic(&engine, node_id), i > 0 && i % 2 == 0); /* the first id is this node's */
    }
    uint64_t ticket;
    while (store_completed(engine.store, &ticket) == OK) continue;
    node_levels_free(&engine);
    fixture_engine_end(&engine);
    fixture_teardown(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(many_nodes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
