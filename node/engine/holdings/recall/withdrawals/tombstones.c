#include "node/engine/holdings/recall/withdrawals/tombstones.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/withdrawals/footprints.h"
#include "node/formats/stix/sensitive.h"
#include "node/engine/holdings/recall/withdrawals/asserted.h"
#include "node/engine/base/policy/reading_facts.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/old_warnings.h"
#include "node/formats/stix/properties.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/policy/secrecy_of.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define TICK_ROWS  16384        /* approximate number of rows deleted in one tick */
#define ROWS_BYTES (32 * 1024)  /* size of a chunk of rows */
#define LIFE_ROWS  (1ull << 32) /* row numbers in one life of a store */
/* Node marks, in the lower half of a life's number. The first node of an agency starts without a mark. */
#define LIFE_MARKS (1ull << 16)

static const char *const cause_names[TOMBSTONE_CAUSE_END] = {
    [TOMBSTONE_RECALL] = "recall",   [TOMBSTONE_EXPIRY] = "expiry", [TOMBSTONE_RETENTION] = "retention",
    [TOMBSTONE_ERASURE] = "erasure", [TOMBSTONE_GROUP] = "group",   [TOMBSTONE_NEWER] = "newer",
    [TOMBSTONE_REVOKED] = "revoked",
};

const char *tombstone_cause_name(enum tombstone_cause cause) {
    return (unsigned)cause < TOMBSTONE_CAUSE_END ? cause_names[cause] : NULL;
}

/* --- a row: the fields below, then the id of the object's group and the UUID of its MISP event, if it has them --- */

LAYOUT_OF(tombstone_row, tombstone_row, IS8(1), U8(cause, TOMBSTONE_RECALL, TOMBSTONE_CAUSE_END - 1), U8(tlp, 0, TLP_RED),
          U16(asserted), U16(exits), U64(time_ms), U64(cursor), FIXED(author), CHARS8(type), CHARS8(id));

void tombstone_row_write(struct buf *out, const struct tombstone_row *row) {
    (void)schema_write(out, tombstone_row_schema(), row);
    if (row->grouped) buf_put_raw(out, row->group, HASH_BYTES);
    if (row->of_event) buf_put_raw(out, row->event, UUID_BYTES);
}

enum err tombstone_row_read(struct tombstone_row *out, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    struct cursor *in = &reader.cursor;
    if (!schema_next(out, tombstone_row_schema(), &reader) || !out->type[0] || !out->id[0]) return ERR_FORMAT;
    out->grouped = in->left >= HASH_BYTES;
    if (out->grouped) cursor_copy(in, out->group, HASH_BYTES);
    out->of_event = in->left > 0; /* older rows have no event */
    if (out->of_event) cursor_copy(in, out->event, UUID_BYTES);
    return cursor_done(in) ? OK : ERR_FORMAT;
}

/* --- first and last --- */

static void ends_put(struct store_batch *batch, uint64_t first, uint64_t last) {
    rows_put_numbers(batch, ROW_KEY(ROW_TOMBSTONE_RANGE), (uint64_t[]){first, last}, 2);
}

/* Rows of an earlier life stay until they are pruned, but no position among them is valid. */
static void first_set(struct tombstones *gone, uint64_t first) {
    const uint64_t life_first = gone->last / LIFE_ROWS * LIFE_ROWS + 1;
    gone->first = first > life_first ? first : life_first;
}

enum err tombstones_load(struct engine *engine) {
    struct tombstones *gone = tombstones_of(engine);
    struct buf value = {0};
    uint64_t ends[2] = {1, 0};
    enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_TOMBSTONE_RANGE), ends, 2, NULL);
    *gone = (struct tombstones){.last = ends[1], .next = ends[1] + 1};
    first_set(gone, ends[0]);
    if (err == OK) err = rows_get(engine->store, ROW_KEY(ROW_FENCES), &value, NULL);
    if (err == OK && (value.size % 8 != 0 || value.size > sizeof gone->fences)) err = ERR_CORRUPT;
    for (size_t i = 0; err == OK && i < value.size / 8; i++) gone->fences[i] = get_be64(value.data + 8 * i);
    buf_free(&value);
    if (err == OK) err = visibility_load(engine);
    return err == OK ? revocation_load(engine) : err;
}

