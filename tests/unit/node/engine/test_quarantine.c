/* Quarantine entries: what creates and removes one, what a decision does, and that all of it is stored. */
#include "crypto/units.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/neverblock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NOW_MS 1790000000000u

static struct fixture fixture;
static struct engine engine; /* static because it is large; only the needed parts are set up */
static const uint8_t partner[AGENCY_ID_BYTES] = {7}, other[AGENCY_ID_BYTES] = {8}, own[AGENCY_ID_BYTES] = {9};
static uint64_t cursors;

/* A list that flags "popular-N.example". */
static struct lists *lists_make(void) {
    struct lists_writer writer = {0};
    struct lists *lists = NULL;
    char name[32];
    lists_write_list(&writer, &(struct lists_about){.name = "popular"});
    for (int i = 0; i < 400; i++) {
        snprintf(name, sizeof name, "popular-%d.example", i);
        lists_write_entry(&writer, LISTS_EXACT, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(name)});
    }
    assert_int_equal(lists_write_end(&writer), OK);
    assert_int_equal(lists_read(&lists, bytes_of_buf(&writer.out)), OK);
    buf_free(&writer.out);
    return lists;
}

static void engine_begin(void) {
    fixture_engine(&engine);
    engine.store = fixture.store;
    memcpy(engine.agency_id, own, sizeof own);
    neverblock_of(&engine)->lists = lists_make();
    random_init_kernel(&engine.random);
    assert_int_equal(quarantine_load(&engine), OK);
    /* The first start stores the terms of blocking, and resets the consumers. */
    store_wait(fixture.store);
    for (uint64_t ticket; store_completed(fixture.store, &ticket) == OK;) assert_int_equal(ticket, 0);
    quarantine_of(&engine)->fence = false;
}

static void engine_end(void) {
    quarantine_free(&engine);
    lists_free(neverblock_of(&engine)->lists);
    buf_free(&engine.scratch);
}

static int setup(void **state) {
    (void)state;
    fixture_setup(&fixture, 0);
    cursors = 0;
    engine_begin();
    return 0;
}

static int teardown(void **state) {
    (void)state;
    engine_end();
    fixture_teardown(&fixture);
    fixture_engine_end(&engine);
    return 0;
}

static void restart(void) {
    engine_end();
    fixture_close(&fixture);
    fixture_open(&fixture);
    engine_begin();
}

/* --- objects --- */

struct object {
    struct item item;
    struct page_head head;
    struct quarantine_object view;
    char value[64], second[64];
};

static void object_make(struct object *object, const uint8_t *agency_id, uint64_t day, const char *value, const char *second) {
    memset(object, 0, sizeof *object);
    object->head = (struct page_head){.cursor = ++cursors, .item_count = 1, .arrived_ms = NOW_MS + day * DAY_MS};
    memcpy(object->head.agency_id, agency_id, AGENCY_ID_BYTES);
    snprintf(object->value, sizeof object->value, "%s", value);
    object->item.type = bytes_of_text("indicator");
    object->item.id = bytes_of_text("indicator--1");
    object->item.modified_ms = object->head.arrived_ms;
    object->item.observables[object->item.observable_count++] =
        (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(object->value)};
    snprintf(object->second, sizeof object->second, "%s", second ? second : "");
    if (second)
        object->item.observables[object->item.observable_count++] =
            (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(object->second)};
    object->view = (struct quarantine_object){&object->head, object->head.agency_id, object->head.cursor, &object->item};
}

static void arrive(struct object *object, const uint8_t *agency_id, uint64_t day, const char *value, const char *second) {
    struct store_batch *batch = store_batch_new(fixture.store);
    object_make(object, agency_id, day, value, second);
    quarantine_arrived(&engine, batch, &(struct arrived){&object->head, object->head.cursor, &object->item});
    quarantine_stored(&engine, batch);
    fixture_commit(&fixture, batch);
}

static void leave(struct object *object) {
    struct store_batch *batch = store_batch_new(fixture.store);
    const struct withdrawn withdrawn = {object->view.head, object->view.author, object->view.cursor, object->view.item, 0};
    quarantine_withdrawn(&engine, batch, &withdrawn);
    quarantine_stored(&engine, batch);
    fixture_commit(&fixture, batch);
}

static enum quarantine_reason reason_of(const struct object *object) { return quarantine_verdict(&engine, &object->view).reason; }

