/* happenings: nothing that the agency cares about ends in silence. Say B has commented on a report of A, and A recalls it because a
   court has withdrawn its order. Report and comment leave B's store, so nothing would be left to make news from.

   This file: notes a *happening* when a partner's object in which this agency has a stake (stakes.h) comes, changes or ends, and
   for the tasks of groups. A happening has no words. Titles are read from the object while it is stored, and a recall's reason from
   its notice (notices.h), so the news of an object that has ended gives only its type.
   Meta keys "secret/happening/NUMBER". */
#ifndef NODE_HAPPENINGS_H
#define NODE_HAPPENINGS_H

#include "node/apps/discussions/engine/news/stakes.h"
#include "node/engine/base/runtime/news_lead.h"
#include "node/engine/base/runtime/records.h"

#define HAPPENINGS_EACH_MAX 512 /* of one partner; its oldest give way, first those about what was merely sent */

struct happening {
    /* The numbers are stored. */
    enum happening_kind { HAPPENING_ARRIVED = 1, HAPPENING_CHANGED, HAPPENING_ENDED, HAPPENING_TASK, HAPPENING_TASK_DONE } kind;
    enum stake_kind stake; /* 0 for a task */
    struct bytes id;
    struct bytes task; /* of HAPPENING_TASK_DONE: the id of the task */
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t task_for[AGENCY_ID_BYTES]; /* zeros: any member */
    uint8_t case_id[CASE_ID_BYTES];
    uint64_t at_ms; /* of HAPPENING_TASK: its deadline */
    uint64_t version_ms;
    uint64_t block;   /* a mark of the block in which an ended or reporting object came */
    uint64_t further; /* objects of that block that ended with it, for the same stake */
    struct secrecy least;
};
SCHEMA_FOR(happening);

struct happenings {
    struct records rows; /* each is marked with its id, and names the agency that delivered the object */
    uint64_t sweep_ms;   /* monotonic */
};
MODULE_STATE(happenings);

bool happenings_at(const struct engine *engine, size_t index, struct happening *out) MUST_USE;

enum err happenings_load(struct engine *engine);
void happenings_free(struct engine *engine);
void happenings_work(struct engine *engine);
void happenings_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
/* Has to be called before the module of meetings forgets the object. */
void happenings_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void happenings_news(struct news_desk *desk); /* happening_news.c */

#endif
