/* carried: what the lower folders need to know of one-way links (node/apps/oneway/engine/oneway.h). An author that only a link has
   named has a name here, and no pin: nothing can be addressed to it. */
#ifndef NODE_CARRIED_H
#define NODE_CARRIED_H

#include "crypto/agency.h"
#include "node/engine/base/runtime/state.h"
#include "node/base/spans.h"

#define CARRIED_LINKS_MAX   8 /* in each direction */
#define CARRIED_AUTHORS_MAX 8192
#define CARRIED_NAME_BYTES  (AGENCY_NAME_BYTES_MAX + 1)
#define CARRIED_UNCONFIRMED "removal unconfirmed"

struct store_batch;

struct carried {
    struct carried_author {
        uint8_t id[AGENCY_ID_BYTES];
        char name[CARRIED_NAME_BYTES];
    } * authors; /* sorted by id */
    size_t author_count, author_capacity;
    struct carried_link {
        uint8_t node_id[NODE_ID_BYTES]; /* of its pages; zeros: the place is free */
        char name[CARRIED_NAME_BYTES];
    } links[CARRIED_LINKS_MAX];
    /* Tells the links that lead out of a renewal: bit n of `items` stands for the n-th cursor of the block. Null: there is none. */
    void (*renewed)(struct engine *engine, struct span block, struct bytes items, uint64_t renewed_ms);
};
MODULE_STATE(carried);

void carried_free(struct engine *engine);
/* Null: no link has named this author. */
const char *carried_author_name(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]);
/* Is the author known by a link alone, so that no message can reach it? */
bool carried_only(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]);
/* Names an author. If the name is another's here, or is none, the first digits of the id tell them apart. */
void carried_author_note(struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES], const char *name);
/* Like engine_agency_of_name, and also finds these authors. For selecting objects, never for a recipient. */
bool carried_author_of_name(const struct engine *engine, struct bytes name, uint8_t id[static AGENCY_ID_BYTES]);
/* The link by which the pages of this node id came; null: they came from the mesh. */
const char *carried_link_name(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);

/* At the outer node: an object was withdrawn that had left by a link. */
struct carried_left {
    char link[CARRIED_NAME_BYTES];
    uint64_t withdrawn_ms;
};
void carried_left_put(struct engine *engine, struct store_batch *batch, struct bytes id, const char *link);
enum err carried_left_get(struct engine *engine, struct bytes id, struct carried_left *out); /* ERR_NOT_FOUND */

#endif
