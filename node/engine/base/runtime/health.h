/* health: what this node knows of each partner's reachability, from what it sees anyway: links, dials and the dates of log entries.
   In a large mesh most partners have no link, and a neighbour carries their logs whether or not they run. So the node probes a
   partner whenever it has a reason to doubt: it never tried it, a lasting link has ended, the last dial failed, or several other
   dials have just begun to fail. No judgement leaves the node. PROTOCOL.md 7.1 */
#ifndef NODE_HEALTH_H
#define NODE_HEALTH_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"

/* A link that ends sooner was a probe: it is not logged in a large mesh, and its end means nothing. */
#define HEALTH_LASTING_MS 15000

struct gossip_peer_view;

/* Of a node, or of an agency by its best node. The better one has the lower number. */
enum health_state {
    HEALTH_LINKED,
    HEALTH_WELL,      /* no link, and no sign of trouble */
    HEALTH_UNREACHED, /* dials fail, but its log still grows */
    HEALTH_REFUSES,   /* it turns this node's key away */
    HEALTH_SILENT     /* dials fail and nothing was heard since, or nothing was heard for days */
};

struct health {
    enum health_state state;
    uint64_t heard_ms; /* wall time of its last sign of life; 0: none is known */
    bool direct;       /* one of the two sides has an address, or there is a carrier, so that a link is possible */
    bool dialable;     /* it has one */
    bool admits;       /* it has a link, or the last attempt gave one */
    bool overdue;      /* it has been silent for longer than any night or weekend */
    bool settling;     /* it was pinned automatically a moment ago, and may not have pinned this agency yet */
};

struct health_watch {
    uint64_t due_ms;
    uint64_t doubt_ms; /* monotonic; what was learned of an unlinked node before this time is checked again */
};
MODULE_STATE(health_watch);

struct health health_of_node(const struct engine *engine, const struct gossip_peer_view *view);
struct health health_of(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
const char *health_name(enum health_state state);       /* "linked", "well", "unreached", "refuses", "silent" */
const char *health_admits(const struct health *health); /* "yes", "no", "unknown" */

/* Over the partners that are linked or have an address. */
struct health_census {
    size_t known, silent;
    bool cut_off; /* most of them are silent, or a tenth has been for an hour */
};
/* Is it no fault if this partner is gone? */
typedef bool health_excuse(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
struct health_census health_census(const struct engine *engine, health_excuse *excused);

/* Probes the node, unless it has a link, has no address, or was tried in the last `pause_ms`. */
void health_probe(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t pause_ms);
/* Has the node been tried since this monotonic time, for long enough to have said what it holds? True if it cannot be dialled. */
bool health_tried(const struct engine *engine, const struct gossip_peer_view *view, uint64_t since_ms);
void health_work(struct engine *engine);

/* Whether a recipient has a block of this node's log (0: none carries the object to it): "received", "not yet", "refuses us" or
   "unknown". */
const char *health_arrival(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t block);

/* For the log: "police.example", or, where that agency runs several nodes, "police.example's node 3f2a0c11". */
#define NODE_NAME_BYTES (AGENCY_NAME_BYTES_MAX + 24)
const char *engine_node_name(const struct engine *engine, char out[static NODE_NAME_BYTES],
                             const uint8_t node_id[static NODE_ID_BYTES], const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
