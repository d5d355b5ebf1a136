/* kept_share: what partners get of a kept object (objects/originals.h). The engine finds its parts as the user sees them, and makes
   their copies: of a MISP event by publish/kept_out.h, and of anything else as it is. The command, the console and the API publish
   these as the agency's own, so they pass the gate that any file passes (node/client/kept_read.h). */
#ifndef NODE_KEPT_SHARE_H
#define NODE_KEPT_SHARE_H

#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_leaving.h"

struct client;

/* A reply that takes several turns. */
struct kept_sharing {
    uint8_t author[AGENCY_ID_BYTES]; /* the list */
    char id[ITEM_ID_BYTES_MAX + 1];
    struct buf group; /* as in struct kept_out */
    struct misp_wanted wanted;
    bool whole;
    struct buf ids; /* MessagePack strings: the parts; those from `at` on are left */
    size_t at;
    struct hashtable named; /* those ids, and those of the restricted parts */
    uint64_t left_out[MISP_STAY_COUNT];
    struct document_rows restricted;
    uint64_t restricted_count;
    uint64_t above_green; /* parts of a guest's that stay here for their label */
};
CLIENT_STATE(kept_sharing);

void kept_sharing_left(struct engine *engine, struct client *client);

#endif
