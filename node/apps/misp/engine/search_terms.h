/* search_terms: the parsed query of a MISP search, and the objects that the index has for its values.

   A long answer takes many requests, and each repeats the query. To parse it and look all its values up for each would cost terms
   times results. So the engine keeps the terms of a few unfinished searches. They say nothing about any reader's rights, and a
   search whose terms are gone makes them again. */
#ifndef NODE_MISP_SEARCH_TERMS_H
#define NODE_MISP_SEARCH_TERMS_H

#include "node/apps/misp/requests.h"
#include "node/apps/misp/engine/catalogue.h"
#include "node/formats/misp/misp_query.h"
#include "node/formats/text/arena.h"

#define SEARCH_HOLDERS_MAX (1u << 20) /* objects that the values of one query may have together */

/* A value from a MISP query: its normal form, and the text as the query spelled it. */
struct search_reading {
    struct observable value;
    struct bytes spelled;
};

struct search_terms {
    struct buf address, body; /* the request's, into which `query` points */
    uint64_t now_s;
    struct misp_query query;
    bool indexed;      /* the index or the planner has found the objects in `cursors`, and only these can match */
    bool planned;      /* the planner was tried (search_plan.h) */
    uint64_t *cursors; /* in ascending order */
    size_t cursor_count, cursor_room;
    struct search_reading *readings; /* those that some object has, sorted by value */
    size_t reading_count, reading_room;
    struct arena arena;
    uint64_t store_end; /* store_cursor_end at the look-up */
    bool looked_up;
    uint64_t entered; /* the key of the catalogue that got these objects ahead of their turn; 0: none */
    uint64_t kept_ms;
};

/* Takes the terms that an earlier request of this search left, or parses them. Errors as misp_query_read. Call search_terms_free in
   any case. */
enum err search_terms_take(struct engine *engine, const struct ask_misp_search *ask, struct search_terms **out);
/* Looks the values up, unless that was done and no object has arrived since. ERR_LIMIT, ERR_MEMORY, ERR_CORRUPT, ERR_IO. */
enum err search_terms_find(struct engine *engine, struct search_terms *terms);
enum err search_terms_add(struct search_terms *terms, uint64_t cursor); /* ERR_LIMIT, ERR_MEMORY */
/* Sets *terms to null if the engine keeps them. */
void search_terms_keep(struct engine *engine, struct search_terms **terms);
void search_terms_free(struct search_terms *terms);
/* Frees the terms of the searches that their clients have given up, or of all. */
void search_terms_sweep(struct engine *engine, bool all);

/* Does an object with one of the values have a cursor from `low` to `high`, inclusive? */
bool search_terms_between(const struct search_terms *terms, uint64_t low, uint64_t high);
/* Visits the query's spellings of each value that matches this stored one (search_key_matches). */
typedef void search_spelling_visit(void *context, struct bytes spelled);
void search_terms_spellings(const struct search_terms *terms, struct observable held, search_spelling_visit *visit, void *context);

#endif
