#include "node/engine/publish/twin_ends.h"

#include "node/engine/objects/ends.h"
#include "node/engine/objects/later.h"
#include "node/engine/objects/walk.h"
#include "node/engine/publish/outbox.h"
#include "node/engine/runtime/commonplace.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"

#define REST "extensions." MISP_EXTENSION ".rest."

struct archived {
    struct engine *engine;
    uint8_t author[AGENCY_ID_BYTES];
    bool draft, grouped; /* the event is not published; it has a sharing group */
};

static bool has_sharing_group(const struct item *part) { return jsonpick_has(part->text, REST "distribution", "4"); }

/* TLP:AMBER+STRICT is also the label under which the archive keeps drafts, released parts and those of a sharing group. */
static bool label_counts(const struct archived *event, const struct item *original, const struct item *twin) {
    struct marks marks;
    if (original->tlp != TLP_AMBER_STRICT) return true;
    if (event->draft || correction_made_ms(original->text) != 0) return false;
    const bool to_group = marks_decode(&marks, twin->marks) == OK && marks.group.size > 0;
    return !to_group || !(event->grouped || has_sharing_group(original));
}

static bool says_less(const struct archived *event, struct item original, const struct item *twin) {
    const bool blocks =
        bytes_equal_text(original.type, "indicator") || (event->draft && jsonpick_true(original.text, REST "to_ids"));
    if (!label_counts(event, &original, twin)) original.tlp = twin->tlp;
    return (bytes_equal_text(twin->type, "indicator") && !blocks) || later_restricts(twin, &original);
}

/* A twin of which the archive knows nothing was published from a file, and stays. */
static bool is_over(const struct archived *event, const struct item *twin) {
    char id[MISP_ID_BYTES];
    struct object_view original;
    bool ended = false;
    for (enum misp_form form = MISP_INDICATOR; form <= MISP_HEAD; form++) {
        misp_id(id, form, stixid_uuid(twin->id));
        if (object_view_newest(event->engine, &original, bytes_of_text(id), event->author) == OK)
            return says_less(event, original.item, twin);
        if (outbox_has(event->engine, bytes_of_text(id))) return false;
        ended |= ends_of(event->engine, (struct object_name){event->author, bytes_of_text(id)}).count > 0;
    }
    return ended;
}

enum err twin_ends_find(struct buf *ids, struct engine *engine, struct bytes head) {
    struct archived event = {.engine = engine};
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    list_author(event.author, own_list(engine->agency_id));
    if (object_view_newest(engine, &view, head, event.author) != OK) return OK;
    event.draft = jsonpick_exists(view.item.text, REST "published") && !jsonpick_true(view.item.text, REST "published") &&
                  !jsonpick_has(view.item.text, REST "published", "1");
    event.grouped = has_sharing_group(&view.item);
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, head});
    walk_find(&walk, found_id(head));
    while (walk_next(&walk, &view)) {
        if (!agency_is_own(engine, view.author)) continue;
        if (bytes_equal(property_event(view.item.text, (uint8_t[UUID_CHARS]){0}), stixid_uuid(head)) && is_over(&event, &view.item))
            pack_write_str(ids, view.item.id);
    }
    const enum err err = walk_end(&walk);
    return err == OK ? buf_result(ids) : err;
}
