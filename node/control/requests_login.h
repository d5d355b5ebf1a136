/* requests_login: second factors and single sign-on of console users, and the console's administrative pages.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(215, ASK_FACTOR)
/* Makes a secret for one-time codes, which the session remembers until the user confirms it. Reply: a document {key: the secret in
   base 32, uri: for a QR code}. */
VERB(ASK_FACTOR, "offer", "factor offer", TABLE(ask_verb), BY_USERS, 0, factors_ask_offer)
/* Gives the user the offered secret, against the passphrase and a first code. A user who has codes already must have shown one just
   now. Ends all sessions of the user, and replies like "user login". */
VERB(ASK_FACTOR, "enrol", "factor enrol", TABLE(ask_enrol), BY_USERS, CHANGES | OWN_ACCOUNT | WIDENS | IF_STOLEN(UNDONE),
     factors_ask_enrol)
/* Changes the user's own passphrase, under the same conditions and with the same reply as "enrol". */
VERB(ASK_FACTOR, "passphrase", "own passphrase", TABLE(ask_own_passphrase), BY_USERS,
     CHANGES | OWN_ACCOUNT | WIDENS | IF_STOLEN(UNDONE), factors_ask_passphrase)
/* Shows a code, for the actions that need a fresh one. */
VERB(ASK_FACTOR, "show", "factor show", TABLE(ask_named), BY_USERS, 0, factors_ask_show)

/* Single sign-on (node/engine/operation/accounts/sso_logins.h). */
VERBS(216, ASK_SSO)
/* What the login page says. Reply: a document {agency, console, provider}; the last two are empty without single sign-on. */
VERB(ASK_SSO, "offer", "sso offer", TABLE(ask_verb), BY_WEB, 0, sso_ask_offer)
/* Begins a login; with the number 1, the provider is to check the person anew. Reply: a struct told_sso_begun. */
VERB(ASK_SSO, "begin", "sso begin", TABLE(ask_verb_number), BY_WEB, 0, sso_ask_begin)
/* Replies like "user login". ERR_BUSY: the provider is being asked; send the same request again. */
VERB(ASK_SSO, "finish", "sso finish", TABLE(ask_sso_finish), BY_WEB, WIDENS | OWN_ROW | IF_STOLEN(HARMLESS), sso_ask_finish)
/* Names the provider's authorization endpoint; an empty name says that the provider cannot be reached. Reply: empty. */
VERB(ASK_SSO, "found", "sso found", TABLE(ask_named), BY_SSO, 0, sso_ask_found)
/* Reply, once a browser has brought a code: a struct told_sso_job. */
VERB(ASK_SSO, "next", "sso next", TABLE(ask_verb), BY_SSO, 0, sso_ask_next)
VERB(ASK_SSO, "token", "sso token", TABLE(ask_sso_token), BY_SSO, WIDENS | OWN_ROW | IF_STOLEN(HARMLESS), sso_ask_token)

/* The tokens of the web process. "add" and "remove" end like ASK_TOKENS. ERR_TIMEOUT: a command holds the lock on the access
   files. */
VERBS(217, ASK_TOKEN)
/* Reply: a document {settings, token}. */
VERB(ASK_TOKEN, "add", "token add", TABLE(ask_token), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | WIDENS | IF_STOLEN(UNDONE), tokens_ask_add)
VERB(ASK_TOKEN, "remove", "token remove", TABLE(ask_named), BY_LOGIN | BY_USERS,
     CHANGES | NAME | NEEDS(ACCOUNTS) | IF_STOLEN(HARMLESS), tokens_ask_remove)
/* Whether the TAXII pages of this name's tokens end with definitions, at this node (node/engine/base/policy/plain_pages.h). */
VERB(ASK_TOKEN, "plain", "token plain", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS), tokens_ask_pages)
VERB(ASK_TOKEN, "definitions", "token definitions", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | IF_STOLEN(HARMLESS),
     tokens_ask_pages)
/* Reply: a document {started, tokens: [{certificate, collections, expires, label, name, publish_to, read, sightings, used,
   within: the asker may remove it, write}...]}. */
VERB(ASK_TOKEN, "list", "token list", TABLE(ask_verb), BY_LOGIN | BY_USERS, NEEDS_TO_READ(ACCOUNTS), tokens_ask_list)
/* Counts the values of the indicators that the asker may see, by the reason for which the token's block lists have or lack them.
   Reply: a document {after: where the next request goes on, or 0; end; reasons: [{count, reason}...]; unseen}. */
VERB(ASK_TOKEN, "reach", "token reach", TABLE(ask_token_reach), BY_LOGIN | BY_USERS, SHOWS | NEEDS_TO_READ(ACCOUNTS),
     tokens_ask_reach)
/* The tokens, live clients and hooks that got more before the upgrade. Reply: a document {tools: [{kind, lost: [names], name,
   remedy}...]}. */
