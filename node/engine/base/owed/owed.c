#include "node/engine/base/owed/owed.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>

/* number of bytes of an agency's id that go into the store keys of the objects still to be sent to that agency */
#define HEAD_BYTES (1 + 1 + 4 + AGENCY_ID_BYTES)
/* To record that an object must still be sent to an agency, this many of the most recently noted ranges of store positions are
   searched for one that the object can extend. */
#define NOTES_LOOKED 64

/* The bits of a row's flags that are no enum owed_reason. */
enum { NAMED = 1, GROUP_SET = 16, EXCEPTION = 64 };

const uint8_t OWED_EVERYBODY[AGENCY_ID_BYTES] = {0};
const uint8_t OWED_COPIES[AGENCY_ID_BYTES] = {1};

/* --- each agency's list of objects still to be sent --- */

static struct owed_list *list_find(const struct owed *owed, const uint8_t *agency_id) {
    for (size_t i = 0; i < owed->count; i++)
        if (memcmp(owed->lists[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &owed->lists[i];
    return NULL;
}

const struct owed_list *owed_list_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return list_find(owed_of(engine), agency_id);
}

static struct owed_list *list_make(struct engine *engine, const uint8_t *agency_id) {
    struct owed *owed = owed_of(engine);
    struct owed_list *list = list_find(owed, agency_id);
    if (list) return list;
    struct owed_list *grown = array_room(owed->lists, owed->count, &owed->capacity, sizeof *grown);
    if (!grown) return NULL;
    owed->lists = grown;
    list = &owed->lists[owed->count++];
    *list = (struct owed_list){0};
    memcpy(list->agency_id, agency_id, AGENCY_ID_BYTES);
    return list;
}

static bool is_reserved(const uint8_t *id) {
    return memcmp(id, OWED_EVERYBODY, AGENCY_ID_BYTES) == 0 || memcmp(id, OWED_COPIES, AGENCY_ID_BYTES) == 0;
}

bool owed_is_set(const struct owed_list *list) { return list->set || is_reserved(list->agency_id); }

bool owed_row_is_set(struct bytes row) {
    struct owed_row read;
    return owed_row_read(&read, row) && ((read.flags & GROUP_SET) || is_reserved(read.agency_id));
}

static void row_count(struct owed_list *list, unsigned flags) {
    if (list->rows++ == 0) list->history = list->other = false;
    list->set = flags & GROUP_SET;
    *(flags & OWED_GROUP_HISTORY ? &list->history : &list->other) = true;
}

bool owed_has(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor) {
    const struct owed_list *list = list_find(owed_of(engine), agency_id);
    return list && spans_has(&list->spans, cursor);
}

bool owed_is_copy(const struct engine *engine, uint64_t cursor) {
    const struct owed *owed = owed_of(engine);
    return owed->count > 0 && spans_has(&owed->lists->spans, cursor);
}

/* --- stored rows --- */

LAYOUT_OF(owed_row, owed_row, IS8(1), U8(flags), U32(word_bytes), FIXED(agency_id));

bool owed_row_read(struct owed_row *out, struct bytes row) {
    struct pack_reader reader = pack_reader_of(row);
    if (!schema_next(out, owed_row_schema(), &reader)) return false;
    out->terms = (struct owed_terms){out->flags & ~(unsigned)(NAMED | GROUP_SET | EXCEPTION), out->flags & NAMED,
                                     out->flags & EXCEPTION, cursor_take(&reader.cursor, out->word_bytes)};
    out->runs = reader.cursor;
    return !out->runs.failed && out->runs.left % 16 == 0;
}

static void row_keep(struct engine *engine, struct store_batch *batch, const struct owed_list *list, uint64_t number,
                     unsigned flags, struct bytes word, const struct span *runs, size_t count) {
    struct owed_row head = {.flags = flags, .word_bytes = (uint32_t)word.size};
    SCOPED struct buf row = {0};
    memcpy(head.agency_id, list->agency_id, AGENCY_ID_BYTES);
    (void)schema_write(&row, owed_row_schema(), &head);
    buf_put(&row, word);
    for (size_t i = 0; i < count; i++) {
        buf_put_u64(&row, runs[i].from);
        buf_put_u64(&row, runs[i].until);
    }
    rows_put(batch, ROW_KEY(ROW_OWED, list->agency_id, number), bytes_of_buf(&row));
    if (row.failed) engine_fail(engine, "out of memory for the objects owed to an agency");
}

/* Adds ranges of store positions to the last stored row of the objects that an agency must still get. Publications are stored
   consecutively, so usually the row's last range just grows. False: the row has other flags, or is full. */
static bool row_grow(struct owed_list *list, unsigned flags, const struct span *runs, size_t count) {
    if (list->number == 0 || list->flags != flags) return false;
    struct span *last = &list->runs[list->run_count - 1];
    if (count == 1 && last->until == runs->from) {
        last->until = runs->until;
        return true;
    }
    if (list->run_count + count > OWED_RUNS_MAX) return false;
    memcpy(list->runs + list->run_count, runs, count * sizeof *runs);
    list->run_count += count;
    return true;
}

static void runs_add(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, unsigned flags, struct bytes word,
                     const struct span *runs, size_t count) {
    struct owed *owed = owed_of(engine);
    struct owed_list *list = list_make(engine, agency_id);
    bool kept = list != NULL;
    if (count == 0) return;
    for (size_t i = 0; i < count && kept; i++) kept = spans_add(&list->spans, runs[i].from, runs[i].until) == OK;
    if (!kept) {
        engine_fail(engine, "out of memory for the objects owed to an agency");
        return;
    }
    list->added = true;
    if (word.size == 0 && row_grow(list, flags, runs, count)) {
        row_keep(engine, batch, list, list->number, flags, word, list->runs, list->run_count);
        return;
    }
    uint64_t number = owed->next++;
    row_keep(engine, batch, list, number, flags, word, runs, count);
    row_count(list, flags);
    if (word.size > 0 || count > OWED_RUNS_MAX) return;
    list->number = number;
    list->flags = flags;
    list->run_count = count;
    memcpy(list->runs, runs, count * sizeof *runs);
}

void owed_add(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
              struct owed_terms terms, const struct span *runs, size_t count) {
    const unsigned flags = terms.reason | (terms.named ? NAMED : 0) | (terms.exception ? EXCEPTION : 0);
    runs_add(engine, batch, agency_id, flags, terms.withheld, runs, count);
}

void owed_file(struct engine *engine, struct store_batch *batch, const uint8_t set[static AGENCY_ID_BYTES], struct bytes withheld,
               const struct span *runs, size_t count) {
    runs_add(engine, batch, set, is_reserved(set) ? 0 : GROUP_SET, withheld, runs, count);
}

void owed_left(struct engine *engine, struct store_batch *batch, uint64_t number, struct bytes row, const struct span *runs,
               size_t count) {
    struct owed_row owed;
    if (!owed_row_read(&owed, row)) return;
    struct owed_list *list = list_find(owed_of(engine), owed.agency_id);
    if (!list) return;
    if (count > 0) {
        row_keep(engine, batch, list, number, owed.flags, owed.terms.withheld, runs, count);
        return;
    }
    while (owed.runs.left > 0) {
        uint64_t from = cursor_u64(&owed.runs), until = cursor_u64(&owed.runs);
        if (spans_remove(&list->spans, from, until) != OK) engine_fail(engine, "out of memory for the objects owed to an agency");
    }
    if (list->rows > 0) list->rows--;
    rows_drop(batch, ROW_KEY(ROW_OWED, owed.agency_id, number));
}

static bool row_load(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    struct owed *owed = owed_of(engine);
    struct owed_row row;
    uint64_t number = stored->numbers[0];
    if (number >= owed->next) owed->next = number + 1;
    if (!owed_row_read(&row, stored->value)) {
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a row in the list of objects owed to an agency cannot be read");
        return true;
    }
    struct owed_list *list = list_make(engine, row.agency_id);
    bool kept = list != NULL;
    while (kept && row.runs.left > 0) {
        uint64_t from = cursor_u64(&row.runs), until = cursor_u64(&row.runs);
        kept = spans_add(&list->spans, from, until) == OK;
    }
    if (kept)
        row_count(list, row.flags);
    else
        engine_fail(engine, "out of memory for the objects owed to agencies");
    return kept;
}

enum err owed_load(struct engine *engine) {
    owed_of(engine)->next = 1;
    if (!list_make(engine, OWED_COPIES)) return ERR_MEMORY;
    return rows_each(engine->store, ROW_RANGE(ROW_OWED), row_load, engine);
}

void owed_free(struct engine *engine) {
    struct owed *owed = owed_of(engine);
    for (size_t i = 0; i < owed->count; i++) spans_free(&owed->lists[i].spans);
    free(owed->lists);
    *owed = (struct owed){0};
}

void owed_note(struct buf *notes, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t cursor) {
    struct owed_note fresh = {.run = {cursor, cursor + 1}};
    for (size_t i = 0; i < NOTES_LOOKED && (i + 1) * sizeof fresh <= notes->size; i++) {
        struct owed_note *note = (struct owed_note *)(void *)(notes->data + notes->size) - (i + 1);
        if (memcmp(note->agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (note->run.until != cursor) break;
        note->run.until++;
        return;
    }
    memcpy(fresh.agency_id, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(notes, &fresh, sizeof fresh);
}
