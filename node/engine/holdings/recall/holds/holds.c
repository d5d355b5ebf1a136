#include "node/engine/holdings/recall/holds/holds.h"

#include "gossip/codec/schema_table.h"
#include "gossip/statements/share.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/base/runtime/rows.h"
#include "node/base/fields.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/recalls.h"

#include <stdlib.h>
#include <string.h>

SCHEMA_SHORT(hold, 5, NULL, IS(1), STR(id, 1, ITEM_ID_BYTES_MAX), STR(order, 1, HOLD_ORDER_BYTES_MAX),
             STR(by, 0, PRINCIPAL_TEXT_BYTES), UINT(since_ms), BIN(under), BOOL(derived));
SCHEMA(evidence_copy, IS(1), FIXED(agency_id), FIXED(via), UINT(received_ms), BIN(proof), STR(problem), BIN(item), BIN(permission));

static struct records *holds(const struct engine *engine) { return (struct records *)(uintptr_t)&recalls_of(engine)->holds; }

/* --- evidence copies of objects --- */

/* Fills an evidence copy from an object that another agency passed on in a share. The share contains the proof that the author
   signed the object. */
static enum err passed_on_copy(struct evidence_copy *copy, const struct item *item) {
    struct share_facts facts;
    struct item original;
    struct share share;
    enum err err = share_read(&facts, &original, item->text);
    if (err == OK) err = share_decode(&share, item->text);
    if (err != OK) return err;
    memcpy(copy->via, copy->agency_id, AGENCY_ID_BYTES);
    memcpy(copy->agency_id, facts.object.entry.agency_id, AGENCY_ID_BYTES);
    copy->proof = share.object;
    copy->permission = share.permission;
    return OK;
}

enum err evidence_copy_make(struct engine *engine, uint64_t cursor, struct buf *out) {
    struct item item;
    struct evidence_copy copy = {0};
    struct proof_facts facts;
    struct page_head head;
    struct bytes encoded;
    SCOPED struct buf proof = {0}, kept = {0};
    enum err err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK) return err;
    copy.received_ms = head.arrived_ms;
    memcpy(copy.agency_id, head.agency_id, AGENCY_ID_BYTES);
    if (bytes_equal_text(item.type, SHARE_TYPE)) {
        err = passed_on_copy(&copy, &item);
    } else {
        buf_put(&kept, encoded); /* copy the item, because its page may leave the cache */
        const enum err proved = prove_item(engine, cursor, &proof, &facts);
        if (proved == OK)
            copy.proof = bytes_of_buf(&proof);
        else {
            copy.item = bytes_of_buf(&kept);
            copy.problem = bytes_of_text(prove_failure(proved));
        }
    }
    if (err == OK) err = evidence_copy_write(out, &copy);
    if (kept.failed) err = ERR_MEMORY;
    return err;
}

static enum err copy_keep(struct engine *engine, struct store_batch *batch, uint64_t number, uint64_t cursor) {
    SCOPED struct buf value = {0};
    const struct row_key key = ROW_KEY(ROW_HOLD_COPY, number, cursor);
    bool kept;
    if (rows_get(engine->store, key, NULL, &kept) != OK) kept = false; /* an unreadable copy is made anew */
    if (kept) return OK;
    enum err err = evidence_copy_make(engine, cursor, &value);
    if (err == OK) rows_put(batch, key, bytes_of_buf(&value));
    return err;
}

/* --- the table of legal holds --- */

void hold_index_free(struct engine *engine) { multimap_free(&hold_index_of(engine)->numbers); }

static enum err row_index(struct engine *engine, size_t at) {
    struct hold hold;
    if (!hold_read(&hold, records_at(holds(engine), at))) return OK;
    const uint64_t mark = store_id_mark(engine->store, hold_object(hold.id, NULL));
    return multimap_add(&hold_index_of(engine)->numbers, mark, holds(engine)->rows[at].number) ? OK : ERR_MEMORY;
}

static enum err rows_index(struct engine *engine) {
    enum err err = OK;
    hold_index_free(engine);
    for (size_t i = 0; err == OK && i < holds(engine)->count; i++) err = row_index(engine, i);
    return err;
}

enum err holds_load(struct engine *engine) {
    holds(engine)->max = HOLDS_MAX;
    const enum err err = records_load(holds(engine), engine->store, ROW_HOLD, engine->agency_id);
    return err == OK ? rows_index(engine) : err;
}

