#include "node/cmd/cli/own_records.h"

#include "gossip/records/marks.h"
#include "node/base/clock.h"
#include "node/control/answer.h"
#include "node/export/export.h"
#include "node/formats/stix/file_object.h"

static enum outcome walk(struct client *client, struct ask_case_records ask, link_part *part, void *context) {
    uint64_t counts[2] = {0, ask.after};
    enum outcome outcome;
    do {
        ask.after = counts[1];
        outcome = client_counts(client, QUESTION_OF(CASE, ask_case_records, &ask), part, context, counts, 2);
    } while (outcome == OUTCOME_SUCCESS && counts[1] != 0);
    return outcome;
}

struct visiting {
    own_record_visit *visit;
    void *context;
};

static enum err record_take(void *context, const struct frame *frame) {
    const struct visiting *visiting = context;
    struct told_own_record told;
    struct item item;
    if (frame->type != FRAME_ANSWER_HELD || !told_own_record_read(&told, frame->body)) return ERR_FORMAT;
    enum err err = item_decode(&item, told.encoded);
    return err == OK ? visiting->visit(visiting->context, &told, &item) : err;
}

enum outcome own_records_each(struct client *client, struct bytes name, struct bytes value, own_record_visit *visit,
                              void *context) {
    struct visiting visiting = {visit, context};
    return walk(client, (struct ask_case_records){.name = name, .value = value, .encoded = true}, record_take, &visiting);
}

enum outcome own_records_after(struct client *client, uint64_t after, own_record_visit *visit, void *context) {
    struct visiting visiting = {visit, context};
    return walk(client, (struct ask_case_records){.after = after, .encoded = true}, record_take, &visiting);
}

static enum err row_take(void *context, const struct frame *frame) {
    struct document_rows *rows = context;
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    buf_put(&rows->values, frame->body);
    rows->count++;
    return buf_result(&rows->values);
}

enum outcome own_records_rows(struct client *client, struct bytes name, struct bytes value, struct document_rows *rows) {
    return walk(client, (struct ask_case_records){.name = name, .value = value}, row_take, rows);
}

/* --- bundles --- */

struct bundling {
    struct export *work;
    struct answer_reader reader;
    struct bytes id; /* the one record that is wanted; empty: all */
    bool found;
    struct buf parts;
    uint32_t part_count;
};

static enum err text_begin(void *context, const char *name) {
    (void)name;
    return buf_result(context);
}

static enum err text_take(void *context, struct bytes text) {
    buf_put(context, text);
    return buf_result(context);
}

static enum err without_case(struct buf *out, const struct item *item) {
    struct item copy = *item;
    struct marks marks;
    struct buf encoded = {0};
    enum err err = marks_decode(&marks, item->marks);
    marks.case_ref = bytes_of(NULL, 0);
    if (err == OK && !marks_empty(&marks)) err = marks_write(&encoded, &marks);
    copy.marks = bytes_of_buf(&encoded);
    if (err == OK) err = item_encode(out, &copy);
    buf_free(&encoded);
    return err;
}

static enum err bundle_add(void *context, const struct told_own_record *told, const struct item *item) {
    struct bundling *bundling = context;
    struct buf encoded = {0};
    const bool chosen = bundling->id.size > 0;
    if (chosen && (bundling->found || !bytes_equal(item->id, bundling->id))) return OK;
    bundling->found = true;
    if (chosen) bundling->part_count += file_object_parts(&bundling->parts, item);
    enum err err = chosen ? without_case(&encoded, item) : OK;
    if (err == OK)
        err = answer_of_item(&bundling->reader, told->number, bytes_of(NULL, 0), item->tlp, told->changed_ms,
                             chosen ? bytes_of_buf(&encoded) : told->encoded);
    if (err == OK) err = export_add(bundling->work, &bundling->reader.answer);
    buf_free(&encoded);
    return err;
}

static enum outcome chosen_add(struct client *client, struct bundling *bundling, struct schema_list ids) {
    struct pack_reader reader = pack_reader_of(ids.values);
    enum outcome outcome = OUTCOME_SUCCESS;
    for (uint32_t i = 0; i < ids.count && outcome == OUTCOME_SUCCESS; i++) {
        bundling->id = pack_read_str(&reader);
        bundling->found = false;
        if (bundling->id.size > 0) outcome = own_records_each(client, bytes_of(NULL, 0), bundling->id, bundle_add, bundling);
        if (outcome == OUTCOME_SUCCESS && !bundling->found)
            outcome = command_fail(client->invocation, OUTCOME_NOT_FOUND,
                                   "no own record has the id '%.*s': `comity case find VALUE` shows the whole ids",
                                   (int)bundling->id.size, (const char *)bundling->id.data);
    }
    return outcome;
}

enum outcome own_records_bundle(struct client *client, struct bytes name, struct schema_list ids, struct buf *out) {
    const struct export_options options = {.format = &export_stix, .sink = {out, text_begin, text_take}, .now_ms = clock_wall_ms()};
    struct bundling bundling = {.work = export_new(&options)};
    enum outcome outcome =
        bundling.work && answer_reader_init(&bundling.reader) == OK ? OUTCOME_SUCCESS : client_lost(client, ERR_MEMORY);
    if (outcome == OUTCOME_SUCCESS)
        outcome = name.size > 0 ? own_records_each(client, name, bytes_of(NULL, 0), bundle_add, &bundling)
                                : chosen_add(client, &bundling, ids);
    struct buf parts = bundling.parts;
    bundling.parts = (struct buf){0};
    if (outcome == OUTCOME_SUCCESS)
        outcome = chosen_add(client, &bundling, (struct schema_list){bundling.part_count, bytes_of_buf(&parts)});
    if (outcome == OUTCOME_SUCCESS && export_finish(bundling.work) != OK) outcome = client_lost(client, ERR_MEMORY);
    export_free(bundling.work);
    answer_reader_free(&bundling.reader);
    buf_free(&bundling.parts);
    buf_free(&parts);
    return outcome;
}
