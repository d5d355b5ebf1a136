/* What readers say of a recalled block: both of their receipts count, in whatever order they come, also while one is on its way to the disk. */
#include "node/engine/operation/migrations/recalled_import.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define NUMBER 100
#define BLOCK  9
#define NOW_MS 1800000000000ull

static struct fixture fixture;
static struct engine *engine;
static struct agency agency;
static struct buf chain;
static const uint8_t reader[NODE_ID_BYTES] = {7, 7, 7}, via[AGENCY_ID_BYTES] = {8, 8, 8};

/* An own block of three items, the second of which was recalled. */
static void block_recalled(void) {
    struct recall_row row = {.by = BLOCK + 2, .noted_ms = NOW_MS, .recall = {.block = BLOCK}};
    struct block_body body = fixture_block_body();
    uint8_t raw[BLOCK_BODY_BYTES];
    struct buf bytes = {0};
    struct entry entry;
    block_body_write(raw, &body);
    fixture_entry(&bytes, &agency, NUMBER, ENTRY_BLOCK, BLOCK, NULL, bytes_of(raw, sizeof raw));
    assert_int_equal(entry_parse(&entry, bytes_of_buf(&bytes)), OK);
    memcpy(engine->node_id, entry.node_id, NODE_ID_BYTES);
    struct store_batch *batch = store_batch_new(fixture.store);
    store_batch_entry(batch, &entry, true);
    recall_mark(&row.recall, 1);
    recall_row_put(batch, engine->node_id, BLOCK, &row);
    fixture_commit(&fixture, batch);
    buf_free(&bytes);
}

static int setup(void **state) {
    (void)state;
    fixture_setup(&fixture, 0);
    engine = calloc(1, sizeof *engine);
    assert_non_null(engine);
    fixture_engine(engine);
    engine->store = fixture.store;
    fixture_agency(&chain, &agency, NUMBER);
    block_recalled();
    return 0;
}

static int teardown(void **state) {
    (void)state;
    buf_free(&engine->scratch_entry);
    recalls_free(engine);
    memory_free(engine);
    fixture_engine_end(engine);
    free(engine);
    buf_free(&chain);
    chain = (struct buf){0};
    fixture_teardown(&fixture);
    return 0;
}

static void said(struct store_batch *batch, enum recall_state state, uint64_t time_ms, bool passed_on) {
    static struct item item;
    struct buf text = {0};
    struct recall_receipt receipt = {.form = passed_on ? RECALL_RECEIPT_PASSED_ON : RECALL_RECEIPT,
                                     .block = BLOCK,
                                     .count = passed_on ? 1 : 2,
                                     .state = state,
                                     .time_ms = time_ms,
                                     .index = passed_on};
    memcpy(receipt.node_id, engine->node_id, NODE_ID_BYTES);
    if (passed_on) memcpy(receipt.via, via, AGENCY_ID_BYTES);
    (void)recall_receipt_write(&text, &receipt);
    item = (struct item){.type = bytes_of_text(RECALL_RECEIPT_TYPE), .text = bytes_of_buf(&text)};
    struct statement_seen seen = {.agency_id = via, .node_id = reader, .item = &item};
    recall_receipt_take(engine, batch, &seen);
    buf_free(&text);
}

struct seen {
    bool passed_on;
    size_t count;
    struct receipt receipt;
};

static void note(void *context, const struct receipt *receipt) {
    struct seen *seen = context;
    if (memcmp(receipt->node_id, reader, NODE_ID_BYTES) != 0 || seen->passed_on != (receipt->index != RECEIPT_DIRECT)) return;
    seen->count++;
    seen->receipt = *receipt;
}

static struct seen seen_of(bool passed_on) {
    struct seen seen = {.passed_on = passed_on};
    struct own_block block = {.seq = BLOCK};
    memcpy(block.node_id, engine->node_id, NODE_ID_BYTES);
    assert_int_equal(receipts_each(engine, block, note, &seen), OK);
    return seen;
}

static struct receipt known(bool passed_on) {
    assert_int_equal(seen_of(passed_on).count, 1);
    return seen_of(passed_on).receipt;
}

