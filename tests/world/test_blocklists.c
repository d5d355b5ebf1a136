/* The list of what may be blocked is kept current: a consumer that asks for changes always holds what a fresh export has. */
#include "crypto/random.h"
#include "node/access/access_files.h"
#include "node/engine/holdings/blocking/blocklists.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/formats/values/observable.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/parts.h"
#include "node/base/dir.h"
#include "node/store/handover.h"
#include "node/store/store_private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))

static struct blocker blocker;

static void follow(struct world *world) {
    struct asker asker;
    struct principal principal;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, A, &principal);
    blocker_follow(&blocker, &asker);
    asker_close(&asker);
}

static enum err rows_keep(void *rows, const struct frame *frame) {
    buf_put(rows, frame->body);
    return OK;
}

static struct told_listed rows_ask(struct world *world, const struct ask_listing *ask, struct buf *rows) {
    struct asker asker;
    struct principal principal;
    struct told_listed told;
    principal_of_login(&principal, 0);
    asker_of_principal(&asker, world, A, &principal);
    asker_exchange(&asker, QUESTION_OF(LISTED, ask_listing, ask, .part = rows_keep, .context = rows, TOLD(told_listed, &told)));
    asker_close(&asker);
    return told;
}

/* The rows have the values of the plain list; and whoever is told that they are unchanged has what a fresh answer has. */
static void rows_agree(struct world *world) {
    static struct told_listed last;
    static uint64_t last_digest;
    struct ask_listing ask = {.format = bytes_of_text("list")};
    struct buf rows = {0}, text = {0};
    struct hashtable values = {0};
    struct listed_row row;
    const struct told_listed told = rows_ask(world, &ask, &rows);
    if (told.stamp == last.stamp) assert_int_equal(hashtable_hash(bytes_of_buf(&rows)), last_digest);
    last = told;
    last_digest = hashtable_hash(bytes_of_buf(&rows));
    for (struct pack_reader in = pack_reader_of(bytes_of_buf(&rows)); in.cursor.left > 0; buf_clear(&text)) {
        assert_true(schema_next(&row, listed_row_schema(), &in));
        observable_text(&text, row.value);
        buf_put_u8(&text, 0);
        assert_true(blocker_has(&blocker, (const char *)text.data));
        assert_int_not_equal(hashtable_note(&values, hashtable_hash(row.value.value)), ERR_MEMORY);
    }
    assert_int_equal(values.count, blocker.count);
    hashtable_free(&values);
    buf_free(&rows);
    buf_free(&text);
}

static void equals_export(struct world *world) {
    char value[64];
    size_t count = 0;
    int size;
    follow(world);
    for (const char *line = world_must(world, A, "export list"); sscanf(line, "%63s%n", value, &size) == 1; line += size, count++)
        if (!blocker_has(&blocker, value)) fail_msg("the list lacks %s", value);
    assert_int_equal(blocker.count, count);
    rows_agree(world);
}

/* Own names that fill a span of cursors, so that it has a summary. */
static void span_fill(struct world *world, const char *name) {
    struct buf text = {0};
    for (unsigned i = 0; i < STORE_SPAN_CURSORS; i++) buf_put_format(&text, "%s-%u.example\n", name, i);
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "list.txt", (const char *)text.data));
    world_run(world, 5 * SECOND);
    buf_free(&text);
}

static bool summary_has(struct world *world, const char *value) {
    struct buf summary = {0};
    bool found = false;
    if (store_summary(world->nodes[A].engine->store, 0, &summary) == OK)
        for (size_t at = 0; at + strlen(value) <= summary.size; at++) found |= memcmp(summary.data + at, value, strlen(value)) == 0;
    buf_free(&summary);
    return found;
}

