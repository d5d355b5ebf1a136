/* misp_uuid: the UUIDs that `comity export misp` makes for what had none, and how they are recognised when a MISP brings them back.
   Pure. */
#ifndef NODE_MISP_UUID_H
#define NODE_MISP_UUID_H

#include "gossip/records/item.h"
#include "node/formats/text/uuid.h"

/* In an event whose UUID another author's event has already, everything gets one made of this, the author's name and the old
   one. */
#define MISP_UUID_AGAIN "within the event of another author"

/* A UUID made of two texts, the same each time. */
void misp_made_uuid(char out[static UUID_CHARS + 1], const char *what, struct bytes a, struct bytes b);

/* The type of the attribute that a value becomes: "domain". */
const char *misp_made_type(enum observable_kind kind);

/* Was this UUID made for the value of an object, or for the attribute that the object was? `author`: its name where it was
   exported. */
bool misp_made_from(struct bytes uuid, struct bytes object_id, struct observable value, struct bytes author);

#endif
