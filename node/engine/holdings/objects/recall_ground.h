/* recall_ground: why the node itself made a recall. Released nodes have no field for that: they say it by a fixed sentence in the
   recall's reason, in notices, orders and stored rows alike. Only this file reads these sentences. PROTOCOL.md 5.6 */
#ifndef NODE_RECALL_GROUND_H
#define NODE_RECALL_GROUND_H

#include "node/engine/holdings/objects/recall_text.h"

/* Stands in for a reason that names what its readers may not have. */
#define RECALL_REASON_WITHHELD "its reason was withheld"

enum recall_ground {
    GROUND_OTHER,     /* the reason is only for people to read */
    GROUND_SINGLE,    /* a TAXII client deleted single versions, so an older one may count again */
    GROUND_PASSED_ON, /* this agency had passed the object on, and its author has recalled it */
    GROUND_LEFT_LIST, /* the object's other versions stay, and nobody waits for receipts */
    GROUND_GROUP_OVER /* its group was closed */
};

enum recall_ground recall_ground_of(struct bytes reason);
/* The sentence for GROUND_SINGLE, GROUND_PASSED_ON or GROUND_LEFT_LIST. */
struct bytes recall_ground_text(enum recall_ground ground);
void recall_ground_group_put(struct buf *out, const char *group);
/* A person's reason as it is sent: in quotes, in `room`, if a node would take it for a ground. */
struct bytes recall_reason_typed(struct bytes reason, uint8_t room[static RECALL_REASON_BYTES_MAX]);

#endif
