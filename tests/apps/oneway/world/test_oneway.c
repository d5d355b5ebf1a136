/* A node behind a one-way link holds what it has received and the newest inventory names. ONEWAY_SEEDS=FIRST:COUNT chooses the
   random stories. */
#include "crypto/random.h"
#include "node/base/dir.h"
#include "node/control/metrics.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/consumers.h"
#include "tests/world/helpers/diode.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/parts.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/store/manifest.h"
#include "node/access/access_files.h"
#include "node/formats/parcel/parcel.h"

#include <dirent.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include <cmocka.h>

#define AMBER   "max-label: TLP:AMBER+STRICT"
#define STEPS   70
#define OBJECTS 12
#define PARCELS (2 * STEPS)
#define LIST    "export list --kind domain"

static void publish(struct diode *diode, unsigned number, const char *how) {
    char value[32];
    snprintf(value, sizeof value, "v%u.example", number);
    said_publish(diode->world, A, (struct said){.id = number, .value = value, .how = how});
}

/* The one file in a folder, which is then removed. */
static struct buf file_take(const char *folder) {
    struct dirent **entries;
    struct buf file = {0};
    assert_int_equal(scandir(folder, &entries, NULL, alphasort), 3);
    assert_int_equal(dir_read(&file, folder, entries[2]->d_name, SIZE_MAX), OK);
    assert_int_equal(dir_remove(folder, entries[2]->d_name), OK);
    for (int i = 0; i < 3; i++) free(entries[i]);
    free(entries);
    return file;
}

static int file_read(struct diode *diode, struct bytes file) {
    char folder[DIODE_PATH_BYTES];
    snprintf(folder, sizeof folder, "%s/single", diode->world->dir);
    assert_int_equal(dir_make(folder), OK);
    assert_int_equal(dir_write(folder, "any name", file, 0600), OK);
    return world_ask(diode->world, diode->inner, "parcel read %s", folder);
}

/* --- 1: any loss, doubling, cutting, order and crash --- */

struct story {
    struct diode diode;
    struct random random;
    struct buf files[PARCELS];
    char *sets[PARCELS]; /* by number: what might leave when the parcel was made */
    size_t count;
};

static void parcel_write(struct story *story) {
    struct diode *diode = &story->diode;
    const uint64_t before = diode->writer.written;
    world_run(diode->world, 2 * SECOND);
    if (random_below(&story->random, 6) == 0) world_crash_at(diode->world, B, 1);
    const enum err err = diode_write(diode, false);
    assert_true(err == OK || world_crashed(diode->world, B) || strstr(diode->why, "closed"));
    world_start(diode->world, B);
    if (diode->writer.written == before) return;
    story->files[story->count++] = file_take(diode->out);
    story->sets[diode_number(diode, B, "parcel")] = diode_outer_set(diode);
}

static void parcel_deliver(struct story *story) {
    struct diode *diode = &story->diode;
    const size_t back = random_below(&story->random, 2) ? 0 : random_below(&story->random, story->count);
    struct bytes file = bytes_of_buf(&story->files[story->count - 1 - back]);
    const uint64_t fate = random_below(&story->random, 6);
    if (fate == 0) file.size = 1 + random_below(&story->random, file.size - 1);
    if (fate == 1) world_crash_at(diode->world, diode->inner, 1 + random_below(&story->random, 2));
    const int code = file_read(diode, file);
    if (!world_crashed(diode->world, diode->inner)) assert_int_equal(code, fate == 0 ? 3 : 0);
    world_start(diode->world, diode->inner);
    world_run(diode->world, 200);
    const uint64_t newest = diode_number(diode, diode->inner, "parcel");
    char *inner = diode_inner_set(diode);
    if (!diode_within(inner, newest ? story->sets[newest] : "")) fail_msg("inside:\n%snamed:\n%s", inner, story->sets[newest]);
    free(inner);
}

