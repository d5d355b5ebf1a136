/* shelves: lets the console's lists sort and filter the whole store without reading it. An analyst asks for B's TLP:AMBER URLs
   among 500,000 objects: the shelf for that author, label and kind has the ranges of cursors in which they stand. Subjects
   (node/formats/stix/subject.h) also have a slip each, with their date and names.

   All this is in memory, and is made in the background once a user has opened the console. It depends on the pages alone and may
   say too much, so whoever uses it reads each object, and asks the user's sight. */
#ifndef NODE_DOSSIERS_SHELVES_H
#define NODE_DOSSIERS_SHELVES_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/stix/subject.h"

/* What a person would call an object's kind, in the order of sorting. An object without a subject's class or a value is "other". */
enum shelf_kind {
    SHELF_ACTOR,
    SHELF_CAMPAIGN,
    SHELF_DOMAIN,
    SHELF_EMAIL,
    SHELF_HASH,
    SHELF_IP,
    SHELF_MALWARE,
    SHELF_RELATIONSHIP,
    SHELF_REMARK,
    SHELF_REPORT,
    SHELF_TECHNIQUE,
    SHELF_URL,
    SHELF_OTHER,
    SHELF_KIND_COUNT
};
const char *shelf_kind_name(enum shelf_kind kind);

/* Has no padding, since it is hashed and compared as bytes. */
struct shelf_name {
    uint8_t author[AGENCY_ID_BYTES];
    uint8_t tlp;
    uint8_t kind;   /* by which it is sorted: its class, or that of its first value */
    uint16_t kinds; /* by which it is found: a bit for that one, and for each other value's */
};
struct shelf_name shelf_name_of(const struct object_view *view);

struct shelf_run {
    uint64_t first, last;
};
struct shelf {
    struct shelf_name name;
    struct buf runs; /* of struct shelf_run, ascending */
};

/* One stored version of a subject. The attributes of a MISP event share a slip if they agree in author, label, title and date. */
struct slip {
    uint64_t key;         /* a keyed hash of all that, so it tells a reader nothing */
    uint64_t first, last; /* cursors */
    uint64_t date_ms;
    struct bytes names; /* folded: the title, a zero byte, then number and aliases */
    struct bytes event; /* its id, if it is a MISP event */
    uint32_t shelf;
    enum subject_class class;
};
uint64_t slip_key(struct engine *engine, const struct subject *subject, const struct jsontree *tree,
                  const struct object_view *view);

struct shelves {
    bool used;
    struct follow follow;
    uint64_t goal;              /* a list waits for the items up to this cursor */
    uint64_t end, end_since_ms; /* the store's end, and the monotonic time since which it is that */
    struct shelf *list;
    size_t count, capacity, recent;
    struct hashtable places; /* of the shelves, by their names */
    struct slip *slips;      /* by `first` */
    size_t slip_count, slip_capacity;
    struct hashtable events; /* of their slips, by key */
    struct arena texts;
    enum err err; /* ERR_MEMORY: something is missing, so it is made again for the next list */
};
MODULE_STATE(shelves);

/* Starts the making, since lists may be asked for soon. */
void shelves_wake(struct engine *engine);
/* Does some of the work itself. OK: the items up to this cursor are on the shelves. ERR_BUSY: not yet. ERR_MEMORY. */
enum err shelves_reach(struct engine *engine, uint64_t cursor);

void shelves_work(struct engine *engine);
bool shelves_busy(const struct engine *engine);
void shelves_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void shelves_free(struct engine *engine);

#endif
