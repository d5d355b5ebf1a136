/* A restored node asks before it sends what its backup had queued. */
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

/* b queues two objects and a request, is backed up, takes one object back, and is lost. Returns its heir, which has caught up. */
static size_t heir_of_a_queue(struct world *world) {
    world_stop(world, B);
    world_cut(world, B, A);
    world_start(world, B);
    world_publish(world, B, "regretted.example\nqueued.example", "amber", "a");
    world_must(world, B, "request send --to a --kind context --about asked.example");
    const char *path = backed_up(world);
    world_must(world, B, "recall regretted.example --reason mistake");
    world_crash(world, B);
    const size_t heir = restored(world, path, A);
    world_start(world, heir);
    world_run(world, 5 * MINUTE);
    world_publish(world, heir, "fresh.example", "amber", "a");
    world_crash(world, heir);
    world_start(world, heir);
    world_run(world, 5 * MINUTE);
    assert_true(world_finds(world, A, "fresh.example"));
    assert_false(world_finds(world, A, "regretted.example") || world_finds(world, A, "queued.example"));
    assert_false(police_says(world, A, "request list", "asked.example"));
    assert_true(police_says(world, heir, "matter list", "--confirm-outbox"));
    assert_true(police_says(world, heir, "backup --outbox", "regretted.example") && !strstr(world_said(world), "fresh.example"));
    return heir;
}

static void test_a_person_sends_the_rest(void **state) {
    struct world *world = *state = world_open(2, 311);
    const size_t heir = heir_of_a_queue(world);
    world_must(world, heir, "recall regretted.example --reason mistake");
    world_must(world, heir, "backup --confirm-outbox");
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "queued.example") && !world_finds(world, A, "regretted.example"));
    assert_true(police_says(world, A, "request list", "asked.example"));
    assert_false(police_says(world, heir, "matter list", "--confirm-outbox"));
    assert_true(police_says(world, heir, "status --json", "\"outbox\":0"));
    world_close(world);
}

static void test_a_person_drops_it(void **state) {
    struct world *world = *state = world_open(2, 312);
    const size_t heir = heir_of_a_queue(world);
    world_must(world, heir, "backup --drop-outbox");
    world_crash(world, heir);
    world_start(world, heir);
    world_run(world, 10 * MINUTE);
    assert_false(world_finds(world, A, "regretted.example") || world_finds(world, A, "queued.example"));
    assert_false(police_says(world, A, "request list", "asked.example"));
    assert_true(police_says(world, heir, "status --json", "\"outbox\":0"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_a_person_sends_the_rest), world_test(test_a_person_drops_it)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