static void step_take(struct story *story) {
    static const char *const labels[] = {"green", "amber", "red"};
    char how[256];
    static const char *const policies[] = {DIODE_OPEN, DIODE_OPEN, "exits:\n  oneway: {open: yes, label_max: TLP:GREEN}\n", ""};
    struct diode *diode = &story->diode;
    const unsigned number = 1 + (unsigned)random_below(&story->random, OBJECTS);
    const uint64_t kind = random_below(&story->random, 20);
    snprintf(how, sizeof how, "--tlp %s --to b --again %s%s",
             labels[number % 5 == 0 ? 1 + random_below(&story->random, 2) : number % 2], said_id(number),
             number % 3 == 0 ? " --personal " GROUNDS : "");
    if (kind < 6)
        publish(diode, number, how);
    else if (kind < 8)
        world_ask(diode->world, A, "recall %s --reason mistaken", said_id(number));
    else if (kind < 9)
        world_ask(diode->world, B, "ledger erase v%u.example --reason asked", number);
    else if (kind < 10)
        diode_policy(diode, B, policies[random_below(&story->random, 4)]);
    else if (kind < 15 || story->count == 0)
        parcel_write(story);
    else
        parcel_deliver(story);
}

static void test_any_carriage(void **unused) {
    const char *seeds = getenv("ONEWAY_SEEDS");
    char *rest = NULL;
    const uint64_t first = seeds ? strtoull(seeds, &rest, 10) : 1, count = rest && *rest ? strtoull(rest + 1, NULL, 10) : 3;
    (void)unused;
    for (uint64_t seed = first; seed < first + count; seed++) {
        struct story story = {0};
        uint8_t bytes[RANDOM_SEED_BYTES] = {0};
        put_be64(bytes, seed);
        random_init_seed(&story.random, bytes);
        print_message("seed %llu\n", (unsigned long long)seed);
        diode_open(&story.diode, seed,
                   seed % 2 ? AMBER ", personal-data: yes, repeat: 1 minute" : AMBER ", personal-data: yes, encrypt: no");
        for (size_t i = 0; i < STEPS; i++) step_take(&story);
        diode_policy(&story.diode, B, DIODE_OPEN);
        diode_pass(&story.diode, true);
        diode_assert_equal(&story.diode);
        for (size_t i = 0; i < story.count; i++) assert_int_equal(file_read(&story.diode, bytes_of_buf(&story.files[i])), 0);
        diode_assert_equal(&story.diode);
        for (size_t i = 0; i < PARCELS; i++) {
            buf_free(&story.files[i]);
            free(story.sets[i]);
        }
        world_close(story.diode.world);
    }
}

/* --- 2: the same answers --- */

static void assert_same(struct diode *diode, const char *line, const char *some) {
    char *outside = strdup(world_must(diode->world, diode->outer, "%s", line));
    assert_non_null(strstr(outside, some));
    assert_string_equal(world_must(diode->world, diode->inner, "%s", line), outside);
    free(outside);
}

