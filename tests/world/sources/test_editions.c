/* Lists: objects that an agency keeps for itself, and editions, from which values leave. */
#include "tests/world/helpers/blockers.h"
#include "node/base/dir.h"
#include "node/engine/base/memory/list_facts.h"
#include "tests/world/parts.h"

#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

#define STIX_ID "indicator--7d1f0b52-3c64-4a87-9e15-5b2c8d0a6f31"

static const char *edition(struct world *world, size_t node, const char *name, const char *how, const char *text) {
    const char *said = world_must(world, node, "publish %s --edition %s %s", world_file(world, "edition", text), name, how);
    world_run(world, 5 * SECOND);
    return said;
}

static bool blocks(struct world *world, size_t node, const char *value) {
    (void)world_ask(world, node, "export list");
    return strstr(world_said(world), value) != NULL;
}

static bool has_matter(struct world *world, size_t node, const char *words) {
    (void)world_ask(world, node, "matter list");
    return strstr(world_said(world), words) != NULL;
}

static size_t sibling_add(struct world *world, size_t of) {
    const size_t node = world_join(world, "--from %s", world_dir(world, of));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

enum counted { ALL_BLOCKS, LIST_BLOCKS, FIRST_LIST_BLOCK };

/* The bytes of the payloads that `holder` has of each of a's nodes. */
static uint64_t payloads(struct world *world, size_t holder, enum counted counted) {
    uint64_t bytes = 0;
    for (size_t node = 0; node < world->node_count; node++) {
        const struct engine *author = world->nodes[node].engine;
        if (memcmp(author->agency_id, world->nodes[A].engine->agency_id, AGENCY_ID_BYTES) != 0) continue;
        for (uint64_t seq = 1; seq <= publisher_of(author)->durable; seq++) {
            if (counted != ALL_BLOCKS && !list_set(list_of_block(author, author->node_id, seq))) continue;
            bytes += store_payload_bytes(world->nodes[holder].engine->store, author->node_id, seq);
            if (counted == FIRST_LIST_BLOCK) break;
        }
    }
    return bytes;
}

static const char *indicator(const char *value, const char *modified, const char *more) {
    static char text[512];
    snprintf(text, sizeof text,
             "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" STIX_ID "\",\"created\":\"2024-03-01T00:00:00.000Z\","
             "\"modified\":\"%sT00:00:00.000Z\",\"pattern\":\"[domain-name:value = '%s']\",\"pattern_type\":\"stix\","
             "\"valid_from\":\"2024-03-01T00:00:00.000Z\"%s}",
             modified, value, more);
    return text;
}

/* --- for oneself --- */

static void test_kept_without_a_partner(void **state) {
    (void)state;
    struct world *world = world_open(1, 1);
    world_must(world, A, "publish %s --tlp clear --to self", world_file(world, "drop.txt", "kept.example\n"));
    assert_true(blocks(world, A, "kept.example"));
    assert_non_null(strstr(world_must(world, A, "search kept.example --json"), "list:drop.txt"));
    world_stop(world, A);
    world_start(world, A);
    assert_non_null(strstr(world_must(world, A, "show kept.example"), "list:drop.txt"));
    world_must(world, A, "recall kept.example --reason 'a mistake'");
    assert_false(blocks(world, A, "kept.example"));
    world_refused(world, A, "stands alone", "publish %s --tlp clear --to self,a", world_file(world, "drop.txt", "kept.example\n"));
    world_close(world);
}

static void test_kept_reaches_no_partner(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    char id[64];
    const size_t second = sibling_add(world, A);
    edition(world, A, "drop", "--tlp clear --to self", "kept.example\nother.example\n");
    strcpy(id, world_id(world, A, "kept.example"));
    assert_true(blocks(world, second, "kept.example"));
    assert_non_null(strstr(world_must(world, second, "search kept.example --json"), "list:drop"));
    assert_true(payloads(world, second, LIST_BLOCKS) > 0 && payloads(world, B, LIST_BLOCKS) == 0);
    world_must(world, A, "publish --again-to b");
    assert_non_null(strstr(world_must(world, A, "sighting %s --seen", id), "to: nobody"));
    world_run(world, 10 * MINUTE);
    assert_false(world_holds(world, B, "kept.example") || world_holds(world, B, id));
    const size_t third = sibling_add(world, A);
    edition(world, A, "drop", "--tlp clear --to self", "kept.example\nother.example\n");
    world_run(world, MINUTE);
    assert_true(blocks(world, third, "kept.example"));
    assert_false(world_holds(world, B, "kept.example"));
    /* until somebody publishes it */
    world_publish(world, A, "kept.example", "clear", "b");
    world_run(world, 5 * SECOND);
    assert_true(blocks(world, B, "kept.example"));
    /* To recall what is kept takes nothing from a partner. */
    world_must(world, second, "recall %s --reason 'a mistake'", id);
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "search kept.example --json"), "list:drop"));
    assert_true(blocks(world, B, "kept.example"));
    assert_non_null(strstr(edition(world, A, "other", "--tlp clear --to self", "kept.example\n"), "stays recalled"));
    world_close(world);
}

