/* comity fetch: lists that the node gets from a web server, and publishes as editions. */
#include "node/base/fields.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/publish/budget_options.h"
#include "node/cmd/publish/edition.h"
#include "node/cmd/publish/table_options.h"
#include "node/fetcher/download.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/text/when.h"

#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define EVERY_MS_DEFAULT   3600000
#define TIMEOUT_MS_DEFAULT 600000
#define SIZE_DEFAULT       (UINT64_C(256) << 20)
#define POLL_US            100000

/* --- for people --- */

static void row_keep(void *out, struct bytes row) { *(struct bytes *)out = row; }

static struct bytes row_of(struct bytes document) {
    struct bytes row = {0};
    document_each(document, "lists", row_keep, &row);
    return row;
}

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

static enum err lists_words(struct buf *out, struct bytes document) {
    static const struct print_own own[] = {{"age", age_cell}, {"every", every_cell}, {0}};
    return print_list(out, document, "lists", "name, state, age, every, objects, to, label, from: url, error", own,
                      "This node fetches no list. `comity fetch add NAME URL` adds one.\n");
}

static enum err list_words(struct buf *out, struct bytes document) {
    const struct bytes row = row_of(document);
    char every[HUMAN_BYTES], next[HUMAN_BYTES];
    human_span(every, 1000 * document_number(row, "every_s"));
    human_span(next, 1000 * document_number(row, "next_s"));
    print_facts(out, row, "name, from: url, format, to, label, state, checked, changed, error");
    print_line(out, "objects", "%" PRIu64 ", and %" PRIu64 " refused", document_number(row, "objects"),
               document_number(row, "refused"));
    print_fact(out, "such as", row, "refusal");
    print_line(out, "every", "%s; next in %s", every, next);
    return buf_result(out);
}

/* --- options --- */

static enum outcome span_read(const struct invocation *invocation, const char *option, uint64_t most_ms, uint64_t *out_ms) {
    const char *text = command_value(invocation, option);
    if (!text || (when_parse(out_ms, bytes_of_text(text), 0) && *out_ms >= 1000 && *out_ms <= most_ms)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s %s: write a time such as 90s, 30m or 4h, up to %" PRIu64 "h", option, text,
                         most_ms / 3600000);
}

static enum outcome size_read(const struct invocation *invocation, uint64_t *out) {
    static const char units[] = "KMG";
    const char *text = command_value(invocation, "max-size");
    if (!text) return OUTCOME_SUCCESS;
    const size_t digits = strspn(text, "0123456789");
    const char *unit = text[digits] && !text[digits + 1] ? strchr(units, text[digits]) : NULL;
    const unsigned shift = unit ? 10 * (unsigned)(unit - units + 1) : 0;
    if ((unit || !text[digits]) && fields_number(out, bytes_of(text, digits), FETCHER_SIZE_MAX >> shift) && *out > 0) {
        *out <<= shift;
        return OUTCOME_SUCCESS;
    }
    return command_usage(invocation, "--max-size %s: write a size such as 500K or 20M, up to 2G", text);
}

/* The node reads the file at each fetch, from another working directory. A link stays one, so that its target can change. */
static enum outcome path_read(const struct invocation *invocation, const char *option, char out[static FETCHER_PATH_BYTES]) {
    const char *path = command_value(invocation, option);
    char here[FETCHER_PATH_BYTES] = "";
    if (!path) return OUTCOME_SUCCESS;
    if (access(path, R_OK) != 0 || (*path != '/' && !getcwd(here, sizeof here)))
        return command_usage(invocation, "--%s %s: %s", option, path, strerror(errno));
    if (snprintf(out, FETCHER_PATH_BYTES, "%s%s%s", here, here[0] ? "/" : "", path) < FETCHER_PATH_BYTES) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--%s: the path is too long", option);
}

