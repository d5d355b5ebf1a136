/* A publication is listed, shown and recalled as a whole, at every node of its agency. */
#include "node/client/link.h"
#include "node/control/requests_publish.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/restoring.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define assert_has(text, part)   assert_non_null(strstr(text, part))
#define assert_lacks(text, part) assert_null(strstr(text, part))

struct id {
    char text[ITEM_ID_BYTES_MAX + 1];
};

static struct id member_of(const char *json, const char *key) {
    struct id id;
    char wanted[40];
    snprintf(wanted, sizeof wanted, "\"%s\":\"", key);
    assert_has(json, wanted);
    const char *at = strstr(json, wanted) + strlen(wanted);
    snprintf(id.text, sizeof id.text, "%.*s", (int)strcspn(at, "\""), at);
    return id;
}

static size_t count_of(const char *text, const char *part) {
    size_t count = 0;
    for (; (text = strstr(text, part)); text++) count++;
    return count;
}

static struct id publish(struct world *world, size_t node, const char *text, const char *how) {
    const struct id id =
        member_of(world_must(world, node, "publish %s %s --json", world_file(world, "input", text), how), "publication");
    world_run(world, 3 * SECOND);
    return id;
}

static void recall(struct world *world, size_t node, struct id id, const char *counts) {
    assert_has(world_must(world, node, "publication recall %s --reason 'the wrong agency'", id.text), counts);
    world_run(world, MINUTE);
}

static size_t sibling_add(struct world *world) {
    const size_t node = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static void test_a_title_makes_a_report(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    const char *how = "--tlp green --to b --title 'Parcel wave' --summary 'Seen since May' --source https://cert.example/parcel";
    const struct id id = publish(world, A, "one.example\ntwo.example\n", how);
    assert_string_equal(publish(world, A, "one.example\ntwo.example\n", how).text, id.text);
    assert_has(world_said(world), "\"accepted\":0,\"known\":3");
    const char *list = world_must(world, B, "publication list --received --json");
    assert_int_equal(count_of(list, "\"title\":"), 1);
    assert_has(list, "\"title\":\"Parcel wave\"");
    assert_has(list, "\"parts\":3");
    const struct id report = member_of(list, "cover");
    const char *text = world_must(world, B, "get %s", report.text);
    assert_has(text, "Seen since May");
    assert_has(text, "https://cert.example/parcel");
    assert_int_equal(count_of(text, "indicator--"), 2);
    world_run(world, MINUTE); /* until the nodes have compared their logs */
    assert_has(world_must(world, A, "publication show %s --json", id.text),
               "\"b\",\"arrival\":\"received\",\"linked\":true,\"received\":true,\"seen\":false,\"state\":\"sent\"}");
    assert_has(world_must(world, A, "recall %s --reason 'a wrong title'", report.text),
               "2 other objects of its publication remain");
    assert_has(world_said(world), id.text);
    world_run(world, SECOND);
    recall(world, A, id, "2 parts withdrawn");
    assert_false(world_finds(world, B, "one.example") || world_finds(world, B, "two.example"));
    world_run(world, 10 * MINUTE);
    assert_has(world_must(world, A, "publication show %s --json", id.text), "\"state\":\"erased\"");
    assert_has(world_must(world, A, "publication list"), "(recalled; it had 3) reason: the wrong agency");
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --summary alone", world_file(world, "input", "x.example")),
                     2);
    world_close(world);
}

/* A value can be guessed from its id. */
static void test_a_report_names_nothing_that_was_refused(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    publish(world, A, "secret.example\n", "--tlp red --to c");
    const char *path = world_file(world, "input", "open.example\nsecret.example\n");
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b --title Mixed", path), 3);
    world_run(world, 3 * SECOND);
    assert_int_equal(count_of(world_must(world, B, "feed --json"), "--"), 0);
    world_close(world);
}

