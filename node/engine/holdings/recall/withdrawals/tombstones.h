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

#include "crypto/units.h"
#include "gossip/records/item.h"
#include "gossip/policy/policy_facts.h"
#include "node/formats/text/uuid.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"
#include "node/control/scope.h"

#define TOMBSTONE_KEEP_MS (30 * DAY_MS)
#define TOMBSTONE_WAIT_MS (90 * DAY_MS)
/* most withdrawal records (about 400 MB); consumers that missed deleted ones must resynchronise */
#define TOMBSTONE_ROWS_MAX 2000000

struct engine;
struct permit;

/* The reason for a withdrawal. The numbers are stored. */
enum tombstone_cause {
    TOMBSTONE_RECALL = 1,    /* the object's author recalled it */
    TOMBSTONE_EXPIRY = 2,    /* the object's valid_until or retain_until time has passed */
    TOMBSTONE_RETENTION = 3, /* this node's retention limit has passed */
    TOMBSTONE_ERASURE = 4,   /* erased here, as the law demands */
    TOMBSTONE_GROUP = 5,     /* the group that the object was published to has ended */
    /* the object was replaced by a newer version that this consumer may not see; this reason is sent to consumers, but never stored
       in a tombstone */
    TOMBSTONE_NEWER = 6,
    TOMBSTONE_REVOKED = 7, /* a revoked node wrote the object after its last valid entry */
    TOMBSTONE_CAUSE_END = 8
};
/* Returns the name of the reason why an object was withdrawn: "recall", "expiry", "retention", "erasure", "group", "newer" or
   "revoked"; null for an unknown number. */
const char *tombstone_cause_name(enum tombstone_cause cause);

/* flag that is set in tombstone_row.asserted once it has been checked whether another agency still reports the withdrawn object's
   values; the field's other bits stand for exits (enum policy_exit), and none uses this bit */
