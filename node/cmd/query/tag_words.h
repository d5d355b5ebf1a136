/* tag_words: private tags for people, as `comity tag` and `comity show` print them. */
#ifndef NODE_TAG_WORDS_H
#define NODE_TAG_WORDS_H

#include "crypto/bytes.h"

/* Appends a line for each tag in the answer to "tag show". */
enum err tag_words(struct buf *out, struct bytes document);

#endif
