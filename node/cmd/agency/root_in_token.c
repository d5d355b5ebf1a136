#include "node/cmd/agency/root_in_token.h"

#include "crypto/secret.h"
#include "node/cmd/agency/cmd_root.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* A new root key that waits for a rotation to finish. It is kept beside the current key file, under that file's name plus
   ".next". */
struct waiting {
    char path[DIR_PATH_MAX + sizeof ".next"];
    struct keyfile *keys; /* the contents of the waiting root key's file, in guarded memory; kind 0: no key is waiting */
    struct keyref ref;
};

static enum err waiting_read(struct waiting *out, const struct signer *signer) {
    SCOPED struct buf file = {0};
    snprintf(out->path, sizeof out->path, "%s.next", signer->path);
    out->keys = secret_new(sizeof *out->keys);
    enum err err = out->keys ? dir_read_path(&file, out->path, KEYFILE_BYTES_MAX) : ERR_MEMORY;
    if (err == OK) err = signer_read(out->keys, &out->ref, bytes_of_buf(&file), passphrase_bytes(&signer->passphrase));
    return err == ERR_NOT_FOUND ? OK : err;
}

bool root_in_token(const struct invocation *invocation, const struct signer *signer) {
    struct waiting waiting = {0};
    bool apart = signer->ref.kind != 0 || command_value(invocation, "next-root-key");
    if (!apart && waiting_read(&waiting, signer) == OK && waiting.keys->kind == KEYFILE_ROOT)
        apart = signer_alone(waiting.keys, &waiting.ref);
    secret_free(waiting.keys);
    return apart;
}

static bool listed(const uint8_t (*keys)[SIGN_PUBLIC_BYTES], size_t count, const uint8_t *key) {
    for (size_t i = 0; i < count; i++)
        if (memcmp(keys[i], key, SIGN_PUBLIC_BYTES) == 0) return true;
    return false;
}

static bool committed(const struct agency *agency, const uint8_t key[static SIGN_PUBLIC_BYTES]) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-next-root", bytes_of(key, SIGN_PUBLIC_BYTES), bytes_of(NULL, 0));
    for (size_t i = 0; i < agency->next_count; i++)
        if (memcmp(agency->next_hash[i], hash, HASH_BYTES) == 0) return true;
    return false;
}

/* Gets the public half of the next root key from the key file that `signer` has opened. */
static void committed_public(uint8_t out[static SIGN_PUBLIC_BYTES], const struct signer *signer) {
    if (signer->ref.kind != 0)
        memcpy(out, signer->ref.public_key, SIGN_PUBLIC_BYTES);
    else
        sign_public_of_seed(out, offer_committed(signer->keys));
}

/* --- creating the root key that will follow the next one --- */

/* Creates a new key in the PKCS#11 token that `url` names, and writes a reference to it to the file `path` plus ".next". */
static enum outcome in_token(const struct invocation *invocation, const struct agency *agency, const char *url, const char *path,
                             struct keyref *out) {
    struct token_key token;
    SCOPED struct buf file = {0};
    enum outcome outcome = token_key_make(&token, invocation, url, out->kind);
    *out = token.ref;
    memcpy(out->agency_id, agency->id, AGENCY_ID_BYTES);
    if (outcome == OUTCOME_SUCCESS &&
        (listed(agency->root_public, agency->root_count, out->public_key) || committed(agency, out->public_key) ||
         listed(agency->ops_public, agency->ops_count, out->public_key)))
        outcome = command_fail(invocation, OUTCOME_REFUSED,
                               "%s: the agency already uses this key, and the new key must differ: give a new object=NAME", url);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = keyref_write(&file, out);
        if (err == OK) err = signer_place(path, ".next", bytes_of_buf(&file));
        if (err != OK) outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s.next: %s", path, err_text(err));
    }
    token_key_close(&token);
    return outcome;
}

enum outcome root_in_token_ops(const struct invocation *invocation, const struct agency *agency, const char *url, const char *path,
                               uint8_t out[static SIGN_PUBLIC_BYTES]) {
    struct keyref ref = {.kind = KEYFILE_OPS};
    enum outcome outcome = in_token(invocation, agency, url, path, &ref);
    memcpy(out, ref.public_key, SIGN_PUBLIC_BYTES);
    return outcome;
}

/* Creates a new root key as a file. It is sealed with the passphrase of the key file that `signer` has opened, or with a new
   passphrase if that file has none. */
static enum outcome in_file(const struct invocation *invocation, struct signer *signer, const struct agency *agency,
                            struct waiting *out) {
    char problem[PASSPHRASE_PROBLEM_MAX] = "";
    struct random *random = secret_new(sizeof *random);
    enum err err = random ? OK : ERR_MEMORY;
    if (err == OK && signer->ref.kind != 0 && !signer->passphrase.text && !command_has(invocation, "no-passphrase"))
        err = passphrase_get(&signer->passphrase, command_value(invocation, "next-passphrase-file"),
                             "New passphrase for the next root key: ", true, problem);
    if (err == OK) {
        random_init_kernel(random);
        *out->keys = (struct keyfile){.kind = KEYFILE_ROOT};
        memcpy(out->keys->agency_id, agency->id, AGENCY_ID_BYTES);
        random_bytes(random, out->keys->sign_seed, SIGN_SEED_BYTES);
        err = signer_write(signer, signer->path, ".next", out->keys);
    }
    secret_free(random);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, problem[0] ? OUTCOME_REFUSED : OUTCOME_INTERNAL, "%s: %s", out->path,
                        problem[0] ? problem : err_text(err));
}

