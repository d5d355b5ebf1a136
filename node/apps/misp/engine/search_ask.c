/* search_ask: answers ASK_MISP_SEARCH. Each request does one bounded piece of a search, and the reply says where the next
   begins, so the engine need keep nothing in between. */
#include "node/apps/misp/requests.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/misp/engine/catch_up.h"
#include "node/apps/misp/engine/feed_ask.h"
#include "node/apps/misp/engine/search_match.h"
#include "node/apps/misp/engine/search_plan.h"
#include "node/apps/misp/engine/unindexed.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/formats/json/document_map.h"

#include <stdlib.h>
#include <string.h>

#define BATCH 2048 /* the most candidate results that one request of a search sorts and examines */
/* the most attribute rows that one request of a search reads, unless ordering by time needs more */
#define PIECE_ROWS 50000
#define ROW_BYTES  1024 /* rows that are only passed over count as one for so much of their attributes' JSON */
/* the most objects that one request of a search reads; an event that was begun is still finished */
#define PIECE_LOADS 4096
#define PIECE_BYTES (256 * 1024) /* one request of a search stops when its reply has this many bytes of text */
/* minimum interval, in seconds, at which tools' sightings of one object are reported to its author */
#define SIGHTING_GAP 3600

/* A possible search result (an attribute, or an event in a search for events) that has passed those filters that can be tested
   without reading a stored object. */
struct candidate {
    struct misp_place place;
    struct misp_head *event;
    struct misp_row row;
};

struct piece {
    struct client *client;
    struct misp_catalogue *catalogue;
    struct search_terms *terms;
    struct search search;
    const struct ask_misp_search *ask;
    struct told_misp_search told;
    /* the candidates for the next results of the MISP search: those that come first in sort order after the position that the
       search has reached (told.after); at most 2 * BATCH */
    struct candidate *batch;
    size_t count, room;
    bool bounded; /* the batch of possible search results was full, so those that sort after `bound` were left out of it */
    struct misp_place bound;
    size_t rows_read, loads;
    struct buf out;
    const struct misp_head *described; /* the event of the attribute that was written last */
    struct buf description;            /* the JSON members by which each of its attributes names it */
};

/* --- the next candidates --- */

static int place_order(const struct misp_place *a, const struct misp_place *b) {
    if (a->time_s != b->time_s) return a->time_s < b->time_s ? -1 : 1;
    if (a->event != b->event) return a->event < b->event ? -1 : 1;
    if (a->cursor != b->cursor) return a->cursor < b->cursor ? -1 : 1;
    return a->attribute < b->attribute ? -1 : a->attribute > b->attribute;
}

static int candidate_order(const void *a, const void *b) {
    return place_order(&((const struct candidate *)a)->place, &((const struct candidate *)b)->place);
}

static void batch_sort(struct piece *piece) {
    if (piece->count > 1) qsort(piece->batch, piece->count, sizeof *piece->batch, candidate_order);
    if (piece->count <= BATCH) return;
    piece->count = BATCH;
    piece->bounded = true;
    piece->bound = piece->batch[BATCH - 1].place;
}

static void candidate_add(struct piece *piece, const struct candidate *candidate) {
    if (place_order(&candidate->place, &piece->told.after) <= 0) return;
    if (piece->bounded && place_order(&candidate->place, &piece->bound) > 0) return;
    struct candidate *batch = array_room(piece->batch, piece->count, &piece->room, sizeof *batch);
    piece->search.failed |= !batch;
    if (!batch) return;
    piece->batch = batch;
    batch[piece->count++] = *candidate;
    if (piece->count == 2 * BATCH) batch_sort(piece);
}

static enum err rows_read(struct piece *piece, const struct misp_head *event, struct misp_rows *out) {
    const struct found among = {piece->terms->cursors, piece->terms->cursor_count};
    const enum err err =
        catalogue_rows_read(piece->search.engine, piece->catalogue, event, piece->terms->indexed ? &among : NULL, out);
    piece->rows_read += piece->terms->indexed ? event->bytes / ROW_BYTES : out->count;
    return err;
}

