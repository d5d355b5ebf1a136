/* Reads the recalls of release 0.3.0 and earlier as ends. They stand under this store's own hash of the id, so they bar their
   objects at this node only. They do not say which versions were recalled: one that is still stored was meant to stay. */
#include "node/engine/objects/ends.h"

#include "node/engine/objects/recall_text.h"
#include "node/engine/runtime/runtime.h"
#include "node/store/keys.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define VALUE_BYTES 16 /* `modified`, and the hash of the content; empty: the object was published again on purpose */

static void row_name(char out[static STORE_META_KEY_BYTES_MAX + 1], uint64_t id_mark) {
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, META_RECALLED_VERSION "%016" PRIx64, id_mark);
}

enum err old_recall_get(struct engine *engine, uint64_t id_mark, struct end *out) {
    char name[STORE_META_KEY_BYTES_MAX + 1];
    struct buf value = {0};
    row_name(name, id_mark);
    enum err err = store_meta(engine->store, name, &value);
    if (err == OK && value.size != VALUE_BYTES) err = ERR_NOT_FOUND;
    if (err == OK) {
        const uint64_t said = get_be64(value.data + 8);
        *out = (struct end){END_RECALLED, get_be64(value.data), END_ALL, END_UNDATED, said ? said : END_SAID_NOTHING, TLP_NONE};
    }
    buf_free(&value);
    return err;
}

static bool row_load(void *context, const char *key, struct bytes value) {
    if (value.size == VALUE_BYTES) ends_old_note(context, strtoull(key + strlen(META_RECALLED_VERSION), NULL, 16));
    return true;
}

struct import {
    struct engine *engine;
    struct store_batch *batch;
};

/* Release 0.1.0 kept only the time of a recall, which bars what was not modified later. An object that was recalled because its
   group ended may be published to others. */
static bool first_release_take(void *context, const char *key, struct bytes value) {
    const struct import *import = context;
    const uint64_t id_mark = strtoull(key + strlen(META_RECALLED), NULL, 16);
    struct recalled_object recalled;
    char name[STORE_META_KEY_BYTES_MAX + 1];
    uint8_t row[VALUE_BYTES] = {0};
    if (!recalled_object_read(&recalled, value) || recalled.cause == RECALL_BY_EXPIRY) return true;
    if (recalled.reason.size > 10 && memcmp(recalled.reason.data, "the group ", 10) == 0) return true;
    put_be64(row, recalled.time_ms);
    row_name(name, id_mark);
    store_batch_meta(import->batch, name, bytes_of(row, sizeof row));
    ends_old_note(import->engine, id_mark);
    return true;
}

enum err old_recalls_load(struct engine *engine) {
    struct buf imported = {0};
    enum err err = store_meta_each(engine->store, META_RECALLED_VERSION, row_load, engine);
    if (err != OK) return err;
    err = store_meta(engine->store, META_RECALLED_IMPORTED, &imported);
    buf_free(&imported);
    if (err != ERR_NOT_FOUND) return err;
    struct import import = {engine, store_batch_new(engine->store)};
    if (!import.batch) return ERR_MEMORY;
    err = store_meta_each(engine->store, META_RECALLED, first_release_take, &import);
    store_batch_meta(import.batch, META_RECALLED_IMPORTED, bytes_of_text("1"));
    if (err == OK)
        store_commit(engine->store, import.batch, 0);
    else
        store_batch_free(import.batch);
    store_wait(engine->store); /* the rows are read from the store */
    return err;
}
