/* An agency's chain grows while its logs are in use: each node is found by its id afterwards, with the log that it had. Under
   AddressSanitizer this also shows that nothing still uses the old chain. */
#include "gossip/core/gossip.h"

#include "tests/unit/support/fixture_gossip.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NODES 12 /* more than the initial capacity of the node table */

static struct actions actions;

static void trust(struct gossip *gossip, const struct buf *chain) {
    struct event event = {.kind = EVENT_TRUST, .now_ms = FIXTURE_NOW_MS, .monotonic_ms = 1};
    event.trust.chain = bytes_of_buf(chain);
    assert_int_equal(gossip_step(gossip, &event, &actions), OK);
}

/* Grows the node's own agency's chain, or a partner's. */
static void grows(bool own) {
    struct gossip *gossip;
    struct gossip_options options = {.seed = {1}};
    struct buf ours = {0}, theirs = {0};
    static struct agency us, them;
    struct gossip_log_view log;
    fixture_agency(&ours, &us, 100);
    fixture_agency(&theirs, &them, 200);
    options.own_chain = bytes_of_buf(&ours);
    memcpy(options.node_id, us.nodes[0].id, NODE_ID_BYTES);
    assert_int_equal(gossip_open(&gossip, &options), OK);
    trust(gossip, &theirs);
    for (uint32_t i = 1; i < NODES; i++) {
        struct agency *agency = own ? &us : &them;
        fixture_agency_node(own ? &ours : &theirs, agency, own ? 100 : 200, 1000 + i);
        trust(gossip, own ? &ours : &theirs);
        assert_int_equal(agency->node_count, i + 1);
        for (size_t node = 0; node < agency->node_count; node++) {
            assert_true(gossip_log_find(gossip, agency->nodes[node].id, &log));
            assert_memory_equal(log.agency_id, agency->id, AGENCY_ID_BYTES);
        }
    }
    gossip_close(gossip);
    buf_free(&ours);
    buf_free(&theirs);
}

static void test_partner(void **state) {
    (void)state;
    grows(false);
}

static void test_own(void **state) {
    (void)state;
    grows(true);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_partner), cmocka_unit_test(test_own)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
