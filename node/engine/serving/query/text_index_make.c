#include "node/engine/serving/query/text_index_make.h"

#include "node/base/moment.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/text_draft.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/roll.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/observable.h"

#include <stdlib.h>

#define TURN_BYTES     (128 * 1024) /* bytes of pages that are indexed in one turn */
#define TURN_STRETCHES 256          /* most stretches (ranges of cursors) that one turn skips because they have an index already */
#define BULK_CURSORS   1000         /* so many new items since the last look: they are arriving in bulk */
#define BULK_REST_MS   1000
#define ERASED_REST_MS 60000 /* pause before indexing again after an erasure, because further erasures often follow */
#define LAST_MIN       1024  /* a shorter last stretch gets no index */

static void draft_free(struct text_index_draft *draft) {
    text_draft_free(draft->keys);
    buf_free(&draft->roll);
    *draft = (struct text_index_draft){0};
}

void text_indexer_free(struct engine *engine) {
    draft_free(&text_indexer_of(engine)->last);
    draft_free(&text_indexer_of(engine)->earlier);
}

/* --- one item --- */

static void piece_add(struct text_draft *keys, struct bytes piece, bool record) {
    uint64_t ms;
    const bool sign = piece.size == 1 && (piece.data[0] == ':' || piece.data[0] == ',');
    if (sign || text_draft_repeats(keys, piece, record)) return;
    if (references_is_id(piece) || moment_parse(&ms, piece))
        text_keys_literal(piece, text_draft_seed, keys);
    else
        text_keys_of(piece, record, text_draft_seed, keys);
}

static void on_particular(void *context, const struct particular *particular) {
    if (particular->kind != PARTICULAR_PERSON) return;
    piece_add(context, particular->name, true);
    text_keys_person(particular->name, particular->born, text_draft_seed, context);
}

/* Lists an own object under what the register of publications knows it by. */
static void marks_add(struct engine *engine, struct text_index_draft *draft, const struct item *item) {
    struct finding_head findings;
    uint64_t marks[REGISTER_MARKS_MAX];
    for (size_t i = register_marks(engine, item->id, marks); i-- > 0;) mark_key(marks[i], text_draft_seed, draft->keys);
    if (finding_head_pick(&findings, item)) mark_key(findings.notification, text_draft_seed, draft->keys);
    draft->head.mark_keys = text_indexer_of(engine)->mark_keys;
}

/* The text may spell a value otherwise than the node shows it. Hashes have no grams. */
static void values_add(struct text_index_draft *draft, const struct item *item, struct buf *scratch) {
    for (const struct observable *value = item->observables; value < item->observables + item->observable_count; value++) {
        if (value->kind >= OBSERVABLE_MD5 && value->kind <= OBSERVABLE_SHA512) continue;
        buf_clear(scratch);
        observable_text(scratch, *value);
        text_draft_grams(draft->keys, bytes_of_buf(scratch));
        if (scratch->failed) draft->head.unkeyed = KEYS_EVERYWHERE;
    }
}

/* Adds the keys of all that ledger_match reads, and of what a plan asks for. */
static void item_add(struct engine *engine, struct text_index_draft *draft, const struct object_view *view, struct buf *scratch) {
    const struct item *item = &view->item;
    const unsigned slice = text_index_slice(view->cursor);
    text_draft_slice(draft->keys, slice);
    item_keys(item, text_draft_seed, draft->keys);
    text_draft_grams(draft->keys, item->text);
    values_add(draft, item, scratch);
    const bool own = !view->via && agency_is_own(engine, view->author);
    mark_key(own ? TEXT_INDEX_OWN : TEXT_INDEX_OTHERS, text_draft_seed, draft->keys);
    if (own) marks_add(engine, draft, item);
    text_index_time_note(draft->head.modified, slice, item->modified_ms ? item->modified_ms : view->head.arrived_ms);
    text_index_time_note(draft->head.arrived, slice, view->head.arrived_ms);
    struct bytes words = view->via ? file_object_words(item, scratch) : ledger_words(item, scratch);
    uint8_t *texts = draft->head.texts + 2 * (size_t)slice;
    put_be16(texts, (uint16_t)(get_be16(texts) + (words.size > 0)));
    const bool record = person_record_type(item->type);
    while (words.size > 0 && !text_draft_crowded(draft->keys)) piece_add(draft->keys, text_keys_piece(&words), record);
    if (!particular_persons(item, on_particular, draft->keys) || scratch->failed) draft->head.unkeyed |= 1ull << slice;
}

/* --- one stretch --- */

static bool draft_begin(struct engine *engine, struct text_index_draft *draft, uint64_t stretch) {
    *draft = (struct text_index_draft){.keys = text_draft_new(engine->store), .stretch = stretch};
    draft->after = stretch > 0 ? stretch * STORE_STRETCH_CURSORS - 1 : 0;
    draft->head.version = text_index_version();
    if (draft->keys) roll_begin(&draft->roll);
    return draft->keys != NULL;
}

/* Reads the pages before `end` for one turn. ERR_BUSY: more are left. */
static enum err pages_add(struct engine *engine, struct text_index_draft *draft, uint64_t end) {
    struct walk walk = {.engine = engine, .depth = WALK_STORED, .after = draft->after, .before = end, .bytes_max = TURN_BYTES};
    struct object_view view;
    SCOPED struct buf scratch = {0};
    while (walk_next(&walk, &view)) {
        roll_add(&draft->roll, engine, &view);
        if (walk_unwrap(&view)) item_add(engine, draft, &view, &scratch);
    }
    const enum err err = walk_end(&walk);
    draft->after = walk.done ? end - 1 : walk.after;
    return err == OK && !walk.done ? ERR_BUSY : err;
}

