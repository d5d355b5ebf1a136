#include "node/engine/holdings/objects/guest_objects.h"

#include "node/base/ids.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/objects/queued.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/formats/stix/correction.h"
#include "node/store/read_failures.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/ownlog/statement.h"

#include <string.h>
#include <sys/param.h>

#define PLACES_MAX     64 /* of one item, with its copies */
#define SKIP_PAGES_MAX 256

static const uint8_t NOBODY[NODE_ID_BYTES];

/* --- reading --- */

static bool address_next(const struct engine *engine, struct pack_reader *facts, struct guest_address *out) {
    while (facts->cursor.left > 0 && schema_next(out, guest_address_schema(), facts))
        if (memcmp(out->by, NOBODY, NODE_ID_BYTES) == 0 || !revocation_hides(engine, out->by, out->by_seq)) return true;
    return false;
}

static struct pack_reader facts_of(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    return pack_reader_of(bytes_of_buf(&guest_block_of(engine, node_id, seq)->facts));
}

/* Gets the item's first place, and for a copy the places that it leads to: a node that was added later has only the copy. */
static size_t places_of(struct engine *engine, struct item_place place, struct item_place out[static PLACES_MAX]) {
    size_t count = 1;
    out[0] = recall_first_place(engine, place);
    for (size_t at = 0; at < count && guest_block_of(engine, out[at].node_id, out[at].seq)->copies; at++) {
        SCOPED struct buf more = {};
        (void)store_read_note(engine->store, copied_to(engine, &out[at], &more));
        for (size_t k = 0; k + sizeof place <= more.size && count < PLACES_MAX; k += sizeof place)
            memcpy(&out[count++], more.data + k, sizeof place);
    }
    return count;
}

void guests_at(struct engine *engine, struct item_place place, struct buf *marks) {
    struct item_place places[PLACES_MAX];
    struct guest_address address;
    for (size_t i = memory_count(engine, FACT_GUESTS) > 0 ? places_of(engine, place, places) : 0; i-- > 0;)
        for (struct pack_reader facts = facts_of(engine, places[i].node_id, places[i].seq); address_next(engine, &facts, &address);)
            if (guest_address_has(&address, places[i].index)) buf_put(marks, address.guests);
}

void guests_of_block(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct bytes map,
                     struct buf *marks) {
    struct guest_address address;
    for (struct pack_reader facts = facts_of(engine, node_id, seq); address_next(engine, &facts, &address);) {
        bool common = address.map.size == 0;
        for (size_t i = 0; i < MIN(map.size, address.map.size); i++) common |= (map.data[i] & address.map.data[i]) != 0;
        if (common) buf_put(marks, address.guests);
    }
}

bool guest_has(struct engine *engine, const uint8_t *guest, struct item_place place) {
    SCOPED struct buf marks = {};
    guests_at(engine, place, &marks);
    if (marks.failed) engine_fail(engine, "out of memory for the guests of an object");
    return ids_have(bytes_of_buf(&marks), guest, GUEST_MARK_BYTES);
}

/* A version that was passed on has the index of its author's block, so its page tells its place. */
static bool has_version(struct engine *engine, const uint8_t *guest, const struct stored_version *version) {
    struct page_head head;
    return store_page_head(engine->store, version->cursor, &head) == OK &&
           guest_has(engine, guest, item_place_of(&head, version->cursor));
}

const struct stored_version *guest_version(struct engine *engine, const uint8_t *guest, struct stored_versions stored,
                                           const uint8_t author[static AGENCY_ID_BYTES]) {
    const struct stored_version *current = stored_current(stored, author);
    if (current && has_version(engine, guest, current)) return current;
    for (size_t i = stored.count; i-- > 0;)
        if (stored_shown_of(&stored.list[i], author) && has_version(engine, guest, &stored.list[i])) return &stored.list[i];
    return nullptr;
}

bool guest_superseded(struct engine *engine, const uint8_t *guest, const struct object_view *view) {
    uint8_t author[AGENCY_ID_BYTES];
    if (!versions_superseded(engine, view)) return false;
    memcpy(author, view->author, sizeof author);
    const struct stored_version *counts = guest_version(engine, guest, stored_versions(engine, view->item.id), author);
    return !counts || counts->cursor != view->cursor;
}

static bool may_have_page(struct engine *engine, const uint8_t *guest, const struct page_head *head) {
    const struct item_place first = recall_first_place(engine, item_place_of(head, head->cursor));
    struct guest_address address;
    if (guest_block_of(engine, first.node_id, first.seq)->copies) return !owed_is_copy(engine, head->cursor);
    for (struct pack_reader facts = facts_of(engine, first.node_id, first.seq); address_next(engine, &facts, &address);)
        if (ids_have(address.guests, guest, GUEST_MARK_BYTES)) return true;
    return false;
}