/* The second list was sealed to c alone, so only the register tells the sibling of it. */
static void test_a_shared_part_stays_with_the_other_readers(void **state) {
    (void)state;
    for (int at_sibling = 0; at_sibling < 2; at_sibling++) {
        struct world *world = world_open(3, 3);
        const size_t node = at_sibling ? sibling_add(world) : A;
        const struct id first = publish(world, A, "both.example\nfirst.example\n", "--tlp green --to b");
        const struct id second = publish(world, A, "both.example\nsecond.example\n", "--tlp green --to c");
        world_run(world, 10 * SECOND);
        assert_has(world_must(world, node, "publication recall %s --reason x --dry-run --json", first.text), "\"ended\":1");
        assert_true(world_finds(world, B, "first.example"));
        recall(world, node, first, "1 part withdrawn; 1 more stays");
        assert_false(world_finds(world, B, "both.example") || world_finds(world, B, "first.example"));
        assert_true(world_finds(world, C, "both.example") && world_finds(world, A, "both.example"));
        world_must(world, A, "publish %s --tlp green --to b", world_file(world, "input", "both.example\nfirst.example\n"));
        assert_has(world_said(world), "2 were recalled before");
        recall(world, A, second, "2 parts withdrawn");
        assert_false(world_finds(world, C, "both.example") || world_finds(world, node, "both.example"));
        world_close(world);
    }
}

/* Each node seals the part again for the other's reader. */
static void test_two_nodes_recall_two_of_three_publications(void **state) {
    (void)state;
    static const char part[] =
        "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--5b1c9e02-7a44-4d6f-8c31-0f92d7a6b3e8\","
        "\"created\":\"2025-03-01T00:00:00.000Z\",\"modified\":\"2025-03-01T00:00:00.000Z\",\"pattern_type\":\"stix\","
        "\"valid_from\":\"2025-03-01T00:00:00.000Z\",\"pattern\":\"[domain-name:value = 'all.example']\"}\n";
    struct world *world = world_open(4, 6);
    const size_t node = sibling_add(world);
    const struct id first = publish(world, A, part, "--tlp green --to b"), second = publish(world, A, part, "--tlp green --to c");
    publish(world, A, part, "--tlp green --to d");
    world_run(world, MINUTE);
    world->nodes[node].slow_ms = 2 * SECOND;
    world_must(world, node, "publication recall %s --reason x", second.text);
    world_run(world, SECOND / 2);
    world_must(world, A, "publication recall %s --reason x", first.text);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, B, "all.example") || world_holds(world, C, "all.example"));
    assert_true(world_finds(world, D, "all.example"));
    world_close(world);
}

static void test_a_shared_value_keeps_the_other_label(void **state) {
    (void)state;
    struct world *world = world_open(3, 4);
    publish(world, A, "both.example\nfirst.example\n", "--tlp green --to c");
    const struct id second = publish(world, A, "both.example\nsecond.example\n", "--tlp amber --to b,c");
    recall(world, A, second, "1 part withdrawn; 1 more stays");
    assert_false(world_finds(world, B, "both.example"));
    assert_has(world_must(world, C, "search both.example"), "GREEN");
    assert_lacks(world_said(world), "AMBER");
    world_close(world);
}

/* c lost the value by a recall, so the first publication does not bring it back. And an erasure spares nobody. */
static void test_nothing_returns_to_a_reader(void **state) {
    (void)state;
    struct world *world = world_open(3, 5);
    char how[200];
    publish(world, A, "one.example\nother.example\n", "--tlp green --to b,c");
    snprintf(how, sizeof how, "--tlp green --to b --again %s", world_id(world, A, "one.example"));
    world_must(world, A, "recall one.example --reason 'not for c'");
    world_run(world, MINUTE);
    recall(world, A, publish(world, A, "one.example\n", how), "1 part withdrawn.");
    assert_false(world_finds(world, B, "one.example") || world_finds(world, C, "one.example"));
    world_must(world, A, "publication recall %s --erasure --reason law",
               publish(world, A, "other.example\n", "--tlp green --to b").text);
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "other.example"));
    assert_has(world_must(world, A, "publication list"), "reason: it was erased");
    world_close(world);
}

