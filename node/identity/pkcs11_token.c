#include "node/identity/pkcs11_token.h"

#include "crypto/secret.h"

#include <p11-kit/p11-kit.h>

#include <stdio.h>
#include <string.h>

#define SLOTS_MAX     64
#define PIN_BYTES_MAX 1024

#ifdef __SANITIZE_ADDRESS__
/* Tell LeakSanitizer to ignore leaks from libcrypto: SoftHSM does not free all that it gets from that library, and nothing else
   here uses it. */
const char *__lsan_default_suppressions(void);
const char *__lsan_default_suppressions(void) { return "leak:libcrypto.so\n"; }
const char *__lsan_default_options(void);
const char *__lsan_default_options(void) { return "print_suppressions=0"; }
#endif

/* --- the URL --- */

static enum err url_read(P11KitUri **out, const char *text, const char **problem) {
    *out = p11_kit_uri_new();
    *problem = NULL;
    if (!*out) return ERR_MEMORY;
    int code = p11_kit_uri_parse(text, P11_KIT_URI_FOR_ANY, *out);
    if (code != P11_KIT_URI_OK) *problem = p11_kit_uri_message(code);
    if (!*problem && p11_kit_uri_any_unrecognized(*out)) *problem = "it has a part that PKCS#11 URLs do not have";
    if (!*problem && (p11_kit_uri_get_pin_value(*out) || p11_kit_uri_get_pin_source(*out)))
        *problem = "it must not contain a PIN: others could read it; it is asked for, or taken from --pin-file";
    return *problem ? ERR_SYNTAX : OK;
}

const char *pkcs11_url_problem(const char *url) {
    P11KitUri *parsed;
    const char *problem;
    if (strlen(url) >= PKCS11_URL_BYTES_MAX) return "it is longer than 1,023 bytes";
    for (const char *c = url; *c; c++)
        if ((unsigned char)*c <= ' ' || (unsigned char)*c >= 0x7f)
            return "write blanks and bytes outside ASCII as %20 and the like";
    enum err err = url_read(&parsed, url, &problem);
    if (err == OK && !p11_kit_uri_get_attribute(parsed, CKA_LABEL) && !p11_kit_uri_get_attribute(parsed, CKA_ID))
        problem = "it names no key; add object=NAME, as in pkcs11:token=agency;object=root";
    p11_kit_uri_free(parsed);
    return err == ERR_MEMORY ? err_text(err) : problem;
}

static void label_read(char out[static PKCS11_LABEL_BYTES], const CK_TOKEN_INFO *token) {
    size_t size = sizeof token->label;
    while (size > 0 && (token->label[size - 1] == ' ' || token->label[size - 1] == 0)) size--;
    for (size_t i = 0; i < size; i++) out[i] = (char)(token->label[i] < ' ' || token->label[i] == 0x7f ? '?' : token->label[i]);
    out[size] = 0;
}

void pkcs11_url_label(char out[static PKCS11_LABEL_BYTES], const char *url) {
    P11KitUri *parsed;
    const char *problem;
    out[0] = 0;
    if (url_read(&parsed, url, &problem) == OK) label_read(out, p11_kit_uri_get_token_info(parsed));
    p11_kit_uri_free(parsed);
}

/* --- finding the token --- */

/* The state of a search for a PKCS#11 token. It lists the tokens seen, for the error message if the wanted one is missing. */
struct search {
    size_t found, seen;
    char labels[256];
};

static void seen_add(struct search *search, const char *label) {
    size_t size = strlen(search->labels);
    search->seen++;
    if (size + strlen(label) + 5 < sizeof search->labels)
        snprintf(search->labels + size, sizeof search->labels - size, "%s'%s'", size > 0 ? ", " : "", label);
}

static void module_search(struct pkcs11_token *token, CK_FUNCTION_LIST *module, struct search *search) {
    CK_SLOT_ID slots[SLOTS_MAX];
    CK_ULONG count = SLOTS_MAX;
    CK_INFO info;
    CK_TOKEN_INFO facts;
    char label[PKCS11_LABEL_BYTES];
    if (module->C_GetInfo(&info) != CKR_OK || !p11_kit_uri_match_module_info(token->url, &info)) return;
    if (module->C_GetSlotList(CK_TRUE, slots, &count) != CKR_OK) return;
    for (CK_ULONG i = 0; i < count; i++) {
        if (module->C_GetTokenInfo(slots[i], &facts) != CKR_OK || !(facts.flags & CKF_TOKEN_INITIALIZED)) continue;
        label_read(label, &facts);
        if (!p11_kit_uri_match_token_info(token->url, &facts)) {
            /* leave write-protected tokens, such as the system's certificate stores, out of the error message's list of tokens */
            if (!(facts.flags & CKF_WRITE_PROTECTED)) seen_add(search, label);
            continue;
        }
        if (search->found++ > 0) continue;
        token->module = module;
        token->slot = slots[i];
        memcpy(token->label, label, sizeof label);
    }
}

