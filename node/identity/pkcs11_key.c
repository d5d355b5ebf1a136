#include "node/identity/pkcs11_key.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define NAME_BYTES_MAX 256
#define ID_BYTES       16

#define ATTRIBUTE(kind, value) ((CK_ATTRIBUTE){(kind), &(value), sizeof(value)})

/* Values that templates point at. */
static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_OBJECT_CLASS private_half = CKO_PRIVATE_KEY;

/* --- finding it --- */

/* The objects of a class with these attributes: at most `max`, which is how several are told from one. */
static CK_RV objects_find(const struct pkcs11_token *token, CK_ATTRIBUTE *wanted, CK_ULONG count, CK_OBJECT_HANDLE *out,
                          CK_ULONG max, CK_ULONG *found) {
    CK_FUNCTION_LIST *module = token->module;
    CK_RV answer = module->C_FindObjectsInit(token->session, wanted, count);
    *found = 0;
    if (answer != CKR_OK) return answer;
    answer = module->C_FindObjects(token->session, out, max, found);
    CK_RV ended = module->C_FindObjectsFinal(token->session);
    return answer == CKR_OK ? ended : answer;
}

/* The label and the id of the URL, behind the class. */
static CK_ULONG wanted_write(const struct pkcs11_token *token, CK_ATTRIBUTE out[static 3]) {
    static const CK_ATTRIBUTE_TYPE names[] = {CKA_LABEL, CKA_ID};
    CK_ULONG count = 0;
    out[count++] = ATTRIBUTE(CKA_CLASS, private_half);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        const CK_ATTRIBUTE *named = p11_kit_uri_get_attribute(token->url, names[i]);
        if (named) out[count++] = *named;
    }
    return count;
}

/* A point is an octet string around its 32 bytes; some tokens leave the wrapping out. */
static bool point_read(uint8_t out[static SIGN_PUBLIC_BYTES], const uint8_t *point, CK_ULONG size) {
    if (size == SIGN_PUBLIC_BYTES + 2 && point[0] == 0x04 && point[1] == SIGN_PUBLIC_BYTES) {
        point += 2;
        size -= 2;
    }
    if (size != SIGN_PUBLIC_BYTES) return false;
    memcpy(out, point, SIGN_PUBLIC_BYTES);
    return true;
}

/* The public half has the same id or, where the private half has none, the same label. */
static enum err public_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    const struct pkcs11_token *token = &key->token;
    uint8_t id[NAME_BYTES_MAX], label[NAME_BYTES_MAX], point[64];
    CK_OBJECT_CLASS class = CKO_PUBLIC_KEY;
    CK_ATTRIBUTE read_id = {CKA_ID, id, sizeof id}, read_label = {CKA_LABEL, label, sizeof label},
                 read = {CKA_EC_POINT, point, sizeof point};
    CK_ATTRIBUTE wanted[2] = {ATTRIBUTE(CKA_CLASS, class)};
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count = 0;
    if (token->module->C_GetAttributeValue(token->session, key->handle, &read_id, 1) == CKR_OK && read_id.ulValueLen > 0 &&
        read_id.ulValueLen <= sizeof id)
        wanted[1] = read_id;
    else if (token->module->C_GetAttributeValue(token->session, key->handle, &read_label, 1) == CKR_OK)
        wanted[1] = read_label;
    CK_RV answer = objects_find(token, wanted, 2, found, 2, &count);
    if (answer != CKR_OK) return pkcs11_failed(token, "looking for the public key", answer, problem);
    if (count == 1 && token->module->C_GetAttributeValue(token->session, found[0], &read, 1) == CKR_OK &&
        point_read(key->public_key, point, read.ulValueLen))
        return OK;
    snprintf(problem, PKCS11_PROBLEM_MAX,
             count > 1 ? "the token '%s' has several public keys of this id: give the pair an id of its own"
                       : "the token '%s' has the private key without its public one: put that beside it, with the same id",
             token->label);
    return ERR_RANGE;
}

enum err pkcs11_key_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    const struct pkcs11_token *token = &key->token;
    CK_ATTRIBUTE wanted[3];
    CK_OBJECT_HANDLE found[2];
    CK_KEY_TYPE type = 0;
    CK_BBOOL extractable = CK_TRUE;
    CK_ATTRIBUTE read_type = ATTRIBUTE(CKA_KEY_TYPE, type), read_extractable = ATTRIBUTE(CKA_EXTRACTABLE, extractable);
    CK_ULONG count, attributes = wanted_write(token, wanted);
    CK_RV answer = objects_find(token, wanted, attributes, found, 2, &count);
    if (answer != CKR_OK) return pkcs11_failed(token, "looking for the key", answer, problem);
    if (count != 1) {
        snprintf(problem, PKCS11_PROBLEM_MAX,
                 count == 0 ? "the token '%s' has no such key"
                            : "the token '%s' has several such keys: add id=%%.. to the URL (p11tool --list-keys)",
                 token->label);
        return count == 0 ? ERR_NOT_FOUND : ERR_RANGE;
    }
    key->handle = found[0];
    answer = token->module->C_GetAttributeValue(token->session, key->handle, &read_type, 1);
    if (answer != CKR_OK) return pkcs11_failed(token, "reading the key's kind", answer, problem);
    if (type != CKK_EC_EDWARDS) {
        snprintf(problem, PKCS11_PROBLEM_MAX, "the key in the token '%s' is not an Ed25519 key: name another object", token->label);
        return ERR_RANGE;
    }
    if (token->module->C_GetAttributeValue(token->session, key->handle, &read_extractable, 1) != CKR_OK) extractable = CK_FALSE;
    key->extractable = extractable != CK_FALSE;
    return public_find(key, problem);
}

