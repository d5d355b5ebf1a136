/* event_cache: the events of a MISP feed as they were last downloaded, so that only changed ones are asked for. Each fetch reads
   the old file and writes a new one, both in the order of the events' UUIDs. Events are compressed, and sealed under a key that the
   engine keeps with the list. What cannot be opened counts as missing. */
#ifndef NODE_EVENT_CACHE_H
#define NODE_EVENT_CACHE_H

#include "node/formats/misp/misp_manifest.h"

#define EVENT_CACHE_FOLDER "fetched" /* in the node's directory, with a file for each list */

struct event_cache {
    const uint8_t *key; /* 32 bytes */
    struct bytes old;   /* what is left of the old file */
    int fd;             /* the new one */
};

/* If the old file has the event with this timestamp, puts its text into `out` and carries it over into the new file. */
bool event_cache_take(struct event_cache *cache, const struct misp_listed *event, struct buf *out);
/* A failure only costs a download the next time. */
void event_cache_put(struct event_cache *cache, const struct misp_listed *event, struct bytes text);

#endif
