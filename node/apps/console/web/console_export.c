/* console_export: writes the rows that a user has selected as a file of `comity export`.

   Fields: format ("csv" or "stix"); cursors (of objects) and dossiers (ids), each with commas between. A dossier gives its subject,
   its parts and their relationships; with the field `said`, also what others say about it. Response: {file, written, withheld (by
   the policy's exit), gone, cut (a dossier was too large to be gathered whole), left_out: [{reason, text, count}...]}. */
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/apps/console/requests.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/export/export.h"
#include "node/formats/json/document_map.h"
#include "node/apps/console/web/console_dossiers.h"

#include <stdlib.h>
#include <string.h>

#define OBJECTS_MAX     20000
#define DOSSIERS_MAX    100
#define DEFINITIONS_MAX 16
#define FILE_BYTES_MAX  (32 * 1024 * 1024)

struct exporting {
    struct console_ask *ask;
    struct buf *out;
    struct answer_reader reader;
    struct export *work;
    struct buf cursors, file; /* 8 bytes for each cursor */
    struct told_export sum;
    bool cut;
    enum err err; /* of the writing */
};

static bool refuse(struct exporting *exporting, enum err err, const char *text) {
    console_refuse(exporting->ask, exporting->out, console_status(err), err, text);
    return false;
}

static bool refuse_as(struct exporting *exporting, enum err err, const char *id) {
    console_refuse_as(exporting->ask, exporting->out, console_status(err), err, id);
    return false;
}

static enum err file_open(void *context, const char *name) {
    (void)context;
    (void)name;
    return OK;
}

static enum err file_write(void *context, struct bytes text) {
    struct buf *file = context;
    if (file->size + text.size > FILE_BYTES_MAX) return ERR_TOO_BIG;
    buf_put(file, text);
    return buf_result(file);
}

static bool engine_ask(void *context, const struct link_question *question) {
    const struct exporting *exporting = context;
    return console_engine(exporting->ask, question, NULL, exporting->out);
}

static bool dossier_select(struct exporting *exporting, struct bytes id, bool parts) {
    const bool said = console_field(exporting->ask, "said").size > 0;
    struct dossier dossier = {0};
    const enum err err = dossier_gather(&dossier, id, engine_ask, exporting);
    for (const struct dossier_entry *each = dossier.entries; err == OK && each < dossier.entries + dossier.count; each++)
        if (parts ? said || (each->section != DOSSIER_MENTION && each->section != DOSSIER_REMARK) : each->section == DOSSIER_HEAD)
            buf_put_u64(&exporting->cursors, each->cursor);
    exporting->sum.gone += parts && err == ERR_NOT_FOUND;
    exporting->cut |= parts && dossier.cut;
    dossier_free(&dossier);
    return err == ERR_MEMORY ? refuse(exporting, err, err_text(err)) : err != ERR_CLOSED;
}

static int cursor_order(const void *a, const void *b) { return memcmp(a, b, 8); }

/* Sorts the cursors, drops repeated ones, and refuses too many. */
static bool cursors_settle(struct exporting *exporting) {
    struct buf *cursors = &exporting->cursors;
    size_t kept = 0;
    if (cursors->failed) return refuse(exporting, ERR_MEMORY, err_text(ERR_MEMORY));
    if (cursors->size > 0) qsort(cursors->data, cursors->size / 8, 8, cursor_order);
    for (size_t at = 0; at < cursors->size; at += 8) {
        if (kept > 0 && memcmp(cursors->data + kept - 8, cursors->data + at, 8) == 0) continue;
        memmove(cursors->data + kept, cursors->data + at, 8);
        kept += 8;
    }
    cursors->size = kept;
    return kept / 8 <= OBJECTS_MAX || refuse_as(exporting, ERR_RANGE, "export.too-large");
}

static bool selection_read(struct exporting *exporting) {
    struct bytes cursors = console_field(exporting->ask, "cursors"), ids = console_text(exporting->ask, "dossiers");
    size_t commas = 0;
    uint64_t cursor;
    while (cursors.size > 0) {
        if (!fields_number(&cursor, fields_split(&cursors, ','), UINT64_MAX))
            return refuse_as(exporting, ERR_RANGE, "export.cursors");
        buf_put_u64(&exporting->cursors, cursor);
    }
    for (size_t i = 0; i < ids.size; i++) commas += ids.data[i] == ',';
    if (commas >= DOSSIERS_MAX) return refuse_as(exporting, ERR_RANGE, "export.too-large");
    bool good = cursors_settle(exporting);
    while (good && ids.size > 0) good = dossier_select(exporting, fields_split(&ids, ','), true) && cursors_settle(exporting);
    return good;
}

