/* requests_node: this node, its partners and its open matters.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

/* The node's state, for `comity status`. Reply: a document. */
REQUEST(86, ASK_STATUS, "status", TABLE(ask_nothing), BY_LOGIN, 0, status_node)
/* The tools that read from this node, and one step of counting the values that may be blocked; with the flag, in a store of any
   size. Reply: a document {blocked_state, blocked_values, tools, tools_left_out}. While the state is "counting", ask again. */
REQUEST(246, ASK_TOOLS, "tools", TABLE(ask_flag), BY_LOGIN, 0, tools_ask)
/* The partners' nodes, for `comity peers`. Reply: a document. */
REQUEST(87, ASK_PEERS, "peers", TABLE(ask_nothing), BY_LOGIN | BY_ANALYSTS, 0, status_peers)
/* How much of its allowances each partner has used. Reply: a document. */
REQUEST(172, ASK_ALLOWANCES, "allowances", TABLE(ask_nothing), BY_LOGIN, 0, allowances_ask)
/* The nodes without a link, and the reasons. Reply: a document. */
REQUEST(132, ASK_LINKS, "links", TABLE(ask_flag), BY_LOGIN | BY_ANALYSTS, 0, missing_ask)
/* Shows or confirms this node's clock. Reply: a document. */
REQUEST(145, ASK_CLOCK, "clock", TABLE(ask_flag), BY_LOGIN, 0, clock_ask)
/* Compares logs with the named agency. Reply: a document, once one of its nodes has signed the latest entries of the logs that both
   hold. */
REQUEST(89, ASK_VERIFY, "verify", TABLE(ask_name), BY_LOGIN, 0, consistency_ask)
/* Returns the metrics, without reading any object. Reply: one ANSWER_FIGURES frame (node/control/metrics.h). */
REQUEST(127, ASK_FIGURES, "figures", TABLE(ask_nothing), BY_LOGIN | BY_WEB, 0, metrics_tell)
/* Copies the store to DIR/backup/store. Reply: empty, once the copy is complete. The client has to remove the copy. */
REQUEST(129, ASK_BACKUP, "backup", TABLE(ask_nothing), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS), backup_ask)
/* The backup folder (node/engine/operation/backups/backups.h). Reply: a document {backup_age_s, backup_at, backup_failing,
   backup_folder ...}; for all verbs but "show", once a new backup is there. */
VERBS(250, ASK_BACKUPS)
VERB(ASK_BACKUPS, "show", "backup show", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, 0, backups_ask_show)
VERB(ASK_BACKUPS, "now", "backup now", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS), backups_ask_make)
VERB(ASK_BACKUPS, "init", "backup init", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS), backups_ask_make)
VERB(ASK_BACKUPS, "drop", "backup drop kept", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS), backups_ask_make)
/* Has this node all objects of its agency (node/engine/base/policy/completeness.h)? The second verb declares that it has. Reply to
   both: {complete, earlier_objects_at}. */
VERB(ASK_BACKUPS, "complete", "node complete", TABLE(ask_verb), BY_LOGIN | BY_API, 0, completeness_ask)
VERB(ASK_BACKUPS, "declare-complete", "node declare complete", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS),
     completeness_ask_declare)
/* What the backup of a restored node had queued (node/engine/sharing/restoring/held_outbox.h). Reply: {count, objects}; to the two
   decisions {dropped, released}. */
VERB(ASK_BACKUPS, "outbox", "backup outbox", TABLE(ask_verb), BY_LOGIN, SHOWS, held_outbox_ask_list)
VERB(ASK_BACKUPS, "confirm-outbox", "backup confirm outbox", TABLE(ask_verb), BY_LOGIN, CHANGES | DISCLOSES | IF_STOLEN(HARMLESS),
     held_outbox_ask_decide)
VERB(ASK_BACKUPS, "drop-outbox", "backup drop outbox", TABLE(ask_verb), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS),
     held_outbox_ask_decide)
