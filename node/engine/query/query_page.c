/* The web process's queries on the stored pages: objects after a time or a cursor, in order of arrival, in batches of limited size.
   If `versions` is CONTROL_VERSION_GONE alone, the reply lists the withdrawals of the last month, and the cursor is a number of the
   withdrawal list. */
#include "node/base/clock.h"
#include "node/engine/runtime/runtime.h"
#include "node/control/requests_objects.h"
#include "node/control/page_record.h"
#include "node/engine/blocking/egress.h"
#include "node/engine/ledger/text_index.h"
#include "node/engine/sharing/shown.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/engine/objects/versions.h"
#include "node/engine/ownlog/owed.h"
#include "node/engine/query/turns.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/query/query.h"
#include "node/engine/objects/recall_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <inttypes.h>
#include <string.h>

#define HITS_MAX           4096 /* the most cursors that are examined for one id */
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
    page_record_write(&page->out, &record);
}

/* Sends at once, if the objects may be shown already: the client reads the first objects while the node searches for the next. */
static void out_send(struct engine *engine, struct client *client) {
    struct page_state *page = &query_client_of(client)->page;
    if (page->out.size > 0) server_answer(client, FRAME_ANSWER_PAGE, client->tag, bytes_of_buf(&page->out));
    buf_clear(&page->out);
    if (!ledger_access_holds(engine, client) && channel_flush(&client->channel) != OK) client->closing = true;
}

void query_page_end(struct client *client) {
    free(query_client_of(client)->page.hits);
    buf_free(&query_client_of(client)->page.out);
    buf_free(&query_client_of(client)->page.copy);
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
    struct policy_facts facts;
    struct verdict_reader reader;
};

/* Decodes an item as its publisher wrote it: a re-shared object stays in its wrapper, which no page shows. */
static bool view_of(struct object_view *out, const struct page_head *head, uint64_t cursor, struct bytes encoded) {
    out->head = *head;
    out->cursor = cursor;
    out->author = out->head.agency_id;
    out->via = NULL;
    out->encoded = encoded;
    out->verdict = (struct object_verdict){0};
    return item_decode(&out->item, encoded) == OK;
}

/* Adds one item to the reply, or skips it. False: the item does not fit, so more objects remain. */
static bool item_take(struct engine *engine, struct client *client, struct deciding *deciding, struct object_view *view) {
    struct page_state *page = &query_client_of(client)->page;
    const struct item *item = &view->item;
    unsigned versions = 0;
    if (((page->labels >> item->tlp) & 1) == 0 || !types_take(page, item->type) || !ids_take(page, item->id)) return true;
    if (owed_is_copy(engine, view->cursor)) return true;
    const struct egress leaving = egress_of(view, &page->scope);
    if (item->tlp == TLP_RED || !egress_allowed(engine, &deciding->facts, &leaving)) return true;
    if (page->versions != 0) {
        versions = versions_of(engine, view->cursor, &view->head, item, page->labels, &page->scope) &
                   (page->versions | ~(unsigned)PAGE_RECORD_COPIED);
        if ((versions & page->versions & ~(unsigned)PAGE_RECORD_COPIED) == 0) return true;
    }
    if (page->count == page->limit || page->bytes > CONTROL_PAGE_BYTES_MAX) return false;
    /* An earlier version has no verdict: the newest one speaks for the object. */
    const bool newest =
        page->versions != 0 ? (versions & CONTROL_VERSION_LAST) != 0 : claim_possible(item) && !versions_superseded(engine, view);
    if (newest || page->exit == POLICY_BLOCKING) verdict_attach(&deciding->reader, page->exit, view, NULL);
    if (page->out.size + view->encoded.size + TRUST_NAME_BYTES_MAX + RECORD_BYTES_FIXED > FRAME_BYTES) out_send(engine, client);
    record_put(engine, page, view, versions);
    page->count++;
    page->bytes += view->encoded.size;
    return true;
}

