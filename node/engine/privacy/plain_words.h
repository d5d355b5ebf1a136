/* plain_words: the types and properties of objects, as a letter to a citizen names them. Pure. */
#ifndef NODE_PLAIN_WORDS_H
#define NODE_PLAIN_WORDS_H

#include "crypto/bytes.h"

/* Marks the program's own words, so that the console can replace them with a text "letter.*" of its catalogues, which it finds by
   the English words (node/web/console/assets/letter.js). A phrase may have one value in it. Nobody else's text gets these bytes
   into a letter. */
#define PHRASE(words)       "\2" words "\3"
#define PHRASE_VALUE(value) "\1" value "\1"
static inline bool phrase_mark(uint8_t byte) { return byte >= 1 && byte <= 3; }

const char *plain_type(struct bytes type); /* "A record about a person" */
/* Appends the name of a property, such as "date of birth". False: it is technical, and says nothing about the person. */
bool plain_property(struct buf *out, struct bytes key);

#endif
