/* quarantine: objects and values that wait for a person's decision before they may block. An object or value that is held back
   stays readable everywhere (search, feeds, TAXII, csv). Only exports that block or raise alarms (POLICY_BLOCKING) and
   one-way links omit it, until `comity held release` releases it.

   These are the reasons for quarantine (quarantine_row.h):
   - jump: the source publishes far more than it ever did (volume.h). All objects of the jump wait, as one entry.
   - flagged: a list flags the value (node/neverblock/). Only this value waits; other values of the same object block.
   - profile, wide: likewise for a value of this agency's profile, and for a wide network (quarantine_doubts.c).
   - suspended: the author is suspended. All indicators of one suspension wait, as one entry.
   - sources: fewer agencies assert the value than the policy's min_sources. The value waits for another agency or for a person.
   - errors: others know that many of the source's reports of one day are false (node/engine/sharing/sources/misreports.h). All
     objects since the first false report wait, as one entry.
   This agency's own publications are not held back, because a person here decided on them. An object that was passed on with its
   author's proof does not count as part of a jump, because the agency that passes it on cannot forge it.

   An entry costs the same for one object and for ten million: an entry has one value, or a range of cursors. Whether an object
   waits is decided when it is about to leave, from its source's entries alone. An entry's count is updated when objects arrive and
   are removed. The entry is deleted with its last object.

   A decision changes the contents of blocking exports, also for objects that consumers passed long ago, so the consumers are reset
   (node/engine/holdings/recall/withdrawals/visibility.h). They are also reset when an object that has already left is held back.

   Meta:
   - "held-seeded", "held-lists": the state of the counting (quarantine_walk.c).
   - "secret/~held/NUMBER": an entry.
   - "held-volume/AGENCY": the agency's id and volume, written every few seconds, and immediately on a jump.
   - "held-sources": the policy's settings for sources when consumers were last reset. */
#ifndef NODE_QUARANTINE_H
#define NODE_QUARANTINE_H

#include "node/engine/holdings/blocking/crowds.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/holdings/blocking/quarantine_row.h"
#include "node/engine/holdings/blocking/volume.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"

/* most quarantine entries per publishing agency; beyond this, newly flagged values and surges in volume are added to existing
   entries */
#define QUARANTINE_ENTRIES_MAX 256
#define QUARANTINE_VALUES_MAX  192 /* most entries per source agency that are each about a single flagged value */

struct client;
struct engine;
struct frame;
struct lists;
struct object_view;

/* The quarantine's state for one agency that publishes to this node. */
struct quarantine_source {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct volume volume;
    struct quarantine_entry *entries; /* the agency's quarantine entries, sorted by number */
    size_t count, capacity;
    uint64_t waiting; /* objects counted so far that are held back until more agencies report their values (min_sources) */
    /* number of objects that arrived from this agency since the scan for false reports began (quarantine_errors_begin) */
    uint64_t arrived;
    /* the agency's daily counts of published values (`volume`) have changed since they were last written to disk */
    bool counted;
    bool changed; /* some of this agency's quarantine entries differ from their copies on disk */
};

/* Progress of the background count of objects that are held back until more agencies report their values. */
struct quarantine_survey {
    uint64_t at; /* the last store position that the count of quarantined objects has examined */
    /* monotonic times: when this count of quarantined objects began, when its next step is due, and when the next count may begin
       at the earliest */
    uint64_t began_ms, due_ms, again_ms;
    /* whole: the count has gone through all stored objects; stale: the numbers of quarantined objects may have changed since */
    bool whole, stale;
};

/* Progress of the background scan of stored objects for daily volumes and flagged values. */
struct quarantine_walk {
    /* what the background scan of stored objects counts: each agency's daily volumes, values that a list flags, or both; neither:
       no scan is running */
    bool volumes, flags;
    /* the last cursor that the quarantine's background scan of stored objects has read, and the cursor at which the scan ends */
    uint64_t at, end;
    uint64_t due_ms; /* monotonic time of the next step of the quarantine's background scan of stored objects */
    bool lists_known;
    uint64_t stamp;            /* fingerprint of the never-block lists' file and the profile when last examined */
    uint8_t lists[HASH_BYTES]; /* hash of both as last examined; all zero: they hold no value back */
};

