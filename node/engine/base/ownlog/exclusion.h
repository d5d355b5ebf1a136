/* exclusion: the agencies that an author excluded from a publication to a group, with '-' or '&' in the recipient expression. The
   exclusion list (`word` in the code) is stored with each of this node's blocks, and stays valid when the group's members change.
   An agency that joins the group later gets the group's history only as far as these lists allow. PROTOCOL.md 5.7 Format: mode (1
   byte), agency ids (32 bytes each). The list is sealed under "secret/withheld/NUMBER". A block without a list is for all
   members. */
#ifndef NODE_EXCLUSION_H
#define NODE_EXCLUSION_H

#include "crypto/agency.h"
#include "node/store/store.h"

enum exclusion_mode {
    /* the block is a copy of an earlier block, made for a group's new members; it is withheld from the same agencies as the
       original */
    EXCLUSION_COPY = 0,
    EXCLUSION_FROM = 1,  /* the block is withheld from the listed agencies */
    EXCLUSION_BUT_TO = 2 /* the block is withheld from all but the listed agencies */
};

/* Does the exclusion list `word` mark its block as a copy made for new group members? */
bool exclusion_copy(struct bytes word);
/* Does the exclusion list `word` allow this agency to get the block? An empty list allows all agencies. */
bool exclusion_lets(struct bytes word, const uint8_t agency_id[static AGENCY_ID_BYTES]);

void exclusion_keep(struct store_batch *batch, uint64_t block, struct bytes word);
/* Reads a block's exclusion list; empty: none. If the list cannot be read, the block is withheld from all. */
void exclusion_of(struct store *store, uint64_t block, struct buf *out);

#endif
