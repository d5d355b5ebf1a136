/* notifications: a national team has 5,000 infected hosts, and each member must get its own. The team's node splits the rows by
   its routing table (notify_run.c), and seals each member's as objects for that member alone (formats/affected/finding_part.h).
   Together they are one *notification*, whose number each part carries; the register has only its head. A member reads and marks
   its rows (finding_rows.c), and its answers (finding_states.h) make the sender's table (notification_list.c). The member's index
   (finding_index.h) groups the rows by host and problem.

   This file: which parts are stored, so that nothing has to search the store. Each part has a row under its cursor, and memory
   has each notification's totals. Release 0.5.0 stored parts as plain objects, so one pass after the upgrade makes their rows. */
#ifndef NODE_NOTIFICATIONS_H
#define NODE_NOTIFICATIONS_H

#include "node/base/hashtable.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"

struct part_row {
    uint8_t author[AGENCY_ID_BYTES], to[AGENCY_ID_BYTES];
    uint64_t number; /* of its notification */
    uint64_t mark;   /* part_mark */
    uint64_t count;  /* of its rows */
    uint64_t types;  /* a bit for each of finding_types */
    uint64_t arrived_ms, until_ms;
    struct secrecy least; /* its label and group */
};
SCHEMA_FOR(part_row);

struct finding_counts {
    uint64_t rows, received, handled, not_ours;
};

struct notification {
    uint64_t key; /* notification_key */
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t number;
    uint64_t first, last; /* the cursors of its parts lie between these */
    uint64_t arrived_ms, until_ms, types;
    struct secrecy least;
    struct finding_counts all, own; /* `own`: of the rows for this agency */
    struct finding_news {           /* the rows for this agency whose host and problem were new or returned (finding_index.h) */
        uint64_t count, returned, open, last_ms;
    } news;
    uint64_t own_ms;     /* of this agency's last answer */
    struct buf disowned; /* of an own one: a struct member_counts for each member that has said "not ours" */
    bool stale;          /* parts or answers have come or gone since they were counted */
};

struct notifications {
    struct hashtable table;      /* struct notification */
    uint64_t count_ms;           /* monotonic time of the next counting; 0: none is due */
    bool counted;                /* since the start, so the marks are known */
    const struct client *sender; /* whose notification is under way; null: nobody's */
    uint64_t sender_ms;          /* monotonic time of its last request */
};
MODULE_STATE(notifications);

uint64_t notification_key(const struct engine *engine, const uint8_t *author, uint64_t number);
/* Stands for one part as its recipient has it, so that no other agency's answer can name it. */
uint64_t part_mark(const struct engine *engine, const uint8_t *to, struct bytes id);
void notification_touch(struct engine *engine, uint64_t key);

/* Brings the totals up to date. Call it in a request before reading the table. */
enum err notifications_count(struct engine *engine);

struct member_counts {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct finding_counts counts;
    uint64_t disowned_ms; /* of its last "not ours" */
};
/* Appends a struct member_counts for each recipient. */
enum err notification_members(struct engine *engine, const struct notification *notification, struct buf *out);

/* Visits the rows of the parts from this cursor on, up to `last`. */
typedef bool part_visit(void *context, uint64_t cursor, const struct part_row *part); /* false: enough */
enum err parts_each(struct engine *engine, uint64_t first, uint64_t last, part_visit *visit, void *context);

enum err notifications_load(struct engine *engine);
void notifications_free(struct engine *engine);
struct object_view;
/* For an item that was stored before this module was (migrations/passes.h). */
void notifications_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view);
void notifications_work(struct engine *engine);
void notifications_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void notifications_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
memory_handler notifications_recalled;
void notifications_matters(struct engine *engine, const struct matter_visitor *visitor); /* finding_matters.c */

#endif
