#include "node/engine/serving/query/fetch.h"

#include "node/engine/base/policy/principals.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/control/page_record.h"
#include "node/control/fetch_wire.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/personal.h"

#include <stdio.h>
#include <inttypes.h>
#include <string.h>

#define FRAME_BYTES (128 * 1024)
#define LOOKED_MAX  200000 /* after this many items a reply ends even if it is not full */
#define TURN_ITEMS  4096

/* --- replies --- */

void fetch_end(struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    selection_free(&take->selection);
    buf_free(&take->out);
    *take = (struct fetch_state){0};
}

/* The subscription that the fetch uses; null: none, or it was removed meanwhile. */
static struct subscription *through(struct engine *engine, const struct fetch_state *take) {
    struct subscription *found = take->name[0] ? subscription_find(engine, bytes_of_text(take->name)) : NULL;
    return found && found->number == take->number ? found : NULL;
}

/* The stored position also changes when a consumer fetches, not only when it acknowledges. */
static void place_keep(struct engine *engine, const struct subscription *subscription) {
    struct store_batch *batch = store_batch_new(engine->store);
    subscription_put(batch, subscription);
    store_commit(engine->store, batch, 0);
}

/* A consumer may keep what it never confirms, and has to hear of its withdrawal too. */
static void given_keep(struct engine *engine, const struct fetch_state *take) {
    struct subscription *subscription = through(engine, take);
    if (!subscription || take->given <= subscription->high) return;
    subscription->high = take->given;
    place_keep(engine, subscription);
}

/* The ledger records fetches by session. A session begins only with the first object shown, because a waiting consumer polls
   constantly. */
static void look(struct engine *engine, struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    if (take->count > 0 && take->told == 0) ledger_session_look(engine, client, take->exit, take->who);
    if (take->count > take->told) ledger_session_shown(engine, client, take->exit, take->who, take->count - take->told);
    take->told = take->count;
}

static void out_send(struct engine *engine, struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    given_keep(engine, take);
    look(engine, client);
    if (take->out.size > 0) server_answer(client, FRAME_ANSWER_PAGE, client->tag, bytes_of_buf(&take->out));
    buf_clear(&take->out);
}

/* A connection's counts for a subscription accumulate until the connection acknowledges a position. */
static void tally_add(struct client *client) {
    const struct fetch_state *take = &fetch_client_of(client)->take;
    struct fetch_tally *tally = &fetch_client_of(client)->tally;
    if (tally->number != take->number) *tally = (struct fetch_tally){.number = take->number};
    tally->looked += take->looked;
    tally->matched += take->matched;
    tally->refused += take->refused;
}

static void done(struct engine *engine, struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    const uint64_t counts[] = {take->count, take->looked, take->matched, take->refused, take->began};
    struct fetch_end end = {
        .count = take->count, .at = take->at, .more = take->more, .terms = take->terms, .until_ms = take->until_ms};
    end.partial = take->mirrors && !node_is_complete(engine);
    out_send(engine, client);
    if (take->test)
        (void)server_counts(client, client->tag, counts, 5);
    else
        server_record(client, FRAME_ANSWER_DONE, client->tag, take->mirrors ? mirror_end_schema() : fetch_end_schema(), &end);
    tally_add(client);
    fetch_end(client);
}

/* The consumer's position is not valid for this withdrawal list and these pages: the consumer has to start again. */
static void reset(struct engine *engine, struct client *client) {
    const struct fetch_end end = {.at.gone = tombstones_of(engine)->last, .more = true, .reset = true};
    engine->counters.consumers_reset++;
    server_record(client, FRAME_ANSWER_DONE, client->tag, fetch_end_schema(), &end);
    fetch_end(client);
}

/* The caller fills in all of `record` but the author's name, which is looked up here. */
static void record_put(struct engine *engine, struct client *client, const uint8_t *author_id, struct page_record record) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    record.author = bytes_of_text(engine_agency_name(engine, author_id));
    if (take->mirrors) record.agency = bytes_of(author_id, AGENCY_ID_BYTES);
    if (take->out.size > 0 && take->out.size + page_record_bytes(&record) > FRAME_BYTES) out_send(engine, client);
    (void)page_record_write(&take->out, &record);
    take->count++;
    take->bytes += record.encoded.size;
    if (take->out.failed) engine_fail(engine, "out of memory for an answer");
}

