/* exclusion: the agencies that an author excluded, with '-' or '&', from a publication to a group. The exclusion list (`word` in
   the code) is stored with each of this node's blocks, and stays valid when the roster changes. An agency that joins the group
   later gets the group's history only as far as these lists allow. PROTOCOL.md 5.7

   Format: mode (1 byte), agency ids (32 bytes each). The list is sealed under "secret/withheld/NUMBER". No list: all members. */
#ifndef NODE_EXCLUSION_H
#define NODE_EXCLUSION_H

#include "crypto/agency.h"
#include "node/store/store.h"

enum exclusion_mode {
    EXCLUSION_COPY = 0,  /* the block is a copy for new group members: the original's exclusion list applies */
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
