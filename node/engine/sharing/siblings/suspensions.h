/* suspensions: takes back what a stolen node of this agency widened (origins.h), until a person confirms it. A node counts as
   stolen if it is revoked, and either none of its entries stays valid or an operator said so with `comity node revoke --stolen`.

   Taking back is an ordinary removal or restriction of the shared line or the policy file, so every node follows it, also one of an
   earlier release. A partner stays pinned but gets no new objects (node/engine/base/policy/suspended.h). What was taken back is
   kept in a shared entry, so that it can be confirmed at any node. gossip/AGENCY.md 4 */
#ifndef NODE_SUSPENSIONS_H
#define NODE_SUSPENSIONS_H

#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"

#define SUSPENSION_KEY_BYTES 16
#define SUSPENSION_ID_BYTES  6 /* leading bytes of a suspension's key that people type, in hexadecimal, as its id */

/* A suspended grant, stored as the text of a shared entry of kind ACCESS_SUSPENDED. The byte fields point into that text. */
struct suspension {
    uint64_t kind;
    struct bytes key;
    struct origin origin;
    uint64_t at_ms;    /* when the stolen node made or widened the grant */
    struct bytes held; /* the grant's state before the suspension */
    /* hash of the grant's state as the suspension left it, such as its remaining line in an access file */
    uint8_t left[HASH_BYTES];
};
SCHEMA_FOR(suspension);

struct suspensions {
    /* hashes that identify the state of this agency's chain when grants were last reviewed */
    uint8_t chain_head[HASH_BYTES], charter[HASH_BYTES];
    bool replaying; /* engine->replaying at that review */
    /* whether each node of this agency counts as stolen, by its index in the agency's chain */
    bool stolen[AGENCY_NODES_MAX];
    /* by the same index: the stolen node's other decisions (decisions.h); those without an origin count as in force */
    struct decisions_counted {
        uint64_t in_force, suspended;
    } decisions[AGENCY_NODES_MAX];
    /* whether this node has a key file for the web process, and one for the live feed */
    bool web_key, live_key;
    bool file_due; /* DIR/stolen, the file in which `comity node revoke --stolen` names stolen nodes, has to be read */
    /* a client's request is deferred until this node has checked for grants made by stolen nodes, so that check must run in this
       round of the engine's loop */
    bool awaited;
    /* monotonic time at which the engine's loop must wake for a client that waits for the review of stolen nodes' grants; 0: no
       client waits */
    uint64_t wake_ms;
};
MODULE_STATE(suspensions);

enum err suspensions_load(struct engine *engine);
void suspensions_free(struct engine *engine);
/* Brings node/engine/base/policy/suspended.h up to date with the shared settings. */
void suspensions_partners_list(struct engine *engine);
bool suspensions_due(const struct engine *engine);
/* Suspends the grants that stolen nodes made. Call after all other changes to the access settings that this agency's nodes share
   were applied. Returns true if access_look, which writes those settings to this node's access files, has to run again. */
bool suspensions_review(struct engine *engine);
void suspensions_work(struct engine *engine);
uint64_t suspensions_due_ms(const struct engine *engine);

/* Finds the next suspension from index *at on. `line` receives the shared setting in which it is stored. */
bool suspension_next(const struct engine *engine, size_t *at, struct access_line *line, struct suspension *out);
/* Ends the suspension with this key; with `restore`, the grant is in force again. ERR_CHAIN: the grant has changed since. */
enum err suspension_end(struct engine *engine, const struct client *client, struct bytes key, bool restore);
/* Called by shared_access.c before a shared record of a suspension (ACCESS_SUSPENDED) changes from `before` to `line`. Writes to
   the ledger that a grant was suspended or that the suspension ended, and updates the records of who made the grant. `origin` may
   be null. */
enum err suspension_note(struct engine *engine, struct store_batch *batch, struct bytes before, const struct access_line *line,
                         const struct origin *origin);
/* Has this agency's node `node_id` reported that it reviewed the grants made by the stolen node `stolen_id`? */
bool suspensions_reviewed_at(const struct engine *engine, const uint8_t *stolen_id, const uint8_t *node_id);
/* When the node `node_id` reported, by its own clock, that it had reviewed the stolen node's grants; UINT64_MAX: it has not. */
uint64_t suspensions_reviewed_ms(const struct engine *engine, const uint8_t *stolen_id, const uint8_t *node_id);
/* Is `key` the key under which the node `node_id` reports its own review of a theft (ACCESS_STOLEN)? No node may report a review in
   the name of another. */
bool suspensions_report_by(struct bytes key, const uint8_t *node_id);

/* The following functions (suspension_introduced.c) review, after a node's theft, the partners that the policy file pinned
   automatically on an introduction. */
struct name_of_agency;
/* Did the policy pin this partner on an introduction before the stolen node's grants were reviewed, and has the partner been
   neither suspended nor confirmed since? */
bool introduced_unchecked(const struct engine *engine, const uint8_t *stolen_id, const struct name_of_agency *partner);
/* Part of the review after a node's theft. Finds the partners that the policy file pinned automatically on an introduction before
   this review, and that the policy would not pin now. Records the stolen node as the origin of those pins. Returns true if there
   was such a partner. */
bool introduced_attribute(struct engine *engine, const uint8_t *stolen_id);

/* suspension_matters.c: reports the open matters that follow the theft of a node. */
void suspensions_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
