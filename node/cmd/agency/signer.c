#include "node/cmd/agency/signer.h"

#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/identity/offer.h"
#include "node/identity/recovery_phrase.h"

#include <libgen.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

void signer_close(struct signer *signer) {
    secret_free(signer->keys);
    passphrase_free(&signer->passphrase);
    token_key_close(&signer->token);
    *signer = (struct signer){0};
}

enum err signer_read(struct keyfile *keys, struct keyref *ref, struct bytes file, struct bytes passphrase) {
    *ref = (struct keyref){0};
    if (!keyref_is(file)) return keyfile_open(keys, file, passphrase);
    enum err err = keyref_read(ref, file);
    *keys = (struct keyfile){.kind = ref->kind};
    memcpy(keys->agency_id, ref->agency_id, AGENCY_ID_BYTES);
    return err;
}

void signer_public(uint8_t out[static SIGN_PUBLIC_BYTES], const struct keyfile *keys, const struct keyref *ref) {
    if (ref->kind == 0)
        sign_public_of_seed(out, keys->sign_seed);
    else
        memcpy(out, ref->public_key, SIGN_PUBLIC_BYTES);
}

bool signer_alone(const struct keyfile *keys, const struct keyref *ref) {
    static const uint8_t none[SIGN_SEED_BYTES] = {0};
    return keys->kind == KEYFILE_ROOT && (ref->kind != 0 || memcmp(keys->next_seed, none, sizeof none) == 0);
}

static bool takes_own(const struct invocation *invocation) {
    const struct command_option *option = invocation->command->options;
    while (option && option->name && strcmp(option->name, "key-passphrase-file") != 0) option++;
    return option && option->name;
}

static enum err key_open(struct signer *out, const struct invocation *invocation, char problem[static PASSPHRASE_PROBLEM_MAX]) {
    struct buf sealed = {0};
    problem[0] = 0;
    if (!out->keys) out->keys = secret_new(sizeof *out->keys);
    enum err err = out->keys ? dir_read_given(&sealed, out->path, KEYFILE_BYTES_MAX) : ERR_MEMORY;
    const char *file = command_value(invocation, out->next ? "next-passphrase-file" : "key-passphrase-file");
    out->recovery = err == OK && keyfile_needs_recovery(bytes_of_buf(&sealed));
    if (out->passphrase.recovery != out->recovery) passphrase_free(&out->passphrase);
    if (out->recovery && !out->passphrase.text)
        err = recovery_phrase_get(&out->passphrase, command_value(invocation, "recovery-file"), problem);
    else if (err == OK && keyfile_needs_passphrase(bytes_of_buf(&sealed)) && !out->passphrase.text)
        err = passphrase_get(&out->passphrase, file ? file : command_value(invocation, "passphrase-file"),
                             out->next ? "Passphrase of the next root key: " : "Passphrase of the agency's keys: ", false, problem);
    if (err == OK) err = signer_read(out->keys, &out->ref, bytes_of_buf(&sealed), passphrase_bytes(&out->passphrase));
    if (err == ERR_PASSPHRASE && out->recovery) snprintf(problem, PASSPHRASE_PROBLEM_MAX, "wrong recovery phrase");
    if (err == ERR_PASSPHRASE && !out->recovery && !file && command_has(invocation, "passphrase-file") && takes_own(invocation))
        snprintf(problem, PASSPHRASE_PROBLEM_MAX, "%s. If this key has its own passphrase, give --key-passphrase-file",
                 err_text(err));
    buf_free(&sealed);
    return err;
}

/* --- key files and their successors --- */

static bool listed(const uint8_t (*keys)[SIGN_PUBLIC_BYTES], size_t count, const uint8_t *key) {
    for (size_t i = 0; i < count; i++)
        if (memcmp(keys[i], key, SIGN_PUBLIC_BYTES) == 0) return true;
    return false;
}

