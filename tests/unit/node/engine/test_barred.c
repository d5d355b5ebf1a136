/* A recalled object does not return by itself, whether with a new timestamp, from a list, or after a restart. It returns if it is
   published on purpose or with new content. */
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/store_fixture.h"
#include "tests/unit/support/fixture_engine.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/memory/memory.h"
#include "node/store/keys.h"
#include "node/store/read_failures.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define GOOGLE "[domain-name:value = 'a.example']"
#define BETTER "[domain-name:value = 'b.example']"

static struct fixture fixture;
static struct engine engine; /* static because it is large; only the needed parts are set up */

static int setup(void **state) {
    (void)state;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    return ends_load(&engine) == OK ? 0 : -1;
}

static void settle(void) {
    uint64_t ticket;
    store_wait(engine.store);
    while (store_completed(engine.store, &ticket) == OK) continue;
}

static int teardown(void **state) {
    (void)state;
    ends_free(&engine);
    settle();
    memory_free(&engine);
    fixture_teardown(&fixture);
    fixture_engine_end(&engine);
    return 0;
}

static void restart(void) {
    settle();
    ends_free(&engine);
    memory_free(&engine);
    fixture_close(&fixture);
    fixture_open(&fixture);
    engine.store = fixture.store;
    assert_int_equal(ends_load(&engine), OK);
}

static const struct item *version(const char *pattern, int modified) {
    static struct item item;
    static char text[200];
    snprintf(text, sizeof text, "{\"id\":\"indicator--1\",\"modified\":\"%d\",\"pattern\":\"%s\"}", modified, pattern);
    item =
        (struct item){.type = bytes_of_text("indicator"), .id = bytes_of_text("indicator--1"), .modified_ms = (uint64_t)modified};
    item.text = bytes_of_text(text);
    return &item;
}

static void recall(const char *pattern, int modified) {
    struct store_batch *batch = store_batch_new(engine.store);
    const struct object_name name = {engine.agency_id, bytes_of_text("indicator--1")};
    struct end end = ends_now(&engine, name, END_RECALLED, (uint64_t)modified);
    end.said = ends_said(&engine, batch, version(pattern, modified));
    ends_add(&engine, batch, name, &end);
    store_commit(engine.store, batch, 0);
}

static void test_versions(void **state) {
    (void)state;
    assert_false(ends_bar(&engine, version(GOOGLE, 5), false));
    recall(GOOGLE, 5);
    recall(GOOGLE, 3); /* all versions are recalled, including older ones */
    for (int round = 0; round < 2; round++) {
        assert_true(ends_bar(&engine, version(GOOGLE, 5), false));
        assert_true(ends_bar(&engine, version(BETTER, 4), false));  /* an older version */
        assert_true(ends_bar(&engine, version(GOOGLE, 99), false)); /* only its timestamp is new */
        assert_false(ends_bar(&engine, version(BETTER, 99), false));
        /* values from a plain list have no versions, so they stay barred */
        assert_true(ends_bar(&engine, version(BETTER, 99), true));
        restart();
    }
}

static void test_on_purpose(void **state) {
    (void)state;
    recall(GOOGLE, 5);
    struct store_batch *batch = store_batch_new(engine.store);
    ends_lift(&engine, batch, (struct object_name){engine.agency_id, bytes_of_text("indicator--1")});
    store_commit(engine.store, batch, 0);
    assert_false(ends_bar(&engine, version(GOOGLE, 5), false));
    restart();
    assert_false(ends_bar(&engine, version(GOOGLE, 5), false));
    assert_false(ends_bar(&engine, version(GOOGLE, 5), true));
    recall(GOOGLE, 5);
    assert_true(ends_bar(&engine, version(GOOGLE, 5), false));
}