static void assert_worth(struct world *world, const char *source, const char *counts) {
    const char *said = world_must(world, A, "source %s", source);
    if (!strstr(said, counts)) fail_msg("%s", said);
}

static void test_what_a_source_is_worth(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    edition(world, A, "early", "--tlp clear --to self", "old.example\nalone.example\n");
    world_publish(world, B, "old.example", "clear", "a");
    world_run(world, MINUTE);
    edition(world, A, "early", "--tlp clear --to self", "old.example\nalone.example\nrace.example\n");
    world_must(world, A, "sighting race.example --seen");
    world_publish(world, B, "race.example", "clear", "a");
    world_publish(world, B, "wrong.example", "clear", "a");
    world_run(world, MINUTE);
    world_must(world, A, "sighting wrong.example --false-positive");
    world_must(world, A, "share %s --to b", world_id(world, A, "alone.example"));
    world_run(world, 10 * MINUTE);
    assert_true(blocks(world, B, "alone.example"));
    assert_worth(world, "list:early",
                 "reported    3 values\n  only it had 1 values\n  had first   1 values\n  seen here   1 values\n  false here  0");
    assert_worth(world, "b",
                 "reported    3 values\n  only it had 1 values\n  had first   0 values\n  seen here   1 values\n  false here  1");
    assert_worth(world, "list:early", "confirmed   2 values");
    world_close(world);
}

/* A feed has the agency's own object in a later version, under another label, and revoked. */
static void test_kept_leaves_published_alone(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "own", indicator("ours.example", "2026-03-01", "")));
    edition(world, A, "feed", "--tlp amber --to self", indicator("theirs.example", "2026-04-01", ""));
    assert_true(blocks(world, A, "ours.example") && world_finds(world, A, "theirs.example"));
    edition(world, A, "feed", "--tlp amber --to self", indicator("ours.example", "2026-05-01", ",\"revoked\":true"));
    edition(world, A, "feed", "--tlp amber --to self", "else.example\n");
    world_run(world, 10 * MINUTE);
    assert_true(blocks(world, A, "ours.example") && blocks(world, B, "ours.example"));
    assert_false(world_finds(world, A, "theirs.example"));
    world_close(world);
}

static void policy_set(struct world *world, const char *policy) {
    world_stop(world, A);
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(policy), 0600), OK);
    world_start(world, A);
    world_run(world, MINUTE);
}

static void test_kept_waits_in_the_quarantine(void **state) {
    (void)state;
    struct world *world = world_open(1, 19);
    char folder[2 * WORLD_DIR_BYTES], policy[3 * WORLD_DIR_BYTES];
    const char *list = "{\"name\":\"doubtful\",\"version\":1,\"type\":\"hostname\",\"list\":[\"popular.example\"],"
                       "\"matching_attributes\":[\"domain\"]}";
    snprintf(folder, sizeof folder, "%s-lists", world_dir(world, A));
    snprintf(policy, sizeof policy, "version: 1\nnever_block:\n  warninglists: %s\n  flag: all\n", folder);
    assert_int_equal(mkdir(folder, 0700), 0);
    snprintf(folder, sizeof folder, "%s-lists/doubtful", world_dir(world, A));
    assert_int_equal(mkdir(folder, 0700), 0);
    assert_int_equal(dir_write(folder, "list.json", bytes_of_text(list), 0600), OK);
    policy_set(world, policy);
    world_must(world, A, "never-block reload");
    edition(world, A, "drop", "--tlp clear --to self", "popular.example\nrare.example\n");
    assert_true(blocks(world, A, "rare.example") && !blocks(world, A, "popular.example"));
    assert_true(has_matter(world, A, "list:drop"));
    edition(world, A, "drop", "--tlp clear --to self", "rare.example\n");
    assert_false(has_matter(world, A, "list:drop"));
    world_close(world);
}

