/* subject_look: finds this node's data and ledger rows about a value or person, for the agency's other nodes. It makes the same
   requests as `comity ledger subject`, in steps, as a client without a connection: it reads the replies from that client's output
   queue. */
#ifndef NODE_SUBJECT_LOOK_H
#define NODE_SUBJECT_LOOK_H

#include "node/engine/base/runtime/connection.h"
#include "node/engine/base/ledger/subject_rules.h"

struct secrecy;
struct subject_look;
struct told_held;

/* Called for each match. The frame is an ANSWER_HELD (an object, a message, or an entry of another store), an ANSWER_KEPT (an
   object kept only for a court) or an ANSWER_LEDGER (a ledger row). */
typedef void subject_found(void *context, const struct subject_look *look, const struct frame *frame);

struct subject_look {
    struct client client;
    /* the engine's modules; the search acts as an internal client of the engine (`client`), for which each module keeps state as
       for a real connection */
    const struct modules *modules;
    struct buf value;
    struct subject_meanings meanings;
    enum { SUBJECT_INDEX, SUBJECT_TEXTS, SUBJECT_KEPT, SUBJECT_ENTRIES, SUBJECT_ROWS } part;
    uint64_t next;      /* the position at which the scan of texts continues */
    uint64_t read;      /* number of stored objects and messages whose text the search has read */
    struct buf cursors; /* cursors of the matches found through the index, 8 bytes each */
    struct buf blocks;  /* for each block in which the search found the value: its author's node id and its entry number */
    bool more;          /* the store holds more matches for the value than the search has reported */
    enum err err;       /* the error with which the engine answered one of the search's internal requests */
    subject_found *found;
    void *context;
};

/* Starts a search for all data about `value`. `by`: the person who asks, for the ledger. Null: out of memory, or `value` is not
   valid. */
struct subject_look *subject_look_new(struct engine *engine, struct bytes value, struct bytes by, subject_found *found,
                                      void *context);
void subject_look_free(struct subject_look *look);
/* Runs one step of the search for this node's data about a value or person. ERR_BUSY: there is more to do. */
enum err subject_look_turn(struct engine *engine, struct subject_look *look);

/* Visits the blocks that carried a found object: its own, and those from which this agency has recalled a version or a shared copy
   of it. A replacement comes with the block that it replaces. `source` is null for the object's own. Reads no page. */
typedef void subject_block_visit(void *context, const uint8_t *node_id, uint64_t seq, const struct secrecy *source);
enum err subject_blocks_each(struct engine *engine, const struct told_held *told, subject_block_visit *visit, void *context);

#endif
