/* search_texts: the part of `comity search` beyond the index of values: the texts of objects and alerts, where a name may be
   spelled differently, and requests for information. Reports which data was searched and which was not. */
#ifndef NODE_SEARCH_TEXTS_H
#define NODE_SEARCH_TEXTS_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"

struct search_texts {
    struct client *client;
    const char *value;
    bool read_objects;     /* their texts, too */
    struct buf shown;      /* cursors of objects that were shown, 8 bytes each: those of the index come first */
    uint64_t read, found;  /* texts; objects that only their texts led to */
    uint64_t persons;      /* of `found` and `requests`: those that tell of a person of this name */
    uint64_t requests;     /* that tell of the value */
    bool more;             /* there are more than are shown */
    struct buf out, words; /* words: a readable list of the data that was searched */
};

/* Is this a name or some other word, for which texts are read without being asked to? An address has an index, which is
   complete. */
bool search_texts_wanted(const char *value);

/* Prints what it finds. */
enum outcome search_texts_run(struct search_texts *search) MUST_USE;
void search_texts_free(struct search_texts *search);

#endif
