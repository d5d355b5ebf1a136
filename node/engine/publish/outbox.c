#include "gossip/codec/schema_table.h"
#include "node/control/items_body.h"
#include "node/engine/publish/items.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/ownlog/recipients.h"
#include "node/engine/policy/sealing.h"
#include "node/engine/publish/outbox.h"

#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The durable outbox holds publications while the end of this node's log is unknown. Each record contains the items of one client
   frame that the policy allowed. It is stored under "secret/outbox/NUMBER" and synced before the client gets its answer. Records
   become blocks in order once the log may be written, and a record is deleted when its blocks are durable. After a crash in
   between, its objects are published again, and the index recognises them. */

#define VERSION      2            /* version 1 had no exclusion list */
#define NAMED        1            /* the recipients were named */
#define EVERYBODY    2            /* all pinned agencies, none excluded; earlier versions wrote 0 */
#define BYTES_MAX    (256u << 20) /* of all records */
#define REOPEN_MS    1000         /* pause after a key went missing midway */
#define CHECKED_SIZE (64u * 1024) /* a smaller object always fits into a block */

static void record_name(char out[static 40], uint64_t number) {
    snprintf(out, 40, META_OUTBOX "%016llx", (unsigned long long)number);
}

struct outbox_record {
    uint8_t version, recipients; /* NAMED, EVERYBODY */
    enum tlp tlp;
    bool group_set;
    uint8_t group_id[HASH_BYTES];
    struct bytes agencies; /* ids, one after the other */
    struct bytes withheld; /* node/engine/ownlog/exclusion.h */
    struct bytes items;    /* node/control/items_body.h */
};
#define RECORD_HEAD U8(version, 1, VERSION), U8(tlp, 0, TLP_RED), U8(recipients), FLAG(group_set), IDS16(agencies, AGENCY_ID_BYTES)
LAYOUT_OF(outbox_record, outbox_record, RECORD_HEAD, REST(items));
LAYOUT_OF(outbox_record_group, outbox_record, RECORD_HEAD, FIXED(group_id), BIN32(withheld), REST(items));
LAYOUT_OF(outbox_record_group_first, outbox_record, RECORD_HEAD, FIXED(group_id), REST(items)); /* of version 1 */

static bool record_read(struct outbox_record *out, struct bytes bytes) {
    const bool group = bytes.size > 3 && bytes.data[3] != 0;
    const struct schema *form = !group              ? outbox_record_schema()
                                : bytes.data[0] > 1 ? outbox_record_group_schema()
                                                    : outbox_record_group_first_schema();
    return schema_read(out, form, bytes) == OK;
}

static uint64_t items_count(struct bytes items) {
    struct cursor cursor = cursor_of(items);
    struct items_row row;
    uint64_t count = 0;
    while (cursor.left > 0 && items_body_next(&row, &cursor)) count++;
    return count;
}

static bool record_count(void *context, const char *key, struct bytes value) {
    struct outbox *outbox = context;
    struct outbox_record record;
    uint64_t number = strtoull(key + strlen(META_OUTBOX), NULL, 16);
    if (outbox->first == outbox->next) outbox->first = number;
    outbox->next = number + 1;
    outbox->bytes += value.size;
    if (record_read(&record, value)) outbox->items += items_count(record.items);
    return true;
}

enum err outbox_load(struct engine *engine) {
    outbox_of(engine)->first = outbox_of(engine)->next = 1;
    enum err err = store_meta_each(engine->store, META_OUTBOX, record_count, outbox_of(engine));
    return err == OK ? owed_load(engine) : err;
}

void outbox_free(struct engine *engine) {
    publisher_drop(engine, &outbox_of(engine)->publication);
    buf_free(&outbox_of(engine)->record);
    owed_free(engine);
}

/* --- in --- */

bool outbox_takes(const struct engine *engine) {
    if (publisher_barred(engine)) return false;
    /* Queue after any waiting records, to keep a client's publications in order. */
    return gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY || engine->signing_away ||
           outbox_of(engine)->first < outbox_of(engine)->next;
}

