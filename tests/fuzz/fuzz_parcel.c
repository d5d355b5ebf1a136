/* The files of a one-way link. No input has a good signature, so the input is also read as the body of a signed file: clear, and as
   the compressed text of an encrypted one. What is read, written again, reads the same. */
#include "node/formats/parcel/envelope.h"

#include <assert.h>
#include <sodium.h>

#define MAGIC "comity-parcel-1\n"

static void parcel_write(struct buf *out, const struct parcel *parcel) {
    struct jsonwalk *checker = parcel_checker_new();
    struct item item;
    parcel_head_write(out, &parcel->head);
    for (size_t i = 0; i < parcel->object_count; i++) {
        const enum err err = item_decode(&item, parcel_item(parcel, &parcel->objects[i]));
        assert(err == OK && parcel->objects[i].author < parcel->head.name_count);
        assert(i == 0 || parcel->objects[i].cursor > parcel->objects[i - 1].cursor);
        parcel_object_write(out, checker, &parcel->objects[i], &item);
    }
    for (size_t i = 0; i < parcel->renewal_count; i++) parcel_renewal_write(out, &parcel->renewals[i]);
    jsonwalk_free(checker);
}

static void text_try(struct bytes text) {
    struct parcel parcel, again;
    struct buf written = {0};
    if (parcel_head_read(&parcel, text) == OK && parcel_rest_read(&parcel) == OK) {
        parcel_write(&written, &parcel);
        const bool read = parcel_head_read(&again, bytes_of_buf(&written)) == OK && parcel_rest_read(&again) == OK;
        assert(read && spans_equal(&again.head.inventory, &parcel.head.inventory) && again.head.number == parcel.head.number);
        assert(bytes_equal(bytes_of_buf(&again.items), bytes_of_buf(&parcel.items)) && again.renewal_count == parcel.renewal_count);
        parcel_free(&again);
    }
    parcel_free(&parcel);
    buf_free(&written);
}

static void body_try(struct bytes body, const struct link_key *key) {
    struct buf room = {0};
    struct bytes text;
    if (envelope_open(&text, &room, &(struct envelope){.body = body}, key) == OK) text_try(text);
    buf_free(&room);
}

static void encrypted_try(struct bytes packed, const struct link_key *key) {
    static const uint8_t nonce[crypto_aead_xchacha20poly1305_ietf_NPUBBYTES];
    struct buf body = {0};
    buf_put_text(&body, MAGIC);
    buf_put_raw(&body, nonce, sizeof nonce);
    uint8_t *room = buf_grow(&body, packed.size + crypto_aead_xchacha20poly1305_ietf_ABYTES);
    crypto_aead_xchacha20poly1305_ietf_encrypt(room, NULL, packed.data, packed.size, body.data, sizeof MAGIC - 1, NULL, nonce,
                                               key->secret);
    body_try(bytes_of_buf(&body), key);
    buf_free(&body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static const uint8_t seed[SIGN_SEED_BYTES] = {1};
    const struct bytes input = bytes_of(data, size);
    struct link_key key = {0}, read;
    struct envelope envelope;
    if (link_key_file_read(&read, input) == OK) assert(link_name_valid(bytes_of_text(read.name)) && read.agency[0] != 0);
    if (envelope_split(&envelope, input)) {
        sign_public_of_seed(key.public_key, seed);
        assert(!envelope_signed(&envelope, &key));
        body_try(envelope.body, &key);
    }
    body_try(input, &key);
    encrypted_try(input, &key);
    return 0;
}
