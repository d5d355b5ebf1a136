#include "node/control/items_body.h"
#include "node/engine/base/policy/barred.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/outbox_record.h"

#include <string.h>
#include <sys/param.h>

#define FLOWING_BYTES_MAX (16u << 20) /* while the outbox flows, clients wait when it holds so much */

static bool record_count(void *context, const struct stored_row *row) {
    struct outbox *outbox = context;
    struct outbox_record record;
    uint64_t number = row->numbers[0];
    if (outbox->first == outbox->next) outbox->first = number;
    outbox->next = number + 1;
    outbox->bytes += row->value.size;
    if (outbox_record_read(&record, row->value)) outbox->items += outbox_record_count(&record);
    return true;
}

enum err outbox_load(struct engine *engine) {
    outbox_of(engine)->first = outbox_of(engine)->next = 1;
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_OUTBOX), record_count, outbox_of(engine));
    outbox_of(engine)->settled = outbox_of(engine)->next;
    random_bytes(&engine->random, outbox_of(engine)->recent.marks.key, sizeof outbox_of(engine)->recent.marks.key);
    return err == OK ? owed_load(engine) : err;
}

void outbox_free(struct engine *engine) {
    outbox_round_close(engine);
    outbox_recent_free(&outbox_of(engine)->recent);
    inflight_free(&outbox_of(engine)->ids);
    owed_free(engine);
}

/* --- in --- */

bool outbox_takes(const struct engine *engine) {
    if (publisher_barred(engine)) return false;
    /* Queue after any waiting records, to keep a client's publications in order. */
    return gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY || engine->signing_away || engine->unbriefed ||
           barred_sending(engine) || outbox_of(engine)->first < outbox_of(engine)->next;
}

bool outbox_awaits(struct engine *engine, uint64_t end) { return outbox_of(engine)->first < end && outbox_flows(engine); }

bool outbox_crowded(struct engine *engine) {
    return outbox_of(engine)->bytes > outbox_of(engine)->held.bytes + FLOWING_BYTES_MAX && outbox_flows(engine);
}

enum err outbox_item(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                     struct item_verdict *verdict) {
    items_judge(engine, publication, encoded, flags, verdict);
    if (verdict->ends) return OK;
    /* A known item that is now published for everybody is marked as such when it leaves the outbox. */
    if (verdict->err != OK && !publication->unmarked) return items_undecided(verdict);
    /* --again has had its effect; a later recall counts. */
    outbox_record_item(&publication->box, flags & ~(unsigned)CONTROL_ITEM_AGAIN, encoded);
    publication->box_items++;
    return buf_result(&publication->box);
}

bool outbox_fits(struct engine *engine, const struct publication *publication) {
    return outbox_of(engine)->bytes + publication->box.size <= OUTBOX_BYTES_MAX;
}

/* Takes the items of one record. Records stay small, because each is copied several times on its way. */
static struct bytes items_take(struct cursor *rest) {
    const struct bytes all = bytes_of(rest->at, rest->left);
    struct items_row row;
    while (rest->left > 0 && all.size - rest->left < OUTBOX_BULK_BYTES)
        if (!items_body_next(&row, rest)) *rest = (struct cursor){0};
    return bytes_of(all.data, all.size - rest->left);
}

