#include "node/web/web_blocklist.h"

#include "node/export/export_value.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

#include <inttypes.h>
#include <stdio.h>

#define TRIES 3

void web_blocklist_free(struct web_blocklist *list) {
    value_sort_free(&list->values);
    spool_free(&list->changes);
}

static enum err changes_take(void *context, const struct frame *frame) {
    struct web_blocklist *list = context;
    struct blocklist_change change;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (frame->type != FRAME_ANSWER_VALUES) return ERR_FORMAT;
    if (!list->sorting) spool_put(&list->changes, frame->body);
    for (struct pack_reader reader = pack_reader_of(frame->body); list->sorting && reader.cursor.left > 0;) {
        if (!schema_next(&change, blocklist_change_schema(), &reader)) return ERR_FORMAT;
        value_sort_add(&list->values, export_value_sent(change.value, room));
    }
    return list->values.failed ? ERR_MEMORY : spool_result(&list->changes);
}

/* Asks the engine for the values to block. If the reply is a whole list that changed while it was being sent, asks again, up to
   TRIES times in all, because most firewalls cannot fetch the remaining changes later. */
enum err web_blocklist_ask(struct web_blocklist *out, struct web_request *request, unsigned kinds, uint64_t position) {
    /* `kinds` is a bit set of the wanted kinds of value. The engine reads an empty set as "all kinds", so always set bit 0, which
       stands for no kind. */
    const struct ask_blocklist ask = {kinds | 1, position};
    enum err err = OK;
    for (int i = 0; i < TRIES && err == OK && (i == 0 || (out->told.reset && out->told.more)); i++) {
        web_blocklist_free(out);
        err = web_ask(
            request->web, &request->user.proof,
            QUESTION_OF(BLOCKLIST, ask_blocklist, &ask, .part = changes_take, .context = out, TOLD(told_blocklist, &out->told)),
            NULL, NULL);
    }
    return err;
}

bool web_blocklist_next(struct web_blocklist *list, struct blocklist_change *out) {
    if (list->reader.cursor.left == 0) list->reader = pack_reader_of(spool_next(&list->changes));
    list->err = spool_result(&list->changes);
    if (list->reader.cursor.left == 0) return false;
    if (!schema_next(out, blocklist_change_schema(), &list->reader)) list->err = ERR_FORMAT;
    return list->err == OK;
}

/* --- as a file --- */

static bool row_next(void *values, struct export_row *row) {
    *row = (struct export_row){0};
    return value_sort_next(values, &row->value);
}

enum err web_blocklist_export(struct web_blocklist *list, const struct export_options *options) {
    struct export *work = export_new(options);
    const struct export_source source = {.context = &list->values, .count = list->told.count, .next = row_next};
    const enum err err = work ? export_write_rows(work, &source) : ERR_MEMORY;
    export_free(work);
    return list->values.failed ? ERR_MEMORY : err;
}

/* --- as changes --- */

enum err web_blocklist_lines(struct web_blocklist *list, struct spool *out) {
    struct blocklist_change change;
    SCOPED struct buf value = {0}, lines = {0};
    char digits[17];
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct json_out json = json_out_of(&lines);
    if (list->told.reset) buf_put_text(&lines, "{\"reset\":true}\n");
    while (web_blocklist_next(list, &change)) {
        const char *kind = observable_kind_name(change.value.kind);
        snprintf(digits, sizeof digits, "%016" PRIx64, change.key);
        buf_clear(&value);
        if (change.value.value.size > 0) observable_text(&value, export_value_sent(change.value, room));
        if (change.value.value.size > 0)
            json_out_map(&json, KEY("block", bytes_of_buf(&value)), KEY("kind", kind), KEY("key", bytes_of_text(digits)));
        else
            json_out_map(&json, KEY("unblock", bytes_of_text(digits)), KEY("kind", kind));
        json_out_line(&json);
        out->failed |= value.failed || lines.failed;
        spool_put(out, bytes_of_buf(&lines));
        buf_clear(&lines);
    }
    buf_put_format(&lines, "{\"position\":\"%016" PRIx64 "\"}\n", list->told.position);
    out->failed |= lines.failed;
    spool_put(out, bytes_of_buf(&lines));
    return list->err != OK ? list->err : spool_result(out);
}