/* How many entries a's log gets by the recall of a publication of so many names. */
static uint64_t recall_entries(struct world *world, unsigned count) {
    struct buf names = {0};
    for (unsigned i = 0; i < count; i++) buf_put_format(&names, "n%u-of-%u.example\n", i, count);
    buf_put_u8(&names, 0);
    const struct id id = publish(world, A, (const char *)names.data, "--tlp green --to b");
    const uint64_t before = publisher_of(world->nodes[A].engine)->durable;
    recall(world, A, id, "");
    buf_free(&names);
    assert_lacks(world_must(world, B, "export list"), ".example");
    return publisher_of(world->nodes[A].engine)->durable - before;
}

/* A large recall is spread over several rounds of the engine, and still does not replace its block again and again. */
static void test_a_large_recall_takes_its_block_at_once(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    const uint64_t few = recall_entries(world, 2);
    assert_in_range(recall_entries(world, 1300), 1, few);
    world_close(world);
}

/* At whichever commit the node dies, either nothing has happened or all does, and c keeps its part. */
static void test_crash_in_the_midst(void **state) {
    (void)state;
    bool crashed = true;
    for (uint64_t commits = 1; crashed; commits += 2) {
        struct world *world = world_open(3, 6);
        const struct id first = publish(world, A, "both.example\nfirst.example\n", "--tlp green --to b,c");
        publish(world, A, "both.example\nsecond.example\n", "--tlp green --to c");
        world_crash_at(world, A, commits);
        world_ask(world, A, "publication recall %s --reason wrong", first.text);
        crashed = world_crashed(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
        const bool done = strstr(world_must(world, A, "publication list"), "(recalled;") != NULL;
        assert_true(done || crashed);
        assert_int_equal(world_finds(world, B, "first.example"), !done);
        assert_int_equal(world_finds(world, B, "both.example"), !done);
        assert_true(world_finds(world, C, "both.example"));
        world_close(world);
    }
}

static void test_parts_that_wait_in_the_outbox(void **state) {
    (void)state;
    struct world *world = world_open(3, 7);
    world_cut(world, A, B);
    world_cut(world, A, C);
    world_stop(world, A);
    world_start(world, A);
    const struct id first = publish(world, A, "both.example\nfirst.example\n", "--tlp green --to b");
    publish(world, A, "both.example\n", "--tlp green --to c");
    assert_has(world_must(world, A, "publication show %s --json", first.text), "\"state\":\"waits\"");
    recall(world, A, first, "2 parts withdrawn");
    world_heal(world, A, B);
    world_heal(world, A, C);
    world_run(world, 2 * MINUTE);
    assert_false(world_finds(world, B, "both.example") || world_finds(world, B, "first.example"));
    assert_true(world_finds(world, C, "both.example"));
    world_close(world);
}

/* Without a link the end reaches A as an order, in the log. It must mean the same there. */
static void test_an_order_leaves_the_other_publications(void **state) {
    (void)state;
    struct world *world = world_open(4, 8);
    const size_t sibling = sibling_add(world);
    const struct id first = publish(world, A, "all.example\n", "--tlp green --to b");
    const struct id second = publish(world, A, "all.example\n", "--tlp green --to c");
    const struct id third = publish(world, A, "all.example\n", "--tlp green --to d");
    world_cut(world, A, sibling);
    world_run(world, MINUTE);
    recall(world, sibling, first, "1 more stays");
    world_heal(world, A, sibling);
    world_run(world, 5 * MINUTE);
    recall(world, A, second, "1 more stays");
    assert_false(world_finds(world, B, "all.example") || world_finds(world, C, "all.example"));
    assert_true(world_finds(world, D, "all.example"));
    recall(world, sibling, third, "1 part withdrawn");
    assert_false(world_finds(world, D, "all.example"));
    world_close(world);
}

static void test_a_later_node_lacks_parts(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const struct id before = publish(world, A, "one.example\ntwo.example\n", "--tlp green --to b");
    const size_t later = begun_empty(world, A);
    assert_has(world_must(world, later, "publication show %s --json", before.text), "\"state\":\"unknown\"");
    const struct id after = publish(world, A, "three.example\nfour.example\n", "--tlp green --to b");
    world_refused(world, later, "nothing was recalled", "publication recall %s --reason x", before.text);
    assert_int_equal(world_ask(world, later, "recall --filter 'value = one.example' --reason x"), 5);
    assert_has(world_blamed(world), "lacks the agency's older objects");
    assert_int_equal(world_ask(world, A, "recall nine.example --reason x"), 1);
    assert_lacks(world_blamed(world), "lacks the agency's older objects");
    assert_true(world_finds(world, B, "one.example"));
    world_must(world, later, "recall three.example --reason x");
    world_run(world, MINUTE);
    world_stop(world, A);
    world_must(world, later, "publication recall %s --reason x", after.text);
    assert_has(world_blamed(world), "another node of this agency is not linked");
    world_start(world, A);
    world_run(world, MINUTE);
    assert_false(world_finds(world, B, "four.example"));
    world_close(world);
}

static void test_only_a_revoked_node_had_the_parts(void **state) {
    (void)state;
    struct world *world = world_open(2, 12);
    char first[2 * NODE_ID_BYTES + 1];
    hex_encode(first, bytes_of(world->nodes[A].engine->node_id, NODE_ID_BYTES));
    const struct id id = publish(world, A, "one.example\ntwo.example\n", "--tlp green --to b");
    const size_t later = begun_empty(world, A);
    world_stop(world, A);
    world_stop(world, B);
    world_must(world, later, "node revoke %s --lost --key %s/root.key", first, world_dir(world, A));
    world_refused(world, later, "restore the node", "publication recall %s --reason x", id.text);
    world_start(world, B);
    world_run(world, 15 * MINUTE);
    recall(world, later, id, "2 parts withdrawn");
    assert_false(world_finds(world, B, "one.example"));
    world_close(world);
}

static void event_put(struct buf *out, unsigned number) {
    buf_put_format(out,
                   "{\"Event\":{\"uuid\":\"5d0c7e10-22aa-4b6c-8d11-00000000000%u\",\"info\":\"Wave %u\",\"date\":\"2024-05-01\","
                   "\"timestamp\":\"1714550000\",\"Attribute\":[",
                   number, number);
    for (unsigned i = 0; i < 2; i++)
        buf_put_format(out,
                       "%s{\"uuid\":\"5d0c7e10-22aa-4b6c-8d11-000000000%u%u1\",\"type\":\"domain\",\"to_ids\":true,"
                       "\"timestamp\":\"1714550000\",\"value\":\"wave-%u-%u.example\"}",
                       i ? "," : "", number, i, number, i);
    buf_put_text(out, "]}}");
}

static const char *list_text(struct buf *out, unsigned first, unsigned count) {
    buf_clear(out);
    for (unsigned i = first; i < first + count; i++) buf_put_format(out, "host-%u.example\n", i);
    buf_put_u8(out, 0);
    return (const char *)out->data;
}

/* Follows a list row by row, also among rows that arrived together. Returns their number. */
static size_t pages_of(struct world *world, size_t node, const char *side) {
    size_t pages = 0;
    for (unsigned long long before = 0; pages == 0 || before != 0; pages++) {
        const char *page = world_must(world, node, "publication list --limit 1 --before %llu --json %s", before, side);
        assert_int_equal(count_of(page, "\"title\":"), 1);
        before = strtoull(strstr(page, "\"cursor\":") + 9, NULL, 10);
    }
    return pages;
}

/* A list of several blocks is one row, and so is its next issue at its author. Each MISP event is one. */
static void test_rows(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    struct buf text = {0};
    const struct id list = publish(world, A, list_text(&text, 0, 4200), "--tlp green --to b");
    world_run(world, 20 * SECOND);
    assert_string_equal(publish(world, A, list_text(&text, 7, 4200), "--tlp green --to b").text, list.text);
    buf_clear(&text);
    for (unsigned i = 1; i <= 2; i++) {
        buf_put_text(&text, i == 1 ? "{\"response\":[" : ",");
        event_put(&text, i);
    }
    buf_put_raw(&text, "]}", 3);
    publish(world, A, (const char *)text.data, "--tlp green --to b");
    assert_has(world_must(world, A, "publication list --json"), "\"parts\":4207");
    assert_has(world_said(world), "\"title\":\"Wave 1\"");
    const char *rows = world_must(world, B, "publication list --received --json");
    assert_int_equal(count_of(rows, "\"title\":"), 4);
    assert_has(rows, "\"parts\":4200");
    assert_has(world_must(world, B, "publication list --received --search wave-2-1 --json"), "\"title\":\"Wave 2\"");
    assert_int_equal(count_of(world_said(world), "\"title\":"), 1);
    assert_has(world_must(world, B, "publication show wave-2-1.example"), "wave-2-0.example");
    assert_lacks(world_said(world), "wave-1-0.example");
    assert_int_equal(pages_of(world, B, "--received"), 4);
    assert_int_equal(pages_of(world, A, ""), 2);
    world_refused(world, B, "only its author", "publication recall wave-2-1.example --reason x");
    recall(world, A, list, "4207 parts withdrawn");
    assert_false(world_finds(world, B, "host-4206.example"));
    assert_true(world_finds(world, B, "wave-1-0.example"));
    buf_free(&text);
    world_close(world);
}

/* What an earlier release published is in no register. Here the head of the first publication is made unreadable. */
static void test_outside_the_register(void **state) {
    (void)state;
    struct world *world = world_open(3, 9);
    const struct id old = publish(world, A, "both.example\nold.example\n", "--tlp green --to c");
    uint8_t key[8], unreadable = 0xc1;
    put_be64(key, register_id_read(bytes_of_text(old.text)));
    const struct memory_fact fact = {.kind = FACT_PUBLICATION, .key = bytes_of(key, 8), .value = bytes_of(&unreadable, 1)};
    assert_int_equal(memory_put(world->nodes[A].engine, NULL, &fact), OK);
    register_free(world->nodes[A].engine);
    recall(world, A, publish(world, A, "both.example\nnew.example\n", "--tlp green --to b"), "1 more stays");
    assert_true(world_finds(world, C, "both.example") && !world_finds(world, B, "both.example"));
    assert_has(world_must(world, A, "publication show old.example --json"), "\"to\":[\"c\"]");
    world_must(world, A, "publication recall old.example --reason old");
    world_run(world, MINUTE);
    assert_false(world_finds(world, C, "old.example"));
    world_close(world);
}

static void test_a_kept_list_is_received(void **state) {
    (void)state;
    struct world *world = world_open(1, 11);
    world_must(world, A, "publish %s --tlp clear --to self --edition drop",
               world_file(world, "input", "one.example\ntwo.example\n"));
    assert_has(world_must(world, A, "publication list --received --json"), "\"author\":\"list:drop\"");
    assert_lacks(world_must(world, A, "publication list --json"), "\"title\"");
    world_must(world, A, "publish %s --tlp clear --to self --edition rules",
               world_file(world, "input", "alert ip any any -> any any (sid:1;)\n"));
    assert_has(world_must(world, A, "rule list --json"), "\"state\":\"waits\"");
    world_close(world);
}

static void test_users(void **state) {
    (void)state;
    struct world *world = world_open(2, 10);
    struct asker anna, rolf;
    const struct id mixed = publish(world, A, "value,tlp\nopen.example,green\nclosed.example,amber\n", "--to b");
    const struct id open = publish(world, A, "plain.example\n", "--tlp green --to b");
    world_must(world, A, "user add anna --role analyst --max-label green --may act");
    world_must(world, A, "user add rolf --role reader --max-label green");
    asker_of_user(&anna, world, A, "anna");
    asker_of_user(&rolf, world, A, "rolf");
    assert_int_equal(asker_do(&anna, "publication show", "{\"id\":\"%s\"}", mixed.text), OK);
    assert_has(asker_said(), "published=1");
    assert_lacks(asker_said(), "closed.example");
    assert_int_equal(asker_do(&rolf, "publication show", "{\"id\":\"%s\"}", open.text), OK);
    assert_has(asker_said(), "readers=[]");
    assert_int_equal(asker_do(&anna, "publication recall", "{\"id\":\"%s\",\"reason\":\"x\"}", mixed.text), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "publication recall", "{\"id\":\"%s\",\"erasure\":true}", open.text), ERR_DENIED);
    assert_int_equal(asker_do(&rolf, "publication recall", "{\"id\":\"%s\",\"reason\":\"x\"}", open.text), ERR_DENIED);
    assert_int_equal(asker_do(&anna, "publication recall", "{\"id\":\"%s\",\"reason\":\"x\"}", open.text), OK);
    world_run(world, MINUTE);
    assert_true(world_finds(world, B, "open.example") && !world_finds(world, B, "plain.example"));
    asker_close(&anna);
    asker_close(&rolf);
    world_close(world);
}

