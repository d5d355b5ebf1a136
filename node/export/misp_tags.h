/* misp_tags: the tags of a MISP attribute: its effective labels, its author's own tags, and its conditions of use. Conditions
   become machine tags of MISP's taxonomies where one fits, and otherwise comity:purpose="investigation". Pure. */
#ifndef NODE_MISP_TAGS_H
#define NODE_MISP_TAGS_H

#include "gossip/records/item.h"
#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_stored.h"

/* In MISP's API a tag has the key "local", without which misp2sentinel fails. The schema for files does not allow that key. */
enum misp_tag_form { MISP_TAG_OF_FILE, MISP_TAG_OF_API };

/* Writes {"name": ...} as an element of an array. */
void misp_tag(struct json_out *json, struct bytes name, enum misp_tag_form form);

/* Writes the tag of a label, and those of the other labels in `before` (bits of enum tlp) as deleted, so that MISP drops them. */
void misp_tags_label(struct json_out *json, enum tlp tlp, unsigned before, enum misp_tag_form form);

/* The MISP tags that an object's author gave the object. The function misp_tags accepts null instead of this struct; it then writes
   the JSON key "Tag" only if the object has a PAP label or conditions of use, which the event's TLP label does not express. */
struct misp_own_tags {
    const struct bytes *tags;
    size_t count;
    unsigned labels_before; /* former labels, as bits of enum tlp, whose tags are written as deleted so that a MISP removes them */
    enum misp_tag_form form;
};
void misp_tags(struct json_out *json, const struct item *item, enum tlp tlp, const struct misp_own_tags *own);

/* Is this MISP tag a label of the scheme whose prefix is `space`: "tlp:" or "pap:"? */
bool misp_tag_labels(struct bytes tag, const char *space);
/* Can only an author have given this tag, in whichever case? False: misp_tags may make it of a label or a condition. */
bool misp_tag_is_authors(struct bytes tag);

#endif
