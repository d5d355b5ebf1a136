#include "node/engine/sharing/delivery/delivery.h"

#include "node/base/ids.h"
#include "node/engine/sharing/delivery/decision.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/queued.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/policy/sealing.h"
#include "node/formats/table/generate.h"
#include "node/store/read_failures.h"
#include "node/engine/base/memory/address.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Sends agencies the stored objects that they still lack (owed/owed.h), one agency at a time. The objects are listed in stored
   rows. A batch of one row's objects is sealed into blocks; once the blocks are on disk, the row is rewritten to list only the
   remaining objects. After a crash in between, that batch is checked again, and nodes that have its objects do not get them
   twice. */

/* interval at which to check whether an agency that is owed objects can be sent them now, because keys to encrypt for it are
   available again */
#define LOOK_MS   2000
#define PAGES_MAX 16    /* most store pages that one step of sending owed objects reads */
#define BATCH_MAX 16384 /* most owed objects that are sent to an agency before the progress is saved in the store */

/* --- the recipient agency --- */

/* Finds all nodes of the agency that can be sealed to now; for the own agency, this node too. False: there are none. */
static bool readers_resolve(struct engine *engine, struct delivery *sending) {
    audience_free(&sending->all);
    free(sending->lacks);
    sending->lacks = NULL;
    sending->returns = publisher_of(engine)->returns;
    if (sealing_awaits_key(engine, sending->agency_id) || slots_await_first_kem(engine, sending->agency_id)) return false;
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        if (memcmp(gossip_agency(engine->gossip, i)->id, sending->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (audience_add(&sending->all, engine->gossip, i, engine_wall_ms(engine)) != OK || sending->all.count == 0) return false;
        sending->lacks = calloc(sending->all.count, sizeof *sending->lacks);
        return sending->lacks != NULL;
    }
    return false;
}

static struct owed_list *list_sent(struct engine *engine) {
    struct owed *owed = owed_of(engine);
    return owed->lists + (owed_list_of(engine, delivery_of(engine)->agency_id) - owed->lists);
}

/* Starts sending to the next agency that has objects waiting and that we can encrypt for. */
static bool session_begin(struct engine *engine) {
    struct owed *owed = owed_of(engine);
    struct delivery *sending = delivery_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    size_t before = 0;
    if (now_ms < owed->look_ms) return false;
    owed->look_ms = now_ms + LOOK_MS;
    while (before < owed->count && memcmp(owed->lists[before].agency_id, sending->agency_id, AGENCY_ID_BYTES) != 0) before++;
    for (size_t i = 1; i <= owed->count && !sending->active; i++) {
        struct owed_list *list = &owed->lists[(before + i) % owed->count];
        if (list->rows == 0 || owed_is_set(list)) continue;
        if (list->await_kem != 0 && !list->added && sealing_awaits_kem(engine, list->agency_id, list->await_kem)) continue;
        memcpy(sending->agency_id, list->agency_id, AGENCY_ID_BYTES);
        if (!readers_resolve(engine, sending)) continue;
        /* Objects that are queued for the agency from now on go into new rows of its queue. The existing rows are read only once
           all writes to them are on disk. */
        struct store_batch *batch = store_batch_new(engine->store);
        list->number = 0;
        list->await_kem = sending->await_kem = 0;
        list->added = false;
        outbox_commit(engine, &sending->publication, batch);
        sending->limit = owed->next;
        sending->active = true;
    }
    return sending->active;
}

static void session_end(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    const char *name = engine_agency_name(engine, sending->agency_id);
    if (sending->refused > 0 && omitted_explains(engine, sending->agency_id))
        log_info("objects queued for %s may not go to it: %s", name, sending->refused_why);
    else if (sending->refused > 0)
        engine_event(engine, LOG_OUTBOX_DROPPED, LOG_FIELDS(LOG_TEXT("agency", name), LOG_NUMBER("objects", sending->refused)),
                     "%llu object%s queued for %s may not go to it any more: %s", (unsigned long long)sending->refused,
                     sending->refused == 1 ? "" : "s", name, sending->refused_why);
    if (sending->sent > 0)
        log_info("%llu object%s queued for %s %s sealed to it", (unsigned long long)sending->sent, sending->sent == 1 ? "" : "s",
                 name, sending->sent == 1 ? "is" : "are");
    /* If sending to this agency made progress, look for the next agency with queued objects at once. Otherwise keep the pause
       before the next attempt. */
    if (sending->rows > 0) owed_of(engine)->look_ms = 0;
    publisher_drop(engine, &sending->publication);
    sending->sent = sending->refused = sending->rows = sending->number = 0;
    sending->active = sending->open = sending->flushing = false;
}

void owed_again(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    if (sending->active) session_end(engine);
    owed_of(engine)->look_ms = 0;
}

/* --- sending one batch of a row's objects --- */

/* Begins the next batch of owed objects for the current agency. The objects go to those of the agency's nodes that lack them. */
static bool batch_begin(struct engine *engine, struct owed_terms terms) {
    struct delivery *sending = delivery_of(engine);
    struct publication *publication = &sending->publication;
    publisher_drop(engine, publication);
    if (!readers_resolve(engine, sending)) return false;
    spans_free(&sending->barred);
    sending->reason = terms.reason;
    publication->named = terms.named;
    publication->exception = terms.exception;
    publication->copy = true;
    publication->recipients = memcmp(sending->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0;
    publication->for_siblings =
        !publication->recipients || (terms.reason == OWED_GROUP_HISTORY && memory_lagging(engine, MEMORY_UNMET, NULL) > 0);
    buf_put_raw(&publication->agencies, sending->agency_id, AGENCY_ID_BYTES);
    buf_put(&publication->withheld, terms.withheld);
    if (publication->agencies.failed || publication->withheld.failed)
        engine_fail(engine, "out of memory for the list of objects owed to an agency");
    sending->last = publisher_of(engine)->count > 0 ? publisher_of(engine)->head : publisher_of(engine)->durable;
    sending->taken = 0;
    sending->flushing = false;
    return true;
}

struct next_row {
    uint64_t number, limit;
    struct buf *row;
};

static bool row_first(void *context, const struct stored_row *row) {
    struct next_row *found = context;
    uint64_t number = row->numbers[0];
    /* skip a row of owed objects that is finished and is being deleted, or that could not be read */
    if (number <= found->number) return true;
    if (number >= found->limit) return false;
    found->number = number;
    buf_clear(found->row);
    buf_put(found->row, row->value);
    return false;
}

static bool row_read(struct delivery *sending, struct owed_row *row) {
    if (!owed_row_read(row, bytes_of_buf(&sending->row)) || row->runs.left == 0) return false;
    free(sending->runs);
    sending->run_count = row->runs.left / 16;
    sending->run = 0;
    sending->runs = calloc(sending->run_count, sizeof *sending->runs);
    for (size_t i = 0; sending->runs && i < sending->run_count; i++) {
        sending->runs[i].from = cursor_u64(&row->runs);
        sending->runs[i].until = cursor_u64(&row->runs);
    }
    return sending->runs != NULL;
}

/* Opens the first stored row that lists objects still owed to the current agency. False: there is no such row, or we can no longer
   encrypt for the agency. */
static bool row_open(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    struct owed_row row;
    bool readable = false;
    while (!readable) {
        struct next_row found = {sending->number, sending->limit, &sending->row};
        enum err err = rows_each(engine->store, ROW_RANGE(ROW_OWED, sending->agency_id), row_first, &found);
        if (err != OK)
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the list of objects owed to an agency cannot be read: %s",
                         err_text(err));
        if (err == OK && found.number == sending->number) list_sent(engine)->await_kem = sending->await_kem;
        if (err != OK || found.number == sending->number) return false;
        sending->number = found.number;
        readable = row_read(sending, &row);
    }
    sending->at = sending->runs->from;
    sending->open = batch_begin(engine, row.terms);
    return sending->open;
}

/* --- the recipient nodes --- */

/* Adds this node to the recipients of a block of owed objects, so that this node can later decrypt that block from its own log. A
   group's history goes to the agency's other nodes too if one of them was never linked: only so can it recall that if this node
   is lost. */
static void self_add(struct engine *engine, struct audience *audience) {
    const struct publication *publication = &delivery_of(engine)->publication;
    const bool all = publication->recipients && publication->for_siblings;
    struct audience own = {0};
    if (audience_add(&own, engine->gossip, 0, engine_wall_ms(engine)) != OK) own.count = 0;
    for (size_t i = 0; i < own.count && audience->count < audience->capacity; i++)
        if (all || memcmp(own.readers[i].node_id, engine->node_id, NODE_ID_BYTES) == 0)
            audience->readers[audience->count++] = own.readers[i];
    audience_free(&own);
}

/* May the agency lack the item, although a block with it was sealed to its nodes? What the policy refused while a member was
   removed may have been queued for that reason, so it is in doubt again in the member's next history. */
static bool is_doubted(struct engine *engine, uint64_t cursor) {
    const struct delivery *sending = delivery_of(engine);
    struct page_head head;
    if (sending->reason == OWED_UNFETCHED) return true;
    if (sending->reason != OWED_GROUP_HISTORY || store_page_head(engine->store, cursor, &head) != OK) return false;
    const struct item_place first = recall_first_place(engine, item_place_of(&head, cursor));
    return queued_refused(engine, &first, sending->agency_id, 0);
}

/* Finds who was sent the item, by this node and by the agency's others. */
static void sent_find(struct engine *engine, const struct item *item, uint64_t cursor) {
    struct delivery *sending = delivery_of(engine);
    struct holders holders = {0};
    sending->doubted = is_doubted(engine, cursor);
    publisher_same(engine, item);
    if (publisher_of(engine)->hit_count > publisher_of(engine)->same.size / 16 && !sending->doubted)
        holders_of(engine, stored_versions(engine, item->id), item->modified_ms, item, &holders);
    buf_free(&sending->holding);
    sending->holding = holders.nodes;
    holders.nodes = (struct buf){0};
    holders_free(&holders);
}

static bool reader_lacks(struct engine *engine, const uint8_t *node_id) {
    const struct delivery *sending = delivery_of(engine);
    return memcmp(node_id, engine->node_id, NODE_ID_BYTES) != 0 && !publisher_reads(engine, node_id, sending->doubted) &&
           !ids_have_node(bytes_of_buf(&sending->holding), node_id);
}

/* Selects, as the readers of the next block, those nodes of the recipient agency that lack the object about to be sent (the one
   last passed to sent_find). Usually they are the same nodes as for the previous object. ERR_NOT_FOUND: no node lacks the
   object. ERR_BUSY: the items for the previous readers are still being put into a block. */
static enum err readers_choose(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    struct audience chosen = {0};
    bool same = sending->publication.audience.count > 0;
    size_t count = 0;
    for (size_t i = 0; i < sending->all.count; i++) {
        bool lacks = reader_lacks(engine, sending->all.readers[i].node_id);
        count += lacks;
        same = same && lacks == sending->lacks[i];
    }
    if (count == 0) return ERR_NOT_FOUND;
    if (same) return OK;
    enum err err = publisher_flush(engine, &sending->publication);
    if (err != OK) return err;
    chosen.capacity = count + gossip_agency(engine->gossip, 0)->node_count;
    chosen.readers = calloc(chosen.capacity, sizeof *chosen.readers);
    if (!chosen.readers) return ERR_MEMORY;
    for (size_t i = 0; i < sending->all.count; i++) {
        sending->lacks[i] = reader_lacks(engine, sending->all.readers[i].node_id);
        if (sending->lacks[i]) chosen.readers[chosen.count++] = sending->all.readers[i];
    }
    self_add(engine, &chosen);
    audience_seal(&chosen);
    audience_free(&sending->publication.audience);
    sending->publication.audience = chosen;
    sending->publication.returns = sending->returns;
    return OK;
}

/* --- objects --- */

static void refusal_count(struct delivery *sending, const char *reason) {
    if (sending->refused++ == 0) snprintf(sending->refused_why, sizeof sending->refused_why, "%s", reason);
}

/* A copy belongs to the list of its original, and a block to one list. */
static enum err list_choose(struct engine *engine, const struct page_head *head) {
    struct publication *publication = &delivery_of(engine)->publication;
    const struct list_id list = list_of_block(engine, head->node_id, head->seq);
    const enum err err = list_same(list, publication->list) ? OK : publisher_flush(engine, publication);
    if (err == OK) publication->list = list;
    return err;
}

/* Sends the item that was last passed to sent_find to the nodes that lack it. */
static enum err copy_send(struct engine *engine, const struct item *item, struct bytes encoded, uint64_t cursor) {
    struct delivery *sending = delivery_of(engine);
    struct item_verdict verdict;
    struct page page;
    const struct read_mark reads = store_read_mark(engine->store);
    enum err err = store_page_at(engine->store, cursor, &page);
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    const struct item_place original = recall_first_place(engine, item_place_of(&page.head, cursor));
    sending->publication.rank = ranks_of_page(engine, &page.head);
    err = store_read_since(engine->store, reads);
    if (err == OK) err = list_choose(engine, &page.head);
    if (err == OK) err = readers_choose(engine);
    if (err == ERR_NOT_FOUND) return OK;
    if (err == OK) err = items_copy(engine, &sending->publication, encoded, &original, &verdict);
    if (err != OK) return err;
    sending->taken += verdict.err == OK;
    sending->sent += verdict.err == OK;
    if (verdict.err == OK || verdict.err == ERR_EXISTS) return OK;
    if (verdict.rule && strcmp(verdict.rule, SEALING_RULE_ML_KEM) == 0) {
        /* The object stays queued until the recipient has an ML-KEM key. Later objects in the queue may have a label that needs no
           ML-KEM, so sending continues. */
        owed_note(&sending->publication.owing, sending->agency_id, cursor);
        sending->await_kem |= 1u << item->tlp;
        return buf_result(&sending->publication.owing);
    }
    refusal_count(sending, verdict.reason);
    narrow_refused(engine, item, sending->agency_id);
    return spans_add(&sending->barred, cursor, cursor + 1);
}

/* An end that cannot be read is an error, so that the version stays in the queue. */
static enum err end_find(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item,
                         bool *ended) {
    const struct read_mark reads = store_read_mark(engine->store);
    *ended = object_ended(engine, head, cursor, item);
    return store_read_since(engine->store, reads);
}

/* Sends the stored version at `cursor` to the nodes that lack it. */
static enum err later_send(struct engine *engine, uint64_t cursor) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    SCOPED struct buf copy = {0};
    bool ended = false;
    enum err err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err == OK) buf_put(&copy, encoded); /* its page may leave the cache */
    if (err == OK) err = copy.failed ? ERR_MEMORY : item_decode(&item, bytes_of_buf(&copy));
    if (err == OK) err = end_find(engine, &head, cursor, &item, &ended);
    if (err == OK && !ended) sent_find(engine, &item, cursor);
    if (err == OK && !ended) err = copy_send(engine, &item, bytes_of_buf(&copy), cursor);
    return err;
}

