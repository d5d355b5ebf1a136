/* found_events: every part of a kept MISP event repeats the event's title, so a word of that would find them all. A person's search
   for words lists the event instead, once, and never its closed members or the shared copy of a kept object. */
#ifndef NODE_FOUND_EVENTS_H
#define NODE_FOUND_EVENTS_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/sight.h"

/* For one reply. Zero-initialise. */
struct found_events {
    struct hashtable listed; /* by the cursors of their heads */
    struct buf head;
};

/* Is the object of a walk to be listed? If it was found `by_words`, `view` may become its head, until the next call. */
bool found_events_take(struct found_events *events, const struct sight *sight, bool by_words, struct object_view *view);
void found_events_free(struct found_events *events);

#endif