static int number_compare(const void *number, const void *other) {
    const uint64_t one = *(const uint64_t *)number, its = *(const uint64_t *)other;
    return (one > its) - (one < its);
}

struct bytes hold_name(char room[static ITEM_ID_BYTES_MAX + 1], struct bytes id, struct bytes case_name) {
    if (case_name.size == 0 || id.size + 1 + case_name.size > ITEM_ID_BYTES_MAX) return id;
    memcpy(room, id.data, id.size);
    room[id.size] = '@';
    memcpy(room + id.size + 1, case_name.data, case_name.size);
    return bytes_of(room, id.size + 1 + case_name.size);
}

struct bytes hold_object(struct bytes name, struct bytes *case_name) {
    const struct bytes id = fields_split(&name, '@');
    if (case_name) *case_name = name;
    return id;
}

static size_t index_next(const struct engine *engine, struct bytes id, uint32_t *at, struct hold *out) {
    const struct records *records = holds(engine);
    const uint64_t mark = records->count > 0 ? store_id_mark(engine->store, id) : 0;
    uint64_t number;
    static_assert(offsetof(struct records_row, number) == 0, "rows are compared as numbers");
    while (records->count > 0 && multimap_next(&hold_index_of(engine)->numbers, mark, at, &number)) {
        const struct records_row *row = bsearch(&number, records->rows, records->count, sizeof *row, number_compare);
        if (row && hold_read(out, bytes_of_buf(&row->value)) && bytes_equal(hold_object(out->id, NULL), id))
            return (size_t)(row - records->rows);
    }
    return SIZE_MAX;
}

static size_t hold_index(const struct engine *engine, struct bytes name, struct hold *out) {
    size_t index;
    for (uint32_t at = 0;
         (index = index_next(engine, hold_object(name, NULL), &at, out)) != SIZE_MAX && !bytes_equal(out->id, name);)
        continue;
    return index;
}

bool hold_next(const struct engine *engine, struct bytes id, uint32_t *at, struct hold *out, uint64_t *number) {
    const size_t index = index_next(engine, id, at, out);
    if (index != SIZE_MAX) *number = holds(engine)->rows[index].number;
    return index != SIZE_MAX;
}

bool hold_keeps(const struct engine *engine, const struct item *item) {
    char room[ITEM_ID_BYTES_MAX + 1];
    struct marks marks;
    struct hold hold;
    if (hold_index(engine, item->id, &hold) != SIZE_MAX) return true;
    return marks_decode(&marks, item->marks) == OK &&
           hold_index(engine, hold_name(room, item->id, marks.case_ref), &hold) != SIZE_MAX;
}

static enum err row_keep(struct engine *engine, struct store_batch *batch, size_t at, const struct hold *hold) {
    return records_keep(holds(engine), batch, at, hold_schema(), hold, &(struct records_cause){engine->agency_id, NULL, NULL});
}

bool hold_find(const struct engine *engine, struct bytes id, struct hold *out, uint64_t *number) {
    const size_t at = hold_index(engine, id, out);
    if (at != SIZE_MAX) *number = holds(engine)->rows[at].number;
    return at != SIZE_MAX;
}

bool hold_ordered(const struct engine *engine, struct bytes id) {
    struct hold hold;
    return hold_index(engine, id, &hold) != SIZE_MAX && !hold.derived;
}

/* Returns the item's id or, if the item is a share, the id of the object that the share passes on. */
static struct bytes id_of(const struct item *item) {
    struct share_facts facts;
    struct item original;
    if (!bytes_equal_text(item->type, SHARE_TYPE)) return item->id;
    return share_read(&facts, &original, item->text) == OK ? original.id : bytes_of(NULL, 0);
}

enum err hold_set(struct engine *engine, struct store_batch *batch, const struct hold *hold) {
    struct item item;
    struct hold known;
    uint64_t *cursors = NULL;
    size_t count = 0;
    const size_t at = hold_index(engine, hold->id, &known);
    if (at != SIZE_MAX && !known.derived) return ERR_EXISTS;
    if (at != SIZE_MAX)
        return row_keep(engine, batch, at, &(struct hold){hold->id, hold->order, hold->by, hold->since_ms, known.under, false});
    enum err err = row_keep(engine, batch, SIZE_MAX, hold);
    if (err == OK) err = row_index(engine, holds(engine)->count - 1);
    if (err != OK) return err;
    const uint64_t number = holds(engine)->rows[holds(engine)->count - 1].number;
    err = store_find_id_all(engine->store, hold->id, &cursors, &count);
    for (size_t i = 0; i < count && err == OK; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &item, &encoded) == OK && bytes_equal(id_of(&item), hold->id))
            err = copy_keep(engine, batch, number, cursors[i]);
    }
    free(cursors);
    return err;
}

