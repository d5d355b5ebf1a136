/* An object ends as a whole: in all its versions, at all nodes of its agency, and for every follower. */
#include "node/client/link.h"
#include "node/control/requests_publish.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "node/store/store_private.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define ID "indicator--0b7c9e41-52da-4a6f-8c13-7e2f5d90a4b6"

/* The file of the version of this day. `more`: further members, each with a comma in front. */
static const char *version(struct world *world, unsigned day, const char *value, const char *more) {
    char text[600];
    (void)snprintf(text, sizeof text,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"" ID "\",\"created\":\"2025-03-01T00:00:00.000Z\","
                   "\"modified\":\"2025-03-%02uT00:00:00.000Z\",\"valid_from\":\"2025-03-01T00:00:00.000Z\","
                   "\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '%s']\"%s}\n",
                   day, value, more);
    return world_file(world, "version.json", text);
}

static void publish(struct world *world, size_t node, unsigned day, const char *value, const char *options) {
    world_must(world, node, "publish %s %s", version(world, day, value, ""), options);
    world_run(world, 5 * SECOND);
}

static size_t sibling(struct world *world, size_t first) {
    const size_t node = world_join(world, "--from %s", world_dir(world, first));
    world_start(world, node);
    world_run(world, MINUTE);
    return node;
}

static bool fed(struct world *world, size_t node, const char *text) {
    return strstr(world_must(world, node, "feed --subscription tool --json"), text) != NULL;
}

static void test_narrowing_keeps_the_newest(void **state) {
    (void)state;
    struct world *world = world_open(3, 1);
    const size_t second = sibling(world, A);
    publish(world, second, 1, "one.example", "--tlp amber --to b");
    publish(world, A, 2, "two.example", "--tlp amber --to b,c");
    world_stop(world, second);
    publish(world, A, 3, "three.example", "--tlp amber --to b");
    world_start(world, second);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "three.example") && world_finds(world, B, "three.example"));
    assert_false(world_holds(world, C, "two.example") || world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_open_recalls_say_which_they_are(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    world_publish(world, A, "one.example", "green", "b");
    world_publish(world, A, "two.example", "green", "c");
    world_run(world, MINUTE);
    world_crash(world, B);
    world_must(world, A, "recall one.example --reason misread");
    world_must(world, A, "recall two.example --reason outdated");
    world_run(world, MINUTE);
    const char *said = world_must(world, A, "recall status");
    assert_non_null(strstr(said, "misread"));
    assert_null(strstr(said, "outdated"));
    assert_null(strstr(said, "reason:"));
    assert_non_null(strstr(world_must(world, A, "recall status --json"), "\"reason\":\"\""));
    world_close(world);
}

/* Two objects had the value, and the recipient of one is off. Its recall stays open after a restart, and the list names it. */
static void test_a_value_finds_all_its_recalls(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    world_publish(world, A, "one.example", "green", "c");
    world_run(world, MINUTE);
    world_crash(world, B);
    world_must(world, A, "recall --filter 'value = one.example' --reason misread");
    world_run(world, MINUTE);
    world_crash(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status one.example --json"), "\"complete\":false"));
    assert_non_null(strstr(world_must(world, A, "recall status"), ID));
    world_start(world, B);
    world_run(world, 10 * MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status one.example --json"), "\"complete\":true"));
    world_close(world);
}

static void test_open_recalls_name_an_absent_node(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t second = sibling(world, A);
    publish(world, second, 1, "one.example", "--tlp green --to b");
    world_crash(world, second);
    world_must(world, A, "recall " ID " --reason mistake");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status --json"), "\"complete\":false"));
    world_start(world, second);
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status --json"), "\"complete\":true"));
    world_close(world);
}

