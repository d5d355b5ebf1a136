/* event_read: writes a MISP event as its reader gets it. The catalogue says which attributes the event has and when they changed;
   their contents come from the stored objects, each of which is checked against the policy again. */
#ifndef NODE_MISP_EVENT_READ_H
#define NODE_MISP_EVENT_READ_H

#include "node/apps/misp/engine/offer.h"

/* One reader's options for how MISP events are written out. Readers that are offered the same events may differ in these
   options. */
struct misp_audience {
    /* the reader of the MISP feed is not the MISP server from which this agency imports the events that it publishes */
    bool others;
    bool published;        /* events with a label above TLP:CLEAR are also marked as `published` for MISP */
    unsigned distribution; /* the widest MISP distribution level that an event is given, 0 to 3 */
    bool api;              /* the reader uses MISP's API, which has decimal ids */
    bool guest;            /* its MISP pulls, and so compares each event with its own timestamp alone */
};

/* Records that a reader sees the MISP catalogue's current timestamps, so that later changes get later ones. Call before sending the
   reader any event. */
static inline void event_read_shown(struct misp_catalogue *catalogue) { catalogue->shown_s = catalogue->state.changed_s; }

/* Returns the decimal id by which MISP's API names an event. The ids of events and attributes stay the same as long as their UUIDs
   do, and are small enough for a double to hold them exactly. */
static inline uint64_t event_id(const struct misp_head *event) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-misp-id", bytes_of(event->uuid, UUID_BYTES), bytes_of(NULL, 0));
    return get_be64(hash) >> 16;
}
static inline uint64_t attribute_id(const struct misp_row *row) {
    return (row->first ? row->first : row->cursor) * ITEM_OBSERVABLES_MAX + row->index;
}

/* Should this reader of the MISP feed get the event? False if the reader is the agency's own MISP server, from which the event
   came, and the event would only duplicate the original there, or bring it back after it was deleted there. */
bool event_offered(const struct engine *engine, const struct misp_head *event, const struct misp_audience *audience);
bool event_published(const struct misp_head *event, const struct misp_audience *audience);
uint64_t event_time_s(const struct misp_head *event, const struct misp_audience *audience);
/* Writes the members that an event and its entry in a manifest share: info, date, threat_level_id, analysis, timestamp, Orgc, Tag
   and, if it has one, extends_uuid. The first call after a change of the event reads one object. */
void event_facts(struct json_out *json, struct offer *offer, struct misp_head *event, const struct misp_audience *audience);
/* Writes all members of an event but its attributes and objects. */
void event_members(struct json_out *json, struct offer *offer, struct misp_head *event, const struct misp_audience *audience);

/* A pass over an event's attributes. It has its own copy of the rows, so it may go on in later rounds. Zero-initialise it. */
struct event_reading {
    /* the event's attribute rows: first those outside MISP objects, then those of each MISP object; within each set, deleted ones
       come last */
    struct misp_head naming; /* of the event, only what decides the UUIDs of its parts */
    struct buf pending;      /* text that did not fit into its turn, */
    size_t sent;             /* and how much of that has gone since */
    struct misp_rows rows;
    size_t at;
};
enum err event_read_begin(struct event_reading *reading, struct engine *engine, const struct misp_catalogue *catalogue,
                          const struct misp_head *event);
void event_read_end(struct event_reading *reading);
/* Reads the attribute of a row that is not deleted into `out`, which is valid until `offer` is used again. The UUID's text goes to
   `uuid`. False: the reader may no longer see the attribute, and the next catch_up will delete the row. */
bool event_read_attribute(struct offer *offer, const struct misp_row *row, char uuid[static UUID_CHARS + 1],
                          struct misp_written *out);
/* Writes the JSON members of the MISP attribute that `row` records. `attribute`: its contents; null if it is deleted. `event_id`: 0
   for the feed, whose attributes have no ids. */
void event_row_write(struct json_out *json, const struct misp_row *row, const struct misp_written *attribute, uint64_t event_id);

/* The state of event_write_some. Each call of that function appends the event's next attributes as JSON (the member Attribute and,
   if needed, the member Object), and returns true when all are written. */
struct event_writing {
    struct event_reading reading;
    unsigned distribution;
    unsigned api;      /* how to write the event for MISP's API, as bits of enum misp_api_bits; 0 for the feed */
    uint64_t event_id; /* the event's decimal id in MISP's API; 0 for the feed, whose attributes have no ids */
    bool begun, comma, in_objects;
    /* A pull ignores an event without a live attribute, deletions and all. So an emptied one has a comment for a guest, until it
       has attributes again. */
    struct {
        uint64_t time_s; /* 0: there is none */
        bool deleted;
    } notice;
    uint8_t object[UUID_BYTES]; /* UUID of the MISP object whose attributes are being written */
    uint64_t shown;             /* number of the MISP event's attributes written so far, not counting deleted ones */
};
bool event_write_some(struct event_writing *writing, struct offer *offer, struct buf *out);
/* Appends the next of a MISP event's lines for the feed's file hashes.csv. Like event_write_some, returns true when all are
   written. */
bool event_hashes_some(struct event_writing *writing, struct offer *offer, const char *event_uuid, struct buf *out);

#endif
