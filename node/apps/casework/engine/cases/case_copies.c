#include "node/apps/casework/engine/cases/case_copies.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/roles.h"
#include "node/formats/values/values_within.h"

#define TURN_RECORDS 64
#define ALL_EVERY_MS HOUR_MS /* a revoked node's objects end without leaving the store */

SCHEMA(case_source, IS(1), FIXED(author), STR(id, 1, ITEM_ID_BYTES_MAX), FIXED(node_id));

static bool source_next(const struct engine *engine, const struct case_row *record, uint32_t *at, struct case_row *out) {
    while (case_row_about(engine, record, at, out))
        if (out->kind == NOTE_SOURCE) return true;
    return false;
}

bool case_is_copy(const struct engine *engine, const struct case_row *record) {
    return source_next(engine, record, &(uint32_t){0}, &(struct case_row){0});
}

/* --- finding the sources --- */

/* Appends a struct case_source for each, and returns their number. */
static size_t sources_find(struct buf *out, struct engine *engine, const struct client *client, const struct item *item,
                           bool exported) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .backwards = true, .past_damage = true};
    struct object_view view;
    struct sight sight;
    size_t count = 0;
    bool own = false;
    const bool by_value = exported && item->observable_count > 0;
    if (!by_value && item->modified_ms == 0) return 0; /* an observable's id follows from its value, whoever writes it */
    sight_of_person(&sight, engine, &client->principal);
    walk_find(&walk, by_value ? item->observables[0] : found_id(item->id));
    while (!own && count < CASE_SOURCES_MAX && walk_next(&walk, &view)) {
        const bool same = by_value ? values_within(item, &view.item)
                                   : bytes_equal(view.item.id, item->id) && view.item.modified_ms == item->modified_ms;
        if (!same || !sight_shows(&sight, &view)) continue;
        struct case_source source = {.id = view.item.id};
        memcpy(source.author, view.author, AGENCY_ID_BYTES);
        memcpy(source.node_id, engine->node_id, NODE_ID_BYTES);
        own = agency_is_own(engine, view.author);
        count += case_source_write(out, &source) == OK;
    }
    out->failed |= walk_end(&walk) != OK;
    return own ? 0 : count;
}

enum err case_sources_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                          const struct case_row *record, bool exported) {
    struct case_row row;
    struct case_source source;
    SCOPED struct buf sources = {0};
    struct item item;
    uint8_t hash[HASH_BYTES];
    enum err err = item_decode(&item, record->body);
    const size_t count = err == OK ? sources_find(&sources, engine, client, &item, exported) : 0;
    if (err == OK) err = buf_result(&sources);
    while (err == OK && source_next(engine, record, &(uint32_t){0}, &row))
        err = case_row_remove(engine, batch, row.case_id, row.kind, row.key);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&sources));
    for (size_t i = 0; err == OK && i < count; i++) {
        const uint8_t *begin = reader.cursor.at;
        if (!schema_next(&source, case_source_schema(), &reader)) break;
        row = (struct case_row){.kind = NOTE_SOURCE, .about = bytes_of(record->key, CASE_KEY_BYTES)};
        row.body = bytes_of(begin, (size_t)(reader.cursor.at - begin));
        hash_of(hash, "comity-case-source", row.about, row.body);
        memcpy(row.case_id, record->case_id, CASE_ID_BYTES);
        memcpy(row.key, hash, CASE_KEY_BYTES);
        err = case_row_put(engine, batch, &row);
    }
    return err;
}

/* --- following them --- */

enum source_state { SOURCE_ENDED, SOURCE_UNKNOWN, SOURCE_HELD };

static uint64_t left_mark(const struct engine *engine, const uint8_t *author, struct bytes id) {
    return store_id_mark(engine->store, id) ^ get_be64(author);
}

/* A source has also ended for its copy if a later version lacks what was copied. */
static enum source_state source_look(struct object_view *view, struct engine *engine, const struct case_source *source,
                                     const struct item *copy) {
    const enum err err = object_view_newest(engine, view, source->id, source->author);
    if (err == OK) {
        const bool corrected =
            bytes_equal(view->item.id, copy->id) && view->item.modified_ms > copy->modified_ms && correction_is(view->item.text);
        return corrected || !values_within(copy, &view->item) ? SOURCE_ENDED : SOURCE_HELD;
    }
    if (err != ERR_NOT_FOUND) return SOURCE_UNKNOWN;
    const struct stored_versions stored = stored_versions(engine, source->id);
    for (size_t i = 0; i < stored.count; i++)
        if (memcmp(stored.list[i].author, source->author, AGENCY_ID_BYTES) == 0) return SOURCE_ENDED;
    const bool had = memcmp(source->node_id, engine->node_id, NODE_ID_BYTES) == 0 ||
                     inflight_has(&case_copies_of(engine)->left, left_mark(engine, source->author, source->id));
    return had ? SOURCE_ENDED : SOURCE_UNKNOWN;
}

