/* match_cases: the values and persons of the agency's own records, in the command's memory, for `match --cases` and
   `search --stdin --cases`. */
#ifndef NODE_MATCH_CASES_H
#define NODE_MATCH_CASES_H

#include "node/cmd/cli/client.h"
#include "node/engine/base/runtime/multimap.h"
#include "node/formats/values/logscan.h"

/* Set `client`, and zero the rest. */
struct match_cases {
    struct client *client;
    struct valueset set;
    struct multimap places; /* from a value's hash to the offsets in `entries` */
    struct buf entries;     /* for each value of each record: what is printed of both */
    uint64_t after;         /* the number of the last record that was read */
    struct arena statuses;  /* their `status` */
    struct buf found;       /* the records of the last look-up, each once: struct match_record */
};

/* Views are valid until records are read again. */
struct match_record {
    struct bytes case_name, id;
    struct bytes particular; /* the value or person, as particular_text writes it */
    struct bytes status;     /* the alerts about the person, in words */
    enum tlp tlp;
    uint64_t number, changed_ms;
    bool possible;
};

/* Reads the records that are new since the last call, or with `anew` all of them. Prints any error. */
enum outcome match_cases_read(struct match_cases *cases, bool anew) MUST_USE;
void match_cases_free(struct match_cases *cases);

/* Both find records, and return their number. The first takes a value that a scan with `set` has reported. The second takes a typed
   value or name, and finds what a scan or hit/no-hit would, and a name without a date by its words. */
size_t match_cases_of_value(struct match_cases *cases, struct observable value);
size_t match_cases_of_text(struct match_cases *cases, struct bytes text);
const struct match_record *match_cases_found(const struct match_cases *cases);
/* Asks the node for the `status` of the records that were found. Prints any error. */
enum outcome match_cases_status(struct match_cases *cases) MUST_USE;

/* Append what was found: the names of the cases with any alerts, or a JSON array of the records. */
void match_cases_names(const struct match_cases *cases, struct buf *out);
void match_cases_json(const struct match_cases *cases, struct buf *out);

/* Says on standard error that own records were not compared, unless the agency has none. `how`: what would compare them. */
void match_cases_left_out(struct client *client, const char *how);

#endif
