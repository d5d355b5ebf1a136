/* country: how telephone numbers are dialled in each country. Pure. */
#ifndef NODE_COUNTRY_H
#define NODE_COUNTRY_H

#include "crypto/bytes.h"

struct country {
    char two[3], three[4]; /* its codes of ISO 3166-1 */
    char calling[4];       /* "43" */
    char trunk[3];         /* what is dialled before a number within the country: "0", "06", "8" or nothing */
};

/* The country of "AT" or "AUT", as the policy's `nation` has it; null for any other text. */
const struct country *country_of(const char *nation);
/* The chief country whose calling code these digits begin with; null: there is none. */
const struct country *country_called(const char *digits);

#endif
