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

/* Combines an item's labels with `tlp`, a label that is stored outside the item. */
struct markrefs_label markrefs_label_of(const struct item *item, enum tlp tlp);

/* The marking-definitions to which texts refer, gathered while they are written. */
struct markrefs_seen {
    unsigned known; /* bit n is set if a text referred to markdefs[n] */
    void *context;
    void (*other)(void *context, struct bytes id); /* called for each reference to any other definition; may be null */
};

/* Appends the text with the references that express the label. A reference to a weaker TLP or PAP label is replaced by the stricter
   one; references to other markings stay. `text` is a JSON object that jsonwalk accepted; any other text is copied unchanged.
   `seen` may be null. */
void markrefs_put(struct buf *out, struct bytes text, struct markrefs_label label, struct markrefs_seen *seen);

/* Where an object's text has object_marking_refs, and which STIX version it is. A caller that walks the text anyway (jsonwalk.h)
   records them, which saves markrefs_put_at a walk of its own. */
struct markrefs_places {
    bool known;                       /* the positions were recorded */
    bool spec_said, spec_21, created; /* the object has spec_version; its spec_version is 2.1; it has `created` */
    bool spec_next;                   /* while walking: the next value is spec_version */
    size_t refs;                      /* offset after the key object_marking_refs; 0: there is none */
};

/* Records the position of a key. Call it for each top-level key during the JSON walk. */
static inline void markrefs_key(struct markrefs_places *places, struct bytes text, struct bytes key) {
    places->spec_next = key.size == 12 && memcmp(key.data, "spec_version", 12) == 0;
    if (key.size == 7 && memcmp(key.data, "created", 7) == 0) places->created = true;
    if (key.size != 19 || memcmp(key.data, "object_marking_refs", 19) != 0) return;
    /* A key that had to be unescaped points outside the text, so its position is unknown and must be searched for later. */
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
/* Like markrefs_put, using positions that may have been recorded already. */
void markrefs_put_at(struct buf *out, struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                     struct markrefs_seen *seen);

/* For a text under construction: appends ,"object_marking_refs":[...] in the form that markrefs_put recognises quickly; nothing for
   no label. */
void markrefs_member(struct buf *out, struct markrefs_label label, bool old);

/* Appends a minified text without its references to TLP and PAP labels, and drops a list that becomes empty. The result is the same
   before and after markrefs_put. */
void markrefs_strip(struct buf *out, struct bytes text);

#endif