static void test_same_answers(void **unused) {
    struct diode diode;
    static struct consumer outside = {.name = "outside"}, inside = {.name = "inside"};
    char arrived[64];
    (void)unused;
    diode_open(&diode, 11, AMBER);
    struct world *world = diode.world;
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_run(world, 5 * SECOND);
    for (unsigned i = 0; i < 4; i++) publish(&diode, i, i == 3 ? "--tlp amber --to group:nightfall --pap green" : NULL);
    world_publish(world, B, "own.example", "green", "a");
    world_must(world, B, "publish %s --tlp green --to self --edition drop", world_file(world, "drop.txt", "kept.example\n"));
    world_must(world, A, "recall %s --reason mistaken", said_id(1));
    world_run(world, HOUR);
    consumer_taxii(world, diode.inner, &inside); /* its date is later than every arrival outside */
    diode_pass(&diode, false);
    diode_assert_equal(&diode);
    assert_same(&diode, LIST, "kept.example");
    assert_same(&diode, "export list --filter 'group = nightfall'", "v3.example");
    assert_same(&diode, "export list --from a", "v2.example");
    assert_same(&diode, "export csv", "list:drop");
    world_must(world, B, "search v3.example --json");
    snprintf(arrived, sizeof arrived, "%s", police_string(world, "arrived"));
    assert_says(world, diode.inner, "search v3.example --json", "\"link\":\"diode\"");
    assert_string_equal(police_string(world, "arrived"), arrived);
    assert_string_equal(police_string(world, "author"), "a");
    assert_non_null(strstr(world_said(world), "PAP:GREEN"));
    consumer_taxii(world, B, &outside);
    consumer_taxii(world, diode.inner, &inside);
    for (size_t i = 0; i < 4; i++) assert_int_equal(inside.seen[i] != 0, outside.seen[i] != 0);
    assert_true(inside.seen[0] && !inside.seen[1]);
    /* Authors and groups are names only: nothing can be sent to them, and what is said of their objects stays inside. */
    world_refused(world, diode.inner, "trusted", "publish %s --tlp green --to a", world_file(world, "x.txt", "x.example\n"));
    assert_int_not_equal(world_ask(world, diode.inner, "publish %s --tlp green --to group:nightfall", world->file), 0);
    assert_says(world, diode.inner, "group list --json", "\"membership\":\"reader\"");
    assert_says(world, diode.inner, "group show nightfall --json", "\"membership\":\"reader\"");
    world_refused(world, diode.inner, "only reads", "group join nightfall");
    assert_non_null(strstr(world_must(world, diode.inner, "sighting %s --seen", said_id(0)), "nobody"));
    world_refused(world, diode.inner, "carries no proofs", "share %s --to b", said_id(0));
    world_crash(world, diode.inner);
    world_start(world, diode.inner);
    assert_same(&diode, "export list --filter 'group = nightfall'", "v3.example");
    assert_silent(world, diode.inner, "status", "no partner is trusted");
    world_stop(world, diode.inner);
    world_must(world, diode.inner, "rebuild");
    world_start(world, diode.inner);
    world_must(world, diode.inner, "scrub");
    assert_same(&diode, "export csv", "v0.example");
    world_close(world);
}

/* --- 3: an erasure --- */

static void test_erasure_crosses(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 12, AMBER ", heartbeat: 1 minute");
    struct world *world = diode.world;
    for (unsigned i = 1; i <= 3; i++) publish(&diode, i, NULL);
    assert_int_equal(diode_write(&diode, false), OK);
    struct buf first = file_take(diode.out);
    assert_int_equal(diode_write(&diode, true), OK);
    struct buf late = file_take(diode.out);
    assert_int_equal(file_read(&diode, bytes_of_buf(&first)), 0);
    world_must(world, B, "ledger erase v1.example --reason asked");
    assert_int_equal(diode_write(&diode, false), OK);
    assert_int_equal(diode_carry(&diode, NULL), 1);
    assert_true(world_holds(world, diode.inner, "v1.example"));
    world_run(world, MINUTE);
    diode_pass(&diode, false); /* a heartbeat */
    assert_int_equal(file_read(&diode, bytes_of_buf(&first)) + file_read(&diode, bytes_of_buf(&late)), 0);
    assert_false(world_holds(world, diode.inner, "v1.example"));
    world_run(world, MINUTE);
    assert_false(store_erase_due(world->nodes[diode.inner].engine->store)); /* the files are rewritten */
    assert_true(store_erased(world->nodes[diode.inner].engine->store) > 0);
    /* What is erased inside does not come again, and is not missed. */
    world_must(world, diode.inner, "ledger erase v2.example --reason asked");
    diode_pass(&diode, true);
    assert_false(world_holds(world, diode.inner, "v2.example"));
    assert_int_equal(diode_number(&diode, diode.inner, "lacking"), 0);
    assert_true(world_finds(world, diode.inner, "v3.example"));
    buf_free(&first);
    buf_free(&late);
    world_close(world);
}

/* --- 4: gaps --- */