static bool full(const struct fetch_state *take) {
    return take->count >= take->limit || take->bytes > CONTROL_PAGE_BYTES_MAX || take->looked >= LOOKED_MAX;
}

enum taking { TAKE_NO_MATCH, TAKE_REFUSED, TAKE_GIVE };

static enum taking judge(const struct fetch_state *take, const struct sight *sight, const struct object_view *view) {
    if (!selection_matches(&take->selection, sight, view)) return TAKE_NO_MATCH;
    return sight_allows(sight, view) ? TAKE_GIVE : TAKE_REFUSED;
}

/* --- withdrawals --- */

/* Do others still assert the same, as far as this consumer may know? */
static unsigned asserted_of(const struct fetch_state *take, const struct tombstone_row *row) {
    if (!(row->asserted & TOMBSTONE_ASSERTED)) return 0;
    return (row->asserted >> take->exit) & 1 ? CONTROL_VERSION_ASSERTED : CONTROL_VERSION_ALONE;
}

static void tombstone_put(struct engine *engine, struct client *client, const struct tombstone_row *row, unsigned held) {
    struct item item;
    struct buf encoded = {0}, text = {0};
    fetch_cause_write(&text, tombstone_cause_name(row->cause));
    item = (struct item){.type = bytes_of_text(row->type), .id = bytes_of_text(row->id), .modified_ms = row->time_ms};
    item.tlp = row->tlp;
    item.text = bytes_of_buf(&text);
    const enum err err = text.failed ? ERR_MEMORY : item_encode(&encoded, &item);
    if (err != OK)
        engine_fail(engine, "the withdrawal of %s (row %" PRIu64 ") cannot be sent: %s", row->id, row->number, err_text(err));
    else
        record_put(engine, client, row->author,
                   (struct page_record){.cursor = row->cursor,
                                        .added_us = row->number,
                                        .tlp = row->tlp,
                                        .versions = CONTROL_VERSION_GONE | held | asserted_of(&fetch_client_of(client)->take, row),
                                        .encoded = bytes_of_buf(&encoded)});
    buf_free(&text);
    buf_free(&encoded);
}

struct tombstone_walk {
    struct engine *engine;
    struct client *client;
    uint64_t turn, now_ms;
    bool stopped; /* the turn or the answer is full */
};

/* Does the consumer get another version in place of the withdrawn one? One that it may not see leaves it with nothing. */
static bool is_replaced(struct engine *engine, const struct fetch_state *take, const struct tombstone_row *row) {
    const struct stored_version *current = stored_current(stored_versions(engine, bytes_of_text(row->id)), row->author);
    struct object_view view;
    struct sight sight;
    if (!current || object_view_at(engine, &view, current->cursor) != OK) return false;
    sight_open(&sight, engine, take->exit, take->selection.labels, &take->scope);
    return judge(take, &sight, &view) == TAKE_GIVE;
}

static bool on_gone(void *context, const struct tombstone_row *row) {
    struct tombstone_walk *walk = context;
    struct fetch_state *take = &fetch_client_of(walk->client)->take;
    if (take->looked >= walk->turn || full(take)) {
        walk->stopped = true;
        return false;
    }
    take->looked++;
    bool seen = row->cursor <= take->seen && selection_label(&take->selection, row->tlp) && ((row->exits >> take->exit) & 1);
    seen = seen && tombstone_within(walk->engine, row, &take->scope);
    if (seen && selection_may_match(walk->engine, &take->selection, row, walk->now_ms)) {
        bool held = is_replaced(walk->engine, take, row);
        if (!held || take->keeps) tombstone_put(walk->engine, walk->client, row, held ? CONTROL_VERSION_HELD : 0);
    }
    take->at.gone = row->number;
    return true;
}

/* --- objects --- */

/* The consumer may not have the newest version of an object. If it may hold an earlier version, send it a withdrawal of that
   version. */
