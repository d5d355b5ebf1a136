/* Requests for the verdict on one value. */
#include "node/control/bodies.h"
#include "node/control/verdict_told.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/query/query.h"
#include "node/engine/query/value_score.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <string.h>

#define HOLDERS_MAX 256 /* objects examined for a network around an address */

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
    struct buf copy = {0};
    uint64_t cursors[HOLDERS_MAX];
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    struct claim claim;
    const size_t count = store_find_value(reader->engine->store, value, cursors, HOLDERS_MAX);
    for (size_t i = 0; i < count && !verdict->detail[0]; i++) {
        if (object_copy_at(reader->engine, &view, &copy, cursors[i]) != OK) continue;
        claim_read(&claim, &view.item);
        if (!verdict_weigh(reader, &view, &claim, reasons)) continue;
        for (size_t j = 0; j < view.item.observable_count && !verdict->detail[0]; j++) {
            const struct observable held = view.item.observables[j];
            if (reasons[j] == VERDICT_REPORTED && verdict_covers(held, value)) wider_note(reader, held, verdict);
        }
    }
    buf_free(&copy);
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

/* Sends the verdict, or an error if the index could not be read: the client must not mistake a failed look-up for an unknown
   value. */
static enum err told_send(struct engine *engine, struct client *client, uint64_t tag, const struct told_verdict *told) {
    const enum err err = store_find_result(engine->store);
    if (err != OK)
        return server_refuse(client, ERR_CORRUPT, "the index cannot be read (%s): stop the node and run `comity rebuild`",
                             err_text(err));
    server_record(client, FRAME_ANSWER_DONE, tag, told_verdict_schema(), told);
    return OK;
}

void verdict_of_readings(struct verdict_reader *reader, const struct observable *values, size_t count, struct value_verdict *out) {
    for (size_t i = 0; i < count && store_find_result(reader->engine->store) == OK; i++)
        if (values[i].kind != 0) verdict_of_value(reader, values[i], out);
    for (size_t i = 0; i < count; i++) cleared_check(reader, values[i], out);
}

enum err verdict_done(struct verdict_reader *reader, struct client *client, uint64_t tag, uint64_t found,
                      const struct observable *values, size_t count) {
    struct told_verdict told = {.count = found};
    if (found > 0) verdict_of_readings(reader, values, count, &told.verdict);
    return told_send(reader->engine, client, tag, &told);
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
    for (size_t i = 0; i < count && (i == 0 || store_find_result(engine->store) == OK); i++) {
        struct value_verdict one = {0};
        if (values[i].kind == 0) continue;
        ledger_access_asked(engine, client, (uint8_t)values[i].kind, values[i].value);
        verdict_of_value(&reader, values[i], &one);
        cleared_check(&reader, values[i], &one);
        told.count += one.reason != VERDICT_UNREPORTED;
        told.verdict.reasons |= one.reasons;
        if (one.reason <= told.verdict.reason) continue;
        verdict_add(&told.verdict, one.reason, one.detail);
        told.score = value_score(&(struct value_reader){engine, &reader.seen, reader.scope, reader.labels}, values[i]);
    }
    ledger_client_of(client)->look.shown += told.count;
    return told_send(engine, client, frame->tag, &told);
}