struct quarantine {
    struct crowds reporters; /* of values, for min_sources */
    struct lists *profile;   /* the names and networks of this agency's profile that a partner's word does not block; may be null */
    /* the publishing agencies, in order of first appearance; at most LIMIT_AGENCIES are pinned at a time */
    struct quarantine_source **sources;
    size_t count, capacity, last; /* last: index of the publishing agency whose quarantine state was looked up last */
    uint32_t number;              /* number of the newest quarantine entry */
    /* the set of quarantined objects has changed, so consumers of blocking exports must still be told to fetch everything again */
    bool fence;
    uint64_t fences; /* how often they were told since the start */
    uint64_t due_ms; /* when the agencies' daily volumes are next written to disk (monotonic) */
    /* monotonic time of a delayed reset of the consumers of blocking exports, which tells them to fetch everything again (the flag
       `fence` asks for an immediate one); 0: none is scheduled */
    uint64_t fence_due_ms;
    struct quarantine_survey survey;
    struct quarantine_walk walk;
    bool changed; /* some quarantine entries have changed, and the next call of quarantine_stored must write them to the store */
    /* Called when a person at this node has decided on a quarantine entry. Null: there is nobody to notify. */
    void (*decided)(struct engine *engine, const struct quarantine_entry *entry);
    /* True if the report is part of a list that its author merely passes on. Reads no pages. Null: none is known to be. */
    bool (*passed_on)(const struct engine *engine, const struct object_view *view);
};
MODULE_STATE(quarantine);

/* An object that is checked against the quarantine, with its author and the page that contains it. */
struct quarantine_object {
    const struct page_head *head;
    const uint8_t *author;
    uint64_t cursor;
    const struct item *item; /* the object's item; if the object arrived inside a share, the original item and not the share */
};

/* The reason why an object or value is held back; all zero: it is not held back. */
struct quarantine_verdict {
    enum quarantine_reason reason;
    const struct quarantine_entry *entry; /* the quarantine entry that holds the object or value back; null: there is none (yet) */
};

/* loads the quarantine's entries from the store; call once the store is open */
enum err quarantine_load(struct engine *engine);
/* frees the quarantine's state; also writes its pending changes, so call it before the store is closed */
void quarantine_free(struct engine *engine);
void quarantine_pump(struct engine *engine);
/* Commits the batch, with a reset of the consumers of blocking exports. No removal of objects may be under way. */
void quarantine_fence(struct engine *engine, struct store_batch *batch);

/* Updates the quarantine for a new item. Called for each item of a page that is being stored with this batch. */
void quarantine_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *arrived);
/* Adds the changed quarantine entries to the batch. Call after quarantine_arrived has seen all items of the page. */
void quarantine_stored(struct engine *engine, struct store_batch *batch);
/* Updates the quarantine's counts for an object that is being removed from the store with this batch. */
void quarantine_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn);

/* Reports whether the quarantine holds back the whole object, either as an object or because it holds back each of its values. May
   read other pages, which invalidates views into pages; so `object` must point to the caller's own copy of the data, or the caller
   must not use that data afterwards. */
struct quarantine_verdict quarantine_verdict(struct engine *engine, const struct quarantine_object *object);

/* Sets `left` to the item without its quarantined values, and returns the number of values removed. `object` must point to the
   caller's own copy of the data. */
size_t quarantine_item(struct engine *engine, const struct quarantine_object *object, struct item *left);

/* The number of quarantine entries that wait for a person's decision, and of the objects in them. */
struct quarantine_sums {
    uint64_t entries, objects;
};
struct quarantine_sums quarantine_sums(const struct engine *engine);
/* Reports the quarantine entries that wait for a decision as open matters (node/control/matter.h). */
struct matter_visitor;
void quarantine_matters(struct engine *engine, const struct matter_visitor *visitor);

/* --- quarantine_ask.c: FRAME_ASK_QUARANTINE --- */
/* One sentence for people that explains why an object or value is held back. */
#define QUARANTINE_WHY_BYTES 250
void quarantine_why(const struct engine *engine, char out[static QUARANTINE_WHY_BYTES], const struct quarantine_verdict *verdict);
/* The value of an entry that a list has flagged, as text; empty for other entries. */
void quarantine_value_text(char *out, size_t size, const struct quarantine_entry *entry);

/* --- quarantine_decide.c --- */
enum quarantine_decision { QUARANTINE_RELEASE, QUARANTINE_RELEASE_ALWAYS, QUARANTINE_REFUSE, QUARANTINE_UNDO };
/* Records a person's decision on the quarantine entry `number`, with its ledger row in the same batch. *out: the entry after the
   decision; an entry that is permanently released is no longer stored. ERR_NOT_FOUND: there is no such entry. ERR_EXISTS: the entry
   is already in that state. ERR_MEMORY. */
enum err quarantine_decide(struct engine *engine, const struct client *client, uint32_t number, enum quarantine_decision decision,
                           struct quarantine_entry *out);

/* --- quarantine_sources.c --- */
/* The number of agencies that must assert a value before it blocks; 1: any one agency. */
unsigned quarantine_min_sources(const struct engine *engine);
/* True if as many agencies assert the value as the policy requires, counting `author`, but no lists that are passed on. Reads other
   pages. */
bool quarantine_confirmed(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct observable value);
/* Call when an item is removed from the store. Its values may now be reported by fewer agencies than the policy requires for
   blocking (min_sources), so the quarantined objects are counted again. */
