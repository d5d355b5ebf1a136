/* committer: a thread that writes the batches which wait as one group and syncs once for all of them. */
#ifndef NODE_COMMITTER_H
#define NODE_COMMITTER_H

#include "node/base/histogram.h"
#include "node/store/rocks.h"

/* First member of what is handed over, and comes back, through the queue. */
struct commit {
    struct commit *next;
    rocksdb_writebatch_t *batch;
    enum err result;   /* before: an error already known, nothing is written then */
    uint64_t sequence; /* afterwards: RocksDB's number of a change that is on disk with it; 0 without syncs */
};

struct committer;

/* Starts the thread. `event_fd` (an eventfd, the caller's) is signalled for every group. Null: no thread could be made. */
struct committer *committer_new(struct rocks *rocks, bool sync, int event_fd);
/* Finishes what was queued, then ends the thread. Completed commits that were not taken must be taken before. */
void committer_free(struct committer *committer);

void committer_add(struct committer *committer, struct commit *commit);
/* While gathering is on, no new group begins. The commits added meanwhile become one group, with one sync, when it is turned off.
   committer_wait also turns it off. */
void committer_gather(struct committer *committer, bool gather);
/* The next completed commit, in the order of adding; null: none. After a disk error every further result is that error: the state
   after a failed sync is unknown, so nothing is ever retried. */
struct commit *committer_take(struct committer *committer);
size_t committer_pending(struct committer *committer); /* added and not completed */
void committer_wait(struct committer *committer);      /* until nothing is pending */
/* How long the groups took so far, from their first write to the end of the sync. */
void committer_times(struct committer *committer, struct histogram *out);
/* OK, or the error that ended writing, with what RocksDB said. */
enum err committer_error(struct committer *committer, char *why);

#endif
