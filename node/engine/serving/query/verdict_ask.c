/* The verdict on a value that somebody asks about, for `search`, the console and the API: what the exports do to it. They also
   hit a value through a *cover*: a domain above a name, a URL's host, or the same URL without its query. */
#include "node/control/bodies.h"
#include "node/control/requests_objects.h"
#include "node/control/verdict_told.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/shortfall.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/url_form.h"

#include <stdio.h>
#include <string.h>

static void detail_set(struct value_verdict *verdict, const char *words, struct observable wider) {
    SCOPED struct buf text = {0};
    observable_text(&text, wider);
    if (!text.failed) snprintf(verdict->detail, sizeof verdict->detail, "%s %.*s", words, (int)text.size, (const char *)text.data);
}

/* If the wider value is blocked, names it in the verdict's detail. */
static void wider_note(struct verdict_reader *reader, struct observable wider, struct value_verdict *verdict) {
    struct value_verdict around = {0};
    verdict_of_value(reader, wider, &around);
    if (around.reason == VERDICT_REPORTED) detail_set(verdict, "still blocked as part of", wider);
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

static bool is_cleared(const struct value_verdict *verdict) {
    return verdict_word_of(verdict->reason) == VERDICT_HARMLESS || verdict->reason == VERDICT_OWN_REVOKED;
}

/* A value that was cleared keeps its verdict, which says that the cover still hits it. Any other takes a stronger alarm over. */
static void cover_add(struct verdict_reader *reader, struct observable wider, struct value_verdict *verdict, struct cover *out) {
    struct value_verdict around = {0};
    if (verdict->reason == VERDICT_REPORTED || wider.value.size > sizeof out->room) return;
    if (is_cleared(verdict)) {
        if (!verdict->detail[0]) wider_note(reader, wider, verdict);
        return;
    }
    verdict_of_value(reader, wider, &around);
    if (!verdict_alarms(around.reason) || verdict_word_of(around.reason) <= verdict_word_of(verdict->reason)) return;
    verdict_add(verdict, around.reason, around.detail);
    if (!around.detail[0]) detail_set(verdict, "as part of", wider);
    out->value = (struct observable){wider.kind, bytes_of(memcpy(out->room, wider.value.data, wider.value.size), wider.value.size)};
}

void verdict_of_covers(struct verdict_reader *reader, struct observable value, struct value_verdict *verdict, struct cover *out) {
    struct url_comparable url;
    const uint8_t *dot;
    out->value = (struct observable){0};
    if (is_cleared(verdict) && (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6))
        networks_note(reader, value, verdict);
    if (value.kind == OBSERVABLE_URL && url_comparable(&url, value.value)) {
        url_fold(&url);
        const uint8_t *query = memchr(url.text.data, '?', url.text.size);
        if (query)
            cover_add(reader, (struct observable){OBSERVABLE_URL, bytes_of(url.text.data, (size_t)(query - url.text.data))},
                      verdict, out);
        value = url.site;
        cover_add(reader, value, verdict, out);
    }
    while (value.kind == OBSERVABLE_DOMAIN && (dot = memchr(value.value.data, '.', value.value.size))) {
        value.value = bytes_of(dot + 1, (size_t)(value.value.data + value.value.size - dot - 1));
        if (memchr(value.value.data, '.', value.value.size)) cover_add(reader, value, verdict, out);
    }
}

void verdict_of_readings(struct verdict_reader *reader, const struct observable *values, size_t count, struct value_verdict *out) {
    for (size_t i = 0; i < count; i++)
        if (values[i].kind != 0) verdict_of_value(reader, values[i], out);
}

enum err verdict_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_values *ask = frame->record;
    struct observable values[LEDGER_MEANINGS_MAX];
    struct verdict_reader reader;
    struct told_verdict told = {0};
    struct cover cover;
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
        verdict_of_covers(&reader, values[i], &one, &cover);
        told.count += one.reason != VERDICT_UNREPORTED;
        told.verdict.reasons |= one.reasons;
        if (one.reason <= told.verdict.reason) continue;
        verdict_add(&told.verdict, one.reason, one.detail);
        shortfall_of_value(engine, &client->principal, cover.value.kind ? cover.value : values[i], &told.verdict);
        told.score = value_score(&reader.sight, cover.value.kind ? cover.value : values[i]);
    }
    ledger_client_of(client)->look.shown += told.count;
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_verdict_schema(), &told);
    return OK;
}