uint64_t guest_skip(struct engine *engine, const uint8_t *guest, uint64_t cursor) {
    struct page_head head;
    enum err err = memory_count(engine, FACT_GUESTS) > 0 ? OK : ERR_NOT_FOUND;
    for (size_t i = 0; i < SKIP_PAGES_MAX && err == OK; i++) {
        err = store_page_head(engine->store, cursor, &head);
        if (err != OK || may_have_page(engine, guest, &head)) break;
        cursor = head.cursor + head.item_count;
    }
    return err == ERR_NOT_FOUND ? MAX(cursor, store_cursor_end(engine->store)) : cursor;
}

/* --- addressing what is stored already --- */

bool guest_lacks(struct engine *engine, const uint8_t *guest, struct bytes id, uint64_t cursor) {
    const struct stored_versions stored = stored_versions(engine, id);
    const struct stored_version *meant = nullptr;
    for (size_t i = 0; i < stored.count; i++)
        if (stored.list[i].cursor == cursor) meant = &stored.list[i];
    for (size_t i = 0; meant && i < stored.count; i++)
        if (stored.list[i].shown && stored.list[i].form == meant->form && has_version(engine, guest, &stored.list[i])) return false;
    return true;
}

/* A fact in the making. */
struct giving {
    struct guest_address address;
    struct recall marked;
    enum err err;
};

static void giving_flush(struct engine *engine, struct store_batch *batch, struct giving *giving) {
    giving->address.map = bytes_of(giving->marked.map, giving->marked.map_bytes);
    if (giving->err == OK && giving->marked.map_bytes > 0) giving->err = guest_address_put(engine, batch, &giving->address);
    giving->marked = (struct recall){};
}

static void giving_add(struct engine *engine, struct store_batch *batch, struct giving *giving, const struct item_place *place) {
    if (place->seq != giving->address.seq || memcmp(place->node_id, giving->address.node_id, NODE_ID_BYTES) != 0)
        giving_flush(engine, batch, giving);
    memcpy(giving->address.node_id, place->node_id, NODE_ID_BYTES);
    giving->address.seq = place->seq;
    recall_mark(&giving->marked, place->index);
}

/* A copy is given with its original, which the serving node may have in its place. */
static void cursor_give(struct engine *engine, struct store_batch *batch, struct giving giving[static 2], uint64_t cursor) {
    struct item_place places[PLACES_MAX];
    struct page_head head;
    SCOPED struct buf originals = {};
    const enum err err = store_page_head(engine->store, cursor, &head);
    if (err != OK && err != ERR_NOT_FOUND) giving->err = err;
    if (err != OK || cursor < head.cursor) return;
    places[0] = recall_first_place(engine, item_place_of(&head, cursor));
    giving_add(engine, batch, &giving[0], &places[0]);
    if (copied_block(engine, places->node_id, places->seq))
        (void)store_read_note(engine->store, copied_to(engine, places, &originals));
    for (size_t at = 0; at + sizeof *places <= originals.size; at += sizeof *places)
        giving_add(engine, batch, &giving[1], memcpy(&places[0], originals.data + at, sizeof *places));
    guest_touch(engine, giving->address.guests.data, originals.size > 0 ? 1 : cursor);
}

enum err guest_give(struct engine *engine, struct store_batch *batch, const uint8_t *guest, const struct span *runs, size_t count) {
    struct giving giving[2] = {{.address = {.guests = bytes_of(guest, GUEST_MARK_BYTES), .by_seq = queued_next_seq(engine)}}};
    struct spans sorted = {}; /* so that each block gets one fact */
    memcpy(giving->address.by, engine->node_id, NODE_ID_BYTES);
    giving[1] = giving[0];
    for (size_t i = 0; giving->err == OK && i < count; i++) giving->err = spans_add(&sorted, runs[i].from, runs[i].until);
    for (size_t i = 0; i < sorted.count; i++)
        for (uint64_t cursor = sorted.list[i].from; giving->err == OK && cursor < sorted.list[i].until; cursor++)
            cursor_give(engine, batch, giving, cursor);
    spans_free(&sorted);
    giving_flush(engine, batch, &giving[0]);
    giving_flush(engine, batch, &giving[1]);
    return giving[0].err != OK ? giving[0].err : giving[1].err != OK ? giving[1].err : queued_mark(engine, batch);
}

void guest_share_note(struct engine *engine, const uint8_t guest[static AGENCY_ID_BYTES], uint64_t cursor) {
    owed_note(&guest_shares_of(engine)->notes, guest, cursor);
}

