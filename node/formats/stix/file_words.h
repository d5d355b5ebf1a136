/* file_words: the engine judges the text of each file that leaves, but it opens no document and gets a file in parts. So the
   client, which reads the file as `comity extract` does, puts the values that it names into the parts, as their first member.
   The engine takes that member out again before anything is stored or sent. Pure. */
#ifndef NODE_FILE_WORDS_H
#define NODE_FILE_WORDS_H

#include "gossip/records/item.h"
#include "node/formats/json/json_out.h"

/* Appends the values in a file's text, each once and on a line of its own. */
void file_words_find(struct buf *out, struct bytes text);
/* Writes the share of the part `index` of `count`, if it has one. */
void file_words_put(struct json_out *json, struct bytes words, size_t index, size_t count);
/* Replaces `words` by those of the item. If it has any, *encoded becomes the item without them, in `room`. ERR_FORMAT. */
enum err file_words_take(struct bytes *encoded, struct buf *room, struct buf *words) MUST_USE;

#endif
