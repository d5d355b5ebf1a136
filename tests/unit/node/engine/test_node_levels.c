/* The protocol features that partners' nodes say they support are stored for any number of nodes, and loaded again at the start. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/rows.h"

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

/* Only a row of this release makes a node of 0.6.0 basic: one of an earlier release may be older than that node's upgrade. */
static void rows_of_every_release(void **state) {
    static const struct {
        struct bytes value;
        bool basic, met;
    } rows[] = {
        {{(const uint8_t *)"\x3f\xae\xdf\xf3", 4}, false, true},   {{(const uint8_t *)"\x3f\xae\xdf\xf3\0", 5}, false, false},
        {{(const uint8_t *)"\x3f\xae\xdf\xf3\1", 5}, true, false}, {{(const uint8_t *)"\x3f\xae\xdf\xf3\2", 5}, true, true},
        {{(const uint8_t *)"\x7f\xae\xdf\xf3\2", 5}, false, true}, {{(const uint8_t *)"\0\0\0\xc1", 4}, true, true},
    };
    static struct engine engine;
    struct fixture fixture;
    (void)state;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    for (size_t i = 0; i < countof(rows); i++) {
        const uint8_t node_id[NODE_ID_BYTES] = {7, (uint8_t)i};
        struct store_batch *batch = store_batch_new(engine.store);
        rows_put(batch, ROW_KEY(ROW_FEATURES, node_id), rows[i].value);
        store_commit(engine.store, batch, 0);
        store_wait(engine.store);
        assert_int_equal(node_levels_load(&engine), OK);
        assert_int_equal(node_is_basic(&engine, node_id), rows[i].basic);
        assert_int_equal(node_was_met(&engine, node_id), rows[i].met);
        assert_false(node_has_level(&engine, node_id));
    }
    uint64_t ticket;
    while (store_completed(engine.store, &ticket) == OK) continue;
    node_levels_free(&engine);
    fixture_engine_end(&engine);
    fixture_teardown(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(many_nodes), cmocka_unit_test(rows_of_every_release)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
