/* Damage at either end of a one-way link: a publishes, and b is the outer node. */
#include "tests/world/unreadable/unreadable.h"

#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/diode.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void inside(struct diode *diode, const char *state, const char *list) {
    const char *said = world_must(diode->world, diode->inner, "parcel status");
    if (!strstr(said, state)) fail_msg("not %s: %s", state, said);
    assert_string_equal(world_must(diode->world, diode->inner, "export list --kind domain"), list);
}

static void link_damaged(enum harm how) {
    static const char *const values[] = {"a.example", "b.example", "c.example", "d.example"};
    struct diode diode;
    disk.harm = NO_HARM;
    disk.node = B;
    diode_open(&diode, 40 + how, "max-label: TLP:GREEN, heartbeat: 5 minutes, repeat: 1 minute");
    struct world *world = diode.world;
    for (unsigned i = 0; i < 3; i++) said_publish(world, A, (struct said){.id = i, .value = values[i]});
    diode_pass(&diode, false);
    harm(how, values[1]);
    world_run(world, 5 * MINUTE);
    assert_int_not_equal(diode_write(&diode, false), OK); /* the rotation meets the damage */
    world_must(world, A, "recall %s --reason mistaken", said_id(2));
    said_publish(world, A, (struct said){.id = 3, .value = values[3]});
    diode_pass(&diode, false);
    world_stop(world, diode.inner);
    world_start(world, diode.inner);
    inside(&diode, "stale", "a.example\nb.example\nd.example\n");
    assert_non_null(strstr(world_must(world, diode.inner, "matter list"), "cannot read some of its objects"));
    diode_policy(&diode, B, "");
    diode_pass(&diode, false);
    inside(&diode, "complete", "");
    diode_policy(&diode, B, DIODE_OPEN);
    diode_pass(&diode, false);
    inside(&diode, "stale", "a.example\nd.example\n");
    disk.harm = NO_HARM;
    diode_pass(&diode, true);
    inside(&diode, "complete", "a.example\nb.example\nd.example\n");
    /* The inner node cannot remove what it cannot read. */
    disk.node = diode.inner;
    harm(how, values[0]);
    world_must(world, A, "recall %s --reason mistaken", said_id(0));
    world_run(world, 5 * SECOND);
    assert_int_equal(diode_write(&diode, false), OK);
    assert_int_not_equal(world_ask(world, diode.inner, "parcel read %s", diode.out), 0);
    assert_non_null(strstr(world_must(world, diode.inner, "parcel status"), "stale"));
    mend(world);
    inside(&diode, "complete", "b.example\nd.example\n");
    world_close(world);
    disk.node = A;
}

/* Recalls and new objects cross, nothing is removed for the damage alone, and the inner node does not say "complete". */
void parcels_go_past_damage(void **unused) {
    (void)unused;
    for (enum harm how = PAGE_SEAL; how <= PAGE_IO; how++) link_damaged(how);
}
