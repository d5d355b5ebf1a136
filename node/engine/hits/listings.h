/* listings: the open cases that take part in hit/no-hit, and with which partners, as their rows say (hit_notes.h). */
#ifndef NODE_LISTINGS_H
#define NODE_LISTINGS_H

#include "node/engine/hits/hit_notes.h"

struct listed_partner {
    uint8_t case_id[CASE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum listing_mode mode;
};

struct listed_case {
    uint8_t id[CASE_ID_BYTES];
    enum tlp label_max; /* the highest label that the policy allows for every partner that the case is listed for */
    const struct listed_partner *partners; /* sorted by id */
    size_t partner_count;
};

struct listings {
    struct listed_partner *partners;
    size_t partner_count, partner_capacity;
    struct listed_case *cases; /* sorted by id */
    size_t case_count;
    uint64_t serial;  /* rises whenever the arrays of partners and cases are rebuilt */
    uint64_t records; /* rises when an own record is added to any case */
    /* the state from which the listings were made: the number of the last case row, and the engine's counter of policy changes */
    uint64_t after, facts_changes;
};
MODULE_STATE(listings);

/* Brings the listings up to date. */
void listings_work(struct engine *engine);
void listings_free(struct engine *engine);

static inline bool listing_offers(enum listing_mode mode) { return mode == LISTING_OFFERED || mode == LISTING_DECONFLICT; }
/* The highest label that the policy and the agreements on hit/no-hit allow for this partner. */
enum tlp listing_label_max(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Reads an own record of a listed case. False: it is left out, because its label is higher than `label_max`, or it is classified,
   or has a marking that nobody has understood. */
bool listing_record(const struct engine *engine, const struct case_row *row, enum tlp label_max, struct own_record *out);

#endif