/* Reads all files of the node now (node/engine/operation/repair/scrub.h). Reply: a document, when that is done. */
REQUEST(160, ASK_SCRUB, "scrub", TABLE(ask_nothing), BY_LOGIN, 0, scrub_ask)
/* The quarantine. A console user is told only of entries that hold an object within the user's label and groups. */
VERBS(125, ASK_QUARANTINE)
/* Reply: a document for each entry after `number`, then a told_quarantine. */
VERB(ASK_QUARANTINE, "list", "held list", TABLE(ask_verb_number), BY_LOGIN | BY_ANALYSTS, 0, quarantine_ask_list)
/* The entry's objects from the store position `after` on. Reply: a document {cursor: the next `after`, or 0 at the end; objects:
   [{id, tlp, values}...]}. */
VERB(ASK_QUARANTINE, "values", "held values", TABLE(ask_held_values), BY_LOGIN | BY_ANALYSTS, SHOWS, quarantine_ask_values)
/* Decisions on the entry `number`; each replies with the entry's document. A console user must be able to see all its objects.
   "always" also covers future objects of any label. */
VERB(ASK_QUARANTINE, "release", "held release", TABLE(ask_verb_number), BY_LOGIN | BY_ANALYSTS,
     NEEDS(DECIDE) | OWN_ROW | IF_STOLEN(UNDONE), quarantine_ask)
VERB(ASK_QUARANTINE, "refuse", "held refuse", TABLE(ask_verb_number), BY_LOGIN | BY_ANALYSTS,
     NEEDS(DECIDE) | OWN_ROW | IF_STOLEN(LISTED), quarantine_ask)
VERB(ASK_QUARANTINE, "undo", "held undo", TABLE(ask_verb_number), BY_LOGIN | BY_ANALYSTS,
     NEEDS(DECIDE) | OWN_ROW | IF_STOLEN(LISTED), quarantine_ask)
VERB(ASK_QUARANTINE, "always", "held release always", TABLE(ask_verb_number), BY_LOGIN, IF_STOLEN(UNDONE), quarantine_ask)
/* Adopts a longer version of this agency's chain (its signed records of keys and nodes), with the nodes' PREKEY entries. Reply:
   [number of records]. */
REQUEST(92, ASK_CHAIN, "chain", TABLE(ask_chain), BY_LOGIN, WIDENS | OWN_ROW | IF_STOLEN(HARMLESS), own_chain_ask)
/* Returns the id of the entry with a given number in a node's log, or of the last one stored. Reply: struct told_entry. */
REQUEST(93, ASK_ENTRY_ID, "entry id", TABLE(ask_entry), BY_LOGIN, 0, own_entry_ask)

/* --- partners --- */
/* Reads DIR/trust/NAME.card again, or all cards. Reply: [number of agencies]. */
REQUEST(88, ASK_TRUST_RELOAD, "trust", TABLE(ask_trust), BY_LOGIN, WIDENS | OWN_ROW | IF_STOLEN(UNDONE), trust_reload_ask)
/* Returns an agency's chain (its signed records of keys and nodes) in an ANSWER_CARD frame. It may be longer than the one in
   DIR/trust. */
REQUEST(126, ASK_CARD, "card", TABLE(ask_name), BY_LOGIN, 0, trust_card_ask)
/* Returns an agency's prekeys in an ANSWER_CARD frame: for each of its nodes with a known prekey, the node's id and the body of its
   newest PREKEY entry. */
REQUEST(190, ASK_PREKEYS, "prekeys", TABLE(ask_name), BY_LOGIN, 0, trust_prekeys_ask)
/* Invitations (gossip/statements/invitation.h). Unless a verb says otherwise, the reply is a document on the invitation and the
   invited agency: {code, ends, open, listening, problem, name, title, fingerprint, card, accepted, agreed, used}. */
VERBS(134, ASK_INVITE)
VERB(ASK_INVITE, "make", "invite", TABLE(ask_invite), BY_LOGIN | BY_ANALYSTS, CHANGES | NEEDS(PIN) | WIDENS | IF_STOLEN(HARMLESS),
     invitation_ask_make)
VERB(ASK_INVITE, "show", "invite show", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(PIN), invitation_ask_show)
VERB(ASK_INVITE, "accept", "invite accept", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NEEDS(PIN) | WIDENS | IF_STOLEN(UNDONE), invitation_ask_accept)
VERB(ASK_INVITE, "end", "invite end", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, CHANGES | NEEDS(PIN) | IF_STOLEN(HARMLESS),
     invitation_ask_end)
