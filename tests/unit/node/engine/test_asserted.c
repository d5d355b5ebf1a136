/* A consumer that gets a withdrawal also learns whether another agency still asserts the value, if it may know that. */
#include "node/engine/holdings/recall/withdrawals/asserted.h"

#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static struct fixture fixture;
static struct engine engine; /* static because it is large; only the needed parts are set up */

static int setup(void **state) {
    static struct agency agency;
    struct gossip_options options = {.seed = {1}};
    struct buf chain = {0};
    (void)state;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    engine.agency_id[0] = 9;
    policy_settings_default(&engine.policy);
    fixture_agency(&chain, &agency, 100);
    options.own_chain = bytes_of_buf(&chain);
    memcpy(options.node_id, agency.nodes[0].id, NODE_ID_BYTES);
    enum err err = gossip_open(&engine.gossip, &options);
    buf_free(&chain);
    return err == OK ? 0 : -1;
}

static int teardown(void **state) {
    (void)state;
    gossip_close(engine.gossip);
    fixture_teardown(&fixture);
    fixture_engine_end(&engine);
    return 0;
}

/* The store has GREEN objects with the values 0 to 9, from the agency whose id is all zeros. */
static void test_others(void **state) {
    static const uint8_t holder[AGENCY_ID_BYTES], author[AGENCY_ID_BYTES] = {7};
    static struct item item;
    (void)state;
    fixture_fill(&fixture, 1, 10);
    item = (struct item){.type = bytes_of_text("indicator"), .id = bytes_of_text("indicator--of-its-own"), .tlp = TLP_GREEN};
    assert_int_equal(asserted_exits(&engine, UINT64_MAX, &item, author), 0);
    item.observables[0] = fixture_domain(3);
    item.observable_count = 1;
    unsigned exits = asserted_exits(&engine, UINT64_MAX, &item, author);
    assert_true((exits >> POLICY_LIVE & 1) && (exits >> POLICY_LOCAL & 1));
    assert_int_equal(asserted_exits(&engine, UINT64_MAX, &item, holder),
                     0);  /* another object of the same author does not count as another agency */
    item.tlp = TLP_CLEAR; /* a consumer of this object may not be allowed to know of a GREEN one */
    assert_int_equal(asserted_exits(&engine, UINT64_MAX, &item, author), 0);
    item.tlp = TLP_GREEN;
    item.observables[0] = fixture_domain(77);
    assert_int_equal(asserted_exits(&engine, UINT64_MAX, &item, author), 0);
    item.id = fixture_id(5); /* the same object, published by both */
    assert_int_equal(asserted_exits(&engine, UINT64_MAX, &item, author), exits);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test_setup_teardown(test_others, setup, teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
