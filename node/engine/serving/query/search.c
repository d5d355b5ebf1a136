#include "node/engine/serving/query/search.h"

#include "node/control/requests_users.h"
#include "node/control/requests_objects.h"
#include "node/control/verdict_told.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/shortfall.h"
#include "node/engine/base/runtime/carried.h"

#include <string.h>

#define TURN_ITEMS 1024

struct terms {
    struct observable list[LEDGER_MEANINGS_MAX];
    size_t count;
};

void search_left(struct engine *engine, struct client *client) {
    struct search_reply *reply = search_reply_of(client);
    (void)engine;
    buf_free(&reply->terms);
    found_free(&reply->found);
    *reply = (struct search_reply){0};
}

static bool wanted(const struct search_reply *reply, const struct terms *terms, const struct object_view *view) {
    if (reply->author_named && memcmp(view->author, reply->author, AGENCY_ID_BYTES) != 0) return false;
    for (const struct observable *term = terms->list; term < terms->list + terms->count; term++)
        if (term->kind == 0 ? bytes_equal(view->item.id, term->value) : query_item_has(&view->item, *term)) return true;
    return false;
}

static void ledger_tell(struct engine *engine, struct client *client, const struct terms *terms, uint64_t shown) {
    ledger_access(engine, client, search_reply_of(client)->kind == SEARCH_ID ? "get" : "search");
    for (size_t i = 0; i < terms->count; i++)
        ledger_access_asked(engine, client, (uint8_t)terms->list[i].kind, terms->list[i].value);
    ledger_client_of(client)->look.shown += shown;
}

/* Returns how many objects it sent. The reply is no longer active if that was its last turn. */
static uint64_t turn_take(struct verdict_reader *reader, struct client *client, const struct terms *terms) {
    struct engine *engine = reader->engine;
    struct search_reply *reply = search_reply_of(client);
    struct walk walk = {.engine = engine,
                        .depth = WALK_OBJECTS,
                        .after = reply->after,
                        .before = reply->before,
                        .backwards = reply->kind == SEARCH_CONSOLE,
                        .among = &reply->found,
                        .past_damage = true,
                        .items_max = TURN_ITEMS};
    struct object_view view;
    struct sight sight = {0};
    uint64_t shown = 0;
    if (reply->found.count > 0) sight_of_person(&sight, engine, &client->principal); /* most searches find nothing */
    sight.folds = reply->folds;
    while (walk_next(&walk, &view)) {
        if (!wanted(reply, terms, &view) || !sight_shows(&sight, &view)) continue;
        if (sight_folds(&sight, &view, terms->list->kind == 0)) continue;
        if (reply->count++ >= QUERY_CONSOLE_OBJECTS_MAX && reply->kind == SEARCH_CONSOLE) continue;
        verdict_attach(reader, sight_exit(&sight), &view, NULL);
        query_counted_answer(&sight, client, client->tag, &view);
        shown++;
    }
    walk_leave(&walk);
    reply->after = walk.after;
    reply->before = walk.before;
    reply->active = !walk.done;
    if (walk.done && reply->kind == SEARCH_ID) (void)server_counts(client, client->tag, &reply->count, 1);
    const struct told_verdict told = {reply->count, .verdict = reply->count > 0 ? reply->verdict : (struct value_verdict){0}};
    if (walk.done && reply->kind != SEARCH_ID) server_record(client, FRAME_ANSWER_DONE, client->tag, told_verdict_schema(), &told);
    return shown;
}

void search_pump(struct engine *engine, struct client *client) {
    const struct search_reply *reply = search_reply_of(client);
    struct pack_reader kept = pack_reader_of(bytes_of_buf(&reply->terms));
    struct terms terms = {0};
    struct verdict_reader reader;
    if (!client_has_room(client)) return;
    while (terms.count < reply->term_count && ledger_asked_read(&terms.list[terms.count], &kept)) terms.count++;
    verdict_reader_of(&reader, engine, &client->principal);
    const uint64_t shown = turn_take(&reader, client, &terms);
    if (shown > 0) {
        ledger_tell(engine, client, &terms, shown);
        ledger_access_end(engine, client);
    }
    if (!reply->active) search_left(engine, client);
}