static void test_kept_is_no_vote(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    policy_set(world, "version: 1\nmin_sources: 2\n");
    edition(world, A, "drop", "--tlp clear --to self", "lonely.example\nseconded.example\n");
    world_publish(world, B, "seconded.example", "clear", "a");
    world_run(world, MINUTE);
    assert_false(blocks(world, A, "lonely.example"));
    assert_true(blocks(world, A, "seconded.example"));
    world_close(world);
}

/* --- editions --- */

static void test_values_leave_and_return(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    const size_t second = sibling_add(world, A), nodes[] = {A, B, second};
    const char *how = "--tlp green --to b";
    edition(world, A, "daily", how, "stays.example\nleaves.example\nthird.example\n");
    for (size_t i = 0; i < 3; i++) assert_true(blocks(world, nodes[i], "leaves.example"));
    assert_non_null(strstr(edition(world, A, "daily", "--tlp green --to b --dry-run", "stays.example\n"), "2 would leave"));
    assert_true(blocks(world, A, "leaves.example"));
    assert_non_null(
        strstr(edition(world, A, "daily", how, "stays.example\nthird.example\nnew.example\n"), "1 left the list daily"));
    for (size_t i = 0; i < 3; i++) {
        assert_false(blocks(world, nodes[i], "leaves.example") || world_finds(world, nodes[i], "leaves.example"));
        assert_true(blocks(world, nodes[i], "stays.example") && blocks(world, nodes[i], "new.example"));
    }
    world_must(world, B, "verify --with a");
    /* The next edition may come from another node of the agency. */
    edition(world, second, "daily", how, "stays.example\nleaves.example\nnew.example\n");
    world_stop(world, B);
    world_start(world, B);
    for (size_t i = 0; i < 3; i++)
        assert_true(blocks(world, nodes[i], "leaves.example") && !blocks(world, nodes[i], "third.example"));
    world_close(world);
}

static void test_a_value_ends_for_its_list_only(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    edition(world, A, "one", "--tlp green --to b,c", "both.example\nplain.example\nrest.example\n");
    world_publish(world, A, "plain.example", "green", "b");
    edition(world, A, "two", "--tlp amber --to b", "both.example\n");
    for (size_t node = B; node <= C; node++) {
        world_must(world, node, "subscription add tool --filter '' --tlp-max amber --exit live --from start");
        world_must(world, node, "feed --subscription tool --json");
    }
    edition(world, A, "one", "--tlp green --to b,c", "rest.example\n");
    assert_false(world_finds(world, C, "both.example") || world_finds(world, C, "plain.example"));
    /* A tool that unblocks values hears whether another list has them. */
    assert_non_null(strstr(world_must(world, B, "feed --subscription tool --json"), "\"asserted_by_others\":true"));
    assert_non_null(strstr(world_must(world, C, "feed --subscription tool --json"), "\"asserted_by_others\":false"));
    assert_true(world_finds(world, B, "plain.example"));
    const char *found = world_must(world, B, "search both.example --json");
    assert_true(strstr(found, "TLP:AMBER") && !strstr(found, "TLP:GREEN"));
    world_close(world);
}

