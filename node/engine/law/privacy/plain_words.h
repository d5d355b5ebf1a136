/* plain_words: the types and properties of objects, as a letter to a citizen names them. Pure. */
#ifndef NODE_PLAIN_WORDS_H
#define NODE_PLAIN_WORDS_H

#include "crypto/bytes.h"

const char *plain_type(struct bytes type); /* the id of its text (letter_words.h) */
/* Appends the name of a property, such as "date of birth", as a part of a letter's template. False: it is technical, and says
   nothing about the person. */
bool plain_property(struct buf *out, struct bytes key);

#endif
