/* comity observed: controls whether this node remembers the values in its agency's logs, for how long and why; and looks up a
   value. */
#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/day_option.h"
#include "node/cmd/cli/human.h"
#include "node/apps/logs/requests.h"
#include "node/formats/json/document.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/pasted.h"
#include "node/formats/text/when.h"
#include "crypto/units.h"

#include <inttypes.h>
#include <stdlib.h>

#define DAYS_USUAL 90

/* --- text output --- */

static void day_put(void *context, struct bytes value) {
    char values[HUMAN_BYTES], bytes[HUMAN_BYTES];
    SCOPED struct buf day = {0};
    document_cell(&day, value, "day");
    human_count(values, document_number(value, "values"));
    human_size(bytes, document_number(value, "bytes"));
    buf_put_format(context, "  %.*s  %s values, %s\n", day.size < 10 ? (int)day.size : 10, day.data ? (const char *)day.data : "",
                   values, bytes);
}

static enum err state_words(struct buf *out, struct bytes document) {
    uint64_t days = document_number(document, "days");
    struct bytes purpose = document_string(document, "purpose");
    if (days == 0) {
        buf_put_text(out, "This node does not record values from logs. `comity observed start --purpose TEXT` turns that on.\n");
        return buf_result(out);
    }
    buf_put_format(out, "Values of logs are remembered for %" PRIu64 " days. Purpose: ", days);
    buf_put(out, purpose);
    buf_put_format(out, "\n%" PRIu64 " indicators arrived after their value was seen here (`comity matter --kind seen`)\n",
                   document_number(document, "seen"));
    document_each(document, "remembered", day_put, out);
    return buf_result(out);
}

static enum err look_words(struct buf *out, struct bytes document) {
    struct bytes seen = document_string(document, "seen");
    buf_put_text(out, seen.size > 0 ? "seen here " : "not seen here");
    buf_put(out, seen);
    buf_put_text(out, "\n");
    return buf_result(out);
}

static enum outcome show(const struct invocation *invocation) {
    return client_print(invocation, QUESTION(OBSERVED, ask_verb, asked_text("show")), state_words);
}

static enum outcome look_one(const struct invocation *invocation, const char *value) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    SCOPED struct buf values = {0}, document = {0};
    size_t count = observable_guess(candidates, bytes_of_text(value), &arena);
    const struct ask_look ask = {bytes_of_text("look"), observables_list(&values, candidates, count)};
    enum outcome outcome = count > 0 ? client_fetch(invocation, QUESTION_OF(OBSERVED, ask_look, &ask), &document)
                                     : command_usage(invocation, "invalid search: the value is empty, or too long");
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), look_words);
    if (outcome == OUTCOME_SUCCESS && document_number(bytes_of_buf(&document), "days") == 0) outcome = OUTCOME_NOT_FOUND;
    arena_free(&arena);
    return outcome;
}

/* Looks up whether the values in the command's argument were seen in this agency's logs, one value at a time. Returns success if
   any was seen. */
static enum outcome look(const struct invocation *invocation) {
    struct pasted pasted = {0};
    SCOPED struct buf title = {0};
    enum outcome outcome = OUTCOME_NOT_FOUND;
    bool seen = false;
    if (pasted_read(&pasted, bytes_of_text(invocation->arguments[1])) != OK)
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    else if (pasted.count == 0)
        outcome = look_one(invocation, invocation->arguments[1]);
    const char *value = (const char *)pasted.values.data;
    for (size_t i = 0; i < pasted.count && outcome <= OUTCOME_NOT_FOUND; i++, value += strlen(value) + 1) {
        if (!invocation->json) buf_put_format(&title, "%s: ", value);
        command_print_buf(&title);
        outcome = look_one(invocation, value);
        seen = seen || outcome == OUTCOME_SUCCESS;
    }
    buf_free(&pasted.values);
    return seen && outcome == OUTCOME_NOT_FOUND ? OUTCOME_SUCCESS : outcome;
}

static enum outcome start(const struct invocation *invocation) {
    const char *purpose = command_value(invocation, "purpose"), *days_text = command_value(invocation, "days");
    uint64_t days = DAYS_USUAL;
    if (!purpose || !*purpose || !pack_utf8_valid(bytes_of_text(purpose)))
        return command_usage(invocation, "--purpose: state the purpose; the ledger records it");
    if (days_text && (!when_units_parse(&days, bytes_of_text(days_text), DAY_MS, DAYS_USUAL) || days == 0))
        return command_usage(invocation, "--days %s: give 1 to %d", days_text, DAYS_USUAL);
    return client_once(invocation, QUESTION(OBSERVED, ask_observed_start, bytes_of_text(purpose), days), NULL, 0);
}

static enum outcome stop(const struct invocation *invocation) {
    return client_once(invocation, QUESTION(OBSERVED, ask_verb, asked_text("stop")), NULL, 0);
}

static enum outcome erase(const struct invocation *invocation) {
    enum outcome outcome = OUTCOME_SUCCESS;
    for (size_t i = 1; i < invocation->argument_count && outcome == OUTCOME_SUCCESS; i++) {
        uint32_t day;
        outcome = day_option(invocation, invocation->arguments[i], &day);
        if (outcome != OUTCOME_SUCCESS) break;
        outcome = client_once(invocation, QUESTION(OBSERVED, ask_verb_number, asked_text("erase"), day), NULL, 0);
    }
    return outcome;
}

static const struct command_form forms[] = {
    {"show", "", "", show, .means = "list"},
    {"look", "VALUE", "", look},
    {"start", "", "--purpose TEXT [--days N]", start},
    {"erase", "DAY...", "", erase, .marks = FORM_WEIGHTY, .means = "remove"},
    {"stop", "", "", stop},
    {0},
};

static const struct command_option options[] = {
    {"purpose", "TEXT", "the purpose, as approved by your data protection officer; the ledger records it", "start"},
    {"days", "N", "how many days to remember values; 90 is the default and the maximum", "start"},
    {0},
};

static const struct example examples[] = {
    {"Begin to remember the values in this agency's logs", "observed start --purpose 'find earlier break-ins' --days 30"},
    {"Show what is remembered", "observed show"},
    {},
};

const struct command cmd_observed = {
    .name = "observed",
    .behind = "match",
    .examples = examples,
    .forms = forms,
    .summary = "remember the values in this agency's logs, so that later indicators are checked at once; off by default",
    .details =
        "`comity match --remember` submits the values. When an indicator arrives whose value was seen, the node reports when and\n"
        "roughly how often, as an open matter (`comity matter --kind seen`) that hooks also receive. The node stores no values,\n"
        "only the data needed to recognise them. Each day has its own key, which is destroyed together with that day's data.\n"
        "This is data about your staff, so the ledger records the purpose, the days and each look-up. `stop` erases\n"
        "everything; `erase` erases single days.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
};
