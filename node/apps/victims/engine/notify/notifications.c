#include "node/apps/victims/engine/notify/notifications.h"

#include "gossip/codec/schema_table.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/notify/finding_rest.h"
#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/apps/victims/engine/notify/host_index.h"
#include "node/apps/victims/engine/notify/notified.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/publications/whole_recall.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"

#include <sys/param.h>

#define PAUSE_MS 500 /* so that one counting serves many parts */
#define RETRY_MS 30000

SCHEMA(part_row, IS(1), FIXED(author), FIXED(to), UINT(number), UINT(mark), UINT(count, 1, FINDINGS_ROWS_MAX), UINT(types),
       UINT(arrived_ms), UINT(until_ms), RECORD(least, secrecy));

static uint64_t mark_of(const struct engine *engine, const uint8_t *agency_id, struct bytes name) {
    uint8_t text[AGENCY_ID_BYTES + ITEM_ID_BYTES_MAX];
    memcpy(text, agency_id, AGENCY_ID_BYTES);
    memcpy(text + AGENCY_ID_BYTES, name.data, name.size);
    return store_id_mark(engine->store, bytes_of(text, AGENCY_ID_BYTES + name.size)) | 1;
}

uint64_t notification_key(const struct engine *engine, const uint8_t *author, uint64_t number) {
    uint8_t name[8];
    put_be64(name, number);
    return mark_of(engine, author, bytes_of(name, sizeof name));
}

uint64_t part_mark(const struct engine *engine, const uint8_t *to, struct bytes id) { return mark_of(engine, to, id); }

void notification_touch(struct engine *engine, uint64_t key) {
    struct notifications *state = notifications_of(engine);
    struct notification *notification = hashtable_find(&state->table, key);
    if (!notification) return;
    notification->stale = true;
    if (state->count_ms == 0) state->count_ms = engine_monotonic_ms(engine) + PAUSE_MS;
    engine_wake_at(engine, state->count_ms);
}

/* --- the rows of the parts --- */

struct visiting {
    uint64_t last;
    part_visit *visit;
    void *context;
    enum err err;
};

static bool on_row(void *context, const struct stored_row *row) {
    struct visiting *visiting = context;
    struct part_row part;
    if (row->numbers[0] > visiting->last) return false;
    if (!part_row_read(&part, row->value)) visiting->err = ERR_CORRUPT;
    return visiting->err == OK && visiting->visit(visiting->context, row->numbers[0], &part);
}

enum err parts_each(struct engine *engine, uint64_t first, uint64_t last, part_visit *visit, void *context) {
    struct visiting visiting = {last, visit, context, OK};
    const enum err err = rows_each_from(engine->store, ROW_RANGE(ROW_FINDINGS), ROW_KEY(ROW_FINDINGS, first), on_row, &visiting);
    return err == OK ? visiting.err : err;
}

static void part_add(struct notification *notification, uint64_t cursor, const struct part_row *part) {
    if (notification->first == 0 || cursor < notification->first) notification->first = cursor;
    if (notification->arrived_ms == 0 || part->arrived_ms < notification->arrived_ms) notification->arrived_ms = part->arrived_ms;
    notification->last = MAX(notification->last, cursor);
    notification->until_ms = MAX(notification->until_ms, part->until_ms);
    notification->types |= part->types;
    secrecy_join(&notification->least, part->least);
}

static bool part_enter(void *context, uint64_t cursor, const struct part_row *part) {
    struct engine *engine = context;
    const uint64_t key = notification_key(engine, part->author, part->number);
    struct notification *notification = hashtable_put(&notifications_of(engine)->table, sizeof *notification, key);
    if (!notification) {
        engine_fail(engine, "out of memory for notifications");
        return false;
    }
    memcpy(notification->author, part->author, AGENCY_ID_BYTES);
    notification->number = part->number;
    notification->all.rows += part->count;
    part_add(notification, cursor, part);
    finding_index_add(engine, cursor, part);
    notification_touch(engine, key);
    return true;
}

/* False: one of its rows is not well formed. An own part's rows also count as sent, whichever node has sent them. */
static bool rows_read(struct engine *engine, struct store_batch *batch, struct finding_reader *reader, struct part_row *part) {
    const bool own = agency_is_own(engine, part->author);
    struct notified_draft sent = {0};
    struct finding row;
    size_t i = 0;
    for (; i < reader->count && finding_reader_row(reader, i, &row); i++) {
        part->types |= 1ull << (row.type - finding_types);
        if (own) notified_draft_add(&sent, notified_under(notified_of(engine, part->to, &row), part->least.tlp));
    }
    if (own) notified_put(batch, &sent, part->mark, part->until_ms);
    return i == reader->count;
}

