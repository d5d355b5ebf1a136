/* Reads a parcel into one batch: its objects, and the link's state after it. */
#include "node/apps/oneway/engine/inward.h"

#include "crypto/units.h"
#include "node/apps/oneway/requests.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/engine/base/policy/principals.h"
#include "node/hook/settings/hook_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#define SEEN_SPANS_MAX 4096 /* beyond this, the oldest gap is forgotten */
#define MINUTE_BYTES   4

struct taking {
    struct engine *engine;
    struct inward_link *link;
    struct parcel *parcel;
    struct store_batch *batch;
    uint64_t now_ms;
    bool newest;
    bool cramped; /* the disk is nearly full: removals are carried out, and the objects count as not arrived */
    uint8_t node_id[NODE_ID_BYTES];
    struct placement placed;        /* by this parcel */
    struct spans adopted, replaced; /* inner cursors: former objects that are named again; objects that another one replaces */
    uint64_t stored;
    /* The page under way, and its block so far. */
    struct page_head page;
    struct buf plain, packed;
    uint64_t block_cursor;
    /* The renewals of one block that are not stored yet: as in struct renewal_row. */
    struct page_head renewed;
    struct buf minutes;
};

/* --- renewals --- */

static void renewals_flush(struct taking *taking) {
    if (taking->minutes.size > 0)
        renewals_raise(taking->engine, taking->batch, taking->renewed.agency_id, taking->node_id, taking->renewed.seq,
                       &taking->minutes);
    buf_clear(&taking->minutes);
}

static void renew(struct taking *taking, const struct page_head *head, uint64_t cursor, uint64_t renewed_ms) {
    const size_t at = (head->item_first + cursor - head->cursor) * MINUTE_BYTES;
    if (renewed_ms == 0) return;
    if (head->seq != taking->renewed.seq) renewals_flush(taking);
    taking->renewed = *head;
    while (taking->minutes.size <= at && !taking->minutes.failed) buf_put_u32(&taking->minutes, 0);
    const uint32_t minute = (uint32_t)(MIN(renewed_ms, taking->now_ms) / MINUTE_MS);
    if (!taking->minutes.failed && minute > get_be32(taking->minutes.data + at)) put_be32(taking->minutes.data + at, minute);
}

static enum err renewal_take_all(struct taking *taking, const struct parcel_renewal *renewal) {
    const struct placement *placed = &taking->link->placed;
    struct page_head head = {0};
    struct spans named = {0};
    const enum err err = spans_select(&named, &renewal->cursors, &taking->link->inventory, true);
    for (size_t i = 0; err == OK && i < placed->count && named.count > 0; i++) {
        const struct placement_run run = placed->runs[i];
        uint64_t outer = run.inner == PLACEMENT_DECLINED ? UINT64_MAX : spans_next(&named, run.outer);
        for (; outer < run.outer + run.count; outer = spans_next(&named, outer + 1)) {
            const uint64_t cursor = run.inner + (outer - run.outer);
            const bool there = cursor >= head.cursor && cursor < head.cursor + head.item_count;
            if (!there && store_page_head(taking->engine->store, cursor, &head) != OK) head = (struct page_head){0};
            if (cursor >= head.cursor && memcmp(head.node_id, taking->node_id, NODE_ID_BYTES) == 0)
                renew(taking, &head, cursor, renewal->renewed_ms);
        }
    }
    spans_free(&named);
    return err;
}

/* --- pages --- */

static enum err page_flush(struct taking *taking) {
    struct page_head *page = &taking->page;
    if (page->item_count == 0) return OK;
    buf_clear(&taking->packed);
    enum err err = buf_result(&taking->plain);
    if (err == OK) err = block_frame_pack(taking->engine->codec, &taking->packed, bytes_of_buf(&taking->plain));
    page->plain_bytes = (uint32_t)taking->plain.size;
    if (err == OK)
        err = reader_page(taking->engine, taking->batch, page, taking->now_ms, bytes_of_buf(&taking->packed),
                          bytes_of_buf(&taking->plain));
    page->item_first += page->item_count;
    page->cursor += page->item_count;
    page->item_count = 0;
    buf_clear(&taking->plain);
    return err;
}

static enum err block_flush(struct taking *taking) {
    const enum err err = page_flush(taking);
    if (taking->page.item_first > 0)
        store_batch_block(taking->batch, taking->node_id, taking->page.seq, taking->block_cursor, taking->page.item_first);
    taking->page.item_first = 0;
    return err;
}

