/* requests_console: the console's accounts (node/engine/policy/accounts.h) and pages (node/web/console/).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(150, ASK_USER)
/* Both: DONE [link str]. The link is shown only once. */
VERB(ASK_USER, "add", "user add", TABLE(ask_user), BY_LOGIN, CHANGES | NAME, accounts_ask_add)
VERB(ASK_USER, "link", "user link", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, accounts_ask_link)
VERB(ASK_USER, "change", "user change", TABLE(ask_user), BY_LOGIN, CHANGES | NAME, accounts_ask_change)
/* Both: DONE [sessions ended uint] */
VERB(ASK_USER, "remove", "user remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME, accounts_ask_remove)
VERB(ASK_USER, "end", "user end", TABLE(ask_user_end), BY_LOGIN, CHANGES | NAME, accounts_ask_end)
VERB(ASK_USER, "list", "user list", TABLE(ask_verb), BY_LOGIN, 0, accounts_ask_list)             /* document */
VERB(ASK_USER, "sessions", "user sessions", TABLE(ask_verb), BY_LOGIN, 0, accounts_ask_sessions) /* document */
/* document on the session's user. */
VERB(ASK_USER, "self", "user self", TABLE(ask_verb), BY_USERS, 0, accounts_ask_self)
/* As `end`, for the user's own sessions. */
VERB(ASK_USER, "logout", "user logout", TABLE(ask_verb_number), BY_USERS, CHANGES, accounts_ask_logout)
/* A login with name and passphrase has two steps. `salt`: DONE [salt bin, the browser is known bool]. `login`, with the key that
   Argon2id derives from the passphrase: DONE [session bin, device bin, ends_ms uint]. */
VERB(ASK_USER, "salt", "user salt", TABLE(ask_login), BY_WEB, 0, accounts_ask_salt)
VERB(ASK_USER, "login", "user login", TABLE(ask_login), BY_WEB, 0, accounts_ask_login)
/* The same two steps with a link. `welcome`: DONE [name str, salt bin]. `passphrase`: as `login`. */
VERB(ASK_USER, "welcome", "user welcome", TABLE(ask_welcome), BY_WEB, 0, accounts_ask_welcome)
VERB(ASK_USER, "passphrase", "user passphrase", TABLE(ask_welcome), BY_WEB, 0, accounts_ask_passphrase)

/* Counts of the objects that the principal may read, for the last `number` hours (24 to 168) and as many hours before.
   document {before, concerns: [{agency, id, list, seen, seen_last_ms, since_ms, tlp, value}...] (node/engine/ingest/concerns.h),
   concerns_more, counting: the sums are not complete yet, hours, labels, left_out, now, own: [48 sums of this agency's objects],
   own_before, own_now, received: [the same for other agencies], sources: [{agency, before, kind, now}...], until_ms} */
REQUEST(151, ASK_TODAY, "today", TABLE(ask_number), BY_LOGIN | BY_USERS, SHOWS, tallies_ask)
VERBS(152, ASK_LOOK)
/* Like `search`; kind 0 looks for an id. ANSWER_OBJECT... for at most 200 objects, DONE [found uint] */
VERB(ASK_LOOK, "value", "look value", TABLE(ask_look), BY_LOGIN | BY_USERS, SHOWS, people_ask_value)
/* One step through the newest objects between two cursors (before 0: from the end).
   ANSWER_OBJECT..., DONE [examined uint, before uint: for the next step; 0: that was all] */
VERB(ASK_LOOK, "newest", "look newest", TABLE(ask_newest), BY_LOGIN | BY_USERS, SHOWS, people_ask_newest)
/* document {id, decisions: [{author, label, readers: [{agency, allow, reason, rule}...]}...]} */
VERB(ASK_LOOK, "readers", "look readers", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, SHOWS, why_readers)
VERBS(153, ASK_OFFICE)
/* The groups whose objects the principal may see, and this node's newest recalls. document {groups: [{ends_ms, label, members,
   name}...], recalls: [{reason, receipts: [{agency, erased_ms, state, withdrawn_ms}...], since_ms, waiting}...]} */
VERB(ASK_OFFICE, "work", "work", TABLE(ask_verb), BY_LOGIN | BY_ANALYSTS, 0, office_ask_work)
/* One step backwards through the disclosure ledger. document {before: for the next step; 0: that was all, rows: [{by, kind, number,
   text, time_ms}...]} */
VERB(ASK_OFFICE, "ledger", "ledger newest", TABLE(ask_rows), BY_LOGIN | BY_OFFICERS, 0, office_ask_ledger)

#elif !defined NODE_REQUESTS_CONSOLE_H
#define NODE_REQUESTS_CONSOLE_H

#include "node/access/users.h"
#include "node/control/bodies.h"

/* verb: "add" or "change". An empty text leaves that setting unchanged. */
struct ask_user {
    struct bytes verb;
    struct bytes name;
    struct bytes role;
    struct bytes label;
    struct bytes collections;
};
SCHEMA_FOR(ask_user);

/* number: of the session; 0: all sessions. */
struct ask_user_end {
    struct bytes name;
    uint64_t number;
};
SCHEMA_FOR(ask_user_end);

/* device: the value that the browser got at an earlier login; empty: none. Only the first step may lack the key. */
struct ask_login {
    struct bytes verb;
    struct bytes name;
    struct bytes address;
    struct bytes device;
    struct bytes key;
};
SCHEMA_FOR(ask_login);

struct ask_welcome {
    struct bytes verb;
    struct bytes link;
    struct bytes address;
    struct bytes device;
    struct bytes key;
};
SCHEMA_FOR(ask_welcome);

struct ask_newest {
    uint64_t before;
    uint64_t after;
    uint64_t limit;
    struct bytes filter;
    struct bytes words;
};
SCHEMA_FOR(ask_newest);

/* Rows before a number (0: the end), of one kind, whose principal's name contains `by`; empty: any. */
struct ask_rows {
    uint64_t before;
    struct bytes kind;
    struct bytes by;
};
SCHEMA_FOR(ask_rows);

#endif
