#include "node/engine/oneway/oneway.h"

#include "crypto/secret.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/parcel/parcel.h"

#include <stdio.h>

static const char *key_of(char out[static STORE_META_KEY_BYTES_MAX + 1], const char *prefix, const char *name) {
    snprintf(out, STORE_META_KEY_BYTES_MAX + 1, "%s%s", prefix, name);
    return out;
}

/* Wipes and frees the value, which may have keys. */
void oneway_row_put(struct engine *engine, struct store_batch *batch, const char *prefix, const char *name, struct buf *value) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    if (value->failed)
        engine_fail(engine, "out of memory for the state of the one-way link %s", name);
    else
        store_batch_meta(batch, key_of(key, prefix, name), bytes_of_buf(value));
    if (value->data) secret_wipe(value->data, value->size);
    buf_free(value);
}

enum err oneway_row_get(struct engine *engine, const char *prefix, const char *name, struct buf *value) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    return store_meta(engine->store, key_of(key, prefix, name), value);
}

void oneway_row_erase(struct store_batch *batch, const char *prefix, const char *name) {
    char key[STORE_META_KEY_BYTES_MAX + 1];
    store_batch_erase_meta(batch, key_of(key, prefix, name));
}

void oneway_set_write(struct buf *out, const struct spans *set) {
    const size_t at = out->size;
    buf_put_u32(out, 0);
    parcel_cursors_write(out, set);
    if (!out->failed) put_be32(out->data + at, (uint32_t)(out->size - at - 4));
}

enum err oneway_set_read(struct spans *out, struct cursor *in) {
    const struct bytes text = cursor_take(in, cursor_u32(in));
    return in->failed ? ERR_CORRUPT : parcel_cursors_read(out, text);
}

enum err oneway_commit(struct engine *engine, struct store_batch *batch) {
    if (engine->stopping) { /* something is missing from it */
        store_batch_free(batch);
        return ERR_CLOSED;
    }
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return store_durable(engine->store);
}
