/* manifest: RocksDB's list of a store's files. The file CURRENT names the MANIFEST in force. RocksDB takes a missing CURRENT for an
   empty store and a cut MANIFEST for a whole one, and then deletes every table that is not listed. So both are checked first. */
#ifndef NODE_MANIFEST_H
#define NODE_MANIFEST_H

#include "node/store/rocks.h"
#include "node/store/rocks_format.h"
#include "node/store/watermark.h"

#define MANIFEST_CURRENT "CURRENT"
#define MANIFEST_PREFIX  "MANIFEST-"
#define TABLE_SUFFIX     ".sst"
#define BLOB_SUFFIX      ".blob"
#define LOG_SUFFIX       ".log"

#define MANIFEST_KEY_BYTES 64 /* no key of the store is longer */

struct manifest_key {
    uint8_t data[MANIFEST_KEY_BYTES];
    size_t size;
};
static inline struct bytes manifest_key(const struct manifest_key *key) { return bytes_of(key->data, key->size); }

struct manifest_table {
    uint64_t number, bytes;
    enum rocks_family family;
    unsigned level;
    struct manifest_key first, last;
};

struct manifest {
    char name[FILE_NAME_BYTES]; /* of the MANIFEST; after an error, of the file at fault */
    bool missing;               /* that file */
    uint64_t number, bytes;
    uint64_t sequence;   /* of the last change that is in a table */
    uint64_t oldest_log; /* earlier write-ahead logs may be deleted */
    struct manifest_family {
        bool listed;
        uint64_t id;
        uint64_t log; /* the tables have the family's changes of all write-ahead logs before this one */
    } families[ROCKS_FAMILY_COUNT];
    struct manifest_table *tables;
    size_t count, capacity;
};

/* Reads the MANIFEST in force. ERR_NOT_FOUND: the folder has no store, nor the remains of one. ERR_CORRUPT: a file is missing, cut
   or damaged. ERR_IO, ERR_DENIED. ERR_VERSION: it is whole, but has what this program does not know. Free it in any case. */
enum err manifest_read(struct manifest *out, const char *folder, const struct watermark *mark);
/* For a repair: the newest MANIFEST that is whole, whatever CURRENT says, with single flipped bits turned back. */
enum err manifest_find(struct manifest *out, const char *folder, const struct watermark *mark);
void manifest_free(struct manifest *manifest);

/* May this write-ahead log have changes that no table has? */
bool manifest_log_needed(const struct manifest *manifest, uint64_t number);
/* The first of the watermark's logs that is still needed, and is missing or shorter than it was; 0: none. */
uint64_t manifest_log_lost(const struct manifest *manifest, const char *folder, const struct watermark *mark);
uint64_t manifest_log_bytes(const char *folder, uint64_t number); /* 0 if it is missing */

/* The family with RocksDB's number `id`; ROCKS_FAMILY_COUNT: none. */
enum rocks_family manifest_family(const struct manifest *manifest, uint64_t id);

#endif