/* Returns this node's next life number: different from those of other nodes, and higher than the previous one. */
static uint64_t life_next(const struct engine *engine, uint64_t life) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-position", bytes_of(engine->node_id, NODE_ID_BYTES), bytes_of(NULL, 0));
    uint64_t next = life / LIFE_MARKS * LIFE_MARKS + (get_be16(hash) | 1);
    return next > life ? next : next + LIFE_MARKS;
}

void tombstones_anew(struct engine *engine, struct store_batch *batch) {
    struct tombstones *gone = tombstones_of(engine);
    gone->last = life_next(engine, gone->last / LIFE_ROWS) * LIFE_ROWS;
    gone->first = gone->next = gone->last + 1;
    ends_put(batch, gone->first, gone->last);
}

bool tombstones_marked(const struct tombstones *gone) { return gone->last >= LIFE_ROWS; }

bool tombstones_same_life(const struct tombstones *gone, uint64_t at) { return at / LIFE_ROWS == gone->last / LIFE_ROWS; }

uint64_t tombstones_elsewhere(const struct tombstones *gone) { return gone->last + LIFE_ROWS; }

void tombstones_free(struct engine *engine) {
    buf_free(&tombstones_of(engine)->rows);
    buf_free(&tombstones_of(engine)->terms);
    buf_free(&tombstones_of(engine)->awaited);
    free(node_cuts_of(engine)->list);
    *node_cuts_of(engine) = (struct node_cuts){0};
}

/* --- adding rows --- */

/* Returns the exits that showed this object. Decides as if the object had not expired and its group had not ended. */
static unsigned exits_ask(struct engine *engine, const struct item *item, const uint8_t *author, const struct permit *grant) {
    const bool foreign = memcmp(author, engine->agency_id, AGENCY_ID_BYTES) != 0;
    struct marks marks;
    struct policy_facts facts;
    struct verdict verdict;
    unsigned exits = 0;
    if (marks_decode(&marks, item->marks) != OK) return 0;
    marks.iep.end_ms = 0;
    marks.group = bytes_of(NULL, 0);
    struct policy_object object = {.tlp = item->tlp, .id = item->id, .type = item->type, .marks = &marks, .foreign = foreign};
    if (item->marks.size == 0 || marks_empty(&marks)) object.marks = NULL;
    for (int exit = POLICY_LOCAL; exit < POLICY_EXIT_END; exit++) {
        if (engine->policy.exits[exit].closed) continue;
        policy_context_fill(&facts, engine, (enum policy_exit)exit, NULL);
        if (marks.retain_until_ms != 0) marks.retain_until_ms = facts.context.now_ms + 1; /* personal data must have one */
        const struct policy_facts *reading = reading_facts(engine, &facts, &marks, author, grant);
        policy_decide(&verdict, &object, &reading->reader, &reading->context);
        if (verdict.allow) exits |= 1u << exit;
    }
    return exits;
}

/* Thousands of objects that expire together have the same markings, so the last decision is cached. */
unsigned tombstones_exits(struct engine *engine, const struct page_head *head, const struct item *item, const uint8_t *author,
                          const struct permit *grant) {
    struct marks marks;
    struct tombstones *gone = tombstones_of(engine);
    bool foreign = memcmp(author, engine->agency_id, AGENCY_ID_BYTES) != 0;
    if (marks_decode(&marks, item->marks) != OK || groups_shut_out(engine, marks.group, author, head->arrived_ms)) return 0;
    if (reading_facts_needed(&marks)) return exits_ask(engine, item, author, grant); /* the author matters too */
    if (gone->decision_set && gone->decision_tlp == item->tlp && gone->decision_foreign == foreign &&
        bytes_equal(bytes_of(gone->decision_marks, gone->decision_marks_bytes), item->marks))
        return gone->decided;
    unsigned exits = exits_ask(engine, item, author, grant);
    gone->decision_set = item->marks.size <= sizeof gone->decision_marks;
    if (!gone->decision_set) return exits;
    gone->decision_tlp = item->tlp;
    gone->decision_foreign = foreign;
    gone->decision_marks_bytes = item->marks.size;
    if (item->marks.size > 0) memcpy(gone->decision_marks, item->marks.data, item->marks.size);
    gone->decided = exits;
    return exits;
}

