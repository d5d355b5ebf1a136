/* event_read: an event of a catalogue as its reader gets it. The catalogue says which attributes there are and when they changed;
   their contents come from the objects, each of which passes the policy again. */
#ifndef NODE_MISP_EVENT_READ_H
#define NODE_MISP_EVENT_READ_H

#include "node/engine/misp/offer.h"

/* What differs between the readers of one catalogue. */
struct misp_audience {
    bool others;           /* the reader is not the MISP that this agency's own events come from */
    bool published;        /* events above TLP:CLEAR are published too */
    unsigned distribution; /* the widest that an event gets, 0 to 3 */
    bool api;              /* the reader uses MISP's API, which has decimal ids */
};

/* Call before anything of the catalogue is shown: later changes then get a later timestamp. */
static inline void event_read_shown(struct misp_catalogue *catalogue) { catalogue->shown_s = catalogue->state.changed_s; }

/* The numbers by which MISP's API names an event and an attribute. They last as long as the UUIDs, and are exact as a double. */
static inline uint64_t event_id(const struct misp_head *event) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-misp-id", bytes_of(event->uuid, UUID_BYTES), bytes_of(NULL, 0));
    return get_be64(hash) >> 16;
}
static inline uint64_t attribute_id(const struct misp_row *row) {
    return (row->first ? row->first : row->cursor) * ITEM_OBSERVABLES_MAX + row->index;
}

/* False for what would only hand the agency's own MISP a second copy of its event, or bring a deleted one back. */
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
    struct misp_rows rows; /* those outside MISP objects first, then object by object; deleted ones last in each */
    size_t at;
};
enum err event_read_begin(struct event_reading *reading, struct engine *engine, const struct misp_catalogue *catalogue,
                          const struct misp_head *event) MUST_USE;
void event_read_end(struct event_reading *reading);
/* The attribute of a row that is not deleted; valid until `offer` is used again. Its UUID's text goes to `uuid`. False: the view
   may no longer see it, and the next catch_up will delete the row. */
bool event_read_attribute(struct offer *offer, const struct misp_row *row, char uuid[static UUID_CHARS + 1],
                          struct misp_written *out);
/* Writes a row's members. `attribute`: null if it is deleted. `event_id`: 0 for the feed, whose attributes have no ids. */
void event_row_write(struct json_out *json, const struct misp_row *row, const struct misp_written *attribute, uint64_t event_id);

/* Appends the next attributes as JSON: the member Attribute and, if there are any, the member Object. True: that was all. */
struct event_writing {
    struct event_reading reading;
    unsigned distribution;
    unsigned api;      /* enum misp_api_bits */
    uint64_t event_id; /* as for event_row_write */
    bool begun, comma, in_objects;
    uint8_t object[UUID_BYTES]; /* the MISP object that is open */
    uint64_t shown;             /* attributes written, without the deleted ones */
};
bool event_write_some(struct event_writing *writing, struct offer *offer, struct buf *out);
/* Like event_write_some, for the event's lines of hashes.csv. */
bool event_hashes_some(struct event_writing *writing, struct offer *offer, const char *event_uuid, struct buf *out);

#endif
