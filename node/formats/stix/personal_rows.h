/* personal_rows: which parts of an input are personal data, if the operator says that it has some. Say a fraud list has a domain,
   an address and a telephone number. Only the number is marked as personal data, so firewalls get the rest. All three keep the
   operator's purpose, legal basis and last day.

   A part is *spared* the mark only if all of this holds:
   - another part is recognisably about a person. Otherwise the operator knows something that the node cannot see;
   - it is an address, a name, a URL or a hash; in STIX, an indicator of those;
   - no person stands in its row, and no STIX references lead from it to a person, but for those of a report;
   - its text has no telephone number, account or e-mail address, and names none of the input's persons.

   A first reading (node/formats/table/survey.h) notes the persons. Pure. */
#ifndef NODE_PERSONAL_ROWS_H
#define NODE_PERSONAL_ROWS_H

#include "node/base/hashtable.h"
#include "node/formats/text/input.h"

/* Zero-initialise. */
struct personal_rows {
    bool any;
    bool failed;           /* memory ran out, so nothing is spared */
    struct hashtable keys; /* of the persons' rows and names, and of the ids that are tied to them */
    struct buf ties;       /* of STIX, until the reading ends: for each object the keys of the ids that it ties, and a zero */
};
void personal_rows_free(struct personal_rows *rows);

/* For the first reading. `name` may be empty. */
void personal_rows_note(struct personal_rows *rows, const struct intake_place *place, struct bytes name);
void personal_rows_note_object(struct personal_rows *rows, const struct item *item);
void personal_rows_end(struct personal_rows *rows);

/* `texts`: all that the row says in words. */
bool personal_rows_spare(const struct personal_rows *rows, const struct intake_place *place, struct observable value,
                         const struct bytes *texts, size_t count);
bool personal_rows_spare_object(const struct personal_rows *rows, const struct item *item);

#define PERSONAL_ROWS_NOTE                                                                                                         \
    "values that are about no person are not marked as personal data, so firewalls get them; they keep their last day"

#endif