static enum err modules_load(struct pkcs11_token *token, char problem[static PKCS11_PROBLEM_MAX]) {
    const char *path = p11_kit_uri_get_module_path(token->url);
    p11_kit_be_quiet();
    if (!path) {
        token->modules = p11_kit_modules_load_and_initialize(0);
        if (token->modules && token->modules[0]) return OK;
        snprintf(
            problem, PKCS11_PROBLEM_MAX,
            "this machine has no PKCS#11 module: install the one of the token's maker (for smart cards opensc-pkcs11), or name "
            "it in the URL: ...?module-path=/usr/lib/MODULE.so");
        return ERR_NOT_FOUND;
    }
    token->named = p11_kit_module_load(path, 0);
    CK_RV answer = token->named ? p11_kit_module_initialize(token->named) : CKR_OK;
    if (token->named && answer == CKR_OK) return OK;
    const char *why = token->named ? p11_kit_strerror(answer) : p11_kit_message();
    snprintf(problem, PKCS11_PROBLEM_MAX, "the PKCS#11 module %.200s cannot be loaded: %.200s", path,
             why ? why : "it is not a PKCS#11 module");
    if (token->named) p11_kit_module_release(token->named);
    token->named = NULL;
    return ERR_NOT_FOUND;
}

static enum err token_find(struct pkcs11_token *token, char problem[static PKCS11_PROBLEM_MAX]) {
    struct search search = {0};
    if (token->named) module_search(token, token->named, &search);
    for (CK_FUNCTION_LIST **module = token->modules; module && *module; module++) module_search(token, *module, &search);
    if (search.found == 1) return OK;
    if (search.found > 1)
        snprintf(problem, PKCS11_PROBLEM_MAX, "%zu tokens match this URL: add serial=NUMBER to it (p11tool --list-tokens shows it)",
                 search.found);
    else if (search.seen > 0)
        snprintf(problem, PKCS11_PROBLEM_MAX, "no such token is present; available tokens: %s", search.labels);
    else
        snprintf(problem, PKCS11_PROBLEM_MAX,
                 "no token is present: plug it in, and check that this user may use it (p11tool --list-tokens)");
    return ERR_NOT_FOUND;
}

/* --- the session --- */

enum err pkcs11_failed(const struct pkcs11_token *token, const char *what, CK_RV answer, char problem[static PKCS11_PROBLEM_MAX]) {
    switch (answer) {
    case CKR_DEVICE_REMOVED:
    case CKR_TOKEN_NOT_PRESENT:
    case CKR_TOKEN_NOT_RECOGNIZED:
    case CKR_SLOT_ID_INVALID:
    case CKR_SESSION_CLOSED:
    case CKR_SESSION_HANDLE_INVALID:
    case CKR_CRYPTOKI_NOT_INITIALIZED:
    case CKR_USER_NOT_LOGGED_IN:
    case CKR_OBJECT_HANDLE_INVALID:
    case CKR_KEY_HANDLE_INVALID:
    case CKR_DEVICE_ERROR:
    case CKR_GENERAL_ERROR:
        snprintf(problem, PKCS11_PROBLEM_MAX, "%s: the token '%s' does not answer any more (%s)", what, token->label,
                 p11_kit_strerror(answer));
        return ERR_CLOSED;
    case CKR_TOKEN_WRITE_PROTECTED:
        snprintf(problem, PKCS11_PROBLEM_MAX, "%s: the token '%s' is write-protected", what, token->label);
        return ERR_DENIED;
    default:
        snprintf(problem, PKCS11_PROBLEM_MAX, "%s: the token '%s' answers: %s", what, token->label, p11_kit_strerror(answer));
        return answer == CKR_HOST_MEMORY ? ERR_MEMORY : ERR_IO;
    }
}

enum err pkcs11_open(struct pkcs11_token *out, const char *url, char problem[static PKCS11_PROBLEM_MAX]) {
    const char *wrong;
    *out = (struct pkcs11_token){0};
    problem[0] = 0;
    enum err err = url_read(&out->url, url, &wrong);
    if (wrong) snprintf(problem, PKCS11_PROBLEM_MAX, "%s", wrong);
    if (err == OK) err = modules_load(out, problem);
    if (err == OK) err = token_find(out, problem);
    if (err != OK) return err;
    /* Try a read-write session first, then a read-only one: some smart cards refuse a read-write session to users who may sign.
       pkcs11_key_make opens a read-write session when it needs one. */
    CK_RV answer = out->module->C_OpenSession(out->slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &out->session);
    if (answer == CKR_TOKEN_WRITE_PROTECTED || answer == CKR_SESSION_READ_ONLY)
        answer = out->module->C_OpenSession(out->slot, CKF_SERIAL_SESSION, NULL, NULL, &out->session);
    out->opened = answer == CKR_OK;
    return out->opened ? OK : pkcs11_failed(out, "opening a session", answer, problem);
}

