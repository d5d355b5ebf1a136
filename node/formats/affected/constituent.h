/* constituent: one row of an agency's table of constituents, and how it is read from what people type. Pure. */
#ifndef NODE_CONSTITUENT_H
#define NODE_CONSTITUENT_H

#include "gossip/codec/schema.h"
#include "node/formats/values/route_scope.h"

#define CONSTITUENTS_MAX              20000
#define CONSTITUENT_NAME_BYTES_MAX    120 /* also of a sector */
#define CONSTITUENT_CONTACTS_MAX      10
#define CONSTITUENT_CONTACT_BYTES_MAX 254 /* of one address */
#define CONSTITUENT_CLAIMS_BYTES_MAX  (24 * 1024)
#define CONSTITUENT_ID_BYTES          17 /* as text, with its zero */

/* All views are borrowed. */
struct constituent {
    uint64_t id; /* constituent_id of the name; it is not stored */
    struct bytes name, sector;
    struct bytes contact;  /* e-mail addresses in lower case, a line each; may be empty */
    struct bytes language; /* of its mail: "en", "de", or empty for both */
    struct bytes claims;   /* its networks, AS numbers and domains, a line each (values/route_scope.h) */
    uint64_t unlinked;     /* how often its links were ended, by a person or a changed contact */
    uint64_t serial;       /* drawn when it is added, so that a later one of its name inherits no token or link */
};
SCHEMA_FOR(constituent);

/* The same at all nodes, and for a name in either case of the letters A to Z. Never 0. */
uint64_t constituent_id(struct bytes name);
void constituent_id_text(char out[static CONSTITUENT_ID_BYTES], uint64_t id);
uint64_t constituent_id_read(struct bytes text); /* 0: it is none */
/* In the place of its networks, a constituent's token (node/access/tokens.h) has "@", the serial, a space and the name, which is
   only there to be shown. The request for such a token has "@" and the id. */
void constituent_about_put(struct buf *out, const struct constituent *row);
uint64_t constituent_of_about(struct bytes about);       /* the number; 0: it has networks */
struct bytes constituent_about_name(struct bytes about); /* empty: it has none */
/* Decodes a stored row, and sets its id. False also if a field is not as constituent_make writes it. */
bool constituent_decode(struct constituent *out, struct bytes encoded) MUST_USE;

/* Lists have commas, semicolons or white space between their parts. */
struct constituent_typed {
    struct bytes name, networks, asns, domains, sector, contact, language;
};

enum constituent_fault {
    CONSTITUENT_GOOD,
    CONSTITUENT_NO_MEMORY,
    CONSTITUENT_BAD_NAME,
    CONSTITUENT_BAD_SECTOR,
    CONSTITUENT_BAD_LANGUAGE,
    CONSTITUENT_BAD_CONTACT,
    CONSTITUENT_BAD_NETWORK,
    CONSTITUENT_BAD_NUMBER,
    CONSTITUENT_BAD_DOMAIN,
    CONSTITUENT_TOO_WIDE,
    CONSTITUENT_TOO_MANY
};

/* The row's texts lie in the arena. After a fault, *culprit is the text at fault. */
enum constituent_fault constituent_make(struct constituent *out, const struct constituent_typed *typed, struct arena *arena,
                                        struct bytes *culprit) MUST_USE;

/* Appends the claims of these kinds, with ", " between them. */
void constituent_claims_text(struct buf *out, struct bytes claims, enum route_kind first, enum route_kind last);
void constituent_contact_text(struct buf *out, struct bytes contact);
/* A bit for each of its contacts, in their order. */
uint64_t constituent_contact_bits(const struct constituent *row);

#endif
