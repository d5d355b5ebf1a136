/* The file of answered questions has a line for each: the time, the kind, the asking node's id, the question's id, and its points.
   Blanks separate the fields, and the last three are hexadecimal. */
#include "node/apps/hits/cmd/hit_audit.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/cmd/agency/other_nodes.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/apps/hits/requests.h"

#include <stdio.h>

#define FILE_BYTES_MAX (1024u << 20)

/* The rows of the replies so far. */
struct collected {
    struct document_rows rows;
    char last_id[2 * HIT_ID_BYTES + 1];
    size_t failed; /* questions that are wrong or unknown */
};

static void row_collect(void *context, struct bytes row) {
    struct collected *collected = context;
    const struct bytes id = document_string(row, "id"), result = document_string(row, "result");
    snprintf(collected->last_id, sizeof collected->last_id, "%.*s", (int)id.size, (const char *)id.data);
    collected->failed += bytes_equal_text(result, "wrong") || bytes_equal_text(result, "unknown");
    collected->rows.count++;
    buf_put(&collected->rows.values, document_value(row));
}

/* Asks once. *count: the rows of the reply; *next, which may be null: where it says to go on. */
static enum outcome collect(struct client *client, const struct link_question *question, struct collected *collected, size_t *count,
                            uint64_t *next) {
    SCOPED struct buf document = {0};
    const enum outcome outcome = client_document(client, question, &document);
    *count = outcome == OUTCOME_SUCCESS ? document_each(bytes_of_buf(&document), "questions", row_collect, collected) : 0;
    if (next && *count > 0) *next = document_number(bytes_of_buf(&document), "next");
    return outcome;
}

/* --- heard --- */

static void line_put(void *context, struct bytes row) {
    static const char *const keys[] = {"heard", "kind", "node", "id", "points"};
    for (size_t i = 0; i < countof(keys); i++) {
        document_cell(context, row, keys[i]);
        buf_put_u8(context, i + 1 < countof(keys) ? ' ' : '\n');
    }
}

static enum err heard_words(struct buf *out, struct bytes document) {
    buf_put_text(out,
                 "# Blind questions as they were answered. The asker's supervisor checks them with `comity hit audit FILE`.\n");
    document_each(document, "questions", line_put, out);
    return buf_result(out);
}

enum outcome hit_heard_run(const struct invocation *invocation) {
    struct collected collected = {0};
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    for (size_t count = 1; outcome == OUTCOME_SUCCESS && count > 0;)
        outcome = collect(
            &client,
            QUESTION(HIT, ask_noted, asked_text("heard"), asked_text(invocation->arguments[1]), asked_text(collected.last_id)),
            &collected, &count, NULL);
    client_close(&client);
    if (outcome == OUTCOME_SUCCESS) other_nodes_tell(invocation, NULL, "answered questions");
    return client_rows_print(invocation, outcome, "questions", &collected.rows, heard_words);
}

/* --- audit --- */

/* Takes the last field off the line. */
static struct bytes last_field(struct bytes *line) {
    size_t start = line->size;
    while (start > 0 && line->data[start - 1] != ' ') start--;
    const struct bytes field = bytes_of(line->data + start, line->size - start);
    line->size = start > 0 ? start - 1 : 0;
    return field;
}

static bool line_read(struct ask_hit_check *out, uint8_t points[static HIT_POINTS_MAX * VOPRF_POINT_BYTES], struct bytes line) {
    while (line.size > 0 && (line.data[line.size - 1] == '\r' || line.data[line.size - 1] == ' ')) line.size--;
    const struct bytes digits = last_field(&line);
    out->points = bytes_of(points, digits.size / 2);
    return out->points.size <= HIT_POINTS_MAX * VOPRF_POINT_BYTES && hex_decode(points, out->points.size, digits) &&
           voprf_points_valid(out->points) && hex_decode(out->id, HIT_ID_BYTES, last_field(&line)) &&
           hex_decode(out->node_id, NODE_ID_BYTES, last_field(&line));
}

static enum outcome file_audit(struct client *client, const char *path, struct collected *collected) {
    uint8_t points[HIT_POINTS_MAX * VOPRF_POINT_BYTES];
    SCOPED struct buf file = {0};
    struct bytes line;
    size_t number = 0, count;
    const enum err err = dir_read_given(&file, path, FILE_BYTES_MAX);
    enum outcome outcome = err == OK ? OUTCOME_SUCCESS : setup_unreadable(client->invocation, path, err);
    for (struct bytes text = bytes_of_buf(&file); outcome == OUTCOME_SUCCESS && fields_line(&line, &text, &number);) {
        struct ask_hit_check ask;
        outcome = line_read(&ask, points, line)
                      ? collect(client, QUESTION_OF(HIT, ask_hit_check, &ask), collected, &count, NULL)
                      : command_fail(client->invocation, OUTCOME_REFUSED,
                                     "%s:%zu: this is no question: give the file that the partner's `comity hit heard` printed, "
                                     "without --json",
                                     path, number);
    }
    return outcome;
}

struct results {
    size_t accounted, erased, others;
};

static void result_count(void *context, struct bytes row) {
    struct results *results = context;
    const struct bytes result = document_string(row, "result");
    ++*(bytes_equal_text(result, "accounted") ? &results->accounted
        : bytes_equal_text(result, "erased")  ? &results->erased
                                              : &results->others);
}

static enum err audit_words(struct buf *out, struct bytes document) {
    struct results results = {0};
    document_each(document, "questions", result_count, &results);
    print_table(out, document, "questions",
                "question: id 16, asked (UTC): asked 16, result, case, by, use, to, points, typed, values, why", NULL);
    buf_put_format(out,
                   "Questions that belong to a case, point by point: %zu. Erased since, wholly or in part: %zu. Others: %zu.\n",
                   results.accounted, results.erased, results.others);
    return buf_result(out);
}

enum outcome hit_audit_run(const struct invocation *invocation) {
    const char *path = invocation->argument_count > 1 ? invocation->arguments[1] : NULL;
    struct collected collected = {0};
    struct client client;
    uint64_t after = 0;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS && path) outcome = file_audit(&client, path, &collected);
    for (size_t count = 1; outcome == OUTCOME_SUCCESS && !path && count > 0;)
        outcome = collect(&client, QUESTION(HIT, ask_verb_number, asked_text("audit"), after), &collected, &count, &after);
    client_close(&client);
    outcome = client_rows_print(invocation, outcome, "questions", &collected.rows, audit_words);
    if (outcome == OUTCOME_SUCCESS && !path && !invocation->json)
        command_fail(invocation, outcome,
                     "note: only a partner's `comity hit heard` shows questions that are missing here: give it as FILE");
    if (outcome != OUTCOME_SUCCESS || collected.failed == 0) return outcome;
    return command_fail(invocation, OUTCOME_REFUSED, "%zu question%s cannot be traced to a case", collected.failed,
                        collected.failed == 1 ? "" : "s");
}
