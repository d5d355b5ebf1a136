/* logurl: the part of logscan.h that finds held URLs: whole, without a scheme, between separators, with another query or none, as
   the host of a tunnel, or with host and path in different fields of one request. Pure. */
#ifndef NODE_LOGURL_H
#define NODE_LOGURL_H

#include "node/formats/values/logscan.h"
#include "node/formats/values/valuescan.h"

/* One reading of a line. */
struct logline {
    struct logscan *scan;
    struct bytes written; /* as it is in the log */
    struct bytes text;    /* with escapes undone, or a part of that */
    bool guessed;         /* `text` rests on a guess */
    bool url_host, path;  /* `text` has the host of a held URL; it has a path by itself */
    bool address_held;    /* of the last address that was looked at */
};

void logline_tell(const struct logline *line, struct observable held, enum logscan_doubt doubt);

/* Reports an e-mail address or URL if it is held, as its author wrote it or in the form of search_key.h. */
bool logline_sought(const struct logline *line, struct observable value, enum logscan_doubt doubt);

/* Looks up a token of the kind VALUESCAN_URL. */
void logurl_whole(struct logline *line, const struct valuescan_token *url);

/* Records a name or address of the line as a possible host. */
void logurl_host(struct logline *line, struct bytes host);

/* After all tokens: joins hosts and paths. */
void logurl_parts(struct logline *line);

#endif
