/* countries: a set of countries, as people type it and as an incident keeps it: "DE,IT". Pure. */
#ifndef NODE_COUNTRIES_H
#define NODE_COUNTRIES_H

#include "crypto/bytes.h"

#define COUNTRIES_TEXT_BYTES (26 * 26 * 3)

/* Zeros: it is empty. */
struct countries {
    uint32_t seconds[26]; /* for each first letter, a bit for each second one */
};

/* Adds the codes of ISO 3166 in a list. Returns the first word that is none; empty: all are. */
struct bytes countries_add(struct countries *set, struct bytes list);
void countries_remove(struct countries *set, const struct countries *gone);
bool countries_any(const struct countries *set);
/* Writes them sorted, with commas between them. */
struct bytes countries_text(char room[static COUNTRIES_TEXT_BYTES], const struct countries *set);
#define COUNTRIES(set) countries_text((char[COUNTRIES_TEXT_BYTES]){}, set)

#endif
