/* suggestion: finds the known word that a mistyped one most likely meant. Pure. */
#ifndef NODE_SUGGESTION_H
#define NODE_SUGGESTION_H

#include "crypto/bytes.h"

/* Set `typed`, leave the rest zero, and offer each known word. */
struct suggestion {
    struct bytes typed;
    const char *best; /* null: no word is close enough */
    size_t distance;  /* from `typed` to `best`, in inserted, deleted, replaced and swapped letters */
    char text[64];    /* " (did you mean 'best'?)", to be appended to a message; or "" */
};

/* `prefix` is printed before the word, such as the dashes of an option. */
void suggestion_offer(struct suggestion *suggestion, const char *prefix, const char *word);

#endif
