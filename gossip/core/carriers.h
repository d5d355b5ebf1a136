/* carriers: the listening partners through which a node is reached, and that keep its large payloads. PROTOCOL.md 7.5

   A and B only dial out, and both have a link to C. A's TLP:RED for B may not be stored at C. So B opens a *pipe*: a CURVE
   connection to A whose bytes C passes on (pipes.c, passages.c). If B is away, A has C *keep* a payload up to TLP:AMBER, and B
   fetches it with a *ticket* that only a reader can compute (recv_keep.c, fetch.c).

   Each node names its carriers in its LEVEL entry. The caller chooses them, and says whom this node may use and serve.
   These functions ask for no action. */
#ifndef GOSSIP_CARRIERS_H
#define GOSSIP_CARRIERS_H

#include "gossip/records/level.h"

struct gossip;

/* What this node's settings make of one agency. All zeros, as at first: neither carries for the other. */
struct carrier_terms {
    bool used;   /* its nodes may learn what a carrier learns of this node */
    bool served; /* this node carries for it */
    /* A bit for each hidden group that it shares with this agency, and of those for each whose members it knows, as an admin. A
       carrier must know the members of all groups that the two ends share. */
    uint64_t circles, knows;
};
void gossip_terms_set(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], struct carrier_terms terms);
struct carrier_terms gossip_terms(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);

/* The node's newest LEVEL entry; all zeros without one. Borrowed until the next step. */
const struct level *gossip_level(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Does this node carry for that one: it is named by it, and serves its agency? */
bool gossip_carries_for(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);

/* How a node is reached that cannot be dialled. */
struct gossip_route {
    bool possible;       /* there is a carrier that both may use */
    bool open;           /* its link is a pipe */
    bool worked;         /* its newest link was one, and no call has failed since */
    bool pending;        /* it is needed, and has yet to be called through each carrier */
    uint64_t failing_ms; /* monotonic: since when every call has failed; 0: the last one did not */
    const uint8_t *via;  /* the carrier of the last pipe or call, or else the first to be tried; null: there is none */
};
struct gossip_route gossip_route(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);

/* Has the node a link over which it is asking for payloads, or receiving them? */
bool gossip_fetching(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* Carriers have this own block, and its many readers will not acknowledge it. */
void gossip_direct_handed(struct gossip *gossip, uint64_t seq);

/* May this node delete the author's key payloads after KEYS_BRIEF_MS, since the author's carriers keep them? PROTOCOL.md 5.15 */
bool gossip_keys_brief(const struct gossip *gossip, const uint8_t node_id[static NODE_ID_BYTES]);
/* It may not, whoever the author is: a partner of level 0 may ask this node for them. */
void gossip_keys_keep(struct gossip *gossip, bool keep);

#endif
