/* Release 0.7.0 has a row of the store for each event: its UUID, its timestamp 8, its source 8, and the UUIDs of its attributes.

   Before that, DIR/misp-events had a file for all events whose UUIDs begin with the same two digits. Each line behind its head is
   "UUID TIMESTAMP SOURCE ATTRIBUTE...", with SOURCE in hexadecimal. A malformed line is skipped, as the command did. The files are
   removed once their facts are on disk; after a crash in between, merging them again changes nothing. */
#include "node/engine/operation/migrations/event_import.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HEAD           "comity misp events 1"
#define FILES          256
#define FILE_BYTES_MAX (256 * 1024 * 1024)
#define ROW_HEAD_BYTES (UUID_BYTES + 8 + 8)

static enum err row_import(void *engine, const struct stored_row *row) {
    const struct bytes value = row->value;
    if (value.size < ROW_HEAD_BYTES || value.size % UUID_BYTES != 0) return ERR_CORRUPT;
    struct event_state event = {.timestamp = get_be64(value.data + UUID_BYTES),
                                .source = get_be64(value.data + UUID_BYTES + 8),
                                .attributes = bytes_of(value.data + ROW_HEAD_BYTES, value.size - ROW_HEAD_BYTES)};
    struct store *store = ((struct engine *)engine)->store;
    struct store_batch *batch = store_batch_new(store);
    memcpy(event.uuid, value.data, UUID_BYTES);
    const enum err err = event_memory_merge(engine, batch, &event);
    if (err == OK) rows_drop(batch, row->key);
    store_commit(store, batch, 0);
    return err;
}

static bool source_read(uint64_t *out, struct bytes word) {
    char text[17], *end;
    if (word.size == 0 || word.size >= sizeof text) return false;
    memcpy(text, word.data, word.size);
    text[word.size] = 0;
    *out = strtoull(text, &end, 16);
    return *end == 0;
}

static bool line_read(struct event_state *out, struct buf *attributes, struct bytes line) {
    uint8_t uuid[UUID_BYTES] = {0};
    bool good = uuid_parse(out->uuid, fields_split(&line, ' ')) &&
                fields_number(&out->timestamp, fields_split(&line, ' '), UINT64_MAX / 1000) &&
                source_read(&out->source, fields_split(&line, ' '));
    buf_clear(attributes);
    while (good && line.size > 0) {
        good = uuid_parse(uuid, fields_split(&line, ' '));
        buf_put_raw(attributes, uuid, UUID_BYTES);
    }
    event_uuids_sort(attributes, 0);
    out->attributes = bytes_of_buf(attributes);
    return good;
}

static enum err file_import(struct engine *engine, struct bytes text) {
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf attributes = {0};
    enum err err = OK;
    if (!bytes_equal_text(fields_split(&text, '\n'), HEAD)) text.size = 0;
    while (err == OK && text.size > 0) {
        struct event_state event = {0};
        if (!line_read(&event, &attributes, fields_split(&text, '\n'))) continue;
        err = buf_result(&attributes);
        if (err == OK) err = event_memory_merge(engine, batch, &event);
    }
    store_commit(engine->store, batch, 0);
    return err == OK ? store_durable(engine->store) : err;
}

enum err event_import(struct engine *engine) {
    SCOPED struct buf text = {0};
    char name[sizeof MISP_EVENTS_FOLDER + 8];
    for (unsigned i = 0; i < FILES; i++) {
        snprintf(name, sizeof name, MISP_EVENTS_FOLDER "/%02x", i);
        buf_clear(&text);
        enum err err = dir_read(&text, engine->settings.dir, name, FILE_BYTES_MAX);
        if (err == OK) err = file_import(engine, bytes_of_buf(&text));
        if (err == OK) err = dir_remove(engine->settings.dir, name);
        if (err != OK && err != ERR_NOT_FOUND)
            log_warn("%s cannot be moved into the store (%s): the next start tries again", name, err_text(err));
    }
    return rows_load(engine->store, ROW_RANGE(ROW_EVENT_PUBLISHED), row_import, engine);
}
