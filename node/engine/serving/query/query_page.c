/* The web process's queries on the stored pages: objects after a time or a cursor, in order of arrival, in batches of limited size.
   If `versions` is CONTROL_VERSION_GONE alone, the reply lists the withdrawals of the last month, and the cursor is a number of the
   withdrawal list. With a time as well, it lists the recalls since then that have left the reader no version of their objects. */
#include "node/base/clock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/control/requests_objects.h"
#include "node/control/page_record.h"
#include "node/engine/sharing/siblings/shown.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/serving/query/query.h"

#include <stdio.h>
#include <inttypes.h>
#include <string.h>

#define FRAME_BYTES        (64 * 1024)
#define LOOKED_MAX         200000 /* after this many items a page ends even if it is not full */
#define TURN_ITEMS         4096
#define RECORD_BYTES_FIXED 25

static bool types_take(const struct page_state *page, struct bytes type) {
    for (size_t i = 0; i < page->type_count; i++)
        if (bytes_equal_text(type, page->types[i])) return true;
    return page->type_count == 0;
}

static bool ids_take(const struct page_state *page, struct bytes id) {
    for (size_t i = 0; i < page->id_count; i++)
        if (bytes_equal_text(id, page->ids[i])) return true;
    return page->id_count == 0;
}

static void record_put(struct engine *engine, struct page_state *page, const struct object_view *view, unsigned versions) {
    const struct page_record record = {.cursor = view->cursor,
                                       .added_us = view->head.added_us + (view->cursor - view->head.cursor),
                                       .tlp = view->item.tlp,
                                       .versions = versions,
                                       .author = bytes_of_text(engine_agency_name(engine, view->author)),
                                       .encoded = view->encoded,
                                       .verdict = view->verdict};
    (void)page_record_write(&page->out, &record);
}

/* Sends at once, if the objects may be shown already: the client reads the first objects while the node searches for the next. */
static void out_send(struct engine *engine, struct client *client) {
    struct page_state *page = &query_client_of(client)->page;
    if (page->out.size > 0) server_answer(client, FRAME_ANSWER_PAGE, client->tag, bytes_of_buf(&page->out));
    buf_clear(&page->out);
    if (!ledger_access_holds(engine, client) && channel_flush(&client->channel) != OK) client->closing = true;
}

void query_page_end(struct client *client) {
    found_free(&query_client_of(client)->page.hits);
    buf_free(&query_client_of(client)->page.out);
    query_client_of(client)->page = (struct page_state){0};
}

static void page_done(struct engine *engine, struct client *client, bool more) {
    const struct told_page_end end = {query_client_of(client)->page.count, query_client_of(client)->page.after, more};
    if (query_client_of(client)->page.shown_key)
        shown_note(engine, query_client_of(client)->page.shown_key, query_client_of(client)->page.began,
                   query_client_of(client)->page.after);
    if (query_client_of(client)->page.versions != CONTROL_VERSION_GONE)
        ledger_session_shown(engine, client, query_client_of(client)->page.exit, query_client_of(client)->page.who,
                             query_client_of(client)->page.count);
    out_send(engine, client);
    server_record(client, FRAME_ANSWER_DONE, client->tag, told_page_end_schema(), &end);
    query_page_end(client);
}

/* The inputs of decisions, which are the same for all objects of a turn. */
struct deciding {
    struct sight sight;
    struct verdict_reader reader;
};