static void newer_tell(const struct sight *sight, struct client *client, const struct object_view *newest) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .before = take->seen + 1, .backwards = true};
    struct object_view other;
    struct tombstone_row row = {.time_ms = newest->item.modified_ms, .cause = TOMBSTONE_NEWER, .tlp = newest->item.tlp};
    memcpy(row.author, newest->author, AGENCY_ID_BYTES);
    memcpy(row.id, newest->item.id.data, newest->item.id.size);
    memcpy(row.type, newest->item.type.data, newest->item.type.size);
    walk_find(&walk, found_id(newest->item.id));
    while (row.cursor == 0 && walk_next(&walk, &other)) {
        if (!bytes_equal(other.item.id, newest->item.id) || memcmp(other.author, row.author, AGENCY_ID_BYTES) != 0) continue;
        if (judge(take, sight, &other) != TAKE_GIVE) continue;
        row.cursor = other.cursor;
        row.tlp = other.item.tlp; /* the label under which the consumer received it */
    }
    walk_leave(&walk);
    if (row.cursor != 0 && server_missed(client) == OK) tombstone_put(sight->engine, client, &row, 0);
}

/* Is there a later version? Then this version is skipped: the consumer reaches the later version as it reads on. */
static bool item_later(struct engine *engine, const struct object_view *view, bool *single) {
    *single = versions_single(engine, &view->item);
    return !*single && versions_superseded(engine, view);
}

static void object_put(struct verdict_reader *reader, struct client *client, struct object_view *view) {
    struct engine *engine = reader->engine;
    struct fetch_state *take = &fetch_client_of(client)->take;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    if (take->mirrors)
        view->verdict.own = verdict_of_report(reader, view, reasons, NULL);
    else
        verdict_attach(reader, take->exit, view, NULL);
    const size_t reason_count = take->mirrors && view->verdict.own != VERDICT_UNREPORTED ? view->item.observable_count : 0;
    const bool of_person = take->mirrors && personal_belongs(engine, &view->item, UNKNOWN_IS_PERSON);
    if (server_missed(client) != OK) return; /* the walk stops in front of it */
    take->given = view->cursor;
    if (take->test || take->as_objects) {
        if (take->count >= take->limit) return;
        take->count++, take->bytes += view->encoded.size;
        out_send(engine, client);
        query_object_answer(engine, client, client->tag, view);
        return;
    }
    uint64_t added_us = view->head.added_us + (view->cursor - view->head.cursor);
    /* as in exports: this time decides which of several objects is written */
    if (take->keeps) added_us = view->head.arrived_ms * 1000;
    record_put(engine, client, view->author,
               (struct page_record){.cursor = view->cursor,
                                    .added_us = added_us,
                                    .tlp = view->item.tlp,
                                    .versions = CONTROL_VERSION_LAST | (of_person ? PAGE_RECORD_OF_PERSON : 0),
                                    .encoded = view->encoded,
                                    .verdict = view->verdict,
                                    .reasons = bytes_of(reasons, reason_count)});
}

static void item_take(struct verdict_reader *reader, struct client *client, const struct sight *sight, struct object_view *view) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    const enum taking taking = judge(take, sight, view);
    bool single;
    if (take->keeps && taking != TAKE_NO_MATCH && item_within(&view->item, take->selection.labels, &take->scope))
        fetch_until_object(&take->until_ms, &view->item, sight->facts.context.now_ms);
    if (taking != TAKE_GIVE && (take->test || take->seen == 0)) {
        take->matched += taking == TAKE_REFUSED;
        take->refused += taking == TAKE_REFUSED;
        return;
    }
    if (item_later(reader->engine, view, &single)) return;
    take->matched += taking != TAKE_NO_MATCH;
    take->refused += taking == TAKE_REFUSED;
    if (taking == TAKE_GIVE)
        object_put(reader, client, view);
    else if (!single)
        newer_tell(sight, client, view);
}

