/* glance: a prescan of a whole JSON input before it is published. It finds out whether the objects may differ in label and refer to
   each other; only then must the input be read twice (node/formats/strictest.h). It searches for the few strings that can carry a
   label or a reference, several times faster than parsing, and answers "maybe" when it is not sure. Pure. */
#ifndef NODE_GLANCE_H
#define NODE_GLANCE_H

#include "gossip/records/label.h"

#define GLANCE_AHEAD 4096 /* look-ahead after a position; a chunk must be larger */
#define GLANCE_BACK  32   /* look-behind before a position */

struct glance {
    unsigned labels;  /* the labels found: bits of enum tlp */
    bool refers;      /* some object may refer to another one */
    bool unsure;      /* some text may carry a label that the scan could not read */
    uint8_t last[64]; /* the last marking's id: the next one is usually the same */
    size_t last_size;
    size_t seen; /* bytes at the start of the next window that were already scanned */
};

/* Scans the next piece of the input and returns how many bytes are done. Pass the rest again at the front of the next piece.
   `last`: no piece follows. */
size_t glance_look(struct glance *glance, struct bytes window, bool last);

/* Merges in the results of another scan of the same input. */
void glance_join(struct glance *glance, const struct glance *other);

/* May two objects have different labels, when each gets at least `least` (TLP_NONE: those without a label are refused)? */
bool glance_mixed(const struct glance *glance, enum tlp least);

#endif
