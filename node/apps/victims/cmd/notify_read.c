/* The verbs of `comity notify` for findings that are stored: list, status, rows, export and mark. */
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/apps/victims/client/notify_export.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/requests.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <stdlib.h>

#define TABLE_ROWS 200

/* --- notifications --- */

static void sender_cell(struct buf *out, struct bytes row, struct bytes document) {
    const struct bytes standing = document_string(row, "standing");
    (void)document;
    buf_put(out, document_string(row, "agency"));
    if (standing.size > 0) buf_put_format(out, " (%.*s)", (int)standing.size, (const char *)standing.data);
}

static enum err list_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"from", sender_cell}, {0}};
    const enum err err = print_list(out, document, "notifications",
                                    "notification: id, time (UTC): time_ms, from, label: tlp, rows, open, handled, not "
                                    "ours: not_ours, types 40, text 40",
                                    cells, "There is no notification.\n");
    if (document_flag(document, "more"))
        buf_put_format(out, "For older ones, add --before %" PRIu64 ".\n", document_number(document, "cursor"));
    return err;
}

enum outcome notify_list(const struct invocation *invocation) {
    const char *text = command_value(invocation, "before");
    uint64_t before = 0;
    if (text && !fields_number(&before, bytes_of_text(text), UINT64_MAX))
        return command_usage(invocation, "--before needs a number");
    return client_print(invocation, QUESTION(NOTIFY, ask_verb_number, asked_text("list"), before), list_words);
}

static void note_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_flag(row, "earlier_release")) buf_put_text(out, "a basic node: it gets no rows, and cannot answer");
}

static enum err status_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"note", note_cell}, {0}};
    print_facts(out, document,
                "notification: id, from: agency, group, label: tlp, time (UTC): time_ms, ends: until_ms, types, text");
    buf_put_u8(out, '\n');
    return print_list(out, document, "members", "member: agency, sent, received, handled, not ours: not_ours, silent, note", cells,
                      "");
}

enum outcome notify_status(const struct invocation *invocation) {
    const struct ask_notify_status ask = {asked_text(invocation->arguments[1]), asked_text(command_value(invocation, "from"))};
    return client_print(invocation, QUESTION_OF(NOTIFY, ask_notify_status, &ask), status_words);
}

/* --- rows --- */

static enum outcome choice_read(struct finding_choice *out, const struct invocation *invocation) {
    const char *since = command_value(invocation, "since");
    uint64_t state = FINDING_UNSAID;
    *out = (struct finding_choice){.to = asked_text(command_value(invocation, "to")),
                                   .about = asked_text(command_value(invocation, "about")),
                                   .words = asked_text(command_value(invocation, "search")),
                                   .type = asked_text(command_value(invocation, "type"))};
    if (since && !when_past_parse(&out->since_ms, bytes_of_text(since), clock_wall_ms()))
        return command_usage(invocation, "--since %s: give " WHEN_PAST_FORMS, since);
    /* An empty variable of a script must not choose all rows. */
    for (size_t i = 0; i < invocation->given_count; i++) {
        const struct command_option *option = &invocation->command->options[invocation->given[i].option];
        if (option->argument && !invocation->given[i].value[0]) return command_usage(invocation, "--%s is empty", option->name);
    }
    const enum outcome outcome =
        command_has(invocation, "state") ? dealing_word(invocation, "state", finding_state_name, &state) : OUTCOME_SUCCESS;
    out->state = (enum finding_state)state;
    return outcome;
}

struct reading {
    document_visit *visit; /* gets each row, with this struct */
    uint64_t count, most;  /* most 0: all */
    bool more;
    struct buf out;
    struct json_out json;
    struct finding_csv table;
};

static enum outcome rows_read(const struct invocation *invocation, struct reading *reading) {
    struct ask_notify_rows ask = {.id = asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : ""),
                                  .from = asked_text(command_value(invocation, "from"))};
    struct client client;
    SCOPED struct buf page = {0};
    enum outcome outcome = choice_read(&ask.choice, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    do {
        buf_clear(&page);
        ask.limit = reading->most ? reading->most - reading->count : 0;
        outcome = client_document(&client, QUESTION_OF(NOTIFY, ask_notify_rows, &ask), &page);
        if (outcome != OUTCOME_SUCCESS) break;
        reading->count += document_each(bytes_of_buf(&page), "rows", reading->visit, reading);
        ask.after = document_number(bytes_of_buf(&page), "next");
        if (reading->most == 0) command_print_buf(&reading->out);
    } while (ask.after != 0 && (reading->most == 0 || reading->count < reading->most));
    reading->more = ask.after != 0;
    client_close(&client);
    return outcome;
}

static void row_keep(void *reading, struct bytes row) { buf_put(&((struct reading *)reading)->out, document_value(row)); }