enum err outbox_item(struct engine *engine, struct publication *publication, struct bytes encoded, unsigned flags,
                     struct item_verdict *verdict) {
    items_judge(engine, publication, encoded, flags, verdict);
    if (verdict->err != OK) return verdict->err == ERR_BUSY ? ERR_BUSY : OK;
    if (encoded.size > CHECKED_SIZE) {
        struct block *block = block_new(engine->codec);
        if (!block) return ERR_MEMORY;
        enum err err = block_add(block, encoded);
        block_free(block);
        if (err == ERR_TOO_BIG) {
            *verdict = (struct item_verdict){
                .err = ERR_TOO_BIG, .rule = "size", .reason = "the object does not fit into a block of 256 KiB when packed"};
            return OK;
        }
        if (err != OK) return err;
    }
    buf_put_u8(&publication->box, (uint8_t)flags);
    buf_put_u32(&publication->box, (uint32_t)encoded.size);
    buf_put(&publication->box, encoded);
    publication->box_items++;
    return buf_result(&publication->box);
}

enum err outbox_put(struct engine *engine, struct publication *publication) {
    struct outbox *outbox = outbox_of(engine);
    struct buf value = {0};
    char name[40];
    struct outbox_record record = {.version = VERSION,
                                   .recipients = publication->named       ? NAMED
                                                 : publication->everybody ? EVERYBODY
                                                                          : 0,
                                   .tlp = publication->tlp,
                                   .group_set = publication->group_set,
                                   .agencies = bytes_of_buf(&publication->agencies),
                                   .withheld = bytes_of_buf(&publication->withheld),
                                   .items = bytes_of_buf(&publication->box)};
    if (publication->box_items == 0) return OK;
    if (outbox->bytes + publication->box.size > BYTES_MAX) return ERR_FULL;
    memcpy(record.group_id, publication->group_id, HASH_BYTES);
    enum err err = schema_write(&value, record.group_set ? outbox_record_group_schema() : outbox_record_schema(), &record);
    struct store_batch *batch = err == OK ? store_batch_new(engine->store) : NULL;
    if (batch) {
        record_name(name, outbox->next++);
        store_batch_meta(batch, name, bytes_of_buf(&value));
        outbox_commit(engine, publication, batch);
        outbox->items += publication->box_items;
        outbox->bytes += value.size;
    }
    buf_clear(&publication->box);
    publication->box_items = 0;
    buf_free(&value);
    return batch ? OK : ERR_MEMORY;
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

/* --- out --- */

/* An own prekey that is due must be renewed first (upkeep_tick), because blocks are also sealed to this node. */
static bool prekey_fresh(struct engine *engine) {
    const struct prekey *newest = gossip_prekey(engine->gossip, engine->node_id);
    return newest && !prekey_rotate_due(newest, clocks_best_ms(&clock_check(engine)->clocks, engine_wall_ms(engine)));
}

/* Was the agency removed from the record's group while the record waited? */
static bool removed(const struct engine *engine, const struct publication *publication, const uint8_t *agency_id) {
    const struct group_known *known = publication->group_set ? groups_find(engine, publication->group_id) : NULL;
    return known && group_standing(engine, known, agency_id) == ROSTER_REMOVED;
}

/* The labels of the items, as bits of enum tlp. */
static unsigned items_labels(struct bytes items) {
    struct cursor cursor = cursor_of(items);
    struct items_row row;
    struct item item;
    unsigned labels = 0;
    while (cursor.left > 0 && items_body_next(&row, &cursor))
        if (item_decode(&item, row.encoded) == OK) labels |= 1u << item.tlp;
    return labels;
}

/* Adds the recipients that are still pinned and still members; they get the blocks now or are owed them. Omits the others, and
   tells the operator. */
static void audience_again(struct engine *engine, struct publication *publication, struct bytes agencies, unsigned labels) {
    size_t left_out = 0;
    for (size_t at = 0; at < agencies.size; at += AGENCY_ID_BYTES) {
        size_t index = 0;
        while (index < gossip_agency_count(engine->gossip) &&
               memcmp(gossip_agency(engine->gossip, index)->id, agencies.data + at, AGENCY_ID_BYTES) != 0)
            index++;
        bool reads = index < gossip_agency_count(engine->gossip) && !removed(engine, publication, agencies.data + at);
        const size_t before = publication->audience.count;
        if (!reads || recipients_add(engine, publication, index, NULL) != OK) left_out++;
        if (index == 0 || publication->audience.count == before) continue;
        if (!sealing_awaits_key(engine, agencies.data + at) && !sealing_awaits_kem(engine, agencies.data + at, labels)) continue;
        /* A key that the partner must have went missing while the record waited: the objects are owed until it is back. */
        publication->audience.count = before;
        buf_put_raw(&publication->away, agencies.data + at, AGENCY_ID_BYTES);
    }
    recipients_close(engine, publication);
    if (left_out > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_NUMBER("recipients", left_out)),
                     "%zu recipient%s of objects in the outbox %s no longer pinned or a member: left out", left_out,
                     left_out == 1 ? "" : "s", left_out == 1 ? "is" : "are");
}

