/* properties: reads an object's creator, MISP event and times from its JSON text. A UUID is returned as text, copied into
   `room`; empty: the object names none. Pure. */
#ifndef NODE_PROPERTIES_H
#define NODE_PROPERTIES_H

#include "node/formats/text/uuid.h"

/* Returns the UUID of the object's creator: the identity in `created_by_ref`, or else the organisation that made the MISP event. */
struct bytes property_creator(struct bytes text, uint8_t room[static UUID_CHARS]);
/* Returns the UUID of the MISP event from whose attribute the object was made, copied into `room`; empty if there is none. */
struct bytes property_event(struct bytes text, uint8_t room[static UUID_CHARS]);

/* That UUID and the event's title, from one parse. The views point into the struct; each is empty if there is none. */
struct property_event_names {
    struct bytes uuid, title;
    uint8_t uuid_room[UUID_CHARS], title_room[4096];
};
void property_event_names(struct property_event_names *out, struct bytes text);

/* Returns the UUID of the MISP event that a withdrawn object came from, like property_event. The engine has reduced such an
   object's text to its type, id and event. */
struct bytes property_withdrawn_event(struct bytes text, uint8_t room[static UUID_CHARS]);

/* The time in a property's string, in UTC or with an offset; 0: there is none. */
uint64_t property_time_ms(struct bytes string);
/* The same at this path (jsonpick.h). */
uint64_t property_moment_ms(struct bytes text, const char *path);
/* When the object's author last saw its values: `last_seen` of the object or of its MISP attribute; 0: it does not say. */
uint64_t property_last_seen_ms(struct bytes text);
/* False: the object has neither that time nor a MISP attribute's timestamp (web_facts.h). Parses nothing. */
bool property_dates_possible(struct bytes text);
/* Is the object a MISP attribute with `disable_correlation`? */
bool property_uncorrelated(struct bytes text);

#endif
