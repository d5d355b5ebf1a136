/* verdict: the four answers to "should I act on this value?", and the reasons for them. Each report of a value yields one reason,
   and the strongest reason decides. Pure. The engine gathers the reports (node/engine/holdings/blocking/verdicts.h). */
#ifndef NODE_VERDICT_H
#define NODE_VERDICT_H

#include "gossip/records/item.h"

struct blockable;

enum verdict_word { VERDICT_NONE, VERDICT_CONTEXT, VERDICT_HARMLESS, VERDICT_DETECT, VERDICT_BLOCK };

/* The reasons for a verdict, from the weakest to the strongest. The engine stores these numbers in its summaries of indicators, so
   changing them requires a new CLAIMS_VERSION. */
enum verdict_reason {
    VERDICT_UNREPORTED, /* no object that the principal may see has the value */
    /* This reason and those that follow it in this group give the verdict "context only". */
    VERDICT_MENTIONED,
    VERDICT_UNSOUND,
    VERDICT_EXPIRED,
    VERDICT_REVOKED,
    VERDICT_NOT_YET_VALID,
    VERDICT_TO_IDS,
    VERDICT_SPECIAL,
    VERDICT_NEVER_BLOCK,
    VERDICT_OWN_REVOKED,
    /* The reasons that give the verdict "harmless". */
    VERDICT_BENIGN,
    VERDICT_OWN_BENIGN,
    /* The reasons that give the verdict "detect only". */
    VERDICT_PATTERN,
    VERDICT_CONJUNCTION,
    VERDICT_UNBLOCKABLE,
    VERDICT_POLICY,
    VERDICT_HANDLING,
    VERDICT_PAP,
    VERDICT_QUARANTINE,
    /* An indicator reports the value, and nothing speaks against blocking it. This is the only reason that gives the verdict
       "block". */
    VERDICT_REPORTED,
    VERDICT_REASON_END
};

#define VERDICT_DETAIL_BYTES  72
#define VERDICT_LACKING_BYTES 160

/* The verdict on a value. All zero: nothing is known. */
struct value_verdict {
    enum verdict_reason reason; /* the reason that decides */
    /* the reasons of all reports of the value: bit n is set if some report yields enum verdict_reason n */
    uint32_t reasons;
    char detail[VERDICT_DETAIL_BYTES]; /* the never-block list, policy rule or kind of quarantine behind `reason`; may be empty */
    /* Of "block": the tokens whose block lists lack the value, and why (node/engine/holdings/blocking/shortfall.h); may be
       empty. */
    char lacking[VERDICT_LACKING_BYTES];
};

/* The verdict that the engine sends along with an indicator; all zero for other objects. If the indicator has several values, this
   is the weakest of their verdicts. */
struct object_verdict {
    /* the verdict on the indicator's value when all reports of that value are considered, not just this indicator */
    enum verdict_reason value;
    enum verdict_reason own; /* the verdict that this indicator alone justifies */
};

enum verdict_word verdict_word_of(enum verdict_reason reason);
const char *verdict_word_name(enum verdict_word word); /* for programs: "block", "detect", "context", "harmless", "none" */
/* returns the verdict's name as shown to people, such as "detect only" */
const char *verdict_word_text(enum verdict_word word);
const char *verdict_reason_name(enum verdict_reason reason); /* the reason's name for programs, such as "never-block" */
const char *verdict_reason_text(enum verdict_reason reason); /* the reason as a clause for people to read */
/* True for "block" and "detect only": the value's appearance in a log deserves attention. */
static inline bool verdict_alarms(enum verdict_reason reason) { return verdict_word_of(reason) >= VERDICT_DETECT; }

/* Merges the reason from one more report of the value into the verdict; the strongest reason decides. `detail` names the list or
   rule behind the reason, and may be null. */
void verdict_add(struct value_verdict *verdict, enum verdict_reason reason, const char *detail);

/* Returns the verdict reason that follows from an object's own text, ignoring its period of validity. VERDICT_REPORTED: the object
   asks to block the values that it names. */
enum verdict_reason verdict_of_text(const struct blockable *blockable);
/* Adjusts `said`, the result of verdict_of_text, if `now_ms` is outside the object's period of validity. until_ms 0: the period has
   no end. */
enum verdict_reason verdict_in_time(enum verdict_reason said, uint64_t from_ms, uint64_t until_ms, uint64_t now_ms);

/* True if both are the same value, or `held` is a network that contains `asked`. */
bool verdict_covers(struct observable held, struct observable asked);

#endif