static void record_forget(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    char name[40];
    if (!batch) return; /* the next round tries again */
    record_name(name, outbox->first);
    store_batch_meta_delete(batch, name);
    store_commit(engine->store, batch, 0);
    if (outbox->refused > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_NUMBER("objects", outbox->refused)),
                     "%llu object%s that waited in the outbox may not be published any more: %s",
                     (unsigned long long)outbox->refused, outbox->refused == 1 ? "" : "s", outbox->refused_why);
    publisher_drop(engine, &outbox->publication);
    outbox->first++;
    outbox->items -= outbox->record_items < outbox->items ? outbox->record_items : outbox->items;
    outbox->bytes -= outbox->record.size < outbox->bytes ? outbox->record.size : outbox->bytes;
    outbox->open = false;
    outbox->refused = 0;
    buf_free(&outbox->record);
}

/* Opens the first record. False: there is none, or it cannot be read (and is skipped). */
static bool record_open(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    struct outbox_record record;
    char name[40];
    if (outbox->open) return true;
    if (outbox->first == outbox->next) return false;
    record_name(name, outbox->first);
    buf_clear(&outbox->record);
    enum err err = store_meta_settled(engine->store, name, &outbox->record);
    if (err == ERR_BUSY) return false; /* not on disk yet */
    if (err != OK || !record_read(&record, bytes_of_buf(&outbox->record))) {
        if (err != ERR_NOT_FOUND)
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "a record of the outbox cannot be read: %s",
                         err_text(err == OK ? ERR_FORMAT : err));
        outbox->first++; /* it stays on the disk */
        return false;
    }
    outbox->publication = (struct publication){.tlp = record.tlp,
                                               .named = record.recipients == NAMED,
                                               .everybody = record.recipients == EVERYBODY,
                                               .group_set = record.group_set};
    memcpy(outbox->publication.group_id, record.group_id, HASH_BYTES);
    buf_put(&outbox->publication.withheld, record.withheld);
    if (outbox->publication.withheld.failed) engine_fail(engine, "out of memory for the outbox");
    outbox->items_left = cursor_of(record.items);
    outbox->record_items = items_count(record.items);
    outbox->open = true;
    outbox->publication.parts = outbox->publication.acknowledged = true;
    audience_again(engine, &outbox->publication, record.agencies, items_labels(record.items));
    return true;
}

/* OK: all of the record's items are in drafts. ERR_DENIED: a required key has gone missing since the record was opened. */
static enum err record_feed(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    while (outbox->items_left.left > 0) {
        struct cursor before = outbox->items_left;
        struct item_verdict verdict;
        struct items_row row;
        if (!items_body_next(&row, &outbox->items_left)) break;
        enum err err = items_publish(engine, &outbox->publication, row.encoded, row.flags, &verdict);
        if (err == OK && items_key_missing(&verdict)) err = ERR_DENIED;
        if (err != OK) {
            outbox->items_left = before;
            return err;
        }
        if (verdict.err == OK || verdict.err == ERR_EXISTS) continue;
        outbox->refused++;
        snprintf(outbox->refused_why, sizeof outbox->refused_why, "%s", verdict.reason);
    }
    const enum err err = owed_keep(engine, &outbox->publication);
    return err == OK ? publisher_flush(engine, &outbox->publication) : err;
}

/* The record stays in the outbox. Its recipients are resolved again when it is opened next. */
static void record_close(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    publisher_drop(engine, &outbox->publication);
    outbox->open = false;
    outbox->refused = 0;
}

/* Does a recipient require a pre-shared key while a node of this agency lacks the agency's secret? Then any block would be too
   weak, and the record waits. */
