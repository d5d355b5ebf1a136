#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/formats/json/document_map.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <string.h>

/* Agencies by id and by the name under which they are pinned; and lists, which may stand as authors. */

const struct list_row *list_row_find(const struct engine *engine, struct list_id list) {
    const struct list_rows *lists = list_rows_of(engine);
    for (size_t i = 0; i < lists->count; i++)
        if (list_same(lists->rows[i].id, list)) return &lists->rows[i];
    return NULL;
}

bool author_is_ours(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]) {
    return memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0 || list_is_author(author);
}

/* A sibling's objects may arrive before the name of their list. */
static const char *list_author_name(const struct engine *engine, const uint8_t *author) {
    struct list_id list;
    memcpy(list.bytes, author, LIST_ID_BYTES);
    const struct guest_row *guest = guest_find(engine, author);
    const struct list_row *row = list_row_find(engine, list);
    return guest ? guest->author : row ? row->author : guest_is(author) ? GUEST_AUTHOR_PREFIX "?" : LIST_AUTHOR_PREFIX "?";
}

/* Where an id was found last. A search begins there, so a loop over a thousand members does not search a thousand pins for each. */
struct last_found {
    uint16_t agency, name;
};

static struct last_found *last_of(const uint8_t *agency_id) {
    static struct last_found places[16 * LIMIT_AGENCIES]; /* one thread; ids are hashes */
    return &places[get_be32(agency_id) % countof(places)];
}

const char *engine_agency_name(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return engine->own_name;
    uint16_t *last = &last_of(agency_id)->name;
    for (size_t i = 0; i < engine->name_count; i++) {
        const size_t at = (*last + i) % engine->name_count;
        if (memcmp(engine->names[at].agency_id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        *last = (uint16_t)at;
        return engine->names[at].name;
    }
    const char *carried = carried_author_name(engine, agency_id);
    if (carried) return carried;
    return list_is_author(agency_id) ? list_author_name(engine, agency_id) : CONTROL_NAMELESS;
}

bool engine_agency_index(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], size_t *out) {
    const size_t count = gossip_agency_count(engine->gossip);
    uint16_t *last = &last_of(agency_id)->agency;
    for (size_t i = 0; i < count; i++) {
        *out = (*last + i) % count;
        if (memcmp(gossip_agency(engine->gossip, *out)->id, agency_id, AGENCY_ID_BYTES) != 0) continue;
        *last = (uint16_t)*out;
        return true;
    }
    return false;
}

const struct agency *engine_agency(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    size_t index;
    return engine_agency_index(engine, agency_id, &index) ? gossip_agency(engine->gossip, index) : NULL;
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
    const bool named = engine_agency(engine, agency_id) || list_is_author(agency_id) || carried_author_name(engine, agency_id);
    return named ? KEY(key, engine_agency_name(engine, agency_id)) : KEY_HEX(key, agency_id, AGENCY_ID_BYTES);
}

bool engine_agency_by_policy(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < engine->name_count; i++)
        if (memcmp(engine->names[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return engine->names[i].by_policy;
    return false;
}
