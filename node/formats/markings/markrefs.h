/* markrefs: the label that holds for an object, written into its text: object_marking_refs names TLP and PAP where every STIX tool
   reads them. The rest of the text stays byte for byte. Pure, and cheap: a text that says its label already is copied as it is. */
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

/* Of an item, and of the label that stands beside it elsewhere. */
struct markrefs_label markrefs_label_of(const struct item *item, enum tlp tlp);

/* The marking-definitions to which texts refer, gathered while they are written. */
struct markrefs_seen {
    unsigned known; /* bit n: markdefs[n] */
    void *context;
    void (*other)(void *context, struct bytes id); /* of another definition, as often as it is referred to; null: not wanted */
};

/* Appends the text with the references that express the label. A reference to a weaker TLP or PAP label is replaced by the stricter
   one; references to other markings stay. `text` is a JSON object that jsonwalk accepted; any other text is copied unchanged.
   `seen` may be null. */
void markrefs_put(struct buf *out, struct bytes text, struct markrefs_label label, struct markrefs_seen *seen);

/* The relevant positions in a text. A caller that walks the text anyway (jsonwalk.h) records them, which saves markrefs_put_at a
   walk of its own. */
struct markrefs_places {
    bool known;                       /* they were noted */
    bool spec_said, spec_21, created; /* spec_version, whether it is 2.1, and created */
    bool spec_next;                   /* while walking */
    size_t refs;                      /* behind the key object_marking_refs; 0: there is none */
};

/* For a key of the object itself. */
static inline void markrefs_key(struct markrefs_places *places, struct bytes text, struct bytes key) {
    places->spec_next = key.size == 12 && memcmp(key.data, "spec_version", 12) == 0;
    if (key.size == 7 && memcmp(key.data, "created", 7) == 0) places->created = true;
    if (key.size != 19 || memcmp(key.data, "object_marking_refs", 19) != 0) return;
    /* One that was decoded stands elsewhere: then the text is looked through. */
    places->known = key.data >= text.data && key.data < text.data + text.size;
    places->refs = places->known ? (size_t)(key.data - text.data) + key.size + 1 : 0;
}

/* For a string that is the value of such a key. */
static inline void markrefs_value(struct markrefs_places *places, struct bytes value) {
    if (!places->spec_next) return;
    places->spec_next = false;
    places->spec_said = true;
    places->spec_21 = value.size == 3 && memcmp(value.data, "2.1", 3) == 0;
}

/* Does the text say the label already, so that markrefs_put would copy it as it is? Places may be null. */
bool markrefs_labelled(struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                       struct markrefs_seen *seen) MUST_USE;
/* The same as markrefs_put, of an object whose places may be known. */
void markrefs_put_at(struct buf *out, struct bytes text, struct markrefs_label label, const struct markrefs_places *places,
                     struct markrefs_seen *seen);

/* For a text under construction: appends ,"object_marking_refs":[...] in the form that markrefs_put knows at once; nothing for no
   label. */
void markrefs_member(struct buf *out, struct markrefs_label label, bool old);

/* Appends a minified text without its references to TLP and PAP labels, and drops a list that becomes empty. The result is the same
   before and after markrefs_put. */
void markrefs_strip(struct buf *out, struct bytes text);

#endif
