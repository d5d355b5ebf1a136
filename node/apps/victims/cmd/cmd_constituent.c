/* comity constituent: the organisations for which this agency answers, and which have no node. */
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/textfile.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/requests.h"
#include "node/formats/reports/constituent_file.h"

static struct bytes name_of(const struct invocation *invocation) {
    return asked_text(invocation->argument_count > 1 ? invocation->arguments[1] : "");
}

void constituents_off_words(struct buf *out, struct bytes document) {
    const struct bytes off = document_string(document, "off");
    if (bytes_equal_text(off, "page"))
        buf_put_text(
            out, "Constituents get no mail, because this node has no page for them. Set constituents.listen and constituents.url "
                 "with\n`comity config set`, add a hook with the line `mail` to hooks.yaml, and restart the node.\n");
    if (bytes_equal_text(off, "hook"))
        buf_put_text(out,
                     "Constituents get no mail until hooks.yaml has a hook with the line `mail`; hooks.yaml.example shows one.\n");
}

/* --- reading --- */

static void mail_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_flag(row, "mail_failed")) buf_put_text(out, "FAILED ");
    document_cell(out, row, "mailed_ms");
}

static enum err list_words(struct buf *out, struct bytes document) {
    static const struct print_own cells[] = {{"mail", mail_cell}, {0}};
    return print_list(out, document, "constituents", "name, sector, contact, mail, networks, AS numbers: asns, domains", cells,
                      "There is no such constituent. `comity constituent load FILE` fills the table.");
}

static enum outcome list(const struct invocation *invocation) {
    struct ask_constituents ask = {.search = name_of(invocation)};
    struct document_rows rows = {0};
    SCOPED struct buf page = {0};
    struct client client;
    enum outcome outcome = client_open(&client, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    do {
        buf_clear(&page);
        outcome = client_document(&client, QUESTION_OF(CONSTITUENT, ask_constituents, &ask), &page);
        (void)document_each(bytes_of_buf(&page), "constituents", notify_row_keep, &rows);
        ask.from = document_number(bytes_of_buf(&page), "cursor");
    } while (outcome == OUTCOME_SUCCESS && ask.from != 0);
    client_close(&client);
    return client_rows_print(invocation, outcome, "constituents", &rows, list_words);
}

static enum err row_words(struct buf *out, struct bytes row) {
    print_facts(out, row, "name, id, sector, networks, AS numbers: asns, domains, contact, language, last mail (UTC): mailed_ms");
    if (document_flag(row, "mail_failed"))
        buf_put_text(out, "The hook could not send its last mail, and tries again in each run; the log says why.\n");
    if (document_string(row, "contact").size > 0) constituents_off_words(out, row);
    return buf_result(out);
}

static enum outcome row_fetch(const struct invocation *invocation, struct document_rows *row) {
    SCOPED struct buf document = {0};
    const struct ask_constituents ask = {.name = name_of(invocation)};
    if (ask.name.size == 0) return command_usage(invocation, "give the constituent's name, in UTF-8");
    const enum outcome outcome = client_fetch(invocation, QUESTION_OF(CONSTITUENT, ask_constituents, &ask), &document);
    (void)document_each(bytes_of_buf(&document), "constituents", notify_row_keep, row);
    return outcome;
}

static enum outcome show(const struct invocation *invocation) {
    struct document_rows row = {0};
    enum outcome outcome = row_fetch(invocation, &row);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&row.values), row_words);
    buf_free(&row.values);
    return outcome;
}

/* --- changing --- */

/* What no option names stays as it is in `held`. */
static enum outcome row_send(const struct invocation *invocation, struct bytes held) {
    static const char *const keys[] = {"networks", "asns", "domains", "sector", "contact", "language"};
    struct ask_constituent ask = {.verb = asked_text(invocation->arguments[0]), .name = name_of(invocation)};
    struct bytes *const fields[] = {&ask.networks, &ask.asns, &ask.domains, &ask.sector, &ask.contact, &ask.language};
    for (size_t i = 0; i < countof(keys); i++) {
        const char *given = command_value(invocation, keys[i]);
        *fields[i] = given ? bytes_of_text(given) : document_string(held, keys[i]);
        if (!pack_utf8_valid(*fields[i])) return command_usage(invocation, "--%s: give it in UTF-8", keys[i]);
    }
    return client_print(invocation, QUESTION_OF(CONSTITUENT, ask_constituent, &ask), row_words);
}

static enum outcome add(const struct invocation *invocation) { return row_send(invocation, bytes_of(NULL, 0)); }

static enum outcome edit(const struct invocation *invocation) {
    struct document_rows row = {0};
    enum outcome outcome = row_fetch(invocation, &row);
    if (outcome == OUTCOME_SUCCESS) outcome = row_send(invocation, bytes_of_buf(&row.values));
    buf_free(&row.values);
    return outcome;
}

static enum outcome named_ask(const struct invocation *invocation, const char *verb, client_words *words) {
    return client_print(invocation, QUESTION(CONSTITUENT, ask_named, asked_text(verb), name_of(invocation)), words);
}

