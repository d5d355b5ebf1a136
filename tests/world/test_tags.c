/* Private tags: who sees them, how they reach the agency's other nodes, and how they end. */
#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define REST (10 * SECOND)

static bool lists(struct world *world, size_t node, const char *subject, const char *text) {
    return world_ask(world, node, "tag %s", subject) == 0 && strstr(world_said(world), text) != NULL;
}

static bool selects(struct world *world, const char *filter, const char *value) {
    return strstr(world_must(world, A, "feed --json --filter '%s'", filter), value) != NULL;
}

/* Also those that no command shows. */
static size_t stored(struct world *world, size_t node) {
    struct case_row row;
    size_t count = 0;
    for (uint64_t after = 0; case_row_next(world->nodes[node].engine, NULL, CASE_ROW_TAG, &after, &row);) count++;
    return count;
}

static void tags_are_written_selected_and_removed(void **state) {
    (void)state;
    struct world *world = world_open(2, 1);
    world_publish(world, B, "heron.example\nstork.example\n198.51.100.7", "green", "a");
    world_run(world, REST);
    world_must(world, A, "tag heron[.]example LockBit owner=anna");
    world_must(world, A, "tag %s reviewed owner=Ben", world_id(world, A, "stork.example"));
    assert_non_null(strstr(world_must(world, A, "tag heron.example lockbit --json"), "\"changed\":0"));
    assert_true(selects(world, "private = lockbit", "heron") && !selects(world, "private = lockbit", "stork"));
    assert_true(selects(world, "private = \"owner=ben\"", "stork") && !selects(world, "private = \"owner=ben\"", "heron"));
    assert_true(selects(world, "private = owner and not private = reviewed", "heron") &&
                !selects(world, "private != owner", "heron"));
    assert_true(selects(world, "private ~ \"owner=a*\"", "heron") && !selects(world, "private = lock", "heron"));
    assert_non_null(strstr(world_must(world, A, "show stork.example"), "owner=Ben"));

    world_must(world, A, "tag heron.example owner=cleo");
    world_stop(world, A);
    world_start(world, A);
    world_run(world, REST);
    assert_true(lists(world, A, "heron.example", "owner=cleo") && !lists(world, A, "heron.example", "anna"));
    world_must(world, A, "tag --filter 'kind = domain' owner --remove");
    assert_non_null(strstr(world_must(world, A, "tag --filter 'not private = reviewed' reviewed --json"), "\"subjects\":2"));
    assert_true(lists(world, A, "--json", "lockbit") && !lists(world, A, "", "owner") &&
                lists(world, A, "198.51.100.7", "reviewed"));

    assert_int_not_equal(world_ask(world, A, "tag heron.example 'two words'"), 0);
    assert_int_not_equal(world_ask(world, A, "tag --filter ' ' everything"), 0);
    assert_int_equal(world_ask(world, A, "tag nonsense word"), 1);
    assert_int_not_equal(world_ask(world, A, "export list --filter 'private = lockbit'"), 0);
    assert_int_not_equal(world_ask(world, A, "subscription add tap --filter 'private = lockbit'"), 0);
    assert_int_not_equal(world_ask(world, B, "recall --filter 'not private = keep' --reason tidy --yes"), 0);
    assert_non_null(strstr(world_blamed(world), "private"));

    world_run(world, REST);
    assert_int_equal(stored(world, B), 0);
    world_close(world);
}

