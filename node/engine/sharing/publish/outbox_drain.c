/* Turns the outbox's records into blocks, in rounds. A round gathers consecutive records, joins those with equal heads into one
   part, publishes the parts in turn, and deletes the records when all their blocks are durable. */
#include "node/control/items_body.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/outbox_record.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/access/guests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROUND_BYTES (4u << 20) /* a round takes no further record once it has so much */
#define PARTS_MAX   1024
/* pause before the outbox tries again, after a key that a recipient requires went missing while publishing */
#define REOPEN_MS 1000

/* The outbox records of one round that have the same head (publisher and recipients), merged so that they can share blocks. */
struct outbox_part {
    /* one merged outbox record: the common head (publisher and recipients), followed by the items of all records */
    struct buf record;
    size_t head_bytes;
};

/* --- a part's recipients --- */

/* An own prekey that is due must be renewed first (upkeep_tick), because blocks are also sealed to this node. */
static bool prekey_fresh(struct engine *engine) {
    const struct prekey *newest = gossip_prekey(engine->gossip, engine->node_id);
    return newest && !prekey_rotate_due(newest, clocks_best_ms(&clock_check(engine)->clocks, engine_wall_ms(engine)));
}

/* Was the agency removed from the publication's group while the publication waited in the outbox? */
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

/* Adds the recipients: they get the blocks now, or are owed them if they are away or not pinned, if their group is
   unconfirmed, or if the policy now refuses some of them. Omits the partners that are no longer members, and says so. */
static void audience_again(struct engine *engine, struct publication *publication, struct bytes agencies, unsigned labels) {
    const struct group_known *group = publication->group_set ? groups_find(engine, publication->group_id) : NULL;
    const bool unconfirmed = group && group_unconfirmed(group, engine_wall_ms(engine));
    const bool singly = outbox_of(engine)->first < outbox_of(engine)->singly_end;
    size_t left_out = 0;
    for (size_t at = 0; at < agencies.size; at += AGENCY_ID_BYTES) {
        size_t index = 0;
        if (guest_is(agencies.data + at)) {
            left_out += recipients_add_guest(engine, publication, agencies.data + at, NULL) != OK;
            continue;
        }
        while (index < gossip_agency_count(engine->gossip) &&
               memcmp(gossip_agency(engine->gossip, index)->id, agencies.data + at, AGENCY_ID_BYTES) != 0)
            index++;
        const bool reads = index == 0 || !removed(engine, publication, agencies.data + at);
        const size_t before = publication->audience.count;
        const bool pinned = index < gossip_agency_count(engine->gossip);
        const bool waits = !pinned || ((unconfirmed || singly) && index > 0);
        if (reads && waits) buf_put_raw(&publication->away, agencies.data + at, AGENCY_ID_BYTES);
        if (!reads || !pinned || (!waits && recipients_add(engine, publication, index, NULL) != OK)) left_out++;
        if (index == 0 || publication->audience.count == before) continue;
        if (!sealing_awaits_key(engine, agencies.data + at) && !sealing_awaits_kem(engine, agencies.data + at, labels)) continue;
        /* A key that the partner must have went missing while the record waited: the objects are owed until it is back. */
        publication->audience.count = before;
        buf_put_raw(&publication->away, agencies.data + at, AGENCY_ID_BYTES);
    }
    recipients_close(engine, publication);
    if (left_out > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_NUMBER("recipients", left_out)),
                     "%zu recipient%s of objects in the outbox %s no longer trusted or a member: left out. New trust sends them",
                     left_out, left_out == 1 ? "" : "s", left_out == 1 ? "is" : "are");
}

/* Does a recipient require a pre-shared key while a node of this agency lacks the agency's secret? Then any block would be too
   weak, and the record waits. */
static bool own_secret_awaited(struct engine *engine, const struct publication *publication) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = publication->agencies.data + at;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0 && !guest_is(id) && sealing_needs_key(engine, id))
            return sealing_awaits_key(engine, engine->agency_id);
    }
    return false;
}

/* --- gathering a round --- */

void outbox_round_close(struct engine *engine) {
    struct outbox_round *round = &outbox_of(engine)->round;
    publisher_drop(engine, &round->publication);
    for (size_t i = 0; i < round->part_count; i++) buf_free(&round->parts[i].record);
    free(round->parts);
    *round = (struct outbox_round){0};
}

/* Adds the ids of the items to `ids`, unless one of them is there already. A new version must be compared with the stored one, so
   it belongs to the next round. */
static bool ids_new(struct inflight *ids, struct bytes items) {
    struct cursor cursor = cursor_of(items);
    SCOPED struct buf marks = {0};
    struct items_row row;
    struct item item;
    bool all_new = true;
    while (all_new && cursor.left > 0 && items_body_next(&row, &cursor)) {
        if (item_decode(&item, row.encoded) != OK) continue;
        const uint64_t mark = inflight_mark_of(ids, item.id);
        all_new = !inflight_has(ids, mark);
        buf_put_u64(&marks, mark);
    }
    for (size_t at = 0; all_new && at < marks.size; at += 8) (void)inflight_add(ids, get_be64(marks.data + at));
    return all_new;
}