/* A STIX object has one id in all lists. */
static void test_an_object_ends_for_its_list_only(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    edition(world, A, "one", "--tlp green --to b", indicator("both.example", "2024-03-01", ""));
    edition(world, A, "two", "--tlp amber --to b,c", indicator("both.example", "2024-04-01", ""));
    assert_non_null(strstr(edition(world, A, "two", "--tlp amber --to b,c", "rest.example\n"), "1 of them stay"));
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "both.example"));
    assert_non_null(strstr(world_must(world, B, "search both.example --json"), "TLP:GREEN"));
    assert_true(blocks(world, A, "both.example") && blocks(world, B, "both.example"));
    edition(world, A, "one", "--tlp green --to b", "else.example\n");
    assert_false(world_finds(world, B, "both.example"));
    edition(world, A, "one", "--tlp green --to b", indicator("both.example", "2024-03-01", ""));
    assert_true(blocks(world, B, "both.example"));
    world_close(world);
}

static void test_a_recall_covers_all_lists(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    const char *text = "wrong.example\nright.example\n";
    char id[64];
    edition(world, A, "one", "--tlp green --to b", text);
    edition(world, A, "two", "--tlp green --to c", text);
    edition(world, A, "own", "--tlp green --to self", text);
    world_publish(world, A, "wrong.example", "green", "c");
    strcpy(id, world_id(world, B, "wrong.example"));
    world_must(world, A, "recall %s --reason 'a mistake'", id);
    edition(world, A, "two", "--tlp green --to c", text);
    edition(world, A, "later", "--tlp green --to c", text);
    edition(world, A, "own-later", "--tlp green --to self", text);
    world_publish(world, A, "wrong.example", "green", "b");
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++)
        assert_true(!world_holds(world, node, "wrong.example") && blocks(world, node, "right.example"));
    world_must(world, A, "publish %s --edition one --tlp green --to b --again %s", world_file(world, "edition", text), id);
    world_run(world, 5 * SECOND);
    assert_true(blocks(world, B, "wrong.example"));
    /* A value that several lists have is no ambiguous name. */
    world_must(world, A, "recall right.example --reason 'another one'");
    world_run(world, MINUTE);
    for (size_t node = A; node <= C; node++) assert_false(world_finds(world, node, "right.example"));
    world_close(world);
}

/* The payload of a value that has left is still at the reader, so recall and erasure must find it. */
static void test_what_has_left_can_be_erased(void **state) {
    (void)state;
    static const char *const acts[] = {"recall gone.example --erasure --reason 'the law'",
                                       "ledger erase gone.example --reason 'the law'"};
    for (size_t i = 0; i < 2; i++) {
        struct world *world = world_open(2, 10);
        edition(world, A, "daily", "--tlp green --to b", "gone.example\none.example\ntwo.example\n");
        const uint64_t bytes = payloads(world, B, FIRST_LIST_BLOCK);
        edition(world, A, "daily", "--tlp green --to b", "one.example\ntwo.example\n");
        assert_int_equal(payloads(world, B, FIRST_LIST_BLOCK), bytes);
        world_must(world, A, "%s", acts[i]);
        world_run(world, MINUTE);
        assert_false(world_holds(world, A, "gone.example"));
        assert_true(payloads(world, B, FIRST_LIST_BLOCK) < bytes);
        edition(world, A, "other", "--tlp green --to b", "gone.example\none.example\n");
        assert_true(!world_finds(world, B, "gone.example") && blocks(world, B, "two.example"));
        world_close(world);
    }
}

static void test_rows_that_are_taken_back(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const char *first = "value,status\nbad.example,active\nshop.example,active\n";
    const char *later = "value,status\nbad.example,active\nshop.example,false positive\nnever.example,revoked\n";
    world_must(world, A, "publish %s --tlp green --to b", world_file(world, "plain.csv", first));
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", world_file(world, "plain.csv", later)), 3);
    world_run(world, MINUTE);
    assert_true(blocks(world, B, "bad.example") && !blocks(world, B, "shop.example"));
    const char *resting = world_file(world, "plain.csv", "value,status\nbad.example,inactive\nnew.example,active\n");
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", resting), 3);
    assert_non_null(strstr(world_said(world), "1 of the refused is still published"));
    world_close(world);
    world = world_open(2, 11);
    edition(world, A, "table", "--tlp green --to b", first);
    edition(world, A, "table", "--tlp green --to b", later);
    assert_true(blocks(world, B, "bad.example") && !blocks(world, B, "shop.example"));
    edition(world, A, "table", "--tlp green --to b", "value,status\nbad.example,revoked\n");
    assert_false(blocks(world, B, "bad.example"));
    world_close(world);
}

