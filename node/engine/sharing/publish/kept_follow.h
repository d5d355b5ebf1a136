/* kept_follow: the one way back. Say an operator at A1 raises a kept MISP event to TLP:RED, which A2 has shared with B. Its parts
   must not stay TLP:GREEN, and B must lose them. So when an original (objects/originals.h) changes or ends:

   - each part takes the label of its head, its object or its owner, as the same version under that label;
   - the function that made the copies is asked again, and each copy that says more than it gives now is recalled. Nothing is sent
     in its place. That an event is a draft again, or a value has grown stale, takes nothing back.

   The change is noted in the batch that stores it, so the act outlasts a crash. Every node notes it, but acts only if it wrote the
   change, or the part or copy: a node that is catching up may see a state that is long over. While the node
   cannot write its log, it withholds the parts that are to be raised (blocking/weak_labels.h).

   Meta key "secret/kept-change/NUMBER": a struct kept_change. */
#ifndef NODE_KEPT_FOLLOW_H
#define NODE_KEPT_FOLLOW_H

#include "node/engine/base/ownlog/publisher.h"
#include "node/base/hashtable.h"
#include "node/engine/sharing/publish/kept_wait.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/module.h"

struct kept_change {
    uint8_t author[AGENCY_ID_BYTES]; /* the list */
    struct bytes id;                 /* that of a head stands for the whole event */
    enum tlp least;                  /* the object is to have this label at least; TLP_NONE: it keeps its own */
    uint64_t ended_ms;               /* it has ended: when that version was written. Otherwise 0 */
    bool here;                       /* this node has made the change */
    /* The change also takes back what was published before the list had it. Only for somebody who may recall that: a token that
       writes for the agency alone, or a fetched list, could otherwise end any object by repeating its id. */
    bool earlier_too;
    bool spares; /* the upgrade has made it (migrations/kept_labels.h), and a person decides on the copies */
};
SCHEMA_FOR(kept_change);

struct kept_follow {
    uint64_t next, done; /* the number of the next change; those below `done` have been followed */
    uint64_t compared;   /* the parts of change `done` have their labels up to this cursor */
    uint64_t withheld;   /* the parts that the changes below this number raise are among the weak labels */
    uint64_t last;       /* a hash of the change that was noted last, while it is not begun */
    /* Monotonic. An import stores an event in several steps, so the work waits for a pause, but not for ever. */
    uint64_t due_ms, latest_ms;
    bool failed;                    /* something could not be read, and is tried again */
    bool fence_due;                 /* more parts are withheld than the readers know of */
    struct publication publication; /* of the raised parts */
    uint64_t recalled;              /* copies since the start */
    struct ending_wait endings;     /* the last of these recalls */
    struct hashtable spared;        /* the parts that a change with `spares` has raised, whose arrival is no further change */
    struct buf raised;              /* for kept_raised */
};
MODULE_STATE(kept_follow);

enum err kept_follow_load(struct engine *engine);
void kept_follow_free(struct engine *engine);
void kept_follow_work(struct engine *engine);
void kept_follow_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void kept_follow_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

void kept_follow_note(struct engine *engine, struct store_batch *batch, const struct kept_change *change);

/* Opens a zeroed publication for this list. */
enum err kept_follow_open(struct engine *engine, struct publication *publication, struct list_id list);

/* --- kept_raised.c --- */
/* MISP does not know that a person has raised an event or one of its parts here, and its next state must not lower them. Returns
   the encoded item of a kept list with that label, valid until the next call, or else `encoded`. Empty: out of memory.
   Views end. */
struct bytes kept_raised(struct engine *engine, struct bytes encoded);

#endif
