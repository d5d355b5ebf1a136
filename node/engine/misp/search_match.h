/* search_match: decides which events and attributes of a MISP catalogue match a query of MISP's API. The cheapest tests come first:
   an event's summary is in memory, its attribute rows take one read from the store, and an attribute's content requires reading its
   stored object. */
#ifndef NODE_MISP_SEARCH_MATCH_H
#define NODE_MISP_SEARCH_MATCH_H

#include "node/engine/misp/event_read.h"
#include "node/formats/misp/misp_query.h"

#define SEARCH_HOLDERS_MAX (1u << 20) /* objects that the values of one query may have together */

/* How events are written for a client of the MISP search API. Such a client is not a MISP server, so it sees every event as
   published and with this node's timestamps. */
#define SEARCH_AUDIENCE ((struct misp_audience){.others = true, .published = true, .api = true})

/* A value from a MISP query: its normal form, and the text as the query spelled it. */
struct search_reading {
    struct observable value;
    struct bytes spelled;
};

struct search {
    struct engine *engine;
    const struct misp_query *query;
    struct offer *offer;
    bool indexed;      /* the query's values were looked up in the index, so only the objects in `cursors` can match */
    uint64_t *cursors; /* cursors of the objects that have one of the query's values, in ascending order */
    size_t cursor_count, cursor_room;
    struct search_reading *readings;
    size_t reading_count, reading_room;
    /* scratch array for the texts of an event or attribute that one of the query's filters is tested against */
    struct bytes *texts;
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
/* Does the attribute's content match the query? The row must have passed search_row. A deleted attribute has no content, and
   matches unless the query asks for values. */
bool search_attribute(struct search *search, const struct misp_row *row);
/* Does the MISP query have any filter on attributes? If not, a search for events need not test attributes: every event that has at
   least one qualifies. */
bool search_needs_attributes(const struct misp_query *query);

#endif
