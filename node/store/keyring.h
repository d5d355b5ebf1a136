/* keyring: the keys and operations that are derived from a store's key: a value that verifies that key, the key that hashes the
   index, the keyed checksums of records, and the sealing of small secrets. The keys are kept in guarded memory. */
#ifndef NODE_KEYRING_H
#define NODE_KEYRING_H

#include "crypto/bytes.h"

#define KEYRING_CHECK_BYTES    32
#define KEYRING_OVERHEAD_BYTES 40 /* bytes that sealing adds: a nonce of 24 and a tag of 16 */
#define KEYRING_TAG_BYTES      8
#define KEYRING_HASH_KEY_BYTES 16

struct keyring {
    uint8_t seal_key[32];                      /* XChaCha20-Poly1305 key that seals small secrets */
    uint8_t index_key[KEYRING_HASH_KEY_BYTES]; /* SipHash-2-4 key that hashes the values and ids in the index */
    /* First of two SipHash-2-4 keys for a store record's checksum. This one hashes the record's value; place_key then hashes that
       result together with the record's database key. */
    uint8_t value_key[KEYRING_HASH_KEY_BYTES];
    uint8_t place_key[KEYRING_HASH_KEY_BYTES];
    uint8_t check[KEYRING_CHECK_BYTES]; /* saved in the store, to detect a wrong store key before anything is read with it */
};

/* derives a store's keys from `store_key`; null if out of memory */
struct keyring *keyring_new(const uint8_t store_key[static 32], struct bytes instance);
void keyring_free(struct keyring *vault);

/* Appends nonce and ciphertext to `out`; `name` is bound as additional data. */
void keyring_seal(const struct keyring *vault, struct buf *out, struct bytes name, struct bytes plain);
/* Decrypts `sealed` and appends the plaintext to `out`. ERR_CORRUPT if the data was not sealed under this `name` with this
   keyring's key. */
enum err keyring_unseal(const struct keyring *vault, struct buf *out, struct bytes name, struct bytes sealed);

/* A keyed 64-bit checksum of a value that is stored in the clear, bound to its key (at most 64 bytes). It detects errors that
   RocksDB's own checksums miss, such as an old block in the right place. */
void keyring_tag(const struct keyring *vault, uint8_t out[static KEYRING_TAG_BYTES], uint8_t family, struct bytes key,
                 struct bytes value);
bool keyring_tag_matches(const struct keyring *vault, struct bytes tag, uint8_t family, struct bytes key, struct bytes value);

#endif
