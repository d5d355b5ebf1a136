#include "node/engine/sharing/editions/edition.h"

#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/relayed.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/derived.h"
#include "node/formats/json/document_map.h"
#include "node/engine/sharing/editions/reclaim.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define FEW        5    /* so many objects may leave any list, if one stays */
#define TURN_ITEMS 8192 /* are looked at in one round */
#define TURN_ENDS  512  /* are made in one round */

/* --- one edition of a list at a time --- */

static struct list_id *open_find(const struct engine *engine, struct list_id list) {
    const struct buf *lists = &editions_open_of(engine)->lists;
    for (size_t at = 0; at < lists->size; at += sizeof list)
        if (memcmp(lists->data + at, &list, sizeof list) == 0) return (struct list_id *)(void *)(lists->data + at);
    return NULL;
}

void edition_left(struct engine *engine, struct client *client) {
    struct edition *edition = edition_of(client);
    struct buf *lists = &editions_open_of(engine)->lists;
    struct list_id *open = edition->lint ? NULL : open_find(engine, edition->list);
    if (open) {
        lists->size -= sizeof *open;
        memmove(open, lists->data + lists->size, sizeof *open);
    }
    inflight_free(&edition->seen);
    inflight_free(&edition->gone);
    *edition = (struct edition){0};
}

void editions_free(struct engine *engine) { buf_free(&editions_open_of(engine)->lists); }

/* --- editions that are not taken --- */

/* Says why an edition with `count` objects is too small to be believed. False: it is not. */
static bool is_short(char out[static LIST_FAULT_BYTES], const struct ask_edition *asked, uint64_t count, uint64_t last) {
    const uint64_t rows = count + asked->retracted;
    if (asked->certain || asked->partial || (rows > 0 && (2 * rows >= last || last - rows <= FEW))) return false;
    if (rows == 0)
        snprintf(out, LIST_FAULT_BYTES, "it has nothing that can be published");
    else
        snprintf(out, LIST_FAULT_BYTES, "it has %" PRIu64 " object%s, and the last had %" PRIu64, count, count == 1 ? "" : "s",
                 last);
    return true;
}

/* `refused`: by the node, besides the entries that could not be read. */
static bool is_broken(char out[static LIST_FAULT_BYTES], const struct ask_edition *asked, uint64_t count, uint64_t refused) {
    refused += asked->unreadable;
    if (asked->cut)
        snprintf(out, LIST_FAULT_BYTES, "it is no list, or cannot be read to its end");
    else if (refused > count + asked->retracted && !asked->certain)
        snprintf(out, LIST_FAULT_BYTES, "%" PRIu64 " of its entries are refused, and only %" PRIu64 " can be %s", refused, count,
                 refused == asked->unreadable ? "read" : "published");
    else
        return false;
    return true;
}

/* `effect`: what has become of the list. */
static enum err edition_refuse(struct engine *engine, struct client *client, const char *fault, const char *effect) {
    const struct edition *edition = edition_of(client);
    const struct list_row *known = list_row_find(engine, edition->list);
    char advice[LIST_NAME_BYTES_MAX + 80] = ". If it is right, publish it again with --recall-missing";
    if (known && client->principal.role == BY_FETCH)
        snprintf(advice, sizeof advice, ". If it is right: `comity fetch now %s --recall-missing`", known->name);
    if (edition->asked.cut) advice[0] = 0;
    if (known && !edition->lint) {
        struct list_row row = *known;
        if (!row.fault[0]) row.fault_ms = engine_wall_ms(engine);
        snprintf(row.fault, sizeof row.fault, "%s", fault);
        list_row_put(engine, row);
    }
    edition_left(engine, client);
    return server_refuse_as(client, ERR_DENIED, "edition.refused", WITH(fault, fault), WITH(effect, effect), WITH(advice, advice));
}

static uint64_t last_count(const struct engine *engine, struct list_id list) {
    const struct list_row *row = list_row_find(engine, list);
    return row ? row->count : 0;
}

