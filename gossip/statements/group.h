/* group: the versions of one roster that its admins published, and which of them is in force. A pure function of what was taken: whoever
   took the same versions, in whatever order, holds the same roster. PROTOCOL.md 5.7

   That alone would let an expelled admin return: it signs a rival of an earlier version, and wins because it is listed first. The
   versions do not say which of two admins who expel each other was right. So a group that `guards` sets such a fork aside, and
   keeps what it knew until a person chooses. */
#ifndef GOSSIP_GROUP_H
#define GOSSIP_GROUP_H

#include "gossip/statements/roster.h"
#include "gossip/codec/schema.h"

#define GROUPS_TYPE "comity-group"

/* Groups on the wire: the text of a statement of GROUPS_TYPE. */
struct group_said {
    enum { SAID_VERSION = 1, SAID_STANDING = 2 } kind;
    struct bytes first; /* the group's first version; empty in a SAID_VERSION whose `text` is the first version */
    struct bytes text;  /* a version, which the author signs by publishing it; or the standing of a hidden group's member */
};
SCHEMA_FOR(group_said);

/* The numbers are stored. */
enum group_aside { GROUP_COUNTS = 0, GROUP_DISPUTED = 1, GROUP_REJECTED = 2 };

/* One version, and who published it. The group's own id among the signers says that a hand-over proves it (handover.h). */
struct group_version {
    struct buf bytes;
    uint8_t hash[HASH_BYTES];
    uint64_t version;
    uint8_t signers[LIMIT_GROUP_SIGNERS][AGENCY_ID_BYTES]; /* never empty */
    size_t signer_count;
    bool in_force; /* it, or one that follows from it */
    uint8_t previous[HASH_BYTES];
    enum group_aside aside;
    bool barred; /* it is set aside, or follows from one that is: it has no effect */
    bool good;   /* enough admins have signed it and those before it */
    /* Kept for the caller: the node of the first signer that published it, and when. 0: not known. */
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t heard_ms;
};

struct group {
    uint8_t id[HASH_BYTES];
    struct buf first; /* the first version: its hash is the id */
    struct buf base;  /* where the walk begins: the first one, or a later one behind which nothing is looked at again */
    struct group_version *versions[LIMIT_GROUP_VERSIONS]; /* those after the base */
    size_t version_count;
    bool guards; /* group_take disputes forks; not saved */

    /* What follows from the above: */
    struct roster roster; /* in force */
    uint8_t hash[HASH_BYTES];
    struct buf bytes;
    uint64_t contradicted; /* the last version of which there are two good ones; 0: none */
    /* Members in force whom a version beside it removed, and nobody added again since: they count as removed. For each row of the
       roster the time of that removal, or 0; null while no version stands beside it. */
    uint64_t *contested;
    size_t contested_count;
    uint64_t contested_ms; /* the latest of those removals */
    uint64_t closed_ms;    /* a version beside the one in force closed the group, at this time: roster.closed is set; 0: none did */
};

/* Begins with a first version, which its originator published (the caller has checked that author). ERR_FORMAT and others as
   roster_decode; ERR_CHAIN when it is no first version. */
enum err group_open(struct group *out, struct bytes first) MUST_USE;
void group_free(struct group *group);

/* Takes a version that an agency published; group->hash tells whether another one is in force now. A version needs as many admins of the
   one before it as that one's threshold; of two good ones that contradict each other the one wins whose signers stand first in that list
   of admins, then the lower hash. A version whose predecessors never came is believed when admins of its own list and of the one in
   force signed it, in the numbers that each of them asks for: so newcomers begin. A hand-over needs only those in force.
   ERR_EXISTS: known already, or older than what is looked at again. ERR_CHAIN: another group's. ERR_LIMIT. Else as roster_decode. */
enum err group_take(struct group *group, const uint8_t author[static AGENCY_ID_BYTES], struct bytes encoded) MUST_USE;

struct group_version *group_version_find(const struct group *group, const uint8_t hash[static HASH_BYTES]);
bool group_signed_alone(const struct group *group, const struct group_version *version,
                        const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* The first version of a fork that waits for a person; null: none does. */
const struct group_version *group_disputed(const struct group *group);
/* Rejects the disputed forks, or what they contradict. Call group_walk then. */
void group_fork_choose(struct group *group, bool fork);
/* Finds the version in force anew, after an `aside` was changed. */
enum err group_walk(struct group *group) MUST_USE;

/* Begins the next version: the one in force with number, hash and time set, and without those who count as removed. */
void group_next(const struct group *group, struct roster *next, uint64_t now_ms);
/* The version by which the one in force learns that the group was closed beside it: the same bytes at every admin. False: there is nothing to say. */
bool group_closes(const struct group *group, struct roster *next);

/* The roster that this version follows. False: it never came, or is settled. */
bool group_before(const struct group *group, const struct roster *roster, struct roster *out);

/* The place that counts: who was removed by one of two versions that contradict each other counts as removed until somebody adds that agency again. */
enum roster_place group_place(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Since when the agency counts as removed; 0: it does not. The roster's row lacks the time of a contested removal. */
uint64_t group_removed_ms(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* How many admins published a version that is not in force yet; `needed` is the threshold. 0: unknown. */
size_t group_votes(const struct group *group, const uint8_t hash[static HASH_BYTES], size_t *needed);

/* The versions that an agency has signed, but the one in force and the barred ones: what its node says again to newcomers, so that
   they hold what all hold. Borrowed; returns how many. */
size_t group_signed(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const struct group_version *out[static LIMIT_GROUP_VERSIONS]);

/* The form in which a group is kept: its versions, each with the ids of who published it. */
struct group_vote {
    struct bytes roster;
    struct bytes signers;
    enum group_aside aside;
    struct bytes node_id;
    uint64_t heard_ms;
};
SCHEMA_FOR(group_vote);

struct group_saved {
    struct bytes first;
    struct bytes base;
    struct schema_list versions;
};
SCHEMA_FOR(group_saved);

/* The whole state, and back. ERR_FORMAT and what roster_decode returns. */
enum err group_save(struct buf *out, const struct group *group) MUST_USE;
enum err group_load(struct group *out, struct bytes saved) MUST_USE;

#endif
