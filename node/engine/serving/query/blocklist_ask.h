/* blocklist_ask: answers ASK_BLOCKLIST: the values that a principal may block, or the changes to them since a position. */
#ifndef NODE_BLOCKLIST_ASK_H
#define NODE_BLOCKLIST_ASK_H

#include "node/control/requests_objects.h"
#include "node/engine/holdings/blocking/blocklists.h"

/* The state of a reply that is still sending a block list, or its changes, to one client. */
struct blocklist_reply {
    struct blocklist *list; /* the block list that is being sent; null: no reply is in progress */
    struct blocklist_goal goal;
    unsigned kinds;
    /* the block list has been updated as far as this request requires (`goal`), and is now being sent to the client */
    bool sending;
    /* the summary that ends the reply; its count and position are updated with each change that is sent */
    struct told_blocklist told;
    uint64_t at, last; /* range of cursors still to be sent: the values of the indicators after `at`, up to `last` */
    /* the block list changes to send, from index `next` on; unused if the whole list is sent (told.reset) */
    struct blockset_value *changes;
    size_t next, count;
    struct buf out;
    uint64_t sign_ms; /* the monotonic time at which the reply next sends a frame to show the client that it goes on */
};
CLIENT_STATE(blocklist_reply);

uint64_t blocklist_ask_due_ms(const struct engine *engine);
void blocklist_ask_left(struct engine *engine, struct client *client);

#endif
