#include "node/process/former_key.h"

#include "crypto/secret.h"
#include "crypto/sign.h"
#include "node/base/dir.h"
#include "node/base/log.h"

#include <string.h>

void former_key_load(struct keyfile *key, const char *path, struct bytes passphrase) {
    SCOPED struct buf file = {0};
    enum err err = dir_read_path(&file, path, KEYFILE_BYTES_MAX);
    if (err == OK) err = keyfile_open(key, bytes_of_buf(&file), passphrase);
    if (err != OK && err != ERR_NOT_FOUND) log_warn(DIR_FORMER_KEY " is not used: %s", err_text(err));
    if (file.data) secret_wipe(file.data, file.capacity);
}

static enum err curve_give(const struct keyfile *key, struct channel *engine, uint64_t tag) {
    uint8_t body[2 * CURVE_KEY_BYTES];
    prekey_public_of_secret(body, key->curve_secret);
    memcpy(body + CURVE_KEY_BYTES, key->curve_secret, CURVE_KEY_BYTES);
    const enum err err = channel_send(engine, FRAME_KEY_FORMER, tag, bytes_of(body, sizeof body));
    secret_wipe(body, sizeof body);
    channel_wipe(engine);
    return err;
}

enum err former_key_answer(struct keyfile *key, struct channel *engine, const struct frame *frame) {
    const struct bytes body = frame->body;
    uint8_t signature[SIGN_BYTES];
    if (body.size == 1) {
        secret_wipe(key, sizeof *key);
        return OK;
    }
    if (key->kind != KEYFILE_NODE) return ERR_NOT_FOUND;
    if (body.size == 0) return curve_give(key, engine, frame->tag);
    if (body.size != 1 + HASH_BYTES || (body.data[0] != 1 && body.data[0] != 2)) return ERR_DENIED;
    struct sign_subject subject = {.purpose = SIGN_LINK, .type = body.data[0], .suite = AGENCY_SUITE};
    memcpy(subject.agency, key->agency_id, AGENCY_ID_BYTES);
    memcpy(subject.hash, body.data + 1, HASH_BYTES);
    sign_make(signature, &subject, key->sign_seed);
    return channel_send(engine, FRAME_KEY_SIGNED, frame->tag, bytes_of(signature, sizeof signature));
}
