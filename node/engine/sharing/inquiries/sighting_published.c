#include "node/engine/sharing/inquiries/sighting_published.h"

#include "node/base/fields.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/stix/properties.h"

#include <string.h>

#define COUNT_MAX 999999999 /* STIX 2.1, section 5.2.1 */

/* In place of a node's id, the row has this, then a hash of the sighting's agency and id, and last its stricter label. */
static const uint8_t MARK[] = {'s', 'i', 'g', 'h', 't', 'i', 'n', 'g'};
#define LABEL_AT (NODE_ID_BYTES - 1)

bool sighting_is_published(const struct sighting_told *row) { return memcmp(row->node_id, MARK, sizeof MARK) == 0; }

enum tlp sighting_stricter_label(const struct sighting_told *row) {
    return sighting_is_published(row) ? (enum tlp)row->node_id[LABEL_AT] : TLP_NONE;
}

/* Begins the sighting's row; the id of its object is in `room`. False: it is no sighting. */
static bool row_begin(struct sighting_told *row, const uint8_t *agency_id, const struct item *item,
                      uint8_t room[static ITEM_ID_BYTES_MAX]) {
    uint8_t hash[HASH_BYTES];
    if (!bytes_equal_text(item->type, "sighting")) return false;
    *row = (struct sighting_told){.sighting = {.version = 1,
                                               .object_id = jsonpick_string(item->text, "sighting_of_ref", room, ITEM_ID_BYTES_MAX),
                                               .kind = SIGHTING_SEEN,
                                               .first_ms = item->modified_ms,
                                               .last_ms = item->modified_ms}};
    hash_of(hash, "comity-sighting-published", bytes_of(agency_id, AGENCY_ID_BYTES), item->id);
    memcpy(hash, MARK, sizeof MARK);
    memcpy(row->node_id, hash, NODE_ID_BYTES);
    memcpy(row->agency_id, agency_id, AGENCY_ID_BYTES);
    return row->sighting.object_id.size > 0;
}

/* The row of any version of the same sighting. The object's author is not needed, for the object may be gone. */
static size_t row_find(const struct engine *engine, const struct sighting_told *row, struct sighting_told *held) {
    size_t at = 0;
    while ((at = dialogue_next(engine, &dialogue_sightings, at, row, 1, held)) != SIZE_MAX &&
           memcmp(held->node_id, row->node_id, LABEL_AT) != 0)
        at++;
    return at;
}

/* Without a count, it was seen once. */
static uint64_t count_of(struct bytes text) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root;
    uint64_t count = 1, given;
    if (jsontree_init(&tree) != OK) return count;
    const uint32_t member =
        jsontree_add(&tree, text, &root, &fault) == OK ? jsontree_member(&tree, root, bytes_of_text("count")) : 0;
    if (member != 0 && fields_number(&given, jsontree_at(&tree, member)->text, COUNT_MAX)) count = given;
    jsontree_free(&tree);
    return count;
}

/* Finds the object's author and the label for the row. False: the sighting does not count at this node. */
static bool counts(struct engine *engine, struct sighting_told *row, const struct item *item) {
    struct object_view view;
    const bool ours = memcmp(row->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (item->revoked || row->sighting.total == 0) return false;
    if (object_view_newest(engine, &view, row->sighting.object_id, ours ? NULL : engine->agency_id) != OK) return false;
    memcpy(row->sighting.author, view.author, AGENCY_ID_BYTES);
    /* The sightings of an own MISP event are part of what it reports. */
    const bool own_object = memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (ours && own_object && property_event(view.item.text, (uint8_t[UUID_CHARS]){0}).size > 0) return false;
    const struct secrecy object = object_secrecy(engine, &view);
    struct secrecy both = secrecy_of_item(engine, item, row->agency_id, NULL);
    row->node_id[LABEL_AT] = both.tlp > object.tlp ? (uint8_t)both.tlp : TLP_NONE;
    secrecy_join(&both, object);
    both.tlp = object.tlp;
    return secrecy_equal(&both, &object);
}

void sighting_published_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct item *item = object->item;
    struct sighting_told row, held;
    uint8_t room[ITEM_ID_BYTES_MAX];
    if (!row_begin(&row, object->head->agency_id, item, room)) return;
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), row.agency_id);
    const size_t at = row_find(engine, &row, &held);
    if (current && current->version.modified_ms > item->modified_ms) return;
    if (at != SIZE_MAX && held.sighting.last_ms > item->modified_ms) return;
    row.sighting.total = count_of(item->text);
    if (counts(engine, &row, item))
        exchange_kept(engine, row.agency_id, dialogue_keep(engine, batch, &dialogue_sightings, at, row.agency_id, &row));
    else if (at != SIZE_MAX)
        records_drop(sighting_rows_of(engine), batch, at);
}

void sighting_published_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct sighting_told row, held;
    uint8_t room[ITEM_ID_BYTES_MAX];
    const size_t at = row_begin(&row, object->author, object->item, room) ? row_find(engine, &row, &held) : SIZE_MAX;
    if (at != SIZE_MAX && held.sighting.last_ms == row.sighting.last_ms) records_drop(sighting_rows_of(engine), batch, at);
}
