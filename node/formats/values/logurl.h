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
    struct bytes outer;   /* if `text` is a decoded parameter: the text that ends with its encoded form */
    bool guessed;         /* `text` was made by undoing escapes that may not have been escapes */
    bool url_host, path;  /* `text` contains the host of a URL in the set; `text` contains a path without a host */
    bool address_held;    /* the last IP address that was scanned is in the set */
};

void logline_tell(const struct logline *line, struct observable held, enum logscan_doubt doubt);

/* Reports an e-mail address or URL if the set has it, either as written or as its search key (search_key.h). */
bool logline_sought(const struct logline *line, struct observable value, enum logscan_doubt doubt);

/* Looks up a token of the kind VALUESCAN_URL. */
void logurl_whole(struct logline *line, const struct valuescan_token *url);

/* Records a name or address of the line as a possible host. */
void logurl_host(struct logline *line, struct bytes host);

/* Combines the line's separate hosts and paths into URLs, and looks them up. Call it after the line's last token. */
void logurl_parts(struct logline *line);

#endif
