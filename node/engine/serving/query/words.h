/* words: what a person types into a search box. An object matches if its text has all the words, in any case, or if they are a
   name or an identifier that it has in another spelling. */
#ifndef NODE_QUERY_WORDS_H
#define NODE_QUERY_WORDS_H

#include "gossip/records/item.h"
#include "node/formats/values/item_keys.h"

#define WORDS_MAX  8
#define WORD_BYTES 128

struct words {
    char words[WORDS_MAX][WORD_BYTES];
    size_t sizes[WORDS_MAX], count;
    struct person_wanted person;
};

/* `text` must outlive `out`. */
void words_read(struct words *out, struct bytes text);
bool words_within(const struct words *words, struct bytes text);
bool words_take(const struct words *words, const struct item *item);
/* A bit for each set of the index that may have an item which words_take takes. */
uint64_t words_where(const struct words *words, struct key_index index);

#endif
