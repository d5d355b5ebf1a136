/* phrasebook: the console's texts, for a document that the node itself writes in a user's language. Pure. */
#ifndef NODE_PHRASEBOOK_H
#define NODE_PHRASEBOOK_H

#include "node/formats/json/jsontree.h"

struct phrasebook {
    const char *language; /* "en" or "de" */
    struct jsontree tree;
    struct buf texts; /* sorted by their ids */
};

/* A language that the program does not have gives English. Call phrasebook_free in any case. ERR_MEMORY. */
enum err phrasebook_open(struct phrasebook *out, struct bytes language);
void phrasebook_free(struct phrasebook *phrasebook);
/* Empty: there is no text of this id. */
struct bytes phrasebook_text(const struct phrasebook *phrasebook, struct bytes id);
/* Appends the text, with `value` in the place of its {placeholder}. */
void phrasebook_put(struct buf *out, const struct phrasebook *phrasebook, struct bytes id, struct bytes value);

#endif
