/* search_texts: the part of `comity search` beyond the index of values: the texts of objects and alerts, where a name may be
   spelled differently, and requests for information. Reports which data was not searched. */
#ifndef NODE_SEARCH_TEXTS_H
#define NODE_SEARCH_TEXTS_H

#include "node/cmd/cli/client.h"
#include "node/cmd/query/search_screen.h"
#include "node/control/answer.h"
#include "node/formats/text/person.h"

struct search_texts {
    struct client *client;
    const char *value;
    struct person_wanted wanted; /* the value, prepared by search_texts_run */
    bool read_objects;           /* also scan the texts of objects */
    /* cursors of the objects that the search has shown, 8 bytes each: first those found through the index of values, then those
       found by scanning texts */
    struct buf shown;
    /* how many of the objects in `shown` were found through the index of values, rather than by scanning texts */
    size_t indexed;
    uint64_t found;              /* number of objects found only by scanning their text */
    uint64_t persons;            /* how many of the objects and requests found by their text mention a person of this name */
    uint64_t namesakes;          /* how many of these objects describe a person with another date of birth */
    uint64_t requests;           /* number of requests for information that mention the value */
    bool others;                 /* the search value was extracted from a longer argument, whose other words are not searched */
    bool below;                  /* what is below the domain was searched */
    bool more;                   /* there are more results than are shown */
    struct search_screen screen; /* a terminal gets the objects when all are found */
    struct buf nearby;           /* lines about a value below the domain, for a terminal */
    struct buf out, words;       /* out: the output being built. words: a line that tells the user which data was not searched. */
};

/* True for a name or other word, for which texts are scanned by default. An address needs no scan: its index is complete. */
bool search_texts_wanted(const char *value);

/* Searches the texts of objects, alerts and requests for the value, and prints the results. */
enum outcome search_texts_run(struct search_texts *search) MUST_USE;
/* True if the object with this cursor is among the first `count` objects that the search has shown. */
bool search_texts_shown(const struct search_texts *search, uint64_t cursor, size_t count);
void search_texts_free(struct search_texts *search);

#endif
