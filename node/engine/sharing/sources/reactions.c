#include "node/engine/sharing/sources/reactions.h"

#include "crypto/bisect.h"
#include "crypto/units.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/sharing/inquiries/sighting_published.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"

#include <stdlib.h>
#include <string.h>

struct hearing {
    struct engine *engine;
    struct reactions *reactions;
    struct reaction reaction;
};

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    struct hearing *hearing = context;
    struct reactions *reactions = hearing->reactions;
    if (kind != REFERENCE_PROPERTY) return;
    if (reactions->count == REACTIONS_MAX) {
        reactions->count /= 2;
        memmove(reactions->list, reactions->list + reactions->count, reactions->count * sizeof *reactions->list);
    }
    struct reaction *grown = array_room(reactions->list, reactions->count, &reactions->capacity, sizeof *grown);
    if (!grown) return;
    reactions->list = grown;
    hearing->reaction.mark = store_id_mark(hearing->engine->store, id);
    reactions->list[reactions->count++] = hearing->reaction;
    const uint64_t seen_ms = hearing->reaction.seen_ms;
    if (!reactions->revive && seen_ms != 0) reactions->revive = stale_revived_by(hearing->engine, id, seen_ms);
}

void reactions_hear(struct engine *engine, struct reactions *reactions, const struct object_view *view, unsigned level) {
    const struct item *item = &view->item;
    struct hearing hearing = {engine, reactions, {.level = level}};
    const bool doubts = bytes_equal_text(item->type, "opinion") && jsonpick_has(item->text, "opinion", "strongly-disagree");
    if (bytes_equal_text(item->type, "sighting")) hearing.reaction.seen_ms = property_last_seen_ms(item->text);
    if (hearing.reaction.seen_ms > view->head.arrived_ms) hearing.reaction.seen_ms = view->head.arrived_ms;
    if ((!doubts && hearing.reaction.seen_ms == 0) || item->revoked || versions_superseded(engine, view)) return;
    memcpy(hearing.reaction.agency_id, view->author, AGENCY_ID_BYTES);
    if (!references_indexed(item, on_reference, &hearing)) engine_notice(engine, "out of memory for a sighting or an opinion");
}

void reactions_hear_told(struct engine *engine, struct reactions *reactions) {
    const struct records *rows = sighting_rows_of(engine);
    struct sighting_told row;
    for (size_t i = 0; i < rows->count; i++) {
        if (!sighting_row_read(&row, records_at(rows, i)) || sighting_is_published(&row)) continue;
        const struct sighting *sighting = &row.sighting;
        if (sighting->kind != SIGHTING_SEEN || sighting->total == 0 || sighting->last_ms == 0) continue;
        if (sighting->last_ms > engine_wall_ms(engine) + DAY_MS) continue; /* its arrival is not known, and was before that */
        struct hearing hearing = {engine, reactions, {.seen_ms = sighting->last_ms, .told = true}};
        memcpy(hearing.reaction.agency_id, row.agency_id, AGENCY_ID_BYTES);
        on_reference(&hearing, sighting->object_id, REFERENCE_PROPERTY);
    }
}

static int compare(const void *a, const void *b) {
    const struct reaction *x = a, *y = b;
    return x->mark != y->mark ? (x->mark < y->mark ? -1 : 1) : memcmp(x->agency_id, y->agency_id, AGENCY_ID_BYTES);
}

void reactions_sort(struct reactions *reactions) {
    if (reactions->count > 0) qsort(reactions->list, reactions->count, sizeof *reactions->list, compare);
}

const struct reaction *reactions_find(const struct engine *engine, const struct reactions *reactions, struct bytes id,
                                      size_t *count) {
    *count = 0;
    if (reactions->count == 0) return NULL;
    const uint64_t mark = store_id_mark(engine->store, id);
    const size_t low = BISECT(i, 0, reactions->count, reactions->list[i].mark < mark);
    while (low + *count < reactions->count && reactions->list[low + *count].mark == mark) ++*count;
    return reactions->list + low;
}

uint64_t reactions_sighted_ms(const struct engine *engine, const struct reactions *reactions, const struct object_view *view) {
    size_t count;
    uint64_t ms = 0;
    const struct reaction *found = reactions_find(engine, reactions, view->item.id, &count);
    for (size_t i = 0; i < count; i++) {
        /* A stricter sighting would show in the block lists of those who may not read it. Its author may renew anyway. */
        const bool open = found[i].level <= view->item.tlp || memcmp(found[i].agency_id, view->author, AGENCY_ID_BYTES) == 0;
        if (open && found[i].seen_ms > ms) ms = found[i].seen_ms;
    }
    return ms;
}

void reactions_free(struct reactions *reactions) {
    free(reactions->list);
    *reactions = (struct reactions){0};
}
