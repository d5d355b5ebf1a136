#include "node/engine/serving/query/listed.h"

#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/export/export.h"
#include "node/formats/stix/web_facts.h"

#include <string.h>

#define TURN_WORK   4096 /* a claim counts 1 */
#define READ_WORK   2    /* reading an object */
#define SCORE_WORK  8
#define FRAME_BYTES (128 * 1024)
#define SILENT_MS   5000

void listed_left(struct engine *engine, struct client *client) {
    struct listed_reply *reply = listed_reply_of(client);
    if (reply->list) blocklist_leave(engine, reply->list);
    selection_free(&reply->selection);
    hashtable_free(&reply->scores);
    web_facts_free(reply->facts);
    buf_free(&reply->out);
    buf_free(&reply->copy);
    *reply = (struct listed_reply){0};
}

static const char *who_asks(const struct client *client) { return client->principal.name[0] ? client->principal.name : "local"; }

static void until_lower(struct listed_reply *reply, uint64_t until_ms) {
    if (until_ms != 0 && (reply->told.until_ms == 0 || until_ms < reply->told.until_ms)) reply->told.until_ms = until_ms;
}

/* --- rows --- */

static void out_send(struct listed_reply *reply, const struct engine *engine) {
    if (reply->out.failed) return;
    server_answer(reply->client, FRAME_ANSWER_VALUES, reply->client->tag, bytes_of_buf(&reply->out));
    reply->sign_ms = engine_monotonic_ms(engine) + SILENT_MS;
    buf_clear(&reply->out);
}

/* `said` is null unless the format needs it. */
static void row_put(struct listed_reply *reply, const struct sight *sight, const struct object_view *view, size_t index,
                    const struct blockable *said) {
    const struct item *item = &view->item;
    struct listed_row row = {.value = item->observables[index],
                             .id = item->id,
                             .marks = item->marks,
                             .tlp = item->tlp,
                             .print = said ? said->prints[index] : TLSPRINT_NONE,
                             .modified_ms = item->modified_ms,
                             .arrived_ms = view->head.arrived_ms,
                             .valid_until_ms = item->valid_until_ms};
    if (!(reply->kinds >> row.value.kind & 1) || observable_doubles(item, index)) return;
    if (said) row.pair = export_pair_in(reply->format, said);
    if (reply->scored && hashtable_note(&reply->scores, claim_key(sight->engine, row.value)) != ERR_EXISTS) {
        row.score = value_score(sight, row.value);
        reply->work += SCORE_WORK;
    }
    row.author = bytes_of_text(engine_agency_name(sight->engine, view->author));
    (void)listed_row_write(&reply->out, &row);
    reply->count++;
    reply->work += index > 0;
    if (reply->out.size >= FRAME_BYTES) out_send(reply, sight->engine);
}

static bool selected(struct listed_reply *reply, const struct sight *sight, const struct object_view *view) {
    reply->work += selection_asks_score(&reply->selection) ? SCORE_WORK : READ_WORK;
    until_lower(reply, selection_turn_ms(&reply->selection, view, sight->facts.context.now_ms));
    return selection_matches(&reply->selection, sight, view);
}

/* --- of a blocking format --- */

/* No block list has the halves of a pair. It counts if nothing else speaks against either of them. */
static bool pair_weigh(struct verdict_reader *reader, const struct claims *claims) {
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    struct claim alone = claims->claim;
    memset(alone.says, VERDICT_REPORTED, sizeof alone.says);
    if (!verdict_weigh(reader, &claims->view, &alone, reasons)) return false;
    for (size_t i = 0; i < claims->view.item.observable_count; i++)
        if (reasons[i] != VERDICT_REPORTED) return false;
    return true;
}