/* Meanwhile the reader holds the older version, but does not show it. If the node never returns, its sibling recalls for it. */
static void test_older_version_of_an_absent_node(void **state) {
    (void)state;
    struct world *world = world_open(2, 2);
    const size_t second = sibling(world, A);
    char node[2 * NODE_ID_BYTES + 1];
    hex_encode(node, bytes_of(world->nodes[second].engine->node_id, NODE_ID_BYTES));
    publish(world, second, 1, "one.example", "--tlp green --to b");
    world_must(world, B, "subscription add tool --filter '' --exit live --from start");
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp green --to b");
    world_crash(world, second);
    world_must(world, A, "recall " ID " --reason mistake");
    assert_non_null(strstr(world_blamed(world), "another node of this agency is not linked"));
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "status"), "others wait for 1 of this agency's nodes"));
    assert_true(world_holds(world, B, "one.example"));
    assert_false(world_finds(world, B, "one.example") || world_finds(world, A, "one.example"));
    assert_null(strstr(world_must(world, B, "export list"), "one.example"));
    assert_true(fed(world, B, "\"withdrawn\""));
    world_must(world, A, "node revoke %s", node);
    world_run(world, 2 * MINUTE);
    assert_null(strstr(world_must(world, A, "status"), "others wait for"));
    assert_false(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_a_sibling_knows_the_recall(void **state) {
    (void)state;
    struct world *world = world_open(2, 3);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    world_must(world, A, "recall " ID " --reason mistake");
    const size_t added = sibling(world, A);
    publish(world, added, 1, "one.example", "--tlp green --to b");
    publish(world, added, 2, "one.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "one.example"));
    publish(world, added, 1, "one.example", "--tlp green --to b --again " ID);
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    world_close(world);
}

static void test_an_absent_reader_ends_alike(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    char until[80];
    publish(world, A, 1, "one.example", "--tlp green --to b");
    world_stop(world, B);
    (void)snprintf(until, sizeof until, ",\"valid_until\":\"%s\"", world_date(world, 10 * SECOND));
    world_must(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", until));
    world_run(world, MINUTE);
    world_start(world, B);
    world_run(world, MINUTE);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_a_revocation_passes_after_its_end(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const char *over = ",\"revoked\":true,\"valid_until\":\"2025-03-02T00:00:00.000Z\"";
    assert_int_equal(world_ask(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", over)), 3);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    for (int i = 0; i < 2; i++) {
        world_must(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", over));
        world_run(world, 5 * SECOND);
        assert_false(world_holds(world, B, "one.example"));
    }
    world_close(world);
}

static void test_a_recall_covers_the_outbox(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    world_publish(world, A, "first.example", "green", "b");
    world_run(world, 5 * SECOND);
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A);
    world_must(world, A, "publish %s --tlp green --to b", version(world, 1, "one.example", ""));
    world_publish(world, A, "listed.example", "green", "b");
    world_publish(world, A, "kept.example", "green", "b");
    world_must(world, A, "recall " ID " --reason mistake");
    world_must(world, A, "recall listed.example --reason mistake");
    world_start(world, B);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "kept.example"));
    assert_false(world_holds(world, B, "one.example") || world_holds(world, B, "listed.example"));
    world_close(world);
}

static void test_an_erasure_covers_older_versions_for_good(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    publish(world, A, 1, "wrong.example", "--tlp green --to b");
    publish(world, A, 2, "right.example", "--tlp green --to b");
    world_must(world, B, "ledger erase right.example --reason request");
    assert_false(world_holds(world, B, "wrong.example"));
    publish(world, A, 2, "right.example", "--tlp amber --to b");
    assert_false(world_holds(world, B, "right.example"));
    publish(world, A, 3, "right.example", "--tlp amber --to b");
    assert_true(world_finds(world, B, "right.example"));
    world_close(world);
}

static void test_a_follower_loses_what_was_narrowed(void **state) {
    (void)state;
    struct world *world = world_open(3, 8);
    world_must(world, B, "subscription add tool --filter '' --tlp-max green --exit live --from start");
    publish(world, A, 1, "one.example", "--tlp green --to b,c");
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp amber --to b");
    assert_true(fed(world, B, "\"withdrawn\""));
    assert_null(strstr(world_said(world), "two.example"));
    world_close(world);
}

/* As TAXII's DELETE of the newest version asks for it. */
static enum err newest_delete(struct world *world, size_t node) {
    const struct stored_versions stored = stored_versions(world->nodes[node].engine, bytes_of_text(ID));
    struct buf ids = {0}, cursors = {0};
    struct link_end end = {0};
    pack_write_str(&ids, bytes_of_text(ID));
    pack_write_uint(&cursors, stored.list[stored.count - 1].cursor);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR | CONTROL_RECALL_SINGLE,
                                   .reason = bytes_of_text("DELETE"),
                                   .ids = {1, bytes_of_buf(&ids)},
                                   .cursors = {1, bytes_of_buf(&cursors)}};
    const enum err err = link_once(world_dir(world, node), QUESTION_OF(RECALL, ask_recall, &ask, .part = link_document), &end);
    buf_free(&ids);
    buf_free(&cursors);
    world_run(world, 5 * SECOND);
    return end.err != OK ? end.err : err;
}

static void test_the_newest_is_deleted_alone(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    world_must(world, B, "subscription add tool --filter '' --exit live --from start");
    publish(world, A, 1, "one.example", "--tlp green --to b");
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_true(fed(world, B, "two.example"));
    assert_int_equal(newest_delete(world, A), OK);
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    assert_true(fed(world, B, "one.example"));
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_false(world_holds(world, B, "two.example"));
    world_close(world);
}

static void test_a_typed_reason_changes_nothing(void **state) {
    static const char *const reserved[] = {"deleted over TAXII", "it has left its list", "its author recalled it",
                                           "the group x is over"};
    char value[40], quoted[60];
    (void)state;
    struct world *world = world_open(2, 13);
    for (unsigned i = 0; i < 4; i++) {
        (void)snprintf(value, sizeof value, "typed%u.example", i);
        (void)snprintf(quoted, sizeof quoted, "\"%s\"", reserved[i]);
        publish(world, A, i + 1, value, "--tlp green --to b");
        assert_true(world_finds(world, B, value));
        world_must(world, A, "recall " ID " --reason '%s'", reserved[i]);
        world_run(world, 5 * SECOND);
        assert_false(world_finds(world, B, value));
        struct object_notice notice;
        assert_true(notices_find(world->nodes[B].engine, bytes_of_text(ID), &notice));
        assert_true(bytes_equal_text(notice.reason, quoted));
    }
    world_close(world);
}

static void test_a_deletion_spares_what_it_does_not_name(void **state) {
    (void)state;
    struct world *world = world_open(2, 11);
    const size_t second = sibling(world, A);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    publish(world, second, 2, "two.example", "--tlp green --to b");
    assert_int_equal(newest_delete(world, A), ERR_DENIED);
    assert_int_equal(newest_delete(world, second), OK);
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    world_close(world);
}

static void test_a_partner_cannot_keep_resetting_followers(void **state) {
    (void)state;
    struct world *world = world_open(2, 12);
    unsigned resets = 0;
    char value[40];
    world_must(world, B, "subscription add tool --filter '' --exit live --from start");
    publish(world, A, 1, "one.example", "--tlp green --to b");
    for (unsigned day = 2; day < 10; day++) {
        (void)snprintf(value, sizeof value, "day%u.example", day);
        publish(world, A, day, value, "--tlp green --to b");
        assert_true(fed(world, B, value));
        assert_int_equal(newest_delete(world, A), OK);
        resets += fed(world, B, "\"reset\"");
    }
    assert_in_range(resets, 1, 5);
    world_sleep(world, 11 * MINUTE);
    assert_true(fed(world, B, "one.example"));
    world_close(world);
}

/* Recalls the object as a user who sees nothing above GREEN. */
static enum err green_recall(struct world *world) {
    struct asker asker;
    struct buf ids = {0};
    pack_write_str(&ids, bytes_of_text(ID));
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR, .reason = bytes_of_text("mistake"), .ids = {1, bytes_of_buf(&ids)}};
    world_must(world, A, "user add anna --role operator --may share --tlp-max green");
    asker_of_user(&asker, world, A, "anna");
    asker_text(&asker, FRAME_ASK_RECALL, ask_recall_schema(), &ask);
    const enum err err = asker.err;
    asker_close(&asker);
    buf_free(&ids);
    world_run(world, 5 * SECOND);
    return err;
}

static void test_a_user_spares_a_stricter_copy(void **state) {
    (void)state;
    struct world *world = world_open(3, 13);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    publish(world, A, 1, "one.example", "--tlp amber --to c");
    assert_int_equal(green_recall(world), OK);
    assert_true(world_finds(world, C, "one.example"));
    world_close(world);
}

static void test_a_user_spares_a_stricter_older_version(void **state) {
    (void)state;
    struct world *world = world_open(2, 14);
    publish(world, A, 1, "one.example", "--tlp amber --to b");
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_int_equal(green_recall(world), ERR_DENIED);
    assert_true(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_a_user_takes_only_its_own_from_the_outbox(void **state) {
    (void)state;
    struct world *world = world_open(2, 15);
    publish(world, A, 1, "one.example", "--tlp amber --to b");
    world_stop(world, B);
    world_stop(world, A);
    world_start(world, A);
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_int_equal(green_recall(world), OK);
    world_start(world, B);
    world_run(world, 2 * MINUTE);
    assert_true(world_finds(world, B, "one.example"));
    assert_false(world_holds(world, B, "two.example"));
    world_close(world);
}

static void test_a_refused_revocation_spares_the_published_one(void **state) {
    (void)state;
    struct world *world = world_open(2, 16);
    const char *file = version(world, 2, "one.example", ",\"revoked\":true");
    world_must(world, A, "publish %s --tlp green --to b", file);
    world_run(world, 5 * SECOND);
    assert_int_equal(world_ask(world, A, "publish %s --tlp red --to-all", file), 3);
    world_run(world, 5 * SECOND);
    assert_true(world_holds(world, B, "one.example"));
    world_close(world);
}

static void test_an_end_covers_a_sibling_whose_clock_is_ahead(void **state) {
    (void)state;
    struct world *world = world_open(2, 17);
    const size_t second = sibling(world, A);
    world_clock_set(world, second, (int64_t)MINUTE);
    publish(world, second, 1, "one.example", "--tlp green --to b");
    assert_true(world_finds(world, A, "one.example"));
    world_stop(world, second);
    world_must(world, A, "ledger erase one.example --reason request");
    assert_false(world_holds(world, A, "one.example"));
    world_close(world);
}

/* Release 0.3.0 left such a row after a DELETE of the newest version alone. */
static void test_an_old_recall_only_bars(void **state) {
    (void)state;
    struct world *world = world_open(2, 18);
    char name[STORE_META_KEY_BYTES_MAX + 1];
    uint8_t row[16] = {0};
    publish(world, A, 1, "one.example", "--tlp green --to b");
    struct store *store = world->nodes[A].engine->store;
    struct store_batch *batch = store_batch_new(store);
    put_be64(row, world_now_ms(world));
    (void)snprintf(name, sizeof name, "%s%016" PRIx64, ROW_RECALLED_VERSION->prefix, store_id_mark(store, bytes_of_text(ID)));
    store_batch_meta(batch, name, bytes_of(row, sizeof row));
    store_batch_meta(batch, ROW_ENDING_SEARCH->prefix, bytes_of_text("1"));
    store_commit(store, batch, 0);
    world_stop(world, A);
    world_start(world, A);
    world_run(world, MINUTE);
    publish(world, A, 2, "two.example", "--tlp green --to b");
    assert_true(world_finds(world, A, "one.example") && world_finds(world, B, "one.example"));
    world_close(world);
}

static void test_an_expiry_needs_no_order(void **state) {
    (void)state;
    struct world *world = world_open(2, 19);
    char until[80];
    world_stop(world, sibling(world, A));
    publish(world, A, 1, "one.example", "--tlp green --to b");
    (void)snprintf(until, sizeof until, ",\"valid_until\":\"%s\"", world_date(world, 10 * SECOND));
    world_must(world, A, "publish %s --tlp green --to b", version(world, 2, "one.example", until));
    world_run(world, MINUTE);
    assert_false(world_holds(world, A, "one.example"));
    assert_int_equal(recalls_of(world->nodes[A].engine)->orders.count, 0);
    world_close(world);
}

/* The two nodes hear of each other only through a partner. */
static void test_a_second_recall_reaches_an_unlinked_sibling(void **state) {
    (void)state;
    struct world *world = world_open(2, 21);
    const size_t second = sibling(world, A);
    world_cut(world, A, second);
    for (int i = 0; i < 2; i++) {
        publish(world, second, 1, "one.example", "--tlp green --to b --again " ID);
        assert_true(world_finds(world, A, "one.example"));
        world_must(world, A, "recall " ID " --reason mistake");
        world_run(world, 20 * SECOND);
        assert_false(world_holds(world, B, "one.example"));
    }
    world_close(world);
}

/* A token may publish an observable that is stored under a stricter label, since a refusal would tell it so. */
static void test_a_token_cannot_revoke_a_stricter_observable(void **state) {
    static const char id[] = "domain-name--5c1d7e02-9b34-5f6a-8d21-c4e8a7b3f910";
    (void)state;
    struct world *world = world_open(2, 22);
    struct engine *engine = world->nodes[A].engine;
    struct publication publication = {.user = {.set = true, .who = "tool", .replace_scope.any = true}};
    struct buf revoked = {0};
    struct item_verdict verdict;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    char text[200];
    (void)snprintf(text, sizeof text, "{\"type\":\"domain-name\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"value\":\"one.example\"}",
                   id);
    world_must(world, A, "publish %s --tlp amber --to b", world_file(world, "name.json", text));
    world_run(world, 5 * SECOND);
    assert_int_equal(store_item(engine->store, stored_versions(engine, bytes_of_text(id)).list->cursor, &head, &item, &encoded),
                     OK);
    item.revoked = true;
    item.valid_until_ms = 1;
    assert_int_equal(item_encode(&revoked, &item), OK);
    buf_put_raw(&publication.agencies, world->nodes[B].engine->agency_id, AGENCY_ID_BYTES);
    for (enum tlp most = TLP_GREEN; most <= TLP_AMBER; most++) {
        publication.user.replace_max = most;
        items_lint(engine, &publication, bytes_of_buf(&revoked), 0, &verdict);
        assert_int_equal(verdict.ends, most == TLP_AMBER);
    }
    publisher_drop(engine, &publication);
    buf_free(&revoked);
    world_close(world);
}

static void test_many_versions_end_once(void **state) {
    enum { DAYS = 8 };
    (void)state;
    struct world *world = world_open(2, 20);
    const size_t second = sibling(world, A);
    struct engine *engine = world->nodes[A].engine;
    const struct object_name name = {engine->agency_id, bytes_of_text(ID)};
    char note[40];
    for (unsigned day = 1; day <= DAYS; day++) {
        (void)snprintf(note, sizeof note, ",\"name\":\"day %u\"", day);
        world_must(world, second, "publish %s --tlp green --to b", version(world, day, "one.example", note));
    }
    world_run(world, 5 * SECOND);
    world_stop(world, second);
    /* As if each version had arrived after an end. */
    struct store_batch *batch = store_batch_new(engine->store);
    const struct end end =
        ends_now(engine, name, END_RECALLED, stored_versions(engine, name.id).list[DAYS / 2 - 1].version.modified_ms);
    ends_add(engine, batch, name, &end);
    for (unsigned i = 0; i < DAYS / 2; i++) ending_again(engine, batch, name, END_RECALLED, (struct ending_reason){0});
    store_commit(engine->store, batch, 0);
    world_run(world, 5 * SECOND);
    world_must(world, A, "ledger erase one.example --reason request");
    assert_int_equal(ends_of(engine, name).count, 2);
    assert_int_equal(awaited_of(engine)->count, DAYS);
    world_close(world);
}

/* Flips a bit in the page of the object's only version. Twice mends it. */
static void page_flip(struct engine *engine, uint64_t cursor) {
    struct rocks *rocks = &engine->store->rocks;
    struct store_batch *batch = store_batch_new(engine->store);
    struct buf page = {0};
    rocksdb_pinnableslice_t *slice;
    struct bytes stored;
    uint8_t key[8];
    put_be64(key, cursor);
    assert_int_equal(rocks_get(rocks, ROCKS_PAGES, bytes_of(key, sizeof key), &slice, &stored), OK);
    buf_put(&page, stored);
    rocksdb_pinnableslice_destroy(slice);
    page.data[page.size - 1] ^= 1;
    store_batch_put(batch, ROCKS_PAGES, bytes_of(key, sizeof key), bytes_of_buf(&page), bytes_of(NULL, 0));
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    buf_free(&page);
}

static void test_a_recall_outlasts_a_read_error(void **state) {
    (void)state;
    struct world *world = world_open(2, 10);
    publish(world, A, 1, "one.example", "--tlp green --to b");
    const uint64_t cursor = stored_versions(world->nodes[B].engine, bytes_of_text(ID)).list->cursor;
    page_flip(world->nodes[B].engine, cursor);
    world_stop(world, B);
    world_start(world, B);
    world_must(world, A, "recall " ID " --reason mistake");
    world_run(world, MINUTE);
    assert_non_null(strstr(world_must(world, A, "recall status " ID " --json"), "\"complete\":false"));
    page_flip(world->nodes[B].engine, cursor);
    world_run(world, 5 * MINUTE);
    assert_false(world_holds(world, B, "one.example"));
    assert_non_null(strstr(world_must(world, A, "recall status " ID " --json"), "\"complete\":true"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_open_recalls_say_which_they_are),
        world_test(test_a_value_finds_all_its_recalls),
        world_test(test_open_recalls_name_an_absent_node),
        world_test(test_narrowing_keeps_the_newest),
        world_test(test_older_version_of_an_absent_node),
        world_test(test_a_sibling_knows_the_recall),
        world_test(test_an_absent_reader_ends_alike),
        world_test(test_a_revocation_passes_after_its_end),
        world_test(test_a_recall_covers_the_outbox),
        world_test(test_an_erasure_covers_older_versions_for_good),
        world_test(test_a_follower_loses_what_was_narrowed),
        world_test(test_the_newest_is_deleted_alone),
        world_test(test_a_typed_reason_changes_nothing),
        world_test(test_a_deletion_spares_what_it_does_not_name),
        world_test(test_a_partner_cannot_keep_resetting_followers),
        world_test(test_a_user_spares_a_stricter_copy),
        world_test(test_a_user_spares_a_stricter_older_version),
        world_test(test_a_user_takes_only_its_own_from_the_outbox),
        world_test(test_a_refused_revocation_spares_the_published_one),
        world_test(test_an_end_covers_a_sibling_whose_clock_is_ahead),
        world_test(test_an_old_recall_only_bars),
        world_test(test_an_expiry_needs_no_order),
        world_test(test_a_second_recall_reaches_an_unlinked_sibling),
        world_test(test_a_token_cannot_revoke_a_stricter_observable),
        world_test(test_many_versions_end_once),
        world_test(test_a_recall_outlasts_a_read_error),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