/* A list or MISP event of `count` values, of which `changed` in each hundred are others. */
static char *values_of(unsigned count, unsigned changed, bool misp, unsigned stamp) {
    struct buf out = {0};
    if (misp)
        buf_put_format(&out,
                       "{\"Event\":{\"uuid\":\"0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a60\",\"info\":\"a list\",\"date\":\"2024-03-01\","
                       "\"timestamp\":\"%u\",\"distribution\":\"3\",\"Attribute\":[",
                       1710000000 + stamp);
    for (unsigned i = 0; i < count; i++) {
        const unsigned number = i % 100 < changed ? count + i : i, mixed = number * 2654435761u;
        if (!misp) buf_put_format(&out, "v%08x-%u.example\n", mixed, number);
        if (misp)
            buf_put_format(&out,
                           "%s{\"uuid\":\"%08x-1111-4222-8333-%012u\",\"type\":\"domain\",\"category\":\"Network activity\","
                           "\"to_ids\":true,\"timestamp\":\"1710000000\",\"value\":\"v%08x-%u.example\"}",
                           i ? "," : "", mixed * 40503u, number, mixed, number);
    }
    buf_put_text(&out, misp ? "]}}" : "");
    buf_put_u8(&out, 0);
    assert_false(out.failed);
    return (char *)out.data;
}

static void values_publish(struct world *world, const char *how, char *text) {
    edition(world, A, "big", how, text);
    free(text);
    world_run(world, 20 * SECOND);
}

static void test_a_small_change_costs_little(void **state) {
    (void)state;
    for (int misp = 0; misp <= 1; misp++) {
        struct world *world = world_open(2, 12);
        const enum counted counted = world->sibling ? LIST_BLOCKS : ALL_BLOCKS; /* siblings also write to each other */
        const uint64_t start = payloads(world, B, counted);
        values_publish(world, "--tlp green --to b", values_of(2000, 0, misp, 0));
        const uint64_t first = payloads(world, B, counted), whole = first - start;
        values_publish(world, "--tlp green --to b", values_of(2000, 0, misp, 1));
        assert_int_equal(payloads(world, B, counted), first);
        values_publish(world, "--tlp green --to b", values_of(2000, 1, misp, 2));
        assert_true(5 * (payloads(world, B, counted) - first) < whole);
        assert_true(!blocks(world, B, "-1900.example") && strstr(world_said(world), "-3900.example"));
        world_close(world);
    }
}

static void test_basic_readers_get_a_recall(void **state) {
    (void)state;
    struct world *world = world_open(3, 13);
    world_announce(world, B, WORLD_BASIC);
    edition(world, A, "daily", "--tlp green --to b,c", "stays.example\nleaves.example\nthird.example\n");
    world_stop(world, C);
    edition(world, A, "daily", "--tlp green --to b,c", "stays.example\nthird.example\n");
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "leaves.example") || world_holds(world, B, "leaves.example"));
    assert_true(blocks(world, B, "stays.example"));
    world_sleep(world, 2 * DAY);
    assert_false(has_matter(world, A, "recall"));
    world_close(world);
}

static bool row_count(void *context, const char *key, struct bytes value) {
    (void)key;
    (void)value;
    ++*(size_t *)context;
    return true;
}

static size_t own_ends(struct world *world, size_t node) {
    size_t count = 0;
    assert_int_equal(store_meta_each(world->nodes[node].engine->store, ROW_END->prefix, row_count, &count), OK);
    return count;
}

/* A reader that is away for longer than the word lasts must still lose the value. */
static void test_recalled_in_the_end(void **state) {
    (void)state;
    struct world *world = world_open(2, 14);
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nleaves.example\nthird.example\n");
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nthird.example\n");
    world_run(world, HOUR);
    assert_true(world_holds(world, A, "leaves.example"));
    for (int i = 0; i < 9; i++) world_sleep(world, 5 * DAY);
    world_run(world, 15 * MINUTE);
    assert_false(world_holds(world, A, "leaves.example"));
    assert_true(blocks(world, B, "stays.example") && !blocks(world, B, "leaves.example"));
    assert_int_equal(own_ends(world, B), 1);
    for (int i = 0; i < 8; i++) world_sleep(world, 5 * DAY);
    world_run(world, 15 * MINUTE);
    assert_int_equal(own_ends(world, B), 0); /* that it left is forgotten */
    assert_false(blocks(world, B, "leaves.example"));
    world_close(world);
}