/* Replaces `out` by the copy with its source's label, marks and roles added. Marks that contradict each other make it TLP:RED. */
static enum err terms_take(struct buf *out, struct item copy, const struct item *source) {
    struct marks marks, inherited;
    SCOPED struct buf encoded = {0}, text = {0};
    const unsigned had = roles_of(copy.text), roles = had | roles_of(source->text);
    const bool joined = marks_decode(&marks, copy.marks) == OK && marks_decode(&inherited, source->marks) == OK &&
                        marking_derive(&marks, &inherited) && (marks_empty(&marks) || marks_write(&encoded, &marks) == OK);
    copy.tlp = joined ? tlp_stricter(copy.tlp, source->tlp) : TLP_RED;
    if (joined) copy.marks = bytes_of_buf(&encoded);
    if (roles != had && roles_set(&text, copy.text, roles)) copy.text = bytes_of_buf(&text);
    buf_clear(out);
    return text.failed ? ERR_MEMORY : item_encode(out, &copy);
}

/* Of several sources, the one with the weakest label gives its terms. Returns whether the record was removed. */
static bool copy_follow(struct engine *engine, struct store_batch *batch, struct case_row record) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct object_view view;
    struct case_source source;
    struct case_row row;
    SCOPED struct buf body = {0};
    struct item copy;
    enum tlp weakest = TLP_NONE;
    bool lives = false;
    enum err err = item_decode(&copy, record.body);
    for (uint32_t at = 0; err == OK && source_next(engine, &record, &at, &row);) {
        const enum source_state state =
            case_source_read(&source, row.body) ? source_look(&view, engine, &source, &copy) : SOURCE_UNKNOWN;
        lives |= state != SOURCE_ENDED;
        if (state != SOURCE_HELD || (weakest != TLP_NONE && view.item.tlp >= weakest)) continue;
        weakest = view.item.tlp;
        err = terms_take(&body, copy, &view.item);
    }
    if (err == OK) err = store_read_since(engine->store, reads);
    const bool changed = body.size > 0 && !bytes_equal(bytes_of_buf(&body), record.body);
    if (err == OK && !lives) err = own_record_remove(engine, batch, &record);
    record.body = bytes_of_buf(&body);
    if (err == OK && changed) err = case_row_put(engine, batch, &record);
    if (err != OK) case_copies_of(engine)->all_ms = engine_monotonic_ms(engine) + STORED_RETRY_MS;
    return err == OK && !lives;
}

static void pass_turn(struct engine *engine, struct store_batch *batch) {
    struct case_copies *copies = case_copies_of(engine);
    struct case_source source;
    struct case_row row, record;
    struct case_file file;
    for (size_t looked = 0; looked < TURN_RECORDS && copies->under_way;) {
        copies->under_way = case_row_next(engine, NULL, NOTE_SOURCE, &copies->after, &row);
        if (!copies->under_way) copies->known = copies->after;
        if (!copies->under_way || row.about.size != CASE_KEY_BYTES || !case_source_read(&source, row.body)) continue;
        const uint64_t mark = store_id_mark(engine->store, source.id);
        if (copies->after <= copies->known && !inflight_has(&copies->passing, mark)) continue;
        (void)inflight_add(&copies->watched, mark);
        looked++;
        if (!case_row_find(engine, row.case_id, CASE_ROW_RECORD, row.about.data, &record)) continue;
        if (copy_follow(engine, batch, record) && case_of_id(engine, row.case_id, &file)) {
            char name[CASE_NAME_BYTES_MAX + 3];
            case_name_quoted(name, file.name);
            ledger_act_of(engine, batch, NULL, "case copy ended", name, case_secrecy(&file));
        }
    }
}

void case_copies_work(struct engine *engine) {
    struct case_copies *copies = case_copies_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    /* A restored node has yet to get back what it lacks. */
    if (engine->replaying || engine->unbriefed || !store_terms_ready(engine->store)) return;
    if (!copies->under_way) {
        if (now_ms >= copies->all_ms) copies->known = 0;
        if (now_ms >= copies->all_ms) copies->all_ms = now_ms + ALL_EVERY_MS;
        struct case_row row;
        copies->after = copies->known;
        const bool added = case_row_next(engine, NULL, NOTE_SOURCE, &copies->after, &row);
        if (!added) copies->known = copies->after;
        if (!added && !copies->due) return;
        inflight_free(&copies->passing);
        copies->passing = copies->touched;
        copies->touched = (struct inflight){0};
        copies->after = copies->due ? 0 : copies->known;
        copies->due = false;
        copies->under_way = true;
    }
    engine_settle(engine); /* an object is announced before it is in the store */
    struct store_batch *batch = store_batch_new(engine->store);
    pass_turn(engine, batch);
    store_commit(engine->store, batch, 0);
    engine_wake_at(engine, 0);
}

static bool source_touch(struct engine *engine, struct bytes id) {
    struct case_copies *copies = case_copies_of(engine);
    if (copies->watched.marks.count == 0) return false;
    const uint64_t mark = store_id_mark(engine->store, id);
    if (!inflight_has(&copies->watched, mark)) return false;
    (void)inflight_add(&copies->touched, mark);
    copies->due = true;
    engine_wake_at(engine, 0);
    return true;
}

void case_copies_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (case_copies_of(engine)->watched.marks.count == 0) return;
    struct object_view view = {.item = *object->item};
    if (walk_unwrap(&view)) (void)source_touch(engine, view.item.id);
}

void case_copies_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    if (source_touch(engine, object->item->id))
        (void)inflight_add(&case_copies_of(engine)->left, left_mark(engine, object->author, object->item->id));
}

void case_copies_free(struct engine *engine) {
    struct case_copies *copies = case_copies_of(engine);
    inflight_free(&copies->watched);
    inflight_free(&copies->left);
    inflight_free(&copies->touched);
    inflight_free(&copies->passing);
}
