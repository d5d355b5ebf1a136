#include "node/engine/query/text_index_make.h"

#include "node/base/moment.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/engine/ledger/text_draft.h"
#include "node/engine/objects/roll.h"
#include "node/engine/objects/walk.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"

#include <stdlib.h>

#define TURN_BYTES     (128 * 1024) /* bytes of pages that are indexed in one turn */
#define TURN_STRETCHES 256          /* most stretches (ranges of cursors) that one turn skips because they have an index already */
#define BULK_CURSORS   1000         /* so many new items since the last look: they are arriving in bulk */
#define BULK_REST_MS   1000
#define ERASED_REST_MS 60000 /* pause before indexing again after an erasure, because further erasures often follow */

struct text_index_draft {
    uint64_t after; /* the last cursor that was read */
    struct text_index_head head;
    struct text_draft *keys;
    struct buf words, roll;
};

void text_indexer_free(struct engine *engine) {
    struct text_indexer *indexer = text_indexer_of(engine);
    if (!indexer->draft) return;
    text_draft_free(indexer->draft->keys);
    buf_free(&indexer->draft->words);
    buf_free(&indexer->draft->roll);
    free(indexer->draft);
    indexer->draft = NULL;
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

/* Adds the keys of all that ledger_match reads, and of the item's type. */
static void item_add(struct text_index_draft *draft, const struct object_view *view) {
    uint8_t room[TEXT_INDEX_TYPE_BYTES];
    const struct item *item = &view->item;
    const unsigned slice = (unsigned)(view->cursor % STORE_STRETCH_CURSORS / TEXT_INDEX_SLICE);
    text_draft_slice(draft->keys, slice);
    text_draft_seed(draft->keys, text_index_type_key(item->type, room));
    struct bytes words = view->via ? file_object_words(item, &draft->words) : ledger_words(item, &draft->words);
    uint8_t *texts = draft->head.texts + 2 * (size_t)slice;
    put_be16(texts, (uint16_t)(get_be16(texts) + (words.size > 0)));
    const bool record = person_record_type(item->type);
    while (words.size > 0 && !(text_draft_unkeyed(draft->keys) >> slice & 1))
        piece_add(draft->keys, text_keys_piece(&words), record);
    if (!particular_persons(item, on_particular, draft->keys) || draft->words.failed) draft->head.unkeyed |= 1ull << slice;
}

/* --- one stretch --- */

/* Reads pages for one turn. ERR_BUSY: more are left. */
static enum err pages_add(struct engine *engine, struct text_index_draft *draft, uint64_t end) {
    struct walk walk = {.engine = engine, .depth = WALK_STORED, .after = draft->after, .before = end, .bytes_max = TURN_BYTES};
    struct object_view view;
    while (walk_next(&walk, &view)) {
        roll_add(&draft->roll, engine, &view);
        if (walk_unwrap(&view)) item_add(draft, &view);
    }
    const enum err err = walk_end(&walk);
    draft->after = walk.after;
    return err == OK && !walk.done ? ERR_BUSY : err;
}

static void draft_store(struct engine *engine, struct text_index_draft *draft, uint64_t stretch) {
    struct buf parts[STORE_STRETCH_PARTS] = {0};
    bool failed = false;
    text_draft_shelve(draft->keys, parts);
    draft->head.unkeyed |= text_draft_unkeyed(draft->keys);
    text_index_head_write(&parts[TEXT_INDEX_HEAD], &draft->head);
    parts[ROLL_PART] = draft->roll;
    draft->roll = (struct buf){0};
    for (unsigned i = 0; i < STORE_STRETCH_PARTS; i++) failed |= parts[i].failed;
    struct store_batch *batch = failed ? NULL : store_batch_new(engine->store);
    for (unsigned i = 0; i < STORE_STRETCH_PARTS; i++) {
        if (batch) store_batch_stretch(batch, (struct stretch_part){stretch, i}, bytes_of_buf(&parts[i]));
        buf_free(&parts[i]);
    }
    if (batch) store_commit(engine->store, batch, 0);
}

/* Starts building the text index for the first stretch (range of cursors) before `end` that has none. One call examines only a
   bounded number of stretches, and so may start nothing. */
static void draft_begin(struct engine *engine, struct text_indexer *indexer, uint64_t end) {
    struct text_index_head head;
    for (size_t i = 0; text_index_head_load(engine->store, indexer->stretch, &head); i++)
        if (++indexer->stretch == end || i == TURN_STRETCHES) return;
    indexer->draft = calloc(1, sizeof *indexer->draft);
    if (indexer->draft) indexer->draft->keys = text_draft_new(engine->store);
    if (!indexer->draft || !indexer->draft->keys) {
        text_indexer_free(engine);
        indexer->stretch++;
        return;
    }
    indexer->draft->after = indexer->stretch > 0 ? indexer->stretch * STORE_STRETCH_CURSORS - 1 : 0;
    indexer->draft->head.version = text_index_version();
    roll_begin(&indexer->draft->roll);
}

void text_indexer_work(struct engine *engine) {
    struct text_indexer *indexer = text_indexer_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine), cursor_end = store_cursor_end(engine->store);
    const uint64_t end = cursor_end / STORE_STRETCH_CURSORS;
    uint64_t changed;
    if (store_stretch_changed(engine->store, &changed) && changed <= indexer->stretch) {
        text_indexer_free(engine);
        indexer->stretch = changed;
        if (indexer->due_ms <= now_ms) indexer->due_ms = now_ms + ERASED_REST_MS;
    }
    /* While a removal is being written, the pages still show what it removes. */
    if (indexer->stretch >= end || recalls_of(engine)->writing || engine->room.full) return;
    if (now_ms >= indexer->due_ms) {
        if (cursor_end > indexer->seen_cursor + BULK_CURSORS) indexer->due_ms = now_ms + BULK_REST_MS;
        indexer->seen_cursor = cursor_end;
    }
    engine_wake_at(engine, indexer->due_ms);
    if (now_ms < indexer->due_ms) return;
    if (!indexer->draft) draft_begin(engine, indexer, end);
    if (!indexer->draft) return;
    const enum err err = pages_add(engine, indexer->draft, (indexer->stretch + 1) * STORE_STRETCH_CURSORS);
    if (err == ERR_BUSY) return;
    /* A stretch with a damaged page gets no index, so that a scan meets the damage and reports it. */
    if (err == OK) draft_store(engine, indexer->draft, indexer->stretch);
    text_indexer_free(engine);
    indexer->stretch++;
}
