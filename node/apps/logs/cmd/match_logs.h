/* match_logs: the logs of one `comity match`. With --follow, a file that was rotated away stays open beside the one that took its
   name, because its writer may go on for a while; and rotations are also noticed while the node is down. */
#ifndef NODE_MATCH_LOGS_H
#define NODE_MATCH_LOGS_H

#include "node/cmd/cli/client.h"
#include "node/apps/logs/cmd/match_place.h"

#include <limits.h>

#define MATCH_LOGS_MAX 512
#define MATCH_PAUSE_MS 250 /* interval for polling the log files with --follow */

struct match_log {
    struct match_input input;
    struct match_place place; /* how far the log has been read; used only with --remember */
    char name[PATH_MAX];      /* the name printed with matches: the path that was given, or the one that the file was renamed to */
    bool retired;             /* the file was rotated away: a later log in the list now has its path */
    uint64_t active_ms;       /* when the file was rotated away or last had new lines (monotonic clock) */
};

/* The log files of one `comity match`. Set `follow` and `encoding`, and zero the rest. */
struct match_logs {
    bool follow;
    const char *encoding; /* may be null */
    struct match_log *list[MATCH_LOGS_MAX];
    size_t count;
};

/* Opens one more log file; `path` is not copied. Fails like match_input_open, or with ERR_LIMIT if there are too many. */
enum err match_logs_add(struct match_logs *logs, const char *path);
void match_logs_free(struct match_logs *logs);

/* Resumes each log at its end, and adds the new files of logs that were rotated. Returns null or, with errno set, the path of a
   file that cannot be opened; that file is tried again next time. */
const char *match_logs_again(struct match_logs *logs);

/* Closes rotated log files that have been read to the end and that nobody writes to any more. */
void match_logs_prune(struct match_logs *logs);

/* If the logs are followed and `outcome` says that the node went away: waits for it, connects again, and returns true. */
bool match_logs_await(struct match_logs *logs, struct client *client, enum outcome outcome);

#endif