/* A part that is not well formed, or names another recipient, stays a plain object. */
static void part_note(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *head = object->head;
    struct finding_reader reader = {0};
    const enum err err = finding_reader_open(&reader, object->item);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for findings");
    if (err == OK && (agency_is_own(engine, head->agency_id) || agency_is_own(engine, reader.head.to))) {
        struct part_row part = {.number = reader.head.notification,
                                .mark = part_mark(engine, reader.head.to, object->item->id),
                                .count = reader.count,
                                .arrived_ms = head->arrived_ms,
                                .until_ms = lifetime_end_ms(object->item),
                                .least = secrecy_of_item(engine, object->item, head->agency_id, NULL)};
        part.least.closed = 0; /* that depends on the policy of the day */
        struct finding_origin origin;
        const bool kept = agency_is_own(engine, head->agency_id) && agency_is_own(engine, reader.head.to) &&
                          finding_reader_origin(&reader, &origin);
        if (kept) finding_rest_note(engine, batch, object->cursor, &origin);
        memcpy(part.author, kept ? origin.agency_id : head->agency_id, AGENCY_ID_BYTES);
        memcpy(part.to, reader.head.to, AGENCY_ID_BYTES);
        if (rows_read(engine, batch, &reader, &part) &&
            rows_put_record(batch, ROW_KEY(ROW_FINDINGS, object->cursor), part_row_schema(), &part) == OK)
            (void)part_enter(engine, object->cursor, &part);
    }
    finding_reader_free(&reader);
}

void notifications_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    if (finding_part_is(object->item)) part_note(engine, batch, object);
}

void notifications_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct finding_head head;
    if (!finding_head_pick(&head, object->item)) return;
    rows_drop(batch, ROW_KEY(ROW_FINDINGS, object->cursor));
    const struct indexed_part *part = finding_index_part(engine, object->cursor);
    const uint64_t key = notification_key(engine, object->author, head.notification);
    if (agency_is_own(engine, object->author) && (!part || part->notification != key))
        rows_drop(batch, ROW_KEY(ROW_FINDINGS_REST, object->cursor));
    notification_touch(engine, part ? part->notification : key);
    finding_index_drop(engine, object->cursor);
}

void notifications_recalled(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    if (fact->key.size == 8) notification_touch(engine, notification_key(engine, engine->agency_id, get_be64(fact->key.data)));
}

/* --- counting --- */

struct counting {
    struct engine *engine;
    struct notification counted;
    struct finding_states states;
    struct hashtable parts; /* a part is stored twice if it was sent again as a copy */
    struct buf *members;
};