static void draft_store(struct engine *engine, struct text_index_draft *draft) {
    struct buf parts[STORE_STRETCH_PARTS] = {0};
    bool failed = false;
    text_draft_shelve(draft->keys, parts);
    draft->head.unkeyed |= text_draft_unkeyed(draft->keys);
    (void)text_index_head_write(&parts[TEXT_INDEX_HEAD], &draft->head);
    parts[ROLL_PART] = draft->roll;
    draft->roll = (struct buf){0};
    for (unsigned i = 0; i < STORE_STRETCH_PARTS; i++) failed |= parts[i].failed;
    struct store_batch *batch = failed ? NULL : store_batch_new(engine->store);
    for (unsigned i = 0; i < STORE_STRETCH_PARTS; i++) {
        if (batch) store_batch_stretch(batch, (struct stretch_part){draft->stretch, i}, bytes_of_buf(&parts[i]));
        buf_free(&parts[i]);
    }
    if (batch) store_commit(engine->store, batch, 0);
}

static bool is_indexed(struct engine *engine, uint64_t stretch) {
    struct text_index_head head;
    return text_index_head_load(engine->store, stretch, &head) &&
           (head.mark_keys == 0 || head.mark_keys == text_indexer_of(engine)->mark_keys);
}

/* Works on the first complete stretch before `end` that has no index. One turn examines only a bounded number of them. */
static void complete_turn(struct engine *engine, struct text_indexer *indexer, uint64_t end) {
    for (size_t i = 0; !indexer->earlier.keys && is_indexed(engine, indexer->stretch); i++)
        if (++indexer->stretch == end || i == TURN_STRETCHES) return;
    struct text_index_draft *draft =
        indexer->last.keys && indexer->last.stretch == indexer->stretch ? &indexer->last : &indexer->earlier;
    const bool begun = draft->keys || draft_begin(engine, draft, indexer->stretch);
    const enum err err = begun ? pages_add(engine, draft, (indexer->stretch + 1) * STORE_STRETCH_CURSORS) : ERR_MEMORY;
    if (err == ERR_BUSY) return;
    /* A stretch with a damaged page gets no index, so that a scan meets the damage and reports it. */
    if (err == OK) draft_store(engine, draft);
    draft_free(draft);
    indexer->stretch++;
}

/* The cursor up to which the last stretch can be indexed now; 0: there is nothing to do. */
static uint64_t last_goal(const struct text_indexer *indexer, uint64_t cursor_end) {
    const struct text_index_draft *last = &indexer->last;
    const uint64_t goal = cursor_end - cursor_end % TEXT_INDEX_SLICE;
    if (goal % STORE_STRETCH_CURSORS < LAST_MIN || goal < indexer->failed_end) return 0;
    return !last->keys || last->after + 1 < goal ? goal : 0;
}

static void last_turn(struct engine *engine, struct text_indexer *indexer, uint64_t goal) {
    struct text_index_draft *last = &indexer->last;
    const bool begun = last->keys || draft_begin(engine, last, goal / STORE_STRETCH_CURSORS);
    const enum err err = begun ? pages_add(engine, last, goal) : ERR_MEMORY;
    if (err == OK || err == ERR_BUSY) return;
    indexer->failed_end = (last->stretch + 1) * STORE_STRETCH_CURSORS;
    draft_free(last);
}

/* Forgets what an erasure has taken away, and what a new key of the register has outdated. */
static void changes_take(struct engine *engine, struct text_indexer *indexer, uint64_t now_ms) {
    const struct stretch_range changed = store_stretches_changed(engine->store);
    const uint64_t mark_keys = register_keys(engine);
    if (mark_keys != indexer->mark_keys) {
        text_indexer_free(engine);
        indexer->mark_keys = mark_keys;
        indexer->stretch = 0;
    }
    if (changed.first <= indexer->last.stretch && indexer->last.stretch < changed.end) draft_free(&indexer->last);
    if (changed.end == 0 || changed.first > indexer->stretch) return;
    draft_free(&indexer->earlier);
    indexer->stretch = changed.first;
    if (indexer->due_ms <= now_ms) indexer->due_ms = now_ms + ERASED_REST_MS;
}

void text_indexer_work(struct engine *engine) {
    struct text_indexer *indexer = text_indexer_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), cursor_end = store_cursor_end(engine->store);
    const uint64_t end = cursor_end / STORE_STRETCH_CURSORS;
    changes_take(engine, indexer, now_ms);
    const uint64_t goal = last_goal(indexer, cursor_end);
    /* While a removal is being written, the pages still show what it removes. */
    if ((indexer->stretch >= end && goal == 0) || recalls_of(engine)->writing || engine->room.full) return;
    if (now_ms >= indexer->due_ms) {
        if (cursor_end > indexer->seen_cursor + BULK_CURSORS) indexer->due_ms = now_ms + BULK_REST_MS;
        indexer->seen_cursor = cursor_end;
    }
    engine_wake_at(engine, indexer->due_ms);
    if (now_ms < indexer->due_ms) return;
    if (indexer->stretch < end)
        complete_turn(engine, indexer, end);
    else
        last_turn(engine, indexer, goal);
}