static enum outcome files_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    char line[DOWNLOAD_CREDENTIALS_BYTES], why[FETCHER_ERROR_BYTES];
    enum outcome outcome = path_read(invocation, "credentials", wish->credentials);
    if (outcome == OUTCOME_SUCCESS && wish->credentials[0] && !download_credentials(line, wish->credentials, why))
        outcome = command_usage(invocation, "%s", why);
    sodium_memzero(line, sizeof line);
    return outcome == OUTCOME_SUCCESS ? path_read(invocation, "authorities", wish->authorities) : outcome;
}

static enum outcome proxy_read(const struct invocation *invocation, struct fetcher_wish *wish) {
    static const char *const schemes[] = {"http://", "socks5://", "socks5h://"};
    const char *text = command_value(invocation, "proxy");
    for (size_t i = 0; text && i < sizeof schemes / sizeof *schemes; i++)
        if (strncmp(text, schemes[i], strlen(schemes[i])) == 0 && strlen(text) < sizeof wish->proxy)
            snprintf(wish->proxy, sizeof wish->proxy, "%s", text);
    if (!text || wish->proxy[0]) return OUTCOME_SUCCESS;
    return command_usage(invocation, "--proxy: write http://HOST:PORT, socks5://HOST:PORT or socks5h://HOST:PORT");
}

static void word_add(struct fetcher_wish *wish, struct buf *words, const char *option, const char *value) {
    char word[FETCHER_PATH_BYTES];
    words->failed |= snprintf(word, sizeof word, "--%s%s%s", option, *value ? "=" : "", value) >= (int)sizeof word;
    pack_write_str(words, bytes_of_text(word));
    wish->words = (struct schema_list){wish->words.count + 1, bytes_of_buf(words)};
}

/* Without --format, the address tells a MISP feed and a TAXII collection from a file. */
static const char *format_of(const char *url, const struct origin_url *address) {
    static const char manifest[] = "/manifest.json", collections[] = "/collections/";
    const size_t end = address->query_at;
    const char *collection = strstr(url + address->path_at, collections);
    if (end >= strlen(manifest) && strncmp(url + end - strlen(manifest), manifest, strlen(manifest)) == 0) return "misp-feed";
    if (!collection || collection >= url + end) return "auto";
    const char *id = collection + strlen(collections), *rest = id + strcspn(id, "/?");
    const size_t left = (size_t)(url + end - rest);
    const bool file = memchr(id, '.', (size_t)(rest - id)) && strncmp(id, "group", 5) != 0;
    return !file && (left <= 1 || (left >= 8 && left <= 9 && strncmp(rest, "/objects/", left) == 0)) ? "taxii" : "auto";
}

/* What `comity publish` is to be told. */
static enum outcome reading_read(const struct invocation *invocation, const struct origin_url *address, struct fetcher_wish *wish,
                                 struct buf *words) {
    static const char *const passed[] = {"column", "dates", "strict", "max-objects", "max-work"};
    const char *format = command_has(invocation, "format") ? command_value(invocation, "format") : format_of(wish->url, address),
               *value;
    struct column_choices columns;
    struct budget budget;
    wish->kind = strcmp(format, "misp-feed") == 0 ? FETCHER_MISP_FEED : strcmp(format, "taxii") == 0 ? FETCHER_TAXII : FETCHER_FILE;
    if (wish->kind != FETCHER_FILE) format = wish->kind == FETCHER_TAXII ? "stix" : "misp";
    for (int known = INTAKE_AUTO; known <= INTAKE_FORMAT_LAST; known++)
        if (strcmp(format, known == INTAKE_AUTO ? "auto" : intake_format_name((enum intake_format)known)) == 0)
            word_add(wish, words, "format", format);
    if (wish->words.count == 0)
        return command_usage(invocation, "--format %s: unknown; valid values: those of `comity publish`, misp-feed and taxii",
                             format);
    for (size_t i = 0; i < sizeof passed / sizeof *passed; i++)
        for (size_t at = 0; (value = command_value_at(invocation, passed[i], at)) != NULL; at++)
            word_add(wish, words, passed[i], value);
    if (words->failed) return command_usage(invocation, "an option is too long");
    const enum outcome outcome = budget_options(invocation, &budget);
    return outcome == OUTCOME_SUCCESS ? table_options(invocation, &columns) : outcome;
}