/* Processes the items of a stored page that come after `after`. False: more objects remain than fit. */
static bool page_take(struct engine *engine, struct client *client, struct deciding *deciding, const struct page *stored) {
    struct object_view view;
    struct page_state *page = &query_client_of(client)->page;
    struct page_head head = stored->head;
    bool retracted = revocation_hides(engine, head.node_id, head.seq);
    struct cursor walk = cursor_of(bytes_of_buf(&page->copy));
    struct bytes encoded;
    for (uint64_t cursor = head.cursor; block_frame_next(&walk, &encoded); cursor++) {
        if (cursor <= page->after) continue;
        page->looked++;
        bool good = view_of(&view, &head, cursor, encoded);
        if (good) labelmap_note(&engine->labels, cursor, view.item.tlp);
        if (good && !retracted && !item_take(engine, client, deciding, &view)) return false;
        page->after = cursor;
    }
    page->after = head.cursor + head.item_count - 1;
    labelmap_known(&engine->labels, page->from + 1, page->after + 1);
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
                                       .added_us = row->time_ms * 1000,
                                       .tlp = row->tlp,
                                       .versions = CONTROL_VERSION_GONE,
                                       .author = bytes_of_text(engine_agency_name(engine, row->author)),
                                       .encoded = bytes_of_buf(&encoded)};
    if (query_client_of(client)->page.out.size + page_record_bytes(&record) > FRAME_BYTES) out_send(engine, client);
    page_record_write(&query_client_of(client)->page.out, &record);
    query_client_of(client)->page.count++;
    buf_free(&text);
    buf_free(&encoded);
}

static bool on_tombstone(void *context, const struct tombstone_row *row) {
    struct tombstone_walk *walk = context;
    struct page_state *page = &query_client_of(walk->client)->page;
    walk->full = page->count == page->limit || page->looked == walk->turn;
    if (walk->full) return false;
    bool shown = ((page->labels >> row->tlp) & 1) != 0 && ((row->exits >> page->exit) & 1) != 0;
    page->looked++;
    if (shown && scope_takes(&page->scope, bytes_of(row->group, row->grouped ? HASH_BYTES : 0)))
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
        server_error(client, client->tag, err, "the withdrawal list cannot be read (%s)", err_text(err));
        query_page_end(client);
    } else if (!walk.full || page->count == page->limit || page->looked >= LOOKED_MAX) {
        page_done(engine, client, walk.full);
    }
}

/* --- objects --- */

static uint64_t types_where(const void *wanted, text_key_places *places, void *context) {
    const struct page_state *page = wanted;
    uint8_t room[TEXT_INDEX_TYPE_BYTES];
    uint64_t slices = 0;
    for (size_t i = 0; i < page->type_count; i++)
        slices |= places(context, text_index_type_key(bytes_of_text(page->types[i]), room));
    return slices;
}

/* Finds the next page that may contain matches. The page is copied, because looking up other versions may evict it from the
   cache. */
static enum err page_next(struct engine *engine, struct page_state *page, struct text_index_scan *types, struct page *stored) {
    uint64_t end = store_cursor_end(engine->store);
    uint64_t cursor = labelmap_skip(&engine->labels, page->after + 1, end, page->labels);
    if (page->type_count > 0) cursor = text_index_skip(types, cursor);
    if (cursor > page->after + 1) page->after = page->from = cursor - 1;
    enum err err = store_page_from(engine->store, cursor, stored);
    if (err == ERR_CORRUPT && stored->head.item_count > 0) {
        page->after = page->from = stored->head.cursor + stored->head.item_count - 1; /* damaged: the other pages are still good */
        return ERR_BUSY;
    }
    buf_clear(&page->copy);
    if (err == OK) buf_put(&page->copy, stored->plain);
    return err == OK ? buf_result(&page->copy) : err;
}

/* The next cursor to examine; 0 when there is none. */
static uint64_t next_cursor(struct page_state *page) {
    if (page->id_count == 0) return page->after + 1;
    size_t at = 0;
    while (at < page->hit_count && page->hits[at] <= page->after) at++;
    return at < page->hit_count ? page->hits[at] : 0;
}

