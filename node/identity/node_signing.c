#include "node/identity/node_signing.h"

#include "node/base/dir.h"
#include "node/identity/keyref.h"

#include <string.h>

bool node_signing_in_token(const struct keyfile *keys) {
    static const uint8_t none[SIGN_SEED_BYTES] = {0};
    return memcmp(keys->sign_seed, none, sizeof none) == 0;
}

enum err node_signing_public(uint8_t out[static SIGN_PUBLIC_BYTES], const char *dir, const struct keyfile *keys) {
    SCOPED struct buf file = {0};
    struct keyref ref;
    if (!node_signing_in_token(keys)) {
        sign_public_of_seed(out, keys->sign_seed);
        return OK;
    }
    enum err err = dir_read(&file, dir, DIR_NODE_SIGNING, KEYFILE_BYTES_MAX);
    if (err == OK) err = keyref_read(&ref, bytes_of_buf(&file));
    if (err == OK) memcpy(out, ref.public_key, SIGN_PUBLIC_BYTES);
    return err;
}
