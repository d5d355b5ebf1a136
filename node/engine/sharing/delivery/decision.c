#include "node/engine/sharing/delivery/decision.h"

/* Of two forms with one date, release 0.3.0 takes the copy that is sealed last. A user may still ask for the earlier form if the
   later one cannot stand in for it. */
static bool is_replaced(const struct delivery_facts *facts) {
    return facts->later.same_date && (facts->reason != OWED_PUBLISHED_AGAIN || facts->later.stands_in);
}

/* History has only the newest version: a member that is removed while its history is on the way might get the older one alone. */
static bool newest_suffices(const struct delivery_facts *facts) { return is_replaced(facts) || owed_is_history(facts->reason); }

static bool later_is_coming(const struct delivery_facts *facts) { return facts->later_sent || facts->later.queued; }

/* The agency has this version at another node, or a user has just published it for the agency, who was told of the later one. */
static bool is_meant_anyway(const struct delivery_facts *facts) {
    return !facts->later_sent && (facts->sent || facts->reason == OWED_PUBLISHED_AGAIN);
}

struct delivery_decision delivery_decide(const struct delivery_facts *facts) {
    if (facts->kept_from) return (struct delivery_decision){DELIVERY_PASS, false};
    const struct delivery_decision pass = {DELIVERY_PASS, facts->later_sent}, send = {DELIVERY_SEND, facts->later_sent};
    if (facts->later.exists && newest_suffices(facts) && (later_is_coming(facts) || facts->later.in_history)) return pass;
    if (!facts->later.restricts || is_meant_anyway(facts)) return facts->ended ? pass : send;
    return later_is_coming(facts) ? pass : (struct delivery_decision){DELIVERY_WITHHOLD, false};
}
