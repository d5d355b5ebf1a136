/* Sealing with ML-KEM: secrets are exchanged automatically, survive restarts on both sides, and cost one entry for each of a
   reader's prekeys. */
#include "tests/world/parts.h"

#include "node/base/dir.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

static unsigned shown(struct world *world, size_t node, const char *before) {
    const char *at = strstr(world_must(world, node, "status --json"), before);
    assert_non_null(at);
    return (unsigned)strtoul(at + strlen(before), NULL, 10);
}

static unsigned own_entries(struct world *world, size_t node) {
    const char *at = strstr(world_must(world, node, "status --details"), "own log at ");
    assert_non_null(at);
    return (unsigned)strtoul(at + strlen("own log at "), NULL, 10);
}

static void test_shared(void **state) {
    (void)state;
    struct world *world = world_open(3, 41);
    world_run(world, MINUTE);
    world_publish(world, A, "first.example", "amber", "b,c");
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example") && world_finds(world, C, "first.example"));
    assert_int_equal(shown(world, A, "\"ml_kem_nodes\":"), 2);
    /* Both sides restart, the reader before it gets the next object. The new epoch uses the earlier secrets. */
    world_crash(world, B);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    unsigned before = own_entries(world, A);
    world_publish(world, A, "second.example", "amber", "b,c");
    world_run(world, MINUTE);
    assert_int_equal(own_entries(world, A), before + 2); /* only two new log entries, EPOCH and BLOCK: no new key exchange */
    world_start(world, B);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "second.example") && world_finds(world, C, "second.example"));
    world_close(world);
}

/* The reader crashes at each commit around the entry with its ciphertext, and can still read what was sealed with it. */
static void test_crashes(void **state) {
    (void)state;
    for (uint64_t commits = 0; commits < 8; commits++) {
        struct world *world = world_open(2, 50 + commits);
        world_run(world, MINUTE);
        world_crash_at(world, B, commits);
        world_publish(world, A, "first.example", "amber", "b");
        world_run(world, 5 * SECOND);
        world_start(world, B);
        world_run(world, MINUTE);
        assert_true(world_finds(world, B, "first.example"));
        assert_int_equal(shown(world, A, "\"ml_kem_nodes\":"), 1);
        world_close(world);
    }
}

/* a pins c while they cannot meet. b's copy goes at once. c's outlasts a crash, and is sealed with ML-KEM when the key is there. */
static bool all_but_c(size_t by, size_t whom) { return by != C && whom != C; }

static void test_first_copy_waits_for_the_key(void **state) {
    struct world *world = *state = world_open_where(3, 1230, all_but_c);
    world_cut(world, A, C);
    world_must(world, A, "trust add %s/../c.card --as c --yes", world_dir(world, A));
    world_must(world, C, "trust add %s/../a.card --as a --yes", world_dir(world, C));
    world_publish(world, A, "first.example", "amber", "b,c");
    assert_null(strstr(world_said(world), "X25519"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example"));
    assert_non_null(strstr(world_must(world, A, "matter"), "its first ML-KEM key"));
    world_crash(world, A);
    world_start(world, A);
    world_heal(world, A, C);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, C, "first.example"));
    assert_non_null(strstr(world_must(world, A, "why first.example c --json"), "ML-KEM"));
    assert_null(strstr(world_must(world, A, "matter"), "ML-KEM"));
    world_close(world);
}

static bool nobody(size_t by, size_t whom) {
    (void)by;
    (void)whom;
    return false;
}

/* The policy file can require ML-KEM for a label. A partner known only by its card has not sent an ML-KEM key yet. `comity why`
   shows which sealing is used. */
static void test_required(void **state) {
    (void)state;
    struct world *world = world_open_where(2, 60, nobody);
    char path[512];
    world_cut(world, A, B);
    world_crash(world, A);
    (void)snprintf(path, sizeof path, "%s/policy.yaml", world_dir(world, A));
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    (void)fputs("version: 1\nlabels:\n  TLP:AMBER: {ml_kem: yes}\n", file);
    assert_int_equal(fclose(file), 0);
    world_start(world, A);
    world_run(world, 10 * SECOND);
    world_must(world, A, "trust add %s/../b.card --as b --yes", world_dir(world, A));
    world_must(world, B, "trust add %s/../a.card --as a --yes", world_dir(world, B));
    const char *values = world_file(world, "values.txt", "first.example\n");
    world_refused(world, A, "keys.ml-kem", "publish %s --format list --tlp amber --to b", values);
    world_heal(world, A, B);
    world_run(world, 2 * MINUTE);
    world_must(world, A, "publish %s --format list --tlp amber --to b", world_file(world, "values.txt", "first.example\n"));
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "first.example"));
    char id[64];
    (void)snprintf(id, sizeof id, "%s", world_id(world, A, "first.example"));
    assert_non_null(strstr(world_must(world, A, "why %s b --json", id), "\"X25519 and ML-KEM-1024\""));
    world_close(world);
}

/* Agencies of which a requires ML-KEM for TLP:AMBER. */
static struct world *world_requiring(size_t agencies, uint64_t seed) {
    struct world *world = world_open(agencies, seed);
    world_stop(world, A);
    assert_int_equal(
        dir_write(world_dir(world, A), DIR_POLICY, bytes_of_text("version: 1\nlabels:\n  TLP:AMBER: {ml_kem: yes}\n"), 0600), OK);
    world_start(world, A);
    world_run(world, MINUTE);
    return world;
}

