/* portal: the process that shows constituents their hosts (node/apps/victims/engine/constituents/links.h). It is the one part of a
   node that is meant to face the Internet without a login. So it has its own port and key, and nothing of the console. It opens no
   file and no connection, and the engine answers it two requests, each only for a valid link.

   Its settings are a struct web_settings. One thread serves all connections, so the engine has one request of it at a time.
   portal.c starts and ends it, and portal_http.c answers. */
#ifndef NODE_PORTAL_H
#define NODE_PORTAL_H

#include "node/client/link_pool.h"
#include "node/config/config.h"
#include "node/web/web_identity.h"
#include "node/web/web_limiter.h"
#include "node/web/web_socket.h"

#include <microhttpd.h>

struct portal {
    struct proc_child child;
    struct link_pool links;
    char *certificate, *key; /* PEM; the key is in guarded memory */
    struct web_door *door;
    struct web_client clients[WEB_CLIENTS_MAX];
    size_t held; /* bytes of the answers that are on their way */
    struct MHD_Daemon *daemon;
};

int portal_main(int parent_fd);
/* For the parent: reads the files that the configuration names. Without them it keeps a self-signed certificate in DIR, apart
   from the console's. */
enum err portal_identity(const char *dir, const struct config *config, struct buf *certificate, struct buf *key,
                         char problem[static WEB_IDENTITY_PROBLEM_MAX]);

/* Null: the server does not start. */
struct MHD_Daemon *portal_http_start(struct portal *portal, int listener);

#endif
