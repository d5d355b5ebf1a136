#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/object_row.h"
#include "node/cmd/cli/terminal.h"

struct printing {
    struct client client;
    client_objects_words *words;
    struct buf out;
};

static enum err object_print(void *context, const struct answer *answer) {
    struct printing *printing = context;
    const struct channel *channel = &printing->client.link.channel;
    printing->words(&printing->out, answer);
    terminal_foreign(&printing->out, 0);
    command_print_buf(&printing->out);
    if (channel->in_used == channel->in.size) command_flush(); /* the next one may take long */
    return OK;
}

enum outcome client_objects(const struct invocation *invocation, const struct link_question *question, client_objects_words *words,
                            uint64_t *counts, size_t count) {
    const bool rows = terminal_present() && (words == answer_line || words == answer_line_marked);
    struct printing printing = {.words = invocation->json ? answer_json : rows ? object_row_put : words};
    struct client_answers answers = {&printing.client, object_print, &printing};
    terminal_table(rows ? OBJECT_ROW_COLUMNS : TERMINAL_OBJECTS);
    enum outcome outcome = client_open(&printing.client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_counts(&printing.client, question, client_answer, &answers, counts, count);
    client_close(&printing.client);
    buf_free(&printing.out);
    return outcome;
}
