#include "node/engine/sharing/siblings/shown.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"

#include <stdlib.h>

/* minimum time between saves of a TAXII client's cursor; an outdated saved cursor is safe, and only makes the client get some
   objects again */
#define KEEP_MS 5000

struct shown_row {
    uint64_t key, cursor;
    uint64_t used_ms, kept_ms; /* wall-clock times: the client's last request, and the last write of this row to the store */
};
struct shown {
    struct shown_row rows[SHOWN_MAX];
    size_t count;
};

static struct shown_row *row_of(struct shown *shown, uint64_t key) {
    for (size_t i = 0; i < shown->count; i++)
        if (shown->rows[i].key == key) return &shown->rows[i];
    return NULL;
}

static bool row_load(void *context, const struct stored_row *row) {
    struct shown *shown = context;
    uint64_t key = row->numbers[0];
    if (row->value.size == 16 && shown->count < SHOWN_MAX)
        shown->rows[shown->count++] =
            (struct shown_row){.key = key, .cursor = get_be64(row->value.data), .used_ms = get_be64(row->value.data + 8)};
    return true;
}

enum err shown_load(struct engine *engine, struct shown **out) {
    *out = calloc(1, sizeof **out);
    return *out ? rows_each(engine->store, ROW_RANGE(ROW_SHOWN), row_load, *out) : ERR_MEMORY;
}

void shown_free(struct shown *shown) { free(shown); }

bool shown_matters(const struct engine *engine) { return gossip_agency(engine->gossip, 0)->node_count > 1; }

uint64_t shown_from(const struct engine *engine, uint64_t key, uint64_t cursor) {
    const struct shown_row *row = row_of(agency_shown(engine), key);
    uint64_t shown = row ? row->cursor : 0;
    return shown_matters(engine) && shown < cursor ? shown : cursor;
}

/* Returns a row for a new TAXII client: a free row or, if the table is full, the row of the least recently seen client. */
static struct shown_row *row_new(struct shown *shown, struct store_batch *batch, uint64_t key) {
    struct shown_row *row = &shown->rows[0];
    if (shown->count < SHOWN_MAX) {
        row = &shown->rows[shown->count++];
    } else {
        for (size_t i = 1; i < SHOWN_MAX; i++)
            if (shown->rows[i].used_ms < row->used_ms) row = &shown->rows[i];
        rows_drop(batch, ROW_KEY(ROW_SHOWN, row->key));
    }
    *row = (struct shown_row){.key = key};
    return row;
}

void shown_note(struct engine *engine, uint64_t key, uint64_t from, uint64_t until) {
    struct shown *shown = agency_shown(engine);
    struct shown_row *row = row_of(shown, key);
    uint64_t now_ms = engine_wall_ms(engine);
    if (row) row->used_ms = now_ms;
    /* The node records up to which cursor it has shown a TAXII client every object. If this reply began after that cursor, leave
       the cursor as it is, since the client may have missed the objects in between. The exception is an agency with only this node:
       the client can only have got those objects here. */
    if (from > (row ? row->cursor : 0) && shown_matters(engine)) return;
    if (until <= (row ? row->cursor : 0)) return;
    if (row && now_ms >= row->kept_ms && now_ms - row->kept_ms < KEEP_MS) {
        row->cursor = until;
        return;
    }
    struct store_batch *batch = store_batch_new(engine->store);
    if (!row) row = row_new(shown, batch, key);
    row->cursor = until;
    row->used_ms = row->kept_ms = now_ms;
    rows_put_numbers(batch, ROW_KEY(ROW_SHOWN, key), (uint64_t[]){until, now_ms}, 2);
    store_commit(engine->store, batch, 0);
}