/* Creates the root key that the next rotation will switch to, in a hardware token or a file as --next-root-key says. If an
   interrupted rotation has left such a key, it is reused if it is where the option asks for it; otherwise the function fails. */
static enum outcome waiting_make(const struct invocation *invocation, struct signer *signer, const struct agency *agency,
                                 struct waiting *waiting) {
    const char *url = command_value(invocation, "next-root-key");
    bool there = waiting->keys->kind == KEYFILE_ROOT;
    if (there && (url ? strcmp(waiting->ref.url, url) == 0 : waiting->ref.kind == 0)) return OUTCOME_SUCCESS;
    if (there)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s is left from an earlier rotation, with a different next root key: repeat that one, or remove the "
                            "file if no request\n"
                            "or offer with it is pending",
                            waiting->path);
    waiting->ref.kind = url ? KEYFILE_ROOT : 0;
    return url ? in_token(invocation, agency, url, signer->path, &waiting->ref) : in_file(invocation, signer, agency, waiting);
}

/* --- the rotation --- */

/* Finishes a rotation of the root key that was interrupted after the chain was updated. The key in the signer's file is already the
   root key, and the key in that file's ".next" companion is already announced as its successor, so only the two files must be moved
   into place. */
static enum outcome finish(const struct invocation *invocation, struct signer *signer) {
    struct signer sealing = {0};
    char root[DIR_PATH_MAX], next[DIR_PATH_MAX];
    enum outcome outcome = root_sealing(invocation, signer, &sealing);
    if (outcome == OUTCOME_SUCCESS) {
        enum err err = root_places(invocation, signer->path, root, next);
        if (err == OK) err = root_in_token_settle(signer, &sealing, root, next);
        outcome = err == OK ? command_fail(invocation, OUTCOME_REFUSED,
                                           "an earlier rotation is in force, and was finished now: %s is the root key, %s the next "
                                           "one. Run the command again to rotate once more",
                                           root, next)
                            : command_fail(invocation, OUTCOME_INTERNAL, "%s.next: %s", signer->path, err_text(err));
    }
    signer_close(&sealing);
    return outcome;
}

enum outcome root_in_token_make(const struct invocation *invocation, const struct agency *agency, struct signer *signer,
                                struct offer *offer) {
    struct waiting waiting = {0};
    uint8_t next[SIGN_PUBLIC_BYTES];
    enum outcome outcome = OUTCOME_SUCCESS;
    enum err err = waiting_read(&waiting, signer);
    memcpy(offer->agency_id, agency->id, AGENCY_ID_BYTES);
    committed_public(offer->root_public, signer);
    if (err != OK) {
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s: %s", waiting.path, err_text(err));
    } else if (!committed(agency, offer->root_public)) {
        if (waiting.keys->kind == KEYFILE_ROOT) signer_public(next, waiting.keys, &waiting.ref);
        outcome = waiting.keys->kind == KEYFILE_ROOT && committed(agency, next)
                      ? finish(invocation, signer)
                      : command_fail(invocation, OUTCOME_REFUSED,
                                     "%s: this is not the next root key, which alone puts new root keys in force: give --key FILE "
                                     "with\n" DIR_ROOT_NEXT " from where you keep it",
                                     signer->path);
    }
    if (outcome == OUTCOME_SUCCESS) outcome = signer_ready(signer, invocation);
    if (outcome == OUTCOME_SUCCESS && signer->ref.kind == 0) signer->key = sign_key_of_seed(offer_committed(signer->keys));
    if (outcome == OUTCOME_SUCCESS) outcome = waiting_make(invocation, signer, agency, &waiting);
    if (outcome == OUTCOME_SUCCESS) {
        signer_public(next, waiting.keys, &waiting.ref);
        hash_of(offer->next_hash, "comity-next-root", bytes_of(next, sizeof next), bytes_of(NULL, 0));
    }
    secret_free(waiting.keys);
    return outcome;
}

enum err root_in_token_settle(const struct signer *signer, const struct signer *sealing, const char *root, const char *next) {
    char path[DIR_PATH_MAX + sizeof ".next"];
    SCOPED struct buf file = {0}, waiting = {0};
    struct keyfile *one = secret_new(sizeof *one);
    snprintf(path, sizeof path, "%s.next", signer->path);
    enum err err = one ? dir_read_path(&waiting, path, KEYFILE_BYTES_MAX) : ERR_MEMORY;
    if (err == OK && signer->ref.kind != 0) {
        err = keyref_write(&file, &signer->ref);
        if (err == OK) err = signer_place(root, "", bytes_of_buf(&file));
    } else if (err == OK) {
        *one = (struct keyfile){.kind = KEYFILE_ROOT};
        memcpy(one->agency_id, signer->keys->agency_id, AGENCY_ID_BYTES);
        memcpy(one->sign_seed, offer_committed(signer->keys), SIGN_SEED_BYTES);
        err = signer_write(sealing, root, "", one);
    }
    if (err == OK) err = signer_place(next, "", bytes_of_buf(&waiting));
    if (err == OK && unlink(path) != 0) err = ERR_IO;
    secret_free(one);
    return err;
}
