/* id_choice: picks one of several hexadecimal ids by its first digits, as a user types them. */
#ifndef NODE_ID_CHOICE_H
#define NODE_ID_CHOICE_H

#include "crypto/bytes.h"

#define ID_CHOICE_DIGITS_MIN 8
#define ID_CHOICE_BYTES_MAX  32 /* of an id */

struct client;

/* Set `typed`, and leave the rest zero. */
struct id_choice {
    struct bytes typed;
    size_t count;         /* ids that begin so */
    char candidates[280]; /* the first of them, with commas between */
};

/* Does the id begin with the typed digits? Then it is counted. Offer only ids that the user may know. */
bool id_choice_offer(struct id_choice *choice, struct bytes id);
/* Refuses a request whose digits fit several ids, and names those. `things`: "requests". */
enum err id_choice_refuse(const struct id_choice *choice, struct client *client, const char *things) MUST_USE;

#endif