static bool own_secret_awaited(struct engine *engine, const struct publication *publication) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0 && sealing_needs_key(engine, id))
            return sealing_awaits_key(engine, engine->agency_id);
    }
    return false;
}

void outbox_drain(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    const char *why;
    while (outbox->first < outbox->next && publisher_open(engine, &why)) {
        if (!prekey_fresh(engine) || !record_open(engine)) return;
        if (own_secret_awaited(engine, &outbox->publication)) return;
        const enum err err = record_feed(engine);
        if (outbox->publication.last_seq > publisher_of(engine)->durable) return;
        if (err == ERR_DENIED) {
            record_close(engine);
            engine_wake_at(engine, engine_monotonic_ms(engine) + REOPEN_MS);
        }
        if (err != OK) return;
        /* Commits are ordered, so the record is deleted after the rows for its owed objects are stored. */
        record_forget(engine);
    }
}

/* Appends the record's items that contain none of these observables after its head. Returns the number of dropped items. */
static uint64_t items_keep(struct buf *out, struct bytes items, const struct observable *asked, size_t asked_count,
                           struct buf *ids) {
    struct item item;
    struct cursor cursor = cursor_of(items);
    uint64_t dropped = 0;
    struct items_row row;
    for (const uint8_t *at = items.data; cursor.left > 0 && items_body_next(&row, &cursor); at = cursor.at) {
        bool tells = false, whole = item_decode(&item, row.encoded) == OK;
        for (size_t i = 0; i < asked_count && whole; i++) tells = tells || ledger_asked_tells(&item, asked[i]);
        dropped += tells;
        if (tells) ledger_id_add(ids, item.id);
        if (!tells) buf_put_raw(out, at, (size_t)(cursor.at - at));
    }
    return dropped;
}

enum err outbox_erase(struct engine *engine, struct store_batch *batch, const struct observable *asked, size_t asked_count,
                      struct buf *ids, uint64_t *dropped) {
    struct outbox *outbox = outbox_of(engine);
    struct buf value = {0}, kept = {0};
    enum err err = OK;
    *dropped = 0;
    outbox_again(engine);
    for (uint64_t number = outbox->first; number < outbox->next && err == OK; number++) {
        struct outbox_record record;
        char name[40];
        record_name(name, number);
        buf_clear(&value), buf_clear(&kept);
        err = store_meta(engine->store, name, &value);
        if (err != OK || !record_read(&record, bytes_of_buf(&value))) {
            if (err == ERR_NOT_FOUND) err = OK;
            continue;
        }
        size_t head = value.size - record.items.size;
        buf_put_raw(&kept, value.data, head);
        uint64_t count = items_keep(&kept, record.items, asked, asked_count, ids);
        err = buf_result(&kept);
        if (count == 0 || err != OK) continue;
        if (kept.size > head)
            store_batch_meta(batch, name, bytes_of_buf(&kept));
        else
            store_batch_meta_delete(batch, name);
        uint64_t bytes = value.size - (kept.size > head ? kept.size : 0);
        outbox->items -= count < outbox->items ? count : outbox->items;
        outbox->bytes -= bytes < outbox->bytes ? bytes : outbox->bytes;
        *dropped += count;
    }
    if (*dropped > 0) store_batch_erase_between(batch, META_OUTBOX, META_OUTBOX "~");
    buf_free(&value), buf_free(&kept);
    return err;
}

uint64_t outbox_drop(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    uint64_t items = outbox->items;
    char name[40];
    if (!batch) {
        engine_fail(engine, "out of memory for the outbox");
        return 0;
    }
    outbox_again(engine);
    for (; outbox->first < outbox->next; outbox->first++) {
        record_name(name, outbox->first);
        store_batch_erase_meta(batch, name);
    }
    outbox->items = outbox->bytes = 0;
    store_commit(engine->store, batch, 0);
    return items;
}

void outbox_again(struct engine *engine) {
    owed_again(engine);
    if (outbox_of(engine)->open) record_close(engine);
}

bool publisher_accepts(const struct engine *engine, const char **why) {
    *why = room_barred(engine);
    if (!*why) *why = publisher_barred(engine);
    return !*why && (publisher_open(engine, why) || outbox_takes(engine));
}
