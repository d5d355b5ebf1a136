/* prescan: a quick scan of a whole JSON input before it is published. It finds out whether the objects may differ in label and
   refer to each other; only then must the input be read twice (node/formats/strictest.h). It searches for the few strings that can
   carry a label or a reference, several times faster than parsing, and answers "maybe" when it is not sure. Pure. */
#ifndef NODE_PRESCAN_H
#define NODE_PRESCAN_H

#include "gossip/records/label.h"

#define PRESCAN_AHEAD 4096 /* bytes that the scan may read after its position; a chunk must be larger */
#define PRESCAN_BACK  32   /* bytes that the scan may read before its position */

struct prescan {
    unsigned labels;  /* the labels found: bits of enum tlp */
    bool refers;      /* some object may refer to another one */
    bool unsure;      /* some text may carry a label that the scan could not read */
    uint8_t last[64]; /* the id of the last marking seen, cached because the next one is usually the same */
    size_t last_size;
    size_t seen; /* number of bytes at the start of the next piece of input that were already scanned */
};

/* Scans the next piece of the input and returns how many bytes are done. Pass the rest again at the front of the next piece.
   `last`: no piece follows. */
size_t prescan_feed(struct prescan *prescan, struct bytes window, bool last);

/* Merges in the results of another scan of the same input. */
void prescan_join(struct prescan *prescan, const struct prescan *other);

/* True if two objects of the scanned input may have different labels. `least` is the lowest label that any object gets; if it is
   TLP_NONE, objects without a label are refused, and so do not count. */
bool prescan_mixed(const struct prescan *prescan, enum tlp least);

#endif
