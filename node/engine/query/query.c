#include "node/base/clock.h"
#include "node/engine/runtime/runtime.h"
#include "node/control/requests_objects.h"
#include "node/control/fetch_wire.h"
#include "node/engine/ledger/ledger_scan.h"
#include "node/engine/objects/newest.h"
#include "node/engine/blocking/egress.h"
#include "node/engine/query/query.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/search_key.h"
#include "node/engine/sources/sources.h"
#include "node/engine/objects/versions.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/sharing/exchange.h"
#include "node/engine/ledger/ledger.h"
#include "node/control/answer.h"
#include "node/control/verdict_told.h"
#include "node/formats/stix/particular_terms.h"

#include <stdio.h>
#include <string.h>

/* Local clients' queries on the stored pages. */

#define QUERY_HITS_MAX     1024
#define FEED_BACKLOG_BYTES CLIENT_FULL_BYTES
/* a feed with at least this many items left to read first waits for the background scan of all ids */
#define FEED_LONG_ITEMS 20000
/* items scanned before the feed yields to other work; needed because withheld items never fill the output queue */
#define FEED_TURN_ITEMS 4096

static void body_put(struct engine *engine, struct buf *body, const struct object_view *view, bool counted, unsigned level) {
    struct told_object told = {.cursor = view->cursor,
                               .author = bytes_of_text(engine_agency_name(engine, view->author)),
                               .agency_id = bytes_of(view->author, AGENCY_ID_BYTES),
                               .tlp = view->item.tlp,
                               .arrived_ms = view->head.arrived_ms,
                               .encoded = view->encoded,
                               .verdict = view->verdict};
    if (view->via) told.via = bytes_of_text(engine_agency_name(engine, view->via));
    if (!counted) {
        told_object_write(body, &told);
        return;
    }
    struct buf sighters = {0}, doubters = {0};
    const struct source_record *source = sources_record(engine, view->author, level);
    told.trust = source ? source->trust : 100;
    told.voice = source ? source->voice : 0;
    sighting_totals(engine, &told.sightings, &sighters, view);
    sources_evidence(engine, view, level, &told.evidence, &doubters);
    told_counted_write(body, &told);
    body->failed = body->failed || sighters.failed || doubters.failed;
    buf_free(&doubters);
    buf_free(&sighters);
}

void query_object_body(struct engine *engine, struct buf *body, const struct object_view *view, bool counted) {
    body_put(engine, body, view, counted, SOURCES_ALL);
}

void query_object_counted(struct engine *engine, struct buf *body, const struct object_view *view, unsigned level) {
    body_put(engine, body, view, true, level);
}

/* Sends an object to the client. `counted`: include the counts of its sightings. That is done only in requests for single objects,
   because a feed has millions of objects. */
static void object_send(struct engine *engine, struct client *client, uint64_t tag, const struct object_view *view, bool counted) {
    buf_clear(&engine->scratch);
    query_object_body(engine, &engine->scratch, view, counted);
    server_answer(client, FRAME_ANSWER_OBJECT, tag, bytes_of_buf(&engine->scratch));
}

void query_object_answer(struct engine *engine, struct client *client, uint64_t tag, const struct object_view *view) {
    object_send(engine, client, tag, view, false);
}

/* May the object be shown to a local client? The policy restricts the users of this node too, not only other agencies. */
static bool may_leave(struct engine *engine, const struct policy_facts *facts, const struct object_view *view) {
    const struct egress leaving = egress_of(view, NULL);
    return egress_allowed(engine, facts, &leaving);
}

bool query_item_has(const struct item *item, struct observable asked) {
    if (asked.kind == OBSERVABLE_TEXT && references_include(item, asked.value)) return true;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct observable held = item->observables[i];
        if (held.kind != asked.kind) continue;
        if (verdict_covers(held, asked) || search_key_matches(held, asked)) return true;
    }
    return asked.kind == OBSERVABLE_TEXT && particular_terms_include(item, asked.value, NULL);
}

/* Sends the object at `cursor` if it matches the request and is the newest version; returns whether it did. */
static bool hit_answer(struct verdict_reader *reader, struct client *client, uint64_t tag, uint64_t cursor,
                       const struct observable *asked, struct bytes asked_id, const uint8_t *from, struct query_newest *newest) {
    struct object_view view;
    struct engine *engine = reader->engine;
    if (object_view_at(engine, &view, cursor) != OK) return false;
    if (asked && !query_item_has(&view.item, *asked)) return false;
    if (!asked && !bytes_equal(view.item.id, asked_id)) return false;
    if (from && memcmp(view.author, from, AGENCY_ID_BYTES) != 0) return false;
    if (!may_leave(engine, &reader->seen, &view)) return false;
    if (query_newest_other(newest, engine, &view)) return false;
    if (verdict_view_at(reader, &view, cursor) != OK) return false;
    object_send(engine, client, tag, &view, true);
    return true;
}

