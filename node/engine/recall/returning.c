#include "node/engine/recall/returning.h"

#include "crypto/hash.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/restated.h"
#include "node/engine/recall/recalls.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CAPACITY_MIN 64
#define VALUE_BYTES  16

/* --- the hash table of recalled objects --- */

static struct returning_row *place_of(const struct returning *returning, uint64_t mark) {
    size_t at = (size_t)mark & (returning->capacity - 1);
    while (returning->rows[at].mark != 0 && returning->rows[at].mark != mark) at = (at + 1) & (returning->capacity - 1);
    return &returning->rows[at];
}

static bool grow(struct returning *returning) {
    struct returning wider = {.count = returning->count, .capacity = returning->capacity ? 2 * returning->capacity : CAPACITY_MIN};
    wider.rows = calloc(wider.capacity, sizeof *wider.rows);
    if (!wider.rows) return false;
    for (size_t i = 0; i < returning->capacity; i++)
        if (returning->rows[i].mark != 0) *place_of(&wider, returning->rows[i].mark) = returning->rows[i];
    free(returning->rows);
    *returning = wider;
    return true;
}

static enum err row_put(struct returning *returning, const struct returning_row *row) {
    if (2 * (returning->count + 1) > returning->capacity && !grow(returning)) return ERR_MEMORY;
    struct returning_row *place = place_of(returning, row->mark);
    returning->count += place->mark == 0;
    *place = *row;
    return OK;
}

void returning_free(struct engine *engine) {
    free(recalls_of(engine)->returning.rows);
    recalls_of(engine)->returning = (struct returning){0};
}

/* --- the content of an item --- */

/* Returns the keyed hash of an object id. Never zero, which marks a free slot. */
static uint64_t mark_of(const struct engine *engine, struct bytes id) {
    uint64_t mark = store_id_mark(engine->store, id);
    return mark ? mark : 1;
}

/* Hashes the item's text without its times. The hash uses the store's key, so someone with only the files cannot test guesses. 0:
   out of memory. */
static uint64_t said_by(const struct engine *engine, const struct item *item) {
    struct buf plain = {0};
    uint8_t hash[HASH_BYTES];
    restated_plain(&plain, item->text);
    hash_of(hash, "comity-returning", bytes_of_buf(&plain), bytes_of(NULL, 0));
    uint64_t said = plain.failed ? 0 : store_id_mark(engine->store, bytes_of(hash, sizeof hash));
    buf_free(&plain);
    return said;
}

static void keep(struct engine *engine, struct store_batch *batch, const struct returning_row *row) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    uint8_t value[VALUE_BYTES];
    put_be64(value, row->modified_ms);
    put_be64(value + 8, row->said);
    snprintf(key, sizeof key, META_RECALLED_VERSION "%016llx", (unsigned long long)row->mark);
    store_batch_meta(batch, key, bytes_of(value, row->barred ? sizeof value : 0));
    if (row_put(&recalls_of(engine)->returning, row) != OK) engine_fail(engine, "out of memory for the list of recalled objects");
}

void returning_note(const struct engine *engine, struct buf *items, const struct item *item) {
    buf_put_u64(items, mark_of(engine, item->id));
    buf_put_u64(items, item->modified_ms);
    buf_put_u64(items, said_by(engine, item));
}

void returning_bar(struct engine *engine, struct store_batch *batch, const struct buf *items) {
    const struct returning *returning = &recalls_of(engine)->returning;
    struct cursor walk = cursor_of(bytes_of_buf(items));
    if (items->failed) engine_fail(engine, "out of memory for the list of recalled objects");
    while (walk.left > 0) {
        struct returning_row row = {.mark = cursor_u64(&walk), .barred = true};
        row.modified_ms = cursor_u64(&walk);
        row.said = cursor_u64(&walk);
        const struct returning_row *before = returning->count > 0 ? place_of(returning, row.mark) : NULL;
        /* If several versions of the object were recalled, keep the record of the newest. */
        if (!before || !before->barred || before->modified_ms <= row.modified_ms) keep(engine, batch, &row);
    }
}

