#include "node/apps/console/engine/dossiers/matched.h"

#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/value_score.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/values/logscan.h"
#include "node/formats/values/observable.h"

#include <string.h>

#define AUTHORS_MAX 16

struct finding {
    struct matched *matched;
    struct reading *reading;
    const struct observable *known;
    size_t known_count, count;
    struct {
        struct observable value; /* in `arena` */
        enum logscan_doubt doubt;
    } found[MATCHED_MAX];
    struct arena arena;
};

static void walk_begin(struct walk *walk, const struct reading *reading, struct observable value) {
    *walk = (struct walk){.engine = reading->engine, .depth = WALK_OBJECTS, .backwards = true, .past_damage = true};
    walk_find(walk, value);
}

/* The scanner stops at its first match in some places, so only objects that the reader may see count. */
static bool stored(void *context, struct observable value) {
    struct finding *finding = context;
    struct reading *reading = finding->reading;
    bool found = false;
    finding->matched->cut |= ++finding->matched->asks > MATCHED_ASKS_MAX;
    if (finding->matched->cut || value.value.size > ITEM_VALUE_BYTES_MAX) return false;
    struct walk walk;
    walk_begin(&walk, reading, value);
    while (!found && walk_next(&walk, &reading->view))
        found = query_item_has(&reading->view.item, value) && sight_shows(&reading->sight, &reading->view);
    walk_leave(&walk);
    return found;
}

static bool same(struct observable a, struct observable b) { return a.kind == b.kind && bytes_equal(a.value, b.value); }

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    struct finding *finding = context;
    (void)line;
    for (size_t i = 0; i < finding->known_count; i++)
        if (same(finding->known[i], held)) return;
    for (size_t i = 0; i < finding->count; i++) {
        if (!same(finding->found[i].value, held)) continue;
        if (doubt == LOGSCAN_SURE) finding->found[i].doubt = doubt;
        return;
    }
    if (!stored(finding, held)) return; /* the scanner proposes every domain above a name */
    finding->matched->cut |= finding->count == MATCHED_MAX;
    if (finding->matched->cut) return;
    finding->found[finding->count].value = (struct observable){held.kind, arena_copy(&finding->arena, held.value)};
    finding->found[finding->count++].doubt = doubt;
}

static void row_add(struct matched *matched, struct reading *reading, struct observable value, enum logscan_doubt doubt) {
    uint8_t authors[AUTHORS_MAX][AGENCY_ID_BYTES];
    struct document_rows names = {0};
    SCOPED struct buf id = {0}, text = {0};
    struct value_verdict verdict = {0};
    size_t found = 0;
    struct walk walk;
    walk_begin(&walk, reading, value);
    while (walk_next(&walk, &reading->view)) {
        const struct item *item = &reading->view.item;
        size_t at = 0;
        if (!query_item_has(item, value) || !sight_shows(&reading->sight, &reading->view)) continue;
        ledger_shown(reading->engine, reading->client, reading->view.cursor);
        if (found++ == 0) buf_put(&id, item->id);
        if (value.kind == OBSERVABLE_TEXT && text.size == 0) (void)particular_terms_include(item, value.value, &text);
        while (at < names.count && memcmp(authors[at], reading->view.author, AGENCY_ID_BYTES) != 0) at++;
        if (at < names.count || at == AUTHORS_MAX) continue;
        memcpy(authors[at], reading->view.author, AGENCY_ID_BYTES);
        document_row(&names, KEY("agency", reading_author(reading)));
    }
    walk_leave(&walk);
    const bool record = text.size > 0;
    const char *value_kind = value_kind_of(value);
    if (!record) observable_text(&text, value);
    ledger_access_asked(reading->engine, reading->client, (uint8_t)value.kind, value.value);
    ledger_client_of(reading->client)->look.shown += found;
    verdict_of_value(&reading->verdicts, value, &verdict);
    verdict_of_covers(&reading->verdicts, value, &verdict, &(struct cover){0});
    document_row(&matched->rows, KEY("authors", &names), KEY("doubt", logscan_doubt_name(doubt)), KEY("found", found),
                 KEY("id", bytes_of_buf(&id)), KEY("kind", observable_kind_name(value.kind)), KEY("record", record),
                 KEY("score", value_score(&reading->verdicts.sight, value)), KEY("value", bytes_of_buf(&text)),
                 VALUE_KIND_KEY(value_kind), KEY("verdict", verdict_word_name(verdict_word_of(verdict.reason))),
                 KEY("verdict_reason", verdict_reason_name(verdict.reason)));
    if (id.failed || text.failed) reading->err = ERR_MEMORY;
    buf_free(&names.values);
}

void matched_find(struct matched *matched, struct reading *reading, struct bytes text, const struct observable *known,
                  size_t count) {
    struct finding finding = {.matched = matched, .reading = reading, .known = known, .known_count = count};
    const struct valueset set = valueset_asking(stored, &finding);
    struct logscan scan = {.set = &set, .found = on_found, .context = &finding};
    buf_clear(&matched->rows.values);
    matched->rows.count = 0;
    matched->cut = false;
    logscan_lines(&scan, text);
    for (size_t i = 0; i < finding.count; i++) {
        scan.failed |= !finding.found[i].value.value.data;
        if (!scan.failed) row_add(matched, reading, finding.found[i].value, finding.found[i].doubt);
    }
    if (scan.failed) reading->err = ERR_MEMORY;
    logscan_free(&scan);
    arena_free(&finding.arena);
}