enum err hold_cover(struct engine *engine, struct store_batch *batch, struct bytes id,
                    const uint8_t standing[static STANDING_ID_BYTES], uint64_t cursor) {
    struct hold hold;
    SCOPED struct buf under = {0};
    const size_t at = hold_index(engine, id, &hold);
    if (at == SIZE_MAX)
        return hold_set(engine, batch,
                        &(struct hold){id, bytes_of_text("a standing hold"), .since_ms = engine_wall_ms(engine),
                                       .under = bytes_of(standing, STANDING_ID_BYTES), .derived = true});
    bool covered = false;
    for (size_t i = 0; i + STANDING_ID_BYTES <= hold.under.size; i += STANDING_ID_BYTES)
        covered |= memcmp(hold.under.data + i, standing, STANDING_ID_BYTES) == 0;
    buf_put(&under, hold.under);
    buf_put_raw(&under, standing, STANDING_ID_BYTES);
    hold.under = bytes_of_buf(&under);
    enum err err = buf_result(&under);
    if (err == OK && !covered) err = row_keep(engine, batch, at, &hold);
    return err == OK && cursor != 0 ? copy_keep(engine, batch, holds(engine)->rows[at].number, cursor) : err;
}

static void gone_put(struct engine *engine, struct store_batch *batch, uint64_t number, uint64_t cursor,
                     enum tombstone_cause cause) {
    uint8_t gone[9] = {(uint8_t)cause};
    put_be64(gone + 1, engine_wall_ms(engine));
    rows_put(batch, ROW_KEY(ROW_HOLD_REMOVAL, number, cursor), bytes_of(gone, sizeof gone));
}

enum err hold_copy_put(struct engine *engine, struct store_batch *batch, uint64_t number, uint64_t place,
                       const struct evidence_copy *copy, enum tombstone_cause cause) {
    SCOPED struct buf value = {0};
    const enum err err = evidence_copy_write(&value, copy);
    if (err == OK) rows_put(batch, ROW_KEY(ROW_HOLD_COPY, number, place), bytes_of_buf(&value));
    if (err == OK) gone_put(engine, batch, number, place, cause);
    return err;
}

/* --- items that are removed from the pages --- */

struct leaving {
    uint64_t cursor, number;
    uint32_t index; /* the item's index in the block in which it was first stored, even if a later block has republished it */
};

/* Collects those of the items selected in `marked` that are under a legal hold. */
static void leaving_find(struct engine *engine, const struct recall_place *place, const struct recall *marked, struct buf *out) {
    struct item item;
    struct page page;
    for (uint64_t cursor = place->cursor; !engine->stopping && recall_page_next(engine, place, &cursor, &page);) {
        struct cursor walk = cursor_of(page.plain);
        struct bytes encoded;
        for (uint32_t i = 0; block_frame_next(&walk, &encoded); i++) {
            struct leaving leaving = {.cursor = page.head.cursor + i, .index = page.head.item_first + i};
            struct hold hold;
            if (encoded.size == 0 || !recall_marked(marked, leaving.index) || item_decode(&item, encoded) != OK) continue;
            if (hold_find(engine, id_of(&item), &hold, &leaving.number))
                buf_put_raw(out, (const uint8_t *)&leaving, sizeof leaving);
        }
    }
}

void holds_keep(struct engine *engine, struct store_batch *batch, const struct recall_place *place, const struct recall *marked,
                enum tombstone_cause cause) {
    struct buf *keeping = &recalls_of(engine)->keeping;
    struct page_head head;
    buf_clear(keeping);
    standing_holds_leaving(engine, batch, place, marked);
    if (holds(engine)->count == 0 || store_page_head(engine->store, place->cursor, &head) != OK) return;
    leaving_find(engine, place, marked, keeping);
    for (size_t at = 0; at < keeping->size; at += sizeof(struct leaving)) {
        struct leaving leaving;
        memcpy(&leaving, keeping->data + at, sizeof leaving);
        enum err err = copy_keep(engine, batch, leaving.number, leaving.cursor);
        if (err != OK) engine_fail(engine, "evidence cannot be kept: %s", err_text(err));
        gone_put(engine, batch, leaving.number, leaving.cursor, cause);
        rows_put_numbers(batch, ROW_KEY(ROW_HOLD_OF_ITEM, head.node_id, place->holder, leaving.index), &leaving.number, 1);
    }
    if (keeping->failed) engine_fail(engine, "out of memory for evidence");
}

