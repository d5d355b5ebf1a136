/* comity related: shows the values related to a value, and what links them. */
#include "node/base/clock.h"
#include "node/base/log.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/query/related_look.h"
#include "node/cmd/query/related_svg.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/cmd/cli/terminal.h"
#include "node/control/verdict_told.h"
#include "node/cmd/cli/out_option.h"

#include <stdio.h>
#include <stdlib.h>

#define STEPS_MAX 300   /* the most values and objects that are looked up */
#define TIME_MS   60000 /* a busy node makes the search slower, and does not change its result before this */

static void text_put(struct buf *out, struct bytes text) {
    char safe[256];
    log_escape(safe, sizeof safe, text);
    buf_put_text(out, safe);
}

/* Writes into `way` the chain of graph nodes from the value searched for to `node`, and returns its length. */
static size_t way_of(const struct related *related, uint32_t node, uint32_t way[static STEPS_MAX]) {
    size_t count = 0;
    for (uint32_t at = node; at != 0 && count < STEPS_MAX; at = related->nodes[at].from) way[count++] = at;
    for (size_t i = 0; i < count / 2; i++) {
        uint32_t other = way[i];
        way[i] = way[count - 1 - i];
        way[count - 1 - i] = other;
    }
    return count;
}

static void line_put(struct buf *out, const struct related *related, uint32_t node) {
    uint32_t way[STEPS_MAX];
    size_t count = way_of(related, node, way);
    buf_put_format(out, "%3.0f %%\t", 100 * related->nodes[node].strength);
    text_put(out, related->nodes[node].label);
    buf_put_text(out, "\t");
    for (size_t i = 1; i + 1 < count; i++) {
        if (i > 1) buf_put_text(out, " > ");
        text_put(out, related->nodes[way[i]].label);
    }
    buf_put_u8(out, '\n');
}

static enum outcome verdict_fetch(struct related_look *look, uint32_t node, struct told_verdict *told) {
    SCOPED struct buf list = {0};
    const struct bytes key = look->related.nodes[node].key;
    const struct observable value = {(enum observable_kind)key.data[0], bytes_of(key.data + 1, key.size - 1)};
    const struct ask_values ask = {observables_list(&list, &value, 1)};
    return client_exchange(&look->client, QUESTION_OF(VERDICT, ask_values, &ask, TOLD(told_verdict, told)), NULL, NULL, NULL);
}