/* Is history being sent, and does the version at `cursor` belong to it as the item does? Then the node that published that version
   sends it, also if that node is off now. */
static bool in_same_history(struct engine *engine, const struct item *item, uint64_t cursor) {
    const enum owed_reason reason = delivery_of(engine)->reason;
    struct page_head head;
    struct item other;
    struct bytes encoded;
    struct marks ours, theirs;
    if (!owed_is_history(reason) || store_item(engine->store, cursor, &head, &other, &encoded) != OK) return false;
    if (reason == OWED_GROUP_HISTORY)
        return marks_decode(&ours, item->marks) == OK && marks_decode(&theirs, other.marks) == OK &&
               bytes_equal(ours.group, theirs.group);
    if (owed_has(engine, OWED_EVERYBODY, cursor)) return true;
    if (sibling_index(engine, head.node_id) == SIZE_MAX) return false;
    /* Release 0.3.0 did not tell whom a block was for. Only a value of a list may be meant for others than its older version. */
    const struct addressed *block = address_of(engine, head.node_id, recall_first_block(engine, head.node_id, head.seq, NULL));
    return block->has_address ? block->address.everybody : !generate_made_any(engine->agency_id, item);
}

/* A restored node that has only just heard of a group takes all members for new. Did the lost node keep the item from this one? */
static bool was_kept_from(struct engine *engine, const struct item *item, uint64_t cursor) {
    const struct delivery *sending = delivery_of(engine);
    struct page_head head;
    struct marks marks;
    if (sending->reason != OWED_GROUP_HISTORY || store_page_head(engine->store, cursor, &head) != OK) return false;
    if (!address_retired(engine, head.node_id) || marks_decode(&marks, item->marks) != OK || marks.group.size != HASH_BYTES)
        return false;
    const struct group_known *known = groups_find(engine, marks.group.data);
    const struct roster_member *member = known && known->group ? roster_member(&known->group->roster, sending->agency_id) : NULL;
    const uint64_t first = recall_first_block(engine, head.node_id, head.seq, NULL);
    return member && address_refused(&address_of(engine, head.node_id, first)->address, member);
}

