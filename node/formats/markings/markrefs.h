/* markrefs: writes an object's effective label into its text, in object_marking_refs, where every STIX tool reads TLP and PAP. The
   rest of the text stays byte for byte. Pure, and cheap: a text that already has its label is copied unchanged. */
#ifndef NODE_MARKREFS_H
#define NODE_MARKREFS_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "node/formats/markings/markdefs.h"

/* The effective label of an object: the strictest of all its labels. */
struct markrefs_label {
    enum tlp tlp;
    enum pap pap;
};

/* Returns the item's TLP and PAP labels. The TLP label is the stricter of the item's own and `tlp`, a label that is stored outside
   the item. */
struct markrefs_label markrefs_label_of(const struct item *item, enum tlp tlp);
enum pap markrefs_pap(struct bytes marks); /* of an item's encoded marks */

/* Collects the marking-definitions that objects refer to, while markrefs_put writes the objects' texts. */
struct markrefs_seen {
    unsigned known; /* bit n is set if an object referred to the well-known marking-definition markdefs[n] */
    void *context;
    /* called for each reference to a marking-definition that is not well known; may be null */
    void (*other)(void *context, struct bytes id);
};

/* Appends the text with the references that express the label. A reference to a weaker TLP or PAP label is replaced by the stricter
   one; references to other markings stay. `text` is a JSON object that jsonwalk accepted; any other text is copied unchanged.
   `seen` may be null. */
void markrefs_put(struct buf *out, struct bytes text, struct markrefs_label label, struct markrefs_seen *seen);

/* Where an object's text has object_marking_refs, and which STIX version it is. A caller that walks the text anyway (jsonwalk.h)
   records them, which saves markrefs_put_at a walk of its own. */
struct markrefs_places {
    /* the other members of this struct are valid; if false, the object's text must be scanned to fill them */
    bool known;
    /* three flags: the object has spec_version; its spec_version is 2.1; the object has `created` */
    bool spec_said, spec_21, created;
    /* during the JSON walk: the last key was spec_version, so the next value is the STIX version */
    bool spec_next;
    size_t refs; /* offset after the key object_marking_refs; 0: there is none */
};

/* Call for each top-level key while walking an object's JSON text. Records in `places` whether the key is spec_version or created,
   and, if it is object_marking_refs, its position in the text. */
static inline void markrefs_key(struct markrefs_places *places, struct bytes text, struct bytes key) {
    places->spec_next = key.size == 12 && memcmp(key.data, "spec_version", 12) == 0;
    if (key.size == 7 && memcmp(key.data, "created", 7) == 0) places->created = true;
    if (key.size != 19 || memcmp(key.data, "object_marking_refs", 19) != 0) return;
    /* If the JSON key "object_marking_refs" was written with escapes, `key` points to a decoded copy outside the object's text. Its
       position in the text is then unknown, and must be searched for later. */
    places->known = key.data >= text.data && key.data < text.data + text.size;
    places->refs = places->known ? (size_t)(key.data - text.data) + key.size + 1 : 0;
}

/* Records the value of spec_version. Call it for each string that is the value of a top-level key. */
static inline void markrefs_value(struct markrefs_places *places, struct bytes value) {
    if (!places->spec_next) return;
    places->spec_next = false;
    places->spec_said = true;
    places->spec_21 = value.size == 3 && memcmp(value.data, "2.1", 3) == 0;
}

/* True if the text already has the label, so that markrefs_put would copy it unchanged. `places` may be null. */
bool markrefs_labelled(struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                       struct markrefs_seen *seen) MUST_USE;
/* Like markrefs_put, which appends an object's text with its label written in. Saves a scan of the text if `places` already says
   where object_marking_refs is. */
void markrefs_put_at(struct buf *out, struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                     struct markrefs_seen *seen);

/* Appends ,"object_marking_refs":[...] to an object's text that is being built, in the form that markrefs_put recognises quickly.
   Appends nothing if there is no label. `old`: the object is STIX 2.0. */
void markrefs_member(struct buf *out, struct markrefs_label label, bool old);

/* Appends an object's minified JSON text without its references to TLP and PAP labels, and drops object_marking_refs if that list
   becomes empty. So a text gives the same result whether or not markrefs_put has written a label into it. */
void markrefs_strip(struct buf *out, struct bytes text);

#endif
