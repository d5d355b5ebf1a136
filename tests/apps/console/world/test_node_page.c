/* The requests of the console's page "This node". */
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void operator_enter(struct asker *out, struct world *world, const char *name, const char *options) {
    world_must(world, A, "user add %s --role operator %s", name, options);
    asker_of_user(out, world, A, name);
}

/* Only a failing list that the user sees is tried again, not at once, and the answer has no more of its address than "list". */
static void list_is_tried_again(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    struct asker otto, gerd;
    operator_enter(&otto, world, "otto", "--may decide");
    operator_enter(&gerd, world, "gerd", "--may decide --max-label green");
    world_must(world, A, "fetch add drop https://lists.example/private-key --tlp amber --every 1d --no-wait");
    world_run(world, SECOND);
    assert_int_equal(asker_do(&otto, "fetch retry", "{\"name\":\"drop\"}"), ERR_NOT_FOUND);
    fetching_end(world, A, "no route");
    assert_int_equal(asker_do(&gerd, "fetch retry", "{\"name\":\"drop\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&otto, "fetch retry", "{\"name\":\"drop\"}"), OK);
    assert_null(strstr(asker_said(), "private-key"));
    world_run(world, 2 * SECOND);
    assert_false(fetching_runs(world, A));
    world_run(world, 15 * SECOND);
    assert_true(fetching_runs(world, A));
    asker_close(&otto);
    asker_close(&gerd);
    world_close(world);
}

/* A user's suspension is the command's, and only the command line undoes it. */
static void partner_is_suspended(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    struct asker otto;
    operator_enter(&otto, world, "otto", "--may suspend");
    assert_int_equal(asker_do(&otto, "trust suspend", "{\"name\":\"b\"}"), OK);
    assert_int_equal(asker_do(&otto, "trust resume", "{\"name\":\"b\"}"), ERR_DENIED);
    assert_int_not_equal(world_ask(world, A, "publish --value lure.example --tlp amber --to b"), 0);
    world_must(world, A, "trust resume b");
    world_must(world, A, "publish --value lure.example --tlp amber --to b");
    asker_close(&otto);
    world_close(world);
}

/* Neither is a matter yet. The command names both, as the page does. */
static void status_has_the_pages_warnings(void **state) {
    (void)state;
    struct world *world = world_open(1, 3);
    world_must(world, A, "fetch add drop https://lists.example/drop --tlp amber --every 1d --no-wait");
    world_run(world, SECOND);
    fetching_end(world, A, "no route");
    assert_null(strstr(world_must(world, A, "matter --json"), "no route"));
    const char *problems = strstr(world_must(world, A, "status"), "PROBLEMS\n");
    assert_non_null(problems);
    assert_non_null(strstr(problems, "  * this node has no backup"));
    assert_non_null(strstr(problems, "no route"));
    world_stop(world, A);
    world_run(world, 8 * DAY);
    world_start(world, A);
    world_run(world, SECOND);
    assert_non_null(strstr(world_must(world, A, "matter --json"), "no-backup"));
    const char *once = strstr(world_must(world, A, "status"), "this node has no backup");
    assert_non_null(once);
    assert_null(strstr(once + 1, "this node has no backup"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(list_is_tried_again), world_test(partner_is_suspended),
                                       world_test(status_has_the_pages_warnings)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
