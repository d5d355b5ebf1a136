/* Finds the objects that a reader may lack, and queues them for it. The queue may hold too much: owed_send.c compares each object
   with what each node was sent, and asks the policy. */
#include "node/engine/sharing/delivery/makeup.h"

#include "node/base/ids.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/objects/queued.h"

#include <string.h>
#include <sys/param.h>

#define COPY_ENTRIES 2 /* a copy takes an epoch and a block */

/* When the agency was last online, judging by its newest prekey; UINT64_MAX: it has none. */
static uint64_t online_ms(const struct engine *engine, const struct agency *agency) {
    uint64_t newest = 0;
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct prekey *prekey = gossip_prekey(engine->gossip, agency->nodes[i].id);
        if (prekey && prekey->created_ms > newest) newest = prekey->created_ms;
    }
    return newest > 0 ? newest : UINT64_MAX;
}

/* --- a group's history. PROTOCOL.md 5.7 --- */

static const struct owed_terms AS_HISTORY = {.reason = OWED_GROUP_HISTORY, .named = true};

struct history_queue {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *agency_id;
    uint64_t floor; /* the first cursor that it gets */
};

static enum err history_row(void *context, const struct stored_row *stored) {
    const struct history_queue *queue = context;
    struct owed_row row;
    if (!owed_row_read(&row, stored->value)) return OK; /* reported at the start */
    while (row.runs.left > 0 && exclusion_lets(row.terms.withheld, queue->agency_id)) {
        struct span run = {.from = cursor_u64(&row.runs)};
        run.until = cursor_u64(&row.runs);
        run.from = MAX(run.from, queue->floor);
        if (run.from < run.until) owed_add(queue->engine, queue->batch, queue->agency_id, AS_HISTORY, &run, 1);
    }
    return OK;
}

static bool is_member(struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    return group_standing(engine, known, agency_id) == ROSTER_MEMBER && group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER;
}

static bool can_be_served(struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    return engine_agency(engine, agency_id) && !partner_suspended(engine, agency_id) &&
           group_phase(known, engine_wall_ms(engine)) == ROSTER_RUNNING;
}

static void newcomer_serve(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agency_id) {
    struct history_queue queue = {engine, batch, agency_id, 0};
    enum err err = OK;
    if (is_member(engine, known, queue.agency_id)) {
        store_wait(engine->store); /* for the rows that were filed last */
        err = rows_load(engine->store, ROW_RANGE(ROW_OWED, known->id), history_row, &queue);
        group_pass_again(engine, known);
        owed_of(engine)->look_ms = 0;
    }
    if (err != OK)
        engine_notice(engine, "group %s: a new member gets only part of its history: %s", group_name(known), err_text(err));
}

/* The group is stored once for all of them: a founding has a thousand. */
static void newcomers_serve(struct engine *engine, struct group_known *known) {
    struct buf *waiting = &known->newcomers;
    const size_t size = waiting->size;
    for (size_t at = size; at > 0;) {
        uint8_t *id = waiting->data + (at -= AGENCY_ID_BYTES);
        if (is_member(engine, known, id) && !can_be_served(engine, known, id)) continue;
        struct store_batch *batch = store_batch_new(engine->store);
        newcomer_serve(engine, batch, known, id);
        store_commit(engine->store, batch, 0);
        memmove(id, waiting->data + (waiting->size -= AGENCY_ID_BYTES), AGENCY_ID_BYTES);
    }
    if (waiting->size != size) group_keep_now(engine, known);
}

