/* identifier_scan: finds possible identifiers in running text, however their digits are grouped. Any few words may be a plate, so
   the caller compares what is found with values that it knows. Pure. */
#ifndef NODE_IDENTIFIER_SCAN_H
#define NODE_IDENTIFIER_SCAN_H

#include "node/formats/text/identifier.h"

#define IDENTIFIER_BIT(kind) (1u << (kind))
/* the kinds that a checksum or a country code sets apart from other words */
#define IDENTIFIERS_EVIDENT (IDENTIFIER_BIT(IDENTIFIER_PHONE) | IDENTIFIER_BIT(IDENTIFIER_IBAN) | IDENTIFIER_BIT(IDENTIFIER_WALLET))

struct identifier_found {
    struct identifier identifier;
    struct bytes text; /* as it is written; points into the scanned text */
    bool cut;          /* a telephone number behind which more groups of digits follow; they may belong to it */
    bool guessed;      /* a telephone number whose first digits were taken for a country code, although no "+" says so */
};
typedef void identifier_visit(void *context, const struct identifier_found *found);

/* `kinds`: an IDENTIFIER_BIT for each kind that is wanted. */
void identifier_scan(struct bytes text, unsigned kinds, identifier_visit *visit, void *context);

/* A scan is slow, and most texts have none of the identifiers that the caller knows. A bitmap of their last characters rules these
   texts out. It has `words` words, a power of two, and begins with zeros. */
void identifier_endings_add(uint64_t *bits, size_t words, struct bytes normal_form);
bool identifier_endings_in(const uint64_t *bits, size_t words, struct bytes text);

#endif
