#include "node/apps/misp/engine/guest_fetch.h"

#include "node/apps/misp/engine/feed_ask.h"
#include "node/control/requests_objects.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/recall/receipts/passed_on.h"
#include "node/engine/sharing/publish/event_memory.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/store/read_failures.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TURN_ROWS 512

/* --- the record --- */

static void outdated_drop(struct engine *engine, struct misp_catalogue *catalogue, struct misp_row *row) {
    guest_tally_add(engine, &catalogue->tally, catalogue_guest(catalogue), row->outdated.item, true);
    if (row->outdated.report != 0)
        guest_tally_add(engine, &catalogue->tally, catalogue_guest(catalogue), row->outdated.report, true);
    row->outdated.item = row->outdated.report = 0;
}

/* Counts the object at this cursor as fetched, unless `*item` says that it is. */
static void got_count(struct engine *engine, struct misp_catalogue *catalogue, uint64_t *item, uint64_t cursor) {
    if (*item == 0 && cursor != 0 && (*item = guest_item_of(engine, cursor)) != 0)
        guest_tally_add(engine, &catalogue->tally, catalogue_guest(catalogue), *item, false);
}

void guest_fetch_outdate(struct engine *engine, struct misp_catalogue *catalogue, struct misp_row *row) {
    if (row->got.item == 0) return;
    /* Of two earlier states, the later one stands for both. */
    if (row->got.report == 0) {
        row->got.report = row->outdated.report;
        row->outdated.report = 0;
    }
    if (row->outdated.item != 0) outdated_drop(engine, catalogue, row);
    row->outdated = (struct misp_held){row->got.item, row->got.report, row->got.ways | row->outdated.ways};
    row->got = (struct misp_held){};
}

static unsigned ways_new(const struct misp_row *row, unsigned ways) {
    return row->deleted ? 0 : ways & (row->kinds | MISP_WAY_EVENT) & ~row->got.ways;
}

static void ledger_tell(struct engine *engine, const struct client *client, const struct misp_head *event, unsigned ways,
                        uint64_t count, const char *what) {
    char uuid[UUID_CHARS + 1], about[UUID_CHARS + 80];
    uuid_text(uuid, event->uuid);
    snprintf(about, sizeof about, "%" PRIu64 " %s of the event %s%s", count, what, uuid,
             ways == MISP_WAY_EVENT ? "" : ", in a list");
    if (count > 0) ledger_act(engine, nullptr, client, "guest fetch", about);
}

/* Most fetches of a list change nothing, and then write nothing. */
static enum err has_news(struct engine *engine, const struct misp_catalogue *catalogue, const struct misp_head *event,
                         unsigned ways, bool *news) {
    struct misp_rows rows;
    const enum err err = catalogue_rows_read(engine, catalogue, event, nullptr, &rows);
    *news = ways == MISP_WAY_EVENT && event->labels == 0 && !event->emptied;
    for (size_t i = 0; err == OK && i < rows.count && !*news; i++) *news = ways_new(&rows.list[i], ways) != 0;
    free(rows.list);
    return err;
}

enum err guest_fetch_begin(struct engine *engine, const struct client *client, struct misp_catalogue *catalogue,
                           struct misp_head *event, unsigned ways) {
    uint64_t count = 0;
    bool news;
    const enum err err = has_news(engine, catalogue, event, ways, &news);
    if (err != OK || !news) return err;
    struct misp_rows *rows = catalogue_rows(engine, catalogue, event);
    const struct read_mark mark = store_read_mark(engine->store);
    for (size_t i = 0; rows && i < rows->count; i++) {
        struct misp_row *row = &rows->list[i];
        if (ways_new(row, ways) == 0) continue;
        got_count(engine, catalogue, &row->got.item, row->cursor);
        if (row->got.item == 0) continue; /* its object has just gone, and is not sent */
        if (ways & MISP_WAY_EVENT) got_count(engine, catalogue, &row->got.report, row->report);
        row->got.ways |= ways_new(row, ways);
        row->fresh = false;
        count++;
    }
    if (catalogue->err == OK) catalogue->err = store_read_since(engine->store, mark);
    event->rows_changed = true;
    event->fetched |= ways == MISP_WAY_EVENT;
    event->emptied |= ways == MISP_WAY_EVENT && event->labels == 0;
    catalogue->overview.known = false;
    ledger_tell(engine, client, event, ways, count, "attributes");
    return catalogue_save(engine, catalogue);
}

static void event_delivered(struct engine *engine, const struct client *client, struct misp_catalogue *catalogue,
                            struct misp_head *event, const struct ask_guest_delivered *ask) {
    struct misp_rows *rows = event && event->outdated ? catalogue_rows(engine, catalogue, event) : nullptr;
    uint64_t count = 0;
    for (size_t i = 0; rows && i < rows->count; i++) {
        struct misp_row *row = &rows->list[i];
        if (!(row->outdated.ways & ask->ways) || row->changed_s > ask->stamp_s) continue;
        row->outdated.ways &= ~ask->ways;
        if (row->outdated.ways == 0) outdated_drop(engine, catalogue, row);
        event->rows_changed = true;
        count++;
    }
    if (rows) ledger_tell(engine, client, event, ask->ways, count, "deletions or corrections");
}