/* Adds one item to the reply, or skips it. False: the item does not fit, so more objects remain. */
static bool item_take(struct engine *engine, struct client *client, struct deciding *deciding, struct object_view *view) {
    struct page_state *page = &query_client_of(client)->page;
    const struct item *item = &view->item;
    unsigned versions = 0;
    if (!types_take(page, item->type) || !ids_take(page, item->id) || !sight_gives_version(&deciding->sight, view)) return true;
    if (page->versions != 0) {
        versions =
            versions_of(engine, view->cursor, item, page->labels, &page->scope) & (page->versions | ~(unsigned)PAGE_RECORD_COPIED);
        if ((versions & page->versions & ~(unsigned)PAGE_RECORD_COPIED) == 0) return true;
    }
    if (page->count == page->limit || page->bytes > CONTROL_PAGE_BYTES_MAX) return false;
    /* An earlier version has no verdict: the newest one speaks for the object. */
    const bool newest =
        page->versions != 0 ? (versions & CONTROL_VERSION_LAST) != 0 : claim_possible(item) && !versions_superseded(engine, view);
    if (newest || page->exit == POLICY_BLOCKING) verdict_attach(&deciding->reader, page->exit, view, NULL);
    if (server_missed(client) != OK) return true; /* the walk stops in front of it */
    if (page->out.size + view->encoded.size + TRUST_NAME_BYTES_MAX + RECORD_BYTES_FIXED > FRAME_BYTES) out_send(engine, client);
    record_put(engine, page, view, versions);
    page->count++;
    page->bytes += view->encoded.size;
    return true;
}

/* --- withdrawals --- */

struct tombstone_walk {
    struct engine *engine;
    struct client *client;
    uint64_t turn;
    bool full;
};

/* Writes a withdrawal as an object with the same type and id, whose text names the MISP event that the object belonged to. */
static void tombstone_put(struct engine *engine, struct client *client, const struct tombstone_row *row) {
    struct item item;
    struct buf text = {0}, encoded = {0};
    struct json_out json = json_out_of(&text);
    char event[UUID_CHARS + 1];
    json_out_object(&json);
    json_out_keys(&json, KEY("type", row->type), KEY("id", row->id));
    if (row->of_event) { /* read by property_withdrawn_event */
        uuid_text(event, row->event);
        json_out_key(&json, "event");
        json_out_map(&json, KEY("uuid", event));
    }
    json_out_object_end(&json);
    item = (struct item){.type = bytes_of_text(row->type), .id = bytes_of_text(row->id), .modified_ms = row->time_ms};
    item.tlp = row->tlp;
    item.text = bytes_of_buf(&text);
    const enum err err = text.failed ? ERR_MEMORY : item_encode(&encoded, &item);
    if (err != OK)
        engine_fail(engine, "the withdrawal of %s (row %" PRIu64 ") cannot be sent: %s", row->id, row->number, err_text(err));
    const struct page_record record = {.cursor = row->number,
                                       .added_us = tombstone_added_us(row),
                                       .tlp = row->tlp,
                                       .versions = CONTROL_VERSION_GONE,
                                       .author = bytes_of_text(engine_agency_name(engine, row->author)),
                                       .encoded = bytes_of_buf(&encoded)};
    if (query_client_of(client)->page.out.size + page_record_bytes(&record) > FRAME_BYTES) out_send(engine, client);
    (void)page_record_write(&query_client_of(client)->page.out, &record);
    query_client_of(client)->page.count++;
    buf_free(&text);
    buf_free(&encoded);
}

/* Has the object ended in a way that its reader cannot know of, and left it no version of any author? */
static bool is_recall(struct engine *engine, const struct page_state *page, const struct tombstone_row *row) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS};
    struct object_view view;
    struct sight sight;
    bool left = false;
    if (row->cause == TOMBSTONE_EXPIRY || row->cause == TOMBSTONE_RETENTION) return false;
    if (!types_take(page, bytes_of_text(row->type)) || !ids_take(page, bytes_of_text(row->id))) return false;
    sight_open(&sight, engine, page->exit, page->labels, &page->scope);
    walk_find(&walk, found_id(bytes_of_text(row->id)));
    while (!left && walk_next(&walk, &view)) left = bytes_equal_text(view.item.id, row->id) && sight_allows(&sight, &view);
    walk_leave(&walk);
    return !left;
}

static bool on_first(void *context, const struct tombstone_row *row) {
    *(struct tombstone_row *)context = *row;
    return false;
}

