#include "node/web/web_blocklist.h"

#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define TRIES    3
#define KIND_AT  8 /* offsets of the value's kind, size and bytes in an encoded struct blocklist_change */
#define SIZE_AT  9
#define VALUE_AT 11

void web_blocklist_free(struct web_blocklist *list) {
    buf_free(&list->changes);
    *list = (struct web_blocklist){0};
}

static enum err changes_take(void *context, const struct frame *frame) {
    buf_put(context, frame->body);
    return frame->type == FRAME_ANSWER_VALUES ? buf_result(context) : ERR_FORMAT;
}

/* Asks the engine for the values to block. If the reply is a whole list that changed while it was being sent, asks again, up to
   TRIES times in all, because most firewalls cannot fetch the remaining changes later. */
enum err web_blocklist_ask(struct web_blocklist *out, struct web_request *request, unsigned kinds, uint64_t position) {
    /* `kinds` is a bit set of the wanted kinds of value. The engine reads an empty set as "all kinds", so always set bit 0, which
       stands for no kind. */
    const struct ask_blocklist ask = {kinds | 1, position};
    enum err err = OK;
    for (int i = 0; i < TRIES && err == OK && (i == 0 || (out->told.reset && out->told.more)); i++) {
        buf_clear(&out->changes);
        err = web_ask(request->web, &request->user.proof,
                      QUESTION_OF(BLOCKLIST, ask_blocklist, &ask, .part = changes_take, .context = &out->changes,
                                  TOLD(told_blocklist, &out->told)),
                      NULL, NULL);
    }
    return err;
}

/* --- as a file --- */

static struct observable value_at(const uint8_t *change) {
    return (struct observable){(enum observable_kind)change[KIND_AT], bytes_of(change + VALUE_AT, get_be16(change + SIZE_AT))};
}

static int value_order(struct observable x, struct observable y) {
    return x.kind != y.kind ? (x.kind < y.kind ? -1 : 1) : bytes_compare(x.value, y.value);
}

static int value_compare(const void *a, const void *b) {
    return value_order(value_at(*(const uint8_t *const *)a), value_at(*(const uint8_t *const *)b));
}

struct sorted {
    const uint8_t **changes;
    size_t at, count;
};

static bool sorted_next(void *context, struct export_row *row) {
    struct sorted *sorted = context;
    if (sorted->at == sorted->count) return false;
    *row = (struct export_row){.value = value_at(sorted->changes[sorted->at++])};
    return true;
}

enum err web_blocklist_export(const struct web_blocklist *list, const struct export_options *options) {
    struct blocklist_change change;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&list->changes));
    struct sorted sorted = {.changes = calloc(list->told.count + 1, sizeof *sorted.changes)};
    struct export *work = sorted.changes ? export_new(options) : NULL;
    enum err err = work ? OK : ERR_MEMORY;
    while (err == OK && reader.cursor.left > 0 && sorted.count < list->told.count) {
        sorted.changes[sorted.count++] = reader.cursor.at;
        if (!schema_next(&change, blocklist_change_schema(), &reader)) err = ERR_FORMAT;
    }
    if (err == OK) {
        qsort(sorted.changes, sorted.count, sizeof *sorted.changes, value_compare);
        err = export_write_rows(work, &(struct export_source){.context = &sorted, .count = sorted.count, .next = sorted_next});
    }
    export_free(work);
    free(sorted.changes);
    return err;
}

/* --- as changes --- */

void web_blocklist_lines(const struct web_blocklist *list, struct buf *out) {
    struct blocklist_change change;
    struct buf value = {0};
    char digits[17];
    struct json_out json = json_out_of(out);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&list->changes));
    if (list->told.reset) buf_put_text(out, "{\"reset\":true}\n");
    while (reader.cursor.left > 0 && schema_next(&change, blocklist_change_schema(), &reader)) {
        const char *kind = observable_kind_name(change.value.kind);
        snprintf(digits, sizeof digits, "%016" PRIx64, change.key);
        buf_clear(&value);
        if (change.value.value.size > 0) observable_text(&value, change.value);
        if (change.value.value.size > 0)
            json_out_map(&json, KEY("block", bytes_of_buf(&value)), KEY("kind", kind), KEY("key", bytes_of_text(digits)));
        else
            json_out_map(&json, KEY("unblock", bytes_of_text(digits)), KEY("kind", kind));
        json_out_line(&json);
        out->failed |= value.failed;
    }
    buf_put_format(out, "{\"position\":\"%016" PRIx64 "\"}\n", list->told.position);
    buf_free(&value);
}