enum err edition_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct publication *publication = &publishing_of(client)->publication;
    struct edition *edition = edition_of(client);
    char fault[LIST_FAULT_BYTES];
    edition_left(engine, client);
    if (!publication->open || !list_set(publication->list)) return server_refuse_as(client, ERR_FORMAT, "edition.not-open");
    if (engine->unbriefed)
        return server_refuse_as(client, ERR_BUSY, "node.unbriefed", WITH(rest, "; nothing was published: `comity status`"));
    if (!publication->lint && open_find(engine, publication->list)) return server_refuse_as(client, ERR_DENIED, "edition.busy");
    *edition = (struct edition){.list = publication->list,
                                .lint = publication->lint,
                                .client = client,
                                .asked = *(const struct ask_edition *)frame->record};
    if (is_broken(fault, &edition->asked, edition->asked.count, 0) ||
        is_short(fault, &edition->asked, edition->asked.count, last_count(engine, edition->list)))
        return edition_refuse(engine, client, fault, "Nothing was changed");
    /* What cannot be read now fails the edition at its end. */
    (void)reclaim_blocks(engine, edition->list);
    random_bytes(&engine->random, edition->seen.key, sizeof edition->seen.key);
    if (!edition->lint) buf_put_raw(&editions_open_of(engine)->lists, &edition->list, sizeof edition->list);
    return editions_open_of(engine)->lists.failed ? ERR_MEMORY : server_counts(client, frame->tag, NULL, 0);
}

/* --- its objects --- */

void edition_note(struct client *client, struct bytes encoded, const struct item_verdict *verdict) {
    struct edition *edition = edition_of(client);
    struct item item;
    const bool refused = verdict->err != OK && verdict->err != ERR_EXISTS;
    const char *rule = refused && verdict->rule ? verdict->rule : "";
    /* Neither what a list may not say nor what has expired is a sign of a failed download. */
    const bool held = publishing_of(client)->publication.user.fetches && strcmp(rule, DERIVED_HELD) == 0;
    if (strcmp(rule, RELAYED_RULE) == 0 || held)
        edition->asked.retracted++;
    else if (strcmp(rule, "expired") != 0)
        edition->refused += refused;
    if (!list_set(edition->list) || refused || item_decode(&item, encoded) != OK) return;
    const uint64_t mark = inflight_mark_of(&edition->seen, item.id);
    (void)inflight_add(&edition->seen, mark);
    edition->failed |= !inflight_has(&edition->seen, mark);
}

/* --- the objects that have left --- */

/* Does another publication have the object? Raises *at_ms above the dates of its versions. */
static bool is_shared(struct engine *engine, struct list_id list, struct object_name name, uint64_t *at_ms) {
    const struct stored_versions stored = stored_versions(engine, name.id);
    bool shared = stored.err != OK;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (each->version.passed_on || memcmp(each->author, name.author, AGENCY_ID_BYTES) != 0) continue;
        if (revocation_hides(engine, each->node_id, each->seq) || standing_ended(ends_of(engine, name), &each->version)) continue;
        /* A copy may have been made before its list was known here. Its original tells. */
        if (!list_kept(list) && !owed_is_copy(engine, each->cursor))
            shared |= !list_same(list_of_block(engine, each->node_id, each->seq), list);
        if (each->version.written_ms >= *at_ms) *at_ms = each->version.written_ms + 1;
    }
    return shared;
}

/* The object ends. If another publication has it under the same id, only this list's items do. `cursor` is 0 for an item
   in the outbox, which needs its end as well: a backup may have it. False: it is in the edition. */