/* Null: the guest is not admitted, or its catalogue cannot be read. */
static struct misp_catalogue *catalogue_of(struct engine *engine, struct client *client, enum err *err) {
    struct misp_catalogue *catalogue = nullptr;
    struct misp_view view;
    *err = misp_view_read(&view, engine, client, &(struct misp_choice){});
    if (*err == OK) *err = catalogue_open(engine, &view, &catalogue);
    return *err == OK ? catalogue : nullptr;
}

enum err guest_ask_delivered(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_guest_delivered *ask = frame->record;
    enum err err;
    struct misp_catalogue *catalogue = catalogue_of(engine, client, &err);
    if (!catalogue) return err;
    if (ask->ways == MISP_WAY_EVENT) event_delivered(engine, client, catalogue, catalogue_event(catalogue, ask->uuid), ask);
    for (size_t i = 0; !(ask->ways & MISP_WAY_EVENT) && i < catalogue->count; i++)
        event_delivered(engine, client, catalogue, catalogue->heads[i], ask);
    if (catalogue->listed_count > 0 || catalogue->err != OK) {
        catalogue->overview.known = false;
        err = catalogue_save(engine, catalogue);
        passed_on_guests_moved(engine);
    }
    return err == OK ? server_counts(client, frame->tag, nullptr, 0) : err;
}

/* --- what it reads --- */

enum err guest_ask_known(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes uuids = ((const struct ask_guest_known *)frame->record)->uuids;
    SCOPED struct buf times = {}, room = {};
    enum err err;
    const struct misp_catalogue *catalogue = catalogue_of(engine, client, &err);
    for (size_t at = 0; catalogue && err == OK && at + UUID_BYTES <= uuids.size; at += UUID_BYTES) {
        const struct misp_head *event = catalogue_event(catalogue, uuids.data + at);
        struct event_state pushed;
        uint8_t turned[UUID_BYTES];
        bool found;
        list_uuid_turn(memcpy(turned, uuids.data + at, UUID_BYTES), guest_list(catalogue_guest(catalogue)));
        err = event_memory_get(engine, turned, &pushed, &room, &found);
        buf_put_u64(&times, err == OK && found ? pushed.timestamp : event && guest_fetch_listed(event) ? MISP_GUEST_ECHO : 0);
    }
    if (err == OK) err = buf_result(&times);
    if (err != OK) return err;
    misp_text_send(client, frame->tag, &times);
    return server_counts(client, frame->tag, nullptr, 0);
}

/* An emptied event has lost the tags by which the guest's rules have selected it. It comes bare, which every rule lets pass. */
void guest_fetch_line(struct buf *out, struct offer *offer, struct misp_head *event, bool described) {
    static const struct misp_audience audience = {.others = true, .published = true, .api = true, .guest = true};
    char uuid[UUID_CHARS + 1], creator[UUID_CHARS + 1];
    struct json_out json = json_out_of(out);
    uuid_text(uuid, event->uuid);
    misp_made_uuid(creator, MISP_UUID_ORGANISATION, bytes_of_text(engine_agency_name(offer->engine, event->author)),
                   bytes_of(nullptr, 0));
    json_out_object(&json);
    json_out_key(&json, "id");
    json_out_digits(&json, event->number);
    json_out_keys(&json, KEY("uuid", uuid), KEY("sighting_timestamp", "0"), KEY("published", (bool)true),
                  KEY("orgc_uuid", creator));
    if (described && event->labels != 0) {
        event_facts(&json, offer, event, &audience);
    } else {
        json_out_key(&json, "timestamp");
        json_out_digits(&json, event_time_s(event, &audience));
    }
    json_out_object_end(&json);
    buf_put_u8(out, '\n');
}

bool guest_fetch_values(struct event_writing *writing, struct offer *offer, unsigned kinds, struct buf *out) {
    struct event_reading *reading = &writing->reading;
    const struct item *item = &offer->object.view.item;
    for (size_t i = 0; i < TURN_ROWS && reading->at < reading->rows.count; i++, reading->at++) {
        const struct misp_row *row = &reading->rows.list[reading->at];
        const bool judged = offer->shown == row->cursor;
        if (row->deleted || !(row->kinds & kinds) || !offer_shown_at(offer, row->cursor)) continue;
        if (!judged) (void)offer_judge(offer);
        for (size_t k = 0; k < item->observable_count; k++) {
            if (!(row->kinds & kinds & 1u << item->observables[k].kind) || !offer_blocks(offer, row->index, k)) continue;
            out->failed |= blocklist_change_write(out, &(struct blocklist_change){1, item->observables[k]}) != OK;
            writing->shown++;
        }
    }
    return reading->at == reading->rows.count;
}
