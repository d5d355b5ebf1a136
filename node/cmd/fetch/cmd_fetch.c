/* comity fetch: lists that the node gets from a web server, and publishes as editions. */
#include "node/client/publish_send.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/textfile.h"
#include "node/cmd/fetch/wish_options.h"
#include "node/cmd/publish/edition.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define POLL_US 100000
#define DAY_S   86400

/* --- for people --- */

static void row_keep(void *out, struct bytes row) { *(struct bytes *)out = row; }

static struct bytes row_of(struct bytes document) {
    struct bytes row = {0};
    document_each(document, "lists", row_keep, &row);
    return row;
}

static bool is_report(struct bytes row) { return bytes_equal_text(document_string(row, "format"), "report"); }

static bool is_never_block(struct bytes row) { return bytes_equal_text(document_string(row, "format"), "never-block"); }

static void span_put(struct buf *out, struct bytes row, const char *key) {
    char span[HUMAN_BYTES];
    human_span(span, 1000 * document_number(row, key));
    buf_put_text(out, document_number(row, key) > 0 ? span : "0 s");
}

static void age_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    if (document_string(row, "checked").size > 0) span_put(out, row, "age_s");
}

static void every_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    span_put(out, row, "every_s");
}

static void state_cell(struct buf *out, struct bytes row, struct bytes document) {
    (void)document;
    buf_put(out, document_string(row, "state"));
    if (document_flag(row, "stale"))
        buf_put_format(out, ", but unchanged for %" PRIu64 " d", document_number(row, "unchanged_s") / DAY_S);
}

static enum err lists_words(struct buf *out, struct bytes document) {
    static const struct print_own own[] = {{"age", age_cell}, {"every", every_cell}, {"state", state_cell}, {0}};
    return print_list(out, document, "lists", "name, state, age, every, objects, to, label, from: url, error", own,
                      "This node fetches no list. `comity fetch add NAME URL` adds one.\n");
}

static void left_out_line(void *out, struct bytes row) {
    const struct bytes reason = document_string(row, "reason");
    print_line(out, "left out", "%" PRIu64 ": %.*s", document_number(row, "count"), (int)reason.size, (const char *)reason.data);
}

static void refusal_line(void *out, struct bytes row) { print_fact(out, "refused", row, "text"); }
static void note_line(void *out, struct bytes row) { print_fact(out, "note", row, "text"); }

static enum err list_words(struct buf *out, struct bytes document) {
    const struct bytes row = row_of(document);
    char every[HUMAN_BYTES], next[HUMAN_BYTES];
    human_span(every, 1000 * document_number(row, "every_s"));
    human_span(next, 1000 * document_number(row, "next_s"));
    print_facts(out, row, "name, from: url, redirects: redirect_to, format, to, label, state, checked, changed, error");
    if (document_flag(row, "stale"))
        print_line(out, "stale", "it has not changed for %" PRIu64 " days: is it still maintained?",
                   document_number(row, "unchanged_s") / DAY_S);
    if (is_report(row))
        print_line(out, "rows", "%" PRIu64 " are with their members, and %" PRIu64 " unreadable", document_number(row, "objects"),
                   document_number(row, "refused"));
    else if (is_never_block(row))
        print_line(out, "entries", "%" PRIu64 ", and %" PRIu64 " refused", document_number(row, "objects"),
                   document_number(row, "refused"));
    else
        print_line(out, "objects", "%" PRIu64 ", and %" PRIu64 " refused; %" PRIu64 " ended", document_number(row, "objects"),
                   document_number(row, "refused"), document_number(row, "ended"));
    if (document_each(row, "refusals", refusal_line, out) == 0) print_fact(out, "such as", row, "refusal");
    document_each(row, "left_out", left_out_line, out);
    document_each(row, "notes", note_line, out);
    print_line(out, "every", "%s; next in %s", every, next);
    return buf_result(out);
}

/* --- verbs --- */

/* Asks for a fetch, and prints the list when that has ended. A fetch that was under way already does not count. */
static enum outcome fetch_await(const struct invocation *invocation, const struct link_question *question) {
    const struct link_question show = {ASK(FETCH, ask_named, asked_text("show"), asked_text(invocation->arguments[1]))};
    const bool waits = !command_has(invocation, "no-wait");
    struct client client;
    SCOPED struct buf document = {0};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(&client, question, &document);
    struct bytes row = row_of(bytes_of_buf(&document));
    const uint64_t goal = document_number(row, "runs") + 1 + bytes_equal_text(document_string(row, "state"), "fetching");
    while (outcome == OUTCOME_SUCCESS && waits && document_number(row, "runs") < goal) {
        usleep(POLL_US);
        buf_clear(&document);
        outcome = client_document(&client, &show, &document);
        row = row_of(bytes_of_buf(&document));
    }
    client_close(&client);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), list_words);
    if (outcome == OUTCOME_SUCCESS && waits && document_number(row, "failures") > 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "the list was not fetched; the node tries again, until `comity fetch remove %s`",
                               invocation->arguments[1]);
    return outcome;
}