/* A summary is stored compressed, and one that 0.3.0 stored as it is can still be read. */
static void summaries_of_both_forms(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    struct store *store = world->nodes[A].engine->store;
    const struct bytes key = bytes_of(ROCKS_SUMMARY_PREFIX "\0\0\0\0\0\0\0\0", strlen(ROCKS_SUMMARY_PREFIX) + 8);
    struct buf summary = {0}, sealed = {0}, again = {0};
    rocksdb_pinnableslice_t *slice;
    struct bytes stored;
    span_fill(world, "filler");
    assert_int_equal(store_summary(store, 0, &summary), OK);
    assert_int_equal(rocks_get(&store->rocks, ROCKS_DEFAULT, key, &slice, &stored), OK);
    assert_true(2 * stored.size < summary.size);
    rocksdb_pinnableslice_destroy(slice);

    struct store_batch *batch = store_batch_new(store);
    keyring_seal(store->vault, &sealed, key, bytes_of_buf(&summary));
    store_batch_put(batch, ROCKS_DEFAULT, key, bytes_of_buf(&sealed), bytes_of(NULL, 0));
    store_commit(store, batch, 0);
    world_run(world, SECOND);
    assert_int_equal(store_summary(store, 0, &again), OK);
    assert_true(bytes_equal(bytes_of_buf(&again), bytes_of_buf(&summary)));
    buf_free(&summary);
    buf_free(&sealed);
    buf_free(&again);
    world_close(world);
}

static void erased_and_rebuilt(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    blocker.told.position = 0;
    said_publish(world, B, (struct said){1, .value = "secret.example"});
    said_publish(world, B, (struct said){2, "benign.example", .more = SAID_BENIGN});
    span_fill(world, "filler");
    assert_true(summary_has(world, "secret.example"));
    equals_export(world);
    /* A feed takes its verdicts from the summary too. */
    const char *feed = world_must(world, A, "feed --json --limit 3");
    const char *benign = strstr(feed, "\"verdict\":\"harmless\""), *last = benign ? strchr(benign, '\n') : NULL;
    assert_true(last && strstr(feed, "\"verdict\":\"block\"") < benign && strstr(last, "\"verdict\":\"block\""));
    world_must(world, B, "recall %s --reason wrong", said_id(1));
    world_run(world, 5 * SECOND);
    assert_false(summary_has(world, "secret.example"));
    follow(world);
    assert_true(!blocker.told.reset && blocker.told.count == 1 && blocker.count == STORE_SPAN_CURSORS);

    world_stop(world, A);
    world_must(world, A, "rebuild");
    world_start(world, A);
    world_run(world, 5 * SECOND);
    assert_true(summary_has(world, "filler-7.example") && !summary_has(world, "secret.example"));
    follow(world);
    assert_true(!blocker.told.reset && blocker.told.count == 0);
    world_close(world);
}

static void never_block_write(struct world *world, const char *text) {
    char path[200];
    snprintf(path, sizeof path, "%s/never-block.txt", world_dir(world, A));
    FILE *file = fopen(path, "w");
    assert_true(file && fputs(text, file) >= 0 && fclose(file) == 0);
    world_must(world, A, "never-block reload");
}

/* Only what a principal sees moves its position, and a change of the clock, the lists or the policy arrives as a difference. */
static void only_changes(void **state) {
    struct asker token;
    (void)state;
    struct world *world = world_open(2, 2);
    blocker.told.position = 0;
    world_must(world, A, "token add firewall --max-label green");
    said_publish(world, B, (struct said){1, .value = "first.example"});
    said_publish(world, B, (struct said){2, "later.example", .starts_ms = HOUR});
    asker_of_token(&token, world, A, "firewall");
    blocker_follow(&blocker, &token);
    const uint64_t position = blocker.told.position;
    said_publish(world, B, (struct said){3, "hidden.example", .how = "--tlp amber --to a"});
    said_publish(world, B, (struct said){4, "first.example", SAID_BENIGN, .how = "--tlp amber --to a"});
    blocker_follow(&blocker, &token);
    assert_true(!blocker.told.reset && blocker.told.count == 0 && blocker.told.position == position);

    world_sleep(world, HOUR);
    blocker_follow(&blocker, &token);
    assert_true(!blocker.told.reset && blocker.told.count == 1 && blocker_has(&blocker, "later.example"));
    never_block_write(world, "first.example\n");
    blocker_follow(&blocker, &token);
    assert_true(!blocker.told.reset && blocker.told.count == 1 && !blocker_has(&blocker, "first.example"));
    blocker.told.position++;
    blocker_follow(&blocker, &token);
    assert_true(blocker.told.reset && blocker.count == 1);
    const struct bytes policy = bytes_of_text("version: 1\nexits:\n  export-blocking:\n    label_max: TLP:CLEAR\n");
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", policy, 0600), OK);
    world_must(world, A, "reload");
    blocker_follow(&blocker, &token);
    assert_true(!blocker.told.reset && blocker.told.count == 1 && blocker.count == 0);
    asker_close(&token);
    world_close(world);
}

