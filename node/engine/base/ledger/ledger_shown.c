#include "node/engine/base/ledger/ledger_shown.h"

#include "crypto/units.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/references.h"

#include <stdlib.h>
#include <string.h>

#define VERSIONS_MAX 64      /* of one id */
#define LISTED_MAX   1000000 /* sights that are remembered; with more, some are recorded twice in an hour */
#define PACK_STR8    0xd9    /* begins a text of 32 to 255 bytes, as each id is */

void ledger_shown(struct engine *engine, struct client *client, uint64_t cursor) {
    struct ledger_access *look = &ledger_client_of(client)->look;
    ledger_access_room(engine, client);
    buf_put_raw(&look->places, &cursor, sizeof cursor);
    if (look->places.failed) engine_fail(engine, "out of memory for a row of the ledger");
}

void ledger_shown_free(struct engine *engine) { hashtable_free(&ledger_of(engine)->listed); }

/* --- replies --- */

static void ids_note(struct engine *engine, struct client *client, struct bytes document) {
    uint64_t cursors[VERSIONS_MAX];
    for (size_t at = 0; at + 2 < document.size; at++) {
        const struct bytes text = bytes_of(document.data + at + 2, document.data[at + 1]);
        if (document.data[at] != PACK_STR8 || text.size > document.size - at - 2 || !references_is_id(text)) continue;
        for (size_t i = store_find_id(engine->store, text, cursors, VERSIONS_MAX); i-- > 0;)
            ledger_shown(engine, client, cursors[i]);
    }
}

static void frames_note(struct engine *engine, struct client *client, struct bytes frames) {
    struct frame frame;
    for (size_t used; frame_parse(frames, &frame, &used) == OK; frames = bytes_of(frames.data + used, frames.size - used)) {
        struct pack_reader object = pack_reader_of(frame.body); /* a struct told_object begins with its cursor */
        if (frame.type == FRAME_ANSWER_DOCUMENT) ids_note(engine, client, frame.body);
        if (frame.type == FRAME_ANSWER_OBJECT && pack_read_array(&object) > 0)
            ledger_shown(engine, client, pack_read_uint(&object));
    }
}

/* An open page asks for its lists again and again. Keeps those places that are new to the session, and returns their number. */
static size_t news_keep(struct engine *engine, struct client *client) {
    struct ledger *ledger = ledger_of(engine);
    struct buf *places = &ledger_client_of(client)->look.places;
    uint64_t *cursors = (uint64_t *)(void *)places->data;
    size_t kept = 0;
    if (engine_monotonic_ms(engine) >= ledger->listed_until_ms || ledger->listed.count >= LISTED_MAX) {
        hashtable_free(&ledger->listed);
        ledger->listed_until_ms = engine_monotonic_ms(engine) + HOUR_MS;
    }
    for (size_t i = 0; i < places->size / sizeof *cursors; i++) {
        const uint64_t sight[] = {client->principal.session, cursors[i]};
        if (hashtable_note(&ledger->listed, hashtable_hash(bytes_of(sight, sizeof sight))) != ERR_EXISTS)
            cursors[kept++] = cursors[i];
    }
    places->size = kept * sizeof *cursors;
    return kept;
}

void ledger_shown_turn(struct engine *engine, struct client *client, size_t queued) {
    struct ledger_access *look = &ledger_client_of(client)->look;
    const struct buf *out = &client->channel.out;
    const bool user = (client->principal.role & BY_USERS) != 0;
    if (queued > 0 && (user || look->questions > 0)) frames_note(engine, client, bytes_of(out->data + out->size - queued, queued));
    if (look->questions > 0) return;
    look->shown = user ? news_keep(engine, client) : 0;
    if (look->shown > 0)
        ledger_access(engine, client, "listed");
    else
        buf_clear(&look->places);
}

/* --- rows --- */

static int ascending(const void *one, const void *other) {
    const uint64_t a = *(const uint64_t *)one, b = *(const uint64_t *)other;
    return (a > b) - (a < b);
}

void ledger_places_put(struct buf *details, uint64_t *list, size_t count) {
    SCOPED struct buf runs = {0};
    uint32_t numbers = 0;
    if (count == 0) return;
    qsort(list, count, sizeof *list, ascending);
    for (size_t first = 0, last = 0; first < count; first = ++last, numbers += 2) {
        while (last + 1 < count && list[last + 1] <= list[last] + 1) last++;
        pack_write_uint(&runs, list[first]);
        pack_write_uint(&runs, list[last] - list[first] + 1);
    }
    pack_write_str(details, bytes_of_text(LEDGER_PLACES));
    pack_write_array(details, numbers);
    buf_put(details, bytes_of_buf(&runs));
    details->failed |= runs.failed;
}

uint64_t ledger_places_find(struct bytes details, const uint64_t *cursors, size_t count) {
    struct pack_reader runs;
    size_t at = 0;
    if (count == 0 || !ledger_details_find(details, LEDGER_PLACES, &runs)) return 0;
    for (uint32_t left = pack_read_array(&runs) / 2; left > 0 && at < count && !pack_failed(&runs); left--) {
        const uint64_t first = pack_read_uint(&runs), length = pack_read_uint(&runs);
        while (at < count && cursors[at] < first) at++;
        if (at < count && cursors[at] - first < length) return cursors[at];
    }
    return 0;
}
