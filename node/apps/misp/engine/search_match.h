/* search_match: decides which events and attributes of a MISP catalogue match a query of MISP's API. The cheapest tests come first:
   an event's summary is in memory, its attribute rows take one read from the store, and an attribute's content requires reading its
   stored object. */
#ifndef NODE_MISP_SEARCH_MATCH_H
#define NODE_MISP_SEARCH_MATCH_H

#include "node/apps/misp/engine/event_read.h"
#include "node/apps/misp/engine/search_terms.h"

/* How events are written for a client of the MISP search API. Such a client is not a MISP server, so it sees every event as
   published and with this node's timestamps. */
#define SEARCH_AUDIENCE ((struct misp_audience){.others = true, .published = true, .api = true})

struct search {
    struct engine *engine;
    const struct misp_query *query;
    struct offer *offer;
    const struct search_terms *terms;
    /* scratch array for the texts of an event or attribute that one of the query's filters is tested against */
    struct bytes *texts;
    size_t text_count, text_room;
    struct jsontree tree;
    struct buf json;
    struct arena outers; /* of misp_query_outers */
    bool rejudge;        /* set by the caller: the rows' to_ids may be outdated, so each attribute's verdict is asked for */
    bool failed;         /* out of memory */
    /* The attribute that search_attribute last accepted; valid until `offer` is used again. */
    struct misp_written attribute;
    char uuid[UUID_CHARS + 1];
};

/* The terms' values must have been looked up. ERR_MEMORY. Call search_end in any case. */
enum err search_begin(struct search *search, struct engine *engine, const struct misp_catalogue *catalogue,
                      const struct search_terms *terms);
void search_end(struct search *search);

bool search_event(struct search *search, struct misp_head *event);
bool search_row(struct search *search, const struct misp_head *event, const struct misp_row *row);
/* Does the attribute's content match the query? The row must have passed search_row. A deleted attribute has no content, and
   matches unless the query asks for values. */
bool search_attribute(struct search *search, const struct misp_row *row);
/* Does the query filter by tags, and only by such as stand in an object's own text? */
bool search_by_authors_tags(const struct misp_query *query);
/* Has the object that is loaded in `offer` an attribute with a wanted type, value and author's tags, whoever may see it? */
bool search_object(struct search *search);
/* Does the MISP query have any filter on attributes? If not, a search for events need not test attributes: every event that has at
   least one qualifies. */
bool search_needs_attributes(const struct misp_query *query);

#endif