static uint64_t figure(struct diode *diode, const char *name) {
    struct metrics figures = {0};
    struct buf packed = {0};
    uint64_t value;
    oneway_metrics(diode->world->nodes[diode->inner].engine, &figures);
    metrics_pack(&packed, &figures);
    assert_true(metrics_sum(bytes_of_buf(&packed), name, "link", "diode", &value));
    buf_free(&packed);
    buf_free(&figures.rows);
    return value;
}

static void test_gaps_are_named(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 13, AMBER ", heartbeat: 1 minute, repeat: 10 minutes");
    struct world *world = diode.world;
    for (unsigned i = 1; i <= 5; i++) {
        publish(&diode, i, NULL);
        assert_int_equal(diode_write(&diode, false), OK);
        diode_carry(&diode, i == 1 || i == 4 ? diode.in : NULL);
    }
    world_run(world, MINUTE);
    diode_pass(&diode, false);
    assert_says(world, diode.inner, "matter list", "misses the parcels 2-3, 5; objects lacking: 3");
    assert_says(world, diode.inner, "status", "misses the parcels");
    assert_int_equal(figure(&diode, "comity_oneway_lacking_objects"), 3);
    assert_int_equal(figure(&diode, "comity_oneway_missing_parcels"), 3);
    assert_silent(world, diode.inner, "matter list", "no new parcel");
    world_run(world, 4 * MINUTE);
    world_must(world, diode.inner, "parcel read %s", diode.in); /* old files are no sign of life */
    assert_says(world, diode.inner, "matter list", "no new parcel");
    for (unsigned i = 0; i < 10; i++) {
        diode_pass(&diode, false);
        world_run(world, MINUTE);
    }
    diode_assert_equal(&diode);
    assert_silent(world, diode.inner, "matter list", "one-way");
    assert_int_equal(diode_number(&diode, diode.inner, "missed"), 3);
    assert_int_equal(diode_write(&diode, false), OK);
    world_run(world, 4 * MINUTE);
    world_must(world, diode.inner, "parcel read %s", diode.out); /* nor is one that was long on its way */
    assert_says(world, diode.inner, "parcel status", "silent");
    world_close(world);
}

/* --- 5: a new series --- */

static void test_new_series_keeps_lists(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 14, AMBER ", heartbeat: 1 minute");
    struct world *world = diode.world;
    publish(&diode, 1, NULL);
    const char *backup = backed_up(world);
    for (unsigned i = 2; i <= 3; i++) publish(&diode, i, NULL);
    diode_pass(&diode, false);
    assert_int_equal(diode_write(&diode, true), OK);
    struct buf old = file_take(diode.out);
    const uint64_t cursor = last_cursor(world->nodes[diode.inner].engine);
    diode.outer = lost_since(world, backup, A);
    world_run(world, 2 * MINUTE);
    world_must(world, A, "recall %s --reason mistaken", said_id(2));
    world_run(world, MINUTE);
    assert_int_equal(diode_write(&diode, false), OK);
    diode_carry(&diode, NULL);
    world_run(world, MINUTE);
    diode_pass(&diode, false);
    assert_says(world, diode.inner, LIST, "v1.example\nv2.example\nv3.example");
    assert_says(world, diode.inner, "matter list", "begins again");
    diode_pass(&diode, true);
    assert_int_equal(file_read(&diode, bytes_of_buf(&old)), 0);
    assert_says(world, diode.inner, LIST, "v1.example\nv3.example");
    assert_silent(world, diode.inner, "matter list", "one-way");
    assert_int_equal(last_cursor(world->nodes[diode.inner].engine), cursor); /* nothing was stored twice */
    buf_free(&old);
    world_close(world);
}

/* --- 6: foreign bytes, and keys --- */