enum err query_search(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_values *ask = frame->record;
    struct observable values[LEDGER_MEANINGS_MAX];
    uint64_t cursors[QUERY_HITS_MAX], answered[QUERY_HITS_MAX], answered_count = 0;
    struct query_newest newest;
    struct verdict_reader reader;
    struct bytes question;
    size_t candidates;
    if (ledger_scan_asked(&question, &ask->values)) return query_texts(engine, client, frame, question);
    enum err err = ledger_asked_take(values, &candidates, client, &ask->values);
    if (err != OK) return err;
    query_newest_begin(&newest);
    verdict_reader_of(&reader, engine, &client->principal);
    ledger_access(engine, client, "search");
    for (size_t i = 0; i < candidates; i++) {
        const struct observable asked = values[i];
        if (asked.kind == 0) continue;
        ledger_access_asked(engine, client, (uint8_t)asked.kind, asked.value);
        size_t count = store_find_value(engine->store, asked, cursors, QUERY_HITS_MAX);
        for (size_t j = 0; j < count && answered_count < QUERY_HITS_MAX; j++) {
            bool before = false;
            for (size_t k = 0; k < answered_count && !before; k++) before = answered[k] == cursors[j];
            if (!before && hit_answer(&reader, client, frame->tag, cursors[j], &asked, bytes_of(NULL, 0), NULL, &newest))
                answered[answered_count++] = cursors[j];
        }
    }
    ledger_client_of(client)->look.shown += answered_count;
    return verdict_done(&reader, client, frame->tag, answered_count, values, candidates);
}

enum err query_get(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t cursors[QUERY_HITS_MAX], count = 0;
    uint8_t from[AGENCY_ID_BYTES];
    struct query_newest newest;
    struct verdict_reader reader;
    const struct ask_get *ask = frame->record;
    if (ask->author.data && !engine_agency_of_name(engine, ask->author, from))
        return server_refuse(client, ERR_NOT_FOUND, "no agency is pinned under that name; `comity trust list` shows who is");
    query_newest_begin(&newest);
    verdict_reader_of(&reader, engine, &client->principal);
    ledger_access(engine, client, "get");
    ledger_access_asked(engine, client, 0, ask->id);
    size_t hits = store_find_id(engine->store, ask->id, cursors, QUERY_HITS_MAX);
    for (size_t i = 0; i < hits; i++)
        count += hit_answer(&reader, client, frame->tag, cursors[i], NULL, ask->id, ask->author.data ? from : NULL, &newest);
    ledger_client_of(client)->look.shown += count;
    return ledger_asked_done(engine, client, frame->tag, &count, 1);
}

/* --- feed --- */

/* Writes a ledger row for the client's feed, with the number of objects shown so far. The row names the feed's exit, or says "feed"
   for the command line. */
static void feed_look(struct engine *engine, struct client *client, const char *how) {
    char command[LEDGER_COMMAND_MAX];
    const struct feed_state *feed = &query_client_of(client)->feed;
    snprintf(command, sizeof command, "%s%s", feed->exit == POLICY_LOCAL ? "feed" : policy_exit_name(feed->exit), how);
    ledger_access(engine, client, command);
    ledger_client_of(client)->look.shown += feed->count;
    ledger_access_end(engine, client);
}

void query_feed_end(struct engine *engine, struct client *client) {
    if (!query_client_of(client)->feed.active) return;
    query_client_of(client)->feed.active = false;
    selection_free(&query_client_of(client)->feed.selection);
    feed_look(engine, client, " ended");
}

/* Is `type` a kind of value, such as "domain", rather than an object type? As a type it would match nothing, and an export would
   write an empty file for a firewall. */
