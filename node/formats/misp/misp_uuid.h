/* misp_uuid: the UUIDs that `comity export misp` derives for things that had none, and their recognition when they come back from a
   MISP. Pure. */
#ifndef NODE_MISP_UUID_H
#define NODE_MISP_UUID_H

#include "gossip/records/item.h"
#include "node/formats/text/uuid.h"

/* If another author's event already has an event's UUID, everything in the event gets a new UUID, derived from this text, the
   author's name and the old UUID. */
#define MISP_UUID_AGAIN "within the event of another author"
/* Likewise for what did not fit into the first part of a large event. */
#define MISP_UUID_LATER "within a later part"

/* Derives a UUID from two texts, deterministically. */
void misp_made_uuid(char out[static UUID_CHARS + 1], const char *what, struct bytes a, struct bytes b);

/* The same, as bytes. */
void misp_made_bytes(uint8_t out[static UUID_BYTES], const char *what, struct bytes a, struct bytes b);
/* Turns a UUID into one for this event alone, because MISP refuses a UUID that it has in another event. The first half stays, so
   that misp_made_from still knows it. */
void misp_uuid_within(uint8_t uuid[static UUID_BYTES], const uint8_t event[static UUID_BYTES]);

/* Returns the MISP attribute type for this kind of value, such as "domain". */
const char *misp_made_type(enum observable_kind kind);

/* True if this UUID was derived for the object's value, or for the attribute that the object came from. `author`: the author's name
   at the exporting node. */
bool misp_made_from(struct bytes uuid, struct bytes object_id, struct observable value, struct bytes author);

#endif
