/* standing_holds: a court's order to keep all objects and own records of a group, a case, a filter or a subject, also those that
   come later. The order is a fact of the agency's memory. Each node follows its own store, and puts each object that the order
   covers on hold (holds.h); what leaves before it was looked at is looked at then. node/engine/holdings/own_records/case_holds.h
   does the same for own records. gossip/AGENCY.md 6

   Meta "hold-at/ID": the cursor and the row of a case up to which this node has looked. */
#ifndef NODE_STANDING_HOLDS_H
#define NODE_STANDING_HOLDS_H

#include "node/control/requests_evidence.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/holdings/recall/holds/holds.h"

#define STANDING_HOLDS_MAX  256
#define STANDING_NAME_BYTES (sizeof STANDING_PREFIX + 2 * STANDING_ID_BYTES)

struct filter;
struct filter_subject;

struct standing_hold {
    enum hold_scope scope;
    struct bytes what; /* the filter, the subject, or the name of the group or case */
    uint8_t group_id[HASH_BYTES];
    struct bytes order, by;
    uint64_t since_ms;
    struct bytes request;       /* the id of the request to preserve that it answers; may be empty */
    struct schema_list objects; /* the ids of further objects that it covers */
};
SCHEMA_FOR(standing_hold);

struct standing_row {
    uint8_t id[STANDING_ID_BYTES];
    struct buf value;
    struct standing_hold hold; /* points into `value` */
    struct filter *filter;
    struct follow objects;
    uint64_t records; /* the rows of cases up to this number were looked at */
    uint64_t kept_at; /* the cursor that is on disk */
    enum err failure; /* not OK: something that it covers could not be put on hold */
};

struct standing_holds {
    struct standing_row *rows; /* those in force */
    size_t count, capacity;
    bool ended; /* objects may be under a hold that was released */
    /* since when this node knows standing holds: a hold that is older could not be one */
    uint64_t known_ms;
};
MODULE_STATE(standing_holds);

/* Both commit, and wait for the disk. ERR_FULL, ERR_RANGE: it is too long; ERR_SYNTAX: the filter is wrong. If an equal hold is in
   force, `id` is that one's. */
enum err standing_hold_add(struct engine *engine, const struct standing_hold *hold, uint8_t id[static STANDING_ID_BYTES]);
enum err standing_hold_release(struct engine *engine, const uint8_t id[static STANDING_ID_BYTES]);
/* Null: no such hold is in force. Valid until one is added or released. */
const struct standing_row *standing_hold_find(const struct engine *engine, const uint8_t id[static STANDING_ID_BYTES]);
const char *standing_hold_name(char out[static STANDING_NAME_BYTES],
                               const uint8_t id[static STANDING_ID_BYTES]); /* "standing-1f..." */

/* Puts the item on hold, with its parts if it is a file, if this standing hold covers it. `cursor`: 0 for an own record. */
void standing_hold_look(struct engine *engine, struct store_batch *batch, struct standing_row *row, struct filter_subject *subject,
                        uint64_t cursor);
void standing_hold_place_keep(struct store_batch *batch, struct standing_row *row);
/* Looks at those of a block's items that are about to be removed, and that a standing hold has not reached yet. */
void standing_holds_leaving(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                            const struct recall *marked);

enum err standing_holds_load(struct engine *engine);
void standing_holds_free(struct engine *engine);
void standing_holds_work(struct engine *engine);
bool standing_holds_busy(const struct engine *engine);
memory_handler standing_holds_learned;

#endif
