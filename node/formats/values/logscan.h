/* logscan: finds stored indicator values in lines of ordinary logs, whatever their format: names and those below a listed name,
   addresses and those in a listed network, URLs (logurl.h), e-mail addresses, hashes and TLS fingerprints, identifiers and
   persons (logpersons.h). Escapes are undone first (unescape.h). Pure. */
#ifndef NODE_LOGSCAN_H
#define NODE_LOGSCAN_H

#include "node/formats/text/arena.h"
#include "node/formats/values/valueset.h"

#define LOGSCAN_LAYERS       5   /* the most layers of escaping that are undone in a log line */
#define LOGSCAN_BEFORE_BYTES 128 /* how much of the text before a line is looked at */

/* Reasons why a match between a log line and an indicator's value is uncertain. */
enum logscan_doubt {
    LOGSCAN_SURE,
    LOGSCAN_NO_QUERY, /* the log shows the URL without its query */
    LOGSCAN_OTHER_QUERY,
    LOGSCAN_NO_PATH, /* the log shows only the host of an encrypted request */
    /* the match is uncertain because the matching text in the log line could also mean something other than the indicator's
       value */
    LOGSCAN_AMBIGUOUS,
    LOGSCAN_REVERSE, /* the address appears only as a reverse DNS name, such as 9.113.0.203.in-addr.arpa */
    LOGSCAN_NO_COUNTRY,
    LOGSCAN_SIMILAR_NAME
};
/* Return the keyword of a reason for doubting a match, such as "no-query", and the sentence that explains it. */
const char *logscan_doubt_name(enum logscan_doubt doubt);
const char *logscan_doubt_text(enum logscan_doubt doubt);

/* Called for each match. `held` is the matching value in normal form: for a name, the listed name; for an address in a network,
   that address. `line`: the line as it is in the log, without the line ending. Views are valid during the call only. The same value
   may be reported several times for one line. */
typedef void logscan_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt);

/* Called with every value in a line, in normal form, whether or not it is searched for. A URL is reported only if it appears whole;
   a domain name is reported once, without its parent domains. */
typedef void logscan_met(void *context, struct observable value);

struct logscan {
    const struct valueset *set;
    logscan_found *found;
    logscan_met *met; /* called for every value in the log; null: only the set's values are looked for, which is faster */
    void *context;
    struct bytes before; /* the text before the next lines, for a passport's machine-readable lines; may be empty */
    struct arena arena;
    struct buf layers[LOGSCAN_LAYERS];
    uint64_t lines; /* number of lines scanned so far */
    bool failed;    /* memory ran out, so some line was not fully scanned */
};

/* Scans whole lines. Each must end with a newline, except perhaps the last. */
void logscan_lines(struct logscan *scan, struct bytes lines);
void logscan_free(struct logscan *scan);

#endif
