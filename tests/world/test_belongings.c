/* A file that is linked to a person, and a comment on one, have that person's conditions
   (node/engine/holdings/objects/personal.h). */
#include "node/client/link.h"
#include "node/control/fetch_wire.h"
#include "node/control/page_record.h"
#include "node/live/mirror_message.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/diode.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define HOOK    "max-label: TLP:AMBER"
#define TO_B    "--tlp amber --to b"
#define SETTLE  (4 * SECOND)
#define PART    "artifact--2f6b8c14-7d03-4e59-9a21-000000000001"
#define PICTURE "file--2f6b8c14-7d03-4e59-9a21-000000000002"
#define DATES   "\"spec_version\":\"2.1\",\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":\"2020-01-01T00:00:00.000Z\""

/* A file's three objects without any mark, as earlier releases send them. */
static const char part[] = "{\"type\":\"artifact\",\"spec_version\":\"2.1\",\"id\":\"" PART "\",\"payload_bin\":\"cGl4ZWxz\"}";
static const char picture[] = "{\"type\":\"file\",\"spec_version\":\"2.1\",\"id\":\"" PICTURE
                              "\",\"name\":\"mugshot.jpg\",\"x_comity_parts\":[\"" PART "\"]}";
static const char tie[] =
    "{\"type\":\"relationship\"," DATES ",\"id\":\"relationship--2f6b8c14-7d03-4e59-9a21-000000000003\","
    "\"relationship_type\":\"related-to\",\"source_ref\":\"" PICTURE "\",\"target_ref\":\"" PERSON_ID(1) "\"}";

static void object_send(struct world *world, const char *text) {
    world_must(world, A, "publish %s " TO_B, world_file(world, "object.json", text));
    world_run(world, SETTLE);
}

static void person_send(struct world *world, const char *id, const char *options) {
    const char *path = police_person(world, id, "Ivo Example", "1979-03-04", "");
    if (options[0])
        world_must(world, A, "publish %s " TO_B " %s", path, options);
    else
        police_unmarked(world, A, path, B);
}

static bool inside(struct diode *diode, const char *text) {
    diode_pass(diode, false);
    return police_says(diode->world, diode->inner, "feed --json", text);
}

static void a_persons_file_and_comments_stay_outside(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 1, HOOK ", gets: [discussions]");
    struct world *world = diode.world;
    person_send(world, PERSON_ID(1), "");
    object_send(world, part);
    assert_false(inside(&diode, PART)); /* nobody knows yet whose it is */
    object_send(world, picture);
    assert_true(inside(&diode, PART));
    world_must(world, B, "comment add " PICTURE " --text 'a good likeness'");
    assert_true(inside(&diode, "a good likeness"));
    object_send(world, tie);
    world_must(world, B, "comment add " PERSON_ID(1) " --text 'has moved house'");
    const char *const kept[] = {PART, "mugshot", "related-to", "a good likeness", "has moved house"};
    for (size_t i = 0; i < countof(kept); i++)
        if (inside(&diode, kept[i])) fail_msg("%s has crossed", kept[i]);
    assert_says(world, B, "why " PICTURE " oneway", "hook.personal");
    /* The end of the record does not set its photograph free, and does not erase an older one. */
    world_must(world, A, "recall " PERSON_ID(1) " --reason mistaken");
    world_run(world, MINUTE);
    world_stop(world, B);
    world_start(world, B);
    assert_false(inside(&diode, "mugshot"));
    assert_true(world_holds(world, B, "mugshot"));
    diode.hook = HOOK ", personal-data: yes";
    assert_true(inside(&diode, "mugshot"));
    world_close(world);
}

static void an_erasure_does_not_set_a_photograph_free(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 6, HOOK);
    struct world *world = diode.world;
    person_send(world, PERSON_ID(1), "");
    object_send(world, part);
    object_send(world, picture);
    object_send(world, tie);
    world_must(world, B, "ledger erase 'Ivo Example 1979-03-04' --reason 'order 2'");
    world_run(world, MINUTE);
    assert_false(world_holds(world, B, "related-to"));
    assert_true(world_holds(world, B, "mugshot"));
    assert_false(inside(&diode, "mugshot"));
    assert_false(inside(&diode, "cGl4ZWxz"));
    world_close(world);
}

static void another_tools_note_and_link_stay_outside(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 7, HOOK);
    struct world *world = diode.world;
    person_send(world, PERSON_ID(1), "");
    object_send(world, picture);
    object_send(world, "{\"type\":\"relationship\"," DATES ",\"id\":\"relationship--2f6b8c14-7d03-4e59-9a21-000000000004\","
                       "\"relationship_type\":\"depicts\",\"source_ref\":\"" PICTURE "\",\"target_ref\":\"" PERSON_ID(1) "\"}");
    object_send(world, "{\"type\":\"note\"," DATES ",\"id\":\"note--2f6b8c14-7d03-4e59-9a21-000000000005\","
                       "\"content\":\"is in custody\",\"object_refs\":[\"" PERSON_ID(1) "\"]}");
    assert_false(inside(&diode, "mugshot"));
    world_must(world, A, "recall " PERSON_ID(1) " --reason mistaken");
    world_run(world, MINUTE);
    assert_false(inside(&diode, "is in custody"));
    diode.hook = HOOK ", personal-data: yes";
    assert_true(inside(&diode, "is in custody"));
    world_close(world);
}

static void an_organisations_file_crosses(void **state) {
    struct diode diode;
    (void)state;
    diode_open(&diode, 2, HOOK);
    object_send(diode.world, part);
    object_send(diode.world, picture);
    object_send(diode.world, tie);
    assert_false(inside(&diode, "mugshot"));
    object_send(diode.world, "{\"type\":\"identity\"," DATES
                             ",\"id\":\"" PERSON_ID(1) "\",\"name\":\"Example Ltd\",\"identity_class\":\"organization\"}");
    assert_true(inside(&diode, "mugshot"));
    assert_true(inside(&diode, "cGl4ZWxz"));
    world_close(diode.world);
}

