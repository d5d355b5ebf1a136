/* web_route: addresses of the web process that an application answers. */
#ifndef NODE_WEB_ROUTE_H
#define NODE_WEB_ROUTE_H

#include "node/web/web_state.h"

struct web_route {
    /* Asked for every request that is not for the core's own addresses. Of several routes that take it, the last one gets it. */
    bool (*takes)(const struct web_request *request);
    enum MHD_Result (*handle)(struct web_request *request);
    /* Either the server admits a token that may read by this route. With `foreign_api` it follows another product's API, and
       gets bodies; without, it gets GET and HEAD alone. */
    enum token_route by_token;
    bool foreign_api;
    /* Or the route knows its users itself, and takes each piece of a body, or sets `refused`. */
    void (*body_take)(struct web_request *request, struct bytes piece);
    void (*prepare)(void); /* called before the sandbox is entered; may be null */
    /* Or the route is on the guests' port, and on no other (guest_call.h). This says how large a body it takes. */
    size_t (*guest_body_max)(const struct web_request *request);
};

#endif
