/* sso_logins: single sign-on by OpenID Connect, with the authorization code flow and PKCE.

   1. "sso begin" gives the browser a secret, as a cookie, and the provider's address. State, nonce and PKCE verifier are derived
      from that secret and a key of this run, so a stranger who begins logins takes no memory.
   2. The browser comes back with a code, and "sso finish" checks the state against its cookie. The sso process (node/sso/sso.h)
      exchanges the code for a token. Meanwhile the browser asks again and again, so that no connection of the web process waits for
      the provider.
   3. The engine checks the token (node/sso/rules/id_token.h), and the next "sso finish" starts the session. */
#ifndef NODE_SSO_LOGINS_H
#define NODE_SSO_LOGINS_H

#include "node/control/requests_login.h"
#include "node/engine/base/runtime/state.h"
#include "node/sso/rules/id_token.h"

#define SSO_LOGIN_MS     (10ull * 60 * 1000) /* from the begin of a login to its end */
#define SSO_EXCHANGE_MS  30000
#define SSO_ATTEMPTS_MAX 32
#define SSO_USED_MAX     2048 /* most successful logins within SSO_LOGIN_MS */

struct sso_attempt {
    enum { SSO_FREE, SSO_QUEUED, SSO_SENT, SSO_GOOD, SSO_BAD } state;
    uint64_t number;
    uint64_t ends_ms; /* the monotonic time at which this login attempt expires */
    uint8_t secret[SSO_SECRET_BYTES];
    char code[SSO_CODE_BYTES_MAX + 1];
    struct id_token token;
};

struct sso_logins {
    bool keyed;
    uint8_t key[HASH_BYTES];
    char login_url[SSO_ENDPOINT_BYTES]; /* the provider's authorization endpoint; empty: it has not been reached */
    uint64_t numbers;
    struct sso_attempt attempts[SSO_ATTEMPTS_MAX];
    /* A ring of the secrets of successful logins, which must not succeed again. */
    struct {
        uint8_t secret[SSO_SECRET_BYTES];
        uint64_t ends_ms; /* the monotonic time until which this secret must not be used again */
    } used[SSO_USED_MAX];
    size_t used_next;
};
MODULE_STATE(sso_logins);

#endif
