/* "dossier values" and "dossier value": the verdict on a value, its score, who reports it, and the dossiers that it leads to. */
#include "node/apps/console/requests.h"
#include "node/apps/console/engine/dossiers/leads.h"
#include "node/apps/console/engine/dossiers/matched.h"
#include "node/apps/console/engine/dossiers/timeline.h"
#include "node/apps/console/engine/dossiers/value_facts.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/holdings/recall/withdrawals/footprints.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export_value.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/within.h"

#include <stdlib.h>
#include <string.h>

#define LED_FULL    1024 /* for how many of one value's objects, the newest, dossiers and events are looked for */
#define AUTHORS_MAX 16
#define LEADS_BRIEF 3 /* when many values are looked up at once: most dossiers that are listed for each */
/* when many values are looked up at once: for how many of each value's objects the dossiers are looked for */
#define LED_BRIEF   16
#define FACTS_BRIEF 16

struct lookup {
    struct reading *reading;
    struct leads leads;
    struct matched matched;
    struct arena arena;
    struct buf document, normal;
    bool full; /* with all dossiers and the timeline */

    /* This field and the following ones describe the value that is being looked up. */
    struct timeline timeline;
    struct document_rows authors, scores;
    uint8_t author_ids[AUTHORS_MAX][AGENCY_ID_BYTES];
    size_t found_count;
};

static void author_add(struct lookup *lookup) {
    const uint8_t *author = lookup->reading->view.author;
    for (size_t i = 0; i < lookup->authors.count; i++)
        if (memcmp(lookup->author_ids[i], author, AGENCY_ID_BYTES) == 0) return;
    if (lookup->authors.count == AUTHORS_MAX) return;
    memcpy(lookup->author_ids[lookup->authors.count], author, AGENCY_ID_BYTES);
    document_row(&lookup->authors, KEY("agency", reading_author(lookup->reading)));
}

/* Adds the objects that have this reading of the text, unless another reading has found them. */
static void objects_add(struct lookup *lookup, const struct observable *values, size_t index) {
    struct reading *reading = lookup->reading;
    struct walk walk = {.engine = reading->engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    walk_find(&walk, values[index]);
    while (walk_next(&walk, &reading->view)) {
        const uint64_t cursor = reading->view.cursor;
        size_t first = 0;
        while (first <= index && !query_item_has(&reading->view.item, values[first])) first++;
        if (first != index || !sight_shows(&reading->sight, &reading->view)) continue;
        ledger_shown(reading->engine, reading->client, cursor);
        author_add(lookup);
        if (++lookup->found_count > (lookup->full ? LED_FULL : LED_BRIEF)) continue;
        leads_add(&lookup->leads, reading);
        if (lookup->full && reading_at(reading, cursor)) timeline_add(&lookup->timeline, reading);
    }
    walk_leave(&walk);
}

/* The strongest first. */
static struct document_rows reasons_of(const struct value_verdict *verdict) {
    struct document_rows names = {0};
    for (int reason = VERDICT_REASON_END - 1; reason > VERDICT_UNREPORTED; reason--) {
        if ((verdict->reasons >> reason & 1) == 0) continue;
        pack_write_str(&names.values, bytes_of_text(verdict_reason_name((enum verdict_reason)reason)));
        names.count++;
    }
    return names;
}

/* A recall has erased the value here, so only whoever names it can learn that other tools should lose it too. */
static struct footprint recall_of(const struct lookup *lookup, const struct observable *values, size_t count) {
    struct reading *reading = lookup->reading;
    const struct principal *principal = &reading->client->principal;
    struct footprint newest = {0};
    for (size_t i = 0; i < count && lookup->found_count == 0 && (principal->role & (BY_LOGIN | BY_USERS)) && reading->err == OK;
         i++)
        reading->err = footprints_recall(reading->engine, principal, values[i], &newest);
    return newest;
}

static void value_send(struct lookup *lookup, uint64_t tag, struct bytes text) {
    struct reading *reading = lookup->reading;
    struct engine *engine = reading->engine;
    struct observable values[OBSERVABLE_CANDIDATES_MAX] = {{0}};
    struct value_verdict verdict = {0};
    struct cover cover;
    struct observable outer;
    struct verdict_reader *verdicts = &reading->verdicts;
    size_t meant = 0; /* the index in `values` of the first interpretation of the text for which objects were found */
    arena_reset(&lookup->arena);
    leads_begin(&lookup->leads, lookup->full ? LEADS_MAX : LEADS_BRIEF);
    buf_clear(&lookup->authors.values);
    lookup->found_count = lookup->authors.count = 0;
    const size_t count = observable_guess(values, text, &lookup->arena);
    ledger_access(engine, reading->client, "search");
    for (size_t i = 0; i < count; i++) {
        const bool none = lookup->found_count == 0;
        ledger_access_asked(engine, reading->client, (uint8_t)values[i].kind, values[i].value);
        objects_add(lookup, values, i);
        if (none && lookup->found_count > 0) meant = i;
    }
    ledger_client_of(reading->client)->look.shown += lookup->found_count;
    const bool found = lookup->found_count > 0;
    if (found) verdict_of_readings(verdicts, values, count, &verdict);
    verdict_of_covers(verdicts, values[0], &verdict, &cover);
    const bool judged = found || cover.value.kind != 0;
    if (found && lookup->full) timeline_scores(&lookup->timeline, reading, values[meant], &lookup->scores);
    struct lists_verdict listed = count > 0 ? neverblock_judge(engine, values[meant]) : (struct lists_verdict){0};
    /* No export blocks it, and it would tell partners of this agency's own network. */
    if (count > 0 && !judged && listed.word != LISTS_STOPPED && export_value_judge(values[meant]) == EXPORT_LOCAL)
        listed = (struct lists_verdict){LISTS_STOPPED, "private-addresses"};
    if (found && lookup->full && values[meant].kind != OBSERVABLE_TEXT) observable_text(&lookup->normal, values[meant]);
    /* The scanner reads logs, where nothing is defanged. */
    buf_clear(&lookup->document);
    if (count > 0 && values[0].kind != OBSERVABLE_TEXT) observable_text(&lookup->document, values[0]);
    matched_find(&lookup->matched, reading, lookup->document.size > 0 ? bytes_of_buf(&lookup->document) : text, values, count);
    buf_clear(&lookup->document);
    struct value_facts facts = {0};
    const enum err err =
        value_facts_find(&facts, engine, reading->client, text, values[meant], lookup->full ? VALUE_FACTS_MOST : FACTS_BRIEF);
    if (err != OK) reading->err = err;
    ledger_client_of(reading->client)->look.shown += value_facts_shown(&facts);
    struct document_rows reasons = reasons_of(&verdict);
    const struct footprint recall = recall_of(lookup, values, count);
    const char *value_kind = count > 0 ? value_kind_of(values[meant]) : "";
    document_map(&lookup->document, KEY("authors", &lookup->authors), KEY("dossiers", &lookup->leads.rows),
                 KEY_IF(lookup->full, KEY("events", &lookup->timeline.events)),
                 KEY_IF(lookup->timeline.cut, KEY("events_cut", (bool)true)), KEY("found", lookup->found_count),
                 KEY("kind", count > 0 ? observable_kind_name(values[meant].kind) : ""), KEY("matched", &lookup->matched.rows),
                 KEY_IF(lookup->matched.cut, KEY("matched_cut", (bool)true)),
                 KEY("network", within_read(&outer, text, &lookup->arena)),
                 KEY("never_block", count > 0 && listed.word == LISTS_STOPPED ? listed.list : ""),
                 KEY_IF(lookup->normal.size > 0, KEY("normal", bytes_of_buf(&lookup->normal))),
                 KEY_IF(recall.at_ms != 0, KEY("recalled_by", engine_agency_name(engine, recall.author))),
                 KEY_IF(recall.at_ms != 0, KEY("recalled_ms", recall.at_ms)),
                 KEY("score", judged ? value_score(&verdicts->sight, cover.value.kind ? cover.value : values[meant]) : 0),
                 KEY_IF(lookup->full, KEY("scores", &lookup->scores)), KEY("value", text), VALUE_KIND_KEY(value_kind),
                 KEY("verdict", verdict_word_name(verdict_word_of(verdict.reason))), KEY("verdict_detail", verdict.detail),
                 KEY("verdict_reason", judged ? verdict_reason_name(verdict.reason) : ""), KEY("verdict_reasons", &reasons),
                 VALUE_FACTS_KEYS(&facts));
    value_facts_free(&facts);
    buf_free(&reasons.values);
    if (lookup->document.failed) reading->err = ERR_MEMORY;
    if (reading->err == OK) server_answer(reading->client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&lookup->document));
}