VERB(ASK_TOKEN, "losses", "token losses", TABLE(ask_verb), BY_LOGIN, 0, tool_losses_ask)
/* Reply: [the id of the constituent with this name], to which "add" binds a token. */
VERB(ASK_TOKEN, "constituent", "token constituent", TABLE(ask_named), BY_LOGIN, 0, tokens_ask_constituent)

VERBS(244, ASK_GUEST)
/* Reply: a document {key: "" if it stays, label, name, write}. */
VERB(ASK_GUEST, "add", "guest add", TABLE(ask_guest), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(UNDONE), guests_ask_add)
VERB(ASK_GUEST, "change", "guest change", TABLE(ask_guest), BY_LOGIN, CHANGES | NAME | WIDENS | IF_STOLEN(UNDONE),
     guests_ask_change)
/* Reply, when what it has pushed has ended here: a document {ended, holds: absent if only another node knows, name}. */
VERB(ASK_GUEST, "remove", "guest remove", TABLE(ask_named), BY_LOGIN, CHANGES | NAME | CORRECTS | IF_STOLEN(LISTED),
     guests_ask_remove)
/* Reply: a document {guests: [{came, holds, key, label, name, node, standing, stored_bytes, write}...]}. */
VERB(ASK_GUEST, "list", "guest list", TABLE(ask_verb), BY_LOGIN, 0, guests_ask_list)
/* Admits a guest's request to the web process. Reply: a told_guest. ERR_DENIED: it is suspended, or another node serves it. */
VERB(ASK_GUEST, "hello", "guest hello", TABLE(ask_verb), BY_GUEST, 0, guests_ask_hello)

#elif !defined NODE_REQUESTS_LOGIN_H
#define NODE_REQUESTS_LOGIN_H

#include "crypto/agency.h"
#include "node/access/users.h"
#include "node/control/bodies.h"

struct ask_enrol {
    struct bytes code;
    struct bytes address;
    uint8_t key[USERS_SECRET_BYTES]; /* derived from the passphrase */
};
SCHEMA_FOR(ask_enrol);

struct ask_own_passphrase {
    struct bytes address;
    uint8_t key[USERS_SECRET_BYTES], new_key[USERS_SECRET_BYTES];
};
SCHEMA_FOR(ask_own_passphrase);

#define SSO_SECRET_BYTES   32
#define SSO_CODE_BYTES_MAX 4096
#define SSO_ENDPOINT_BYTES 1024

struct told_sso_begun {
    struct bytes secret; /* for the browser's cookie */
    struct bytes url;    /* where the browser goes */
};
SCHEMA_FOR(told_sso_begun);

/* What a browser brings back from the provider, with its cookie, its header Origin, and its network address. */
struct ask_sso_finish {
    uint8_t secret[SSO_SECRET_BYTES];
    struct bytes state, code, issuer, origin, address;
};
SCHEMA_FOR(ask_sso_finish);

struct told_sso_job {
    uint64_t number;
    struct bytes code, verifier;
};
SCHEMA_FOR(told_sso_job);

/* The outcome of a job: the provider's token, keys and userinfo, or why there are none. */
struct ask_sso_token {
    uint64_t number;
    struct bytes token, keys, problem, userinfo;
};
SCHEMA_FOR(ask_sso_token);

/* A new token; the members are those of struct token. `tool` and `address` select the settings in the reply, and may be empty. */
struct ask_token {
    struct bytes name, label, collections, recipients;
    bool read, write, misp_published, sightings;
    uint64_t expires_ms;
    unsigned rate;            /* the token's rate limit; 0: the default */
    struct bytes certificate; /* its fingerprint; empty: the token needs none */
    struct bytes tool, address;
    unsigned rights;
    struct bytes about;
    unsigned routes, gets; /* without `routes`, the token has those of `tool` */
};
SCHEMA_FOR(ask_token);
/* The views of each result point into the argument. ask_token_take returns null, or what is wrong with the request. */
struct ask_token ask_token_of(const struct token *token);
const char *ask_token_take(struct token *out, const struct ask_token *ask);
/* Returns null, or what is wrong with a constituent's token. */
const char *token_about_fault(const struct token *token);

struct ask_token_reach {
    struct bytes name;
    uint64_t after;
};
SCHEMA_FOR(ask_token_reach);

struct ask_guest {
    struct bytes verb, name;
    enum tlp label_max; /* TLP_NONE: as it is */
    enum guest_writes { GUEST_WRITES_AS_IT_IS, GUEST_WRITES, GUEST_ONLY_READS } writes;
    bool new_key; /* and this node serves it from now on */
};
SCHEMA_FOR(ask_guest);

struct told_guest {
    uint8_t id[AGENCY_ID_BYTES];
    bool writes;
};
SCHEMA_FOR(told_guest);

#endif
