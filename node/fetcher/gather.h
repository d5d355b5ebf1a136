/* gather: gets the whole of a list as one input for `comity publish`: a file as it is, a MISP feed or server as an array of
   events, a TAXII 2.1 collection as its envelopes. No value may end because a download went wrong: an event that cannot be had is
   taken as it was last, and otherwise there is no input, or one that only adds. */
#ifndef NODE_GATHER_H
#define NODE_GATHER_H

#include "node/fetcher/event_cache.h"
#include "node/control/requests_fetcher.h"

struct gathered {
    bool whole;   /* it worked; otherwise `error` says why not */
    bool changed; /* the input was written, and is not the one seen last */
    bool cached;  /* a new cache was written, also if something failed afterwards */
    bool forgets; /* the old cache is of no further use */
    bool same;    /* the server says that nothing has changed */
    bool certain; /* what the input lacks is known to be gone, so it counts however small it is */
    bool partial; /* the input lacks entries that may still be there, so nothing may end */
    bool resumes; /* it failed at a rate limit, and the cache has more than before */
    struct fetcher_seen seen;
    char type[FETCHER_VALIDATOR_BYTES]; /* a file's Content-Type */
    uint64_t wait_ms;
    struct fetcher_remarks remarks;
    char error[FETCHER_ERROR_BYTES];
};

/* Enters the sandbox of a process that calls web servers, for good, and writes the input to `fd`. */
void gather(const struct fetcher_job *job, int fd, struct event_cache *cache, struct gathered *out);

#endif