static void chunk_put(struct engine *engine, struct store_batch *batch) {
    struct tombstones *gone = tombstones_of(engine);
    if (gone->rows.size == 0 && !gone->rows.failed) return;
    if (gone->rows.failed) engine_fail(engine, "out of memory while objects are removed");
    rows_put(batch, ROW_KEY(ROW_TOMBSTONES, gone->next - 1), bytes_of_buf(&gone->rows));
    buf_clear(&gone->rows);
}

static void group_put(struct tombstone_row *row, const struct item *item) {
    struct marks marks;
    row->grouped = item->marks.size > 0 && marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    if (row->grouped) memcpy(row->group, marks.group.data, HASH_BYTES);
}

bool tombstone_within(const struct engine *engine, const struct tombstone_row *row, const struct scope *scope) {
    const struct bytes group = bytes_of(row->group, row->grouped ? HASH_BYTES : 0);
    const unsigned kinds = sensitive_type(bytes_of_text(row->type)) | secrecy_group_kinds(engine, group) |
                           (row->exits & TOMBSTONE_DISCUSSION ? GETS_DISCUSSIONS : 0u) |
                           (row->exits & TOMBSTONE_PERSONAL ? GETS_PERSONAL : 0u);
    return scope_takes(scope, group) && (scope->earlier || (scope->withheld & kinds) == 0);
}

/* The time of the next row: now, or as much later as tombstone_added_us needs. */
static uint64_t row_time_ms(struct engine *engine) {
    struct tombstones *gone = tombstones_of(engine);
    const uint64_t now_ms = engine_wall_ms(engine), added_ms = (engine->added_next_us + 999) / 1000;
    gone->row_ms += gone->next % 1000 == 0;
    if (gone->row_ms < now_ms) gone->row_ms = now_ms;
    if (gone->row_ms < added_ms) gone->row_ms = added_ms;
    return gone->row_ms;
}

static void row_add(struct engine *engine, struct store_batch *batch, const struct withdrawn *object, const struct permit *grant,
                    enum tombstone_cause cause) {
    const struct item *item = object->item;
    struct tombstone_row row = {.cursor = object->cursor, .cause = cause, .tlp = item->tlp};
    struct buf *rows = &tombstones_of(engine)->rows;
    row.exits = tombstones_exits(engine, object->head, item, object->author, grant);
    if (row.exits == 0) return; /* no exit showed it */
    row.time_ms = row_time_ms(engine);
    const unsigned kinds = sensitive_itself(item) & ~old_warning_spared(engine, item, object->cursor);
    row.exits |= (kinds & GETS_DISCUSSIONS ? TOMBSTONE_DISCUSSION : 0) | (kinds & GETS_PERSONAL ? TOMBSTONE_PERSONAL : 0);
    row.asserted = TOMBSTONE_ASSERTED | asserted_exits(engine, object->cursor, item, object->author);
    group_put(&row, item);
    uint8_t event[UUID_CHARS];
    row.of_event = uuid_parse(row.event, property_event(item->text, event));
    memcpy(row.author, object->author, AGENCY_ID_BYTES);
    memcpy(row.type, item->type.data, item->type.size);
    memcpy(row.id, item->id.data, item->id.size);
    size_t at = rows->size;
    buf_put_u16(rows, 0);
    tombstone_row_write(rows, &row);
    if (!rows->failed) put_be16(rows->data + at, (uint16_t)(rows->size - at - 2));
    tombstones_of(engine)->next++;
    if (rows->size >= ROWS_BYTES || rows->failed) chunk_put(engine, batch);
}