/* Finds the number after which the withdrawals are later than this time. */
static enum err tombstones_at(struct engine *engine, uint64_t added_us, uint64_t *out) {
    uint64_t low = tombstones_of(engine)->first - 1, high = tombstones_of(engine)->last;
    while (low < high) {
        struct tombstone_row row = {0};
        const uint64_t middle = low + (high - low) / 2;
        const enum err err = tombstones_each(engine, middle, on_first, &row);
        if (err != OK) return err;
        if (row.number > middle && tombstone_added_us(&row) <= added_us)
            low = row.number;
        else
            high = middle;
    }
    *out = low;
    return OK;
}

static bool on_tombstone(void *context, const struct tombstone_row *row) {
    struct tombstone_walk *walk = context;
    struct page_state *page = &query_client_of(walk->client)->page;
    walk->full = page->count == page->limit || page->looked == walk->turn;
    if (walk->full) return false;
    bool shown = ((page->labels >> row->tlp) & 1) != 0 && ((row->exits >> page->exit) & 1) != 0;
    page->looked++;
    if (shown && tombstone_within(walk->engine, row, &page->scope) && (!page->recalls || is_recall(walk->engine, page, row)))
        tombstone_put(walk->engine, walk->client, row);
    page->after = row->number;
    return true;
}

/* Sends the withdrawals after number `after`, for one turn. */
static void tombstones_pump(struct engine *engine, struct client *client) {
    struct page_state *page = &query_client_of(client)->page;
    struct tombstone_walk walk = {.engine = engine, .client = client, .turn = page->looked + TURN_ITEMS};
    enum err err = tombstones_each(engine, page->after, on_tombstone, &walk);
    if (err != OK) {
        server_end(client, client->tag, server_refuse_as(client, err, "position.withdrawals-unreadable", WITH(why, err_text(err))));
        query_page_end(client);
    } else if (!walk.full || page->count == page->limit || page->looked >= LOOKED_MAX) {
        page_done(engine, client, walk.full);
    }
}

/* --- objects --- */

/* Continues the reply for one turn; other requests run between turns. */
void query_page_pump(struct engine *engine, struct client *client) {
    struct page_state *page = &query_client_of(client)->page;
    struct deciding deciding;
    struct object_view view;
    bool fits = true;
    if (page->versions == CONTROL_VERSION_GONE) {
        tombstones_pump(engine, client);
        return;
    }
    const struct verdict_turn verdicts = {page->exit, page->labels, &page->scope, page->after, &page->claims_goal};
    if (!verdict_reader_turn(&deciding.reader, engine, &client->principal, &verdicts)) return;
    sight_open(&deciding.sight, engine, page->exit, page->labels, &page->scope);
    const struct read_mark mark = store_read_mark(engine->store);
    struct walk walk = {.engine = engine,
                        .depth = WALK_OBJECTS,
                        .after = page->after,
                        .among = page->id_count > 0 ? &page->hits : NULL,
                        .items_max = TURN_ITEMS};
    struct plan plan = {.types = page->types, .type_count = page->type_count, .labels = page->labels};
    plan_walk(&plan, &walk);
    while (fits && server_missed(client) == OK && client_has_room(client) && walk_next(&walk, &view))
        fits = item_take(engine, client, &deciding, &view);
    if (!fits) walk_back(&walk);
    const enum err err = walk_end(&walk);
    plan_free(&plan);
    page->after = walk.after;
    page->looked += walk.looked;
    /* What stands before damage is a good page. The request for the next one fails, so that the client's position stays. */
    if (err != OK && page->count > 0) store_read_excuse(engine->store, mark);
    if (walk.done || !fits || err != OK || server_missed(client) != OK || page->looked >= LOOKED_MAX)
        page_done(engine, client, !walk.done);
}

/* --- the request --- */

/* Copies the texts of a list, each of which is known to fit. False: there are too many, or a text contains a zero byte. */
static bool texts_take(char *out, size_t stride, size_t max, size_t *count, struct schema_list texts) {
    struct pack_reader reader = pack_reader_of(texts.values);
    if (texts.count > max) return false;
    for (*count = 0; *count < texts.count; ++*count) {
        struct bytes text = pack_read_str(&reader);
        if (text.size > 0 && memchr(text.data, 0, text.size)) return false;
        if (text.size > 0) memcpy(out + *count * stride, text.data, text.size);
    }
    return true;
}

