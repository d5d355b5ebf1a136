/* quarantine: what waits for a person before it may block. An object or value that is held back stays readable everywhere (search, feeds, TAXII,
   csv); only exports that block or raise alarms (POLICY_BLOCKING) are without it, until `comity held release` lets it go.

   Four reasons lead here (quarantine_row.h):
   - jump: its source publishes far more than it ever did (volume.h). All that came with the jump waits, as one entry.
   - flagged: a list flags the value (node/neverblock/). Only this value waits; others of the same object block.
   - sources: fewer agencies assert the value than the policy's min_sources. It waits for another agency, or for a person.
   - errors: others know many reports of one day to be false (node/engine/sources/misreports.h). All that came since the first of them waits, as one entry.
   What this agency publishes itself is not held back: somebody here decided it. Nor does an object count as part of a jump that was passed on
   with its author's proof: who passes on cannot make it up.

   An entry costs the same for one object and for ten million: a jump and errors are ranges of cursors. Whether an object waits is decided when it would
   leave, from its source's entries alone. Entries are counted when objects come and go; the last object that goes takes its entry along.

   A decision changes what the exit shows, also of objects that consumers have passed long ago: they are told to begin anew (a fence,
   node/engine/recall/visibility.h), and so they are when something that had left is held back.

   Meta: "held-seeded" and "held-lists" what was counted (quarantine_walk.c); "secret/~held/NUMBER" an entry; "held-volume/AGENCY" its id and its volume, written every few seconds, and at once with a jump;
   "held-sources" what the policy said of sources when consumers were last told. */
#ifndef NODE_QUARANTINE_H
#define NODE_QUARANTINE_H

#include "node/engine/runtime/module.h"
#include "node/engine/blocking/quarantine_row.h"
#include "node/engine/blocking/volume.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define QUARANTINE_ENTRIES_MAX 256 /* of one source; beyond, new values share an entry, and jumps the last one */
#define QUARANTINE_VALUES_MAX  192 /* of them, entries about one value */

struct client;
struct engine;
struct frame;
struct object_view;

/* Of one agency that publishes to this node. */
struct quarantine_source {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct volume volume;
    struct quarantine_entry *entries; /* by number */
    size_t count, capacity;
    uint64_t waiting; /* objects that wait for another agency, as far as they were counted */
    uint64_t arrived; /* objects since quarantine_errors_begin */
    bool counted;     /* the volume is another than on disk */
    bool changed;     /* so are entries */
};

/* How far the objects were counted that wait for another agency. */
struct quarantine_survey {
    uint64_t at;                         /* the last cursor that was looked at */
    uint64_t began_ms, due_ms, again_ms; /* monotonic */
    bool whole, stale;                   /* all were looked at once; something went since */
};

/* The walk over what was stored before. */
struct quarantine_walk {
    bool volumes, flags; /* what is counted; neither: there is none */
    uint64_t at, end;    /* cursors */
    uint64_t due_ms;     /* monotonic */
    bool lists_known;
    uint64_t stamp;            /* of the lists that were looked at last, */
    uint8_t lists[HASH_BYTES]; /* and what they are; zeros: they flag nothing */
};

struct quarantine {
    struct quarantine_source **sources; /* in the order in which they were met: at most LIMIT_AGENCIES are pinned at a time */
    size_t count, capacity, last;       /* last: the one that was asked for last */
    uint32_t number;                    /* of the newest entry */
    bool fence;                         /* consumers of exports that block are to begin anew */
    uint64_t due_ms;                    /* monotonic: when volumes are written next */
    uint64_t fence_due_ms;              /* monotonic: then they are, also without `fence`; 0: never */
    struct quarantine_survey survey;
    struct quarantine_walk walk;
    bool changed; /* entries that the next quarantine_stored writes */
    /* A person here has decided about this entry. Null: nobody else is to hear of it. */
    void (*decided)(struct engine *engine, const struct quarantine_entry *entry);
};
MODULE_STATE(quarantine);

/* An object on its way: who wrote it, and the page that holds it. */
struct quarantine_object {
    const struct page_head *head;
    const uint8_t *author;
    uint64_t cursor;
    const struct item *item; /* the original, when it was passed on */
};

/* Why something is held back; all zero: it is not. */
struct quarantine_verdict {
    enum quarantine_reason reason;
    const struct quarantine_entry *entry; /* null: it has none (yet) */
};

enum err quarantine_load(struct engine *engine) MUST_USE; /* once the store is open */
void quarantine_free(struct engine *engine);              /* before the store is closed: writes what is left to write */
void quarantine_pump(struct engine *engine);

/* An item of a page that is being stored with this batch. */
void quarantine_arrived(struct engine *engine, struct store_batch *batch, const struct page_head *page, uint64_t cursor,
                        const struct item *item);
/* All items of the page were told of. */
void quarantine_stored(struct engine *engine, struct store_batch *batch);
/* It is being taken out with this batch. */
void quarantine_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn);

/* May nothing of the object block, because it waits as a whole or each of its values does? May look at other pages: what the object points to
   is then the caller's own copy, or not asked again. */
