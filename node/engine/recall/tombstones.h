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

#define TOMBSTONE_DAY_MS  (24ull * 3600 * 1000)
#define TOMBSTONE_KEEP_MS (30 * TOMBSTONE_DAY_MS)
#define TOMBSTONE_WAIT_MS (90 * TOMBSTONE_DAY_MS)
/* most withdrawal records (about 400 MB); consumers that missed deleted ones must resynchronise */
#define TOMBSTONE_ROWS_MAX 2000000

struct engine;
struct permit;

/* The reason for a withdrawal. The numbers are stored. */
enum tombstone_cause {
    TOMBSTONE_RECALL = 1,    /* the object's author recalled it */
    TOMBSTONE_EXPIRY = 2,    /* its valid_until or retain_until time has passed */
    TOMBSTONE_RETENTION = 3, /* this node's retention limit has passed */
    TOMBSTONE_ERASURE = 4,   /* erased here, as the law demands */
    TOMBSTONE_GROUP = 5,     /* the group that the object was published to has ended */
    TOMBSTONE_NEWER = 6,     /* a newer version exists that this consumer may not have; reported, but never stored */
    TOMBSTONE_REVOKED = 7,   /* a revoked node wrote the object after its last valid entry */
    TOMBSTONE_CAUSE_END = 8
};
/* "recall", "expiry", "retention", "erasure", "group", "newer", "revoked"; null for an unknown number. */
const char *tombstone_cause_name(enum tombstone_cause cause);

/* flag in tombstone_row.asserted: the field was computed; no enum policy_exit uses this bit */
#define TOMBSTONE_ASSERTED (1u << 15)
struct tombstone_row {
    uint64_t number;
    uint64_t cursor; /* the item's store position: a consumer that never reached it did not see the item */
    uint64_t time_ms;
    unsigned exits;    /* bit n: output channel n (enum policy_exit) was allowed to show the object */
    unsigned asserted; /* bit n: output channel n may still show a matching object of another agency (asserted.h) */
    enum tombstone_cause cause;
    enum tlp tlp;
    uint8_t author[AGENCY_ID_BYTES];
    bool grouped; /* the object was published to `group` */
    uint8_t group[HASH_BYTES];
    bool of_event; /* the object was converted from an attribute of the MISP event `event` */
    uint8_t event[UUID_BYTES];
    char type[ITEM_TYPE_BYTES_MAX + 1];
    char id[ITEM_ID_BYTES_MAX + 1];
};

/* A revoked node whose objects are being added to the withdrawal list. */
struct tombstone_cut {
    bool active;
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t after, until; /* withdraws the log entries after `after`, up to `until`; later ones were already reported */
    uint64_t since_ms;     /* if not 0, only entries dated from this time on are withdrawn */
    uint64_t cursor;       /* store position that the scan has reached */
};

/* The engine's state of the withdrawal list, which tells consumers such as feeds and hooks which objects were removed. */
struct tombstones {
    uint64_t first;   /* number of the oldest row that is kept; last + 1 when none is */
    uint64_t last;    /* number of the newest row on disk */
    uint64_t next;    /* number of the next row to be added */
    struct buf rows;  /* withdrawal records that are not in a store batch yet */
    unsigned decided; /* cached policy result: bit n is set if output channel n may show an object like decision_* */
    bool decision_set, decision_foreign;
    enum tlp decision_tlp;
    uint8_t decision_marks[256];
    size_t decision_marks_bytes;
    struct tombstone_cut cut;
    /* Wall time of the next search for old withdrawal records. It runs once a day, so that files are not rewritten every minute. */
    uint64_t prune_due_ms;
    uint64_t cuts_told, cuts_due_ms; /* checksum of the node revocations reported to consumers; when to compare it next */
    /* For each output channel, the newest row number before which consumers must resynchronise; 0: none. It counts once it is on
       disk. */
    uint64_t fences[POLICY_EXIT_END];
    /* the settings that decide what is shown, as of the last notice to consumers; empty: none yet */
    struct buf terms;
    struct buf awaited; /* concatenated 32-byte ids of unpinned agencies and unknown groups whose objects wait here */
    bool terms_read;
    uint64_t terms_due_ms;
};
MODULE_STATE(tombstones);

