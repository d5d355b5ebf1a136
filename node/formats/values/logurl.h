/* logurl: the part of logscan.h that finds stored URLs: whole, without a scheme, between separators, with another query or none, as
   the host of a tunnel, or with host and path in different fields of one request. Pure. */
#ifndef NODE_LOGURL_H
#define NODE_LOGURL_H

#include "node/formats/values/logscan.h"
#include "node/formats/values/valuescan.h"

/* One interpretation of a log line. A line with ambiguous escapes is scanned in several. */
struct logline {
    struct logscan *scan;
    struct bytes written; /* the line as it is in the log */
    struct bytes text;    /* the text to scan: the line with its escapes undone, or a part of it */
    struct bytes outer;   /* if `text` is a decoded URL parameter: the undecoded text up to the end of that parameter */
    bool guessed;         /* `text` was made by undoing escapes that may not have been escapes */
    /* url_host: the line contains the host of a URL that is searched for; path: the line contains a path without a host */
    bool url_host, path;
    bool address_held; /* the last IP address found in the line is among the values searched for */
};

void logline_tell(const struct logline *line, struct observable held, enum logscan_doubt doubt);

/* Looks up an e-mail address or URL from a log line among the values that are searched for, first as written and then as its search
   key (search_key.h). If it is found, passes the match to the scan's `found` callback and returns true. */
bool logline_sought(const struct logline *line, struct observable value, enum logscan_doubt doubt);

/* Looks up a URL that was found in a log line (a VALUESCAN_URL token) among the indicators' URLs. */
void logurl_whole(struct logline *line, const struct valuescan_token *url);

/* Records a domain name or IP address from the log line, which may be the host of a URL whose path is in another field of the
   line. */
void logurl_host(struct logline *line, struct bytes host);

/* Combines the line's separate hosts and paths into URLs, and looks them up. Call it after the line's last token. */
void logurl_parts(struct logline *line);

#endif
