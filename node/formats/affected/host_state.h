/* host_state: a daily scan reports one host thirty times, and people want to know about the host. So findings are grouped by *host*
   and *problem*, and each such pair has a state that follows from its rows and their marks. Pure.

   The host is the address, else the account, else the name. The problem is the row's type with each of its CVE numbers, or without
   one with its malware or tag. The port counts only in the class `vulnerable`, because a sinkhole's source port always changes. */
#ifndef NODE_HOST_STATE_H
#define NODE_HOST_STATE_H

#include "crypto/units.h"
#include "gossip/statements/findings_answer.h"
#include "node/formats/affected/finding.h"

#define HOST_QUIET_MS      (7 * DAY_MS)
#define PROBLEM_NAME_BYTES 49
#define ROW_PROBLEMS_MAX   128

/* The most pressing first. */
enum host_state { HOST_BACK, HOST_OPEN, HOST_GONE, HOST_FIXED, HOST_NOT_OURS, HOST_STATE_COUNT };
/* "back-again", "open", "no-longer-seen", "fixed", "not-ours"; null for any other number. */
const char *host_state_name(uint64_t number);

struct observable finding_host(const struct finding *row);
/* Appends the host as people write it. */
void finding_host_text(struct buf *out, const struct finding *row);

/* "CVE-2024-21887", or letters in lower case, digits and hyphens. Empty: the row says only its type. */
struct problem_name {
    char text[PROBLEM_NAME_BYTES];
};
struct problem_name problem_name_of(struct bytes text);
/* Returns how many problems the row has: at least one. */
size_t finding_problems(struct problem_name out[static ROW_PROBLEMS_MAX], const struct finding *row);
/* 0: the port is no part of its problems. */
uint16_t finding_problem_port(const struct finding *row);

/* What was last said of a row, and when. Zero: nothing. */
struct row_mark {
    uint64_t at_ms : 62, state : 2; /* an enum finding_state */
};

static inline struct row_mark row_mark_of(uint64_t at_ms, uint8_t state) {
    return (struct row_mark){at_ms & (UINT64_MAX >> 2), state & 3u};
}

/* The rows of one host and problem, taken in any order. Zero-initialise. */
struct host_history {
    uint64_t arrived_ms;    /* of the last row */
    uint64_t unanswered_ms; /* the latest own time of a row that is not marked as handled */
    uint64_t fixed_ms, opened_ms;
};
void host_history_add(struct host_history *history, uint64_t seen_ms, uint64_t arrived_ms, struct row_mark mark);
/* Does a mark say "fixed", which nobody has taken back? */
static inline bool host_history_fixed(const struct host_history *history) { return history->fixed_ms > history->opened_ms; }

/* The marks on all rows of one host. "Not ours" holds until a row of it is opened again. Zero-initialise. */
struct host_claim {
    uint64_t disowned_ms, opened_ms;
};
void host_claim_add(struct host_claim *claim, struct row_mark mark);
static inline bool host_disowned(const struct host_claim *claim) { return claim->disowned_ms > claim->opened_ms; }

enum host_state host_state_of(const struct host_history *history, const struct host_claim *claim, uint64_t now_ms);

/* What a further row means, after these earlier ones. */
enum host_news { HOST_KNOWN, HOST_NEW, HOST_RETURNED };
enum host_news host_news_of(const struct host_history *earlier, uint64_t seen_ms, uint64_t arrived_ms);

#endif
