/* notice: tells other states of an incident, without its victim (own_records/victim.h). The engine only drafts it, from the sector,
   the type, the time, the countries, a typed text and chosen values. The client shows the draft, publishes it as the alert that it
   is, and enters the step. So it is sealed, confirmed and recalled like any alert, and a break in between leaves it owed. */
#ifndef NODE_NOTICE_H
#define NODE_NOTICE_H

#include "node/apps/casework/engine/incidents/steps.h"

/* Adds the countries that a notice reaches: those of the partners `to`, and the `typed` ones. Sets the client's error message. */
enum err notice_countries(const struct engine *engine, struct client *client, struct schema_list to, struct bytes typed,
                          struct countries *out);

#endif
