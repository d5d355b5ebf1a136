/* match_tell: counts the lines in which each stored value appeared, as sightings for its author. The node decides who is told
   (node/engine/observed/retro_ask.c). */
#ifndef NODE_MATCH_TELL_H
#define NODE_MATCH_TELL_H

#include "node/cmd/cli/client.h"
#include "gossip/records/item.h"

#define MATCH_TELL_MS  60000 /* interval between reports while a log is followed */
#define MATCH_TELL_MAX 4096  /* the most values counted at once; others wait until they appear again */

struct match_tell {
    struct match_told {
        struct observable value; /* the value that was seen; this struct owns its bytes */
        uint64_t lines;
        bool handed; /* the count was sent to the node already, and is skipped when a failed call is repeated */
    } * values;      /* a hash table with 2 * MATCH_TELL_MAX slots */
    size_t count;
    uint64_t due_ms; /* when the counts have to be sent to the node (monotonic clock) */
};

bool match_tell_add(struct match_tell *tell, struct observable value) MUST_USE; /* false: no memory */
/* Sends the counts if that is due, or if `now`. The client must have no other request pending. */
enum outcome match_tell_hand(struct match_tell *tell, struct client *client, bool now) MUST_USE;
void match_tell_free(struct match_tell *tell);

#endif
