/* task: what an object of the type TASK_TYPE says: a task in a group, or the report that one is done. Pure. */
#ifndef NODE_TASK_H
#define NODE_TASK_H

#include "crypto/agency.h"
#include "gossip/records/item.h"

struct task {
    char of[ITEM_ID_BYTES_MAX + 1]; /* of a report: the id of the task that is done; otherwise empty */
    bool assigned;                  /* it is for the agency `for_id`; otherwise for any member */
    uint8_t for_id[AGENCY_ID_BYTES];
    uint64_t due_ms; /* 0: no deadline */
};

/* False: the item is of another type. */
bool task_read(struct task *out, const struct item *item) MUST_USE;
/* Does a report by this agency settle the task? Others cannot speak for the agency that it was given to. */
bool task_settled_by(const struct task *task, const uint8_t author[static AGENCY_ID_BYTES],
                     const uint8_t reporter[static AGENCY_ID_BYTES]);

#endif
