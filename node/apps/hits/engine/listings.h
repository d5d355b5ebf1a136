/* listings: the open cases that take part in hit/no-hit, and with which partners, as their rows say (hit_notes.h).
   A hit discloses something of a record, so the policy decides about it as about the record. A case has one list for all its
   partners, and so a record that one of them may not have is left out for all. */
#ifndef NODE_LISTINGS_H
#define NODE_LISTINGS_H

#include "gossip/policy/policy.h"
#include "node/apps/hits/engine/hit_notes.h"

struct matter_visitor;

struct listed_partner {
    uint8_t case_id[CASE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum listing_mode mode;
    uint64_t refused, first_refused; /* how many records the policy refuses for this partner, and the row number of the first */
};

struct listed_case {
    uint8_t id[CASE_ID_BYTES];
    struct listed_partner *partners; /* sorted by id */
    size_t partner_count;
    uint64_t left_out, left_out_sum; /* how many records are left out, and a checksum of their row numbers */
    uint64_t keyless;                /* how many records have a value that cannot be compared; keyless.h counts them */
    uint64_t selection; /* changes when records that the case already had are newly left out, or no longer, or get other keys */
};

struct listings {
    struct listed_partner *partners;
    size_t partner_count, partner_capacity;
    struct listed_case *cases; /* sorted by id */
    size_t case_count;
    uint64_t serial;            /* rises whenever the arrays of partners and cases are rebuilt, which a new selection also does */
    const struct country *home; /* the agency's own country (nations.h) */
    uint64_t records;           /* rises when an own record is added to any case */
    /* the state from which the listings were made: the number of the last case row, the counters of changes to the policy's facts
       and of lost rows, and the hour, because markings and agreements have periods */
    uint64_t after, facts_changes, losses, hour;
};
MODULE_STATE(listings);

/* Brings the listings up to date. */
void listings_work(struct engine *engine);
void listings_free(struct engine *engine);

static inline bool listing_offers(enum listing_mode mode) { return mode == LISTING_OFFERED || mode == LISTING_DECONFLICT; }
/* Asks the policy whether the partner may get a hit on the record. */
void listing_decide(struct verdict *out, struct engine *engine, const struct own_record *record,
                    const uint8_t agency_id[static AGENCY_ID_BYTES]);
/* Reads an own record of a listed case. False: it is left out. */
bool listing_record(struct engine *engine, const struct case_row *row, struct own_record *out);
/* Why the policy refuses the first of the records that it refuses for this partner. False: it refuses none. */
bool listing_refusal(struct verdict *out, struct engine *engine, const struct listed_partner *partner);
struct listed_case *listed_case_of(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES]);
/* Reports a matter for each partner because of which records of a listed case are left out. */
void listings_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