static void claim_send(struct listed_reply *reply, struct verdict_reader *reader, const struct sight *sight,
                       struct claims *claims) {
    struct engine *engine = reader->engine;
    const struct item *item = &claims->view.item;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    bool listed[ITEM_OBSERVABLES_MAX] = {0}, any = false, printed = false;
    struct object_view whole;
    struct web_facts facts;
    const bool pair = reply->format->pairs && item->observable_count > 0 && claim_says(&claims->claim, 0) == VERDICT_CONJUNCTION;
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable value = item->observables[i];
        listed[i] = (reply->kinds >> value.kind & 1) && blockset_find(&reply->list->set, claim_key(engine, value));
        any |= listed[i];
        printed |= listed[i] && reply->format->takes && value.kind >= OBSERVABLE_MD5;
    }
    if ((!any && !pair) || !selection_label(&reply->selection, item->tlp) || !claims_stands(claims, engine)) return;
    if (pair ? !pair_weigh(reader, claims) : !verdict_weigh(reader, &claims->view, &claims->claim, reasons)) return;
    if (pair || printed || reply->selection.own || reply->selection.asked) {
        if (object_copy_at(engine, &whole, &reply->copy, claims->view.cursor) != OK || !selected(reply, sight, &whole)) return;
        if ((pair || printed) && web_facts_read(reply->facts, &whole.item, &facts) != OK) return;
    }
    if (pair && export_pair_in(reply->format, &facts.blockable).size > 0)
        row_put(reply, sight, &claims->view, facts.blockable.pair.index, &facts.blockable);
    for (size_t i = 0; !pair && i < item->observable_count; i++)
        if (listed[i] && reasons[i] == VERDICT_REPORTED) row_put(reply, sight, &claims->view, i, printed ? &facts.blockable : NULL);
}

/* Goes on to the newest claim, so that a value whose report is replaced meanwhile is not missed. */
static enum err claims_send(struct listed_reply *reply, const struct sight *sight) {
    struct engine *engine = sight->engine;
    struct claims *claims = &blocklists_of(engine)->claims;
    struct verdict_reader reader;
    verdict_reader_of(&reader, engine, &reply->list->rights);
    while (reply->at < claims_end(engine)) {
        const enum err err = reply->work < TURN_WORK ? claims_after(claims, engine, reply->at) : ERR_BUSY;
        if (err != OK) return err;
        for (reply->work += READ_WORK; claims_next(claims); reply->work++) {
            if (reply->work >= TURN_WORK + READ_WORK) return ERR_BUSY;
            reply->at = claims->view.cursor;
            claim_send(reply, &reader, sight, claims);
        }
        reply->at = claims->last;
    }
    return OK;
}

/* --- of a table --- */

static enum err objects_send(struct listed_reply *reply, const struct sight *sight) {
    struct walk walk = {.engine = sight->engine, .depth = WALK_OBJECTS, .after = reply->at, .items_max = TURN_WORK};
    struct object_view view;
    struct web_facts facts;
    versions_begin(sight->engine);
    while (reply->work < TURN_WORK && walk_next(&walk, &view)) {
        if (view.item.revoked || !export_carries_values(view.item.type)) continue;
        fetch_until_object(&reply->told.until_ms, &view.item, sight->facts.context.now_ms);
        if (!selection_label(&reply->selection, view.item.tlp) || !sight_shows(sight, &view) || !selected(reply, sight, &view))
            continue;
        if (web_facts_read(reply->facts, &view.item, &facts) != OK) continue;
        for (size_t i = 0; i < view.item.observable_count; i++) row_put(reply, sight, &view, i, NULL);
    }
    const enum err err = walk_end(&walk);
    reply->at = walk.after;
    return err == OK && !walk.done ? ERR_BUSY : err;
}

/* --- the request --- */

static void stamp_make(struct listed_reply *reply, const struct sight *sight) {
    struct engine *engine = sight->engine;
    const bool fades = reply->scored || selection_asks_score(&reply->selection), all = fades || !reply->list;
    const uint64_t parts[] = {reply->terms,
                              engine->started_ms,
                              engine->started_monotonic_ms,
                              sight->scope->only,
                              sight->scope->earlier,
                              reply->list ? blocklist_stamp(reply->list, reply->kinds) : engine->facts_changes,
                              all ? claims_end(engine) : 0,
                              all ? tombstones_of(engine)->last : 0,
                              fades ? sources_stamp(engine) : 0};
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-listed", bytes_of(parts, sizeof parts), bytes_of(ledger_of(engine)->policy_hash, HASH_BYTES));
    reply->told.stamp = get_be64(hash) | 1;
    until_lower(reply, fetch_until(&(struct selection){0}, &sight->facts, sight->scope));
    if (fades) until_lower(reply, sight->facts.context.now_ms + LISTED_FADING_MS);
}

