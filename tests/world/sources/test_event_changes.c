/* A MISP event changes around entries that the agency has corrected or ended. histories/week.h has the common cases. */
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define UUID(n)  "7c2f4e8" #n "-3b5a-4d69-8e17-2a9c6b0d5f43"
#define DOMAIN   "indicator--" UUID(1)
#define PERSON   "identity--" UUID(2)
#define PERSONAL "--personal --purpose investigation --legal-basis order --retain-until 2099-01-01T00:00:00Z"

struct event {
    const char *title, *tags, *value;
    uint64_t changed_s, edited_s; /* the event's timestamp, and that of its entries */
};

static uint64_t now_s(const struct world *world) { return world_now_ms(world) / 1000; }

static struct event event_begin(const struct world *world) {
    return (struct event){"first", "{\"name\":\"tlp:green\"}", "wrong.example", now_s(world), now_s(world)};
}

static void send(struct world *world, size_t node, const struct event *event, const char *entries, const char *how) {
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "{\"Event\":{\"uuid\":\"" UUID(0) "\",\"info\":\"%s\",\"date\":\"2024-03-01\",\"distribution\":\"3\","
                                                     "\"timestamp\":\"%llu\",\"Tag\":[%s],%s}}",
                   event->title, (unsigned long long)event->changed_s, event->tags, entries);
    world_must(world, node, "publish %s %s", world_file(world, "event", text), how);
    world_run(world, 10 * SECOND);
}

static void publish(struct world *world, size_t node, const struct event *event, const char *how) {
    char entries[512];
    (void)snprintf(entries, sizeof entries,
                   "\"Attribute\":[{\"uuid\":\"" UUID(1) "\",\"type\":\"domain\",\"category\":\"Network activity\","
                                                         "\"value\":\"%s\",\"to_ids\":true,\"timestamp\":\"%llu\"}]",
                   event->value, (unsigned long long)event->edited_s);
    send(world, node, event, entries, how);
}

static void retitle(struct world *world, struct event *event, const char *title) {
    event->title = title;
    event->changed_s = now_s(world);
}

static void act(struct world *world, const char *line) {
    world_must(world, A, "%s", line);
    world_run(world, 10 * SECOND);
}

static bool has(struct world *world, size_t node, const char *text) {
    (void)world_ask(world, node, "feed --json");
    return strstr(world_said(world), text) != NULL;
}

#define CORRECT "correct " DOMAIN " --set pattern=[domain-name:value='right.example'] --reason slip"

/* Tags that were corrected stay so through a second correction. The reason is not repeated to further readers. */
static void test_corrected_tags_stay(void **state) {
    struct world *world = *state = world_open(3, 1);
    struct event event = event_begin(world);
    event.tags = "{\"name\":\"tlp:green\"},{\"name\":\"blamed\"}";
    publish(world, A, &event, "--to b");
    act(world, "correct " DOMAIN " --set labels=[\"cleared\"] --reason slip");
    act(world, CORRECT);
    retitle(world, &event, "second");
    publish(world, A, &event, "--to b,c");
    for (size_t node = B; node <= C; node++) {
        assert_true(has(world, node, "second") && has(world, node, "'right.example'") && has(world, node, "cleared"));
        assert_false(has(world, node, "blamed") || has(world, node, "slip"));
    }
    publish(world, A, &event, "--to b,c");
    assert_true(has(world, B, "'right.example'"));
    assert_non_null(strstr(world_must(world, C, "correct show " DOMAIN), "pattern"));
    world_close(world);
}

static void test_an_old_file_lowers_no_corrected_label(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b");
    act(world, CORRECT);
    publish(world, A, &event, "--tlp amber --to b");
    assert_true(has(world, B, "TLP:AMBER") && has(world, B, "'right.example'"));
    publish(world, A, &event, "--to b");
    assert_true(has(world, B, "TLP:AMBER") && has(world, B, "'right.example'"));
    world_close(world);
}