static void test_changed_bytes_and_keys(void **unused) {
    struct diode diode;
    char first_key[DIODE_PATH_BYTES];
    (void)unused;
    diode_open(&diode, 15, AMBER ", encrypt: no");
    struct world *world = diode.world;
    publish(&diode, 1, NULL);
    assert_int_equal(diode_write(&diode, false), OK);
    struct buf file = file_take(diode.out);
    for (size_t at = 0; at < file.size; at += 61) {
        file.data[at] ^= 1;
        assert_int_equal(file_read(&diode, bytes_of_buf(&file)), 3);
        file.data[at] ^= 1;
    }
    snprintf(first_key, sizeof first_key, "%s", diode_key(&diode, ""));
    const char *key = diode_key(&diode, "--new");
    assert_int_equal(diode_write(&diode, false), OK);
    diode_carry(&diode, diode.in);
    world_refused(world, diode.inner, "no trusted key", "parcel read %s", diode.in);
    assert_int_equal(last_cursor(world->nodes[diode.inner].engine), 0);
    assert_int_equal(file_read(&diode, bytes_of_buf(&file)), 0);
    world_must(world, diode.inner, "parcel trust %s", key);
    assert_true(world_finds(world, diode.inner, "v1.example"));
    assert_int_equal(file_read(&diode, bytes_of_buf(&file)), 3);
    world_refused(world, diode.inner, "a later key", "parcel trust %s", first_key);
    world_refused(world, B, "this agency itself", "parcel trust %s", key);
    diode_pass(&diode, false);
    diode_assert_equal(&diode);
    world_must(world, diode.inner, "parcel remove diode");
    assert_false(world_holds(world, diode.inner, "v1.example"));
    buf_free(&file);
    world_close(world);
}

/* --- 7: more than a year --- */

static void test_four_hundred_days(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 16, AMBER ", heartbeat: 10 days, keep: 30 days, repeat: 30 days");
    struct world *world = diode.world;
    publish(&diode, 1, NULL);
    for (unsigned day = 0; day < 400; day += 20) {
        said_publish(world, A, (struct said){.id = 100 + day, .value = "short.example", .expires_ms = 30 * DAY});
        assert_int_equal(chmod(diode.in, 0700), 0);
        assert_int_equal(diode_write(&diode, false), OK);
        diode_carry(&diode, diode.in);
        assert_int_equal(chmod(diode.in, 0500), 0);
        struct stat before, after;
        assert_int_equal(stat(diode.in, &before), 0);
        world_must(world, diode.inner, "parcel read %s", diode.in);
        assert_int_equal(stat(diode.in, &after), 0);
        assert_memory_equal(&before.st_ctim, &after.st_ctim, sizeof after.st_ctim);
        diode_assert_equal(&diode);
        world_sleep(world, 20 * DAY);
    }
    assert_int_equal(chmod(diode.in, 0700), 0);
    diode_pass(&diode, false);
    assert_true(world_finds(world, diode.inner, "v1.example")); /* by now it is too old to block */
    assert_silent(world, diode.inner, "matter list", "one-way");
    world_must(world, diode.inner, "ledger verify");
    world_close(world);
}

/* --- what may leave, and who is told --- */

