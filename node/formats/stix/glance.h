/* glance: a quick look at a whole JSON input before it is published: may its objects differ in label, and do they refer to each
   other? Only then has it to be read twice (node/formats/strictest.h). It looks for the few texts that can bring a label or a
   reference, several times faster than the input can be read, and says "may" where it is not sure. Pure. */
#ifndef NODE_GLANCE_H
#define NODE_GLANCE_H

#include "gossip/records/label.h"

#define GLANCE_AHEAD 4096 /* so much behind a place is looked at; a chunk is larger */
#define GLANCE_BACK  32   /* and so much in front of it */

struct glance {
    unsigned labels;  /* that are named: bits of enum tlp */
    bool refers;      /* some object may refer to another one */
    bool unsure;      /* some text may bring a label that was not read */
    uint8_t last[64]; /* the last marking's id: mostly the next one is the same */
    size_t last_size;
    size_t seen; /* bytes at the begin of the next window that were looked at before */
};

/* Looks at the next piece of the input and returns how much of it is done: the rest comes again, in front of what follows it.
   `last`: nothing does. */
size_t glance_look(struct glance *glance, struct bytes window, bool last);

/* Merges in the results of another scan of the same input. */
void glance_join(struct glance *glance, const struct glance *other);

/* May two objects have different labels, when each gets at least `least` (TLP_NONE: those without a label are refused)? */
bool glance_mixed(const struct glance *glance, enum tlp least);

#endif
