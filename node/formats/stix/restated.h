/* restated: checks whether a text of an object has the same content as an earlier text. Parts that exits, intakes and conversions
   write by themselves are ignored: the references to labels, which are compared separately, and, in objects made from a MISP event,
   the time and the creator. Pure. */
#ifndef NODE_RESTATED_H
#define NODE_RESTATED_H

#include "crypto/bytes.h"

/* The text of a new version of what `before` said: it began when that did (`created`, and `valid_from` where that is the moment of
   its making). */
void restated_begin(uint8_t *text, size_t size, struct bytes before);

/* Both are minified texts of one id. `converted`: they were made here of another format. Without memory they are not the same. */
bool restated_same(struct bytes a, struct bytes b, bool converted);

/* Appends the content of a text without those parts and without its timestamps. The result is the same for every restatement. */
void restated_plain(struct buf *out, struct bytes text);

#endif
