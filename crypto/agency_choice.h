/* agency_choice: decides which of two chains of one agency is valid. Root keys overrule ops keys: the chain with the newer ROOT
   record (a change of root keys) wins, and the other chain's records from that place on are discarded. PROTOCOL.md 3.8, 3.10 */
#ifndef CRYPTO_AGENCY_CHOICE_H
#define CRYPTO_AGENCY_CHOICE_H

#include "crypto/agency.h"

enum agency_choice {
    AGENCY_SAME,      /* the stored chain stays: the received chain adds nothing, or the stored chain overrules its last records */
    AGENCY_GROWS,     /* the received chain extends the stored one */
    AGENCY_OVERRULED, /* the last records of the stored chain are replaced by the received chain's records */
    AGENCY_PARTED,    /* the chains fork, and no root key's signature decides between the branches */
    AGENCY_SPLIT      /* the root keys signed two different ROOT records for one generation */
};

/* Chooses between the stored chain `held` and a received one; both must be verified and of one agency. If the chain to keep differs
   from the stored one, it is appended to `out`: the winner's records, with the newest charter of the two chains that belongs to it.
   ERR_MEMORY, ERR_TOO_BIG. */
enum err agency_choose(struct buf *out, enum agency_choice *choice, struct bytes held, struct bytes other);

/* The number of leading records that both chains share, not counting charters. */
uint32_t agency_common(struct bytes one, struct bytes two);
/* Does the first chain hold every record of the other, its charter too? */
bool agency_contains(struct bytes chain, struct bytes other);

/* Appends the chain without its charter, which is the form that earlier releases of Comity read. Returns false if the chain omits
   some records, because those releases cannot read such a chain. */
bool agency_released(struct buf *out, struct bytes chain);
/* Appends the chain without its charter, for earlier releases of Comity, like agency_released. Also returns false if those releases
   would refuse a record after the charter, such as a new certificate for a node that the charter reinstated. */
bool agency_released_accepts(struct buf *out, struct bytes chain);
/* Appends only the chain's ROOT records, to shorten a full chain: with a new ROOT record and its charter added, they form a valid
   chain that has room for new records. Earlier releases of Comity cannot read such a chain. */
enum err agency_roots(struct buf *out, struct bytes chain);
/* Returns the chain's charter (the root-signed list of nodes) without its length prefix; empty if it has none. */
struct bytes agency_charter_of(struct bytes chain);
/* Appends the chain with this charter instead of its present one. ERR_CHAIN: the charter belongs to another chain. */
enum err agency_with_charter(struct buf *out, struct bytes chain, struct bytes charter);

#endif