static enum err personal_count(void *count, const struct page_record *record) {
    struct item item;
    struct buf message = {0};
    struct mirror_put put;
    const struct bytes word = bytes_of_text("-");
    assert_int_equal(item_decode(&item, record->encoded), OK);
    const struct live_object object = {.id = item.id, .author = word, .label = word, .type = item.type, .text = item.text};
    mirror_object_write(&message, &object, record, &item, &(struct blockable){0});
    assert_true(mirror_put_read(&put, bytes_of_buf(&message)));
    *(size_t *)count += put.personal;
    buf_free(&message);
    return OK;
}

static size_t personal_for_a_sink(struct world *world) {
    size_t count = 0;
    struct asker sink;
    struct fetch_end end = {.more = true};
    struct fetch_question asked = {.exit = POLICY_LIVE,
                                   .who = bytes_of_text("sink"),
                                   .labels = FETCH_LABELS_ALL,
                                   .scope.any = true,
                                   .fresh = true,
                                   .kind = FETCH_KIND_CLIENT,
                                   .keeps = true};
    asker_of_principal(
        &sink, world, B,
        &(struct principal){
            .role = BY_CLIENT, .name = "sink", .labels = FETCH_LABELS_ALL, .exits = 1u << POLICY_LIVE, .scope.any = true});
    for (; end.more; asked.at = end.at, asked.fresh = false)
        asker_exchange(&sink, QUESTION_OF(TAKE, fetch_question, &asked, TOLD(mirror_end, &end), .part = link_page,
                                          .context = &(struct link_records){personal_count, &count}));
    asker_close(&sink);
    return count;
}

static void a_sink_is_told_what_belongs_to_a_person(void **state) {
    struct world *world = world_open(2, 3);
    (void)state;
    person_send(world, PERSON_ID(1), "");
    object_send(world, part);
    object_send(world, picture);
    assert_int_equal(personal_for_a_sink(world), 0);
    object_send(world, tie);
    assert_int_equal(personal_for_a_sink(world), 3);
    world_close(world);
}

static void a_third_country_gets_no_belongings_unmarked(void **state) {
    struct world *world = world_open(3, 4);
    (void)state;
    person_send(world, PERSON_ID(1), "");
    police_unmarked(world, C, police_person(world, PERSON_ID(2), "Una Example", "1981-07-19", ""), A);
    object_send(world, part);
    object_send(world, picture);
    object_send(world, tie);
    world_must(world, A, "trust third-country c");
    world_refused(world, A, "third country", "comment add " PERSON_ID(2) " --text 'has moved house'");
    assert_int_not_equal(
        world_ask(world, A, "publish %s --file --linked-to " PERSON_ID(1) " --tlp amber --to c", police_photograph(world, 900)), 0);
    assert_non_null(strstr(world_said(world), "third country"));
    world_must(world, A, "publish %s --file --tlp amber --to c", police_photograph(world, 900));
    assert_says(world, A, "why " PART " c", "third country");
    world_close(world);
}

/* Publishes a photograph, and returns its JSON as b has it. */
static const char *linked_send(struct world *world, const char *name, const char *options) {
    static unsigned count;
    world_must(world, A, "publish %s --file " TO_B " %s", world_file(world, name, count++ % 2 ? "one" : "other"), options);
    world_run(world, SETTLE);
    return world_must(world, B, "search %s --json", name);
}

static void a_new_file_is_kept_as_long_as_its_persons(void **state) {
    struct world *world = world_open(2, 5);
    char options[200], sooner[64], later[64];
    (void)state;
    snprintf(sooner, sizeof sooner, "%s", world_date(world, HOUR));
    snprintf(later, sizeof later, "%s", world_date(world, 3 * HOUR));
    police_policy(world, A, "reason_for_looking: yes\n");
    snprintf(options, sizeof options, "--personal --purpose investigation --legal-basis 'order 9' --retain-until %s", sooner);
    person_send(world, PERSON_ID(1), options);
    snprintf(options, sizeof options, "--personal --purpose investigation --legal-basis 'order 9' --retain-until %s", later);
    person_send(world, PERSON_ID(2), options);
    const char *alone = linked_send(world, "alone.jpg", "--linked-to " PERSON_ID(1));
    assert_non_null(strstr(alone, "\"personal\":true"));
    assert_non_null(strstr(alone, "order 9"));
    linked_send(world, "together.jpg", "--linked-to " PERSON_ID(2) " --linked-to " PERSON_ID(1));
    snprintf(options, sizeof options, "--linked-to " PERSON_ID(1) " --retain-until %s", world_date(world, DAY));
    linked_send(world, "chosen.jpg", options);
    world_sleep(world, 2 * HOUR);
    assert_false(world_finds(world, B, "alone.jpg"));
    assert_true(world_finds(world, B, "together.jpg"));
    world_sleep(world, 2 * HOUR);
    assert_false(world_finds(world, B, "together.jpg"));
    assert_true(world_finds(world, B, "chosen.jpg"));
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        world_test(a_persons_file_and_comments_stay_outside), world_test(an_organisations_file_crosses),
        world_test(another_tools_note_and_link_stay_outside), world_test(an_erasure_does_not_set_a_photograph_free),
        world_test(a_sink_is_told_what_belongs_to_a_person),  world_test(a_third_country_gets_no_belongings_unmarked),
        world_test(a_new_file_is_kept_as_long_as_its_persons)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
