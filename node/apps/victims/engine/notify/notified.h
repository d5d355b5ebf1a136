/* notified: which rows this agency has sent to whom, so that none goes twice. A source lists yesterday's rows again today, and a
   recalled or erased row must not return that way. So the node keeps a keyed hash of each row, beyond the notification's end.

   Equal rows have the same time. The hashes are filed under the day of that time, and an input loads only those of its own days.
   The value of a ROW_NOTIFIED, like that of a ROW_FINDINGS_ANSWER or ROW_DISOWNED, begins with the time at which it is
   dropped (8 bytes). */
#ifndef NODE_NOTIFIED_H
#define NODE_NOTIFIED_H

#include "crypto/units.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/affected/finding_part.h"
#include "node/store/row_key.h"

#define NOTIFIED_KEPT_MS (90 * DAY_MS) /* after the end */

struct store_batch;

struct notified {
    uint64_t day, hash;
};
struct notified notified_of(struct engine *engine, const uint8_t *to, const struct finding *row);

/* As it is kept. Earlier releases kept no label, and their rows count as TLP:AMBER, which is the usual one. */
static inline struct notified notified_under(struct notified row, enum tlp tlp) {
    return (struct notified){row.day, row.hash ^ tlp ^ TLP_AMBER};
}

/* The rows of one part. Zero-initialise. */
struct notified_draft {
    struct notified rows[FINDINGS_ROWS_MAX];
    size_t count;
};
static inline void notified_draft_add(struct notified_draft *draft, struct notified row) { draft->rows[draft->count++] = row; }
/* Stores them under the part's mark, and empties the draft. Doing that twice for a part changes nothing. */
void notified_put(struct store_batch *batch, struct notified_draft *draft, uint64_t mark, uint64_t until_ms);

/* The rows that one input has had, and those that were sent before it. Zero-initialise. */
struct notified_set {
    struct hashtable days, hashes;
    bool forgets; /* it leaves the earlier ones out */
};
void notified_set_free(struct notified_set *set);
/* ERR_EXISTS: the set has the row under one of these labels (bits of enum tlp). A sender learns nothing of the others. */
enum err notified_set_lacks(struct notified_set *set, struct engine *engine, struct notified row, unsigned labels);

/* Once a day, drops the hashes and answers whose time has come. */
struct notified_sweeping {
    uint64_t due_ms; /* monotonic */
    unsigned kind;
    struct row_key at;
};
MODULE_STATE(notified_sweeping);
void notified_sweep(struct engine *engine);

#endif
