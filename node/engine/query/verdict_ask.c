/* Requests for the verdict on one value. */
#include "node/control/bodies.h"
#include "node/control/requests_objects.h"
#include "node/control/verdict_told.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/query/query.h"
#include "node/engine/query/value_score.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <string.h>

/* If the wider value is blocked, names it in the verdict's detail. */
static void wider_note(struct verdict_reader *reader, struct observable wider, struct value_verdict *verdict) {
    struct value_verdict around = {0};
    struct buf text = {0};
    verdict_of_value(reader, wider, &around);
    if (around.reason != VERDICT_REPORTED) return;
    observable_text(&text, wider);
    if (!text.failed)
        snprintf(verdict->detail, sizeof verdict->detail, "still blocked as part of %.*s", (int)text.size, (const char *)text.data);
    buf_free(&text);
}

static void networks_note(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict) {
    struct object_view view;
    struct walk walk = {.engine = reader->engine, .depth = WALK_CURRENT};
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    struct claim claim;
    walk_find(&walk, value);
    while (!verdict->detail[0] && walk_next(&walk, &view)) {
        claim_read(&claim, &view.item);
        if (!verdict_weigh(reader, &view, &claim, reasons)) continue;
        for (size_t j = 0; j < view.item.observable_count && !verdict->detail[0]; j++) {
            const struct observable held = view.item.observables[j];
            if (reasons[j] == VERDICT_REPORTED && verdict_covers(held, value)) wider_note(reader, held, verdict);
        }
    }
    walk_leave(&walk);
}

/* A value that was cleared is still hit by a blocked network around it, or by a blocked parent domain. The verdict says so. */
static void cleared_check(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict) {
    const uint8_t *dot;
    if (verdict_word_of(verdict->reason) != VERDICT_HARMLESS && verdict->reason != VERDICT_OWN_REVOKED) return;
    if (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6) networks_note(reader, value, verdict);
    while (value.kind == OBSERVABLE_DOMAIN && !verdict->detail[0] && (dot = memchr(value.value.data, '.', value.value.size))) {
        value.value = bytes_of(dot + 1, (size_t)(value.value.data + value.value.size - dot - 1));
        wider_note(reader, value, verdict);
    }
}

void verdict_of_readings(struct verdict_reader *reader, const struct observable *values, size_t count, struct value_verdict *out) {
    for (size_t i = 0; i < count; i++)
        if (values[i].kind != 0) verdict_of_value(reader, values[i], out);
    for (size_t i = 0; i < count; i++) cleared_check(reader, values[i], out);
}

void verdict_done(struct verdict_reader *reader, struct client *client, uint64_t found, const struct observable *values,
                  size_t count) {
    struct told_verdict told = {.count = found};
    if (found > 0) verdict_of_readings(reader, values, count, &told.verdict);
    server_record(client, FRAME_ANSWER_DONE, client->tag, told_verdict_schema(), &told);
}

enum err verdict_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_values *ask = frame->record;
    struct observable values[LEDGER_MEANINGS_MAX];
    struct verdict_reader reader;
    struct told_verdict told = {0};
    size_t count;
    const enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    neverblock_fresh(engine);
    verdict_reader_of(&reader, engine, &client->principal);
    ledger_access(engine, client, "verdict");
    for (size_t i = 0; i < count; i++) {
        struct value_verdict one = {0};
        if (values[i].kind == 0) continue;
        ledger_access_asked(engine, client, (uint8_t)values[i].kind, values[i].value);
        verdict_of_value(&reader, values[i], &one);
        cleared_check(&reader, values[i], &one);
        told.count += one.reason != VERDICT_UNREPORTED;
        told.verdict.reasons |= one.reasons;
        if (one.reason <= told.verdict.reason) continue;
        verdict_add(&told.verdict, one.reason, one.detail);
        told.score = value_score(&reader.sight, values[i]);
    }
    ledger_client_of(client)->look.shown += told.count;
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_verdict_schema(), &told);
    return OK;
}
