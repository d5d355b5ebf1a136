/* certificate_matters: open matters for a web certificate that tools refuse or should not trust, and for a node of this agency
   whose prekey is old. expiries.h has the certificates that end. */
#ifndef NODE_CERTIFICATE_MATTERS_H
#define NODE_CERTIFICATE_MATTERS_H

#include "node/control/matter.h"

struct engine;

void certificate_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
