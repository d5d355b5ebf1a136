/* requests_login: second factors of console users (node/engine/admin/factors.h). node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(215, ASK_FACTOR)
/* Makes a secret for one-time codes, which the session remembers until the user confirms it. Reply: a document {key: the secret in
   base 32, uri: for a QR code}. */
VERB(ASK_FACTOR, "offer", "factor offer", TABLE(ask_verb), BY_USERS, 0, factors_ask_offer)
/* Gives the user the offered secret, against the passphrase and a first code. A user who has codes already must have shown one just
   now. Ends all sessions of the user, and replies like "user login". */
VERB(ASK_FACTOR, "enrol", "factor enrol", TABLE(ask_enrol), BY_USERS, CHANGES | OWN_ACCOUNT, factors_ask_enrol)
/* Shows a code, for the actions that need a fresh one. */
VERB(ASK_FACTOR, "show", "factor show", TABLE(ask_named), BY_USERS, 0, factors_ask_show)

#elif !defined NODE_REQUESTS_LOGIN_H
#define NODE_REQUESTS_LOGIN_H

#include "node/access/users.h"
#include "node/control/bodies.h"

struct ask_enrol {
    struct bytes code;
    struct bytes address;
    uint8_t key[USERS_SECRET_BYTES]; /* derived from the passphrase */
};
SCHEMA_FOR(ask_enrol);

#endif
