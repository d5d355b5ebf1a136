/* requests: the table of all requests of the control socket. */
#ifndef NODE_REQUESTS_H
#define NODE_REQUESTS_H

#include "node/engine/base/runtime/request.h"

const struct request *requests_all(void); /* the core's and the applications'; a row of type 0 ends the table */

#endif
