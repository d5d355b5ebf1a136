/* requests: the table of all requests of the control socket. */
#ifndef NODE_REQUESTS_H
#define NODE_REQUESTS_H

#include "node/engine/runtime/request.h"

extern const struct request requests[]; /* ended by a row of type 0 */

#endif
