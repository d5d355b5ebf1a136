/* site: a node's web process as a function of a request. The routes, tokens and handlers are the real ones, and ask the node's
   engine; libmicrohttpd is replaced, so there is no socket, no TLS and no thread. */
#ifndef TESTS_HISTORIES_SITE_H
#define TESTS_HISTORIES_SITE_H

#include "tests/world/parts.h"

struct site_answer {
    unsigned status;
    struct buf body;   /* with a zero behind it */
    char position[64]; /* X-Comity-Position, or X-TAXII-Date-Added-Last */
};

/* The arguments of a request; null: it has none of this name. */
struct site_query {
    const char *after, *subscription, *added_after;
};

/* GET of a path. Streams are not supported. */
void site_get(struct world_node *node, const char *token, const char *path, struct site_query query, struct site_answer *answer);

#endif