/* Makes a's ML-KEM key of b belong to another prekey, as between b's PREKEY and KEM_KEY entries. A second call undoes it. */
static void key_toggle(struct world *world) {
    struct engine *engine = world->nodes[A].engine;
    for (size_t i = 0; i < kem_keys_of(engine)->count; i++) {
        struct pair_key *key = &kem_keys_of(engine)->list[i];
        if (memcmp(key->node_id, world->nodes[B].engine->node_id, NODE_ID_BYTES) == 0) key->prekey_id ^= 1u << 20;
    }
    for (size_t i = 0; i < pairs_of(engine)->count; i++) {
        struct pair_row *row = &pairs_of(engine)->rows[i];
        if (memcmp(row->node_id, world->nodes[B].engine->node_id, NODE_ID_BYTES) == 0) row->prekey_id ^= 1u << 20;
    }
    engine->facts_changes++;
}

static bool waiting_named(struct world *world) {
    char id[32] = "delivery-";
    hex_encode(id + strlen(id), bytes_of(world->nodes[B].engine->agency_id, 8));
    return strstr(world_must(world, A, "matter list --json"), id) != NULL;
}

/* b's key goes missing while objects are in the outbox. Only b's copy of the object that needs the key waits. */
static void test_outbox_waits_for_the_key(void **state) {
    struct world *world = *state = world_requiring(3, 61);
    struct engine *engine = world->nodes[A].engine;
    engine->signing_away = true;
    world_publish(world, A, "amber.example", "amber", "b,c");
    world_publish(world, A, "green.example", "green", "b,c");
    key_toggle(world);
    engine->signing_away = false;
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, C, "amber.example") && world_finds(world, B, "green.example"));
    assert_false(world_finds(world, B, "amber.example"));
    assert_true(waiting_named(world));
    const uint64_t row = owed_of(engine)->next;
    world_run(world, MINUTE);
    assert_int_equal(owed_of(engine)->next, row); /* the list is not written again and again */
    key_toggle(world);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "amber.example"));
    assert_false(waiting_named(world));
    world_close(world);
}

/* b's key goes missing between two steps of sending its copies, with a block half filled. The operator hears of it, the copy that
   needs no key arrives, and the others survive a crash. */
static void test_copies_wait_for_the_key(void **state) {
    struct world *world = *state = world_requiring(3, 62);
    struct engine *engine = world->nodes[A].engine;
    char value[32];
    for (int i = 0; i < 20; i++) { /* more pages than one step takes */
        (void)snprintf(value, sizeof value, "n%d.example", i);
        world_publish(world, A, value, "amber", "c");
    }
    world_publish(world, A, "green.example", "green", "c");
    world_run(world, MINUTE);
    struct store_batch *batch = store_batch_new(engine->store);
    const struct span all = {1, store_cursor_next(engine->store)};
    owed_add(engine, batch, world->nodes[B].engine->agency_id, (struct owed_terms){.named = true}, &all, 1);
    store_commit(engine->store, batch, 0);
    owed_of(engine)->look_ms = 0;
    owed_pump(engine);
    store_wait(engine->store);
    outbox_stored(engine, ticket_of(TICKET_OUTBOX, outbox_of(engine)->tickets));
    owed_pump(engine);
    assert_true(delivery_of(engine)->taken > 0 && !delivery_of(engine)->flushing);
    const uint64_t notices = engine->notice_count;
    key_toggle(world);
    world_run(world, 2 * MINUTE);
    assert_int_equal(engine->notice_count, notices + 1);
    assert_true(world_finds(world, B, "green.example") && waiting_named(world));
    assert_false(world_finds(world, B, "n0.example") || world_finds(world, B, value));
    world_crash(world, A);
    world_start(world, A); /* it reads the key from its store */
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "n0.example") && world_finds(world, B, value));
    world_close(world);
}

/* A group's history waits for a newcomer's key. Another newcomer, and labels that need no key, do not wait. */
static void test_history_waits_for_the_key(void **state) {
    struct world *world = *state = world_requiring(4, 63);
    world_must(world, A, "group create harbour --history all");
    world_must(world, A, "group add harbour d");
    world_run(world, MINUTE);
    world_publish(world, A, "amber.example", "amber", "group:harbour");
    world_publish(world, A, "green.example", "green", "group:harbour");
    key_toggle(world);
    world_must(world, A, "group add harbour b c");
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, C, "amber.example") && world_finds(world, B, "green.example"));
    assert_false(world_finds(world, B, "amber.example"));
    assert_non_null(strstr(world_must(world, A, "matter list --json"), "delivery-group-"));
    key_toggle(world);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "amber.example"));
    assert_null(strstr(world_must(world, A, "matter list --json"), "delivery-group-"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_shared),
                                       world_test(test_first_copy_waits_for_the_key),
                                       world_test(test_crashes),
                                       world_test(test_required),
                                       world_test(test_outbox_waits_for_the_key),
                                       world_test(test_copies_wait_for_the_key),
                                       world_test(test_history_waits_for_the_key)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
