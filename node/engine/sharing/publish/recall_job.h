/* recall_job: gives the objects of a recall request (recall_ask.h) their ends. A few get them at once. An event with 20,000
   attributes would hold up every other client, so such a request is stored whole in one batch, and gets its ends a slice a round.
   A crash therefore leaves all of it recalled or nothing.

   Meta key "secret/recall-job/NUMBER": a struct recall_job with one slice, deleted in the batch that has its ends. */
#ifndef NODE_RECALL_JOB_H
#define NODE_RECALL_JOB_H

#include "node/engine/holdings/recall/ends/ending.h"

#define RECALL_SLICE 256 /* objects */

/* What a request ends of one object. */
struct recall_target {
    uint8_t author[AGENCY_ID_BYTES]; /* this agency, or a list that it keeps */
    uint8_t id[ITEM_ID_BYTES_MAX];
    size_t id_bytes;
    uint64_t modified_ms, said;
    bool alone;      /* one version goes, and others stay; otherwise all up to `modified_ms` go */
    uint64_t cursor; /* of that version; 0: it waits in the outbox */
};
SCHEMA_FOR(recall_target);

struct recall_job {
    enum end_kind kind;
    struct bytes reason;
    struct secrecy source; /* of all that is recalled: the reason may mention any of it */
    uint64_t unseen_ms;    /* the versions that were published before this time and arrive later end too; 0: they stay */
    struct schema_list targets;
};
SCHEMA_FOR(recall_job);

struct recall_jobs {
    uint64_t done, next; /* the rows from `done` up to `next`, which is excluded, are stored */
    uint64_t retry_ms;   /* the first of them could not be read; 0: it has not failed */
};
MODULE_STATE(recall_jobs);

/* Both ignore the job's own `targets`. recall_job_run makes the ends now, and recall_job_keep in the next rounds. */
void recall_job_run(struct engine *engine, struct store_batch *batch, const struct recall_job *job,
                    const struct recall_target *targets, size_t count);
void recall_job_keep(struct engine *engine, struct store_batch *batch, struct recall_job job, const struct recall_target *targets,
                     size_t count);

enum err recall_jobs_load(struct engine *engine);
void recall_jobs_work(struct engine *engine);

#endif