/* Sends the objects of one turn, of at most `items`. False: the reply goes on in a later turn. */
static bool objects_take(struct verdict_reader *reader, struct client *client, uint64_t items) {
    struct engine *engine = reader->engine;
    struct fetch_state *take = &fetch_client_of(client)->take;
    const struct read_mark mark = store_read_mark(engine->store);
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .after = take->at.cursor, .items_max = items};
    struct object_view view;
    struct sight sight;
    sight_open(&sight, engine, take->exit, take->selection.labels, &take->scope);
    /* A consumer that may hold objects must also meet their new versions that do not match. Subscriptions and tests count all. */
    struct plan plan = {.filters = {take->selection.asked}, .now_ms = sight.facts.context.now_ms};
    if (take->seen == 0 && take->number == 0 && !take->test) plan_walk(&plan, &walk);
    while (!take->more && client_has_room(client) && walk_next(&walk, &view)) {
        take->more = !take->test && full(take);
        if (take->more)
            walk_back(&walk);
        else
            item_take(reader, client, &sight, &view);
    }
    take->err = walk_end(&walk);
    plan_free(&plan);
    take->at.cursor = walk.after;
    take->looked += walk.looked - take->more;
    take->more |= !take->test && !walk.done && take->looked >= LOOKED_MAX;
    /* What stands before damage is a good reply. The next request fails, so that the consumer's position stays. */
    if (take->err != OK && take->count > 0 && !take->test) {
        store_read_excuse(engine->store, mark);
        take->err = OK;
        take->more = true;
    }
    return walk.done || take->more || take->err != OK;
}

/* --- terms and start position --- */

/* True if the request's terms match the terms on disk; take->fence is then their fence. Otherwise a fence is set for the new terms
   first. */
static bool terms_stand(struct engine *engine, struct fetch_state *take) {
    if (consumers_agree(consumers_of(engine), take->stands, take->stand_count, &take->fence))
        return take->fence <= tombstones_of(engine)->last;
    if (recalls_of(engine)->writing) return false;
    bool own = take->stand_count > (take->name[0] ? 1 : 0);
    const struct consumer_row *row = own ? consumers_find(consumers_of(engine), &take->stands[0]) : NULL;
    if (row && memcmp(row->stand.terms, take->stands[0].terms, CONSUMERS_HASH_BYTES) != 0)
        log_event(LOG_CONSUMER_ANEW, LOG_FIELDS(LOG_TEXT("consumer", take->who)),
                  "permissions of consumer %s changed: it is reset and will receive the permitted objects again", take->who);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = consumers_fence(engine, batch, take->stands, take->stand_count);
    if (err == OK)
        withdraw_commit(engine, batch);
    else
        engine_fail(engine, "out of memory for the terms of a consumer");
    return false;
}

/* Is the position valid for these pages, this withdrawal list and the current terms? A position stored in the node, even one at the
   start, may be older than the objects that its consumer received from a lost node. */
static bool reaches(const struct engine *engine, const struct fetch_state *take) {
    const struct tombstones *gone = tombstones_of(engine);
    if (take->at.cursor > last_cursor(engine) || take->at.gone > gone->last) return false;
    if (take->stored && !tombstones_same_life(gone, take->at.gone)) return false;
    return (take->seen == 0 && !take->holds) ||
           (take->at.gone + 1 >= gone->first && !tombstones_fenced(gone, take->exit, take->at.gone) &&
            take->at.gone >= take->fence);
}

/* Finds the start position. No consumer has received anything from a new position; for a position restored from a backup, this is
   unknown. */
static void place_find(struct engine *engine, struct fetch_state *take, struct subscription *subscription) {
    bool fresh =
        take->fresh || (take->stored && !subscription->told && tombstones_same_life(tombstones_of(engine), subscription->at.gone));
    if (take->stored) {
        take->holds = subscription->told; /* the consumer may hold objects that it has not acknowledged */
        subscription->rewound = false, subscription->taken_exit = take->exit;
        if (fresh) subscription->at.gone = tombstones_of(engine)->last;
        subscription->told = true;
        if (fresh) place_keep(engine, subscription);
        take->at = subscription->at;
    }
    take->seen = take->at.cursor;
    const bool resumes = take->stored || (!fresh && (take->at.cursor > 0 || take->at.gone > 0));
    if (subscription && resumes && subscription->high > take->seen) take->seen = subscription->high;
    if (fresh) take->at.gone = tombstones_of(engine)->last;
}

