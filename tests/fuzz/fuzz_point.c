/* The public key that a PKCS#11 token gives. An accepted value ends with the key, and a DER head in front of it states the value's
   true length. */
#include "node/identity/pkcs11_key.h"

#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    uint8_t key[SIGN_PUBLIC_BYTES];
    const bool read = pkcs11_point_parse(key, bytes_of(data, size));
    assert(read || size != sizeof key);
    if (!read) return 0;
    assert(size >= sizeof key && memcmp(key, data + size - sizeof key, sizeof key) == 0);
    assert(size == sizeof key || data[1] == size - 2);
    return 0;
}
