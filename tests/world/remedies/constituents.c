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
