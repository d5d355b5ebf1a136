#include "node/access/user_jobs.h"

#include "node/base/fields.h"

#include <sys/param.h>

#define FOR_ANALYSIS    (RIGHTS_ACT | RIGHT_PASS_ON | RIGHT_TAGS | RIGHT_ASK)
#define FOR_RECORDS     (RIGHT_RECORDS | RIGHT_CASES | RIGHT_AMEND | RIGHT_GROUNDS)
#define FOR_CASEWORK    (FOR_ANALYSIS | FOR_RECORDS | RIGHT_EVIDENCE | RIGHT_CASE_EXPORT)
#define FOR_WARNING     (RIGHT_SHARE | RIGHT_CONSTITUENTS | RIGHT_ADVISE | RIGHT_ROUTES | RIGHT_TABLES)
#define FOR_PRIVACY     (RIGHT_RECORDS | RIGHT_PRIVACY)
#define FOR_SUPERVISION (RIGHT_RECORDS | RIGHT_EVIDENCE | RIGHT_HOLD | RIGHT_POLICY | RIGHT_SIGN | RIGHT_CONFIRM)
#define FOR_NODE                                                                                                                   \
    (RIGHT_DECIDE | RIGHT_GROUPS | RIGHT_ROUTES | RIGHT_PIN | RIGHT_JOIN | RIGHT_SUSPEND | RIGHT_POLICY | RIGHT_ACCOUNTS)
static_assert((RIGHTS_ALL & ~FOR_CASEWORK & ~FOR_WARNING & ~FOR_PRIVACY & ~FOR_SUPERVISION & ~FOR_NODE) == 0,
              "the jobs together reach every page: give a new right to a job");

const struct user_job user_jobs[] = {
    {"reading", USER_READER, TLP_AMBER, 0},
    {"analysis", USER_ANALYST, TLP_AMBER, FOR_ANALYSIS},
    {"casework", USER_ANALYST, TLP_AMBER, FOR_CASEWORK},
    {"warning", USER_ANALYST, TLP_AMBER, FOR_WARNING},
    {"privacy", USER_OFFICER, TLP_AMBER_STRICT, FOR_PRIVACY},
    {"supervision", USER_OFFICER, TLP_AMBER_STRICT, FOR_SUPERVISION},
    {"node", USER_OPERATOR, TLP_AMBER_STRICT, FOR_NODE},
    {},
};

bool user_jobs_parse(struct user_job *out, struct bytes text) {
    *out = user_jobs[0];
    do {
        const struct bytes name = fields_split(&text, ',');
        const struct user_job *job = user_jobs;
        while (job->name && !bytes_equal_text(name, job->name)) job++;
        if (!job->name) return false;
        *out = (struct user_job){job->name, MAX(out->role, job->role), MAX(out->label, job->label), out->rights | job->rights};
    } while (text.size > 0);
    return true;
}
