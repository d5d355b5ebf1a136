#include "node/cmd/cli/shown_rows.h"

#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

struct choice {
    const char *field, *wanted;
    struct document_rows rows;
};

static void row_choose(void *context, struct bytes row) {
    struct choice *choice = context;
    if (!bytes_equal_text(document_string(row, choice->field), choice->wanted)) return;
    buf_put(&choice->rows.values, document_value(row));
    choice->rows.count++;
}

static enum outcome rows_print(const struct invocation *invocation, struct bytes document, const struct shown_list *list) {
    struct choice choice = {.field = list->field, .wanted = command_shown(invocation)};
    SCOPED struct buf chosen = {0};
    const size_t listed = document_each(document, list->key, row_choose, &choice);
    const bool cut = document_flag(document, "more") || document_number(document, "count") > listed;
    if (choice.rows.count == 0 && !cut) return command_not_listed(invocation);
    if (cut)
        command_fail(invocation, choice.rows.count > 0 ? OUTCOME_SUCCESS : OUTCOME_NOT_FOUND,
                     "only the %zu rows of `comity %s list` were searched; the node has more", listed, invocation->command->name);
    if (choice.rows.count == 0) return OUTCOME_NOT_FOUND;
    document_map(&chosen, KEY("count", (uint64_t)choice.rows.count), KEY(list->key, &choice.rows));
    const enum outcome outcome = client_document_print(invocation, bytes_of_buf(&chosen), list->words);
    buf_free(&choice.rows.values);
    return outcome;
}

enum outcome shown_rows_ask(const struct invocation *invocation, const struct link_question *question,
                            const struct shown_list *list) {
    SCOPED struct buf document = {0};
    if (!command_shown(invocation)) return client_print(invocation, question, list->words);
    enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome == OUTCOME_SUCCESS) outcome = rows_print(invocation, bytes_of_buf(&document), list);
    return outcome;
}
