/* Objects that were published again for a partner that is away: the agency's other nodes know that they wait. */
#include "tests/world/parts.h"
#include "tests/world/police.h"

#include "node/engine/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define ID(digit) "indicator--6d2f8a10-3c47-4b9e-a5d1-70e3b9c4f28" digit
#define OBJECT(digit, value)                                                                                                       \
    "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"created\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","         \
    "\"modified\":\"2025-03-01T00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\","                                       \
    "\"pattern\":\"[domain-name:value = '" value "']\",\"id\":\"" ID(digit) "\"}\n"
#define WANTED OBJECT("2", "wanted.example")

struct scene {
    struct world *world;
    size_t second;
};

/* A's second node has sent B three objects, and has queued the middle one for C, which is away. */
static struct scene scene_open(uint64_t seed) {
    struct world *world = world_open(3, seed);
    const size_t second = police_sibling(world, A);
    world_stop(world, C);
    for (size_t i = 0; i < 8; i++) world_sleep(world, 10 * DAY);
    world_run(world, MINUTE);
    world_must(world, second, "publish %s --tlp amber --to b",
               world_file(world, "three.json", OBJECT("1", "first.example") WANTED OBJECT("3", "third.example")));
    world_must(world, second, "publish %s --tlp amber --to c", world_file(world, "one.json", WANTED));
    world_run(world, 5 * SECOND);
    return (struct scene){world, second};
}

static void second_revoke(struct scene scene, const char *options) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(scene.world->nodes[scene.second].engine->node_id, NODE_ID_BYTES));
    world_crash(scene.world, scene.second);
    world_must(scene.world, A, "node revoke %s %s", id, options);
    world_run(scene.world, 5 * SECOND);
}

static void c_return(struct world *world) {
    world_start(world, C);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, C, "first.example") || world_holds(world, C, "third.example"));
}

static void test_a_correction_goes_to_who_waits_for_that_object(void **state) {
    (void)state;
    struct world *world = scene_open(1).world;
    world_must(world, A, "correct " ID("2") " --set name=mended --reason wrong");
    world_must(world, A, "correct " ID("3") " --set name=other --reason wrong");
    world_run(world, 5 * SECOND);
    c_return(world);
    assert_true(world_holds(world, C, "mended"));
    world_close(world);
}

static void test_the_queue_of_a_revoked_node_is_sent(void **state) {
    (void)state;
    const struct scene scene = scene_open(2);
    world_must(scene.world, scene.second, "recall " ID("1") " --reason wrong"); /* the others move to a replacement */
    world_run(scene.world, 5 * SECOND);
    second_revoke(scene, "");
    c_return(scene.world);
    assert_true(world_finds(scene.world, C, "wanted.example"));
    world_close(scene.world);
}

static void test_what_a_revoked_node_has_sent_is_not_sent_again(void **state) {
    (void)state;
    const struct scene scene = scene_open(3);
    c_return(scene.world);
    world_stop(scene.world, C);
    for (size_t i = 0; i < 8; i++) world_sleep(scene.world, 10 * DAY);
    second_revoke(scene, "");
    assert_null(strstr(world_must(scene.world, A, "matter list"), "1 object"));
    world_close(scene.world);
}

static void test_the_queue_of_a_stolen_node_is_void(void **state) {
    (void)state;
    const struct scene scene = scene_open(4);
    const char *const object = OBJECT("4", "loot.example");
    world_must(scene.world, A, "publish %s --tlp amber --to b", world_file(scene.world, "loot.json", object));
    world_run(scene.world, 5 * SECOND);
    world_must(scene.world, scene.second, "publish %s --tlp amber --to c", world_file(scene.world, "loot.json", object));
    world_run(scene.world, 5 * SECOND);
    second_revoke(scene, "--after 0");
    world_must(scene.world, A, "correct " ID("4") " --set name=mended --reason wrong");
    c_return(scene.world);
    assert_false(world_holds(scene.world, C, "loot.example"));
    world_close(scene.world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_correction_goes_to_who_waits_for_that_object),
        world_test(test_the_queue_of_a_revoked_node_is_sent),
        world_test(test_what_a_revoked_node_has_sent_is_not_sent_again),
        world_test(test_the_queue_of_a_stolen_node_is_void),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
