/* comity sighting: telling an object's author that it was seen, was wrong, or is over, and what is thought of it. */
#include "node/base/fields.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/cli/ids.h"
#include "node/apps/discussions/cmd/cmd_comment.h"
#include "node/control/answer.h"
#include "node/formats/json/document.h"
#include "node/apps/discussions/requests.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/objects/recall_text.h"

/* --- accepting a reader's report --- */

struct disputed {
    bool own, reported; /* this agency has an object with the id; somebody calls that a false positive */
};

static enum err disputed_take(void *context, const struct answer *answer) {
    struct disputed *disputed = context;
    struct pack_reader rows = pack_reader_of(answer->sightings.by.values);
    struct sighter_told told;
    if (!answer->evidence.own) return OK;
    disputed->own = true;
    disputed->reported |= answer->sightings.counts[SIGHTING_FALSE_POSITIVE] > 0 || answer->evidence.doubters.count > 0;
    while (schema_next(&told, sighter_told_schema(), &rows))
        disputed->reported |= told.opinion == OPINION_STRONGLY_DISAGREE || told.opinion == OPINION_DISAGREE;
    return OK;
}

/* A recall reaches readers of every version, and those to whom they passed the object on. Its reason names no reporter. */
static enum outcome report_accept(const struct invocation *invocation) {
    const struct bytes id = bytes_of_text(invocation->arguments[0]);
    struct client client;
    struct disputed disputed = {0};
    struct client_answers answers = {&client, disputed_take, &disputed};
    struct buf ids = {0};
    enum outcome outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS)
        outcome = client_exchange(&client, QUESTION(GET, ask_get, .id = id), client_answer, &answers, NULL);
    client_close(&client);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (!disputed.own)
        return command_fail(invocation, OUTCOME_NOT_FOUND,
                            "this agency has no object with that id; only its author can accept a report");
    if (!disputed.reported)
        return command_fail(invocation, OUTCOME_NOT_FOUND,
                            "nobody calls that object a false positive; `comity recall` withdraws it anyway");
    pack_write_str(&ids, id);
    const struct ask_recall ask = {
        .cause = RECALL_BY_AUTHOR, .reason = bytes_of_text(OBJECTION_USUAL_REASON), .ids = {1, bytes_of_buf(&ids)}};
    outcome = client_print(invocation, QUESTION_OF(RECALL, ask_recall, &ask), NULL);
    buf_free(&ids);
    return outcome;
}

/* --- reporting --- */

static enum outcome report_send(const struct invocation *invocation, const struct ask_sighting *ask) {
    struct buf document = {0};
    enum outcome outcome = client_fetch(invocation, QUESTION_OF(SIGHTING, ask_sighting, ask), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), NULL);
    const bool several = outcome == OUTCOME_SUCCESS && document_number(bytes_of_buf(&document), "still_reported") > 0;
    buf_free(&document);
    if (!several) return outcome;
    if (ids_value_typed(invocation, 0)) return comment_harmless_keep(invocation, ids_value_typed(invocation, 0));
    return command_fail(
        invocation, OUTCOME_SUCCESS,
        "note: the indicator has several values, so this lifts no block here. Name the harmless value in its place");
}

static enum outcome run(const struct invocation *invocation) {
    const char *count_text = command_value(invocation, "count"), *opinion_text = command_value(invocation, "opinion");
    struct ask_sighting ask = {
        .object = bytes_of_text(invocation->arguments[0]), .author = dealing_value(invocation, "from"), .count = 1};
    int given = opinion_text != NULL;
    if (opinion_text) ask.kind = SIGHTING_OPINION;
    for (int i = 0; i < SIGHTING_KINDS; i++)
        if (command_has(invocation, sighting_kind_name((enum sighting_kind)i))) ask.kind = (enum sighting_kind)i, given++;
    if (command_has(invocation, "accept")) {
        const bool alone = given == (ask.kind == SIGHTING_FALSE_POSITIVE) && !count_text && !command_has(invocation, "take-back");
        return alone ? report_accept(invocation) : command_usage(invocation, "--accept takes only the object's id");
    }
    if (given != 1) return command_usage(invocation, "give exactly one of --seen, --false-positive, --expired or --opinion WORD");
    if (opinion_text && count_text) return command_usage(invocation, "an opinion has no count");
    enum outcome outcome = dealing_word(invocation, "opinion", opinion_name, &ask.count);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (count_text && (!fields_number(&ask.count, bytes_of_text(count_text), SIGHTING_COUNT_MAX / 2) || ask.count == 0))
        return command_usage(invocation, "--count %s: give a number from 1 to %llu", count_text, SIGHTING_COUNT_MAX / 2);
    if (command_has(invocation, "take-back")) ask.count = 0;
    return report_send(invocation, &ask);
}

static const struct command_option options[] = {
    {"seen", NULL, "the object's subject was observed"},
    {"false-positive", NULL, "the object's subject was observed, and was harmless"},
    {"expired", NULL, "the object's subject no longer exists"},
    {"count", "N", "the number of times; 1 by default"},
    {"opinion", "WORD", "your opinion: strongly-disagree, disagree, neutral, agree, strongly-agree; the latest one counts"},
    {"take-back", NULL, "recall this node's reports of that kind; with --opinion, WORD may be any opinion"},
    {"accept", NULL, "as the author, accept a false-positive report: recall the object, and tell its readers why"},
    {"from", "NAME", "the object's author, if several agencies have an object with that id"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "OBJECT-ID", "--seen|--false-positive|--expired [--count N]"},
    {NULL, "OBJECT-ID", "--opinion WORD [--take-back] [--from NAME]"},
    {NULL, "OBJECT-ID", "--accept"},
    {0},
};

static const struct example examples[] = {
    {"Tell the author that an indicator was seen here", "sighting evil.example --seen --count 3"},
    {},
};

const struct command cmd_sighting = {
    .name = "sighting",
    .behind = "news",
    .examples = examples,
    .forms = forms,
    .summary = "report to an object's author how often it was seen, false or expired, or give your opinion of it",
    .details =
        "The counts add up to a running total for this node, which is sent to the author. If the object was published with\n"
        "`comity publish --sightings audience`, the author forwards the totals, by agency, to all its recipients. The output\n"
        "shows who receives the report (\"to\"). `comity get` shows that in advance, and also shows the totals.\n"
        "After --false-positive no node of this agency blocks the indicator's value, whoever reports it, until the indicator\n"
        "ends. --take-back at the same node ends that sooner, and so does `--opinion agree` at any. Of several values, name the\n"
        "harmless one in place of the id.\n"
        "With --accept the readers learn that the object was a false positive, but not who reported it.",
    .prints_json = true,
    .options = options,
    .run = run,
};
