/* asking: an agency wants to know whether a partner has a suspect, without naming the suspect to those who have not. Say A asks
   B about a telephone number. A blinds it, B applies its secret function to what it cannot read (answering.h), and A removes the
   blinding and looks for the result in B's signed list (hit_lists.h). B learns that it was asked, and not about whom.

   This file: the asker's side of hit/no-hit. A question has up to 64 blinded keys of one kind, and the same points go to each
   partner. It is stored with its case before it leaves, and its results when every partner has answered or the time is over.

   crypto/voprf.h has the function, gossip/statements/hit.h the messages, and policy/hit_terms.h the terms. hit_notes.h says what
   lies with a case, and keyless.h what cannot be compared. offers.h is about the same questions in a community. */
#ifndef NODE_ASKING_H
#define NODE_ASKING_H

#include "node/apps/hits/engine/hit_link.h"
#include "node/apps/hits/engine/hit_values.h"

#define FLIGHTS_MAX 512

struct flight_partner {
    struct hit_result result;
    uint8_t node_id[NODE_ID_BYTES]; /* the node whose answer came first */
    uint8_t list_count;             /* the number of lists from which the partner answers; 0: no answer has come yet */
    uint32_t lists_heard, lists_done;
};

/* An answer that is verified, and waits for its filter. */
struct flight_answer {
    size_t partner;
    uint8_t list;
    struct hit_filter filter;
    uint8_t tags[HIT_POINTS_MAX * HIT_TAG_BYTES];
};

/* A question that is under way. */
struct flight {
    uint8_t id[HIT_ID_BYTES], case_id[CASE_ID_BYTES];
    enum comparison_kind kind;
    bool regular, member;
    uint8_t group_id[HASH_BYTES]; /* if this agency asks as a member */
    uint64_t linked_ms;           /* the monotonic time by which a member must have a link; 0: that has been checked */
    uint64_t until_ms;            /* the monotonic time until which the partners' answers are awaited */
    size_t count, real;
    uint8_t points[HIT_POINTS_MAX * VOPRF_POINT_BYTES], blinds[HIT_POINTS_MAX][VOPRF_SCALAR_BYTES];
    struct flight_answer *answers;
    size_t answer_count, answer_capacity;
    size_t partner_count;
    struct flight_partner partners[];
};

/* What a partner last said about this agency's budget for one kind. */
struct budget_told {
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum comparison_kind kind;
    uint32_t budget, left;
    uint64_t day;
};

struct asking {
    struct flight *flights[FLIGHTS_MAX];
    size_t flight_count;
    struct hit_inbox answers, members_answers;
    struct budget_told *budgets;
    size_t budget_count, budget_capacity;
};
MODULE_STATE(asking);

/* A question to send. The caller sets id, use, partners, group, begins and until of `asked`. */
struct question_plan {
    const uint8_t *case_id;
    struct hit_asked asked;
    const struct client *client;    /* null: the node asks by itself */
    const struct hit_value *values; /* of one kind, with at most HIT_POINTS_MAX keys together */
    size_t value_count;
};
/* Stores the question and sends it to those of its partners that may be asked. Commit the batch also after an error, because the
   rows of cases change at once. ERR_FULL, ERR_LIMIT (too many questions are under way), ERR_MEMORY. */
enum err asking_send(struct engine *engine, struct store_batch *batch, struct question_plan *plan);
const struct flight *asking_flight(const struct engine *engine, const uint8_t id[static HIT_ID_BYTES]);
/* Returns what the partner last said about this agency's daily budget for questions of this kind; null if it has said nothing
   yet. */
const struct budget_told *asking_budget(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                        enum comparison_kind kind);

/* What stays of a question at the node that asked it, when its case is erased. It holds no value. */
struct hit_trace {
    uint8_t case_id[CASE_ID_BYTES];
    uint8_t digest[HASH_BYTES]; /* a hash of the question's blinded points */
    uint64_t asked_ms;
    struct bytes by;
    bool member; /* it was asked in a community */
};
SCHEMA_FOR(hit_trace);

statement_handler asking_answer, asking_member_answer;
void asking_work(struct engine *engine);
void asking_free(struct engine *engine);

#endif
