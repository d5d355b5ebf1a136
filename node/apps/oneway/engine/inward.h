/* inward: the inner end of one-way links (oneway.h). Its objects stand in pages without a log, a payload or a proof: they have
   their true author, the link's made-up node id (store_carried), and blocks that this node numbers. All modules hear of them as
   usual. They leave without an end (objects/ends.h), since a later inventory may name them again. */
#ifndef NODE_INWARD_H
#define NODE_INWARD_H

#include "node/apps/oneway/engine/placement.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/module.h"
#include "node/formats/parcel/envelope.h"

struct inward_row {
    struct link_key key; /* with the name that the link has here */
    uint64_t trusted_ms;
    uint64_t silent_ms;                                /* 0: three heartbeats */
    uint64_t series, number, written_ms, heartbeat_ms; /* of the newest parcel; series 0: none has come with this key */
    uint64_t heard_ms;                                 /* when that was read, or the key was trusted */
    uint64_t settled;                                  /* the newest parcel after which nothing was lacking */
    uint64_t blocks;                                   /* the number of the last one */
    bool damaged;                                      /* the newest parcel says that the outer node cannot read all objects */
    bool removed;                                      /* the link goes with its last object */
};
SCHEMA_FOR(inward_row);

/* What the consumers of this node are told of a removal. */
enum inward_cause { INWARD_ERASED, INWARD_RECALLED, INWARD_EXPIRED, INWARD_CAUSES };

struct inward_link {
    struct inward_row row;
    struct spans seen; /* the numbers of the series' parcels that were read */
    /* Records (struct parcel_name): of the newest parcel, and of earlier series while `former` has objects. */
    struct buf names, former_names;
    struct spans inventory;
    struct placement placed; /* within the inventory */
    /* Inner cursors: */
    struct spans former; /* of earlier series; they stay until this one lacks nothing */
    struct spans leaving[INWARD_CAUSES];
    /* Not stored: */
    uint64_t leaving_at[INWARD_CAUSES]; /* the removal has got so far; what is left before it could not be read */
    uint64_t retry_ms;                  /* monotonic: when that is tried again; 0: nothing waits */
};

struct inward {
    struct inward_link links[CARRIED_LINKS_MAX];
    size_t count;
    uint64_t refused; /* files, since the start */
};
MODULE_STATE(inward);

/* The pieces of a file so far. */
struct inward_client {
    struct buf file;
};
CLIENT_STATE(inward_client);

enum err inward_load(struct engine *engine);
void inward_free(struct engine *engine);
void inward_left(struct engine *engine, struct client *client);
struct inward_link *inward_find(const struct engine *engine, struct bytes name);
void inward_node_id(uint8_t out[static NODE_ID_BYTES], const struct inward_link *link);
void inward_keep(struct engine *engine, struct store_batch *batch, const struct inward_link *link, bool sets);
/* Forgets the series. Its objects become former ones. */
enum err inward_series_end(struct inward_link *link);
enum err inward_remove(struct engine *engine, struct inward_link *link);
void inward_drop(struct engine *engine, struct store_batch *batch, struct inward_link *link);

static inline uint64_t inward_lacking(const struct inward_link *link) { return link->inventory.total - link->placed.total; }
static inline uint64_t inward_leaving(const struct inward_link *link) {
    return link->leaving[INWARD_ERASED].total + link->leaving[INWARD_RECALLED].total + link->leaving[INWARD_EXPIRED].total;
}

/* --- inward_names.c --- */
/* Makes the links, and the authors and groups that they name, known to the engine. A group that none names any more has ended. */
void inward_names_apply(struct engine *engine);

/* --- inward_leave.c: removes what no inventory names any more --- */
void inward_work(struct engine *engine);

#endif
