/* misp_events: internal to the export of MISP events: the events under construction. An event is looked up by its author and UUID,
   or by its author and label if it is created here. The first author to use a UUID keeps it. */
#ifndef NODE_MISP_EVENTS_H
#define NODE_MISP_EVENTS_H

#include "node/base/hashtable.h"
#include "node/export/misp_kept.h"
#include "node/formats/misp/misp_back.h"
#include "node/formats/misp/misp_uuid.h"

/* An attribute that stands in an object. */
struct misp_part {
    struct bytes object;                /* UUID */
    size_t at;                          /* in its event's `texts`, and so the order of arrival */
    size_t head_bytes, attribute_bytes; /* of the JSON there: the object's own members, and then the attribute */
};

struct misp_made {
    struct bytes author, origin; /* origin: the UUID that its author gave it; empty: made here */
    struct bytes key;            /* of the table */
    bool derived;                /* another author's event has that UUID already: this one gets one of its own */
    enum tlp tlp;                /* the least restrictive label in it; attributes have theirs */
    char uuid[UUID_CHARS + 1];
    struct bytes info, date, threat_level, analysis, extends; /* as its author said; empty: made here */
    struct bytes tags;                                        /* JSON, commas in front; of the event as a whole */
    uint64_t said_s, newest_ms;                               /* when its author changed it, and the newest attribute */
    uint64_t arrived_first_ms, arrived_last_ms;               /* when its objects came */
    uint64_t gone_ms;                                         /* when something of it was withdrawn last; 0: nothing was */
    size_t keeper;     /* index of the event that has the UUID of `origin`: this one, unless it is derived */
    uint64_t source_s; /* the time of this UUID's event in this agency's own MISP, as far as it was published; 0: it is not there */
    struct buf members;             /* JSON: all that the event says of itself, if it is written as it was kept */
    struct buf attributes, reports; /* JSON, commas between */
    struct buf texts;               /* of the parts */
    struct misp_part *parts;
    size_t part_count, part_room;
};

struct misp_events {
    struct misp_made *events;
    size_t count, room;
    struct hashtable by_key; /* an index of `events` */
    struct misp_back_reader *reader;
    struct misp_kept kept;
    struct hashtable attached; /* the files that attributes and reports have, by file_key */
    /* The attributes and reports that wait for their files, and the files that may turn out to be theirs. */
    struct misp_waiting {
        size_t event;         /* SIZE_MAX for a file */
        size_t number;        /* in the order of arrival */
        struct bytes encoded; /* the item */
        struct bytes author;
        enum verdict_reason verdict;
        uint64_t arrived_ms;
    } * waiting;
    size_t waiting_count, waiting_room;
};

/* Of this export. Null without memory, which the export then hears. */
struct misp_events *misp_events_of(struct export *work);
void misp_made_free(struct misp_made *event);
void misp_events_release(void *events);
/* The event that an object belongs to, created if necessary. `back`: the attribute that the object was made from, or null if there
   is none. Returns null when out of memory. */
struct misp_made *misp_made_of(struct export *work, struct misp_events *events, const struct answer *answer,
                               const struct misp_back *back);

/* The event that has this UUID from this author, or, without one, the event that is made of the author's other objects of this label. Null: it is
   not among them. */
struct misp_made *misp_made_find(const struct misp_events *events, struct bytes author, struct bytes uuid, enum tlp tlp);

#endif
