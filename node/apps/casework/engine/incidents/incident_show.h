/* incident_show: an incident as a document, for the command, the console and the API. */
#ifndef NODE_INCIDENT_SHOW_H
#define NODE_INCIDENT_SHOW_H

#include "node/apps/casework/engine/incidents/steps.h"
#include "node/formats/json/document_map.h"

struct frame;

/* Appends the map that node/apps/casework/requests.h describes at "case course". */
void incident_put(struct buf *out, struct engine *engine, const struct client *client, const struct course *course);
/* Answers with that map, for the incident as it is now. */
enum err incident_answer(struct engine *engine, struct client *client, const struct frame *frame, struct bytes name);
/* Adds the names of the steps that are owed. */
void incident_owed(struct document_rows *out, const struct course *course);

/* Appends the names of the shipped regimes and of those in DIR, with ", " between them. */
void incident_regimes(struct buf *out, const char *dir);
const char *incident_abroad_name(enum incident_abroad abroad);
/* The country that the policy gives a partner, or else its own profile in a group. Empty: it has none. */
struct bytes partner_country(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

#endif
