/* salvage: makes a new store of all that can be read in a damaged one, which is not changed. The new one has the same identity, the
   same cursors and the same ledger, and no index yet. In this order:

     salvage_copy     copies the newest readable state of each record, and drops what fails the store's own checks
     store_open       with read_only_rebuild, and without syncs
     salvage_pages    fills the gaps among the pages
     salvage_finish   makes all of it durable

   Where a record's newest state is lost, an older one may stand, as after a restore. Not so with pages: an older one may hold what
   was recalled. */
#ifndef NODE_SALVAGE_H
#define NODE_SALVAGE_H

#include "node/store/health.h"
#include "node/store/watermark.h"

struct cursor_gap {
    uint64_t first, last;
};

/* Zero-initialise. */
struct salvage {
    bool hurt[ROCKS_FAMILY_COUNT]; /* records of the family may be missing */
    bool log_lost;                 /* the newest changes are missing, in any family */
    unsigned bits_mended;
    struct cursor_gap *gaps; /* where pages may be missing */
    size_t gap_count, gap_capacity;
    struct watermark mark;
    uint64_t entries_before, payloads_before; /* as the old store counted them; 0: not known */
    uint64_t ledger_rows_lost;
    uint64_t items_remade, items_lost; /* by salvage_pages */
};
void salvage_free(struct salvage *salvage);

/* `to->path` must not exist. ERR_KEY, ERR_VERSION, ERR_DENIED, ERR_FULL, ERR_IO (of the new store), ERR_MEMORY. */
enum err salvage_copy(struct salvage *salvage, const char *from, const struct store_options *to, char why[static 256]);

/* A block that lacks pages. */
struct salvage_block {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq, cursor;
    uint32_t count, lacking; /* its items, and those that no page has */
    /* The source fills in the rest. An item that stays empty was withdrawn. */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t time_ms, expires_ms;
    struct bytes items[BLOCK_ITEMS_MAX];
    struct rank ranks[BLOCK_ITEMS_MAX];
};
enum salvage_answer {
    SALVAGE_HERE,  /* these are its items */
    SALVAGE_FETCH, /* its payload can be fetched: its other pages go too, so that it is then read as a new block */
    SALVAGE_GONE,  /* nobody has its payload any more: its other pages stay */
};
typedef enum salvage_answer salvage_source(void *context, struct salvage_block *block);
enum err salvage_pages(struct salvage *salvage, struct store *store, salvage_source *source, void *context);

/* Commits the batch, which may be null for lack of memory, and waits for it. For a store that nobody else writes to. */
enum err salvage_commit(struct store *store, struct store_batch *batch);
enum err salvage_finish(struct store *store);

/* Do the stored pages of block `seq` hold these very items, but for withdrawn ones? They do if only its payload was lost. */
bool store_block_holds(struct store *store, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, const struct block *block);

#endif