static enum err rows_add(struct piece *piece, struct misp_head *event) {
    struct misp_rows rows = {0};
    const enum err err = rows_read(piece, event, &rows);
    for (size_t i = 0; err == OK && i < rows.count; i++) {
        const struct misp_row *row = &rows.list[i];
        const struct misp_place place = {piece->search.query->by_time ? row->changed_s : 0, event->number, row->cursor,
                                         (uint64_t)row->index << 32 | get_be32(row->uuid + UUID_BYTES - 4)};
        /* In the order by time only a full batch ends the gathering, so there the other filters are applied afterwards. */
        const bool wanted = piece->search.query->by_time ? misp_period_has(piece->search.query->attribute_time, row->changed_s)
                                                         : search_row(&piece->search, event, row);
        if (wanted) candidate_add(piece, &(struct candidate){place, event, *row});
    }
    free(rows.list);
    return err;
}

/* Collects the next possible results of a MISP search, in sort order. Whole events can be skipped by their times: all attributes of
   an event changed between its creation (made_s) and its last change (changed_s), and events with higher numbers were not created
   earlier. */
static enum err batch_gather(struct piece *piece) {
    const struct misp_catalogue *catalogue = piece->catalogue;
    const struct misp_place *after = &piece->told.after;
    const bool by_time = piece->search.query->by_time;
    enum err err = OK;
    size_t at = by_time || after->event == 0 ? 0 : catalogue_after(catalogue, after->event - 1);
    const struct search_terms *terms = piece->terms;
    piece->count = 0;
    piece->bounded = false;
    const struct misp_cursors *spans = terms->indexed ? catalogue_overview(piece->catalogue)->spans : NULL;
    for (; at < catalogue->count && err == OK; at++) {
        if (spans && !search_terms_between(terms, spans[at].low, spans[at].high)) continue;
        struct misp_head *event = catalogue->heads[at];
        const struct misp_place first = {by_time ? event->made_s : 0, event->number, 0, 0};
        const struct misp_place last = {by_time ? event->changed_s : 0, event->number, UINT64_MAX, UINT64_MAX};
        if (piece->bounded && place_order(&first, &piece->bound) > 0) break;
        if (place_order(&last, after) <= 0 || !search_event(&piece->search, event)) continue;
        if (piece->search.query->kind == MISP_QUERY_EVENTS)
            candidate_add(piece, &(struct candidate){.place = last, .event = event});
        else
            err = rows_add(piece, event);
        /* In the order by event, what is gathered first comes first. So no more is gathered before that is used. */
        if (!by_time && !piece->bounded && (piece->count > 0 || piece->rows_read >= PIECE_ROWS)) {
            piece->bounded = true;
            piece->bound = last;
        }
    }
    batch_sort(piece);
    return err;
}

/* --- what happens to a result --- */

static bool event_has_match(struct piece *piece, struct misp_head *event, enum err *err) {
    struct misp_rows rows = {0};
    const size_t before = piece->rows_read;
    bool found = false;
    if (!search_needs_attributes(piece->search.query)) return true;
    *err = rows_read(piece, event, &rows);
    /* reading 16 attribute rows counts as much towards the request's work limit as reading one object */
    piece->loads += (piece->rows_read - before) / 16;
    for (size_t i = 0; *err == OK && i < rows.count && !found; i++) {
        if (!search_row(&piece->search, event, &rows.list[i])) continue;
        piece->loads++;
        found = search_attribute(&piece->search, &rows.list[i]);
    }
    free(rows.list);
    return found;
}

static void event_describe(struct piece *piece, struct misp_head *event) {
    char uuid[UUID_CHARS + 1];
    buf_clear(&piece->description);
    struct json_out json = json_out_of(&piece->description);
    uuid_text(uuid, event->uuid);
    json_out_keys(&json, KEY("event_uuid", uuid));
    json_out_key(&json, "Event");
    json_out_object(&json);
    event_members(&json, piece->search.offer, event, &SEARCH_AUDIENCE);
    json_out_object_end(&json);
    piece->search.failed |= piece->description.failed;
    piece->described = event;
}

