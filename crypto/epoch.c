/* epoch: seal an epoch secret to hidden readers; open one's own slot. PROTOCOL.md 5.1 */
#include "crypto/epoch.h"

#include "crypto/hash.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define EPOCH_VERSION      1
#define SLOTS_VERSION      2
#define HINT_BYTES         8
#define SLOT_CONTEXT_BYTES (1 + 2 * (AGENCY_ID_BYTES + NODE_ID_BYTES) + 4 + 3 * 32)

/* A slot's key is used for one message ever, so its nonce may be zero. */
static const uint8_t slot_nonce[crypto_aead_xchacha20poly1305_ietf_NPUBBYTES] = {0};

struct slot_keys {
    uint8_t hint[HASH_BYTES]; /* its first HINT_BYTES are used */
    uint8_t seal[HASH_BYTES];
};

static uint8_t *append(uint8_t *at, const uint8_t *from, size_t size) {
    memcpy(at, from, size);
    return at + size;
}

static void slot_derive(struct slot_keys *out, const uint8_t *shared, const struct epoch_author *author,
                        const struct epoch_reader *reader, const uint8_t *ephemeral) {
    uint8_t context[SLOT_CONTEXT_BYTES], key[HASH_BYTES], *at = context;
    *at++ = AGENCY_SUITE;
    at = append(at, author->agency_id, AGENCY_ID_BYTES);
    at = append(at, author->node_id, NODE_ID_BYTES);
    at = append(at, reader->agency_id, AGENCY_ID_BYTES);
    at = append(at, reader->node_id, NODE_ID_BYTES);
    put_be32(at, reader->prekey_id);
    at = append(at + 4, reader->prekey_public, PREKEY_PUBLIC_BYTES);
    at = append(at, ephemeral, 32);
    memcpy(at, reader->pair_secret, sizeof reader->pair_secret);
    hash_derive(key, shared, "comity-slot", bytes_of(context, sizeof context));
    hash_derive(out->hint, key, "comity-hint", bytes_of(NULL, 0));
    hash_derive(out->seal, key, "comity-seal", bytes_of(NULL, 0));
    sodium_memzero(key, sizeof key);
    sodium_memzero(context, sizeof context);
}

static void commitment_of(uint8_t *out, const uint8_t *secret, const struct epoch_author *author, const uint8_t *ephemeral) {
    uint8_t context[AGENCY_ID_BYTES + NODE_ID_BYTES + 32];
    memcpy(context, author->agency_id, AGENCY_ID_BYTES);
    memcpy(context + AGENCY_ID_BYTES, author->node_id, NODE_ID_BYTES);
    memcpy(context + AGENCY_ID_BYTES + NODE_ID_BYTES, ephemeral, 32);
    hash_derive(out, secret, "comity-commit", bytes_of(context, sizeof context));
}

static int slot_compare(const void *a, const void *b) { return memcmp(a, b, HINT_BYTES); }

static enum err slot_seal(uint8_t *slot, const uint8_t *secret, const struct epoch_author *author,
                          const struct epoch_reader *reader, const uint8_t *ephemeral_secret, const uint8_t *ephemeral,
                          const uint8_t *commitment) {
    uint8_t shared[32];
    struct slot_keys keys;
    if (crypto_scalarmult(shared, ephemeral_secret, reader->prekey_public) != 0) return ERR_KEY;
    slot_derive(&keys, shared, author, reader, ephemeral);
    memcpy(slot, keys.hint, HINT_BYTES);
    crypto_aead_xchacha20poly1305_ietf_encrypt(slot + HINT_BYTES, NULL, secret, EPOCH_SECRET_BYTES, commitment, HASH_BYTES, NULL,
                                               slot_nonce, keys.seal);
    sodium_memzero(shared, sizeof shared);
    sodium_memzero(&keys, sizeof keys);
    return OK;
}

/* What the slots of one epoch have in common. */
struct sealing {
    const struct epoch_author *author;
    const struct epoch_reader *readers;
    size_t count, reader_bad;
    bool split; /* there is a slots payload */
    const uint8_t *secret;
    uint8_t ephemeral_secret[32], ephemeral[32], commitment[HASH_BYTES];
};

