/* blocklist_ask: answers ASK_BLOCKLIST: the values that a principal may block, or the changes to them since a position. */
#ifndef NODE_BLOCKLIST_ASK_H
#define NODE_BLOCKLIST_ASK_H

#include "node/control/requests_objects.h"
#include "node/engine/blocking/blocklists.h"

/* The unfinished reply of one connection. */
struct blocklist_reply {
    struct blocklist *list; /* null: there is none */
    struct blocklist_goal goal;
    unsigned kinds;
    bool sending;                   /* the list has reached the goal */
    struct told_blocklist told;     /* its position follows each change that is sent */
    uint64_t at, last;              /* the values of the claims after `at`, up to `last`, are yet to be sent */
    struct blockset_value *changes; /* unless told.reset: what to send, from `next` on */
    size_t next, count;
    struct buf out;
};
CLIENT_STATE(blocklist_reply);

uint64_t blocklist_ask_due_ms(const struct engine *engine);
void blocklist_ask_left(struct engine *engine, struct client *client);

#endif
