/* suggestion: finds the known word that a mistyped one most likely meant. Pure. */
#ifndef NODE_SUGGESTION_H
#define NODE_SUGGESTION_H

#include "crypto/bytes.h"

/* The search for the known word that is closest to a mistyped one. Set `typed`, zero the rest, and call suggestion_offer for each
   known word. */
struct suggestion {
    struct bytes typed;
    const char *best; /* the closest known word so far; null: none is close enough */
    size_t distance;  /* edit distance from `typed` to `best`: inserted, deleted, replaced and swapped letters */
    char text[96];    /* " (did you mean 'best'?)", to be appended to a message; or "" */
};

/* Compares a known word with the mistyped one, and keeps it if it is the closest so far. `prefix` is printed before the suggested
   word, such as the dashes of an option. */
void suggestion_offer(struct suggestion *suggestion, const char *prefix, const char *word);

#endif