static void row_json(void *context, struct bytes row) {
    struct reading *reading = context;
    struct pack_reader reader = pack_reader_of(row);
    reading->out.failed |= document_json(&reading->json, &reader) != OK;
}

static enum err rows_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "the sender says: text");
    const enum err err = print_list(out, document, "rows",
                                    "row: id, seen (UTC): seen_ms, address, port, name 40, account 40, type, state, notification",
                                    NULL, "There is no such row.\n");
    if (document_flag(document, "more"))
        buf_put_text(out, "There may be further rows: --json and `comity notify export` give all, with all columns.\n");
    return err;
}

enum outcome notify_rows(const struct invocation *invocation) {
    struct reading reading = {.visit = invocation->json ? row_json : row_keep, .most = invocation->json ? 0 : TABLE_ROWS};
    SCOPED struct buf document = {0}, status = {0};
    reading.json = json_out_of(&reading.out);
    if (invocation->json) buf_put_text(&reading.out, "{\"rows\":[");
    enum outcome outcome = rows_read(invocation, &reading);
    if (outcome == OUTCOME_SUCCESS && invocation->json) {
        command_print(bytes_of_text("]}\n"));
    } else if (outcome == OUTCOME_SUCCESS) {
        struct document_rows rows = {reading.out, (uint32_t)reading.count};
        if (invocation->argument_count > 1) {
            const struct ask_notify_status ask = {asked_text(invocation->arguments[1]),
                                                  asked_text(command_value(invocation, "from"))};
            outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_status, &ask), &status);
        }
        document_map(&document, KEY("rows", &rows), KEY("more", reading.more),
                     KEY("text", document_string(bytes_of_buf(&status), "text")));
        if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), rows_words);
    }
    buf_free(&reading.out);
    return outcome == OUTCOME_SUCCESS && reading.count == 0 ? OUTCOME_NOT_FOUND : outcome;
}

/* --- export --- */

static void row_learn(void *reading, struct bytes row) { notify_export_learn(&((struct reading *)reading)->table, row); }

static void row_csv(void *context, struct bytes row) {
    struct reading *reading = context;
    notify_export_csv(&reading->out, &reading->table, row);
}

static void row_intelmq(void *reading, struct bytes row) { notify_export_intelmq(&((struct reading *)reading)->out, row); }

static enum outcome export_print(const struct invocation *invocation) {
    const char *format = command_value(invocation, "format");
    const bool csv = !format || strcmp(format, "csv") == 0;
    if (!csv && strcmp(format, "intelmq") != 0) return command_usage(invocation, "--format %s: give csv or intelmq", format);
    struct reading *reading = calloc(1, sizeof *reading);
    if (!reading) return command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    reading->visit = row_learn;
    enum outcome outcome = csv ? rows_read(invocation, reading) : OUTCOME_SUCCESS;
    if (csv) notify_export_header(&reading->out, &reading->table);
    reading->visit = csv ? row_csv : row_intelmq;
    if (outcome == OUTCOME_SUCCESS) outcome = rows_read(invocation, reading);
    finding_csv_free(&reading->table);
    buf_free(&reading->out);
    free(reading);
    return outcome;
}

enum outcome notify_export(const struct invocation *invocation) { return out_printed(invocation, export_print); }

/* --- mark --- */

static enum err marked_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "rows chosen: matched, changed: marked");
    return buf_result(out);
}

enum outcome notify_mark(const struct invocation *invocation) {
    struct ask_notify_mark ask = {
        .id = asked_text(invocation->arguments[1]), .from = asked_text(command_value(invocation, "from")), .state = FINDING_OPEN};
    SCOPED struct buf ids = {0}, document = {0};
    while (finding_state_name(ask.state) && strcmp(finding_state_name(ask.state), invocation->arguments[2]) != 0) ask.state++;
    if (!finding_state_name(ask.state))
        return command_usage(invocation, "%s: give handled, not-ours or open", invocation->arguments[2]);
    enum outcome outcome = choice_read(&ask.choice, invocation);
    for (size_t i = 3; i < invocation->argument_count; i++) pack_write_str(&ids, bytes_of_text(invocation->arguments[i]));
    ask.choice.rows = (struct schema_list){(uint32_t)invocation->argument_count - 3, bytes_of_buf(&ids)};
    if (outcome == OUTCOME_SUCCESS) outcome = client_fetch(invocation, QUESTION_OF(NOTIFY, ask_notify_mark, &ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), marked_words);
    const uint64_t matched = document_number(bytes_of_buf(&document), "matched");
    if (outcome == OUTCOME_SUCCESS && (matched == 0 || matched < ask.choice.rows.count))
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                               "not all rows were found; `comity notify rows` shows their ids, and --about chooses by address");
    return outcome;
}
