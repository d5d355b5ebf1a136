#include "node/cmd/partners/trust_accept.h"

#include "node/cmd/cli/client.h"
#include "node/cmd/partners/newcomer.h"
#include "node/cmd/cli/print.h"
#include "node/identity/trust_origin.h"

#include <stdio.h>
#include <unistd.h>

struct wanted {
    const char *which; /* what the user typed to name the introduced agency: its fingerprint, or the name in its card */
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], introducers[TRUST_ORIGIN_BYTES];
    struct card_file file;
    size_t count;
    bool all;
};

static void text_copy(char *out, size_t size, struct bytes text) {
    snprintf(out, size, "%.*s", (int)(text.size < size ? text.size : 0), (const char *)text.data);
}

static void look(void *context, struct bytes row) {
    struct wanted *wanted = context;
    struct bytes name = document_string(row, "agency"), fingerprint = document_string(row, "fingerprint");
    struct card_file file = {0};
    if (card_dearmour(&file.binary, document_string(row, "card")) != OK ||
        card_read(&file.card, bytes_of_buf(&file.binary)) != OK ||
        (!bytes_equal_text(name, wanted->which) && !agency_fingerprint_matches(wanted->which, file.card.agency.id))) {
        card_file_free(&file);
        return;
    }
    card_file_free(&wanted->file);
    wanted->file = file;
    wanted->count++;
    text_copy(wanted->fingerprint, sizeof wanted->fingerprint, fingerprint);
    text_copy(wanted->introducers, sizeof wanted->introducers, document_string(row, "introduced_by"));
}

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "introductions", "agency, introduced by: introduced_by, since 10, note, fingerprint", NULL,
                      "No agency is waiting to be accepted.\n");
}

static enum outcome pin(const struct invocation *invocation, struct client *client, const struct wanted *wanted) {
    const char *as = command_value(invocation, "as");
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct buf out = {0};
    const struct ask_noted ask = {asked_text("take"), asked_text(wanted->fingerprint), asked_text(as)};
    enum outcome outcome = client_exchange(client, QUESTION_OF(INVITE, ask_noted, &ask), NULL, NULL, NULL);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = trust_name_of(invocation->dir, wanted->file.card.agency.id, name);
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s/trust: %s", invocation->dir, err_text(err));
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_object(&json);
        json_out_key(&json, "name");
        json_out_text(&json, name);
        json_out_key(&json, "fingerprint");
        json_out_text(&json, wanted->fingerprint);
        json_out_key(&json, "introduced_by");
        json_out_text(&json, wanted->introducers);
        json_out_object_end(&json);
        buf_put_text(&out, "\n");
    } else {
        buf_put_format(&out, "%s is pinned, introduced by %s.\n", name, wanted->introducers);
    }
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

/* For an agency that the policy file pinned: records that a person has now accepted it. */
static enum outcome confirm(const struct invocation *invocation, const char *name, struct trust_origin *origin) {
    struct card_file file;
    struct buf out = {0};
    bool running = false;
    origin->by_policy = false;
    enum err err = trust_file_read(&file, invocation->dir, name);
    if (err == OK) err = trust_origin_write(invocation->dir, name, &file, origin);
    card_file_free(&file);
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s/trust/%s.card: %s", invocation->dir, name, err_text(err));
    enum outcome outcome = client_trust_reload(invocation, name, &running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    buf_put_format(&out, "%s was pinned on a partner's word; it is accepted by you now.\n", name);
    command_print_buf(&out);
    buf_free(&out);
    return outcome;
}

enum outcome trust_accept(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct buf document = {0};
    struct wanted wanted = {.which = invocation->argument_count > 1 ? invocation->arguments[1] : NULL};
    struct trust_origin origin = {0};
    if (wanted.which) trust_origin_read(&origin, invocation->dir, wanted.which);
    if (origin.by_policy) return confirm(invocation, wanted.which, &origin);
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION(INVITE, ask_verb, asked_text("introduced")), &document);
    if (outcome == OUTCOME_SUCCESS && !wanted.which) {
        outcome = client_document_print(invocation, bytes_of_buf(&document), list_words);
    } else if (outcome == OUTCOME_SUCCESS) {
        document_each(bytes_of_buf(&document), "introductions", look, &wanted);
        if (wanted.count == 0)
            outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                                   "nobody introduced %s, or it is pinned already; `comity trust accept` lists the candidates",
                                   wanted.which);
        else if (wanted.count > 1)
            outcome = command_fail(invocation, OUTCOME_REFUSED,
                                   "%zu agencies call themselves %s: give the fingerprint of the one that you mean", wanted.count,
                                   wanted.which);
        if (outcome == OUTCOME_SUCCESS && isatty(STDIN_FILENO)) {
            fprintf(stderr, "Introduced by %s:\n", wanted.introducers);
            outcome = newcomer_confirm(invocation, &wanted.file.card, wanted.which);
        }
        if (outcome == OUTCOME_SUCCESS) outcome = pin(invocation, &client, &wanted);
    }
    client_close(&client);
    card_file_free(&wanted.file);
    buf_free(&document);
    return outcome;
}
