/* comity subscription: named, durable consumers of what arrives, each with a filter and a place of its own. */
#include "node/control/requests_objects.h"
#include "gossip/policy/policy_facts.h"
#include "node/cmd/cli/client_objects.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/query/cmd_feed.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/print.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/control/answer.h"
#include "node/engine/serving/query/subscriptions.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEST_LIMIT     20
#define TEST_LIMIT_MAX 10000

/* --- for people --- */

static enum err list_words(struct buf *out, struct bytes document) {
    return print_list(out, document, "subscriptions",
                      "name, behind, delivered, last asked (UTC): taken 16, exit, labels up to: tlp_max, filter", NULL,
                      "There is no subscription. `comity subscription add NAME --filter TEXT` creates one.\n");
}

static enum err subscription_words(struct buf *out, struct bytes document) {
    print_fact(out, "name", document, "name");
    print_fact(out, "filter", document, "filter");
    print_fact(out, "exit", document, "exit");
    print_fact(out, "labels", document, "tlp_max");
    print_fact(out, "made", document, "created");
    print_fact(out, "last asked", document, "taken");
    print_line(out, "behind", "%" PRIu64 " objects are newer than its position, cursor %" PRIu64,
               document_number(document, "behind"), document_number(document, "cursor"));
    print_line(out, "so far",
               "scanned %" PRIu64 ", matched %" PRIu64 ", withheld by policy or label %" PRIu64 ", delivered %" PRIu64,
               document_number(document, "looked"), document_number(document, "matched"), document_number(document, "refused"),
               document_number(document, "delivered"));
    return buf_result(out);
}

/* --- add --- */

static enum outcome exit_read(const struct invocation *invocation, enum policy_exit *out) {
    const char *name = command_value(invocation, "exit");
    *out = POLICY_LOCAL;
    if (!name || (policy_exit_parse(out, bytes_of_text(name)) && *out >= POLICY_LOCAL && *out <= POLICY_CONSOLE))
        return OUTCOME_SUCCESS;
    struct buf known = {0};
    for (int exit = POLICY_LOCAL; exit <= POLICY_CONSOLE; exit++)
        buf_put_format(&known, "%s%s", exit > POLICY_LOCAL ? ", " : "", policy_exit_name((enum policy_exit)exit));
    buf_put_u8(&known, 0);
    enum outcome outcome = command_usage(invocation, "--exit %s: unknown; it is one of %s", name,
                                         known.failed ? "those of the policy file" : (const char *)known.data);
    buf_free(&known);
    return outcome;
}

static enum outcome add(const struct invocation *invocation) {
    const char *filter = command_value(invocation, "filter");
    const char *from = command_value(invocation, "from");
    enum tlp tlp = TLP_NONE;
    enum policy_exit exit;
    if (!fields_name_valid(bytes_of_text(invocation->arguments[1])))
        return command_usage(invocation, "%s: invalid subscription name: letters, digits, '.', '-' and '_', at most %d of them",
                             invocation->arguments[1], SUBSCRIPTION_NAME_BYTES_MAX);
    if (!filter) return command_usage(invocation, "give --filter TEXT, or --filter '' for all that it may see");
    enum outcome outcome = feed_filter(invocation, filter);
    if (outcome == OUTCOME_SUCCESS) outcome = exit_read(invocation, &exit);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp-max", &tlp);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (from && strcmp(from, "start") != 0 && strcmp(from, "now") != 0)
        return command_usage(invocation, "--from %s: give start or now", from);
    const struct ask_subscription_add ask = {.name = bytes_of_text(invocation->arguments[1]),
                                             .filter = bytes_of_text(filter),
                                             .tlp_max = tlp,
                                             .exit = exit,
                                             .from_start = from && strcmp(from, "start") == 0};
    return client_print(invocation, QUESTION_OF(SUBSCRIPTION, ask_subscription_add, &ask), subscription_words);
}

/* --- list: asked in parts, printed as one --- */

struct listing {
    struct document_rows rows; /* as they came */
    const uint8_t *first;      /* of a part */
    char last[SUBSCRIPTION_NAME_BYTES_MAX + 1];
    bool more;
};

/* The next part begins behind the last name. */
static void row_note(void *context, struct bytes row) {
    struct listing *listing = context;
    struct bytes name = document_string(row, "name");
    if (!listing->first) listing->first = row.data;
    snprintf(listing->last, sizeof listing->last, "%.*s", (int)name.size, (const char *)name.data);
}

/* The rows stand at its end. */
static bool part_read(struct listing *listing, struct bytes document) {
    listing->first = NULL;
    size_t count = document_each(document, "subscriptions", row_note, listing);
    listing->more = document_flag(document, "more");
    if (count > 0) buf_put_raw(&listing->rows.values, listing->first, (size_t)(document.data + document.size - listing->first));
    listing->rows.count += (uint32_t)count;
    return count > 0 || !listing->more;
}

static enum outcome part_ask(struct client *client, struct listing *listing) {
    struct buf document = {0};
    const struct bytes after = listing->last[0] ? bytes_of_text(listing->last) : bytes_of(NULL, 0);
    enum outcome outcome = client_document(client, QUESTION(SUBSCRIPTION, ask_subscription_list, after), &document);
    if (outcome == OUTCOME_SUCCESS && !part_read(listing, bytes_of_buf(&document))) outcome = client_lost(client, ERR_FORMAT);
    buf_free(&document);
    return outcome;
}

static enum outcome list(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct listing listing = {0};
    enum outcome outcome = client_open(&client, invocation);
    do {
        if (outcome == OUTCOME_SUCCESS) outcome = part_ask(&client, &listing);
    } while (outcome == OUTCOME_SUCCESS && listing.more);
    client_close(&client);
    return client_rows_print(invocation, outcome, "subscriptions", &listing.rows, list_words);
}