static bool object_leave(struct engine *engine, struct edition *edition, struct store_batch *batch, struct object_name name,
                         uint64_t cursor) {
    const struct ending_reason reason = {.text = recall_ground_text(GROUND_LEFT_LIST)};
    const uint64_t mark = inflight_mark_of(&edition->seen, name.id);
    uint8_t of_list[AGENCY_ID_BYTES];
    if (inflight_has(&edition->seen, mark)) return false;
    const bool first = inflight_add(&edition->gone, mark);
    if (cursor == 0 && !first) return true; /* each edition that waits has it */
    struct end end = ends_now(engine, name, END_LEFT, END_ALL);
    /* One time for the whole edition keeps the word to the readers short. */
    if (end.at_ms <= engine_wall_ms(engine) + 1) end.at_ms = edition->at_ms;
    const bool shared = is_shared(engine, edition->list, name, &end.at_ms);
    edition->shared += shared && first;
    if (edition->lint && first && !shared && cursor != 0) rehearsal_ends(engine, edition->client, name.id);
    if (shared) end.kind = END_DROPPED;
    if (shared && left_author(of_list, edition->list)) name.author = of_list;
    if (batch) ending_put(engine, batch, name, &end, reason);
    return true;
}

/* Pauses before the job with the number `jobs_end` (ending.h). */
static enum err block_compare(struct engine *engine, struct edition *edition, struct store_batch *batch, uint64_t jobs_end,
                              uint64_t *looked) {
    struct recall_place place;
    struct object_view view;
    const uint8_t *node_id = edition->passed.key;
    const uint64_t seq = get_be64(edition->passed.key + NODE_ID_BYTES);
    const struct read_mark mark = store_read_mark(engine->store);
    const uint64_t after = edition->after;
    edition->after = 0;
    ++*looked;
    if (revocation_hides(engine, node_id, seq) || !recall_place_find(engine, node_id, seq, &place) || !place.own)
        return store_read_since(engine->store, mark);
    struct walk walk = {.engine = engine,
                        .depth = WALK_STORED,
                        .after = after >= place.cursor && after < place.cursor + place.items ? after : place.cursor - 1,
                        .before = place.cursor + place.items,
                        .past_damage = true};
    while (edition->after == 0 && walk_next(&walk, &view)) {
        if (statement_is(view.item.type) || inflight_has(&edition->seen, inflight_mark_of(&edition->seen, view.item.id))) continue;
        if (object_ended(engine, &view.head, view.cursor, &view.item)) continue;
        (void)object_leave(engine, edition, batch, (struct object_name){view.author, view.item.id}, view.cursor);
        if (ending_of(engine)->next >= jobs_end) edition->after = view.cursor;
    }
    *looked += walk.looked;
    return walk_end(&walk);
}

/* Moves on to the list's next block. False: there is none. */
static bool block_next(const struct engine *engine, struct edition *edition, size_t *at) {
    const struct list_blocks *blocks = list_blocks_of(engine);
    for (; *at < blocks->count; ++*at) {
        const struct list_block *block = &blocks->rows[*at];
        if (!list_same(block->list, edition->list) || memcmp(block->key, edition->passed.key, sizeof block->key) <= 0) continue;
        edition->passed = *block;
        return true;
    }
    return false;
}

static enum err end_answer(struct engine *engine, struct client *client) {
    const struct edition *edition = edition_of(client);
    const struct list_row *known = list_row_find(engine, edition->list);
    const struct publication *publication = &publishing_of(client)->publication;
    struct buf body = {0};
    if (known && !edition->lint && !edition->asked.partial && (known->fault[0] || known->count != edition->seen.marks.count)) {
        struct list_row row = *known;
        row.count = edition->seen.marks.count;
        row.fault[0] = 0;
        list_row_put(engine, row);
    }
    if (known && !edition->lint && publication->user.fetches) omitted_list_settle(engine, known->name, &publication->omitted);
    if (known && !edition->lint && edition->gone.marks.count > 0) {
        char about[LIST_NAME_BYTES_MAX + 48];
        snprintf(about, sizeof about, "%zu left the list %s", edition->gone.marks.count, known->name);
        ledger_act(engine, NULL, client, "edition", about);
    }
    document_map(&body, KEY("ended", (uint64_t)edition->gone.marks.count), KEY("objects", (uint64_t)edition->seen.marks.count),
                 KEY("shared", edition->shared));
    edition_left(engine, client);
    return server_document(client, client->tag, &body);
}

