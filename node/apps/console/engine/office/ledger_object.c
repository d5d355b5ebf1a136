#include "node/apps/console/engine/office/ledger_object.h"

#include "node/base/fields.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/records.h"

#include <stdlib.h>

#define TERMS_MAX 1024 /* each costs a hash for every look in the ledger */

void ledger_objects_free(struct ledger_objects *objects) {
    buf_free(&objects->cursors);
    buf_free(&objects->terms);
    arena_free(&objects->arena);
}

size_t ledger_objects_terms(const struct ledger_objects *objects) { return objects->terms.size / sizeof(struct observable); }

static struct observable term_at(const struct ledger_objects *objects, size_t index) {
    return ((const struct observable *)(const void *)objects->terms.data)[index];
}

static enum err term_add(struct ledger_objects *objects, struct observable term) {
    for (size_t i = 0; i < ledger_objects_terms(objects); i++)
        if (term_at(objects, i).kind == term.kind && bytes_equal(term_at(objects, i).value, term.value)) return OK;
    if (ledger_objects_terms(objects) == TERMS_MAX) return ERR_LIMIT;
    const struct observable kept = {term.kind, arena_copy(&objects->arena, term.value)};
    buf_put_raw(&objects->terms, &kept, sizeof kept);
    return kept.value.size == term.value.size ? buf_result(&objects->terms) : ERR_MEMORY;
}

static bool item_has(const struct item *item, struct observable term) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind == term.kind && bytes_equal(item->observables[i].value, term.value)) return true;
    return term.kind == 0 && bytes_equal(item->id, term.value);
}

static int ascending(const void *one, const void *other) {
    const uint64_t a = *(const uint64_t *)one, b = *(const uint64_t *)other;
    return (a > b) - (a < b);
}

enum err ledger_objects_add(struct ledger_objects *objects, struct engine *engine, const struct principal *principal,
                            struct observable term) {
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED};
    struct object_view view;
    enum err err = OK;
    walk_find(&walk, term);
    while (err == OK && walk_next(&walk, &view)) {
        if (statement_is(view.item.type) || !item_has(&view.item, term)) continue;
        const struct secrecy secrecy = secrecy_of_item(engine, &view.item, view.author, NULL);
        if (!secrecy_shown(engine, principal, &secrecy)) continue;
        buf_put_raw(&objects->cursors, &view.cursor, sizeof view.cursor);
        err = term_add(objects, found_id(view.item.id));
        for (size_t i = 0; err == OK && term.kind == 0 && i < view.item.observable_count; i++)
            err = term_add(objects, view.item.observables[i]);
    }
    const enum err read = walk_end(&walk);
    const size_t count = objects->cursors.size / sizeof(uint64_t);
    if (count > 1) qsort(objects->cursors.data, count, sizeof(uint64_t), ascending);
    return err != OK ? err : read != OK ? read : buf_result(&objects->cursors);
}

bool ledger_objects_named(const struct ledger_objects *objects, struct bytes details,
                          const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    const bool showed = ledger_details_uint(details, "shown") > 0;
    const struct bytes about = ledger_details_str(details, "about");
    for (size_t i = 0; (showed || about.size > 0) && i < ledger_objects_terms(objects); i++) {
        const struct observable term = term_at(objects, i);
        if (showed && ledger_details_asked(details, salt, (uint8_t)term.kind, term.value)) return true;
        for (struct bytes rest = about; term.kind == 0 && rest.size > 0;)
            if (bytes_equal(fields_split(&rest, ' '), term.value)) return true;
    }
    return false;
}

uint64_t ledger_objects_carried(const struct ledger_objects *objects, struct engine *engine, const struct disclosure_row *row,
                                struct bytes details) {
    const size_t count = objects->cursors.size / sizeof(uint64_t);
    struct recall_place place;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint32_t held;
    if (count == 0 || !subject_row_block(row, details, node_id, &seq) || !recall_place_find(engine, node_id, seq, &place)) return 0;
    for (uint32_t i = 0; i < (place.own ? place.items : place.map_count + 1); i++) {
        if (!recall_place_of(&place, i, &held)) continue;
        const uint64_t cursor = place.cursor + held;
        if (bsearch(&cursor, objects->cursors.data, count, sizeof cursor, ascending)) return cursor;
    }
    return 0;
}