static void test_what_leaves(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 17, "max-label: TLP:RED, encrypt: no");
    struct world *world = diode.world;
    diode_policy(&diode, B, "");
    publish(&diode, 1, NULL);
    publish(&diode, 2, "--tlp red --to b");
    publish(&diode, 3, "--tlp amber --to b --personal " GROUNDS);
    publish(&diode, 4, "--tlp amber --to b --handling H3 --handling-text 'ask first'");
    assert_int_equal(diode_write(&diode, false), ERR_DENIED);
    assert_int_equal(diode_carry(&diode, NULL), 0);
    diode_policy(&diode, B, DIODE_OPEN);
    diode_pass(&diode, false);
    assert_int_equal(diode_number(&diode, diode.inner, "objects"), 1);
    assert_int_equal(diode_number(&diode, B, "personal_withheld"), 1);
    diode_policy(&diode, B, "exits:\n  oneway: {open: yes, label_max: TLP:RED}\n");
    diode_pass(&diode, false);
    assert_true(world_finds(world, diode.inner, "v2.example") && !world_finds(world, diode.inner, "v3.example"));
    diode.hook = "max-label: TLP:AMBER, personal-data: yes";
    diode_pass(&diode, false);
    assert_true(!world_finds(world, diode.inner, "v2.example") && world_finds(world, diode.inner, "v3.example"));
    assert_false(world_finds(world, diode.inner, "v4.example"));
    assert_says(world, B, "ledger show", "oneway diode parcel");
    assert_says(world, B, "ledger subject v3.example", "oneway diode parcel");
    assert_says(world, diode.inner, "ledger show", "parcel read");
    for (unsigned i = 1; i <= 3; i += 2) world_must(world, A, "recall %s --reason mistaken", said_id(i));
    world_run(world, 2 * MINUTE);
    world_ask(world, A, "recall status %s", said_id(1));
    assert_true(strstr(world_said(world), "erased") && !strstr(world_said(world), "may still have it"));
    world_ask(world, A, "recall status %s", said_id(3));
    assert_non_null(strstr(world_said(world), "erased: its reader may still have it"));
    assert_non_null(strstr(world_must(world, B, "parcel status %s", said_id(1)), "removal unconfirmed"));
    assert_int_equal(world_ask(world, B, "parcel status %s", said_id(4)), 1);
    diode_pass(&diode, false);
    assert_false(world_holds(world, diode.inner, "v3.example"));
    diode.hook = "max-label: TLP:RED, filter: 'tlp = green'";
    publish(&diode, 5, NULL);
    diode_pass(&diode, false);
    assert_int_equal(diode_number(&diode, diode.inner, "objects"), 1);
    assert_int_equal(diode_number(&diode, B, "removals_unconfirmed"), 2);
    diode_policy(&diode, B, "");
    world_must(world, diode.inner, "parcel trust %s", diode_key(&diode, "--new")); /* a closed exit begins a series too */
    assert_int_equal(diode_write(&diode, false), OK);
    world_must(world, diode.inner, "parcel read %s", diode.out);
    assert_false(world_holds(world, diode.inner, ".example"));
    world_close(world);
}

static void assert_why(struct diode *diode, const char *id, const char *rule) {
    const char *said = world_must(diode->world, B, "why %s oneway --json", id);
    const bool allowed = strstr(said, "\"allow\":true") != NULL;
    if (!strstr(said, rule)) fail_msg("not %s: %s", rule, said);
    assert_int_equal(world_ask(diode->world, diode->inner, "get %s", id) == 0, allowed);
}

/* `why` allows exactly what arrives inside. */
static void test_why_agrees(void **unused) {
    struct diode diode;
    char comment[64];
    (void)unused;
    diode_open(&diode, 22, "max-label: TLP:AMBER, filter: 'not value = v4.example'");
    publish(&diode, 1, NULL);
    publish(&diode, 2, "--tlp amber+strict --to b");
    publish(&diode, 3, "--tlp amber --to b --personal " GROUNDS);
    publish(&diode, 4, NULL);
    world_must(diode.world, B, "comment add %s --text 'Between us' --internal --json", said_id(1));
    snprintf(comment, sizeof comment, "%s", police_string(diode.world, "id"));
    assert_why(&diode, said_id(1), "hook.none");
    diode_pass(&diode, false);
    assert_why(&diode, said_id(1), "the hook diode");
    assert_why(&diode, said_id(2), "hook.label");
    assert_why(&diode, said_id(3), "hook.personal");
    assert_why(&diode, said_id(4), "hook.filter");
    assert_why(&diode, comment, "comment.internal");
    world_close(diode.world);
}