static struct lookup *lookup_new(struct engine *engine, struct client *client, bool full) {
    struct lookup *lookup = calloc(1, sizeof *lookup);
    if (!lookup || !(lookup->reading = reading_new(engine, client))) {
        free(lookup);
        return NULL;
    }
    lookup->full = full;
    return lookup;
}

static enum err lookup_end(struct lookup *lookup, uint64_t tag) {
    struct client *client = lookup->reading->client;
    const enum err err = reading_end(lookup->reading);
    struct buf *const buffers[] = {&lookup->leads.rows.values,      &lookup->document,       &lookup->normal,
                                   &lookup->timeline.events.values, &lookup->authors.values, &lookup->scores.values,
                                   &lookup->matched.rows.values};
    for (size_t i = 0; i < countof(buffers); i++) buf_free(buffers[i]);
    arena_free(&lookup->arena);
    free(lookup);
    return err == OK ? server_counts(client, tag, NULL, 0) : err;
}

enum err dossiers_ask_values(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_texts *ask = frame->record;
    struct pack_reader texts = pack_reader_of(ask->texts.values);
    if (ask->texts.count > DOSSIER_ASKED_MAX)
        return server_refuse_as(client, ERR_RANGE, "values.too-many", WITH(most, DOSSIER_ASKED_MAX));
    struct lookup *lookup = lookup_new(engine, client, false);
    if (!lookup) return ERR_MEMORY;
    for (uint32_t i = 0; i < ask->texts.count && lookup->reading->err == OK; i++)
        value_send(lookup, frame->tag, pack_read_str(&texts));
    return lookup_end(lookup, frame->tag);
}

enum err dossiers_ask_value(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct lookup *lookup = lookup_new(engine, client, true);
    if (!lookup) return ERR_MEMORY;
    value_send(lookup, frame->tag, ask->name);
    return lookup_end(lookup, frame->tag);
}
