/* comity constituent load: replaces the table of constituents with a spreadsheet's. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/cmd/publish/source.h"
#include "node/apps/victims/requests.h"
#include "node/formats/reports/constituent_file.h"
#include "node/formats/table/column.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#define PIECE_BYTES (256 * 1024)

static enum outcome source_rows(const struct invocation *invocation, const char *path, struct source *source,
                                struct constituent_file *file) {
    struct column_choices choices = {.rows = asked_text(command_value(invocation, "rows"))};
    const char *columns[COMMAND_GIVEN_MAX];
    char line[INTAKE_LINE_BYTES];
    *file = (struct constituent_file){.choices = &choices, .columns = columns};
    while ((columns[file->column_count] = command_value_at(invocation, "column", file->column_count)) != NULL) file->column_count++;
    const enum err err = constituent_file_read(file, source_input(source));
    file->choices = NULL;
    file->columns = NULL;
    if (err != ERR_SYNTAX)
        return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    return command_fail(invocation, OUTCOME_REFUSED, "%s%s%s: %s. Nothing was changed", path, file->place.line ? ", " : "",
                        file->place.line ? intake_line_text(line, &file->place) : "", file->problem);
}

static enum outcome file_read(const struct invocation *invocation, const char *path, struct constituent_file *file) {
    const bool piped = strcmp(path, "-") == 0;
    const int fd = piped ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
    struct source source;
    if (fd < 0) return command_fail(invocation, OUTCOME_USAGE, "%s: %s", path, strerror(errno));
    const enum err err = source_open(&source, fd, bytes_of(NULL, 0), invocation);
    const enum outcome outcome = err == OK ? source_rows(invocation, path, &source, file)
                                           : command_fail(invocation, command_outcome(err), "%s: %s", path, source.reason);
    if (err == OK) source_close(&source);
    if (!piped) close(fd);
    return outcome;
}

static enum err row_put(struct buf *out, const struct constituent_cells *cells) {
    char line[INTAKE_LINE_BYTES];
#define CELL(name) bytes_of_buf(&cells->fields[FIELD_##name])
    const struct bytes place = cells->place.line ? bytes_of_text(intake_line_text(line, &cells->place)) : CELL(NAME);
    return ask_constituent_write(out, &(struct ask_constituent){place, CELL(NAME), CELL(NETWORKS), CELL(ASNS), CELL(DOMAINS),
                                                                CELL(SECTOR), CELL(CONTACT), CELL(LANGUAGE)});
}

/* `removals`: how many constituents it may remove. */
static enum outcome table_send(struct client *client, const struct constituent_file *file, const char *verb, uint64_t removals,
                               struct buf *answer) {
    enum outcome outcome = OUTCOME_SUCCESS;
    SCOPED struct buf piece = {0};
    uint32_t count = 0;
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < file->count; i++) {
        if (row_put(&piece, &file->rows[i]) != OK) outcome = command_fail(client->invocation, OUTCOME_INTERNAL, "out of memory");
        count++;
        if (outcome != OUTCOME_SUCCESS || (piece.size < PIECE_BYTES && i + 1 < file->count)) continue;
        const struct ask_constituents_put ask = {{count, bytes_of_buf(&piece)}};
        outcome = client_counts(client, QUESTION_OF(CONSTITUENT, ask_constituents_put, &ask), NULL, NULL, NULL, 0);
        buf_clear(&piece);
        count = 0;
    }
    buf_clear(answer);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_document(client, QUESTION(CONSTITUENT, ask_verb_number, asked_text(verb), removals), answer);
}

static enum err loaded_words(struct buf *out, struct bytes document) {
    if (!document_flag(document, "loaded"))
        (void)print_table(out, document, "changes", "constituent: name, would be: change", NULL);
    print_facts(out, document, "added, changed, removed, unchanged, columns not read: unread");
    if (!document_flag(document, "loaded")) buf_put_text(out, "Nothing was changed.\n");
    return buf_result(out);
}

/* A script removes nobody without --yes: a file that was cut short would end the warnings of the rest. */
static enum outcome table_load(struct client *client, const struct constituent_file *file, struct buf *answer) {
    const struct invocation *invocation = client->invocation;
    uint64_t removals = command_has(invocation, "yes") ? UINT64_MAX : 0;
    if (command_has(invocation, "dry-run")) return table_send(client, file, "compare", 0, answer);
    if (consent_wanted(invocation)) {
        struct buf outlook = {0};
        enum outcome outcome = table_send(client, file, "compare", 0, answer);
        removals = document_number(bytes_of_buf(answer), "removed");
        (void)print_table(&outlook, bytes_of_buf(answer), "changes", "constituent: name, would be: change", NULL);
        if (outcome == OUTCOME_SUCCESS && removals > 0)
            outcome = consent_ask(invocation, bytes_of_buf(&outlook), "Remove the constituents that the file lacks?");
        buf_free(&outlook);
        if (outcome != OUTCOME_SUCCESS) return outcome;
    }
    return table_send(client, file, "load", removals, answer);
}

enum outcome constituents_load(const struct invocation *invocation) {
    struct constituent_file file = {0};
    SCOPED struct buf answer = {0}, more = {0};
    struct client client;
    enum outcome outcome = file_read(invocation, invocation->arguments[1], &file);
    if (outcome == OUTCOME_SUCCESS && (outcome = client_open(&client, invocation)) == OUTCOME_SUCCESS) {
        outcome = table_load(&client, &file, &answer);
        client_close(&client);
    }
    document_map(&more, KEY("unread", bytes_of_buf(&file.unread)));
    if (outcome == OUTCOME_SUCCESS && document_merge(&answer, bytes_of_buf(&more)) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&answer), loaded_words);
    constituent_file_free(&file);
    return outcome;
}
