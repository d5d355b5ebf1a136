/* news_words: news for a person, in the sentences of the console's Inbox, each with the command that opens it. */
#ifndef NODE_NEWS_WORDS_H
#define NODE_NEWS_WORDS_H

#include "crypto/bytes.h"

/* Appends the first `most` items of the answer to "news list". */
void news_words(struct buf *out, struct bytes document, size_t most);

#endif
