/* quarantine: objects and values that wait for a person's decision before they may block. An object or value that is held back
   stays readable everywhere (search, feeds, TAXII, csv). Only exports that block or raise alarms (POLICY_BLOCKING) omit it, until
   `comity held release` releases it.

   There are four reasons for quarantine (quarantine_row.h):
   - jump: the source publishes far more than it ever did (volume.h). All objects of the jump wait, as one entry.
   - flagged: a list flags the value (node/neverblock/). Only this value waits; other values of the same object block.
   - sources: fewer agencies assert the value than the policy's min_sources. The value waits for another agency or for a person.
   - errors: others know that many of the source's reports of one day are false (node/engine/sources/misreports.h). All objects
     since the first false report wait, as one entry.
   This agency's own publications are not held back, because a person here decided on them. An object that was passed on with its
   author's proof does not count as part of a jump, because the agency that passes it on cannot forge it.

   An entry costs the same for one object and for ten million: jump and errors entries are ranges of cursors. Whether an object
   waits is decided when it is about to leave, from its source's entries alone. An entry's count is updated when objects arrive and
   are removed. The entry is deleted with its last object.

   A decision changes the contents of blocking exports, also for objects that consumers passed long ago, so the consumers are reset
   (node/engine/recall/visibility.h). They are also reset when an object that has already left is held back.

   Meta:
   - "held-seeded", "held-lists": the state of the counting (quarantine_walk.c).
   - "secret/~held/NUMBER": an entry.
   - "held-volume/AGENCY": the agency's id and volume, written every few seconds, and immediately on a jump.
   - "held-sources": the policy's settings for sources when consumers were last reset. */
#ifndef NODE_QUARANTINE_H
#define NODE_QUARANTINE_H

#include "node/engine/runtime/module.h"
#include "node/engine/blocking/quarantine_row.h"
#include "node/engine/blocking/volume.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

/* quarantine entries per source agency; beyond this, new values and surges are added to existing entries */
#define QUARANTINE_ENTRIES_MAX 256
#define QUARANTINE_VALUES_MAX  192 /* most entries per source agency that are each about a single flagged value */

struct client;
struct engine;
struct frame;
struct object_view;

/* The quarantine's state for one agency that publishes to this node. */
struct quarantine_source {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct volume volume;
    struct quarantine_entry *entries; /* the agency's quarantine entries, sorted by number */
    size_t count, capacity;
    uint64_t waiting; /* objects counted so far that are held back until more agencies report their values (min_sources) */
    uint64_t arrived; /* objects that arrived from this agency since quarantine_errors_begin */
    bool counted;     /* `volume` has changed since it was last written to disk */
    bool changed;     /* entries differ from their copies on disk */
};

/* Progress of the background count of objects that are held back until more agencies report their values. */
struct quarantine_survey {
    uint64_t at; /* the last cursor examined */
    /* monotonic times: start of this pass, its next step, and the earliest start of another pass */
    uint64_t began_ms, due_ms, again_ms;
    bool whole, stale; /* whole: a full pass has finished; stale: the counts may have changed since */
};

/* Progress of the background scan of stored objects for daily volumes and flagged values. */
struct quarantine_walk {
    bool volumes, flags; /* whether the scan counts daily volumes, flagged values, or both; neither: no scan is running */
    uint64_t at, end;    /* the last cursor scanned, and the cursor at which the scan ends */
    uint64_t due_ms;     /* time of the scan's next step (monotonic) */
    bool lists_known;
    uint64_t stamp;            /* fingerprint of the never-block lists' file when it was last examined */
    uint8_t lists[HASH_BYTES]; /* hash of the never-block lists last examined; all zero: they flag nothing */
};

struct quarantine {
    /* the publishing agencies, in order of first appearance; at most LIMIT_AGENCIES are pinned at a time */
    struct quarantine_source **sources;
    size_t count, capacity, last; /* last: index of the source looked up last */
    uint32_t number;              /* number of the newest quarantine entry */
    /* consumers of blocking exports must fetch everything again, because the set of held objects changed */
    bool fence;
    uint64_t due_ms; /* when the agencies' daily volumes are next written to disk (monotonic) */
    /* when consumers of blocking exports are reset even if `fence` is not set (monotonic); 0: never */
    uint64_t fence_due_ms;
    struct quarantine_survey survey;
    struct quarantine_walk walk;
    bool changed; /* there are entries for the next quarantine_stored to write */
    /* Called when a person at this node has decided on this entry. Null: there is nobody to notify. */
    void (*decided)(struct engine *engine, const struct quarantine_entry *entry);
    /* True if the report is part of a list that its author merely passes on. Reads no pages. Null: none is known to be. */
    bool (*passed_on)(const struct engine *engine, const struct object_view *view);
};
MODULE_STATE(quarantine);

/* An object being checked: its author, and the page that contains it. */
struct quarantine_object {
    const struct page_head *head;
    const uint8_t *author;
    uint64_t cursor;
    const struct item *item; /* the object's item; for an object that was passed on, the original inside the wrapper */
};

/* The reason why an object or value is held back; all zero: it is not held back. */
struct quarantine_verdict {
    enum quarantine_reason reason;
    const struct quarantine_entry *entry; /* the quarantine entry that holds it back; null: there is none (yet) */
};

enum err quarantine_load(struct engine *engine) MUST_USE; /* call once the store is open */
void quarantine_free(struct engine *engine);              /* writes pending changes too, so call it before the store is closed */
void quarantine_pump(struct engine *engine);

