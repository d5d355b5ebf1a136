/* Tests the limits on the disk and processor time that each partner may cost a node, through the operator's commands. */
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/base/runtime/disk_share.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/sim/real.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

/* Reads one number from B's record of the resources that this agency has used. */
static uint64_t figure(struct world *world, const char *agency, const char *key) {
    char text[64];
    snprintf(text, sizeof text, "\"agency\":\"%s\"", agency);
    const char *row = strstr(world_must(world, B, "peers --accounts --json"), text);
    assert_non_null(row);
    snprintf(text, sizeof text, "\"%s\":", key);
    const char *at = strstr(row, text);
    assert_non_null(at);
    return strtoull(at + strlen(text), NULL, 10);
}

static bool named(struct world *world) { return strstr(world_must(world, B, "matter list --json"), "delivery-allowance-") != NULL; }

static void restart(struct world *world) {
    world_stop(world, B);
    world_start(world, B);
    world_run(world, MINUTE);
}

/* A uses up its allowance of processor time at B. Its next object and its recall wait, across a restart too, until the allowance
   refills. C's objects never wait. */
static void test_time(void **state) {
    struct world *world = *state = world_open(3, 1);
    char id[128];
    world_publish(world, A, "recalled.example", "amber", "b");
    world_run(world, 5 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "recalled.example"));
    assert_false(named(world));
    world_work_costs(world, B, 470 * SECOND); /* this time is charged twice: for the entry and for the payload */
    world_publish(world, A, "costly.example", "amber", "b");
    world_run(world, SECOND);
    world_work_costs(world, B, 0);
    assert_in_range(figure(world, "a", "time_used_us") / 1000, 939 * SECOND, 941 * SECOND);
    world_run(world, 10 * SECOND);
    restart(world);
    world_publish(world, A, "waits.example", "amber", "b");
    world_must(world, A, "recall %s --reason wrong", id);
    world_publish(world, C, "other.example", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "other.example") && world_finds(world, B, "costly.example"));
    assert_false(world_finds(world, B, "waits.example"));
    assert_true(world_finds(world, B, "recalled.example"));
    assert_true(named(world));
    assert_non_null(strstr(world_must(world, B, "peers --accounts"), "allowance.time"));
    assert_non_null(strstr(world_must(world, B, "status --json"), "\"caught_up\":false"));
    world_sleep(world, 2 * HOUR);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "waits.example"));
    assert_false(world_finds(world, B, "recalled.example"));
    assert_false(named(world));
    world_close(world);
}

/* Carrying out a member's recall and removing its expired objects cost that member, although nothing arrives meanwhile. */
static void test_removals(void **state) {
    struct world *world = *state = world_open(3, 2);
    char id[128];
    world_publish(world, A, "recalled.example", "amber", "b");
    world_must(world, C, "publish %s --tlp amber --to b --retain-until %s", world_file(world, "one.txt", "brief.example\n"),
               world_date(world, HOUR));
    world_run(world, 5 * SECOND);
    snprintf(id, sizeof id, "%s", world_id(world, B, "recalled.example"));
    world_work_costs(world, B, 100 * SECOND);
    world_must(world, A, "recall %s --reason wrong", id);
    world_run(world, MINUTE);
    assert_in_range(figure(world, "a", "time_used_us") / 1000, 595 * SECOND, 601 * SECOND); /* 400 without withdrawal and erasure */
    world_stop(world, C);
    world_sleep(world, HOUR);
    assert_in_range(figure(world, "c", "time_used_us") / 1000, 95 * SECOND, 201 * SECOND);
    world_close(world);
}

static void setting_change(struct world *world, const char *from, const char *to) {
    char path[600], text[8192] = "";
    snprintf(path, sizeof path, "%s/comity.yaml", world_dir(world, B));
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    assert_true(fread(text, 1, sizeof text - 1, file) > 0);
    file = freopen(path, "w", file);
    const char *at = strstr(text, from);
    assert_true(file && at);
    fprintf(file, "%.*s%s%s", (int)(at - text), text, to, at + strlen(from));
    assert_int_equal(fclose(file), 0);
}

/* A has used up its daily allowance of log entries at B. B's operator raises the limit, and the delayed entries arrive. */
static void test_entries(void **state) {
    struct world *world = *state = world_open(2, 2);
    gossip_charge(world->nodes[B].engine->gossip, world->nodes[A].engine->node_id, (struct gossip_cost){.entry_bytes = 65 << 20});
    world_publish(world, A, "waits.example", "amber", "b");
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "waits.example"));
    assert_true(named(world));
    assert_non_null(strstr(world_must(world, B, "peers --accounts --json"), "\"limit_reached\":\"allowance.entries\""));
    setting_change(world, "allowance.entries: 64 MiB", "allowance.entries: 1 GiB");
    restart(world);
    assert_true(world_finds(world, B, "waits.example"));
    assert_false(named(world));
    world_close(world);
}

