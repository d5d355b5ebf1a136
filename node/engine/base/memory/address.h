/* address: whom a block with this agency's objects was meant for, beyond those it was sealed to (sent.h), and what its objects do
   to their older versions. It is in the agency's memory, so every node can judge and serve the block. Copies, replacements and
   the blocks of release 0.3.0 and earlier have none. gossip/AGENCY.md 6.3 */
#ifndef NODE_MEMORY_ADDRESS_H
#define NODE_MEMORY_ADDRESS_H

#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/base/memory/sent.h"

#define ADDRESS_SLOTS 32

struct draft;
struct roster_member;

/* What a version does to the older ones whose readers it leaves out. The numbers are stored. */
enum address_effect {
    EFFECT_NARROWS = 0,   /* it ends them */
    EFFECT_CONVERTED = 1, /* it ends those that say something else: its date is only that of the conversion's source */
    EFFECT_NONE = 2,      /* a value of a list, or published by a token that may not replace them */
    EFFECT_AGAIN = 3,     /* it ends them, and is itself not ended by the later versions that were there before it */
    EFFECT_ENDS_ALL = 4   /* it ends them even if nobody is left out; this holds for its whole block */
};

struct address {
    bool everybody, ends_all;
    /* The first 8 bytes of the ids of the agencies that get the block later. Of very many, only the writing node knows the rest. */
    struct bytes away;
    struct bytes withheld; /* ownlog/exclusion.h; a very long list is replaced by one that lets nobody */
    struct bytes effects;  /* two bits for each item, lowest first; the last byte repeats */
    struct bytes refused;  /* marks of the group's members that the policy kept it from; a full list stands for all */
};
SCHEMA_FOR(address);

/* All that this node knows of one block's readers. */
struct addressed {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, changes; /* changes: those of the memory when it was read */
    bool has_readers, has_address;
    struct sent_readers readers;
    struct address address;
    struct buf value;
};

struct addresses {
    struct addressed slots[ADDRESS_SLOTS];
};
MODULE_STATE(addresses);

void addresses_free(struct engine *engine);
/* Records the address of an own block, in the batch that stores it. */
void address_keep(struct engine *engine, struct store_batch *batch, const struct draft *draft);
/* Valid until the next call. What cannot be read counts as not known. */
const struct addressed *address_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq);
enum address_effect address_effect(const struct address *address, uint32_t index);
/* Was the block kept from this member, as during a suspension? One that has joined again since is a new member. */
bool address_refused(const struct address *address, const struct roster_member *member);
/* Is this one of the agency's nodes, and revoked? */
bool address_retired(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

#endif