enum err tombstones_load(struct engine *engine) MUST_USE; /* call once the store is open */
void tombstones_free(struct engine *engine);
/* Starts a new *life* of the store: a new range of row numbers. Needed when the store is a copy that continues on its own, or
   belongs to an additional node, because it then assigns positions that another store assigned to other objects. Positions from
   elsewhere are invalid, and consumers that present one are told to start over. */
void tombstones_anew(struct engine *engine, struct store_batch *batch);
/* Do the positions given to consumers identify the node that issued them? Those of an agency's first node need not. */
bool tombstones_marked(const struct tombstones *gone);
/* Was the consumer's position `at` issued by this store since its last tombstones_anew, not by another node or copy? */
bool tombstones_same_life(const struct tombstones *gone, uint64_t at);
/* Returns a consumer position that this store will always treat as issued elsewhere, which forces a resynchronisation. */
uint64_t tombstones_elsewhere(const struct tombstones *gone);
/* Adds a withdrawal record for the item at `cursor`, which this batch removes from its page. Commit the batch with withdraw_commit.
   Control messages get no record. For a forwarded object, the record describes the original inside the wrapper. `item` must point
   into the caller's memory, not into a page, because the function reads other pages. */
void tombstones_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t cursor,
                     const struct item *item, enum tombstone_cause cause);
/* Returns the output channels (bits of enum policy_exit) that may show this object, ignoring its expiry and the end of its group.
   `grant`: if the object was passed on, its author's permission to pass it on to this agency. */
unsigned tombstones_exits(struct engine *engine, const struct page_head *head, const struct item *item, const uint8_t *author,
                          const struct permit *grant);
/* Adds the pending withdrawal records to the finished batch. Called by withdraw_commit. */
void tombstones_seal(struct engine *engine, struct store_batch *batch);
/* call if the batch with the new withdrawal records was not committed */
void tombstones_dropped(struct engine *engine);
/* call when the batch with the new withdrawal records is on disk */
void tombstones_stored(struct engine *engine);
/* Called once a minute: deletes old withdrawal records. `heard`: the last record that all subscriptions have received. */
void tombstones_tick(struct engine *engine, uint64_t now_ms, uint64_t heard);

/* Reserves the next number in the withdrawal list without adding a record. Commit the batch with withdraw_commit; no other such
   commit may be in progress. */
uint64_t tombstones_number(struct tombstones *gone);
/* Makes the consumers of these output channels (bit n: enum policy_exit n) resynchronise, by placing a fence at the next number in
   the withdrawal list. Commit the batch with withdraw_commit; no other such commit may be in progress. */
void tombstones_fence(struct engine *engine, struct store_batch *batch, unsigned exits);
/* Must a consumer resynchronise from scratch if it is at position `at` of the withdrawal list and got objects through `exit`? */
bool tombstones_fenced(const struct tombstones *gone, enum policy_exit exit, uint64_t at);

/* revocation.c: continues to withdraw the objects that revoked nodes wrote after their last valid entry. They are no longer shown
   to anybody. */
void revocation_pump(struct engine *engine);
enum err revocation_load(struct engine *engine) MUST_USE;

/* Visits the withdrawal records on disk after number `after`, in order, until `visit` returns false. ERR_CORRUPT, ERR_IO. */
typedef bool tombstone_visit(void *context, const struct tombstone_row *row);
enum err tombstones_each(struct engine *engine, uint64_t after, tombstone_visit *visit, void *context) MUST_USE;
/* True if the withdrawn object is gone for good: no other version by its author is stored. Earlier versions outside `labels` and
   `scope` do not count. */
bool tombstones_for_good(struct engine *engine, const struct tombstone_row *row, unsigned labels, const struct scope *scope);

/* Serializes a withdrawal record. No side effects; exported for tests. */
void tombstone_row_write(struct buf *out, const struct tombstone_row *row);
/* Parses a withdrawal record, except for its `number`. ERR_FORMAT: it is malformed. */
enum err tombstone_row_read(struct tombstone_row *out, struct bytes value) MUST_USE;

#endif
