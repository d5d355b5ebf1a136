/* role: the processes of a node. */
#ifndef NODE_ROLE_H
#define NODE_ROLE_H

/* Outer roles run only where they have settings, once the inner ones are ready, and meet the world. They ask the engine as clients of the control
   socket do, over connections that the parent makes: so the engine knows which role asks.
   ROLE_FETCH lives for one job, whose settings the engine gives.
   ROLE_RESOLVE is a helper that lives for one question: the parent keeps the passphrase and parses no answers of name servers.
   ROLE_TOKEN is a helper of the key process, for a key that lives in a PKCS#11 token.
   ROLE_BACKUP is a helper that lives for one backup. */
enum role {
    ROLE_NET = 1,
    ROLE_ENGINE = 2,
    ROLE_KEY = 3,
    ROLE_WEB = 4,
    ROLE_LIVE = 5,
    ROLE_HOOK = 6,
    ROLE_SSO = 7,
    ROLE_PORTAL = 8,
    ROLE_FETCH = 9,
    ROLE_RESOLVE = 10,
    ROLE_TOKEN = 11,
    ROLE_BACKUP = 12
};
#define ROLE_COUNT 13 /* size of an array indexed by role; 0 is unused */

/* ROLE_NET to ROLE_KEY are the inner ones, and up to ROLE_LAST the outer ones. */
#define ROLE_LAST ROLE_FETCH

static inline bool role_outer(int role) { return role >= ROLE_WEB && role <= ROLE_LAST; }
/* Connections of an outer role to the engine. */
#define ROLE_LINKS_MAX 18
static inline int role_links(int role) {
    return role == ROLE_WEB                          ? ROLE_LINKS_MAX
           : role == ROLE_SSO || role == ROLE_PORTAL ? 2
           : role == ROLE_FETCH                      ? 1
           : role_outer(role)                        ? 4
                                                     : 0;
}

/* "net", "engine", "key", "web", "live", "hook", "sso", "portal", "fetch", "resolve", "token", "backup"; null outside the enum. */
const char *role_name(int role);
/* 0 when unknown. */
int role_of(const char *name);

#endif
