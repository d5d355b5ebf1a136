/* properties: reads an object's creator and MISP event from its JSON text. Each function returns a UUID as text, copied into
   `room`; empty: the object names none. Pure. */
#ifndef NODE_PROPERTIES_H
#define NODE_PROPERTIES_H

#include "node/formats/text/uuid.h"

/* Returns the UUID of the object's creator: the identity in `created_by_ref`, or else the organisation that made the MISP event. */
struct bytes property_creator(struct bytes text, uint8_t room[static UUID_CHARS]);
/* The MISP event of which the object was an attribute. */
struct bytes property_event(struct bytes text, uint8_t room[static UUID_CHARS]);
/* Like property_event, for a withdrawn object, whose text the engine has replaced by its type, id and event. */
struct bytes property_withdrawn_event(struct bytes text, uint8_t room[static UUID_CHARS]);

#endif
