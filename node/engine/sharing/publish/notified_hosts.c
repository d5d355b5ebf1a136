#include "node/engine/sharing/publish/notified_hosts.h"

#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/search_key.h"

#define CURSOR_MAX ((UINT64_C(1) << 48) - 1) /* keys count down from it, so that the last part stands first */

uint64_t notified_host_key(const struct engine *engine, struct observable value, bool received) {
    uint8_t room[ITEM_VALUE_BYTES_MAX], facts[10] = {(uint8_t)value.kind, received};
    put_be64(facts + 2, store_id_mark(engine->store, search_key_for_identity(value, room).value));
    return store_id_mark(engine->store, bytes_of(facts, sizeof facts));
}

struct row_key notified_host_row(uint64_t key, uint64_t cursor) {
    return ROW_KEY(ROW_FINDINGS_NAME, key, CURSOR_MAX - cursor);
}

static bool cursor_note(void *context, const struct stored_row *row) {
    struct notified_host *host = context;
    *(host->cursor == 0 ? &host->cursor : &host->earlier) = CURSOR_MAX - row->numbers[1];
    return host->earlier == 0;
}

static bool cursor_add(void *cursors, const struct stored_row *row) {
    buf_put_raw(cursors, &(uint64_t){CURSOR_MAX - row->numbers[1]}, sizeof(uint64_t));
    return true;
}

enum err notified_host_parts(struct buf *cursors, struct engine *engine, struct observable value, bool received) {
    return rows_each(engine->store, ROW_RANGE(ROW_FINDINGS_NAME, notified_host_key(engine, value, received)), cursor_add, cursors);
}

enum err notified_host_find(struct engine *engine, struct observable value, bool received, struct notified_host *out) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    *out = (struct notified_host){0};
    if (!hosts->stored[received]) return OK;
    const uint64_t key = notified_host_key(engine, value, received), end = store_cursor_end(engine->store);
    struct notified_answer *answer = &hosts->cache[key % NOTIFIED_HOSTS_CACHED];
    if (answer->key != key || answer->end != end) {
        const enum err err = rows_each(engine->store, ROW_RANGE(ROW_FINDINGS_NAME, key), cursor_note, out);
        if (err != OK) return err;
        *answer = (struct notified_answer){key, end, *out};
    }
    *out = answer->host;
    return OK;
}
