/* finding_rows: "notify rows" and "notify mark". Both go through the chosen rows in turns of a bounded size. */
#ifndef NODE_FINDING_ROWS_H
#define NODE_FINDING_ROWS_H

#include "crypto/bytes.h"
#include "node/engine/base/runtime/state.h"

/* A "notify mark" that is under way. */
struct finding_marking {
    struct buf request;
    uint64_t after, marked, matched;
    bool counts; /* it is a "notify count", and changes nothing */
};
CLIENT_STATE(finding_marking);
void finding_rows_left(struct engine *engine, struct client *client);

#endif