void returning_keep(struct engine *engine, struct buf *items) {
    struct store_batch *batch = store_batch_new(engine->store);
    if (batch) {
        returning_bar(engine, batch, items);
        store_commit(engine->store, batch, 0);
    } else {
        engine_fail(engine, "out of memory for the list of recalled objects");
    }
    buf_free(items);
}

bool returning_barred(const struct engine *engine, const struct item *item, unsigned flags) {
    const struct returning *returning = &recalls_of(engine)->returning;
    if (returning->count == 0) return false;
    const struct returning_row *row = place_of(returning, mark_of(engine, item->id));
    if (!row->barred) return false;
    if ((flags & CONTROL_ITEM_GENERATED) || item->modified_ms <= row->modified_ms) return true;
    return said_by(engine, item) == row->said;
}

void returning_lift(struct engine *engine, struct bytes id) {
    const struct returning *returning = &recalls_of(engine)->returning;
    struct returning_row row = {.mark = mark_of(engine, id)};
    if (returning->count == 0 || !place_of(returning, row.mark)->barred) return;
    struct store_batch *batch = store_batch_new(engine->store);
    if (!batch) {
        engine_fail(engine, "out of memory for the list of recalled objects");
        return;
    }
    keep(engine, batch, &row);
    store_commit(engine->store, batch, 0);
}

/* --- startup --- */

static bool row_load(void *context, const char *key, struct bytes value) {
    struct engine *engine = context;
    struct returning_row row = {.mark = strtoull(key + strlen(META_RECALLED_VERSION), NULL, 16),
                                .barred = value.size == VALUE_BYTES};
    if (row.barred) {
        row.modified_ms = get_be64(value.data);
        row.said = get_be64(value.data + 8);
    }
    if (row.mark != 0 && row_put(&recalls_of(engine)->returning, &row) != OK)
        engine_fail(engine, "out of memory for the list of recalled objects");
    return !engine->stopping;
}

struct looking {
    struct engine *engine;
    struct store_batch *batch;
};

/* Imports a recall from before this table of recalled objects existed, so that the object is not republished automatically unless
   it was modified after the recall. Skips objects that were recalled because their group ended: they may be published to others. */
static bool old_take(void *context, const char *key, struct bytes value) {
    const struct looking *looking = context;
    struct recalled_object recalled;
    if (!recalled_object_read(&recalled, value) || recalled.cause == RECALL_BY_EXPIRY) return true;
    if (recalled.reason.size > 10 && memcmp(recalled.reason.data, "the group ", 10) == 0) return true;
    struct returning_row row = {
        .mark = strtoull(key + strlen(META_RECALLED), NULL, 16), .modified_ms = recalled.time_ms, .barred = true};
    if (row.mark != 0) keep(looking->engine, looking->batch, &row);
    return !looking->engine->stopping;
}

static enum err old_look(struct engine *engine) {
    struct buf looked = {0};
    enum err err = store_meta(engine->store, META_RECALLED_IMPORTED, &looked);
    buf_free(&looked);
    if (err != ERR_NOT_FOUND) return err;
    struct looking looking = {engine, store_batch_new(engine->store)};
    if (!looking.batch) return ERR_MEMORY;
    err = store_meta_each(engine->store, META_RECALLED, old_take, &looking);
    store_batch_meta(looking.batch, META_RECALLED_IMPORTED, bytes_of_text("1"));
    if (err == OK)
        store_commit(engine->store, looking.batch, 0);
    else
        store_batch_free(looking.batch);
    return err;
}

enum err returning_load(struct engine *engine) {
    enum err err = store_meta_each(engine->store, META_RECALLED_VERSION, row_load, engine);
    return err == OK ? old_look(engine) : err;
}
