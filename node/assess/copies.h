/* copies: finds the reports that a source merely passes on. A plain list has no ids or creators to go by, but independent sources
   overlap here and there, while a copy overlaps in a long run. A report is passed on if somebody else made it earlier, and
   - it stands in a run of its source's reports that others had nearly all made earlier, or
   - the earlier report stands in a run that this source nearly all repeats, however it mixes them with its own.
   Pure. */
#ifndef NODE_COPIES_H
#define NODE_COPIES_H

#include "crypto/bytes.h"

#define COPIES_RUN 20 /* the shortest run that counts as a copy */
#define COPIES_GAP 5  /* each report in a run that is no repetition takes this many more that are */

struct copies_report {
    uint32_t claim, source;
    uint64_t stated_ms; /* decides which of two reports is the earlier; then `cursor` does */
    uint64_t cursor;    /* orders the reports of one source */
    bool passed_on;     /* the result */
};

/* Consecutive reports of one source that are all passed on. */
struct copies_span {
    uint32_t source;
    uint64_t first, last; /* cursors, both included */
};

struct copies {
    struct copies_span *spans; /* sorted by source and cursor */
    size_t count, capacity;
};

/* Sets `passed_on` in the reports, which are sorted by claim, and fills `out`. ERR_MEMORY. */
enum err copies_find(struct copies *out, struct copies_report *reports, size_t count, uint32_t source_count) MUST_USE;
void copies_free(struct copies *copies);
/* Is the source's report at this cursor passed on? Also answers for reports that a sample left out. */
bool copies_have(const struct copies *copies, uint32_t source, uint64_t cursor);

#endif
