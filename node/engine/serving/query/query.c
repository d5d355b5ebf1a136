#include "node/base/clock.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/blocking/rule_gate.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/control/requests_objects.h"
#include "node/control/fetch_wire.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/inquiries/status_ask.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/search_key.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/control/answer.h"
#include "node/control/verdict_told.h"
#include "node/formats/stix/particular_terms.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/policy/suspended.h"
#include "node/formats/stix/about.h"

#include <stdio.h>
#include <string.h>

/* Local clients' queries on the stored pages. */

/* a feed with at least this many items left to read first waits for the background scan of all ids */
#define FEED_LONG_ITEMS 20000
/* items scanned before the feed yields to other work; needed because withheld items never fill the output queue */
#define FEED_TURN_ITEMS 4096

static void body_put(struct engine *engine, struct buf *body, const struct object_view *view, const struct object_view *copy,
                     bool counted, unsigned level, struct schema_list status) {
    struct told_object told = {.cursor = view->cursor,
                               .author = bytes_of_text(engine_agency_name(engine, view->author)),
                               .agency_id = bytes_of(view->author, AGENCY_ID_BYTES),
                               .tlp = view->item.tlp,
                               .arrived_ms = view->head.arrived_ms,
                               .encoded = view->encoded,
                               .verdict = view->verdict,
                               .status = status};
    if (view->via) told.via = bytes_of_text(engine_agency_name(engine, view->via));
    const char *standing = about_is_notice(view->item.type) ? partner_shunned(engine, view->author) : NULL;
    if (standing) told.standing = bytes_of_text(standing);
    char via[sizeof ANSWER_LINK_PREFIX + CARRIED_NAME_BYTES];
    const char *link = carried_link_name(engine, view->head.node_id);
    if (link) told.via = bytes_of(via, (size_t)snprintf(via, sizeof via, ANSWER_LINK_PREFIX "%s", link));
    if (!counted) {
        (void)told_object_write(body, &told);
        return;
    }
    SCOPED struct buf sighters = {0}, doubters = {0};
    const struct source_record *source = sources_record(engine, view->author, level);
    told.trust = source ? source->trust : 100;
    told.voice = source ? source->voice : 0;
    sighting_totals_with(engine, &told.sightings, &sighters, copy ? copy : view, copy ? view : NULL, level);
    sources_evidence(engine, view, level, &told.evidence, &doubters);
    (void)told_counted_write(body, &told);
    body->failed = body->failed || sighters.failed || doubters.failed;
}

static void counted_put(const struct sight *sight, struct buf *body, const struct object_view *view, struct schema_list status) {
    struct engine *engine = sight->engine;
    struct object_view copy;
    SCOPED struct buf room = {0};
    /* Partners report their sightings of the copy that is folded into this object. */
    const bool shared = sight->folds && list_is_author(view->author) && originals_copy(engine, view->item.id, &copy) &&
                        object_copy_at(engine, &copy, &room, copy.cursor) == OK && sight_allows(sight, &copy) &&
                        sight_folds(sight, &copy, false);
    body_put(engine, body, view, shared ? &copy : NULL, true, sources_level(engine, sight_exit(sight), sight->labels, sight->scope),
             status);
}

void query_object_counted(const struct sight *sight, struct buf *body, const struct object_view *view) {
    counted_put(sight, body, view, (struct schema_list){0});
}

size_t query_counted_answer(const struct sight *sight, struct client *client, uint64_t tag, const struct object_view *view) {
    struct buf *body = &sight->engine->scratch;
    struct person_status status = {0};
    status_for(&status, sight, client, &view->item, view->author);
    buf_clear(body);
    counted_put(sight, body, view, status_list(&status));
    client->closing |= status.rows.failed; /* a person must not seem to have no alert */
    buf_free(&status.rows);
    server_answer(client, FRAME_ANSWER_OBJECT, tag, bytes_of_buf(body));
    return body->size;
}

void query_object_answer(struct engine *engine, struct client *client, uint64_t tag, const struct object_view *view) {
    buf_clear(&engine->scratch);
    body_put(engine, &engine->scratch, view, NULL, false, SOURCES_ALL, (struct schema_list){0});
    server_answer(client, FRAME_ANSWER_OBJECT, tag, bytes_of_buf(&engine->scratch));
}

bool query_item_has(const struct item *item, struct observable asked) {
    if (asked.kind == OBSERVABLE_TEXT && references_include(item, asked.value)) return true;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct observable held = item->observables[i];
        if (search_key_implies(held, asked)) return true;
        if (held.kind != asked.kind) continue;
        if (verdict_covers(held, asked) || search_key_matches(held, asked)) return true;
    }
    return asked.kind == OBSERVABLE_TEXT && particular_terms_include(item, asked.value, NULL);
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
    event_feed_free(&query_client_of(client)->feed.event);
    feed_look(engine, client, LEDGER_ENDED);
}

