/* catalogue: the MISP events and attributes that this node has offered to one kind of reader, and when each last changed.

   A MISP server copies a feed. It reads an event again only if the event's timestamp rose, changes an attribute only by a later
   timestamp, and never removes what a feed omits. So the feed has to state differences. The node finds them by comparing each
   object, as the reader may see it now, with its rows in the catalogue (catch_up.h). It does not matter why an attribute differs
   or is gone: a recall, a new version, a raised label, another verdict and a narrower policy all take the same way.

   Tokens with the same labels and groups share a catalogue; a hook has its own, and an export
   has one for each choice of options. A catalogue is made at
   its first request, and deleted after CATALOGUE_IDLE_S without one. It holds UUIDs, cursors and times, but no value or text: those
   are read from the objects when an event is asked for (event_read.h). The heads of the events are in memory; the rows of an
   event only while it is worked on.

   Each guest has a catalogue of its own, which lasts as long as the guest and also says what it has fetched (guest_fetch.h).

   node/apps/misp/web/web_misp.c serves the feed, and node/apps/misp/client/misp_feed.c gets it for a folder. */
#ifndef NODE_MISP_CATALOGUE_H
#define NODE_MISP_CATALOGUE_H

#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/holdings/objects/guest_fetched.h"

/* a deleted attribute stays in the feed, marked as deleted, this long, and in any case until a reader has fetched the feed since
   the deletion */
#define CATALOGUE_DELETED_S (30 * DAY_SECONDS)
#define CATALOGUE_IDLE_S    (90 * DAY_SECONDS)

/* The rights and filters of one reader of the MISP feed: which objects it may see, and which it asks for. */
struct misp_view {
    uint64_t key;   /* identifies the reader's MISP catalogue; stays the same when one of the reader's groups ends */
    bool of_export; /* the reader is a command, not a token or a hook */
    /* the labels that the reader of the MISP feed may see; verdicts take objects with any of these labels into account, even if the
       reader's `selection` asks for fewer labels */
    unsigned reads;
    struct selection selection;
    /* a hash of the reader's filter options, to detect a change of them while the reader keeps the same catalogue */
    uint64_t filters;
    struct scope scope;
    unsigned kinds; /* the kinds of values that the reader asks for, as bits of enum observable_kind; 0: all */
};

/* The catalogue's record of one MISP attribute that was offered to readers. */
struct misp_row {
    uint8_t uuid[UUID_BYTES];
    uint8_t object[UUID_BYTES]; /* UUID of the MISP object that contains this attribute; zeros: none */
    uint64_t cursor;            /* cursor of the stored object from which this MISP attribute is made */
    /* cursor of the first version of the object from which this MISP attribute is made, among the versions with the same label and
       group; 0: the same as `cursor` */
    uint64_t first;
    uint64_t report; /* cursor of the STIX report from which the attribute's MISP event is made; 0: none */
    uint64_t changed_s;
    uint32_t bytes; /* size of the attribute's JSON text */
    uint16_t index; /* index of the attribute's value among the values of its stored object */
    enum tlp tlp;
    uint8_t labels_before; /* other labels under which the attribute was offered earlier, as bits of enum tlp */
    bool to_ids, deleted;
    bool fresh; /* the attribute was new at its last change: the MISP feed had offered no earlier state of it to any reader */
    bool stale; /* the attribute may be out of date, and has to be compared with its stored object again */
    /* Only for a guest, whose attribute is `fresh` until it has fetched it: */
    unsigned kinds; /* of the values that it gives to block lists, as bits of enum observable_kind */
    struct misp_held {
        uint64_t item;   /* guest_item_of; 0: none */
        uint64_t report; /* the same of the report whose title came with it */
        unsigned ways;   /* by which the guest has it (MISP_WAY_EVENT) */
    } got, outdated;     /* as it is now; and an earlier state, whose replacement or deletion the guest has yet to fetch */
};
SCHEMA_FOR(misp_row);

enum misp_event_kind {
    MISP_EVENT_ORIGINAL = 1, /* an event that its author published as a MISP event */
    MISP_EVENT_REPORT,       /* an event made of the objects that a STIX report names */
    MISP_EVENT_PUBLICATION,
    MISP_EVENT_DAY, /* an event made of the objects that one author published singly on one day */
    /* a MISP event that collects the objects with one author and one label that were stored by Comity 0.2; that release's feed
       grouped objects in this way */
    MISP_EVENT_RELEASED
};

/* The rows that record a MISP event's attributes; they are in memory only while the event is being read or updated. */
struct misp_rows {
    struct misp_row *list;
    size_t count, room;
    struct hashtable by_name; /* an index of the first rows of `list`; the others are entered when one is sought */
};

