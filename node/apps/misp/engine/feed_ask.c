#include "node/apps/misp/engine/feed_ask.h"

#include "node/apps/misp/requests.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/misp/engine/catch_up.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/apps/misp/engine/guest_fetch.h"

#include <string.h>
#include <sys/param.h>

#define PIECE_EVENTS 256  /* the most events in one piece of the feed's manifest */
#define PIECE_LINES  4096 /* and of a guest's bare index */
#define FRAME_BYTES  (256 * 1024)
/* when the disk is nearly full, a request for the MISP feed is refused if more than this many new objects would have to be added to
   its catalogue */
#define FULL_OBJECTS 100000
#define WAIT_MS      50

/* --- who asks --- */

/* Sets view->key, which identifies the reader's catalogue, and view->filters, a hash of its options. A hook keeps its catalogue
   when its settings change, so that attributes that it no longer selects are listed as deleted. For a token, the catalogue depends
   on the groups that it was issued for, not on those that it reaches now. Both hashes are keyed, because view->key is on disk in
   clear, and a filter may name a value. */
static enum err view_name(struct misp_view *view, const struct engine *engine, const struct principal *principal,
                          const struct misp_choice *choice, const struct subscription *subscription) {
    SCOPED struct buf name = {0};
    if (principal->role == BY_GUEST) {
        view->key = store_id_mark(engine->store, bytes_of(view->scope.guest, AGENCY_ID_BYTES));
        return OK;
    }
    buf_put_u32(&name, principal->role);
    buf_put_u8(&name, (uint8_t)view->reads);
    buf_put_u8(&name, (uint8_t)(view->scope.any << 1 | view->scope.only));
    buf_put_u64(&name, !view->scope.any && principal->group_labels ? principal->group_names : 0);
    /* Two tokens that get different kinds cannot share a catalogue. */
    if (principal->role == BY_TOKEN && scope_given(&view->scope) != 0) buf_put_u32(&name, scope_given(&view->scope));
    enum err err = misp_choice_write(&name, choice);
    view->key = store_id_mark(engine->store, principal->role == BY_HOOK ? bytes_of_text(principal->name) : bytes_of_buf(&name));
    buf_put_u8(&name, (uint8_t)view->selection.labels);
    if (subscription) buf_put_text(&name, subscription->filter);
    view->filters = store_id_mark(engine->store, bytes_of_buf(&name));
    if (err == OK) err = buf_result(&name);
    return err;
}

enum err misp_view_read(struct misp_view *out, struct engine *engine, struct client *client, const struct misp_choice *choice) {
    struct subscription *subscription = NULL;
    const bool login = client->principal.role == BY_LOGIN, token = client->principal.role & (BY_TOKEN | BY_GUEST);
    unsigned labels = selection_labels(token ? TLP_AMBER_STRICT : TLP_RED);
    *out = (struct misp_view){.of_export = login, .scope.any = true, .kinds = choice->kinds};
    if (client->principal.role == BY_GUEST && !principal_guest(engine, &client->principal))
        return server_refuse_as(client, ERR_DENIED, "guest.refused");
    if (token && !schema_empty(misp_choice_schema(), choice)) return server_refuse_as(client, ERR_DENIED, "misp.token-filter");
    if (!principal_narrow(&client->principal, &(struct principal_view){POLICY_LIST, &labels, &out->scope}))
        return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    if (choice->subscription.size > 0 && !principal_takes(engine, client, choice->subscription, POLICY_LIST))
        return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    enum err err = choice->subscription.size > 0 ? selection_subscription(engine, client, choice->subscription, &subscription) : OK;
    const struct selector selector = {subscription, choice->filter, choice->type,
                                      choice->author.size > 0 ? choice->author : bytes_of(NULL, 0), .exit = POLICY_LIST};
    if (err == OK) err = selection_read(&out->selection, engine, client, &selector);
    if (err != OK) return err;
    out->reads = labels;
    out->selection.labels &= labels & selection_labels(choice->tlp_max);
    err = view_name(out, engine, &client->principal, choice, subscription);
    if (err != OK) selection_free(&out->selection);
    return err;
}

