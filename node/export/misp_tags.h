/* misp_tags: the tags of a MISP attribute: the labels that hold, what its author called it, and the conditions under which it may
   be used, as machine tags: of MISP's taxonomies where one says it, else comity:purpose="investigation". Pure. */
#ifndef NODE_MISP_TAGS_H
#define NODE_MISP_TAGS_H

#include "gossip/records/item.h"
#include "node/formats/json/json_out.h"

/* {"name": ...}, an element of an array. */
void misp_tag(struct json_out *json, struct bytes name);

/* The author's own tags; null: none, and then the key "Tag" is only there when something is said beside the TLP label, which the
   event has. */
struct misp_own_tags {
    const struct bytes *tags;
    size_t count;
};
void misp_tags(struct json_out *json, const struct item *item, enum tlp tlp, const struct misp_own_tags *own);

/* Is this a TLP or PAP label (`space`: "tlp:", "pap:")? */
bool misp_tag_labels(struct bytes tag, const char *space);

#endif
