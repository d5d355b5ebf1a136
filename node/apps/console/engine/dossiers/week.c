/* "week": the figures of the console's page The week. One pass decides which figures an object or a sighting counts for, and either
   sums them or lists one, so a figure and its list cannot differ. */
#include "crypto/units.h"
#include "node/apps/console/requests.h"
#include "node/apps/console/engine/dossiers/reading.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/title.h"
#include "node/engine/sharing/inquiries/sighting_published.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOOKED_MAX 2048 /* items or sightings in one step; other requests run between the steps */
#define LISTED_MAX 200
#define NAME_BYTES 128

struct sum {
    const char *figure;
    char agency[NAME_BYTES];
    uint64_t week, count;
};

struct counting {
    const struct ask_week *ask;
    struct reading *reading;
    uint64_t since_ms, until_ms;
    struct sum *sums;
    size_t count, capacity;
    struct document_rows listed;
    struct buf concerns, text;
};

static bool is_own(const struct counting *counting, const uint8_t *agency_id) {
    return memcmp(agency_id, counting->reading->engine->agency_id, AGENCY_ID_BYTES) == 0;
}

static void object_list(struct counting *counting, const char *agency, uint64_t at_ms) {
    struct reading *reading = counting->reading;
    const struct item *item = &reading->view.item;
    buf_clear(&counting->text);
    if (item->observable_count > 0) observable_text(&counting->text, item->observables[0]);
    const char *title = TITLE_OF(item);
    const bool valued = bytes_equal_text(bytes_of_buf(&counting->text), title);
    document_row(&counting->listed, KEY("agency", agency), KEY("at_ms", at_ms), KEY("id", item->id), KEY("title", title),
                 KEY("tlp", tlp_name(item->tlp)), KEY("type", item->type), KEY("valued", valued));
}

/* The object in reading->view counts for this figure. */
static void count(struct counting *counting, const char *figure, const char *agency, uint64_t at_ms) {
    const struct ask_week *ask = counting->ask;
    const uint64_t week = (counting->until_ms - 1 - at_ms) / WEEK_MS;
    if (ask->figure.size > 0) {
        if (bytes_equal_text(ask->figure, figure) && (ask->agency.size == 0 || bytes_equal_text(ask->agency, agency)))
            object_list(counting, agency, at_ms);
        return;
    }
    size_t at = counting->count;
    for (; at > 0; at--) {
        struct sum *sum = &counting->sums[at - 1];
        if (sum->week != week || strcmp(sum->figure, figure) != 0 || strcmp(sum->agency, agency) != 0) continue;
        sum->count++;
        return;
    }
    struct sum *grown = array_room(counting->sums, counting->count, &counting->capacity, sizeof *grown);
    if (!grown) {
        counting->reading->err = ERR_MEMORY;
        return;
    }
    counting->sums = grown;
    grown[counting->count] = (struct sum){.figure = figure, .week = week, .count = 1};
    snprintf(grown[counting->count++].agency, NAME_BYTES, "%s", agency);
}

static bool wanted(const struct counting *counting, const char *figure) {
    return counting->ask->figure.size == 0 || bytes_equal_text(counting->ask->figure, figure);
}

static void object_count(struct counting *counting) {
    struct reading *reading = counting->reading;
    const struct object_view *view = &reading->view;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    char author[NAME_BYTES];
    const bool own = is_own(counting, view->author), indicator = bytes_equal_text(view->item.type, "indicator");
    snprintf(author, sizeof author, "%s", reading_author(reading));
    if (indicator && own) count(counting, "published", author, view->head.arrived_ms);
    if (indicator && wanted(counting, "blocked") &&
        verdict_word_of(verdict_of_report(&reading->verdicts, view, reasons, NULL)) == VERDICT_BLOCK)
        count(counting, "blocked", author, view->head.arrived_ms);
    if (!own && (concerns_names_us(reading->engine, &view->item) ||
                 concerns_marked(&counting->concerns, store_id_mark(reading->engine->store, view->item.id))))
        count(counting, "concerns", author, view->head.arrived_ms);
}

