/* finding: a host, name or account that is affected, not hostile: "192.0.2.17 was seen infected at 03:00:12 UTC". It is one row of
   a report such as Shadowserver's, as plain data. Nothing blocks, scores or votes on a finding. Pure. */
#ifndef NODE_FINDING_H
#define NODE_FINDING_H

#include "node/formats/values/address.h"

#define FINDING_COLUMNS_MAX 256
#define FINDING_BYTES_MAX   (64 * 1024) /* of all texts of one row, with the names of its columns */

/* A type of the Reference Security Incident Taxonomy (version 1003), with its class: "malicious-code", "infected-system". */
struct finding_type {
    const char *class_name, *name;
};

struct finding_column {
    struct bytes name, value; /* UTF-8; neither is empty */
};

/* All views are borrowed. A row has at least one of `address`, `name` and `account`. */
struct finding {
    struct bytes address;                 /* in the form of values/address.h: 5 or 17 bytes; may be empty */
    struct bytes name;                    /* the affected host's domain name, in normal form (values/observable.h); may be empty */
    struct bytes account;                 /* a user name or e-mail address, which is personal data; may be empty */
    uint64_t seen_ms;                     /* the row's own time, in UTC; never 0 */
    uint32_t asn;                         /* 0: not known */
    uint16_t port;                        /* at the affected host; 0: not known */
    char country[3];                      /* ISO 3166 in upper case; "": not known */
    const struct finding_type *type;      /* one of finding_types; never null */
    const struct finding_column *columns; /* the row's other cells, in its order, each name once. Never a password */
    size_t column_count;
};

/* Gets each row of a stream; the row is valid during the call. An error stops the stream, which returns it. */
typedef enum err finding_visit(void *context, const struct finding *row);

/* The whole taxonomy; it ends with an entry without a name. */
extern const struct finding_type finding_types[];
/* The type with this name, also in IntelMQ's spelling. Null: the taxonomy has none. */
const struct finding_type *finding_type_named(struct bytes name);
/* "other", "undetermined": for a row that does not say what is wrong. */
const struct finding_type *finding_type_undetermined(void);

/* Sets the row's address, which then lies in `room`, and its country from their texts. A text that is none sets nothing. */
void finding_place(struct finding *row, uint8_t room[static ADDRESS_IPV6_BYTES], struct bytes address, struct bytes country);
/* Does the row keep to all that this file says of its fields? */
bool finding_valid(const struct finding *row);
/* Appends bytes that are equal for two rows if they say the same, in whichever order of columns. */
void finding_essence(struct buf *out, const struct finding *row);

/* Three cells say something about the row's own fields, and so keep their meaning in every export. */
#define FINDING_REVERSE     "reverse_dns" /* if it repeats `name`, whoever holds the address has chosen that name */
#define FINDING_UNREAD_ASN  "unread_asn"  /* what the report has in the place of an AS number */
#define FINDING_UNREAD_NAME "unread_name"
/* Empty: the row has no such cell. */
struct bytes finding_cell(const struct finding *row, const char *name);
/* The name whose owner is affected: empty for a reverse name. */
struct bytes finding_own_name(const struct finding *row);
/* The domain that answers for the row: that of an e-mail address, or else its own name. May be empty, or lie in `room`. */
#define FINDING_DOMAIN_BYTES 256
struct bytes finding_domain(const struct finding *row, uint8_t room[static FINDING_DOMAIN_BYTES]);

#endif
