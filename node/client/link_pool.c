#include "node/client/link_pool.h"

#include "node/base/hashtable.h"

#include <sys/socket.h>

void link_pool_init(struct link_pool *pool, int timeout_ms, enum log_event lost) {
    *pool = (struct link_pool){.watch.channel.fd = -1, .timeout_ms = timeout_ms, .lost = lost};
    fair_slots_init(&pool->slots, 0);
}

enum err link_pool_open(struct link_pool *pool, struct proc_child *child) {
    enum err err = proc_child_link(child, &pool->watch.channel);
    while (err == OK && pool->slots.count < LINK_POOL_MAX && child->link_count > 0) {
        struct link *link = &pool->links[pool->slots.count++];
        link->pool = pool;
        err = proc_child_link(child, &link->channel);
    }
    return err;
}

void link_pool_close(struct link_pool *pool) {
    for (size_t i = 0; i < pool->slots.count; i++) channel_close(&pool->links[i].channel);
    if (pool->watch.channel.fd >= 0) channel_close(&pool->watch.channel);
}

struct link *link_pool_take(struct link_pool *pool, struct bytes as) {
    size_t slot = 0;
    (void)!fair_slots_take(&pool->slots, hashtable_hash(as), -1, &slot);
    pool->links[slot].as = as;
    return &pool->links[slot];
}

void link_pool_give(struct link *link) { fair_slots_give(&link->pool->slots, (size_t)(link - link->pool->links)); }

enum err link_pool_ask(struct link_pool *pool, struct bytes as, const struct link_question *question, struct link_end *end,
                       struct buf *done) {
    struct link_end ignored;
    struct link *link = link_pool_take(pool, as);
    if (!end) end = &ignored;
    enum err err = link_ask(link, question, end);
    if (err == OK && done) buf_put(done, end->done);
    end->done = bytes_of(NULL, 0);
    link_pool_give(link);
    if (err != OK) return ERR_CLOSED;
    /* do not pass on the engine's ERR_CLOSED: to our caller it means that this connection broke */
    return end->err == ERR_CLOSED ? ERR_INTERNAL : end->err;
}

void link_pool_receive(struct link_pool *pool, link_part *part, void *context) {
    enum err err = link_receive(&pool->watch, part, context, 0);
    if (err != OK && err != ERR_TIMEOUT) link_pool_break(pool, "its connection ended");
}

void link_pool_break(struct link_pool *pool, const char *why) {
    if (!atomic_exchange(&pool->broken, true)) log_event(pool->lost, NULL, "the engine is no longer reachable: %s", why);
    shutdown(pool->watch.channel.fd, SHUT_RDWR);
}

void link_pool_end(struct link_pool *pool) {
    atomic_store(&pool->broken, true);
    for (size_t i = 0; i < pool->slots.count; i++) shutdown(pool->links[i].channel.fd, SHUT_RDWR);
}
