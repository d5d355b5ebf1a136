/* verdict: the four answers to "should I act on this value?", and the reasons for them. Each report of a value yields one reason,
   and the strongest reason decides. Pure. The engine gathers the reports (node/engine/blocking/verdicts.h). */
#ifndef NODE_VERDICT_H
#define NODE_VERDICT_H

#include "gossip/records/item.h"

struct blockable;

enum verdict_word { VERDICT_NONE, VERDICT_CONTEXT, VERDICT_HARMLESS, VERDICT_DETECT, VERDICT_BLOCK };

/* From the weakest to the strongest. The numbers are in the engine's summaries: a change needs a new CLAIMS_VERSION. */
enum verdict_reason {
    VERDICT_UNREPORTED, /* no object that the principal may see has the value */
    /* context only */
    VERDICT_MENTIONED,
    VERDICT_UNSOUND,
    VERDICT_EXPIRED,
    VERDICT_REVOKED,
    VERDICT_NOT_YET_VALID,
    VERDICT_TO_IDS,
    VERDICT_SPECIAL,
    VERDICT_NEVER_BLOCK,
    VERDICT_OWN_REVOKED,
    /* harmless */
    VERDICT_BENIGN,
    VERDICT_OWN_BENIGN,
    /* detect only */
    VERDICT_PATTERN,
    VERDICT_CONJUNCTION,
    VERDICT_UNBLOCKABLE,
    VERDICT_POLICY,
    VERDICT_HANDLING,
    VERDICT_PAP,
    VERDICT_QUARANTINE,
    /* block */
    VERDICT_REPORTED,
    VERDICT_REASON_END
};

#define VERDICT_DETAIL_BYTES 72

/* The verdict on a value. All zero: nothing is known. */
struct value_verdict {
    enum verdict_reason reason;        /* the reason that decides */
    uint32_t reasons;                  /* bit n: some report has enum verdict_reason n */
    char detail[VERDICT_DETAIL_BYTES]; /* the never-block list, policy rule or kind of quarantine behind `reason`; may be empty */
};

/* The verdict that travels with an indicator. All zero for other objects. Of several values, the weakest counts. */
struct object_verdict {
    enum verdict_reason value; /* the verdict on the indicator's value, from all its reports */
    enum verdict_reason own;   /* the verdict that this indicator alone justifies */
};

enum verdict_word verdict_word_of(enum verdict_reason reason);
const char *verdict_word_name(enum verdict_word word);       /* for programs: "block", "detect", "context", "harmless", "none" */
const char *verdict_word_text(enum verdict_word word);       /* for people: "detect only" */
const char *verdict_reason_name(enum verdict_reason reason); /* "never-block" */
const char *verdict_reason_text(enum verdict_reason reason); /* a clause for people */
/* True for "block" and "detect only": the value's appearance in a log deserves attention. */
static inline bool verdict_alarms(enum verdict_reason reason) { return verdict_word_of(reason) >= VERDICT_DETECT; }

/* Adds one report. `detail` may be null. */
void verdict_add(struct value_verdict *verdict, enum verdict_reason reason, const char *detail);

/* What an object's text asks for while it is in force; VERDICT_REPORTED: to block the values that it names. */
enum verdict_reason verdict_of_text(const struct blockable *blockable);
/* Applies the period of validity to the result of verdict_of_text. until_ms 0: no end. */
enum verdict_reason verdict_in_time(enum verdict_reason said, uint64_t from_ms, uint64_t until_ms, uint64_t now_ms);

/* True if both are the same value, or `held` is a network that contains `asked`. */
bool verdict_covers(struct observable held, struct observable asked);

#endif
