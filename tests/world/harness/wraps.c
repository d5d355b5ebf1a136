/* Linker wrappers (ld --wrap) for the calls that would leave the test: time, random seeds, waits for a reply, and writes to the
   store. */
#include "node/process/keyd.h"
#include "node/store/committer.h"
#include "node/store/eraser.h"
#include "tests/world/parts.h"

#include <pthread.h>
#include <rocksdb/c.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

uint64_t __wrap_clock_wall_ms(void);
uint64_t __wrap_clock_monotonic_ms(void);
uint64_t __wrap_clock_monotonic_ns(void);
uint64_t __wrap_clock_thread_ns(void);
void __wrap_random_init_kernel(struct random *random);
enum err __wrap_channel_wait(struct channel *channel, struct frame *frame, int timeout_ms);
void __real_rocksdb_write(rocksdb_t *db, const rocksdb_writeoptions_t *options, rocksdb_writebatch_t *batch, char **error);
void __wrap_rocksdb_write(rocksdb_t *db, const rocksdb_writeoptions_t *options, rocksdb_writebatch_t *batch, char **error);
void __real_rocksdb_flush_wal(rocksdb_t *db, unsigned char sync, char **error);
void __wrap_rocksdb_flush_wal(rocksdb_t *db, unsigned char sync, char **error);
void __real_committer_gather(struct committer *committer, bool gather);
void __wrap_committer_gather(struct committer *committer, bool gather);
void __real_committer_add(struct committer *committer, struct commit *commit);
void __wrap_committer_add(struct committer *committer, struct commit *commit);
void __real_eraser_start(struct eraser *eraser, struct erasure *erasure, uint64_t free_bytes);
void __wrap_eraser_start(struct eraser *eraser, struct erasure *erasure, uint64_t free_bytes);

uint64_t __wrap_clock_monotonic_ms(void) { return world_here ? world_here->now_ms : 0; }

uint64_t __wrap_clock_wall_ms(void) {
    if (!world_here) return 0;
    return world_now_ms(world_here) + (world_here->running ? (uint64_t)world_here->running->ahead_ms : 0);
}

uint64_t __wrap_clock_monotonic_ns(void) { return __wrap_clock_monotonic_ms() * 1000000u; }

uint64_t __wrap_clock_thread_ns(void) {
    struct world_node *node = world_here ? world_here->running : NULL;
    return node ? node->thread_ns += node->work_ns : 0;
}

void world_work_costs(struct world *world, size_t node, uint64_t ms) { world->nodes[node].work_ns = ms * 1000000u; }

void __wrap_random_init_kernel(struct random *random) {
    uint8_t seed[RANDOM_SEED_BYTES];
    random_bytes(&world_here->random, seed, sizeof seed);
    random_init_seed(random, seed);
}

/* While a command waits for its node, or a starting engine for its key service, the rest of the world keeps running. A command may
   read replies in a separate thread; its first thread is idle then. */
enum err __wrap_channel_wait(struct channel *channel, struct frame *frame, int timeout_ms) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    struct world *world = world_here;
    uint64_t end_ms = timeout_ms < 0 ? UINT64_MAX : world->now_ms + (uint64_t)timeout_ms;
    enum err err;
    bool nested = world->running != NULL;
    if (!nested) pthread_mutex_lock(&lock);
    for (size_t i = 0; i < world->node_count; i++) world->nodes[i].awake = true; /* one of the nodes has received a request */
    for (size_t rounds = 0; (err = channel_next(channel, frame)) == ERR_NOT_FOUND; rounds++) {
        if (world->exact && rounds > EXACT_ROUNDS_MAX) world_fail_restless(world);
        size_t before = channel->in.size - channel->in_used;
        if (channel_backlog(channel) > 0 && channel_flush(channel) != OK) continue;
        err = channel_fill(channel);
        if (err != OK) break;
        if (channel->in.size - channel->in_used != before || (nested ? keyd_round(world->running->keyd, 0) : world_round(world)))
            continue;
        bool given_up = world->give_up_ms && world->now_ms >= world->give_up_ms;
        if (given_up || world->now_ms >= end_ms) {
            err = given_up ? ERR_IO : ERR_TIMEOUT;
            break;
        }
        rounds = 0;
        world_pass(world, world->give_up_ms && world->give_up_ms < end_ms ? world->give_up_ms : end_ms);
    }
    if (!nested) pthread_mutex_unlock(&lock);
    return err;
}

/* Intercepts writes to the store. A write belongs to the node that is executing, because node_round waits for that node's
   writes. */
void __wrap_rocksdb_write(rocksdb_t *db, const rocksdb_writeoptions_t *options, rocksdb_writebatch_t *batch, char **error) {
    struct world_node *node = world_here->running;
    if (node && (node->crashed || ++node->writes == node->crash_at)) {
        if (!node->crashed && world_here->exact) __real_rocksdb_write(db, options, batch, error); /* but it is not synced */
        node->crashed = true;
        if (!*error) *error = strdup("IO error: the machine stands still");
        return;
    }
    __real_rocksdb_write(db, options, batch, error);
}

void __wrap_rocksdb_flush_wal(rocksdb_t *db, unsigned char sync, char **error) {
    __real_rocksdb_flush_wal(db, sync, error);
    if (sync && world_here->exact && world_here->running) stores_synced(world_here->running);
}

/* In an exact world the committer writes only while its engine waits for it: at the end of a round, at the latest. */
void __wrap_committer_gather(struct committer *committer, bool gather) {
    if (!world_here->exact) __real_committer_gather(committer, gather);
}

void __wrap_committer_add(struct committer *committer, struct commit *commit) {
    if (world_here->exact) __real_committer_gather(committer, true);
    __real_committer_add(committer, commit);
}

void __wrap_eraser_start(struct eraser *eraser, struct erasure *erasure, uint64_t free_bytes) {
    __real_eraser_start(eraser, erasure, free_bytes);
    while (world_here->exact && eraser_busy(eraser)) usleep(500);
}