/* `stays`: the item is only hidden, and stays in its page. */
static void end_tell(struct engine *engine, struct store_batch *batch, const struct arrived *stored, enum tombstone_cause cause,
                     bool stays) {
    const struct item *item = stored->item;
    struct share_facts facts;
    struct item original;
    const bool passed_on = bytes_equal_text(item->type, SHARE_TYPE);
    if (passed_on && share_read(&facts, &original, item->text) != OK) return;
    struct page_head own = *stored->head;
    kept_head(engine, &own, item);
    const struct withdrawn object = {&own, passed_on ? facts.object.entry.agency_id : own.agency_id, stored->cursor,
                                     passed_on ? &original : item, cause};
    if (!stays) footprints_note(engine, batch, &object);
    if (owed_is_copy(engine, stored->cursor)) return;
    (stays ? modules_hidden : modules_withdrawn)(engine, batch, &object);
    if (!statement_is(object.item->type))
        row_add(engine, batch, &object, passed_on && facts.permitted ? &facts.grant : NULL, cause);
}

void tombstones_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t cursor,
                     const struct item *item, enum tombstone_cause cause) {
    end_tell(engine, batch, &(struct arrived){head, cursor, item}, cause, false);
}

void tombstones_hidden(struct engine *engine, struct store_batch *batch, uint64_t cursor, enum tombstone_cause cause) {
    struct buf copy = {0};
    struct page_head head;
    struct item item;
    struct bytes encoded;
    if (store_item(engine->store, cursor, &head, &item, &encoded) == OK) buf_put(&copy, encoded); /* other pages are read */
    if (copy.size > 0 && item_decode(&item, bytes_of_buf(&copy)) == OK)
        end_tell(engine, batch, &(struct arrived){&head, cursor, &item}, cause, true);
    buf_free(&copy);
}

void tombstones_seal(struct engine *engine, struct store_batch *batch) {
    const struct tombstones *gone = tombstones_of(engine);
    chunk_put(engine, batch);
    if (gone->next > gone->last + 1) ends_put(batch, gone->first, gone->next - 1);
    if (engine->added_next_us < (gone->row_ms + 1) * 1000) engine->added_next_us = (gone->row_ms + 1) * 1000;
}

void tombstones_dropped(struct engine *engine) {
    tombstones_of(engine)->next = tombstones_of(engine)->last + 1;
    buf_clear(&tombstones_of(engine)->rows);
}

void tombstones_stored(struct engine *engine) { tombstones_of(engine)->last = tombstones_of(engine)->next - 1; }

/* --- fences --- */

uint64_t tombstones_number(struct tombstones *gone) {
    assert(gone->next == gone->last + 1 && gone->rows.size == 0);
    return gone->next++;
}

void tombstones_fence(struct engine *engine, struct store_batch *batch, unsigned exits) {
    struct tombstones *gone = tombstones_of(engine);
    uint64_t number = tombstones_number(gone);
    for (int exit = 0; exit < POLICY_EXIT_END; exit++)
        if ((exits >> exit) & 1) gone->fences[exit] = number;
    /* A one-way link needs no fence of its own, and 0.4.0 takes a longer row for damage. */
    rows_put_numbers(batch, ROW_KEY(ROW_FENCES), gone->fences, POLICY_ONEWAY);
    withdraw_commit(engine, batch);
}

bool tombstones_fenced(const struct tombstones *gone, enum policy_exit exit, uint64_t at) {
    uint64_t fence = (unsigned)exit < POLICY_EXIT_END ? gone->fences[exit] : 0;
    return fence <= gone->last && at < fence;
}

/* --- reading --- */

struct walk {
    tombstone_visit *visit;
    void *context;
    uint64_t after, last;
    enum err err;
};

/* Counts the rows in a chunk; 0: the chunk is truncated. */
static uint64_t rows_count(struct bytes value) {
    struct cursor in = cursor_of(value);
    uint64_t count = 0;
    for (; in.left > 0; count++) (void)cursor_take(&in, cursor_u16(&in));
    return in.failed ? 0 : count;
}