static enum err removed_words(struct buf *out, struct bytes document) {
    print_facts(out, document, "removed: name");
    return buf_result(out);
}

static enum outcome remove_one(const struct invocation *invocation) { return named_ask(invocation, "remove", removed_words); }

/* --- links and mail --- */

static enum err link_words(struct buf *out, struct bytes document) {
    buf_put(out, document_string(document, "link"));
    buf_put_u8(out, '\n');
    return buf_result(out);
}

static enum outcome link_make(const struct invocation *invocation) { return named_ask(invocation, "link", link_words); }

static enum err unlinked_words(struct buf *out, struct bytes document) {
    (void)document;
    buf_put_text(out, "Its links have ended. The next mail brings a new one.\n");
    return buf_result(out);
}

static enum outcome links_end(const struct invocation *invocation) { return named_ask(invocation, "unlink", unlinked_words); }

static enum err serve_words(struct buf *out, struct bytes document) {
    buf_put_text(out, "This node mails the constituents.\n");
    print_facts(out, document, "from (UTC): from_ms");
    return buf_result(out);
}

static enum outcome serve(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CONSTITUENT, ask_verb, asked_text("serve")), serve_words);
}

/* --- "not ours" --- */

static enum err disowned_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "disowned", "id, constituent, host, since (UTC): since_ms", NULL,
                      "No answer of a constituent waits at this node.");
}

static enum outcome disowned(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(CONSTITUENT, ask_verb, asked_text("disowned")), disowned_words);
}

static enum err confirmed_words(struct buf *out, struct bytes document) {
    (void)document;
    buf_put_text(out, "Its senders are told that the host is not this agency's. Take it out of the constituent's networks too.\n");
    return buf_result(out);
}

static enum err rejected_words(struct buf *out, struct bytes document) {
    (void)document;
    buf_put_text(out, "The constituent sees the host again. No sender was told.\n");
    return buf_result(out);
}

static enum outcome confirm(const struct invocation *invocation) { return named_ask(invocation, "confirm", confirmed_words); }
static enum outcome reject(const struct invocation *invocation) { return named_ask(invocation, "reject", rejected_words); }

static const struct command_form forms[] = {
    {"list", "[WORDS]", "", list},
    {"show", "NAME", "", show},
    {"load", "FILE", "[--dry-run] [--yes] [--join]", constituents_load},
    {"add", "NAME", "[--networks LIST] [--asns LIST] [--domains LIST] [--sector TEXT] [--contact LIST]", add},
    {"edit", "NAME", "[--networks LIST] [--asns LIST] [--domains LIST] [--sector TEXT] [--contact LIST]", edit},
    {"remove", "NAME", "", remove_one},
    {"link", "NAME", "", link_make},
    {"unlink", "NAME", "", links_end},
    {"serve", "", "", serve},
    {"disowned", "", "", disowned},
    {"confirm", "ANSWER", "", confirm},
    {"reject", "ANSWER", "", reject},
    {0},
};

static const struct command_option options[] = {
    {"dry-run", NULL, "show what was understood, and what would change", "load"},
    {"join", NULL, "take rows of one name for one constituent, although their contacts differ", "load"},
    {"yes", NULL, "do not ask, and also remove the constituents that the file lacks", "load"},
    {"column", "NAME=KIND", "read a column as " CONSTITUENT_FILE_WORDS, "load"},
    {"rows", "KEY", "the key under which JSON has its list, such as data.items", "load"},
    ENCODING_OPTION("load"),
    {"networks", "LIST", "its addresses, networks and ranges: 192.0.2.0/24,2001:db8::/48", "add, edit"},
    {"asns", "LIST", "its AS numbers: AS64496,AS64497", "add, edit"},
    {"domains", "LIST", "its domains, each with all names below it", "add, edit"},
    {"sector", "TEXT", "such as health or energy", "add, edit"},
    {"contact", "LIST", "the e-mail addresses that get its link", "add, edit"},
    {"language", "CODE", "of its mail: en or de; both by default", "add, edit"},
    {0},
};

static const struct example examples[] = {
    {"See what a spreadsheet would change in the table of constituents", "constituent load list.csv --dry-run"},
    {"Find the constituent that has an address", "constituent list 192.0.2.17"},
    {},
};

const struct command cmd_constituent = {
    .name = "constituent",
    .behind = "notify",
    .examples = examples,
    .forms = forms,
    .summary = "keep the table of the organisations that this agency warns",
    .details =
        "FILE is a spreadsheet with the columns name, networks, asns, domains, sector and contact. It replaces the whole table.\n"
        "A host belongs to the constituent with the narrowest claim; `list ADDRESS` shows which. `notify FILE --to self` and\n"
        "`token add --constituent` go by the table, and a partner's indicator on a constituent waits in the quarantine.\n"
        "With constituents.listen, constituents.url and a hook that mails, each gets a link to its hosts. `link` prints one,\n"
        "`unlink` ends all of them, and `serve` makes this node the one that mails. `disowned` lists the hosts that they call\n"
        "not theirs: `confirm` tells the senders, and `reject` shows the host to the constituent again.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