static bool stands_in(const struct sealing *sealing, size_t reader, uint8_t version) {
    return (sealing->split && sealing->readers[reader].apart) == (version == SLOTS_VERSION);
}

/* Appends an EPOCH body or a slots payload. The two differ in their version, and in their readers. */
static enum err table_seal(struct buf *out, uint8_t version, struct sealing *sealing, struct random *random) {
    size_t count = 0;
    for (size_t i = 0; i < sealing->count; i++) count += stands_in(sealing, i, version);
    if (version == EPOCH_VERSION && count > EPOCH_SLOTS_MAX) return ERR_LIMIT;
    uint8_t log2_slots = 4;
    while (((size_t)1 << log2_slots) < count) log2_slots++;
    const size_t slots = (size_t)1 << log2_slots;
    uint8_t *head = buf_grow(out, EPOCH_HEAD_BYTES + slots * EPOCH_SLOT_BYTES);
    if (head == NULL) return buf_result(out);
    uint8_t *slot = append(head, (const uint8_t[]){version, AGENCY_SUITE, log2_slots, 0}, 4);
    slot = append(append(slot, sealing->commitment, HASH_BYTES), sealing->ephemeral, 32);
    for (size_t i = 0, at = 0; i < sealing->count; i++) {
        if (!stands_in(sealing, i, version)) continue;
        const enum err error = slot_seal(slot + at++ * EPOCH_SLOT_BYTES, sealing->secret, sealing->author, &sealing->readers[i],
                                         sealing->ephemeral_secret, sealing->ephemeral, sealing->commitment);
        sealing->reader_bad = i;
        if (error != OK) return error;
    }
    random_bytes(random, slot + count * EPOCH_SLOT_BYTES, (slots - count) * EPOCH_SLOT_BYTES);
    qsort(slot, slots, EPOCH_SLOT_BYTES, slot_compare);
    /* Equal hints mean a reader given twice; by chance they come once in 2^41 epochs of the largest size. */
    for (size_t i = 1; i < slots; i++)
        if (slot_compare(slot + (i - 1) * EPOCH_SLOT_BYTES, slot + i * EPOCH_SLOT_BYTES) == 0) return ERR_EXISTS;
    return OK;
}

enum err epoch_seal_apart(struct buf *body, struct buf *slots, uint8_t secret[static EPOCH_SECRET_BYTES],
                          const struct epoch_author *author, const struct epoch_reader *readers, size_t count,
                          struct random *random, size_t *reader_bad) {
    if (count < 1 || count > EPOCH_READERS_MAX) return ERR_LIMIT;
    const size_t start = body->size, slots_start = slots ? slots->size : 0;
    struct sealing sealing = {.author = author, .readers = readers, .count = count, .split = slots != NULL, .secret = secret};
    random_bytes(random, secret, EPOCH_SECRET_BYTES);
    random_bytes(random, sealing.ephemeral_secret, sizeof sealing.ephemeral_secret);
    crypto_scalarmult_base(sealing.ephemeral, sealing.ephemeral_secret);
    commitment_of(sealing.commitment, secret, author, sealing.ephemeral);
    enum err error = table_seal(body, EPOCH_VERSION, &sealing, random);
    if (error == OK && slots) error = table_seal(slots, SLOTS_VERSION, &sealing, random);
    sodium_memzero(sealing.ephemeral_secret, sizeof sealing.ephemeral_secret);
    if (error == OK) return OK;
    if (error == ERR_KEY && reader_bad != NULL) *reader_bad = sealing.reader_bad;
    sodium_memzero(secret, EPOCH_SECRET_BYTES);
    body->size = start;
    if (slots) slots->size = slots_start;
    return error;
}

enum err epoch_seal(struct buf *body, uint8_t secret[static EPOCH_SECRET_BYTES], const struct epoch_author *author,
                    const struct epoch_reader *readers, size_t count, struct random *random, size_t *reader_bad) {
    return epoch_seal_apart(body, NULL, secret, author, readers, count, random, reader_bad);
}