/* --- test --- */

/* On standard error, because standard output has the objects; with --json as the last line. `figures`: shown, looked at, matched, kept back, cursor behind
   which it looked. */
static void metrics_tell(const struct invocation *invocation, const uint64_t figures[static 5]) {
    struct buf out = {0};
    struct json_out json = json_out_of(&out);
    if (!invocation->json) {
        command_fail(invocation, OUTCOME_SUCCESS,
                     "of the %" PRIu64 " newest objects %" PRIu64 " match, and %" PRIu64
                     " of those are withheld by policy or label; %" PRIu64 " are shown",
                     figures[1], figures[2], figures[3], figures[0]);
        return;
    }
    json_out_map(&json, KEY("shown", figures[0]), KEY("looked", figures[1]), KEY("matched", figures[2]), KEY("refused", figures[3]),
                 KEY("behind", figures[4]));
    json_out_line(&json);
    command_print_buf(&out);
    buf_free(&out);
}

static enum outcome test(const struct invocation *invocation) {
    const char *filter = command_value(invocation, "filter"), *limit_text = command_value(invocation, "limit");
    uint64_t limit = TEST_LIMIT, figures[5];
    if ((filter != NULL) == (invocation->argument_count == 2))
        return command_usage(invocation, "usage: comity subscription test NAME, or test --filter TEXT");
    if (limit_text && (!feed_number(limit_text, &limit) || limit > TEST_LIMIT_MAX))
        return command_usage(invocation, "--limit %s: give a number up to %d", limit_text, TEST_LIMIT_MAX);
    enum outcome outcome = feed_filter(invocation, filter);
    const struct ask_subscription_test ask = {asked_text(filter ? "" : invocation->arguments[1]), asked_text(filter), limit};
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_objects(invocation, QUESTION_OF(SUBSCRIPTION, ask_subscription_test, &ask), answer_line, figures, 5);
    if (outcome == OUTCOME_SUCCESS) metrics_tell(invocation, figures);
    return outcome;
}

/* --- show, remove, rewind --- */

static enum outcome named(const struct invocation *invocation) {
    const char *verb = invocation->arguments[0], *to = command_value(invocation, "to");
    bool back = strcmp(verb, "rewind") == 0;
    uint64_t cursor = 0;
    if (back && !to) return command_usage(invocation, "give --to start, or --to CURSOR");
    if (back && strcmp(to, "start") != 0 && !feed_number(to, &cursor))
        return command_usage(invocation, "--to %s: give start or a cursor", to);
    const struct bytes name = asked_text(invocation->arguments[1]);
    if (back) return client_print(invocation, QUESTION(SUBSCRIPTION, ask_subscription_rewind, name, cursor), subscription_words);
    return client_print(invocation, QUESTION(SUBSCRIPTION, ask_named, asked_text(verb), name), subscription_words);
}

static const struct command_form forms[] = {
    {"add", "NAME", "--filter TEXT [--tlp-max LABEL] [--exit EXIT] [--from start|now]", add},
    {"list", "", "", list},
    {"show", "NAME", "", named},
    {"test", "NAME", "", test, .marks = FORM_LOOKS},
    {"test", "", "--filter TEXT [--limit N]", test, .marks = FORM_LOOKS},
    {"rewind", "NAME", "--to start|CURSOR", named},
    {"remove", "NAME", "", named},
    {0},
};

static const struct command_option options[] = {
    {"filter", "TEXT", "the filter, such as 'kind = domain and confidence >= 70 and not label = benign'; '' for all", "add, test"},
    {"tlp-max", "LABEL", "no object above this TLP label", "add"},
    {"exit", "EXIT", "the exit whose limits in the policy file apply: live, hook, taxii ...; local by default", "add"},
    {"from", "start|now", "start with the stored objects, or only with new ones; now by default", "add"},
    {"limit", "N", "print at most N objects", "test"},
    {"to", "start|CURSOR", "resume after this cursor", "rewind"},
    {"reason", "TEXT", "the reason, which the ledger records", "test"},
    {0},
};

static const struct example examples[] = {
    {"Name a selection that tools can follow", "subscription add domains --filter 'kind = domain' --from start"},
    {"Show what it would deliver", "subscription test domains"},
    {},
};

const struct command cmd_subscription = {
    .name = "subscription",
    .examples = examples,
    .forms = forms,
    .summary = "manage durable consumers of incoming objects, each with its own filter and position",
    .details =
        "A subscription stores its consumer's position: `comity feed --subscription NAME` prints the new objects and the\n"
        "withdrawals since the last call. `show` prints the position: how far the subscription is behind, and how many objects\n"
        "were examined, matched the filter, were withheld by policy or label, and were delivered. `test` counts how many of the\n"
        "newest 200,000 objects the subscription would receive and prints the first of them, without moving the position.\n"
        "An unused subscription costs nothing.\n"
        "\n"
        "A filter (comity-filter(7)) consists of tests, combined with and, or, not and parentheses; a space means and:\n"
        "  kind = domain, url          ipv4 ipv6 domain url email md5 sha1 sha256 sha512 text, ip, hash\n"
        "  value = *.example.com       a value, all below a name, a network; value ~ \"*login*\" a pattern\n"
        "  type = indicator            also id, author, group, label (or tag), name; each with = != ~ !~\n"
        "  tlp <= green                also pap; with = != < <= > >=\n"
        "  confidence >= 70            0 to 100\n"
        "  grading >= B2               at least as good; europol-4x4:A1, uk-3x5x2:1A\n"
        "  age < 30d                   45s 30m 8h 3d 2w\n"
        "  modified > 2026-05-12T08:17:27Z     also arrived; after= and before= for modified\n"
        "  revoked = no",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