/* If the request names ids, only the items with these ids are examined. */
static bool hit_take(struct engine *engine, struct client *client, struct deciding *deciding, uint64_t cursor) {
    struct object_view view;
    struct buf *copy = &query_client_of(client)->page.copy;
    struct page_head head;
    struct bytes encoded;
    bool fits = true;
    query_client_of(client)->page.looked++;
    if (store_item(engine->store, cursor, &head, &view.item, &encoded) == OK && !revocation_hides(engine, head.node_id, head.seq)) {
        buf_clear(copy);
        buf_put(copy, encoded);
        encoded = bytes_of_buf(copy);
        if (!copy->failed && view_of(&view, &head, cursor, encoded)) fits = item_take(engine, client, deciding, &view);
    }
    if (fits) query_client_of(client)->page.after = cursor;
    return fits;
}

/* Continues the reply for one turn; other requests run between turns. */
void query_page_pump(struct engine *engine, struct client *client) {
    struct deciding deciding;
    struct page_state *page = &query_client_of(client)->page;
    struct text_index_scan types = {.store = engine->store, .where = types_where, .wanted = page};
    uint64_t turn = page->looked + TURN_ITEMS;
    bool fits = true;
    enum err err = OK;
    if (page->versions == CONTROL_VERSION_GONE) {
        tombstones_pump(engine, client);
        return;
    }
    const struct verdict_turn verdicts = {page->exit, page->labels, &page->scope, page->after, &page->claims_goal};
    if (!verdict_reader_turn(&deciding.reader, engine, &client->principal, &verdicts)) return;
    policy_context_fill(&deciding.facts, engine, page->exit, NULL);
    while (fits && page->looked < LOOKED_MAX) {
        struct page stored;
        if (page->looked >= turn || channel_backlog(&client->channel) >= TURNS_BACKLOG_BYTES) return; /* continues later */
        uint64_t cursor = next_cursor(page);
        if (page->id_count > 0) {
            if (cursor == 0) break;
            fits = hit_take(engine, client, &deciding, cursor);
            continue;
        }
        err = page_next(engine, page, &types, &stored);
        if (err == ERR_BUSY) continue;
        if (err != OK) break;
        fits = page_take(engine, client, &deciding, &stored);
    }
    if (err == OK || err == ERR_NOT_FOUND) {
        page_done(engine, client, !fits || page->looked >= LOOKED_MAX);
        return;
    }
    server_error(client, client->tag, err, "a stored page cannot be read: it is damaged on disk");
    query_page_end(client);
}

/* --- the request --- */

static int cursors_compare(const void *a, const void *b) {
    uint64_t x, y;
    memcpy(&x, a, sizeof x);
    memcpy(&y, b, sizeof y);
    return x < y ? -1 : x > y;
}

static enum err hits_find(struct engine *engine, struct page_state *page) {
    static uint64_t cursors[HITS_MAX];
    for (size_t i = 0; i < page->id_count; i++) {
        size_t count = store_find_id(engine->store, bytes_of_text(page->ids[i]), cursors, HITS_MAX);
        uint64_t *grown = realloc(page->hits, (page->hit_count + count + 1) * sizeof *grown);
        if (!grown) return ERR_MEMORY;
        page->hits = grown;
        memcpy(page->hits + page->hit_count, cursors, count * sizeof *cursors);
        page->hit_count += count;
    }
    if (page->hit_count > 0) qsort(page->hits, page->hit_count, sizeof *page->hits, cursors_compare);
    return page->id_count > 0 ? store_find_result(engine->store) : OK;
}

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
    const uint64_t facts[] = {page->labels, page->versions, page->scope.any, page->scope.only};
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
    if (!page_read(page, ask)) return server_refuse(client, ERR_FORMAT, "the question is not well formed");
    if (!page_narrow(page, &client->principal)) return server_refuse(client, ERR_DENIED, PRINCIPAL_NOTHING);
    enum err err = after_us > 0 ? store_cursor_at(engine->store, after_us, &cursor) : OK;
    if (err == OK) err = hits_find(engine, page);
    if (err != OK) {
        query_page_end(client);
        return server_refuse(client, err, "the index or the pages cannot be read (%s): stop the node and run `comity rebuild`",
                             err_text(err));
    }
    server_later(client, frame->tag, NULL);
    page->shown_key = page->id_count == 0 || after_us > 0 ? shown_key(page) : 0; /* single-object look-ups need no position */
    if (page->shown_key && cursor > 0) cursor = shown_from(engine, page->shown_key, cursor);
    if (cursor > page->after) page->after = cursor;
    page->began = page->after;
    page->from = page->after;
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
