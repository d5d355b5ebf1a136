/* tags_ask: the requests about private tags (node/engine/holdings/own_records/tags.h). What somebody has just published may still
   be in the outbox, so a change waits for that first. */
#ifndef NODE_TAGS_ASK_H
#define NODE_TAGS_ASK_H

#include "gossip/records/item.h"
#include "node/formats/json/document_map.h"
#include "node/engine/base/runtime/state.h"

struct tags_asked {
    struct buf body;
    uint64_t outbox_end, until_ms;
};
CLIENT_STATE(tags_asked);

void tags_ask_left(struct engine *engine, struct client *client);
/* Adds the rows of "tag show" for one value, as far as the client's label and groups reach. The caller has checked its right. */
enum err tags_of_value(struct document_rows *out, struct engine *engine, const struct client *client, struct observable value);

#endif