static void withheld_count(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    if (sending->reason != OWED_GROUP_HISTORY)
        refusal_count(sending, "a later version, which does not go there, is revoked, has other values, or has stricter markings");
    else
        refusal_count(sending, "new members do not get objects whose later versions, outside the group, are revoked, have other "
                               "values, or have stricter markings");
}

/* Is the stored version at `cursor` queued for the agency: here, or at the sibling that published it while the agency was away? */
static bool is_queued(struct engine *engine, uint64_t cursor) {
    const uint8_t *agency_id = delivery_of(engine)->agency_id;
    struct page_head head;
    if (owed_has(engine, agency_id, cursor)) return true;
    if (store_page_head(engine->store, cursor, &head) != OK || sibling_index(engine, head.node_id) == SIZE_MAX) return false;
    return ids_have(address_of(engine, head.node_id, head.seq)->address.away, agency_id, 8);
}

/* Gathers the facts about one owed item, and does what delivery_decide says. */
static enum err item_send(struct engine *engine, const struct page_head *head, struct bytes encoded, uint64_t cursor) {
    struct item item;
    struct delivery *sending = delivery_of(engine);
    struct later_versions later = {0};
    struct delivery_facts facts = {.reason = sending->reason};
    if (item_decode(&item, encoded) != OK || statement_is(item.type) || lifetime_over(&item, engine_wall_ms(engine))) return OK;
    enum err err = stored_rivals(engine, item.id).err; /* one of them may have replaced it */
    if (err == OK) err = end_find(engine, head, cursor, &item, &facts.ended);
    if (err != OK) return err;
    facts.kept_from = was_kept_from(engine, &item, cursor);
    sent_find(engine, &item, cursor);
    if (publisher_of(engine)->hit_count > 1) later = later_versions_of(engine, &item, engine_agency(engine, sending->agency_id));
    if (later.newest != 0) {
        facts.sent = publisher_agency_reads(engine, sending->agency_id);
        facts.later_sent = later.read != 0;
        facts.later.exists = true;
        facts.later.restricts = later.restricts;
        facts.later.same_date = later.same_date;
        facts.later.stands_in = later.same_date && later_stands_in(engine, &item, later);
        facts.later.queued = is_queued(engine, later.newest);
        facts.later.in_history = in_same_history(engine, &item, later.newest);
    }
    const struct delivery_decision decision = delivery_decide(&facts);
    if (decision.owed == DELIVERY_SEND) err = copy_send(engine, &item, encoded, cursor);
    if (decision.owed == DELIVERY_WITHHOLD) withheld_count(engine);
    return err == OK && decision.later ? later_send(engine, later.read) : err;
}

