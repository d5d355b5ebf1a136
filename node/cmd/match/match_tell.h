/* match_tell: in how many lines each held value stood, for its author. The node decides who hears of it
   (node/engine/observed/retro_ask.c). */
#ifndef NODE_MATCH_TELL_H
#define NODE_MATCH_TELL_H

#include "node/cmd/cli/client.h"
#include "gossip/records/item.h"

#define MATCH_TELL_MS  60000 /* between two times that authors hear of a log that is followed */
#define MATCH_TELL_MAX 4096  /* values; more wait until they are met again */

struct match_tell {
    struct match_told {
        struct observable value; /* its bytes are owned */
        uint64_t lines;
        bool handed; /* the node has it: a call that failed later can be repeated */
    } * values;      /* by hash, as many places as 2 * MATCH_TELL_MAX */
    size_t count;
    uint64_t due_ms; /* monotonic */
};

bool match_tell_add(struct match_tell *tell, struct observable value) MUST_USE; /* false: no memory */
/* If it is time, or `now`. The client has no other question under way. */
enum outcome match_tell_hand(struct match_tell *tell, struct client *client, bool now) MUST_USE;
void match_tell_free(struct match_tell *tell);

#endif
