/* Marker words: whatever a request is given goes only where it may, and a copy ends with its source.

   Two tests put a partner's TLP:RED value, or a word, into each text field of each request that stores or sends. Each
   further test makes all these requests about subjects whose texts are words, and lets the subjects end. Then the words are sought
   in the answer to every reading request, as each kind of reader, and in every export, file and store.

   One test wraps the partner's value in files, and one tries pairs of acts on each kind of subject (markers/sequences.h).

   The requests and their fields come from the table of requests, so a new one is tested as soon as it has a row. If the node
   refuses the body that the test guesses, the test fails, and markers/samples.c needs a line. markers/markers.h describes the
   scene. */
#include "tests/world/helpers/shards.h"
#include "tests/world/markers/markers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

/* The known leaks, by the beginning of the line that reports them. One that no longer leaks fails the test. */
const char *const open_cells[] = {NULL};

static size_t tests_run;

static void scene_close(void) {
    world_close(scene.world);
    tests_run++;
    assert_int_equal(faults_taken(), 0);
}

static void restricted_value_in_each_field(void **state) {
    (void)state;
    scene_open(ENDINGS);
    scene_restrict();
    acting_each_restricted();
    stores_search();
    assert_true(words[0].stored);
    scene_close();
}

static void restricted_value_in_each_wrapping(void **state) {
    (void)state;
    scene_open(ENDINGS);
    scene_restrict();
    acting_each_wrapping();
    scene_close();
}

static void word_in_each_field(void **state) {
    (void)state;
    scene_open(ENDINGS);
    acting_each_field();
    readers_open();
    readers_search();
    for (const struct word *word = words; word < words + word_count; word++)
        if (word->needed && !word->stored) fault(word->place, "the test cannot exercise this field: no node has kept its word");
    readers_close();
    scene_close();
}

static void after_ending(void **state) {
    scene_open((enum ending)((const char *const *)*state - ending_names));
    acting_each_flag();
    readers_open();
    readers_search();
    for (const struct word *word = words; word < words + word_count; word++)
        if (word->copied && word->subject == subject_get(subject_name(word->subject), false) && !word->read)
            fault(word->place, "no reader gets it even before the ending");
    scene_end();
    readers_search();
    readers_close();
    scene_close();
}

static void pairs_of_acts(void **state) {
    (void)state;
    for (size_t turn = 0; turn < (getenv("COMITY_LONG") ? 3 : 1); turn++) {
        sequences_run(turn);
        scene_close();
    }
}

static void open_cells_are_open(void **state) {
    (void)state;
    if (open_cells[0] && tests_run < 4 + ENDINGS) skip();
    faults_of_closed_cells();
    assert_int_equal(faults_taken(), 0);
}

int main(int count, char **arguments) {
    struct CMUnitTest tests[5 + ENDINGS] = {world_test(restricted_value_in_each_field), world_test(word_in_each_field),
                                            [2 + ENDINGS] = world_test(pairs_of_acts),
                                            world_test(restricted_value_in_each_wrapping), cmocka_unit_test(open_cells_are_open)};
    for (size_t i = 0; i < ENDINGS; i++)
        tests[2 + i] =
            (struct CMUnitTest){ending_names[i], after_ending, NULL, world_teardown, (void *)(uintptr_t)&ending_names[i]};
    /* Only a process that has run every part can tell that a known leak is gone, so while there is one, each shard runs all. */
    if (open_cells[0] && count == 3) count = 1;
    return _cmocka_run_group_tests("markers", tests, shards_choose(tests, countof(tests), count, arguments), nullptr, nullptr);
}
