/* event_feed: limits a feed to one MISP event, at the cost of that event. The index knows the parts of an event. A file names no
   event, so the feed goes through the store in *rounds*: first the parts, then the files that those name, then their content. */
#ifndef NODE_EVENT_FEED_H
#define NODE_EVENT_FEED_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/formats/text/uuid.h"

/* Zero: the feed is not limited. */
struct event_feed {
    bool active, files; /* `files`: the first round is over */
    char uuid[UUID_CHARS + 1];
    struct found cursors;   /* that this round reads */
    struct buf next;        /* those of the next round, each a uint64_t */
    struct hashtable named; /* the ids of the files and contents so far */
};

/* After an error there is nothing to free. */
enum err event_feed_begin(struct event_feed *feed, struct engine *engine, struct bytes uuid);
void event_feed_free(struct event_feed *feed);
/* Does an item at one of the `cursors` belong to the feed? */
bool event_feed_has(const struct event_feed *feed, const struct item *item);
/* Call for each item that is sent. A failure counts as a failed read of the store. */
void event_feed_sent(struct event_feed *feed, struct engine *engine, const struct item *item);
/* Call when all `cursors` are read. True: there are new ones, to be read from the first. */
bool event_feed_next(struct event_feed *feed);

#endif
