/* stakes: why the people of this agency care about a partner's object. This is the one list of such reasons: whatever happens to an
   object in which the agency has a stake is news (happenings.h). */
#ifndef NODE_STAKES_H
#define NODE_STAKES_H

#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/runtime/module.h"
#include "node/control/secrecy.h"

/* The numbers are stored. */
enum stake_kind {
    /* It came, by itself or in a group. A recipient cannot tell whether the author named it, or wrote to all partners. */
    STAKE_SENT = 1,
    STAKE_COMMENTED = 2,
    STAKE_FILED = 3,    /* under a case */
    STAKE_MATCHED = 4,  /* it has a value or person of a case */
    STAKE_REPORTED = 5, /* it is an indicator that names a host of this agency (ingest/concerns.h) */
    STAKE_OBJECTED = 6  /* objections/objection.h; its recall is the author's answer */
};

/* Has nobody here worked with the object? */
static inline bool stake_is_slight(enum stake_kind kind) { return kind == STAKE_SENT || kind == STAKE_REPORTED; }

struct stake {
    enum stake_kind kind;
    uint8_t case_id[CASE_ID_BYTES]; /* zeros: none */
    struct secrecy secrecy;         /* of the stake itself, apart from the object's */
};

struct stakes {
    struct multimap ties; /* from the key of a case's tie to the number of its row */
    uint64_t indexed;     /* the rows up to this number are in it */
    /* The marks of the rows of sightings that are, or may become, this agency's objections. */
    struct inflight doubted;
    uint64_t doubted_next; /* the rows before this number have been looked at */
};
MODULE_STATE(stakes);
void stakes_free(struct engine *engine);

typedef void stake_visit(void *context, const struct stake *stake);
/* Visits the stakes of cases, and then the agency's own, if it has one. Reads no page. */
void stakes_each(struct engine *engine, const struct withdrawn *object, stake_visit *visit, void *context);

#endif