void makeup_first_pin(struct engine *engine, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct history_queue queue = {engine, batch, agency_id, makeup_of(engine)->history_floor};
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (group_hidden(known) || known->group->roster.history != ROSTER_HISTORY_ALL || !owed_list_of(engine, known->id)) continue;
        if (!is_member(engine, known, agency_id) || !can_be_served(engine, known, agency_id)) continue;
        if (ids_have(bytes_of_buf(&known->newcomers), agency_id, AGENCY_ID_BYTES)) continue;
        store_wait(engine->store); /* for the rows that were filed last */
        const enum err err = rows_load(engine->store, ROW_RANGE(ROW_OWED, known->id), history_row, &queue);
        if (err != OK)
            engine_notice(engine, "group %s: a member gets only part of its history: %s", group_name(known), err_text(err));
        owed_of(engine)->look_ms = 0;
    }
}

/* --- what has crossed this agency's removal from a group --- */

struct crossing {
    struct engine *engine;
    const struct group_known *known;
    struct recall_place place;
    uint64_t objects;
};

static void crossed_count(void *context, const struct entry *entry, const struct block_body *body) {
    struct crossing *crossing = context;
    struct engine *engine = crossing->engine;
    struct page page;
    struct recall marked;
    (void)body;
    if (!recall_place_find(engine, entry->node_id, entry->seq, &crossing->place) || owed_is_copy(engine, crossing->place.cursor))
        return;
    for (uint64_t cursor = crossing->place.cursor; recall_page_next(engine, &crossing->place, &cursor, &page);) {
        if (page.head.arrived_ms < crossing->known->removed_ms || !group_page_marks(&page, crossing->known->id, &marked)) continue;
        for (uint32_t i = 0; i < page.head.item_count; i++) crossing->objects += recall_marked(&marked, page.head.item_first + i);
    }
}

static void crossed_tell(struct engine *engine, struct group_known *known) {
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    struct crossing crossing = {.engine = engine, .known = known};
    if (self) (void)makeup_blocks(engine, self, known->removed_ms, crossed_count, &crossing);
    known->removed_ms = 0;
    if (crossing.objects > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_NUMBER("objects", crossing.objects)),
                     "group %s did not get %llu object%s that this node published after the agency's removal", group_name(known),
                     (unsigned long long)crossing.objects, crossing.objects == 1 ? "" : "s");
}

void makeup_groups(struct engine *engine) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (known->removed_ms != 0) crossed_tell(engine, known);
        newcomers_serve(engine, known);
    }
}

/* --- history that waits --- */

static bool overlap(const struct spans *one, const struct spans *other) {
    for (size_t i = 0, k = 0; i < one->count && k < other->count;) {
        if (one->list[i].until <= other->list[k].from)
            i++;
        else if (other->list[k].until <= one->list[i].from)
            k++;
        else
            return true;
    }
    return false;
}

void makeup_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct owed *owed = owed_of(engine);
    for (const struct owed_list *list = owed->lists; list < owed->lists + owed->count; list++) {
        const char *why = list->rows > 0 && list->history ? owed_hindrance(engine, list) : NULL;
        for (size_t i = 0; why && i < groups_of(engine)->count; i++) {
            const struct group_known *known = groups_of(engine)->list[i];
            const struct owed_list *history = owed_list_of(engine, known->id);
            struct matter matter = {.source = secrecy_unknown()}; /* the objects that wait may have any label */
            char group[9], agency[9];
            if (!history || !is_member(engine, known, list->agency_id) || !overlap(&history->spans, &list->spans)) continue;
            hex_encode(group, bytes_of(known->id, 4));
            hex_encode(agency, bytes_of(list->agency_id, 4));
            memcpy(matter.agency_id, list->agency_id, AGENCY_ID_BYTES);
            matter_id(&matter, MATTER_DELIVERY, "group-%s-%s", group, agency);
            matter_cause(&matter, "delivery.history", "earlier objects of the group %s wait for its new member %s: %s",
                         group_name(known), engine_agency_name(engine, list->agency_id), why);
            matter_command(&matter, "comity peers");
            visitor->visit(visitor->context, &matter);
        }
    }
}

/* --- what a retired node leaves --- */