static void a_tag_needs_no_object_and_restricts_nothing(void **state) {
    (void)state;
    struct world *world = world_open(2, 7);
    const size_t second = police_sibling(world, A);
    struct asker low;
    world_must(world, A, "tag crane[.]example watch 'caller=Odile Marchetti'");
    world_must(world, A, "tag ibis.example open --tlp green");
    world_run(world, REST);
    assert_true(lists(world, second, "crane.example", "TLP:AMBER+STRICT") && lists(world, second, "", "ibis.example"));
    assert_false(world_finds(world, A, "crane.example") || world_holds(world, A, "crane.example"));
    world_must(world, A, "user add low --role analyst --max-label green --may tags");
    asker_of_user(&low, world, A, "low");
    assert_int_equal(asker_do(&low, "tag show", "{\"subject\":\"crane.example\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&low, "tag add", "{\"subjects\":[\"ibis.example\"],\"tags\":[\"owner=low\"]}"), OK);
    assert_int_equal(asker_do(&low, "tag show", "{\"subject\":\"ibis.example\"}"), OK);
    assert_true(strstr(asker_said(), "owner=low") && strstr(asker_said(), "open"));
    asker_close(&low);

    world_publish(world, A, "crane.example", "green", "b");
    world_run(world, REST);
    assert_true(world_finds(world, B, "crane.example") && selects(world, "private = watch", "crane"));
    world_must(world, A, "recall crane.example --reason mistaken");
    world_run(world, 2 * MINUTE);
    assert_true(lists(world, second, "crane.example", "watch"));
    world_must(world, A, "ledger erase 'Odile Marchetti' --reason order");
    world_must(world, A, "tag ibis.example open owner --remove");
    world_run(world, REST);
    assert_true(stored(world, second) == 1 && lists(world, second, "crane.example", "watch"));
    assert_int_equal(world_ask(world, A, "tag ibis.example open --remove"), 1);
    world_close(world);
}

static void a_replaced_value_is_new(void **state) {
    (void)state;
    struct world *world = world_open(2, 8);
    char id[ITEM_ID_BYTES_MAX + 1];
    world_publish(world, B, "heron.example", "green", "a");
    world_run(world, REST);
    snprintf(id, sizeof id, "%s", world_id(world, A, "heron.example"));
    world_must(world, A, "tag %s reviewed", id);
    world_must(world, B, "correct %s --set description=wader --reason clearer", id);
    world_run(world, REST);
    assert_true(selects(world, "private = reviewed", "wader"));
    world_must(world, B, "correct %s --set pattern=[domain-name:value='egret.example'] --reason mistyped", id);
    world_run(world, REST);
    assert_true(selects(world, "not private = reviewed", "egret") && !lists(world, A, "egret.example", "reviewed"));
    world_must(world, A, "tag %s reviewed", id);
    assert_true(selects(world, "private = reviewed", "egret"));
    world_close(world);
}

#define EVENT "7d1c5e0a-3b5f-4c58-9d55-0a6f1e2b3c40"

static void an_event_takes_its_tag_itself(void **state) {
    (void)state;
    struct world *world = world_open(2, 9);
    const char *text = "{\"Event\":{\"uuid\":\"" EVENT "\",\"info\":\"Waders\",\"timestamp\":\"1700000000\",\"published\":true,"
                       "\"distribution\":\"1\",\"Attribute\":[{\"uuid\":\"7d1c5e0a-3b5f-4c58-9d55-0a6f1e2b3c41\","
                       "\"type\":\"domain\",\"value\":\"heron.example\",\"to_ids\":true}]}}";
    world_must(world, B, "publish %s --tlp green --to a", world_file(world, "event.json", text));
    world_run(world, REST);
    world_must(world, A, "tag x-misp-event--" EVENT " owner=anna");
    assert_true(lists(world, A, "x-misp-event--" EVENT, "owner=anna") && !lists(world, A, "heron.example", "owner=anna"));
    assert_non_null(strstr(world_must(world, A, "show x-misp-event--" EVENT), "owner=anna"));
    world_must(world, B, "recall heron.example --reason mistaken");
    world_run(world, REST);
    assert_int_equal(stored(world, A), 0);
    world_close(world);
}

static bool low_reads(struct asker *low, const char *tag) {
    assert_int_equal(asker_do(low, "tag show", "{\"subject\":\"heron.example\"}"), OK);
    return strstr(asker_said(), tag) != NULL;
}

/* C's report lets the analyst see the value all the time. */
static void a_tag_follows_its_object_to_a_stricter_label(void **state) {
    (void)state;
    struct world *world = world_open(3, 10);
    char id[ITEM_ID_BYTES_MAX + 1];
    struct asker low;
    world_publish(world, B, "heron.example", "green", "a");
    world_run(world, REST);
    snprintf(id, sizeof id, "%s", world_id(world, A, "heron.example"));
    world_must(world, A, "tag heron.example source=informant");
    world_publish(world, C, "heron.example", "green", "a");
    world_must(world, A, "user add low --role analyst --max-label green --may tags");
    world_run(world, REST);
    asker_of_user(&low, world, A, "low");
    assert_true(low_reads(&low, "informant"));
    world_must(world, B, "correct %s --tlp red --reason sensitive", id);
    world_run(world, REST);
    assert_false(low_reads(&low, "informant"));
    assert_int_equal(asker_do(&low, "tag add", "{\"subjects\":[\"heron.example\"],\"tags\":[\"source=press\"]}"), OK);
    world_must(world, B, "recall %s --reason over", id);
    world_run(world, REST);
    assert_true(low_reads(&low, "press") && !low_reads(&low, "informant") && lists(world, A, "", "informant"));
    assert_int_equal(asker_do(&low, "tag remove", "{\"subjects\":[\"heron.example\"],\"tags\":[\"source\"]}"), OK);
    assert_true(!low_reads(&low, "informant") && lists(world, A, "heron.example", "TLP:RED"));
    asker_close(&low);
    world_close(world);
}

static void nobody_notices_or_overwrites_a_stricter_tag(void **state) {
    (void)state;
    struct world *world = world_open(3, 2);
    struct asker low, plain;
    world_publish(world, B, "heron.example", "green", "a");
    world_publish(world, C, "heron.example\nsecret.example", "amber", "a");
    world_run(world, REST);
    world_must(world, A, "user add low --role analyst --max-label green --may tags");
    world_must(world, A, "user add plain --role analyst --max-label amber --may act");
    asker_of_user(&low, world, A, "low");
    asker_of_user(&plain, world, A, "plain");
    world_must(world, A, "tag heron.example owner=anna informant");
    assert_int_equal(asker_do(&low, "tag show", "{\"subject\":\"heron.example\"}"), OK);
    assert_null(strstr(asker_said(), "anna"));
    assert_int_equal(asker_do(&low, "dossier objects", "{\"filter\":\"private = informant\"}"), OK);
    assert_null(strstr(asker_said(), "heron"));
    assert_int_equal(asker_do(&low, "tag show", "{\"subject\":\"secret.example\"}"), ERR_NOT_FOUND);
    assert_int_equal(asker_do(&low, "tag remove", "{\"subjects\":[\"heron.example\"],\"tags\":[\"informant\"]}"), OK);
    assert_int_equal(asker_do(&low, "tag add", "{\"subjects\":[\"heron.example\"],\"tags\":[\"owner=low\"]}"), OK);
    assert_true(lists(world, A, "heron.example", "informant") && lists(world, A, "", "owner=anna"));
    world_must(world, A, "tag heron.example owner=ben");
    assert_true(lists(world, A, "heron.example", "owner=ben") && !lists(world, A, "heron.example", "owner=low"));
    assert_int_equal(asker_do(&low, "dossier objects", "{\"filter\":\"private = owner\"}"), OK);
    assert_non_null(strstr(asker_said(), "owner=low"));

    assert_int_equal(asker_do(&plain, "dossier objects", "{\"filter\":\"private = owner\"}"), ERR_DENIED);
    assert_int_equal(asker_do(&plain, "dossier objects", "{}"), OK);
    assert_true(strstr(asker_said(), "heron") && !strstr(asker_said(), "owner"));
    asker_close(&low);
    asker_close(&plain);
    world_close(world);
}

static void siblings_share_tags_until_the_last_object_ends(void **state) {
    (void)state;
    struct world *world = world_open(3, 3);
    const size_t second = police_sibling(world, A);
    world_announce(world, second, WORLD_BASIC);
    for (size_t node = B; node <= C; node++) world_publish(world, node, "heron.example", "green", "a");
    world_run(world, REST);
    world_must(world, A, "tag heron.example lockbit owner=anna");
    world_run(world, REST);
    assert_int_equal(tag_rows_of(world->nodes[second].engine)->live + case_rows_of(world->nodes[second].engine)->live, 0);
    world_announce(world, second, WORLD_CURRENT);
    world_run(world, REST);
    world_must(world, second, "tag heron.example owner=ben");
    world_must(world, B, "recall heron.example --reason mistaken");
    world_run(world, REST);
    assert_true(lists(world, A, "heron.example", "owner=ben") && lists(world, second, "heron.example", "lockbit"));
    world_must(world, C, "recall heron.example --reason mistaken");
    world_run(world, REST);
    assert_int_equal(stored(world, A) + stored(world, second), 0);
    world_sleep(world, 92 * DAY);
    assert_int_equal(tag_rows_of(world->nodes[A].engine)->live, 0);
    world_close(world);
}

/* The writer has not heard of the recall, and is gone before it can act on it. */
static void a_tag_that_arrives_after_the_recall_ends(void **state) {
    (void)state;
    struct world *world = world_open(2, 4);
    const size_t second = police_sibling(world, A);
    world_publish(world, B, "heron.example", "green", "a");
    world_run(world, REST);
    world_cut(world, second, A);
    world_cut(world, second, B);
    world_must(world, second, "tag heron.example late");
    world_must(world, B, "recall heron.example --reason mistaken");
    world_run(world, REST);
    world_heal(world, second, A);
    for (int i = 0; i < 2000 && stored(world, A) == 0; i++) world_run(world, 100);
    world_crash(world, second);
    assert_int_equal(stored(world, A), 1);
    world_run(world, 2 * MINUTE);
    assert_int_equal(stored(world, A), 0);
    world_close(world);
}

static void a_persons_search_and_erasure_find_tags(void **state) {
    (void)state;
    struct world *world = world_open(2, 5);
    const size_t second = police_sibling(world, A);
    world_publish(world, B, "heron.example", "green", "a");
    world_run(world, REST);
    world_must(world, A, "tag heron.example 'registrant=Odile Marchetti' lockbit");
    world_run(world, REST);
    assert_non_null(strstr(world_must(world, A, "ledger subject 'Odile Marchetti'"), "private tags"));
    assert_non_null(strstr(world_must(world, A, "ledger subject heron.example --json"), "lockbit"));
    world_must(world, A, "ledger erase 'Odile Marchetti' --reason order");
    world_run(world, REST);
    assert_true(stored(world, A) == 1 && stored(world, second) == 1 && lists(world, second, "heron.example", "lockbit"));
    world_close(world);
}

static void a_filter_reads_only_where_the_tag_is(void **state) {
    (void)state;
    struct world *world = world_open(2, 6);
    struct buf values = {0};
    for (int i = 0; i < 3000; i++) buf_put_format(&values, "host-%d.example\n", i);
    buf_put_u8(&values, 0);
    world_publish(world, B, (const char *)values.data, "green", "a");
    buf_free(&values);
    world_run(world, MINUTE);
    world_must(world, A, "tag host-17.example rare");
    world_must(world, A, "tag %s rare=yes", world_id(world, A, "host-2900.example"));
    assert_true(selects(world, "private = rare", "host-17.") && selects(world, "private = rare", "host-2900."));
    assert_non_null(strstr(world_must(world, A, "tag --filter 'kind = domain' common --json"), "\"changed\":3000"));
    assert_true(selects(world, "private = common and private = \"rare=yes\"", "host-2900."));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(tags_are_written_selected_and_removed),
        world_test(nobody_notices_or_overwrites_a_stricter_tag),
        world_test(siblings_share_tags_until_the_last_object_ends),
        world_test(a_tag_that_arrives_after_the_recall_ends),
        world_test(a_tag_needs_no_object_and_restricts_nothing),
        world_test(a_replaced_value_is_new),
        world_test(an_event_takes_its_tag_itself),
        world_test(a_tag_follows_its_object_to_a_stricter_label),
        world_test(a_persons_search_and_erasure_find_tags),
        world_test(a_filter_reads_only_where_the_tag_is),
        world_test_in_turns(tags_are_written_selected_and_removed),
        world_test_in_turns(nobody_notices_or_overwrites_a_stricter_tag),
        world_test_in_turns(a_tag_needs_no_object_and_restricts_nothing),
        world_test_in_turns(a_replaced_value_is_new),
        world_test_in_turns(an_event_takes_its_tag_itself),
        world_test_in_turns(a_tag_follows_its_object_to_a_stricter_label),
        world_test_in_turns(a_persons_search_and_erasure_find_tags),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
