#include "node/apps/console/engine/dossiers/timeline.h"

#include "crypto/units.h"
#include "node/engine/sharing/sources/seen_here.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/blockable.h"
#include "node/formats/stix/properties.h"

#include <string.h>

#define HITS_MAX     256
#define SCORES_PAST  8
#define SCORES_AHEAD 15
#define AHEAD_MS     (30 * DAY_MS)

struct happening {
    const char *agency, *what;
    uint64_t at_ms, until_ms, count;
};

struct adding {
    struct timeline *timeline;
    struct reading *reading;
};

static void event_add(const struct adding *adding, struct happening event) {
    struct timeline *timeline = adding->timeline;
    const uint64_t now_ms = adding->reading->sight.facts.context.now_ms;
    timeline->cut |= timeline->events.count == TIMELINE_EVENTS_MAX;
    if (timeline->events.count == TIMELINE_EVENTS_MAX) return;
    if (event.at_ms > timeline->last_ms) timeline->last_ms = event.at_ms < now_ms ? event.at_ms : now_ms;
    document_row(&timeline->events, KEY("agency", event.agency), KEY("at_ms", event.at_ms), KEY("count", event.count),
                 KEY("until_ms", event.until_ms), KEY("what", event.what));
}

static void on_sighting(void *context, const char *agency, const struct sighting *sighting) {
    if (sighting->kind < SIGHTING_KINDS && sighting->total > 0)
        event_add(context, (struct happening){agency, sighting_kind_name(sighting->kind), sighting->last_ms, 0, sighting->total});
}

static void logs_add(const struct adding *adding, struct bytes id) {
    struct engine *engine = adding->reading->engine;
    const uint64_t mark = store_id_mark(engine->store, id);
    struct retro_seen seen;
    for (size_t i = 0; i < seen_here_of(engine)->rows.count; i++) {
        if (seen_here_of(engine)->rows.rows[i].mark != mark) continue;
        if (schema_read(&seen, retro_seen_schema(), records_at(&seen_here_of(engine)->rows, i)) != OK) continue;
        const struct secrecy source = retro_secrecy(engine, &seen);
        if (!secrecy_shown(engine, &adding->reading->client->principal, &source)) continue;
        event_add(adding,
                  (struct happening){engine->own_name, "logs", seen.first_day * DAY_MS, seen.last_day * DAY_MS, seen.times});
    }
}

static const char *version_word(const struct item *item, bool first) {
    if (item->revoked) return "revoked";
    if (!bytes_equal_text(item->type, "indicator")) return "mentioned";
    if (blockable_benign(item->text)) return "harmless";
    return first ? "reported" : "updated";
}

static void versions_add(const struct adding *adding, struct bytes id, const uint8_t *author, uint64_t newest) {
    struct reading *reading = adding->reading;
    const struct object_view *view = &reading->view;
    uint64_t cursors[HITS_MAX], before_ms = UINT64_MAX;
    const size_t count = reading_find(reading, found_id(id), cursors, HITS_MAX);
    adding->timeline->cut |= count == HITS_MAX;
    for (size_t i = 0; i < count; i++) {
        if (!reading_version_at(reading, cursors[i]) || memcmp(view->author, author, AGENCY_ID_BYTES) != 0) continue;
        if (view->item.modified_ms == before_ms) continue; /* another copy of the version that was just added */
        const uint64_t at_ms = view->item.modified_ms ? view->item.modified_ms : view->head.arrived_ms;
        event_add(adding, (struct happening){reading_author(reading),
                                             version_word(&view->item, before_ms == UINT64_MAX && count < HITS_MAX), at_ms,
                                             cursors[i] == newest ? view->item.valid_until_ms : 0, 1});
        before_ms = view->item.modified_ms;
    }
}

/* Sightings that were published as STIX objects. */
static void published_add(const struct adding *adding, struct bytes id) {
    struct reading *reading = adding->reading;
    const struct item *item = &reading->view.item;
    uint64_t cursors[HITS_MAX];
    const size_t count = reading_find(reading, reading_text(id), cursors, HITS_MAX);
    adding->timeline->cut |= count == HITS_MAX;
    for (size_t i = 0; i < count; i++) {
        if (!reading_at(reading, cursors[i]) || !bytes_equal_text(item->type, "sighting") || item->revoked) continue;
        const uint64_t seen_ms = property_last_seen_ms(item->text);
        event_add(adding, (struct happening){reading_author(reading), "seen", seen_ms ? seen_ms : item->modified_ms, 0, 1});
    }
}

void timeline_add(struct timeline *timeline, struct reading *reading) {
    struct adding adding = {timeline, reading};
    uint8_t room[ITEM_ID_BYTES_MAX], author[AGENCY_ID_BYTES];
    const struct bytes id =
        bytes_of(memcpy(room, reading->view.item.id.data, reading->view.item.id.size), reading->view.item.id.size);
    timeline->cut |= timeline->events.count == TIMELINE_EVENTS_MAX;
    if (timeline->events.count == TIMELINE_EVENTS_MAX) return;
    memcpy(author, reading->view.author, AGENCY_ID_BYTES);
    sightings_each(reading->engine, &reading->view, on_sighting, &adding);
    versions_add(&adding, id, author, reading->view.cursor);
    published_add(&adding, id);
    logs_add(&adding, id);
}

void timeline_scores(const struct timeline *timeline, struct reading *reading, struct observable value, struct document_rows *out) {
    const struct sight *sight = &reading->verdicts.sight;
    const uint64_t now_ms = sight->facts.context.now_ms, past_ms = timeline->last_ms ? now_ms - timeline->last_ms : 0;
    struct dated_score scores[SCORES_PAST + 1 + SCORES_AHEAD];
    size_t count = 0;
    /* The score falls fastest at first, so the earlier samples are closer together. */
    for (unsigned i = past_ms >= DAY_MS ? 0 : SCORES_PAST; i < countof(scores); i++)
        scores[count++].at_ms = i < SCORES_PAST ? now_ms - past_ms + past_ms * i * i / SCORES_PAST / SCORES_PAST
                                                : now_ms + AHEAD_MS / SCORES_AHEAD * (i - SCORES_PAST);
    value_scores(sight, value, scores, count);
    for (size_t i = 0; i < count; i++) document_row(out, KEY("at_ms", scores[i].at_ms), KEY("points", scores[i].points));
}
