/* Reads the recalls of release 0.3.0 and earlier as ends. They stand under this store's own hash of the id, so they bar their
   objects at this node only. They do not say which versions were recalled: one that is still stored was meant to stay. */
#include "node/engine/holdings/objects/ends.h"

#include "node/engine/holdings/objects/recall_text.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define VALUE_BYTES 16 /* `modified`, and the hash of the content; empty: the object was published again on purpose */

enum err old_recall_get(struct engine *engine, uint64_t id_mark, struct end *out) {
    SCOPED struct buf value = {0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_RECALLED_VERSION, id_mark), &value);
    if (err == OK && value.size != VALUE_BYTES) err = ERR_NOT_FOUND;
    if (err == OK) {
        const uint64_t said = get_be64(value.data + 8);
        *out = (struct end){END_RECALLED, get_be64(value.data), END_ALL, END_UNDATED, said ? said : END_SAID_NOTHING, TLP_NONE};
    }
    return err;
}

static bool row_load(void *context, const struct stored_row *row) {
    if (row->value.size == VALUE_BYTES) ends_old_note(context, row->numbers[0]);
    return true;
}

struct import {
    struct engine *engine;
    struct store_batch *batch;
};

/* Release 0.1.0 kept only the time of a recall, which bars what was not modified later. An object that was recalled because its
   group ended may be published to others. */
static bool first_release_take(void *context, const struct stored_row *stored) {
    const struct import *import = context;
    const uint64_t id_mark = stored->numbers[0];
    struct recalled_object recalled;
    uint8_t row[VALUE_BYTES] = {0};
    if (!recalled_object_read(&recalled, stored->value) || recalled.cause == RECALL_BY_EXPIRY) return true;
    if (recalled.reason.size > 10 && memcmp(recalled.reason.data, "the group ", 10) == 0) return true;
    put_be64(row, recalled.time_ms);
    rows_put(import->batch, ROW_KEY(ROW_RECALLED_VERSION, id_mark), bytes_of(row, sizeof row));
    ends_old_note(import->engine, id_mark);
    return true;
}

enum err old_recalls_load(struct engine *engine) {
    bool imported;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_RECALLED_VERSION), row_load, engine);
    if (err != OK) return err;
    err = rows_get(engine->store, ROW_KEY(ROW_RECALLED_IMPORTED), NULL, &imported);
    if (err != OK || imported) return err;
    struct import import = {engine, store_batch_new(engine->store)};
    err = rows_each(engine->store, ROW_RANGE(ROW_RECALLED), first_release_take, &import);
    rows_put(import.batch, ROW_KEY(ROW_RECALLED_IMPORTED), bytes_of_text("1"));
    if (err == OK)
        store_commit(engine->store, import.batch, 0);
    else
        store_batch_free(import.batch);
    store_wait(engine->store); /* the rows are read from the store */
    return err;
}
