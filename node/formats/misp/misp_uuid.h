/* misp_uuid: the UUIDs that `comity export misp` derives for things that had none, and their recognition when they come back from a
   MISP. Pure. */
#ifndef NODE_MISP_UUID_H
#define NODE_MISP_UUID_H

#include "gossip/records/item.h"
#include "node/formats/text/uuid.h"

/* A fixed input for deriving UUIDs. If two authors' MISP events have the same UUID, everything in one of the events gets a new
   UUID, derived from this text, the author's name and the old UUID. */
#define MISP_UUID_AGAIN "within the event of another author"
/* The text from which new UUIDs are derived for attributes and objects that did not fit into the first part of a large event. */
#define MISP_UUID_LATER "within a later part"
/* The text from which, with its name, an agency gets its UUID as an organisation. */
#define MISP_UUID_ORGANISATION "organisation"

/* Derives a UUID for something in a MISP export that has none, from the texts `what`, `a` and `b`. The same texts always give the
   same UUID. */
void misp_made_uuid(char out[static UUID_CHARS + 1], const char *what, struct bytes a, struct bytes b);

/* Derives a UUID deterministically from texts, like misp_made_uuid, but writes it as 16 bytes. */
void misp_made_bytes(uint8_t out[static UUID_BYTES], const char *what, struct bytes a, struct bytes b);
/* Changes a UUID into one that is specific to this event, because MISP refuses a UUID that it already has in another event. The
   first half is kept, so that misp_made_from still recognises the UUID. */
void misp_uuid_within(uint8_t uuid[static UUID_BYTES], const uint8_t event[static UUID_BYTES]);

/* Returns the MISP attribute type for this kind of value, such as "domain". */
const char *misp_made_type(enum observable_kind kind);

/* True if `comity export misp` derived `uuid` for this value of the object, or for the MISP attribute that the object came from.
   `author`: the name of the object's author at the exporting node. */
bool misp_made_from(struct bytes uuid, struct bytes object_id, struct observable value, struct bytes author);

#endif
