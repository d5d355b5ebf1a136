/* In a store with a complete stretch, scans for names, values and types pass over most objects and find the same. */
#include "node/client/link.h"
#include "node/control/requests_objects.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/text_draft.h"
#include "node/engine/holdings/objects/value_labels.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define OBJECTS (STORE_STRETCH_CURSORS + 100)

/* The cursors of the objects about the person: around the end of a slice, and behind the stretch. */
static const unsigned rare[] = {5 * TEXT_INDEX_SLICE - 1, 5 * TEXT_INDEX_SLICE, STORE_STRETCH_CURSORS + 50};

static void fill(struct world *world) {
    struct buf text = {0};
    for (unsigned cursor = (unsigned)last_cursor(world->nodes[A].engine) + 1, next = 0; cursor <= OBJECTS; cursor++) {
        const bool about = next < 3 && cursor == rare[next];
        const char *type = about ? "x-rare" : "x-usual";
        const char *usual = cursor % (8 * TEXT_INDEX_SLICE) == 7 ? "Ask Bogdan Petrescu" : "nothing";
        next += about;
        buf_put_format(&text,
                       "{\"type\":\"%s\",\"id\":\"%s--84e4d88f-44ea-4bcd-bbf3-%012u\",\"created\":\"2026-01-01T00:00:00Z\","
                       "\"modified\":\"2026-01-01T00:00:00Z\",\"text\":\"%s\"}\n",
                       type, type, cursor, about ? "Irina Kowalenko rents drop.example" : usual);
    }
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to-all", world_file(world, "many.json", (const char *)text.data));
    buf_free(&text);
}

static void ignore(void *context, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    (void)context;
    (void)head;
    (void)cursor;
    (void)encoded;
}

/* Scans the whole store, asserts the numbers of matches and of texts, and returns the number of steps. */
static size_t scan(struct world *world, const char *value, uint64_t found, uint64_t texts) {
    struct buf question = {0};
    size_t steps = 0;
    for (uint64_t next = 0; steps == 0 || next != 0; steps++) {
        struct ledger_scan step = {.take = ignore};
        buf_clear(&question);
        buf_put_u64(&question, next);
        buf_put_text(&question, value);
        assert_int_equal(ledger_scan_turn(world->nodes[A].engine, bytes_of_buf(&question), &step), OK);
        next = step.next;
        found -= step.found;
        texts -= step.read;
    }
    buf_free(&question);
    assert_int_equal(found, 0);
    assert_int_equal(texts, 0);
    return steps;
}

static enum err pass(void *context, const struct frame *frame) {
    (void)context;
    (void)frame;
    return OK;
}

static void assert_of_type(struct world *world, const char *type, uint64_t count) {
    struct buf types = {0};
    struct link_end end;
    pack_write_str(&types, bytes_of_text(type));
    const struct ask_page ask = {.labels = 1u << TLP_GREEN,
                                 .limit = 10,
                                 .exit = POLICY_TAXII,
                                 .scope.any = true,
                                 .types = {.values = bytes_of_buf(&types), .count = 1}};
    struct told_page_end told;
    assert_int_equal(
        link_once(world_dir(world, A), QUESTION_OF(PAGE, ask_page, &ask, .part = pass, TOLD(told_page_end, &told)), &end), OK);
    assert_int_equal(end.err, OK);
    assert_int_equal(told.count, count);
    buf_free(&types);
}

static void test_scans(void **state) {
    struct world *world = *state = world_open(2, 1);
    world_stop(world, B);
    struct text_index_head head;
    struct buf part = {0};
    fill(world);
    struct store *store = world->nodes[A].engine->store;
    assert_true(scan(world, "drop.example", 3, OBJECTS) > 1);
    world_run(world, 5 * SECOND);
    assert_int_equal(scan(world, "drop.example", 3, OBJECTS), 1);
    assert_int_equal(scan(world, "Коваленко Ирина", 3, OBJECTS), 1);
    assert_int_equal(scan(world, "absent.example", 0, OBJECTS), 1);
    /* A word of many slices has one row for all, and so has each of its forms with a typing error. */
    assert_int_equal(scan(world, "Bogdan Petresku", 9, OBJECTS), 1);
    for (unsigned i = 0; i < TEXT_INDEX_SHELVES; i++)
        assert_int_equal(store_stretch(store, (struct stretch_part){0, i}, &part), OK);
    /* Each object has a row for its id and one for its mark, and the few other words have their grams. */
    assert_in_range(part.size, 8 * STORE_STRETCH_CURSORS, 8 * STORE_STRETCH_CURSORS + 20000);
    buf_free(&part);
    assert_of_type(world, "x-rare", 3);
    assert_of_type(world, "x-absent", 0);
    /* An erasure takes the hashes of the object's words along, and the index is made anew. */
    world_must(world, A, "recall x-rare--84e4d88f-44ea-4bcd-bbf3-%012u --reason wrong", rare[0]);
    for (unsigned i = 0; i < STORE_STRETCH_PARTS; i++)
        assert_int_equal(store_stretch(store, (struct stretch_part){0, i}, &part), ERR_NOT_FOUND);
    world_run(world, 2 * MINUTE);
    assert_true(text_index_head_load(store, 0, &head));
    assert_int_equal(scan(world, "Irina Kovalenko", 2, OBJECTS - 1), 1);
    world_close(world);
}

