/* clock_check: whether this node's clock is known to be right, because partners' clocks agree or an operator confirmed it. The core
   decides (gossip/core/clocks.h). This module queries the core, reports the result to the operator, and keeps it across
   restarts. */
#ifndef NODE_CLOCK_CHECK_H
#define NODE_CLOCK_CHECK_H

#include "gossip/core/clocks.h"

#define CLOCK_REASON_BYTES 256

struct clock_check {
    struct clocks clocks;            /* copy of the gossip core's clock state at the last check */
    uint64_t looked_ms;              /* monotonic time of the last check */
    char reason[CLOCK_REASON_BYTES]; /* why the clock is, or is not, known to be right, as text for the operator */
    /* when and how the clock was last confirmed to be right, encoded as it is saved in the store */
    uint8_t kept[25];
    /* monotonic time at which the record of the clock's last confirmation (`kept`) was last saved to the store */
    uint64_t kept_ms;
    bool loaded, told;
    bool wrong[CLOCKS_WORDS_MAX]; /* for each partner: its wrong clock was reported to the operator */
};

struct engine;

/* Returns whether this node's clock is known to be right; the pointer is valid until the next call. The result is recomputed once a
   second. */
const struct clock_check *clock_check(struct engine *engine);

/* The request FRAME_ASK_CLOCK returns this node's time, whether the clock is confirmed and why, and the offsets of partners'
   clocks. With `confirm` an operator declares the clock correct, which holds until the clock is set. */
struct client;
struct frame;

/* Lists the partners whose clocks are wrong, if this node's clock is confirmed: "NAME 30 days ahead, ..."; empty: none. */
void clock_wrong_text(struct engine *engine, char *out, size_t size);

/* The time up to which expired data may be erased now; 0: nothing may be erased. Code that destroys data by date must use this
   time, not the clock itself. */
uint64_t clock_erase_ms(struct engine *engine);

/* A lower bound for the true time: a later timestamp may come from a clock that is ahead. 0: not known yet. */
uint64_t clock_earliest_ms(struct engine *engine);

/* Formats a clock offset, such as "30 days ahead" or "12 minutes behind". Exported for tests. */
void clock_apart_text(char *out, size_t size, int64_t ahead_ms);

/* Records that the operator has declared this node's clock correct. */
void clock_confirm(struct engine *engine);

#endif
