#include "node/engine/holdings/recall/ends/left.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "gossip/statements/left.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <string.h>

#define LOOK_MS (10 * 60 * 1000ull)
/* Items are recalled between 20 and 40 days after they left. The day depends on the block, so that no edition pays for all. */
#define AGE_DAYS    20
#define UNKNOWN_MAX (1u << 20) /* beyond that, such an object stays until its author recalls it */

LAYOUT(left_row, U64(since_ms), U32(removed), FLAG(untold), REST(map, 0, RECALL_MAP_BYTES_MAX));

static bool is_here(const struct engine *engine, const uint8_t *node_id) {
    return memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

/* The END_LEFT for which the item must go; null: there is none, or it has another end. */
static const struct end *end_of(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item) {
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, engine, item);
    const struct ends ends = ends_of(engine, (struct object_name){author, item->id});
    if (ends.count == 0) return NULL;
    const struct version version = object_version(engine, head, cursor, item, NULL);
    const struct end *end = standing_removal(ends, &version, is_here(engine, head->node_id));
    return end && end->kind == END_LEFT ? end : NULL;
}

bool left_ended(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item) {
    return end_of(engine, head, cursor, item) != NULL;
}

/* It has the form of a kept list's author, but is not that of the kept list with the same name. */
bool left_author(uint8_t out[static AGENCY_ID_BYTES], struct list_id list) {
    if (!list_set(list) || list_kept(list)) return false;
    list.bytes[0] |= 1;
    list.bytes[1] ^= 0xff;
    list_author(out, list);
    return true;
}

/* --- rows --- */

/* The row's `map` is copied to `marks`, and is not valid itself. */
static bool row_read(struct left_row *row, struct recall *marks, struct bytes value) {
    *marks = (struct recall){0};
    if (!left_row_read(row, value)) return false;
    if (row->map.size > 0) memcpy(marks->map, row->map.data, row->map.size);
    marks->map_bytes = (uint16_t)row->map.size;
    return true;
}

/* A row that is absent counts as empty. */
static bool row_get(struct engine *engine, struct row_key key, struct left_row *row, struct recall *marks) {
    SCOPED struct buf value = {0};
    const bool found = rows_get_or_halt(engine, key, &value) && row_read(row, marks, bytes_of_buf(&value));
    if (!found) *row = (struct left_row){0};
    if (!found) *marks = (struct recall){0};
    return found;
}

static void row_put(struct engine *engine, struct store_batch *batch, struct row_key key, struct left_row row,
                    const struct recall *marks) {
    SCOPED struct buf value = {0};
    row.map = bytes_of(marks->map, marks->map_bytes);
    if (left_row_write(&value, &row) != OK) engine_fail(engine, "out of memory for objects that have left a list");
    rows_put(batch, key, bytes_of_buf(&value));
}

