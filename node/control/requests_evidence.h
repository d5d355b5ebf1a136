/* requests_evidence: objects that are kept for a court (node/engine/evidence/evidence.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(109, ASK_EVIDENCE)
/* Exports every stored version of an object, in a form that others can check. Reply: a document {agency, chain} before each
   author's versions; for each version a document {agency, author, consents: [{proof, to}...], item (only without a proof), problem:
   why there is no proof, proof (gossip/records/proof.h), received_ms, via, withdrawn_because, withdrawn_ms}; then [count]. */
VERB(ASK_EVIDENCE, "export", "evidence export", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, SHOWS | NAME | NEEDS(EVIDENCE),
     evidence_export_ask)
/* Places a legal hold, which keeps a copy even if the object is withdrawn. Reply: [1]. */
VERB(ASK_EVIDENCE, "hold", "evidence hold", TABLE(ask_noted), BY_LOGIN, CHANGES | NAMES, evidence_hold_ask)
VERB(ASK_EVIDENCE, "release", "evidence release", TABLE(ask_noted), BY_LOGIN, CHANGES | NAMES | DESTROYS, evidence_lift_ask)
/* Lists the evidence holds. Reply: a document. */
VERB(ASK_EVIDENCE, "list", "evidence list", TABLE(ask_verb), BY_LOGIN, 0, evidence_list_ask)
/* Records in the ledger the user's reason for the requests that follow on this connection; a console user's reason holds for
   the next request only. Reply: [1]. */
VERB(ASK_EVIDENCE, "reason", "reason", TABLE(ask_named), BY_LOGIN | BY_USERS, CHANGES | NAME | OWN_ACCOUNT | FREE_TEXT,
     evidence_reason_ask)
/* Who withdrew an object, when and why. Reply: a document {by, cause, reason, withdrawn_ms}. */
VERB(ASK_EVIDENCE, "notice", "evidence notice", TABLE(ask_named), BY_LOGIN, 0, evidence_notice_ask)

#endif
