/* room: checks free disk space. A store that cannot write stops the node, including all reading. To prevent that, the node stops
   accepting large data when only ROOM_BYTES are left: publications are refused, and other nodes' payloads are not fetched. Entries,
   recalls and ledger rows are small and are still written. Reading continues too. */
#ifndef NODE_ROOM_H
#define NODE_ROOM_H

#include <stdint.h>

/* free disk space that is reserved for the database's write-ahead log and buffers, and for rewriting its files once */
#define ROOM_BYTES   (192ull << 20)
#define ROOM_PART    8 /* on a small disk, reserve at most 1/ROOM_PART of it */
#define ROOM_LOOK_MS 200

struct engine;

struct room {
    bool full, low; /* full: large data is refused; low: there is still space, but the operator is warned */
    uint64_t free_bytes;
    uint64_t looked_ms, told_ms; /* monotonic times of the last check and the last warning; 0: never */
};

/* Returns the free bytes required on a disk of this size. If it is already `full`, a quarter more is required before publications
   are accepted again. */
uint64_t room_needed(uint64_t size_bytes, bool full);

void room_look(struct engine *engine);                /* checks the free disk space, at most every ROOM_LOOK_MS */
const char *room_barred(const struct engine *engine); /* the reason why large data is refused; null: it is accepted */

#endif