void guest_shares_free(struct engine *engine) { buf_free(&guest_shares_of(engine)->notes); }

enum err guest_shares_end(struct engine *engine, struct store_batch *batch) {
    const struct buf *notes = &guest_shares_of(engine)->notes;
    const struct owed_note *all = (const void *)notes->data;
    enum err err = batch ? buf_result(notes) : OK;
    for (size_t i = 0; batch && all && err == OK && i < guest_rows_of(engine)->count; i++) {
        const uint8_t *guest = guest_rows_of(engine)->rows[i].line.id;
        SCOPED struct buf runs = {};
        for (size_t k = 0; k < notes->size / sizeof *all; k++)
            if (memcmp(all[k].agency_id, guest, AGENCY_ID_BYTES) == 0) buf_put_raw(&runs, &all[k].run, sizeof all->run);
        err = buf_result(&runs);
        if (err == OK && runs.size > 0)
            err = guest_give(engine, batch, guest, (const void *)runs.data, runs.size / sizeof all->run);
    }
    guest_shares_free(engine);
    return err;
}

/* --- a partner's later versions --- */

/* A guest must not keep what the author has corrected, revoked or restricted. So it is given such a version too, which is a
   deletion unless it may have it. No other version is passed on unasked. Every node comes to the same fact. */
static void later_give(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct object_view later = {.author = object->head->agency_id, .item = *object->item}, earlier;
    struct share_facts facts;
    SCOPED struct buf marks = {}, cursors = {};
    if (bytes_equal_text(object->item->type, SHARE_TYPE)) {
        if (share_read(&facts, &later.item, object->item->text) != OK) return;
        later.author = facts.object.entry.agency_id;
    }
    if (author_is_ours(engine, later.author) || statement_is(later.item.type) || versions_none(engine, later.item.id)) return;
    const bool takes_back = later.item.revoked || (correction_may_be(later.item.text) && correction_is(later.item.text));
    const struct stored_versions stored = stored_versions(engine, later.item.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (stored_shown_of(each, later.author) && each->version.modified_ms <= later.item.modified_ms)
            buf_put_u64(&cursors, each->cursor);
    for (size_t at = 0; at < cursors.size; at += 8)
        if (object_view_at(engine, &earlier, get_be64(cursors.data + at)) == OK &&
            (takes_back || later_restricts(&earlier.item, &later.item)))
            guests_at(engine, item_place_of(&earlier.head, earlier.cursor), &marks);
    struct giving giving = {.address.guests = bytes_of_buf(&marks), .err = marks.failed || cursors.failed ? ERR_MEMORY : OK};
    const struct item_place place = recall_first_place(engine, item_place_of(object->head, object->cursor));
    if (marks.size > 0) giving_add(engine, batch, &giving, &place);
    giving_flush(engine, batch, &giving);
    if (giving.err != OK) engine_fail(engine, "a partner's correction cannot be passed on to guests: %s", err_text(giving.err));
}

/* --- what guests have pushed --- */

static struct guest_note *stored_note(struct engine *engine, const uint8_t *guest) {
    struct guest_note *note = guest_note_of(engine, guest);
    bool found;
    if (!note || note->counted) return note;
    if (rows_get_numbers(engine->store, ROW_KEY(ROW_GUEST_STORED, get_be64(guest)), &note->stored, 1, &found) != OK) return nullptr;
    note->counted = true;
    return note;
}

uint64_t guest_stored_bytes(struct engine *engine, const uint8_t *guest) {
    const struct guest_note *note = stored_note(engine, guest);
    return note ? note->stored : UINT64_MAX; /* what cannot be counted admits nothing more */
}

static void stored_count(struct engine *engine, struct store_batch *batch, const struct item *item, bool arrived) {
    const struct list_id list = kept_list(item);
    struct guest_note *note = guest_list_is(list) ? stored_note(engine, list.bytes) : nullptr;
    if (!note) return;
    note->stored = arrived ? note->stored + item->text.size : note->stored - MIN(note->stored, item->text.size);
    rows_put_numbers(batch, ROW_KEY(ROW_GUEST_STORED, get_be64(list.bytes)), &note->stored, 1);
}

void guest_objects_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    if (author_is_ours(engine, object->head->agency_id))
        stored_count(engine, batch, object->item, true);
    else if (memory_count(engine, FACT_GUESTS) > 0 && !versions_single(engine, object->item))
        later_give(engine, batch, object);
}

void guest_objects_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    if (guest_is(object->author)) stored_count(engine, batch, object->item, false);
}
