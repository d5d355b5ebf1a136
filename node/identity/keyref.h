/* keyref: the file that takes a key file's place when the key is in a PKCS#11 token. It is a text that says where the key is, and
   contains no secret. Pure. deploy/manual/KEYS.md */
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

/* True if the file is a key reference rather than a sealed key. */
bool keyref_is(struct bytes file);
/* appends the text of a file that says where a key is in a PKCS#11 token; fails only with ERR_MEMORY */
enum err keyref_write(struct buf *out, const struct keyref *keyref);
/* parses a file that says where a key is in a PKCS#11 token. ERR_FORMAT: it is no such file; ERR_SYNTAX: its URL is invalid */
enum err keyref_read(struct keyref *out, struct bytes file);

#endif
