#include "gossip/core/allowance.h"

#include "crypto/units.h"

/* The total amount by which a daily allowance is refilled from time 0 until `ms`. The result may wrap around: only differences are
   used. */
static uint64_t refilled(uint64_t per_day, uint64_t ms) {
    const uint64_t rest_ms = ms % DAY_MS;
    return ms / DAY_MS * per_day + per_day / DAY_MS * rest_ms + per_day % DAY_MS * rest_ms / DAY_MS;
}

uint64_t allowance_used(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms) {
    if (allowance->used == 0) return 0;
    /* Compute the refill as the difference of two totals since time 0, so that frequent charges lose nothing to rounding. */
    const uint64_t refill = refilled(per_day, now_ms) - refilled(per_day, allowance->at_ms);
    return allowance->used > refill ? allowance->used - refill : 0;
}

void allowance_charge(struct allowance *allowance, uint64_t per_day, uint64_t now_ms, uint64_t amount) {
    const bool strained = allowance_strained(allowance, per_day, now_ms);
    allowance->used = allowance_used(allowance, per_day, now_ms) + amount;
    allowance->at_ms = now_ms;
    allowance->reached = strained || allowance_spent(allowance, per_day, now_ms);
}

bool allowance_spent(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms) {
    return per_day != 0 && allowance->used >= per_day && allowance_used(allowance, per_day, now_ms) >= per_day;
}

bool allowance_strained(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms) {
    return allowance->reached && allowance_used(allowance, per_day, now_ms) > per_day / 2;
}

uint64_t allowance_wait_ms(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms) {
    if (!allowance_spent(allowance, per_day, now_ms)) return 0;
    return 1 + (allowance_used(allowance, per_day, now_ms) - per_day + 1) * DAY_MS / per_day;
}