static struct member_counts *member_counts(struct buf *members, const uint8_t *agency_id) {
    struct member_counts member = {0};
    for (size_t at = 0; at < members->size; at += sizeof member)
        if (memcmp(members->data + at, agency_id, AGENCY_ID_BYTES) == 0)
            return (struct member_counts *)(void *)(members->data + at);
    memcpy(member.agency_id, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(members, &member, sizeof member);
    return members->failed ? NULL : member_counts(members, agency_id);
}

static void news_count(struct finding_news *news, const struct indexed_part *part) {
    news->returned += part->stamp.returned;
    for (size_t i = 0; part->ours && i < part->count; i++) {
        if (!row_set_has(&part->stamp.news, i)) continue;
        news->count++;
        news->open += indexed_mark(part, i).state < FINDING_HANDLED;
        news->last_ms = MAX(news->last_ms, part->arrived_ms);
    }
}

static bool part_count(void *context, uint64_t cursor, const struct part_row *part) {
    struct counting *counting = context;
    if (part->number != counting->counted.number || memcmp(part->author, counting->counted.author, AGENCY_ID_BYTES) != 0)
        return true;
    size_t count;
    const struct row_mark *marks = finding_states_of(&counting->states, part->mark, &count);
    const struct indexed_part *indexed = finding_index_marked(counting->engine, cursor, marks, count);
    part_add(&counting->counted, cursor, part);
    const enum err err = hashtable_note(&counting->parts, part->mark);
    counting->members->failed |= err == ERR_MEMORY;
    struct member_counts *member = err == OK ? member_counts(counting->members, part->to) : NULL;
    if (!member) return true;
    struct finding_counts *counts = &member->counts;
    if (indexed) news_count(&counting->counted.news, indexed);
    counts->rows += part->count;
    for (size_t i = 0; i < part->count && i < count; i++) {
        counts->handled += marks[i].state == FINDING_HANDLED;
        counts->not_ours += marks[i].state == FINDING_NOT_OURS;
        /* The member's clock may be ahead, and a matter that is renewed in the future could never be acknowledged. */
        if (marks[i].state == FINDING_NOT_OURS && marks[i].at_ms <= engine_wall_ms(counting->engine))
            member->disowned_ms = MAX(member->disowned_ms, (uint64_t)marks[i].at_ms);
    }
    return true;
}

/* `out` gets what is stored now. */
static enum err tally(struct engine *engine, const struct notification *notification, struct notification *out,
                      struct buf *members) {
    struct counting counting = {
        .engine = engine, .counted = {.key = notification->key, .number = notification->number}, .members = members};
    struct notification *counted = &counting.counted;
    memcpy(counted->author, notification->author, AGENCY_ID_BYTES);
    enum err err = finding_states_load(&counting.states, engine, notification->key);
    if (err == OK) err = parts_each(engine, notification->first, notification->last, part_count, &counting);
    if (err == OK && members->failed) err = ERR_MEMORY;
    for (size_t at = 0; err == OK && at < members->size; at += sizeof(struct member_counts)) {
        struct member_counts *member = (struct member_counts *)(void *)(members->data + at);
        struct finding_counts *counts = &member->counts;
        const uint64_t said = finding_states_received(&counting.states, engine, member->agency_id);
        const bool own = agency_is_own(engine, member->agency_id);
        counts->received = MAX(MIN(said, counts->rows), counts->handled + counts->not_ours);
        if (own) counts->received = counts->rows;
        if (own) counted->own = (struct finding_counts){counts->rows, said, counts->handled, counts->not_ours};
        counted->all.rows += counts->rows;
        counted->all.received += counts->received;
        counted->all.handled += counts->handled;
        counted->all.not_ours += counts->not_ours;
    }
    counted->own_ms = counting.states.own_ms;
    *out = *counted;
    finding_states_free(&counting.states);
    hashtable_free(&counting.parts);
    return err;
}

enum err notification_members(struct engine *engine, const struct notification *notification, struct buf *out) {
    struct notification counted;
    return tally(engine, notification, &counted, out);
}

/* The stored parts say what this agency has sent. So they bring back a head that was lost with a node, and those that come after
   their notification's recall end too. */
static enum err sent_follow(struct engine *engine, const struct notification *notification, const struct buf *members) {
    struct page_head head;
    struct item part;
    struct bytes encoded;
    const bool read = store_item(engine->store, notification->first, &head, &part, &encoded) == OK;
    for (size_t at = 0; read && at < members->size; at += sizeof(struct member_counts))
        parts_notified(engine, notification->number, &part, members->data + at, NULL);
    const enum err err = register_recalled(engine, notification->number);
    return err == OK ? whole_recall_repeat(engine, notification->number) : err == ERR_NOT_FOUND ? OK : err;
}

static void disowned_keep(struct engine *engine, struct notification *notification, const struct buf *members) {
    for (size_t at = 0; at < members->size && agency_is_own(engine, notification->author); at += sizeof(struct member_counts)) {
        const struct member_counts *member = (const struct member_counts *)(void *)(members->data + at);
        if (member->counts.not_ours > 0) buf_put_raw(&notification->disowned, member, sizeof *member);
    }
}

enum err notifications_count(struct engine *engine) {
    struct notifications *state = notifications_of(engine);
    SCOPED struct buf members = {0};
    enum err err = OK;
    state->counted |= state->count_ms == 0;
    if (state->count_ms == 0) return OK;
    engine_settle(engine);
    for (size_t slot = 0; err == OK && slot < state->table.capacity; slot++) {
        struct notification *notification, counted;
        while (err == OK && (notification = hashtable_at(&state->table, slot)) && notification->stale) {
            buf_clear(&members);
            err = tally(engine, notification, &counted, &members);
            if (err == OK && counted.all.rows > 0 && agency_is_own(engine, counted.author))
                err = sent_follow(engine, &counted, &members);
            if (err != OK) break;
            buf_free(&notification->disowned);
            *notification = counted;
            disowned_keep(engine, notification, &members);
            if (counted.all.rows == 0) hashtable_remove(&state->table, notification);
            if (counted.own.rows > counted.own.received && !agency_is_own(engine, counted.author))
                finding_states_receipt(engine, &counted);
        }
    }
    state->counted |= err == OK;
    state->count_ms = err == OK ? 0 : engine_monotonic_ms(engine) + RETRY_MS;
    return err;
}

/* --- the module --- */

enum err notifications_load(struct engine *engine) { return parts_each(engine, 0, UINT64_MAX, part_enter, engine); }

void notifications_free(struct engine *engine) {
    struct hashtable *table = &notifications_of(engine)->table;
    for (struct notification *each = NULL; (each = hashtable_each(table, each));) buf_free(&each->disowned);
    hashtable_free(table);
}

void notifications_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view) {
    const struct arrived object = {&view->head, view->cursor, &view->item};
    if (bytes_equal_text(view->item.type, FINDINGS_ANSWER_TYPE))
        finding_states_take(engine, batch, view->head.agency_id, &view->item);
    if (!finding_part_is(&view->item) || object_ended(engine, &view->head, view->cursor, &view->item)) return;
    part_note(engine, batch, &object);
    host_index_arrived(engine, batch, &object);
}

void notifications_work(struct engine *engine) {
    struct notifications *state = notifications_of(engine);
    if (engine->replaying) return;
    /* After an error the counts stay stale, and it is tried again. */
    if (engine_monotonic_ms(engine) >= state->count_ms) (void)notifications_count(engine);
    if (state->count_ms != 0) engine_wake_at(engine, state->count_ms);
}
