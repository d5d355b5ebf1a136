/* announced: a list may say in its head how many entries it has: "# Number of entries: 4500". If it has fewer, it was cut short,
   and as an edition it would recall the rest. Pure. */
#ifndef NODE_ANNOUNCED_H
#define NODE_ANNOUNCED_H

#include "node/formats/text/input.h"

/* Zero-initialise. A row of a table is one entry. In other lines each word outside a comment is one, as a hosts file may have
   several names in a line. */
struct announced {
    uint64_t entries, line; /* 0: the list does not say */
    uint64_t words;
    bool begun;
    bool passed; /* the rest of the line does not count */
    uint8_t word[sizeof "127.0.0.1"];
    size_t word_size;
};

/* Takes the next piece of the list; the first has its head. An empty one ends it. */
void announced_feed(struct announced *announced, struct bytes piece);
/* True: the list is shorter, and `reason` says so. */
bool announced_missed(const struct announced *announced, char reason[static INTAKE_REASON_BYTES]);

#endif
