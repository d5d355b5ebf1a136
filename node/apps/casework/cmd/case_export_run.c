#include "node/apps/casework/cmd/case_export_run.h"

#include "node/apps/casework/cmd/case_incident.h"
#include "node/apps/casework/requests.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/own_records.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/private_file.h"

#include <strings.h>

struct exporting {
    struct private_file file;
    struct document_rows items;
};

static enum err part_take(void *context, const struct frame *frame) {
    struct exporting *exporting = context;
    struct buf piece = {0};
    if (frame->type == FRAME_ANSWER_KEPT) {
        const enum err err = link_bytes(&piece, frame);
        if (err == OK) private_file_write(&exporting->file, &piece);
        buf_free(&piece);
        return err;
    }
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    if (document_string(frame->body, "key").size == 0) return OK;
    buf_put(&exporting->items.values, frame->body);
    exporting->items.count++;
    return buf_result(&exporting->items.values);
}

static void reason_cell(struct buf *out, struct bytes row, struct bytes document) {
    static const char *const words[][2] = {
        {"names", "names or is linked to a protected person"},
        {"parent", "belongs to an item that is left out"},
        {"earlier", "an earlier text"},
        {"unread", "a file that cannot be searched for protected persons"},
        {"number", "has a number that may be a protected person's, for no record that goes has it"},
        {"chosen", "--without"}};
    const struct bytes reason = document_string(row, "reason");
    (void)document;
    if (bytes_equal_text(reason, "protected")) buf_put(out, document_string(row, "role"));
    for (size_t i = 0; i < countof(words); i++)
        if (bytes_equal_text(reason, words[i][0])) buf_put_text(out, words[i][1]);
}

static enum err items_words(struct buf *out, struct bytes document) {
    static const struct print_own own[] = {{"text", case_text_cell}, {"left out because", reason_cell}, {0}};
    return print_list(out, document, "items", "item: key, kind, goes, label: tlp, title 40, text 40, left out because", own, "");
}

enum outcome case_export_preview(const struct invocation *invocation, const struct ask_case_export *ask, struct buf *document,
                                 struct buf *table) {
    struct client client = {.link.channel.fd = -1};
    struct exporting exporting = {};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION_OF(CASE, ask_case_export, ask), part_take, &exporting, nullptr);
    document_map(document, KEY("items", &exporting.items));
    if (outcome == OUTCOME_SUCCESS && items_words(table, bytes_of_buf(document)) != OK) outcome = client_lost(&client, ERR_MEMORY);
    client_close(&client);
    buf_free(&exporting.items.values);
    return outcome;
}

static void left_out_tell(const struct invocation *invocation, struct bytes rows) {
    SCOPED struct buf why = {0};
    for (struct bytes row; (row = document_value(rows)).size > 0; rows = bytes_of(rows.data + row.size, rows.size - row.size)) {
        const struct bytes key = document_string(row, "key"), kind = document_string(row, "kind");
        if (bytes_equal_text(document_string(row, "reason"), "chosen")) continue;
        buf_clear(&why);
        if (!bytes_equal_text(kind, "record")) buf_put_format(&why, "%.*s: ", (int)kind.size, (const char *)kind.data);
        reason_cell(&why, row, row);
        command_fail(invocation, OUTCOME_SUCCESS, "note: left out (%.*s); to include it: --record %.*s", (int)why.size,
                     (const char *)why.data, (int)key.size, (const char *)key.data);
    }
}

static enum outcome form_read(const struct invocation *invocation, const char *path, struct ask_case_export *ask) {
    const char *format = command_value(invocation, "format");
    if (!format) format = strlen(path) > 4 && strcasecmp(path + strlen(path) - 4, ".zip") == 0 ? "zip" : "stix";
    const bool zip = strcmp(format, "zip") == 0;
    ask->form = command_has(invocation, "dry-run") ? CASE_EXPORT_PREVIEW : zip ? CASE_EXPORT_ARCHIVE : CASE_EXPORT_RECORDS;
    if (ask->name.size == 0) return command_usage(invocation, "the case's name is empty, or not UTF-8");
    if (!zip && strcmp(format, "stix") != 0) return command_usage(invocation, "--format %s: give zip or stix", format);
    if (ask->language.size > 0 && !bytes_equal_text(ask->language, "en") && !bytes_equal_text(ask->language, "de"))
        return command_usage(invocation, "--language: give en or de");
    if (ask->earlier && ask->form == CASE_EXPORT_RECORDS)
        return command_usage(invocation, "a STIX bundle has no earlier texts: for --earlier, name a FILE that ends in .zip");
    return OUTCOME_SUCCESS;
}

enum outcome case_export_run(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct exporting exporting = {0};
    SCOPED struct buf with = {0}, without = {0};
    const char *path = invocation->argument_count > 2 ? invocation->arguments[2] : "-";
    struct ask_case_export ask = {.name = asked_text(invocation->arguments[1]),
                                  .records = own_records_named(invocation, "record", &with),
                                  .without = own_records_named(invocation, "without", &without),
                                  .earlier = command_has(invocation, "earlier"),
                                  .language = dealing_value(invocation, "language")};
    enum outcome outcome = form_read(invocation, path, &ask);
    const bool preview = ask.form == CASE_EXPORT_PREVIEW;
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS && (with.failed || without.failed)) outcome = client_lost(&client, ERR_MEMORY);
    if (outcome == OUTCOME_SUCCESS && !preview) outcome = private_file_open(&exporting.file, invocation, path);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION_OF(CASE, ask_case_export, &ask), part_take, &exporting, NULL);
    client_close(&client);
    if (preview) return client_rows_print(invocation, outcome, "items", &exporting.items, items_words);
    if (outcome == OUTCOME_SUCCESS) left_out_tell(invocation, bytes_of_buf(&exporting.items.values));
    buf_free(&exporting.items.values);
    return private_file_finish(&exporting.file, outcome);
}
