#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"

#include <string.h>

/* Agencies by id and by the name under which they are pinned. */

const char *engine_agency_name(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return engine->own_name;
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return engine->names[i].name;
    return CONTROL_NAMELESS;
}

const struct agency *engine_agency(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (memcmp(gossip_agency(engine->gossip, i)->id, agency_id, AGENCY_ID_BYTES) == 0) return gossip_agency(engine->gossip, i);
    return NULL;
}

bool engine_agency_of_name(const struct engine *engine, struct bytes name, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < engine->name_count; i++) {
        if (!bytes_equal_text(name, engine->names[i].name)) continue;
        memcpy(agency_id, engine->names[i].agency_id, AGENCY_ID_BYTES);
        return true;
    }
    if (!bytes_equal_text(name, engine->own_name)) return false;
    memcpy(agency_id, engine->agency_id, AGENCY_ID_BYTES);
    return true;
}

struct document_key agency_key(const struct engine *engine, const char *key, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return engine_agency(engine, agency_id) ? KEY(key, engine_agency_name(engine, agency_id))
                                            : KEY_HEX(key, agency_id, AGENCY_ID_BYTES);
}

bool engine_agency_by_policy(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return engine->names[i].by_policy;
    return false;
}
