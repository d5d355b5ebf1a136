/* Records how far `comity match --remember` has read each log, so that lines read again are not counted twice. A log is identified
   by a hash of its start. Its record is deleted with the day for which its last lines were remembered. */
#include "node/apps/logs/requests.h"
#include "node/apps/logs/engine/retro.h"

#include "gossip/codec/pack.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/answer.h"
#include "node/store/keys.h"

#include <string.h>

SCHEMA(retro_place, IS(1), FIXED(start), UINT(at), UINT(day));

/* Finds the read position of the log file with this hash of its start. SIZE_MAX: it was never read. */
static size_t place_find(const struct retro *retro, struct bytes start, struct retro_place *out) {
    for (size_t i = 0; i < retro->places.count; i++)
        if (retro->places.rows[i].mark == get_be64(start.data) &&
            schema_read(out, retro_place_schema(), records_at(&retro->places, i)) == OK &&
            memcmp(out->start, start.data, HASH_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

enum err retro_places_load(struct engine *engine) {
    struct records *places = &retro_of(engine)->places;
    struct retro_place place;
    enum err err = records_load(places, engine->store, ROW_OBSERVED_PLACE, engine->agency_id);
    for (size_t i = 0; i < places->count && err == OK; i++)
        if (schema_read(&place, retro_place_schema(), records_at(places, i)) == OK) places->rows[i].mark = get_be64(place.start);
    return err;
}

void retro_places_end(struct retro *retro, struct store_batch *batch, uint32_t day) {
    struct retro_place place;
    for (size_t i = retro->places.count; i > 0; i--)
        if (schema_read(&place, retro_place_schema(), records_at(&retro->places, i - 1)) != OK || place.day == day)
            records_drop(&retro->places, batch, i - 1);
}

enum err retro_ask_place(struct engine *engine, struct client *client, const struct frame *frame) {
    struct retro_place place = {0};
    const struct bytes start = ((const struct ask_observed_place *)frame->record)->start;
    uint64_t at = 0;
    if (start.size == HASH_BYTES && place_find(retro_of(engine), start, &place) != SIZE_MAX) at = place.at;
    return server_counts(client, frame->tag, &at, 1);
}

enum err retro_ask_read(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_observed_read *ask = frame->record;
    struct retro *retro = retro_of(engine);
    struct retro_place place = {.day = (uint32_t)ask->day, .at = ask->at}, before = {0};
    const struct bytes start = ask->start;
    struct store_batch *batch =
        start.size == HASH_BYTES && retro_day_find(retro, place.day) ? store_batch_new(engine->store) : NULL;
    const struct records_cause cause = {engine->agency_id, records_any_may_go, NULL};
    if (batch) {
        memcpy(place.start, start.data, HASH_BYTES);
        size_t known = place_find(retro, start, &before);
        if (before.at > place.at) place.at = before.at;
        enum err err = records_keep(&retro->places, batch, known, retro_place_schema(), &place, &cause);
        if (err == OK && known == SIZE_MAX) retro->places.rows[retro->places.count - 1].mark = get_be64(place.start);
        store_commit(engine->store, batch, 0);
        if (err != OK)
            engine_notice(engine, "the read position in a log was not stored, so its lines may count twice: %s", err_text(err));
    }
    return server_counts(client, frame->tag, NULL, 0);
}
