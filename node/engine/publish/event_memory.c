#include "node/engine/publish/event_memory.h"

#include "node/engine/runtime/rows.h"
#include "node/engine/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

#define HEAD_BYTES (UUID_BYTES + 8 + 8)

static uint64_t mark_of(const struct engine *engine, const uint8_t uuid[static UUID_BYTES]) {
    return store_id_mark(engine->store, bytes_of(uuid, UUID_BYTES));
}

static enum err state_read(struct event_state *out, struct bytes value) {
    if (value.size < HEAD_BYTES || (value.size - HEAD_BYTES) % UUID_BYTES != 0) return ERR_CORRUPT;
    memcpy(out->uuid, value.data, UUID_BYTES);
    out->timestamp = get_be64(value.data + UUID_BYTES);
    out->source = get_be64(value.data + UUID_BYTES + 8);
    out->attributes = bytes_of(value.data + HEAD_BYTES, value.size - HEAD_BYTES);
    return OK;
}

enum err event_memory_get(struct engine *engine, const uint8_t uuid[static UUID_BYTES], struct event_state *out, struct buf *room,
                          bool *found) {
    *out = (struct event_state){0};
    memcpy(out->uuid, uuid, UUID_BYTES);
    buf_clear(room);
    *found = false;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_EVENT_PUBLISHED, mark_of(engine, uuid)), room, found);
    return err == OK && *found ? state_read(out, bytes_of_buf(room)) : err;
}

enum err event_memory_put(struct engine *engine, struct store_batch *batch, const struct event_state *event) {
    struct buf value = {0};
    buf_put_raw(&value, event->uuid, UUID_BYTES);
    buf_put_u64(&value, event->timestamp);
    buf_put_u64(&value, event->source);
    buf_put(&value, event->attributes);
    const enum err err = buf_result(&value);
    if (err == OK) rows_put(batch, ROW_KEY(ROW_EVENT_PUBLISHED, mark_of(engine, event->uuid)), bytes_of_buf(&value));
    buf_free(&value);
    return err;
}

void event_memory_drop(struct engine *engine, struct store_batch *batch, const uint8_t uuid[static UUID_BYTES]) {
    rows_drop(batch, ROW_KEY(ROW_EVENT_PUBLISHED, mark_of(engine, uuid)));
}

struct visiting {
    event_memory_visit *visit;
    void *context;
};

static enum err row_visit(void *context, const struct stored_row *row) {
    const struct visiting *visiting = context;
    struct event_state event;
    const enum err err = state_read(&event, row->value);
    if (err == OK) visiting->visit(visiting->context, &event);
    return err;
}

enum err event_memory_each(struct engine *engine, event_memory_visit *visit, void *context) {
    return rows_load(engine->store, ROW_RANGE(ROW_EVENT_PUBLISHED), row_visit, &(struct visiting){visit, context});
}

/* --- sets of UUIDs --- */

static int uuid_compare(const void *a, const void *b) { return memcmp(a, b, UUID_BYTES); }

void event_uuids_sort(struct buf *uuids, size_t from) {
    if (uuids->failed || uuids->size <= from) return;
    size_t kept = from + UUID_BYTES;
    qsort(uuids->data + from, (uuids->size - from) / UUID_BYTES, UUID_BYTES, uuid_compare);
    for (size_t at = kept; at < uuids->size; at += UUID_BYTES) {
        if (uuid_compare(uuids->data + kept - UUID_BYTES, uuids->data + at) == 0) continue;
        memmove(uuids->data + kept, uuids->data + at, UUID_BYTES);
        kept += UUID_BYTES;
    }
    uuids->size = kept;
}

bool event_uuids_have(struct bytes sorted, const uint8_t uuid[static UUID_BYTES]) {
    return sorted.size > 0 && bsearch(uuid, sorted.data, sorted.size / UUID_BYTES, UUID_BYTES, uuid_compare);
}
