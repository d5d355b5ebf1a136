/* tombstones: the withdrawal list. It has a row for each object that was removed from the pages, so that consumers that saw the
   object learn that it is gone: for example a hook that wrote it into a firewall, or a feed client. A row names the object and its
   markings, and contains none of its values. Rows are numbered from 1, written with the batch that removes the object, and sealed
   in the store's meta.

   An id can be derived from the value itself (UUIDv5: observables in STIX 2.1, objects generated from lists). So anyone with a
   node's keys can test a guess against a row, although the value is no longer in any file. But a consumer needs the id, because it
   wrote that id elsewhere, so a row cannot be deleted before it was delivered. Where clients keep their own positions (feeds, the
   live feed), the node cannot know when that is. Rows are therefore kept for TOMBSTONE_KEEP_MS: one month, the deadline for an
   erasure. They are kept longer, up to TOMBSTONE_WAIT_MS, only while a subscription that may hold the object has not reached them.
   A consumer that comes later must start over, which is expensive but correct. Deleted rows are then erased from all files.

   Meta keys:
     "secret/~gone/NUMBER": a chunk of rows up to this number, each preceded by its size (2 bytes). Chunks make it cheap to expire
       thousands of objects at once. The prefix sorts after the keys that an erase round rewrites.
     "gone": the first and the last row number.
     "gone-fences": numbers that are fences, not rows (visibility.h, consumers.h).
     "gone-cut/NODE": the cut of a revoked node that was reported to consumers. */
#ifndef NODE_TOMBSTONES_H
#define NODE_TOMBSTONES_H

#include "gossip/records/item.h"
#include "gossip/policy/policy_facts.h"
#include "node/formats/text/uuid.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"
#include "node/control/scope.h"

#define TOMBSTONE_DAY_MS   (24ull * 3600 * 1000)
#define TOMBSTONE_KEEP_MS  (30 * TOMBSTONE_DAY_MS)
#define TOMBSTONE_WAIT_MS  (90 * TOMBSTONE_DAY_MS)
#define TOMBSTONE_ROWS_MAX 2000000 /* about 400 MB; older rows are deleted, and consumers that missed them start over */

struct engine;
struct permit;

/* The reason for a withdrawal. The numbers are stored. */
enum tombstone_cause {
    TOMBSTONE_RECALL = 1,    /* its author recalled it */
    TOMBSTONE_EXPIRY = 2,    /* valid_until, or the time for which it may be kept, has passed */
    TOMBSTONE_RETENTION = 3, /* this node's retention limit has passed */
    TOMBSTONE_ERASURE = 4,   /* erased here, as the law demands */
    TOMBSTONE_GROUP = 5,     /* its group has ended */
    TOMBSTONE_NEWER = 6,     /* never stored in a row: the newest version is not for a consumer that got the previous one */
    TOMBSTONE_REVOKED = 7,   /* its author's node was revoked, and wrote it after the cut */
    TOMBSTONE_CAUSE_END = 8
};
/* "recall", "expiry", "retention", "erasure", "group", "newer", "revoked"; null for an unknown number. */
const char *tombstone_cause_name(enum tombstone_cause cause);

#define TOMBSTONE_ASSERTED (1u << 15) /* flag in `asserted`: the search was done; no exit uses this bit */
struct tombstone_row {
    uint64_t number;
    uint64_t cursor; /* of the item: a consumer that never reached this cursor did not see it */
    uint64_t time_ms;
    unsigned exits;    /* bit n: enum policy_exit n was allowed to show it */
    unsigned asserted; /* bit n: exit n may also show a matching object of another agency (asserted.h) */
    enum tombstone_cause cause;
    enum tlp tlp;
    uint8_t author[AGENCY_ID_BYTES];
    bool grouped; /* it was published to `group` */
    uint8_t group[HASH_BYTES];
    bool of_event; /* it was converted from an attribute of the MISP event `event` */
    uint8_t event[UUID_BYTES];
    char type[ITEM_TYPE_BYTES_MAX + 1];
    char id[ITEM_ID_BYTES_MAX + 1];
};

/* A revoked node whose objects are being added to the withdrawal list. */
struct tombstone_cut {
    bool active;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after, until; /* covers the entries after `after`, up to `until`; later ones were already reported */
    uint64_t since_ms;     /* as in struct tombstone_cut_known */
    uint64_t cursor;       /* position of the scan */
};