/* By default a million findings a day, of 86 bytes for 30 days, pass an ordinary relay, and no sender fills even a small one. */
static void test_share_follows_disk(void **state) {
    struct world *world = *state = world_open(2, 14);
    uint64_t free_bytes, size_bytes;
    assert_true(disk_share_of(UINT64_C(40) << 30).payload_bytes > UINT64_C(1000000) * 86 * 30);
    assert_int_equal(disk_share_of(UINT64_C(8) << 30).payload_bytes, 1 << 30);
    assert_int_equal(disk_share_of(400 << 20).payload_bytes, 100 << 20);
    assert_true(store_disk(world->nodes[B].engine->store, &free_bytes, &size_bytes));
    assert_int_equal(world->nodes[B].engine->settings.allowance_disk_bytes, size_bytes / 4);
    assert_int_equal(world->nodes[B].engine->settings.payload_quota_bytes, disk_share_of(size_bytes).payload_bytes);
    world_close(world);
}

/* B is told when A has used half of its quota, and anew at nine tenths, while A's objects still arrive. */
static void test_warned(void **state) {
    struct world *world = *state = world_open(2, 12);
    world_publish(world, A, "first.example", "amber", "b");
    world_run(world, 5 * SECOND);
    const uint64_t used = figure(world, "a", "payload_bytes");
    uint64_t *quota = &world->nodes[B].engine->settings.payload_quota_bytes;
    *quota = 2 * used + 10;
    assert_null(strstr(world_must(world, B, "matter list --json"), "delivery-room"));
    *quota = 2 * used;
    assert_non_null(strstr(world_must(world, B, "matter list --json"), "delivery-room50-"));
    assert_non_null(strstr(world_said(world), "payload_quota"));
    world->nodes[B].engine->settings.allowance_disk_bytes = figure(world, "a", "disk_bytes") + 1;
    assert_non_null(strstr(world_must(world, B, "matter list --json"), "delivery-room90-"));
    assert_non_null(strstr(world_said(world), "allowance.disk"));
    world_close(world);
}

/* The disk usage recorded for a partner grows with its objects, survives a crash, and shrinks with a recall. */
static void test_disk(void **state) {
    struct world *world = *state = world_open(3, 3);
    world_publish(world, A, "first.example", "amber", "b");
    world_run(world, 5 * SECOND);
    const uint64_t objects = figure(world, "a", "object_bytes"), entries = figure(world, "a", "entry_bytes");
    assert_true(objects > 0 && entries > 0);
    assert_int_equal(figure(world, "a", "disk_bytes"), objects + entries + figure(world, "a", "payload_bytes"));
    world_publish(world, A, "second.example", "amber", "b");
    world_run(world, 5 * SECOND);
    const uint64_t more = figure(world, "a", "object_bytes");
    assert_true(more > objects && figure(world, "a", "entry_bytes") > entries);
    world_crash(world, B);
    world_start(world, B);
    assert_int_equal(figure(world, "a", "object_bytes"), more);
    world_must(world, A, "recall %s --reason wrong", world_id(world, A, "second.example"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "second.example"));
    assert_int_equal(figure(world, "a", "object_bytes"), objects);
    world_close(world);
}

/* A store of an earlier release has no totals of disk usage per agency, so they are counted when it opens. */
static void test_recount(void **state) {
    struct world *world = *state = world_open(2, 4);
    char key[64] = "store/usage/";
    world_publish(world, A, "first.example", "amber", "b");
    world_run(world, 5 * SECOND);
    const uint64_t objects = figure(world, "a", "object_bytes"), entries = figure(world, "a", "entry_bytes");
    struct store *store = world->nodes[B].engine->store;
    struct store_batch *batch = store_batch_new(store);
    hex_encode(key + strlen(key), bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    store_batch_meta_delete(batch, key);
    store_commit(store, batch, 0);
    store_wait(store);
    restart(world);
    assert_int_equal(figure(world, "a", "entry_bytes"), entries);
    assert_in_range(figure(world, "a", "object_bytes"), objects / 2, objects - 1); /* the recount leaves out the index */
    world_close(world);
}

static bool knows(size_t by, size_t whom) { return by == A || whom == A; }

/* An introduction of an agency is verified once, when it arrives. Later queries check no signature, also after a restart. */
static void test_once(void **state) {
    struct world *world = *state = world_open_where(3, 5, knows);
    world_must(world, A, "introduce c --to b");
    world_run(world, 5 * SECOND);
    restart(world);
    const uint64_t before = sim_signatures_checked;
    assert_non_null(strstr(world_must(world, B, "matter list --json"), "trust-introduced-"));
    assert_int_equal(sim_signatures_checked, before);
    world_close(world);
}

/* A share that was shown is shown again without a signature check. It is judged anew when its author's node is revoked. */
static void test_share_once(void **state) {
    struct world *world = *state = world_open(3, 9);
    char id[128];
    char revoked[2 * NODE_ID_BYTES + 1];
    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    hex_encode(revoked, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    world_publish(world, second, "shared.example", "green", "b");
    world_run(world, MINUTE);
    snprintf(id, sizeof id, "%s", world_id(world, B, "shared.example"));
    world_must(world, B, "share %s --to c", id);
    world_run(world, MINUTE);
    assert_true(world_finds(world, C, "shared.example"));
    const uint64_t before = sim_signatures_checked;
    assert_true(world_finds(world, C, "shared.example"));
    assert_int_equal(sim_signatures_checked, before);
    world_crash(world, second);
    world_crash(world, B);
    world_must(world, A, "node revoke %s --after 0", revoked);
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "shared.example"));
    world_close(world);
}

