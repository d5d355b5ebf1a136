/* policy_warninglists: which of MISP's warninglists the policy file enables for the never-block list (deploy/manual/POLICY.md 9).
   The core does not look at them. */
#ifndef GOSSIP_POLICY_WARNINGLISTS_H
#define GOSSIP_POLICY_WARNINGLISTS_H

#include <stddef.h>

#define POLICY_WARNINGLISTS_MAX       256
#define POLICY_WARNINGLIST_NAME_BYTES 64
#define POLICY_WARNINGLISTS_FOLDER    256 /* size of the buffer for the path of the warninglists' folder */

struct policy_warninglist {
    char name[POLICY_WARNINGLIST_NAME_BYTES]; /* the list's folder in misp-warninglists/lists: "microsoft" */
    bool refuses;                             /* true: matching values are never blocked; false: they are only flagged */
};

struct policy_warninglists {
    char folder[POLICY_WARNINGLISTS_FOLDER]; /* path of the folder with MISP's warninglists; "": none is set */
    /* use every MISP warninglist in the folder to flag matching values for review; lists that the policy file configures by name
       keep their own setting */
    bool all;
    struct policy_warninglist lists[POLICY_WARNINGLISTS_MAX];
    size_t count;
};

#endif
