/* catalogue: the MISP events and attributes that this node has offered to one kind of reader, and when each last changed.

   A MISP server copies a feed. It reads an event again only if the event's timestamp rose, changes an attribute only by a later
   timestamp, and never removes what a feed omits. So the feed has to state differences. The node finds them by comparing each
   object, as the reader may see it now, with its rows in the catalogue (catch_up.h). It does not matter why an attribute differs
   or is gone: a recall, a new version, a raised label, another verdict and a narrower policy all take the same way.

   Tokens with the same labels and groups share a catalogue; a hook has its own, and an export
   has one for each choice of options. A catalogue is made at
   its first request, and deleted after CATALOGUE_IDLE_S without one. It holds UUIDs, cursors and times, but no value or text: those
   are read from the objects when an event is asked for (event_read.h). The heads of the events are in memory; the rows of an
   event only while it is worked on. */
#ifndef NODE_MISP_CATALOGUE_H
#define NODE_MISP_CATALOGUE_H

#include "node/engine/query/selection.h"
#include "node/engine/runtime/state.h"

#define CATALOGUE_DAY_S     86400ull
#define CATALOGUE_DELETED_S (30 * CATALOGUE_DAY_S) /* a deletion stays in the feed this long, and until a reader has asked */
#define CATALOGUE_IDLE_S    (90 * CATALOGUE_DAY_S)

/* What a reader may see and asks for. */
struct misp_view {
    uint64_t key;   /* names the catalogue; stays the same when a group of the reader ends */
    bool of_export; /* the reader is a command, not a token or a hook */
    unsigned reads; /* the labels that the reader may see, which count for verdicts; `selection` has those that it asks for */
    struct selection selection;
    uint64_t filters; /* a hash of the reader's choices, some of which can change under the same key */
    struct scope scope;
    unsigned kinds; /* of values, as bits of enum observable_kind; 0: all */
    bool from_set;
    uint8_t from[AGENCY_ID_BYTES];
    char type[ITEM_TYPE_BYTES_MAX + 1]; /* "": all */
};

/* One attribute. */
struct misp_row {
    uint8_t uuid[UUID_BYTES];
    uint8_t object[UUID_BYTES]; /* the MISP object in which it stands; zeros: none */
    uint64_t cursor;            /* of the stored object that it shows */
    uint64_t first;             /* of that object's first version with the same label and group; 0: `cursor` */
    uint64_t report;            /* of the report that makes its event; 0: none */
    uint64_t changed_s;
    uint32_t bytes; /* of its JSON */
    uint16_t index; /* of its value in the object */
    enum tlp tlp;
    uint8_t labels_before; /* other labels under which it was offered, as bits of enum tlp */
    bool to_ids, deleted;
    bool fresh; /* it had never been offered when it last changed */
    bool stale; /* it has to be compared with its object again */
};
SCHEMA_FOR(misp_row);

enum misp_event_kind {
    MISP_EVENT_ORIGINAL = 1, /* its author published it as a MISP event */
    MISP_EVENT_REPORT,       /* the objects of a STIX report */
    MISP_EVENT_PUBLICATION,
    MISP_EVENT_DAY,     /* the objects that an author published one by one on a day */
    MISP_EVENT_RELEASED /* the objects of one author and label that release 0.2 stored; its feed had them in this event */
};

/* The rows of an event, while it is worked on. */
struct misp_rows {
    struct misp_row *list;
    size_t count, room;
    uint32_t *table; /* open addressing by UUID; 0: free, else index + 1 */
    size_t table_size;
};

/* One event. */
struct misp_head {
    uint8_t uuid[UUID_BYTES];
    uint8_t extends[UUID_BYTES]; /* the first part of an event that was split; zeros: this is the first */
    uint8_t author[AGENCY_ID_BYTES];
    enum misp_event_kind kind;
    uint32_t part;      /* from 0 */
    uint64_t number;    /* in the order in which the catalogue got its events, from 1 */
    uint64_t arrived_s; /* when its first object came */
    uint64_t made_s, changed_s;
    uint64_t source_s; /* the timestamp of this UUID in the agency's own MISP, as far as it was published; 0: it is not there */
    uint64_t top;      /* the highest first cursor that it has taken */
    uint64_t due_s;    /* when time alone may change a row; 0: never */
    uint64_t touched_from, touched_to; /* rows with a cursor in this range have to be compared again; 0: none */
    enum tlp tlp;                      /* the least restrictive label of its rows; an event of deletions keeps its last one */
    uint8_t labels_before;             /* other labels under which it was offered, as bits of enum tlp */
    uint8_t labels_ever;               /* of all rows that it has had, as bits of enum tlp */
    bool grouped_ever;                 /* it has had an object of a group */
    bool full;                         /* further objects go to the next part */
    bool renamed;                      /* another event has the UUID that its author gave it */
    /* Sums over the rows. */
    bool stale;
    uint8_t labels; /* of the rows that are not deleted; 0: there is none */
    uint64_t bytes;
    uint64_t cursor_low, cursor_high;
    uint64_t sample;  /* the cursor of the object that has the event's title; 0: none has */
    uint64_t prune_s; /* when the oldest deletion may leave; 0: there is none */
    /* Not stored. */
    struct misp_rows *rows;
    struct misp_head *next_part; /* null: not known */
    bool listed, rows_changed;   /* listed: it is in the catalogue's list of heads to write */
    struct buf facts, tags;      /* what the sample says of the event, as JSON; empty: not read yet */
};
SCHEMA_FOR(misp_head);