static enum outcome wish_read(const struct invocation *invocation, const char *to, struct fetcher_wish *wish, struct buf *words) {
    const char *url = invocation->arguments[2];
    struct origin_url address;
    const char *problem = strlen(url) < sizeof wish->url ? origin_url_read(&address, url) : "it is too long";
    if (problem) return command_usage(invocation, "the address: %s", problem);
    *wish = (struct fetcher_wish){
        .tlp = TLP_GREEN, .every_ms = EVERY_MS_DEFAULT, .timeout_ms = TIMEOUT_MS_DEFAULT, .bytes_max = SIZE_DEFAULT};
    snprintf(wish->url, sizeof wish->url, "%s", url);
    if (!command_has(invocation, "tlp") && (strcmp(to, LIST_SELF) != 0 || command_has(invocation, "credentials")))
        return command_usage(invocation, "give --tlp for a list that needs credentials or goes to partners");
    enum outcome outcome = dealing_label(invocation, "tlp", &wish->tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = span_read(invocation, "every", FETCHER_EVERY_MS_MAX, &wish->every_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = span_read(invocation, "timeout", FETCHER_TIMEOUT_MS_MAX, &wish->timeout_ms);
    if (outcome == OUTCOME_SUCCESS) outcome = size_read(invocation, &wish->bytes_max);
    if (outcome == OUTCOME_SUCCESS) outcome = files_read(invocation, wish);
    if (outcome == OUTCOME_SUCCESS) outcome = proxy_read(invocation, wish);
    return outcome == OUTCOME_SUCCESS ? reading_read(invocation, &address, wish, words) : outcome;
}

/* --- verbs --- */

/* Asks for a fetch, and prints the list when that has ended. A fetch that was under way already does not count. */
static enum outcome fetch_await(const struct invocation *invocation, const struct link_question *question) {
    const struct link_question show = {ASK(FETCH, ask_named, asked_text("show"), asked_text(invocation->arguments[1]))};
    const bool waits = !command_has(invocation, "no-wait");
    struct client client;
    struct buf document = {0};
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
    buf_free(&document);
    return outcome;
}

static enum outcome add(const struct invocation *invocation) {
    const char *to = command_has(invocation, "to") ? command_value(invocation, "to") : LIST_SELF;
    struct ask_fetch_add ask = {asked_text(invocation->arguments[1]), asked_text(to),
                                .replace = command_has(invocation, "replace")};
    struct buf words = {0};
    enum outcome outcome = wish_read(invocation, to, &ask.wish, &words);
    if (outcome == OUTCOME_SUCCESS) outcome = fetch_await(invocation, QUESTION_OF(FETCH, ask_fetch_add, &ask));
    buf_free(&words);
    return outcome;
}

static enum outcome now(const struct invocation *invocation) {
    return fetch_await(invocation, QUESTION(FETCH, ask_fetch_now, asked_text(invocation->arguments[1]),
                                            command_has(invocation, "recall-missing")));
}

static enum outcome list(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(FETCH, ask_verb, asked_text("list")), lists_words);
}

static enum outcome show(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(FETCH, ask_named, asked_text("show"), asked_text(invocation->arguments[1])),
                        list_words);
}

