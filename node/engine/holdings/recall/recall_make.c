#include "node/engine/base/ownlog/carriage.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/runtime/runtime.h"
#include "gossip/codec/schema_table.h"
#include "gossip/statements/share.h"
#include "node/base/ids.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/holdings/objects/ranks.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/runtime/rows.h"
#include "node/store/read_failures.h"

#include <stdlib.h>
#include <string.h>

/* Makes a recall at the author's node: the block's remaining items are sealed again after a notice, then a RECALL entry recalls the
   old block. All these entries are stored atomically. */

#define DRAFTS_MAX 5 /* an epoch and its slots, the replacement, the recall, a block for the items that did not fit */

void recall_task_free(struct recall_task *task) {
    buf_free(&task->reason);
    free(task->items);
    *task = (struct recall_task){0};
}

uint64_t recall_carrier(struct engine *engine, uint64_t holder) {
    uint64_t block;
    return rows_get_numbers_or_halt(engine, ROW_KEY(ROW_RECALL_CARRIER, holder), &block, 1) ? block : holder;
}

/* Finds the holder's carrier, and the positions of the items in it. */
static bool today(struct engine *engine, uint64_t holder, uint64_t *block, struct recall_place *place) {
    *block = recall_carrier(engine, holder);
    return recall_place_find(engine, engine->node_id, *block, place) && place->holder == holder;
}