static void keep_begin(struct engine *engine, struct fetch_state *take, const struct subscription *subscription) {
    struct policy_facts facts;
    policy_context_fill(&facts, engine, take->exit, NULL);
    take->terms = fetch_terms(engine, take, subscription);
    /* Whatever changes the verdict on an object that was sent before sets a fence for blocking exports. */
    if (take->mirrors) take->terms += tombstones_of(engine)->fences[POLICY_BLOCKING];
    take->until_ms = fetch_until(&take->selection, &facts, &take->scope);
}

/* Once the terms are stored: finds the start position, or resets the consumer. False: the request has been answered. */
static bool place_take(struct engine *engine, struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    struct subscription *subscription = through(engine, take);
    take->placed = true;
    if (take->name[0] && !subscription) {
        server_end(client, client->tag, server_refuse_as(client, ERR_NOT_FOUND, "subscription.removed"));
        fetch_end(client);
        return false;
    }
    uint64_t asked = take->at.gone;
    if (take->keeps) keep_begin(engine, take, subscription);
    place_find(engine, take, subscription);
    take->tombstone_last = tombstones_of(engine)->last;
    if (!reaches(engine, take)) {
        /* A reset consumer that returns without a position of its own continues from the start, even after a restart. */
        if (subscription && subscription->at.cursor > 0 && (take->stored || subscription->at.gone < take->fence)) {
            subscription->at.cursor = 0;
            place_keep(engine, subscription);
        }
        reset(engine, client);
        return false;
    }
    if (take->seen == 0) take->at.gone = take->tombstone_last; /* the consumer has seen nothing that could be withdrawn */
    if (take->stored) fetch_client_of(client)->tally = (struct fetch_tally){0};
    /* The consumer gets its start position before any object, because it stores the objects together with its position. */
    if (!take->holds && take->at.gone != asked) {
        take->more = true;
        done(engine, client);
        return false;
    }
    versions_begin(engine);
    return true;
}

/* --- turns --- */

static void tombstone_go_on(struct engine *engine, struct client *client, uint64_t turn) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    struct tombstone_walk walk = {.engine = engine, .client = client, .turn = turn, .now_ms = engine_wall_ms(engine)};
    take->err = tombstones_each(engine, take->at.gone, on_gone, &walk);
    /* Missing rows, for example after a clean-up, are skipped. */
    if (take->err == OK && !walk.stopped)
        take->at.gone = take->tombstone_last > take->at.gone ? take->tombstone_last : take->at.gone;
    if (full(take)) take->more = true;
}

void fetch_pump(struct engine *engine, struct client *client) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    struct verdict_reader reader;
    const struct verdict_turn verdicts = {take->exit, take->selection.labels, &take->scope, take->at.cursor, &take->claims_goal};
    uint64_t turn = take->looked + TURN_ITEMS;
    if (!client_has_room(client)) return;
    if (!verdict_reader_turn(&reader, engine, &client->principal, &verdicts)) return;
    if (!take->placed && (!visibility_settle(engine) || !terms_stand(engine, take) || !place_take(engine, client))) return;
    if (take->at.gone < take->tombstone_last) tombstone_go_on(engine, client, turn);
    if (take->err == OK) take->err = server_missed(client);
    if (take->err == OK && !take->more && (take->looked >= turn || !objects_take(&reader, client, turn - take->looked))) return;
    if (take->err == OK) {
        done(engine, client);
        return;
    }
    server_end(client, client->tag, take->err);
    fetch_end(client);
}

/* --- requests --- */

