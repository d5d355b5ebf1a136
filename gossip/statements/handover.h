/* handover: the proof that a group has other admins. A and B founded it, and have handed it to C and D. A newcomer never hears A
   and B. So it is shown the roster that they both signed, with the proofs of their two statements and their agencies' chains. Each
   hand-over is checked against the admins that the one before it names, from the first roster on. PROTOCOL.md 5.7 */
#ifndef GOSSIP_HANDOVER_H
#define GOSSIP_HANDOVER_H

#include "gossip/statements/group.h"

#define HANDOVER_TYPE "comity-group-handover"

struct handover_vote {
    struct bytes proof; /* of the statement by which an admin published the roster */
    struct bytes card;  /* that admin's, without prekeys */
    uint64_t cut_at;    /* the roster, which the first vote has, is cut out of `proof` at this place; 0: the proof is whole */
};
SCHEMA_FOR(handover_vote);

struct handover {
    struct bytes first; /* the group's first roster */
    struct schema_list votes;
};
SCHEMA_FOR(handover);

/* The reader's own copy of an agency's chain, or null. It may know of a revocation that a card leaves out. */
struct handover_pins {
    const struct agency *(*find)(const void *context, const uint8_t *agency_id);
    const void *context;
};

struct handover_facts {
    struct bytes version; /* a view into the hand-over */
    struct roster roster;
    uint8_t signers[LIMIT_GROUP_ADMINS][AGENCY_ID_BYTES];
    size_t signer_count;
};
#define SCOPED_FACTS [[gnu::cleanup(handover_facts_free)]]
static inline void handover_facts_free(struct handover_facts *facts) { roster_free(&facts->roster); }

/* Appends a vote without its copy of the roster: eight large ones would not fit into a block. Only for later votes than the
   first, and for readers of level 1. ERR_FORMAT: the proof is not of this version. */
enum err handover_vote_cut(struct buf *out, const struct handover_vote *whole, struct bytes version);

/* Reads the roster that it is about, and verifies nothing. ERR_FORMAT, and the errors of roster_decode. */
enum err handover_open(struct handover_facts *out, const struct handover *handover);
/* Verifies that the threshold of `before`'s admins published that roster. `pins` may be null. ERR_CHAIN: another group's, or not
   later than `before`. ERR_DENIED: too few admins, or the group is hidden. The errors of card_read and proof_verify. */
enum err handover_verify(struct handover_facts *out, const struct handover *handover, const struct roster *before,
                         const struct handover_pins *pins);
/* Gives the group a verified hand-over. The errors of group_take. */
enum err handover_apply(struct group *group, const struct handover_facts *facts);

/* Do the two have other admins, or another threshold? */
bool handover_lies_between(const struct roster *before, const struct roster *next);
/* The same, apart from what follows by itself when an admin is no longer a member. */
bool handover_decided(const struct roster *before, const struct roster *next);
/* Does a newcomer need hand-overs to accept what these admins sign? Releases before 0.6.0 then cannot join. */
bool handover_needed(const struct roster *first, const struct roster *now);

#endif