static void waiting_adopt(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                          const struct address *address, const uint8_t *agency_id) {
    struct spans waiting = {0};
    for (uint64_t cursor = head->cursor; cursor < head->cursor + head->item_count; cursor++) {
        const struct item_place first = recall_first_place(engine, item_place_of(head, cursor));
        if (!queued_refused(engine, &first, agency_id, 0) && spans_add(&waiting, cursor, cursor + 1) != OK)
            engine_fail(engine, "out of memory for the objects owed to an agency");
    }
    const struct owed_terms terms = {.reason = OWED_UNSENT, .named = !address->everybody, .withheld = address->withheld};
    owed_add(engine, batch, agency_id, terms, waiting.list, waiting.count);
    spans_free(&waiting);
}

void makeup_page_adopt(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                       const struct address *address) {
    const struct span run = {head->cursor, head->cursor + head->item_count};
    if (address->everybody && !owed_has(engine, OWED_EVERYBODY, run.from))
        owed_file(engine, batch, OWED_EVERYBODY, bytes_of(NULL, 0), &run, 1);
    /* The retired node has served the agencies that are back, unless its log ends too early for that. */
    for (size_t at = 0; at + 8 <= address->away.size; at += 8)
        for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
            const struct agency *agency = gossip_agency(engine->gossip, i);
            struct gossip_log_view log;
            if (memcmp(agency->id, address->away.data + at, 8) != 0 || owed_has(engine, agency->id, run.from)) continue;
            const bool last = gossip_log_find(engine->gossip, head->node_id, &log) && log.head < head->seq + COPY_ENTRIES;
            if (last || recipients_unreachable(engine, agency->id)) waiting_adopt(engine, batch, head, address, agency->id);
        }
}

void makeup_history_adopt(struct engine *engine, struct store_batch *batch, const uint8_t group_id[static HASH_BYTES],
                          const struct page_head *head, struct bytes withheld, struct span run) {
    const struct group_known *known = groups_find(engine, group_id);
    const uint64_t first = recall_first_block(engine, head->node_id, head->seq, NULL);
    for (size_t i = 0; known && known->group && i < known->group->roster.member_count; i++) {
        const struct roster_member *member = &known->group->roster.members[i];
        const uint8_t *id = member->agency_id;
        if (memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0 || !is_member(engine, known, id)) continue;
        /* The queue waits for a member that is not pinned. */
        if (engine_agency(engine, id) && !can_be_served(engine, known, id)) continue;
        if (!exclusion_lets(withheld, id) || address_refused(&address_of(engine, head->node_id, first)->address, member)) continue;
        const struct addressed *block = address_of(engine, head->node_id, head->seq);
        if (block->has_readers && !sent_to_agency(engine, &block->readers, id)) owed_add(engine, batch, id, AS_HISTORY, &run, 1);
    }
}

struct queue_adopting {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *node_id;
};

/* Was the item copied or refused? If copies cannot be read, it is sent once more. */
static bool has_left_queue(struct engine *engine, const struct queued *queued, uint32_t index) {
    struct item_place place = {.seq = queued->seq, .index = index};
    SCOPED struct buf places = {0};
    bool copied = false;
    memcpy(place.node_id, queued->node_id, NODE_ID_BYTES);
    if (queued_refused(engine, &place, queued->agency_id, queued->head)) return true;
    if (copied_to(engine, &place, &places) != OK) buf_clear(&places);
    for (size_t at = 0; at < places.size && !copied; at += sizeof place) {
        memcpy(&place, places.data + at, sizeof place);
        copied = sent_to_agency(engine, &address_of(engine, place.node_id, place.seq)->readers, queued->agency_id);
    }
    return copied;
}

static void queued_adopt(void *context, const struct queued *queued) {
    struct queue_adopting *adopting = context;
    struct engine *engine = adopting->engine;
    struct recall waiting = {.block = queued->seq};
    if (memcmp(queued->node_id, adopting->node_id, NODE_ID_BYTES) != 0) return;
    for (uint32_t i = 0; i < 8 * queued->map.size; i++)
        if (queued_has(queued, i) && !has_left_queue(engine, queued, i)) recall_mark(&waiting, i);
    (void)lost_items_owe(engine, adopting->batch, queued->node_id, &waiting, queued->agency_id, OWED_UNSENT);
}