/* A benign verdict on a network covers its addresses until it is revoked. */
static void benign_network(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    blocker.told.position = 0;
    said_publish(world, B, (struct said){1, .value = "198.51.100.7"});
    follow(world);
    assert_int_equal(blocker.count, 1);
    said_publish(world, A, (struct said){2, "198.51.100.0/25", .more = SAID_BENIGN});
    equals_export(world);
    assert_int_equal(blocker.count, 0);
    said_publish(world, A, (struct said){2, "198.51.100.0/25", .more = SAID_BENIGN SAID_REVOKED});
    equals_export(world);
    assert_int_equal(blocker.count, 1);
    world_close(world);
}

/* What has left a list is still in the pages, from which a blocklist is filled. */
static void left_stays_out(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    for (unsigned first = 0; first < 2; first++) {
        char text[400] = "";
        for (unsigned i = first; i < 12; i++) snprintf(text + strlen(text), sizeof text - strlen(text), "n%u.example\n", i);
        world_must(world, A, "publish %s --tlp clear --to self --edition kept", world_file(world, "list", text));
        world_must(world, A, "publish %s --tlp clear --to b --edition sent", world_file(world, "list", text));
        world_run(world, 5 * SECOND);
    }
    blocker.told.position = 0;
    equals_export(world);
    assert_int_equal(blocker.count, 11);
    world_close(world);
}

static void stale_policy(struct world *world, const char *text) {
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(text), 0600), OK);
    world_must(world, A, "reload");
    world_run(world, 2 * SECOND);
}

/* A report without an end stops blocking when nobody repeats it, and blocks again when somebody does. */
static void stale_reports(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    blocker.told.position = 0;
    world_publish(world, B, "198.51.100.1\n198.51.100.2\nname.example", "green", "a");
    said_publish(world, B, (struct said){1, "198.51.100.3", .expires_ms = 30 * DAY});
    span_fill(world, "filler");
    stale_policy(world, "version: 1\nstale_after: {address: 2 days}\n");
    world_sleep(world, 2 * DAY - HOUR);
    equals_export(world);
    assert_int_equal(blocker.count, STORE_SPAN_CURSORS + 4);
    world_publish(world, B, "198.51.100.2", "green", "a");
    world_sleep(world, DAY + 2 * HOUR);
    equals_export(world);
    assert_false(blocker_has(&blocker, "198.51.100.1"));
    assert_int_equal(blocker.count, STORE_SPAN_CURSORS + 3);
    assert_non_null(strstr(world_must(world, A, "export list --json --out %s", world_file(world, "out", "")), "\"stale\":1"));
    assert_non_null(strstr(world_must(world, A, "search 198.51.100.1 --json"), "\"verdict\":\"detect\""));

    world_publish(world, B, "198.51.100.1", "green", "a");
    world_run(world, 2 * MINUTE);
    equals_export(world);
    assert_true(blocker_has(&blocker, "198.51.100.1"));
    world_sleep(world, 3 * DAY);
    equals_export(world);
    assert_int_equal(blocker.count, STORE_SPAN_CURSORS + 2);
    stale_policy(world, "version: 1\n");
    equals_export(world);
    assert_int_equal(blocker.count, STORE_SPAN_CURSORS + 4);
    world_close(world);
}

/* A list that is published again unchanged reports its values again. */
static void stale_editions(void **state) {
    (void)state;
    struct world *world = world_open(1, 6);
    stale_policy(world, "version: 1\nstale_after: {domain: 1 day}\n");
    for (unsigned day = 0; day < 6; day++) {
        if (day < 3)
            world_must(world, A, "publish %s --tlp clear --to self --edition drop", world_file(world, "list", "one.example\n"));
        world_run(world, 2 * SECOND);
        if (day != 4) assert_string_equal(world_must(world, A, "export list"), day < 4 ? "one.example\n" : "");
        world_sleep(world, DAY);
    }
    world_close(world);
}

/* --- from one run to the next --- */

#define HANDOVER_PATH DIR_STORE "/" HANDOVER_FILE

/* Returns the size of the handover that lies in a node's directory; 0: none. */
static size_t handover_read(struct buf *out, const char *dir) {
    buf_clear(out);
    return dir_read(out, dir, HANDOVER_PATH, SIZE_MAX / 2) == OK ? out->size : 0;
}

