#include "node/cmd/cli/own_records.h"

#include "node/base/clock.h"
#include "node/control/answer.h"
#include "node/export/export.h"
#include "node/formats/markings/without_case.h"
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
    struct bytes legal_basis;
    struct bytes id; /* the record that is wanted */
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

static enum err bundle_add(void *context, const struct told_own_record *told, const struct item *item) {
    struct bundling *bundling = context;
    SCOPED struct buf encoded = {0};
    if (bundling->found || !bytes_equal(item->id, bundling->id)) return OK;
    bundling->found = true;
    bundling->part_count += file_object_parts(&bundling->parts, item);
    enum err err = without_case(&encoded, item, bundling->legal_basis);
    if (err == OK)
        err =
            answer_of_item(&bundling->reader, told->number, bytes_of(NULL, 0), item->tlp, told->changed_ms, bytes_of_buf(&encoded));
    if (err == OK) err = export_add(bundling->work, &bundling->reader.answer);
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

struct schema_list own_records_named(const struct invocation *invocation, const char *option, struct buf *ids) {
    uint32_t count = 0;
    const char *list;
    for (size_t i = 0; (list = command_value_at(invocation, option, i)); i++)
        for (const char *at = list, *end; at; at = *end ? end + 1 : NULL, count++) {
            end = at + strcspn(at, ",");
            pack_write_str(ids, bytes_of(at, (size_t)(end - at)));
        }
    return (struct schema_list){count, bytes_of_buf(ids)};
}

enum outcome own_records_bundle(struct client *client, struct bytes legal_basis, struct buf *out) {
    const struct export_options options = {.format = &export_stix, .sink = {out, text_begin, text_take}, .now_ms = clock_wall_ms()};
    SCOPED struct buf ids = {0};
    struct bundling bundling = {.work = export_new(&options), .legal_basis = legal_basis};
    enum outcome outcome =
        bundling.work && answer_reader_init(&bundling.reader) == OK ? OUTCOME_SUCCESS : client_lost(client, ERR_MEMORY);
    if (outcome == OUTCOME_SUCCESS) outcome = chosen_add(client, &bundling, own_records_named(client->invocation, "record", &ids));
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

enum outcome own_record_replace(struct client *client, struct bytes name, struct bytes encoded) {
    SCOPED struct buf items = {0};
    pack_write_bin(&items, encoded);
    const struct ask_case_add ask = {name, {1, bytes_of_buf(&items)}};
    return client_exchange(client, QUESTION_OF(CASE, ask_case_revise, &ask), NULL, NULL, NULL);
}
