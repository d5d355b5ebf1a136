#include "node/identity/pkcs11_key.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define NAME_BYTES_MAX 256
#define ID_BYTES       16

#define ATTRIBUTE(kind, value) ((CK_ATTRIBUTE){(kind), &(value), sizeof(value)})

/* Constants that the attribute templates point to. */
static CK_BBOOL yes = CK_TRUE, no = CK_FALSE;
static CK_OBJECT_CLASS private_half = CKO_PRIVATE_KEY;

/* --- finding the key --- */

/* Finds at most `max` objects with these attributes. A `max` of 2 is enough to tell one match from several. */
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

/* Builds the PKCS#11 search template that finds the private key: the object class, then the label and the id if the key's URL gives
   them. Returns the number of attributes. */
static CK_ULONG wanted_write(const struct pkcs11_token *token, CK_ATTRIBUTE out[static 3]) {
    static const CK_ATTRIBUTE_TYPE names[] = {CKA_LABEL, CKA_ID};
    CK_ULONG count = 0;
    out[count++] = ATTRIBUTE(CKA_CLASS, private_half);
    for (size_t i = 0; i < countof(names); i++) {
        const CK_ATTRIBUTE *named = p11_kit_uri_get_attribute(token->url, names[i]);
        if (named) out[count++] = *named;
    }
    return count;
}

/* An attribute's value, or an empty one if the object has none that fits into the NAME_BYTES_MAX bytes of `room`. */
static CK_ATTRIBUTE attribute_read(const struct pkcs11_token *token, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type, void *room) {
    CK_ATTRIBUTE read = {type, room, NAME_BYTES_MAX};
    if (token->module->C_GetAttributeValue(token->session, object, &read, 1) != CKR_OK || read.ulValueLen > NAME_BYTES_MAX)
        read.ulValueLen = 0;
    return read;
}

static bool flag_read(const struct pkcs11_key *key, CK_ATTRIBUTE_TYPE type, bool unsaid) {
    uint8_t room[NAME_BYTES_MAX];
    return attribute_read(&key->token, key->handle, type, room).ulValueLen == sizeof(CK_BBOOL) ? room[0] != CK_FALSE : unsaid;
}

bool pkcs11_point_parse(uint8_t out[static SIGN_PUBLIC_BYTES], struct bytes value) {
    static const struct {
        size_t size;
        const char *bytes;
    } heads[] = {{0, ""}, {2, "\x04\x20"}, {3, "\x03\x21\x00"}, {12, "\x30\x2a\x30\x05\x06\x03\x2b\x65\x70\x03\x21\x00"}};
    for (size_t i = 0; i < countof(heads); i++) {
        if (value.size != heads[i].size + SIGN_PUBLIC_BYTES || memcmp(value.data, heads[i].bytes, heads[i].size) != 0) continue;
        memcpy(out, value.data + heads[i].size, SIGN_PUBLIC_BYTES);
        return true;
    }
    return false;
}

static bool point_read(struct pkcs11_key *key, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) {
    uint8_t point[NAME_BYTES_MAX];
    const size_t size = attribute_read(&key->token, object, type, point).ulValueLen;
    return pkcs11_point_parse(key->public_key, bytes_of(point, size));
}

/* Finds the public key that belongs to the private key. Vendors' tools pair the two by id and label, by one of these, or keep the
   public key in the private key's object. A wrong guess shows at the first signature. */
static enum err public_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    const struct pkcs11_token *token = &key->token;
    uint8_t id_room[NAME_BYTES_MAX], label_room[NAME_BYTES_MAX];
    CK_OBJECT_CLASS class = CKO_PUBLIC_KEY;
    const CK_ATTRIBUTE id = attribute_read(token, key->handle, CKA_ID, id_room);
    const CK_ATTRIBUTE label = attribute_read(token, key->handle, CKA_LABEL, label_room);
    const CK_ATTRIBUTE pairings[][2] = {{id, label}, {id, id}, {label, label}};
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count = 0;
    if (point_read(key, key->handle, CKA_PUBLIC_KEY_INFO) || point_read(key, key->handle, CKA_EC_POINT)) return OK;
    for (size_t i = 0; count == 0 && i < countof(pairings); i++) {
        CK_ATTRIBUTE wanted[] = {ATTRIBUTE(CKA_CLASS, class), pairings[i][0], pairings[i][1]};
        if (wanted[1].ulValueLen == 0 || wanted[2].ulValueLen == 0) continue;
        CK_RV answer = objects_find(token, wanted, wanted[1].type == wanted[2].type ? 2 : 3, found, 2, &count);
        if (answer != CKR_OK) return pkcs11_failed(token, "looking for the public key", answer, problem);
    }
    if (count == 1 && (point_read(key, found[0], CKA_EC_POINT) || point_read(key, found[0], CKA_PUBLIC_KEY_INFO))) return OK;
    snprintf(problem, PKCS11_PROBLEM_MAX,
             count > 1    ? "the token '%s' has several public keys of this id: give the pair an id of its own"
             : count == 1 ? "the public key in the token '%s' is no Ed25519 key: name another object"
                          : "the token '%s' has the private key without its public one: put that beside it, with the same id",
             token->label);
    return ERR_RANGE;
}

enum err pkcs11_key_find(struct pkcs11_key *key, char problem[static PKCS11_PROBLEM_MAX]) {
    const struct pkcs11_token *token = &key->token;
    CK_ATTRIBUTE wanted[3];
    CK_OBJECT_HANDLE found[2];
    CK_KEY_TYPE type = 0;
    CK_ATTRIBUTE read_type = ATTRIBUTE(CKA_KEY_TYPE, type);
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
    if (!flag_read(key, CKA_SIGN, true)) {
        snprintf(problem, PKCS11_PROBLEM_MAX, "the key in the token '%s' may not sign: make one that may", token->label);
        return ERR_RANGE;
    }
    key->extractable = flag_read(key, CKA_EXTRACTABLE, false);
    key->pin_each = flag_read(key, CKA_ALWAYS_AUTHENTICATE, false);
    if (!key->pin_each) pkcs11_pin_forget(&key->token);
    return public_find(key, problem);
}

/* --- generating the key --- */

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
    /* Two encodings of the curve Ed25519, because PKCS#11 3.0 lets a token accept the curve by name, by object identifier, or
       both. */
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
    if (key->pin_each && !pkcs11_pin_at_hand(&key->token)) {
        snprintf(problem, PKCS11_PROBLEM_MAX,
                 "the key in the token '%s' wants the PIN for each signature: start again with the right PIN", key->token.label);
        return ERR_PASSPHRASE;
    }
    CK_RV answer = module->C_SignInit(key->token.session, &mechanism, key->handle);
    const enum err err = answer == CKR_OK && key->pin_each ? pkcs11_login_again(&key->token, problem) : OK;
    if (err != OK) return err;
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
