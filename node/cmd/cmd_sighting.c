/* comity sighting: telling an object's author that it was seen, was wrong, or is over, and what is thought of it. */
#include "node/base/fields.h"
#include "node/cmd/cmd.h"
#include "node/cmd/dealing.h"
#include "node/control/requests/sharing.h"

static enum outcome run(const struct invocation *invocation) {
    const char *count_text = command_value(invocation, "count"), *opinion_text = command_value(invocation, "opinion");
    struct ask_sighting ask = {
        .object = bytes_of_text(invocation->arguments[0]), .author = dealing_value(invocation, "from"), .count = 1};
    int given = opinion_text != NULL;
    if (opinion_text) ask.kind = SIGHTING_OPINION;
    for (int i = 0; i < SIGHTING_KINDS; i++)
        if (command_has(invocation, sighting_kind_name((enum sighting_kind)i))) ask.kind = (enum sighting_kind)i, given++;
    if (given != 1)
        return command_usage(invocation, "say what it was, once: --seen, --false-positive, --expired or --opinion WORD");
    if (opinion_text && count_text) return command_usage(invocation, "an opinion has no count");
    enum outcome outcome = dealing_word(invocation, "opinion", opinion_name, &ask.count);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (count_text && (!fields_number(&ask.count, bytes_of_text(count_text), SIGHTING_COUNT_MAX / 2) || ask.count == 0))
        return command_usage(invocation, "--count %s: give a number from 1 to %llu", count_text, SIGHTING_COUNT_MAX / 2);
    if (command_has(invocation, "take-back")) ask.count = 0;
    return client_print(invocation, QUESTION_OF(SIGHTING, ask_sighting, &ask), NULL);
}

static const struct command_option options[] = {
    {"seen", NULL, "what it tells of was met"},
    {"false-positive", NULL, "what it tells of was met, and was harmless"},
    {"expired", NULL, "what it tells of is no more"},
    {"count", "N", "how often; 1 by itself"},
    {"opinion", "WORD", "what you think of it: strongly-disagree, disagree, neutral, agree, strongly-agree; the last word counts"},
    {"take-back", NULL, "what this node said of that kind is recalled; with --opinion any word"},
    {"from", "NAME", "whose object it is, when several agencies have one of that id"},
    {0},
};

const struct command cmd_sighting = {
    .name = "sighting",
    .synopsis = "OBJECT-ID --seen|--false-positive|--expired [--count N] | --opinion WORD [--take-back] [--from NAME]",
    .summary = "tell an object's author how often it was seen, wrong, or over, and what you think of it",
    .details = "Counts add up to a running total of this node, which goes to the author; where the author marked the object so\n"
               "(`comity publish --sightings audience`), the author tells all whom it published it to, by agency. The answer says "
               "to whom\n"
               "(\"to\"), and `comity get` beforehand; it shows the totals, too.",
    .arguments_min = 1,
    .arguments_max = 1,
    .prints_json = true,
    .options = options,
    .run = run,
};