/* A block has one author, and a page one time of arrival. Sets *cursor to the object's. */
static enum err object_store(struct taking *taking, const struct page_head *like, const struct parcel_object *object,
                             uint64_t *cursor) {
    struct page_head *page = &taking->page;
    const uint32_t in_block = page->item_first + page->item_count;
    enum err err = OK;
    if (in_block == 0 || in_block == BLOCK_ITEMS_MAX || memcmp(page->agency_id, like->agency_id, AGENCY_ID_BYTES) != 0) {
        err = block_flush(taking);
        *page = *like;
        page->seq = ++taking->link->row.blocks;
        page->cursor = taking->block_cursor = MAX(store_cursor_next(taking->engine->store), 1);
    } else if (page->arrived_ms != like->arrived_ms || page->item_count == BLOCK_FRAME_ITEMS ||
               taking->plain.size + object->size > BLOCK_FRAME_PLAIN_BYTES) {
        err = page_flush(taking);
        page->arrived_ms = page->expires_ms = like->arrived_ms;
    }
    *cursor = page->cursor + page->item_count++;
    buf_put_u32(&taking->plain, (uint32_t)object->size);
    buf_put(&taking->plain, parcel_item(taking->parcel, object));
    renew(taking, page, *cursor, object->renewed_ms);
    taking->stored++;
    return err;
}

/* --- one object --- */

/* Is exactly this object stored there? Then it takes the renewal. */
static bool is_stored(struct taking *taking, uint64_t cursor, const struct page_head *like, const struct parcel_object *object) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    const bool same = store_item(taking->engine->store, cursor, &head, &item, &encoded) == OK &&
                      memcmp(head.node_id, taking->node_id, NODE_ID_BYTES) == 0 &&
                      memcmp(head.agency_id, like->agency_id, AGENCY_ID_BYTES) == 0 &&
                      bytes_equal(encoded, parcel_item(taking->parcel, object));
    if (same) renew(taking, &head, cursor, object->renewed_ms);
    return same;
}

/* The cursor of the object's version from an earlier series; 0: it has none. */
static uint64_t former_find(const struct taking *taking, const uint8_t *author, struct bytes id) {
    if (taking->link->former.count == 0) return 0;
    const struct stored_versions stored = stored_versions(taking->engine, id);
    for (size_t i = 0; i < stored.count; i++)
        if (memcmp(stored.list[i].author, author, AGENCY_ID_BYTES) == 0 &&
            spans_has(&taking->link->former, stored.list[i].cursor) && !spans_has(&taking->adopted, stored.list[i].cursor))
            return stored.list[i].cursor;
    return 0;
}

