/* object_texts: extracts the texts of chosen top-level properties from a JSON object. Pure, apart from allocation. */
#ifndef NODE_OBJECT_TEXTS_H
#define NODE_OBJECT_TEXTS_H

#include "crypto/bytes.h"

struct answer; /* defined in node/control/answer.h */

#define OBJECT_TEXTS_MAX 8

/* The texts of chosen top-level properties of a JSON object. Set `names` and `count`, and zero the rest. */
struct object_texts {
    const char *const *names;
    int count;                          /* number of `names`; at most OBJECT_TEXTS_MAX */
    struct buf texts[OBJECT_TEXTS_MAX]; /* each property's text, in the order of `names`; empty if the property is absent */
    unsigned depth;
    int at; /* index in `names` of the JSON property that is being read; -1: that property is not among the wanted ones */
};

/* Extracts the chosen properties of the JSON object into `texts`. False if the text is not JSON or memory runs out. Release with
   object_texts_free in either case. */
bool object_texts_read(struct object_texts *texts, struct bytes json) MUST_USE;
void object_texts_free(struct object_texts *texts);

/* Prints an object as a list entry: its time, its author, its label (if wanted), the chosen properties, and its id for use in other
   commands. `shown` lists the properties as pairs {name, text printed before the value}, and ends with a pair whose name is
   null. */
void object_texts_line(struct buf *out, const struct answer *answer, bool label, const char *const (*shown)[2]);

#endif
