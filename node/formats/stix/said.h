/* said: finds the creator of an object in its text. It searches minified JSON and does not parse it, because processes that hold
   keys or the store parse no JSON. A JSON string never contains an unescaped quote, so text that looks like a key is a key; its
   nesting level is unknown. Pure. */
#ifndef NODE_SAID_H
#define NODE_SAID_H

#include "crypto/bytes.h"

/* The UUID of the identity that made the object: of `created_by_ref`, or of the organisation that made the MISP event. Empty: it
   names none. */
struct bytes said_creator(struct bytes text);

/* The UUID of the MISP event of which the object was an attribute. Empty: of none. */
struct bytes said_event(struct bytes text);

/* The value or object that an alert is about, as its text has it; empty: none, or one that JSON writes with a backslash. */
struct bytes said_about(struct bytes text);

/* Is this the object's `name`, or that of something in it? */
bool said_name(struct bytes text, const char *name);

#endif