/* Overdraws A's entries at this node, for longer than any test runs. */
static void overdraw(struct world *world, size_t node) {
    gossip_charge(world->nodes[node].engine->gossip, world->nodes[A].engine->node_id,
                  (struct gossip_cost){.entry_bytes = 4ull << 30});
}

/* A keeps its log slowed at B. B deletes its old prekeys all the same, and reads A's object when it comes at last. */
static void test_prekeys_go(void **state) {
    struct world *world = *state = world_open(2, 6);
    struct engine *engine = world->nodes[B].engine;
    world_run(world, 15 * MINUTE);
    const uint32_t first = gossip_prekey(engine->gossip, engine->node_id)->id;
    overdraw(world, B);
    world_publish(world, A, "waits.example", "amber", "b");
    for (int i = 0; i < 4 * 13; i++) { /* a quarter of the time asleep has no link */
        overdraw(world, B);
        world_sleep(world, DAY / 4);
    }
    assert_false(gossip_caught_up(engine->gossip) || world_finds(world, B, "waits.example"));
    assert_true(prekeys_of(engine)->over > first);
    setting_change(world, "allowance.entries: 64 MiB", "allowance.entries: 512 GiB");
    restart(world);
    for (int i = 0; i < 60 && !world_finds(world, B, "waits.example"); i++) world_run(world, 10 * SECOND);
    assert_true(world_finds(world, B, "waits.example"));
    world_close(world);
}

/* A's log is slowed at B's second node. That node completes the erasures that B asks for, and says what they do not cover. */
static void test_erasures_end(void **state) {
    struct world *world = *state = world_open(2, 7);
    const size_t second = world_join(world, "--from %s", world_dir(world, B));
    world_start(world, second);
    world_run(world, 2 * MINUTE);
    world_publish(world, A, "jane.example\njoe.example\n", "amber", "b");
    world_run(world, MINUTE);
    assert_true(world_finds(world, second, "jane.example"));
    overdraw(world, second);
    world_publish(world, A, "waits.example", "amber", "b");
    world_run(world, MINUTE);
    world_must(world, B, "ledger erase jane.example --reason 'court order'");
    world_must(world, B, "ledger erase joe.example --reason 'court order'");
    world_run(world, 12 * MINUTE);
    assert_false(gossip_caught_up(world->nodes[second].engine->gossip));
    assert_false(world_holds(world, second, "jane.example") || world_holds(world, second, "joe.example"));
    assert_null(strstr(world_must(world, B, "matter list --json"), "delivery-erasure-"));
    assert_non_null(strstr(world_must(world, second, "status --json"), "`comity ledger erase`"));
    world_close(world);
}

/* A restored node does not wait for A's slowed log, and says that it lacks A's recalls. */
static void test_restored_says_so(void **state) {
    struct world *world = *state = world_open(2, 8);
    char path[512];
    char dir[WORLD_DIR_BYTES];
    world_publish(world, A, "recalled.example", "amber", "b");
    world_run(world, MINUTE);
    (void)snprintf(path, sizeof path, "%s/../b.backup", world_dir(world, B));
    world_must(world, B, "backup %s", path);
    world_crash(world, B);
    world_must(world, A, "recall %s --reason wrong", world_id(world, A, "recalled.example"));
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t heir = world_add(world, dir);
    world_must(world, heir, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000", path);
    world_must(world, A, "trust update %s", world_file(world, "new.card", world_must(world, heir, "card")));
    world_cut(world, A, heir);
    world_start(world, heir);
    overdraw(world, heir);
    world_heal(world, A, heir);
    world_run(world, 5 * MINUTE);
    assert_false(world->nodes[heir].engine->replaying);
    assert_non_null(strstr(world_must(world, heir, "status --json"), "that a has recalled"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_time),       world_test(test_removals),     world_test(test_entries),
        world_test(test_disk),       world_test(test_warned),       world_test(test_share_follows_disk),
        world_test(test_recount),    world_test(test_once),         world_test(test_share_once),
        world_test(test_prekeys_go), world_test(test_erasures_end), world_test(test_restored_says_so)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
