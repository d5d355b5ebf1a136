/* comity agreement: what agencies signed about sharing: proposed from a file, signed, shown, ended. PROTOCOL.md 5.8 */
#include "crypto/random.h"
#include "node/engine/base/policy/agreement_file.h"
#include "node/engine/base/policy/ended_agreements.h"
#include "node/base/clock.h"
#include "node/cmd/cli/cmd.h"
#include "node/base/dir.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/requests_sharing.h"
#include "node/cmd/cli/consent.h"

#include <stdio.h>
#include <string.h>

/* --- for people --- */

static void signatures_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    buf_put_format(out, "%llu of %llu", (unsigned long long)document_number(row, "signed"),
                   (unsigned long long)document_number(row, "parties"));
}

static const struct print_own cells[] = {{"signed", signatures_cell}, {0}};

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "agreements", "id 16, state, signed, title", cells,
                      "There is no agreement. `comity agreement propose FILE` creates one.\n");
}

/* The text stores `on_end: policy` as an equivalence. */
static bool is_on_end(struct bytes row) {
    return bytes_equal_text(document_string(row, "authority"), AGREEMENT_ON_END) &&
           bytes_equal_text(document_string(row, "level"), AGREEMENT_ON_END_POLICY);
}

static void on_end_find(void *found, struct bytes row) { *(bool *)found |= is_on_end(row); }

static void equivalence_put(void *out, struct bytes row) {
    static const char *const parts[][2] = {
        {"authority", " "}, {"level", " counts as "}, {"counts_as_authority", " "}, {"counts_as_level", ""}};
    SCOPED struct buf text = {};
    if (is_on_end(row)) return;
    for (size_t i = 0; i < countof(parts); i++) {
        buf_put(&text, document_string(row, parts[i][0]));
        buf_put_text(&text, parts[i][1]);
    }
    print_text(out, "level", bytes_of_buf(&text));
}

static void afterwards_put(struct buf *out, struct bytes document) {
    bool policy = false;
    if (document_string(document, "until").size == 0 || bytes_equal_text(document_string(document, "state"), "ended")) return;
    document_each(document, "equivalences", on_end_find, &policy);
    /* An agreement that is over may have expired before this node had the rule (ended_agreements_load). */
    if (policy || !bytes_equal_text(document_string(document, "state"), "over"))
        print_line(out, "afterwards", "%s", policy ? "the policy alone decides" : "sharing is refused");
}

static enum err agreement_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "agreement: title, id, state, from, until");
    if (terminal_present()) afterwards_put(out, document);
    print_facts(out, document, "ended, ended by: ended_by, hit/no-hit: hit_no_hit");
    if (terminal_present()) document_each(document, "equivalences", equivalence_put, out);
    buf_put_u8(out, '\n');
    print_table(out, document, "parties", "party: agency, signed (UTC): signed 16, cannot be reached: unreachable", NULL);
    buf_put_u8(out, '\n');
    print_table(out, document, "clauses",
                "clause, from, to, labels up to: label_max, kinds, purposes, passed on: reshare, kept for: retention", NULL);
    if (document_count(document, "budgets") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "budgets", "hit/no-hit: kind, answered a day: budget", NULL);
    if (terminal_present()) return buf_result(out);
    if (document_count(document, "equivalences") > 0) buf_put_u8(out, '\n');
    print_table(out, document, "equivalences", "authority, level, counts at: counts_as_authority, as: counts_as_level", NULL);
    return buf_result(out);
}

static void party_put(void *context, struct bytes party) {
    buf_put_text(context, ", ");
    buf_put(context, document_string(party, "agency"));
}

static bool opens_more(struct bytes outlook) {
    return document_count(outlook, "opens") > 0 || document_flag(outlook, "lifts_reshare");
}

static enum err outlook_words(struct buf *out, struct bytes document) {
    buf_put_text(out, "The agreement ends for all its parties, also between the others: this agency");
    document_each(document, "ends_for", party_put, out);
    buf_put_text(out, ".\n");
    if (document_count(document, "opens") > 0)
        buf_put_text(out, "Afterwards the policy file alone decides, and allows what the agreement refuses:\n");
    print_table(out, document, "opens", "to: agency, label, objects", NULL);
    if (document_flag(document, "lifts_reshare"))
        buf_put_text(out, "Afterwards only their labels and marks limit the passing on of the other parties' objects.\n");
    buf_put_text(out, opens_more(document) ? "To send a partner nothing more, suspend it instead: `comity trust suspend NAME`.\n"
                                           : "Nothing that is refused now may be sent afterwards.\n");
    return buf_result(out);
}

/* --- asking --- */

struct names {
    const struct invocation *invocation;
    uint8_t own[AGENCY_ID_BYTES];
};

/* Petnames, ids, and "self". */
static bool name_resolve(void *context, const char *name, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct names *names = context;
    struct card_file file = {0};
    if (strcmp(name, "self") == 0) {
        memcpy(agency_id, names->own, AGENCY_ID_BYTES);
        return true;
    }
    if (hex_decode(agency_id, AGENCY_ID_BYTES, bytes_of_text(name))) return true;
    bool found = trust_name_valid(name) && trust_file_read(&file, names->invocation->dir, name) == OK;
    if (found) memcpy(agency_id, file.card.agency.id, AGENCY_ID_BYTES);
    card_file_free(&file);
    return found;
}