/* --- a file and its content; histories/files.c has the random part --- */

#define FILE_ID "file--7d1f0c52-3a9e-4b68-9c04-5e2a8f6b1d73"
#define PART_ID "artifact--2b8e6a14-c7d3-4f59-a012-00000000000"

/* Publishes a photograph of three parts for b, and returns its id. */
static const char *photograph_publish(struct world *world) {
    static char id[48];
    world_must(world, A, "publish %s --file --tlp amber --to b", police_photograph(world, 300000));
    world_run(world, 5 * SECOND);
    (void)snprintf(id, sizeof id, "%.42s", strstr(world_must(world, B, "feed --type file"), "file--"));
    return id;
}

/* As TAXII's DELETE asks for one version. 0: the oldest. */
static void version_delete(struct world *world, const char *id, size_t version) {
    struct buf ids = {0}, cursors = {0};
    struct link_end end = {0};
    struct asker tool;
    pack_write_str(&ids, bytes_of_text(id));
    pack_write_uint(&cursors, stored_versions(world->nodes[A].engine, bytes_of_text(id)).list[version].cursor);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR | CONTROL_RECALL_SINGLE,
                                   .reason = bytes_of_text("DELETE"),
                                   .ids = {1, bytes_of_buf(&ids)},
                                   .cursors = {1, bytes_of_buf(&cursors)}};
    asker_of_token(&tool, world, A, "tool");
    (void)asker_text(&tool, FRAME_ASK_RECALL, ask_recall_schema(), &ask);
    assert_int_equal(tool.err, ERR_DENIED); /* it has not posted that */
    asker_close(&tool);
    assert_int_equal(link_once(world_dir(world, A), QUESTION_OF(RECALL, ask_recall, &ask, .part = link_document), &end), OK);
    buf_free(&ids);
    buf_free(&cursors);
    world_run(world, MINUTE);
}