struct misp_catalogue_state {
    uint64_t cursor;    /* all objects up to this one were compared */
    uint64_t tombstone; /* and all withdrawals up to this number */
    uint64_t terms;     /* a hash of the settings under which they were */
    /* All objects are being compared again: those up to `again` were, and those up to `again_end` have to be. */
    uint64_t again, again_end;
    uint64_t compared_s; /* when that last began */
    uint64_t changed_s;  /* the latest timestamp of any event */
    uint64_t used_s, events;
    bool of_export;
};
SCHEMA_FOR(misp_catalogue_state);

/* What a request needs to know of all events of a catalogue, so that it does not visit each of them. */
struct misp_overview {
    bool known;     /* false: an event has changed since the overview was made */
    bool pending;   /* some event has rows that have to be compared with their objects again */
    uint64_t due_s; /* the first time at which the clock alone changes an event */
    struct misp_span {
        uint64_t low, high;
    } * spans; /* the lowest and highest cursor of each event's rows, in the order of `heads`; null without memory */
};

struct misp_catalogue {
    struct misp_overview overview;
    struct misp_view view;
    struct misp_catalogue_state state;
    uint64_t shown_s; /* the latest timestamp that a reader may have seen */
    uint64_t used_s;
    struct misp_head **heads; /* by number */
    size_t count, room;
    struct misp_head **by_uuid; /* the same, by UUID */
    size_t by_uuid_room;
    struct misp_head **listed; /* changed or opened since catalogue_save */
    size_t listed_count, listed_room;
    size_t rows_open;
    enum err err; /* the first failure since catalogue_save */
    struct misp_catalogue *next;
};

#define CATALOGUE_SIGHTED 4096

/* When the author of an object last heard of a sighting that a tool reported. */
struct misp_sighted {
    uint64_t cursor, told_s;
};

struct misp_catalogues {
    struct misp_sighted sighted[CATALOGUE_SIGHTED]; /* by cursor; a collision only lets one more sighting through */
    struct misp_catalogue *first;
    uint64_t released_end; /* objects before this cursor were stored by a release that had no catalogues */
    uint64_t sweep_due_ms, work_due_ms;
};
MODULE_STATE(misp_catalogues);

enum err catalogues_load(struct engine *engine) MUST_USE;
void catalogues_free(struct engine *engine);
/* Deletes the catalogues that nobody asks for any more. */
void catalogues_sweep(struct engine *engine);

/* The catalogue of this view, read from disk or new. Takes the view's filters over, also on an error. ERR_MEMORY, ERR_CORRUPT,
   ERR_IO. The pointer is valid in this round of the engine's loop; later, use catalogue_find. */
enum err catalogue_open(struct engine *engine, struct misp_view *view, struct misp_catalogue **out) MUST_USE;
struct misp_catalogue *catalogue_find(const struct engine *engine, uint64_t key); /* null: it is not in memory */
/* Writes what has changed, waits for the disk, and closes all rows. After an error the catalogue is no longer in memory. */
enum err catalogue_save(struct engine *engine, struct misp_catalogue *catalogue) MUST_USE;
/* The timestamp of a change that is found now: later than any that a reader has seen. */
uint64_t catalogue_stamp(const struct engine *engine, const struct misp_catalogue *catalogue);

/* Brings the overview up to date if that is needed, and returns it. */
const struct misp_overview *catalogue_overview(struct misp_catalogue *catalogue);

struct misp_head *catalogue_event(const struct misp_catalogue *catalogue, const uint8_t uuid[static UUID_BYTES]);
/* The index in `heads` of the first event after this number. */
size_t catalogue_after(const struct misp_catalogue *catalogue, uint64_t number);

/* The functions below note a failure in the catalogue; those with a result then return null. */
struct misp_head *catalogue_event_add(struct misp_catalogue *catalogue, const struct misp_head *event);
void catalogue_event_changed(struct misp_catalogue *catalogue, struct misp_head *event); /* it has to be written */
/* The event's rows, open until catalogue_save. */
struct misp_rows *catalogue_rows(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event);
/* The row with the UUID and the MISP object of `like`; null: there is none. Rows move when one is added. */
struct misp_row *catalogue_row(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                               const struct misp_row *like);
struct misp_row *catalogue_row_add(struct engine *engine, struct misp_catalogue *catalogue, struct misp_head *event,
                                   const struct misp_row *row);

/* A copy of the event's stored rows; the caller frees `out->list`, also after an error. ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err catalogue_rows_read(struct engine *engine, const struct misp_catalogue *catalogue, const struct misp_head *event,
                             struct misp_rows *out) MUST_USE;

#endif