static void handover_write(struct world *world, struct bytes file) {
    char store[DIR_PATH_MAX];
    assert_int_equal(dir_path(store, world_dir(world, A), DIR_STORE), OK);
    assert_int_equal(dir_write(store, HANDOVER_FILE, file, 0600), OK);
}

/* Starts the node and checks its list. True: the list was not made anew. */
static bool starts_with_list(struct world *world) {
    struct buf file = {0};
    world_start(world, A);
    assert_int_equal(handover_read(&file, world_dir(world, A)), 0);
    world_run(world, 5 * SECOND);
    equals_export(world);
    return blocklists_of(world->nodes[A].engine)->lists[0]->passes == 0;
}

static struct world *world_with_list(uint64_t seed) {
    struct world *world = world_open(2, seed);
    world->hands_over = true;
    blocker.told.position = 0;
    said_publish(world, B, (struct said){1, .value = "first.example"});
    said_publish(world, B, (struct said){2, .value = "second.example"});
    said_publish(world, B, (struct said){3, "later.example", .starts_ms = HOUR});
    said_publish(world, A, (struct said){4, "second.example", SAID_BENIGN, .expires_ms = 2 * HOUR});
    span_fill(world, "filler");
    span_fill(world, "further");
    world_run(world, MINUTE);
    equals_export(world);
    return world;
}

/* A list outlasts an orderly stop, and follows what the clock and the partners have done meanwhile. */
static void list_is_handed_over(void **state) {
    struct world *world = *state = world_with_list(8);
    world_stop(world, A);
    world_start(world, A);
    const struct engine *engine = world->nodes[A].engine;
    assert_non_null(sources_record(engine, world->nodes[B].engine->agency_id, SOURCES_ALL));
    const struct overrules *overrules = overrules_of(engine);
    assert_true(overrules->idle_count == 2 && !overrules->idle_spans[0] && overrules->idle_spans[1]);
    assert_true(starts_with_list(world) && !blocker.told.reset && blocker.told.count == 0);

    world_stop(world, A);
    world_sleep(world, 3 * HOUR);
    world_must(world, B, "recall %s --reason wrong", said_id(1));
    said_publish(world, B, (struct said){5, .value = "new.example"});
    assert_true(starts_with_list(world) && !blocker.told.reset);
    assert_true(blocker_has(&blocker, "later.example") && blocker_has(&blocker, "second.example"));
    assert_true(blocker_has(&blocker, "new.example") && !blocker_has(&blocker, "first.example"));
    world_close(world);
}

/* Whatever else may have changed a verdict has the list made anew. */
static void other_circumstances(void **state) {
    struct world *world = *state = world_with_list(9);
    struct buf file = {0};
    char backup[DIR_PATH_MAX];
    world_stop(world, A);
    never_block_write(world, "first.example\n");
    assert_false(starts_with_list(world) || blocker_has(&blocker, "first.example"));
    world_crash(world, A);
    assert_false(starts_with_list(world));

    world_stop(world, A);
    assert_int_equal(dir_path(backup, world->dir, "backup"), OK);
    world_must(world, A, "backup %s", backup);
    assert_true(handover_read(&file, backup) == 0 && handover_read(&file, world_dir(world, A)) > 0);
    world_must(world, A, "rebuild");
    assert_int_equal(handover_read(&file, world_dir(world, A)), 0);
    assert_false(starts_with_list(world));

    world_stop(world, A);
    const struct bytes policy = bytes_of_text("version: 1\nexits:\n  export-blocking:\n    label_max: TLP:CLEAR\n");
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", policy, 0600), OK);
    assert_false(starts_with_list(world) || blocker.count > 0);
    buf_free(&file);
    world_close(world);
}

static void handover_is_damaged_or_old(void **state) {
    struct world *world = *state = world_with_list(10);
    struct buf file = {0};
    for (unsigned how = 0; how < 3; how++) {
        world_stop(world, A);
        assert_true(handover_read(&file, world_dir(world, A)) > 1000);
        if (how == 0) file.size--;
        if (how > 0) file.data[how == 1 ? 30 : file.size - 100] ^= 1;
        handover_write(world, bytes_of_buf(&file));
        assert_false(starts_with_list(world));
        assert_true(world_finds(world, A, "filler-7.example"));
    }
    world_stop(world, A);
    assert_true(handover_read(&file, world_dir(world, A)) > 0);
    assert_true(starts_with_list(world));
    world_stop(world, A);
    handover_write(world, bytes_of_buf(&file));
    assert_false(starts_with_list(world));
    buf_free(&file);
    world_close(world);
}

