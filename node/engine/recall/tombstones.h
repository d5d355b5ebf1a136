/* tombstones: the withdrawal list. A row for each object that was taken out of the pages, so that who saw it hears that it is gone: a hook that
   wrote it into a firewall, a client of a feed. A row says which object and what it was marked with, and holds no value of it; rows are
   numbered from 1, written with the batch that takes the object out, and sealed in the store's meta.

   An id can be made of the value itself (UUIDv5: observables in STIX 2.1, what is generated of lists): whoever has a node's keys can test a guess
   against a row, though the value is in no file any more. A consumer has to hear the id, because that is what it wrote elsewhere; so a row
   cannot go before it was heard, and where clients keep their places themselves (feeds, the live feed) nobody knows when that is. Hence rows
   live TOMBSTONE_KEEP_MS, a month, within which an erasure has to be done; longer, up to TOMBSTONE_WAIT_MS, only while a subscription stands before
   them that may hold the object. Who comes later than that begins anew, which is right, if dear. Their old bytes then leave all files.

   Meta: "secret/~gone/NUMBER" some rows, up to this number, each after its size (2 bytes): thousands that expire together cost little;
   "gone" the first and the last number; "gone-fences" numbers that are no rows (visibility.h, consumers.h); "gone-cut/NODE" which cut of a revoked node was told of. The prefix sorts behind what a round of erasing rewrites. */
#ifndef NODE_TOMBSTONES_H
#define NODE_TOMBSTONES_H

#include "gossip/item.h"
#include "gossip/policy_facts.h"
#include "node/formats/uuid.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define TOMBSTONE_DAY_MS   (24ull * 3600 * 1000)
#define TOMBSTONE_KEEP_MS  (30 * TOMBSTONE_DAY_MS)
#define TOMBSTONE_WAIT_MS  (90 * TOMBSTONE_DAY_MS)
#define TOMBSTONE_ROWS_MAX 2000000 /* about 400 MB; older ones go, and who stood before them begins anew */

struct engine;
struct permit;

/* Why. Numbers are stored. */
enum tombstone_cause {
    TOMBSTONE_RECALL = 1,    /* its author took it back */
    TOMBSTONE_EXPIRY = 2,    /* valid_until, or the time for which it may be kept, has passed */
    TOMBSTONE_RETENTION = 3, /* this node's policy does not keep it longer */
    TOMBSTONE_ERASURE = 4,   /* erased here, as the law demands */
    TOMBSTONE_GROUP = 5,     /* its group is over */
    TOMBSTONE_NEWER = 6,     /* in no row: its newest version is not for whom the one before was for */
    TOMBSTONE_REVOKED = 7,   /* its author's node was revoked, and wrote it past the cut */
    TOMBSTONE_CAUSE_END = 8
};
/* "recall", "expiry", "retention", "erasure", "group", "newer", "revoked"; null for an unknown number. */
const char *tombstone_cause_name(enum tombstone_cause cause);

#define TOMBSTONE_ASSERTED (1u << 15) /* that was looked for; exits are fewer */
struct tombstone_row {
    uint64_t number;
    uint64_t cursor; /* of the item: who never came so far did not see it */
    uint64_t time_ms;
    unsigned exits;    /* bit n: enum policy_exit n was allowed to show it */
    unsigned asserted; /* bit n: and may show an object of another agency that says the same (asserted.h): */
    enum tombstone_cause cause;
    enum tlp tlp;
    uint8_t author[AGENCY_ID_BYTES];
    bool grouped; /* it was published to a group: */
    uint8_t group[HASH_BYTES];
    bool of_event; /* it was made of an attribute of this MISP event: */
    uint8_t event[UUID_BYTES];
    char type[ITEM_TYPE_BYTES_MAX + 1];
    char id[ITEM_ID_BYTES_MAX + 1];
};

/* A revoked node whose objects are being told of. */
struct tombstone_cut {
    bool active;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after, until; /* entries behind the first and up to the second: further ones were told of */
    uint64_t since_ms;     /* as above */
    uint64_t cursor;       /* where the walk stands */
};

