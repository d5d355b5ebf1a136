/* id_choice: picks one of several hexadecimal ids by its first digits, as a user types them. */
#ifndef NODE_ID_CHOICE_H
#define NODE_ID_CHOICE_H

#include "crypto/bytes.h"

#define ID_CHOICE_DIGITS_MIN 8
#define ID_CHOICE_BYTES_MAX  32 /* size of the longest id that can be chosen by its first digits */

struct client;

/* The state of a search for the id that begins with the digits that a user typed. To start, set `typed` and leave the rest zero. */
struct id_choice {
    struct bytes typed;
    size_t count;         /* number of offered ids that begin with the typed digits */
    char candidates[280]; /* the first few ids that begin with the typed digits, separated by commas, for an error message */
};

/* Returns whether the id begins with the digits that the user typed, and if so counts it as a candidate. Pass only ids that the
   user may know, because an error message lists the candidates. */
bool id_choice_offer(struct id_choice *choice, struct bytes id);
/* Refuses a request because the typed digits match several ids, and lists those ids. `things` is the plural noun for the message,
   such as "requests". */
enum err id_choice_refuse(const struct id_choice *choice, struct client *client, const char *things);

#endif
