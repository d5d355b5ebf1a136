/* publish_validate: validates foreign STIX objects before they are published. An invalid object is published unchanged and counted,
   unless the operator asked to refuse it. */
#ifndef NODE_PUBLISH_VALIDATE_H
#define NODE_PUBLISH_VALIDATE_H

#include "node/cmd/publish/publish_report.h"

/* Validates a STIX object before it is published. Returns false, with a reason, if the object is refused. Objects that Comity built
   from lists, tables and MISP events are not checked. */
bool publish_validate(struct work *work, const struct item *item, const struct intake_place *place,
                      char reason[static STIXCHECK_REASON_BYTES]);

#endif
