/* privacy_find: gathers a person's data for a console user (findings.h), in turns, and as far as the user may see. What the user
   may not see is dropped as it is found, so that no list, count or sentence depends on it. */
#ifndef NODE_PRIVACY_FIND_H
#define NODE_PRIVACY_FIND_H

#include "node/engine/privacy/findings.h"
#include "node/engine/runtime/state.h"
#include "node/formats/json/document_map.h"

struct client;
struct engine;

struct privacy_search {
    struct engine *engine;
    struct client *client;
    enum { PRIVACY_HERE, PRIVACY_RECORDS, PRIVACY_SIBLINGS, PRIVACY_NEXT, PRIVACY_ROWS } step;
    struct buf value;
    struct findings person;
    /* After the person, each link (findings_links) is searched for in the same steps. */
    struct buf links;
    size_t link_at; /* where the next one begins; 0: the person is searched for */
    struct findings linked;
    struct subject_look *look;
    uint64_t next, last; /* of own records, or of ledger rows */
    struct buf permissions;
    uint64_t siblings;           /* the agency's other nodes */
    struct document_rows silent; /* the ids of those that did not answer */
    uint64_t sign_ms, until_ms;  /* when the client next hears that the search goes on; when it is given up (monotonic) */
};

struct privacy_asked {
    struct privacy_search *search;
};
CLIENT_STATE(privacy_asked);
void privacy_left(struct engine *engine, struct client *client);

/* privacy_tell.c: ends the request with the list and the letter. */
enum err privacy_tell(struct privacy_search *search) MUST_USE;

#endif
