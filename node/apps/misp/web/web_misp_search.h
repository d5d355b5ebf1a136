/* web_misp_search: runs a search of MISP's API piece by piece, so that an answer of any size needs little memory. */
#ifndef NODE_WEB_MISP_SEARCH_H
#define NODE_WEB_MISP_SEARCH_H

#include "node/base/hashtable.h"
#include "node/apps/misp/requests.h"
#include "node/formats/misp/misp_query.h"
#include "node/web/web_state.h"

struct web_search {
    struct web *web;
    struct web_proof proof;
    /* the search parameters from the URL and from the request's body, each as JSON; the engine request `ask` points into them */
    struct buf address, body;
    struct ask_misp_search ask;
    struct ask_misp_feed event; /* the template for the requests that fetch each found event from the engine */
    uint64_t key;               /* a hash of the token and the query, the same for all pages of the query */
    /* how many results of the MISP search come before ask.after, the position from which the engine continues the search */
    uint64_t passed;
    uint64_t reported;
    uint64_t begun_ms;
    struct web_share *share; /* of the token; null until the answer is streamed */
    size_t charged;          /* bytes that are counted there */
    bool more, any;
    bool as_text;           /* the answer is a list of values, one a line */
    struct hashtable lines; /* the hashes of its lines so far */
    struct buf found;       /* the results in the engine's last reply to ASK_MISP_SEARCH */
    size_t found_at;
    struct buf text; /* buffered bytes of the answer; those from offset `sent` on are not sent yet */
    size_t sent;
    bool ended; /* the whole answer has been generated; its last bytes are in `text` */
    struct link_end end;
};

/* Begins a search. Takes ownership of `address` (the URL's parameters as JSON) and of the request's body. ERR_SYNTAX and ERR_LIMIT
   come with a reason in search->end.why; ERR_MEMORY. */
enum err web_search_begin(struct web_search *search, struct web_request *request, enum misp_query_kind kind, struct buf *address);
/* Replaces `found` by the next piece. It is empty while the token's catalogue lacks objects, because a miss would mean nothing
   then; after a minute of that, ERR_BUSY. */
enum err web_search_piece(struct web_search *search);
/* Appends to `text` until it has `bytes` or is complete, or `time_ms` have passed. */
enum err web_search_write(struct web_search *search, size_t bytes, uint64_t time_ms);
/* Counts the memory of a streamed answer against the limits of its token and of the process, until web_search_free. */
void web_search_charge(struct web_search *search);
void web_search_free(struct web_search *search);

#endif
