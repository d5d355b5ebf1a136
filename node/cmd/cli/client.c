#include "node/cmd/cli/client.h"

#include "node/cmd/cli/error_line.h"
#include "node/cmd/cli/setup.h"
#include "node/control/answer.h"
#include "node/control/requests_node.h"
#include "node/formats/json/document.h"

#include "gossip/codec/pack.h"
#include "node/base/dir.h"
#include "node/cmd/cli/stopped_change.h"
#include "node/cmd/cli/terminal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define RELOAD_MS 30000

/* The ledger hears why this user asks, before anything is asked. */
static enum outcome reason_tell(struct client *client) {
    const struct command_form *form = client->invocation->form;
    const char *reason = form && (form->marks & FORM_LOOKS) ? command_value(client->invocation, "reason") : NULL;
    if (!reason) reason = getenv("COMITY_REASON");
    if (!reason || !*reason) return OUTCOME_SUCCESS;
    return client_exchange(client, QUESTION(EVIDENCE, ask_named, asked_text("reason"), asked_text(reason)), NULL, NULL, NULL);
}

static enum outcome exception_tell(struct client *client) {
    const struct command_option *option = client->invocation->command->options;
    while (option && option->name && strcmp(option->name, "exception") != 0) option++;
    const char *grounds = option && option->name ? command_value(client->invocation, option->name) : NULL;
    if (!grounds) return OUTCOME_SUCCESS;
    return client_exchange(client, QUESTION(GUARD, ask_named, asked_text("exception"), asked_text(grounds)), NULL, NULL, NULL);
}

static enum outcome grounds_tell(struct client *client) {
    const enum outcome outcome = reason_tell(client);
    return outcome == OUTCOME_SUCCESS ? exception_tell(client) : outcome;
}

static int given = -1;

void client_given(int fd) { given = fd; }
bool client_is_given(void) { return given >= 0; }

enum outcome client_open(struct client *client, const struct invocation *invocation) {
    *client = (struct client){.invocation = invocation, .link.channel.fd = -1};
    if (given >= 0) {
        channel_init(&client->link.channel, dup(given));
        return client->link.channel.fd >= 0 ? OUTCOME_SUCCESS : client_lost(client, ERR_IO);
    }
    enum err err = control_connect(&client->link.channel, invocation->dir);
    switch (err) {
    case OK: return grounds_tell(client);
    case ERR_CLOSED:
        if (dir_state(invocation->dir) == DIR_MISSING) return setup_absent(invocation, OUTCOME_NOT_RUNNING);
        if (strcmp(invocation->dir, DIR_SYSTEM) == 0)
            return command_fail(invocation, OUTCOME_NOT_RUNNING,
                                "no node runs in " DIR_SYSTEM ": start the service (systemctl start comity), or `comity run`");
        return command_fail(invocation, OUTCOME_NOT_RUNNING, "no node runs in %s: start it with `comity run`", invocation->dir);
    case ERR_DENIED:
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the node in %s accepts only its own user and root: run the command as that user", invocation->dir);
    case ERR_TOO_BIG:
        return command_fail(invocation, OUTCOME_USAGE,
                            "the path %s is too long for a socket (about 90 bytes): use a shorter directory", invocation->dir);
    default:
        return command_fail(invocation, OUTCOME_INTERNAL, "cannot connect to the node in %s: %s", invocation->dir, err_text(err));
    }
}

void client_close(struct client *client) {
    if (client->link.channel.fd >= 0) channel_close(&client->link.channel);
    client->link.channel.fd = -1;
    if (client->reader) answer_reader_free(client->reader);
    free(client->reader);
    client->reader = NULL;
}

/* --- errors --- */

enum outcome client_lost(const struct client *client, enum err error) {
    if (error == ERR_CLOSED)
        return command_fail(
            client->invocation, OUTCOME_NOT_RUNNING,
            "the node in %s closed the connection: it stopped, serves too many clients, or a hook started this program",
            client->invocation->dir);
    if (error == ERR_FORMAT)
        return command_fail(client->invocation, OUTCOME_INTERNAL,
                            "the node's answer cannot be read: does it run a different version than this program?");
    if (error == ERR_RANGE) return command_fail(client->invocation, OUTCOME_REFUSED, "a text is too long, or not UTF-8");
    return command_fail(client->invocation, OUTCOME_INTERNAL, "talking to the node in %s: %s", client->invocation->dir,
                        err_text(error));
}