/* What has expired or was erased here stays out. So does a message between nodes, and what claims to be this agency's. */
static bool is_declined(const struct taking *taking, const struct page_head *like, const struct item *item) {
    struct engine *engine = taking->engine;
    const struct version version = {.modified_ms = item->modified_ms, .written_ms = like->arrived_ms, .tlp = item->tlp};
    return statement_is(item->type) || memcmp(like->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 ||
           lifetime_over_here(engine, like, item, taking->now_ms) ||
           standing_removal(ends_of(engine, (struct object_name){like->agency_id, item->id}), &version, false);
}

/* An object that comes again is compared with the store. That mends a page that was lost here, and a cursor that the outer node has
   given twice because its disk was set back. */
static enum err object_take(struct taking *taking, const struct parcel_object *object) {
    struct page_head like = {.arrived_ms = MIN(object->arrived_ms, taking->now_ms)};
    struct item item;
    like.expires_ms = like.arrived_ms;
    memcpy(like.node_id, taking->node_id, NODE_ID_BYTES);
    memcpy(like.agency_id, taking->parcel->head.names[object->author].id, AGENCY_ID_BYTES);
    const uint64_t placed = placement_find(&taking->link->placed, object->cursor);
    const bool held = placed != PLACEMENT_NONE && placed != PLACEMENT_DECLINED;
    if (held && (is_stored(taking, placed, &like, object) || !taking->newest)) return OK;
    enum err err = item_decode(&item, parcel_item(taking->parcel, object));
    if (err != OK) return err;
    const uint64_t before = held ? placed : former_find(taking, like.agency_id, item.id);
    uint64_t cursor = PLACEMENT_DECLINED;
    if (!held && before != 0 && is_stored(taking, before, &like, object))
        cursor = before;
    else if (!is_declined(taking, &like, &item))
        err = object_store(taking, &like, object, &cursor);
    if (err == OK && before != 0) err = spans_add(&taking->adopted, before, before + 1);
    if (err == OK && before != 0 && cursor != before) err = spans_add(&taking->replaced, before, before + 1);
    return err == OK ? placement_append(&taking->placed, (struct placement_run){object->cursor, cursor, 1}) : err;
}

/* --- one parcel --- */

/* The newest inventory replaces the last one, and what it does not name is to leave. What the outer node cannot read stays as
   it was: a failing disk there must not empty the lists here. */
static enum err inventory_take(struct taking *taking) {
    struct inward_link *link = taking->link;
    struct parcel_head *head = &taking->parcel->head;
    struct placement gone[INWARD_CAUSES] = {0};
    link->row.damaged = head->unread.total > 0;
    enum err err = spans_select(&head->unread, &head->unread, &link->inventory, true);
    if (err == OK) err = spans_join(&head->inventory, &head->unread);
    if (err == OK) err = placement_keep(&link->placed, &head->inventory, true, &gone[INWARD_RECALLED]);
    if (err == OK) err = placement_keep(&gone[INWARD_RECALLED], &head->erased, false, &gone[INWARD_ERASED]);
    if (err == OK) err = placement_keep(&gone[INWARD_RECALLED], &head->expired, false, &gone[INWARD_EXPIRED]);
    for (size_t i = 0; i < INWARD_CAUSES; i++) {
        if (err == OK) err = placement_inner(&gone[i], &link->leaving[i]);
        placement_free(&gone[i]);
    }
    const struct spans before = link->inventory;
    link->inventory = head->inventory;
    head->inventory = before;
    return err;
}

static enum err head_take(struct taking *taking) {
    struct inward_link *link = taking->link;
    const struct parcel_head *head = &taking->parcel->head;
    struct buf names = {0};
    link->row.series = head->series;
    link->row.number = head->number;
    link->row.settled = MIN(link->row.settled, head->number);
    link->row.written_ms = head->written_ms;
    link->row.heartbeat_ms = head->heartbeat_ms;
    link->row.heard_ms = taking->now_ms;
    for (size_t i = 0; i < head->name_count; i++) (void)parcel_name_write(&names, &head->names[i]);
    const bool renamed = !bytes_equal(bytes_of_buf(&names), bytes_of_buf(&link->names));
    buf_free(&link->names);
    link->names = names;
    if (renamed) inward_names_apply(taking->engine);
    const enum err err = spans_remove(&link->seen, head->number, UINT64_MAX);
    return err == OK ? inventory_take(taking) : err;
}

/* Once nothing is lacking, the missing parcels no longer matter, and the earlier series go. */
static enum err state_settle(struct taking *taking) {
    struct inward_link *link = taking->link;
    const uint64_t number = taking->parcel->head.number;
    enum err err = placement_join(&link->placed, &taking->placed);
    if (err == OK) err = spans_select(&link->former, &link->former, &taking->adopted, false);
    if (err == OK) err = spans_join(&link->leaving[INWARD_RECALLED], &taking->replaced);
    if (err == OK && !taking->cramped && number <= link->row.number) err = spans_add(&link->seen, number, number + 1);
    if (err == OK && link->seen.count > SEEN_SPANS_MAX) err = spans_add(&link->seen, 1, link->seen.list[1].from);
    memset(link->leaving_at, 0, sizeof link->leaving_at);
    if (err != OK || inward_lacking(link) > 0 || link->row.damaged) return err;
    link->row.settled = link->row.number;
    err = spans_join(&link->leaving[INWARD_RECALLED], &link->former);
    spans_free(&link->former);
    if (link->former_names.size == 0) return err;
    buf_free(&link->former_names);
    inward_names_apply(taking->engine);
    return err;
}

static enum err contents_take(struct taking *taking) {
    struct inward_link *link = taking->link;
    const struct parcel *parcel = taking->parcel;
    enum err err = parcel->head.series > link->row.series ? inward_series_end(link) : OK;
    taking->newest = parcel->head.written_ms > link->row.written_ms;
    taking->cramped = parcel->object_count > 0 && room_barred(taking->engine);
    if (err == OK && taking->newest) err = head_take(taking);
    for (size_t i = 0; err == OK && i < parcel->renewal_count; i++) err = renewal_take_all(taking, &parcel->renewals[i]);
    for (size_t i = 0; err == OK && !taking->cramped && i < parcel->object_count; i++)
        if (spans_has(&link->inventory, parcel->objects[i].cursor)) err = object_take(taking, &parcel->objects[i]);
    if (err == OK) err = block_flush(taking);
    renewals_flush(taking);
    return err == OK ? state_settle(taking) : err;
}

static enum err parcel_take(struct engine *engine, struct client *client, struct inward_link *link, struct parcel *parcel,
                            struct told_parcel_read *told) {
    struct taking taking = {.engine = engine,
                            .link = link,
                            .parcel = parcel,
                            .batch = store_batch_new(engine->store),
                            .now_ms = engine_wall_ms(engine)};
    const uint64_t leaving = inward_leaving(link), named = link->inventory.total, series = link->row.series;
    const struct spans *now = &link->inventory, *before = &parcel->head.inventory;
    char about[160];
    inward_node_id(taking.node_id, link);
    const enum err err = contents_take(&taking);
    if (err != OK) engine_fail(engine, "a parcel of the link %s cannot be stored: %s", link->row.key.name, err_text(err));
    *told = (struct told_parcel_read){PARCEL_READ, taking.stored, inward_leaving(link) - leaving};
    snprintf(about, sizeof about, "%s parcel %" PRIu64 "-%" PRIu64 ": %" PRIu64 " stored, %" PRIu64 " removed", link->row.key.name,
             parcel->head.series, parcel->head.number, told->stored, told->removed);
    ledger_act(engine, taking.batch, client, "parcel read", about);
    const bool changed = series != link->row.series || named != now->total || (taking.newest && !spans_equal(now, before));
    inward_keep(engine, taking.batch, link, changed || taking.placed.count > 0 || told->removed > 0);
    placement_free(&taking.placed);
    spans_free(&taking.adopted);
    spans_free(&taking.replaced);
    buf_free(&taking.plain);
    buf_free(&taking.packed);
    buf_free(&taking.minutes);
    engine_wake_at(engine, 0);
    return oneway_commit(engine, taking.batch);
}

/* --- a file --- */

static bool is_known(const struct inward_link *link, const struct parcel_head *head) {
    if (head->series != link->row.series) return head->series < link->row.series;
    return head->written_ms <= link->row.written_ms && spans_has(&link->seen, head->number);
}

static struct inward_link *signer_of(struct inward *inward, const struct envelope *envelope) {
    for (struct inward_link *link = inward->links; link < inward->links + inward->count; link++)
        if (!link->row.removed && envelope_signed(envelope, &link->row.key)) return link;
    return NULL;
}

/* Nothing is parsed before the signature is good, and nothing is stored before all is parsed. */
static enum err file_take(struct engine *engine, struct client *client, struct bytes file, struct told_parcel_read *told) {
    struct envelope envelope;
    struct parcel parcel = {0};
    SCOPED struct buf room = {0};
    struct bytes text;
    struct inward_link *link = envelope_split(&envelope, file) ? signer_of(inward_of(engine), &envelope) : NULL;
    told->outcome = PARCEL_UNSIGNED;
    if (!link) return OK;
    enum err err = envelope_open(&text, &room, &envelope, &link->row.key);
    if (err == OK) err = parcel_head_read(&parcel, text);
    if (err == OK && memcmp(parcel.head.link, link->row.key.link, PARCEL_LINK_BYTES) != 0) err = ERR_FORMAT;
    const bool known = err == OK && is_known(link, &parcel.head);
    if (err == OK && !known) err = parcel_rest_read(&parcel);
    told->outcome = err == OK ? PARCEL_KNOWN : err == ERR_VERSION ? PARCEL_LATER : PARCEL_MALFORMED;
    if (err == OK && !known)
        err = parcel_take(engine, client, link, &parcel, told);
    else if (err != ERR_MEMORY)
        err = OK;
    parcel_free(&parcel);
    return err;
}

enum err inward_ask_put(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_parcel_put *ask = frame->record;
    struct buf *file = &inward_client_of(client)->file;
    struct told_parcel_read told = {.outcome = PARCEL_PARTIAL};
    const struct hook *hook = principals_hook(engine, bytes_of_text(client->principal.name));
    if (client->principal.role == BY_HOOK && !(hook && hook->inward))
        return server_refuse_as(client, ERR_DENIED, "oneway.hook-reads-none");
    if (ask->offset == 0) buf_free(file);
    if (ask->offset != file->size || file->size + ask->piece.size > PARCEL_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "oneway.pieces");
    buf_put(file, ask->piece);
    enum err err = buf_result(file);
    if (err == OK && ask->last) err = file_take(engine, client, bytes_of_buf(file), &told);
    if (err != OK || ask->last) buf_free(file);
    if (err != OK) return err;
    inward_of(engine)->refused += told.outcome > PARCEL_KNOWN;
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_parcel_read_schema(), &told);
    return OK;
}
