/* misp_side: the side effects of publishing MISP events: recalls the objects that the events mark as gone. */
#ifndef NODE_CMD_MISP_SIDE_H
#define NODE_CMD_MISP_SIDE_H

#include "node/cmd/cli/client.h"
#include "gossip/records/list_id.h"
#include "node/formats/json/json_out.h"

#define MISP_SIDE_IDS_MAX 65536 /* then they are settled before more is read; one event may go beyond */

struct misp_side {
    struct buf ids; /* packed str: what may have been published under them is to go */
    uint32_t id_count;
    struct list_id kept; /* the kept list whose objects are meant; zeros: the agency's own */
    uint64_t withdrawn;  /* objects that were there, and are recalled now */
};

void misp_side_free(struct misp_side *side);
void misp_side_withdraw(struct misp_side *side, const char *id);

/* Recalls those of the ids that this node published, and forgets them. Nothing to do: success. */
enum outcome misp_side_settle(struct misp_side *side, const struct invocation *invocation) MUST_USE;

/* Forgets those of the ids that this node has not published, and recalls nothing. */
enum outcome misp_side_sift(struct misp_side *side, const struct invocation *invocation) MUST_USE;

/* Lines for people. */
void misp_side_text(const struct misp_side *side, struct buf *out);

#endif
