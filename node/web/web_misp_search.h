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
/* Replaces `found` by the next piece. ERR_BUSY: the token's catalogue is not current, so a miss would mean nothing. */
enum err web_search_piece(struct web_search *search) MUST_USE;
/* Appends to `text` until it has `bytes` or is complete. */
enum err web_search_write(struct web_search *search, size_t bytes) MUST_USE;
void web_search_free(struct web_search *search);

#endif