/* Called for each item of a page that is being stored with this batch. */
void quarantine_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *arrived);
/* Adds the changed quarantine entries to the batch. Call after quarantine_arrived has seen all items of the page. */
void quarantine_stored(struct engine *engine, struct store_batch *batch);
/* Called for an object that is being removed with this batch. */
void quarantine_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn);

/* Reports whether the whole object is held back, either as an object or because each of its values waits. May read other pages, so
   `object` must point to the caller's own copy of the data, or the caller must not use that data afterwards. */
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

/* --- quarantine_decide.c --- */
enum quarantine_decision { QUARANTINE_RELEASE, QUARANTINE_RELEASE_ALWAYS, QUARANTINE_REFUSE, QUARANTINE_UNDO };
/* Records a person's decision on the quarantine entry `number`, with its ledger row in the same batch. *out: the entry after the
   decision; an entry that is permanently released is no longer stored. ERR_NOT_FOUND: there is no such entry. ERR_EXISTS: the entry
   is already in that state. ERR_MEMORY. */
enum err quarantine_decide(struct engine *engine, const struct client *client, uint32_t number, enum quarantine_decision decision,
                           struct quarantine_entry *out) MUST_USE;

/* --- quarantine_sources.c --- */
/* The number of agencies that must assert a value before it blocks; 1: any one agency. */
unsigned quarantine_min_sources(const struct engine *engine);
/* True if as many agencies assert the value as the policy requires, counting `author`, but no lists that are passed on. Reads other
   pages. */
bool quarantine_confirmed(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct observable value);
/* call when an item is removed: its values may no longer have enough sources to block */
void quarantine_unconfirmed(struct engine *engine, const struct item *item);
/* Call at startup. Resets the consumers of blocking exports if the policy's min_sources or the agencies' weights have changed. */
enum err quarantine_terms(struct engine *engine) MUST_USE;
void quarantine_survey(struct engine *engine, uint64_t now_ms);

/* --- quarantine_errors.c --- */
#define QUARANTINE_KNOWING_MAX 7 /* most agencies that a quarantine entry names as having called the reports false */
struct quarantine_errors {
    const uint8_t *agency_id; /* the agency that published the false reports */
    uint32_t day;             /* the day on which the reports arrived, counted from 1970 */
    uint32_t reports, errors; /* the agency's reports on that day, and how many of them are false */
    uint64_t first;           /* cursor of the first false report */
    /* number of the agency's objects from the first false report on, as of the last full scan */
    uint64_t objects;
    /* name of a never-block list that contains the falsely reported values, or "" */
    const char *list;
    const uint8_t *knowing[QUARANTINE_KNOWING_MAX]; /* agencies that call the reports false */
    size_t knowing_count;
};
/* Called when a scan of all objects begins. */
void quarantine_errors_begin(struct engine *engine);
/* Returns the cursor up to which a person has decided on the agency's false reports. UINT64_MAX: no new quarantine entry may be
   made, for example because one is still waiting. */
uint64_t quarantine_errors_decided(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Holds back all objects that the source has published since the first false report. */
void quarantine_errors_found(struct engine *engine, const struct quarantine_errors *found);
/* Adds a new object to its agency's quarantine entry for false reports, if one is waiting for a decision. */
void quarantine_errors_arrived(struct engine *engine, const struct quarantine_object *object);
void quarantine_errors_why(const struct engine *engine, char *out, size_t size, const struct quarantine_entry *entry);

/* --- quarantine_walk.c --- */
enum err quarantine_walk_load(struct engine *engine) MUST_USE;
void quarantine_walk_pump(struct engine *engine, uint64_t now_ms);

/* --- used only by the files of this folder --- */
/* Adds entries for the values of a stored item that a list flags. To recount everything, call quarantine_flags_begin before the
   first item and quarantine_flags_end after the last. */
void quarantine_flags(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item);
void quarantine_flags_begin(struct engine *engine);
void quarantine_flags_end(struct engine *engine, struct store_batch *batch);
/* Reports whether the object is held back with a whole range of its agency's objects, for a surge in volume or for false
   reports. */
struct quarantine_verdict quarantine_range(struct engine *engine, const struct quarantine_object *object);
/* Creates an entry in the waiting state. Null: out of memory. */
struct quarantine_entry *quarantine_entry_new(struct engine *engine, struct quarantine_source *source,
                                              enum quarantine_reason reason, uint64_t cursor);
/* True if the object is in the range that this entry holds back for a surge in volume or for false reports. */
bool quarantine_range_has(const struct quarantine_entry *entry, const struct quarantine_object *object);
/* True if this quarantine entry covers the object, whatever the entry's reason. */
bool quarantine_entry_holds(struct engine *engine, const struct quarantine_entry *entry, const struct quarantine_object *object);
void quarantine_entry_grow(struct engine *engine, struct quarantine_source *source, struct quarantine_entry *entry, uint64_t cursor,
                           uint64_t objects);
struct quarantine_source *quarantine_source(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void quarantine_put(struct store_batch *batch, const struct quarantine_entry *entry);
/* Removes the entry from memory and, with the batch, from the disk. */
void quarantine_drop(struct quarantine_source *source, struct store_batch *batch, const struct quarantine_entry *entry);
void quarantine_volume_put(struct store_batch *batch, struct quarantine_source *source);

#endif
