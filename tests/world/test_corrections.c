/* A correction reaches everybody whom a recall reaches: each gets it, or loses the wrong version. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ANNA    PERSON_ID(1)
#define CORRECT "correct " ANNA " --set 'description=New Street 9' --reason 'the wrong address'"

static bool shows(struct world *world, size_t node, const char *text) { return police_says(world, node, "get " ANNA, text); }

static void pass_on(struct world *world, size_t node, const char *to) {
    world_must(world, node, "permission ask " ANNA " --to %s", to);
    world_run(world, 5 * SECOND);
    world_must(world, A, "%s", police_offer(world, A, "permission"));
    world_run(world, 5 * SECOND);
    world_must(world, node, "share " ANNA " --to %s", to);
    world_run(world, 5 * SECOND);
}

/* a sends a person's record to b, which passes it on to c with a's consent. */
static struct world *story_begin(size_t agencies, uint64_t seed, const char *more) {
    struct world *world = world_open(agencies, seed);
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS " %s",
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ",\"description\":\"Old Street 7\""), more);
    world_run(world, 5 * SECOND);
    pass_on(world, B, "c");
    assert_true(shows(world, C, "Old Street"));
    return world;
}

/* It follows the object over two further agencies, one of which is down, and goes to nobody else. */
static void test_follows_the_object(void **state) {
    (void)state;
    struct world *world = story_begin(5, 1, "--handling H2");
    pass_on(world, C, "d");
    world_refused(world, A, "nothing differs", "correct " ANNA " --set 'description=Old Street 7' --reason none");
    world_refused(world, A, "neither id", "correct " ANNA " --set created=now --reason none");
    assert_int_equal(world_ask(world, B, CORRECT), 1);
    world_crash(world, C);
    assert_true(police_says(world, A, CORRECT " --json", "{\"agency\":\"d\",\"through\":\"c\"}"));
    world_run(world, 2 * MINUTE);
    world_start(world, C);
    world_run(world, 2 * MINUTE);
    for (size_t node = B; node <= D; node++) {
        assert_true(shows(world, node, "New Street") && !shows(world, node, "Old Street"));
        assert_true(police_says(world, node, police_offer(world, node, "correction"), "Old Street 7"));
        assert_null(police_offer(world, node, "correction"));
    }
    assert_true(!shows(world, E, "Street") && !police_offer(world, A, "correction"));
    world_must(world, A, "correct " ANNA " %s --reason 'the name too'",
               police_person(world, ANNA, "Hanna Beispiel", "1980-03-04", ""));
    world_run(world, 10 * SECOND);
    assert_true(shows(world, D, "Hanna") && police_offer(world, D, "correction"));
    world_must(world, A, "recall " ANNA " --reason 'the wrong person'");
    world_run(world, 10 * SECOND);
    assert_true(!shows(world, D, "Beispiel") && !police_offer(world, D, "correction"));
    world_close(world);
}

/* Without the author's permission the wrong version is taken back, and the matters' commands bring the right one after all. */
static void test_taken_back(void **state) {
    (void)state;
    struct world *world = story_begin(3, 2, "");
    world_must(world, A, "permission withdraw " ANNA " --reason 'no longer needed'");
    world_run(world, 5 * SECOND);
    world_must(world, A, CORRECT);
    world_run(world, 10 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "correction"));
    world_crash(world, B);
    world_start(world, B);
    world_run(world, 2 * MINUTE);
    assert_true(!shows(world, C, "Street") && shows(world, B, "New Street"));
    world_must(world, B, "%s", police_offer(world, B, "correction"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "%s", police_offer(world, A, "permission"));
    world_run(world, 10 * SECOND);
    assert_true(shows(world, C, "New Street") && !police_offer(world, B, "correction"));
    world_close(world);
}