/* A failure of the file is kept for later: an error here would close the connection that all users share. */
static enum err object_take(void *context, const struct frame *frame) {
    struct exporting *exporting = context;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&exporting->reader, frame->body) : ERR_FORMAT;
    if (err == OK && exporting->err == OK) exporting->err = export_add(exporting->work, &exporting->reader.answer);
    return err;
}

static bool objects_fetch(struct exporting *exporting, bool whole) {
    const size_t all = exporting->cursors.size / 8;
    SCOPED struct buf list = {0};
    bool good = true;
    for (size_t at = 0; at < all && good && exporting->err == OK;) {
        const size_t count = all - at < DOSSIER_EXPORTED_MAX ? all - at : DOSSIER_EXPORTED_MAX;
        struct told_export told = {0};
        buf_clear(&list);
        for (size_t i = at; i < at + count; i++) pack_write_uint(&list, get_be64(exporting->cursors.data + 8 * i));
        const struct link_question question = {ASK(DOSSIER, ask_export, {(uint32_t)count, bytes_of_buf(&list)}, whole),
                                               TOLD(told_export, &told), .part = object_take, .context = exporting};
        good = list.failed ? refuse(exporting, ERR_MEMORY, err_text(ERR_MEMORY)) : engine_ask(exporting, &question);
        exporting->sum.gone += told.gone;
        exporting->sum.withheld += told.withheld;
        at += told.done > 0 ? told.done : count;
    }
    buf_clear(&exporting->cursors);
    return good;
}

/* The definitions of the markings that the objects refer to go with them. */
static bool definitions_fetch(struct exporting *exporting) {
    struct bytes ids[DEFINITIONS_MAX];
    const size_t count = export_definitions_missing(exporting->work, ids, DEFINITIONS_MAX);
    for (size_t i = 0; i < count; i++)
        if (!dossier_select(exporting, ids[i], false)) return false;
    return cursors_settle(exporting) && objects_fetch(exporting, true);
}

static void response_put(struct exporting *exporting) {
    const struct export_counts *counts = export_counted(exporting->work);
    struct json_out json = json_out_of(exporting->out);
    json_out_object(&json);
    json_out_keys(&json, KEY("file", bytes_of_buf(&exporting->file)), KEY("written", counts->values),
                  KEY("withheld", exporting->sum.withheld), KEY("gone", exporting->sum.gone), KEY("cut", exporting->cut));
    json_out_key(&json, "left_out");
    json_out_array(&json);
    for (enum export_reason reason = EXPORT_FITS; reason < EXPORT_REASON_COUNT; reason++)
        if (counts->left_out[reason] > 0)
            json_out_map(&json, KEY("reason", export_reason_name(reason)), KEY("text", export_reason_text(reason)),
                         KEY("count", counts->left_out[reason]));
    json_out_array_end(&json);
    json_out_object_end(&json);
}

void console_export(struct console_ask *ask, struct buf *out) {
    const bool whole = bytes_equal_text(console_field(ask, "format"), "stix");
    struct exporting *exporting = calloc(1, sizeof *exporting);
    if (!exporting || answer_reader_init(&exporting->reader) != OK) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        free(exporting);
        return;
    }
    exporting->ask = ask;
    exporting->out = out;
    exporting->work = export_new(&(struct export_options){.format = whole ? &export_stix : &export_csv,
                                                          .sink = {&exporting->file, file_open, file_write},
                                                          .now_ms = clock_wall_ms()});
    bool good = exporting->work || refuse(exporting, ERR_MEMORY, err_text(ERR_MEMORY));
    if (good && !whole && !bytes_equal_text(console_field(ask, "format"), "csv"))
        good = refuse_as(exporting, ERR_RANGE, "export.format");
    /* An empty request comes first, so that the session is checked also if nothing is selected. */
    good = good && engine_ask(exporting, QUESTION(DOSSIER, ask_texts, {0}));
    if (good && selection_read(exporting) && objects_fetch(exporting, whole) && definitions_fetch(exporting)) {
        const enum err err = exporting->err != OK ? exporting->err : export_finish(exporting->work);
        if (err == OK)
            response_put(exporting);
        else
            (void)(err == ERR_TOO_BIG ? refuse_as(exporting, ERR_RANGE, "export.too-large")
                                      : refuse(exporting, err, err_text(err)));
    }
    if (exporting->work) export_free(exporting->work);
    answer_reader_free(&exporting->reader);
    buf_free(&exporting->cursors);
    buf_free(&exporting->file);
    free(exporting);
}
