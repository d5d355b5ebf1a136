/* requests: the table of all requests of the control socket. */
#ifndef NODE_REQUESTS_H
#define NODE_REQUESTS_H

#include "node/engine/runtime/request.h"

extern const struct request requests[]; /* all control socket requests; a row of type 0 ends the table */

#endif