/* Each of these two does one step, and returns where the next begins; 0 at the end. */
static uint64_t objects_count(struct counting *counting) {
    struct reading *reading = counting->reading;
    struct walk walk = {.engine = reading->engine,
                        .depth = WALK_OBJECTS,
                        .before = counting->ask->before,
                        .backwards = true,
                        .past_damage = true,
                        .items_max = LOOKED_MAX};
    bool early = false;
    concerns_marks(reading->engine, &counting->concerns, &reading->client->principal);
    while (!early && counting->listed.count < LISTED_MAX && walk_next(&walk, &reading->view)) {
        const struct page_head *head = &reading->view.head;
        early = head->added_us / 1000 < counting->since_ms; /* unlike the time of arrival, this never goes back */
        if (head->arrived_ms < counting->since_ms || head->arrived_ms >= counting->until_ms)
            walk_page_skip(&walk);
        else if (sight_shows(&reading->sight, &reading->view))
            object_count(counting);
    }
    walk_leave(&walk);
    return early || walk.done || walk.before <= 1 ? 0 : walk.before;
}

static uint64_t sightings_count(struct counting *counting) {
    struct reading *reading = counting->reading;
    struct engine *engine = reading->engine;
    struct sighting_told row;
    size_t at = (size_t)counting->ask->before;
    for (size_t looked = 0; looked < LOOKED_MAX && counting->listed.count < LISTED_MAX; at++) {
        if ((at = dialogue_next(engine, &dialogue_sightings, at, NULL, 0, &row)) == SIZE_MAX) return 0;
        const struct sighting *seen = &row.sighting;
        const bool by_us = is_own(counting, row.agency_id);
        if (sighting_stricter_label(&row) != TLP_NONE) continue;
        if (seen->kind != SIGHTING_SEEN || seen->total == 0 || by_us == is_own(counting, seen->author)) continue;
        if (seen->first_ms < counting->since_ms || seen->first_ms >= counting->until_ms) continue;
        looked++;
        if (object_view_newest(engine, &reading->view, seen->object_id, seen->author) != OK) continue;
        if (!reading_at(reading, reading->view.cursor)) continue;
        count(counting, by_us ? "seen-here" : "seen-there",
              by_us ? reading_author(reading)
                    : sighting_reporter(engine, &reading->view, row.agency_id, (char[2 * AGENCY_ID_BYTES + 1]){0}),
              seen->first_ms);
    }
    return at;
}

enum err week_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_week *ask = frame->record;
    struct counting counting = {.ask = ask, .reading = reading_new(engine, client)};
    struct document_rows sums = {0};
    struct buf document = {0};
    if (!counting.reading) return ERR_MEMORY;
    counting.until_ms = ask->until_ms ? ask->until_ms : engine_wall_ms(engine) + 1;
    counting.since_ms = counting.until_ms > ask->weeks * WEEK_MS ? counting.until_ms - ask->weeks * WEEK_MS : 0;
    const uint64_t cursor = ask->sightings ? sightings_count(&counting) : objects_count(&counting);
    for (const struct sum *sum = counting.sums; sum < counting.sums + counting.count; sum++)
        document_row(&sums, KEY("agency", sum->agency), KEY("count", sum->count), KEY("figure", sum->figure),
                     KEY("week", sum->week));
    document_map(&document, KEY("cursor", cursor), KEY("objects", &counting.listed), KEY("sums", &sums));
    if (counting.listed.count > 0 || client->principal.session == 0) {
        ledger_access(engine, client, "week");
        ledger_client_of(client)->look.shown += counting.listed.count;
    } else {
        accounts_look(engine, client, "week");
    }
    free(counting.sums);
    struct buf *const buffers[] = {&counting.listed.values, &counting.concerns, &counting.text, &sums.values};
    for (size_t i = 0; i < countof(buffers); i++) buf_free(buffers[i]);
    document.failed |= reading_end(counting.reading) != OK;
    return server_document(client, frame->tag, &document);
}
