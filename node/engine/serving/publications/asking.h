/* asking: a client's request about publications. Each reads the store in turns before it is answered. */
#ifndef NODE_PUBLICATIONS_ASKING_H
#define NODE_PUBLICATIONS_ASKING_H

#include "node/engine/serving/publications/sorting.h"

struct frame;

#define NO_PUBLICATION                                                                                                             \
    "no publication has this id or this stored object; `comity publication list` shows them, also those that wait"

struct publication_asking {
    struct sorting *sorting; /* null: no request reads */
    struct words *words;
    struct buf body;        /* a copy of the request's */
    uint64_t window;        /* of a list of received publications: the cursors that were read last */
    size_t at;              /* of a recall: the members that were weighed */
    uint64_t ended, kept;   /* and what becomes of them */
    uint64_t id;            /* the publication that is being recalled */
    struct buf parts;       /* of a run, which has to be entered in the register: struct part */
    struct secrecy secrecy; /* of the parts */
};
CLIENT_STATE(publication_asking);

/* Keeps the request, and makes an empty sorting. */
enum err publication_asking_begin(struct client *client, const struct frame *frame);
void publication_asking_end(struct engine *engine, struct client *client);
bool publication_asking_busy(const struct engine *engine);

#endif
