#include "crypto/pair.h"

#include "crypto/hash.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define VERSION 1
/* cipher suite id: ML-KEM-1024 for the secrets, X25519 for the hints by which a reader finds its ciphertext */
#define SUITE         1
#define HINT_BYTES    8
#define CONTEXT_BYTES (2 * (AGENCY_ID_BYTES + NODE_ID_BYTES) + 4)

/* Writes the context bytes that bind each derived key to the author, the reader and the reader's prekey. */
static void context_write(uint8_t out[static CONTEXT_BYTES], const struct epoch_author *author, const struct epoch_reader *reader) {
    memcpy(out, author->agency_id, AGENCY_ID_BYTES);
    memcpy(out + 32, author->node_id, NODE_ID_BYTES);
    memcpy(out + 48, reader->agency_id, AGENCY_ID_BYTES);
    memcpy(out + 80, reader->node_id, NODE_ID_BYTES);
    put_be32(out + 96, reader->prekey_id);
}

static enum err hint_make(uint8_t out[static HASH_BYTES], const uint8_t *secret, const uint8_t *public_key,
                          const struct epoch_author *author, const struct epoch_reader *reader) {
    uint8_t shared[32], context[CONTEXT_BYTES];
    if (crypto_scalarmult(shared, secret, public_key) != 0) return ERR_KEY;
    context_write(context, author, reader);
    hash_derive(out, shared, "comity-pair-hint", bytes_of(context, sizeof context));
    sodium_memzero(shared, sizeof shared);
    return OK;
}

static void secret_make(struct epoch_reader *reader, const uint8_t *shared, const struct epoch_author *author) {
    uint8_t context[CONTEXT_BYTES];
    context_write(context, author, reader);
    hash_derive(reader->pair_secret, shared, "comity-pair", bytes_of(context, sizeof context));
}

static int text_compare(const void *a, const void *b) { return memcmp(a, b, HINT_BYTES); }

enum err pair_seal(struct buf *body, const struct epoch_author *author, const struct pair *pairs, size_t count,
                   struct random *random) {
    const size_t start = body->size;
    uint8_t ephemeral[32], draw[32], hint[HASH_BYTES], shared[MLKEM_SHARED_BYTES];
    if (count < 1 || count > PAIR_TEXTS_MAX) return ERR_LIMIT;
    uint8_t *head = buf_grow(body, PAIR_HEAD_BYTES + count * PAIR_TEXT_BYTES);
    if (!head) return buf_result(body);
    random_bytes(random, ephemeral, sizeof ephemeral);
    head[0] = VERSION;
    head[1] = SUITE;
    head[2] = (uint8_t)count;
    head[3] = 0;
    crypto_scalarmult_base(head + 4, ephemeral);
    enum err err = OK;
    for (size_t i = 0; i < count && err == OK; i++) {
        uint8_t *text = head + PAIR_HEAD_BYTES + i * PAIR_TEXT_BYTES;
        struct epoch_reader *reader = pairs[i].reader;
        err = hint_make(hint, ephemeral, reader->prekey_public, author, reader);
        memcpy(text, hint, HINT_BYTES);
        random_bytes(random, draw, sizeof draw);
        if (err == OK) err = mlkem_seal(text + HINT_BYTES, shared, pairs[i].kem_public, draw);
        if (err == OK) secret_make(reader, shared, author);
    }
    if (err == OK) qsort(head + PAIR_HEAD_BYTES, count, PAIR_TEXT_BYTES, text_compare);
    if (err != OK) body->size = start;
    sodium_memzero(ephemeral, sizeof ephemeral);
    sodium_memzero(draw, sizeof draw);
    sodium_memzero(shared, sizeof shared);
    return err;
}

enum err pair_check(struct bytes body) {
    if (body.size < PAIR_HEAD_BYTES) return ERR_TRUNCATED;
    if (body.data[0] != VERSION) return ERR_VERSION;
    if (body.data[1] != SUITE) return ERR_SUITE;
    const size_t count = body.data[2];
    bool good = count > 0 && count <= PAIR_TEXTS_MAX && body.data[3] == 0 && body.size == PAIR_HEAD_BYTES + count * PAIR_TEXT_BYTES;
    return good ? OK : ERR_FORMAT;
}

const uint8_t *pair_find(struct bytes body, const struct epoch_author *author, const struct epoch_reader *reader,
                         const uint8_t prekey_secret[static PREKEY_SECRET_BYTES]) {
    uint8_t hint[HASH_BYTES];
    if (hint_make(hint, prekey_secret, body.data + 4, author, reader) != OK) return NULL;
    for (size_t i = 0; i < body.data[2]; i++) {
        const uint8_t *text = body.data + PAIR_HEAD_BYTES + i * PAIR_TEXT_BYTES;
        if (memcmp(text, hint, HINT_BYTES) == 0) return text + HINT_BYTES;
    }
    return NULL;
}

void pair_open(struct epoch_reader *reader, const struct epoch_author *author,
               const uint8_t ciphertext[static MLKEM_CIPHERTEXT_BYTES], const uint8_t kem_seed[static MLKEM_SEED_BYTES]) {
    uint8_t shared[MLKEM_SHARED_BYTES];
    mlkem_open(shared, ciphertext, kem_seed);
    secret_make(reader, shared, author);
    sodium_memzero(shared, sizeof shared);
}

void pair_own(struct epoch_reader *reader, const uint8_t kem_seed[static MLKEM_SEED_BYTES]) {
    hash_derive(reader->pair_secret, kem_seed, "comity-pair-own", bytes_of(kem_seed + 32, 32));
}

void pair_mix(struct epoch_reader *reader, const uint8_t preshared[static PRESHARED_BYTES]) {
    uint8_t mixed[HASH_BYTES];
    hash_derive(mixed, preshared, "comity-preshared", bytes_of(reader->pair_secret, sizeof reader->pair_secret));
    memcpy(reader->pair_secret, mixed, sizeof reader->pair_secret);
    sodium_memzero(mixed, sizeof mixed);
}

void pair_proof(uint8_t out[static HASH_BYTES], const uint8_t preshared[static PRESHARED_BYTES],
                const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t node_id[static NODE_ID_BYTES],
                const uint8_t to[static AGENCY_ID_BYTES]) {
    uint8_t context[2 * AGENCY_ID_BYTES + NODE_ID_BYTES];
    memcpy(context, agency_id, AGENCY_ID_BYTES);
    memcpy(context + AGENCY_ID_BYTES, node_id, NODE_ID_BYTES);
    memcpy(context + AGENCY_ID_BYTES + NODE_ID_BYTES, to, AGENCY_ID_BYTES);
    hash_derive(out, preshared, "comity-preshared-held", bytes_of(context, sizeof context));
}
