/* An expired object is given to no reader or export, and the next sweep erases it, even if the clock was set back in between. */
#include "crypto/units.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/base/clock.h"
#include "node/engine/holdings/blocking/egress.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"
#include "node/engine/holdings/recall/recalls.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define BEGIN 1790000000000ull

/* The clocks of this test. */
static uint64_t wall_ms, monotonic_ms;
static uint64_t test_wall_ms(const struct clock *clock) { return clock ? wall_ms : 0; }
static uint64_t test_monotonic_ns(const struct clock *clock) { return clock ? monotonic_ms * 1000000 : 0; }
static const struct clock test_clock = {test_wall_ms, test_monotonic_ns};

static struct fixture fixture;
static struct engine engine; /* static because it is large; only the needed parts are set up */
static struct item item, next_item;
static const uint8_t others[AGENCY_ID_BYTES] = {1};

/* Waits until everything given to the store is on disk. */
static void settle(void) {
    uint64_t ticket;
    store_wait(engine.store);
    while (store_completed(engine.store, &ticket) == OK) withdraw_stored(&engine, ticket);
}

static void time_pass(uint64_t ms) {
    wall_ms += ms;
    monotonic_ms += ms;
}

static int setup(void **state) {
    (void)state;
    static struct agency agency;
    struct gossip_options options = {.seed = {1}};
    struct buf chain = {0};
    wall_ms = BEGIN;
    monotonic_ms = DAY_MS;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    engine.clock = &test_clock;
    policy_settings_default(&engine.policy);
    fixture_agency(&chain, &agency, 100);
    options.own_chain = bytes_of_buf(&chain);
    memcpy(options.node_id, agency.nodes[0].id, NODE_ID_BYTES);
    memcpy(engine.node_id, options.node_id, NODE_ID_BYTES);
    memcpy(engine.agency_id, agency.id, AGENCY_ID_BYTES);
    enum err err = gossip_open(&engine.gossip, &options);
    buf_free(&chain);
    return err == OK && tombstones_load(&engine) == OK ? 0 : -1;
}

static int teardown(void **state) {
    (void)state;
    tombstones_free(&engine);
    buf_free(&engine.scratch_page);
    gossip_close(engine.gossip);
    fixture_teardown(&fixture);
    fixture_engine_end(&engine);
    return 0;
}

static struct item object(uint64_t number, enum tlp tlp, uint64_t valid_until_ms) {
    static const char *const ids[] = {"indicator--0", "indicator--1", "indicator--2", "indicator--3", "indicator--4"};
    return (struct item){.type = bytes_of_text("indicator"),
                         .id = bytes_of_text(ids[number]),
                         .modified_ms = BEGIN,
                         .valid_until_ms = valid_until_ms,
                         .tlp = tlp,
                         .text = bytes_of_text("{}")};
}

/* Stores a page of this agency with one or two objects, arriving now. Returns the first one's cursor. */
static uint64_t page_put(const uint8_t *agency_id, const struct item *first, const struct item *second) {
    struct buf plain = {0}, packed = {0};
    struct store_batch *batch = store_batch_new(fixture.store);
    uint64_t cursor = store_cursor_next(fixture.store);
    struct page_head head = {.cursor = cursor, .seq = cursor + 1, .added_us = wall_ms * 1000, .expires_ms = BEGIN + 1000 * DAY_MS};
    for (const struct item *each = first; each; each = each == first ? second : NULL) {
        struct buf encoded = {0};
        assert_int_equal(item_encode(&encoded, each), OK);
        buf_put_u32(&plain, (uint32_t)encoded.size);
        buf_put(&plain, bytes_of_buf(&encoded));
        store_batch_terms(batch, cursor + head.item_count++, each);
        buf_free(&encoded);
    }
    assert_int_equal(block_frame_pack(fixture.codec, &packed, bytes_of_buf(&plain)), OK);
    head.plain_bytes = (uint32_t)plain.size;
    head.node_id[0] = 1;
    memcpy(head.agency_id, agency_id, AGENCY_ID_BYTES);
    assert_int_equal(store_batch_page(batch, &head, bytes_of_buf(&packed)), OK);
    if (first->valid_until_ms != 0) store_batch_due_page(batch, first->valid_until_ms, cursor);
    fixture_commit(&fixture, batch);
    buf_free(&plain);
    buf_free(&packed);
    return cursor;
}

/* Stores another agency's object that is valid until the given time (0: for ever). */
static uint64_t object_put(uint64_t number, uint64_t valid_until_ms) {
    item = object(number, TLP_GREEN, valid_until_ms);
    return page_put(others, &item, NULL);
}

static bool held(uint64_t cursor) {
    struct page_head head;
    struct bytes encoded;
    return store_item(fixture.store, cursor, &head, &item, &encoded) == OK;
}