/* Finds or begins the round's part that merges the outbox records with this head (publisher and recipients). Null: the round has no
   room for another part. */
static struct outbox_part *part_of(struct outbox_round *round, struct bytes head) {
    for (size_t i = round->part_count; i-- > 0;)
        if (bytes_equal(head, bytes_of(round->parts[i].record.data, round->parts[i].head_bytes))) return &round->parts[i];
    if (round->part_count == PARTS_MAX) return NULL;
    struct outbox_part *grown = array_room(round->parts, round->part_count, &round->part_capacity, sizeof *grown);
    if (!grown) return NULL;
    round->parts = grown;
    struct outbox_part part = {.head_bytes = head.size};
    buf_put(&part.record, head);
    if (part.record.failed) return NULL;
    grown[round->part_count] = part;
    return &grown[round->part_count++];
}

/* Adds the outbox record with the number `round->end` to the records that are published together in this round. False: it has to
   wait for a later round. */
static bool record_gather(struct engine *engine, struct inflight *ids, struct buf *value) {
    struct outbox *outbox = outbox_of(engine);
    struct outbox_round *round = &outbox->round;
    struct outbox_record record;
    const struct row_key name = ROW_KEY(ROW_OUTBOX, round->end);
    buf_clear(value);
    bool found;
    const enum err err = (round->end < outbox->settled ? rows_get : rows_get_settled)(engine->store, name, value, &found);
    if (err == ERR_BUSY) return false;    /* the outbox record is not on disk yet */
    if (err == OK && !found) return true; /* the outbox record was erased, and is skipped */
    if (err != OK || !outbox_record_read(&record, bytes_of_buf(value))) {
        if (round->end > outbox->first) return false;
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "a record of the outbox cannot be read: %s",
                     err_text(err == OK ? ERR_FORMAT : err));
        outbox->first++; /* skips the unreadable record, which stays on the disk */
        return true;
    }
    if (!ids_new(ids, record.items)) return false;
    struct outbox_part *part = part_of(round, bytes_of(value->data, value->size - record.items.size));
    if (!part) return false;
    buf_put(&part->record, record.items);
    if (part->record.failed) engine_fail(engine, "out of memory for the outbox");
    round->items += outbox_record_count(&record);
    round->bytes += value->size;
    return true;
}

/* Gathers the next outbox records to publish in one round. False: no record is on disk yet. */
static bool round_gather(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    struct outbox_round *round = &outbox->round;
    struct inflight ids = {0};
    SCOPED struct buf value = {0};
    memcpy(ids.key, outbox->recent.marks.key, sizeof ids.key);
    round->end = outbox->first;
    while (round->end < outbox->next && round->bytes < ROUND_BYTES && record_gather(engine, &ids, &value)) round->end++;
    inflight_free(&ids);
    if (round->end == outbox->first) round->end = 0;
    return round->end != 0 && !engine->stopping;
}

/* --- publishing the parts --- */

static void part_open(struct engine *engine, struct outbox_round *round) {
    struct outbox_record record;
    if (!outbox_record_read(&record, bytes_of_buf(&round->parts[round->part_at].record)))
        engine_fail(engine, "internal error: a record of the outbox changed in memory");
    round->publication = (struct publication){.tlp = record.tlp,
                                              .named = record.recipients == OUTBOX_NAMED || record.recipients == OUTBOX_EXCEPTION,
                                              .exception = record.recipients == OUTBOX_EXCEPTION,
                                              .everybody = record.recipients == OUTBOX_EVERYBODY,
                                              .group_set = record.group_set,
                                              .user.uid = record.uid,
                                              .list = record.list,
                                              .valid_for_ms = record.valid_for_ms,
                                              .parts = true,
                                              .acknowledged = true};
    memcpy(round->publication.user.by, record.by, sizeof record.by);
    memcpy(round->publication.group_id, record.group_id, HASH_BYTES);
    buf_put(&round->publication.withheld, record.withheld);
    if (round->publication.withheld.failed) engine_fail(engine, "out of memory for the outbox");
    round->items_left = cursor_of(record.items);
    round->part_open = true;
    audience_again(engine, &round->publication, record.agencies, items_labels(record.items));
}

/* Puts the items of the current merged outbox record into draft blocks. OK: all are in. ERR_DENIED: a key that a recipient requires
   has gone missing since the recipients were resolved, or they have to be served one by one. */
