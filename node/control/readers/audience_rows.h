/* audience_rows: the recipients of a publication, as the engine reports them (ANSWER_AUDIENCE of node/control/requests.h). Views
   point into the answer. Pure. */
#ifndef NODE_AUDIENCE_ROWS_H
#define NODE_AUDIENCE_ROWS_H

#include "gossip/codec/schema.h"

struct audience_rows {
    struct pack_reader reader;
    uint32_t left; /* number of rows, one per recipient agency, that remain to be read from the engine's reply */
};
enum audience_note {
    AUDIENCE_NO_ML_KEM = 1, /* no ML-KEM key of one of its nodes is here, although its release may have one */
    AUDIENCE_OPTIONAL = 2,  /* an object that it may not have still goes to the others (node/engine/sharing/publish/omitted.h) */
    AUDIENCE_GUEST = 4      /* it has no nodes, and fetches the objects itself */
};

struct audience_row {
    struct bytes name, away; /* away: why we cannot encrypt for this agency now; null if we can */
    uint64_t nodes;
    unsigned notes; /* bits of enum audience_note */
};
SCHEMA_FOR(audience_row);

struct audience_rows audience_rows_of(struct bytes answer);
/* Reads the next recipient of the publication. Returns false at the end of the list, or if the rest of it is malformed. */
bool audience_rows_next(struct audience_rows *rows, struct audience_row *out);

#endif
