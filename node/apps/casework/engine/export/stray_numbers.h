/* stray_numbers: finds the numbers in a text that a case's records do not explain. Say a note reads "call back on 0664 555 0188",
   and no record has that telephone. It may be the victim's, and nothing else in the note would tell.

   A *number* is a telephone number, a bank account, a wallet or an e-mail address. Zero-initialise. Pure. */
#ifndef NODE_STRAY_NUMBERS_H
#define NODE_STRAY_NUMBERS_H

#include "gossip/records/item.h"
#include "node/engine/base/runtime/multimap.h"

struct stray_numbers {
    struct multimap explained; /* hashes of their normal forms */
    bool failed;               /* memory ran out */
};
void stray_numbers_free(struct stray_numbers *numbers);

/* The item's values and identifiers are explained from now on; those in its prose are not. */
void stray_numbers_explain(struct stray_numbers *numbers, const struct item *item);
/* Would it explain any? */
bool stray_numbers_any(const struct item *item);
/* A number in the text that is not explained, as it is written there. Empty: there is none. */
struct bytes stray_numbers_find(const struct stray_numbers *numbers, struct bytes text);

#endif
