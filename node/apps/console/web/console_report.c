#include "node/apps/console/web/console_report.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/apps/console/requests.h"
#include "node/apps/console/dossier/entries.h"
#include "node/formats/intake.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/file_object.h"

#include <stdlib.h>

#define ANSWER_BYTES_MAX (48 * 1024 * 1024) /* the largest file fits, in base64 */

/* --- objects by their ids --- */

typedef void object_put(struct buf *out, const struct answer *answer);

struct fetching {
    struct answer_reader reader;
    struct bytes ids[COVER_PARTS_MAX];
    size_t count;
    object_put *put;
    struct buf *into;
};

static enum err frame_take(void *context, const struct frame *frame) {
    struct fetching *fetching = context;
    const struct answer *answer = &fetching->reader.answer;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&fetching->reader, frame->body) : ERR_FORMAT;
    if (err != OK || fetching->into->size > ANSWER_BYTES_MAX) return err;
    if (bsearch(&answer->item.id, fetching->ids, fetching->count, sizeof *fetching->ids, entries_bytes_compare))
        fetching->put(fetching->into, answer);
    return OK;
}

static bool ids_ask(struct fetching *fetching, struct console_ask *ask, struct buf *out) {
    struct observable terms[DOSSIER_ASKED_MAX];
    SCOPED struct buf list = {0};
    bool good = true;
    for (size_t at = 0, size; at < fetching->count && good; at += size) {
        struct told_gathered told = {0};
        size = fetching->count - at < DOSSIER_ASKED_MAX ? fetching->count - at : DOSSIER_ASKED_MAX;
        for (size_t i = 0; i < size; i++) terms[i] = (struct observable){.value = fetching->ids[at + i]};
        buf_clear(&list);
        const struct schema_list asked = observables_list(&list, terms, size);
        do {
            const struct link_question question = {ASK(DOSSIER, ask_gather, told.before, asked, false), TOLD(told_gathered, &told),
                                                   .part = frame_take, .context = fetching};
            good = console_engine(ask, &question, NULL, out);
        } while (good && told.before != 0);
    }
    return good;
}

static bool refuse_as(struct console_ask *ask, struct buf *out, enum err err, const char *id) {
    console_refuse_as(ask, out, console_status(err), err, id);
    return false;
}

/* Has `put` append each object with one of these ids that the user may see. */
static bool objects_fetch(struct console_ask *ask, struct bytes ids, object_put *put, struct buf *into, struct buf *out) {
    struct fetching *fetching = calloc(1, sizeof *fetching);
    if (!fetching || answer_reader_init(&fetching->reader) != OK) {
        free(fetching);
        return refuse_as(ask, out, ERR_MEMORY, "general.failed");
    }
    fetching->put = put;
    fetching->into = into;
    while (ids.size > 0 && fetching->count < COVER_PARTS_MAX) {
        const struct bytes id = fields_split(&ids, ',');
        if (references_is_id(id)) fetching->ids[fetching->count++] = id;
    }
    qsort(fetching->ids, fetching->count, sizeof *fetching->ids, entries_bytes_compare);
    bool good = ids.size > 0 || ids_ask(fetching, ask, out);
    if (good && (ids.size > 0 || into->size > ANSWER_BYTES_MAX)) good = refuse_as(ask, out, ERR_RANGE, "report.too-large");
    if (good && into->failed) good = refuse_as(ask, out, ERR_MEMORY, "general.failed");
    answer_reader_free(&fetching->reader);
    free(fetching);
    return good;
}

static void json_put(struct buf *out, const struct answer *answer) {
    if (out->size > 0) buf_put_u8(out, ',');
    answer_json(out, answer);
}

void console_objects(struct console_ask *ask, struct buf *out) {
    SCOPED struct buf objects = {0};
    if (objects_fetch(ask, console_text(ask, "ids"), json_put, &objects, out)) {
        buf_put_u8(out, '[');
        buf_put(out, bytes_of_buf(&objects));
        buf_put_u8(out, ']');
    }
}

/* --- a new version --- */