/* A text that somebody typed has several readings, and also finds the objects of the cover that decides its verdict. A program that
   asks for one stored value gets only that. */
static void verdict_make(struct verdict_reader *reader, struct client *client, struct terms *terms, struct cover *cover) {
    struct search_reply *reply = search_reply_of(client);
    if (reply->found.count > 0) verdict_of_readings(reader, terms->list, terms->count, &reply->verdict);
    verdict_of_covers(reader, terms->list[0], &reply->verdict, cover);
    for (size_t i = 0; i < terms->count && !reply->verdict.lacking[0]; i++)
        shortfall_of_value(reader->engine, &client->principal, cover->value.kind ? cover->value : terms->list[i], &reply->verdict);
    if (cover->value.kind == 0 || terms->count == 1 || terms->count == LEDGER_MEANINGS_MAX) return;
    terms->list[terms->count++] = cover->value;
    (void)found_add(&reply->found, reader->engine, cover->value); /* the reply ends in a read that has failed */
}

static enum err begin(struct engine *engine, struct client *client, const struct frame *frame, struct terms *terms) {
    struct search_reply *reply = search_reply_of(client);
    enum err err = OK;
    for (size_t i = 0; i < terms->count && err != ERR_MEMORY; i++) err = found_add(&reply->found, engine, terms->list[i]);
    struct cover cover;
    struct verdict_reader reader;
    verdict_reader_of(&reader, engine, &client->principal);
    if (reply->kind != SEARCH_ID && terms->count > 0) verdict_make(&reader, client, terms, &cover);
    server_later(client, frame->tag, NULL);
    ledger_tell(engine, client, terms, turn_take(&reader, client, terms));
    if (reply->active) reply->term_count = observables_list(&reply->terms, terms->list, terms->count).count;
    err = buf_result(&reply->terms);
    if (!reply->active || err != OK) search_left(engine, client);
    return err;
}

static enum err values_search(struct engine *engine, struct client *client, const struct frame *frame, struct schema_list values,
                              bool folds) {
    struct terms terms;
    struct bytes question;
    size_t count;
    if (ledger_scan_asked(&question, &values)) return query_texts(engine, client, frame, question, folds);
    const enum err err = ledger_asked_take(terms.list, &count, client, &values);
    if (err != OK) return err;
    terms.count = 0;
    for (size_t i = 0; i < count; i++)
        if (terms.list[i].kind != 0) terms.list[terms.count++] = terms.list[i];
    search_reply_of(client)->kind = SEARCH_VALUES;
    search_reply_of(client)->folds = folds;
    return begin(engine, client, frame, &terms);
}

enum err query_search(struct engine *engine, struct client *client, const struct frame *frame) {
    return values_search(engine, client, frame, ((const struct ask_values *)frame->record)->values, false);
}

enum err people_ask_search(struct engine *engine, struct client *client, const struct frame *frame) {
    return values_search(engine, client, frame, ((const struct ask_look *)frame->record)->values, true);
}

enum err query_get(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_get *ask = frame->record;
    struct search_reply *reply = search_reply_of(client);
    if (ask->author.data && !carried_author_of_name(engine, ask->author, reply->author))
        return server_refuse_as(client, ERR_NOT_FOUND, "author.unknown");
    reply->author_named = ask->author.data != NULL;
    reply->kind = SEARCH_ID;
    return begin(engine, client, frame, &(struct terms){{found_id(ask->id)}, 1});
}

enum err people_ask_value(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_look *ask = frame->record;
    struct terms terms;
    const enum err err = ledger_asked_take(terms.list, &terms.count, client, &ask->values);
    if (err != OK) return err;
    search_reply_of(client)->kind = SEARCH_CONSOLE;
    search_reply_of(client)->folds = true;
    return begin(engine, client, frame, &terms);
}