enum err recall_task_add(struct engine *engine, struct recall_task *task, uint64_t cursor) {
    struct item item;
    struct page_head head;
    struct bytes encoded;
    enum err err = store_item(engine->store, cursor, &head, &item, &encoded);
    if (err != OK) return err;
    if (memcmp(head.node_id, engine->node_id, NODE_ID_BYTES) != 0) return ERR_DENIED;
    struct recall_item *grown = array_room(task->items, task->item_count, &task->item_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    task->items = grown;
    secrecy_join(&task->source, secrecy_of_item(engine, &item, engine->agency_id, NULL));
    task->items[task->item_count++] = (struct recall_item){head.seq, head.item_first + (uint32_t)(cursor - head.cursor)};
    return OK;
}

static int item_compare(const void *a, const void *b) {
    const struct recall_item *x = a, *y = b;
    if (x->holder != y->holder) return x->holder < y->holder ? -1 : 1;
    return x->index < y->index ? -1 : x->index > y->index;
}

/* --- the replacement --- */

/* A remaining item, in memory. */
struct recall_stay {
    uint32_t index; /* in the block */
    struct bytes encoded;
    uint8_t node_id[NODE_ID_BYTES]; /* the rank that its page states */
    uint64_t seq, written_ms;
};
SCHEMA_FOR(recall_stay);
SCHEMA(recall_stay, UINT(index), BIN(encoded), FIXED(node_id), UINT(seq), UINT(written_ms));

static struct rank rank_of(const struct recall_stay *stay) {
    struct rank rank = {.seq = stay->seq, .written_ms = stay->written_ms};
    memcpy(rank.node_id, stay->node_id, NODE_ID_BYTES);
    return rank;
}

struct making {
    struct engine *engine;
    struct recall_task *task;
    uint64_t now_ms;
    uint64_t block;
    struct block_body body; /* of the block that is recalled */
    struct recall_place place;
    struct recall recall;
    struct buf ids; /* of the recalled objects, encoded as in the notice */
    uint32_t id_count;
    struct secrecy source; /* of the recalled objects */
    struct bytes reason;   /* as its readers get it */
    struct buf stays;      /* struct recall_stay */
    struct buf asked; /* offsets in `stays` (4 bytes each) of items that the policy may judge differently from the previous item */
    struct buf alike; /* the policy's inputs for the last of those items */
    bool stay[BLOCK_ITEMS_MAX];
    bool outdated;             /* a remaining share has an old version, which an added node would show as current */
    struct ledger_basis cause; /* labels of the remaining items */
};

static enum err body_read(struct making *making) {
    struct engine *engine = making->engine;
    struct entry entry;
    bool verified;
    buf_clear(&engine->scratch_entry);
    enum err err = store_entry(engine->store, engine->node_id, making->block, &engine->scratch_entry, &verified);
    if (err == OK) err = entry_parse(&entry, bytes_of_buf(&engine->scratch_entry));
    return err == OK ? block_body_read(&making->body, entry.body) : err;
}

/* A replacement can reach readers that never got the block, so the policy is checked again for each reader, with the current
   facts. */
static bool item_may_go(struct making *making, struct policy_facts *facts, const uint8_t *agency_id, struct bytes encoded) {
    struct item item, inside;
    struct marks marks;
    struct share_facts share;
    struct verdict verdict;
    const struct group_known *known;
    if (item_decode(&item, encoded) != OK) return false;
    if (!statement_is(item.type)) {
        struct policy_object object;
        if (!policy_object_of(&object, &marks, &item)) return false;
        policy_decide(&verdict, &object, &facts->reader, &facts->context);
        return verdict.allow;
    }
    /* A share was sent with its author's permission, but the roster of its group still applies. */
    if (!bytes_equal_text(item.type, SHARE_TYPE)) return true;
    if (sealing_awaits_key(making->engine, agency_id)) return false;
    if (share_read(&share, &inside, item.text) != OK || marks_decode(&marks, inside.marks) != OK) return false;
    if (marks.group.size == 0) return true;
    known = groups_find(making->engine, marks.group.data);
    return known && group_standing(making->engine, known, agency_id) == ROSTER_MEMBER;
}

static bool all_may_go(struct making *making, const uint8_t *agency_id) {
    struct policy_facts facts;
    struct cursor asked = cursor_of(bytes_of_buf(&making->asked));
    policy_context_fill(&facts, making->engine, POLICY_PUBLISH, agency_id);
    if (facts.reader.standing & STANDING_SUSPENDED) return asked.left == 0;
    /* The objects that stay are not new to it. */
    facts.reader.suspended = false;
    facts.reader.exception = true;
    while (asked.left > 0) {
        size_t at = cursor_u32(&asked);
        struct pack_reader walk = pack_reader_of(bytes_of(making->stays.data + at, making->stays.size - at));
        struct recall_stay stay;
        if (!schema_next(&stay, recall_stay_schema(), &walk) || !item_may_go(making, &facts, agency_id, stay.encoded)) return false;
    }
    return true;
}

/* Records the item's offset for a policy check, unless the policy's inputs equal those of the previous item. */
static void asked_note(struct making *making, const struct item *item) {
    struct buf key = {0};
    bool share = bytes_equal_text(item->type, SHARE_TYPE);
    buf_put_u8(&key, (uint8_t)item->tlp);
    buf_put_u64(&key, agreements_of(making->engine)->count > 0 ? item->valid_until_ms : 0);
    buf_put_u16(&key, (uint16_t)item->type.size);
    buf_put(&key, item->type);
    buf_put(&key, item->marks);
    if (key.failed || share || !bytes_equal(bytes_of_buf(&key), bytes_of_buf(&making->alike)))
        buf_put_u32(&making->asked, (uint32_t)making->stays.size);
    buf_free(&making->alike);
    making->alike = key;
}

/* If the policy file requires pre-shared keys and the block had one, an own node without the agency's secret must not weaken the
   remaining objects. Takes such nodes out of the audience, and returns their number. */
static size_t keyless_remove(struct making *making, struct audience *audience) {
    struct engine *engine = making->engine;
    const size_t count = audience->count;
    if (making->stays.size == 0 || !sealing_needs_key(engine, engine->agency_id)) return 0;
    if (!(slots_of_block(engine, making->block) & STRENGTH_PRESHARED)) return 0;
    audience->count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct epoch_reader *reader = &audience->readers[i];
        const bool own = memcmp(reader->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
        if (!own || (sealing_node(engine, reader->agency_id, reader->node_id) & STRENGTH_PRESHARED))
            audience->readers[audience->count++] = *reader;
    }
    return count - audience->count;
}

static void added_remove(struct audience *audience, struct bytes readers) {
    const size_t count = audience->count;
    audience->count = 0;
    for (size_t i = 0; i < count; i++)
        if (ids_have_node(readers, audience->readers[i].node_id)) audience->readers[audience->count++] = audience->readers[i];
}

/* Builds the audience: the block's readers that are still pinned, can be sealed to, and may read the remaining items. */
static void audience_again(struct making *making, struct audience *audience) {
    struct engine *engine = making->engine;
    struct buf readers = {0};
    size_t left_out = 0;
    rows_get_or_halt(engine, ROW_KEY(ROW_AUDIENCE, making->body.epoch_seq), &readers);
    for (size_t index = 0; index < gossip_agency_count(engine->gossip); index++) {
        const struct agency *agency = gossip_agency(engine->gossip, index);
        bool reads = index == 0;
        for (size_t at = 0; at + NODE_ID_BYTES <= readers.size && !reads; at += NODE_ID_BYTES)
            reads = agency_node_find(agency, readers.data + at) != NULL;
        if (reads && ((index > 0 && !all_may_go(making, agency->id)) ||
                      audience_add(audience, engine->gossip, index, engine_wall_ms(engine)) != OK))
            left_out++;
    }
    if (making->outdated && readers.size > 0) added_remove(audience, bytes_of_buf(&readers));
    buf_clear(&readers);
    slots_apart(engine, audience, &readers);
    left_out += readers.size / AGENCY_ID_BYTES + keyless_remove(making, audience);
    if (left_out > 0)
        engine_notice(
            engine,
            "%zu reader%s of a recalled batch cannot be sealed to now, or may no longer read it: its remaining objects do not "
            "reach them",
            left_out, left_out == 1 ? "" : "s");
    audience_seal(audience);
    buf_free(&readers);
    /* The replacement uses another secret, so that readers can delete the secret that opens the recalled items. */
    author_epoch_close(publisher_of(engine)->author, making->body.epoch_seq);
}

/* Decides whether one item of a page remains. Items that are already removed, an earlier notice, expired items, those
   that have left their list and those that a stricter copy has replaced (later_overrules) do not remain. */
static void item_sort(struct making *making, const struct page_head *head, uint32_t held, uint32_t index, struct bytes encoded) {
    const uint64_t now_ms = making->now_ms, cursor = making->place.cursor + held;
    struct item item;
    if (item_decode(&item, encoded) != OK || bytes_equal_text(item.type, RECALL_NOTICE_TYPE)) return;
    if (recall_marked(&making->recall, index)) {
        pack_write_str(&making->ids, item.id);
        making->id_count++;
        secrecy_join(&making->source, secrecy_of_item(making->engine, &item, making->engine->agency_id, NULL));
    }
    if (recall_marked(&making->recall, index) || lifetime_over(&item, now_ms)) return;
    if (left_ended(making->engine, head, cursor, &item)) return;
    if (!statement_is(item.type) && later_overrules(making->engine, &item, making->place.holder, cursor)) return;
    making->stay[index] = true;
    making->outdated = making->outdated || later_outdates_share(making->engine, &item);
    ledger_basis_add(&making->cause, &item, NULL);
    asked_note(making, &item);
    struct recall_stay stay = {.index = index, .encoded = encoded, .seq = head->rank.seq, .written_ms = head->rank.written_ms};
    memcpy(stay.node_id, head->rank.node_id, NODE_ID_BYTES);
    (void)recall_stay_write(&making->stays, &stay);
}

/* Converts an index in the holder to an index in the block. The map of a replacement is in ascending order. */
static bool index_of(const struct recall_place *place, uint32_t held, uint32_t *walk, uint32_t *index) {
    *index = held;
    if (place->own) return true;
    while (*walk < place->map_count && place->map[*walk] < held) ++*walk;
    *index = *walk + 1;
    return *walk < place->map_count && place->map[*walk] == held;
}

/* Sorts the block's items, page by page, into remaining and recalled ones. */
static enum err items_sort(struct making *making) {
    struct engine *engine = making->engine;
    const struct recall_place *place = &making->place;
    struct page page;
    struct buf copy = {0}; /* of the page, because other pages are read meanwhile */
    uint32_t walk = 0, index, count = place->own ? place->items : place->map_count + 1;
    for (uint64_t cursor = place->cursor; recall_page_next(engine, place, &cursor, &page);) {
        buf_clear(&copy);
        buf_put(&copy, page.plain);
        if (copy.failed) break;
        struct cursor items = cursor_of(bytes_of_buf(&copy));
        struct bytes encoded;
        for (uint32_t held = page.head.item_first; block_frame_next(&items, &encoded); held++)
            if (encoded.size > 0 && index_of(place, held, &walk, &index)) item_sort(making, &page.head, held, index, encoded);
    }
    for (uint32_t i = 0; i < count && i < BLOCK_ITEMS_MAX; i++)
        if (!making->stay[i]) recall_mark(&making->recall, i);
    const bool failed = copy.failed || making->ids.failed || making->stays.failed || making->asked.failed;
    buf_free(&copy);
    return failed ? ERR_MEMORY : OK;
}

static enum err notice_encode(struct making *making, struct buf *out) {
    struct recall_notice notice = {.block = making->block, .cause = making->task->cause, .time_ms = engine_wall_ms(making->engine)};
    struct buf text = {0}, items = {0};
    notice.reason = making->reason;
    notice.items = recall_items_pack(&items, making->recall.map);
    /* The ids are optional: a recall of very many objects leaves them out. */
    if (making->ids.size < STATEMENT_LIST_BYTES) notice.ids = (struct schema_list){making->id_count, bytes_of_buf(&making->ids)};
    enum err err = items.failed ? ERR_MEMORY : recall_notice_write(&text, &notice);
    if (err == OK)
        err = statement_item(making->engine, out,
                             &(struct statement){.type = RECALL_NOTICE_TYPE, .text = bytes_of_buf(&text), .tlp = TLP_CLEAR});
    buf_free(&text), buf_free(&items);
    return err;
}

/* Adds the notice and the remaining items. ERR_FULL: the items from offset *full on do not fit. */
static enum err block_fill(struct making *making, struct block *block, size_t *full) {
    struct engine *engine = making->engine;
    const struct block_note listed = list_note_of(engine, list_of_block(engine, engine->node_id, making->place.holder));
    struct buf notice = {0};
    enum err err = notice_encode(making, &notice);
    if (err == OK) err = block_add_noted(block, bytes_of_buf(&notice), listed);
    struct pack_reader walk = pack_reader_of(bytes_of_buf(&making->stays));
    struct recall_stay stay;
    while (err == OK && walk.cursor.left > 0) {
        *full = making->stays.size - walk.cursor.left;
        err = schema_next(&stay, recall_stay_schema(), &walk) ? OK : ERR_FORMAT;
        if (err == OK) err = block_add_noted(block, stay.encoded, stay.seq != 0 ? rank_note(rank_of(&stay)) : listed);
    }
    buf_free(&notice);
    return err;
}

/* Items that do not fit count as recalled, and are published in a separate block. Moves them to `rest`, which has the format of
   `stays`. */
static void stays_cut(struct making *making, size_t at, struct buf *rest) {
    struct buf moved = {0};
    struct pack_reader walk = pack_reader_of(bytes_of(making->stays.data + at, making->stays.size - at));
    struct recall_stay stay;
    while (schema_next(&stay, recall_stay_schema(), &walk)) recall_mark(&making->recall, stay.index);
    buf_put_raw(&moved, making->stays.data + at, making->stays.size - at);
    buf_put(&moved, bytes_of_buf(rest));
    buf_free(rest);
    *rest = moved;
    making->stays.size = at;
}

/* The loop may have to move further items out, because the notice grows with each recalled item. */
static struct block *replacement_make(struct making *making, struct buf *rest, enum err *err) {
    size_t full = 0;
    for (;;) {
        struct block *block = publisher_block_take(making->engine);
        *err = block ? block_fill(making, block, &full) : ERR_MEMORY;
        if (*err == OK) return block;
        publisher_block_give(making->engine, block);
        if ((*err != ERR_FULL && *err != ERR_TOO_BIG) || making->stays.size == 0) return NULL;
        stays_cut(making, full, rest);
        if (rest->failed) *err = ERR_MEMORY;
        if (rest->failed) return NULL;
    }
}

/* --- entries --- */

/* Puts the items that did not fit into blocks after the RECALL entry. An agency that is still owed an item gets it from its new
   position. */
static enum err rest_put(struct making *making, struct publication *publication, struct bytes rest) {
    const struct recall_place *place = &making->place;
    struct pack_reader walk = pack_reader_of(rest);
    struct recall_stay stay;
    enum err err = OK;
    if (rest.size == 0) return OK;
    /* No RECALL leads from these blocks to the first one. */
    const struct rank first = ranks_unstated(making->engine, making->engine->node_id, place->holder, NULL);
    while (err == OK && schema_next(&stay, recall_stay_schema(), &walk)) {
        publication->rank = stay.seq != 0 ? rank_of(&stay) : first;
        uint64_t before = place->cursor + (place->own ? stay.index : place->map[stay.index - 1]);
        err = publisher_put(making->engine, publication, stay.encoded, making->body.carriage, before);
    }
    return err;
}

/* Records that each object was recalled, under a keyed hash of its id. */
static void ids_keep(struct making *making) {
    struct engine *engine = making->engine;
    struct pack_reader walk = pack_reader_of(bytes_of_buf(&making->ids));
    struct store_batch *batch = store_batch_new(engine->store);
    const struct bytes reason = bytes_of_buf(&making->task->reason);
    struct buf marks = {0};
    struct own_block block = {.seq = making->block};
    memcpy(block.node_id, engine->node_id, NODE_ID_BYTES);
    if (reason.size > 0) secrecy_join(&making->source, making->task->source);
    for (uint32_t i = 0; i < making->id_count; i++) buf_put_u64(&marks, recalled_mark(engine, batch, pack_read_str(&walk)));
    if (marks.failed) engine_fail(engine, "out of memory for a recall");
    recalled_note(engine, batch, block, making->task->cause, reason, making->source, bytes_of_buf(&marks));
    buf_free(&marks);
    store_commit(engine->store, batch, 0);
}

/* The remaining objects are now in two epochs, and are as well protected as the weaker one. */
static void strength_keep(struct making *making, const struct publication *publication) {
    struct engine *engine = making->engine;
    const unsigned strength = slots_of_block(engine, making->place.holder) & publication->audience.strength;
    struct store_batch *batch = store_batch_new(engine->store);
    slots_keep(batch, making->place.holder, strength);
    /* The items that did not fit into the replacement have a block of their own. */
    if (publication->last_seq != making->recall.replacement) slots_keep(batch, publication->last_seq, strength);
    store_commit(engine->store, batch, 0);
    slots_used(engine, &publication->audience);
}

/* The recall goes in any case. A block's readers may be others than the next block's, so each has its own answer. */
static void reason_choose(struct making *making, const struct publication *publication) {
    struct engine *engine = making->engine;
    struct buf readers = {0};
    making->reason = bytes_of_buf(&making->task->reason);
    if (making->reason.size == 0 || recall_ground_of(making->reason) != GROUND_OTHER) return;
    ledger_recipients(engine, publication, &readers);
    if (readers.failed || !engine->modules->reason_goes(engine, making->reason, making->source.tlp, bytes_of_buf(&readers))) {
        making->reason = bytes_of_text(RECALL_REASON_WITHHELD);
        engine_notice(engine, "a recall went without its reason, which names a value that its readers may not have");
    }
    buf_free(&readers);
}

static enum err entries_draft(struct making *making) {
    struct engine *engine = making->engine;
    struct publication publication = {0};
    struct buf rest = {0}, body = {0};
    enum err err = OK;
    uint8_t previous[HASH_BYTES];
    uint64_t first = (publisher_of(engine)->count ? publisher_of(engine)->head : gossip_own_next(engine->gossip, previous) - 1) + 1;
    struct builder *builder = &publication.builders[making->body.carriage];
    publication.list = list_of_block(engine, engine->node_id, making->place.holder);
    audience_again(making, &publication.audience);
    publication.returns = publisher_of(engine)->returns;
    exclusion_of(engine->store, making->place.holder, &publication.withheld);
    reason_choose(making, &publication);
    builder->block = replacement_make(making, &rest, &err);
    ledger_basis_add(&making->cause, NULL, "recall");
    builder->cause = making->cause;
    builder->objects = true;
    builder->by_carriers = carriage_was_by_carriers(engine, making->block);
    builder->valid_until_ms = UINT64_MAX; /* the notice has no end */
    if (builder->block) err = publisher_flush(engine, &publication);
    making->recall.block = making->block;
    making->recall.replacement = publication.last_seq;
    recall_write(&body, &making->recall);
    if (err == OK) err = buf_result(&body);
    if (err == OK) err = publisher_entry(engine, ENTRY_RECALL, bytes_of_buf(&body));
    if (err == OK) ids_keep(making);
    if (err == OK) err = rest_put(making, &publication, bytes_of_buf(&rest));
    if (err == OK) err = publisher_flush(engine, &publication);
    if (publication.last_seq != 0 && making->stays.size + rest.size > 0) strength_keep(making, &publication);
    /* Store the entries atomically. A replacement without its RECALL, or a RECALL without the items that did not fit, would leave
       the recall incomplete for ever. */
    publisher_join(engine, first);
    making->task->last_seq = recalls_of(engine)->made_seq = publisher_of(engine)->head;
    publisher_drop(engine, &publication);
    buf_free(&rest);
    buf_free(&body);
    return err;
}

/* --- tasks --- */

/* Recalls the items of one holder, from task->at to `until`. */
static enum err block_recall(struct engine *engine, struct recall_task *task, size_t until) {
    struct making *making = calloc(1, sizeof *making);
    uint32_t walk = 0, index;
    if (!making) return ERR_MEMORY;
    *making = (struct making){.engine = engine, .task = task, .now_ms = engine_wall_ms(engine)};
    const struct read_mark mark = store_read_mark(engine->store);
    enum err err = OK;
    if (!today(engine, task->items[task->at].holder, &making->block, &making->place)) goto out; /* all its items are gone */
    for (size_t i = task->at; i < until; i++)
        if (index_of(&making->place, task->items[i].index, &walk, &index)) recall_mark(&making->recall, index);
    err = body_read(making);
    /* Items that expire by their own date need no recall once their payload has expired: every node drops them. An older version
       that ends with a newer one has no such date. */
    bool whole = err == OK && task == &recalls_of(engine)->expired && making->body.expires_ms <= engine_wall_ms(engine);
    if (err != OK || whole || gossip_recalled(engine->gossip, engine->node_id, making->block)) goto out;
    err = items_sort(making);
    if (err == OK) err = store_read_since(engine->store, mark); /* what cannot be read must not be recalled with the rest */
    /* Items that expired by their own date have left the pages, here and at every reader. */
    bool due = making->id_count > 0 || (task->cause == RECALL_BY_EXPIRY && making->stays.size > 0);
    if (err == OK && due) err = entries_draft(making);
out:
    if (err == OK && making->recall.replacement == 0) err = store_read_since(engine->store, mark);
    buf_free(&making->ids);
    buf_free(&making->stays);
    buf_free(&making->asked), buf_free(&making->alike);
    free(making);
    return err;
}

/* May the next block be recalled now? A recall reads pages that a recall in progress may be changing. */
static bool ready(const struct engine *engine) {
    const char *why;
    return !recalls_of(engine)->writing && recalls_of(engine)->made_seq <= publisher_of(engine)->durable &&
           publisher_open(engine, &why) && publisher_of(engine)->count + DRAFTS_MAX <= PUBLISHER_DRAFTS_MAX;
}

void recall_task_go_on(struct engine *engine, struct recall_task *task) {
    while (task->at < task->item_count && !engine->stopping && ready(engine)) {
        if (task->sorted < task->item_count)
            qsort(task->items + task->at, task->item_count - task->at, sizeof *task->items, item_compare);
        task->sorted = task->item_count;
        size_t until = task->at;
        while (until < task->item_count && task->items[until].holder == task->items[task->at].holder) until++;
        enum err err = block_recall(engine, task, until);
        if (err == ERR_BUSY) return;
        if (err != OK) {
            engine_event(engine, LOG_RECALL_FAILED, NULL, "batch %llu cannot be recalled: %s",
                         (unsigned long long)task->items[task->at].holder, err_text(err));
            task->failed = true;
        }
        task->at = until;
    }
}

bool recall_task_done(const struct engine *engine, const struct recall_task *task) {
    return task->at == task->item_count && task->last_seq <= publisher_of(engine)->durable;
}
