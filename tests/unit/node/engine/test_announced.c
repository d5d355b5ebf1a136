/* The protocol features that partners' nodes say they support are stored for any number of nodes, and loaded again at the start. */
#include "node/engine/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/engine/ownlog/announced.h"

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
        put_be32(features, i);
        store_batch_meta(batch, name, bytes_of(features, sizeof features));
    }
    store_commit(engine.store, batch, 0);
    store_wait(engine.store);
    for (int round = 0; round < 2; round++) assert_int_equal(announced_load(&engine), OK);
    assert_int_equal(announced_of(&engine)->count, NODES);
    assert_true(announced_of(&engine)->capacity >= NODES);
    for (uint32_t i = 0; i < NODES; i++) {
        uint32_t features;
        assert_true(announced_find(announced_of(&engine), (const uint8_t[NODE_ID_BYTES]){(uint8_t)i}, &features));
        assert_int_equal(features, i);
    }
    uint64_t ticket;
    while (store_completed(engine.store, &ticket) == OK) continue;
    announced_free(&engine);
    fixture_engine_end(&engine);
    fixture_teardown(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(many_nodes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