/* --- making it --- */

static CK_RV pair_make(struct pkcs11_key *key, uint8_t *curve, CK_ULONG curve_bytes) {
    const struct pkcs11_token *token = &key->token;
    CK_MECHANISM mechanism = {CKM_EC_EDWARDS_KEY_PAIR_GEN, NULL, 0};
    CK_OBJECT_HANDLE public_half;
    uint8_t id[ID_BYTES];
    const CK_ATTRIBUTE *label = p11_kit_uri_get_attribute(token->url, CKA_LABEL),
                       *given = p11_kit_uri_get_attribute(token->url, CKA_ID);
    CK_ATTRIBUTE named = given ? *given : ATTRIBUTE(CKA_ID, id);
    CK_ATTRIBUTE public_wanted[6] = {
        ATTRIBUTE(CKA_TOKEN, yes), ATTRIBUTE(CKA_VERIFY, yes), {CKA_EC_PARAMS, curve, curve_bytes}, named};
    CK_ATTRIBUTE private_wanted[7] = {ATTRIBUTE(CKA_TOKEN, yes),      ATTRIBUTE(CKA_PRIVATE, yes), ATTRIBUTE(CKA_SENSITIVE, yes),
                                      ATTRIBUTE(CKA_EXTRACTABLE, no), ATTRIBUTE(CKA_SIGN, yes),    named};
    randombytes_buf(id, sizeof id);
    if (label) public_wanted[4] = private_wanted[6] = *label;
    return token->module->C_GenerateKeyPair(token->session, &mechanism, public_wanted, label ? 5 : 4, private_wanted, label ? 7 : 6,
                                            &public_half, &key->handle);
}

enum err pkcs11_key_make(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    /* PKCS#11 3.0 lets a token take the curve by name, by object identifier, or by both. */
    static uint8_t by_name[] = {0x13, 0x0c, 'e', 'd', 'w', 'a', 'r', 'd', 's', '2', '5', '5', '1', '9'},
                   by_number[] = {0x06, 0x03, 0x2b, 0x65, 0x70};
    CK_RV answer = pair_make(key, by_name, sizeof by_name);
    if (answer == CKR_CURVE_NOT_SUPPORTED || answer == CKR_DOMAIN_PARAMS_INVALID || answer == CKR_ATTRIBUTE_VALUE_INVALID ||
        answer == CKR_TEMPLATE_INCONSISTENT || answer == CKR_GENERAL_ERROR || answer == CKR_FUNCTION_FAILED)
        answer = pair_make(key, by_number, sizeof by_number);
    if (answer == CKR_MECHANISM_INVALID || answer == CKR_CURVE_NOT_SUPPORTED || answer == CKR_FUNCTION_NOT_SUPPORTED) {
        snprintf(problem, PKCS11_PROBLEM_MAX, "the token '%s' cannot generate Ed25519 keys: use one that can", key->token.label);
        return ERR_RANGE;
    }
    return answer == CKR_OK ? pkcs11_key_find(key, problem) : pkcs11_failed(&key->token, "making the key", answer, problem);
}

/* --- signing --- */

enum err pkcs11_key_sign(struct pkcs11_key *key, const uint8_t string[static SIGN_STRING_BYTES], uint8_t out[static SIGN_BYTES],
                         char problem[static PKCS11_PROBLEM_MAX]) {
    CK_FUNCTION_LIST *module = key->token.module;
    CK_MECHANISM mechanism = {CKM_EDDSA, NULL, 0}; /* without parameters: Ed25519 as in RFC 8032 */
    CK_ULONG size = SIGN_BYTES;
    uint8_t text[SIGN_STRING_BYTES];
    memcpy(text, string, sizeof text);
    CK_RV answer = module->C_SignInit(key->token.session, &mechanism, key->handle);
    if (answer == CKR_OK) answer = module->C_Sign(key->token.session, text, sizeof text, out, &size);
    if (answer != CKR_OK) return pkcs11_failed(&key->token, "signing", answer, problem);
    if (size == SIGN_BYTES && crypto_sign_verify_detached(out, string, SIGN_STRING_BYTES, key->public_key) == 0) return OK;
    snprintf(problem, PKCS11_PROBLEM_MAX, "the token '%s' signed with another key than the one it shows", key->token.label);
    return ERR_SIGNATURE;
}

enum err pkcs11_key_there(const struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    const struct pkcs11_token *token = &key->token;
    CK_TOKEN_INFO facts;
    CK_KEY_TYPE type = 0;
    CK_ATTRIBUTE read = ATTRIBUTE(CKA_KEY_TYPE, type);
    CK_RV answer = token->module->C_GetTokenInfo(token->slot, &facts);
    if (answer == CKR_OK) answer = token->module->C_GetAttributeValue(token->session, key->handle, &read, 1);
    return answer == CKR_OK ? OK : pkcs11_failed(token, "looking for the key", answer, problem);
}