static enum err decide(uint32_t number, enum quarantine_decision decision) {
    static struct quarantine_entry entry;
    enum err err = quarantine_decide(&engine, NULL, number, decision, &entry);
    store_wait(fixture.store);
    for (uint64_t ticket; store_completed(fixture.store, &ticket) == OK;) assert_int_equal(ticket, 0);
    return err;
}

/* --- tests --- */

/* A flagged value is quarantined; the object's other values and this agency's own publications are not. */
static void test_flagged(void **state) {
    static struct object flagged, mixed, mine, plain, again;
    (void)state;
    arrive(&flagged, partner, 0, "popular-1.example", NULL);
    arrive(&mixed, partner, 0, "popular-1.example", "evil.example");
    arrive(&mine, own, 0, "popular-1.example", NULL);
    arrive(&plain, partner, 0, "evil.example", NULL);
    assert_int_equal(reason_of(&flagged), QUARANTINE_FLAGGED);
    assert_int_equal(reason_of(&mixed), 0);
    assert_int_equal(reason_of(&mine), 0);
    assert_int_equal(reason_of(&plain), 0);
    assert_int_equal(quarantine_sums(&engine).entries, 1);
    assert_int_equal(quarantine_sums(&engine).objects, 2);
    /* Decisions survive a restart, and apply when the same value arrives again. */
    assert_int_equal(decide(1, QUARANTINE_RELEASE), OK);
    assert_true(quarantine_of(&engine)->fence);
    restart();
    arrive(&again, partner, 3, "popular-1.example", NULL);
    assert_int_equal(reason_of(&flagged), 0);
    assert_int_equal(reason_of(&again), 0);
    assert_int_equal(decide(1, QUARANTINE_REFUSE), OK);
    restart();
    assert_int_equal(reason_of(&again), QUARANTINE_FLAGGED);
    assert_int_equal(decide(1, QUARANTINE_REFUSE), ERR_EXISTS);
    assert_int_equal(decide(7, QUARANTINE_REFUSE), ERR_NOT_FOUND);
    /* An entry is deleted with its last object, and its number is never reused. */
    leave(&flagged);
    leave(&mixed);
    leave(&again);
    assert_int_equal(quarantine_of(&engine)->sources[0]->count, 0);
    restart();
    arrive(&again, partner, 3, "popular-2.example", NULL);
    assert_int_equal(quarantine_of(&engine)->sources[0]->entries[0].number, 2);
}

/* A decision to always release applies only to one source and one reason for quarantine. */
static void test_always(void **state) {
    static struct object first, second, others;
    (void)state;
    arrive(&first, partner, 0, "popular-1.example", NULL);
    arrive(&second, partner, 0, "popular-2.example", NULL);
    arrive(&others, other, 0, "popular-1.example", NULL);
    assert_int_equal(decide(1, QUARANTINE_RELEASE_ALWAYS), OK);
    assert_int_equal(reason_of(&first), 0);
    assert_int_equal(reason_of(&second), 0);
    assert_int_equal(reason_of(&others), QUARANTINE_FLAGGED);
    assert_int_equal(quarantine_sums(&engine).entries, 1);
    assert_int_equal(decide(1, QUARANTINE_UNDO), OK);
    assert_int_equal(reason_of(&first), QUARANTINE_FLAGGED);
}

/* Beyond a limit, values share one entry, so a partner can create only so many entries. */
static void test_bounds(void **state) {
    static struct object object;
    char value[32];
    (void)state;
    for (int i = 0; i < 400; i++) {
        snprintf(value, sizeof value, "popular-%d.example", i);
        arrive(&object, partner, 0, value, NULL);
        assert_int_equal(reason_of(&object), QUARANTINE_FLAGGED);
    }
    assert_int_equal(quarantine_of(&engine)->sources[0]->count, QUARANTINE_VALUES_MAX + 1);
    assert_int_equal(quarantine_sums(&engine).objects, 400);
    assert_int_equal(decide(QUARANTINE_VALUES_MAX + 1, QUARANTINE_RELEASE), OK);
    assert_int_equal(reason_of(&object), 0);
}

