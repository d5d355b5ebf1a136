/* event_cache: the events of a MISP feed or server as they were last taken, so that only changed ones are asked for; or the pages
   of a TAXII collection that a rate limit has interrupted. Each fetch reads the old file and writes a new one. Texts are
   compressed, and sealed under a key that the engine keeps with the list. What cannot be opened counts as missing. */
#ifndef NODE_EVENT_CACHE_H
#define NODE_EVENT_CACHE_H

#include "node/formats/text/uuid.h"

#define EVENT_CACHE_FOLDER "fetched" /* in the node's directory, with a file for each list */

struct event_cached {
    char name[UUID_CHARS + 1];
    uint64_t version; /* the caller's: a timestamp or a hash */
    struct bytes record;
    bool settled; /* it is in the new file, or is not to be there */
};

struct event_cache {
    const uint8_t *key;           /* 32 bytes */
    struct bytes old;             /* the old file */
    int fd;                       /* the new one */
    struct event_cached *entries; /* of the old file, by name */
    size_t count, capacity;
};

/* Lists the old file's entries. False without memory. */
bool event_cache_open(struct event_cache *cache) MUST_USE;
void event_cache_close(struct event_cache *cache);

struct event_cached *event_cache_find(const struct event_cache *cache, const char *name); /* null: there is none */
/* Replaces `out` with the entry's text. `entry` may be null. */
bool event_cache_read(const struct event_cache *cache, const struct event_cached *entry, struct buf *out);

/* These write the new file. A failure only costs a download the next time. */
void event_cache_keep(struct event_cache *cache, struct event_cached *entry);
void event_cache_keep_rest(struct event_cache *cache);
/* `name` has UUID_CHARS characters. */
void event_cache_put(struct event_cache *cache, const char *name, uint64_t version, struct bytes text);

#endif
