#include "node/cmd/agency/token_key.h"

#include "node/base/dir.h"

#include <stdio.h>
#include <string.h>

static enum outcome refused(const struct invocation *invocation, const char *url, enum err err, const char *problem) {
    return command_fail(invocation, err == ERR_MEMORY ? OUTCOME_INTERNAL : OUTCOME_REFUSED, "%s: %s", url,
                        problem[0] ? problem : err_text(err));
}

/* --pin-file TOKEN=FILE applies to the token with that label; --pin-file FILE applies to all other tokens. */
static const char *pin_file(const struct invocation *invocation, const char *label) {
    const char *other = NULL, *given;
    const size_t size = strlen(label);
    for (size_t i = 0; (given = command_value_at(invocation, "pin-file", i)); i++) {
        if (strncmp(given, label, size) == 0 && given[size] == '=') return given + size + 1;
        if (given[strcspn(given, "=/")] != '=') other = given;
    }
    return other;
}

/* Gets the PIN and logs in to the token. `again`: the session is logged in already, but the key needs the PIN for each
   signature. */
static enum outcome login(struct token_key *key, const struct invocation *invocation, bool again) {
    char problem[PKCS11_PROBLEM_MAX] = "", prompt[PKCS11_LABEL_BYTES + 64];
    struct passphrase pin = {0};
    const struct pkcs11_token *token = &key->key.token;
    const char *file = pin_file(invocation, token->label);
    const enum pkcs11_pin state = pkcs11_pin_state(token);
    enum err err = OK;
    /* A script must not use the last PIN attempt: that could lock the token. */
    if (state == PKCS11_PIN_LAST && file)
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "%s: wrong PINs were given, and ONE try is left before the token '%s' locks itself: run the command on a\n"
            "terminal without --pin-file, and type the PIN",
            key->ref.url, token->label);
    if (again || (state != PKCS11_PIN_UNNEEDED && state != PKCS11_PIN_PAD && state != PKCS11_PIN_LOCKED)) {
        snprintf(prompt, sizeof prompt, "PIN of the token '%s'%s: ", token->label,
                 state == PKCS11_PIN_LAST     ? " (ONE try is left)"
                 : state == PKCS11_PIN_MISSED ? " (the last one was wrong)"
                                              : "");
        err = passphrase_get_pin(&pin, file, prompt, problem);
    } else if (state == PKCS11_PIN_PAD) {
        fprintf(stderr, "Type the PIN of the token '%s' on its keypad.\n", token->label);
    }
    if (err == OK) err = pkcs11_login(&key->key.token, passphrase_bytes(&pin), problem);
    passphrase_free(&pin);
    return err == OK ? OUTCOME_SUCCESS : refused(invocation, key->ref.url, err, problem);
}

static enum outcome token_open(struct token_key *key, const struct invocation *invocation) {
    char problem[PKCS11_PROBLEM_MAX] = "";
    enum err err = pkcs11_open(&key->key.token, key->ref.url, problem);
    return err == OK ? login(key, invocation, false) : refused(invocation, key->ref.url, err, problem);
}

/* Asks for the PIN if the key needs it for each signature and we do not have it. That happens when the session was logged in for
   another key of the same token. */
static enum outcome pin_ensure(struct token_key *key, const struct invocation *invocation) {
    return key->key.pin_each && !pkcs11_pin_at_hand(&key->key.token) ? login(key, invocation, true) : OUTCOME_SUCCESS;
}

enum outcome token_key_open(struct token_key *out, const struct invocation *invocation, const struct keyref *ref) {
    char problem[PKCS11_PROBLEM_MAX] = "";
    *out = (struct token_key){.ref = *ref};
    enum outcome outcome = token_open(out, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = pkcs11_key_find(&out->key, problem);
    if (err != OK) return refused(invocation, ref->url, err, problem);
    if (memcmp(out->key.public_key, ref->public_key, SIGN_PUBLIC_BYTES) == 0) return pin_ensure(out, invocation);
    return command_fail(
        invocation, OUTCOME_REFUSED,
        "%s: another key has this name in the token '%s' now: bring back the token, or the object, that was there before", ref->url,
        out->key.token.label);
}

enum outcome token_key_make(struct token_key *out, const struct invocation *invocation, const char *url, enum keyfile_kind kind) {
    char problem[PKCS11_PROBLEM_MAX] = "";
    *out = (struct token_key){.ref.kind = kind};
    const char *wrong = pkcs11_url_problem(url);
    /* A refused URL may contain a PIN, so it is not printed. */
    if (wrong) return command_usage(invocation, "this PKCS#11 URL cannot be used: %s", wrong);
    snprintf(out->ref.url, sizeof out->ref.url, "%s", url);
    enum outcome outcome = token_open(out, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = pkcs11_key_find(&out->key, problem);
    if (err == ERR_NOT_FOUND) err = pkcs11_key_make(&out->key, problem);
    if (err != OK) return refused(invocation, url, err, problem);
    memcpy(out->ref.public_key, out->key.public_key, SIGN_PUBLIC_BYTES);
    if (out->key.extractable)
        (void)command_fail(invocation, OUTCOME_SUCCESS,
                           "%s is used, but its token allows this key to be exported; a key that Comity generates cannot be", url);
    return pin_ensure(out, invocation);
}

enum outcome token_pin_get(const struct invocation *invocation, const char *name, struct passphrase *out) {
    struct buf file = {0};
    struct keyref ref = {0};
    char problem[PASSPHRASE_PROBLEM_MAX] = "", label[PKCS11_LABEL_BYTES], prompt[PKCS11_LABEL_BYTES + 64];
    enum err err = dir_read(&file, invocation->dir, name, KEYFILE_BYTES_MAX);
    if (err == OK) err = keyref_is(bytes_of_buf(&file)) ? keyref_read(&ref, bytes_of_buf(&file)) : ERR_NOT_FOUND;
    buf_free(&file);
    if (err == ERR_NOT_FOUND) return OUTCOME_SUCCESS;
    if (err != OK) return command_fail(invocation, OUTCOME_REFUSED, "%s/%s: %s", invocation->dir, name, err_text(err));
    pkcs11_url_label(label, ref.url);
    const char *given = pin_file(invocation, label);
    snprintf(prompt, sizeof prompt, "PIN of the token '%s', for %s: ", label, name);
    err = passphrase_get_pin(out, given, prompt, problem);
    return err == OK || !given ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_REFUSED, "%s", problem);
}

enum err token_key_write(struct token_key *key, const char *dir, const char *name,
                         const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    SCOPED struct buf file = {0};
    memcpy(key->ref.agency_id, agency_id, AGENCY_ID_BYTES);
    enum err err = keyref_write(&file, &key->ref);
    if (err == OK) err = dir_create(dir, name, bytes_of_buf(&file), 0600);
    return err;
}

void token_key_close(struct token_key *key) { pkcs11_close(&key->key.token); }

static enum err sign(void *holder, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES]) {
    struct token_key *key = holder;
    char problem[PKCS11_PROBLEM_MAX];
    enum err err = pkcs11_key_sign(&key->key, string, out, problem);
    if (err != OK) fprintf(stderr, "comity: %s: %s\n", key->ref.url, problem);
    return err;
}

struct sign_key token_key_signing(struct token_key *key) {
    struct sign_key out = {.elsewhere = sign, .holder = key};
    memcpy(out.public_key, key->ref.public_key, SIGN_PUBLIC_BYTES);
    return out;
}
