/* requests_node: this node, its partners and its open matters.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

REQUEST(86, ASK_STATUS, "status", TABLE(ask_nothing), BY_LOGIN, 0, status_node)              /* document */
REQUEST(87, ASK_PEERS, "peers", TABLE(ask_nothing), BY_LOGIN | BY_ANALYSTS, 0, status_peers) /* document */
REQUEST(172, ASK_ALLOWANCES, "allowances", TABLE(ask_nothing), BY_LOGIN, 0, allowances_ask)  /* document */
REQUEST(132, ASK_LINKS, "links", TABLE(ask_flag), BY_LOGIN | BY_ANALYSTS, 0, missing_ask)    /* document */
REQUEST(145, ASK_CLOCK, "clock", TABLE(ask_flag), BY_LOGIN, 0, clock_ask)                    /* document */
/* document, after a node of that agency has signed the heads of the common logs. */
REQUEST(89, ASK_VERIFY, "verify", TABLE(ask_name), BY_LOGIN, 0, consistency_ask)
/* ANSWER_FIGURES (node/control/metrics.h), DONE []. No object is read. */
REQUEST(127, ASK_FIGURES, "figures", TABLE(ask_nothing), BY_LOGIN | BY_WEB, 0, metrics_tell)
/* DONE [] once DIR/backup/store is a copy of the store. The client removes the copy. */
REQUEST(129, ASK_BACKUP, "backup", TABLE(ask_nothing), BY_LOGIN, CHANGES, backup_ask)
/* To list: ANSWER_DOCUMENT... for the entries after the number, DONE told_quarantine. Other verbs: document. */
REQUEST(125, ASK_QUARANTINE, "quarantine", TABLE(ask_verb_number), BY_LOGIN, 0, quarantine_ask)
/* Adopts a longer chain of this agency, with PREKEY entries. DONE [records uint] */
REQUEST(92, ASK_CHAIN, "chain", TABLE(ask_chain), BY_LOGIN, 0, own_chain_ask)
/* The id of an entry in a node's log, by number or the last one stored. DONE told_entry */
REQUEST(93, ASK_ENTRY_ID, "entry id", TABLE(ask_entry), BY_LOGIN, 0, own_entry_ask)

/* --- partners --- */
/* Reads DIR/trust/NAME.card again, or all cards. DONE [agencies uint] */
REQUEST(88, ASK_TRUST_RELOAD, "trust", TABLE(ask_trust), BY_LOGIN, 0, trust_reload_ask)
/* ANSWER_CARD [chain bin], DONE []. The chain as this node knows it may be longer than the one in DIR/trust. */
REQUEST(126, ASK_CARD, "card", TABLE(ask_name), BY_LOGIN, 0, trust_card_ask)
/* ANSWER_CARD [bin], DONE []. For each node of that agency with a known prekey: the node's id and the body of its newest PREKEY. */
REQUEST(190, ASK_PREKEYS, "prekeys", TABLE(ask_name), BY_LOGIN, 0, trust_prekeys_ask)
/* Unless noted: document {code, ends, open, listening, problem, name, card, accepted, agreed, used} on the invitation
   (gossip/statements/invitation.h) and its guest. */
VERBS(134, ASK_INVITE)
VERB(ASK_INVITE, "make", "invite", TABLE(ask_invite), BY_LOGIN, CHANGES, invitation_ask_make)
VERB(ASK_INVITE, "show", "invite show", TABLE(ask_verb), BY_LOGIN, 0, invitation_ask_show)
VERB(ASK_INVITE, "accept", "invite accept", TABLE(ask_verb), BY_LOGIN, CHANGES, invitation_ask_accept)
VERB(ASK_INVITE, "end", "invite end", TABLE(ask_verb), BY_LOGIN, CHANGES, invitation_ask_end)
/* Introduces a partner and other partners to each other. DONE [agencies uint] */
VERB(ASK_INVITE, "introduce", "introduce", TABLE(ask_introduce), BY_LOGIN, CHANGES | NAME, introduction_ask_send)
/* The introduced agencies that wait to be accepted: document {introductions: [{agency, card, fingerprint, introduced_by, note,
   since}...]} */
