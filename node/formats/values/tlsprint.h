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
    /* a value that looks like a file's hash but is not one, and that no sensor matches: JARM, imphash, a certificate's serial
       number */
    TLSPRINT_OTHER,
    TLSPRINT_COUNT
};

/* Returns the kind of fingerprint that a name such as "ja3_md5" or "SSL SHA-1" denotes. The name may be that of a column, a type, a
   label or a property in a STIX pattern. */
enum tlsprint tlsprint_named(struct bytes name);

/* The label that stands before such a value in lists ("ja3:..."); tlsprint_named reads it. */
const char *tlsprint_label(enum tlsprint print);

/* True if the text has the form of a JA4 fingerprint, such as t13d1516h2_8daaf6152771_b186095e22b6. No other kind of value has this
   form. */
bool tlsprint_ja4(struct bytes text);

/* True if `value`, as it is indexed, has the right kind and form to be a fingerprint of the type `print`. */
bool tlsprint_fits(enum tlsprint print, struct observable value);

#endif