/* Recalls made by an earlier version of the program: those caused by a group's end or by expiry do not bar publishing again. */
static void test_earlier_recalls(void **state) {
    static const struct {
        const char *id, *reason;
        enum recall_cause cause;
        bool barred;
    } cases[] = {{"indicator--1", "a false positive", RECALL_BY_AUTHOR, true},
                 {"indicator--2", "the law", RECALL_BY_ERASURE, true},
                 {"indicator--3", "expired", RECALL_BY_EXPIRY, false},
                 {"indicator--4", "the group night is over", RECALL_BY_AUTHOR, false}};
    (void)state;
    struct store_batch *batch = store_batch_new(engine.store);
    for (size_t i = 0; i < 4; i++) {
        struct buf value = {0};
        char name[80];
        pack_write_array(&value, 3);
        pack_write_uint(&value, 1000);
        pack_write_uint(&value, cases[i].cause);
        pack_write_str(&value, bytes_of_text(cases[i].reason));
        snprintf(name, sizeof name, "secret/recalled/%016llx/%016llx",
                 (unsigned long long)store_id_mark(engine.store, bytes_of_text(cases[i].id)), 7ull);
        store_batch_meta(batch, name, bytes_of_buf(&value));
        buf_free(&value);
    }
    store_batch_meta_delete(batch, "returning"); /* an earlier version's store has no such record */
    store_commit(engine.store, batch, 0);
    restart();
    for (int round = 0; round < 2; round++) {
        for (size_t i = 0; i < 4; i++) {
            struct item item = *version(GOOGLE, 5);
            item.id = bytes_of_text(cases[i].id);
            assert_int_equal(ends_bar(&engine, &item, false), cases[i].barred);
        }
        restart();
    }
}

static struct object_name numbered(uint64_t number) { return (struct object_name){engine.agency_id, fixture_id(number)}; }

/* Every other end is a fact of the agency. The later end of an object includes the earlier. */
static void many_end(uint64_t count, uint64_t modified_ms) {
    struct store_batch *batch = store_batch_new(engine.store);
    for (uint64_t number = 0; number < count; number++) {
        const struct end end = {END_RECALLED, modified_ms + number, END_ALL, modified_ms, 0, TLP_NONE};
        if (number % 2 == 0)
            ends_add(&engine, batch, numbered(number), &end);
        else
            ends_share(&engine, batch, numbered(number), &end, bytes_of(NULL, 0));
    }
    store_commit(engine.store, batch, 0);
}

static void many_expect(uint64_t count, uint64_t modified_ms) {
    for (uint64_t number = 0; number < count + 100; number++) {
        const struct ends ends = ends_of(&engine, numbered(number));
        assert_int_equal(ends.err, OK);
        assert_int_equal(ends.count, number < count);
        if (number < count) assert_int_equal(ends.list[0].modified_ms, modified_ms + number);
    }
}

static bool row_count(void *context, const char *key, struct bytes value) {
    (void)key;
    (void)value;
    ++*(uint64_t *)context;
    return true;
}

static void test_more_ends_than_memory_holds(void **state) {
    const uint64_t count = END_SLOTS / 3; /* a few hundred find their slots taken */
    uint64_t rows = 0;
    (void)state;
    many_end(count, 1000);
    many_expect(count, 1000);
    restart();
    many_end(count, 50000);
    many_expect(count, 50000);
    restart();
    many_expect(count, 50000);
    assert_int_equal(store_meta_each(engine.store, ROW_END->prefix, row_count, &rows), OK);
    assert_int_equal(rows, count / 2);
}

static bool row_spoil(void *context, const char *key, struct bytes value) {
    (void)value;
    store_batch_meta(context, key, bytes_of_text("no end"));
    return true;
}

static void test_an_unreadable_end_hides_and_bars(void **state) {
    const struct version late = {.modified_ms = 99, .written_ms = END_ALL};
    (void)state;
    recall(GOOGLE, 5);
    restart();
    struct store_batch *batch = store_batch_new(engine.store);
    assert_int_equal(store_meta_each(engine.store, ROW_END->prefix, row_spoil, batch), OK);
    store_commit(engine.store, batch, 0);
    settle();
    const struct read_mark mark = store_read_mark(engine.store);
    assert_int_equal(ends_of(&engine, numbered(2)).err, OK);
    assert_int_equal(store_read_since(engine.store, mark), OK);
    const struct ends ends = ends_of(&engine, (struct object_name){engine.agency_id, bytes_of_text("indicator--1")});
    assert_int_equal(ends.err, ERR_CORRUPT);
    assert_int_equal(store_read_since(engine.store, mark), ERR_CORRUPT);
    assert_true(standing_ended(ends, &late));
    assert_null(standing_removal(ends, &late, true));
    assert_true(ends_bar(&engine, version(BETTER, 99), false));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_versions, setup, teardown),
        cmocka_unit_test_setup_teardown(test_on_purpose, setup, teardown),
        cmocka_unit_test_setup_teardown(test_earlier_recalls, setup, teardown),
        cmocka_unit_test_setup_teardown(test_more_ends_than_memory_holds, setup, teardown),
        cmocka_unit_test_setup_teardown(test_an_unreadable_end_hides_and_bars, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