/* A repeat renews nothing. The author's renewal does. */
static void test_times_are_the_outer_ones(void **unused) {
    struct diode diode;
    (void)unused;
    diode_open(&diode, 18, AMBER ", repeat: 300 days");
    struct world *world = diode.world;
    diode_policy(&diode, diode.inner, "stale_after: {domain: 5 days}\nlabels:\n  TLP:AMBER: {retention_max: 3 days}\n");
    world_publish(world, A, "renewed.example", "green", "b");
    world_publish(world, A, "stale.example", "green", "b");
    world_publish(world, A, "brief.example", "amber", "b");
    world_run(world, 2 * SECOND);
    world_sleep(world, 2 * DAY);
    diode_pass(&diode, false);
    assert_true(world_finds(world, diode.inner, "brief.example"));
    world_sleep(world, 2 * DAY);
    assert_false(world_finds(world, diode.inner, "brief.example"));
    world_must(world, diode.inner, "node clock --confirm");
    diode_pass(&diode, true);
    assert_false(world_holds(world, diode.inner, "brief.example"));
    assert_int_equal(diode_number(&diode, diode.inner, "lacking"), 0);
    world_publish(world, A, "renewed.example", "green", "b");
    diode_pass(&diode, false);
    world_sleep(world, 3 * DAY);
    assert_says(world, diode.inner, "export rpz", "renewed.example");
    assert_null(strstr(world_said(world), "stale.example"));
    world_close(world);
}

/* An alert is a matter inside too, and its receipt goes nowhere. */
static void test_alerts(void **unused) {
    struct diode diode;
    char id[64];
    (void)unused;
    diode_open(&diode, 19, AMBER ", gets: [alerts]");
    struct world *world = diode.world;
    const char *said = world_must(world, A, "alert send --kind imminent-threat --tlp green --to b --text Beware");
    assert_int_equal(sscanf(strstr(said, "Alert "), "Alert %63s", id), 1);
    diode_pass(&diode, false);
    assert_says(world, diode.inner, "matter list", "a sent an urgent alert");
    assert_non_null(strstr(world_must(world, diode.inner, "alert show %s", id), "Beware"));
    assert_silent(world, diode.inner, "matter list", "alert");
    world_close(world);
}

static void pages_delete(const char *dir) {
    char store[DIR_PATH_MAX], name[FILE_NAME_BYTES];
    struct manifest list;
    assert_int_equal(dir_path(store, dir, DIR_STORE), OK);
    assert_int_equal(manifest_read(&list, store, &(struct watermark){0}), OK);
    for (const struct manifest_table *table = list.tables; table < list.tables + list.count; table++) {
        (void)file_name_of(name, "", table->number, TABLE_SUFFIX);
        if (strcmp(rocks_family_name(table->family), "pages") == 0) assert_int_equal(dir_remove(store, name), OK);
    }
    manifest_free(&list);
}

/* More objects than a parcel takes. What a repair then loses is lacking, and the parcels in the folder bring it back. */
static void test_large_round_and_repair(void **unused) {
    struct diode diode;
    struct buf list = {0};
    const unsigned count = PARCEL_OBJECTS_MAX + 10;
    (void)unused;
    diode_open(&diode, 20, AMBER);
    struct world *world = diode.world;
    for (unsigned i = 0; i < count; i++) buf_put_format(&list, "v%u.example\n", i);
    buf_put_u8(&list, 0);
    world_must(world, B, "publish %s --tlp green --to self", world_file(world, "list.txt", (const char *)list.data));
    diode_pass(&diode, false);
    assert_true(diode.writer.written >= 2);
    diode_assert_equal(&diode);
    world_stop(world, diode.inner);
    world_start(world, diode.inner);
    world_stop(world, diode.inner);
    pages_delete(world_dir(world, diode.inner));
    world_ask(world, diode.inner, "rebuild --quiet --accept-loss");
    world_start(world, diode.inner);
    assert_int_equal(diode_number(&diode, diode.inner, "lacking"), count);
    world_must(world, diode.inner, "parcel read %s", diode.in);
    assert_int_equal(diode_number(&diode, diode.inner, "lacking"), 0);
    diode_assert_equal(&diode);
    buf_free(&list);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_any_carriage),
        world_test(test_same_answers),
        world_test(test_erasure_crosses),
        world_test(test_gaps_are_named),
        world_test(test_new_series_keeps_lists),
        world_test(test_changed_bytes_and_keys),
        world_test(test_four_hundred_days),
        world_test(test_what_leaves),
        world_test(test_why_agrees),
        world_test(test_times_are_the_outer_ones),
        world_test(test_alerts),
        world_test(test_large_round_and_repair),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
