/* carrier_choice: who carries for this node, and for whom it carries (gossip/core/carriers.h). PROTOCOL.md 7.5

   Say A has no setting, and follows a group of which the office and north listen. A names both in its LEVEL entry, the office
   first, as the group's admin. If the office is silent for ten minutes and another member listens, that one takes its place. If A's
   policy says `carriers: [north]`, A names north alone, and uses no other.

   This folder does the rest too: handing.h has carriers keep A's payloads, custody.h keeps those of others, and carriers_tell.h
   tells the operator. ownlog/carriage.h decides which blocks concern them. */
#ifndef NODE_CARRIER_CHOICE_H
#define NODE_CARRIER_CHOICE_H

#include "gossip/records/level.h"
#include "node/engine/base/runtime/state.h"

/* Why an agency is a carrier; the lower number is preferred. */
enum carrier_ground { GROUND_LISTED, GROUND_ADMIN, GROUND_MEMBER, GROUND_PARTNER, GROUND_INTRODUCED };

struct carrier_rank {
    bool silent;
    enum carrier_ground ground;
    uint64_t order;    /* its place in the list, or since when it is a member */
    const char *group; /* the name of the group, if that is the ground */
    uint8_t agency_id[AGENCY_ID_BYTES], node_id[NODE_ID_BYTES];
};

struct carrier_choice {
    uint64_t terms_seen, levels_seen; /* the counts of changes at the last look */
    uint64_t looked_ms, displaced_ms; /* monotonic: the last look, and when a carrier last had to yield to a better one */
    uint64_t upgraded_ms;             /* wall time at which a release without carriers was upgraded; 0: it was not */
};
MODULE_STATE(carrier_choice);

enum err carrier_choice_load(struct engine *engine);
void carrier_choice_work(struct engine *engine);
/* States this node's features and carriers in its log, unless they stand there. False: call again soon. */
bool carrier_choice_state(struct engine *engine);
/* Without `silent` and the node. */
struct carrier_rank carrier_rank_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
