#include "node/engine/sharing/publish/kept_parts.h"

#include "node/base/texts.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/input.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"

static struct bytes event_of(const struct item *item, uint8_t room[static UUID_CHARS]) {
    return bytes_lowered(room, property_event(item->text, room));
}

/* A sample changes its form with its IDS flag, or when its draft is published. Views end. */
static bool stored_find(struct engine *engine, const struct item *item, struct object_view *out) {
    uint8_t author[AGENCY_ID_BYTES];
    char id[MISP_ID_BYTES];
    kept_author(author, engine, item);
    if (!versions_none(engine, item->id) && object_view_newest(engine, out, item->id, author) == OK) return true;
    if (item->observable_count == 0 || item->observables->kind != OBSERVABLE_MD5) return false; /* spares the parse */
    if (!jsonpick_has(item->text, "extensions." MISP_EXTENSION ".attribute.type", "malware-sample")) return false;
    misp_id(id, bytes_equal_text(item->type, "indicator") ? MISP_OBSERVED : MISP_INDICATOR, stixid_uuid(item->id));
    return object_view_newest(engine, out, bytes_of_text(id), author) == OK;
}

void kept_part_files(struct belongings *staying, struct engine *engine, struct bytes id) {
    uint8_t author[AGENCY_ID_BYTES];
    char other[MISP_ID_BYTES];
    struct object_view view;
    list_author(author, own_list(engine->agency_id));
    const bool indicator = bytes_equal_text(stixid_type(id), "indicator");
    misp_id(other, indicator ? MISP_OBSERVED : MISP_INDICATOR, stixid_uuid(id));
    if ((indicator || bytes_equal_text(stixid_type(id), "observed-data")) && !versions_none(engine, bytes_of_text(other)) &&
        object_view_newest(engine, &view, bytes_of_text(other), author) == OK)
        belongings_add(staying, engine, engine->agency_id, &view.item);
}

bool kept_part_takes(struct engine *engine, struct bytes encoded, unsigned flags, struct buf *out, struct item_verdict *verdict) {
    uint8_t rooms[2][UUID_CHARS];
    struct object_view stored;
    struct item item;
    SCOPED struct buf text = {0};
    if (!(flags & CONTROL_ITEM_CONVERTED) || item_decode(&item, encoded) != OK) return true;
    if (!stored_find(engine, &item, &stored)) return true;
    if (bytes_equal(item.text, stored.item.text) || !misp_archive_has(&item) || !misp_archive_has(&stored.item)) return true;
    /* An edition is all of its list, so there the part has moved. */
    if (own_list_is(kept_list(&item), engine->agency_id) &&
        !bytes_equal(event_of(&item, rooms[0]), event_of(&stored.item, rooms[1]))) {
        *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = "id.taken", .reason = MISP_UUID_TAKEN};
        return false;
    }
    const bool keeps = misp_archive_file_keep(&text, item.text, stored.item.text);
    item.text = bytes_of_buf(&text);
    if (keeps && (text.failed || item_encode(out, &item) != OK)) engine_fail(engine, "out of memory for a publication");
    return true;
}

static void content_visit(struct engine *engine, const uint8_t *author, struct bytes id, bool file, kept_content_visit *visit,
                          void *context) {
    struct object_view view;
    SCOPED struct buf pieces = {0};
    if (object_view_newest(engine, &view, id, author) != OK) return;
    if (file) (void)file_object_parts(&pieces, &view.item);
    if (pieces.failed) engine_fail(engine, "out of memory for a publication");
    visit(context, view.encoded);
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&pieces)); !pieces.failed && each.cursor.left > 0;)
        content_visit(engine, author, pack_read_str(&each), false, visit, context);
}

void kept_part_content(struct engine *engine, struct bytes encoded, kept_content_visit *visit, void *context) {
    uint8_t author[AGENCY_ID_BYTES];
    char file[MISP_ID_BYTES];
    struct item item;
    if (item_decode(&item, encoded) != OK || !misp_archive_file(file, &item)) return;
    kept_author(author, engine, &item);
    content_visit(engine, author, bytes_of_text(file), true, visit, context);
}

const char *kept_part_why(const struct item *item, const char *why) {
    if (item->tlp != TLP_AMBER_STRICT || !misp_archive_has(item)) return why;
    return "it would be kept as TLP:AMBER+STRICT, above your label, as drafts, distributions 0 and 4, local tags and galaxies are. "
           "For a draft, choose to take drafts too; otherwise ask the operator to load the file";
}
