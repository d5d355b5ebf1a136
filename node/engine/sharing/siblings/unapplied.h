/* unapplied: a sibling's change that this node could not apply. The node says so in a matter, fails closed
   (node/engine/base/policy/barred.h), and tries again every minute.

   A1 restricts a token, and A2 cannot write its file of tokens. A2 then refuses that token until it can. Or A1 suspends a partner,
   and A2 has no room for the record. A2 then sends no objects: they wait in its outbox, and recalls go on. */
#ifndef NODE_UNAPPLIED_H
#define NODE_UNAPPLIED_H

#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/sharing/siblings/origins.h"

/* What has become of a sibling's policy.yaml. */
enum policy_fate {
    POLICY_APPLIED,    /* or passed over, because this node has a policy of its own */
    POLICY_UNWRITTEN,  /* it is in force all the same */
    POLICY_UNCOMPARED, /* the file here cannot be read, and may be such an own one. No objects are sent */
    POLICY_INVALID     /* no objects are sent */
};

struct unapplied {
    enum policy_fate policy;
    enum err policy_err;
    enum err file_err; /* why changes are not in the access files; OK: they all are */
    enum access_file file;
    uint64_t locked_ms;  /* monotonic: since when a command holds the lock on those files; 0: none does */
    enum err record_err; /* why a common record was not taken; OK: all were */
    /* One of those records, which is tried again, and where it came from. Empty: the node has started with a full table. */
    struct buf record;
    struct origin origin;
    bool asked;                  /* it was taken, and the siblings were asked for the others */
    uint64_t since_ms, retry_ms; /* by the wall clock, and monotonic */
};
MODULE_STATE(unapplied);

/* Call after each attempt to write the siblings' changes into the access files, with its error. Returns the files whose barred
   lines have changed, one bit for each. */
unsigned unapplied_files_note(struct engine *engine, enum err err);
/* Call after each look for a sibling's policy. */
void unapplied_policy_note(struct engine *engine, enum policy_fate fate, enum err err);
/* Call with the result of common_record_take for a sibling's record. */
void unapplied_record_note(struct engine *engine, struct bytes record, const struct origin *origin, enum err err);

/* shared_policy.c: appends the sibling's policy that counts in place of the file here. False: the file counts. */
bool policy_unwritten(const struct engine *engine, struct buf *out);

enum err unapplied_load(struct engine *engine);
void unapplied_free(struct engine *engine);
void unapplied_work(struct engine *engine);
void unapplied_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