static const char *who(const struct client *client) { return client->principal.name[0] ? client->principal.name : "misp-feed"; }

static struct misp_audience audience_of(const struct misp_asking *asking) {
    return (struct misp_audience){asking->ask.others, asking->ask.published, asking->ask.distribution, asking->ask.api != 0,
                                  asking->guest};
}

/* --- the reply --- */

void misp_feed_left(struct engine *engine, struct client *client) {
    struct misp_asking *asking = misp_asking_of(client);
    (void)engine;
    event_read_end(&asking->writing.reading);
    offer_free(asking->offer);
    buf_free(&asking->out);
    *asking = (struct misp_asking){0};
}

/* Writes the next entries of the MISP feed's manifest.json, which has one entry for each event. */
static void manifest_piece(struct engine *engine, struct misp_asking *asking, struct misp_catalogue *catalogue) {
    const struct misp_audience audience = audience_of(asking);
    struct json_out json = json_out_of(&asking->out);
    size_t at = catalogue_after(catalogue, asking->ask.after);
    if (asking->ask.after == 0) json_out_object(&json);
    json.comma = asking->ask.after != 0;
    for (size_t written = 0; at < catalogue->count && written < PIECE_EVENTS; at++) {
        struct misp_head *event = catalogue->heads[at];
        if (!event_offered(engine, event, &audience)) continue;
        uuid_text(asking->event, event->uuid);
        json_out_key(&json, asking->event);
        json_out_object(&json);
        event_facts(&json, asking->offer, event, &audience);
        json_out_object_end(&json);
        asking->told.after = event->number;
        written++;
    }
    asking->told.more = at < catalogue->count;
    if (!asking->told.more) buf_put_text(&asking->out, "}\n");
}

static void index_piece(struct misp_asking *asking, struct misp_catalogue *catalogue) {
    const bool described = asking->ask.api & MISP_API_METADATA;
    size_t at = catalogue_after(catalogue, asking->ask.after);
    for (const size_t end = MIN(at + (described ? PIECE_EVENTS : PIECE_LINES), catalogue->count); at < end; at++) {
        if (guest_fetch_listed(catalogue->heads[at]))
            guest_fetch_line(&asking->out, asking->offer, catalogue->heads[at], described);
        asking->told.after = catalogue->heads[at]->number;
    }
    asking->told.more = at < catalogue->count;
}

static void event_head_write(struct misp_asking *asking, struct misp_head *event) {
    const struct misp_audience audience = audience_of(asking);
    struct json_out json = json_out_of(&asking->out);
    json_out_object(&json);
    json_out_key(&json, "Event");
    json_out_object(&json);
    event_members(&json, asking->offer, event, &audience);
    buf_put_text(&asking->out, asking->ask.api & MISP_API_METADATA ? "}}" : ",");
}

/* Returns the MISP event that the request names or, for a file that covers all events, the next event to write. Null: there is
   none. */
static struct misp_head *event_asked(struct engine *engine, struct misp_asking *asking, const struct misp_catalogue *catalogue) {
    const struct misp_audience audience = audience_of(asking);
    if (asking->ask.file == MISP_FEED_EVENT) {
        struct misp_head *event = catalogue_event(catalogue, asking->ask.uuid);
        return event && event_offered(engine, event, &audience) && (!asking->guest || guest_fetch_listed(event)) ? event : NULL;
    }
    for (size_t at = catalogue_after(catalogue, asking->ask.after); at < catalogue->count; at++) {
        struct misp_head *event = catalogue->heads[at];
        if (event->labels == 0 || !event_offered(engine, event, &audience)) continue;
        asking->told.after = event->number;
        asking->told.more = true;
        return event;
    }
    return NULL;
}