/* What the engine keeps of it. */
struct tombstones {
    uint64_t first;   /* number of the oldest row that is kept; last + 1 when none is */
    uint64_t last;    /* of the newest one that is on disk */
    uint64_t next;    /* of the next one that is noted */
    struct buf rows;  /* noted, and in no batch yet */
    unsigned decided; /* bit n: the last decision below, for the exit n */
    bool decision_set, decision_foreign;
    enum tlp decision_tlp;
    uint8_t decision_marks[256];
    size_t decision_marks_bytes;
    struct tombstone_cut cut;
    uint64_t
        prune_due_ms; /* wall clock: when old rows are looked for next; once a day, so that files are not rewritten each minute */
    uint64_t cuts_told, cuts_due_ms;  /* a sum of all revocations that were told of; when it is looked at next */
    uint64_t fences[POLICY_EXIT_END]; /* the number of the newest fence of each exit; 0: none. It counts once it is on disk */
    struct buf terms;                 /* visibility.c: as they were when consumers were last told; empty: never */
    struct buf awaited;               /* visibility.c: ids of 32 bytes, one after the other */
    bool terms_read;
    uint64_t terms_due_ms;
};
MODULE_STATE(tombstones);

enum err tombstones_load(struct engine *engine) MUST_USE; /* once the store is open */
void tombstones_free(struct engine *engine);
/* This store is a copy that begins a life of its own, or a further node's, and gives cursors that another one gave to other objects: no position from elsewhere
   counts. Consumers that bring one are told to begin anew. */
void tombstones_anew(struct engine *engine, struct store_batch *batch);
/* Do positions tell which node they are of? Those of an agency's first node need not. */
bool tombstones_marked(const struct tombstones *gone);
/* Is `at` a position of this life? */
bool tombstones_same_life(const struct tombstones *gone, uint64_t at);
/* A position that is none of this life, now and later. */
uint64_t tombstones_elsewhere(const struct tombstones *gone);
/* The item at `cursor` is being taken out of its page with this batch, which goes to withdraw_commit. What nodes say to each other is
   passed over; of an object that was passed on, the row is about the object inside. The views of `item` point into memory of the caller's, not into a page: other
   pages are looked at. */
void tombstones_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t cursor,
                     const struct item *item, enum tombstone_cause cause);
/* By which exits this object may be shown, whatever its time and its group say. `grant`: its author's permission to pass it on to this agency, if it came so. */
unsigned tombstones_exits(struct engine *engine, const struct page_head *head, const struct item *item, const uint8_t *author,
                          const struct permit *grant);
void tombstones_seal(struct engine *engine, struct store_batch *batch); /* the batch is complete: called by withdraw_commit */
void tombstones_dropped(struct engine *engine);                         /* the batch was not committed */
void tombstones_stored(struct engine *engine);                          /* it is on disk */
/* Once a minute: old rows go. `heard`: the last row that all subscriptions have heard of. */
void tombstones_tick(struct engine *engine, uint64_t now_ms, uint64_t heard);

/* The next number becomes none of a row, with a batch that goes to withdraw_commit. No other one may be under way. */
uint64_t tombstones_number(struct tombstones *gone);
/* The next number becomes a fence of these exits (bit n: enum policy_exit n), with this batch, which goes to withdraw_commit. No other one may be
   under way. */
void tombstones_fence(struct engine *engine, struct store_batch *batch, unsigned exits);
/* Has somebody who stands at row `at`, and was told of objects by this exit, to begin anew? */
bool tombstones_fenced(const struct tombstones *gone, enum policy_exit exit, uint64_t at);

/* revocation.c: objects of nodes that were revoked, past the cut; shown nobody any more. Goes on with it. */
void revocation_pump(struct engine *engine);
enum err revocation_load(struct engine *engine) MUST_USE;

/* Rows behind number `after`, in order, that are on disk, until `visit` returns false. ERR_CORRUPT, ERR_IO. */
typedef bool tombstone_visit(void *context, const struct tombstone_row *row);
enum err tombstones_each(struct engine *engine, uint64_t after, tombstone_visit *visit, void *context) MUST_USE;
/* Is the object of a row held in no other version by now? */
bool tombstones_for_good(struct engine *engine, const struct tombstone_row *row);

/* Pure; for tests. */
void tombstone_row_write(struct buf *out, const struct tombstone_row *row);
enum err tombstone_row_read(struct tombstone_row *out, struct bytes value) MUST_USE; /* without a number. ERR_FORMAT */

#endif
