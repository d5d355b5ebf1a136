/* places: the limits on groups and on agreements, which follow one rule. A unit that opens an operation each week, and closes it,
   never meets them: only what still runs takes a place. What is over stays known, so that its replay changes nothing, and so that
   ledger, evidence and recalls can name it.

   The limits apply to what partners announce and to what a person begins here. What the store or another node of this agency has
   is always taken. delivery/no_room.h tells partners of refusals. PROTOCOL.md 9.2 */
#ifndef NODE_PLACES_H
#define NODE_PLACES_H

#include "crypto/units.h"
#include "gossip/statements/room.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

#define PLACES_MAX        256 /* groups that run; as many agreements */
#define PLACES_OF_ONE_MAX 64  /* of them introduced by one other agency */
/* What is over still costs memory. So one agency may introduce only so many within PLACES_PACE_MS, also of those that are over. */
#define PLACES_PACE_MAX 1024
#define PLACES_PACE_MS  (30 * DAY_MS)

struct engine;

struct places {
    size_t all;    /* taken */
    size_t of_one; /* taken by the agency */
    size_t recent; /* introduced by the agency within PLACES_PACE_MS, over or not */
};
struct places places_count(const struct engine *engine, enum room_kind kind, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* May the agency, which may be the own one, introduce another? `runs`: it is not over yet. */
bool places_allow(const struct engine *engine, enum room_kind kind, const uint8_t agency_id[static AGENCY_ID_BYTES], bool runs);

enum refusal_state {
    REFUSAL_UNTOLD = 1, /* this node has refused it, and has yet to say so */
    REFUSAL_TOLD,
    REFUSAL_HEARD, /* the partner's node has refused it */
    REFUSAL_LIFTED /* that node has room now, and has yet to get it again */
};

/* A group or agreement that found no place, here or at a partner. */
struct place_refusal {
    enum room_kind kind;
    uint8_t id[HASH_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the partner */
    uint8_t node_id[NODE_ID_BYTES];     /* the node that has refused */
    enum refusal_state state;
    uint64_t since_ms;
};
SCHEMA_FOR(place_refusal);

struct no_room {
    struct records rows;
    uint64_t changes;           /* counts the rows that were added or changed */
    uint64_t seen, look_due_ms; /* of delivery/no_room.c */
};
MODULE_STATE(no_room);

enum err places_load(struct engine *engine);
void places_free(struct engine *engine);
/* Finds the row with the same kind, id, partner and node. SIZE_MAX: there is none. */
size_t places_refusal_find(const struct engine *engine, const struct place_refusal *refusal);
/* Writes the row at `index`, or a new one for SIZE_MAX. */
void places_refusal_keep(struct engine *engine, struct store_batch *batch, size_t index, const struct place_refusal *refusal);
/* Like places_allow, for a statement of another agency. Records a refusal. */
bool places_admit(struct engine *engine, struct store_batch *batch, enum room_kind kind, const uint8_t id[static HASH_BYTES],
                  const uint8_t agency_id[static AGENCY_ID_BYTES], bool runs);

#endif
