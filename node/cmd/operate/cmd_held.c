/* comity held: lists the quarantined objects that need a decision before they may block, and records decisions. */
#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/control/requests_node.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/human.h"
#include "node/formats/json/document.h"
#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/base/log.h"
#include "node/cmd/cli/terminal.h"

#include <stdlib.h>
#include <string.h>

#define EXAMPLE_COLUMNS 60
#define WHY_COLUMNS     100

/* --- the list --- */

struct listing {
    struct client client;
    struct document_rows rows;
    struct told_quarantine end; /* the reply that ended the last batch of quarantine entries; it says where the next batch begins */
};

static enum err entry_take(void *context, const struct frame *frame) {
    struct listing *listing = context;
    listing->rows.count++;
    return link_document(&listing->rows.values, frame);
}

/* Fetches the next batch of quarantine entries from the node. */
static enum outcome part_take(struct listing *listing) {
    const struct ask_verb_number ask = {asked_text("list"), listing->end.number};
    const struct link_question *question = QUESTION_OF(QUARANTINE, ask_verb_number, &ask, TOLD(told_quarantine, &listing->end));
    return client_exchange(&listing->client, question, entry_take, listing, NULL);
}

/* --- text output --- */

struct words {
    struct buf *out;
    size_t examples;
    bool piped;
};

static void moment_put(struct buf *out, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    moment_text(text, ms);
    buf_put_format(out, "%.10s %.5s", text, text + 11); /* print the date and the time without seconds */
}

/* Appends untrusted text, truncated and escaped for a terminal. */
static void foreign_put(struct buf *out, struct bytes text, size_t most) {
    char safe[1024], copy[1024];
    size_t size = text.size < sizeof copy - 1 ? text.size : sizeof copy - 1;
    if (size > 0) memcpy(copy, text.data, size);
    copy[size] = 0;
    log_escape(safe, sizeof safe, bytes_of(copy, size));
    size_t length = strlen(safe);
    while (length > most && most > 3 && (safe[most - 3] & 0xc0) == 0x80) most--;
    if (length > most)
        buf_put_format(out, "%.*s...", (int)(most - 3), safe);
    else
        buf_put_text(out, safe);
}

static void example_put(void *context, struct bytes example) {
    struct words *words = context;
    struct bytes value = document_string(example, "value");
    if (value.size == 0) value = document_string(example, "id");
    buf_put_text(words->out, words->examples++ > 0 ? ", " : words->piped ? "" : "      such as ");
    foreign_put(words->out, value, EXAMPLE_COLUMNS);
}

static const char *decision_text(struct bytes state, struct bytes reason) {
    if (bytes_equal_text(state, "refused")) return "refused: it never blocks";
    if (bytes_equal_text(state, "released")) return "released";
    if (bytes_equal_text(state, "always")) return "always released from this source";
    return bytes_equal_text(reason, "sources") ? "waits for another agency, or a decision" : "waits for a decision";
}

static void entry_words(void *context, struct bytes entry) {
    struct words *words = context;
    struct buf *out = words->out;
    char objects[HUMAN_BYTES];
    uint64_t count = document_number(entry, "objects");
    struct bytes state = document_string(entry, "state");
    human_count(objects, count);
    words->examples = 0;
    buf_put_format(out, words->piped ? "%llu\t" : "%5llu  ", (unsigned long long)document_number(entry, "entry"));
    moment_put(out, document_number(entry, "since_ms"));
    buf_put_format(out, words->piped ? "\t%s\t" : "  %10s  ", bytes_equal_text(state, "always") ? "-" : objects);
    foreign_put(out, document_string(entry, "from"), 64);
    buf_put_format(out, words->piped ? "\t%s\t" : "\n      %s; why: ", decision_text(state, document_string(entry, "reason")));
    foreign_put(out, document_string(entry, "why"), 4 * WHY_COLUMNS);
    buf_put_u8(out, words->piped ? '\t' : '\n');
    document_each(entry, "examples", example_put, words);
    if (words->examples > 0) buf_put_text(out, count > words->examples ? ", ...\n" : "\n");
    if (words->examples == 0 && words->piped) buf_put_text(out, "-\n");
}

