/* outward: the outer end of one-way links (oneway.h). A link has the name of its hook in DIR/hooks.yaml, which says what may leave.
   Its keys are in the store. A parcel's number and its row in the ledger are on disk before the hook process gets the parcel. */
#ifndef NODE_OUTWARD_H
#define NODE_OUTWARD_H

#include "node/apps/oneway/engine/stock.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/module.h"
#include "node/formats/parcel/envelope.h"

struct outward_row {
    struct link_key key;
    uint8_t seed[SIGN_SEED_BYTES];
    uint64_t series, number, written_ms; /* of the last parcel; number 0: the series has none yet */
    uint64_t life;                       /* a position in the withdrawal list of the store to which the series belongs */
    uint64_t named;                      /* objects in the last parcel's inventory */
    uint64_t turn, turned_ms;            /* the rotation goes on at this cursor, and has done its work up to this time */
    uint64_t unconfirmed;                /* objects that had left when they were recalled or erased */
};
SCHEMA_FOR(outward_row);

struct outward_link {
    struct outward_row row;
    struct spans sent;     /* those of the last inventory that are not waiting to be sent, for the first time or again */
    struct spans crossed;  /* all that have ever left */
    struct spans personal; /* of those, personal or police data */
    /* Not stored: */
    struct stock stock;
    struct spans last;               /* the objects of the last parcel */
    uint64_t unread;                 /* how many cursors the last parcel called so */
    uint64_t beat_ms;                /* wall time of the last parcel; 0: one is due */
    struct parcel_renewal *renewals; /* for the next parcel; the rotation makes up for those that are lost */
    size_t renewal_count, renewal_capacity;
    bool restored; /* the store has gone back in time, so a new series is due */
};

struct outward {
    struct outward_link links[CARRIED_LINKS_MAX];
    size_t count;
};
MODULE_STATE(outward);

enum err outward_load(struct engine *engine);
void outward_free(struct engine *engine);
void outward_work(struct engine *engine);
void outward_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* If personal or police data of the recall had left, its author's receipt says that a reader may still have it. */
void outward_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall);

struct outward_link *outward_find(const struct engine *engine, struct bytes name);
void outward_keep(struct engine *engine, struct store_batch *batch, const struct outward_link *link, bool sets);
void outward_series_begin(struct engine *engine, struct outward_link *link);
void outward_renewals_drop(struct outward_link *link);
enum err outward_remove(struct engine *engine, struct outward_link *link);

#endif
