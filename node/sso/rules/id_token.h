/* id_token: checks the token by which an OpenID Connect provider says who logged in (OpenID Connect Core 1.0, 3.1.3.7): a JWS in
   compact form (RFC 7515), signed with RS256 or ES256 by a key of the provider's set (RFC 7517). Keys that the token itself carries
   or points to are never used. Pure. */
#ifndef NODE_ID_TOKEN_H
#define NODE_ID_TOKEN_H

#include "node/sso/rules/sso_file.h"

#define ID_TOKEN_BYTES_MAX      (64 * 1024)
#define ID_TOKEN_KEYS_BYTES_MAX (256 * 1024)
#define ID_TOKEN_LACK_BYTES     1024
#define ID_TOKEN_SKEW_MS        (2ull * 60 * 1000) /* by which the provider's clock may differ */

struct id_token_expected {
    const struct sso_file *file;
    struct bytes keys; /* the provider's key set, as JSON */
    const char *nonce;
    uint64_t begun_ms, now_ms; /* when the browser was sent to the provider, and the present */
    struct bytes userinfo;     /* the answer of the provider's endpoint, if the file asks for it */
};

struct id_token {
    char subject[256];
    char name[FIELDS_NAME_BYTES_MAX + 1]; /* the beginning of the claim with the person's name; any bytes */
    size_t role;                          /* the first row of the file's roles whose group the person is in; SIZE_MAX: none */
    /* When the person showed a second factor. 0: the provider does not say that there was one; 1: it does not say when. */
    uint64_t factor_ms;
    /* For the operator, if there is no role, or no second factor though the file names some: what came, and what was expected. It
       has the names of claims, and the values of those for groups and factors; any bytes. */
    char lack[ID_TOKEN_LACK_BYTES];
};

/* Returns null if the token is good, else a sentence that names the first fault. */
const char *id_token_check(struct id_token *out, struct bytes token, const struct id_token_expected *expected);
/* The part of id_token_check that follows the signature: `claims` is the token's JSON. */
const char *id_token_claims(struct id_token *out, struct bytes claims, const struct id_token_expected *expected);

#endif
