/* requests_evidence: objects that are kept for a court (node/engine/law/evidence/evidence.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(109, ASK_EVIDENCE)
/* Exports every stored version of an object, in a form that others can check. Reply: a document {agency, chain} before each
   author's versions; for each version a document {agency, author, consents: [{proof, to}...], item (only without a proof), problem:
   why there is no proof, proof (gossip/records/proof.h), received_ms, via, withdrawn_because, withdrawn_ms}; then [count]. */
VERB(ASK_EVIDENCE, "export", "evidence export", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, SHOWS | NAME | NEEDS(EVIDENCE),
     evidence_export_ask)
/* Places a legal hold, which keeps a copy even if the object is withdrawn. Reply: [1]. */
VERB(ASK_EVIDENCE, "hold", "evidence hold", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | NEEDS(HOLD) | IF_STOLEN(LISTED), evidence_hold_ask)
VERB(ASK_EVIDENCE, "release", "evidence release", TABLE(ask_noted), BY_LOGIN, CHANGES | NAMES | DESTROYS | IF_STOLEN(LISTED),
     evidence_lift_ask, SECOND(when_erasing, shows_name, seen_without_limit))
/* Sets a standing hold (node/engine/holdings/recall/holds/standing_holds.h); a console user, only on a case. Reply: a document
   {hold}. */
VERB(ASK_EVIDENCE, "stand", "evidence hold standing", TABLE(ask_standing_hold), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAMES | FREE_TEXT | NEEDS(HOLD) | IF_STOLEN(LISTED), standing_ask_hold)
/* The note is the reason. Reply, once the copies are gone: [1]. */
VERB(ASK_EVIDENCE, "end", "evidence release standing", TABLE(ask_noted), BY_LOGIN, CHANGES | NAMES | DESTROYS | IF_STOLEN(LISTED),
     standing_ask_release, SECOND(when_erasing, shows_name, seen_without_limit))
/* Reply, once the standing holds have looked at all that is stored: [1]. */
VERB(ASK_EVIDENCE, "await", "evidence await", TABLE(ask_verb), BY_LOGIN, 0, standing_ask_await)
/* Agrees to a partner's request to preserve data. Reply: a document {asker, hold, id, preserved_until_ms}. */
VERB(ASK_EVIDENCE, "preserve", "request preserve", TABLE(ask_preserve), BY_LOGIN, CHANGES | NAME | DISCLOSES | IF_STOLEN(LISTED),
     standing_ask_preserve)
/* Lists the evidence holds. Reply: a document. */
VERB(ASK_EVIDENCE, "list", "evidence list", TABLE(ask_verb), BY_LOGIN, 0, evidence_list_ask)
/* Records in the ledger the user's reason for the requests that follow on this connection; a console user's reason holds for
   the next request only. Reply: [1]. */
VERB(ASK_EVIDENCE, "reason", "reason", TABLE(ask_named), BY_LOGIN | BY_USERS | BY_API,
     CHANGES | NAME | OWN_ACCOUNT | FREE_TEXT | GIVES_REASON | IF_STOLEN(HARMLESS), evidence_reason_ask)
/* Who withdrew an object, when and why. Reply: a document {by, cause, reason, withdrawn_ms}. */
VERB(ASK_EVIDENCE, "notice", "evidence notice", TABLE(ask_named), BY_LOGIN, 0, evidence_notice_ask)

#elif !defined NODE_REQUESTS_EVIDENCE_H
#define NODE_REQUESTS_EVIDENCE_H

#include "node/control/bodies.h"

#define STANDING_PREFIX         "standing-"
#define STANDING_WHAT_BYTES_MAX 1024

/* What a standing hold covers. The numbers are stored. */
enum hold_scope { HOLD_FILTER = 1, HOLD_GROUP = 2, HOLD_CASE = 3, HOLD_SUBJECT = 4 };

struct ask_standing_hold {
    enum hold_scope scope;
    struct bytes what, order;
};
SCHEMA_FOR(ask_standing_hold);

/* What is empty or 0 is taken from the request. */
struct ask_preserve {
    struct bytes id;
    struct ask_standing_hold hold;
    uint64_t period_ms;
};
SCHEMA_FOR(ask_preserve);

#endif