/* Records what the guest is about to get. */
static enum err guest_event(struct engine *engine, struct client *client, struct misp_catalogue *catalogue,
                            struct misp_head **event) {
    struct misp_asking *asking = misp_asking_of(client);
    const bool whole = asking->ask.file == MISP_FEED_EVENT;
    uint8_t uuid[UUID_BYTES];
    memcpy(uuid, (*event)->uuid, UUID_BYTES);
    const enum err err =
        guest_fetch_begin(engine, client, catalogue, *event, whole ? MISP_WAY_EVENT : asking->ask.kinds & ~MISP_WAY_EVENT);
    *event = err == OK ? catalogue_event(catalogue, uuid) : NULL;
    if (*event && whole && (*event)->emptied) {
        asking->writing.notice.time_s = (*event)->changed_s;
        asking->writing.notice.deleted = (*event)->labels != 0;
    }
    return err;
}

/* Begins the reply to a request for a file of the MISP feed. Sets *done if the whole reply is already in asking->out. */
static enum err reply_begin(struct engine *engine, struct client *client, struct misp_catalogue *catalogue, bool *done) {
    struct misp_asking *asking = misp_asking_of(client);
    *done = asking->ask.file == MISP_FEED_NOTHING ||
            (asking->ask.file > MISP_FEED_EVENT && asking->ask.wait_ms > 0 && !asking->told.current);
    if (*done) return OK;
    asking->offer = offer_new();
    if (!asking->offer) return ERR_MEMORY;
    offer_begin(asking->offer, engine, &catalogue->view);
    event_read_shown(catalogue);
    if (asking->guest) asking->told.stamp_s = catalogue->shown_s;
    *done = asking->ask.file == MISP_FEED_MANIFEST || asking->ask.file == MISP_FEED_INDEX;
    if (asking->ask.file == MISP_FEED_MANIFEST) manifest_piece(engine, asking, catalogue);
    if (asking->ask.file == MISP_FEED_INDEX) index_piece(asking, catalogue);
    if (*done) return OK;
    struct misp_head *event = event_asked(engine, asking, catalogue);
    const enum err err = event && asking->guest ? guest_event(engine, client, catalogue, &event) : OK;
    if (err != OK) return err;
    *done = event == NULL;
    if (!event) return asking->ask.file == MISP_FEED_EVENT ? server_refuse_as(client, ERR_NOT_FOUND, "misp.event-unknown") : OK;
    uuid_text(asking->event, event->uuid);
    asking->writing.distribution = asking->ask.distribution;
    if (asking->ask.file == MISP_FEED_EVENT) event_head_write(asking, event);
    *done = asking->ask.file == MISP_FEED_EVENT && (asking->ask.api & MISP_API_METADATA);
    if (*done) return OK;
    asking->writing.api = asking->ask.api;
    asking->writing.event_id = asking->ask.api ? misp_decimal_id(event->uuid) : 0;
    return event_read_begin(&asking->writing.reading, engine, catalogue, event);
}

static bool reply_go_on(struct engine *engine, struct misp_asking *asking, const struct misp_catalogue *catalogue) {
    offer_begin(asking->offer, engine, &catalogue->view);
    if (asking->ask.file == MISP_FEED_VALUES)
        return guest_fetch_values(&asking->writing, asking->offer, asking->ask.kinds, &asking->out);
    if (asking->ask.file == MISP_FEED_HASHES)
        return event_hashes_some(&asking->writing, asking->offer, asking->event, &asking->out);
    if (!event_write_some(&asking->writing, asking->offer, &asking->out)) return false;
    buf_put_text(&asking->out, "}}\n");
    return true;
}

void misp_text_send(struct client *client, uint64_t tag, struct buf *out) {
    for (size_t at = 0; at < out->size; at += FRAME_BYTES) {
        const struct told_bytes told = {bytes_of(out->data + at, out->size - at < FRAME_BYTES ? out->size - at : FRAME_BYTES)};
        server_record(client, FRAME_ANSWER_KEPT, tag, told_bytes_schema(), &told);
    }
    buf_clear(out);
}

