/* status_ask: a person's status (node/engine/holdings/own_records/person_status.h) together with the open requests about the
   record. */
#ifndef NODE_STATUS_ASK_H
#define NODE_STATUS_ASK_H

#include "node/engine/holdings/own_records/person_status.h"

struct client;

/* Like status_of, for an object that is shown to this client. */
void status_for(struct person_status *out, const struct sight *sight, const struct client *client, const struct item *item,
                const uint8_t author[static AGENCY_ID_BYTES]);

#endif