static void test_a_deletion_takes_the_content(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_must(world, A, "token add tool --read --write --publish-to b");
    version_delete(world, photograph_publish(world), 0);
    assert_false(world_holds(world, A, "payload_bin") || world_holds(world, B, "payload_bin"));
    world_close(world);
}

/* The version of this day has part 0, and the part with the day's number. */
static void version_publish(struct world *world, unsigned day) {
    char text[1024];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"artifact\",\"spec_version\":\"2.1\",\"id\":\"" PART_ID "0\",\"payload_bin\":\"part0AAA\"}\n"
                   "{\"type\":\"artifact\",\"spec_version\":\"2.1\",\"id\":\"" PART_ID "%u\",\"payload_bin\":\"part%uAAA\"}\n"
                   "{\"type\":\"file\",\"spec_version\":\"2.1\",\"id\":\"" FILE_ID "\",\"name\":\"photo.jpg\","
                   "\"modified\":\"2026-09-0%uT00:00:00.000Z\",\"x_comity_parts\":[\"" PART_ID "0\",\"" PART_ID "%u\"]}\n",
                   day, day, day, day);
    world_must(world, A, "publish %s --format stix --tlp green --to b", world_file(world, "file.json", text));
    world_run(world, 5 * SECOND);
}

static void test_a_version_that_stays_keeps_its_content(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    world_must(world, A, "token add tool --read --write --publish-to b");
    for (unsigned day = 1; day <= 3; day++) version_publish(world, day);
    version_delete(world, FILE_ID, 2);
    version_delete(world, FILE_ID, 0);
    assert_true(world_holds(world, B, "part0AAA") && world_holds(world, B, "part2AAA"));
    assert_false(world_holds(world, B, "part1AAA") || world_holds(world, B, "part3AAA"));
    world_close(world);
}

