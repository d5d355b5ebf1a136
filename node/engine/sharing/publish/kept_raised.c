#include "node/engine/sharing/publish/kept_follow.h"

#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/kept.h"
#include "node/formats/misp/misp_amend.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/properties.h"

/* The correction that has given the object a label above `above`, which it still has. Otherwise zeros. */
static struct version raised_by(struct engine *engine, const uint8_t *author, struct bytes id, enum tlp above) {
    struct object_view view;
    const struct stored_versions stored = versions_none(engine, id) ? (struct stored_versions){0} : stored_versions(engine, id);
    const struct stored_version *current = stored_current(stored, author);
    for (size_t i = stored.count; current && current->version.tlp > above && i-- > 0;) {
        const struct stored_version *each = &stored.list[i];
        if (!stored_shown_of(each, author) || each->version.tlp <= above || each->version.tlp > current->version.tlp) continue;
        if (object_view_at(engine, &view, each->cursor) == OK && correction_may_be(view.item.text) &&
            correction_changed(view.item.text, "object_marking_refs"))
            return each->version;
    }
    return (struct version){0};
}

struct bytes kept_raised(struct engine *engine, struct bytes encoded) {
    struct buf *scratch = &kept_follow_of(engine)->raised;
    uint8_t author[AGENCY_ID_BYTES];
    char head[MISP_ID_BYTES];
    struct item item;
    SCOPED struct buf tagged = {0};
    if (item_decode(&item, encoded) != OK || !misp_archive_has(&item)) return encoded;
    kept_author(author, engine, &item);
    misp_id(head, MISP_HEAD, property_event(item.text, (uint8_t[UUID_CHARS]){0}));
    const struct version own = raised_by(engine, author, item.id, item.tlp);
    if (own.modified_ms >= item.modified_ms && own.tlp != TLP_NONE) return encoded; /* outdated.h passes over it */
    const enum tlp tlp = tlp_stricter(own.tlp, raised_by(engine, author, bytes_of_text(head), item.tlp).tlp);
    if (tlp == TLP_NONE) return encoded;
    /* The export keeps the tag of the correction. */
    if (own.tlp != TLP_NONE && !misp_amend(&tagged, item.text, &(struct misp_amendment){.tlp = own.tlp}))
        item.text = bytes_of_buf(&tagged);
    item.tlp = tlp;
    buf_clear(scratch);
    const enum err err = item_encode(scratch, &item);
    return err == OK ? bytes_of_buf(scratch) : bytes_of(NULL, 0);
}
