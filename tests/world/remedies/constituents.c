/* Matters about constituents. */
#include "tests/world/helpers/portal.h"
#include "tests/world/remedies/remedies.h"

struct world *story_constituents(void) {
    struct world *world = world_open(1, 61);
    portal_turn_on(world, A);
    step(world, A, "constituent add school --networks 10.2.0.0/24 --contact gone@school.example");
    step(world, A, "notify %s --to self --type scanner", world_file(world, "scan.csv", "seen,ip\n2026-03-01T04:05:06Z,10.2.0.7\n"));
    (void)portal_mails(world, A, "gone@");
    waits(world, A, "constituents.mail", "FAILED", "check their contacts");
    step(world, A, "constituent edit school --contact head@school.example");
    settled(world);
    const struct portal_link link = portal_link_in(portal_mails(world, A, NULL));
    assert_int_equal(portal_answer(world, A, link, portal_key_of(portal_shown(world, A, link), "10.2.0.7"), true), 1);
    waits(world, A, "constituents.disowned", "10.2.0.7", "confirm or reject");
    world_must(world, A, "constituent disowned --json");
    step(world, A, "constituent reject %s", police_string(world, "id"));
    return world;
}

struct world *story_incidents(void) {
    struct world *world = world_open(1, 63);
    step(world, A, "case open INC-1 --constituent Clinic --deadlines nis2");
    waits(world, A, "incident.stranger", "INC-1", "table of constituents");
    step(world, A, "constituent add Clinic --domains clinic.example");
    settled(world);
    world_sleep(world, 25 * HOUR);
    waits(world, A, "incident.theirs", "INC-1", "the step early-warning");
    step(world, A, "case add INC-1 --step early-warning");
    waits(world, A, "incident.ours", "INC-1", "the step response");
    step(world, A, "case add INC-1 --step response");
    return world;
}

struct world *story_alarm(void) {
    struct world *world = members_founded(2, B, 64);
    for (size_t node = A; node <= B; node++) {
        step(world, node, "hit offer --to group:net --incidents");
        step(world, node, "constituent add Clinic --domains clinic%zu.example", node);
        step(world, node, "case open INC-1 --constituent Clinic");
        step(world, node, "case add INC-1 --value one.example");
    }
    world_run(world, 10 * MINUTE);
    shows(world, A, "alarm.shared.one", "one.example");
    for (size_t node = A; node <= B; node++) step(world, node, "case add INC-1 --value two.example");
    world_run(world, 10 * MINUTE);
    shows(world, A, "alarm.shared", "two.example");
    step(world, A, "case close INC-1");
    world_run(world, 10 * MINUTE);
    shows(world, B, "alarm.ended", "one.example");
    return world;
}