/* An ordinary new version is passed on by nobody, but the agency that passed the old one on is told. */
static void test_new_version(void **state) {
    (void)state;
    struct world *world = story_begin(3, 3, "");
    char text[1000];
    snprintf(text, sizeof text, "%s",
             police_read(police_person(world, ANNA, "Anna Beispiel", "", ",\"description\":\"New Street 9\"")));
    strstr(text, "\"modified\":\"2020")[15] = '1';
    world_must(world, A, "publish %s --tlp amber --to b --personal " GROUNDS, world_file(world, "later.json", text));
    world_run(world, 2 * MINUTE);
    assert_true(shows(world, C, "Old Street"));
    world_must(world, B, "%s", police_offer(world, B, "correction"));
    world_run(world, 5 * SECOND);
    world_must(world, A, "%s", police_offer(world, A, "permission"));
    world_run(world, 5 * SECOND);
    world_must(world, B, "%s", police_offer(world, B, "correction"));
    world_run(world, 5 * SECOND);
    assert_true(shows(world, C, "New Street") && !police_offer(world, B, "correction"));
    world_close(world);
}

/* A basic reader would not pass the correction on, and the policy may forbid another one to get it. */
static void test_recalled_instead(void **state) {
    (void)state;
    struct world *world = story_begin(4, 4, "");
    world_must(world, A, "publish %s --tlp amber --to b,d --personal " GROUNDS,
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ",\"description\":\"Old Street 7\""));
    world_run(world, MINUTE);
    assert_true(shows(world, D, "Old Street"));
    police_policy(world, A, "agencies:\n  d: {label_max: TLP:GREEN}\n");
    assert_true(police_says(world, A, CORRECT " --json", "{\"agency\":\"d\",\"gets\":\"recall\""));
    world_run(world, 2 * MINUTE);
    assert_true(!shows(world, D, "Street") && shows(world, B, "New Street") && !shows(world, C, "Old Street"));

    world_must(world, A, "publish %s --tlp green --to b", police_person(world, PERSON_ID(2), "Bert Beispiel", "", ""));
    world_run(world, 5 * SECOND);
    world_announce(world, B, WORLD_BASIC);
    assert_true(police_says(world, A, "correct " PERSON_ID(2) " --set name=Berta --reason name --json", "\"recalled\":true"));
    world_run(world, MINUTE);
    assert_true(world_holds(world, B, "Berta") && !world_holds(world, B, "Bert Beispiel"));
    world_close(world);
}

/* What needs no permission is corrected all the same. So is an object of a hidden group, by a console user. */
static void test_without_permissions(void **state) {
    (void)state;
    struct world *world = world_open(4, 5);
    struct asker user;
    world_must(world, B, "group create nightfall --hidden");
    world_must(world, B, "group add nightfall a d");
    world_run(world, 5 * SECOND);
    world_must(world, A, "publish %s --tlp green --to b", police_person(world, ANNA, "Anna Beispiel", "", ""));
    world_must(world, A, "publish %s --tlp amber --to group:nightfall",
               police_person(world, PERSON_ID(2), "Bert Beispiel", "", ""));
    world_run(world, 5 * SECOND);
    world_must(world, B, "share " ANNA " --to c");
    world_run(world, 5 * SECOND);
    world_must(world, A, "user add officer --role officer --may share --max-label amber --groups nightfall");
    asker_of_user(&user, world, A, "officer");
    for (int i = 1; i <= 2; i++)
        assert_int_equal(asker_do(&user, "correct", "{\"id\":\"%s\",\"reason\":\"the name\",\"changes\":[\"name=Right\"]}",
                                  i == 1 ? ANNA : PERSON_ID(2)),
                         OK);
    asker_close(&user);
    world_run(world, 2 * MINUTE);
    assert_true(shows(world, C, "Right") && !shows(world, D, "Right") && police_says(world, D, "get " PERSON_ID(2), "Right"));
    assert_true(!police_offer(world, B, "correction") && !police_offer(world, C, "correction"));
    const size_t second = police_sibling(world, A);
    world_must(world, A, "publish %s --tlp green --to b", police_person(world, PERSON_ID(3), "Carl Beispiel", "", ""));
    world_run(world, 5 * SECOND);
    world_must(world, second, "correct " PERSON_ID(3) " --set name=Karl --reason name");
    world_run(world, 5 * SECOND);
    assert_true(police_says(world, B, "get " PERSON_ID(3), "Karl"));
    assert_false(world_holds(world, C, "Karl"));
    world_close(world);
}