enum outcome client_ended(const struct client *client, enum err err, const struct link_end *end) {
    if (err != OK) return client_lost(client, err);
    if (end->err == OK) return OUTCOME_SUCCESS;
    enum outcome outcome = command_outcome(end->err);
    /* A node that answers does run. */
    if (outcome == OUTCOME_NOT_RUNNING) outcome = OUTCOME_INTERNAL;
    if (end->why[0])
        command_fail(client->invocation, outcome, "%s", end->why);
    else
        command_fail(client->invocation, outcome, "the node refuses: %s", err_text(end->err));
    error_line_refusal(outcome, &end->refusal, end->err);
    return outcome;
}

enum outcome client_ended_partly(struct client *client, enum err err, const struct link_end *end) {
    if (err != OK || (end->err != ERR_CORRUPT && end->err != ERR_IO)) return client_ended(client, err, end);
    if (!client->incomplete) (void)client_ended(client, err, end);
    client->incomplete = true;
    return OUTCOME_SUCCESS;
}

enum outcome client_outcome(const struct client *client, enum outcome outcome) {
    return client->incomplete && outcome <= OUTCOME_NOT_FOUND ? OUTCOME_INTERNAL : outcome;
}

/* --- asking --- */

enum outcome client_exchange(struct client *client, const struct link_question *question, link_part *part, void *context,
                             struct bytes *done) {
    struct link_question asked = *question;
    struct link_end end;
    asked.part = part, asked.context = context;
    enum err err = link_ask(&client->link, &asked, &end);
    if (done) *done = end.done;
    return client_ended(client, err, &end);
}

enum outcome client_counts(struct client *client, const struct link_question *question, link_part *part, void *context,
                           uint64_t *counts, size_t count) {
    struct bytes done;
    enum outcome outcome = client_exchange(client, question, part, context, &done);
    return outcome == OUTCOME_SUCCESS && count > 0 && !told_counts_read(counts, count, done) ? client_lost(client, ERR_FORMAT)
                                                                                             : outcome;
}

/* If the connection fails, the next request reports that. */
bool client_recalling(struct client *client) {
    const struct link_question question = {.type = FRAME_ASK_RECALLING};
    struct link_end end = {0};
    uint64_t behind = 0;
    const bool told = link_ask(&client->link, &question, &end) == OK && end.err == OK && told_counts_read(&behind, 1, end.done);
    return !told || behind == 0;
}

void client_recall_note(struct client *client) {
    struct buf status = {0};
    if (client_document(client, &(struct link_question){.type = FRAME_ASK_STATUS}, &status) == OUTCOME_SUCCESS &&
        document_flag(bytes_of_buf(&status), "publishing")) {
        const struct bytes why = document_string(bytes_of_buf(&status), "publishing_reason");
        /* A restored node that only waits for a sibling holds back objects, but no recalls. */
        const bool passes = document_flag(bytes_of_buf(&status), "unbriefed") && document_flag(bytes_of_buf(&status), "showing") &&
                            document_number(bytes_of_buf(&status), "links") > 0;
        if (why.size > 0 && !passes)
            command_fail(client->invocation, OUTCOME_SUCCESS,
                         "note: for objects that have left this node, the recall waits: %.*s. `comity peers` shows the links",
                         (int)why.size, (const char *)why.data);
    }
    buf_free(&status);
}

enum outcome client_once(const struct invocation *invocation, const struct link_question *question, uint64_t *counts,
                         size_t count) {
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_counts(&client, question, question->part, question->context, counts, count);
    client_close(&client);
    return outcome;
}

enum err client_answer(void *context, const struct frame *frame) {
    const struct client_answers *answers = context;
    struct client *client = answers->client;
    if (!client->reader) client->reader = calloc(1, sizeof *client->reader);
    if (!client->reader) return ERR_MEMORY;
    enum err err = client->reader->walk ? OK : answer_reader_init(client->reader);
    if (err == OK) err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(client->reader, frame->body) : ERR_FORMAT;
    return err == OK ? answers->visit(answers->context, &client->reader->answer) : err;
}

