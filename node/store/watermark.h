/* watermark: how far a store has come, kept outside RocksDB's files, in the store's lock file. Those files cannot show that their
   own end is missing; compared with the watermark they do. It is written after what it tells of is on disk, and is not synced
   itself. So it may be behind the store, or absent, but is never ahead of a sound one. */
#ifndef NODE_WATERMARK_H
#define NODE_WATERMARK_H

#include "gossip/records/entry.h"

#define WATERMARK_FILE "store.lock"
#define WATERMARK_LOGS 12 /* the oldest ones, if there are more */

struct watermark {
    bool known; /* false: there is none, and the rest is zero */
    uint8_t instance[16];
    uint64_t manifest, manifest_bytes; /* the number and size of the MANIFEST when the store was last opened */
    uint64_t sequence;                 /* RocksDB's number of the last change that was acknowledged */
    uint64_t cursor_next;
    uint64_t ledger_number; /* the disclosure ledger's last row */
    uint8_t ledger_hash[HASH_BYTES];
    uint8_t own_node[NODE_ID_BYTES]; /* the node that uses the store, and the last entry of its log */
    uint64_t own_seq;
    /* The write-ahead logs before the newest one, whose loss `sequence` cannot show: number 8 (0: none) and size 8 of each. */
    uint8_t logs[WATERMARK_LOGS * 16];
};

void watermark_read(struct watermark *out, const char *folder);
enum err watermark_write(const struct watermark *mark, int fd);
/* Into the folder of a store that is not open; synced. */
enum err watermark_put(const struct watermark *mark, const char *folder);

#endif
