/* search_screen: the objects that `comity search` has found, at a terminal: a row for each. Persons are shown in full, for their
   particulars decide whether they are the one that is sought. */
#ifndef NODE_SEARCH_SCREEN_H
#define NODE_SEARCH_SCREEN_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

/* Zero-initialise. */
struct search_screen {
    struct document_rows rows;
    struct buf blocks; /* the objects that are shown in full */
    uint64_t left_out;
    bool headed; /* the value's verdict has been printed */
};

bool search_screen_wanted(const struct invocation *invocation);
/* Is a row too little for this object? */
bool search_screen_in_full(const struct answer *answer);
/* `words`: those of its text that have matched; may be empty. */
void search_screen_add(struct search_screen *screen, const struct answer *answer, const char *value, struct bytes words);
/* Appends all, under a first line unless that has been printed. `count`: the objects that were found. */
void search_screen_put(struct buf *out, const struct search_screen *screen, const char *value, uint64_t count);
void search_screen_free(struct search_screen *screen);

#endif