enum outcome client_document(struct client *client, const struct link_question *question, struct buf *document) {
    enum outcome outcome = client_exchange(client, question, link_document, document, NULL);
    return outcome == OUTCOME_SUCCESS && document->size == 0 ? client_lost(client, ERR_FORMAT) : outcome;
}

enum outcome client_fetch(const struct invocation *invocation, const struct link_question *question, struct buf *document) {
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, question, document);
    client_close(&client);
    return outcome;
}

enum outcome client_print(const struct invocation *invocation, const struct link_question *question, client_words *words) {
    struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document_print(invocation, bytes_of_buf(&document), words);
    else if (outcome == OUTCOME_INTERNAL && document.size > 0) /* what the node could read */
        (void)client_document_print(invocation, bytes_of_buf(&document), words);
    buf_free(&document);
    return outcome;
}

struct named_row {
    const char *name;
    struct bytes row;
};

static void row_find(void *context, struct bytes row) {
    struct named_row *wanted = context;
    if (bytes_equal_text(document_string(row, "name"), wanted->name)) wanted->row = document_value(row);
}

enum outcome client_print_named(const struct invocation *invocation, const struct link_question *question, const char *key) {
    struct named_row wanted = {.name = command_shown(invocation)};
    struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, question, &document);
    if (outcome == OUTCOME_SUCCESS) {
        document_each(bytes_of_buf(&document), key, row_find, &wanted);
        outcome = wanted.row.size > 0 ? client_document_print(invocation, wanted.row, NULL) : command_not_listed(invocation);
    }
    buf_free(&document);
    return outcome;
}

enum outcome client_document_print(const struct invocation *invocation, struct bytes document, client_words *words) {
    struct buf out = {0};
    enum err err;
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        struct pack_reader reader = pack_reader_of(document);
        err = document_json(&json, &reader);
        if (err == OK) err = pack_done(&reader);
        json_out_line(&json);
    } else {
        err = words ? words(&out, document) : terminal_document(&out, document);
    }
    if (err == OK) command_print_buf(&out);
    buf_free(&out);
    return err == OK ? OUTCOME_SUCCESS
                     : command_fail(invocation, OUTCOME_INTERNAL, "the node's answer cannot be read: %s", err_text(err));
}

enum outcome client_rows_print(const struct invocation *invocation, enum outcome asked, const char *key, struct document_rows *rows,
                               client_words *words) {
    struct buf document = {0};
    document_map(&document, KEY(key, rows));
    if (asked == OUTCOME_SUCCESS)
        asked = document.failed ? command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY))
                                : client_document_print(invocation, bytes_of_buf(&document), words);
    buf_free(&document), buf_free(&rows->values);
    return asked;
}

enum outcome client_trust_reload(const struct invocation *invocation, const char *name, bool *running) {
    struct client client = {.invocation = invocation};
    struct link_end end;
    const struct link_question question = {ASK(TRUST_RELOAD, ask_trust, asked_text(name)), .timeout_ms = RELOAD_MS};
    enum err err = link_once(invocation->dir, &question, &end);
    *running = err != ERR_CLOSED;
    if (!*running) stopped_change_note(invocation, ACCESS_PIN);
    if (!*running) return OUTCOME_SUCCESS;
    if (err != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "the change is saved, but the running node was not told (%s): restart it",
                            err_text(err));
    return client_ended(&client, OK, &end);
}

void client_policy_note(const struct invocation *invocation) {
    struct buf document = {0};
    struct link_end end;
    const struct link_question question = {ASK(STATUS, ask_nothing), .timeout_ms = RELOAD_MS, .part = link_document,
                                           .context = &document};
    if (!command_has(invocation, "quiet") && link_once(invocation->dir, &question, &end) == OK &&
        document_flag(bytes_of_buf(&document), "policy_changed"))
        command_fail(invocation, OUTCOME_SUCCESS,
                     "note: " DIR_POLICY
                     " has changed, and this node still uses the previous contents: run `comity reload`, or test "
                     "the file with `comity lint --policy`");
    buf_free(&document);
}