static bool in_force(const struct agency *agency, const struct keyfile *keys, const struct keyref *ref) {
    uint8_t key[SIGN_PUBLIC_BYTES];
    signer_public(key, keys, ref);
    return keys->kind == KEYFILE_ROOT  ? listed(agency->root_public, agency->root_count, key)
           : keys->kind == KEYFILE_OPS ? listed(agency->ops_public, agency->ops_count, key)
                                       : false;
}

enum err signer_place(const char *path, const char *suffix, struct bytes content) {
    char folder[DIR_PATH_MAX], name[DIR_PATH_MAX], file[DIR_PATH_MAX];
    if (strlen(path) + strlen(suffix) >= DIR_PATH_MAX) return ERR_TOO_BIG;
    snprintf(folder, sizeof folder, "%s", path);
    snprintf(name, sizeof name, "%s", path);
    int size = snprintf(file, sizeof file, "%s%s", basename(name), suffix);
    return size < 0 || size >= DIR_PATH_MAX ? ERR_TOO_BIG : dir_write(dirname(folder), file, content, 0600);
}

enum err signer_write(const struct signer *signer, const char *path, const char *suffix, const struct keyfile *keys) {
    struct buf sealed = {0};
    struct random *random = secret_new(sizeof *random);
    if (!random) return ERR_MEMORY;
    random_init_kernel(random);
    enum err err = (signer->passphrase.recovery ? keyfile_seal_recovery
                                                : keyfile_seal)(&sealed, keys, passphrase_bytes(&signer->passphrase), random);
    if (err == OK) err = signer_place(path, suffix, bytes_of_buf(&sealed));
    buf_free(&sealed);
    secret_free(random);
    return err;
}

enum err signer_settle(struct signer *signer, const struct agency *agency, struct keyfile *waiting) {
    char path[DIR_PATH_MAX];
    struct buf sealed = {0};
    struct keyref ref = {0};
    struct keyfile *next = secret_new(sizeof *next);
    if (waiting) *waiting = (struct keyfile){0};
    int size = snprintf(path, sizeof path, "%s.next", signer->path);
    enum err err = !next ? ERR_MEMORY : size < 0 || (size_t)size >= sizeof path ? ERR_TOO_BIG : OK;
    if (err == OK) err = dir_read_path(&sealed, path, KEYFILE_BYTES_MAX);
    bool there = err == OK;
    if (err == OK) err = signer_read(next, &ref, bytes_of_buf(&sealed), passphrase_bytes(&signer->passphrase));
    if (err == OK && in_force(agency, next, &ref)) {
        err = signer_place(signer->path, "", bytes_of_buf(&sealed));
        if (err == OK && unlink(path) != 0) err = ERR_IO;
        if (err == OK) *signer->keys = *next;
        if (err == OK) signer->ref = ref;
    } else if (err == OK && signer_alone(next, &ref)) {
        if (waiting) err = ERR_EXISTS; /* see node/cmd/agency/root_in_token.h */
    } else if (err == OK && next->kind == KEYFILE_ROOT &&
               memcmp(next->sign_seed, offer_committed(signer->keys), SIGN_SEED_BYTES) != 0) {
        err = ERR_EXISTS;
    } else if (err == OK && waiting) {
        *waiting = *next;
    }
    secret_free(next);
    buf_free(&sealed);
    return there || err == ERR_MEMORY ? err : OK;
}

bool signer_opens(struct signer *out, const char *path, const struct passphrase *passphrase) {
    struct buf sealed = {0};
    snprintf(out->path, sizeof out->path, "%s", path);
    if (!out->keys) out->keys = secret_new(sizeof *out->keys);
    enum err err = out->keys ? dir_read_path(&sealed, path, KEYFILE_BYTES_MAX) : ERR_MEMORY;
    if (err == OK) err = signer_read(out->keys, &out->ref, bytes_of_buf(&sealed), passphrase_bytes(passphrase));
    if (err == OK && keyfile_needs_passphrase(bytes_of_buf(&sealed))) err = passphrase_copy(&out->passphrase, passphrase);
    buf_free(&sealed);
    return err == OK;
}