static void deed(struct world *world, struct random *random) {
    static const char *const values[] = {"one.example", "two.example", "three.example", "198.51.100.7", "198.51.100.0/24"};
    static const char *const more[] = {NULL, NULL, NULL, SAID_BENIGN, SAID_REVOKED};
    uint8_t dice[6];
    random_bytes(random, dice, sizeof dice);
    const size_t node = dice[0] % 3;
    const struct said said = {.id = (unsigned)node * 1000 + dice[1] % 12,
                              .value = values[dice[2] % COUNT(values)],
                              .more = more[dice[3] % COUNT(more)],
                              .starts_ms = dice[4] % 8 == 0 ? 9 * SECOND : 0,
                              .expires_ms = dice[4] % 8 == 1 ? 15 * SECOND : 0};
    if (dice[5] % 16 == 0) {
        never_block_write(world, dice[2] % 2 ? "two.example\n" : "\n");
    } else if (dice[5] % 16 < 5) {
        (void)world_ask(world, node, "recall %s --reason wrong", said_id(said.id));
        world_run(world, 2 * SECOND);
    } else {
        said_publish(world, node, said);
    }
}

static void random_stories(void **state) {
    (void)state;
    for (uint8_t seed = 1; seed <= 2; seed++) {
        struct random random;
        struct world *world = world_open(3, seed);
        random_init_seed(&random, (const uint8_t[32]){seed});
        blocker.told.position = 0;
        world->hands_over = true;
        for (unsigned step = 0; step < 60; step++) {
            if (step == 50) span_fill(world, "filler");
            deed(world, &random);
            if (seed == 2 && step % 5 == 4) {
                equals_export(world);
                world_stop(world, A);
                world_run(world, 10 * SECOND);
                (void)starts_with_list(world);
            }
            const uint64_t before = blocker.told.position;
            equals_export(world);
            assert_true(before == 0 || !blocker.told.reset);
        }
        world_close(world);
    }
}

/* A firewall polls the addresses of the last hour. Only they and the clock have its rows made anew. */
static void unchanged_rows(void **state) {
    struct world *world = world_open(2, 31);
    struct ask_listing ask = {bytes_of_text("nftables"), .filter = bytes_of_text("age < 1h")};
    struct buf rows = {0};
    (void)state;
    world_publish(world, B, "45.61.7.1", "green", "a");
    world_run(world, 5 * SECOND);
    const struct told_listed first = rows_ask(world, &ask, &rows);
    const size_t one = rows.size;
    assert_true(one > 0);
    assert_in_range(first.until_ms - engine_wall_ms(world->nodes[A].engine), 59 * MINUTE, HOUR);
    world_publish(world, B, "beside.example", "green", "a");
    world_run(world, 5 * SECOND);
    ask.stamp = first.stamp;
    assert_int_equal(rows_ask(world, &ask, &rows).stamp, first.stamp);
    assert_int_equal(rows.size, one);
    world_publish(world, A, "45.61.7.1", "amber", "b"); /* the same value, and a stricter label for the file's head */
    world_run(world, 5 * SECOND);
    assert_int_not_equal(rows_ask(world, &ask, &rows).stamp, first.stamp);
    assert_true(rows.size > 2 * one);
    ask = (struct ask_listing){bytes_of_text("list"), .scored = true};
    assert_in_range(rows_ask(world, &ask, &rows).until_ms - engine_wall_ms(world->nodes[A].engine), 59 * MINUTE, HOUR);
    buf_free(&rows);
    world_close(world);
}

int main(int count, char **words) {
    const struct CMUnitTest tests[] = {
        world_test(erased_and_rebuilt),  world_test(only_changes),        world_test(unchanged_rows),
        world_test(benign_network),      world_test(random_stories),      world_test(left_stays_out),
        world_test(stale_reports),       world_test(stale_editions),      world_test(summaries_of_both_forms),
        world_test(list_is_handed_over), world_test(other_circumstances), world_test(handover_is_damaged_or_old)};
    if (count > 1) cmocka_set_test_filter(words[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
