/* principal: the identity on whose behalf a control socket connection makes requests, and the most that it may see and do. The
   engine derives the principal from the process at the other end (as reported by the parent) and from its own reading of
   DIR/web.tokens, DIR/live.clients and the hooks. Labels, groups, exits and names in a request can only narrow these rights. */
#ifndef NODE_PRINCIPAL_H
#define NODE_PRINCIPAL_H

#include "gossip/policy/policy_facts.h"
#include "node/base/fields.h"
#include "node/control/scope.h"

/* Bit flags, so that a request can list all roles that may make it. */
enum principal_role {
    BY_LOGIN = 1,   /* a user of this machine at the command line: the node's own user, or root */
    BY_WEB = 2,     /* the web process for itself, */
    BY_TOKEN = 4,   /* and for the owner of a token */
    BY_LIVE = 8,    /* the process of the live feed for itself, */
    BY_CLIENT = 16, /* and for one of its clients */
    BY_HOOKS = 32,  /* the hook process for itself, */
    BY_HOOK = 64,   /* and for one hook */
    /* Console users, for whom the web process makes requests, by role (enum user_role, node/access/users.h). */
    BY_READER = 128,
    BY_ANALYST = 256,
    BY_OFFICER = 512,
    BY_OPERATOR = 1024,
    BY_NODE = 2048 /* somebody at another node of this agency (node/engine/nodes/questions.h) */
};
#define BY_OFFICERS (BY_OFFICER | BY_OPERATOR)
#define BY_ANALYSTS (BY_ANALYST | BY_OFFICERS)
#define BY_USERS    (BY_READER | BY_ANALYSTS)

#define PRINCIPAL_TEXT_BYTES (FIELDS_NAME_BYTES_MAX + 16)

struct principal {
    enum principal_role role;             /* 0: unknown here, may make no request */
    uint32_t login;                       /* BY_LOGIN: the user who logged in, even after sudo or su */
    char name[FIELDS_NAME_BYTES_MAX + 1]; /* of the token, client, hook or person */
    unsigned labels;                      /* labels that it may see: bits of enum tlp */
    unsigned group_labels;                /* labels that it may see when it requests only group objects */
    unsigned exits;                       /* exits that it may use: bits of enum policy_exit */
    struct scope scope;                   /* groups that it may see */
    uint64_t group_names; /* BY_TOKEN: the group_owner (node/engine/policy/group_names.h) that resolves its group names */
    uint64_t session;     /* a console user's session number (node/engine/policy/accounts.h) */
    bool writes;          /* it may publish and recall */
    enum tlp write_max;   /* if it writes: the strictest label of the objects that it may replace, even if it may read none */
};

/* A login principal has all rights. */
void principal_of_login(struct principal *out, uint32_t uid);

/* The principal's name in the ledger and the log: "login 1000", "token soc", "user anna", "web". */
void principal_text(char out[static PRINCIPAL_TEXT_BYTES], const struct principal *principal);
const char *principal_role_name(enum principal_role role);

/* The view that a request asks for. principal_narrow reduces it to the principal's rights, and returns false if the principal may
   not use this exit. */
struct principal_view {
    enum policy_exit exit;
    unsigned *labels;
    struct scope *scope;
};
#define PRINCIPAL_NOTHING "this client may see nothing by this exit"
bool principal_narrow(const struct principal *principal, const struct principal_view *view) MUST_USE;

#endif
