#include "node/apps/victims/engine/notify/finding_index.h"

#include "crypto/bisect.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/store/read_failures.h"

#include <stdlib.h>
#include <sys/param.h>

/* --- the parts --- */

struct indexed_part *finding_index_from(const struct engine *engine, uint64_t cursor) {
    const struct finding_index *index = finding_index_of(engine);
    return index->parts ? index->parts + BISECT(i, 0, index->count, index->parts[i].cursor < cursor) : NULL;
}

static struct indexed_part *part_find(const struct engine *engine, uint64_t cursor) {
    const struct finding_index *index = finding_index_of(engine);
    struct indexed_part *part = finding_index_from(engine, cursor);
    return part && part < index->parts + index->count && part->cursor == cursor ? part : NULL;
}

const struct indexed_part *finding_index_part(const struct engine *engine, uint64_t cursor) {
    const struct indexed_part *part = part_find(engine, cursor);
    return part && !part->gone ? part : NULL;
}

static void work_from(struct engine *engine, uint64_t cursor) {
    finding_index_of(engine)->next = MIN(finding_index_of(engine)->next, cursor);
    engine_wake_at(engine, 0);
}

/* One that is added counts as gone. Null: the node stops. */
static struct indexed_part *part_put(struct engine *engine, uint64_t cursor) {
    struct finding_index *index = finding_index_of(engine);
    const size_t at = BISECT(i, 0, index->count, index->parts[i].cursor < cursor);
    if (at < index->count && index->parts[at].cursor == cursor) return &index->parts[at];
    struct indexed_part *parts = array_room(index->parts, index->count, &index->capacity, sizeof *parts);
    if (!parts) {
        engine_fail(engine, "out of memory for the index of findings");
        return NULL;
    }
    index->parts = parts;
    memmove(parts + at + 1, parts + at, (index->count++ - at) * sizeof *parts);
    parts[at] = (struct indexed_part){.cursor = cursor, .gone = true};
    return &parts[at];
}

void finding_index_add(struct engine *engine, uint64_t cursor, const struct part_row *row) {
    struct indexed_part *part = part_put(engine, cursor);
    if (!part || !part->gone) return;
    part->notification = notification_key(engine, row->author, row->number);
    part->mark = row->mark;
    part->arrived_ms = row->arrived_ms;
    part->until_ms = row->until_ms;
    part->count = (uint16_t)row->count;
    part->ours = agency_is_own(engine, row->to);
    part->gone = false;
    work_from(engine, cursor);
}

static void marks_free(struct indexed_part *part) {
    free(part->marks);
    part->marks = NULL;
}

void finding_index_drop(struct engine *engine, uint64_t cursor) {
    struct indexed_part *part = part_find(engine, cursor);
    if (!part) return;
    marks_free(part);
    part->gone = true;
    work_from(engine, cursor);
}

const struct indexed_part *finding_index_marked(struct engine *engine, uint64_t cursor, const struct row_mark *marks,
                                                size_t count) {
    struct indexed_part *part = part_find(engine, cursor);
    if (!part || part->gone) return NULL;
    marks_free(part);
    part->disowning = 0;
    if (count > 0 && !(part->marks = calloc(part->count, sizeof *marks))) engine_fail(engine, "out of memory for marks");
    for (size_t i = 0; part->marks && i < count && i < part->count; i++) {
        uint8_t said[24];
        put_be64(said, i);
        put_be64(said + 8, marks[i].state);
        put_be64(said + 16, marks[i].at_ms);
        part->marks[i] = marks[i];
        if (marks[i].state == FINDING_NOT_OURS || marks[i].state == FINDING_OPEN)
            part->disowning = fnv_add(part->disowning + FNV_START, bytes_of(said, sizeof said)) | 1;
    }
    if (part->disowning != part->stamp.disowning) work_from(engine, cursor);
    return part;
}

static enum err stamp_load(void *engine, const struct stored_row *row) {
    uint64_t numbers[sizeof(struct part_stamp) / 8];
    if (row->value.size != sizeof numbers) return ERR_CORRUPT;
    struct indexed_part *part = part_put(engine, row->numbers[0]);
    if (!part) return ERR_MEMORY;
    for (size_t i = 0; i < sizeof numbers / 8; i++) numbers[i] = get_be64(row->value.data + 8 * i);
    memcpy(&part->stamp, numbers, sizeof numbers);
    part->stamped = true;
    return OK;
}

void finding_stamp_put(struct store_batch *batch, const struct indexed_part *part) {
    uint64_t numbers[sizeof part->stamp / 8];
    memcpy(numbers, &part->stamp, sizeof numbers);
    rows_put_numbers(batch, ROW_KEY(ROW_INDEXED, part->cursor), numbers, sizeof numbers / 8);
}

enum err finding_index_load(struct engine *engine) {
    enum err err = finding_refile_load(engine);
    if (err == OK) err = rows_any(engine->store, ROW_RANGE(ROW_DISOWNED), &finding_index_of(engine)->disowned);
    return err == OK ? rows_load(engine->store, ROW_RANGE(ROW_INDEXED), stamp_load, engine) : err;
}

