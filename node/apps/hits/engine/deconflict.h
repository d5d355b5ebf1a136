/* deconflict: the answering node regularly asks partners about the values of the cases that are listed for deconfliction, or are
   covert. It passes through a case once a week for each partner and kind, asks about additions at once, and begins again when
   the partner says that its list has grown. It leaves a part of each day's budget to people. Its progress is not stored: it
   follows from the questions and results that lie with the case. */
#ifndef NODE_DECONFLICT_H
#define NODE_DECONFLICT_H

#include "node/apps/hits/engine/hit_link.h"

/* How far one partner has answered about the values of one kind of one case. */
struct pass {
    struct hit_place place;
    uint64_t began_ms; /* when the first question of this pass through the case was asked; 0: none was yet */
    bool ended;        /* it has reached the end of the case once; what comes after that are additions */
    bool repeats;      /* an earlier pass has covered the case */
};

struct case_passes {
    uint8_t case_id[CASE_ID_BYTES];
    uint8_t agency_id[AGENCY_ID_BYTES];
    enum listing_mode mode;
    uint64_t selection; /* as in struct listed_case; with another one the passes begin again */
    struct pass passes[COMPARISON_KIND_COUNT];
};

struct partner_pace {
    uint8_t agency_id[AGENCY_ID_BYTES];
    /* These arrays have an element for each kind of value; their times are by the wall clock. */
    uint64_t paused_ms[COMPARISON_KIND_COUNT]; /* for each kind of value: this partner is not asked before this time */
    uint64_t open_ms[COMPARISON_KIND_COUNT];   /* for each kind of value: when the partner last said that it would answer */
    /* set when the partner says that its list has grown: from this time on, cases whose questions began before it are asked about
       again */
    uint64_t grown_ms[COMPARISON_KIND_COUNT];
    enum hit_outcome outcomes[COMPARISON_KIND_COUNT]; /* of the last regular question */
    uint64_t news_day;
    unsigned news_count;
};

struct deconflict {
    struct case_passes *pairs; /* sorted by case and partner */
    size_t pair_count;
    struct partner_pace *partners;
    size_t partner_count, partner_capacity;
    size_t at;      /* the index in `pairs` of the first entry of the case that is examined next */
    size_t quiet;   /* how many pairs of a case and a partner were examined since the last change */
    uint64_t after; /* the partners' results in the case rows up to this number have been taken into account */
    uint64_t serial, records, facts_changes;
    uint64_t due_ms; /* monotonic time at which the cases are examined again even if nothing changes */
};
MODULE_STATE(deconflict);

statement_handler deconflict_news;
void deconflict_work(struct engine *engine);
void deconflict_free(struct engine *engine);

/* Writes for people how far the regular questions about a case to a partner are. */
void deconflict_state(struct engine *engine, struct buf *out, const uint8_t case_id[static CASE_ID_BYTES],
                      const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