/* Updates the MISP catalogue by one step for a waiting request. Sets *ready if the reply can begin, because the catalogue is up to
   date or the client's waiting time is over. */
static enum err catalogue_await(struct engine *engine, struct misp_asking *asking, struct misp_catalogue *catalogue, bool *ready) {
    const uint64_t now_ms = engine_monotonic_ms(engine);
    enum catch_up state = CATCH_UP_MORE;
    const enum err err = asking->ask.wait_ms > 0 ? catch_up(engine, catalogue, asking->until, &state) : OK;
    asking->told.current = state == CATCH_UP_CURRENT;
    *ready = asking->told.current || now_ms >= asking->until_ms;
    if (asking->ask.wait_ms > 0 && !asking->told.current) misp_catalogues_of(engine)->work_due_ms = 0;
    if (!*ready && state == CATCH_UP_WAIT) engine_wake_at(engine, now_ms + WAIT_MS);
    if (*ready || state != CATCH_UP_WAIT) engine_wake_at(engine, now_ms);
    return err;
}

static enum err turn(struct engine *engine, struct client *client) {
    struct misp_asking *asking = misp_asking_of(client);
    struct misp_catalogue *catalogue = catalogue_find(engine, asking->key);
    bool ready = asking->offer != NULL, done = false;
    if (!catalogue) return server_refuse_as(client, ERR_BUSY, "misp.catalogue-closed");
    if (!client_has_room(client)) return OK;
    enum err err = ready ? OK : catalogue_await(engine, asking, catalogue, &ready);
    if (err == OK && ready && !asking->offer) err = reply_begin(engine, client, catalogue, &done);
    if (err != OK || !ready) return err;
    done = done || reply_go_on(engine, asking, catalogue);
    if (asking->out.failed) return ERR_MEMORY;
    ledger_session_shown(engine, client, POLICY_LIST, who(client), asking->writing.shown);
    asking->writing.shown = 0;
    misp_text_send(client, client->tag, &asking->out);
    engine_wake_at(engine, engine_monotonic_ms(engine));
    if (!done) return OK;
    server_record(client, FRAME_ANSWER_DONE, client->tag, told_misp_feed_schema(), &asking->told);
    misp_feed_left(engine, client);
    return OK;
}

static enum err go_on(struct engine *engine, struct client *client) {
    const enum err err = turn(engine, client);
    if (err != OK) misp_feed_left(engine, client);
    return err;
}

enum err misp_feed_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_misp_feed *ask = frame->record;
    struct misp_asking *asking = misp_asking_of(client);
    struct misp_catalogue *catalogue;
    struct misp_view view;
    const bool guest = client->principal.role == BY_GUEST;
    const bool of_feed = ask->file == MISP_FEED_MANIFEST || ask->file == MISP_FEED_HASHES;
    if (guest ? of_feed || (ask->api && ask->file != MISP_FEED_INDEX) : ask->file > MISP_FEED_EVENT) return ERR_FORMAT;
    enum err err = misp_view_read(&view, engine, client, &ask->choice);
    if (err != OK) return err;
    err = catalogue_open(engine, &view, &catalogue);
    if (err != OK) return server_refuse_as(client, err, "misp.catalogue-unreadable", WITH(why, err_text(err)));
    if (engine->room.full && catalogue->state.cursor + FULL_OBJECTS < store_cursor_end(engine->store))
        return server_refuse_as(client, ERR_FULL, "misp.disk-full");
    *asking = (struct misp_asking){.ask = *ask,
                                   .key = view.key,
                                   .guest = guest,
                                   .until = store_cursor_end(engine->store),
                                   .until_ms = engine_monotonic_ms(engine) + ask->wait_ms};
    asking->ask.choice = (struct misp_choice){0};
    if (guest) asking->ask.others = asking->ask.published = true;
    if (guest) asking->ask.distribution = 3; /* then the label decides */
    neverblock_fresh(engine);
    ledger_session_look(engine, client, POLICY_LIST, who(client));
    server_later(client, frame->tag, go_on);
    return go_on(engine, client);
}
