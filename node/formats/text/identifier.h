/* identifier: telephone numbers, IBANs, wallets, plates, VINs and numbers of identity documents, and their normal forms. Pure. */
#ifndef NODE_IDENTIFIER_H
#define NODE_IDENTIFIER_H

#include "node/formats/text/country.h"

#define IDENTIFIER_BYTES      112 /* the longest is a Monero address with a payment id */
#define IDENTIFIER_TERM_BYTES (IDENTIFIER_BYTES + 16)

enum identifier_kind {
    IDENTIFIER_NONE,
    IDENTIFIER_PHONE,    /* E.164: "+436605550123"; without a country, the digits as dialled: "06605550123" */
    IDENTIFIER_IBAN,     /* capitals, no blanks */
    IDENTIFIER_WALLET,   /* an address of a cryptocurrency (wallet.h) */
    IDENTIFIER_PLATE,    /* capitals and digits only, as are VINs and numbers of documents */
    IDENTIFIER_VIN,      /* 17 characters */
    IDENTIFIER_DOCUMENT, /* a passport's, identity card's or visa's number, without the issuing country */
    IDENTIFIER_KIND_COUNT
};

struct identifier {
    enum identifier_kind kind;
    char value[IDENTIFIER_BYTES]; /* the normal form; ASCII */
};

/* "phone", "iban", "wallet", "plate", "vin", "document" */
const char *identifier_kind_name(enum identifier_kind kind);

/* Reads a text that is declared to be of this kind. Returns null, or why it is none. */
const char *identifier_read(struct identifier *out, enum identifier_kind kind, struct bytes text) MUST_USE;

/* Reads a text that shows its kind: by a prefix ("plate:W 12345 X"), by a checksum, as a VIN, or as a telephone number with its
   country. */
bool identifier_evident(struct identifier *out, struct bytes text) MUST_USE;

/* If the text has the form of an IBAN or a wallet, but its checksum is wrong: says so. Otherwise null. */
const char *identifier_mistyped(struct bytes text);

/* All that a text may be: the evident identifier, or else a national telephone number, a plate and a document's number. */
#define IDENTIFIER_GUESSES_MAX 4
size_t identifier_guess(struct identifier out[static IDENTIFIER_GUESSES_MAX], struct bytes text);

static inline bool identifier_national(const struct identifier *identifier) {
    return identifier->kind == IDENTIFIER_PHONE && identifier->value[0] != '+';
}

/* The text under which the index and the ledger know it: "iban:GB82WEST12345698765432". A view into `room`. */
struct bytes identifier_term(const struct identifier *identifier, char room[static IDENTIFIER_TERM_BYTES]);
/* The term that a telephone number shares with all that differ only in the country or lack it: "national:6605550123". Empty for
   other kinds. */
struct bytes identifier_national_term(const struct identifier *identifier, char room[static IDENTIFIER_TERM_BYTES]);
/* A number with a country as it is dialled within that country, if that takes other digits than zeros before it: "89125550123" for
   +7 912 555 0123, "06305550123" for +36 30 555 0123. False for all other identifiers. */
bool identifier_dialled(struct identifier *out, const struct identifier *identifier) MUST_USE;

/* What a telephone number without a country may be if it was dialled in this one. Returns their number. */
#define IDENTIFIER_COMPLETIONS_MAX 3
size_t identifier_complete(struct identifier out[static IDENTIFIER_COMPLETIONS_MAX], const struct identifier *national,
                           const struct country *country);

#endif