/* The invited side (node/engine/sharing/trust/joining.h). Reply: a document {address, cause, fingerprint, introduced, name, others:
   [{fingerprint, title}...], own: this agency's fingerprint; problem, removed, step: none, calling, review, agreed, done or
   failed; title}. */
VERB(ASK_INVITE, "join", "join", TABLE(ask_join), BY_LOGIN | BY_ANALYSTS, NEEDS(JOIN) | WIDENS | OWN_ROW | IF_STOLEN(HARMLESS),
     joining_ask_begin)
VERB(ASK_INVITE, "join-show", "join show", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(JOIN), joining_ask_show)
VERB(ASK_INVITE, "join-accept", "join accept", TABLE(ask_join_accept), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(JOIN) | WIDENS | IF_STOLEN(UNDONE), joining_ask_accept)
VERB(ASK_INVITE, "join-end", "join end", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, CHANGES | NEEDS(JOIN) | IF_STOLEN(HARMLESS),
     joining_ask_end)
/* Introduces one partner to several others, and them to it. Reply: [number of agencies]. */
VERB(ASK_INVITE, "introduce", "introduce", TABLE(ask_introduce), BY_LOGIN, CHANGES | NAME | DISCLOSES | IF_STOLEN(LISTED),
     introduction_ask_send)
/* Lists the agencies that partners introduced and that wait to be accepted. Reply: a document {introductions: [{agency, card,
   fingerprint, introduced_by, note, since}...]}. */
VERB(ASK_INVITE, "introduced", "introduced", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, NEEDS_TO_READ(PIN), introduction_ask_list)
/* Accepts an agency that a partner introduced. Reply: empty, once the agency is pinned. */
VERB(ASK_INVITE, "take", "trust accept", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS,
     CHANGES | NAME | NEEDS(PIN) | WIDENS | IF_STOLEN(UNDONE), introduction_ask_take)
/* Sets or removes the key pre-shared with a partner. Reply: empty. */
VERB(ASK_INVITE, "preshared", "trust psk", TABLE(ask_preshared), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(HARMLESS),
     preshared_ask_set)
/* Lists the pre-shared keys. Reply: a document {preshared: [{agency, held, nodes, holding}...]}, where `holding` is how many of the
   partner's nodes reported the same key. */
VERB(ASK_INVITE, "preshared-list", "trust psk list", TABLE(ask_verb), BY_LOGIN, 0, preshared_ask_list)

/* --- grants and their origins (node/engine/sharing/siblings/origins.h) --- */
VERBS(164, ASK_GRANT)
/* Lists who was granted access. Reply: a document {by, id, kind, made_there, name, node, rights, since, state} for each grant. */
VERB(ASK_GRANT, "list", "grant list", TABLE(ask_verb), BY_LOGIN, 0, grants_ask_list)
/* "confirm" keeps a suspended grant of access, and "discard" drops it. Reply: [1 if the grant was a change of the policy]. */
VERB(ASK_GRANT, "confirm", "grant confirm", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(UNDONE),
     grants_ask_decide)
VERB(ASK_GRANT, "discard", "grant discard", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), grants_ask_decide)
/* Lets one person do the named actions again, for which the setting `two_persons` required two. Reply: empty. */
VERB(ASK_GRANT, "one-person", "grant one-person", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(HARMLESS),
     grants_ask_one_person, SECOND(when_lifting, shows_name, seen_in_agency))
/* Lists the actions that need a second person's approval at this node; they may differ from what the policy file says now. Reply: a
   document {acts}, with the names separated by commas. */
VERB(ASK_GRANT, "two-persons", "grant two-persons", TABLE(ask_verb), BY_LOGIN, 0, grants_ask_two_persons)

/* --- open matters (node/engine/serving/matters/matters.h), limited to the caller's labels, groups and output channel --- */
VERBS(133, ASK_MATTER)
/* Lists the open matters. Reply: a document for each, one document with counts, then a told_matters. */
VERB(ASK_MATTER, "list", "matter list", TABLE(ask_matters), BY_LOGIN | BY_TOKEN | BY_HOOK | BY_USERS | BY_API, 0, matters_ask_list)
/* "show" describes one open matter, and "acknowledge" records that a person has noted it. Each replies with a document. */
VERB(ASK_MATTER, "show", "matter show", TABLE(ask_named), BY_LOGIN | BY_TOKEN | BY_HOOK | BY_API, 0, matters_ask_show)
VERB(ASK_MATTER, "acknowledge", "matter acknowledge", TABLE(ask_noted), BY_LOGIN | BY_ANALYSTS | BY_API,
     CHANGES | NAME | NEEDS(DECIDE) | IF_STOLEN(UNDONE), matters_ask_acknowledge)
