/* link_pool: the connections of the web, live or hook process to the engine, made by the parent (node/process/proc.h). The
   engine reports news over one connection, and threads share the others for requests. A process that loses a connection, or
   receives a frame that it does not understand, exits and is restarted. */
#ifndef NODE_LINK_POOL_H
#define NODE_LINK_POOL_H

#include "node/base/fair_slots.h"
#include "node/base/log_event.h"
#include "node/client/link.h"
#include "node/process/proc.h"

#include <stdatomic.h>

#define LINK_POOL_MAX 16
struct link_pool {
    struct link watch; /* the connection on which the main thread receives change notifications */
    struct link links[LINK_POOL_MAX];
    struct fair_slots slots; /* one for each of the links that are open */
    int timeout_ms;          /* how long a request waits for its reply; -1: until the engine answers or ends */
    enum log_event lost;     /* the log event that is written when the pool's connections to the engine are lost */
    _Atomic bool broken;     /* the engine is no longer reachable */
};

void link_pool_init(struct link_pool *pool, int timeout_ms, enum log_event lost);
enum err link_pool_open(struct link_pool *pool, struct proc_child *child);
void link_pool_close(struct link_pool *pool);

/* Takes a connection to the engine from the pool, and waits until the client `as` may have one (fair_slots.h). Until link_pool_give
   returns it, its requests are made on behalf of that client. A thread that holds one must not take another. */
struct link *link_pool_take(struct link_pool *pool, struct bytes as);
void link_pool_give(struct link *link);
/* Makes one complete request. Returns the error of the engine or of `part`; ERR_CLOSED: the pool is broken. `done`, if not null,
   gets a copy of the final reply frame's body; `end` may be null. */
enum err link_pool_ask(struct link_pool *pool, struct bytes as, const struct link_question *question, struct link_end *end,
                       struct buf *done);
/* Passes to `part` the change notifications that have arrived from the engine on the pool's `watch` connection. */
void link_pool_receive(struct link_pool *pool, link_part *part, void *context);

/* Marks the pool as broken, logs that once, and wakes the main thread from its wait for the engine. Callable from any thread. */
void link_pool_break(struct link_pool *pool, const char *why);
/* Call when the process exits: ends every wait for a connection or a reply. */
void link_pool_end(struct link_pool *pool);

#endif
