/* object_texts: the texts of some properties of a JSON object, at its top level. Pure but for memory. */
#ifndef NODE_OBJECT_TEXTS_H
#define NODE_OBJECT_TEXTS_H

#include "crypto/bytes.h"

struct answer; /* node/control/answer.h */

#define OBJECT_TEXTS_MAX 8

/* Set `names` and `count`, the rest zeroed. */
struct object_texts {
    const char *const *names;
    int count;                          /* at most OBJECT_TEXTS_MAX */
    struct buf texts[OBJECT_TEXTS_MAX]; /* in the order of the names; empty: there is none */
    unsigned depth;
    int at; /* the property under way; -1: another one */
};

/* False: it is no JSON, or memory is short. Release with object_texts_free in any case. */
bool object_texts_read(struct object_texts *texts, struct bytes json) MUST_USE;
void object_texts_free(struct object_texts *texts);

/* An object in a list: when, from whom, under which label (where it is wanted), then the texts of {property, what stands before
   it}, ended by one without a name; and its id, for other commands. */
void object_texts_line(struct buf *out, const struct answer *answer, bool label, const char *const (*shown)[2]);

#endif