/* Publishes an empty edition. */
static enum outcome values_end(struct client *client, struct bytes row) {
    const struct bytes name = document_string(row, "name"), names = document_string(row, "to");
    char to[FETCHER_TEXT_BYTES];
    struct audience_request request = {.to = to, .kept = bytes_equal_text(names, LIST_SELF), .edition = true};
    struct edition_run run = {.found.certain = true};
    struct buf audience = {0};
    snprintf(to, sizeof to, "%.*s", (int)names.size, (const char *)names.data);
    snprintf(request.list, sizeof request.list, "%.*s", (int)name.size, (const char *)name.data);
    enum outcome outcome = audience_open(client, &request, &audience);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(client, QUESTION_OF(EDITION, ask_edition, &run.found), NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = client_exchange(client, QUESTION(COMMIT, ask_nothing), NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = edition_end(&run, client);
    buf_free(&audience);
    if (outcome != OUTCOME_SUCCESS)
        return command_fail(
            client->invocation, outcome,
            "the list is no longer fetched, but its values stay: end them with `comity publish /dev/null --edition %s "
            "--to RECIPIENTS --recall-missing`",
            request.list);
    return client->invocation->json ? outcome
                                    : command_fail(client->invocation, outcome, "%" PRIu64 " objects have ended", run.left);
}

static enum err removed_words(struct buf *out, struct bytes document) {
    print_fact(out, "removed", row_of(document), "name");
    return buf_result(out);
}

static enum outcome list_remove(const struct invocation *invocation) {
    struct client client;
    struct buf document = {0};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_document(&client, QUESTION(FETCH, ask_named, asked_text("remove"), asked_text(invocation->arguments[1])),
                                  &document);
    if (outcome == OUTCOME_SUCCESS && !command_has(invocation, "keep"))
        outcome = values_end(&client, row_of(bytes_of_buf(&document)));
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), removed_words);
    client_close(&client);
    buf_free(&document);
    return outcome;
}

static const struct command_verb verbs[] = {{"list", "", list},   {"add", "NAME URL", add},        {"show", "NAME", show},
                                            {"now", "NAME", now}, {"remove", "NAME", list_remove}, {0}};

static const struct command_option options[] = {
    {"every", "TIME", "add: how often, such as 30m or 1d; 1h by default"},
    {"to", "RECIPIENTS", "add: self (the default), NAME,NAME of pinned agencies, or group:NAME"},
    {"tlp", "LABEL", "add: the label; a stricter one inside the data applies. TLP:GREEN for a public list that goes to self"},
    {"format", "FORMAT", "add: a format of `comity publish`, misp-feed or taxii; by default the address and the content decide"},
    {"column", "NAME=KIND", "add: how to read a column of a table, as for `comity publish`; may be repeated"},
    {"dates", "ORDER", "add: day-first or month-first, for a table"},
    {"strict", NULL, "add: refuse STIX objects that violate the standard"},
    {"credentials", "FILE", "add: a file with one line, USER:PASSWORD or a header such as \"Authorization: Bearer TOKEN\""},
    {"authorities", "FILE", "add: trust the certificates in this PEM file instead of the system's"},
    {"proxy", "URL", "add: http://HOST:PORT, socks5://HOST:PORT or socks5h://HOST:PORT"},
    {"max-size", "SIZE", "add: the most that one fetch may download; 256M by default"},
    {"max-objects", "N", "add: the most objects that an edition may have; 5000000 by default, or 1000000 rules"},
    {"max-work", "TIME", "add: the processor time for reading an edition; 10m by default, less for rules"},
    {"timeout", "TIME", "add: the longest that a download may take; 10m by default"},
    {"replace", NULL, "add: the list is fetched already, and gets these settings instead"},
    {"no-wait", NULL, "add, now: return before the list has been fetched"},
    {"recall-missing", NULL, "now: accept the next edition even if little or nothing is left in it"},
    {"keep", NULL, "remove: leave the values of the last edition in force"},
    {0},
};

const struct command cmd_fetch = {
    .name = "fetch",
    .synopsis = "add NAME URL [--every TIME] [--to RECIPIENTS] [--tlp LABEL] | list | show NAME | now NAME | remove NAME [--keep]",
    .summary = "have the node get a list from a web server, and keep it current",
    .details =
        "URL is a file that `comity publish` reads, a MISP feed's manifest.json, or a TAXII 2.1 collection. The node publishes\n"
        "each change as the next edition of the list NAME, so values that leave the list end. If a fetch fails, or brings\n"
        "an edition that is empty, broken or far smaller, the values stay as they are. Redirects are followed only on the\n"
        "same scheme, host and port. `add` and `now` wait for the fetch, and exit 3 if it failed. `remove` ends the values.",
    .prints_json = true,
    .options = options,
    .verbs = verbs,
    .verb_optional = true,
    .options_of_verbs = true,
};