struct quarantine_verdict quarantine_verdict(struct engine *engine, const struct quarantine_object *object);

/* The item without those of its values that wait; returns how many. What the object points to is the caller's own copy. */
size_t quarantine_item(struct engine *engine, const struct quarantine_object *object, struct item *left);

/* Entries that wait for a decision, and their objects. */
struct quarantine_sums {
    uint64_t entries, objects;
};
struct quarantine_sums quarantine_sums(const struct engine *engine);
/* The same as open matters (node/engine/runtime/matter.h). */
struct matter_visitor;
void quarantine_matters(struct engine *engine, const struct matter_visitor *visitor);

/* --- quarantine_ask.c: FRAME_ASK_QUARANTINE --- */
/* One sentence for people: why this is held back. */
#define QUARANTINE_WHY_BYTES 250
void quarantine_why(const struct engine *engine, char out[static QUARANTINE_WHY_BYTES], const struct quarantine_verdict *verdict);

/* --- quarantine_decide.c --- */
enum quarantine_decision { QUARANTINE_RELEASE, QUARANTINE_RELEASE_ALWAYS, QUARANTINE_REFUSE, QUARANTINE_UNDO };
/* The decision and its row of the ledger are one batch. *out: the entry as it then is; one that is released for good is gone.
   ERR_NOT_FOUND: there is no such entry. ERR_EXISTS: it stands so already. ERR_MEMORY. */
enum err quarantine_decide(struct engine *engine, const struct client *client, uint32_t number, enum quarantine_decision decision,
                           struct quarantine_entry *out) MUST_USE;

/* --- quarantine_sources.c --- */
/* So many agencies must assert a value before it blocks; 1: any one. */
unsigned quarantine_min_sources(const struct engine *engine);
/* Do as many agencies assert the value as the policy wants, if this one does? Looks at other pages. */
bool quarantine_confirmed(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct observable value);
void quarantine_unconfirmed(struct engine *engine, const struct item *item); /* it is being taken out */
/* At the start: does the policy file say another number than when consumers were last told? Then they begin anew. */
enum err quarantine_terms(struct engine *engine) MUST_USE;
void quarantine_survey(struct engine *engine, uint64_t now_ms);

/* --- quarantine_errors.c --- */
#define QUARANTINE_KNOWING_MAX 7 /* agencies that an entry names */
struct quarantine_errors {
    const uint8_t *agency_id;                       /* the source */
    uint32_t day;                                   /* on which the reports came, from 1970 */
    uint32_t reports, errors;                       /* and how many of them are false */
    uint64_t first;                                 /* cursor of the first one */
    uint64_t objects;                               /* of the source since then, when all were looked at last */
    const char *list;                               /* that holds such values, or "" */
    const uint8_t *knowing[QUARANTINE_KNOWING_MAX]; /* agencies that call them false */
    size_t knowing_count;
};
/* All objects are looked at from now on. */
void quarantine_errors_begin(struct engine *engine);
/* Up to this cursor a person has decided about errors of the source; UINT64_MAX: nothing is to be decided. */
uint64_t quarantine_errors_decided(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* All that the source published since the first one waits now. */
void quarantine_errors_found(struct engine *engine, const struct quarantine_errors *found);
void quarantine_errors_arrived(struct engine *engine, const struct quarantine_object *object); /* what comes meanwhile waits, too */
void quarantine_errors_why(const struct engine *engine, char *out, size_t size, const struct quarantine_entry *entry);

/* --- quarantine_walk.c --- */
enum err quarantine_walk_load(struct engine *engine) MUST_USE;
void quarantine_walk_pump(struct engine *engine, uint64_t now_ms);

/* --- for the parts of this folder --- */
/* Entries for those values of a stored item that a list flags. To count all anew: before the first item, and after the last one. */
void quarantine_flags(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item);
void quarantine_flags_begin(struct engine *engine);
void quarantine_flags_end(struct engine *engine, struct store_batch *batch);
/* Does the object wait as part of a jump, or with errors? */
struct quarantine_verdict quarantine_range(struct engine *engine, const struct quarantine_object *object);
/* A new one that waits. Null: without memory. */
struct quarantine_entry *quarantine_entry_new(struct engine *engine, struct quarantine_source *source,
                                              enum quarantine_reason reason, uint64_t cursor);
/* Is the object one of this entry of a jump or of errors? */
bool quarantine_range_has(const struct quarantine_entry *entry, const struct quarantine_object *object);
void quarantine_entry_grow(struct engine *engine, struct quarantine_source *source, struct quarantine_entry *entry, uint64_t cursor,
                           uint64_t objects);
struct quarantine_source *quarantine_source(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void quarantine_put(struct store_batch *batch, const struct quarantine_entry *entry);
/* The entry is gone from memory and, with the batch, from the disk. */
void quarantine_drop(struct quarantine_source *source, struct store_batch *batch, const struct quarantine_entry *entry);
void quarantine_volume_put(struct store_batch *batch, struct quarantine_source *source);

#endif
