/* rank: the block in which an object's version was first published. Items that are sealed again carry it as the note of their
   frame, so that they count like their originals. PROTOCOL.md 5.2 */
#ifndef GOSSIP_RANK_H
#define GOSSIP_RANK_H

#include "crypto/agency.h"
#include "crypto/block.h"

struct rank {
    uint8_t node_id[NODE_ID_BYTES]; /* a node of the object's author */
    uint64_t seq;                   /* the block in its log; 0: no rank is known */
    uint64_t written_ms;            /* that block's date */
};

bool rank_same(const struct rank *a, const struct rank *b);
/* Empty if no rank is known. */
struct block_note rank_note(struct rank rank);
/* No rank if the note is empty, or of a form that this release does not know. */
struct rank rank_of_note(struct block_note note);

#endif