static enum outcome key_unopened(const struct signer *signer, const struct invocation *invocation, enum err err,
                                 const char *problem) {
    enum outcome outcome = err == ERR_MEMORY || err == ERR_IO ? OUTCOME_INTERNAL : OUTCOME_REFUSED;
    if (access(signer->path, R_OK) != 0 && errno == EACCES)
        return command_fail(invocation, outcome,
                            "%s: this user may not read it. Give it a copy in memory: `sudo install -D -m 0600 -o %lu FILE "
                            "/run/root/root.key`, then --key /run/root/root.key; afterwards `sudo rm -r /run/root`",
                            signer->path, (unsigned long)geteuid());
    return command_fail(invocation, outcome, "%s: %s", signer->path, problem[0] ? problem : err_text(err));
}

enum outcome signer_open_file(struct signer *out, const struct invocation *invocation, const char *path, enum keyfile_kind kind) {
    char problem[PASSPHRASE_PROBLEM_MAX];
    snprintf(out->path, sizeof out->path, "%s", path);
    enum err err = key_open(out, invocation, problem);
    if (err != OK) return key_unopened(out, invocation, err, problem);
    if (kind != 0 && out->keys->kind != kind)
        return command_fail(invocation, OUTCOME_REFUSED, "%s: this key file is of another kind", path);
    return OUTCOME_SUCCESS;
}

/* May this key sign the request? */
static bool entitled(const struct request *request, const uint8_t key[static SIGN_PUBLIC_BYTES]) {
    const struct agency *agency = &request->agency;
    uint8_t hash[HASH_BYTES];
    if (!request_is_root(request))
        return listed(agency->root_public, agency->root_count, key) ||
               (!request_needs_root(request) && listed(agency->ops_public, agency->ops_count, key));
    hash_of(hash, "comity-next-root", bytes_of(key, SIGN_PUBLIC_BYTES), bytes_of(NULL, 0));
    return listed(agency->next_hash, agency->next_count, hash);
}

/* A root key file's next seed signs only a ROOT: the one that puts it in force. */
static bool key_choose(struct signer *signer, const struct request *request) {
    const struct keyfile *keys = signer->keys;
    signer->key = (struct sign_key){0};
    if (keys->kind == KEYFILE_NODE || memcmp(keys->agency_id, request->agency.id, AGENCY_ID_BYTES) != 0) return false;
    if (signer->ref.kind != 0) return entitled(request, signer->ref.public_key);
    signer->key = sign_key_of_seed(keys->sign_seed);
    if (entitled(request, signer->key.public_key)) return true;
    if (keys->kind != KEYFILE_ROOT || !request_is_root(request)) return false;
    signer->key = sign_key_of_seed(keys->next_seed);
    return entitled(request, signer->key.public_key);
}

/* Only now is a PIN asked for: of the token whose key is to sign. */
enum outcome signer_ready(struct signer *signer, const struct invocation *invocation) {
    if (signer->ref.kind == 0) return OUTCOME_SUCCESS;
    enum outcome outcome = token_key_open(&signer->token, invocation, &signer->ref);
    if (outcome == OUTCOME_SUCCESS) signer->key = token_key_signing(&signer->token);
    return outcome;
}

static bool path_near(char out[static DIR_PATH_MAX], const struct invocation *invocation, const char *name) {
    return dir_path(out, invocation->dir, name) == OK && access(out, F_OK) == 0;
}

static enum outcome nobody_signs(const struct invocation *invocation, const struct request *request) {
    if (request_is_root(request))
        return command_fail(invocation, OUTCOME_REFUSED,
                            "the next root key is not in %s: give --key FILE with " DIR_ROOT_NEXT " from where you keep it, or\n"
                            "--request FILE and have it signed there with `comity root sign FILE`",
                            invocation->dir);
    if (request_needs_root(request))
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "this needs the agency's root key, and it is not in %s: give --key FILE with " DIR_ROOT_KEY " from where\n"
            "you keep it, or --request FILE and have it signed there with `comity root sign FILE`. An ops key only renews\n"
            "certificates and revokes nodes",
            invocation->dir);
    return command_fail(invocation, OUTCOME_REFUSED,
                        "no key that may sign this is in %s: give --key FILE, or --request FILE and have it signed elsewhere with\n"
                        "`comity root sign FILE`",
                        invocation->dir);
}