enum err makeup_queue_adopt(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES]) {
    return queued_each(engine, NULL, queued_adopt, &(struct queue_adopting){.engine = engine, .batch = batch, .node_id = node_id});
}

/* --- what remains of a recalled block ---

   Its replacement is sealed to the nodes that its readers have now. A reader that is left out can no longer fetch the block, and
   loses what remains unless it has it already. A node that was added gets the remaining objects without their later versions. */

struct replaced {
    struct recall_place place;
    struct buf before, after; /* the node ids of the readers of the block and of its replacement */
    uint64_t published_ms;
};

/* Was the agency left out, and may it lack the block? It has fetched all that was published before `fetched_ms`. */
static bool missed(const struct replaced *replaced, const struct agency *agency, uint64_t fetched_ms) {
    return replaced->published_ms >= fetched_ms && exchange_is_reader(agency, bytes_of_buf(&replaced->before)) &&
           !exchange_is_reader(agency, bytes_of_buf(&replaced->after));
}

static bool gained_node(const struct replaced *replaced, const struct agency *agency) {
    for (size_t i = 0; i < agency->node_count; i++)
        if (ids_have_node(bytes_of_buf(&replaced->after), agency->nodes[i].id) &&
            !ids_have_node(bytes_of_buf(&replaced->before), agency->nodes[i].id))
            return true;
    return false;
}

/* `place` is set. False: nothing of the block is left here. */
static bool replaced_read(struct engine *engine, struct replaced *replaced, uint64_t block, uint64_t replacement) {
    struct page_head head;
    buf_clear(&replaced->before);
    buf_clear(&replaced->after);
    if (store_page_head(engine->store, replaced->place.cursor, &head) != OK || head.seq != replaced->place.holder) return false;
    replaced->published_ms = head.arrived_ms;
    return recall_block_readers(engine, block, &replaced->before) == OK &&
           recall_block_readers(engine, replacement, &replaced->after) == OK;
}

void makeup_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    struct replaced replaced = {0};
    if (recall->replacement == 0 || memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0) return;
    publisher_readers_forget(engine);
    const bool here = recall_place_find(engine, node_id, recall->block, &replaced.place) &&
                      replaced_read(engine, &replaced, recall->block, recall->replacement);
    for (size_t i = 0; here && i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        if (gained_node(&replaced, agency))
            recall_remains_owe(engine, batch, &replaced.place, recall, agency->id, OWED_UNSENT);
        else if (missed(&replaced, agency, online_ms(engine, agency)) && recipients_unreachable(engine, agency->id))
            recall_remains_owe(engine, batch, &replaced.place, recall, agency->id, OWED_UNFETCHED);
    }
    buf_free(&replaced.before);
    buf_free(&replaced.after);
}

/* --- what one node has missed --- */

/* A block that was recalled in a lost node's name has no replacement, and may still have objects. */
static bool is_replaced(struct engine *engine, const uint8_t *node_id, uint64_t seq) {
    struct recall_row row;
    return recall_row_find(engine, node_id, seq, &row) && row.recall.replacement != 0;
}

/* Visits the blocks from `last` down to `first`, as makeup_blocks does. False: an entry cannot be read. */
static bool blocks_visit(struct engine *engine, const uint8_t *node_id, uint64_t first, uint64_t last, uint64_t since_ms,
                         makeup_visit *visit, void *context) {
    struct block_body body;
    struct entry entry;
    SCOPED struct buf bytes = {0};
    bool verified, read = true;
    for (uint64_t seq = last; seq >= first && !engine->stopping; seq--) {
        buf_clear(&bytes);
        read = store_entry(engine->store, node_id, seq, &bytes, &verified) == OK && entry_parse(&entry, bytes_of_buf(&bytes)) == OK;
        if (!read || entry.time_ms < since_ms) break;
        if (entry.type != ENTRY_BLOCK || block_body_read(&body, entry.body) != OK || block_has_keys(&body, seq)) continue;
        if (!is_replaced(engine, node_id, seq)) visit(context, &entry, &body);
    }
    return read;
}