static enum err list_words(struct buf *out, struct bytes document) {
    struct words words = {.out = out, .piped = terminal_piped_list()};
    size_t before = out->size;
    if (!words.piped) terminal_heading(out, "ENTRY  SINCE (UTC)          OBJECTS  FROM\n");
    if (document_each(document, "entries", entry_words, &words) > 0) {
        buf_put_text(out, "\n"
                          "`comity held release ENTRY` lets it block, with --always also this source's future objects with this "
                          "reason.\n"
                          "`comity held refuse ENTRY` excludes it permanently.\n"
                          "`comity held undo ENTRY` reverts a decision.\n");
        return OK;
    }
    out->size = before;
    buf_put_text(out, "Nothing is in quarantine.\n");
    return OK;
}

static enum outcome list(const struct invocation *invocation) {
    struct listing listing = {.client.link.channel.fd = -1};
    enum outcome outcome = client_open(&listing.client, invocation);
    do {
        if (outcome == OUTCOME_SUCCESS) outcome = part_take(&listing);
    } while (outcome == OUTCOME_SUCCESS && listing.end.more);
    client_close(&listing.client);
    return client_rows_print(invocation, outcome, "entries", &listing.rows, list_words);
}

static enum outcome entry_read(const struct invocation *invocation, const char *text, uint64_t *out) {
    if (fields_number(out, bytes_of_text(text), UINT64_MAX)) return OUTCOME_SUCCESS;
    return command_usage(invocation, "'%s' is not an entry: give a number from the list that `comity held` prints", text);
}

/* --- every value of an entry --- */

struct showing {
    struct buf out;
    bool json;
};

static void value_print(void *context, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    foreign_put(context, pack_read_str(&reader), SIZE_MAX);
    buf_put_text(context, "\n");
}

static void object_print(void *context, struct bytes object) {
    struct showing *showing = context;
    struct json_out json = json_out_of(&showing->out);
    struct pack_reader reader = pack_reader_of(object);
    if (!showing->json)
        document_each(object, "values", value_print, &showing->out);
    else if (document_json(&json, &reader) == OK)
        json_out_line(&json);
}

static enum outcome show(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct showing showing = {.json = invocation->json};
    struct ask_held_values ask = {0};
    SCOPED struct buf document = {0};
    enum outcome outcome = entry_read(invocation, invocation->arguments[1], &ask.number);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    for (bool more = true; more && outcome == OUTCOME_SUCCESS; more = ask.after != 0) {
        buf_clear(&document);
        outcome = client_exchange(&client, QUESTION_OF(QUARANTINE, ask_held_values, &ask), link_document, &document, NULL);
        document_each(bytes_of_buf(&document), "objects", object_print, &showing);
        command_print_buf(&showing.out);
        ask.after = document_number(bytes_of_buf(&document), "cursor");
    }
    client_close(&client);
    buf_free(&showing.out);
    return outcome;
}

/* --- decisions --- */

static enum err decided_words(struct buf *out, struct bytes document) {
    struct words words = {.out = out};
    entry_words(&words, document);
    return OK;
}

static enum outcome decide(const struct invocation *invocation, const char *entry) {
    const char *verb = command_has(invocation, "always") ? "always" : invocation->arguments[0];
    uint64_t number;
    const enum outcome outcome = entry_read(invocation, entry, &number);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    return client_print(invocation, QUESTION(QUARANTINE, ask_verb_number, asked_text(verb), number), decided_words);
}

static enum outcome decide_all(const struct invocation *invocation) { return command_each(invocation, decide); }

static const struct command_form forms[] = {
    {"list", "", "", list},
    {"show", "ENTRY", "", show, .marks = FORM_LOOKS},
    {"release", "ENTRY...", "[--always]", decide_all},
    {"refuse", "ENTRY...", "", decide_all, .marks = FORM_WEIGHTY, .means = "remove"},
    {"undo", "ENTRY...", "", decide_all},
    {0},
};

static const struct command_option options_known[] = {
    {"always", NULL, "also this source's future objects that are in quarantine for the same reason", "release"},
    {0},
};

static const struct example held_examples[] = {
    {"List the objects that wait for a decision before they are blocked", "held list"},
    {},
};

const struct command cmd_held = {
    .name = "held",
    .examples = held_examples,
    .forms = forms,
    .summary = "list the objects in quarantine, and release or refuse them",
    .details =
        "Some data stays out of firewalls, resolvers and alarms until a person has reviewed it: objects of a partner that\n"
        "publishes far more than ever before, or many values that others know to be false; values that a list flags; and values\n"
        "that too few agencies report. Search, feeds, TAXII and csv still show this data. Objects with the same cause form one\n"
        "entry. comity-policy(5), section 6.2, lists the causes. `show` prints every value of an entry.",
    .prints_json = true,
    .options = options_known,
    .options_of_verbs = true,
};
