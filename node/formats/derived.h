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
/* id of the rule that refuses an item that reveals something stored under a stricter label. Only the engine checks it. The user can
   override it by declaring (--own-source) that the information also came from another source. */
#define DERIVED_HELD         "derived.held"
#define DERIVED_OWN_SOURCE   "derived.own-source" /* no refusal: the item goes only because its sender has named a source */
#define DERIVED_REASON_BYTES 400

struct derived {
    /* the options with which the input will be converted for publishing; only format, labels and sizes are used here */
    struct intake_options options;
    struct prescan prescan;
    struct strictest strictest;
    /* parser that reads the whole input once before publishing, to find what the input marks more strictly */
    struct intake *intake;
    struct intake *probe; /* parser of the input's first bytes, while derived_begin finds their format */
    bool sheets;          /* the input is a workbook */
    bool unlabelled;      /* the input is a table without a column for labels */
    /* the input's objects may have different labels, so their values are checked too, not only their references */
    bool values;
    /* an object of the input may mention an object or value that the same input marks more strictly, so each object must be checked
       with derived_refuses */
    bool active;
    /* the input is too large for the check for more strictly marked objects and values, so none of it may be published */
    bool full;
    /* The full pass is put off, so no reference is known to lead inside the input. That matters only if the node holds the object
       under a stricter label; the engine then asks for the item again (CONTROL_ITEM_EARLY). */
    bool put_off;
    bool bare;         /* no container of the input has a label or a mark to hand on (derived_containers_look) */
    struct buf packed; /* scratch for derived_refuses */
};

void derived_free(struct derived *derived);

/* Prepares to check a new input for objects that mention something with a stricter label, and discards the state of the previous
   input. `head`: the input's first bytes (all of it, or at least 64 KB). Fails with ERR_MEMORY. */
enum err derived_begin(struct derived *derived, const struct intake_options *options, struct bytes head);
/* True if the input's format allows a quick scan for labels (derived_prescan). If not, skip that scan and call
   derived_wants_full_pass at once. */
bool derived_wants_prescan(const struct derived *derived);
/* Feeds the next piece of the input to the quick scan for labels and references, and returns how many bytes are done, as
   prescan_feed does. Call it until the whole input is scanned. */
size_t derived_prescan(struct derived *derived, struct bytes window, bool last);
/* True if the quick scan of the input was not enough to rule out that an object mentions a more strictly labelled one. The caller
   must then pass the whole input through derived_feed and derived_finish before publishing. */
bool derived_wants_full_pass(struct derived *derived);
/* Call instead of making the full pass that derived_wants_full_pass has asked for. True: all objects have one label, so none can be
   refused for what the input says, and the pass may wait until the engine needs it. */
bool derived_put_off(struct derived *derived);
/* derived_feed and derived_finish parse the whole input once before it is published, to find what it marks more strictly. They work
   like intake_feed and intake_finish, but report no objects and skip bad ones. The caller must handle an error only if it is
   ERR_MEMORY, or if derived->full is set (the input is too large to check); any other error is a fault in the input, which
   publishing will report. */
enum err derived_feed(struct derived *derived, struct bytes chunk);
enum err derived_finish(struct derived *derived);

/* After derived_put_off. If the input has no label, its containers may still have other marks, such as PAP, in more forms than a
   quick scan knows. This parses the containers alone, and so may spare all other objects a second reading. */
void derived_containers_look(struct derived *derived, struct intake_input input);
/* True if the input may contain a STIX container, such as a report, that hands a label or mark on to the objects in its
   object_refs. The result is meant for intake_options.containers. */
bool derived_containers(const struct derived *derived);

/* Checks whether the item mentions something that the same input marks more strictly. Returns the rule that refuses the item, or
   null. The item's references, if any, are written to `out` in the form in which they are sent to the engine after the item
   (protocol.h). An unreadable item passes here, because the engine makes the same check. `place` may list the references
   already. */
const char *derived_refuses(struct derived *derived, const struct item *item, const struct intake_place *place, struct buf *out,
                            char reason[static DERIVED_REASON_BYTES]);

#endif