static enum outcome add(const struct invocation *invocation) {
    const char *to = command_has(invocation, "to") ? command_value(invocation, "to") : LIST_SELF;
    struct ask_fetch_add ask = {asked_text(invocation->arguments[1]), asked_text(to),
                                .replace = command_has(invocation, "replace")};
    struct wish_texts texts = {0};
    enum outcome outcome = wish_options(invocation, to, &ask.wish, &texts);
    if (outcome == OUTCOME_SUCCESS) outcome = fetch_await(invocation, QUESTION_OF(FETCH, ask_fetch_add, &ask));
    wish_texts_free(&texts);
    return outcome;
}

static enum outcome now(const struct invocation *invocation) {
    return fetch_await(invocation, QUESTION(FETCH, ask_fetch_now, asked_text(invocation->arguments[1]),
                                            command_has(invocation, "recall-missing")));
}

static enum outcome allow(const struct invocation *invocation) {
    return fetch_await(invocation, QUESTION(FETCH, ask_noted, asked_text("allow"), asked_text(invocation->arguments[1]),
                                            asked_text(invocation->arguments[2])));
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(FETCH, ask_verb, asked_text("list")), lists_words);
}

static enum outcome show(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(FETCH, ask_named, asked_text("show"), asked_text(invocation->arguments[1])),
                        list_words);
}

/* Publishes an empty edition. It sends no object, and its ends reach whoever has the values. So it names none of the list's
   recipients, which may be suspended or a closed group by now. */
static enum outcome values_end(struct client *client, struct bytes row) {
    const struct bytes name = document_string(row, "name");
    const bool kept = bytes_equal_text(document_string(row, "to"), LIST_SELF);
    struct audience_request request = {.to = kept ? LIST_SELF : "all", .kept = kept, .edition = true};
    struct edition_run run = {.found.certain = true};
    struct publish_send *send = calloc(1, sizeof *send);
    if (!send) return command_fail(client->invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    snprintf(request.list, sizeof request.list, "%.*s", (int)name.size, (const char *)name.data);
    enum outcome outcome = audience_begin(client, &request, send);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(client, QUESTION_OF(EDITION, ask_edition, &run.found), NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS && !publish_send_end(send))
        outcome = client_ended(client, send->batches.lost, &send->batches.end);
    if (outcome == OUTCOME_SUCCESS) outcome = edition_end(&run, client);
    publish_send_free(send);
    free(send);
    if (outcome != OUTCOME_SUCCESS)
        return command_fail(
            client->invocation, outcome,
            "the list is no longer fetched, but its values stay: end them with `comity publish /dev/null --edition %s "
            "--to %s --recall-missing`",
            request.list, request.to);
    return client->invocation->json ? outcome
                                    : command_fail(client->invocation, outcome, "%" PRIu64 " objects have ended", run.left);
}

static enum err removed_words(struct buf *out, struct bytes document) {
    print_fact(out, "removed", row_of(document), "name");
    return buf_result(out);
}

static enum outcome list_remove(const struct invocation *invocation) {
    struct client client;
    SCOPED struct buf document = {0};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION(FETCH, ask_named, asked_text("remove"), asked_text(invocation->arguments[1])),
                                  &document);
    const struct bytes row = row_of(bytes_of_buf(&document));
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "keep") && !is_report(row) && !is_never_block(row))
        outcome = values_end(&client, row);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), removed_words);
    client_close(&client);
    return outcome;
}

static const struct command_form forms[] = {
    {"add", "NAME URL", "[--every SPAN] [--to RECIPIENTS] [--tlp LABEL]", add},
    {"list", "", "", list},
    {"show", "NAME", "", show},
    {"now", "NAME", "", now},
    {"allow", "NAME HOST", "", allow},
    {"remove", "NAME", "[--keep]", list_remove},
    {0},
};

