/* edited_policy: an operator limits a partner in policy.yaml, and publishes before `comity reload`. The file's restrictions already
   bind whatever goes to another agency or over a one-way link: policy_decide asks both the running policy and this one. What the
   file newly allows waits for the reload, and so does what it would erase. A file that is missing, empty or invalid forbids
   nothing. */
#ifndef NODE_EDITED_POLICY_H
#define NODE_EDITED_POLICY_H

#include "gossip/policy/policy_facts.h"
#include "node/engine/base/runtime/state.h"

struct edited_policy {
    struct buf text;                 /* the file at the last look; empty if it was the one in force */
    struct policy_settings settings; /* stay after `valid` has ended, for facts that point to them */
    bool valid;
    uint64_t questions, looked_ms; /* the count of requests and the monotonic time at the last look */
    bool changed;                  /* since node/engine/serving/tools/reload.c last cleared this */
    bool arrived;                  /* another node of this agency has sent the file, so it needs no reload by a person */
};
MODULE_STATE(edited_policy);

void edited_policy_free(struct engine *engine);
/* Null: there is no such file. Reads the file once for each request, and otherwise once a second. */
const struct policy_settings *edited_policy_look(struct engine *engine);

#endif