static bool leaves(uint64_t cursor, enum policy_exit exit) {
    static struct policy_facts facts;
    struct page_head head;
    struct bytes encoded;
    assert_int_equal(store_item(fixture.store, cursor, &head, &item, &encoded), OK);
    policy_context_fill(&facts, &engine, exit, NULL);
    const struct egress leaving = {&head, head.agency_id, &item, NULL, cursor, NULL, false};
    return egress_allowed(&engine, &facts, &leaving);
}

static void sweep(void) {
    expiry_pump(&engine);
    settle();
    time_pass(2000);
}

static bool leaves_all(uint64_t cursor) {
    static const enum policy_exit exits[] = {POLICY_TAXII, POLICY_LIVE, POLICY_HOOK, POLICY_STIX, POLICY_LIST};
    size_t count = 0;
    for (size_t i = 0; i < countof(exits); i++) count += leaves(cursor, exits[i]);
    assert_true(count == 0 || count == countof(exits));
    return count > 0;
}

/* No sweep runs in this test: the expired objects are still stored, but nobody gets them. */
static void test_leaves_until_it_is_over(void **state) {
    (void)state;
    engine.policy.labels[TLP_GREEN].retention_max_ms = 30 * DAY_MS;
    uint64_t kept = object_put(1, 0), valid = object_put(2, BEGIN + DAY_MS), both = object_put(3, BEGIN + 300 * DAY_MS);
    item = object(4, TLP_GREEN, 0);
    uint64_t own = page_put(engine.agency_id, &item, NULL);
    assert_true(leaves_all(kept) && leaves_all(valid) && leaves_all(both) && leaves_all(own));
    time_pass(DAY_MS);
    assert_true(leaves_all(kept) && !leaves_all(valid) && leaves_all(both) && leaves_all(own));
    time_pass(29 * DAY_MS - 1);
    assert_true(leaves_all(kept) && leaves_all(both));
    time_pass(1);
    assert_false(leaves_all(kept) || leaves_all(both));
    assert_true(leaves_all(own)); /* the retention limit applies only to other agencies' objects */
    assert_true(held(kept) && held(valid) && held(both));
}

/* The policy's settings for an output channel (such as TAXII or a list) apply to each object that would leave through it. */
static void test_leaves_as_the_policy_says(void **state) {
    (void)state;
    item = object(1, TLP_RED, 0);
    uint64_t red = page_put(others, &item, NULL), green = object_put(2, 0);
    assert_true(leaves(red, POLICY_LOCAL) && !leaves_all(red) && leaves_all(green));
    engine.policy.exits[POLICY_TAXII].closed = true;
    assert_false(leaves(green, POLICY_TAXII));
    assert_true(leaves(green, POLICY_LIVE));
}

/* Runs the clock steadily for a day, after which it is trusted without partners. */
static void clock_settles(void) {
    clock_check(&engine);
    time_pass(DAY_MS + HOUR_MS);
    assert_true(clock_erase_ms(&engine) == wall_ms);
    settle();
}

static void test_sweeps_after_the_clock_was_set_back(void **state) {
    (void)state;
    clock_settles();
    uint64_t before = object_put(1, wall_ms + HOUR_MS), later = object_put(2, wall_ms + 300 * DAY_MS);
    sweep();
    assert_true(held(before));
    time_pass(HOUR_MS);
    sweep();
    assert_true(!held(before) && held(later));
    sweep(); /* processes everything that has become due */
    wall_ms -= 10 * DAY_MS;
    uint64_t meanwhile = object_put(3, wall_ms + HOUR_MS), behind = object_put(4, wall_ms + 2 * DAY_MS);
    for (int hour = 0; hour < 3; hour++, time_pass(HOUR_MS)) sweep();
    assert_true(held(meanwhile)); /* nothing is erased while the clock is unconfirmed */
    clock_settles();
    sweep();
    assert_true(!held(meanwhile) && held(behind));
    time_pass(DAY_MS);
    sweep();
    assert_true(!held(behind) && held(later));
}

/* Each object of a page expires at its own time. */
static void test_sweeps_each_object_of_a_page(void **state) {
    (void)state;
    clock_settles();
    item = object(1, TLP_GREEN, wall_ms + HOUR_MS);
    next_item = object(2, TLP_GREEN, wall_ms + 5 * HOUR_MS);
    uint64_t first = page_put(others, &item, &next_item);
    time_pass(HOUR_MS);
    sweep();
    assert_true(!held(first) && held(first + 1));
    time_pass(4 * HOUR_MS);
    sweep();
    assert_false(held(first) || held(first + 1));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_leaves_until_it_is_over, setup, teardown),
        cmocka_unit_test_setup_teardown(test_leaves_as_the_policy_says, setup, teardown),
        cmocka_unit_test_setup_teardown(test_sweeps_each_object_of_a_page, setup, teardown),
        cmocka_unit_test_setup_teardown(test_sweeps_after_the_clock_was_set_back, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