enum err outbox_put(struct engine *engine, struct publication *publication) {
    struct outbox *outbox = outbox_of(engine);
    struct buf value = {0};
    const uint8_t named = publication->exception ? OUTBOX_EXCEPTION : OUTBOX_NAMED;
    struct outbox_record record = {.recipients = publication->named       ? named
                                                 : publication->everybody ? OUTBOX_EVERYBODY
                                                                          : 0,
                                   .tlp = publication->tlp,
                                   .group_set = publication->group_set,
                                   .agencies = bytes_of_buf(&publication->agencies),
                                   .withheld = bytes_of_buf(&publication->withheld),
                                   .uid = publication->user.uid,
                                   .list = publication->list,
                                   .valid_for_ms = publication->valid_for_ms};
    if (publication->box_items == 0) return OK;
    if (!outbox_fits(engine, publication)) return ERR_FULL;
    memcpy(record.group_id, publication->group_id, HASH_BYTES);
    memcpy(record.by, publication->user.by, sizeof record.by);
    struct store_batch *batch = store_batch_new(engine->store);
    uint64_t count = 0, bytes = 0;
    enum err err = OK;
    for (struct cursor rest = cursor_of(bytes_of_buf(&publication->box)); err == OK && rest.left > 0; count++) {
        record.items = items_take(&rest);
        buf_clear(&value);
        err = outbox_record_write(&value, &record);
        rows_put(batch, ROW_KEY(ROW_OUTBOX, outbox->next + count), bytes_of_buf(&value));
        bytes += value.size;
    }
    if (err == OK && outbox_flows(engine)) {
        uint8_t key[HASH_BYTES];
        publisher_key(key, publication);
        outbox_recent_add(&outbox->recent, outbox->next + count - 1, bytes_of_buf(&publication->box), key);
    }
    buf_free(&publication->box);
    buf_free(&value);
    if (err == OK) {
        outbox->next += count;
        outbox->items += publication->box_items;
        outbox->bytes += bytes;
        outbox_commit(engine, publication, batch);
    } else {
        store_batch_free(batch);
    }
    publication->box_items = 0;
    return err;
}

void outbox_add(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct outbox *outbox = outbox_of(engine);
    struct outbox_record record;
    rows_put(batch, ROW_KEY(ROW_OUTBOX, outbox->next++), value);
    if (outbox_record_read(&record, value)) outbox->items += outbox_record_count(&record);
    outbox->bytes += value.size;
    outbox->urgent_end = outbox->next;
}

void outbox_commit(struct engine *engine, struct publication *publication, struct store_batch *batch) {
    publication->box_ticket = ++outbox_of(engine)->tickets;
    store_commit(engine->store, batch, ticket_of(TICKET_OUTBOX, publication->box_ticket));
}

bool outbox_durable(const struct engine *engine, const struct publication *publication) {
    return outbox_of(engine)->tickets_durable >= publication->box_ticket;
}

void outbox_stored(struct engine *engine, uint64_t ticket) {
    if (ticket_owner(ticket) == TICKET_OUTBOX) outbox_of(engine)->tickets_durable = ticket_number(ticket);
}

/* --- holding --- */

static uint64_t oldest(const struct outbox *outbox) { return outbox->held.first != 0 ? outbox->held.first : outbox->first; }

void outbox_hold_later(struct engine *engine, uint64_t end) {
    struct outbox *outbox = outbox_of(engine);
    outbox->held.end = end;
    if (outbox->next >= end) return;
    if (outbox->first == outbox->next) outbox->first = end;
    outbox->settled = outbox->next = end;
}

static bool held_count(void *context, const struct stored_row *row) {
    struct outbox_held *held = context;
    struct outbox_record record;
    if (row->numbers[0] >= held->end) return false;
    held->bytes += row->value.size;
    if (outbox_record_read(&record, row->value)) held->items += outbox_record_count(&record);
    return true;
}

enum err outbox_hold(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    if (outbox->first >= outbox->held.end) return OK;
    outbox_round_close(engine);
    outbox->held.first = outbox->first;
    outbox->first = outbox->held.end;
    return rows_each(engine->store, ROW_RANGE(ROW_OUTBOX), held_count, &outbox->held);
}

void outbox_release(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    if (outbox->held.first != 0) outbox_round_close(engine);
    if (outbox->held.items > 0) outbox->first = oldest(outbox);
    outbox->held = (struct outbox_held){0};
}

/* --- taking items back --- */

/* Appends the record's items that `takes` leaves. Returns the number of the others. */
static uint64_t items_leave(struct buf *out, const struct outbox_record *record, outbox_takes_back *takes, void *context) {
    const struct bytes items = record->items;
    struct item item;
    struct cursor cursor = cursor_of(items);
    uint64_t dropped = 0;
    struct items_row row;
    for (const uint8_t *at = items.data; cursor.left > 0 && items_body_next(&row, &cursor); at = cursor.at) {
        const bool taken = item_decode(&item, row.encoded) == OK && takes(context, &item, record);
        dropped += taken;
        if (!taken) buf_put_raw(out, at, (size_t)(cursor.at - at));
    }
    return dropped;
}