static void attribute_write(struct piece *piece, const struct candidate *found) {
    struct json_out json = json_out_of(&piece->out);
    json.comma = true;
    json_out_object(&json);
    event_row_write(&json, &found->row, found->row.deleted ? NULL : &piece->search.attribute, misp_decimal_id(found->event->uuid));
    if (piece->described != found->event) event_describe(piece, found->event);
    json_out_raw(&json, bytes_of_buf(&piece->description));
    json_out_object_end(&json);
}

/* A value stays on its line: its author could otherwise add lines of their choice to a firewall's list. */
static void line_write(struct buf *out, struct bytes value) {
    for (size_t i = 0; i < value.size; i++)
        if (value.data[i] < ' ')
            buf_put_format(out, "\\x%02x", value.data[i]);
        else
            buf_put_u8(out, value.data[i]);
    buf_put_u8(out, '\n');
}

/* Tells an object's author that a tool reported a sighting of the object through MISP's API, under the same conditions as `comity
   match --tell`. A tool reports every matching log line, so the author is told about one object at most once an hour. */
static void sighting_tell(struct piece *piece, const struct candidate *found) {
    struct engine *engine = piece->search.engine;
    const struct object_view *view = &piece->search.offer->object.view;
    struct misp_sighted *last = &misp_catalogues_of(engine)->sighted[view->cursor % CATALOGUE_SIGHTED];
    const uint64_t now_s = engine_wall_ms(engine) / 1000;
    uint64_t total;
    if (offer_never_blocked(piece->search.offer, found->row.index) || !sighting_may_tell(engine, view)) return;
    if (last->cursor != view->cursor || now_s - last->told_s >= SIGHTING_GAP) {
        const struct misp_sighted now = {view->cursor, now_s};
        if (sighting_count(engine, view, SIGHTING_SEEN, 1, &total) != OK) return;
        *last = now;
        ledger_act(engine, NULL, piece->client, "observed tell", "1 objects");
    }
    piece->told.reported++;
}

static void result_take(struct piece *piece, const struct candidate *found) {
    piece->told.taken++;
    if (piece->search.query->as_text)
        line_write(&piece->out, piece->search.attribute.value);
    else if (piece->search.query->kind == MISP_QUERY_ATTRIBUTES)
        attribute_write(piece, found);
    if (piece->search.query->kind == MISP_QUERY_EVENTS) buf_put_raw(&piece->out, found->event->uuid, UUID_BYTES);
    if (piece->search.query->kind != MISP_QUERY_SIGHTING) return;
    buf_put_raw(&piece->out, found->row.uuid, UUID_BYTES);
    buf_put_raw(&piece->out, found->event->uuid, UUID_BYTES);
    sighting_tell(piece, found);
}

static bool all_taken(const struct piece *piece) { return piece->ask->take > 0 && piece->told.taken == piece->ask->take; }

static bool piece_full(const struct piece *piece) {
    return all_taken(piece) || piece->loads >= PIECE_LOADS || piece->out.size >= PIECE_BYTES;
}

static enum err batch_work(struct piece *piece) {
    struct told_misp_search *told = &piece->told;
    enum err err = OK;
    size_t at = 0;
    for (; at < piece->count && err == OK; at++) {
        const struct candidate *each = &piece->batch[at];
        if (piece_full(piece)) break;
        told->after = each->place;
        piece->loads++;
        const bool passes = piece->search.query->kind == MISP_QUERY_EVENTS ? event_has_match(piece, each->event, &err)
                                                                           : search_row(&piece->search, each->event, &each->row) &&
                                                                                 search_attribute(&piece->search, &each->row);
        if (passes && told->skipped < piece->ask->skip)
            told->skipped++;
        else if (passes)
            result_take(piece, each);
    }
    if (at == piece->count && piece->bounded) told->after = piece->bound;
    told->more = at < piece->count || piece->bounded;
    return err == OK && (piece->search.failed || piece->out.failed) ? ERR_MEMORY : err;
}

static enum err batches_work(struct piece *piece) {
    enum err err;
    do {
        err = batch_gather(piece);
        if (err == OK) err = batch_work(piece);
    } while (err == OK && piece->told.more && !piece->search.query->by_time && !piece_full(piece) && piece->rows_read < PIECE_ROWS);
    return err;
}