static void own_put(struct buf *out, const struct answer *answer) {
    SCOPED struct buf item = {0};
    if (!answer->evidence.own) return;
    out->failed |= item_encode(&item, &answer->item) != OK;
    pack_write_bin(out, bytes_of_buf(&item));
}

static bool content_fetch(struct console_report *report, struct console_ask *ask, struct buf *out) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&report->kept));
    SCOPED struct buf packed = {0}, ids = {0};
    uint32_t count = 0;
    for (struct item item; reader.cursor.left > 0 && item_decode(&item, pack_read_bin(&reader)) == OK;)
        count += file_object_parts(&packed, &item);
    reader = pack_reader_of(bytes_of_buf(&packed));
    for (uint32_t i = 0; i < count; i++) {
        buf_put(&ids, pack_read_str(&reader));
        buf_put_u8(&ids, ',');
    }
    return packed.failed || ids.failed ? refuse_as(ask, out, ERR_MEMORY, "general.failed")
                                       : objects_fetch(ask, bytes_of_buf(&ids), own_put, &report->content, out);
}

bool console_report_load(struct console_report *report, struct console_ask *ask, enum tlp *tlp, struct marks *marks,
                         struct buf *out) {
    const struct bytes id = console_text(ask, "continues");
    struct marks earlier = {0};
    struct item item;
    uint64_t modified_ms = 0;
    if (id.size == 0) return true;
    if (!objects_fetch(ask, id, own_put, &report->earlier, out)) return false;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&report->earlier));
    if (item_decode(&item, pack_read_bin(&reader)) != OK) return refuse_as(ask, out, ERR_RANGE, "report.gone");
    if (!moment_parse(&modified_ms, console_text(ask, "modified")) || modified_ms != item.modified_ms)
        return refuse_as(ask, out, ERR_RANGE, "report.changed");
    if (item.marks.size > 0 && (marks_decode(&earlier, item.marks) != OK || !marking_derive(marks, &earlier)))
        return refuse_as(ask, out, ERR_RANGE, "report.conditions");
    if (*tlp > item.tlp) report->raised = *tlp;
    *tlp = tlp_stricter(*tlp, item.tlp);
    return objects_fetch(ask, console_text(ask, "keep"), own_put, &report->kept, out) && content_fetch(report, ask, out);
}

enum tlp console_report_laxest(const struct console_report *report, enum tlp tlp) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&report->kept));
    for (struct item item; reader.cursor.left > 0 && item_decode(&item, pack_read_bin(&reader)) == OK;)
        if (item.tlp < tlp && report->raised == TLP_NONE) tlp = item.tlp;
    return tlp;
}

static enum err items_pass(const struct console_report *report, const struct buf *items, const struct intake_options *options) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(items));
    struct item item;
    enum err err = OK;
    while (err == OK && reader.cursor.left > 0) {
        err = item_decode(&item, pack_read_bin(&reader));
        if (err == OK) item.tlp = tlp_stricter(item.tlp, report->raised);
        if (err == OK) err = options->accept(options->context, &item, &(struct intake_place){0});
    }
    return err;
}

enum err console_report_kept(const struct console_report *report, const struct intake_options *options) {
    return items_pass(report, &report->kept, options);
}

enum err console_report_content(const struct console_report *report, const struct intake_options *options) {
    return items_pass(report, &report->content, options);
}

enum err console_report_context(struct bytes context, const struct cover *cover, const struct intake_options *options) {
    struct marks marks = options->marks ? *options->marks : (struct marks){0};
    struct intake_options bound = *options;
    bound.tlp = tlp_stricter(options->tlp, cover_terms(cover, &marks));
    marks.group = bytes_of(NULL, 0); /* the engine sets the group mark from the recipients */
    bound.marks = marks_empty(&marks) ? NULL : &marks;
    bound.format = INTAKE_STIX;
    bound.survey = NULL;
    return intake_read(&bound, intake_input_of(&context), NULL);
}

void console_report_free(struct console_report *report) {
    buf_free(&report->earlier);
    buf_free(&report->kept);
    buf_free(&report->content);
}
