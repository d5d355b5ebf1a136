/* access_files: the files in DIR that say who may use the node's services. Each line begins with a name and has tab-separated
   fields. Lines received from the agency's other nodes (node/engine/sharing/siblings/shared_access.h) are in the same files, each
   after the comment ACCESS_ELSEWHERE. Commands and the engine change these files, one at a time. */
#ifndef NODE_ACCESS_FILES_H
#define NODE_ACCESS_FILES_H

#include "crypto/bytes.h"

#define ACCESS_LOCK      "access.lock" /* the lock file (flock) in the node's directory */
#define ACCESS_ELSEWHERE "# from another node of this agency:"

/* The files that grant access to the node, followed by other kinds of data that the agency's nodes share in the same way. These
   numbers are sent to other nodes; never reuse one. A new file needs a row in access_files.c. */
enum access_file {
    ACCESS_TOKENS = 1,
    ACCESS_CLIENTS = 2,
    ACCESS_USERS = 3,
    ACCESS_RIGHTS = 4,
    ACCESS_CONSTITUENTS = 5,
    ACCESS_GUESTS = 6,
    ACCESS_FILE_END,
    /* not files: this agency's word on an agreement, its place in a group, and a group's link
       (node/engine/sharing/siblings/bonds.h) */
    ACCESS_AGREEMENT = 120,
    ACCESS_GROUP = 121,
    ACCESS_GROUP_LINK = 122,
    ACCESS_PROFILE = 123,    /* not a file: this agency's profile in a group (node/engine/sharing/siblings/profile_grants.h) */
    ACCESS_CASE_LABEL = 124, /* not a file: the lowered label of a case or record (node/engine/sharing/siblings/case_grants.h) */
    ACCESS_DEED =
        /* not a file, and no grant: what a console user did that cannot be taken back (node/engine/sharing/siblings/descent.h) */
    125,
    ACCESS_LISTING =
        /* not a file: the kind of grant for a case that is listed for hit/no-hit (node/engine/sharing/siblings/case_grants.h) */
    126,
    /* not a file: the kind of grant under which the pinning of a partner is recorded (node/engine/sharing/siblings/origins.h) */
    ACCESS_PIN = 127,
    ACCESS_SUBSCRIPTION = 128, /* the definitions of subscriptions (node/engine/serving/query/subscription_share.c) */
    ACCESS_TAKER = 129,        /* not a file: the record of which node of the agency holds a subscription's valid read position */
    ACCESS_HELD = 130,         /* decisions about quarantined values (node/engine/serving/query/held_share.c) */
    ACCESS_MATTER = 131, /* data shared among the agency's nodes: which matters were acknowledged (node/engine/serving/matters/) */
    ACCESS_POLICY = 132, /* the policy file (node/engine/sharing/siblings/shared_policy.c) */
    /* not a file: which of the agency's nodes have all objects (node/engine/base/policy/completeness.h) */
    ACCESS_HISTORY = 133,
    /* data shared among the agency's nodes: evidence holds, which are court orders to keep objects
       (node/engine/law/evidence/hold_share.c) */
    ACCESS_HOLD = 134,
    /* data shared among the agency's nodes: which partners were pinned on an introduction and have not been accepted by a person
       (node/engine/sharing/trust/trust_pins.c) */
    ACCESS_LIMIT = 135,
    ACCESS_SUSPENDED = 136, /* grants of access that are suspended (node/engine/sharing/siblings/suspensions.c) */
    /* not a file: the record of which of the agency's nodes has reviewed the grants that a stolen node made */
    ACCESS_STOLEN = 137,
    ACCESS_FACTOR = 138,      /* the secrets of users' one-time codes (node/engine/operation/accounts/factors.h) */
    ACCESS_ANSWERER = 139,    /* not a file: the node that answers hit/no-hit questions (node/apps/hits/engine/answerer.h) */
    ACCESS_NEVER_BLOCK = 145, /* an entry of the never-block list (node/engine/sharing/siblings/shared_neverblock.h) */
    ACCESS_STANDING = 150,    /* not a file: a partner's standing (node/engine/sharing/siblings/standings.h) */
    ACCESS_FOLLOW = 160,      /* not a file: the decision to follow a group (node/engine/base/policy/follows.h) */
    ACCESS_ROUTES = 161,      /* not a file: a part of a routing table (node/apps/victims/engine/routing/route_grants.h) */
    ACCESS_CONSTITUENT = 162, /* not a file: one row of the table (node/apps/victims/engine/constituents/constituent_grants.h) */
    ACCESS_MAILER = 163,      /* not a file: the node that mails the constituents (node/apps/victims/engine/constituents/links.h) */
    ACCESS_OFFER = 170, /* not a file: what this agency offers to a group's blind questions (node/apps/hits/engine/offers.h) */
    ACCESS_PLAIN_END
};

struct access_kind {
    const char *name; /* the file's name in the node's directory */
    size_t bytes_max;
    unsigned key_fields; /* the number of leading fields that identify a line; the others may change */
    bool second_once;    /* each line of this access file must have a different value in its second field */
};
/* Describes an access file by its number; null if only a later version of Comity knows it. */
const struct access_kind *access_kind(uint64_t file);

/* Locks all access files. A caller that reads a file in order to rewrite it holds this lock meanwhile. Without `wait`, returns
   ERR_BUSY if the lock is taken. Release it with access_let_go, which may be called more than once. */
enum err access_hold(int *fd, const char *dir, bool wait);
void access_let_go(int *fd);

/* Takes the next line off `text`, the contents of an access file; false at the end. *elsewhere: the line was received from another
   node of the agency. */
bool access_next(struct bytes *line, bool *elsewhere, struct bytes *text);
/* Returns the line's first `fields` fields, with the tabs between them. */
struct bytes access_key(struct bytes line, unsigned fields);
/* True if all of this name's lines in the access file `text` were received from other nodes of the agency. */
bool access_is_elsewhere(struct bytes text, struct bytes name);
/* Appends the access file `text` without the lines of `name`; a null name keeps all lines. Comments are kept. */
void access_without(struct buf *out, struct bytes text, struct bytes name);

#endif
