#include "node/engine/sharing/sources/renewals.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "gossip/statements/renewal.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/base/memory/copied.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/store/keys.h"
#include "node/engine/base/runtime/carried.h"
#include "node/access/guests.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* an item that was published within this time is not announced to its readers as still current (renewed) when it is published
   again */
#define FRESH_MS (60 * MINUTE_MS)
/* minimum time before the same renewal, a notice that indicators are still current, is sent to the same readers again */
#define REPEAT_MS (6 * 60 * MINUTE_MS)
/* how long a renewal statement is valid; the renewal times that readers recorded from it stay afterwards */
#define KEPT_MS    (30 * 24 * 60 * MINUTE_MS)
#define NOTES_MAX  1024 /* most blocks for which renewed items are collected at one time */
#define SENT_SLOTS 4096
#define ROWS_MAX   8192 /* the most stored rows of renewal times: one row per block, of up to 16 KiB */
/* the most blocks of one other agency whose renewal times are stored; its oldest rows are dropped to make room */
#define ROWS_OF_EACH 2048
#define TIME_BYTES   4

SCHEMA(renewal_row, FIXED(node_id), UINT(seq), BIN(minutes));

struct note {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    struct buf items; /* bitmap of the block's items that were renewed (published again unchanged), as in struct renewal */
};

/* The items of a block of copies whose originals were last renewed on one day. */
struct copy_renewal {
    uint64_t seq, minute;
    size_t agency_count;
    uint8_t items[BLOCK_ITEMS_MAX / 8];
};

struct renewals {
    struct records rows;
    struct note notes[NOTES_MAX];
    size_t note_count;
    struct buf agencies; /* ids of the agencies that receive the publication whose renewals are being collected */
    struct sent {
        /* a hash of a renewal (the notice that objects were published again unchanged) and of its readers, and the wall time at
           which that renewal was sent */
        uint64_t hash, at_ms;
    } sent[SENT_SLOTS];
    struct buf copies; /* renewals that blocks of copies wait for: each a struct copy_renewal, then its agencies' ids */
};

static void zeros_append(struct buf *buf, size_t size) {
    while (buf->size < size && !buf->failed) buf_put_u8(buf, 0);
}

/* --- the author --- */

static struct note *note_of(struct engine *engine, struct renewals *renewals, const struct page_head *head) {
    for (size_t i = renewals->note_count; i-- > 0;)
        if (renewals->notes[i].seq == head->seq && memcmp(renewals->notes[i].node_id, head->node_id, NODE_ID_BYTES) == 0)
            return &renewals->notes[i];
    if (renewals->note_count == NOTES_MAX) renewals_send(engine);
    struct note *note = &renewals->notes[renewals->note_count++];
    *note = (struct note){.seq = head->seq};
    memcpy(note->node_id, head->node_id, NODE_ID_BYTES);
    return note;
}

void renewals_note(struct engine *engine, const struct publication *publication) {
    struct renewals *renewals = renewals_of(engine);
    const struct buf *same = &publisher_of(engine)->same;
    SCOPED struct buf agencies = {0};
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        if (!guest_is(publication->agencies.data + at)) buf_put_raw(&agencies, publication->agencies.data + at, AGENCY_ID_BYTES);
    if (!bytes_equal(bytes_of_buf(&renewals->agencies), bytes_of_buf(&agencies))) {
        renewals_send(engine);
        buf_clear(&renewals->agencies);
        buf_put(&renewals->agencies, bytes_of_buf(&agencies));
    }
    for (size_t at = 0; at < same->size; at += 16) {
        struct page_head head;
        struct item held;
        struct bytes encoded;
        const uint64_t cursor = get_be64(same->data + at);
        if (store_item(engine->store, cursor, &head, &held, &encoded) != OK) continue;
        const uint64_t index = head.item_first + cursor - head.cursor;
        if (index >= BLOCK_ITEMS_MAX || engine_wall_ms(engine) < head.arrived_ms + FRESH_MS) continue;
        struct buf *items = &note_of(engine, renewals, &head)->items;
        zeros_append(items, index / 8 + 1);
        if (!items->failed) items->data[index / 8] |= (uint8_t)(1u << index % 8);
    }
}