static enum err turn(struct listed_reply *reply, struct engine *engine, const struct principal *principal) {
    struct sight sight;
    enum err err = reply->list && reply->told.stamp == 0 ? blocklist_refresh(engine, reply->list, reply->goal) : OK;
    if (err != OK) return err;
    sight_open(&sight, engine, export_exit(reply->format), principal->scope.only ? principal->group_labels : principal->labels,
               &principal->scope);
    if (reply->told.stamp == 0) stamp_make(reply, &sight);
    if (reply->told.stamp == reply->asked) return OK;
    const struct read_mark mark = store_read_mark(engine->store);
    reply->work = 0;
    err = reply->list ? claims_send(reply, &sight) : objects_send(reply, &sight);
    if (reply->out.failed || reply->copy.failed) return ERR_MEMORY;
    return store_read_since(engine->store, mark) != OK ? store_read_since(engine->store, mark) : err;
}

static enum err go_on(struct engine *engine, struct client *client) {
    struct listed_reply *reply = listed_reply_of(client);
    const uint64_t before = reply->count, now_ms = engine_monotonic_ms(engine);
    if (!client_has_room(client)) return OK;
    const enum err err = turn(reply, engine, &client->principal);
    if (reply->count > before)
        ledger_session_shown(engine, client, export_exit(reply->format), who_asks(client), reply->count - before);
    if (err == OK ? reply->out.size > 0 : err == ERR_BUSY && now_ms >= reply->sign_ms) out_send(reply, engine);
    if (err == ERR_BUSY) {
        engine_wake_at(engine, reply->told.stamp == 0 ? blocklist_frozen_ms(reply->list) : 0);
        return OK;
    }
    if (err == OK) server_record(client, FRAME_ANSWER_DONE, client->tag, told_listed_schema(), &reply->told);
    listed_left(engine, client);
    return err == OK ? OK : server_refuse_as(client, err, "blocklist.values-unreadable", WITH(why, err_text(err)));
}

static enum err begin(struct listed_reply *reply, struct engine *engine, struct client *client, const struct ask_listing *ask) {
    const struct principal *principal = &client->principal;
    struct subscription *subscription = NULL;
    char name[64] = "";
    if (ask->format.size > 0) memcpy(name, ask->format.data, ask->format.size);
    reply->client = client;
    reply->format = export_format_find(name);
    if (!reply->format || !reply->format->row) return server_refuse_as(client, ERR_RANGE, "blocklist.format");
    const enum policy_exit exit = export_exit(reply->format);
    enum err err = ask->subscription.size > 0 ? selection_subscription(engine, client, ask->subscription, &subscription) : OK;
    if (err != OK) return err;
    if (!(principal->exits >> exit & 1) ||
        (subscription && !principal_takes(engine, client, ask->subscription, subscription->exit)))
        return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    err = selection_read(&reply->selection, engine, client, &(struct selector){subscription, ask->filter, .exit = exit});
    if (err != OK) return err;
    reply->selection.labels &= principal->scope.only ? principal->group_labels : principal->labels;
    const struct fetch_state terms = {.exit = exit, .selection = reply->selection, .scope = principal->scope};
    reply->terms = fetch_terms(engine, &terms, subscription) + reply->selection.own_names;
    reply->kinds = export_kinds(reply->format, ask->kinds);
    reply->scored = ask->scored;
    reply->asked = ask->stamp;
    reply->sign_ms = engine_monotonic_ms(engine) + SILENT_MS;
    if (!(reply->facts = web_facts_new())) return ERR_MEMORY;
    ledger_session_look(engine, client, exit, who_asks(client));
    if (exit != POLICY_BLOCKING) return OK;
    err = blocklist_enter(engine, principal, &reply->list);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "blocklist.busy", WITH(count, BLOCKLISTS_MAX));
    neverblock_fresh(engine);
    if (err == OK) reply->goal = blocklist_goal(engine, reply->list);
    return err;
}

enum err listed_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    listed_left(engine, client);
    const enum err err = begin(listed_reply_of(client), engine, client, frame->record);
    if (err != OK) {
        listed_left(engine, client);
        return err;
    }
    server_later(client, frame->tag, go_on);
    return go_on(engine, client);
}
