/* match_tell: counts the lines in which each stored value appeared, as sightings for its author. The node decides who is told
   (node/apps/logs/engine/retro_ask.c). */
#ifndef NODE_MATCH_TELL_H
#define NODE_MATCH_TELL_H

#include "node/base/hashtable.h"
#include "node/cmd/cli/client.h"
#include "gossip/records/item.h"

#define MATCH_TELL_MS 60000 /* interval at which sightings of matched values are sent to the node while a log is followed */
/* the most distinct values whose sightings are counted between two reports to the node; a further value is counted only if it
   appears again later */
#define MATCH_TELL_MAX 4096

struct match_tell {
    struct hashtable values;
    uint64_t due_ms; /* when the counted sightings have to be sent to the node (monotonic clock) */
};

/* counts one more log line that contains the value; false if out of memory */
bool match_tell_add(struct match_tell *tell, struct observable value) MUST_USE;
/* Sends the node the number of log lines in which each matched value appeared, as sightings for the values' authors. Does so only
   if the time for that has come or `now` is set. The client must have no other request pending. */
enum outcome match_tell_hand(struct match_tell *tell, struct client *client, bool now) MUST_USE;
void match_tell_free(struct match_tell *tell);

#endif