bool makeup_blocks(struct engine *engine, const struct agency_node *node, uint64_t since_ms, makeup_visit *visit, void *context) {
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node->id, &log)) return false;
    const uint64_t last = node->revoked ? node->revoked_seq : log.head_durable;
    return blocks_visit(engine, node->id, 1, MIN(last, log.head_durable), since_ms, visit, context) && last <= log.head_durable;
}

struct returned {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *agency_id, *node_id;
    uint64_t since_ms;
    struct recall_place place;
    struct spans elsewhere; /* the current node's expired blocks for the agency that are not stored here */
    bool failed;
};

/* The agency's memory counts the heir of any heir as a reader. But only those in an epoch's own record are given its secret. */
static bool can_open(struct engine *engine, const uint8_t *node_id, uint64_t seq, const uint8_t *reader) {
    SCOPED struct buf readers = {0};
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0)
        return sent_to_node(&address_of(engine, node_id, seq)->readers, reader);
    return recall_block_readers(engine, seq, &readers) == OK && ids_have_node(bytes_of_buf(&readers), reader);
}

/* Did the objects at returned->place first go to the agency, so lately that it may not have fetched them? */
static bool was_first_reader(const struct returned *returned, const uint8_t *node_id) {
    struct engine *engine = returned->engine;
    struct page_head head;
    if (!sent_to_agency(engine, &address_of(engine, node_id, returned->place.holder)->readers, returned->agency_id)) return false;
    return store_page_head(engine->store, returned->place.cursor, &head) != OK || head.arrived_ms >= returned->since_ms;
}

/* Queues a block's objects if they are meant for the agency, and the block cannot bring them there. Say B2 is back. A block for
   agency B is `named`; it is `sealed` too if B2 can open it. While relays keep a sealed block, B2 fetches it and nothing is queued.
   `anew`: the node counts as having been sent the objects, yet may lack them, so they go once more. */
static void missed_owe(void *context, const struct entry *entry, const struct block_body *body) {
    const uint8_t *node_id = entry->node_id;
    const uint64_t seq = entry->seq;
    struct returned *returned = context;
    struct engine *engine = returned->engine;
    const bool own = memcmp(returned->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    const bool named = own || sent_to_agency(engine, &address_of(engine, node_id, seq)->readers, returned->agency_id);
    const bool sealed = named && (!returned->node_id || can_open(engine, node_id, seq, returned->node_id));
    if (sealed && publisher_fetchable(engine, body->expires_ms)) return;
    if (!recall_place_find(engine, node_id, seq, &returned->place)) {
        const uint64_t first = recall_first_block(engine, node_id, seq, NULL);
        if (sealed && !own) returned->failed |= spans_add(&returned->elsewhere, first, first + 1) != OK;
        return;
    }
    if (!named && !was_first_reader(returned, node_id)) return;
    const bool copy = owed_is_copy(engine, returned->place.cursor);
    if (own && !sealed && copy) return;
    /* A node that was left out of a replacement or a copy may be a reader of the first block, which is gone. */
    const bool anew = sealed || copy || !returned->place.own;
    recall_remains_owe(engine, returned->batch, &returned->place, NULL, returned->agency_id, anew ? OWED_UNFETCHED : OWED_UNSENT);
    const enum err err = own ? OK : reshare_again(engine, returned->batch, &returned->place, returned->agency_id, NULL);
    returned->failed |= err != OK && err != ERR_DENIED;
}

static void partly_tell(struct engine *engine, const uint8_t *agency_id) {
    engine_event(engine, LOG_STORE_DAMAGED, NULL, "a node of %s is back, and gets only part of what it has missed",
                 engine_agency_name(engine, agency_id));
}

void makeup_returned(struct engine *engine, struct store_batch *batch, const struct agency *agency, const uint8_t *node_id,
                     uint64_t since_ms) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct returned returned = {
        .engine = engine, .batch = batch, .agency_id = agency->id, .node_id = node_id, .since_ms = since_ms};
    if (node_id && memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    bool whole = agency == own || lost_recall_repeat(engine, batch, agency, since_ms) == OK;
    if (node_id && group_pass_missed(engine, batch, agency->id, since_ms) != OK) whole = false;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++) {
        const bool self = memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0;
        /* A lost node is revoked only after its restore. */
        const bool back = node_id && memcmp(node->id, node_id, NODE_ID_BYTES) == 0;
        const bool lost = node->revoked || (agency == own && !back && !sibling_linked(engine, node->id));
        if ((self || lost) && !makeup_blocks(engine, node, since_ms, missed_owe, &returned) && self) whole = false;
        if (!self && lost_copies_owe(engine, batch, node->id, &returned.elsewhere, agency->id) != OK) whole = false;
        spans_free(&returned.elsewhere);
    }
    if (!whole || returned.failed) partly_tell(engine, agency->id);
}

