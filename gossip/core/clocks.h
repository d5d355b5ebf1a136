/* clocks: is this node's clock right? What is over by it is hidden at once, but erased, recalled and renewed only when the answer
   is yes: a clock that is wrong for a minute must destroy nothing that is valid. Pure: both times are handed in. PROTOCOL.md 5.13

   Partners' nodes say in HELLO what time they have (6.8). Of each agency the newest word counts, so that none has more than one. */
#ifndef GOSSIP_CLOCKS_H
#define GOSSIP_CLOCKS_H

#include "crypto/agency.h"

#define CLOCKS_WORDS_MAX 64
#define CLOCKS_QUORUM    3                     /* so many agree on a time that no single one shifts; all, if fewer are pinned */
#define CLOCKS_WORD_MS   (48ull * 3600 * 1000) /* a word counts for so long: links are renewed daily */
#define CLOCKS_APART_MS  (6ull * 60 * 1000)    /* the 5 minutes of entries from the future, and the minute to which partners tell */
#define CLOCKS_ALONE_MS  (24ull * 3600 * 1000) /* a clock that goes on so long is taken as it is while nobody else can tell */
#define CLOCKS_TELL_MS   (60ull * 1000) /* after a start, or when it was set, links open and partners tell their time within this */
#define CLOCKS_RENEW_MS  (720ull * 3600 * 1000) /* with so much left of a certificate the next one is made: 30 days */
/* and with so much, 10 days, by the partners' time if this clock is not confirmed */
#define CLOCKS_LATE_MS (240ull * 3600 * 1000)
#define CLOCKS_LAW_MS  (168ull * 3600 * 1000) /* what the law wants erased waits no longer for a clock to be confirmed: 7 days */

/* What an agency's node said: its clock minus our monotonic one. */
struct clocks_word {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t heard_ms; /* monotonic */
    int64_t apart_ms;
};

enum clocks_why {
    CLOCKS_SILENT,   /* too few have told a time, and it has not gone on for long */
    CLOCKS_APART,    /* it is not what partners have */
    CLOCKS_AGREED,   /* it is */
    CLOCKS_STEADY,   /* it has gone on for CLOCKS_ALONE_MS, and no more than one partner says otherwise */
    CLOCKS_SETTLED,  /* it was confirmed and nobody has set it since, and no more than one partner says otherwise */
    CLOCKS_BY_PERSON /* an operator said so */
};

/* Zero-initialise. */
struct clocks {
    struct clocks_word words[CLOCKS_WORDS_MAX];
    size_t word_count;
    bool begun, settled, by_person; /* the last two until it jumps */
    int64_t anchor_ms;              /* this clock minus the monotonic one when it jumped last, */
    int64_t apart_ms;               /* and now */
    uint64_t steady_ms;             /* monotonic: when that was */
    uint64_t waited_ms;             /* it has not been confirmed for so long; an owner may carry it over a restart */
    uint64_t looked_ms;             /* monotonic */

    /* What clocks_look found. */
    bool confirmed;
    enum clocks_why why;
    unsigned told, differ; /* agencies: that told a time, and whose time is another */
    bool known;            /* there were enough to know the partners' time */
    int64_t partners_ms;   /* the median of their clocks minus this one */
};

void clocks_hear(struct clocks *clocks, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t clock_ms, uint64_t monotonic_ms);

/* After the first look: a moment before the start at which it was confirmed, by both clocks. The monotonic one counts from the
   machine's start: when both went on alike nobody has set the clock since. */
void clocks_resume(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, bool by_person);

/* An operator says that this clock is right. */
void clocks_vouch(struct clocks *clocks);

/* Has somebody set the clock since the last look? */
bool clocks_jumped(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* Judges anew. `partners`: agencies that are pinned. */
bool clocks_look(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, size_t partners);

/* How far this word's clock is ahead of ours; false: it is too old to count. */
bool clocks_word_ahead(const struct clocks *clocks, const struct clocks_word *word, int64_t *ahead_ms);
static inline bool clocks_alike(int64_t ahead_ms) {
    return ahead_ms <= (int64_t)CLOCKS_APART_MS && ahead_ms >= -(int64_t)CLOCKS_APART_MS;
}

/* Up to when what is over may be erased by now; 0: nothing may. */
uint64_t clocks_erase_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* The earliest that it can be, by whatever is known: a date behind that may come from a clock that is ahead. 0: partners are still
   to be heard. */
uint64_t clocks_earliest_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms);

/* The best that is known: this clock, or what partners say while it is not confirmed. For dates that have to be written now. */
uint64_t clocks_best_ms(const struct clocks *clocks, uint64_t clock_ms);

/* The time by which a new key may be dated; 0: nobody knows it yet. */
uint64_t clocks_date_ms(const struct clocks *clocks, uint64_t clock_ms);

/* The time by which a new certificate of this node is to be dated now; 0: none is due, or not yet. */
uint64_t clocks_renew_ms(const struct clocks *clocks, const struct agency_node *node, uint64_t clock_ms);

struct gossip;
/* The core's own judgement, of now. */
struct clocks *gossip_clocks(struct gossip *gossip, uint64_t now_ms, uint64_t monotonic_ms);

#endif