static void test_a_new_value_needs_no_timestamp(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b");
    act(world, CORRECT);
    event.value = "other.example";
    event.changed_s = now_s(world);
    publish(world, A, &event, "--to b");
    assert_true(has(world, B, "'other.example'"));
    world_close(world);
}

/* Two timers publish one event under two labels. A new timestamp makes no version, and recalls nothing. */
static void test_two_labels_for_two_readers(void **state) {
    struct world *world = *state = world_open(3, 1);
    struct event event = event_begin(world);
    for (int round = 0; round < 2; round++) {
        publish(world, A, &event, "--to b");
        publish(world, A, &event, "--tlp amber --to c");
        assert_true(has(world, B, "TLP:GREEN") && has(world, C, "TLP:AMBER"));
        event.changed_s = now_s(world);
    }
    world_close(world);
}

/* No tag changes here, only the option. A later event counts like a new `modified`. */
static void test_back_to_a_stricter_label(void **state) {
    struct world *world = *state = world_open(3, 1);
    struct event event = event_begin(world);
    event.tags = "";
    publish(world, A, &event, "--tlp amber --to b");
    event.changed_s = now_s(world);
    publish(world, A, &event, "--tlp green --to b,c");
    assert_true(has(world, B, "TLP:GREEN") && has(world, C, "TLP:GREEN"));
    event.changed_s = now_s(world);
    publish(world, A, &event, "--tlp amber --to b");
    assert_true(has(world, B, "TLP:AMBER"));
    assert_false(has(world, C, "wrong.example"));
    world_close(world);
}

static bool label_stays(struct world *world, const char *how) {
    const char *said = world_must(world, A, "publish %s --own-source lab %s", world_file(world, "list", "listed.example\n"), how);
    const bool stays = strstr(said, "that label stays") != NULL;
    world_run(world, 10 * SECOND);
    return stays;
}

/* A plain list has no date, so it may be an old file. An edition is its list's last word. */
static void test_a_list_goes_back_to_a_stricter_label(void **state) {
    struct world *world = *state = world_open(3, 1);
    assert_false(label_stays(world, "--tlp amber --to b") || label_stays(world, "--tlp green --to c"));
    assert_false(label_stays(world, "--tlp amber --to b") || label_stays(world, "--tlp green --to b"));
    world_close(world);
    world = *state = world_open(2, 1);
    assert_false(label_stays(world, "--tlp amber --to b") || label_stays(world, "--tlp green --to b"));
    assert_true(label_stays(world, "--tlp amber --to b") && has(world, B, "TLP:GREEN"));
    char again[128];
    (void)snprintf(again, sizeof again, "--tlp amber --to b --again %.47s", strstr(world_said(world), "indicator--"));
    assert_true(!label_stays(world, again) && has(world, B, "TLP:AMBER"));
    world_close(world);
    world = *state = world_open(2, 1);
    assert_false(label_stays(world, "--tlp amber --to b --edition l") || label_stays(world, "--tlp green --to b --edition l"));
    assert_true(!label_stays(world, "--tlp amber --to b --edition l") && has(world, B, "TLP:AMBER"));
    world_close(world);
}

static bool disputed(struct world *world, size_t node, const char *value) {
    return strstr(world_must(world, node, "search %s --json", value), "\"false-positive\":1") != NULL;
}

