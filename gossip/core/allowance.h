/* allowance: what one member may cost this node in disk and processor time, and what it has used. PROTOCOL.md 9.1

   The two daily allowances refill evenly, and hold one day's amount at most. Work is admitted while anything is left and is charged
   afterwards, so a member that has used an allowance up goes on at the rate of the refill. Nothing that is stored is deleted. */
#ifndef GOSSIP_ALLOWANCE_H
#define GOSSIP_ALLOWANCE_H

#include <stdint.h>

/* The limits for each other agency, the same for all. 0: no limit. */
struct allowance_limits {
    /* disk space for an agency's entries, payloads and objects together; beyond it, new payloads are refused */
    uint64_t disk_bytes;
    uint64_t entry_bytes; /* bytes of log entries per day */
    uint64_t work_us;     /* processor time, in microseconds per day, that this node may spend on one other agency's data */
};

/* The used part of one daily allowance. All zeros means that nothing is used. */
struct allowance {
    uint64_t used;  /* the amount used as of `at_ms`; may exceed the limit */
    uint64_t at_ms; /* monotonic time at which `used` was last updated */
    bool reached;   /* the allowance was used up, and less than half of it has been refilled since */
};

uint64_t allowance_used(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms);
void allowance_charge(struct allowance *allowance, uint64_t per_day, uint64_t now_ms, uint64_t amount);
/* True if nothing of the allowance is left. */
bool allowance_spent(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms);
/* True if the allowance was used up recently. A member that keeps sending uses each refill at once, so allowance_spent alone would
   flicker. */
bool allowance_strained(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms);
/* Milliseconds until some of the allowance is available again; 0: some is available now. */
uint64_t allowance_wait_ms(const struct allowance *allowance, uint64_t per_day, uint64_t now_ms);

#endif
