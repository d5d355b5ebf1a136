/* console_bundle: own records as a STIX bundle for the form Share. They keep their labels and conditions, and lose their case's
   name, as with `comity request answer --record`.

   Fields: case; ids, with commas between; answer (they answer a request, and so lose their case's legal basis too).
   Response: {file, written}. */
#include "node/apps/console/web/console_act.h"

#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/control/answer.h"
#include "node/apps/casework/requests.h"
#include "node/export/export.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/without_case.h"

#include <stdlib.h>

#define FILE_BYTES_MAX (4u << 20)
#define IDS_BYTES_MAX  (64u << 10)

struct bundling {
    struct bytes ids;
    bool answer;
    struct answer_reader reader;
    struct export *work;
    struct buf file;
    uint64_t written;
    enum err err; /* kept for later: an error while the reply is read would close the connection that all users share */
};

static enum err file_open(void *file, const char *name) {
    (void)name;
    return buf_result(file);
}

static enum err file_write(void *context, struct bytes text) {
    struct buf *file = context;
    if (file->size + text.size > FILE_BYTES_MAX) return ERR_TOO_BIG;
    buf_put(file, text);
    return buf_result(file);
}

static bool is_named(struct bytes ids, struct bytes id) {
    while (ids.size > 0)
        if (bytes_equal(fields_split(&ids, ','), id)) return true;
    return false;
}

static enum err record_take(void *context, const struct frame *frame) {
    struct bundling *bundling = context;
    struct told_own_record told;
    SCOPED struct buf encoded = {0};
    struct item item;
    if (frame->type != FRAME_ANSWER_HELD || !told_own_record_read(&told, frame->body)) return ERR_FORMAT;
    if (bundling->err != OK || item_decode(&item, told.encoded) != OK || !is_named(bundling->ids, item.id)) return OK;
    enum err err = bundling->answer ? without_case_and_basis(&encoded, &item) : without_case(&encoded, &item, bytes_of(NULL, 0));
    if (err == OK)
        err = answer_of_item(&bundling->reader, told.number, bytes_of(NULL, 0), item.tlp, told.changed_ms, bytes_of_buf(&encoded));
    bundling->err = err == OK ? export_add(bundling->work, &bundling->reader.answer) : err;
    bundling->written++;
    return OK;
}

static bool records_ask(struct console_ask *ask, struct bundling *bundling, struct buf *out) {
    struct link *link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    struct ask_case_records asked = {.name = console_text(ask, "case"), .encoded = true};
    struct link_end end;
    uint64_t counts[2] = {0};
    bool good;
    do {
        asked.after = counts[1];
        good = console_reasoned_ask(
            ask, link, QUESTION_OF(CASE, ask_case_records, &asked, .part = record_take, .context = bundling), &end, out);
        if (good && !told_counts_read(counts, 2, end.done)) bundling->err = ERR_FORMAT;
    } while (good && bundling->err == OK && counts[1] != 0);
    console_link_give(ask, link, out);
    return good;
}

static void bundle_put(struct console_ask *ask, struct bundling *bundling, struct buf *out) {
    struct json_out json = json_out_of(out);
    if (bundling->ids.size > IDS_BYTES_MAX) bundling->err = ERR_TOO_BIG;
    if (bundling->err == OK && !records_ask(ask, bundling, out)) return;
    const enum err err = bundling->err == OK ? export_finish(bundling->work) : bundling->err;
    if (err == OK)
        json_out_map(&json, KEY("file", bytes_of_buf(&bundling->file)), KEY("written", bundling->written));
    else if (err == ERR_TOO_BIG)
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "records.too-many");
    else
        console_refuse(ask, out, console_status(err), err, err_text(err));
}

void console_bundle(struct console_ask *ask, struct buf *out) {
    struct bundling *bundling = calloc(1, sizeof *bundling);
    if (bundling && answer_reader_init(&bundling->reader) == OK)
        bundling->work = export_new(&(struct export_options){
            .format = &export_stix, .sink = {&bundling->file, file_open, file_write}, .now_ms = clock_wall_ms()});
    if (bundling && bundling->work) {
        bundling->ids = console_text(ask, "ids");
        bundling->answer = console_field(ask, "answer").size > 0;
        bundle_put(ask, bundling, out);
        export_free(bundling->work);
    } else {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    }
    if (!bundling) return;
    answer_reader_free(&bundling->reader);
    buf_free(&bundling->file);
    free(bundling);
}
