/* A node with several advertised addresses. */
#include "tests/world/helpers/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define BOTH "\"endpoints\":[\"tcp://[2001:db8::7]:7447\",\"tcp://node.cert-a.org:7447\"]"

static void restart(struct world *world) {
    world_stop(world, A);
    world_start(world, A);
    world_run(world, 2 * MINUTE);
}

static void test_all_are_certified(void **state) {
    struct world *world = *state = world_open(2, 61);
    world_must(world, A, "config set advertise 'tcp://[2001:db8::7]:7447, tcp://node.cert-a.org:7447'");
    assert_string_equal(world_must(world, A, "config get advertise"), "tcp://[2001:db8::7]:7447,tcp://node.cert-a.org:7447\n");
    restart(world);
    assert_says(world, A, "card --json", BOTH);
    assert_says(world, B, "trust show a --json", BOTH);
    const size_t size = strlen(world_must(world, A, "card"));
    restart(world);
    assert_int_equal(strlen(world_must(world, A, "card")), size); /* the address has not moved again */
    world_must(world, A, "node renew");
    assert_says(world, A, "card --json", BOTH);
    world_close(world);
}

static void test_option_is_repeated(void **state) {
    struct world *world = *state = world_open(1, 62);
    const size_t node = world_join(world, "--from %s --advertise tcp://[2001:db8::7]:7447 --advertise tcp://node.cert-a.org:7447",
                                   world_dir(world, A));
    assert_says(world, node, "card --json", "\"tcp://[2001:db8::7]:7447\",\"tcp://node.cert-a.org:7447\"");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_all_are_certified), world_test(test_option_is_repeated)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
