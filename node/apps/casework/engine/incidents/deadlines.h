/* deadlines: who owes which step of an incident by when. A *regime* is a file of rules, such as nis2.yaml beside this file:

       final: {after: notification, within: 1 month, or: progress}

   A rule's clock starts when each step of `after` has happened for the first time, so a revised report restarts none. Hours are
   hours, whatever summer time does. A month ends on the same date and at the same time in UTC, or on the month's last day
   (Regulation 1182/71, Article 3). Weekends extend nothing. Pure. */
#ifndef NODE_DEADLINES_H
#define NODE_DEADLINES_H

#include "gossip/codec/schema.h"
#include "node/formats/yaml/yaml_tree.h"

#define DEADLINES_FOLDER    "deadlines" /* of DIR; it has NAME.yaml for each regime */
#define DEADLINE_RULES_MAX  16
#define STEP_NAME_BYTES_MAX 32

/* Steps that need no rule. */
#define STEP_AWARE    "aware"    /* the constituent has noticed the incident */
#define STEP_ABROAD   "abroad"   /* it has turned out that other countries may be concerned */
#define STEP_HANDLED  "handled"  /* it is over */
#define STEP_NOTICE   "notice"   /* other states were told */
#define STEP_REFERRAL "referral" /* the police were given the case */

struct deadline_rule {
    struct bytes step, instead; /* `instead`: another step that does as well; may be empty */
    struct bytes after;         /* steps, with commas between them */
    uint64_t within_ms, months; /* both 0: it is owed at once, and never late */
    bool ours;                  /* this agency owes it, and not the constituent */
};
SCHEMA_FOR(deadline_rule);

struct deadline_rules {
    struct deadline_rule list[DEADLINE_RULES_MAX];
    size_t count;
};
SCHEMA_FOR(deadline_rules);

bool step_name_good(struct bytes name);
/* Gets the next step that can be entered under these rules. *at is 0 at the start. */
bool deadline_step_next(const struct deadline_rules *rules, size_t *at, struct bytes *out);

/* Appends the encoded rules of a file. ERR_SYNTAX, ERR_TOO_BIG: `message` has the line and the fault. ERR_MEMORY. */
enum err deadlines_parse(struct buf *out, struct bytes yaml, const char *file_name, char message[static YAML_TREE_ERROR_MAX]);
/* The name of the shipped regime with this number, and its file. Null: there are no more. */
const char *deadlines_shipped(size_t index, struct bytes *yaml);

enum duty_state { DUTY_WAITING, DUTY_OWED, DUTY_OVERDUE, DUTY_DONE, DUTY_LATE };
const char *duty_state_name(enum duty_state state);

/* One rule, applied to one incident. Times that do not exist are 0. */
struct duty {
    const struct deadline_rule *rule;
    enum duty_state state;
    uint64_t began_ms, due_ms, done_ms;
    bool at_once; /* the rule has no period, so `due_ms` is `began_ms` */
};
static inline bool duty_open(const struct duty *duty) { return duty->state == DUTY_OWED || duty->state == DUTY_OVERDUE; }

/* When did this step first happen? 0: it has not. */
typedef uint64_t step_first(const void *context, struct bytes step);
struct duty duty_of(const struct deadline_rule *rule, step_first *first, const void *context, uint64_t now_ms);

#endif
