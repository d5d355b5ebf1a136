/* clocks: decides whether this node's clock is right. Data that has expired by this clock is hidden at once, but nothing is erased,
   recalled or renewed until the clock is confirmed: a clock that is wrong for a minute must destroy nothing valid. Pure: both times
   are passed in.

   Partners' nodes report their time in HELLO (PROTOCOL.md 5.13, 6.8). Only the newest report of each agency counts, so that each
   agency has one vote. */
#ifndef GOSSIP_CLOCKS_H
#define GOSSIP_CLOCKS_H

#include "crypto/agency.h"
#include "crypto/units.h"

#define CLOCKS_WORDS_MAX 64
/* Partners that must report their time so that no single one can shift the median. If fewer are pinned, all must report. */
#define CLOCKS_QUORUM 3
/* how long a partner's reported time stays valid; it is reported again when the link is renewed, daily */
#define CLOCKS_WORD_MS (48 * HOUR_MS)
/* Two clocks agree if they differ by at most this: the 5 minutes allowed for entries dated in the future, plus the reports'
   1-minute resolution. */
#define CLOCKS_APART_MS (6ull * 60 * 1000)
#define CLOCKS_ALONE_MS DAY_MS /* a clock that runs steadily this long is trusted if partners cannot confirm it */
/* after a start or a change of the clock, how long to allow for links to open and for partners to report their time */
#define CLOCKS_TELL_MS  (60ull * 1000)
#define CLOCKS_RENEW_MS (720 * HOUR_MS) /* a node's certificate is renewed when this much of its validity is left: 30 days */
/* While this node's clock is not confirmed, its certificate is renewed only when this much validity is left (10 days), judged by
   the time that partners report. */
#define CLOCKS_LATE_MS (240 * HOUR_MS)
#define CLOCKS_LAW_MS  (168 * HOUR_MS) /* a legally required erasure waits at most this long for a confirmed clock: 7 days */

/* An agency's reported time, stored as its clock minus our monotonic clock. */
struct clocks_report {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t heard_ms; /* monotonic time at which the report arrived */
    int64_t apart_ms;
};

enum clocks_why {
    /* our clock is unconfirmed: too few partners have reported their time, and it has not yet run long enough without a jump */
    CLOCKS_SILENT,
    CLOCKS_APART,    /* the clock differs from the partners' time */
    CLOCKS_AGREED,   /* the clock agrees with the partners' time */
    CLOCKS_STEADY,   /* our clock has run without a jump for CLOCKS_ALONE_MS, and at most one partner disagrees */
    CLOCKS_SETTLED,  /* our clock was confirmed earlier and not set since, and at most one partner disagrees */
    CLOCKS_BY_PERSON /* an operator confirmed our clock */
};

/* The partners' reported times, and what is known about our own clock. Initialise with zeros. */
struct clocks {
    struct clocks_report words[CLOCKS_WORDS_MAX];
    size_t word_count;
    /* begun: our clock has been evaluated before. settled: it was confirmed. by_person: an operator confirmed it. Setting the wall
       clock clears `settled` and `by_person`. */
    bool begun, settled, by_person;
    int64_t anchor_ms;  /* wall clock minus monotonic clock, at the wall clock's last jump */
    int64_t apart_ms;   /* wall clock minus monotonic clock, at the last evaluation */
    uint64_t steady_ms; /* monotonic time at which the wall clock last jumped */
    uint64_t waited_ms; /* how long the clock has been unconfirmed; the caller may keep this over a restart */
    uint64_t looked_ms; /* monotonic time of the last call of clocks_evaluate */

    /* The result of the last clocks_evaluate, here and in the following members: whether our clock is known to be right. */
    bool confirmed;
    enum clocks_why why;
    /* told: number of agencies that reported their time. differ: how many of them disagree with our clock. */
    unsigned told, differ;
    /* enough partners have reported their clocks for the median of those clocks (`partners_ms`) to be usable */
    bool known;
    int64_t partners_ms; /* median of the partners' clocks, minus our clock */
};

void clocks_record(struct clocks *clocks, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t clock_ms,
                   uint64_t monotonic_ms);

/* Restores a confirmation of the clock from before the node's restart, given the wall and monotonic times of that confirmation.
   Call it after the first clocks_evaluate. The monotonic clock counts from the machine's boot: if both clocks advanced equally,
   nobody has set the wall clock since. */
void clocks_resume(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, bool by_person);

/* Marks this node's clock as confirmed, because an operator says that it is right. */
void clocks_vouch(struct clocks *clocks);

/* True if somebody has set the wall clock since the last clocks_evaluate. */
bool clocks_jumped(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* Decides again whether this node's clock is confirmed, from the partners' reported times and its own steadiness. `partners`: the
   number of pinned agencies. */
bool clocks_evaluate(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, size_t partners);

/* Sets *ahead_ms to how far a partner's reported clock is ahead of ours. Returns false if the report is too old to be used. */
bool clocks_report_ahead(const struct clocks *clocks, const struct clocks_report *word, int64_t *ahead_ms);
static inline bool clocks_alike(int64_t ahead_ms) {
    return ahead_ms <= (int64_t)CLOCKS_APART_MS && ahead_ms >= -(int64_t)CLOCKS_APART_MS;
}

/* Data that expired before the returned time may be erased now; 0: nothing may be erased. */
uint64_t clocks_erase_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* Returns a lower bound of the present time, judging by our clock and the partners' reported clocks. A date after this bound may
   have come from a clock that is ahead. Returns 0 if partners have not yet had time to report. */
uint64_t clocks_earliest_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* The best estimate of the time: this clock, or the partners' time while this clock is not confirmed. For dates that must be
   written now. */
uint64_t clocks_best_ms(const struct clocks *clocks, uint64_t clock_ms);

/* Returns the time to write into a newly made key as its date: `clock_ms` if this node's clock is confirmed or agrees with the
   partners', otherwise the partners' time. 0: the right time is not known yet. */
uint64_t clocks_date_ms(const struct clocks *clocks, uint64_t clock_ms);

/* The date for a new certificate of this node; 0: no renewal is due yet. */
uint64_t clocks_renew_ms(const struct clocks *clocks, const struct agency_node *node, uint64_t clock_ms);

struct gossip;
/* The core's current evaluation of the clock. */
struct clocks *gossip_clocks(struct gossip *gossip, uint64_t now_ms, uint64_t monotonic_ms);

#endif
