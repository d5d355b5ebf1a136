/* file_words: the engine judges the text of each file that leaves, but it opens no document and gets a file in parts. So the
   client, which has the file read (node/reader/file_reading.h), puts the values that it names into the parts, as their first
   member. The engine takes that member out again before anything is stored or sent. Pure. */
#ifndef NODE_FILE_WORDS_H
#define NODE_FILE_WORDS_H

#include "gossip/records/item.h"
#include "node/formats/json/json_out.h"

/* Appends the values in a file's text, each once and on a line of its own. */
void file_words_find(struct buf *out, struct bytes text);
/* The same for a file's name or path, in which nothing shows where a value begins: "scan_198.51.100.77.txt". */
void file_words_of_name(struct buf *out, struct bytes name);
/* Writes the share of the part `index` of `count`, which may be empty. */
void file_words_put(struct json_out *json, struct bytes words, size_t index, size_t count);
/* Appends an artifact's text with all words. */
void file_words_add(struct buf *out, struct bytes text, struct bytes words);
/* Has the artifact's text that member? Then its file was read. */
bool file_words_in(struct bytes text);
/* Replaces `words` by those of the item. If it has any, *encoded becomes the item without them, in `room`. ERR_FORMAT. */
enum err file_words_take(struct bytes *encoded, struct buf *room, struct buf *words);

#endif
