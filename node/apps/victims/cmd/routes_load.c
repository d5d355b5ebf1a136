/* comity notify load: fills a group's routing table from files. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/print.h"
#include "node/apps/victims/cmd/routes.h"
#include "node/cmd/publish/source.h"
#include "node/apps/victims/requests.h"
#include "node/formats/reports/route_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define FILE_BYTES_MAX (128u << 20)
#define PIECE_BYTES    (256 * 1024)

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

static enum outcome text_take(const struct invocation *invocation, const char *path, struct bytes text, struct route_file *file) {
    const size_t before = file->table.registry ? file->table.registry->count : 0;
    const enum err err = route_file_read(file, text);
    char line[INTAKE_LINE_BYTES];
    if (err == ERR_SYNTAX)
        return command_fail(invocation, OUTCOME_REFUSED, "%s%s%s: %s. Nothing was changed", path, file->place.line ? ":" : "",
                            file->place.line ? intake_line_text(line, &file->place) + strlen("line ") : "", file->problem);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s: %s", path, err_text(err));
    if (route_file_is_registry(text) && (!file->table.registry || file->table.registry->count == before))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s adds no entry: give a plain table too, which says who gets a country, such as AT,NAME. Nothing was "
                            "changed",
                            path);
    return OUTCOME_SUCCESS;
}

static enum outcome files_read(const struct invocation *invocation, struct route_file *file) {
    char *const *paths = invocation->arguments + 2;
    const size_t count = invocation->argument_count - 2;
    struct buf *texts = calloc(count, sizeof *texts);
    if (!texts) return command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < count; i++) outcome = text_read(invocation, paths[i], &texts[i]);
    for (int registries = 0; registries <= 1; registries++)
        for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < count; i++)
            if (route_file_is_registry(bytes_of_buf(&texts[i])) == registries)
                outcome = text_take(invocation, paths[i], bytes_of_buf(&texts[i]), file);
    for (size_t i = 0; i < count; i++) buf_free(&texts[i]);
    free(texts);
    if (outcome != OUTCOME_SUCCESS || file->table.count > 0) return outcome;
    return command_fail(invocation, OUTCOME_REFUSED,
                        "the files have no entry, so nothing was changed. `notify unroute` removes some");
}

static enum outcome member_send(struct client *client, const struct route_file *file, uint32_t member, bool registry) {
    const struct route_table *table = registry ? file->table.registry : &file->table;
    struct ask_routes_put ask = {routes_group(client->invocation), asked_text(file->names[member]), registry};
    enum outcome outcome = OUTCOME_SUCCESS;
    SCOPED struct buf piece = {0};
    for (size_t i = 0; table && outcome == OUTCOME_SUCCESS && i < table->count; i++) {
        if (table->entries[i].member == member) {
            route_scope_text(&piece, &table->entries[i].scope);
            buf_put_u8(&piece, '\n');
        }
        if (piece.failed) outcome = command_fail(client->invocation, OUTCOME_INTERNAL, "out of memory");
        if (piece.failed || piece.size == 0 || (piece.size < PIECE_BYTES && i + 1 < table->count)) continue;
        ask.entries = bytes_of_buf(&piece);
        outcome = client_counts(client, QUESTION_OF(ROUTES, ask_routes_put, &ask), NULL, NULL, NULL, 0);
        buf_clear(&piece);
    }
    return outcome;
}

static uint64_t ties_count(const struct route_table *table) {
    uint64_t count = 0;
    for (size_t i = 1; i < table->count; i++)
        count += route_scope_compare(&table->entries[i - 1].scope, &table->entries[i].scope) == 0;
    return count;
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
    const struct bytes verb = asked_text(command_has(invocation, "dry-run") ? "compare" : "load");
    SCOPED struct buf answer = {0}, more = {0};
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    for (uint32_t i = 0; outcome == OUTCOME_SUCCESS && i < 2 * file->name_count; i++)
        outcome = member_send(&client, file, i / 2, i % 2 == 1);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION(ROUTES, ask_named, verb, routes_group(invocation)), &answer);
    client_close(&client);
    document_map(&more, KEY("left_out", file->foreign), KEY("ties", ties_count(&file->table)));
    if (outcome == OUTCOME_SUCCESS && document_merge(&answer, bytes_of_buf(&more)) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "out of memory");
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
