/* theft_rules: what a theft does to each kind of thing that the agency's nodes tell each other: facts of the memory, settings,
   common records and other work. Each kind has to say it: the compiler refuses a number in these enums that has no rule.

   A suspension never widens and never erases. So what only restricts, and what has had its effect elsewhere, is listed for a person
   and left alone. */
#ifndef NODE_THEFT_RULES_H
#define NODE_THEFT_RULES_H

#include "crypto/bytes.h"

/* What else a node sees of a sibling's work. The numbers are stored. */
enum sibling_work {
    WORK_CASE = 0,         /* a change of a case or its records */
    WORK_OBJECT = 1,       /* an object in the agency's name: also a correction, a comment, a sighting, or what it passes on */
    WORK_INTRODUCTION = 2, /* the agency has vouched for a partner, whom others may pin for that */
    WORK_ALERT_SEEN = 3,   /* a partner's alert counts as seen, so it is no matter any more */
    WORK_UNFOLLOWED = 4,   /* a group is no longer followed, so its expulsions no longer count */
    WORK_UNROUTED = 5,     /* entries have left a routing table, so a wider entry gets their hosts */
    WORK_TAG = 6,          /* a private tag was written or removed */
    WORK_UNCLAIMED = 7,    /* a constituent has lost claims or was removed, so another gets its hosts, or nobody */
    WORK_GUEST_GONE = 8,   /* a guest was removed, so no recall reaches it */
    WORK_END
};

enum theft_fate {
    THEFT_REVIEW,   /* it stays, and is listed; also a kind that only a later release knows */
    THEFT_SUSPENDS, /* it is replaced by its suspended form (decisions.h) */
    THEFT_GRANT,    /* suspensions.h takes it back, or it is part of that mechanism */
    THEFT_HARMLESS  /* a record of what happened, which gives nobody a right */
};

/* Appends the suspended form of a decision, which wins over it at every node; of a suspended one, that one itself. False: the
   decision only restricts. */
typedef bool theft_suspend(struct buf *out, struct bytes value);

struct theft_rule {
    enum theft_fate fate;
    const char *kind, *command; /* for `comity grant list`: its name there, and the command that shows such things */
    theft_suspend *suspend;
    bool named; /* a setting whose key is its name */
};

struct theft_rule theft_rule_of_fact(unsigned kind);
struct theft_rule theft_rule_of_setting(unsigned kind);
struct theft_rule theft_rule_of_record(unsigned kind);
struct theft_rule theft_rule_of_work(unsigned kind);

#endif