/* Appends the ids of those recipients of the current publication that can read the earlier block whose items are
   being published again unchanged. */
static enum err readers_find(struct engine *engine, const struct renewals *renewals, const struct note *note, struct buf *out) {
    struct sent_readers readers = {0};
    const enum err err = sent_readers(engine, note->node_id, note->seq, &readers);
    for (size_t at = 0; err == OK && at < renewals->agencies.size; at += AGENCY_ID_BYTES) {
        const struct agency *agency = engine_agency(engine, renewals->agencies.data + at);
        if (agency && sent_to_agency(engine, &readers, agency->id)) buf_put_raw(out, agency->id, AGENCY_ID_BYTES);
    }
    sent_readers_free(&readers);
    return err == OK ? buf_result(out) : err;
}

static enum err renewal_say(struct engine *engine, const struct renewal *renewal, struct bytes readers) {
    const struct statement statement = {.type = RENEWAL_TYPE,
                                        .schema = renewal_schema(),
                                        .record = renewal,
                                        .agencies = readers.data,
                                        .agency_count = readers.size / AGENCY_ID_BYTES,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_DIRECT,
                                        .valid_until_ms = engine_wall_ms(engine) + KEPT_MS};
    return recipients_say(engine, NULL, &statement);
}

static void bits_raise(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const uint8_t *node_id,
                       const struct renewal *renewal, uint32_t minute) {
    SCOPED struct buf minutes = {0};
    for (size_t i = 0; i < 8 * renewal->items.size; i++)
        buf_put_u32(&minutes, renewal->items.data[i / 8] >> i % 8 & 1 ? minute : 0);
    renewals_raise(engine, batch, agency_id, node_id, renewal->seq, &minutes);
}

static enum err note_send(struct engine *engine, struct renewals *renewals, const struct note *note) {
    uint8_t hash[HASH_BYTES];
    SCOPED struct buf readers = {0};
    const uint64_t now_ms = engine_wall_ms(engine);
    struct renewal renewal = {.seq = note->seq, .listed_ms = now_ms, .items = bytes_of_buf(&note->items)};
    if (memcmp(note->node_id, engine->node_id, NODE_ID_BYTES) != 0) memcpy(renewal.node_id, note->node_id, NODE_ID_BYTES);
    enum err err = note->items.failed ? ERR_MEMORY : readers_find(engine, renewals, note, &readers);
    hash_of(hash, RENEWAL_TYPE, renewal.items, bytes_of_buf(&readers));
    const struct sent now = {get_be64(hash) ^ get_be64(note->node_id) ^ note->seq, now_ms};
    struct sent *before = &renewals->sent[now.hash % SENT_SLOTS];
    if (err == OK && (before->hash != now.hash || now_ms - before->at_ms >= REPEAT_MS)) {
        err = renewal_say(engine, &renewal, bytes_of_buf(&readers));
        if (err == OK) *before = now;
        /* The publication's copies may be made before the statement is read back. */
        struct store_batch *batch = store_batch_new(engine->store);
        bits_raise(engine, batch, engine->agency_id, note->node_id, &renewal, (uint32_t)(now_ms / MINUTE_MS));
        store_commit(engine->store, batch, 0);
    }
    return err;
}

void renewals_send(struct engine *engine) {
    struct renewals *renewals = renewals_of(engine);
    enum err failure = OK;
    for (size_t i = 0; i < renewals->note_count; i++) {
        const enum err err = note_send(engine, renewals, &renewals->notes[i]);
        if (err != OK) failure = err;
        buf_free(&renewals->notes[i].items);
    }
    renewals->note_count = 0;
    if (failure != OK) engine_notice(engine, "values that were published again could not be renewed: %s", err_text(failure));
}

/* --- the readers --- */

/* Finds the stored row with the times at which the items of this node id's block `seq` were last renewed. Returns its index, or
   SIZE_MAX. Each row's `mark` holds its block's number, for quick comparison. */
