/* download: requests to one origin, within one budget of time and bytes. A redirect is followed on that origin and to the hosts
   that the operator has named. Once a request has left the origin, it carries neither the credentials nor the client's
   certificate, even if it is led back. */
#ifndef NODE_DOWNLOAD_H
#define NODE_DOWNLOAD_H

#include "node/control/requests_fetcher.h"

#define DOWNLOAD_CREDENTIALS_BYTES 8192

struct download;

/* A line of a credentials file is USER:PASSWORD, a header ("NAME: VALUE"), or a MISP server's key. Reads the first line of the
   wish's file, and says what is wrong. */
bool download_credentials(char out[static DOWNLOAD_CREDENTIALS_BYTES], const struct fetcher_wish *wish,
                          char why[static FETCHER_ERROR_BYTES]);

/* Loads libcurl and reads the credentials, so call it before the sandbox is entered. `job` and `why` are borrowed: each failure,
   also of the functions below, is told there. */
struct download *download_open(const struct fetcher_job *job, char why[static FETCHER_ERROR_BYTES]);
void download_close(struct download *download);
const char *download_authorities(const struct fetcher_wish *wish);

struct download_request {
    const char *url;
    const char *accept;              /* a media type; null: any */
    const struct fetcher_seen *seen; /* makes it conditional; may be null */
    /* Takes the body, piece by piece. */
    bool (*take)(void *context, struct bytes piece);
    void *context;
    const char *json; /* the body of a POST; null: GET */
};

struct download_answer {
    long status;
    char etag[FETCHER_VALIDATOR_BYTES], modified[FETCHER_VALIDATOR_BYTES];
    char type[FETCHER_VALIDATOR_BYTES];         /* Content-Type */
    char added_last[FETCHER_VALIDATOR_BYTES];   /* X-TAXII-Date-Added-Last */
    char result_count[FETCHER_VALIDATOR_BYTES]; /* X-Result-Count: MISP's rows on all pages */
    uint64_t wait_ms;                           /* Retry-After */
    uint64_t modified_ms;                       /* Last-Modified; 0: not said, or in the future */
    bool unframed;                              /* only the connection's end has ended the body, so it may have been cut */
    bool limited;                               /* the server asks for fewer requests */
    bool spent;                                 /* the budget is: no further request can work */
};

/* True if the whole body came, or (status 304) if it is as seen. It waits out a short rate limit, which costs none of the
   budget. */
bool download_get(struct download *download, const struct download_request *request, struct download_answer *out);
/* Counts bytes that came from elsewhere against the limit. */
bool download_count(struct download *download, size_t bytes);

#endif