void left_remove(struct engine *engine, struct store_batch *batch, const struct page_head *head, const struct recall_place *place,
                 const struct recall *marked, struct recall *hidden) {
    struct left_row row;
    struct recall stays = {0};
    *hidden = (struct recall){0};
    if (memcmp(head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    const struct row_key key = ROW_KEY(ROW_LEFT, head->node_id, head->seq);
    if (!row_get(engine, key, &row, hidden)) return;
    for (uint32_t i = 0; i < 8u * hidden->map_bytes; i++)
        if (recall_marked(hidden, i) && !recall_marked(marked, i)) recall_mark(&stays, i);
    row.removed += (uint32_t)(recall_count(hidden) - recall_count(&stays));
    row.untold = row.untold && stays.map_bytes > 0;
    if (row.removed >= place->items)
        rows_drop(batch, key);
    else
        row_put(engine, batch, key, row, &stays);
}

/* --- telling readers --- */

static bool understands(struct engine *engine, const struct sent_reader *reader) {
    const struct agency *agency = engine_agency(engine, reader->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, reader->node_id) : NULL;
    if (is_here(engine, reader->node_id) || (node && node->revoked)) return true;
    /* A restored node may have the objects from its backup, and have missed the word. */
    if (!agency || reader->heir || partner_suspended(engine, agency->id)) return false;
    if (memcmp(agency->id, engine->agency_id, AGENCY_ID_BYTES) != 0)
        return !agency_is_basic(engine, agency->id) && recipients_reach_node(engine, agency->id, reader->node_id);
    return !node_is_basic(engine, reader->node_id);
}

/* Appends the other agencies that read the block. False: some reader needs a recall. */
static bool readers_find(struct engine *engine, const uint8_t *node_id, uint64_t block, struct buf *agencies) {
    struct sent_readers readers = {0};
    bool all = sent_readers(engine, node_id, block, &readers) == OK;
    for (size_t i = 0; all && i < readers.count; i++) all = understands(engine, &readers.list[i]);
    for (size_t i = 1; all && agencies && i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        if (sent_to_agency(engine, &readers, id)) buf_put_raw(agencies, id, AGENCY_ID_BYTES);
    }
    sent_readers_free(&readers);
    return all && !(agencies && agencies->failed);
}

struct telling {
    struct engine *engine;
    struct store_batch *batch;
    struct buf agencies, ids;
    struct left_told told;
    /* The date of the block's last replacement. A reader that got only that one takes its items for returned ones. */
    uint64_t carried_ms;
    bool failed;
};

static void telling_flush(struct telling *telling) {
    telling->told.ids.values = bytes_of_buf(&telling->ids);
    const struct statement statement = {.type = LEFT_TYPE,
                                        .schema = left_told_schema(),
                                        .record = &telling->told,
                                        .agencies = telling->agencies.data,
                                        .agency_count = telling->agencies.size / AGENCY_ID_BYTES,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_RELAY,
                                        .valid_until_ms = engine_wall_ms(telling->engine) + PUBLISHER_EXPIRE_MS};
    if (!telling->failed && telling->told.ids.count > 0 && statement.agency_count > 0)
        telling->failed = telling->ids.failed || recipients_say(telling->engine, telling->batch, &statement) != OK;
    telling->told.ids.count = 0;
    buf_clear(&telling->ids);
}

static void telling_add(struct telling *telling, struct bytes id, uint64_t at_ms) {
    if (at_ms != telling->told.at_ms || telling->ids.size > STATEMENT_LIST_BYTES) telling_flush(telling);
    telling->told.at_ms = at_ms;
    telling->told.ids.count++;
    pack_write_str(&telling->ids, id);
}

/* --- hiding --- */

static bool item_hide(struct telling *telling, uint64_t cursor, struct buf *copy) {
    struct engine *engine = telling->engine;
    struct page_head head;
    struct item item;
    struct bytes encoded;
    buf_clear(copy);
    if (store_item(engine->store, cursor, &head, &item, &encoded) == OK) buf_put(copy, encoded); /* other pages are read */
    if (copy->size == 0 || item_decode(&item, bytes_of_buf(copy)) != OK) return false;
    const struct end *end = end_of(engine, &head, cursor, &item);
    if (!end) return false;
    const struct end left = *end;
    /* The end must last until the item's node has recalled it. That node may be off for any time, or get the end late. */
    const bool late = left.at_ms + END_LEFT_KEPT_MS < engine_wall_ms(engine) + DAY_MS * 2 * AGE_DAYS;
    if (!is_here(engine, head.node_id) && (late || !sibling_linked(engine, head.node_id))) {
        uint8_t author[AGENCY_ID_BYTES];
        kept_author(author, engine, &item);
        ends_keep(engine, telling->batch, (struct object_name){author, item.id}, left);
    }
    telling->failed |= late || telling->carried_ms >= left.at_ms;
    telling_add(telling, item.id, left.at_ms);
    tombstones_note(engine, telling->batch, &head, cursor, &item, TOMBSTONE_EXPIRY);
    return true;
}

static uint64_t carried_ms(struct engine *engine, uint64_t holder) {
    const uint64_t carrier = recall_carrier(engine, holder);
    return carrier == holder ? 0 : object_written_ms(engine, engine->node_id, carrier, UINT64_MAX);
}

void left_hide(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
               const struct recall_place *place, const struct recall *marked) {
    struct left_row row;
    struct recall hidden;
    SCOPED struct buf copy = {0};
    struct telling telling = {.engine = engine, .batch = batch};
    const struct row_key key = ROW_KEY(ROW_LEFT, node_id, place->holder);
    (void)row_get(engine, key, &row, &hidden);
    const size_t before = recall_count(&hidden);
    /* Editions go on at this node while the block's own is off, and readers must not wait for it. */
    const bool tells = is_here(engine, node_id) || !sibling_linked(engine, node_id);
    telling.failed = tells && !readers_find(engine, node_id, place->holder, &telling.agencies);
    if (is_here(engine, node_id)) telling.carried_ms = carried_ms(engine, place->holder);
    for (uint32_t i = 0; i < 8u * marked->map_bytes; i++)
        if (recall_marked(marked, i) && !recall_marked(&hidden, i) && item_hide(&telling, place->cursor + i, &copy))
            recall_mark(&hidden, i);
    telling_flush(&telling);
    if (before == 0) row.since_ms = engine_wall_ms(engine);
    row.untold = row.untold || telling.failed;
    if (recall_count(&hidden) > before) {
        row_put(engine, batch, key, row, &hidden);
        left_of(engine)->look_ms = 0;
    }
    buf_free(&telling.agencies);
    buf_free(&telling.ids);
}

/* --- a node is retired --- */

struct retiring {
    struct engine *engine;
    struct store_batch *batch;
};

static enum err row_again(void *context, const struct stored_row *stored) {
    const struct retiring *retiring = context;
    struct engine *engine = retiring->engine;
    struct left_row row;
    struct recall hidden;
    struct recall_place place;
    uint8_t author[AGENCY_ID_BYTES];
    if (!row_read(&row, &hidden, stored->value) || !recall_place_find(engine, stored->id, stored->numbers[0], &place)) return OK;
    for (uint32_t i = 0; i < 8u * hidden.map_bytes; i++) {
        struct page_head head;
        struct item item;
        struct bytes encoded;
        if (!recall_marked(&hidden, i) || store_item(engine->store, place.cursor + i, &head, &item, &encoded) != OK) continue;
        kept_author(author, engine, &item);
        ending_again(engine, retiring->batch, (struct object_name){author, item.id}, END_LEFT,
                     (struct ending_reason){.text = recall_ground_text(GROUND_LEFT_LIST)});
    }
    return OK;
}

enum err left_again(struct engine *engine, struct store_batch *batch) {
    const struct read_mark reads = store_read_mark(engine->store);
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_LEFT), row_again, &(struct retiring){engine, batch});
    return err != OK ? err : store_read_since(engine->store, reads);
}