/* --- recalled blocks: the state that is reported to their authors --- */

struct numbers {
    const struct recall *marked;
    struct buf list; /* numbers of legal holds, 8 bytes each */
};

static void number_add(struct buf *list, uint64_t number) {
    for (size_t at = 0; at < list->size; at += 8)
        if (get_be64(list->data + at) == number) return;
    buf_put_u64(list, number);
}

static bool kept_before(void *context, const struct stored_row *row) {
    struct numbers *numbers = context;
    if (row->value.size == 8 && recall_marked(numbers->marked, (uint32_t)row->numbers[1]))
        number_add(&numbers->list, get_be64(row->value.data));
    return true;
}

void holds_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block,
                    uint64_t holder, const struct recall *marked) {
    const struct buf *keeping = &recalls_of(engine)->keeping;
    struct numbers numbers = {.marked = marked};
    if (holds(engine)->count == 0) return;
    for (size_t at = 0; at < keeping->size; at += sizeof(struct leaving)) {
        struct leaving leaving;
        memcpy(&leaving, keeping->data + at, sizeof leaving);
        number_add(&numbers.list, leaving.number);
    }
    const struct row_range items = ROW_RANGE(ROW_HOLD_OF_ITEM, node_id, holder);
    const enum err err = rows_each(engine->store, items, kept_before, &numbers);
    if (err != OK) rows_halt(engine, items.prefix, err);
    if (numbers.list.size > 0) rows_put(batch, ROW_KEY(ROW_HOLDS_OF_BLOCK, node_id, block), bytes_of_buf(&numbers.list));
    buf_free(&numbers.list);
}

bool holds_have(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t block) {
    return holds(engine)->count > 0 && rows_get_or_halt(engine, ROW_KEY(ROW_HOLDS_OF_BLOCK, node_id, block), NULL);
}

/* --- lifting a legal hold --- */

struct lifting {
    struct engine *engine;
    struct store_batch *batch;
    const uint64_t *numbers; /* of the holds, ascending */
    size_t count;
};

static bool is_lifted(const struct lifting *lifting, const uint8_t *encoded) {
    const uint64_t number = get_be64(encoded);
    return bsearch(&number, lifting->numbers, lifting->count, sizeof number, number_compare) != NULL;
}

static bool copy_drop(void *context, const struct stored_row *row) {
    const struct lifting *lifting = context;
    rows_erase(lifting->batch, row->key);
    return true;
}

static bool kept_drop(void *context, const struct stored_row *row) {
    const struct lifting *lifting = context;
    if (row->value.size == 8 && is_lifted(lifting, row->value.data)) rows_drop(lifting->batch, row->key);
    return true;
}

/* Called when the last legal hold on a recalled block's items is lifted. Schedules the erasure of the items, after which the
   block's author gets an "erased" receipt. */
static void block_erase(const struct lifting *lifting, const uint8_t *node_id, uint64_t block) {
    struct recall_row row;
    if (!recall_row_find(lifting->engine, node_id, block, &row)) return;
    row.state = RECALL_WITHDRAWN;
    recall_row_put(lifting->batch, node_id, block, &row);
    recall_await_erased(lifting->engine, node_id, block);
}

static bool held_drop(void *context, const struct stored_row *row) {
    const struct lifting *lifting = context;
    SCOPED struct buf left = {0};
    for (size_t at = 0; at + 8 <= row->value.size; at += 8)
        if (!is_lifted(lifting, row->value.data + at)) buf_put_raw(&left, row->value.data + at, 8);
    if (left.size > 0 && left.size < row->value.size) rows_put(lifting->batch, row->key, bytes_of_buf(&left));
    if (left.size == 0) {
        rows_drop(lifting->batch, row->key);
        block_erase(lifting, row->id, row->numbers[0]);
    }
    return true;
}