/* --- the request --- */

/* Brings the catalogue as far as the search needs it. Only the objects with the values count for a look-up of attributes. */
static enum err catalogue_ready(struct engine *engine, struct piece *piece) {
    struct search *search = &piece->search;
    enum catch_up state = CATCH_UP_MORE;
    struct search_terms *terms = piece->terms;
    enum err err = OK;
    const bool look_up = terms->indexed && terms->query.kind != MISP_QUERY_EVENTS && terms->cursor_count <= CATCH_UP_OBJECTS_MAX;
    const bool ahead = look_up && catch_up_far(engine, piece->catalogue);
    if (!ahead) {
        err = catch_up(engine, piece->catalogue, store_cursor_end(engine->store), &state);
    } else if (!piece->ask->waited || terms->entered != piece->catalogue->view.key) {
        terms->entered = piece->catalogue->view.key;
        err = catch_up_objects(engine, piece->catalogue, terms->cursors, terms->cursor_count);
    }
    search->rejudge = state != CATCH_UP_CURRENT;
    /* A search that has begun goes on although objects arrive. But one that began as a look-up may now have too many. */
    const bool goes_on = err == OK && piece->ask->waited && !catch_up_first(piece->catalogue);
    piece->told.current =
        err == OK && (ahead || state == CATCH_UP_CURRENT || goes_on || catch_up_complete(engine, piece->catalogue));
    return err;
}

static enum err piece_make(struct engine *engine, struct piece *piece) {
    struct misp_view view;
    enum err err = misp_view_read(&view, engine, piece->client, &(struct misp_choice){0});
    if (err != OK) return err;
    err = catalogue_open(engine, &view, &piece->catalogue);
    neverblock_fresh(engine);
    bool whole = true;
    if (err == OK && piece->terms->indexed && !piece->terms->planned) err = unindexed_read(engine, &whole);
    if (err == OK && !whole) return OK; /* not current: the client asks again */
    if (err == OK) err = search_terms_find(engine, piece->terms);
    if (err == OK) err = search_plan(engine, piece->catalogue, piece->terms);
    if (err == OK) err = search_begin(&piece->search, engine, piece->catalogue, piece->terms);
    if (err == OK) err = catalogue_ready(engine, piece);
    if (err == OK && piece->told.current) {
        event_read_shown(piece->catalogue);
        if (piece->search.offer) err = batches_work(piece);
    }
    return err == OK ? OK : server_refuse_as(piece->client, err, "misp.search-failed", WITH(why, err_text(err)));
}

enum err misp_search_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_misp_search *ask = frame->record;
    if (ask->kind == MISP_QUERY_SIGHTING && !principal_sights(engine, client))
        return server_refuse_as(client, ERR_DENIED, "misp.sightings-right");
    struct piece *piece = calloc(1, sizeof *piece);
    if (!piece) return ERR_MEMORY;
    piece->client = client;
    piece->ask = ask;
    piece->told.after = ask->after;
    enum err err = search_terms_take(engine, ask, &piece->terms);
    if (err == OK)
        err = piece_make(engine, piece);
    else if (err != ERR_MEMORY)
        err = server_refuse_as(client, err, "misp.search-invalid", WITH(why, piece->terms->query.why));
    if (err == OK) {
        if (piece->told.current && !ask->waited) ledger_session_look(engine, client, POLICY_LIST, client->principal.name);
        if (piece->told.taken > 0 && ask->kind != MISP_QUERY_EVENTS)
            ledger_session_shown(engine, client, POLICY_LIST, client->principal.name, piece->told.taken);
        misp_text_send(client, frame->tag, &piece->out);
        server_record(client, FRAME_ANSWER_DONE, frame->tag, told_misp_search_schema(), &piece->told);
    }
    search_end(&piece->search);
    if (err == OK && (!piece->told.current || (piece->told.more && !all_taken(piece)))) search_terms_keep(engine, &piece->terms);
    search_terms_free(piece->terms);
    buf_free(&piece->description);
    free(piece->batch);
    buf_free(&piece->out);
    free(piece);
    return err;
}
