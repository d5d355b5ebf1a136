/* logscan: finds held values in lines of ordinary logs, whatever their format: names and those below a listed name, addresses and
   those in a listed network, URLs (also where host and path stand apart, as in Zeek's http.log and Suricata's EVE), e-mail
   addresses and hashes. Pure. */
#ifndef NODE_LOGSCAN_H
#define NODE_LOGSCAN_H

#include "node/formats/text/arena.h"
#include "node/formats/values/valueset.h"

/* `held`: the set's entry, in normal form: for a name, the listed name; for an address in a network, that address. `line`: the line
   from its start, without the line ending. Views are valid during the call only. The same value may be reported several times for
   one line. */
typedef void logscan_found(void *context, struct bytes line, struct observable held);

/* Any value of a line, held or not, in normal form. A URL is one where it stands whole; names are told once, without those above
   them. */
typedef void logscan_met(void *context, struct observable value);

struct logscan {
    const struct valueset *set;
    logscan_found *found;
    logscan_met *met; /* null: only what is held is looked for, which is faster */
    void *context;
    struct arena arena;
    uint64_t lines; /* looked at so far */
};

/* Whole lines: each ends with a line end, but perhaps the last. */
void logscan_lines(struct logscan *scan, struct bytes lines);
void logscan_free(struct logscan *scan);

#endif
