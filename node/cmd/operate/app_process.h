/* app_process: a process that an application adds to the node. Its role has a line in the table of sandboxes. */
#ifndef NODE_APP_PROCESS_H
#define NODE_APP_PROCESS_H

#include "node/base/endpoint.h"
#include "node/base/log.h"
#include "node/base/role.h"
#include "node/cmd/cli/command.h"
#include "node/config/config.h"

struct app_process {
    enum role role;
    /* In the parent: appends the first frame that the process reads, which is wiped afterwards. Nothing: it is not started. */
    enum outcome (*settings)(const struct invocation *invocation, const struct config *config, enum log_level level,
                             struct buf *out);
    int (*main)(int parent_fd);
};

/* A process gets literal addresses only: the first one that the name stands for. `what` is the setting's name. */
enum outcome listen_resolve(const struct invocation *invocation, const char *what, const char *listen,
                            char out[static ENDPOINT_BYTES_MAX]);

#endif