static size_t row_find(const struct records *rows, const uint8_t *node_id, uint64_t seq, struct renewal_row *row) {
    for (size_t i = 0; i < rows->count; i++)
        if (rows->rows[i].mark == seq && renewal_row_read(row, records_at(rows, i)) &&
            memcmp(row->node_id, node_id, NODE_ID_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

void renewals_raise(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const uint8_t *node_id,
                    uint64_t seq, const struct buf *later) {
    struct records *rows = &renewals_of(engine)->rows;
    struct renewal_row row;
    struct buf minutes = {.failed = later->failed};
    bool raised = false;
    const size_t at = row_find(rows, node_id, seq, &row);
    if (at != SIZE_MAX) buf_put(&minutes, row.minutes);
    zeros_append(&minutes, later->size);
    for (size_t i = 0; i < later->size && !minutes.failed; i += TIME_BYTES) {
        const uint32_t before = get_be32(minutes.data + i), minute = get_be32(later->data + i);
        if (before >= minute) continue;
        stale_renewed(engine, node_id, seq, (uint32_t)(i / TIME_BYTES), before * MINUTE_MS);
        raised = true;
        put_be32(minutes.data + i, minute);
    }
    enum err err = minutes.failed ? ERR_MEMORY : OK;
    if (err == OK && raised) {
        row = (struct renewal_row){.seq = seq, .minutes = bytes_of_buf(&minutes)};
        memcpy(row.node_id, node_id, NODE_ID_BYTES);
        const struct records_cause cause = {agency_id, records_any_may_go, NULL};
        err = records_keep(rows, batch, at, renewal_row_schema(), &row, &cause);
        if (err == OK && at == SIZE_MAX) rows->rows[rows->count - 1].mark = seq;
    }
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for a renewal");
    buf_free(&minutes);
}

void renewal_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct renewal renewal;
    uint64_t first;
    uint32_t items;
    if (!renewal_read(&renewal, seen->item->text)) return;
    const struct agency *author = engine_agency(engine, seen->agency_id);
    const bool of_sender = memcmp(renewal.node_id, (uint8_t[NODE_ID_BYTES]){0}, NODE_ID_BYTES) == 0;
    const uint8_t *node_id = of_sender ? seen->node_id : renewal.node_id;
    if (of_sender ? renewal.seq >= seen->seq : !author || !agency_node_find(author, node_id)) return;
    const uint32_t minute = (uint32_t)((renewal.listed_ms < seen->arrived_ms ? renewal.listed_ms : seen->arrived_ms) / MINUTE_MS);
    bits_raise(engine, batch, seen->agency_id, node_id, &renewal, minute);
    if (carried_of(engine)->renewed && store_block(engine->store, node_id, renewal.seq, &first, &items))
        carried_of(engine)->renewed(engine, (struct span){first, first + items}, renewal.items, minute * MINUTE_MS);
}

uint64_t renewals_last_ms(const struct engine *engine, const struct object_view *view) {
    const struct renewals *renewals = renewals_of(engine);
    const uint64_t at = (view->head.item_first + view->cursor - view->head.cursor) * TIME_BYTES;
    struct renewal_row row;
    if (!renewals || view->via || row_find(&renewals->rows, view->head.node_id, view->head.seq, &row) == SIZE_MAX) return 0;
    return at + TIME_BYTES <= row.minutes.size ? get_be32(row.minutes.data + at) * MINUTE_MS : 0;
}

/* --- copies --- */

/* Writes when each original of the draft's items was last renewed; 0: never. Returns how many items it has. */
static size_t originals_read(const struct renewals *renewals, const struct draft *draft, uint32_t minutes[static BLOCK_ITEMS_MAX]) {
    const struct item_place *places = (const void *)draft->originals.data;
    const size_t count = MIN(draft->originals.size / sizeof *places, BLOCK_ITEMS_MAX);
    struct renewal_row row = {0};
    for (size_t i = 0; i < count; i++) {
        const struct item_place *place = &places[i];
        const bool other = i == 0 || place->seq != place[-1].seq || memcmp(place->node_id, place[-1].node_id, NODE_ID_BYTES) != 0;
        if (other && row_find(&renewals->rows, place->node_id, place->seq, &row) == SIZE_MAX) row.minutes.size = 0;
        const size_t at = (size_t)place->index * TIME_BYTES;
        minutes[i] = at + TIME_BYTES <= row.minutes.size ? get_be32(row.minutes.data + at) : 0;
    }
    return count;
}

void renewals_copied(struct engine *engine, const struct draft *draft) {
    struct renewals *renewals = renewals_of(engine);
    uint32_t minutes[BLOCK_ITEMS_MAX];
    const size_t count = renewals ? originals_read(renewals, draft, minutes) : 0;
    /* A partner cannot tell that a copy stands in a list's current edition (objects/list_note.h). */
    for (size_t i = 0; list_set(draft->list) && draft->recipients.size > 0 && i < count; i++)
        minutes[i] = (uint32_t)(engine_wall_ms(engine) / MINUTE_MS);
    for (size_t first = 0; first < count; first++) {
        if (minutes[first] == 0) continue;
        struct copy_renewal copy = {draft->seq, minutes[first], draft->recipients.size / AGENCY_ID_BYTES, {0}};
        for (size_t i = first; i < count; i++) {
            if (minutes[i] * MINUTE_MS / DAY_MS != copy.minute * MINUTE_MS / DAY_MS) continue;
            copy.items[i / 8] |= (uint8_t)(1u << i % 8);
            minutes[i] = 0;
        }
        buf_put_raw(&renewals->copies, &copy, sizeof copy);
        buf_put(&renewals->copies, bytes_of_buf(&draft->recipients));
        engine_wake_at(engine, 0);
    }
}

void renewals_work(struct engine *engine) {
    struct renewals *renewals = renewals_of(engine);
    if (!renewals || (renewals->copies.size == 0 && !renewals->copies.failed)) return;
    struct buf copies = renewals->copies;
    struct copy_renewal copy;
    enum err err = buf_result(&copies);
    renewals->copies = (struct buf){0};
    for (struct cursor rest = cursor_of(bytes_of_buf(&copies)); err == OK && rest.left > 0;) {
        memcpy(&copy, cursor_take(&rest, sizeof copy).data, sizeof copy);
        struct renewal renewal = {copy.seq, copy.minute * MINUTE_MS, bytes_of(copy.items, sizeof copy.items), {0}};
        while (copy.items[renewal.items.size - 1] == 0) renewal.items.size--;
        err = renewal_say(engine, &renewal, cursor_take(&rest, copy.agency_count * AGENCY_ID_BYTES));
    }
    buf_free(&copies);
    if (err != OK) engine_notice(engine, "values that went to a further reader could not be renewed: %s", err_text(err));
}

/* --- the module --- */

enum err renewals_load(struct engine *engine) {
    struct renewals *renewals = calloc(1, sizeof *renewals);
    struct renewal_row row;
    if (!renewals) return ERR_MEMORY;
    renewals_set(engine, renewals);
    stale_of(engine)->renewed_ms = renewals_last_ms;
    renewals->rows = (struct records){.max = ROWS_MAX, .each_max = ROWS_OF_EACH};
    const enum err err = records_load(&renewals->rows, engine->store, ROW_RENEWAL, engine->agency_id);
    for (size_t i = 0; i < renewals->rows.count; i++)
        if (renewal_row_read(&row, records_at(&renewals->rows, i))) renewals->rows.rows[i].mark = row.seq;
    return err;
}

void renewals_free(struct engine *engine) {
    struct renewals *renewals = renewals_of(engine);
    if (!renewals) return;
    for (size_t i = 0; i < renewals->note_count; i++) buf_free(&renewals->notes[i].items);
    records_free(&renewals->rows);
    buf_free(&renewals->agencies);
    buf_free(&renewals->copies);
    free(renewals);
    renewals_set(engine, NULL);
}