void finding_index_wait(struct engine *engine) {
    if (finding_index_of(engine)->written) store_wait(engine->store);
    finding_index_of(engine)->written = false;
}

void finding_index_free(struct engine *engine) {
    struct finding_index *index = finding_index_of(engine);
    for (size_t i = 0; i < index->count; i++) marks_free(&index->parts[i]);
    free(index->parts);
    hashtable_free(&index->refiling.terms);
}

const uint8_t *finding_sender(const struct engine *engine, const struct object_view *view) {
    const struct indexed_part *part = agency_is_own(engine, view->author) ? part_find(engine, view->cursor) : nullptr;
    const struct notification *whole = part ? hashtable_find(&notifications_of(engine)->table, part->notification) : nullptr;
    return whole ? whole->author : view->author;
}

static bool table_is_followed(const struct engine *engine) {
    return finding_index_of(engine)->refiling.followed == constituents_of(engine)->generation;
}

bool indexed_is_current(const struct engine *engine, const struct indexed_part *part, bool owners) {
    return part->stamp.kind != 0 &&
           (!owners || (table_is_followed(engine) && part->stamp.generation == finding_index_of(engine)->refiling.filing));
}

uint64_t finding_index_current_before(const struct engine *engine) {
    const struct finding_index *index = finding_index_of(engine);
    return !table_is_followed(engine) || index->retry_ms != 0 ? 0 : index->next;
}

bool finding_index_complete(const struct engine *engine) {
    const struct indexed_part *end = finding_index_from(engine, store_cursor_end(engine->store));
    for (const struct indexed_part *part = finding_index_from(engine, finding_index_current_before(engine)); part < end; part++)
        if (part->ours && !part->gone && !indexed_is_current(engine, part, true)) return false;
    return true;
}

/* --- postings: a byte with the size of an entry, and the entries --- */

void finding_entry_write(uint8_t out[static ENTRY_BYTES], const struct finding_entry *entry) {
    out[0] = (uint8_t)entry->row;
    put_be32(out + 1, entry->span.at);
    put_be32(out + 5, entry->span.size);
    put_be64(out + 9, entry->host);
    put_be64(out + 17, entry->owner);
    put_be64(out + 25, entry->seen_ms);
    put_be32(out + 33, entry->problem);
    put_be32(out + 37, entry->essence);
}

bool posting_next(struct posting *posting, struct finding_entry *out) {
    const uint8_t *in = posting->entries.data;
    if (posting->entries.size < posting->entry_bytes) return false;
    posting->entries = bytes_of(in + posting->entry_bytes, posting->entries.size - posting->entry_bytes);
    *out = (struct finding_entry){.row = MIN(in[0], FINDINGS_ROWS_MAX - 1), .span = {get_be32(in + 1), get_be32(in + 5)}};
    if (posting->entry_bytes == ENTRY_PLACE_BYTES) return true;
    out->host = get_be64(in + 9);
    out->owner = get_be64(in + 17);
    out->seen_ms = get_be64(in + 25);
    out->problem = get_be32(in + 33);
    out->essence = get_be32(in + 37);
    return true;
}

struct visiting {
    struct engine *engine;
    posting_visit *visit;
    void *context;
    enum err err;
};

static bool on_posting(void *context, const struct stored_row *row) {
    struct visiting *visiting = context;
    const struct bytes value = row->value;
    const size_t width = value.size > 0 ? value.data[0] : 0;
    if ((width != ENTRY_BYTES && width != ENTRY_PLACE_BYTES) || (value.size - 1) % width != 0) {
        visiting->err = store_read_note(visiting->engine->store, ERR_CORRUPT);
        return false;
    }
    const struct posting posting = {row->numbers[0], finding_index_part(visiting->engine, row->numbers[1]),
                                    bytes_of(value.data + 1, value.size - 1), width};
    return !posting.part || visiting->visit(visiting->context, posting);
}

enum err postings_each(struct engine *engine, const struct row_kind *kind, uint64_t term, uint64_t cursor, posting_visit *visit,
                       void *context) {
    struct visiting visiting = {engine, visit, context, OK};
    const enum err err =
        rows_each_from(engine->store, ROW_RANGE_AS(kind, term), ROW_KEY_AS(kind, term, cursor), on_posting, &visiting);
    return err == OK ? visiting.err : err;
}

enum err finding_entry_read(struct finding_reader *reader, const struct item *item, const struct indexed_part *part,
                            struct finding_span span, struct finding *out) {
    const struct finding_span columns = {(uint32_t)(part->stamp.columns >> 32), (uint32_t)part->stamp.columns};
    return finding_reader_pick(reader, item, columns, span, out);
}

uint32_t finding_essence_key(struct engine *engine, const uint8_t *author, const struct finding *row) {
    SCOPED struct buf essence = {0};
    buf_put_raw(&essence, author, AGENCY_ID_BYTES);
    finding_essence(&essence, row);
    if (essence.failed) engine_fail(engine, "out of memory for findings");
    const uint64_t key = store_id_mark(engine->store, bytes_of_buf(&essence));
    return (uint32_t)(key >> 32);
}
