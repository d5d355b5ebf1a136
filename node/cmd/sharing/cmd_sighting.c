/* comity sighting: telling an object's author that it was seen, was wrong, or is over, and what is thought of it. */
#include "node/base/fields.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/dealing.h"
#include "node/control/requests_sharing.h"

static enum outcome run(const struct invocation *invocation) {
    const char *count_text = command_value(invocation, "count"), *opinion_text = command_value(invocation, "opinion");
    struct ask_sighting ask = {
        .object = bytes_of_text(invocation->arguments[0]), .author = dealing_value(invocation, "from"), .count = 1};
    int given = opinion_text != NULL;
    if (opinion_text) ask.kind = SIGHTING_OPINION;
    for (int i = 0; i < SIGHTING_KINDS; i++)
        if (command_has(invocation, sighting_kind_name((enum sighting_kind)i))) ask.kind = (enum sighting_kind)i, given++;
    if (given != 1) return command_usage(invocation, "give exactly one of --seen, --false-positive, --expired or --opinion WORD");
    if (opinion_text && count_text) return command_usage(invocation, "an opinion has no count");
    enum outcome outcome = dealing_word(invocation, "opinion", opinion_name, &ask.count);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (count_text && (!fields_number(&ask.count, bytes_of_text(count_text), SIGHTING_COUNT_MAX / 2) || ask.count == 0))
        return command_usage(invocation, "--count %s: give a number from 1 to %llu", count_text, SIGHTING_COUNT_MAX / 2);
    if (command_has(invocation, "take-back")) ask.count = 0;
    return client_print(invocation, QUESTION_OF(SIGHTING, ask_sighting, &ask), NULL);
}

static const struct command_option options[] = {
    {"seen", NULL, "the object's subject was observed"},
    {"false-positive", NULL, "the object's subject was observed, and was harmless"},
    {"expired", NULL, "the object's subject no longer exists"},
    {"count", "N", "the number of times; 1 by default"},
    {"opinion", "WORD", "your opinion: strongly-disagree, disagree, neutral, agree, strongly-agree; the latest one counts"},
    {"take-back", NULL, "recall this node's reports of that kind; with --opinion, WORD may be any opinion"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id"},
    {0},
};

const struct command cmd_sighting = {
    .name = "sighting",
    .synopsis = "OBJECT-ID --seen|--false-positive|--expired [--count N] | --opinion WORD [--take-back] [--from NAME]",
    .summary = "report to an object's author how often it was seen, false or expired, or give your opinion of it",
    .details =
        "The counts add up to a running total for this node, which is sent to the author. If the object was published with\n"
        "`comity publish --sightings audience`, the author forwards the totals, by agency, to all its recipients. The output\n"
        "shows who receives the report (\"to\"). `comity get` shows that in advance, and also shows the totals.",
    .arguments_min = 1,
    .arguments_max = 1,
    .prints_json = true,
    .options = options,
    .run = run,
};
