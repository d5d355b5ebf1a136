/* rocks: the one RocksDB database of a store: its column families, their options, and its errors as ours. The only file beside
   those that read and write records which knows RocksDB's C interface. */
#ifndef NODE_ROCKS_H
#define NODE_ROCKS_H

#include "node/store/damage.h"

#include <pthread.h>
#include <rocksdb/c.h>

#define ROCKS_SUMMARY_PREFIX "summary:" /* of the keys of store_summary.c */

/* Visible to the store's files only. The handles may be used by several threads at once. */
struct rocks {
    rocksdb_t *db;
    char *path;
    rocksdb_options_t *options;
    rocksdb_options_t *family_options[ROCKS_FAMILY_COUNT];
    rocksdb_column_family_handle_t *families[ROCKS_FAMILY_COUNT];
    rocksdb_cache_t *cache;
    rocksdb_readoptions_t *read;
    rocksdb_readoptions_t *read_prefix; /* an iterator ends where the prefix of its seek ends: for the index */
    rocksdb_readoptions_t *read_once;   /* leaves the cache to others: for pages, which are kept opened elsewhere */
    rocksdb_writeoptions_t *write;      /* no sync: the committer syncs for many */
    pthread_mutex_t damage_lock;
    struct damage damage;
    pthread_mutex_t merging_lock;      /* of the next two */
    bool cramped;                      /* the disk is nearly full */
    bool unmerged[ROCKS_FAMILY_COUNT]; /* RocksDB does not merge the family's tables by itself */
};

#define ROCKS_WHY_BYTES 256

/* Appends one value of meta to `out`, from a database that is not open and may have families that this program does not know.
   Changes no file. ERR_NOT_FOUND: no such key; otherwise as rocks_open. */
enum err rocks_peek(const char *path, struct bytes key, struct buf *out) MUST_USE;

/* Makes the directory's database when there is none. `torn_log`: accept a write-ahead log with damage before its end and drop what
   follows (an operator's choice). ERR_BUSY, ERR_CORRUPT, ERR_IO, ERR_FULL, ERR_MEMORY, with a text in `why`. On an error nothing is
   left open. */
enum err rocks_open(struct rocks *rocks, const char *path, uint64_t cache_bytes, bool torn_log,
                    char why[static ROCKS_WHY_BYTES]) MUST_USE;
void rocks_close(struct rocks *rocks);

/* Converts a RocksDB error to an enum err. Copies its text to `why` (ROCKS_WHY_BYTES, may be null) and frees it. Null yields OK. */
enum err rocks_err(char *error, char *why);

/* The same for the error of a read, which is recorded with the file that it names. */
enum err rocks_read_err(struct rocks *rocks, enum rocks_family family, char *error);
/* For a record that RocksDB gave: returns `checked`, the result of the store's own check, and records it if it is ERR_CORRUPT. */
enum err rocks_record_checked(struct rocks *rocks, enum rocks_family family, enum err checked);
void rocks_damaged(struct rocks *rocks, enum rocks_family family, const char *name, enum damage_kind kind);
void rocks_damage(struct rocks *rocks, struct damage *out);
uint64_t rocks_read_errors(struct rocks *rocks);
void rocks_damage_set(struct rocks *rocks, const struct damage *damage);

/* RocksDB merges a family's tables by itself, unless it has damage or the disk is nearly full. */
void rocks_merging_update(struct rocks *rocks);
void rocks_cramped(struct rocks *rocks, bool cramped);

/* Writes what is in memory to tables, so that the write-ahead log is cut. */
enum err rocks_flush(struct rocks *rocks, char *why) MUST_USE;
/* Makes one more change, for which the MANIFEST is written anew. */
enum err rocks_list_renew(struct rocks *rocks, char *why) MUST_USE;

/* Empties a family by making it anew; nobody may hold an iterator on it. */
enum err rocks_family_clear(struct rocks *rocks, enum rocks_family family, char *why) MUST_USE;

/* The value stays valid until rocksdb_pinnableslice_destroy(*slice). ERR_NOT_FOUND, ERR_CORRUPT, ERR_IO. */
enum err rocks_get(struct rocks *rocks, enum rocks_family family, struct bytes key, rocksdb_pinnableslice_t **slice,
                   struct bytes *value) MUST_USE;

/* An iterator that is kept between calls, because making one costs as much as a look-up. It sees the state at its making and holds
   old files and memory there, so it is dropped after every completed commit and after ROCKS_WALK_USES uses. */
#define ROCKS_WALK_USES 4096
struct rocks_walk {
    rocksdb_iterator_t *iterator; /* null: none now */
    unsigned uses;
};
rocksdb_iterator_t *rocks_walk_use(struct rocks *rocks, enum rocks_family family, struct rocks_walk *walk);
void rocks_walk_drop(struct rocks_walk *walk);

/* A pass over the keys that begin with `prefix` (at most ROCKS_PREFIX_BYTES), from `from` on. Done with rocks_range_end, which tells
   how it went. */
#define ROCKS_PREFIX_BYTES 128
struct rocks_range {
    struct rocks *rocks;
    enum rocks_family family;
    rocksdb_iterator_t *iterator;
    rocksdb_readoptions_t *options;
    uint8_t upper[ROCKS_PREFIX_BYTES];
    bool started;
};
void rocks_range_begin(struct rocks_range *range, struct rocks *rocks, enum rocks_family family, struct bytes prefix,
                       struct bytes from);
bool rocks_range_next(struct rocks_range *range, struct bytes *key, struct bytes *value); /* the first call gives the first */
enum err rocks_range_end(struct rocks_range *range) MUST_USE;

#endif
