/* requests_users: the accounts of users (node/engine/base/policy/accounts.h), and what people look up.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(150, ASK_USER)
/* "add" creates a console user, and "link" makes a new login link for one. Both reply with [link str], the one-time link, which
   cannot be retrieved later. */
VERB(ASK_USER, "add", "user add", TABLE(ask_user), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | WIDENS | IF_STOLEN(UNDONE), accounts_ask_add)
VERB(ASK_USER, "link", "user link", TABLE(ask_named), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | WIDENS | IF_STOLEN(UNDONE), accounts_ask_link,
     SECOND(when_account_beyond, shows_account, seen_in_agency))
/* Takes away a user's passphrase, second factor and sessions, and replies like "link". */
VERB(ASK_USER, "reset", "user reset", TABLE(ask_named), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | WIDENS | IF_STOLEN(UNDONE), accounts_ask_reset,
     SECOND(when_account_beyond, shows_account, seen_in_agency))
VERB(ASK_USER, "change", "user change", TABLE(ask_user), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | WIDENS | IF_STOLEN(UNDONE), accounts_ask_change,
     SECOND(when_rights_beyond, shows_rights, seen_in_agency))
/* "remove" deletes a console user, "lock" takes away all credentials, and "end" ends a user's sessions. All reply with [number of
   sessions ended]. */
VERB(ASK_USER, "lock", "user lock", TABLE(ask_named), BY_LOGIN | BY_USERS, CHANGES | NAME | NEEDS(ACCOUNTS) | IF_STOLEN(HARMLESS),
     accounts_ask_lock)
VERB(ASK_USER, "remove", "user remove", TABLE(ask_named), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | IF_STOLEN(HARMLESS), accounts_ask_remove)
VERB(ASK_USER, "end", "user end", TABLE(ask_user_end), BY_LOGIN | BY_USERS, CHANGES | NAME | NEEDS(ACCOUNTS) | IF_STOLEN(HARMLESS),
     accounts_ask_end)
/* Lists the console's users. Reply: a document. */
VERB(ASK_USER, "list", "user list", TABLE(ask_verb), BY_LOGIN | BY_USERS, NEEDS_TO_READ(ACCOUNTS), accounts_ask_list)
/* Lists the console's sessions. Reply: a document. */
VERB(ASK_USER, "sessions", "user sessions", TABLE(ask_verb), BY_LOGIN, 0, accounts_ask_sessions)
/* Reply: a document that describes the user who is logged in to this session. */
VERB(ASK_USER, "self", "user self", TABLE(ask_verb), BY_USERS, 0, accounts_ask_self)
/* Ends one or all of the calling user's own sessions. Reply: [number of sessions ended]. */
VERB(ASK_USER, "logout", "user logout", TABLE(ask_verb_number), BY_USERS, CHANGES | OWN_ACCOUNT | IF_STOLEN(HARMLESS),
     accounts_ask_logout)
/* A login with name and passphrase has two steps. "salt" replies with [salt bin, whether the browser is known]. "login" takes the
   key that Argon2id derives from the passphrase, and replies with [session bin, device bin, ends_ms uint]. */
VERB(ASK_USER, "salt", "user salt", TABLE(ask_login), BY_WEB, 0, accounts_ask_salt)
VERB(ASK_USER, "login", "user login", TABLE(ask_login), BY_WEB, 0, accounts_ask_login)
/* A login by one-time link has two steps. "welcome" replies with [name str, salt bin, whether a code is needed]. "passphrase"
   takes the key derived from the new passphrase, and replies with [session bin, device bin, ends_ms uint]. */
VERB(ASK_USER, "welcome", "user welcome", TABLE(ask_welcome), BY_WEB, WIDENS | OWN_ROW | IF_STOLEN(UNDONE), accounts_ask_welcome)
VERB(ASK_USER, "passphrase", "user passphrase", TABLE(ask_welcome), BY_WEB, WIDENS | OWN_ROW | IF_STOLEN(UNDONE),
     accounts_ask_passphrase)

/* Counts of the objects that the principal may read, for the last `number` hours (24 to 168) and as many hours before.
   Reply: a document {before, concerns: [{agency, id, list, seen, seen_last_ms, since_ms, tlp, value}...]
   (node/engine/sharing/ingest/concerns.h), concerns_more, counting: the sums are not complete yet, hours, labels, left_out, now,
   own: [48 sums of this agency's objects], own_before, own_now, received: [the same for other agencies], sources: [{agency, before,
   kind, now}...], until_ms} */
REQUEST(151, ASK_TODAY, "today", TABLE(ask_number), BY_LOGIN | BY_USERS, SHOWS, tallies_ask)
VERBS(152, ASK_LOOK)
/* Searches for objects with one of the values; a value of kind 0 is an object id. Reply: an ANSWER_OBJECT frame for each of at most
   200 objects, then a struct told_verdict with the number found. */
VERB(ASK_LOOK, "value", "look value", TABLE(ask_look), BY_LOGIN | BY_USERS | BY_API, SHOWS, people_ask_value)
/* ASK_SEARCH for a person, to whom a kept object and its copy are one, and words find a kept MISP event instead of its parts. */
VERB(ASK_LOOK, "search", "look search", TABLE(ask_look), BY_LOGIN, SHOWS, people_ask_search)
/* Returns a batch of the newest objects between two cursors (`before` 0: start at the newest). Reply: ANSWER_OBJECT frames, then
   [number examined, `before` for the next batch or 0 at the end]. */
VERB(ASK_LOOK, "newest", "look newest", TABLE(ask_newest), BY_LOGIN | BY_USERS | BY_API, SHOWS, people_ask_newest)
/* Which agencies may read an object, and why. Reply: a document {id, decisions: [{author, label, readers: [{agency, allow, reason,
   rule}...]}...]}. */
VERB(ASK_LOOK, "readers", "look readers", TABLE(ask_named), BY_LOGIN | BY_ANALYSTS, SHOWS, why_readers)

#elif !defined NODE_REQUESTS_USERS_H
#define NODE_REQUESTS_USERS_H

#include "node/access/users.h"
#include "node/control/bodies.h"

/* Adds or changes a console user; `verb` is "add" or "change". An empty text leaves that setting unchanged. */
struct ask_user {
    struct bytes verb;
    struct bytes name;
    struct bytes role;
    struct bytes label;
    struct bytes collections;
    struct bytes rights;
};
SCHEMA_FOR(ask_user);

/* Ends the session with this number of the named console user; number 0 ends all of them. */
struct ask_user_end {
    struct bytes name;
    uint64_t number;
};
SCHEMA_FOR(ask_user_end);

/* A step of a console login. `device` is the cookie that the browser got at an earlier login, or empty. `key` may be empty only in
   the first step, which asks for the salt. If the user has one-time codes and `code` is empty, a right key is answered with
   ERR_UNCONFIRMED. */
struct ask_login {
    struct bytes verb;
    struct bytes name;
    struct bytes address;
    struct bytes device;
    struct bytes key;
    struct bytes code;
};
SCHEMA_FOR(ask_login);

struct ask_welcome {
    struct bytes verb;
    struct bytes link;
    struct bytes address;
    struct bytes device;
    struct bytes key;
    struct bytes code;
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

#endif
