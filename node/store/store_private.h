/* store_private: declarations shared by the store's own files. */
#ifndef NODE_STORE_PRIVATE_H
#define NODE_STORE_PRIVATE_H

#include "node/store/bucket_counts.h"
#include "node/store/committer.h"
#include "node/store/eraser.h"
#include "node/store/health.h"
#include "node/store/index.h"
#include "node/store/manifest.h"
#include "node/store/pages.h"
#include "node/store/read_failures.h"
#include "node/store/store_stretch.h"

#define STORE_RECORD_KEY_BYTES 24                             /* node id, seq: of entries, payloads and places */
#define STORE_PLACE_BYTES      36                             /* payload size 4, the key that it is locked with 32 */
#define STORE_DUE_KEY_BYTES    33                             /* time 8, kind 1, node 16, number 8 */
#define STORE_BLOCK_ROW_BYTES  12                             /* first cursor 8, items 4 */
#define STORE_IDENTITY_BYTES   (1 + 16 + KEYRING_CHECK_BYTES) /* format, instance, check */
#define STORE_TERM_BYTES       16                             /* keyed hash, cursor */
#define STORE_ENTRY_VERIFIED   1                              /* flag in front of an entry's bytes */

/* The record "store/counts" in meta: the totals after the commit that writes it and all earlier commits. */
struct store_totals {
    uint64_t cursor_next, items, pages, payloads, payload_bytes, entries;
};

/* The end of the disclosure ledger. */
struct store_chain {
    uint64_t number;
    uint8_t hash[HASH_BYTES];
};

/* A row that waits for its batch's commit. */
struct store_disclosure_row {
    struct store_disclosure_row *next;
    enum disclosure_kind kind;
    uint64_t time_ms;
    uint8_t salt[DISCLOSURE_SALT_BYTES];
    struct buf details;
};

/* Usage by node: the store's sums, or a batch's changes, which wrap around below zero. */
struct usage_row {
    uint8_t node_id[NODE_ID_BYTES];
    struct store_usage usage;
};
struct usage_rows {
    struct usage_row *list;
    size_t count, capacity;
};

struct store {
    struct stretch_range stretches_changed;
    struct rocks rocks;
    struct keyring *vault;
    struct pages *pages;
    struct index *index;
    struct committer *committer;
    struct eraser *eraser;
    struct handover *handover;          /* the one that was taken or is being written; null: none */
    struct bucket_counts bucket_counts; /* of all that was batched */
    struct erasure erasure;             /* ranges that completed batches deleted since the last round began */
    uint64_t erase_rounds, erase_finished;
    bool erase_unfinished; /* the last round ended and could not rewrite all files */
    int event_fd;
    int lock_fd;
    struct watermark mark;
    uint64_t commits_marked, newest_log; /* since the opening; the write-ahead log in use when its logs were last noted */
    bool rolled_back;                    /* the watermark then stays as it is, for the repair */
    char *path;
    uint8_t instance[16];
    struct store_chain chain;    /* of all that was committed */
    struct store_totals totals;  /* of all that was committed; cursor_next also of what is only batched */
    struct store_batch *batches; /* those made and not completed or freed */
    struct item *item;           /* room to decode into */
    struct usage_rows usage;
    bool usage_recounted; /* at the opening: the next commit writes all rows */
    struct buf scratch;
    struct term *terms;
    size_t terms_capacity;
    uint64_t pages_damaged;
    uint64_t log_bytes_cut;
    enum err error; /* the first that a completed commit brought */
    enum err find_result;
    uint64_t read_failures; /* read_failures.h */
    enum err read_failure;  /* the last of them */
    char why[ROCKS_WHY_BYTES];
};