enum pkcs11_pin pkcs11_pin_state(const struct pkcs11_token *token) {
    CK_TOKEN_INFO facts;
    CK_SESSION_INFO session;
    if (token->module->C_GetSessionInfo(token->session, &session) == CKR_OK &&
        (session.state == CKS_RO_USER_FUNCTIONS || session.state == CKS_RW_USER_FUNCTIONS))
        return PKCS11_PIN_UNNEEDED;
    if (token->module->C_GetTokenInfo(token->slot, &facts) != CKR_OK) return PKCS11_PIN_WANTED;
    if (!(facts.flags & CKF_LOGIN_REQUIRED)) return PKCS11_PIN_UNNEEDED;
    if (facts.flags & CKF_USER_PIN_LOCKED) return PKCS11_PIN_LOCKED;
    if (facts.flags & CKF_PROTECTED_AUTHENTICATION_PATH) return PKCS11_PIN_PAD;
    if (facts.flags & CKF_USER_PIN_FINAL_TRY) return PKCS11_PIN_LAST;
    return facts.flags & CKF_USER_PIN_COUNT_LOW ? PKCS11_PIN_MISSED : PKCS11_PIN_WANTED;
}

static enum err locked(const struct pkcs11_token *token, char problem[static PKCS11_PROBLEM_MAX]) {
    snprintf(problem, PKCS11_PROBLEM_MAX,
             "the PIN of the token '%s' is locked, after too many wrong ones: unlock it with its security officer's PIN (PUK)",
             token->label);
    return ERR_PASSPHRASE;
}

static bool has_pad(const struct pkcs11_token *token) {
    CK_TOKEN_INFO facts;
    return token->module->C_GetTokenInfo(token->slot, &facts) == CKR_OK && (facts.flags & CKF_PROTECTED_AUTHENTICATION_PATH);
}

void pkcs11_pin_forget(struct pkcs11_token *token) {
    secret_free(token->pin);
    token->pin = NULL;
    token->pin_bytes = 0;
}

bool pkcs11_pin_at_hand(const struct pkcs11_token *token) { return token->pin_bytes > 0 || has_pad(token); }

static enum err pin_give(struct pkcs11_token *token, CK_USER_TYPE user, char problem[static PKCS11_PROBLEM_MAX]) {
    const bool pad = has_pad(token);
    CK_RV answer = token->module->C_Login(token->session, user, pad ? NULL : token->pin, pad ? 0 : token->pin_bytes);
    if (answer == CKR_OK || answer == CKR_USER_ALREADY_LOGGED_IN) return OK;
    pkcs11_pin_forget(token);
    if (answer == CKR_PIN_LOCKED) return locked(token, problem);
    if (answer != CKR_PIN_INCORRECT && answer != CKR_PIN_INVALID && answer != CKR_PIN_LEN_RANGE)
        return pkcs11_failed(token, "the login", answer, problem);
    const enum pkcs11_pin state = pkcs11_pin_state(token);
    if (state == PKCS11_PIN_LOCKED) return locked(token, problem);
    snprintf(problem, PKCS11_PROBLEM_MAX, "wrong PIN of the token '%s'%s", token->label,
             state == PKCS11_PIN_LAST     ? "; ONE try is left, then it locks itself"
             : state == PKCS11_PIN_MISSED ? "; few tries are left, then it locks itself"
                                          : "");
    return ERR_PASSPHRASE;
}

enum err pkcs11_login(struct pkcs11_token *token, struct bytes pin, char problem[static PKCS11_PROBLEM_MAX]) {
    const enum pkcs11_pin state = pkcs11_pin_state(token);
    if (state == PKCS11_PIN_LOCKED) return locked(token, problem);
    if (pin.size > PIN_BYTES_MAX) return ERR_TOO_BIG;
    pkcs11_pin_forget(token);
    token->pin = secret_new(PIN_BYTES_MAX);
    if (!token->pin) return ERR_MEMORY;
    if (pin.size > 0) memcpy(token->pin, pin.data, pin.size);
    token->pin_bytes = pin.size;
    return state == PKCS11_PIN_UNNEEDED ? OK : pin_give(token, CKU_USER, problem);
}

enum err pkcs11_login_again(struct pkcs11_token *token, char problem[static PKCS11_PROBLEM_MAX]) {
    return pin_give(token, CKU_CONTEXT_SPECIFIC, problem);
}

void pkcs11_close(struct pkcs11_token *token) {
    pkcs11_pin_forget(token);
    if (token->opened) token->module->C_CloseSession(token->session);
    if (token->named) {
        p11_kit_module_finalize(token->named);
        p11_kit_module_release(token->named);
    }
    if (token->modules) p11_kit_modules_finalize_and_release(token->modules);
    if (token->url) p11_kit_uri_free(token->url);
    *token = (struct pkcs11_token){0};
}
