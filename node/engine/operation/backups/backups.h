/* backups: the node backs itself up to the folder that backup.folder names. This module decides when, makes the store's checkpoint,
   and reports. The backup process does all that touches the folder (node/control/backup_job.h).

   A backup is due every hour, after a start, and soon after anything that a restore must not undo. Example: an operator removes a
   token at 10:00:00 and recalls an object at 10:00:05. One backup at about 10:00:10 has both.

   The node does not ask whether an act takes something back: every act of a person counts (backups_act), and so does every change
   of a file of settings, keys or pins, and every end, loss of a record or standing that a sibling reports.

   node/identity/backup_seal.h says what a backup has in clear. */
#ifndef NODE_BACKUPS_H
#define NODE_BACKUPS_H

#include "node/control/backup_job.h"
#include "node/engine/operation/backups/backup.h"
#include "node/engine/base/memory/memory.h"

struct frame;
struct matter;
struct matter_visitor;
struct metrics;

/* Times are monotonic, unless noted. */
struct backups {
    struct backup_state state;
    uint64_t due_ms, begun_ms;  /* of the next job, and of the last one */
    uint64_t look_ms, seen;     /* when to look for changes, and a digest of what the last look saw */
    uint64_t erased, erased_ms; /* the last round of erasure; one that ends before this time may be an act's */
    uint64_t read_errors;       /* of the store, at the last look */
    uint64_t jobs, jobs_ended;
    struct backup_job asked, job; /* what people have asked of the next job; the one under way */
    bool pressing, job_pressing;  /* something may have been taken back since the last job began; before it */
    uint64_t heard_ms;            /* from the process of the job under way; 0: there is none */
    struct backup_report last;    /* of the last job that has ended */
    struct backup_report made;    /* of the last one that made a backup */
    uint64_t took_ms;             /* how long that one took */
    uint64_t failing_ms;          /* wall clock: since when jobs fail */
    uint64_t born_ms;             /* wall clock: when this node was made */
    uint64_t backed_up_ms;        /* wall clock: the last backup, also one by hand; read at backed_up_read_ms */
    uint64_t backed_up_read_ms;
};
MODULE_STATE(backups);

struct backups_asking {
    uint64_t job;
};
CLIENT_STATE(backups_asking);

enum err backups_load(struct engine *engine);
void backups_free(struct engine *engine);
void backups_work(struct engine *engine);
void backups_on_frame(struct engine *engine, const struct frame *frame);
/* A person of this agency has changed something. */
void backups_act(struct engine *engine);
memory_handler backups_learned;

/* --- backups_tell.c --- */
void backups_matters(struct engine *engine, const struct matter_visitor *visitor);
void backups_warnings(struct engine *engine, const struct matter_visitor *visitor); /* node/engine/operation/health/warnings.h */
void backups_metrics(struct engine *engine, struct metrics *out);
/* Sets the cause and the command of the matter for the last job, which has failed. */
void backups_failure(const struct engine *engine, struct matter *matter);

#endif
