#include "node/sso/rules/id_token.h"

#include "node/formats/json/jsontree.h"

#include <gnutls/abstract.h>
#include <gnutls/crypto.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define RSA_BITS_LEAST 2048
/* largest size of a number in a public key, such as an RSA modulus: 8,192 bits, and a leading zero byte */
#define NUMBER_BYTES   1025
#define P256_BYTES     32
#define LISTED_BYTES   240 /* of one list in an explanation */
#define KEYS_TRIED_MAX 16
#define SECONDS_MAX    (1ull << 40)

/* A JSON object. */
struct object {
    const struct jsontree *tree;
    uint32_t node;
};

static bool object_read(struct object *out, struct jsontree *tree, struct bytes text) {
    struct jsonwalk_fault fault;
    out->tree = tree;
    return text.size > 0 && jsontree_add(tree, text, &out->node, &fault) == OK &&
           jsontree_at(tree, out->node)->kind == JSONTREE_OBJECT;
}

static const struct jsontree_node *member(struct object object, const char *key) {
    const uint32_t found = jsontree_member(object.tree, object.node, bytes_of_text(key));
    return found != 0 ? jsontree_at(object.tree, found) : NULL;
}

static struct bytes text_of(struct object object, const char *key) { return jsontree_string(object.tree, object.node, key); }

static bool is_text(const struct jsontree_node *node, const char *text) {
    return node && node->kind == JSONTREE_STRING && bytes_equal_text(node->text, text);
}

static bool absent_or(struct object object, const char *key, const char *text) {
    return !member(object, key) || is_text(member(object, key), text);
}

/* Is the member this text, or an array that has it? */
static bool has(struct object object, const char *key, const char *text) {
    const struct jsontree_node *node = member(object, key);
    if (!node || node->kind != JSONTREE_ARRAY) return is_text(node, text);
    for (uint32_t at = node->child; at != 0; at = jsontree_at(object.tree, at)->next)
        if (is_text(jsontree_at(object.tree, at), text)) return true;
    return false;
}

