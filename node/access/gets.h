/* gets: the kinds of data that a token, live client or hook gets only if an operator has given them by name (`--gets`). A firewall
   needs addresses, and not what the members say to each other. node/engine/holdings/blocking/sight.h applies them. Pure. */
#ifndef NODE_GETS_H
#define NODE_GETS_H

#include "crypto/bytes.h"

enum gets {
    GETS_DISCUSSIONS = 1, /* comments, objections and the posts of topics, with their files */
    GETS_TASKS = 2,
    GETS_ALERTS = 4,
    GETS_REQUESTS = 8,   /* requests for information, and what was written to answer them */
    GETS_PERSONAL = 16,  /* personal and police data, and what belongs to a person */
    GETS_PROTECTED = 32, /* the same about witnesses, victims and minors */
    GETS_HIDDEN = 64,    /* the objects of hidden groups */
};
#define GETS_COUNT 7
#define GETS_ALL   ((1u << GETS_COUNT) - 1)
#define GETS_WORDS "discussions, tasks, alerts, requests, personal-data, protected-persons, hidden-groups"

const char *gets_name(unsigned index);  /* of the kind 1 << index */
unsigned gets_named(struct bytes name); /* 0: no kind has this name */
/* Reads names with commas between them, or "none". False: a name is unknown. */
bool gets_parse(unsigned *out, struct bytes text) MUST_USE;
void gets_put(struct buf *out, unsigned gets, const char *separator);

#endif