/* The files of a directory that may sign, in the order in which they are tried. */
static const char *const *files_of(const struct request *request) {
    static const char *const rotation[] = {DIR_ROOT_NEXT, DIR_ROOT_KEY, NULL};
    static const char *const root[] = {DIR_ROOT_KEY, DIR_ROOT_NEXT, NULL};
    static const char *const revoke[] = {DIR_ROOT_KEY, DIR_ROOT_NEXT, DIR_OPS_KEY, NULL}; /* root keys say more */
    static const char *const any[] = {DIR_OPS_KEY, DIR_ROOT_KEY, DIR_ROOT_NEXT, NULL};
    if (request_is_root(request)) return rotation;
    if (request_needs_root(request)) return root;
    return request->body.data[1] == AGENCY_REVOKE ? revoke : any;
}

/* If the given key is an ops key but the request needs the root key, tries the root key in the same folder, as in a node's
   directory. */
static bool beside_open(struct signer *out, const struct invocation *invocation, const struct request *request) {
    char folder[DIR_PATH_MAX], beside[DIR_PATH_MAX], problem[PASSPHRASE_PROBLEM_MAX];
    if (!out->keys || out->keys->kind != KEYFILE_OPS || request_is_root(request) || !request_needs_root(request)) return false;
    snprintf(folder, sizeof folder, "%s", out->path);
    if (dir_path(beside, dirname(folder), DIR_ROOT_KEY) != OK || access(beside, F_OK) != 0) return false;
    snprintf(out->path, sizeof out->path, "%s", beside);
    return key_open(out, invocation, problem) == OK && key_choose(out, request);
}

static enum outcome given_open(struct signer *out, const struct invocation *invocation, const struct request *request) {
    char problem[PASSPHRASE_PROBLEM_MAX];
    enum err err = key_open(out, invocation, problem);
    if (err == OK) err = signer_settle(out, &request->agency, NULL);
    if (err != OK && err != ERR_EXISTS) return key_unopened(out, invocation, err, problem);
    if (key_choose(out, request)) return signer_ready(out, invocation);
    if (beside_open(out, invocation, request)) return signer_ready(out, invocation);
    return command_fail(invocation, OUTCOME_REFUSED,
                        "%s: this key may not sign this record%s; is the chain here the newest one? (`comity trust update CARD`)",
                        out->path,
                        request_is_root(request)      ? ", which needs the next root key (" DIR_ROOT_NEXT ")"
                        : request_needs_root(request) ? ", which needs the root key (" DIR_ROOT_KEY ")"
                                                      : "");
}

enum outcome signer_open(struct signer *out, const struct invocation *invocation, const struct request *request) {
    const char *given = command_value(invocation, "key");
    char problem[PASSPHRASE_PROBLEM_MAX];
    *out = (struct signer){.next = request_is_root(request)};
    if (given) {
        snprintf(out->path, sizeof out->path, "%s", given);
        return given_open(out, invocation, request);
    }
    size_t opened = 0;
    bool declined = false; /* nobody gave the recovery phrase, and the ops key will do */
    for (const char *const *name = files_of(request); *name; name++) {
        if (!path_near(out->path, invocation, *name) || (declined && strcmp(*name, DIR_OPS_KEY) != 0)) continue;
        enum err err = key_open(out, invocation, problem);
        declined = err == ERR_NOT_FOUND && out->recovery && !command_has(invocation, "recovery-file") &&
                   !request_is_root(request) && !request_needs_root(request);
        if (declined) continue;
        if (err == ERR_PASSPHRASE && opened > 0) break; /* that of the other key, which has nothing to say here */
        if (err == OK) err = signer_settle(out, &request->agency, NULL);
        if (err != OK && err != ERR_EXISTS) return key_unopened(out, invocation, err, problem);
        if (key_choose(out, request)) return signer_ready(out, invocation);
        opened++;
    }
    return nobody_signs(invocation, request);
}
