/* derived: checks whether an object of an input mentions, by a reference or a value, something that the same input marks more
   strictly. The position in the input does not matter: the input is examined before its first object is published, by a quick scan
   (glance.h) and, if that is not enough, by an extra full pass. Also finds the references that the engine compares with the node's
   stored objects. Pure. */
#ifndef NODE_DERIVED_H
#define NODE_DERIVED_H

#include "node/formats/stix/glance.h"
#include "node/formats/intake.h"
#include "node/formats/strictest.h"

#define DERIVED_REFERENCE    "derived.reference" /* the rules, also of the engine */
#define DERIVED_VALUE        "derived.value"
#define DERIVED_HELD         "derived.held" /* of the engine alone: a word on the source answers it */
#define DERIVED_REASON_BYTES 400

struct references;

struct derived {
    struct intake_options options; /* as for the intake that publishes; only format, labels and sizes are used */
    struct glance glance;
    struct strictest strictest;
    struct references *references;
    struct intake *intake; /* of the first reading */
    bool unlabelled;       /* a table without a column for labels */
    bool values;           /* labels may differ */
    bool active;           /* objects are looked at one by one */
    bool full;             /* there was more than can be remembered: nothing of the input may be published */
};

void derived_free(struct derived *derived);

/* Starts a new input and discards the state of the previous one. `head`: its first bytes (all, or at least 64 KB). ERR_MEMORY. */
enum err derived_begin(struct derived *derived, const struct intake_options *options, struct bytes head) MUST_USE;
/* Is the quick look of use? Else derived_reads tells at once. */
bool derived_glances(const struct derived *derived);
/* As glance_look, over the whole input. */
size_t derived_look(struct derived *derived, struct bytes window, bool last);
/* Has all of the input to be read now, by derived_feed and derived_finish? */
bool derived_reads(struct derived *derived);
/* As intake_feed and intake_finish, but no object is told of, and bad ones are passed over. An error is the input's,
   which the publication tells of, unless `full` is set or it is ERR_MEMORY. */
enum err derived_feed(struct derived *derived, struct bytes chunk) MUST_USE;
enum err derived_finish(struct derived *derived) MUST_USE;

/* Can an object of the input have others that it refers to by object_refs (intake_options.containers)? */
bool derived_containers(const struct derived *derived);

/* Returns the rule that refuses the item, or null. The item's references, if any, go to `out` in the form in which they follow an
   item in protocol.h. An item that cannot be read passes here, because the engine makes the same check. */
const char *derived_refuses(struct derived *derived, const struct item *item, struct buf *out,
                            char reason[static DERIVED_REASON_BYTES]);

#endif