/* A jump in a source's volume creates one quarantine entry, even across a restart, and affects no other source. */
static void test_jump(void **state) {
    static struct object usual, object, others;
    (void)state;
    for (uint64_t day = 0; day < 10; day++)
        for (int i = 0; i < 5; i++) arrive(&usual, partner, day, "evil.example", NULL);
    for (int i = 0; i < 500; i++) {
        if (i == 250) restart();
        arrive(&object, partner, 10, "evil.example", NULL);
    }
    arrive(&others, other, 10, "evil.example", NULL);
    assert_int_equal(reason_of(&usual), 0);
    assert_int_equal(reason_of(&object), QUARANTINE_JUMP);
    assert_int_equal(reason_of(&others), 0);
    assert_int_equal(quarantine_sums(&engine).entries, 1);
    assert_true(quarantine_sums(&engine).objects >= 400);
    assert_int_equal(decide(1, QUARANTINE_REFUSE), OK);
    arrive(&object, partner, 10, "evil.example", NULL);
    assert_int_equal(reason_of(&object), QUARANTINE_JUMP);
    assert_int_equal(quarantine_sums(&engine).entries, 0);
    arrive(&object, partner, 11, "evil.example", NULL);
    assert_int_equal(reason_of(&object), 0);
    assert_int_equal(decide(1, QUARANTINE_RELEASE), OK);
    assert_int_equal(quarantine_of(&engine)->sources[0]->count, 0);
}

/* Everything that a source published since its first false report waits for a decision, also across a restart. The decision then
   applies to what had arrived by that time. */
static void test_errors(void **state) {
    static struct object before, first, second, later, others;
    const struct quarantine_errors found = {.agency_id = partner,
                                            .day = 20000,
                                            .reports = 30,
                                            .errors = 25,
                                            .first = 2,
                                            .objects = 1,
                                            .list = "",
                                            .knowing = {other, own},
                                            .knowing_count = 2};
    char why[QUARANTINE_WHY_BYTES];
    (void)state;
    arrive(&before, partner, 0, "evil.example", NULL);
    quarantine_errors_begin(&engine);
    arrive(&first, partner, 0, "fine.example", NULL);
    arrive(&others, other, 0, "fine.example", NULL);
    assert_int_equal(quarantine_errors_decided(&engine, partner), 0);
    quarantine_errors_found(&engine, &found);
    quarantine_errors_found(&engine, &found); /* a second report changes nothing */
    assert_true(quarantine_of(&engine)->fence);
    arrive(&second, partner, 0, "more.example", NULL);
    restart();
    assert_int_equal(reason_of(&before), 0);
    assert_int_equal(reason_of(&others), 0);
    assert_int_equal(reason_of(&first), QUARANTINE_ERRORS);
    assert_int_equal(reason_of(&second), QUARANTINE_ERRORS);
    assert_int_equal(quarantine_of(&engine)->sources[0]->count, 1);
    const struct quarantine_entry *entry = &quarantine_of(&engine)->sources[0]->entries[0];
    quarantine_errors_why(&engine, why, sizeof why, entry);
    assert_non_null(strstr(why, "25 of 30 reports"));
    assert_true(quarantine_errors_decided(&engine, partner) == UINT64_MAX);
    assert_int_equal(decide(1, QUARANTINE_REFUSE), OK);
    arrive(&later, partner, 0, "next.example", NULL);
    assert_int_equal(reason_of(&second), QUARANTINE_ERRORS);
    assert_int_equal(reason_of(&later), 0);
    assert_int_equal(quarantine_errors_decided(&engine, partner), second.view.cursor);
    assert_int_equal(decide(1, QUARANTINE_RELEASE), OK);
    assert_int_equal(reason_of(&second), 0);
    assert_int_equal(quarantine_errors_decided(&engine, partner), second.view.cursor);
}

static void test_row(void **state) {
    static struct quarantine_entry entry = {.number = 3,
                                            .reason = QUARANTINE_FLAGGED,
                                            .state = QUARANTINE_REFUSED,
                                            .since_ms = 5,
                                            .objects = 7,
                                            .first = 11,
                                            .last = 13,
                                            .kind = OBSERVABLE_DOMAIN,
                                            .value_bytes = 4,
                                            .value = "a.be",
                                            .list = "popular"},
                                   read;
    struct buf out = {0};
    (void)state;
    quarantine_row_write(&out, &entry);
    assert_int_equal(quarantine_row_read(&read, bytes_of_buf(&out)), OK);
    assert_memory_equal(&read, &entry, sizeof entry);
    for (size_t size = 0; size < out.size; size++)
        assert_int_equal(quarantine_row_read(&read, bytes_of(out.data, size)), ERR_FORMAT);
    buf_free(&out);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_flagged, setup, teardown),
        cmocka_unit_test_setup_teardown(test_always, setup, teardown),
        cmocka_unit_test_setup_teardown(test_bounds, setup, teardown),
        cmocka_unit_test_setup_teardown(test_jump, setup, teardown),
        cmocka_unit_test_setup_teardown(test_errors, setup, teardown),
        cmocka_unit_test(test_row),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
