/* just_ended: a page of the console may stay open while its author recalls what it shows. So the engine remembers the objects that
   have ended lately, and each open page asks for those that its user could see. They are kept in memory, and only while somebody
   asks. */
#ifndef NODE_JUST_ENDED_H
#define NODE_JUST_ENDED_H

#include "node/control/secrecy.h"
#include "node/engine/base/runtime/state.h"

#define JUST_ENDED_MAX        16384
#define JUST_ENDED_TAIL_BYTES 12 /* the last group of a UUID */

struct store_batch;
struct withdrawn;

struct just_ended {
    struct just_ended_row {
        uint64_t at_ms;
        char tail[JUST_ENDED_TAIL_BYTES]; /* of its id */
        struct secrecy secrecy;
    } * rows;          /* a ring of JUST_ENDED_MAX; null until somebody asks */
    uint64_t count;    /* that were ever noted */
    uint64_t asked_ms; /* by the monotonic clock */
};
MODULE_STATE(just_ended);

void just_ended_free(struct engine *engine);
void just_ended_note(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