static bool rows_visit(void *context, const struct stored_row *stored) {
    struct walk *walk = context;
    struct cursor in = cursor_of(stored->value);
    uint64_t count = rows_count(stored->value), number = stored->numbers[0] - count;
    if (count == 0 || stored->numbers[0] < count) walk->err = ERR_CORRUPT;
    while (walk->err == OK && in.left > 0) {
        struct tombstone_row row;
        struct bytes text = cursor_take(&in, cursor_u16(&in));
        if (++number > walk->last) return false;
        if (number <= walk->after) continue;
        walk->err = tombstone_row_read(&row, text) == OK ? OK : ERR_CORRUPT;
        row.number = number;
        if (walk->err == OK && !walk->visit(walk->context, &row)) return false;
    }
    return walk->err == OK;
}

enum err tombstones_each(struct engine *engine, uint64_t after, tombstone_visit *visit, void *context) {
    if (after + 1 < tombstones_of(engine)->first)
        after = tombstones_of(engine)->first - 1; /* earlier numbers belong to another life */
    struct walk walk = {.visit = visit, .context = context, .after = after, .last = tombstones_of(engine)->last};
    if (after >= tombstones_of(engine)->last) return OK;
    const struct row_key key = ROW_KEY(ROW_TOMBSTONES, after + 1);
    enum err err = rows_each_from(engine->store, ROW_RANGE(ROW_TOMBSTONES), key, rows_visit, &walk);
    return err == OK ? walk.err : err;
}

/* --- deleting old rows --- */

struct pruning {
    struct store_batch *batch;
    uint64_t now_ms, floor, heard, rows, until;
    struct row_key first, last; /* range of keys to erase */
    enum err err;
};

/* A chunk is deleted as a whole, when its newest row may be deleted. */
static bool rows_prune(void *context, const struct stored_row *stored) {
    struct pruning *pruning = context;
    struct tombstone_row row;
    struct cursor in = cursor_of(stored->value);
    struct bytes text = {0};
    uint64_t count = rows_count(stored->value), number = stored->numbers[0];
    for (uint64_t i = 0; i < count; i++) text = cursor_take(&in, cursor_u16(&in));
    pruning->err = count > 0 && tombstone_row_read(&row, text) == OK ? OK : ERR_CORRUPT;
    if (pruning->err != OK || pruning->rows >= TICK_ROWS) return false;
    uint64_t keep_ms = number <= pruning->heard ? TOMBSTONE_KEEP_MS : TOMBSTONE_WAIT_MS;
    if (number > pruning->floor && row.time_ms + keep_ms >= pruning->now_ms) return false;
    rows_drop(pruning->batch, stored->key);
    if (pruning->rows == 0) pruning->first = stored->key;
    pruning->last = stored->key;
    pruning->rows += count;
    pruning->until = number;
    return true;
}

void tombstones_tick(struct engine *engine, uint64_t now_ms, uint64_t heard) {
    struct tombstones *gone = tombstones_of(engine);
    struct pruning pruning = {.now_ms = now_ms, .floor = gone->last > TOMBSTONE_ROWS_MAX ? gone->last - TOMBSTONE_ROWS_MAX : 0};
    bool early = now_ms < gone->prune_due_ms && gone->prune_due_ms - now_ms <= DAY_MS;
    /* Do not prune while rows are being written: both commits would store the first and last row number. */
    if (recalls_of(engine)->writing || gone->first > gone->last || (early && gone->first > pruning.floor)) return;
    pruning.heard = heard;
    pruning.batch = store_batch_new(engine->store);
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_TOMBSTONES), rows_prune, &pruning);
    bool good = err == OK && pruning.err == OK;
    if (pruning.rows < TICK_ROWS) gone->prune_due_ms = now_ms + DAY_MS; /* else continue in a minute */
    if (!good || pruning.rows == 0) {
        store_batch_free(pruning.batch);
        if (!good) engine_notice(engine, "the withdrawal list cannot be read: it is damaged on disk");
        return;
    }
    first_set(gone, pruning.until + 1);
    ends_put(pruning.batch, gone->first, gone->last);
    store_batch_erase_between(pruning.batch, pruning.first.text, pruning.last.text);
    store_commit(engine->store, pruning.batch, 0);
}