/* The engine's state of the withdrawal list. */
struct tombstones {
    uint64_t first;   /* number of the oldest row that is kept; last + 1 when none is */
    uint64_t last;    /* number of the newest row on disk */
    uint64_t next;    /* number of the next row to be added */
    struct buf rows;  /* rows that are not in a batch yet */
    unsigned decided; /* bit n: the cached policy decision for exit n; its inputs follow */
    bool decision_set, decision_foreign;
    enum tlp decision_tlp;
    uint8_t decision_marks[256];
    size_t decision_marks_bytes;
    struct tombstone_cut cut;
    /* Wall clock: the next search for old rows. It runs once a day, so that files are not rewritten every minute. */
    uint64_t prune_due_ms;
    uint64_t cuts_told, cuts_due_ms;  /* a checksum of all reported revocations; the time of its next check */
    uint64_t fences[POLICY_EXIT_END]; /* the number of each exit's newest fence; 0: none. A fence counts once it is on disk */
    struct buf terms;                 /* visibility.c: the terms when consumers were last notified; empty: never */
    struct buf awaited;               /* visibility.c: ids of 32 bytes, one after the other */
    bool terms_read;
    uint64_t terms_due_ms;
};
MODULE_STATE(tombstones);

enum err tombstones_load(struct engine *engine) MUST_USE; /* once the store is open */
void tombstones_free(struct engine *engine);
/* Starts a new *life* of the store: a new range of row numbers. Needed when the store is a copy that continues on its own, or
   belongs to an additional node, because it then assigns cursors that another store assigned to other objects. Positions from
   elsewhere are invalid, and consumers that present one are told to start over. */
void tombstones_anew(struct engine *engine, struct store_batch *batch);
/* Do positions identify their node? Those of an agency's first node need not. */
bool tombstones_marked(const struct tombstones *gone);
/* Does position `at` belong to this life of the store? */
bool tombstones_same_life(const struct tombstones *gone, uint64_t at);
/* Returns a position that will never belong to this life of the store. */
uint64_t tombstones_elsewhere(const struct tombstones *gone);
/* Adds a row for the item at `cursor`, which this batch removes from its page. Commit the batch with withdraw_commit. Statements
   between nodes get no row. For an object that was passed on, the row describes the object inside the share. The views of `item`
   must point into the caller's memory, not into a page, because the function reads other pages. */
void tombstones_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t cursor,
                     const struct item *item, enum tombstone_cause cause);
/* Returns the exits that may show this object, ignoring its expiry and the end of its group. `grant`: if the object was passed on,
   its author's permission to pass it on to this agency. */
unsigned tombstones_exits(struct engine *engine, const struct page_head *head, const struct item *item, const uint8_t *author,
                          const struct permit *grant);
void tombstones_seal(struct engine *engine, struct store_batch *batch); /* the batch is complete: called by withdraw_commit */
void tombstones_dropped(struct engine *engine);                         /* the batch was not committed */
void tombstones_stored(struct engine *engine);                          /* the batch is on disk */
/* Called once a minute: deletes old rows. `heard`: the last row that all subscriptions have received. */
void tombstones_tick(struct engine *engine, uint64_t now_ms, uint64_t heard);

/* Reserves the next number, which then belongs to no row. Commit the batch with withdraw_commit; no other such commit may be in
   progress. */
uint64_t tombstones_number(struct tombstones *gone);
/* Makes the next number a fence for these exits (bit n: enum policy_exit n). Commit the batch with withdraw_commit; no other such
   commit may be in progress. */
void tombstones_fence(struct engine *engine, struct store_batch *batch, unsigned exits);
/* Must a consumer start over that is at row `at` and received objects through this exit? */
bool tombstones_fenced(const struct tombstones *gone, enum policy_exit exit, uint64_t at);

/* revocation.c: continues to withdraw the objects that revoked nodes wrote after their cut. They are no longer shown to anybody. */
void revocation_pump(struct engine *engine);
enum err revocation_load(struct engine *engine) MUST_USE;

/* Visits the rows on disk after number `after`, in order, until `visit` returns false. ERR_CORRUPT, ERR_IO. */
typedef bool tombstone_visit(void *context, const struct tombstone_row *row);
enum err tombstones_each(struct engine *engine, uint64_t after, tombstone_visit *visit, void *context) MUST_USE;
/* True if no other version of the row's object is stored now. */
bool tombstones_for_good(struct engine *engine, const struct tombstone_row *row, unsigned labels, const struct scope *scope);

/* Pure; for tests. */
void tombstone_row_write(struct buf *out, const struct tombstone_row *row);
enum err tombstone_row_read(struct tombstone_row *out, struct bytes value) MUST_USE; /* without a number. ERR_FORMAT */

#endif