static enum err begin(struct engine *engine, struct client *client, const struct fetch_question *question,
                      struct subscription *subscription) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    take->selection.labels &= question->labels;
    take->as_objects = question->as_objects;
    take->scope = question->scope;
    take->keeps = question->keeps;
    take->mirrors = question->keeps && question->kind == FETCH_KIND_CLIENT;
    take->exit = question->exit;
    if (take->exit == 0 && subscription) take->exit = subscription->exit;
    take->limit = question->limit == 0                ? FETCH_LIMIT_DEFAULT
                  : question->limit > FETCH_LIMIT_MAX ? FETCH_LIMIT_MAX
                                                      : question->limit;
    take->stored = question->stored, take->fresh = question->fresh;
    take->at = question->at;
    if (question->who.size > 0) memcpy(take->who, question->who.data, question->who.size);
    if (take->exit < POLICY_LOCAL) {
        fetch_end(client);
        return server_refuse_as(client, ERR_RANGE, "subscription.exit");
    }
    if (consumer_of(&take->stands[0], question)) take->stand_count = 1;
    if (subscription) {
        take->number = subscription->number;
        snprintf(take->name, sizeof take->name, "%s", subscription->name);
        consumer_of_subscription(&take->stands[take->stand_count++], subscription);
    }
    take->active = true;
    fetch_pump(engine, client);
    return OK;
}

/* Narrows the request to the objects that the principal may see, and sets the principal's name in it. */
static bool narrow(const struct engine *engine, const struct client *client, struct fetch_question *question,
                   const struct subscription *subscription) {
    const struct principal *principal = &client->principal;
    enum policy_exit exit = question->exit == 0 && subscription ? subscription->exit : question->exit;
    const struct principal_view view = {exit, &question->labels, &question->scope};
    if (principal->role == BY_LOGIN) return true;
    question->who = bytes_of_text(principal->name);
    question->kind = principal->role == BY_TOKEN    ? FETCH_KIND_TOKEN
                     : principal->role == BY_CLIENT ? FETCH_KIND_CLIENT
                                                    : FETCH_KIND_HOOK;
    if (subscription && !principal_takes(engine, client, question->subscription, subscription->exit)) return false;
    return principal_narrow(principal, &view);
}

enum err fetch_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct fetch_question question;
    struct fetch_state *take = &fetch_client_of(client)->take;
    struct subscription *subscription = NULL;
    fetch_end(client);
    server_later(client, frame->tag, NULL);
    /* Also covers the rules beyond the schema: names must fit, and clients that know no groups get all groups. */
    if (!fetch_question_read(&question, frame->body)) return server_refuse_as(client, ERR_FORMAT, "question.malformed");
    /* A mirror is told that the node is incomplete, and then removes nothing. */
    enum err err = question.keeps && client->principal.role == BY_CLIENT ? OK : completeness_admit(engine, client);
    if (err == OK && question.subscription.size > 0)
        err = selection_subscription(engine, client, question.subscription, &subscription);
    if (err != OK) return err;
    if (!narrow(engine, client, &question, subscription)) return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    err = selection_read(&take->selection, engine, client,
                         &(struct selector){subscription, question.filter, .continues = question.at.cursor > 0});
    if (err != OK) return err;
    if (question.kind == FETCH_KIND_HOOK && take->selection.asked) {
        take->selection.asked_names = group_owner_hook(question.who, question.filter);
        group_names_filter(engine, take->selection.asked_names, take->selection.asked, false);
    }
    return begin(engine, client, &question, subscription);
}

enum err fetch_test(struct engine *engine, struct client *client, uint64_t tag, const struct subscription *subscription,
                    struct bytes text, uint64_t limit) {
    struct fetch_state *take = &fetch_client_of(client)->take;
    uint64_t last = last_cursor(engine);
    *take = (struct fetch_state){.test = true, .limit = limit, .exit = POLICY_LOCAL, .scope.any = true};
    server_later(client, tag, NULL);
    enum err err = selection_read(&take->selection, engine, client, &(struct selector){subscription, .filter = text});
    if (err != OK) return err;
    if (subscription) take->exit = subscription->exit;
    snprintf(take->who, sizeof take->who, "test");
    take->at.cursor = last > FETCH_TEST_ITEMS ? last - FETCH_TEST_ITEMS : 0;
    take->began = take->at.cursor;
    take->active = take->placed = true;
    fetch_pump(engine, client);
    return OK;
}

void fetch_left(struct engine *engine, struct client *client) {
    (void)engine;
    fetch_end(client);
}