#define TOMBSTONE_ASSERTED (1u << 15)
/* Two bits of tombstone_row.exits that are no exit's. */
#define TOMBSTONE_DISCUSSION 1u
#define TOMBSTONE_PERSONAL   (1u << 15)
struct tombstone_row {
    uint64_t number;
    uint64_t cursor; /* the item's store position: a consumer that never reached it did not see the item */
    uint64_t time_ms;
    unsigned exits; /* bit n: the exit n (enum policy_exit) was allowed to show the object */
    /* bit n: exit n may still show another agency's object with the same id or value as the withdrawn object, so that a firewall
       there keeps its entry (asserted.h) */
    unsigned asserted;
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

/* The row's place among the dates at which objects were added. No two rows or objects have the same, and it rises with the rows. */
static inline uint64_t tombstone_added_us(const struct tombstone_row *row) { return row->time_ms * 1000 + row->number % 1000; }

/* A revoked node whose objects are being added to the withdrawal list. */
struct tombstone_cut {
    bool active;
    uint8_t node_id[NODE_ID_BYTES];
    /* the objects in the revoked node's log entries with numbers above `after` and up to `until` are being withdrawn; the objects
       in later entries were already reported to consumers as withdrawn */
    uint64_t after, until;
    uint64_t since_ms; /* if not 0, only the revoked node's log entries dated from this time on are withdrawn */
    uint64_t cursor;   /* store position reached by the scan for the revoked node's objects */
};

/* The engine's state of the withdrawal list, which tells consumers such as feeds and hooks which objects were removed. */
struct tombstones {
    uint64_t first;  /* number of the oldest record that the withdrawal list still has; last + 1 if it has none */
    uint64_t last;   /* number of the withdrawal list's newest record that is on disk */
    uint64_t next;   /* number that the next record added to the withdrawal list will get */
    struct buf rows; /* withdrawal records that are not in a store batch yet */
    uint64_t row_ms; /* the time of the last one */
    /* cached policy result: bit n is set if exit n may show an object with the properties in the decision_* fields */
    unsigned decided;
    bool decision_set, decision_foreign;
    enum tlp decision_tlp;
    uint8_t decision_marks[256];
    size_t decision_marks_bytes;
    struct tombstone_cut cut;
    /* Wall time of the next search for old withdrawal records. It runs once a day, so that files are not rewritten every minute. */
    uint64_t prune_due_ms;
    /* checksum of the node revocations already reported to consumers, and the time of the next check for new revocations */
    uint64_t cuts_told, cuts_due_ms;
    /* For each exit, the number of its newest fence in the list of withdrawn objects; 0: none. A consumer of that exit whose
       position is before the fence must fetch everything again. A fence takes effect once it is on disk. */
    uint64_t fences[POLICY_EXIT_END];
    /* the settings that decide which objects are shown (visibility.h), as they were when consumers were last notified of a change;
       empty: not recorded yet */
    struct buf terms;
    /* concatenated 32-byte ids of unpinned agencies and unknown groups whose objects are stored here, but stay hidden until the
       agency is pinned or the group is known */
    struct buf awaited;
    bool terms_read;
    uint64_t terms_due_ms;
};
MODULE_STATE(tombstones);

/* loads the state of the list of withdrawn objects; call once the store is open */
enum err tombstones_load(struct engine *engine);
void tombstones_free(struct engine *engine);
/* Makes the withdrawal list continue in a new range of row numbers (a new *life* of the store), so that consumers' positions from
   before, or from another store, are recognised as invalid; such consumers are told to start over. Needed when the store is a copy
   that continues on its own, or belongs to an additional node, because the same position then means different objects in the two
   stores. */
void tombstones_anew(struct engine *engine, struct store_batch *batch);
/* Has this store ever moved its withdrawal list to a separate range of row numbers (tombstones_anew)? Consumers' positions contain
   these numbers, so a separate range lets the node recognise positions that another node issued. An agency's first node need not
   have such a range. */
bool tombstones_marked(const struct tombstones *gone);
/* Did this store issue the consumer's position `at`, and since it last renumbered its list of withdrawn objects (tombstones_anew)?
   False for a position from before that, from another node, or from a copy of this store. */
bool tombstones_same_life(const struct tombstones *gone, uint64_t at);
/* Returns a position for a consumer that this store will always take for one issued by another node or copy, so that a consumer
   that presents it must fetch everything again. */
uint64_t tombstones_elsewhere(const struct tombstones *gone);
/* Adds a tombstone for the item at `cursor`, which this batch removes from its page. Commit the batch with withdraw_commit.
   Statements get no tombstone, except that a share gets one that describes the shared object inside it. `item` must point into the
   caller's memory, not into a page, because the function reads other pages. */
void tombstones_note(struct engine *engine, struct store_batch *batch, const struct page_head *head, uint64_t cursor,
                     const struct item *item, enum tombstone_cause cause);
/* Returns the output channels (bits of enum policy_exit) that may show this object, ignoring its expiry and the end of its group.
   `grant`: if the object was passed on, its author's permission to pass it on to this agency. */
unsigned tombstones_exits(struct engine *engine, const struct page_head *head, const struct item *item, const uint8_t *author,
                          const struct permit *grant);
/* Adds the tombstones that are not yet stored to the batch, just before it is committed. Called by withdraw_commit. */
void tombstones_seal(struct engine *engine, struct store_batch *batch);
/* call if the batch with the new withdrawal records was not committed */
void tombstones_dropped(struct engine *engine);
/* Like tombstones_note for a version that is hidden from now on, and stays in its page. Its removal adds a second row. */
void tombstones_hidden(struct engine *engine, struct store_batch *batch, uint64_t cursor, enum tombstone_cause cause);
/* call when the batch with the new withdrawal records is on disk */
void tombstones_stored(struct engine *engine);
/* Called once a minute: deletes old withdrawal records. `heard`: the last record that all subscriptions have received. */
void tombstones_tick(struct engine *engine, uint64_t now_ms, uint64_t heard);

/* Reserves the next number in the withdrawal list without adding a record. Commit the batch with withdraw_commit; no other such
   commit may be in progress. */
uint64_t tombstones_number(struct tombstones *gone);
/* Makes the consumers of these output channels (bit n: enum policy_exit n) resynchronise, by placing a fence at the next number in
   the withdrawal list. Commits the batch with withdraw_commit; no other such commit may be in progress. */
void tombstones_fence(struct engine *engine, struct store_batch *batch, unsigned exits);
/* Must a consumer resynchronise from scratch if it is at position `at` of the withdrawal list and got objects through `exit`? */
bool tombstones_fenced(const struct tombstones *gone, enum policy_exit exit, uint64_t at);

/* Does the next part of withdrawing the objects that revoked nodes wrote after their last valid log entry. These objects are no
   longer shown to anybody. Defined in revocation.c. */
void revocation_pump(struct engine *engine);
enum err revocation_load(struct engine *engine);

/* Visits the withdrawal records on disk after number `after`, in order, until `visit` returns false. ERR_CORRUPT, ERR_IO. */
typedef bool tombstone_visit(void *context, const struct tombstone_row *row);
enum err tombstones_each(struct engine *engine, uint64_t after, tombstone_visit *visit, void *context);

/* May a reader with this scope have had the object? An id can give a value away. */
bool tombstone_within(const struct engine *engine, const struct tombstone_row *row, const struct scope *scope);

/* Serializes a withdrawal record. No side effects; exported for tests. */
void tombstone_row_write(struct buf *out, const struct tombstone_row *row);
/* Parses a withdrawal record, except for its `number`. ERR_FORMAT: it is malformed. */
enum err tombstone_row_read(struct tombstone_row *out, struct bytes value);

#endif
