/* scrub: reads all files of the store from the disk (node/store/inspection.h): slowly once in `scrub.every`, on request, and
   after a read has failed. It mends what the store can make anew by itself. It also checks cards and key files, and reports all
   damage, whoever met it, as matters and metrics. It writes nothing to a sound store. */
#ifndef NODE_SCRUB_H
#define NODE_SCRUB_H

#include "node/control/matter.h"
#include "node/engine/operation/backups/own_files.h"
#include "node/engine/base/runtime/state.h"
#include "node/store/inspection.h"

struct metrics;

/* Times are monotonic. */
struct scrub {
    enum { SCRUB_IDLE, SCRUB_READING, SCRUB_MENDING } phase;
    struct inspection inspection; /* of the pass under way, or of the last one */
    char *folder;
    uint64_t passes, asked; /* how many have ended; a client waits for this one */
    uint64_t due_ms;        /* of the next step, or of the next pass */
    uint64_t pause_ms;      /* between passes while damage lasts; 0: there is none */
    uint64_t errors;        /* store_read_errors when the pass began, or when the last one ended */
    unsigned mend_tries;
    struct damage mended; /* by this pass; it then reads everything once more */
    struct checked checked, written;
    struct buf files;                       /* names of the damaged cards and key files */
    uint64_t files_due_ms, files_looked_ms; /* the second by the wall clock */
    bool aside;                             /* a repair has left files aside */
    uint64_t own_end;                       /* the own log once reached this entry */
};
MODULE_STATE(scrub);

struct scrub_asking {
    uint64_t pass;
};
CLIENT_STATE(scrub_asking);

enum err scrub_load(struct engine *engine);
void scrub_free(struct engine *engine);
void scrub_work(struct engine *engine);
void scrub_matters(struct engine *engine, const struct matter_visitor *visitor);
void scrub_metrics(struct engine *engine, struct metrics *out);

/* Reads the cards and key files again. `all`: also the cards that are in use. */
void scrub_files_look(struct engine *engine, bool all);

#endif
