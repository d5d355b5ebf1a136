/* restated: checks whether a text of an object has the same content as an earlier text. Parts that exports, imports and conversions
   write by themselves are ignored: the references to labels, which are compared separately, and, in objects made from a MISP event,
   the time and the creator. Pure. */
#ifndef NODE_RESTATED_H
#define NODE_RESTATED_H

#include "crypto/bytes.h"

/* Makes `text`, a new version of the object whose earlier text is `before`, keep the original creation time: overwrites its
   `created`, and its `valid_from` if that is the creation time. */
void restated_begin(uint8_t *text, size_t size, struct bytes before);

/* True if two minified texts with the same id have the same content. `converted`: they were converted here from another format.
   False if memory runs out. */
bool restated_same(struct bytes a, struct bytes b, bool converted);

/* Do two texts that were made from MISP have the same tags? Those that are markings count here. */
bool restated_same_tags(struct bytes a, struct bytes b);

/* Do two texts that were made from MISP say the same of references and clusters (misp_context.h)? restated_same ignores those. */
bool restated_same_context(struct bytes a, struct bytes b);

/* Like restated_same, for two texts that were made from a value of a list, whatever time their `valid_until` has. */
bool restated_same_but_end(struct bytes a, struct bytes b);

/* Appends an object's text without label references, timestamps and other parts that tools add by themselves. The result is the
   same each time the same content is published. */
void restated_plain(struct buf *out, struct bytes text);
/* The same, also without the time of its `valid_until`. */
void restated_plain_but_end(struct buf *out, struct bytes text);

#endif
