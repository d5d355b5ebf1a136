/* named: the values and ids that a text gives away, wherever they stand in it and however they are spelled. It is for asking "is
   this held here?", so it reports too much rather than too little, and checks no name. All that is published may pass through it,
   so ordinary strings cost one look at each byte. Pure. */
#ifndef NODE_NAMED_H
#define NODE_NAMED_H

#include "gossip/records/item.h"
#include "node/formats/text/arena.h"

/* `name` is a value, or an object's id if its kind is 0. It is valid during the call, and may come more than once. */
typedef void named_visit(void *context, struct observable name);

/* Set the first fields, and zero the others. */
struct naming {
    named_visit *visit;
    void *context;
    const struct item *besides; /* its own values need not be visited; may be null */
    bool failed;                /* out of memory */
    struct arena texts, values;
    struct buf plain;
};
/* Frees it. ERR_MEMORY: some names may be missing. */
enum err naming_end(struct naming *naming);

/* A URL also names its host, and an e-mail address its domain. */
void named_in_text(struct naming *naming, struct bytes text);
/* The same, and also values that are wrapped over lines. Many times slower. */
void named_in_prose(struct naming *naming, struct bytes text);
/* In every key and string of valid JSON, and in an artifact's content. A string that is wholly an id is a reference
   (references.h), and is not visited. */
void named_in_json(struct naming *naming, struct bytes json);

/* Visits the strings of MessagePack, also those of records that are packed into it as bytes. */
typedef void packed_visit(void *context, struct bytes text);
void packed_strings(struct bytes packed, packed_visit *visit, void *context);

#endif
