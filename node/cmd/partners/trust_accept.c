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
        (!bytes_equal_text(name, wanted->which) && !bytes_equal_text(document_string(row, "policy_name"), wanted->which) &&
         !agency_fingerprint_matches(wanted->which, file.card.agency.id))) {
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
    return print_list(out, document, "introductions",
                      "agency, introduced by: introduced_by, since 10, in the policy as: policy_name, note, fingerprint", NULL,
                      "No agency is waiting to be accepted.\n");
}

static enum outcome pin(const struct invocation *invocation, struct client *client, const struct wanted *wanted) {
    const char *as = command_value(invocation, "as");
    char name[TRUST_NAME_BYTES_MAX + 1];
    SCOPED struct buf out = {0};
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
        buf_put_format(&out, "%s is trusted, introduced by %s.\n", name, wanted->introducers);
    }
    command_print_buf(&out);
    return OUTCOME_SUCCESS;
}

/* For an agency that the policy file pinned: records that a person has now accepted it. */
static enum outcome confirm(const struct invocation *invocation, const char *name, struct trust_origin *origin) {
    struct card_file file;
    SCOPED struct buf out = {0};
    bool running = false;
    origin->by_policy = false;
    enum err err = trust_file_read(&file, invocation->dir, name);
    if (err == OK) err = trust_origin_write(invocation->dir, name, &file, origin);
    card_file_free(&file);
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s/trust/%s.card: %s", invocation->dir, name, err_text(err));
    enum outcome outcome = client_trust_reload(invocation, name, &running);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    buf_put_format(&out, "%s was trusted on a partner's word; it is accepted by you now.\n", name);
    command_print_buf(&out);
    return outcome;
}

struct accepting {
    const struct invocation *invocation;
    struct client client;
    struct buf document;  /* the introductions; empty until they are needed */
    size_t named;         /* agencies that waited only for their name */
    enum outcome outcome; /* the first failure. It stops no other agency */
};

static enum outcome introductions_get(struct accepting *accepting) {
    if (accepting->document.size > 0) return OUTCOME_SUCCESS;
    client_close(&accepting->client);
    const enum outcome outcome = client_open(&accepting->client, accepting->invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_document(&accepting->client, QUESTION(INVITE, ask_verb, asked_text("introduced")), &accepting->document);
}

struct expelled {
    const char *name;
    bool is; /* it is suspended, and only because no followed group lists it */
};

static void expelled_look(void *context, struct bytes node) {
    struct expelled *partner = context;
    partner->is |= bytes_equal_text(document_string(node, "agency"), partner->name) && document_flag(node, "unlisted") &&
                   !bytes_equal_text(document_string(node, "standing"), "suspended");
}

static bool is_expelled(const struct invocation *invocation, const char *name) {
    struct expelled partner = {name, false};
    SCOPED struct buf peers = {0};
    if (client_fetch(invocation, &(struct link_question){.type = FRAME_ASK_PEERS}, &peers) == OUTCOME_SUCCESS)
        document_each(bytes_of_buf(&peers), "nodes", expelled_look, &partner);
    return partner.is;
}

/* For a partner whose pin is this agency's own, and that a followed group has expelled since. */
static enum outcome keep(const struct invocation *invocation, const char *name) {
    SCOPED struct buf out = {0};
    const enum outcome outcome = client_fetch(invocation, QUESTION(GUARD, ask_named, asked_text("resume"), asked_text(name)), &out);
    buf_clear(&out);
    buf_put_format(&out, "%s stays a partner, although a followed group has removed it.\n", name);
    if (outcome == OUTCOME_SUCCESS && !invocation->json) command_print_buf(&out);
    return outcome;
}

static enum outcome one_accept(struct accepting *accepting, const char *which) {
    const struct invocation *invocation = accepting->invocation;
    struct wanted wanted = {.which = which};
    struct trust_origin origin = {0};
    trust_origin_read(&origin, invocation->dir, which);
    if (origin.by_policy && !trust_origin_by_roster(&origin)) return confirm(invocation, which, &origin);
    enum outcome outcome = introductions_get(accepting);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    document_each(bytes_of_buf(&accepting->document), "introductions", look, &wanted);
    if (origin.by_policy && wanted.count == 0) return confirm(invocation, which, &origin);
    if (wanted.count == 0 && is_expelled(invocation, which)) return keep(invocation, which);
    if (origin.by_policy)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%s is trusted, and other keys with that name wait: %s. If the agency was founded anew, accept that "
                               "fingerprint; if it is another one, do so with --as NAME",
                               which, wanted.fingerprint);
    else if (wanted.count == 0)
        outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                               "nobody introduced %s, or it is trusted already; `comity trust accept` lists the candidates", which);
    else if (wanted.count > 1)
        outcome =
            command_fail(invocation, OUTCOME_REFUSED,
                         "%zu agencies call themselves %s: give the fingerprint of the one that you mean", wanted.count, which);
    if (outcome == OUTCOME_SUCCESS && isatty(STDIN_FILENO)) {
        fprintf(stderr, "Introduced by %s:\n", wanted.introducers);
        outcome = newcomer_confirm(invocation, &wanted.file.card, which);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = pin(invocation, &accepting->client, &wanted);
    card_file_free(&wanted.file);
    return outcome;
}

static void outcome_note(struct accepting *accepting, enum outcome outcome) {
    if (accepting->outcome == OUTCOME_SUCCESS) accepting->outcome = outcome;
}

/* By name, so that of two agencies which claim one name neither gets it. */
static void named_accept(void *context, struct bytes row) {
    char name[TRUST_NAME_BYTES_MAX + 1];
    text_copy(name, sizeof name, document_string(row, "policy_name"));
    if (!name[0]) return;
    ((struct accepting *)context)->named++;
    outcome_note(context, one_accept(context, name));
}

enum outcome trust_accept(const struct invocation *invocation) {
    struct accepting accepting = {invocation, .client.link.channel.fd = -1};
    const bool named = command_has(invocation, "named");
    if (named && invocation->argument_count > 1) return command_usage(invocation, "give names or --named, not both");
    if (command_has(invocation, "as") && (named || invocation->argument_count > 2))
        return command_usage(invocation, "--as is for one agency");
    for (size_t i = 1; i < invocation->argument_count; i++)
        outcome_note(&accepting, one_accept(&accepting, invocation->arguments[i]));
    if (invocation->argument_count < 2 && (accepting.outcome = introductions_get(&accepting)) == OUTCOME_SUCCESS) {
        if (named)
            document_each(bytes_of_buf(&accepting.document), "introductions", named_accept, &accepting);
        else
            accepting.outcome = client_document_print(invocation, bytes_of_buf(&accepting.document), list_words);
        if (named && accepting.named == 0)
            accepting.outcome = command_fail(invocation, OUTCOME_NOT_FOUND,
                                             "the policy file would trust no agency but for its name. `comity trust accept` lists "
                                             "all that wait, also after `comity join`, and takes several names");
    }
    client_close(&accepting.client);
    buf_free(&accepting.document);
    return accepting.outcome;
}