struct store_batch {
    struct commit commit; /* first, see committer.h */
    struct store *store;
    struct store_batch *previous, *next;
    uint64_t ticket;
    struct store_chain chain;  /* the ledger's end with this batch */
    uint64_t own_seq;          /* the last entry that it adds to the own log; 0: none */
    uint64_t cursor_first;     /* UINT64_MAX without pages */
    struct store_totals added; /* wraps around below zero */
    struct buckets_carried buckets;
    struct index_lengths lengths;
    struct term *terms;
    size_t term_count;
    size_t term_capacity;
    size_t bytes;
    uint64_t page_bytes; /* of its new pages, when they are open */
    struct usage_rows usage;
    uint8_t page_node_id[NODE_ID_BYTES]; /* the author of the last page added, and so of the terms that follow */
    size_t terms_deleted;                /* since the last page was changed: they belong to the next one */
    uint64_t stretch_erased;             /* the stretch whose parts were erased last, plus one */
    struct erasure erasure;
    bool rewrote;                                  /* pages were rewritten: their cached copies are stale */
    struct store_disclosure_row *rows, *rows_last; /* in the order of adding */
};

static inline struct bytes store_record_key(uint8_t out[static STORE_RECORD_KEY_BYTES], const uint8_t *node_id, uint64_t seq) {
    for (size_t i = 0; i < NODE_ID_BYTES; i++) out[i] = node_id[i];
    put_be64(out + NODE_ID_BYTES, seq);
    return bytes_of(out, STORE_RECORD_KEY_BYTES);
}

/* The same both ways. */
void store_payload_lock(uint8_t *out, struct bytes payload, const uint8_t key[static 32]);

/* The lowest cursor that a page of an uncompleted batch has; cursor_next without such. */
uint64_t store_cursor_uncompleted(const struct store *store);

/* Adds one item's terms to an array that grows. False: no memory. */
bool store_terms_of(const struct store *store, const struct item *item, uint64_t cursor, struct index_lengths *lengths,
                    struct term **terms, size_t *count, size_t *capacity);

/* Notes a failure in the batch: its commit completes with it. */
/* store_summary.c */
void store_batch_summaries_erase(struct store_batch *batch, const struct page_head *head); /* of the spans of this page */
enum err store_summaries_clear(struct store *store) MUST_USE;

void store_batch_put(struct store_batch *batch, enum rocks_family family, struct bytes key, struct bytes a, struct bytes b);

/* handover.c, in the order of their calls */
void store_handover_take(struct store *store);  /* once the lock is held: takes the file out of the folder */
void store_handover_check(struct store *store); /* before the first write: drops it unless it is of the store as it stands */
/* Gives its terms to the index. Returns the cursor from which the terms have to be read from the pages. */
uint64_t store_handover_terms(struct store *store);
void store_handover_end(struct store *store); /* after the last write */

/* health.c: brings the watermark's logs up to date. False: they were. */
bool store_logs_mark(struct store *store);

/* store_usage.c */
enum err store_usage_open(struct store *store) MUST_USE; /* after the totals are read */
/* This batch's change to a node's usage, for the caller to add to; valid until the next call. */
struct store_usage *store_batch_usage(struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES]);
void store_usage_commit(struct store_batch *batch);

/* store_ledger.c */
enum err store_ledger_open(struct store *store) MUST_USE; /* where does the chain end? */
void store_ledger_commit(struct store_batch *batch);      /* waiting rows get their numbers and go into the batch */
void store_ledger_batch_free(struct store_batch *batch);

void store_totals_put(const struct rocks *rocks, const struct store_totals *totals, rocksdb_writebatch_t *batch);
void store_identity_put(uint8_t record[static STORE_IDENTITY_BYTES], const uint8_t instance[static 16],
                        const struct keyring *vault);
/* ERR_VERSION, ERR_KEY: the store is not this program's, or not this key's. */
enum err store_identity_check(const uint8_t record[static STORE_IDENTITY_BYTES], const struct keyring *vault, char *why) MUST_USE;
/* Puts the terms of all pages from `cursor` on into the index. */
enum err store_index_replay(struct store *store, uint64_t cursor, store_progress *progress, void *context) MUST_USE;

#endif