static enum err part_feed(struct engine *engine, struct outbox_round *round) {
    while (round->items_left.left > 0) {
        struct cursor before = round->items_left;
        struct item_verdict verdict;
        struct items_row row;
        if (!items_body_next(&row, &round->items_left)) break;
        enum err err = row.flags & OUTBOX_ITEM_KEPT ? items_keep(engine, &round->publication, row.encoded, &verdict)
                                                    : items_publish(engine, &round->publication, row.encoded, row.flags, &verdict);
        if (err == OK && items_key_missing(&verdict)) err = ERR_DENIED;
        if (err == OK && round->publication.decision.split) {
            outbox_of(engine)->singly_end = round->end;
            err = ERR_DENIED;
        }
        if (err != OK) {
            round->items_left = before;
            return err;
        }
        if (verdict.err == OK || verdict.err == ERR_EXISTS) continue;
        round->refused++;
        snprintf(round->refused_why, sizeof round->refused_why, "%s", verdict.reason);
    }
    const enum err err = owed_keep(engine, &round->publication);
    return err == OK ? outbox_flush(engine, &round->publication) : err;
}

/* May so many bytes become a block now? If not, the loop is woken when they may. */
static bool block_is_due(struct engine *engine, uint64_t bytes) {
    const struct outbox *outbox = outbox_of(engine);
    if (bytes >= OUTBOX_BULK_BYTES || outbox->first < outbox->urgent_end) return true;
    if (pace_allows(&outbox->pace, engine_monotonic_ms(engine))) return true;
    outbox_wake_at(engine, outbox->pace.next_ms);
    return false;
}

/* Puts the outbox records that were gathered for this round into draft blocks, part by part. True when all parts are done. */
static bool parts_publish(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    struct outbox_round *round = &outbox->round;
    for (; round->part_at < round->part_count; round->part_at++) {
        if (!round->part_open && !block_is_due(engine, round->parts[round->part_at].record.size)) return false;
        if (!round->part_open) part_open(engine, round);
        outbox->stuck = engine->stopping || own_secret_awaited(engine, &round->publication);
        if (outbox->stuck) return false;
        const enum err err = part_feed(engine, round);
        if (round->publication.last_seq > outbox->last_seq) outbox->last_seq = round->publication.last_seq;
        outbox->stuck = err != OK && err != ERR_BUSY;
        if (outbox->stuck) {
            /* A key has gone missing, or a read has failed. The records stay in the outbox, and their recipients are resolved again
               in the next round. */
            outbox_round_close(engine);
            outbox_wake_at(engine, engine_monotonic_ms(engine) + REOPEN_MS);
        }
        if (err != OK) return false;
        publisher_drop(engine, &round->publication);
        round->part_open = false;
    }
    return true;
}

/* Commits are ordered, so the records are deleted after the rows for their owed objects are stored. False: out of memory. */
static bool round_forget(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    const struct outbox_round *round = &outbox->round;
    struct store_batch *batch = store_batch_new(engine->store);
    for (; outbox->first < round->end; outbox->first++) rows_drop(batch, ROW_KEY(ROW_OUTBOX, outbox->first));
    store_commit(engine->store, batch, 0);
    if (round->refused > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_NUMBER("objects", round->refused)),
                     "%llu object%s that waited in the outbox may not be published any more: %s",
                     (unsigned long long)round->refused, round->refused == 1 ? "" : "s", round->refused_why);
    outbox->items -= round->items < outbox->items ? round->items : outbox->items;
    outbox->bytes -= round->bytes < outbox->bytes ? round->bytes : outbox->bytes;
    outbox->stuck = false;
    outbox_recent_forget(&outbox->recent, outbox->first);
    outbox_round_close(engine);
    return true;
}

static bool writable(struct engine *engine) {
    const char *why;
    return publisher_discloses(engine, &why) && prekey_fresh(engine);
}

bool outbox_flows(struct engine *engine) {
    const struct outbox *outbox = outbox_of(engine);
    return !(outbox->stuck && outbox->first < outbox->next) && writable(engine);
}

void outbox_wake_at(struct engine *engine, uint64_t monotonic_ms) {
    if (monotonic_ms < outbox_of(engine)->wake_ms) outbox_of(engine)->wake_ms = monotonic_ms;
}

uint64_t outbox_due_ms(const struct engine *engine) { return outbox_of(engine)->wake_ms; }

void outbox_drain(struct engine *engine) {
    struct outbox *outbox = outbox_of(engine);
    const struct publisher *publisher = publisher_of(engine);
    outbox->wake_ms = UINT64_MAX;
    while (outbox->first < outbox->next && writable(engine)) {
        /* Gathers the next outbox records, unless a round is open. Earlier blocks must be stored and indexed first, because the
           records of an abandoned round are read again. */
        if (outbox->round.end == 0 &&
            (outbox->last_seq > publisher->durable || !block_is_due(engine, outbox->bytes) || !round_gather(engine)))
            return;
        if (!parts_publish(engine) || outbox->last_seq > publisher->durable || !round_forget(engine)) return;
    }
}

enum err outbox_flush(struct engine *engine, struct publication *publication) {
    const size_t drafts = publisher_of(engine)->count;
    const enum err err = publisher_flush(engine, publication);
    pace_charge(&outbox_of(engine)->pace, engine_monotonic_ms(engine), publisher_of(engine)->count - drafts);
    return err;
}

void outbox_again(struct engine *engine) {
    modules_trust_changed(engine);
    outbox_round_close(engine);
}