void makeup_reachable(struct engine *engine, struct store_batch *batch, const struct agency *agency,
                      const uint8_t node_id[static NODE_ID_BYTES], uint64_t since_ms) {
    struct makeup *makeup = makeup_of(engine);
    size_t at = 0;
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    makeup_returned(engine, batch, agency, node_id, since_ms);
    while (at < makeup->return_count && memcmp(makeup->returns[at].node_id, node_id, NODE_ID_BYTES) != 0) at++;
    struct makeup_return *grown = array_room(makeup->returns, at, &makeup->return_capacity, sizeof *grown);
    if (!grown) {
        engine_fail(engine, "out of memory for the nodes that are back");
        return;
    }
    makeup->returns = grown;
    makeup->return_count += at == makeup->return_count;
    grown[at] = (struct makeup_return){.since_ms = since_ms, .number = ++publisher_of(engine)->returns};
    memcpy(grown[at].agency_id, agency->id, AGENCY_ID_BYTES);
    memcpy(grown[at].node_id, node_id, NODE_ID_BYTES);
}

void makeup_block_stored(struct engine *engine, uint64_t seq, uint64_t returns) {
    const struct makeup *makeup = makeup_of(engine);
    if (returns == publisher_of(engine)->returns) return;
    struct store_batch *batch = store_batch_new(engine->store);
    for (const struct makeup_return *back = makeup->returns; back < makeup->returns + makeup->return_count; back++) {
        struct returned returned = {
            .engine = engine, .batch = batch, .agency_id = back->agency_id, .node_id = back->node_id, .since_ms = back->since_ms};
        if (back->number <= returns || !recipients_reach_node(engine, back->agency_id, back->node_id)) continue;
        if (!blocks_visit(engine, engine->node_id, seq, seq, back->since_ms, missed_owe, &returned) || returned.failed)
            partly_tell(engine, back->agency_id);
        spans_free(&returned.elsewhere);
    }
    if (store_batch_bytes(batch) > 0)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

enum err makeup_repinned(struct engine *engine, struct store_batch *batch, const struct agency *agency, uint64_t unpinned_ms) {
    /* A reader that had not fetched a block for this long counted as away. */
    const uint64_t fetched_ms = unpinned_ms > PUBLISHER_EXPIRE_MS ? unpinned_ms - PUBLISHER_EXPIRE_MS : 0;
    enum err err = group_pass_missed(engine, batch, agency->id, unpinned_ms);
    if (err == OK) err = recall_due_load(engine);
    if (err == OK) makeup_returned(engine, batch, agency, NULL, fetched_ms);
    return err;
}