/* The ends hide their objects at once. The answer waits until consumers can hear of that too. */
static enum err end_wait(struct engine *engine, struct client *client) {
    const struct edition *edition = edition_of(client);
    const enum err err = edition->err != OK ? edition->err : ending_done(engine, edition->wait);
    if (err == ERR_BUSY) return OK;
    if (err == OK) return end_answer(engine, client);
    edition_left(engine, client);
    return server_refuse_as(client, err, "edition.unreadable");
}

static enum err end_go_on(struct engine *engine, struct client *client) {
    struct edition *edition = edition_of(client);
    struct store_batch *batch = edition->lint ? NULL : store_batch_new(engine->store);
    const uint64_t jobs = ending_of(engine)->next;
    uint64_t looked = 0;
    size_t at = 0;
    bool more = true;
    while (looked < TURN_ITEMS && ending_of(engine)->next < jobs + TURN_ENDS &&
           (more = edition->after != 0 || block_next(engine, edition, &at))) {
        const enum err err = block_compare(engine, edition, batch, jobs + TURN_ENDS, &looked);
        if (err != OK) edition->err = err;
    }
    if (ending_of(engine)->next > jobs) {
        edition->wait.end = ending_of(engine)->next;
        store_commit(engine->store, batch, 0);
    } else if (batch) {
        store_batch_free(batch);
    }
    ending_of(engine)->more_made |= more && ending_of(engine)->next >= jobs + TURN_ENDS;
    engine_wake_at(engine, 0);
    if (!more) server_later(client, client->tag, end_wait);
    return OK;
}

struct leaving {
    struct engine *engine;
    struct edition *edition;
    struct store_batch *batch;
};

static bool waiting_leaves(void *context, const struct item *item, const struct outbox_record *record) {
    const struct leaving *leaving = context;
    uint8_t author[AGENCY_ID_BYTES];
    kept_author(author, leaving->engine, item);
    return list_same(record->list, leaving->edition->list) &&
           object_leave(leaving->engine, leaving->edition, leaving->batch, (struct object_name){author, item->id}, 0);
}

/* Objects of earlier editions may still wait for the log. */
static enum err waiting_end(struct engine *engine, struct edition *edition) {
    uint64_t dropped;
    if (outbox_of(engine)->first == outbox_of(engine)->next && outbox_of(engine)->held.items == 0) return OK;
    struct store_batch *batch = edition->lint ? NULL : store_batch_new(engine->store);
    const enum err err = outbox_take_back(engine, batch, waiting_leaves, &(struct leaving){engine, edition, batch}, &dropped);
    edition->wait.end = ending_of(engine)->next;
    if (batch) store_commit(engine->store, batch, 0);
    engine_settle(engine); /* the outbox reads its records again */
    return err;
}

enum err edition_end_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct edition *edition = edition_of(client);
    char fault[LIST_FAULT_BYTES];
    if (!list_set(edition->list) || !publishing_of(client)->publication.open)
        return server_refuse_as(client, ERR_CLOSED, "edition.broken-off");
    if (edition->failed) return ERR_MEMORY;
    if (is_short(fault, &edition->asked, edition->seen.marks.count, last_count(engine, edition->list)) ||
        is_broken(fault, &edition->asked, edition->seen.marks.count, edition->refused))
        return edition_refuse(engine, client, fault, "Nothing has left the list");
    client->tag = frame->tag;
    if (edition->asked.partial) return end_answer(engine, client);
    engine_settle(engine);
    edition->at_ms = engine_wall_ms(engine) + 1;
    edition->wait = (struct ending_wait){ending_of(engine)->next, ending_of(engine)->next, false};
    edition->err = waiting_end(engine, edition);
    if (edition->err == OK) edition->err = reclaim_blocks(engine, edition->list);
    server_later(client, frame->tag, end_go_on);
    return end_go_on(engine, client);
}