/* A slice with too many keys is always read, and takes no key from the slices after it. */
static void test_crowded_slice(void **state) {
    struct world *world = *state = world_open(1, 1);
    struct buf shelves[TEXT_INDEX_SHELVES] = {0};
    struct text_draft *draft = text_draft_new(world->nodes[A].engine->store);
    size_t bytes = 0;
    for (unsigned slice = 0; slice < 5; slice++) {
        text_draft_slice(draft, slice);
        for (unsigned i = 0; i < TEXT_DRAFT_SLICE_KEYS_MAX + (slice == 1); i++) {
            char key[32];
            snprintf(key, sizeof key, "l%u", slice * TEXT_DRAFT_SLICE_KEYS_MAX + i);
            text_draft_seed(draft, bytes_of_text(key));
        }
    }
    text_draft_shelve(draft, shelves);
    assert_int_equal(text_draft_unkeyed(draft), 1u << 1);
    for (size_t i = 0; i < TEXT_INDEX_SHELVES; i++) {
        bytes += shelves[i].size;
        buf_free(&shelves[i]);
    }
    assert_int_equal(bytes, 4 * 5 * TEXT_DRAFT_SLICE_KEYS_MAX);
    text_draft_free(draft);
    world_close(world);
}

/* Starts the node and fills its filters of ids, values and labels. Returns the number of turns, and a hash of the filters. */
static unsigned filters_fill(struct world *world, uint8_t hash[static HASH_BYTES]) {
    unsigned turns = 0;
    world_start(world, A);
    struct engine *engine = world->nodes[A].engine;
    struct value_labels *held = value_labels_of(engine);
    for (versions_begin(engine); versions_busy(engine); turns++) versions_go_on(engine);
    assert_true(value_labels_lookup(held, (struct observable){OBSERVABLE_DOMAIN, bytes_of_text("amber.example")}) >> TLP_AMBER & 1);
    assert_int_equal(labelmap_skip(&engine->labels, 2 * LABELMAP_SPAN, OBJECTS, 1u << TLP_AMBER) >= STORE_STRETCH_CURSORS, true);
    const struct bytes filters[] = {bytes_of(engine->ids.once, IDSET_PLACES / 8),
                                    bytes_of(engine->ids.several, IDSET_PLACES / 8),
                                    bytes_of(held->places[TLP_GREEN], VALUE_LABELS_PLACES_GREEN / 8),
                                    bytes_of(held->places[TLP_AMBER], VALUE_LABELS_PLACES / 8),
                                    bytes_of(&held->labels, sizeof held->labels),
                                    bytes_of(engine->labels.spans, STORE_STRETCH_CURSORS / LABELMAP_SPAN)};
    memset(hash, 0, HASH_BYTES);
    for (size_t i = 0; i < countof(filters); i++) hash_of(hash, "filters", bytes_of(hash, HASH_BYTES), filters[i]);
    return turns;
}

/* A start learns the same from a stretch's roll as from its pages, in one turn. */
static void test_roll(void **state) {
    struct world *world = *state = world_open(1, 2);
    struct buf text = {0};
    uint8_t from_roll[HASH_BYTES], from_pages[HASH_BYTES];
    world_publish(world, A, "amber.example", "amber", "self");
    for (unsigned i = 0; i < OBJECTS; i++) buf_put_format(&text, "n%u.example\n", i);
    buf_put_u8(&text, 0);
    world_must(world, A, "publish %s --tlp green --to self", world_file(world, "list.txt", (const char *)text.data));
    world_run(world, 5 * SECOND);
    world_stop(world, A);
    assert_int_equal(filters_fill(world, from_roll), 2);
    world_stop(world, A);
    world_must(world, A, "rebuild");
    assert_true(filters_fill(world, from_pages) > 2);
    assert_memory_equal(from_roll, from_pages, HASH_BYTES);
    buf_free(&text);
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {world_test(test_scans), world_test(test_crowded_slice), world_test(test_roll)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
