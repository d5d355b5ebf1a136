/* comity constituent load: replaces the table of constituents with a spreadsheet's. */
#include "node/base/texts.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/cmd/publish/source.h"
#include "node/apps/victims/cmd/table_door.h"
#include "node/formats/table/column.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

static enum outcome source_rows(const struct invocation *invocation, const char *path, struct source *source,
                                struct constituent_file *file) {
    struct column_choices choices = {.rows = asked_text(command_value(invocation, "rows"))};
    const char *columns[COMMAND_GIVEN_MAX];
    *file = (struct constituent_file){.choices = &choices, .columns = columns};
    while ((columns[file->column_count] = command_value_at(invocation, "column", file->column_count)) != NULL) file->column_count++;
    const enum err err = constituent_file_read(file, source_input(source));
    file->choices = NULL;
    file->columns = NULL;
    if (err != ERR_SYNTAX)
        return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    for (struct bytes rest = bytes_of_buf(&file->problems); rest.size > 0;) {
        const struct bytes problem = fields_split(&rest, '\n');
        command_fail(invocation, OUTCOME_REFUSED, "%s%s %.*s%s", path, bytes_begins(problem, "line ") ? "," : ":",
                     (int)problem.size, (const char *)problem.data, rest.size == 0 ? ". Nothing was changed" : "");
    }
    return OUTCOME_REFUSED;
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

static void note_put(void *out, struct bytes note) { print_fact(out, "note", note, "text"); }

static void outlook_put(struct buf *out, struct bytes document) {
    (void)print_table(out, document, "constituents",
                      "name, networks and domains: claims, IPv4 addresses: addresses, contact, sector, language", NULL);
    if (document_count(document, "changes") > 0 && out->size > 0) buf_put_u8(out, '\n');
    if (!document_flag(document, "loaded"))
        (void)print_table(out, document, "changes", "constituent: name, would be: change", NULL);
    if (document_number(document, "joined") > 0) buf_put_u8(out, '\n');
    (void)print_table(out, document, "joins", "joined from rows with different contacts: name", NULL);
    print_facts(out, document, "added, changed, removed, unchanged, columns not read: unread");
    (void)document_each(document, "notes", note_put, out);
}

static enum err loaded_words(struct buf *out, struct bytes document) {
    outlook_put(out, document);
    constituents_off_words(out, document);
    if (!document_flag(document, "loaded")) buf_put_text(out, "Nothing was changed.\n");
    return buf_result(out);
}

static enum outcome table_send(struct command_door *door, const struct constituent_file *file, struct ask_constituents_load ask,
                               struct buf *answer) {
    return command_door_outcome(door, constituents_send((struct table_door){command_door_ask, door}, file, &ask, answer));
}

/* A person sees what was understood, and allows exactly that. */
static enum outcome consent_get(const struct invocation *invocation, struct bytes compared, struct ask_constituents_load *load) {
    SCOPED struct buf outlook = {};
    const uint64_t joined = document_number(compared, "joined");
    load->removals = document_number(compared, "removed");
    if (document_number(compared, "added") + document_number(compared, "changed") + load->removals == 0) return OUTCOME_SUCCESS;
    outlook_put(&outlook, compared);
    if (joined > load->joins) {
        buf_put_text(&outlook, "If rows of one name are different organisations, answer no, and give them distinct names, as with "
                               "--column TOWN=name.\n");
        const enum outcome outcome = consent_ask(invocation, bytes_of_buf(&outlook),
                                                 "Join them, so that each contact gets the hosts of all rows of its name?");
        if (outcome != OUTCOME_SUCCESS) return outcome;
        buf_clear(&outlook);
        load->joins = joined;
    }
    return consent_ask(invocation, bytes_of_buf(&outlook),
                       load->removals > 0 ? "Remove the constituents that the file lacks, and load it?" : "Load this table?");
}

/* A script removes nobody without --yes: a file that was cut short would end the warnings of the rest. */
static enum outcome table_load(struct command_door *door, const struct constituent_file *file, struct buf *answer) {
    const struct invocation *invocation = door->client.invocation;
    const struct ask_constituents_load compare = {.verb = bytes_of_text("compare")};
    struct ask_constituents_load load = {bytes_of_text("load"), command_has(invocation, "yes") ? UINT64_MAX : 0,
                                         command_has(invocation, "join") ? UINT64_MAX : 0};
    if (command_has(invocation, "dry-run")) return table_send(door, file, compare, answer);
    enum outcome outcome = consent_wanted(invocation) ? table_send(door, file, compare, answer) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS && consent_wanted(invocation)) outcome = consent_get(invocation, bytes_of_buf(answer), &load);
    return outcome == OUTCOME_SUCCESS ? table_send(door, file, load, answer) : outcome;
}

enum outcome constituents_load(const struct invocation *invocation) {
    struct constituent_file file = {0};
    struct command_door door = {};
    SCOPED struct buf answer = {0};
    enum outcome outcome = file_read(invocation, invocation->arguments[1], &file);
    if (outcome == OUTCOME_SUCCESS && (outcome = client_open(&door.client, invocation)) == OUTCOME_SUCCESS) {
        outcome = table_load(&door, &file, &answer);
        client_close(&door.client);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&answer), loaded_words);
    constituent_file_free(&file);
    return outcome;
}