static void test_bad_editions_change_nothing(void **state) {
    (void)state;
    static const struct {
        const char *text, *how, *why;
    } editions[] = {
        {"", "--tlp green", "nothing that can be published"},
        {"new.example\n", "--tlp green", "the last had 30"},
        {"<html><body>\n<p>Too many requests</p>\n<p>Try again</p>\nnew.example\n</body></html>\n", "--tlp green", "not taken"},
        {"{\"type\":\"bundle\",\"objects\":[{\"type\":\"indi", "--tlp green --recall-missing", "cannot be read to its end"},
    };
    struct world *world = world_open(2, 15);
    char *whole = values_of(30, 0, false, 0);
    edition(world, A, "daily", "--tlp green --to b", whole);
    for (size_t i = 0; i < countof(editions); i++) {
        world_refused(world, A, editions[i].why, "publish %s --edition daily --to b %s", world_file(world, "bad", editions[i].text),
                      editions[i].how);
        world_run(world, 5 * SECOND);
        assert_true(blocks(world, B, "-29.example") && !blocks(world, B, "new.example"));
        assert_true(has_matter(world, A, "the list daily stays as it was"));
    }
    /* The policy refuses all of it. */
    world_refused(world, A, "not taken", "publish %s --edition daily --tlp red --to-all", world_file(world, "bad", whole));
    world_stop(world, A);
    world_start(world, A);
    assert_true(blocks(world, A, "-29.example") && has_matter(world, A, "the list daily stays"));
    world_run(world, MINUTE);
    edition(world, A, "daily", "--tlp green --to b --recall-missing", "new.example\n");
    assert_true(!blocks(world, B, "-29.example") && blocks(world, B, "new.example") && !has_matter(world, A, "the list daily"));
    free(whole);
    world_close(world);
}

static void event_write(const char *folder, unsigned number, const char *value) {
    char name[64], text[600];
    snprintf(name, sizeof name, "0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a6%u.json", number);
    snprintf(text, sizeof text,
             "{\"Event\":{\"uuid\":\"%.36s\",\"info\":\"an event\",\"date\":\"2024-03-01\",\"timestamp\":\"1710000000\","
             "\"Attribute\":[{\"uuid\":\"4e1a9c70-1111-4222-8333-00000000000%u\",\"type\":\"domain\",\"to_ids\":true,"
             "\"category\":\"Network activity\",\"timestamp\":\"1710000000\",\"value\":\"%s\"}]}}",
             name, number, value);
    assert_int_equal(dir_write(folder, name, bytes_of_text(text), 0600), OK);
}

static int feed_publish(struct world *world, const char *folder, unsigned one, unsigned other) {
    char text[400];
    snprintf(text, sizeof text,
             "{\"0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a6%u\":{\"timestamp\":1710000000},"
             "\"0b6f7c1e-52d4-4c3a-8f69-1d2e3c4b5a6%u\":{\"timestamp\":1710000000}}",
             one, other);
    assert_int_equal(dir_write(folder, "manifest.json", bytes_of_text(text), 0600), OK);
    return world_ask(world, A, "publish %s --misp-feed --tlp green --to self --edition events", folder);
}

static void test_a_misp_feed_as_an_edition(void **state) {
    (void)state;
    struct world *world = world_open(1, 20);
    char folder[2 * WORLD_DIR_BYTES];
    snprintf(folder, sizeof folder, "%s-feed", world_dir(world, A));
    assert_int_equal(mkdir(folder, 0700), 0);
    event_write(folder, 1, "stays.example");
    event_write(folder, 2, "leaves.example");
    assert_int_equal(feed_publish(world, folder, 1, 2), 0);
    assert_int_equal(feed_publish(world, folder, 1, 3), 3); /* the third event was not fetched */
    assert_true(blocks(world, A, "leaves.example"));
    event_write(folder, 3, "new.example");
    assert_int_equal(feed_publish(world, folder, 1, 3), 0);
    assert_true(blocks(world, A, "stays.example") && blocks(world, A, "new.example") && !blocks(world, A, "leaves.example"));
    world_close(world);
}

