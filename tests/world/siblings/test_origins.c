/* The origins of grants grow with the rights in force, not with their history, and still undo a theft. */
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/formats/affected/constituent.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE        (10 * SECOND)
#define EARLIER_LIMIT 65536 /* of release 0.7.0 */

static size_t rows_at(const struct world *world, size_t node) { return origins_of(world->nodes[node].engine)->rows.count; }

static void revoke_stolen(struct world *world, size_t node) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[node].engine->node_id, NODE_ID_BYTES));
    world_stop(world, node);
    world_must(world, A, "node revoke %s --stolen --key %s/root.key", id, world_dir(world, A));
    world_run(world, SETTLE);
}

static void test_changes_leave_only_what_a_theft_takes_back(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    const size_t stolen = police_sibling(world, A);
    world_must(world, A, "constituent add ferry --networks 10.4.0.0/24 --contact desk@ferry.example");
    world_must(world, A, "token add gate --tlp-max green");
    world_run(world, SETTLE);
    const size_t before = rows_at(world, A);
    world_must(world, stolen, "constituent edit ferry --networks 10.4.0.0/24,10.66.0.0/24");
    for (int i = 0; i < 12; i++) {
        world_run(world, SETTLE);
        world_must(world, i % 2 ? stolen : A, "constituent edit ferry --contact shift%d@ferry.example", i);
        world_must(world, stolen, "token change gate --tlp-max %s", i % 2 ? "amber" : "green");
    }
    world_run(world, SETTLE);
    /* The claim, the last contact, and the stolen node's first and last widening of the token. */
    assert_int_equal(rows_at(world, A), before + 4);
    assert_int_equal(rows_at(world, stolen), before + 4);
    revoke_stolen(world, stolen);
    assert_says(world, A, "constituent show ferry --json", "\"contact\":\"\",\"language\":\"\",\"networks\":\"10.4.0.0/24\"");
    assert_says(world, A, "token list --json", "TLP:GREEN");
    assert_silent(world, A, "token list --json", "TLP:AMBER");
    world_close(world);
}

/* Fills the store as release 0.7.0 did: with a row for each contact that the one constituent ever had. */
static void history_put(struct engine *engine) {
    struct records *rows = &origins_of(engine)->rows;
    struct store_batch *batch = store_batch_new(engine->store);
    struct access_line line;
    struct constituent former;
    struct buf after = {0};
    assert_true(access_each(engine, ACCESS_CONSTITUENT, &(size_t){0}, &line) && constituent_decode(&former, line.text));
    former.contact = bytes_of_text("former@ferry.example\n");
    assert_int_equal(constituent_write(&after, &former), OK);
    struct origin_row row = {{ACCESS_CONSTITUENT, line.key, 1, line.text, bytes_of_buf(&after)},
                             origin_here(engine, ACCESS_PIN),
                             .at_ms = engine_wall_ms(engine)};
    for (; rows->count < EARLIER_LIMIT; row.change.generation++)
        assert_int_equal(
            records_keep(rows, batch, SIZE_MAX, origin_row_schema(), &row, &(struct records_cause){.agency_id = engine->agency_id}),
            OK);
    store_commit(engine->store, batch, 0);
    buf_free(&after);
}

static void test_a_full_table_refuses_nothing_and_shrinks(void **state) {
    (void)state;
    struct world *world = world_open(1, 2);
    const size_t second = police_sibling(world, A);
    world_must(world, A, "constituent add ferry --networks 10.4.0.0/24 --contact desk@ferry.example");
    world_must(world, A, "token add gate --tlp-max amber");
    world_run(world, SETTLE);
    const size_t before = rows_at(world, second);
    history_put(world->nodes[second].engine);
    world_must(world, A, "token change gate --tlp-max green");
    world_must(world, A, "token add wall --tlp-max green");
    world_run(world, SETTLE);
    assert_says(world, second, "token list", "wall");
    assert_silent(world, second, "token list --json", "TLP:AMBER");
    world_stop(world, second);
    world_start(world, second);
    world_run(world, SETTLE);
    assert_int_equal(rows_at(world, second), before + 1);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_changes_leave_only_what_a_theft_takes_back),
                                       world_test(test_a_full_table_refuses_nothing_and_shrinks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
