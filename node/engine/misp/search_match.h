/* search_match: which events and attributes of a catalogue pass a query of MISP's API. The tests go from cheap to dear: an event's
   head is in memory, its rows are one record of the store, and an attribute's content needs its object. */
#ifndef NODE_MISP_SEARCH_MATCH_H
#define NODE_MISP_SEARCH_MATCH_H

#include "node/engine/misp/event_read.h"
#include "node/formats/misp/misp_query.h"

#define SEARCH_HOLDERS_MAX (1u << 20) /* objects that the values of one query may have together */

/* The API's reader is no MISP server, so it sees every event as published and with this node's timestamps. */
#define SEARCH_AUDIENCE ((struct misp_audience){.others = true, .published = true, .api = true})

/* A normal form of a value that the query spells out. */
struct search_reading {
    struct observable value;
    struct bytes spelled;
};

struct search {
    struct engine *engine;
    const struct misp_query *query;
    struct offer *offer;
    bool indexed;      /* only the objects in `cursors` can pass */
    uint64_t *cursors; /* ascending */
    size_t cursor_count, cursor_room;
    struct search_reading *readings;
    size_t reading_count, reading_room;
    struct bytes *texts; /* room for the texts that a filter compares */
    size_t text_count, text_room;
    struct arena arena;
    struct jsontree tree;
    struct buf json;
    bool rejudge; /* set by the caller: the rows' to_ids may be outdated, so each attribute's verdict is asked for */
    bool failed;  /* out of memory */
    /* The attribute that search_attribute last accepted; valid until `offer` is used again. */
    struct misp_written attribute;
    char uuid[UUID_CHARS + 1];
};

/* Looks the query's values up in the index. ERR_LIMIT, ERR_MEMORY, ERR_CORRUPT, ERR_IO. Call search_end in any case. */
enum err search_begin(struct search *search, struct engine *engine, const struct misp_catalogue *catalogue,
                      const struct misp_query *query) MUST_USE;
void search_end(struct search *search);

bool search_event(struct search *search, struct misp_head *event);
bool search_row(struct search *search, const struct misp_head *event, const struct misp_row *row);
/* For a row that has passed search_row. A deleted one has no content, and passes unless the query asks for values. */
bool search_attribute(struct search *search, const struct misp_row *row);
/* False if the query has no filter on attributes, so that every event with any passes. */
bool search_needs_attributes(const struct misp_query *query);

#endif