/* Sends the owed objects in one store page to the current recipient agency, from the current position on. */
static enum err page_send(struct engine *engine, const struct page *page, uint64_t until) {
    struct delivery *sending = delivery_of(engine);
    uint64_t cursor = page->head.cursor;
    struct bytes encoded;
    buf_clear(&sending->page);
    buf_put(&sending->page, page->plain); /* copy the page, because loading other pages may evict it */
    enum err err = buf_result(&sending->page);
    struct cursor walk = cursor_of(bytes_of_buf(&sending->page));
    for (; err == OK && cursor < until && block_frame_next(&walk, &encoded); cursor++) {
        if (cursor >= sending->at && encoded.size > 0) err = item_send(engine, &page->head, encoded, cursor);
        if (err == OK && cursor >= sending->at) sending->at = cursor + 1;
    }
    return err;
}

/* Sends an agency the next of the objects that it still lacks, from the stored list of such objects that is being worked through.
   ERR_BUSY: no block can be made now. ERR_LIMIT: the current batch of objects is full. ERR_NOT_FOUND: the end of the list was
   reached. */
static enum err row_walk(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    for (size_t pages = 0; pages < PAGES_MAX && !engine->stopping; pages++) {
        const struct span *run = &sending->runs[sending->run];
        struct page page;
        if (sending->taken >= BATCH_MAX) return ERR_LIMIT;
        enum err err = sending->at < run->until ? store_page_from(engine->store, sending->at, &page) : ERR_NOT_FOUND;
        if (err == ERR_NOT_FOUND || (err == OK && page.head.cursor >= run->until)) {
            if (++sending->run == sending->run_count) return ERR_NOT_FOUND;
            sending->at = sending->runs[sending->run].from;
            continue;
        }
        if (err == ERR_CORRUPT && page.head.item_count > 0)
            err = OK; /* skip a damaged page; the store has logged it */
        else if (err == OK && memcmp(page.head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 &&
                 !revocation_hides(engine, page.head.node_id, page.head.seq))
            err = page_send(engine, &page, run->until);
        if (err != OK) return err;
        sending->at = page.head.cursor + page.head.item_count;
    }
    return OK;
}

/* --- the work of one round of the engine's loop --- */

/* Puts back into the recipient's queue those owed objects that cannot be sent until the recipient has an ML-KEM key. They are
   stored as new rows of the queue, so that the current attempt to send does not read them again. */
static void awaiting_keep(struct engine *engine, struct store_batch *batch) {
    struct delivery *sending = delivery_of(engine);
    const struct publication *publication = &sending->publication;
    const struct owed_terms terms = {sending->reason, publication->named, publication->exception,
                                     bytes_of_buf(&publication->withheld)};
    const struct buf *notes = &publication->owing;
    const bool added = list_sent(engine)->added;
    struct owed_note note;
    for (size_t at = 0; at < notes->size; at += sizeof note) {
        memcpy(&note, notes->data + at, sizeof note);
        owed_add(engine, batch, note.agency_id, terms, &note.run, 1);
    }
    list_sent(engine)->added = added;
    buf_clear(&sending->publication.owing);
}

/* Called when the blocks with a batch of owed objects are on disk: rewrites the stored row that listed those objects, so that it
   lists only the ones that remain to be sent. */
static void batch_end(struct engine *engine, bool over) {
    struct delivery *sending = delivery_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    struct owed_row row;
    if (!over) sending->runs[sending->run].from = sending->at;
    owed_left(engine, batch, sending->number, bytes_of_buf(&sending->row), sending->runs + sending->run,
              over ? 0 : sending->run_count - sending->run);
    awaiting_keep(engine, batch);
    if (queued_refuse(engine, batch, sending->agency_id, &sending->barred) != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL,
                     "it cannot be recorded that objects were kept from %s: corrections may go there",
                     engine_agency_name(engine, sending->agency_id));
    store_commit(engine->store, batch, 0);
    sending->rows += over;
    sending->open = !over && owed_row_read(&row, bytes_of_buf(&sending->row)) && batch_begin(engine, row.terms);
    if (!over && !sending->open) session_end(engine);
}

/* Stops sending to the current agency after a block was refused: a key that the policy requires went missing after the objects had
   been checked. The agency's objects stay queued, and other agencies get their turn. */
static void session_refused(struct engine *engine) {
    engine_notice(engine, "objects for %s wait, because a key that the policy file requires is missing: see `comity matter`",
                  engine_agency_name(engine, delivery_of(engine)->agency_id));
    session_end(engine);
}

/* Does one step of sending objects to the current agency. True if the next step can follow at once. */
static bool go_on(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    /* Pause while a required pre-shared key is missing: the policy would otherwise refuse the remaining objects for good. */
    if (sealing_awaits_key(engine, sending->agency_id) || (!sending->open && !row_open(engine))) {
        session_end(engine);
        return false;
    }
    if (!sending->flushing) {
        enum err err = row_walk(engine);
        if (err == OK || err == ERR_BUSY) return err == OK;
        if (err == ERR_DENIED) {
            session_refused(engine);
            return false;
        }
        if (err != ERR_NOT_FOUND && err != ERR_LIMIT) {
            engine_event(engine, LOG_STORE_DAMAGED, NULL, "the objects owed to %s cannot be read: %s; will retry",
                         engine_agency_name(engine, sending->agency_id), err_text(err));
            session_end(engine);
            return false;
        }
        sending->flushing = true;
    }
    const enum err err = publisher_flush(engine, &sending->publication);
    if (err == ERR_DENIED) session_refused(engine);
    if (err != OK) return false;
    if (sending->publication.last_seq > publisher_of(engine)->durable) return false;
    batch_end(engine, sending->run == sending->run_count);
    return true;
}

static bool any_waits(const struct owed *owed) {
    for (size_t i = 0; i < owed->count; i++)
        if (owed->lists[i].rows > 0 && !owed_is_set(&owed->lists[i])) return true;
    return false;
}

void owed_pump(struct engine *engine) {
    struct owed *owed = owed_of(engine);
    const char *why;
    if (!any_waits(owed)) {
        if (delivery_of(engine)->active) session_end(engine);
        return;
    }
    uint64_t due_ms = engine_monotonic_ms(engine) + LOOK_MS;
    bool ready = publisher_open(engine, &why) && !recalls_of(engine)->writing;
    if (ready && (delivery_of(engine)->active || session_begin(engine)) &&
        outbox_durable(engine, &delivery_of(engine)->publication) && go_on(engine))
        due_ms = 0;
    engine_wake_at(engine, due_ms);
}

void delivery_free(struct engine *engine) {
    struct delivery *sending = delivery_of(engine);
    publisher_drop(engine, &sending->publication);
    audience_free(&sending->all);
    buf_free(&sending->row);
    buf_free(&sending->page);
    buf_free(&sending->holding);
    spans_free(&sending->barred);
    free(sending->runs);
    free(sending->lacks);
}
