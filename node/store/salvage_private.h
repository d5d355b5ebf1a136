/* salvage_private: declarations shared by the files of salvage.h. */
#ifndef NODE_SALVAGE_PRIVATE_H
#define NODE_SALVAGE_PRIVATE_H

#include "node/store/salvage.h"
#include "node/store/store_private.h"

/* The writing of the new store. After the first error nothing more is written. */
struct salvaging {
    struct salvage *salvage;
    const char *from;
    struct manifest list;
    bool listed;       /* `list` is a whole MANIFEST */
    bool table_lost;   /* of a family that is not known */
    uint64_t sequence; /* of the newest change that was found */
    struct rocks to;
    rocksdb_writebatch_t *batch;
    enum err err;
    char *why;
};

void salvaging_fail(struct salvaging *work, enum err err);
void salvaging_put(struct salvaging *work, enum rocks_family family, struct bytes key, struct bytes value);
void salvaging_delete(struct salvaging *work, enum rocks_family family, struct bytes key);
void salvaging_write(struct salvaging *work); /* so that what was put and deleted can be read */
void salvaging_gap(struct salvaging *work, uint64_t first, uint64_t last);

/* salvage_settle.c: makes the copied records a store that opens. */
void salvaging_settle(struct salvaging *work, const uint8_t store_key[static 32]);

#endif