static void line_json(struct buf *out, const struct related *related, uint32_t node, enum verdict_reason verdict) {
    struct json_out json = json_out_of(out);
    uint32_t way[STEPS_MAX];
    char strength[16];
    size_t count = way_of(related, node, way);
    snprintf(strength, sizeof strength, "%.3f", related->nodes[node].strength);
    json_out_object(&json);
    json_out_key(&json, "value");
    json_out_string(&json, related->nodes[node].label);
    json_out_key(&json, "kind");
    json_out_text(&json, observable_kind_name((enum observable_kind)related->nodes[node].key.data[0]));
    json_out_key(&json, "strength");
    json_out_raw(&json, bytes_of_text(strength));
    verdict_json(&json, verdict);
    json_out_key(&json, "path");
    json_out_array(&json);
    for (size_t i = 0; i < count; i++) {
        const struct related_node *step = &related->nodes[way[i]];
        json_out_object(&json);
        json_out_key(&json, step->object ? "object" : "value");
        json_out_string(&json, step->object ? step->key : step->label);
        if (step->degree > 0) {
            json_out_key(&json, "links");
            json_out_uint(&json, step->degree);
        }
        json_out_object_end(&json);
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
    json_out_line(&json);
}

/* *finished: no link that is strong enough is left to follow. */
static enum outcome follow(struct related_look *look, uint32_t start, bool *finished) {
    const uint64_t until_ms = clock_monotonic_ms() + TIME_MS;
    enum outcome outcome = OUTCOME_SUCCESS;
    related_start(&look->related, start);
    for (unsigned steps = 0; outcome == OUTCOME_SUCCESS; steps++) {
        const uint32_t node = related_next(&look->related);
        *finished = node == 0;
        if (*finished || steps == STEPS_MAX || clock_monotonic_ms() >= until_ms) break;
        outcome = related_look_at(look, node);
    }
    return outcome;
}

static enum outcome show(const struct invocation *invocation, struct related_look *look, uint32_t start, bool finished) {
    struct buf out = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    size_t count;
    uint32_t *list = related_list(&look->related, false, command_has(invocation, "all") ? RELATED_FOLLOWED : RELATED_SHOWN, &count);
    if (command_has(invocation, "svg")) terminal_data();
    if (!command_has(invocation, "svg")) terminal_table("strength 8, value 40, linked through");
    if (command_has(invocation, "svg")) related_svg(&out, &look->related, start, list, count);
    for (size_t i = 0; i < count && outcome == OUTCOME_SUCCESS && !command_has(invocation, "svg"); i++) {
        struct told_verdict told = {0};
        if (invocation->json && i < STEPS_MAX) outcome = verdict_fetch(look, list[i], &told);
        if (invocation->json)
            line_json(&out, &look->related, list[i], told.verdict.reason);
        else
            line_put(&out, &look->related, list[i]);
    }
    enum err err = list ? buf_result(&out) : ERR_MEMORY;
    command_print_buf(&out);
    buf_free(&out);
    free(list);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    if (!finished)
        return command_fail(invocation, count > 0 ? OUTCOME_SUCCESS : OUTCOME_INTERNAL,
                            "not finished: the search stopped at its limit of %d look-ups or %d s, so %s may be related to it",
                            STEPS_MAX, TIME_MS / 1000, count > 0 ? "more" : "something");
    if (look->objects == 0) return command_fail(invocation, OUTCOME_NOT_FOUND, "no object here mentions it");
    if (count == 0)
        return command_fail(invocation, OUTCOME_NOT_FOUND, "nothing is related to it%s",
                            command_has(invocation, "all") ? "" : " (--all shows weak links)");
    return OUTCOME_SUCCESS;
}

static enum outcome print(const struct invocation *invocation) {
    struct related_look look;
    bool finished = false;
    enum outcome outcome = related_look_open(&look, invocation);
    uint32_t start = outcome == OUTCOME_SUCCESS ? related_look_node(&look, bytes_of_text(invocation->arguments[0])) : 0;
    if (outcome == OUTCOME_SUCCESS && start == 0)
        outcome = command_usage(invocation, "invalid search: the value is empty or too long");
    if (outcome == OUTCOME_SUCCESS) outcome = follow(&look, start, &finished);
    if (outcome == OUTCOME_SUCCESS) outcome = show(invocation, &look, start, finished);
    related_look_close(&look);
    return outcome;
}

static enum outcome run(const struct invocation *invocation) { return out_printed(invocation, print); }

static const struct command_option options[] = {
    REASON_OPTION,
    {"all", NULL, "also show weak links"},
    {"svg", NULL, "draw the links as an SVG image on standard output"},
    {"out", "FILE", "write to FILE instead of standard output"},
    {0},
};

static const struct example examples[] = {
    {"Show the values that are linked to one", "related evil.example"},
    {},
};

const struct command cmd_related = {
    .name = "related",
    .examples = examples,
    .forms = ONE_FORM("VALUE|OBJECT-ID", "[--all] [--svg]", .marks = FORM_LOOKS),
    .summary = "print the values related to a value: strength, value, and the objects and values that link them",
    .details =
        "The command follows the addresses, names, certificates, hashes, malware and reports that stored objects have in common,\n"
        "strongest link first. A value that few objects share is a strong link; a dynamic DNS name is a weak link. The ledger\n"
        "records each look-up. A search that stops at its limit says so; if it has found nothing by then, it exits with 5.",
    .prints_json = true,
    .options = options,
    .run = run,
};
