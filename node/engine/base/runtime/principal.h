/* principal: the identity on whose behalf a control socket connection makes requests, and the most that it may see and do. The
   engine derives the principal from the process at the other end (as reported by the parent) and from its own reading of
   DIR/web.tokens, DIR/live.clients and the hooks. Labels, groups, exits and names in a request can only narrow these rights. */
#ifndef NODE_PRINCIPAL_H
#define NODE_PRINCIPAL_H

#include "gossip/policy/policy_facts.h"
#include "node/access/user_rights.h"
#include "node/base/fields.h"
#include "node/control/scope.h"

/* Bit flags, so that a request can list all roles that may make it. */
enum principal_role {
    BY_LOGIN = 1,   /* a user of this machine at the command line: the node's own user, or root */
    BY_WEB = 2,     /* the web process, acting for itself */
    BY_TOKEN = 4,   /* the web process, acting for the owner of a token */
    BY_LIVE = 8,    /* the live feed's process, acting for itself */
    BY_CLIENT = 16, /* the live feed's process, acting for one of its clients */
    BY_HOOKS = 32,  /* the hook process, making a request for itself rather than on behalf of one of its hooks */
    BY_HOOK = 64,   /* the hook process, acting for one hook */
    /* Console users, for whom the web process makes requests, by role (enum user_role, node/access/users.h). */
    BY_READER = 128,
    BY_ANALYST = 256,
    BY_OFFICER = 512,
    BY_OPERATOR = 1024,
    BY_SSO = 4096,     /* the process that talks to the provider of single sign-on */
    BY_FETCH = 8192,   /* a fetch process, for the list of its job */
    BY_API = 16384,    /* the web process, acting for a token in an operation of /api/v1 */
    BY_PORTAL = 32768, /* the process that serves the constituents' page */
    BY_GUEST = 65536,  /* the web process, acting for a guest (node/access/guests.h) */
    BY_NODE = 2048     /* somebody at another node of this agency (node/engine/law/nodes/questions.h) */
};
#define BY_OFFICERS (BY_OFFICER | BY_OPERATOR)
#define BY_ANALYSTS (BY_ANALYST | BY_OFFICERS)
#define BY_USERS    (BY_READER | BY_ANALYSTS)
#define BY_ENTITLED (BY_USERS | BY_API) /* those who need the right that a request's row names */

#define PRINCIPAL_TEXT_BYTES (FIELDS_NAME_BYTES_MAX + 16)

struct principal {
    enum principal_role role;             /* the kind of requester; 0: unknown, and may make no request */
    uint32_t login;                       /* for BY_LOGIN: uid of the user who logged in, even after sudo or su */
    char name[FIELDS_NAME_BYTES_MAX + 1]; /* name of the token, client, hook or person */
    unsigned labels;                      /* TLP labels that the principal may see, as bits of enum tlp */
    unsigned group_labels;                /* TLP labels that the principal may see when it requests only group objects */
    unsigned exits;                       /* output channels that the principal may use, as bits of enum policy_exit */
    struct scope scope;                   /* groups whose objects the principal may see */
    unsigned withheld;                    /* of BY_API: `scope.withheld`, apart from requests that correct (principal_begins) */
    /* for a token: key for looking up which group each of the token's group names means (policy/group_names.h) */
    uint64_t group_names;
    uint64_t session; /* a console user's session number (node/engine/base/policy/accounts.h) */
    unsigned rights;  /* bits of enum user_right; only BY_ENTITLED and logins have any */
    bool writes;      /* the principal may publish and recall */
    /* if `writes` is set: the principal may replace stored objects up to this label with new versions, even objects that it may not
       read */
    enum tlp write_max;
};

/* Sets `out` to the principal of a local command-line user, who has all rights. */
void principal_of_login(struct principal *out, uint32_t uid);

/* The principal's name in the ledger and the log: "login 1000", "token soc", "user anna", "web". */
void principal_text(char out[static PRINCIPAL_TEXT_BYTES], const struct principal *principal);
const char *principal_role_name(enum principal_role role);

/* Call before each request. The right `share` recalls and corrects what went to the token's recipients, also if it may not read
   that. */
static inline void principal_begins(struct principal *principal, bool corrects) {
    if (principal->withheld != 0) principal->scope.withheld = corrects ? 0 : principal->withheld;
}

/* The exit whose limits bind what the principal is shown in answers, as opposed to feeds and lists. */
enum policy_exit principal_exit(const struct principal *principal);

/* The output channel, labels and groups that a request asks for. principal_narrow reduces them to the principal's rights, and
   returns false if the principal may not use the channel. */
struct principal_view {
    enum policy_exit exit;
    unsigned *labels;
    struct scope *scope;
};
bool principal_narrow(const struct principal *principal, const struct principal_view *view) MUST_USE;

#endif
