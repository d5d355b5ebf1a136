/* web_misp_search: runs a search of MISP's API piece by piece, so that an answer of any size needs little memory. */
#ifndef NODE_WEB_MISP_SEARCH_H
#define NODE_WEB_MISP_SEARCH_H

#include "node/control/requests_misp.h"
#include "node/formats/misp/misp_query.h"
#include "node/web/web_state.h"

struct web_search {
    struct web *web;
    struct web_proof proof;
    struct buf address, body; /* the query's two JSON texts; `ask` points into them */
    struct ask_misp_search ask;
    struct ask_misp_feed event; /* how events are asked for */
    uint64_t key;               /* names the token and the query, whatever its page */
    uint64_t passed;            /* results before ask.after */
    uint64_t reported;
    uint64_t begun_ms;
    struct web_share *share; /* of the token; null until the answer is streamed */
    size_t charged;          /* bytes that are counted there */
    bool more, any;
    struct buf found; /* what the engine gave last: see ASK_MISP_SEARCH */
    size_t found_at;
    struct buf text; /* the answer's next bytes, from `sent` on */
    size_t sent;
    bool ended; /* the answer's last bytes are in `text` */
    struct link_end end;
};

/* Takes `address` and the request's body over. ERR_SYNTAX and ERR_LIMIT with a reason in end.why; ERR_MEMORY. */
enum err web_search_begin(struct web_search *search, struct web_request *request, enum misp_query_kind kind,
                          struct buf *address) MUST_USE;
/* Replaces `found` by the next piece. It is empty while the token's catalogue lacks objects, because a miss would mean nothing
   then; after a minute of that, ERR_BUSY. */
enum err web_search_piece(struct web_search *search) MUST_USE;
/* Appends to `text` until it has `bytes` or is complete, or `time_ms` have passed: the thread has other connections to serve. */
enum err web_search_write(struct web_search *search, size_t bytes, uint64_t time_ms) MUST_USE;
/* Counts the memory of a streamed answer against the limits of its token and of the process, until web_search_free. */
void web_search_charge(struct web_search *search);
void web_search_free(struct web_search *search);

#endif