enum err outbox_take_back(struct engine *engine, struct store_batch *batch, outbox_takes_back *takes, void *context,
                          uint64_t *dropped) {
    struct outbox *outbox = outbox_of(engine);
    struct buf value = {0}, kept = {0};
    enum err err = OK;
    *dropped = 0;
    if (batch) {
        outbox->settled = outbox->next;
        outbox_recent_free(&outbox->recent);
        outbox_again(engine);
    }
    for (uint64_t number = oldest(outbox); number < outbox->next && err == OK; number++) {
        struct outbox_record record;
        if (number >= outbox->held.end && number < outbox->first) number = outbox->first; /* those between have been sent */
        const struct row_key key = ROW_KEY(ROW_OUTBOX, number);
        buf_clear(&value), buf_clear(&kept);
        err = rows_get(engine->store, key, &value, NULL);
        if (err != OK || !outbox_record_read(&record, bytes_of_buf(&value))) continue;
        record.number = number;
        size_t head = value.size - record.items.size;
        buf_put_raw(&kept, value.data, head);
        uint64_t count = items_leave(&kept, &record, takes, context);
        err = buf_result(&kept);
        if (count == 0 || err != OK || !batch) continue;
        if (kept.size > head)
            rows_put(batch, key, bytes_of_buf(&kept));
        else
            rows_drop(batch, key);
        uint64_t bytes = value.size - (kept.size > head ? kept.size : 0);
        outbox->items -= count < outbox->items ? count : outbox->items;
        outbox->bytes -= bytes < outbox->bytes ? bytes : outbox->bytes;
        if (number < outbox->first) outbox->held.items -= MIN(count, outbox->held.items);
        if (number < outbox->first) outbox->held.bytes -= MIN(bytes, outbox->held.bytes);
        *dropped += count;
    }
    if (*dropped > 0) rows_scrub(batch, ROW_OUTBOX, ROW_OUTBOX);
    buf_free(&value), buf_free(&kept);
    return err;
}

static bool ids_note(void *context, const struct stored_row *stored) {
    struct engine *engine = context;
    struct outbox_record record;
    struct items_row row;
    struct item item;
    outbox_of(engine)->ids_end = stored->numbers[0] + 1;
    if (!outbox_record_read(&record, stored->value)) return true;
    for (struct cursor cursor = cursor_of(record.items); cursor.left > 0 && items_body_next(&row, &cursor);)
        if (item_decode(&item, row.encoded) == OK)
            (void)inflight_add(&outbox_of(engine)->ids, store_id_mark(engine->store, item.id) | 1);
    return true;
}

bool outbox_has(struct engine *engine, struct bytes id) {
    struct outbox *outbox = outbox_of(engine);
    if (oldest(outbox) >= outbox->ids_end) inflight_clear(&outbox->ids);
    if (oldest(outbox) == outbox->next) return false;
    const struct row_key from = ROW_KEY(ROW_OUTBOX, MAX(oldest(outbox), outbox->ids_end));
    if (outbox->ids_end < outbox->next && rows_each_from(engine->store, ROW_RANGE(ROW_OUTBOX), from, ids_note, engine) != OK)
        return false;
    return inflight_has(&outbox->ids, store_id_mark(engine->store, id) | 1);
}

uint64_t outbox_drop(struct engine *engine, uint64_t end) {
    struct outbox *outbox = outbox_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    uint64_t items = outbox->items;
    outbox_again(engine);
    for (; outbox->first < outbox->next && outbox->first < end; outbox->first++)
        rows_erase(batch, ROW_KEY(ROW_OUTBOX, outbox->first));
    outbox_recent_free(&outbox->recent);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    struct outbox rest = {0};
    if (rows_each(engine->store, ROW_RANGE(ROW_OUTBOX), record_count, &rest) != OK) return items;
    outbox->items = rest.items;
    outbox->bytes = rest.bytes;
    return items - rest.items;
}

bool publisher_accepts(const struct engine *engine, const char **why) {
    *why = room_barred(engine);
    if (!*why) *why = publisher_barred(engine);
    return !*why && (publisher_discloses(engine, why) || outbox_takes(engine));
}
