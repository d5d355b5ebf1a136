/* user_jobs: what people do at an agency, each with the role, label and rights that it takes. A job only fills these in when an
   account is made or changed: the account does not remember it, so it gains nothing when a job does. Pure. */
#ifndef NODE_USER_JOBS_H
#define NODE_USER_JOBS_H

#include "node/access/user_rights.h"
#include "node/access/users.h"

struct user_job {
    const char *name; /* null ends the table. The console has the texts users.job.NAME and users.duties.NAME */
    enum user_role role;
    enum tlp label;
    unsigned rights;
};
extern const struct user_job user_jobs[];

#define USER_JOBS_WORDS "reading, analysis, casework, warning, privacy, supervision or node"

/* Reads names with commas between them, and gives all that these jobs take together. False: a name is unknown. */
bool user_jobs_parse(struct user_job *out, struct bytes text) MUST_USE;

#endif