static struct bytes budgets_of(const struct invocation *invocation) { return asked_text(command_value(invocation, "budgets")); }

static enum outcome propose_run(const struct invocation *invocation) {
    const char *path = invocation->arguments[1];
    char message[AGREEMENT_FILE_TEXT_MAX] = "";
    uint8_t salt[AGREEMENT_SALT_BYTES];
    struct names names = {.invocation = invocation};
    struct random random;
    struct card_file own;
    struct buf yaml = {0}, text = {0};
    enum outcome outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) {
        memcpy(names.own, own.card.agency.id, AGENCY_ID_BYTES);
        enum err err = dir_read_given(&yaml, path, LIMIT_AGREEMENT_BYTES * 4);
        random_init_kernel(&random);
        random_bytes(&random, salt, sizeof salt);
        random_wipe(&random);
        if (err != OK)
            outcome = setup_unreadable(invocation, path, err);
        else
            err = agreement_file_read(&text, bytes_of_buf(&yaml), path, salt, clock_wall_ms(), name_resolve, &names, message);
        if (outcome == OUTCOME_SUCCESS && err != OK)
            outcome = command_fail(invocation, err == ERR_MEMORY ? OUTCOME_INTERNAL : OUTCOME_REFUSED, "%s",
                                   message[0] ? message : err_text(err));
    }
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_print(invocation, QUESTION(AGREEMENT, ask_agreement_propose, bytes_of_buf(&text), budgets_of(invocation)),
                               agreement_words);
    card_file_free(&own);
    buf_free(&yaml), buf_free(&text);
    return outcome;
}

static enum outcome sign_run(const struct invocation *invocation) {
    const struct bytes name = asked_text(invocation->arguments[1]);
    return client_print(invocation, QUESTION(AGREEMENT, ask_agreement_sign, name, budgets_of(invocation)), agreement_words);
}

static enum outcome one_run(const struct invocation *invocation) {
    return dealing_print(invocation, FRAME_ASK_AGREEMENT, agreement_words);
}

/* Says on standard error what follows. If more may be sent afterwards, a person at a terminal is asked; a script is not. */
static enum outcome terminate_run(const struct invocation *invocation) {
    const struct link_question *question = QUESTION(GUARD, ask_named, asked_text("outlook"), asked_text(invocation->arguments[1]));
    struct buf outlook = {0}, words = {0};
    if (command_has(invocation, "dry-run")) return client_print(invocation, question, outlook_words);
    enum outcome outcome = client_fetch(invocation, question, &outlook);
    if (outcome == OUTCOME_SUCCESS && outlook_words(&words, bytes_of_buf(&outlook)) == OK)
        (void)fprintf(stderr, "%.*s", (int)words.size, (const char *)words.data);
    if (outcome == OUTCOME_SUCCESS && opens_more(bytes_of_buf(&outlook)))
        outcome = consent_ask(invocation, bytes_of(NULL, 0), "End the agreement?");
    buf_free(&outlook);
    buf_free(&words);
    return outcome == OUTCOME_SUCCESS ? one_run(invocation) : outcome;
}

static enum outcome list_run(const struct invocation *invocation) {
    return dealing_print(invocation, FRAME_ASK_AGREEMENT, list_words);
}

static const struct command_form forms[] = {
    {"propose", "FILE", "[--budgets KIND=NUMBER,...]", propose_run, .marks = FORM_WEIGHTY, .means = "add"},
    {"sign", "ID", "[--budgets KIND=NUMBER,...]", sign_run},
    {"show", "ID", "", one_run},
    {"list", "", "", list_run},
    {"terminate", "ID", "[--dry-run] [--yes]", terminate_run, .marks = FORM_WEIGHTY, .means = "remove"},
    {0},
};

static const struct command_option options[] = {
    {"budgets", "KIND=NUMBER,...", "allow hit/no-hit under it, and answer each party so many values a day; policy.yaml wins",
     "propose, sign"},
    {"dry-run", NULL, "only say for whom the agreement would end, and what could be sent afterwards", "terminate"},
    CONSENT_OPTION("terminate"),
    {0},
};

static const struct example examples[] = {
    {"Propose an agreement to its parties", "agreement propose treaty.yaml"},
    {"List the agreements, and who has signed", "agreement list"},
    {},
};

const struct command cmd_agreement = {
    .name = "agreement",
    .examples = examples,
    .forms = forms,
    .summary = "manage agreements between agencies: which data may be shared, in which direction, for how long",
    .details =
        "FILE is YAML, as described in comity-agreement(5); - is standard input. Proposing an agreement also signs it. An\n"
        "agreement is in force once all parties have signed it, until one of them ends it. A publication that exceeds it is\n"
        "refused, and the error names the clause. After `terminate` the policy file alone decides, which may allow more; the\n"
        "command says so first.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
