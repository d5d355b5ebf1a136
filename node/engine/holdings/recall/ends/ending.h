/* ending: makes the store follow the ends of objects (objects/standing.h). An end hides its versions at once. This module then
   recalls those that this node wrote and removes the others, also if they arrive later or the node restarts in between. Every way
   of ending an object goes through here.

   Meta key "secret/ending/NUMBER": a struct ending_job, written with the end and deleted when nothing is left to do.
   "ending-search": all stored items have to be compared with the ends, because a sibling's end has come without its object's id,
   a node was revoked, or the store is that of an earlier release (secondhand.h). */
#ifndef NODE_ENDING_H
#define NODE_ENDING_H

#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/recall/recalls.h"

struct arrived;
struct stored_version;

/* What readers are told with the recall. */
struct ending_reason {
    struct bytes text;
    struct secrecy source; /* of other objects that the text may mention; zeros: none */
};

static inline struct ending_reason ending_because(const char *text) { return (struct ending_reason){.text = bytes_of_text(text)}; }

struct ending_job {
    uint8_t author[AGENCY_ID_BYTES];
    struct bytes id;
    uint64_t cursor; /* of one item that goes although no end covers it; 0: none */
    enum recall_cause cause;
    struct bytes reason;
    struct secrecy source;
};
SCHEMA_FOR(ending_job);

struct ending {
    uint64_t next;     /* the number of the next job */
    uint64_t removed;  /* the jobs below have removed the other nodes' items */
    uint64_t recalled; /* the jobs below have also recalled this node's, or failed to */
    uint64_t failed;   /* the last job that failed; 0: none */
    uint64_t untold;   /* the highest job of this run that could not read its versions, so their values were not announced */
    uint64_t retry_ms; /* when failed jobs are tried again; 0: none has failed */
    struct recall_task task;
    uint64_t task_end;   /* the task does the jobs from `recalled` up to this one, which it excludes */
    struct buf finished; /* their numbers */
    size_t task_jobs;    /* how many it has so far, while it is gathered over several rounds; otherwise 0 */
    /* More jobs of the same recall follow in the next round: from its maker, who sets this; or from the first pass. The passes wait
       for them, up to a full step, so that a block is not rewritten for each slice. */
    bool more_made, more_removed;
    /* While a recall is carried out: the date of its replacement block, or of the statement for a lost node. Otherwise 0. */
    uint64_t recall_written_ms;
    bool recall_for_lost; /* a recall in a lost node's name is being carried out */
    uint64_t search_at;   /* the cursor that the search has reached */
    unsigned searches;    /* 1: one is under way; 2: another has to follow */
    struct buf uncovered; /* cursors of older versions that may become current when a removal is on disk */
    bool fence_due;       /* hidden versions have returned, so consumers must start over */
    uint64_t fenced_ms;   /* when the fences so far are paid off */
    /* A search that could not read all pages is repeated at this time, with growing pauses; 0: none has to be. */
    uint64_t search_again_ms, search_pause_ms;
};
MODULE_STATE(ending);

/* Ends the versions of this agency's object up to `modified_ms`, at all of its nodes and readers. It goes by this node's clock, so
   a stored version that a sibling has dated later may stay; an end from ending_upto covers that one too. */
void ending_add(struct engine *engine, struct store_batch *batch, struct bytes id, uint64_t modified_ms, enum recall_cause cause,
                struct bytes reason);
/* Like ends_now, but dated after the stored versions that it covers, whatever their nodes' clocks said. Views end. */
struct end ending_upto(struct engine *engine, struct object_name name, enum end_kind kind, uint64_t modified_ms);
/* Like ending_add, for any end of any author's object. Siblings are told, unless they come to the same end by themselves. Views
   end. END_AGAIN, END_ALONE and END_UNSEEN are no ends, and must not come here. */
void ending_put(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end,
                struct ending_reason reason);
/* Carries out the ends that the object has already. */
void ending_again(struct engine *engine, struct store_batch *batch, struct object_name name, enum end_kind kind,
                  struct ending_reason reason);
/* Recalls or removes the one item at `cursor`, which stands under this name, and ends nothing else. */
void ending_one(struct engine *engine, struct store_batch *batch, struct object_name name, uint64_t cursor, enum recall_cause cause,
                struct ending_reason reason);
/* Compares all stored items with the ends, in the background. */
void ending_search(struct engine *engine, struct store_batch *batch);
/* Call for an end that a sibling has made. */
void ending_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact);

/* --- ending_older.c: an older version never becomes current again --- */
/* May another node of the agency have an older version than this one of node `node_id`? It may be on its way even over a
   working link. */
bool ending_older_elsewhere(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                            const uint8_t node_id[static NODE_ID_BYTES], const struct item *item);
/* Call before an item is removed from its page. If it is its object's current version, or that cannot be read, the older ones
   end. */
void ending_follows(struct engine *engine, struct store_batch *batch, const struct arrived *object, enum tombstone_cause cause);
/* The same for a version that was passed on, when its author recalls it. */
void ending_follows_share(struct engine *engine, struct store_batch *batch, struct bytes id, const struct stored_version *last);
/* Call for each notice of a recall. It may say that the older versions are to stay. */
void ending_notice(struct engine *engine, struct store_batch *batch, const struct page_head *head,
                   const struct recall_notice *notice);

/* --- ending_late.c: versions and ends that come in the wrong order --- */
/* Is a partner's item hidden by its author's recall, and its node revoked? Then no recall of the item itself may ever come, and
   this node removes it. `node_id` and `seq` name its block. */
bool ending_orphaned(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, struct ends ends,
                     const struct version *version);
/* Ends the stored versions that an END_UNSEEN meant. Views end. */
enum err ending_unseen(struct engine *engine, struct store_batch *batch, struct object_name name);
/* Call for an item that may have to go although its object got no new end: it has just come, or something else has changed. */
void ending_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* For ending_follows, while a recall is carried out. */
void ending_lost_renew(struct engine *engine, struct store_batch *batch, const struct arrived *object);

/* --- ending_work.c --- */
enum err ending_load(struct engine *engine);
void ending_free(struct engine *engine);
void ending_work(struct engine *engine);

/* May this node have yet to recall own items? That waits while its log cannot be written, or a job's objects cannot be read. */
bool ending_recalls(const struct engine *engine);

/* The jobs that one request made. */
struct ending_wait {
    uint64_t first, end;
    bool own; /* some of them recall items of this node */
};
/* ERR_BUSY: not yet. ERR_CORRUPT: some items could not be read; the node keeps trying. */
enum err ending_done(const struct engine *engine, struct ending_wait wait);

#endif
