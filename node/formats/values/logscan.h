/* logscan: finds held values in lines of ordinary logs, whatever their format: names and those below a listed name, addresses and
   those in a listed network, URLs (logurl.h), e-mail addresses and hashes. Escapes are undone first (unescape.h). Pure. */
#ifndef NODE_LOGSCAN_H
#define NODE_LOGSCAN_H

#include "node/formats/text/arena.h"
#include "node/formats/values/valueset.h"

#define LOGSCAN_LAYERS 5 /* the most nested layers of escapes */

/* Reasons why a line may only possibly contain a value. */
enum logscan_doubt {
    LOGSCAN_SURE,
    LOGSCAN_NO_QUERY, /* the log shows the URL without its query */
    LOGSCAN_OTHER_QUERY,
    LOGSCAN_NO_PATH,  /* the log shows only the host of an encrypted request */
    LOGSCAN_AMBIGUOUS /* the characters can also be read in another way */
};
/* A doubt's keyword, such as "no-query", and its sentence for people. */
const char *logscan_doubt_name(enum logscan_doubt doubt);
const char *logscan_doubt_text(enum logscan_doubt doubt);

/* `held`: the set's entry, in normal form: for a name, the listed name; for an address in a network, that address. `line`: the line
   as it is in the log, without the line ending. Views are valid during the call only. The same value may be reported several times
   for one line. */
typedef void logscan_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt);

/* Any value of a line, held or not, in normal form. A URL is one where it stands whole; names are told once, without those above
   them. */
typedef void logscan_met(void *context, struct observable value);

struct logscan {
    const struct valueset *set;
    logscan_found *found;
    logscan_met *met; /* null: only what is held is looked for, which is faster */
    void *context;
    struct arena arena;
    struct buf layers[LOGSCAN_LAYERS];
    uint64_t lines; /* looked at so far */
    bool failed;    /* memory ran out, so some line was not fully scanned */
};

/* Whole lines: each ends with a line end, but perhaps the last. */
void logscan_lines(struct logscan *scan, struct bytes lines);
void logscan_free(struct logscan *scan);

#endif