/* After a start without a partner the log is not written, and editions wait in the outbox. */
static void test_editions_that_wait(void **state) {
    (void)state;
    struct world *world = world_open(2, 16);
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nfirst.example\n");
    world_cut(world, A, B);
    world_crash(world, A);
    world_start(world, A);
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nsecond.example\n");
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nthird.example\n");
    world_heal(world, A, B);
    world_run(world, 10 * MINUTE);
    assert_true(blocks(world, B, "third.example") && !blocks(world, B, "first.example") && !blocks(world, B, "second.example"));
    edition(world, A, "daily", "--tlp green --to b", "stays.example\n");
    assert_false(blocks(world, B, "third.example"));
    world_close(world);
}

static void test_a_further_reader_gets_the_last_edition(void **state) {
    (void)state;
    struct world *world = world_open(3, 17);
    edition(world, A, "daily", "--tlp green --to b", "stays.example\nfirst.example\nsecond.example\n");
    edition(world, A, "daily", "--tlp green --to b,c", "stays.example\nsecond.example\nthird.example\n");
    world_run(world, MINUTE);
    assert_true(blocks(world, C, "second.example") && !world_holds(world, C, "first.example"));
    edition(world, A, "daily", "--tlp green --to b,c", "stays.example\nthird.example\n");
    assert_false(blocks(world, B, "second.example") || blocks(world, C, "second.example"));
    world_close(world);
}

static void test_valid_for(void **state) {
    (void)state;
    const char *how = "--tlp green --to b --valid-for 4d";
    struct world *world = world_open(2, 18);
    const char *texts[] = {"timed.example\n", indicator("stix.example", "2024-03-01", "")}, *names[] = {"plain", "stix"};
    for (size_t i = 0; i < 2; i++) edition(world, A, names[i], how, texts[i]);
    world_sleep(world, DAY);
    for (size_t i = 0; i < 2; i++) assert_non_null(strstr(edition(world, A, names[i], how, texts[i]), "0 accepted, 1 known"));
    world_sleep(world, 2 * DAY);
    for (size_t i = 0; i < 2; i++) assert_non_null(strstr(edition(world, A, names[i], how, texts[i]), "1 accepted"));
    world_sleep(world, 3 * DAY);
    assert_true(blocks(world, B, "timed.example") && blocks(world, B, "stix.example"));
    world_sleep(world, 2 * DAY);
    assert_false(blocks(world, B, "timed.example") || blocks(world, B, "stix.example") || blocks(world, A, "stix.example"));
    assert_int_equal(world_ask(world, A, "publish - --tlp green --to b --valid-for soon"), 2);
    world_close(world);
}

int main(int argc, char **argv) {
    const struct CMUnitTest tests[] = {
        world_test(test_kept_without_a_partner),
        world_test(test_kept_reaches_no_partner),
        world_test(test_what_a_source_is_worth),
        world_test(test_kept_leaves_published_alone),
        world_test(test_kept_waits_in_the_quarantine),
        world_test(test_kept_is_no_vote),
        world_test(test_values_leave_and_return),
        world_test(test_a_value_ends_for_its_list_only),
        world_test(test_an_object_ends_for_its_list_only),
        world_test(test_a_recall_covers_all_lists),
        world_test(test_what_has_left_can_be_erased),
        world_test(test_rows_that_are_taken_back),
        world_test(test_a_small_change_costs_little),
        world_test(test_basic_readers_get_a_recall),
        world_test(test_recalled_in_the_end),
        world_test(test_bad_editions_change_nothing),
        world_test(test_a_misp_feed_as_an_edition),
        world_test(test_editions_that_wait),
        world_test(test_a_further_reader_gets_the_last_edition),
        world_test(test_valid_for),
        world_test_in_turns(test_kept_waits_in_the_quarantine),
        world_test_in_turns(test_what_has_left_can_be_erased),
        world_test_in_turns(test_a_further_reader_gets_the_last_edition),
    };
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
