/* word_filter: a Bloom filter of one text's keys (text_keys.h), which tells a search for a person that it need not read the text.
   It gives the text's words away, so it is kept as secret as the text. Pure. */
#ifndef NODE_WORD_FILTER_H
#define NODE_WORD_FILTER_H

#include "node/formats/text/person.h"

/* Appends the filter. That of a text with too many different words is empty, and rules nothing out. */
void word_filter_make(struct buf *out, struct bytes text);
/* False: person_find finds nothing in the text. */
bool word_filter_may(struct bytes filter, const struct person_wanted *wanted);

#endif