static void both_refuse_alike(struct world *world, const char *id, const char *why) {
    char plain[300];
    assert_int_equal(world_ask(world, B, "get %s", id), 1);
    (void)snprintf(plain, sizeof plain, "%s", world_blamed(world));
    assert_non_null(strstr(plain, why));
    assert_int_equal(world_ask(world, B, "get %s --out %s/copy.jpg", id, world->dir), 1);
    assert_string_equal(world_blamed(world), plain);
}

static void test_get_says_the_same_with_out(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    const char *id = photograph_publish(world);
    police_policy(world, B, "exits:\n  local: {label_max: TLP:GREEN}\n");
    both_refuse_alike(world, id, "is readable here");
    both_refuse_alike(world, FILE_ID, "is readable here");
    world_must(world, A, "recall %s --reason 'wrong person'", id);
    world_run(world, MINUTE);
    both_refuse_alike(world, id, "is readable here");
    world_close(world);
}

static size_t count_shown(struct world *world, size_t node, const char *type) {
    assert_in_range(world_ask(world, node, "feed --type %s --json", type), 0, 1);
    return count_of(world_said(world), "\n");
}

static void test_a_crash_leaves_no_content_without_its_file(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    size_t broken_off = 0;
    for (uint64_t commits = 0; commits < 16; commits += 2) {
        world_crash_at(world, A, commits);
        broken_off += world_ask(world, A, "publish %s --file --tlp amber --to b", police_photograph(world, 1000000)) != 0;
        world_crash(world, A);
        world_start(world, A);
        world_run(world, MINUTE);
        assert_int_equal(count_shown(world, B, "artifact"), 8 * count_shown(world, B, "file"));
    }
    assert_true(broken_off > 0 && count_shown(world, B, "file") > 0);
    world_close(world);
}

