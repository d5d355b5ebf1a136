/* rebuild: repairs the store of a node that is not running. A sound store only gets new indexes. Of a damaged one all that can be
   read is copied to a new store (node/store/salvage.h), whose lost pages are made again from their payloads. The new store then
   takes the old one's place in one step. If anything could not be saved, the old store is kept in DIR/store.damaged, and the node
   fetches what it can from peers, as after a restore (recovery.h). */
#ifndef NODE_REBUILD_H
#define NODE_REBUILD_H

#include "crypto/keyfile.h"
#include "node/base/dir.h"
#include "node/store/salvage.h"

struct rebuild_options {
    bool progress;    /* to standard error */
    bool accept_loss; /* go on although `state_lost` */
};

struct rebuild_report {
    uint64_t entries, payloads; /* checked: chain and payload hashes */
    uint64_t damaged;           /* entries and payloads that were dropped, to be fetched again */
    uint64_t items;             /* indexed again */
    bool repaired;              /* the store was damaged; the rest is of that case */
    struct damage files;
    uint64_t bits_mended, items_remade;
    uint64_t items_lost, ledger_rows_lost, own_entries_lost;
    bool state_lost;          /* records that only this node has may be missing or older: erasures and suspensions, too */
    bool payloads_only;       /* nothing else is missing */
    bool recovers;            /* the node will start as a restored one */
    char aside[DIR_PATH_MAX]; /* where the old store is; empty: nothing was lost, and it is deleted */
};

/* `keys` are the node's opened keys. ERR_UNCONFIRMED: `state_lost`, which was not accepted. `why` gets a text on other errors.
   After any error the damaged store is as it was. */
enum err rebuild_run(struct rebuild_report *out, const char *dir, const struct keyfile *keys, const struct rebuild_options *options,
                     char why[static 256]) MUST_USE;

/* rebuild_source.c: finds the items of a block in its payload, or in that of the block which replaced it after a recall. It
   notes what it does not find (losses.h). */
struct rebuild_source {
    struct store *store;
    uint64_t now_ms;
    bool state_lost; /* ends of objects may be missing */
    struct block *block;
    struct buf entry, payload, row;
    enum err err;
};
salvage_source rebuild_source_find;

#endif