static enum err table_check(struct bytes table, uint8_t version) {
    if (table.size < EPOCH_HEAD_BYTES) return ERR_TRUNCATED;
    if (table.data[0] != version) return ERR_VERSION;
    if (table.data[1] != AGENCY_SUITE) return ERR_SUITE;
    if (table.data[2] < 4 || table.data[2] > (version == EPOCH_VERSION ? 10 : 12) || table.data[3] != 0) return ERR_FORMAT;
    size_t slots = (size_t)1 << table.data[2];
    if (table.size != EPOCH_HEAD_BYTES + slots * EPOCH_SLOT_BYTES) return ERR_FORMAT;
    const uint8_t *slot = table.data + EPOCH_HEAD_BYTES;
    for (size_t i = 1; i < slots; i++)
        if (slot_compare(slot + (i - 1) * EPOCH_SLOT_BYTES, slot + i * EPOCH_SLOT_BYTES) >= 0) return ERR_FORMAT;
    return OK;
}

enum err epoch_check(struct bytes body) { return table_check(body, EPOCH_VERSION); }

bool epoch_slots_fit(struct bytes body, struct bytes slots) {
    return table_check(slots, SLOTS_VERSION) == OK && memcmp(body.data + 4, slots.data + 4, EPOCH_HEAD_BYTES - 4) == 0;
}

/* Takes what follows an EPOCH body off it. */
static struct bytes slots_split(struct bytes *body) {
    if (body->size < EPOCH_HEAD_BYTES || body->data[2] > 10) return bytes_of(NULL, 0);
    const size_t size = EPOCH_HEAD_BYTES + ((size_t)1 << body->data[2]) * EPOCH_SLOT_BYTES;
    if (body->size <= size) return bytes_of(NULL, 0);
    const struct bytes slots = bytes_of(body->data + size, body->size - size);
    body->size = size;
    return slots;
}

static const uint8_t *slot_find(struct bytes table, const uint8_t *hint) {
    return bsearch(hint, table.data + EPOCH_HEAD_BYTES, (size_t)1 << table.data[2], EPOCH_SLOT_BYTES, slot_compare);
}

enum err epoch_open(uint8_t secret[static EPOCH_SECRET_BYTES], struct bytes body, const struct epoch_author *author,
                    const struct epoch_reader *reader, const uint8_t prekey_secret[static PREKEY_SECRET_BYTES]) {
    const struct bytes slots = slots_split(&body);
    enum err error = epoch_check(body);
    sodium_memzero(secret, EPOCH_SECRET_BYTES);
    if (error == OK && slots.size > 0 && !epoch_slots_fit(body, slots)) error = ERR_FORMAT;
    if (error != OK) return error;
    const uint8_t *commitment = body.data + 4, *ephemeral = body.data + 36;
    uint8_t shared[32], expected[HASH_BYTES];
    struct slot_keys keys;
    if (crypto_scalarmult(shared, prekey_secret, ephemeral) != 0) return ERR_KEY;
    slot_derive(&keys, shared, author, reader, ephemeral);
    const uint8_t *slot = slot_find(body, keys.hint);
    if (slot == NULL && slots.size > 0) slot = slot_find(slots, keys.hint);
    if (slot == NULL) {
        error = ERR_NOT_READER;
    } else if (crypto_aead_xchacha20poly1305_ietf_decrypt(secret, NULL, NULL, slot + HINT_BYTES, EPOCH_SLOT_BYTES - HINT_BYTES,
                                                          commitment, HASH_BYTES, slot_nonce, keys.seal) != 0) {
        /* Only the author can know our hint, so a slot that does not open is the author's doing. */
        error = ERR_COMMITMENT;
    } else {
        commitment_of(expected, secret, author, ephemeral);
        if (sodium_memcmp(expected, commitment, HASH_BYTES) != 0) error = ERR_COMMITMENT;
    }
    if (error != OK) sodium_memzero(secret, EPOCH_SECRET_BYTES);
    sodium_memzero(shared, sizeof shared);
    sodium_memzero(&keys, sizeof keys);
    return error;
}

bool epoch_fits(struct bytes body, const struct epoch_author *author, const uint8_t secret[static EPOCH_SECRET_BYTES]) {
    uint8_t expected[HASH_BYTES];
    if (epoch_check(body) != OK) return false;
    commitment_of(expected, secret, author, body.data + 36);
    return sodium_memcmp(expected, body.data + 4, HASH_BYTES) == 0;
}
