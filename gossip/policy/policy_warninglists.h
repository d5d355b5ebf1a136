/* policy_warninglists: which of MISP's warninglists the policy file enables for the never-block list (deploy/manual/POLICY.md 9).
   The core does not look at them. */
#ifndef GOSSIP_POLICY_WARNINGLISTS_H
#define GOSSIP_POLICY_WARNINGLISTS_H

#include <stdbool.h>
#include <stddef.h>

#define POLICY_WARNINGLISTS_MAX       256
#define POLICY_WARNINGLIST_NAME_BYTES 64
#define POLICY_WARNINGLISTS_FOLDER    256 /* bytes of its path */

struct policy_warninglist {
    char name[POLICY_WARNINGLIST_NAME_BYTES]; /* the list's folder in misp-warninglists/lists: "microsoft" */
    bool refuses;                             /* false: the list only flags values */
};

struct policy_warninglists {
    char folder[POLICY_WARNINGLISTS_FOLDER]; /* "": none */
    bool all;                                /* every list of the folder flags, unless it is named below */
    struct policy_warninglist lists[POLICY_WARNINGLISTS_MAX];
    size_t count;
};

#endif
