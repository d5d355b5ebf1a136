#include "node/engine/publish/kept_parts.h"

#include "node/base/texts.h"
#include "node/engine/objects/object.h"
#include "node/engine/objects/versions.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/own_list.h"

static struct bytes event_of(const struct item *item, uint8_t room[static UUID_CHARS]) {
    return bytes_lowered(room, property_event(item->text, room));
}

bool kept_part_takes(struct engine *engine, struct bytes encoded, unsigned flags, struct buf *out, struct item_verdict *verdict) {
    uint8_t author[AGENCY_ID_BYTES], rooms[2][UUID_CHARS];
    struct object_view stored;
    struct item item;
    struct buf text = {0};
    if (!(flags & CONTROL_ITEM_CONVERTED) || item_decode(&item, encoded) != OK || versions_none(engine, item.id)) return true;
    kept_author(author, engine, &item);
    /* An edition is all of its list: there the part has moved, or lost its file. */
    if (!own_list_is(kept_list(&item), engine->agency_id) || object_view_newest(engine, &stored, item.id, author) != OK)
        return true;
    if (bytes_equal(item.text, stored.item.text) || !misp_archive_has(&item) || !misp_archive_has(&stored.item)) return true;
    if (!bytes_equal(event_of(&item, rooms[0]), event_of(&stored.item, rooms[1]))) {
        *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = "id.taken", .reason = MISP_UUID_TAKEN};
        return false;
    }
    const bool keeps = misp_archive_file_keep(&text, item.text, stored.item.text);
    item.text = bytes_of_buf(&text);
    if (keeps && (text.failed || item_encode(out, &item) != OK)) engine_fail(engine, "out of memory for a publication");
    buf_free(&text);
    return true;
}
