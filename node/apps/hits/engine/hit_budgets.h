/* hit_budgets: what each agency has had answered today, and what the holder keeps of its questions. An agency has one budget under
   its agreements, and another as a member of any communities. Neither can draw on the other. */
#ifndef NODE_HIT_BUDGETS_H
#define NODE_HIT_BUDGETS_H

#include "crypto/units.h"
#include "node/apps/hits/engine/hit_link.h"
#include "node/store/row_key.h"

/* How long both sides keep a question for the audit. Under agreements, the asker's case has its own retention. */
#define COMMUNITY_KEEP_MS (30 * DAY_MS)
#define HEARD_KEEP_MS     (3 * 365 * DAY_MS)

/* What one agency has had answered on one day, whichever of its nodes asked. It is stored in the batch that queues the answer. */
struct hit_spent {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t day; /* the day that the counters cover, in days since 1970 (UTC) */
    uint32_t points[HIT_KINDS];
    size_t kind_count;
    /* Of a member: the first and last day of its latest run of days with an exhausted budget, and of the latest alarming run. */
    struct hit_run {
        uint64_t first, last;
    } exhausted, alarming;
};
SCHEMA_FOR(hit_spent);

/* A question that was answered. Without the asker's blinding factors its points are random. */
struct hit_heard {
    struct hit_address from;
    uint8_t id[HIT_ID_BYTES];
    enum comparison_kind kind;
    uint64_t heard_ms;
    struct bytes points;
    bool member; /* it was asked in a community */
};
SCHEMA_FOR(hit_heard);

struct hit_account {
    struct hit_spent spent;
    bool member;
    /* The following fields are kept in memory only. */
    uint32_t parts, refusals; /* the parts of filters, and the refusals, that were sent to this agency on the counted day */
    uint32_t offered;         /* the kinds of values for which this agency was last told that its questions would be answered */
};

struct hit_budgets {
    struct hit_account *accounts;
    size_t count, capacity;
    /* The daily search for questions whose time is over: its day, which of the two kinds of rows is next, and from where. */
    uint64_t swept_day;
    unsigned sweeping;
    struct row_key sweep_from;
};
MODULE_STATE(hit_budgets);

enum err hit_budgets_load(struct engine *engine);
void hit_budgets_work(struct engine *engine);
void hit_budgets_free(struct engine *engine);
struct matter_visitor;
void hit_budgets_matters(struct engine *engine, const struct matter_visitor *visitor);

/* The values of this kind that a member of a community may ask about in a day; 0: the kind is never offered. */
uint32_t member_budget(enum comparison_kind kind);

/* Returns the agency's counters of today, valid until the next call. Null without memory. */
struct hit_account *hit_account_of(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], bool member);
uint32_t hit_account_budget(const struct engine *engine, const struct hit_account *account, enum comparison_kind kind);
uint32_t hit_account_left(const struct engine *engine, const struct hit_account *account, enum comparison_kind kind);
/* Counts a question of so many points. One that the budget does not cover is not charged, but shows that it is exhausted. */
enum err hit_account_charge(struct engine *engine, struct store_batch *batch, struct hit_account *account,
                            enum comparison_kind kind, size_t points);

#endif