VERB(ASK_INVITE, "introduced", "introduced", TABLE(ask_verb), BY_LOGIN, 0, introduction_ask_list)
/* DONE [] once the agency is pinned. */
VERB(ASK_INVITE, "take", "trust accept", TABLE(ask_noted), BY_LOGIN, CHANGES | NAME, introduction_ask_take)
/* Sets or removes the key pre-shared with a partner. DONE [] */
VERB(ASK_INVITE, "preshared", "trust psk", TABLE(ask_preshared), BY_LOGIN, CHANGES | NAME, preshared_ask_set)
/* document {preshared: [{agency, held, nodes, holding}...]}. holding: how many of the partner's nodes reported the same key. */
VERB(ASK_INVITE, "preshared-list", "trust psk list", TABLE(ask_verb), BY_LOGIN, 0, preshared_ask_list)

/* --- grants and their origins (node/engine/sharing/origins.h) --- */
VERBS(164, ASK_GRANT)
/* A document {by, id, kind, made_there, name, node, rights, since, state} for each grant, DONE []. */
VERB(ASK_GRANT, "list", "grant list", TABLE(ask_verb), BY_LOGIN, 0, grants_ask_list)
/* Both end a suspension. DONE [1 if it was the policy's] */
VERB(ASK_GRANT, "confirm", "grant confirm", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, grants_ask_decide)
VERB(ASK_GRANT, "discard", "grant discard", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, grants_ask_decide)
/* Ends `two_persons` for the named acts. DONE [] */
VERB(ASK_GRANT, "one-person", "grant one-person", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, grants_ask_one_person)

/* --- open matters (node/engine/matters/matters.h), limited to the principal's labels, groups and exit --- */
VERBS(133, ASK_MATTER)
/* A document for each matter, one with counts, DONE told_matters. */
VERB(ASK_MATTER, "list", "matter list", TABLE(ask_matters), BY_LOGIN | BY_TOKEN | BY_HOOK | BY_USERS, 0, matters_ask_list)
/* Both: document */
VERB(ASK_MATTER, "show", "matter show", TABLE(ask_named), BY_LOGIN | BY_TOKEN | BY_HOOK, 0, matters_ask_show)
VERB(ASK_MATTER, "acknowledge", "matter acknowledge", TABLE(ask_noted), BY_LOGIN, CHANGES | NAME, matters_ask_acknowledge)
/* An act that waits for a second person (node/engine/admin/second_person.h): document {about, at_ms, by, name; for an erasure
   reason and value; for an agreement text}. */
VERB(ASK_MATTER, "act", "matter act", TABLE(ask_named), BY_LOGIN, 0, second_person_ask)
/* Carries the act out, and is answered as that act. */
VERB(ASK_MATTER, "confirm", "matter confirm", TABLE(ask_named), BY_LOGIN, 0, second_person_ask)
VERB(ASK_MATTER, "refuse", "matter refuse", TABLE(ask_named), BY_LOGIN, 0, second_person_ask) /* DONE [] */

#elif !defined NODE_REQUESTS_NODE_H
#define NODE_REQUESTS_NODE_H

#include "node/control/bodies.h"
#include "node/control/matter.h"
#include "node/identity/trust_files.h"

/* number: of the last entry sent. */
struct told_quarantine {
    uint64_t number;
    bool more;
};
SCHEMA_FOR(told_quarantine);

struct ask_chain {
    struct bytes chain;
    struct bytes prekeys;
};
SCHEMA_FOR(ask_chain);

/* node_id empty: this node. */
struct ask_entry {
    struct bytes node_id;
    bool last;
    uint64_t seq;
};
SCHEMA_FOR(ask_entry);

struct told_entry {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t seq;
    uint8_t id[HASH_BYTES];
};
SCHEMA_FOR(told_entry);

/* name empty: all cards. */
struct ask_trust {
    struct bytes name;
};
SCHEMA_FOR(ask_trust);

/* as: the guest's local name; empty: the name that the guest gives. address: where the guest finds this node; empty: as in
   comity.yaml. partners: names of the agencies that are introduced to the guest, and the guest to them. */
struct ask_invite {
    struct bytes as;
    struct bytes address;
    bool accepted;
    struct schema_list partners;
};
SCHEMA_FOR(ask_invite);

struct ask_introduce {
    struct bytes agency;
    struct bytes note;
    struct schema_list readers;
};
SCHEMA_FOR(ask_introduce);

/* key empty: the current key is removed. */
struct ask_preshared {
    struct bytes agency;
    struct bytes key;
};
SCHEMA_FOR(ask_preshared);

/* kind empty: any. place and id: from the told_matters of the previous part. */
struct ask_matters {
    struct bytes kind;
    uint64_t limit;
    uint64_t place;
    struct bytes id;
};
SCHEMA_FOR(ask_matters);

struct told_matters {
    bool more;
    uint64_t place;
    char id[MATTER_ID_BYTES];
};
SCHEMA_FOR(told_matters);

#endif