static const struct command_option options[] = {
    {"every", "SPAN", "how often, such as 30m or 1d; 1h by default", "add"},
    {"to", "RECIPIENTS", "self (the default), NAME,NAME of trusted agencies, or group:NAME", "add"},
    {"tlp", "LABEL", "the TLP label; a stricter one inside the data applies. TLP:GREEN for a public list that goes to self", "add"},
    {"format", "FORMAT",
     "a format of `comity publish`, misp-feed, misp-server, csaf-folder or taxii; by default address and content decide", "add"},
    {"column", "NAME=KIND", "how to read a column of a table, as for `comity publish`; may be repeated", "add"},
    {"layout", "NAME", "read a table by this layout of DIR/layouts; by default by the one that fits its header", "add"},
    {"dates", "ORDER", "day-first or month-first, for a table", "add"},
    {"rows", "KEY", "the key under which JSON has its list", "add"},
    ENCODING_OPTION("add"),
    {"member", "PATTERN", "the files to take out of a tar or ZIP archive, such as '*.csv'", "add"},
    {"max-age", "SPAN", "only the events, objects or rows of this time, such as 30d", "add"},
    {"tag", "TAG", "only a MISP server's events with this tag, or with !TAG those without it; may be repeated", "add"},
    {"org", "NAME", "only a MISP server's events that this organisation has created; may be repeated", "add"},
    {"valid-for", "SPAN", "indicators without an end get one, which each fetch renews", "add"},
    {"marking", "NAME=MEANING", "the meaning of an unknown marking, as for `comity publish`; may be repeated", "add"},
    {"made-by", "NAME", "the creator of objects that name none, for the answers in DIR/markings.yaml", "add"},
    {"pap", "LABEL", "which actions are permitted", "add"},
    {"grading", "SCHEME:CODE", "the grade of source and information", "add"},
    {"purpose", "NAMES", "purposes, comma-separated", "add"},
    {"legal-basis", "TEXT", "the legal basis", "add"},
    {"retain-until", "TIME", "no agency keeps the data after this time", "add"},
    {"personal", NULL, "the list has personal data; purpose, legal basis and retention are required", "add"},
    {"strict", NULL, "refuse STIX objects that violate the standard", "add"},
    {"never-block", NULL, "it lists what must not be blocked, as lines of text or as a MISP warninglist", "add"},
    {"notify", NULL, "it is a report about affected hosts: give each member or constituent its rows, and block nothing", "add"},
    {"type", "TYPE", "with --notify: what is wrong, for rows that do not say it", "add"},
    {"zone", "ZONE", "with --notify: the zone of times that name none", "add"},
    {"text", "TEXT", "with --notify: your words to all recipients", "add"},
    {"credentials", "FILE", "a file with one line: USER:PASSWORD, a header such as \"Auth-Key: KEY\", or a MISP's API key", "add"},
    {"certificate", "FILE", "a client certificate in PEM, with its key unless --key names that", "add"},
    {"key", "FILE", "the client certificate's private key in PEM, without a passphrase", "add"},
    {"redirect-to", "HOST", "follow a redirect to this host, without the credentials; may be repeated", "add"},
    {"authorities", "FILE", "trust the certificates in this PEM file instead of the system's", "add"},
    {"proxy", "URL", "http://HOST:PORT, socks5://HOST:PORT or socks5h://HOST:PORT", "add"},
    {"max-size", "SIZE", "the most that one fetch may download, or unpack to; 256M by default", "add"},
    {"max-objects", "N", "the most objects that an edition may have; 5000000 by default, or 1000000 rules", "add"},
    {"max-work", "SPAN", "the processor time for reading an edition; 10m by default, less for rules", "add"},
    {"timeout", "SPAN", "the longest that a download may take; 10m by default", "add"},
    {"replace", NULL, "a list of this name was added before, and gets these settings instead", "add"},
    {"no-wait", NULL, "return before the list has been fetched", "add, now, allow"},
    {"recall-missing", NULL, "accept the next edition even if little is left in it, or it lifts many blocks", "now"},
    {"keep", NULL, "leave the values of the last edition in force", "remove"},
    {0},
};

static const struct example examples[] = {
    {"Keep a public list current for this agency", "fetch add drop https://lists.example/drop.txt --no-wait"},
    {"Show each list's age and last error", "fetch list"},
    {},
};

const struct command cmd_fetch = {
    .name = "fetch",
    .examples = examples,
    .forms = forms,
    .summary = "have the node get a list from a web server, and keep it current",
    .details =
        "URL is a file that `comity publish` reads, a MISP feed's manifest.json, the changes.csv of CSAF advisories (of the last\n"
        "year, or of --max-age), a TAXII 2.1 collection or, with --tag, --org\n"
        "or --format misp-server, a MISP server. The node publishes each change as the next edition of the list NAME, so values\n"
        "that leave the list end. If a fetch fails, or brings an edition that is empty, broken or far smaller, the values stay\n"
        "as they are. `show` tells what the last edition took, ended and left out. A redirect to another host is followed once\n"
        "`allow` has named it. `add`, `now` and `allow` wait for the fetch, and exit 3 if it failed. `remove` ends the values.\n"
        "With --notify, the file goes to `comity notify` instead, for a group or for self. The rows of one day are one "
        "notification.\n"
        "With --never-block, the file's names and addresses join the never-block list of this node.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
