/* telltales: what gives a protected person away besides a name or number in her record of this case. One is her date of birth. The
   other is the name of a witness, victim or minor of another case: two of its words together, of which one is the surname.
   Zero-initialise. Pure. */
#ifndef NODE_TELLTALES_H
#define NODE_TELLTALES_H

#include "node/engine/base/runtime/multimap.h"

struct telltales {
    struct multimap births, open_births; /* from a date to its owner; the dates of persons who are not protected */
    struct multimap names, open_names;   /* pairs of words: of other cases' protected persons; of this case's persons */
    bool failed;                         /* memory ran out */
};
void telltales_free(struct telltales *telltales);

#define TELLTALES_NONE SIZE_MAX

/* `born` is YYYYMMDD. `owner` is the caller's number for a protected person, and TELLTALES_NONE for any other. */
void telltales_birth(struct telltales *telltales, uint32_t born, size_t owner);
/* The owner of a date in the text, in any usual order and with the month as a number or a word; or TELLTALES_NONE. */
size_t telltales_birth_in(const struct telltales *telltales, struct bytes text);

/* `foreign`: it is a protected person of another case. Otherwise this case has the person, and decides itself. */
void telltales_name(struct telltales *telltales, struct bytes name, bool foreign);
bool telltales_name_in(const struct telltales *telltales, struct bytes text);

#endif