void quarantine_unconfirmed(struct engine *engine, const struct item *item);
/* Resets the consumers of blocking exports if min_sources, the agencies' weights or the terms of stale.h have changed. */
enum err quarantine_terms(struct engine *engine);
enum err quarantine_terms_tell(struct engine *engine); /* likewise, but nothing is counted anew */
void quarantine_survey(struct engine *engine, uint64_t now_ms);

/* --- quarantine_errors.c --- */
#define QUARANTINE_KNOWING_MAX 7 /* most agencies that a quarantine entry names as having said that a source's reports are false */
struct quarantine_errors {
    const uint8_t *agency_id; /* the agency that published the false reports */
    uint32_t day;             /* the day on which the agency's false reports arrived, counted from 1970 */
    uint32_t reports, errors; /* how many reports the agency sent on the day that is being judged, and how many of them are false */
    uint64_t first;           /* store position of the first false report that the agency sent on that day */
    /* number of the agency's objects to quarantine, which are all from its first false report on, as of the last full scan of the
       store */
    uint64_t objects;
    /* name of a never-block list that contains the falsely reported values, or "" */
    const char *list;
    const uint8_t *knowing[QUARANTINE_KNOWING_MAX]; /* ids of the agencies that say that the source's reports are false */
    size_t knowing_count;
};
/* Called when the scan of all stored objects for false reports begins; restarts each agency's count of newly arrived objects. */
void quarantine_errors_begin(struct engine *engine);
/* An agency's objects are quarantined if it makes many false reports. Returns the store position up to which a person has already
   decided on such a quarantine of the given agency. UINT64_MAX: no new quarantine entry may be made for it, because one still waits
   for a decision, or the decision was "always release". */
uint64_t quarantine_errors_decided(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Quarantines an agency that has made many false reports: all objects that it has published since the first of them are held out of
   blocking exports. */
void quarantine_errors_found(struct engine *engine, const struct quarantine_errors *found);
/* Adds a new object to its agency's quarantine entry for false reports, if one is waiting for a decision. */
void quarantine_errors_arrived(struct engine *engine, const struct quarantine_object *object);
void quarantine_errors_why(const struct engine *engine, char *out, size_t size, const struct quarantine_entry *entry);

/* --- quarantine_doubts.c --- */
void quarantine_profile_read(struct engine *engine);
/* Does this reason, one of quarantine_by_value, apply to the value of another author's object? Reads no page. */
bool quarantine_doubts(struct engine *engine, const struct quarantine_object *object, struct observable value,
                       enum quarantine_reason reason);
/* Holds the object back if it arrived while its author was suspended. True: it was not held back for that before. */
bool quarantine_suspended_note(struct engine *engine, const struct quarantine_object *object);

/* --- quarantine_walk.c --- */
/* The rules have changed: resets the consumers, and makes the entries for the stored objects in the background. */
void quarantine_rescan(struct engine *engine);
enum err quarantine_walk_load(struct engine *engine);
void quarantine_walk_pump(struct engine *engine, uint64_t now_ms);

/* --- used only by the files of this folder --- */
/* Creates quarantine entries for those values of a stored item that are in doubt, and for a suspended author. To recount all
   stored items, call quarantine_flags_begin before the first item and quarantine_flags_end after the last. */
void quarantine_flags(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item);
void quarantine_flags_begin(struct engine *engine);
void quarantine_flags_end(struct engine *engine, struct store_batch *batch);
/* Reports whether the object is held back with a whole range of its agency's objects. */
struct quarantine_verdict quarantine_range(struct engine *engine, const struct quarantine_object *object);
/* Creates a quarantine entry for this source, in the state of waiting for a decision. Null: out of memory. */
struct quarantine_entry *quarantine_entry_new(struct engine *engine, struct quarantine_source *source,
                                              enum quarantine_reason reason, uint64_t cursor);
/* True if the object lies in the range of objects that this quarantine entry holds back. False for an entry of values. */
bool quarantine_range_has(const struct quarantine_entry *entry, const struct quarantine_object *object);
/* True if this quarantine entry covers the object, whatever the entry's reason. It may read pages: only a walk's view stays. */
bool quarantine_entry_holds(struct engine *engine, const struct quarantine_entry *entry, const struct quarantine_object *object);
void quarantine_entry_grow(struct engine *engine, struct quarantine_source *source, struct quarantine_entry *entry, uint64_t cursor,
                           uint64_t objects);
struct quarantine_source *quarantine_source(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void quarantine_put(struct store_batch *batch, const struct quarantine_entry *entry);
/* Removes the quarantine entry from memory, and adds its deletion from the store to `batch`. */
void quarantine_drop(struct quarantine_source *source, struct store_batch *batch, const struct quarantine_entry *entry);
void quarantine_volume_put(struct store_batch *batch, struct quarantine_source *source);

#endif