static bool is_kind_of_value(struct bytes type) {
    for (int kind = 1; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (kind != OBSERVABLE_URL && bytes_equal_text(type, observable_kind_name((enum observable_kind)kind))) return true;
    return false;
}

enum err query_feed(struct engine *engine, struct client *client, const struct frame *frame) {
    struct feed_state *feed = &query_client_of(client)->feed;
    const struct ask_feed *ask = frame->record;
    query_feed_end(engine, client); /* end a previous feed that the client did not read to its end */
    /* refuse a start position beyond the last stored object: the feed would skip the next objects to arrive */
    if (ask->after > last_cursor(engine))
        return server_refuse(client, ERR_RANGE,
                             "no object here has the number %llu: it comes from another node or an earlier store. Start without "
                             "it; with --withdrawn a position identifies its node",
                             (unsigned long long)ask->after);
    if (is_kind_of_value(ask->type))
        return server_refuse(client, ERR_RANGE,
                             "%.*s is a kind of value, not an object type: ask with --filter 'kind = %.*s' instead of --type",
                             (int)ask->type.size, (const char *)ask->type.data, (int)ask->type.size, (const char *)ask->type.data);
    *feed = (struct feed_state){.tag = frame->tag,
                                .after = ask->after,
                                .follow = ask->follow,
                                .from_set = ask->author.data != NULL,
                                .limit = ask->limit,
                                .exit = ask->exit ? ask->exit : POLICY_LOCAL,
                                .tlp_max = ask->tlp_max};
    if (feed->from_set && !engine_agency_of_name(engine, ask->author, feed->from))
        return server_refuse(client, ERR_NOT_FOUND, "no agency is pinned under that name; `comity trust list` shows who is");
    struct subscription *subscription = NULL;
    enum err err = ask->subscription.size > 0 ? selection_subscription(engine, client, ask->subscription, &subscription) : OK;
    if (err == OK) err = selection_read(&feed->selection, client, subscription, ask->filter);
    if (err != OK) return err;
    if (ask->type.size) memcpy(feed->type, ask->type.data, ask->type.size);
    feed->active = true;
    if (feed->exit == POLICY_BLOCKING) neverblock_fresh(engine);
    /* The ledger records the feed when it begins, since it may run for a long time, and again with its count when it ends. */
    feed_look(engine, client, "");
    query_feed_pump(engine, client);
    return OK;
}

static bool feed_takes(struct engine *engine, struct feed_state *feed, const struct policy_facts *facts,
                       const struct object_view *view) {
    if (feed->from_set && memcmp(feed->from, view->author, AGENCY_ID_BYTES) != 0) return false;
    if (feed->type[0] && !bytes_equal_text(view->item.type, feed->type)) return false;
    if (feed->tlp_max != TLP_NONE && view->item.tlp > feed->tlp_max) return false;
    if (!selection_label(&feed->selection, view->item.tlp)) return false;
    if (!selection_matches(engine, &feed->selection, view, facts, NULL)) return false;
    if (may_leave(engine, facts, view)) return true;
    feed->withheld += !statement_is(view->item.type);
    return false;
}

static bool feed_page(struct verdict_reader *reader, struct client *client, const struct policy_facts *facts,
                      const struct page *page) {
    struct engine *engine = reader->engine;
    struct object_view view;
    struct feed_state *feed = &query_client_of(client)->feed;
    const char *why;
    /* Work on a copy of the page, because looking up other versions of an object may evict the page from the cache. */
    buf_clear(&engine->scratch_page);
    buf_put(&engine->scratch_page, page->plain);
    struct cursor walk = cursor_of(bytes_of_buf(&engine->scratch_page));
    struct bytes encoded;
    for (uint64_t cursor = page->head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (cursor <= feed->after) continue;
        feed->after = cursor;
        if (object_view_of(engine, &view, &page->head, cursor, encoded, &why) != OK || !feed_takes(engine, feed, facts, &view))
            continue;
        /* Skip old versions: a feed shows the current state, and the newer version comes later in it (PROTOCOL.md 5.12). */
        if (versions_superseded(engine, &view)) continue;
        verdict_attach(reader, feed->exit, &view, &feed->stopped);
        object_send(engine, client, feed->tag, &view, false);
        if (++feed->count == feed->limit) return false;
    }
    return true;
}

/* Must this feed wait before it starts? Checking the index for newer versions of every object takes longer than reading all
   objects. A long feed therefore waits for the background scan that finds out which ids occur only once. */
static bool feed_waits(struct engine *engine, const struct feed_state *feed) {
    if (store_cursor_next(engine->store) < feed->after + FEED_LONG_ITEMS) return false;
    versions_begin(engine);
    return versions_busy(engine);
}

void query_feed_pump(struct engine *engine, struct client *client) {
    struct feed_state *feed = &query_client_of(client)->feed;
    struct policy_facts facts;
    struct verdict_reader reader;
    struct page page;
    bool more = true;
    uint64_t turn = feed->after + FEED_TURN_ITEMS;
    feed->going = false;
    if (feed_waits(engine, feed)) return;
    const unsigned labels = feed->selection.labels & selection_labels(feed->tlp_max);
    const struct verdict_turn verdicts = {feed->exit, labels, NULL, feed->after, &feed->claims_goal};
    feed->going = !verdict_reader_turn(&reader, engine, &client->principal, &verdicts);
    if (feed->going) return;
    policy_context_fill(&facts, engine, feed->exit, NULL);
    while (more && channel_backlog(&client->channel) < FEED_BACKLOG_BYTES) {
        feed->going = feed->after >= turn;
        if (feed->going) return;
        enum err err = store_page_from(engine->store, feed->after + 1, &page);
        if (err == ERR_NOT_FOUND) {
            if (feed->follow) return; /* a feed that follows new objects stays open, and continues when the next page arrives */
            break;
        }
        if (err != OK) {
            server_error(client, feed->tag, err, "a stored page cannot be read: it is damaged on disk");
            query_feed_end(engine, client);
            return;
        }
        more = feed_page(&reader, client, &facts, &page);
    }
    /* the feed continues when the client has read its backlog */
    if (more && channel_backlog(&client->channel) >= FEED_BACKLOG_BYTES) return;
    const struct feed_end end = {feed->count, feed->after, feed->withheld, feed->stopped};
    server_record(client, FRAME_ANSWER_DONE, feed->tag, feed_end_schema(), &end);
    query_feed_end(engine, client);
}
