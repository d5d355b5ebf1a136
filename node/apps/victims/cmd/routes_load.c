/* comity notify load: fills a group's routing table from files. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/cmd/routes.h"
#include "node/cmd/publish/source.h"
#include "node/apps/victims/cmd/table_door.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_BYTES_MAX (128u << 20)

static enum outcome text_read(const struct invocation *invocation, const char *path, struct buf *out) {
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct source source;
    uint8_t piece[16384];
    ssize_t size = 0;
    if (fd < 0) return command_fail(invocation, OUTCOME_USAGE, "%s: %s", path, strerror(errno));
    buf_init(out, FILE_BYTES_MAX);
    const enum err err = source_open(&source, fd, bytes_of(NULL, 0), invocation);
    while (err == OK && !out->failed && (size = source_read(&source, piece, sizeof piece)) > 0)
        buf_put(out, bytes_of(piece, (size_t)size));
    const char *why = err != OK ? source.reason : size < 0 ? err_text(ERR_IO) : out->failed ? "it has more than 128 MB" : NULL;
    const enum outcome outcome = why ? command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, why) : OUTCOME_SUCCESS;
    if (err == OK) source_close(&source);
    close(fd);
    return outcome;
}

static enum outcome files_read(const struct invocation *invocation, struct route_file *file) {
    char *const *paths = invocation->arguments + 2;
    const size_t count = invocation->argument_count - 2;
    struct buf *texts = calloc(count, sizeof *texts);
    struct bytes *views = calloc(count, sizeof *views);
    enum outcome outcome = texts && views ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    char line[INTAKE_LINE_BYTES];
    size_t at = count;
    for (size_t i = 0; texts && views && outcome == OUTCOME_SUCCESS && i < count; i++) {
        outcome = text_read(invocation, paths[i], &texts[i]);
        views[i] = bytes_of_buf(&texts[i]);
    }
    const enum err err = outcome == OUTCOME_SUCCESS ? routes_read_all(file, views, count, &at) : OK;
    for (size_t i = 0; texts && i < count; i++) buf_free(&texts[i]);
    free(texts);
    free(views);
    if (err == ERR_SYNTAX && at == count)
        return command_fail(invocation, OUTCOME_REFUSED, "%s. Nothing was changed", file->problem);
    if (err == ERR_SYNTAX)
        return command_fail(invocation, OUTCOME_REFUSED, "%s%s%s: %s. Nothing was changed", paths[at], file->place.line ? ":" : "",
                            file->place.line ? intake_line_text(line, &file->place) + strlen("line ") : "", file->problem);
    return err == OK ? outcome : command_fail(invocation, command_outcome(err), "%s: %s", paths[at], err_text(err));
}

static enum err loaded_words(struct buf *out, struct bytes document) {
    const uint64_t ties = document_number(document, "ties"), foreign = document_number(document, "left_out");
    (void)print_table(out, document, "members", "member: agency, from: source, entries, added, removed", NULL);
    if (ties > 0)
        buf_put_format(out, "Entries that name a second member, so that their hosts go nowhere: %llu.\n", (unsigned long long)ties);
    if (foreign > 0)
        buf_put_format(out, "Delegations left out, because no member gets their country: %llu.\n", (unsigned long long)foreign);
    if (!document_flag(document, "loaded")) buf_put_text(out, "This was a dry run; nothing was changed.\n");
    return buf_result(out);
}

static enum outcome table_send(const struct invocation *invocation, const struct route_file *file) {
    SCOPED struct buf answer = {0};
    struct command_door door = {};
    enum outcome outcome = client_open(&door.client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = command_door_outcome(&door, routes_send((struct table_door){command_door_ask, &door}, file, routes_group(invocation),
                                                      !command_has(invocation, "dry-run"), &answer));
    client_close(&door.client);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&answer), loaded_words);
    return outcome;
}

enum outcome routes_load(const struct invocation *invocation) {
    const char *columns[COMMAND_GIVEN_MAX];
    struct route_file file = {.rows = asked_text(command_value(invocation, "rows")), .columns = columns};
    while ((columns[file.column_count] = command_value_at(invocation, "column", file.column_count)) != NULL) file.column_count++;
    enum outcome outcome = files_read(invocation, &file);
    if (outcome == OUTCOME_SUCCESS) outcome = table_send(invocation, &file);
    route_table_free(&file.table);
    return outcome;
}