/* The catalogue's record of one MISP event, apart from the rows of its attributes. */
struct misp_head {
    uint8_t uuid[UUID_BYTES];
    /* if a large event was split into parts: the UUID of its first part; zeros: this is the first part */
    uint8_t extends[UUID_BYTES];
    uint8_t author[AGENCY_ID_BYTES];
    enum misp_event_kind kind;
    uint32_t part;      /* which part of a split event this is, counted from 0 */
    uint64_t number;    /* the MISP event's serial number, from 1, in the order in which events were added to the catalogue */
    uint64_t arrived_s; /* when the event's first object arrived */
    uint64_t made_s, changed_s;
    uint64_t listed_s; /* its timestamp in the feed, which no other event has; 0: changed_s is used */
    /* the latest timestamp with which the agency's own MISP published the event with this UUID through Comity; 0: it has not */
    uint64_t source_s;
    /* For this part of a MISP event that may be split: the cursor of the object that arrived last among the part's objects,
       counting each object's first version. A full part is not searched for objects that arrived later. */
    uint64_t top;
    uint64_t due_s; /* when one of the event's attributes may change just because time passes; 0: never */
    /* the event's attributes whose objects have a cursor in this range have to be compared with those objects again; 0: none */
    uint64_t touched_from, touched_to;
    /* the least restrictive label of the event's attributes; if all are deleted, the event keeps its last label */
    enum tlp tlp;
    uint8_t labels_before; /* other labels under which the event was offered earlier, as bits of enum tlp */
    uint8_t labels_ever;   /* the labels of all attributes that the event has ever had, as bits of enum tlp */
    bool grouped_ever;     /* the event has at some time contained an object that was shared in a group */
    /* this part of the event has reached its size limit, so further objects go to the next part */
    bool full;
    bool renamed; /* the event got a derived UUID, because another event already has its original one */
    /* The following fields summarise the MISP event's attribute rows. `stale`: some attribute may be out of date, and has to be
       compared with its stored object again. */
    bool stale;
    /* the labels of the event's attributes that are not deleted, as bits of enum tlp; 0: there is no such attribute */
    uint8_t labels;
    uint64_t bytes;
    uint64_t cursor_low, cursor_high;
    uint64_t sample;  /* cursor of the object from which the event's title is read; 0: no object gives a title */
    uint64_t prune_s; /* when the event's oldest deleted attribute may be dropped from the feed; 0: there is none */
    /* Only for a guest: it has fetched the event; it did so when that was empty; some row is `outdated`. */
    bool fetched, emptied, outdated;
    /* The following fields are kept in memory only. `rows`: the event's attribute rows, while they are loaded. */
    struct misp_rows *rows;
    struct misp_head *next_part; /* the next part of a split event, cached; null: not known */
    bool listed, rows_changed;   /* listed: the event is in the catalogue's list of events to write to disk */
    /* the MISP event's descriptive JSON members (`facts`) and its tags, cached from the stored object that describes the event (at
       the cursor `sample`); empty: not read yet */
    struct buf facts, tags;
    /* if the tags come from a report's parts: 1 + the number of the last withdrawal before they were read; else 0 */
    uint64_t tags_withdrawn;
    struct buf api_tags; /* the event's tags in the form of MISP's API */
};
SCHEMA_FOR(misp_head);

struct misp_catalogue_state {
    uint64_t cursor;    /* the catalogue has been updated with all objects up to this cursor */
    uint64_t tombstone; /* the catalogue has been updated with all withdrawals up to this tombstone number */
    /* a hash of the policy state, filters and groups under which the MISP catalogue was made from the stored objects; if the hash
       changes, all objects are compared with the catalogue again */
    uint64_t terms;
    /* Progress of a pass that compares all objects with the catalogue again: it has reached the cursor `again`, and ends at the
       cursor `again_end`. */
    uint64_t again, again_end;
    uint64_t compared_s; /* a day after this time, all objects are compared with the catalogue again */
    uint64_t changed_s;  /* the latest timestamp of any event in the MISP catalogue */
    uint64_t listed_s;   /* the latest listed_s of any event */
    uint64_t used_s, events;
    bool of_export;
    uint64_t guest; /* the mark of the guest whose it is; 0: none */
};
SCHEMA_FOR(misp_catalogue_state);

/* What a request needs to know of all events of a catalogue, so that it does not visit each of them. */
struct misp_overview {
    bool known;     /* false: an event has changed since the overview was made */
    uint64_t due_s; /* the earliest catalogue_event_due_s */
    struct misp_cursors {
        uint64_t low, high;
    } * spans; /* the lowest and highest cursor of each event's rows, in the order of `heads`; null without memory */
};

struct misp_catalogue {
    struct misp_overview overview;
    struct misp_view view;
    struct misp_catalogue_state state;
    /* the latest event timestamp that a reader of the MISP feed may have seen; further changes must get a later one */
    uint64_t shown_s;
    uint64_t used_s;
    struct misp_head **heads; /* the catalogue's events, sorted by their number */
    size_t count, room;
    struct misp_head **by_uuid; /* the catalogue's events, sorted by UUID */
    size_t by_uuid_room;
    struct misp_head **listed; /* the events that were changed, or whose rows were loaded, since the last catalogue_save */
    size_t listed_count, listed_room;
    size_t rows_open;
    uint64_t cursor_top; /* no row has a higher cursor */
    /* The objects behind the cursor `after` are compared with a store that has reached `end`. So an object before `end` need not
       have them compared again when its own turn comes. */
    struct {
        uint64_t after, end;
    } informed;
    uint64_t calm_until_s; /* before this time no event waits to be compared again; 0: not known */
    enum err err;          /* the first error in reading or changing the MISP catalogue since it was last saved (catalogue_save) */
    struct guest_tally tally; /* what its guest has fetched since then */
    struct misp_catalogue *next;
};