static void both(bool passed_on, enum recall_state first, bool one_batch, bool waits) {
    enum recall_state second = first == RECALL_ERASED ? RECALL_WITHDRAWN : RECALL_ERASED;
    struct store_batch *batch = store_batch_new(fixture.store);
    said(batch, first, NOW_MS + first, passed_on);
    if (!one_batch) {
        store_commit(fixture.store, batch, 0);
        if (waits) store_wait(fixture.store);
        batch = store_batch_new(fixture.store);
    }
    said(batch, second, NOW_MS + second, passed_on);
    store_commit(fixture.store, batch, 0);
    struct receipt receipt = known(passed_on);
    assert_int_equal(receipt.state, RECALL_ERASED);
    assert_int_equal(receipt.count, passed_on ? 1 : 2);
    assert_int_equal(receipt.withdrawn_ms, NOW_MS + RECALL_WITHDRAWN);
    assert_int_equal(receipt.erased_ms, NOW_MS + RECALL_ERASED);
    if (passed_on) assert_memory_equal(receipt.via, via, AGENCY_ID_BYTES);
}

static void in_order(void **state) {
    (void)state;
    both(false, RECALL_WITHDRAWN, false, true);
    both(true, RECALL_WITHDRAWN, false, true);
}
static void while_the_first_is_on_its_way(void **state) {
    (void)state;
    both(false, RECALL_WITHDRAWN, false, false);
    both(true, RECALL_WITHDRAWN, true, false);
}
static void the_last_first(void **state) {
    (void)state;
    both(false, RECALL_ERASED, false, true);
    both(true, RECALL_ERASED, false, true);
}
static void the_last_first_in_one_block(void **state) {
    (void)state;
    both(false, RECALL_ERASED, true, false);
    both(true, RECALL_ERASED, true, false);
}

static void only_withdrawn(void **state) {
    (void)state;
    assert_int_equal(seen_of(false).count + seen_of(true).count, 0);
    struct store_batch *batch = store_batch_new(fixture.store);
    said(batch, RECALL_WITHDRAWN, NOW_MS, false);
    said(batch, RECALL_WITHDRAWN, NOW_MS, true);
    store_commit(fixture.store, batch, 0);
    for (int third = 0; third < 2; third++) {
        const struct receipt receipt = known(third);
        assert_int_equal(receipt.state, RECALL_WITHDRAWN);
        assert_int_equal(receipt.erased_ms, 0);
    }
}

/* The rows of release 0.3.0: a recalled object, and a reader's three receipts. They become facts. */
static void of_an_earlier_release(void **state) {
    static const uint8_t erased[26] = {1, RECALL_ERASED, [9] = 2, [25] = 60},
                         withdrawn[26] = {1, RECALL_WITHDRAWN, [9] = 2, [17] = 50};
    const struct bytes id = bytes_of_text("indicator--old");
    struct store_batch *batch = store_batch_new(fixture.store);
    struct object_recall recall = {0};
    struct buf value = {0};
    char key[64];
    (void)state;
    (void)snprintf(key, sizeof key, "secret/recalled/%016llx/0000000000000009",
                   (unsigned long long)store_id_mark(fixture.store, id));
    (void)recalled_object_write(&value, &(struct recalled_object){NOW_MS, RECALL_BY_AUTHOR, bytes_of_text("a typo")});
    store_batch_meta(batch, key, bytes_of_buf(&value));
    store_batch_meta(batch, "receipt/0000000000000009/07070700000000000000000000000000", bytes_of(erased, sizeof erased));
    store_batch_meta(batch, "receipt/0000000000000009/07070700000000000000000000000000/w", bytes_of(withdrawn, sizeof withdrawn));
    static const uint8_t kept[26] = {1, RECALL_KEPT, [9] = 2, [17] = 55};
    store_batch_meta(batch, "receipt/0000000000000009/07070700000000000000000000000000/k", bytes_of(kept, sizeof kept));
    fixture_commit(&fixture, batch);
    memory_of(engine)->sweep_ms = UINT64_MAX; /* a sweep needs the gossip core */
    assert_int_equal(recalled_import(engine, engine->node_id), OK);
    assert_int_equal(object_recall_get(engine, id, &recall), OK);
    assert_true(recall.count == 1 && recall.blocks[0].block.seq == BLOCK && recall.awaited_count == 0);
    assert_true(bytes_equal_text(bytes_of_buf(&recall.blocks[0].reason), "a typo"));
    const struct receipt receipt = known(false);
    assert_true(receipt.state == RECALL_ERASED && receipt.count == 2 && receipt.withdrawn_ms == 50 && receipt.erased_ms == 60);
    object_recall_free(&recall);
    buf_free(&value);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(in_order, setup, teardown),
        cmocka_unit_test_setup_teardown(while_the_first_is_on_its_way, setup, teardown),
        cmocka_unit_test_setup_teardown(the_last_first, setup, teardown),
        cmocka_unit_test_setup_teardown(the_last_first_in_one_block, setup, teardown),
        cmocka_unit_test_setup_teardown(only_withdrawn, setup, teardown),
        cmocka_unit_test_setup_teardown(of_an_earlier_release, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
