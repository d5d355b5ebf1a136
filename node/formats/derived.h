/* derived: checks whether an object of an input mentions, by a reference or a value, something that the same input marks more
   strictly. The position in the input does not matter: the input is examined before its first object is published, by a quick scan
   (prescan.h) and, if that is not enough, by an extra full pass. Also finds the references that the engine compares with the node's
   stored objects. Pure. */
#ifndef NODE_DERIVED_H
#define NODE_DERIVED_H

#include "node/formats/stix/prescan.h"
#include "node/formats/intake.h"
#include "node/formats/strictest.h"

/* id of the rule that refuses a reference to a more strictly marked object; the engine uses it too */
#define DERIVED_REFERENCE "derived.reference"
#define DERIVED_VALUE     "derived.value"
/* id of the rule that only the engine checks, against its stored objects; naming an own source overrides it */
#define DERIVED_HELD         "derived.held"
#define DERIVED_REASON_BYTES 400

struct derived {
    struct intake_options options; /* as for the intake that publishes; only format, labels and sizes are used */
    struct prescan prescan;
    struct strictest strictest;
    struct intake *intake; /* the intake of the extra pass */
    bool unlabelled;       /* the input is a table without a column for labels */
    bool values;           /* the input's labels may differ, so values are compared as well as references */
    bool active;           /* the input needs this check, so each object must pass derived_refuses */
    bool full;             /* the input exceeds the limits of this check, so none of it may be published */
};

void derived_free(struct derived *derived);

/* Starts a new input and discards the state of the previous one. `head`: its first bytes (all, or at least 64 KB). ERR_MEMORY. */
enum err derived_begin(struct derived *derived, const struct intake_options *options, struct bytes head) MUST_USE;
/* True if the prescan can help. If not, derived_wants_full_pass gives its answer at once. */
bool derived_wants_prescan(const struct derived *derived);
/* Like prescan_feed; call it for the whole input. */
size_t derived_prescan(struct derived *derived, struct bytes window, bool last);
/* True if the whole input must now be read with derived_feed and derived_finish. */
bool derived_wants_full_pass(struct derived *derived);
/* Like intake_feed and intake_finish, but objects are not reported and bad ones are skipped. An error is a fault in the input,
   which the publication will report, unless `full` is set or it is ERR_MEMORY. */
enum err derived_feed(struct derived *derived, struct bytes chunk) MUST_USE;
enum err derived_finish(struct derived *derived) MUST_USE;

/* True if an object of the input may refer to others by object_refs (intake_options.containers). */
bool derived_containers(const struct derived *derived);

/* Returns the rule that refuses the item, or null. The item's references, if any, go to `out` in the form in which they follow an
   item in protocol.h. An item that cannot be read passes here, because the engine makes the same check. */
const char *derived_refuses(struct derived *derived, const struct item *item, struct buf *out,
                            char reason[static DERIVED_REASON_BYTES]);

#endif