static inline const uint8_t *catalogue_guest(const struct misp_catalogue *catalogue) { return scope_guest(&catalogue->view.scope); }

#define CATALOGUE_SIGHTED  4096
#define CATALOGUE_SEARCHES 4

/* Records when an object's author was last told of a sighting that a tool reported through the MISP API, so that the author is not
   told too often. */
struct misp_sighted {
    uint64_t cursor, told_s;
};

struct misp_catalogues {
    /* when each object's author was last told of a sighting, indexed by cursor modulo the size; a collision only lets one extra
       sighting through */
    struct misp_sighted sighted[CATALOGUE_SIGHTED];
    struct misp_catalogue *first;
    struct search_terms *searches[CATALOGUE_SEARCHES]; /* of unfinished searches (search_terms.h); null: a free place */
    /* objects before this cursor were stored by an earlier release (0.2), which kept no record of what its MISP feed had offered */
    uint64_t released_end;
    uint64_t sweep_due_ms, work_due_ms;
    uint64_t life; /* differs from one start of the engine to the next */
};
MODULE_STATE(misp_catalogues);

/* No guest has had the feed of release 0.2. */
static inline uint64_t catalogues_released_end(const struct engine *engine, const struct misp_view *view) {
    return scope_guest(&view->scope) ? 0 : misp_catalogues_of(engine)->released_end;
}

enum err catalogues_load(struct engine *engine);
void catalogues_free(struct engine *engine);
/* Deletes the MISP catalogues (records of what the feed has offered to a reader) that no reader has asked for in a long time. */
void catalogues_sweep(struct engine *engine);

/* Returns the MISP catalogue for a reader with the rights and filters in `view`, read from disk or newly made. Takes ownership of
   the view's filters, also on an error. ERR_MEMORY, ERR_CORRUPT, ERR_IO. The pointer is valid only in this round of the engine's
   loop; later, use catalogue_find. */
enum err catalogue_open(struct engine *engine, struct misp_view *view, struct misp_catalogue **out);
/* Returns the catalogue with this key; null: it is not in memory. */
struct misp_catalogue *catalogue_find(const struct engine *engine, uint64_t key);
/* Writes the MISP catalogue's changes to the store, waits until they are on disk, and frees the attribute rows that were loaded.
   After an error the catalogue is no longer in memory. */
enum err catalogue_save(struct engine *engine, struct misp_catalogue *catalogue);
/* Returns the timestamp to give to a MISP event or attribute that changes now. It is later than any timestamp that a reader has
   seen, so that the reader notices the change. */
uint64_t catalogue_stamp(const struct engine *engine, const struct misp_catalogue *catalogue);

/* When the event next has to be compared with its objects, or pruned; 0: now; UINT64_MAX: never. */
uint64_t catalogue_event_due_s(const struct misp_head *event);
/* Brings the overview up to date if that is needed, and returns it. */
const struct misp_overview *catalogue_overview(struct misp_catalogue *catalogue);

struct misp_head *catalogue_event(const struct misp_catalogue *catalogue, const uint8_t uuid[static UUID_BYTES]);
/* Returns the index in catalogue->heads of the first MISP event whose serial number is above `number`. */
size_t catalogue_after(const struct misp_catalogue *catalogue, uint64_t number);

/* Adds a copy of the event to the catalogue. This function and those below record a failure in catalogue->err; those that return a
   pointer then return null. */
struct misp_head *catalogue_event_add(struct misp_catalogue *catalogue, const struct misp_head *event);
/* Marks the event as changed, so that catalogue_save writes it. */
void catalogue_event_changed(struct misp_catalogue *catalogue, struct misp_head *event);
/* Returns the event's attribute rows, which stay in memory until catalogue_save. */
struct misp_rows *catalogue_rows(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event);
/* Finds the event's attribute row that has the same attribute UUID and MISP object UUID as `like`; null: there is none. Adding a
   row invalidates the returned pointer. */
struct misp_row *catalogue_row(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                               const struct misp_row *like);
struct misp_row *catalogue_row_add(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                                   const struct misp_row *row);

/* Reads a copy of a MISP event's attribute rows from the store into `out`; the caller frees `out->list`, also after an error.
   With `among`, only the rows of those objects. ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err catalogue_rows_read(struct engine *engine, const struct misp_catalogue *catalogue, const struct misp_head *event,
                             const struct found *among, struct misp_rows *out);

#endif