/* Deletes what the holds have kept, and their rows. */
static enum err numbers_lift(struct lifting *lifting) {
    struct engine *engine = lifting->engine;
    struct records *records = holds(engine);
    enum err err = OK;
    for (size_t i = 0; err == OK && i < lifting->count; i++) {
        err = rows_each(engine->store, ROW_RANGE(ROW_HOLD_COPY, lifting->numbers[i]), copy_drop, lifting);
        if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_HOLD_REMOVAL, lifting->numbers[i]), copy_drop, lifting);
    }
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_HOLD_OF_ITEM), kept_drop, lifting);
    if (err == OK) err = rows_each(engine->store, ROW_RANGE(ROW_HOLDS_OF_BLOCK), held_drop, lifting);
    for (size_t at = records->count, left = lifting->count; err == OK && left > 0 && at-- > 0;) {
        if (records->rows[at].number != lifting->numbers[left - 1]) continue;
        records_drop(records, lifting->batch, at);
        left--;
    }
    return err == OK && hold_index_of(engine)->numbers.count > 2 * records->count ? rows_index(engine) : err;
}

enum err holds_lift(struct engine *engine, struct store_batch *batch, const struct bytes *ids, size_t count) {
    SCOPED struct buf numbers = {0};
    struct hold hold;
    enum err err = OK;
    for (size_t i = 0; i < count; i++)
        if (hold_index(engine, ids[i], &hold) == SIZE_MAX) return ERR_NOT_FOUND;
    for (size_t i = 0; err == OK && i < count; i++) {
        const size_t at = hold_index(engine, ids[i], &hold);
        const bool stays = !hold.derived && hold.under.size > 0;
        hold.derived = true;
        if (stays)
            err = row_keep(engine, batch, at, &hold);
        else
            buf_put_raw(&numbers, &holds(engine)->rows[at].number, sizeof(uint64_t));
    }
    const size_t lifted = numbers.size / sizeof(uint64_t);
    if (err == OK) err = buf_result(&numbers);
    if (err == OK && lifted > 0) {
        qsort(numbers.data, lifted, sizeof(uint64_t), number_compare);
        err = numbers_lift(&(struct lifting){engine, batch, (const uint64_t *)(void *)numbers.data, lifted});
    }
    return err;
}

enum err holds_uncover(struct engine *engine, struct store_batch *batch, hold_ended *ended, bool *changed) {
    SCOPED struct buf numbers = {0}, left = {0};
    struct hold hold;
    enum err err = OK;
    for (size_t at = 0; err == OK && at < holds(engine)->count; at++) {
        if (!hold_read(&hold, records_at(holds(engine), at))) continue;
        buf_clear(&left);
        for (size_t i = 0; i + STANDING_ID_BYTES <= hold.under.size; i += STANDING_ID_BYTES)
            if (!ended(engine, hold.under.data + i)) buf_put_raw(&left, hold.under.data + i, STANDING_ID_BYTES);
        if ((err = buf_result(&left)) != OK || left.size == hold.under.size) continue;
        *changed = true;
        hold.under = bytes_of_buf(&left);
        if (hold.derived && left.size == 0)
            buf_put_raw(&numbers, &holds(engine)->rows[at].number, sizeof(uint64_t));
        else
            err = row_keep(engine, batch, at, &hold);
    }
    if (err == OK) err = buf_result(&numbers);
    if (err == OK && numbers.size > 0)
        err =
            numbers_lift(&(struct lifting){engine, batch, (const uint64_t *)(void *)numbers.data, numbers.size / sizeof(uint64_t)});
    return err;
}

/* --- reading copies --- */

struct copies {
    struct engine *engine;
    uint64_t number;
    hold_copy_visit *visit;
    void *context;
};

static enum err copy_tell(void *context, const struct stored_row *row) {
    const struct copies *copies = context;
    const uint64_t cursor = row->numbers[1];
    struct evidence_copy copy;
    SCOPED struct buf gone = {0};
    if (!evidence_copy_read(&copy, row->value)) return OK;
    const enum err err = rows_get(copies->engine->store, ROW_KEY(ROW_HOLD_REMOVAL, copies->number, cursor), &gone, NULL);
    const bool left = gone.size == 9;
    if (err == OK)
        copies->visit(copies->context, cursor, &copy, left ? get_be64(gone.data + 1) : 0,
                      left ? (enum tombstone_cause)gone.data[0] : TOMBSTONE_RECALL);
    return err;
}

enum err hold_copies(struct engine *engine, uint64_t number, hold_copy_visit *visit, void *context) {
    struct copies copies = {engine, number, visit, context};
    return rows_load(engine->store, ROW_RANGE(ROW_HOLD_COPY, number), copy_tell, &copies);
}
