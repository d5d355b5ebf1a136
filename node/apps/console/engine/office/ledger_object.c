#include "node/apps/console/engine/office/ledger_object.h"

#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/notify/finding_terms.h"
#include "node/base/fields.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/base/ledger/subject_rules.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/holdings/recall/withdrawals/footprints.h"
#include "node/engine/sharing/publish/notified_hosts.h"
#include "node/formats/stix/references.h"
#include "node/store/keys.h"

#include <stdlib.h>

#define TERMS_MAX 1024 /* each costs a hash for every look in the ledger */

void ledger_objects_free(struct ledger_objects *objects) {
    buf_free(&objects->cursors);
    buf_free(&objects->terms);
    hashtable_free(&objects->ids);
    hashtable_free(&objects->blocks);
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

static bool posting_add(void *cursors, struct posting posting) {
    buf_put_raw(cursors, &posting.part->cursor, sizeof posting.part->cursor);
    return true;
}

/* The hosts in a notification are no values of its parts, and have indexes of their own. */
static enum err hosts_add(struct ledger_objects *objects, struct engine *engine, const struct principal *principal,
                          struct observable host) {
    SCOPED struct buf parts = {0};
    struct object_view view;
    if (finding_index_of(engine)->count == 0) return OK;
    enum err err = finding_index_settle(engine);
    if (err == OK) err = postings_each(engine, ROW_FINDINGS_BY, finding_term_host(engine, host), 0, posting_add, &parts);
    for (int received = 0; err == OK && received < 2; received++) err = notified_host_parts(&parts, engine, host, received);
    const uint64_t *cursors = (const void *)parts.data;
    for (size_t i = 0; err == OK && i < parts.size / sizeof *cursors; i++) {
        if (object_view_at(engine, &view, cursors[i]) != OK) continue;
        const struct secrecy secrecy = object_secrecy(engine, &view);
        if (secrecy_shown(engine, principal, &secrecy)) buf_put_raw(&objects->cursors, &cursors[i], sizeof *cursors);
    }
    return err == OK ? buf_result(&parts) : err;
}

static uint64_t block_hash(const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    return hashtable_hash(bytes_of(node_id, NODE_ID_BYTES)) + seq;
}

static void footprint_add(void *context, uint64_t cursor, const struct footprint *footprint) {
    struct ledger_objects *objects = context;
    buf_put_raw(&objects->cursors, &cursor, sizeof cursor);
    objects->cursors.failed |= hashtable_note(&objects->ids, footprint->id_mark) == ERR_MEMORY;
    objects->cursors.failed |= hashtable_note(&objects->blocks, block_hash(footprint->node_id, footprint->seq)) == ERR_MEMORY;
}

static enum err own_records_add(struct ledger_objects *objects, struct engine *engine, const struct principal *principal,
                                struct bytes id) {
    uint8_t key[CASE_KEY_BYTES];
    struct own_record record;
    struct case_file file;
    struct case_row row;
    enum err err = OK;
    own_record_key(key, id);
    for (size_t at = 0; err == OK && case_next(engine, &at, &file);) {
        if (!case_row_find(engine, file.id, CASE_ROW_RECORD, key, &row)) continue;
        if (!own_record_read_by(engine, principal->role == BY_LOGIN ? NULL : principal, &row, &record)) continue;
        const uint64_t place = own_record_place(engine, &row);
        if (objects->cursors.size == 0) objects->case_name = arena_copy(&objects->arena, file.name);
        buf_put_raw(&objects->cursors, &place, sizeof place);
        err = term_add(objects, found_id(id));
    }
    return err;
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
    if (err == OK && term.kind != 0) err = hosts_add(objects, engine, principal, term);
    if (err == OK) err = footprints_each(engine, principal, term, footprint_add, objects);
    if (err == OK && term.kind == 0 && objects->ids.count > 0) err = term_add(objects, term);
    if (err == OK && term.kind == 0) err = own_records_add(objects, engine, principal, term.value);
    const size_t count = objects->cursors.size / sizeof(uint64_t);
    if (count > 1) qsort(objects->cursors.data, count, sizeof(uint64_t), ascending);
    return err != OK ? err : read != OK ? read : buf_result(&objects->cursors);
}

uint64_t ledger_objects_carried(const struct ledger_objects *objects, struct engine *engine, const struct disclosure_row *row,
                                struct bytes details) {
    const size_t count = objects->cursors.size / sizeof(uint64_t);
    struct recall_place place;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint32_t held;
    if (row->kind == DISCLOSURE_LOOK) return ledger_places_find(details, (const void *)objects->cursors.data, count);
    if (count == 0 || !subject_row_block(row, details, node_id, &seq) || !recall_place_find(engine, node_id, seq, &place)) return 0;
    for (uint32_t i = 0; i < (place.own ? place.items : place.map_count + 1); i++) {
        if (!recall_place_of(&place, i, &held)) continue;
        const uint64_t cursor = place.cursor + held;
        if (bsearch(&cursor, objects->cursors.data, count, sizeof cursor, ascending)) return cursor;
    }
    return 0;
}

/* A row with places says exactly what it showed. In others, a value that was asked for stands for all objects that have it. */
static bool look_showed(const struct ledger_objects *objects, struct bytes details,
                        const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    if (ledger_details_uint(details, "shown") == 0) return false;
    const bool placed = ledger_details_find(details, LEDGER_PLACES, &(struct pack_reader){});
    for (size_t i = 0; i < ledger_objects_terms(objects); i++) {
        const struct observable term = term_at(objects, i);
        if ((term.kind == 0 || !placed) && ledger_details_asked(details, salt, (uint8_t)term.kind, term.value)) return true;
    }
    return false;
}

static bool act_names(const struct ledger_objects *objects, const struct engine *engine, struct bytes details) {
    for (struct bytes rest = ledger_details_str(details, "about"); rest.size > 0;) {
        const struct bytes word = fields_split(&rest, ' ');
        if (references_is_id(word) && hashtable_find(&objects->ids, store_id_mark(engine->store, word))) return true;
        for (size_t i = 0; i < ledger_objects_terms(objects); i++)
            if (term_at(objects, i).kind == 0 && bytes_equal(word, term_at(objects, i).value)) return true;
    }
    return false;
}

bool ledger_objects_concerned(const struct ledger_objects *objects, struct engine *engine, const struct disclosure_row *row,
                              struct bytes details, const uint8_t salt[static DISCLOSURE_SALT_BYTES]) {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    if (subject_row_block(row, details, node_id, &seq) && hashtable_find(&objects->blocks, block_hash(node_id, seq))) return true;
    return ledger_objects_carried(objects, engine, row, details) != 0 || look_showed(objects, details, salt) ||
           act_names(objects, engine, details);
}
