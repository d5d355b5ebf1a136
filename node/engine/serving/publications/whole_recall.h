/* whole_recall: recalls a publication. The request weighs every part, and marks the publication in the register. A durable job
   then walks this agency's objects, gives each part its end (recall/ends/ending.h), and puts what stays (staying.h) into the
   outbox, in the same batch. A part may stay for a publication that a sibling has recalled meanwhile. So when this node hears of
   such a recall, it repeats it for the parts that somebody still has without a standing publication.

   A sibling of an earlier release that lacks parts *hands* its recall on. This node then runs the job on what it holds.

   Meta key "secret/whole-recall/PUBLICATION": a struct whole_job, deleted when every part has its end.
   "secret/whole-kept/PUBLICATION": its id; this node has let parts stay for it. */
#ifndef NODE_WHOLE_RECALL_H
#define NODE_WHOLE_RECALL_H

#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/recall/ends/ending.h"

struct whole_job {
    uint64_t id;
    uint64_t after, before; /* the cursors that are left; what is published anew lies beyond them */
    bool erasure;
    struct bytes reason;
    bool repeated; /* a sibling has recalled the publication */
};
SCHEMA_FOR(whole_job);

struct whole_recalls {
    bool due;                /* a job may be stored */
    bool heard;              /* a sibling may have recalled a publication for which parts have stayed */
    uint64_t pause_ms;       /* a repeated job waits for a sibling's facts until then */
    uint64_t retry_ms;       /* the last step has failed; 0: it has not */
    struct ending_wait wait; /* the ends of the jobs so far */
};
MODULE_STATE(whole_recalls);

enum err whole_recalls_load(struct engine *engine);
memory_handler whole_recalls_learned, whole_recalls_handed;
/* For a recalled notification of which parts are stored: they have come late. No write may be in progress. */
enum err whole_recall_repeat(struct engine *engine, uint64_t id);
void whole_recalls_work(struct engine *engine);

#endif
