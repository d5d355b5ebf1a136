/* envelope: the file around a parcel's text, and the key file of its link. Pure.

   A file is a body, then the line {"signature":"HEX"}: Ed25519 over hash_of("comity-parcel", body). A clear body is the text
   itself, so that the whole file is JSON lines. An encrypted body is "comity-parcel-1\n", a nonce of 24 bytes, and the text,
   compressed by zstd and encrypted by XChaCha20-Poly1305 under the link's secret. Either way the signature is checked first. */
#ifndef NODE_ENVELOPE_H
#define NODE_ENVELOPE_H

#include "crypto/random.h"
#include "node/formats/parcel/parcel.h"

#define LINK_NAME_BYTES_MAX     40
#define LINK_KEY_FILE_BYTES_MAX 4096
#define LINK_KEY_MARK_BYTES     17

/* What a person carries inward, once. */
struct link_key {
    uint8_t link[PARCEL_LINK_BYTES]; /* stays when the keys are replaced */
    char name[LINK_NAME_BYTES_MAX + 1];
    char agency[AGENCY_NAME_BYTES_MAX + 1]; /* of the outer node */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t made_ms; /* rises with each replacement */
    uint8_t public_key[SIGN_PUBLIC_BYTES];
    uint8_t secret[32];
};
SCHEMA_FOR(link_key);

bool link_name_valid(struct bytes name); /* as a hook's: letters, digits, '-' and '_' */
void link_key_file_write(struct buf *out, const struct link_key *key);
/* ERR_FORMAT, ERR_VERSION, ERR_KEY, ERR_MEMORY. */
enum err link_key_file_read(struct link_key *out, struct bytes text);
/* The first digits of the public key, which people compare at both ends. */
void link_key_mark(char out[static LINK_KEY_MARK_BYTES], const struct link_key *key);

/* Makes the file in an empty buffer. Without `random` it stays clear. ERR_TOO_BIG, ERR_MEMORY. */
enum err envelope_close(struct buf *file, struct bytes text, const struct link_key *key, const uint8_t seed[static SIGN_SEED_BYTES],
                        struct random *random);

/* A file that nobody vouches for yet. */
struct envelope {
    struct bytes body;
    uint8_t hash[HASH_BYTES], signature[SIGN_BYTES];
};
bool envelope_split(struct envelope *out, struct bytes file) MUST_USE;
bool envelope_signed(const struct envelope *envelope, const struct link_key *key);
/* The text of a signed one; it points into the file or into `room`. ERR_DECRYPT, ERR_FORMAT, ERR_TOO_BIG, ERR_MEMORY. */
enum err envelope_open(struct bytes *text, struct buf *room, const struct envelope *envelope, const struct link_key *key);

#endif
