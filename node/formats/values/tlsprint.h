/* tlsprint: fingerprints of TLS clients, servers and certificates. Most look like the hash of a file, so only the name beside one
   tells what it is. JA3, JA3S and JA4 are indexed as texts, a certificate's fingerprint as a hash. Pure. */
#ifndef NODE_TLSPRINT_H
#define NODE_TLSPRINT_H

#include "gossip/records/item.h"

#define TLSPRINT_JA4_CHARS 36

enum tlsprint {
    TLSPRINT_NONE,
    TLSPRINT_JA3,
    TLSPRINT_JA3S,
    TLSPRINT_JA4,
    TLSPRINT_CERTIFICATE,
    TLSPRINT_OTHER, /* no file's hash either, and nothing that a sensor compares: JARM, imphash, a certificate's serial number */
    TLSPRINT_COUNT
};

/* The fingerprint that a column's name, a type, a label or a step of a pattern's path speaks of: "ja3_md5", "SSL SHA-1". */
enum tlsprint tlsprint_named(struct bytes name);

/* The label that stands before such a value in lists ("ja3:..."); tlsprint_named reads it. */
const char *tlsprint_label(enum tlsprint print);

/* Has the text the form of a JA4, such as t13d1516h2_8daaf6152771_b186095e22b6? Nothing else has. */
bool tlsprint_ja4(struct bytes text);

/* Can an indexed value be such a fingerprint? */
bool tlsprint_fits(enum tlsprint print, struct observable value);

#endif