/* Shows an action that waits for a second person's approval (node/engine/second_person.h). Reply: a document {about,
   at_ms, by, name}, plus reason and value for an erasure, or text for an agreement. */
VERB(ASK_MATTER, "act", "matter act", TABLE(ask_named), BY_LOGIN | BY_USERS, NEEDS_TO_READ(CONFIRM), second_person_ask)
/* Approves and carries out an action that waited for a second person. The reply is that action's own. */
VERB(ASK_MATTER, "confirm", "matter confirm", TABLE(ask_named), BY_LOGIN | BY_USERS, NEEDS(CONFIRM), second_person_ask)
/* Refuses an action that waited for a second person's approval. Reply: empty. */
VERB(ASK_MATTER, "refuse", "matter refuse", TABLE(ask_named), BY_LOGIN | BY_USERS, NEEDS(CONFIRM), second_person_ask)
/* The same by the user who has asked for the action. */
VERB(ASK_MATTER, "withdraw", "matter withdraw", TABLE(ask_named), BY_LOGIN | BY_USERS, 0, second_person_ask)
/* Returns each reporting agency's reliability (node/engine/sharing/sources/sources.h). Reply: a document {sources: [{agency,
   confirmed, contradicted, ...}...]}. */
REQUEST(147, ASK_SOURCES, "sources", TABLE(ask_nothing), BY_LOGIN, 0, sources_ask)

#elif !defined NODE_REQUESTS_NODE_H
#define NODE_REQUESTS_NODE_H

#include "node/control/bodies.h"
#include "node/control/matter.h"
#include "node/identity/trust_files.h"

/* Ends a listing of the quarantine; `number` is that of the last entry sent. */
struct told_quarantine {
    uint64_t number;
    bool more;
};
SCHEMA_FOR(told_quarantine);

struct ask_held_values {
    uint64_t number, after;
};
SCHEMA_FOR(ask_held_values);

struct ask_chain {
    struct bytes chain;
    struct bytes prekeys;
};
SCHEMA_FOR(ask_chain);

/* Selects an entry in the log of `node_id` (empty: this node): the last one, or number `seq`. */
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
    uint64_t before_ms, complete_nodes; /* of the node that answers, as in struct completeness_row */
};
SCHEMA_FOR(told_entry);

/* Names the agency whose card is read again; empty: all cards. */
struct ask_trust {
    struct bytes name;
};
SCHEMA_FOR(ask_trust);

/* A request to create an invitation. `as`: our local name for the invited agency; empty: use the name that the agency gives itself.
   `address`: where the invited agency reaches this node; empty: as in comity.yaml. `partners`: the agencies that are introduced to
   the invited agency, and to which it is introduced. */
struct ask_invite {
    struct bytes as;
    struct bytes address;
    bool accepted;
    struct schema_list partners;
};
SCHEMA_FOR(ask_invite);

/* `as`: our local name for the inviting agency; empty: the name that it gives itself. */
struct ask_join {
    struct bytes code;
    struct bytes as;
};
SCHEMA_FOR(ask_join);

/* `fingerprint`: of the agency that the person has reviewed. `alone`: do not pin the agencies that it introduces. */
struct ask_join_accept {
    struct bytes fingerprint;
    bool alone;
};
SCHEMA_FOR(ask_join_accept);

struct ask_introduce {
    struct bytes agency;
    struct bytes note;
    struct schema_list readers;
};
SCHEMA_FOR(ask_introduce);

/* Sets the key pre-shared with `agency`; an empty `key` removes it. */
struct ask_preshared {
    struct bytes agency;
    struct bytes key;
};
SCHEMA_FOR(ask_preshared);

/* Lists open matters of one kind (empty: all kinds). To continue a listing, copy `place` and `id` from the told_matters of the
   previous reply. */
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
