#include "node/apps/misp/engine/report_tags.h"

#include "gossip/codec/pack.h"
#include "node/formats/stix/subject.h"
#include "node/formats/values/stixid.h"

#include <string.h>

struct tagging {
    struct buf *out;
    struct offer *offer;
    struct jsontree tree;
    struct buf tag;
    size_t looked;
};

static bool fits(const struct object_view *part, const struct object_view *report) {
    return memcmp(part->author, report->author, AGENCY_ID_BYTES) == 0 && !part->item.revoked &&
           part->item.tlp <= report->item.tlp && (part->item.marks.size == 0 || bytes_equal(part->item.marks, report->item.marks));
}

static void part_tag(void *context, struct bytes id, enum reference_kind kind) {
    struct tagging *tagging = context;
    struct walk walk = {.engine = tagging->offer->engine, .depth = WALK_CURRENT};
    struct object_view part;
    struct subject subject;
    if (kind != REFERENCE_PROPERTY || !subject_galaxy(stixid_type(id)) || tagging->looked++ >= REPORT_TAGS_MAX) return;
    walk_find(&walk, found_id(id));
    while (walk_next(&walk, &part)) {
        if (!bytes_equal(part.item.id, id) || !fits(&part, &tagging->offer->other.view)) continue;
        if (!sight_allows(&tagging->offer->sight, &part) || !subject_read(&subject, &tagging->tree, &part.item)) continue;
        buf_clear(&tagging->tag);
        subject_tag(&tagging->tag, &subject);
        if (tagging->tag.size > 0) pack_write_str(tagging->out, bytes_of_buf(&tagging->tag));
    }
    walk_leave(&walk);
}

void report_tags(struct buf *out, struct offer *offer) {
    struct tagging tagging = {.out = out, .offer = offer};
    if (jsontree_init(&tagging.tree) != OK) {
        out->failed = true;
        return;
    }
    out->failed |= references_each(offer->other.view.item.text, part_tag, &tagging) == ERR_MEMORY || tagging.tag.failed;
    jsontree_free(&tagging.tree);
    buf_free(&tagging.tag);
}
