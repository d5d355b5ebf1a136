/* What this node has decided about a partner holds behind a one-way link, and for that partner's alerts and requests. */
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/diode.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define HOOK "max-label: TLP:AMBER"
#define TO_B "--tlp green --to b"

static bool blocked_inside(struct diode *diode, const char *value) {
    world_run(diode->world, 5 * SECOND);
    diode_pass(diode, false);
    return police_says(diode->world, diode->inner, "export list", value);
}

static const char *why(struct diode *diode, unsigned id) {
    (void)world_ask(diode->world, diode->outer, "why %s oneway --json", said_id(id));
    return world_said(diode->world);
}

static void an_expelled_members_indicators_end_inside(void **state) {
    struct diode diode;
    struct world *world = members_founded(3, C, 1);
    (void)state;
    diode_attach(&diode, world, B, HOOK);
    said_publish(world, C, (struct said){1, "earlier.example", .how = TO_B});
    said_publish(world, A, (struct said){2, "upright.example", .how = TO_B});
    assert_true(blocked_inside(&diode, "earlier.example"));
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    said_publish(world, C, (struct said){3, "later.example", .how = TO_B});
    assert_true(world_finds(world, B, "later.example"));
    assert_false(blocked_inside(&diode, "earlier.example"));
    assert_false(world_finds(world, diode.inner, "earlier.example"));
    assert_false(world_holds(world, diode.inner, "later.example"));
    assert_true(blocked_inside(&diode, "upright.example"));
    assert_int_equal(diode_number(&diode, diode.inner, "missing"), 0);
    assert_non_null(strstr(why(&diode, 1), "\"rule\":\"group.expelled\""));
    world_close(world);
}

static void the_quarantine_holds_inside(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 2, HOOK);
    struct world *world = diode.world;
    diode_policy(&diode, B, DIODE_OPEN "min_sources: 2\n");
    said_publish(world, A, (struct said){1, "doubtful.example", .how = TO_B});
    world_run(world, 10 * MINUTE);
    assert_false(blocked_inside(&diode, "doubtful.example"));
    assert_non_null(strstr(why(&diode, 1), "\"rule\":\"held.sources\""));
    assert_says(world, B, "held show 1", "doubtful.example");
    world_must(world, B, "held release 1");
    assert_true(blocked_inside(&diode, "doubtful.example"));
    world_must(world, B, "held undo 1");
    world_must(world, B, "held refuse 1");
    assert_says(world, B, "held show 1", "doubtful.example");
    assert_false(blocked_inside(&diode, "doubtful.example"));
    assert_non_null(strstr(why(&diode, 1), "it was refused"));
    world_must(world, B, "held undo 1");
    world_must(world, B, "held release 1");
    assert_true(blocked_inside(&diode, "doubtful.example"));
    world_close(world);
}

static void one_held_value_keeps_its_indicator_outside(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 3, HOOK);
    struct world *world = diode.world;
    diode_policy(&diode, B, DIODE_OPEN "min_sources: 2\n");
    said_publish(world, B, (struct said){1, "agreed.example", .how = "--tlp green --to a"});
    said_publish(world, A, (struct said){2, "agreed.example' OR domain-name:value = 'lonely.example", .how = TO_B});
    assert_true(police_says(world, B, "export list", "agreed.example"));
    assert_true(blocked_inside(&diode, "agreed.example"));
    assert_false(blocked_inside(&diode, "lonely.example"));
    assert_non_null(strstr(why(&diode, 2), "\"rule\":\"held.sources\""));
    world_close(world);
}

static void alarms_check(struct world *world, const char *standing) {
    char text[64];
    assert_silent(world, B, "matter list --kind alert --json", "\"urgent\":true");
    assert_says(world, B, "matter list --kind alert", standing);
    assert_silent(world, B, "matter list --kind request --json", "\"urgent\":true");
    assert_silent(world, B, "matter list --kind request --json", "request answer");
    assert_says(world, B, "matter list --kind request", standing);
    assert_says(world, B, "alert list", standing);
    assert_says(world, B, "request list", standing);
    assert_says(world, B, "search " PERSON_ID(1), standing);
    snprintf(text, sizeof text, "\"standing\":\"%s\"", standing);
    assert_says(world, B, "alert list --json", text);
    assert_says(world, B, "request list --json", text);
}

static void alarms_of_the_expelled_and_the_suspended_are_not_urgent(void **state) {
    struct world *world = members_founded(3, C, 4);
    (void)state;
    world_must(world, C, "publish %s " TO_B " --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Ivo Example", "1979-03-04", ""));
    world_must(world, C, "alert send " TO_B " --kind wanted --urgent --text 'Ring us' --about " PERSON_ID(1));
    world_must(world, C, "request send " TO_B " --kind context --about some.example --urgency immediate");
    world_run(world, 5 * SECOND);
    world_must(world, B, "trust suspend c");
    alarms_check(world, "suspended");
    world_must(world, B, "trust resume c");
    assert_says(world, B, "matter list --kind alert --json", "\"urgent\":true");
    assert_says(world, B, "matter list --kind request --json", "\"urgent\":true");
    assert_silent(world, B, "alert list --json", "standing");
    world_must(world, A, "group remove net c");
    world_run(world, MINUTE);
    alarms_check(world, "expelled");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(an_expelled_members_indicators_end_inside),
                                       world_test(the_quarantine_holds_inside),
                                       world_test(one_held_value_keeps_its_indicator_outside),
                                       world_test(alarms_of_the_expelled_and_the_suspended_are_not_urgent)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
