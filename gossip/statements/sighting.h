/* sighting: how often a reader met what an object tells of: a running total, so that a repeated or lost statement changes nothing in the
   end; and what a reader thinks of it, of which the latest counts. PROTOCOL.md 5.11 */
#ifndef GOSSIP_SIGHTING_H
#define GOSSIP_SIGHTING_H

#include "gossip/records/entry.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"

#define SIGHTING_TYPE      "comity-sighting"
#define SIGHTING_TOLD_TYPE "comity-sighting-told"
#define SIGHTING_COUNT_MAX (1ull << 53) /* what every reader of JSON takes exactly */

/* Kinds below SIGHTING_KINDS are counted. */
enum sighting_kind {
    SIGHTING_SEEN = 0,
    SIGHTING_FALSE_POSITIVE = 1,
    SIGHTING_EXPIRED = 2,
    SIGHTING_KINDS = 3,
    SIGHTING_OPINION = 3 /* the total is one of enum opinion */
};

/* STIX 2.1's opinion-ov, section 10.17. */
enum opinion {
    OPINION_STRONGLY_DISAGREE = 1,
    OPINION_DISAGREE = 2,
    OPINION_NEUTRAL = 3,
    OPINION_AGREE = 4,
    OPINION_STRONGLY_AGREE = 5
};

/* "strongly-disagree" ...; null for another number. */
const char *opinion_name(uint64_t opinion);

/* Version: 1; of an opinion 2, so that a node that knows none says so. The author is the object's. Total: all that this node counted so far. */
struct sighting {
    uint8_t version;
    struct bytes object_id;
    uint8_t author[AGENCY_ID_BYTES];
    enum sighting_kind kind;
    uint64_t total;
    uint64_t first_ms;
    uint64_t last_ms;
};
SCHEMA_FOR(sighting);

/* "seen", "false-positive", "expired"; null for another number. */
const char *sighting_kind_name(enum sighting_kind kind);

/* Does `later`, of the same node, object and kind, take the place of `held`? Counts only grow; of opinions the latest counts. */
bool sighting_follows(const struct sighting *held, const struct sighting *later);

/* What an author tells its audience of one reader, where the object's marks say so. Rows of it are kept with a mark (sighting_row.h). */
struct sighting_told {
    uint8_t agency_id[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES]; /* who met it */
    struct sighting sighting;
    bool tell; /* of a row about an own object: its audience is yet to hear, if its marks say so */
};
SCHEMA_FOR(sighting_told);

#endif