/* a publishes the person's next version. */
static void version_publish(struct world *world, char year, const char *options) {
    char text[1000];
    snprintf(text, sizeof text, "%s",
             police_read(police_person(world, ANNA, "Anna Beispiel", "", ",\"description\":\"Old Street 7\"")));
    strstr(text, "\"modified\":\"2020")[15] = year;
    world_must(world, A, "publish %s %s", world_file(world, "version.json", text), options);
    world_run(world, 10 * SECOND);
}

/* b is the admin of a hidden group with a and d. */
static struct world *group_begin(uint64_t seed) {
    struct world *world = world_open(4, seed);
    world_must(world, B, "group create nightfall --hidden");
    world_must(world, B, "group add nightfall a d");
    world_run(world, 5 * SECOND);
    return world;
}

/* The admin passes the group's versions on anyway, but not to a reader outside the group. */
static void test_object_enters_a_group(void **state) {
    struct world *world = *state = group_begin(7);
    version_publish(world, '0', "--tlp green --to b");
    world_must(world, B, "share " ANNA " --to c");
    world_run(world, 5 * SECOND);
    version_publish(world, '1', "--tlp green --to group:nightfall");
    assert_true(shows(world, C, "Old Street"));
    assert_true(police_says(world, B, "matter", "passed on to c, which still has"));
    world_must(world, A, CORRECT);
    world_run(world, 2 * MINUTE);
    assert_false(shows(world, C, "Street"));
    assert_true(shows(world, D, "New Street"));
    assert_true(police_says(world, B, "matter", "passed on to c. The correction could not follow"));
    assert_false(police_says(world, B, "matter", "passed on to d"));
    world_close(world);
}

/* The matter would offer to send the object to the member that its author has just left out. */
static void test_no_matter_after_a_narrowing(void **state) {
    struct world *world = *state = group_begin(8);
    version_publish(world, '0', "--tlp amber --to group:nightfall");
    assert_true(shows(world, D, "Old Street"));
    version_publish(world, '1', "--tlp green --to b");
    assert_false(shows(world, D, "Street"));
    assert_null(police_offer(world, B, "correction"));
    world_close(world);
}

/* The author has permitted one version. A later one may say more, with or without a stricter label. */
static void test_permission_for_an_earlier_version(void **state) {
    const char *const later[][2] = {{"1", "red"}, {"1", "amber"}, {"0", "red"}};
    for (size_t i = 0; i < countof(later); i++) {
        char options[300];
        struct world *world = *state = story_begin(3, 9, "");
        (void)snprintf(options, sizeof options, "--tlp %s --to b --personal " GROUNDS, later[i][1]);
        version_publish(world, later[i][0][0], options);
        assert_true(police_says(world, A, CORRECT " --json", "\"onward\":[]"));
        world_run(world, 2 * MINUTE);
        assert_true(shows(world, B, "New Street"));
        assert_false(world_holds(world, C, "Street"));
        world_close(world);
    }
}

/* The same holds where no permission is needed: the sharer has not chosen to pass the later version on. */
static void test_share_of_an_earlier_version(void **state) {
    struct world *world = *state = world_open(3, 12);
    version_publish(world, '0', "--tlp green --to b");
    world_must(world, B, "share " ANNA " --to c");
    world_run(world, 5 * SECOND);
    version_publish(world, '1', "--tlp green --to b");
    world_must(world, A, CORRECT);
    world_run(world, 3 * MINUTE);
    assert_false(world_holds(world, C, "Street"));
    world_must(world, B, "%s", police_offer(world, B, "correction"));
    world_run(world, 5 * SECOND);
    assert_true(shows(world, C, "New Street") && !police_offer(world, B, "correction"));
    world_close(world);
}

