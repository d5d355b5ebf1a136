/* sso: the process that talks to the agency's OpenID Connect provider, and to nobody else. It finds the provider's endpoints,
   exchanges a browser's code for a token, and fetches the provider's keys. It decides nothing: the engine checks the token
   (node/engine/operation/accounts/sso_logins.h). It runs if DIR/sso.yaml exists. */
#ifndef NODE_SSO_H
#define NODE_SSO_H

#include "gossip/codec/schema.h"
#include "node/base/log.h"
#include "node/sso/rules/sso_file.h"

#define SSO_CLIENT_SECRET_MAX 1024

struct sso_settings {
    enum log_level log_level;
    struct bytes file;   /* the text of DIR/sso.yaml */
    struct bytes secret; /* the client's; empty: it is public */
};
SCHEMA_FOR(sso_settings);

/* Reads DIR/sso.yaml and the client's secret, and appends the process's settings; nothing if there is no such file. */
enum err sso_settings_make(const char *dir, enum log_level level, struct buf *out, char why[static YAML_TREE_ERROR_MAX]);

#endif