/* --- a reader --- */

void left_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct left_told told;
    uint64_t cursor;
    /* A sibling's word counts like a partner's, because its facts may be lost with it. */
    if (is_here(engine, seen->node_id)) return;
    if (!left_told_read(&told, seen->item->text)) return;
    if (told.at_ms == END_UNDATED || revocation_hides(engine, seen->node_id, seen->seq)) return;
    const uint64_t latest_ms = seen->arrived_ms + DAY_MS;
    const struct end end = {END_LEFT, END_ALL, END_ALL, told.at_ms < latest_ms ? told.at_ms : latest_ms, 0, TLP_NONE};
    struct pack_reader ids = pack_reader_of(told.ids.values);
    for (uint32_t i = 0; i < told.ids.count; i++) {
        const struct object_name key = {seen->agency_id, pack_read_str(&ids)};
        const bool stored = store_find_id(engine->store, key.id, &cursor, 1) > 0;
        if (stored || left_of(engine)->unknown++ < UNKNOWN_MAX)
            ending_put(engine, batch, key, &end, (struct ending_reason){.text = recall_ground_text(GROUND_LEFT_LIST)});
    }
}

/* --- the recall, in the end --- */

static bool is_due(struct engine *engine, const struct recall_place *place, const struct left_row *row, size_t hidden) {
    const uint64_t age_ms = (AGE_DAYS + place->holder % AGE_DAYS) * DAY_MS;
    const bool cheap = 8 * hidden + 7ull * row->removed >= 7ull * place->items; /* an eighth stays at most */
    return row->untold || cheap || engine_wall_ms(engine) >= row->since_ms + age_ms ||
           !readers_find(engine, engine->node_id, place->holder, NULL);
}

static bool row_look(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    struct left_row row;
    struct recall hidden;
    struct recall_place place;
    if (!row_read(&row, &hidden, stored->value) || hidden.map_bytes == 0) return true;
    if (!recall_place_find(engine, engine->node_id, stored->numbers[0], &place)) return true;
    if (!is_due(engine, &place, &row, recall_count(&hidden))) return true;
    /* What cannot be read now is tried at the next look. */
    for (uint32_t i = 0; i < 8u * hidden.map_bytes; i++)
        if (recall_marked(&hidden, i) && recall_task_add(engine, &left_of(engine)->task, place.cursor + i) == ERR_MEMORY)
            return false;
    return true;
}

static void rows_look(struct engine *engine) {
    struct left *left = left_of(engine);
    if (rows_each(engine->store, ROW_RANGE(ROW_LEFT, engine->node_id), row_look, engine) != OK)
        engine_tell(engine, LOG_STORE_DAMAGED, NULL, "the objects that have left their lists cannot be read");
    left->look_ms = engine_monotonic_ms(engine) + LOOK_MS;
    left->recipients_changes = engine->recipients_changes;
    left->task.active = left->task.item_count > 0;
    left->task.cause = RECALL_BY_EXPIRY;
    if (left->task.active) buf_put(&left->task.reason, recall_ground_text(GROUND_LEFT_LIST));
}

void left_work(struct engine *engine) {
    struct left *left = left_of(engine);
    /* Wait until all that has left is hidden, so that no block is sealed twice. */
    const struct ending *ending = ending_of(engine);
    const bool quiet = ending->removed == ending->next && !ending->more_made && !withdraw_waits(engine);
    const bool due = left->look_ms <= engine_monotonic_ms(engine) || left->recipients_changes != engine->recipients_changes;
    if (!left->task.active && quiet && due) rows_look(engine);
    if (!left->task.active) return;
    recall_task_go_on(engine, &left->task);
    if (!recall_task_done(engine, &left->task) || withdraw_waits(engine)) return;
    recall_task_free(&left->task);
    engine_wake_at(engine, 0);
}

void left_free(struct engine *engine) { recall_task_free(&left_of(engine)->task); }
