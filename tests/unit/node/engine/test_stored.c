/* Each author has one current version of an object, however many versions there are. */
#include "node/engine/holdings/objects/versions.h"

#include "node/engine/base/runtime/runtime.h"
#include "tests/unit/support/fixture_gossip.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/store_fixture.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/object.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define VERSIONS 5000
#define PAGE     50

static struct fixture fixture;
static struct engine engine; /* static because it is large; only the needed parts are set up */

static int setup(void **state) {
    (void)state;
    fixture_setup(&fixture, 0);
    fixture_engine(&engine);
    engine.store = fixture.store;
    struct gossip_options options = {.seed = {1}};
    static struct agency agency;
    struct buf chain = {0};
    fixture_agency(&chain, &agency, 100);
    options.own_chain = bytes_of_buf(&chain);
    memcpy(options.node_id, agency.nodes[0].id, NODE_ID_BYTES);
    enum err err = gossip_open(&engine.gossip, &options);
    buf_free(&chain);
    return err == OK ? 0 : -1;
}

static int teardown(void **state) {
    (void)state;
    stored_cache_free(&engine);
    gossip_close(engine.gossip);
    fixture_teardown(&fixture);
    fixture_engine_end(&engine);
    return 0;
}

/* Stores one page with this author's versions of object 1, modified at these times. */
static void page_put(uint8_t author, const uint64_t *modified_ms, size_t count) {
    static struct item item;
    struct buf plain = {0}, packed = {0}, encoded = {0};
    struct store_batch *batch = store_batch_new(fixture.store);
    uint64_t cursor = store_cursor_next(fixture.store);
    for (size_t i = 0; i < count; i++) {
        item =
            (struct item){.type = bytes_of_text("indicator"), .id = fixture_id(1), .tlp = TLP_GREEN, .text = bytes_of_text("{}")};
        item.modified_ms = modified_ms[i];
        buf_clear(&encoded);
        assert_int_equal(item_encode(&encoded, &item), OK);
        buf_put_u32(&plain, (uint32_t)encoded.size);
        buf_put(&plain, bytes_of_buf(&encoded));
        store_batch_terms(batch, cursor + i, &item);
    }
    assert_int_equal(block_frame_pack(fixture.codec, &packed, bytes_of_buf(&plain)), OK);
    struct page_head head = {
        .cursor = cursor, .item_count = (uint16_t)count, .plain_bytes = (uint32_t)plain.size, .seq = cursor + 1};
    head.added_us = fixture_added_us(cursor);
    head.agency_id[0] = author;
    assert_int_equal(store_batch_page(batch, &head, bytes_of_buf(&packed)), OK);
    fixture_commit(&fixture, batch);
    buf_free(&plain);
    buf_free(&packed);
    buf_free(&encoded);
}

/* Counts the current versions, none of which may have a later one of its author. */
static size_t counting(void) {
    static struct object_view view, other;
    size_t count = 0;
    for (uint64_t cursor = 0; cursor < store_cursor_next(fixture.store); cursor++) {
        assert_int_equal(object_view_at(&engine, &view, cursor), OK);
        if (versions_superseded(&engine, &view)) continue;
        for (uint64_t at = 0; at < store_cursor_next(fixture.store); at++) {
            assert_int_equal(object_view_at(&engine, &other, at), OK);
            if (other.author[0] == view.author[0]) assert_true(other.item.modified_ms + (at > cursor) <= view.item.modified_ms);
        }
        count++;
    }
    return count;
}

static void test_one_for_each_author(void **state) {
    (void)state;
    srand(7);
    for (int page = 0; page < 6; page++) {
        uint64_t modified_ms[5];
        for (size_t i = 0; i < 5; i++) modified_ms[i] = 1 + (uint64_t)(rand() % 4);
        page_put((uint8_t)(1 + page % 3), modified_ms, 5);
        assert_int_equal(counting(), page < 3 ? page + 1 : 3);
    }
}

static void test_many_versions(void **state) {
    uint64_t modified_ms[PAGE];
    (void)state;
    for (uint64_t page = 0; page < VERSIONS / PAGE; page++) {
        for (uint64_t i = 0; i < PAGE; i++) modified_ms[i] = 1 + page * PAGE + i;
        page_put(1, modified_ms, PAGE);
    }
    assert_int_equal(counting(), 1);
}

/* The version flags that TAXII needs for the item at this cursor. */
static unsigned version(uint64_t cursor) {
    static struct item item;
    struct page_head head;
    struct bytes encoded;
    struct buf copy = {0};
    assert_int_equal(store_item(fixture.store, cursor, &head, &item, &encoded), OK);
    buf_put(&copy, encoded);
    assert_int_equal(item_decode(&item, bytes_of_buf(&copy)), OK);
    unsigned versions = versions_of(&engine, cursor, &item, ~0u, &(struct scope){.any = true});
    buf_free(&copy);
    return versions;
}

/* Two agencies may publish the same id: one's newer object does not supersede the other's. */
static void test_each_author_has_versions(void **state) {
    (void)state;
    page_put(1, (const uint64_t[]){10, 20}, 2);
    page_put(2, (const uint64_t[]){30, 15}, 2);
    assert_int_equal(version(0), CONTROL_VERSION_FIRST);
    assert_int_equal(version(1), CONTROL_VERSION_LAST);
    assert_int_equal(version(2), CONTROL_VERSION_LAST);
    assert_int_equal(version(3), CONTROL_VERSION_FIRST);
    page_put(3, (const uint64_t[]){99}, 1);
    assert_int_equal(version(4), CONTROL_VERSION_FIRST | CONTROL_VERSION_LAST);
    assert_int_equal(version(1), CONTROL_VERSION_LAST);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_each_author_has_versions, setup, teardown),
        cmocka_unit_test_setup_teardown(test_one_for_each_author, setup, teardown),
        cmocka_unit_test_setup_teardown(test_many_versions, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