static void test_a_refused_file_sends_no_content(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_must(world, B, "publish %s --tlp red --to a --personal " GROUNDS,
               police_person(world, PERSON_ID(1), "Anna Beispiel", "1980-01-02", ""));
    world_run(world, 5 * SECOND);
    const char *photograph = police_photograph(world, 300000);
    assert_int_equal(world_ask(world, A, "publish %s --file --linked-to " PERSON_ID(1) " --tlp green --to b", photograph), 3);
    assert_has(world_said(world), "0 accepted, 0 known already, 5 refused");
    assert_has(world_said(world), "Nothing was published");
    world_run(world, MINUTE);
    assert_int_equal(count_shown(world, B, "artifact") + count_shown(world, B, "file"), 0);
    assert_has(world_must(world, A, "publication list --json"), "\"publications\":[]");
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_a_title_makes_a_report),
        world_test(test_a_report_names_nothing_that_was_refused),
        world_test(test_a_shared_part_stays_with_the_other_readers),
        world_test(test_two_nodes_recall_two_of_three_publications),
        world_test(test_a_shared_value_keeps_the_other_label),
        world_test(test_nothing_returns_to_a_reader),
        world_test(test_a_large_recall_takes_its_block_at_once),
        world_test(test_crash_in_the_midst),
        world_test(test_parts_that_wait_in_the_outbox),
        world_test(test_an_order_leaves_the_other_publications),
        world_test(test_a_later_node_lacks_parts),
        world_test(test_only_a_revoked_node_had_the_parts),
        world_test(test_rows),
        world_test(test_outside_the_register),
        world_test(test_a_kept_list_is_received),
        world_test(test_users),
        world_test(test_a_deletion_takes_the_content),
        world_test(test_a_version_that_stays_keeps_its_content),
        world_test(test_get_says_the_same_with_out),
        world_test(test_a_crash_leaves_no_content_without_its_file),
        world_test(test_a_refused_file_sends_no_content),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
