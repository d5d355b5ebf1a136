/* copies: finds the reports that a source merely passes on. A plain list has no ids or creators to go by, but independent sources
   overlap here and there, while a copy overlaps in a long run. A report is passed on if somebody else made it earlier, and
   - it stands in a run of its source's reports that others had nearly all made earlier, or
   - the earlier report stands in a run that this source nearly all repeats, however it mixes them with its own.
   Pure. */
#ifndef NODE_COPIES_H
#define NODE_COPIES_H

#include "crypto/bytes.h"

#define COPIES_RUN 20 /* the fewest repeated reports in a row that count as a copied list */
/* when searching a source's reports for a long run that it copied from others, each repeated report scores 1, and each original
   report loses this many points */
#define COPIES_GAP 5

struct copies_report {
    uint32_t claim, source;
    uint64_t stated_ms; /* the report's time, which decides which of two reports is the earlier; `cursor` breaks a tie */
    uint64_t cursor;    /* the cursor of the reporting object, which orders one source's reports by arrival */
    bool passed_on;     /* set by copies_find: this report of a value was copied from another source's report */
};

/* A run of consecutive reports that one source copied from other sources. */
struct copies_span {
    uint32_t source;
    uint64_t first, last; /* the cursors of the first and the last report in the run of copied reports */
};

struct copies {
    struct copies_span *spans; /* the runs of copied reports, sorted by source and then by cursor */
    size_t count, capacity;
};

/* Finds the reports that were copied from another source: sets their `passed_on`, and lists their runs in `out`. `reports` must be
   sorted by claim. Fails with ERR_MEMORY. */
enum err copies_find(struct copies *out, struct copies_report *reports, size_t count, uint32_t source_count);
void copies_free(struct copies *copies);
/* True if the source's report at this cursor lies in a run that was copied from another source. This also works for reports that
   were not in the sample given to copies_find. */
bool copies_have(const struct copies *copies, uint32_t source, uint64_t cursor);

#endif
