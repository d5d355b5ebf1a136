/* gather: gets the whole of a list as one input for `comity publish`: a file as it is, a MISP feed as an array of its events, a
   TAXII 2.1 collection as its envelopes. If any part is missing there is no input, because its values would end. */
#ifndef NODE_GATHER_H
#define NODE_GATHER_H

#include "node/fetcher/event_cache.h"
#include "node/control/requests_fetcher.h"

struct gathered {
    bool whole;   /* it worked; otherwise `error` says why not */
    bool changed; /* the input was written, and is not the one seen last */
    bool cached;  /* a new cache was written, also if something failed afterwards */
    struct fetcher_seen seen;
    uint64_t wait_ms;
    char error[FETCHER_ERROR_BYTES];
};

/* Enters the sandbox of a process that calls web servers, for good, and writes the input to `fd`. */
void gather(const struct fetcher_job *job, int fd, struct event_cache *cache, struct gathered *out);

#endif