static void test_new_member_without_history(void **state) {
    struct world *world = *state = group_begin(10);
    version_publish(world, '0', "--tlp amber --to group:nightfall");
    world_run(world, 2 * MINUTE);
    world_must(world, B, "group add nightfall c");
    world_run(world, 2 * MINUTE);
    world_must(world, A, CORRECT);
    world_run(world, 10 * SECOND);
    world_must(world, A, "correct " ANNA " --set name=Hanna --reason 'the name too'");
    world_run(world, 2 * MINUTE);
    assert_true(shows(world, D, "Hanna"));
    assert_false(world_holds(world, C, "Street"));
    world_close(world);
}

/* Only the node that sent a share can recall it. */
static void test_sharing_node_is_off(void **state) {
    struct world *world = *state = world_open(3, 11);
    const size_t second = police_sibling(world, B);
    version_publish(world, '0', "--tlp green --to b");
    world_must(world, B, "share " ANNA " --to c");
    world_run(world, 10 * SECOND);
    world_stop(world, B);
    version_publish(world, '1', "--tlp amber --to b");
    world_must(world, A, CORRECT);
    world_run(world, 3 * MINUTE);
    assert_true(shows(world, C, "Old Street"));
    assert_true(police_says(world, second, "matter", "may stay there until"));
    world_start(world, B);
    world_run(world, 3 * MINUTE);
    assert_false(shows(world, C, "Street"));
    assert_true(police_says(world, second, "matter", "was recalled there"));
    world_close(world);
}

/* The own record from which the object was published is corrected too, but not one that says more. */
static void test_own_records(void **state) {
    (void)state;
    struct world *world = story_begin(3, 6, "");
    world_must(world, A, "case open same " GROUNDS);
    world_must(world, A, "case open more " GROUNDS);
    world_must(world, A, "case add same %s --personal --tlp red",
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ",\"description\":\"Old Street 7\""));
    world_must(world, A, "case add more %s --personal",
               police_person(world, ANNA, "Anna Beispiel", "1980-03-04", ",\"description\":\"An informant\""));
    assert_true(police_says(world, A, CORRECT " --json", "{\"case\":\"more\",\"corrected\":false}"));
    world_must(world, A, "correct " ANNA " --set name=Hanna --reason 'the name too'");
    world_crash(world, A);
    world_start(world, A);
    const char *path = world_file(world, "records.json", "");
    world_must(world, A, "case export same %s", path);
    assert_true(strstr(police_read(path), "New Street") && strstr(police_read(path), "Hanna"));
    assert_true(police_says(world, A, "case find Hanna --json", "TLP:RED"));
    world_must(world, A, "case export more %s", path);
    assert_non_null(strstr(police_read(path), "An informant"));
    world_close(world);
}

static void test_a_new_number_is_no_text(void **state) {
    struct world *world = *state = world_open(2, 77);
    world_publish(world, A, "unsure.example", "green", "b");
    world_refused(world, A, "in JSON", "correct unsure.example --set confidence=low --reason unsure");
    world_refused(world, A, "value is in the pattern", "correct unsure.example --set domain=sure.example --reason typo");
    world_must(world, A, "correct unsure.example --set confidence=30 --reason unsure");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, B, "feed --json"), "\"confidence\":30"));
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {world_test(test_a_new_number_is_no_text),
                                       world_test(test_follows_the_object),
                                       world_test(test_taken_back),
                                       world_test(test_new_version),
                                       world_test(test_recalled_instead),
                                       world_test(test_without_permissions),
                                       world_test(test_object_enters_a_group),
                                       world_test(test_no_matter_after_a_narrowing),
                                       world_test(test_permission_for_an_earlier_version),
                                       world_test(test_share_of_an_earlier_version),
                                       world_test(test_new_member_without_history),
                                       world_test(test_sharing_node_is_off),
                                       world_test(test_own_records)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
