/* A certificate appears on the list of open matters two weeks before it expires, and not earlier. */
#include "node/engine/operation/health/node_matters.h"

#include "crypto/units.h"
#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/genesis.h"
#include "tests/unit/support/fixture_crypto.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static uint64_t day; /* days since the node was created */
static uint64_t wall_ms(const struct clock *clock) {
    (void)clock;
    return FIXTURE_NOW_MS + day * DAY_MS;
}
static uint64_t monotonic_ns(const struct clock *clock) {
    (void)clock;
    return (1 + day) * DAY_MS * 1000000;
}

static void certificates(void **state) {
    static const struct clock clock = {wall_ms, monotonic_ns};
    static const struct module list[] = {{.name = "node", .matters = node_matters}, {0}};
    static const struct modules modules = {.table = list};
    static const struct {
        uint64_t day;
        const char *ids[2]; /* ids of the matters expected on that day, in order */
    } rows[] = {{15, {NULL, NULL}},
                {17, {"certificate-web", NULL}},
                {60, {"certificate-web", NULL}},
                {62, {"certificate-web", "certificate-node"}}};
    struct fixture fixture;
    struct genesis genesis;
    struct random random;
    struct principal login;
    struct engine *engine = calloc(1, sizeof *engine);
    fixture_engine(engine);
    (void)state;
    assert_non_null(engine);
    fixture_setup(&fixture, 0);
    fixture_random(&random, 1);
    assert_int_equal(genesis_make(&genesis, &(struct genesis_options){.agency_name = "Own", .now_ms = FIXTURE_NOW_MS}, &random),
                     OK);
    struct gossip_options options = {.own_chain = bytes_of_buf(&genesis.chain)};
    memcpy(options.node_id, genesis.agency.nodes[0].id, NODE_ID_BYTES);
    memcpy(engine->node_id, options.node_id, NODE_ID_BYTES);
    assert_int_equal(gossip_open(&engine->gossip, &options), OK);
    engine->store = fixture.store;
    engine->modules = &modules;
    engine->clock = &clock;
    engine->settings.web_ends_ms = FIXTURE_NOW_MS + 30 * DAY_MS;
    principal_of_login(&login, 1000);
    for (size_t i = 0; i < countof(rows); i++) {
        const struct matters_question question = {.principal = &login, .limit = 10};
        struct matters matters = {0};
        day = rows[i].day;
        assert_int_equal(matters_collect(engine, &question, &matters), OK);
        assert_int_equal(matters.count, (rows[i].ids[0] != NULL) + (rows[i].ids[1] != NULL));
        for (size_t k = 0; k < matters.count; k++) assert_string_equal(matters.rows[k].matter.id, rows[i].ids[k]);
        matters_free(&matters);
    }
    gossip_close(engine->gossip);
    genesis_free(&genesis);
    fixture_engine_end(engine);
    free(engine);
    fixture_teardown(&fixture);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(certificates)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