enum err query_feed(struct engine *engine, struct client *client, const struct frame *frame) {
    struct feed_state *feed = &query_client_of(client)->feed;
    const struct ask_feed *ask = frame->record;
    query_feed_end(engine, client); /* end a previous feed that the client did not read to its end */
    /* refuse a start position beyond the last stored object: the feed would skip the next objects to arrive */
    if (ask->after > last_cursor(engine)) return server_refuse_as(client, ERR_RANGE, "position.foreign", WITH(number, ask->after));
    *feed = (struct feed_state){.tag = frame->tag,
                                .after = ask->after,
                                .follow = ask->follow,
                                .limit = ask->limit,
                                .exit = ask->exit ? ask->exit : POLICY_LOCAL,
                                .rules = ask->rules,
                                .tlp_max = ask->tlp_max};
    struct subscription *subscription = NULL;
    enum err err = ask->subscription.size > 0 ? selection_subscription(engine, client, ask->subscription, &subscription) : OK;
    const struct selector selector = {subscription,       ask->filter,
                                      ask->type,          ask->author,
                                      .exit = feed->exit, .tags = feed->exit == POLICY_LOCAL || feed->exit == POLICY_STIX};
    if (err == OK) err = selection_read(&feed->selection, engine, client, &selector);
    if (err != OK) return err;
    if (ask->event.size > 0 && (err = event_feed_begin(&feed->event, engine, ask->event)) != OK) {
        selection_free(&feed->selection);
        return err;
    }
    feed->follow &= !feed->event.active;
    feed->active = true;
    if (feed->exit == POLICY_BLOCKING) neverblock_fresh(engine);
    /* The ledger records the feed when it begins, since it may run for a long time, and again with its count when it ends. */
    feed_look(engine, client, "");
    query_feed_pump(engine, client);
    return OK;
}

static bool feed_takes(struct feed_state *feed, const struct sight *sight, const struct object_view *view) {
    if (feed->tlp_max != TLP_NONE && view->item.tlp > feed->tlp_max) return false;
    if (feed->rules != RULE_NONE && !rule_gate_passes(sight->engine, view, (enum rule_language)feed->rules)) return false;
    if (!selection_label(&feed->selection, view->item.tlp) || !selection_matches(&feed->selection, sight, view)) return false;
    const bool allowed = sight_allows(sight, view);
    feed->withheld += !allowed;
    /* Skip old versions: a feed shows the current state, and the newer version comes later in it (PROTOCOL.md 5.12). */
    return allowed && !versions_superseded(sight->engine, view);
}

/* Must this feed wait before it starts? Checking the index for newer versions of every object takes longer than reading all
   objects. A long feed therefore waits for the background scan that finds out which ids occur only once. */
static bool feed_waits(struct engine *engine, const struct feed_state *feed) {
    if (feed->event.active || store_cursor_next(engine->store) < feed->after + FEED_LONG_ITEMS) return false;
    versions_begin(engine);
    return versions_busy(engine);
}

/* Sends the objects of one turn. True: the feed has reached its limit, or the newest object. */
static bool feed_turn(struct verdict_reader *reader, struct client *client) {
    struct engine *engine = reader->engine;
    struct feed_state *feed = &query_client_of(client)->feed;
    struct walk walk = {
        .engine = engine, .depth = WALK_OBJECTS, .after = feed->after, .past_damage = true, .items_max = FEED_TURN_ITEMS};
    struct object_view view;
    struct sight sight;
    bool room = client_has_room(client);
    sight_open(&sight, engine, feed->exit, feed->selection.labels, NULL);
    struct plan plan = {.filters = {feed->selection.own, feed->selection.asked},
                        .now_ms = sight.facts.context.now_ms,
                        .valueless = feed->rules != RULE_NONE ? "indicator" : NULL};
    plan_walk(&plan, &walk);
    if (feed->event.active) walk.among = &feed->event.cursors;
    while (room && walk_next(&walk, &view)) {
        if ((feed->event.active && !event_feed_has(&feed->event, &view.item)) || !feed_takes(feed, &sight, &view)) continue;
        if (feed->event.active) event_feed_sent(&feed->event, engine, &view.item);
        verdict_attach(reader, feed->exit, &view, &feed->stopped);
        query_object_answer(engine, client, feed->tag, &view);
        room = ++feed->count != feed->limit && client_has_room(client);
    }
    walk_leave(&walk);
    plan_free(&plan);
    if (walk.done && feed->event.active && event_feed_next(&feed->event)) walk = (struct walk){0};
    feed->after = walk.after;
    feed->going = !walk.done;
    /* A feed that follows new objects stays open, unless it has to say that it missed some. */
    return (feed->limit != 0 && feed->count == feed->limit) || (walk.done && (!feed->follow || server_missed(client) != OK));
}

void query_feed_pump(struct engine *engine, struct client *client) {
    struct feed_state *feed = &query_client_of(client)->feed;
    struct verdict_reader reader;
    feed->going = false;
    if (feed_waits(engine, feed)) return;
    const unsigned labels = feed->selection.labels & selection_labels(feed->tlp_max);
    const struct verdict_turn verdicts = {feed->exit, labels, NULL, feed->after, &feed->claims_goal};
    feed->going = !verdict_reader_turn(&reader, engine, &client->principal, &verdicts);
    if (feed->going || !feed_turn(&reader, client)) return;
    const struct feed_end end = {feed->count, feed->after, feed->withheld, feed->stopped};
    server_record(client, FRAME_ANSWER_DONE, feed->tag, feed_end_schema(), &end);
    query_feed_end(engine, client);
}
