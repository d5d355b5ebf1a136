#include "node/apps/oneway/engine/oneway.h"

#include "crypto/secret.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/parcel/parcel.h"

/* Wipes and frees the value, which may have keys. */
void oneway_row_put(struct engine *engine, struct store_batch *batch, struct row_key key, struct buf *value) {
    if (value->failed)
        engine_fail(engine, "out of memory for the state of a one-way link");
    else
        rows_put(batch, key, bytes_of_buf(value));
    if (value->data) secret_wipe(value->data, value->size);
    buf_free(value);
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
