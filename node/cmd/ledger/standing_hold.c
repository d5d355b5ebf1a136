#include "node/cmd/ledger/standing_hold.h"

#include "node/cmd/cli/dealing.h"
#include "node/formats/filter/filter.h"
#include "node/formats/json/document.h"

#include <inttypes.h>

static const char *const OPTIONS[] = {
    [HOLD_FILTER] = "filter", [HOLD_GROUP] = "group", [HOLD_CASE] = "case", [HOLD_SUBJECT] = "about"};

enum outcome standing_options(const struct invocation *invocation, struct ask_standing_hold *out) {
    size_t given = 0;
    *out = (struct ask_standing_hold){.scope = HOLD_FILTER, .order = dealing_value(invocation, "order")};
    for (enum hold_scope scope = HOLD_FILTER; scope <= HOLD_SUBJECT; scope++) {
        if (!command_has(invocation, OPTIONS[scope])) continue;
        given++;
        out->scope = scope;
        out->what = asked_text(command_value(invocation, OPTIONS[scope]));
        if (out->what.size == 0) return command_usage(invocation, "--%s is empty, or not UTF-8", OPTIONS[scope]);
    }
    return given > 1 ? command_usage(invocation, "give one of --filter, --group, --case and --about") : OUTCOME_SUCCESS;
}

bool standing_possible(const struct ask_standing_hold *hold) {
    struct filter_problem problem;
    struct filter *filter = NULL;
    if (hold->scope != HOLD_FILTER) return true;
    const bool possible = hold->what.size <= STANDING_WHAT_BYTES_MAX && filter_parse(&filter, hold->what, &problem) == OK &&
                          !filter_asks_score(filter);
    filter_free(filter);
    return possible;
}

struct telling {
    const struct ask_standing_hold *hold;
    struct bytes name;
    struct buf out;
    uint64_t count;
};

static void object_tell(void *context, struct bytes row) {
    struct telling *telling = context;
    const struct bytes id = document_string(row, "object");
    if (bytes_equal(document_string(row, "hold"), telling->name))
        buf_put_format(&telling->out, "%.*s is kept as evidence\n", (int)id.size, (const char *)id.data);
}

static void count_note(void *context, struct bytes row) {
    struct telling *telling = context;
    if (bytes_equal(document_string(row, "hold"), telling->name)) telling->count = document_number(row, "objects");
}

enum outcome standing_report(struct client *client, struct bytes name) {
    struct telling telling = {.name = name};
    SCOPED struct buf list = {0};
    enum outcome outcome = client_exchange(client, QUESTION(EVIDENCE, ask_verb, asked_text("await")), NULL, NULL, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = client_document(client, QUESTION(EVIDENCE, ask_verb, asked_text("list")), &list);
    if (outcome == OUTCOME_SUCCESS) {
        (void)document_each(bytes_of_buf(&list), "holds", object_tell, &telling);
        (void)document_each(bytes_of_buf(&list), "standing", count_note, &telling);
        if (!client->invocation->json) command_print_buf(&telling.out);
        command_fail(client->invocation, outcome,
                     "note: %.*s keeps %" PRIu64 " objects and own records now, and those that come later", (int)name.size,
                     (const char *)name.data, telling.count);
    }
    buf_free(&telling.out);
    return outcome;
}

enum outcome standing_hold_set(struct client *client, const struct ask_standing_hold *hold) {
    SCOPED struct buf document = {0};
    enum outcome outcome = client_document(client, QUESTION_OF(EVIDENCE, ask_standing_hold, hold), &document);
    if (outcome == OUTCOME_SUCCESS) outcome = standing_report(client, document_string(bytes_of_buf(&document), "hold"));
    return outcome;
}

enum outcome standing_hold_end(struct client *client, struct bytes name) {
    const struct ask_noted ask = {asked_text("end"), name, dealing_value(client->invocation, "reason")};
    const enum outcome outcome = client_exchange(client, QUESTION_OF(EVIDENCE, ask_noted, &ask), NULL, NULL, NULL);
    SCOPED struct buf out = {0};
    buf_put_format(&out, "%.*s is released\n", (int)name.size, (const char *)name.data);
    if (outcome == OUTCOME_SUCCESS && !client->invocation->json) command_print_buf(&out);
    return outcome;
}

static bool is_meant(const struct telling *telling, struct bytes row) {
    return bytes_equal_text(document_string(row, "scope"), OPTIONS[telling->hold->scope]) &&
           bytes_equal(document_string(row, "what"), telling->hold->what);
}

static void meant_note(void *context, struct bytes row) {
    struct telling *telling = context;
    if (!is_meant(telling, row)) return;
    telling->name = document_string(row, "hold");
    telling->count++;
}

enum outcome standing_holds_release(struct client *client, const struct ask_standing_hold *hold, uint64_t *count) {
    struct telling telling = {.hold = hold};
    SCOPED struct buf list = {0};
    enum outcome outcome = client_document(client, QUESTION(EVIDENCE, ask_verb, asked_text("list")), &list);
    if (outcome == OUTCOME_SUCCESS) (void)document_each(bytes_of_buf(&list), "standing", meant_note, &telling);
    if (telling.count > 1)
        outcome = command_fail(client->invocation, OUTCOME_REFUSED,
                               "several orders cover that: release one by its name in `comity evidence list`");
    if (telling.count == 1) outcome = standing_hold_end(client, telling.name);
    *count += telling.count;
    return outcome;
}
