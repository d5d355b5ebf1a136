#include "node/client/link_pool.h"

#include <sys/socket.h>

void link_pool_init(struct link_pool *pool, int timeout_ms, enum log_event lost) {
    *pool = (struct link_pool){.watch.channel.fd = -1, .timeout_ms = timeout_ms, .lost = lost};
    pthread_mutex_init(&pool->lock, NULL);
    pthread_cond_init(&pool->given, NULL);
}

enum err link_pool_open(struct link_pool *pool, struct proc_child *child) {
    enum err err = proc_child_link(child, &pool->watch.channel);
    for (; err == OK && pool->count < LINK_POOL_MAX && child->link_count > 0; pool->count++) {
        pool->links[pool->count].pool = pool;
        err = proc_child_link(child, &pool->links[pool->count].channel);
    }
    return err;
}

void link_pool_close(struct link_pool *pool) {
    for (size_t i = 0; i < pool->count; i++) channel_close(&pool->links[i].channel);
    if (pool->watch.channel.fd >= 0) channel_close(&pool->watch.channel);
}

struct link *link_pool_take(struct link_pool *pool, struct bytes as) {
    struct link *found = NULL;
    pthread_mutex_lock(&pool->lock);
    while (!found) {
        for (size_t i = 0; i < pool->count && !found; i++)
            if (!pool->links[i].busy) found = &pool->links[i];
        if (!found) pthread_cond_wait(&pool->given, &pool->lock);
    }
    found->busy = true;
    pthread_mutex_unlock(&pool->lock);
    found->as = as;
    return found;
}

void link_pool_give(struct link *link) {
    struct link_pool *pool = link->pool;
    pthread_mutex_lock(&pool->lock);
    link->busy = false;
    pthread_cond_signal(&pool->given);
    pthread_mutex_unlock(&pool->lock);
}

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
    for (size_t i = 0; i < pool->count; i++) shutdown(pool->links[i].channel.fd, SHUT_RDWR);
}
