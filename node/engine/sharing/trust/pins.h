/* pins: the running node pins a card itself after a person or the policy has accepted it: the card of an invited agency
   (invitations.h), of an inviting one (joining.h), or of one that partners introduce. Commands write DIR/trust themselves and then
   request a reload. */
#ifndef NODE_PINS_H
#define NODE_PINS_H

#include "node/identity/trust_origin.h"

struct engine;
struct client;

struct pinner {
    const struct client *client; /* null: the node acts by itself */
    const char *by;              /* then: who accepted the agency earlier; null: the policy file */
    bool accepts;                /* the client has chosen this agency, although the pin is the roster's */
    bool guest;                  /* this agency is the invited one */
};

/* Does the policy mention the name, in its file or as it is in force? */
bool pin_name_reserved(const struct engine *engine, const char *name);
/* Is the name among a token's recipients? It stays there after that partner was removed. */
bool pin_name_addressed(const struct engine *engine, const char *name);

/* Pins the card as NAME, on disk and in the core. Writes a ledger row that names the introducers; without any, there was an
   invitation. On an error, `problem` contains a message for the operator. ERR_UNCONFIRMED: no person chose the
   agency, and the name is reserved. */
enum err pin_card(struct engine *engine, struct pinner pinner, const char *name, const struct card_file *file,
                  const struct trust_origin *origin, char problem[static TRUST_PROBLEM_MAX]);
/* Removes the pin NAME for a client, as `comity trust remove` does. */
enum err pin_remove(struct engine *engine, const struct client *client, const char *name, char problem[static TRUST_PROBLEM_MAX]);
/* Do other keys have the name that this agency gives itself, or did they have it when they were removed? Only a person pins such an
   agency: it may be a partner that was founded anew, or somebody who wants that partner's objects. Returns that name; null: no. */
const char *pin_namesake(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const char *own_name,
                         char name[static TRUST_NAME_BYTES_MAX + 1]);

#endif
