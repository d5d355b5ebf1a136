#include "node/engine/base/runtime/carried.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "gossip/records/list_id.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/own_list.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <stdlib.h>

SCHEMA_OF(carried_left, carried_left, CHARS(link), UINT(withdrawn_ms));

void carried_free(struct engine *engine) {
    free(carried_of(engine)->authors);
    *carried_of(engine) = (struct carried){0};
}

/* --- authors --- */

static size_t place_of(const struct carried *carried, const uint8_t *id) {
    return BISECT(i, 0, carried->author_count, memcmp(carried->authors[i].id, id, AGENCY_ID_BYTES) < 0);
}

const char *carried_author_name(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]) {
    const struct carried *carried = carried_of(engine);
    const size_t at = carried ? place_of(carried, id) : 0;
    if (!carried || at == carried->author_count) return NULL;
    return memcmp(carried->authors[at].id, id, AGENCY_ID_BYTES) == 0 ? carried->authors[at].name : NULL;
}

bool carried_only(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]) {
    return carried_author_name(engine, id) && !engine_agency(engine, id);
}

bool carried_author_of_name(const struct engine *engine, struct bytes name, uint8_t id[static AGENCY_ID_BYTES]) {
    const struct carried *carried = carried_of(engine);
    if (engine_agency_of_name(engine, name, id)) return true;
    for (size_t i = 0; carried && i < carried->author_count; i++) {
        if (!bytes_equal_text(name, carried->authors[i].name)) continue;
        memcpy(id, carried->authors[i].id, AGENCY_ID_BYTES);
        return true;
    }
    const struct list_rows *lists = list_rows_of(engine);
    struct list_id list = bytes_equal_text(name, OWN_LIST_AUTHOR) ? own_list(engine->agency_id) : (struct list_id){0};
    for (size_t i = 0; i < guest_rows_of(engine)->count; i++) /* before a removed one of its name */
        if (bytes_equal_text(name, guest_rows_of(engine)->rows[i].author))
            list = guest_list(guest_rows_of(engine)->rows[i].line.id);
    for (size_t i = 0; i < lists->count && !list_set(list); i++)
        if (list_kept(lists->rows[i].id) && bytes_equal_text(name, lists->rows[i].author)) list = lists->rows[i].id;
    if (list_set(list)) list_author(id, list);
    return list_set(list);
}

static bool name_taken(const struct engine *engine, const uint8_t *id, const char *name) {
    uint8_t other[AGENCY_ID_BYTES];
    return carried_author_of_name(engine, bytes_of_text(name), other) && memcmp(other, id, AGENCY_ID_BYTES) != 0;
}

void carried_author_note(struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES], const char *name) {
    struct carried *carried = carried_of(engine);
    struct carried_author author;
    char digits[9];
    const size_t at = place_of(carried, id), prefix = strlen(LIST_AUTHOR_PREFIX);
    const char *known = carried_author_name(engine, id);
    if (known && strcmp(known, name) == 0) return;
    const bool listed = list_is_author(id) && strncmp(name, LIST_AUTHOR_PREFIX, prefix) == 0;
    const bool valid = trust_name_valid(listed ? name + prefix : name);
    memcpy(author.id, id, AGENCY_ID_BYTES);
    hex_encode(digits, bytes_of(id, 4));
    if (valid && !name_taken(engine, id, name))
        snprintf(author.name, sizeof author.name, "%s", name);
    else
        snprintf(author.name, sizeof author.name, "%.55s-%s", valid ? name : "agency", digits);
    if (!known) {
        if (carried->author_count == CARRIED_AUTHORS_MAX) return;
        struct carried_author *grown =
            array_room(carried->authors, carried->author_count, &carried->author_capacity, sizeof *grown);
        if (!grown) return;
        carried->authors = grown;
        memmove(grown + at + 1, grown + at, (carried->author_count++ - at) * sizeof *grown);
    }
    carried->authors[at] = author;
}

/* --- links --- */

const char *carried_link_name(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (!store_carried(node_id)) return NULL;
    for (size_t i = 0; i < CARRIED_LINKS_MAX; i++)
        if (memcmp(carried_of(engine)->links[i].node_id, node_id, NODE_ID_BYTES) == 0) return carried_of(engine)->links[i].name;
    return "unknown"; /* a repair has lost the link's row */
}

void carried_left_put(struct engine *engine, struct store_batch *batch, struct bytes id, const char *link) {
    struct carried_left left = {.withdrawn_ms = engine_wall_ms(engine)};
    SCOPED struct buf value = {0};
    snprintf(left.link, sizeof left.link, "%s", link);
    if (schema_write(&value, carried_left_schema(), &left) == OK)
        rows_put(batch, ROW_KEY(ROW_OUTWARD_LEFT, store_id_mark(engine->store, id)), bytes_of_buf(&value));
}

enum err carried_left_get(struct engine *engine, struct bytes id, struct carried_left *out) {
    SCOPED struct buf value = {0};
    enum err err = rows_need(engine->store, ROW_KEY(ROW_OUTWARD_LEFT, store_id_mark(engine->store, id)), &value);
    if (err == OK) err = schema_read(out, carried_left_schema(), bytes_of_buf(&value));
    return err;
}
