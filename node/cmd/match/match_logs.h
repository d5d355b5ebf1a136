/* match_logs: the logs of one `comity match`. With --follow, a file that was rotated away stays open beside the one that took its
   name, because its writer may go on for a while; and rotations are also noticed while the node is down. */
#ifndef NODE_MATCH_LOGS_H
#define NODE_MATCH_LOGS_H

#include "node/cmd/cli/client.h"
#include "node/cmd/match/match_place.h"

#include <limits.h>

#define MATCH_LOGS_MAX 512
#define MATCH_PAUSE_MS 250 /* between two looks at files that are followed */

struct match_log {
    struct match_input input;
    struct match_place place; /* with --remember */
    char name[PATH_MAX];      /* for hits: the path that was given, or the one that the file was renamed to */
    bool retired;             /* a later log in the list has taken over its path */
    uint64_t active_ms;       /* monotonic: when it was retired, or last had new lines */
};

/* Zero-initialise it, but for `follow`. */
struct match_logs {
    bool follow;
    struct match_log *list[MATCH_LOGS_MAX];
    size_t count;
};

/* As match_input_open; ERR_LIMIT. `path` is borrowed. */
enum err match_logs_add(struct match_logs *logs, const char *path) MUST_USE;
void match_logs_free(struct match_logs *logs);

/* Lets each log go on at its end, and appends the files that replaced some. A file that cannot be opened is tried again next time;
   returns its path, with errno, or null. */
const char *match_logs_again(struct match_logs *logs);

/* Closes retired logs that nobody writes to any more. All that they hold has been read. */
void match_logs_prune(struct match_logs *logs);

/* If the logs are followed and `outcome` says that the node went away: waits for it, connects again, and returns true. */
bool match_logs_await(struct match_logs *logs, struct client *client, enum outcome outcome);

#endif
