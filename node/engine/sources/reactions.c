#include "node/engine/sources/reactions.h"

#include "crypto/bisect.h"
#include "node/engine/objects/versions.h"
#include "node/engine/runtime/runtime.h"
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

void reactions_free(struct reactions *reactions) {
    free(reactions->list);
    *reactions = (struct reactions){0};
}
