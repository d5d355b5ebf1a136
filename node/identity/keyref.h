/* keyref: the file in a key's usual place when the key itself lives in a PKCS#11 token: a text that says where, and holds no
   secret. Pure. deploy/manual/PKCS11.md */
#ifndef NODE_KEYREF_H
#define NODE_KEYREF_H

#include "crypto/keyfile.h"
#include "node/identity/pkcs11_token.h"

struct keyref {
    enum keyfile_kind kind;
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    char url[PKCS11_URL_BYTES_MAX];
};

/* Is this such a file, and no sealed key? */
bool keyref_is(struct bytes file);
enum err keyref_write(struct buf *out, const struct keyref *keyref) MUST_USE; /* appends; ERR_MEMORY */
enum err keyref_read(struct keyref *out, struct bytes file) MUST_USE;         /* ERR_FORMAT, ERR_SYNTAX: the URL */

#endif
