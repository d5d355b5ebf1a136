/* meetings: partners' objects that meet an own record, because both have the same value or person (comparison_keys.h). A meeting
   that no person has seen is an open matter. Meetings are derived in the background and kept in memory; only the fact that one was
   seen is stored, with the case. Nothing is sent to the partner. */
#ifndef NODE_MEETINGS_H
#define NODE_MEETINGS_H

#include "crypto/agency.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/runtime/module.h"
#include "node/formats/stix/comparison_keys.h"

#define MEETINGS_EACH_MAX 16 /* of one record with one partner's objects; the newest are kept */

struct meeting {
    uint64_t row; /* the record's number (case_rows.h); 0: the meeting is over */
    uint64_t cursor, id_mark, arrived_ms;
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t seen_key[CASE_KEY_BYTES]; /* the key of the case row that records that a person has seen this meeting */
    enum comparison_grade grade;
    struct secrecy secrecy; /* who may see the meeting: combines the secrecy of the own record and of the partner's object */
    bool hidden;            /* the object is replaced by a later version, or the policy hides it */
};

struct meetings {
    struct meeting *list;
    size_t count, capacity, over;
    struct multimap places;  /* finds a meeting's index by record and partner, by the object's id, and by its cursor */
    struct multimap records; /* from a comparison key to the numbers of the records that have it */
    struct multimap objects; /* from a key that the store's index lacks to the cursors of the partners' objects that have it */
    uint64_t indexed;        /* the records up to this number are in `records` */
    struct follow compared;  /* the objects */
    /* the value of cases_losses (a counter of removed or replaced cases and records) when these tables were begun */
    uint64_t losses;
    uint64_t facts;   /* the engine's facts_changes when the last check of all meetings began */
    uint64_t nations; /* nations_mark when these tables were begun */
    size_t checked;   /* in the current re-check of all meetings, those before this index are done */
    bool busy;
};
MODULE_STATE(meetings);

void meetings_free(struct engine *engine);
void meetings_work(struct engine *engine);
bool meetings_busy(const struct engine *engine);
/* Is some object or record still to be compared, now or when it can be read again? */
bool meetings_incomplete(const struct engine *engine);
void meetings_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void meetings_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Gets the meeting's record. False: the meeting is over or hidden. */
bool meeting_record(const struct engine *engine, const struct meeting *meeting, struct case_row *out);
bool meeting_seen(const struct engine *engine, const struct meeting *meeting, const struct case_row *record);
enum err meeting_see(struct engine *engine, struct store_batch *batch, const struct meeting *meeting);

#endif
