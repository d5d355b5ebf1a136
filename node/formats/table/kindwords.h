/* kindwords: finds the kinds of values that a name refers to, in any spelling. The name is that of a column ("SHA256 Hash",
   "dst_ip", "C2 Server"), or a type given with a value ("IPV4:PORT", "FileHash-SHA256", "hostname"). Pure. */
#ifndef NODE_KINDWORDS_H
#define NODE_KINDWORDS_H

#include "node/formats/values/tlsprint.h"

#define KINDS_OF(kind) (1u << (kind)) /* the bit for one observable_kind in a set of kinds */
#define KINDS_ADDRESS  (KINDS_OF(OBSERVABLE_IPV4) | KINDS_OF(OBSERVABLE_IPV6))
#define KINDS_HASH                                                                                                                 \
    (KINDS_OF(OBSERVABLE_MD5) | KINDS_OF(OBSERVABLE_SHA1) | KINDS_OF(OBSERVABLE_SHA256) | KINDS_OF(OBSERVABLE_SHA512))
/* The kinds of values that name a network location. */
#define KINDS_PLACE (KINDS_ADDRESS | KINDS_OF(OBSERVABLE_DOMAIN) | KINDS_OF(OBSERVABLE_URL))
#define KINDS_ANY   (KINDS_PLACE | KINDS_OF(OBSERVABLE_EMAIL) | KINDS_HASH)
/* CVE numbers. A column of KINDS_ANY may have them too. */
#define KINDS_CVE KINDS_OF(OBSERVABLE_TEXT)

/* The bit for an enum tlsprint in a set of kinds. A set has either one such fingerprint bit, or bits of observable kinds. */
#define KINDS_PRINT(print) (1u << (OBSERVABLE_KIND_COUNT + (unsigned)(print)))
static inline enum tlsprint kinds_print(unsigned kinds) {
    return kinds >> OBSERVABLE_KIND_COUNT ? (enum tlsprint)__builtin_ctz(kinds >> OBSERVABLE_KIND_COUNT) : TLSPRINT_NONE;
}

/* Returns the kinds that a column accepts. A column of domain names also accepts IP addresses, which are unambiguous. */
static inline unsigned kinds_accepted(unsigned kinds) {
    return kinds & KINDS_OF(OBSERVABLE_DOMAIN) ? kinds | KINDS_ADDRESS : kinds;
}

enum kindwords_said {
    KINDWORDS_UNKNOWN,
    KINDWORDS_KINDS, /* the text names supported kinds of value, which are returned in *kinds */
    KINDWORDS_OTHER, /* not a supported kind of value: a file name, a mutex */
    KINDWORDS_THREAT /* a sort of threat ("phishing", "botnet_cc"), which says nothing of the value's form */
};

/* Works out which kinds of value a type name such as "domain" stands for, as a table gives it next to a value. Every word of the
   name counts: "email subject" is not an e-mail address. */
enum kindwords_said kindwords_type(struct bytes type, unsigned *kinds) MUST_USE;

/* Derives the kinds of a column's cells from its name; 0: no values. Unknown words are ignored ("Distribution URL Observed"), and
   words that name something else take precedence ("URL status", "Domain registrar"). */
unsigned kindwords_column(struct bytes name) MUST_USE;

/* Describes a set of kinds for messages: "IPv4 and IPv6 addresses", "SHA-256 hashes". */
const char *kindwords_text(unsigned kinds);

#endif