static bool page_read(struct page_state *page, const struct ask_page *ask) {
    if (ask->who.size > 0 && memchr(ask->who.data, 0, ask->who.size)) return false;
    *page = (struct page_state){.after = ask->after,
                                .labels = ask->labels & ~(1u << TLP_NONE | 1u << TLP_RED),
                                .versions = ask->versions,
                                .limit = ask->limit,
                                .exit = ask->exit,
                                .scope = ask->scope};
    if (ask->who.size > 0) memcpy(page->who, ask->who.data, ask->who.size);
    return texts_take(page->types[0], sizeof page->types[0], PAGE_TYPES_MAX, &page->type_count, ask->types) &&
           texts_take(page->ids[0], sizeof page->ids[0], PAGE_IDS_MAX, &page->id_count, ask->ids);
}

/* Narrows the request to the objects that the principal may see. */
static bool page_narrow(struct page_state *page, const struct principal *principal) {
    const struct principal_view view = {page->exit, &page->labels, &page->scope};
    if (principal->name[0]) snprintf(page->who, sizeof page->who, "%s", principal->name);
    return principal_narrow(principal, &view);
}

/* A hash of a TAXII client's name and of all inputs that decide which objects it is shown; 0: the request needs no key. */
static uint64_t shown_key(const struct page_state *page) {
    const uint64_t facts[] = {page->labels, page->versions, page->scope.any,
                              page->scope.only | (uint64_t)scope_given(&page->scope) << 1};
    uint8_t hash[HASH_BYTES];
    if (page->exit != POLICY_TAXII || page->versions == CONTROL_VERSION_GONE) return 0;
    hash_of(hash, "comity-shown", bytes_of_text(page->who), bytes_of(facts, sizeof facts));
    hash_of(hash, "comity-shown-types", bytes_of(hash, sizeof hash), bytes_of(page->types, page->type_count * sizeof *page->types));
    hash_of(hash, "comity-shown-ids", bytes_of(hash, sizeof hash), bytes_of(page->ids, page->id_count * sizeof *page->ids));
    return get_be64(hash) | 1;
}

enum err query_page(struct engine *engine, struct client *client, const struct frame *frame) {
    struct page_state *page = &query_client_of(client)->page;
    const struct ask_page *ask = frame->record;
    const uint64_t after_us = ask->after_us;
    uint64_t cursor = 0;
    *page = (struct page_state){0};
    if (!page_read(page, ask)) return server_refuse_as(client, ERR_FORMAT, "question.malformed");
    if (!page_narrow(page, &client->principal)) return server_refuse_as(client, ERR_DENIED, "exit.nothing");
    page->recalls = after_us > 0 && page->versions == CONTROL_VERSION_GONE;
    enum err err = page->recalls  ? tombstones_at(engine, after_us, &cursor)
                   : after_us > 0 ? store_cursor_at(engine->store, after_us, &cursor)
                                  : OK;
    for (size_t i = 0; i < page->id_count && err == OK; i++)
        err = found_add(&page->hits, engine, found_id(bytes_of_text(page->ids[i])));
    if (err != OK) {
        query_page_end(client);
        return err;
    }
    server_later(client, frame->tag, NULL);
    page->shown_key = page->id_count == 0 || after_us > 0 ? shown_key(page) : 0; /* single-object look-ups need no position */
    if (page->shown_key && cursor > 0) cursor = shown_from(engine, page->shown_key, cursor);
    if (cursor > page->after) page->after = cursor;
    page->began = page->after;
    page->active = true;
    if (page->exit == POLICY_BLOCKING) neverblock_fresh(engine);
    if (page->versions != CONTROL_VERSION_GONE) ledger_session_look(engine, client, page->exit, page->who);
    query_page_pump(engine, client);
    return OK;
}

void query_left(struct engine *engine, struct client *client) {
    query_feed_end(engine, client);
    query_page_end(client);
}