static void test_a_false_positive_stays_with_its_value(void **state) {
    struct world *world = *state = world_open(3, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b,c");
    world_must(world, B, "sighting " DOMAIN " --false-positive");
    world_run(world, 10 * SECOND);
    act(world, "correct " DOMAIN " --set name=other --reason slip");
    assert_true(disputed(world, A, "wrong.example") && disputed(world, B, "wrong.example"));
    act(world, CORRECT);
    retitle(world, &event, "second");
    publish(world, A, &event, "--to b,c");
    assert_false(disputed(world, A, "right.example") || disputed(world, B, "right.example"));
    world_must(world, C, "sighting " DOMAIN " --false-positive");
    world_run(world, 10 * SECOND);
    assert_true(disputed(world, A, "right.example"));
    world_close(world);
}

static void test_an_added_node_keeps_the_correction(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b");
    act(world, CORRECT);
    const size_t added = world_join(world, "--from %s", world_dir(world, A));
    world_start(world, added);
    world_run(world, 2 * MINUTE);
    retitle(world, &event, "second");
    publish(world, added, &event, "--to b");
    assert_true(has(world, B, "'right.example'"));
    world_close(world);
}

static void test_an_erased_attribute_stays_out(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b");
    act(world, "ledger erase wrong.example --reason request");
    retitle(world, &event, "second");
    publish(world, A, &event, "--to b");
    assert_false(world_finds(world, B, "wrong.example"));
    publish(world, A, &event, "--to b --again " DOMAIN);
    assert_true(world_finds(world, B, "wrong.example"));
    world_close(world);
}

/* The correction ends with the attribute, so there is nothing to carry when the attribute returns as it was. */
static void test_a_wrong_attribute_does_not_return(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    publish(world, A, &event, "--to b");
    act(world, CORRECT);
    retitle(world, &event, "second");
    send(world, A, &event, "\"Attribute\":[]", "--to b --recall-missing");
    assert_false(has(world, B, ".example'"));
    retitle(world, &event, "third");
    publish(world, A, &event, "--to b");
    assert_false(has(world, B, ".example'"));
    publish(world, A, &event, "--to b --again " DOMAIN);
    assert_true(has(world, B, "'wrong.example'"));
    world_close(world);
}

static void person_publish(struct world *world, const struct event *event) {
    char entries[1024];
    (void)snprintf(
        entries, sizeof entries,
        "\"Object\":[{\"uuid\":\"" UUID(
            2) "\",\"name\":\"person\",\"Attribute\":["
               "{\"uuid\":\"" UUID(3) "\",\"type\":\"full-name\",\"object_relation\":\"full-name\",\"value\":\"Anna Example\","
                                      "\"timestamp\":\"1700000000\"},"
                                      "{\"uuid\":\"" UUID(
                                          4) "\",\"type\":\"date-of-birth\",\"object_relation\":\"date-of-birth\",\"value\":\"%s\","
                                             "\"timestamp\":\"%llu\"}]}]",
        event->value, (unsigned long long)event->edited_s);
    send(world, A, event, entries, "--to b " PERSONAL);
}

static void test_a_person_changes_with_any_attribute(void **state) {
    struct world *world = *state = world_open(2, 1);
    struct event event = event_begin(world);
    event.value = "1980-04-03";
    person_publish(world, &event);
    act(world, "correct " PERSON " --set date_of_birth=1980-03-04 --reason swapped");
    retitle(world, &event, "second");
    person_publish(world, &event);
    assert_true(has(world, B, "second") && has(world, B, "1980-03-04") && !has(world, B, "1980-04-03"));
    act(world, "recall " PERSON " --reason mistake");
    retitle(world, &event, "third");
    person_publish(world, &event);
    assert_false(has(world, B, "Anna"));
    event.value = "1981-01-01";
    event.changed_s = event.edited_s = now_s(world);
    person_publish(world, &event);
    assert_true(has(world, B, "1981-01-01"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(test_corrected_tags_stay),
        world_test(test_an_old_file_lowers_no_corrected_label),
        world_test(test_a_new_value_needs_no_timestamp),
        world_test(test_two_labels_for_two_readers),
        world_test(test_back_to_a_stricter_label),
        world_test(test_a_list_goes_back_to_a_stricter_label),
        world_test(test_a_false_positive_stays_with_its_value),
        world_test(test_an_added_node_keeps_the_correction),
        world_test(test_an_erased_attribute_stays_out),
        world_test(test_a_wrong_attribute_does_not_return),
        world_test(test_a_person_changes_with_any_attribute),
        world_test_in_turns(test_corrected_tags_stay),
        world_test_in_turns(test_an_old_file_lowers_no_corrected_label),
        world_test_in_turns(test_back_to_a_stricter_label),
        world_test_in_turns(test_a_list_goes_back_to_a_stricter_label),
        world_test_in_turns(test_a_wrong_attribute_does_not_return),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
