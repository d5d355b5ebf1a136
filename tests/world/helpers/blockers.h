/* blockers: indicators as stories about verdicts need them, and a consumer that keeps a blocklist by asking for its changes. */
#ifndef TESTS_BLOCKERS_H
#define TESTS_BLOCKERS_H

#include "node/client/link.h"
#include "node/control/requests_objects.h"
#include "tests/world/helpers/askers.h"

#define BLOCKER_VALUES_MAX 4096

/* An indicator of a name, or of an IPv4 address or network. */
struct said {
    unsigned id; /* makes its id */
    const char *value;
    const char *more;    /* further members, each after a comma; may be null */
    const char *how;     /* options of `comity publish`; null: TLP:GREEN to all */
    uint64_t starts_ms;  /* from now; 0: it is in force */
    uint64_t expires_ms; /* from now; 0: never */
};
#define SAID_BENIGN  ",\"indicator_types\":[\"benign\"]"
#define SAID_REVOKED ",\"revoked\":true"
/* Publishes it, modified now, and lets it arrive. */
void said_publish(struct world *world, size_t node, struct said said);
const char *said_id(unsigned id); /* valid until the next call */

/* Sends a request that has to succeed, and visits each frame before the last. Decodes the last into question->told, if set. */
void asker_exchange(struct asker *asker, const struct link_question *question);

/* Zero-initialise. */
struct blocker {
    struct told_blocklist told; /* the last reply */
    size_t count;
    struct {
        uint64_t key;
        char value[64];
    } values[BLOCKER_VALUES_MAX];
};
/* Applies the changes since the blocker's position. Fails if a value is added twice, or one is removed that it lacks. */
void blocker_follow(struct blocker *blocker, struct asker *asker);
bool blocker_has(const struct blocker *blocker, const char *value);

#endif