static bool decode(uint8_t *out, size_t room, size_t *size, struct bytes text) {
    return text.size > 0 && sodium_base642bin(out, room, (const char *)text.data, text.size, NULL, size, NULL,
                                              sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0;
}

static bool part_decode(struct buf *out, struct bytes text) {
    buf_put(out, text); /* the copy only reserves room for the decoded bytes */
    return !out->failed && decode(out->data, out->size, &out->size, text);
}

/* --- the signature --- */

struct number {
    uint8_t bytes[NUMBER_BYTES];
    gnutls_datum_t datum;
};

static bool number_read(struct number *out, struct object key, const char *name) {
    size_t size = 0;
    const bool good = decode(out->bytes, sizeof out->bytes, &size, text_of(key, name));
    out->datum = (gnutls_datum_t){out->bytes, (unsigned)size};
    return good;
}

static bool key_import(gnutls_pubkey_t out, struct object key, bool rsa) {
    struct number one, two;
    unsigned bits = 0;
    if (!is_text(member(key, "kty"), rsa ? "RSA" : "EC")) return false;
    if (!number_read(&one, key, rsa ? "n" : "x") || !number_read(&two, key, rsa ? "e" : "y")) return false;
    if (rsa)
        return two.datum.size <= 8 && gnutls_pubkey_import_rsa_raw(out, &one.datum, &two.datum) == 0 &&
               gnutls_pubkey_get_pk_algorithm(out, &bits) == GNUTLS_PK_RSA && bits >= RSA_BITS_LEAST;
    return is_text(member(key, "crv"), "P-256") && one.datum.size <= P256_BYTES && two.datum.size <= P256_BYTES &&
           gnutls_pubkey_import_ecc_raw(out, GNUTLS_ECC_CURVE_SECP256R1, &one.datum, &two.datum) == 0;
}

static bool key_verifies(struct object key, bool rsa, const struct buf *text, const struct buf *signature) {
    const gnutls_datum_t data = {text->data, (unsigned)text->size}, whole = {signature->data, (unsigned)signature->size};
    gnutls_datum_t encoded = {0};
    gnutls_pubkey_t public;
    if (gnutls_pubkey_init(&public) != 0) return false;
    bool good = key_import(public, key, rsa);
    if (good && !rsa) {
        /* RFC 7518, 3.4: the signature is R and S side by side. GnuTLS takes them in DER. */
        good = whole.size == 2 * P256_BYTES && gnutls_encode_rs_value(&encoded, &(gnutls_datum_t){whole.data, P256_BYTES},
                                                                      &(gnutls_datum_t){whole.data + P256_BYTES, P256_BYTES}) == 0;
    }
    const gnutls_sign_algorithm_t algorithm = rsa ? GNUTLS_SIGN_RSA_SHA256 : GNUTLS_SIGN_ECDSA_SHA256;
    good = good && gnutls_pubkey_verify_data2(public, algorithm, 0, &data, rsa ? &whole : &encoded) >= 0;
    gnutls_free(encoded.data);
    gnutls_pubkey_deinit(public);
    return good;
}

static const char *signature_fault(struct jsontree *tree, struct bytes head_text, struct bytes keys, const struct buf *text,
                                   const struct buf *signature) {
    struct object head, set;
    unsigned tried = 0;
    if (!object_read(&head, tree, head_text)) return "its header is no JSON object";
    const bool rsa = is_text(member(head, "alg"), "RS256");
    if (!rsa && !is_text(member(head, "alg"), "ES256")) return "its algorithm is neither RS256 nor ES256";
    if (member(head, "crit")) return "its header demands an extension";
    if (signature->size == 0) return "it has no signature";
    if (keys.size > ID_TOKEN_KEYS_BYTES_MAX || !object_read(&set, tree, keys) || !member(set, "keys"))
        return "the provider's keys are no key set";
    for (uint32_t at = member(set, "keys")->child; at != 0 && tried < KEYS_TRIED_MAX; at = jsontree_at(tree, at)->next) {
        const struct object key = {tree, at};
        if (jsontree_at(tree, at)->kind != JSONTREE_OBJECT) continue;
        if (member(head, "kid") && !bytes_equal(text_of(head, "kid"), text_of(key, "kid"))) continue;
        if (!absent_or(key, "use", "sig") || !absent_or(key, "alg", rsa ? "RS256" : "ES256")) continue;
        if (key_verifies(key, rsa, text, signature)) return NULL;
        tried++;
    }
    return "its signature is by none of the provider's keys (RSA needs 2,048 bits)";
}

/* --- the claims --- */

/* Reads a time in seconds since 1970. It may have a fraction. */
static bool time_read(uint64_t *out_ms, struct object claims, const char *key) {
    const struct jsontree_node *node = member(claims, key);
    if (!node || node->kind != JSONTREE_NUMBER) return false;
    struct bytes rest = node->text;
    uint64_t fraction;
    if (!fields_number(out_ms, fields_split(&rest, '.'), SECONDS_MAX)) return false;
    *out_ms *= 1000;
    return rest.size == 0 || fields_number(&fraction, rest, UINT64_MAX);
}

static const char *time_fault(struct object claims, const struct id_token_expected *expected) {
    uint64_t ends_ms, issued_ms, begins_ms = 0;
    if (!time_read(&ends_ms, claims, "exp") || !time_read(&issued_ms, claims, "iat")) return "it lacks a time of issue or expiry";
    if (member(claims, "nbf") && !time_read(&begins_ms, claims, "nbf")) return "its claim nbf is no time";
    if (ends_ms + ID_TOKEN_SKEW_MS <= expected->now_ms) return "it has expired: compare the clocks";
    if (issued_ms + ID_TOKEN_SKEW_MS < expected->begun_ms) return "it was issued before this login began: compare the clocks";
    const uint64_t latest_ms = expected->now_ms + ID_TOKEN_SKEW_MS;
    return issued_ms > latest_ms || begins_ms > latest_ms ? "it is not valid yet: compare the clocks" : NULL;
}

/* A token for several audiences counts only if it was issued to this client. */
static bool audience_good(struct object claims, const char *client) {
    const struct jsontree_node *audience = member(claims, "aud");
    if (!audience || !has(claims, "aud", client) || !absent_or(claims, "azp", client)) return false;
    return audience->kind != JSONTREE_ARRAY || jsontree_at(claims.tree, audience->child)->next == 0 || member(claims, "azp");
}

static bool subject_read(struct id_token *out, struct bytes subject) {
    if (subject.size == 0 || subject.size >= sizeof out->subject) return false;
    for (size_t i = 0; i < subject.size; i++)
        if (subject.data[i] < ' ' || subject.data[i] > '~') return false;
    memcpy(out->subject, subject.data, subject.size);
    return true;
}

static uint64_t factor_time(struct object claims, const struct id_token_expected *expected) {
    const struct sso_file *file = expected->file;
    uint64_t shown_ms;
    bool shown = false;
    for (size_t i = 0; i < file->second_factor_count; i++)
        shown = shown || has(claims, "amr", file->second_factor[i]) || has(claims, "acr", file->second_factor[i]);
    if (!shown) return 0;
    if (!time_read(&shown_ms, claims, "auth_time") || shown_ms == 0 || shown_ms > expected->now_ms + ID_TOKEN_SKEW_MS) return 1;
    return shown_ms < expected->now_ms ? shown_ms : expected->now_ms;
}

/* --- groups --- */

static struct bytes path_trimmed(struct bytes path) {
    return path.size > 0 && path.data[0] == '/' ? bytes_of(path.data + 1, path.size - 1) : path;
}

static bool group_is(const struct jsontree_node *node, const char *group, bool paths) {
    if (!paths || node->kind != JSONTREE_STRING) return is_text(node, group);
    const struct bytes path = path_trimmed(node->text), above = path_trimmed(bytes_of_text(group));
    return above.size > 0 && path.size >= above.size && memcmp(path.data, above.data, above.size) == 0 &&
           (path.size == above.size || path.data[above.size] == '/');
}

static size_t role_of(struct object claims, const struct sso_file *file, bool paths) {
    const struct jsontree_node *node = member(claims, file->groups_claim);
    for (size_t i = 0; node && i < file->role_count; i++) {
        if (group_is(node, file->roles[i].group, paths)) return i;
        for (uint32_t at = node->kind == JSONTREE_ARRAY ? node->child : 0; at != 0; at = jsontree_at(claims.tree, at)->next)
            if (group_is(jsontree_at(claims.tree, at), file->roles[i].group, paths)) return i;
    }
    return SIZE_MAX;
}

/* --- what a good token lacks --- */

struct listed {
    char text[LISTED_BYTES];
};

static void listed_add(struct listed *list, struct bytes word) {
    const size_t used = strlen(list->text), room = sizeof list->text - used;
    if (word.size > 0 &&
        (size_t)snprintf(list->text + used, room, "%s%.*s", used ? ", " : "", (int)word.size, (const char *)word.data) >= room)
        memcpy(list->text + sizeof list->text - sizeof "...", "...", sizeof "...");
}

/* Lists an object's keys, an array's texts, or one text. */
static void members_list(struct listed *list, const struct jsontree *tree, const struct jsontree_node *node) {
    if (node && node->kind == JSONTREE_STRING) listed_add(list, node->text);
    for (uint32_t at = node && node->kind > JSONTREE_STRING ? node->child : 0; at != 0; at = jsontree_at(tree, at)->next) {
        const struct jsontree_node *each = jsontree_at(tree, at);
        if (node->kind == JSONTREE_OBJECT || each->kind == JSONTREE_STRING)
            listed_add(list, node->kind == JSONTREE_OBJECT ? each->key : each->text);
    }
}

static void role_lack(struct id_token *out, struct object claims, const struct sso_file *file) {
    const char *source = file->userinfo ? "the userinfo" : "the ID token";
    const struct jsontree_node *groups = member(claims, file->groups_claim);
    struct listed came = {0}, wanted = {0};
    members_list(&came, claims.tree, groups ? groups : jsontree_at(claims.tree, claims.node));
    for (size_t i = 0; i < file->role_count; i++) listed_add(&wanted, bytes_of_text(file->roles[i].group));
    const char *advice =
        member(claims, "_claim_names") || member(claims, "hasgroups")
            ? "the person has too many groups for a token: let the provider send only those of this application, or roles"
        : file->userinfo ? "check groups_claim and scopes"
                         : "check groups_claim and scopes, or set groups_from: userinfo";
    if (!groups)
        snprintf(out->lack, sizeof out->lack, "%s has no claim %s, only [%s]; %s", source, file->groups_claim, came.text, advice);
    else
        snprintf(out->lack, sizeof out->lack, "the claim %s of %s has [%s], and roles names [%s]%s", file->groups_claim, source,
                 came.text, wanted.text, role_of(claims, file, true) != SIZE_MAX ? "; set group_paths: yes" : "");
}

static void factor_lack(struct id_token *out, struct object claims, const struct sso_file *file) {
    struct listed came = {0}, wanted = {0};
    members_list(&came, claims.tree, member(claims, "amr"));
    members_list(&came, claims.tree, member(claims, "acr"));
    for (size_t i = 0; i < file->second_factor_count; i++) listed_add(&wanted, bytes_of_text(file->second_factor[i]));
    snprintf(out->lack, sizeof out->lack, "the claims amr and acr have [%s], and second_factor names [%s]", came.text, wanted.text);
}

/* --- all together --- */

static const char *claims_fault(struct id_token *out, struct jsontree *tree, struct object claims,
                                const struct id_token_expected *expected) {
    const struct sso_file *file = expected->file;
    if (!is_text(member(claims, "iss"), file->issuer)) return "its issuer is another one";
    if (!audience_good(claims, file->client)) return "its audience is another client";
    if (!is_text(member(claims, "nonce"), expected->nonce)) return "its nonce is not that of this login";
    const char *fault = time_fault(claims, expected);
    if (fault) return fault;
    if (!subject_read(out, text_of(claims, "sub"))) return "its subject is not 1 to 255 ASCII characters";
    const struct bytes name = text_of(claims, file->name_claim);
    if (name.size > 0) memcpy(out->name, name.data, name.size < sizeof out->name ? name.size : sizeof out->name - 1);
    struct object groups = claims;
    /* OpenID Connect Core 1.0, 5.3.2. */
    if (file->userinfo && !(object_read(&groups, tree, expected->userinfo) && is_text(member(groups, "sub"), out->subject)))
        return "its subject is not that of the userinfo";
    out->role = role_of(groups, file, file->group_paths);
    out->factor_ms = factor_time(claims, expected);
    if (out->role == SIZE_MAX)
        role_lack(out, groups, file);
    else if (out->factor_ms == 0 && file->second_factor_count > 0)
        factor_lack(out, claims, file);
    return NULL;
}

const char *id_token_claims(struct id_token *out, struct bytes claims, const struct id_token_expected *expected) {
    struct jsontree tree;
    struct object object;
    *out = (struct id_token){.role = SIZE_MAX};
    if (jsontree_init(&tree) != OK) return err_text(ERR_MEMORY);
    const char *fault =
        object_read(&object, &tree, claims) ? claims_fault(out, &tree, object, expected) : "its claims are no JSON object";
    jsontree_free(&tree);
    return fault;
}

const char *id_token_check(struct id_token *out, struct bytes token, const struct id_token_expected *expected) {
    SCOPED struct buf head = {0}, claims = {0}, signature = {0}, text = {0};
    struct jsontree tree;
    struct bytes rest = token;
    *out = (struct id_token){.role = SIZE_MAX};
    if (token.size > ID_TOKEN_BYTES_MAX) return "it is longer than 64 KiB";
    if (jsontree_init(&tree) != OK) return err_text(ERR_MEMORY);
    const struct bytes first = fields_split(&rest, '.');
    const struct bytes second = fields_split(&rest, '.');
    const char *fault = "it is not three parts in base64url";
    if (part_decode(&head, first) && part_decode(&claims, second) && (rest.size == 0 || part_decode(&signature, rest))) {
        buf_put_raw(&text, token.data, first.size + 1 + second.size);
        fault = text.failed ? err_text(ERR_MEMORY) : signature_fault(&tree, bytes_of_buf(&head), expected->keys, &text, &signature);
    }
    if (!fault) fault = id_token_claims(out, bytes_of_buf(&claims), expected);
    jsontree_free(&tree);
    return fault;
}
