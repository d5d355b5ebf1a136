#include "node/web/web_certificate.h"

#include "crypto/secret.h"

#include <arpa/inet.h>
#include <gnutls/crypto.h>
#include <gnutls/x509.h>
#include <stdlib.h>
#include <string.h>

#define DAY_SECONDS       (24 * 3600ull)
#define AUTHORITY_SECONDS (3650 * DAY_SECONDS)
/* lifetime of the server's certificate; Apple's programs accept at most 825 days, counting the first and the last */
#define SERVER_SECONDS (824 * DAY_SECONDS)
/* a new certificate's validity begins this long before now, because clients' clocks may be behind */
#define EARLIER_SECONDS DAY_SECONDS
#define AUTHORITY_NAME  "CN=Comity"
#define KEY_PEM_BYTES   1024 /* buffer size for a private key in PEM; a P-256 key needs 230 bytes */

/* GnuTLS takes a non-const pointer even for data that it only reads. */
static gnutls_datum_t datum_of(struct bytes bytes) {
    gnutls_datum_t datum = {.size = (unsigned)bytes.size};
    memcpy(&datum.data, &bytes.data, sizeof datum.data);
    return datum;
}

static bool name_add(gnutls_x509_crt_t crt, const char *host) {
    uint8_t address[16];
    if (inet_pton(AF_INET, host, address) == 1)
        return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, address, 4, GNUTLS_FSAN_APPEND) == 0;
    if (inet_pton(AF_INET6, host, address) == 1)
        return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, address, 16, GNUTLS_FSAN_APPEND) == 0;
    return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, host, (unsigned)strlen(host), GNUTLS_FSAN_APPEND) == 0;
}

/* Adds the identifier of the certificate's key: some clients find the issuer by it, and RFC 5280 (4.2.1.2) requires it in a CA
   certificate. */
static bool key_ids_add(gnutls_x509_crt_t crt) {
    uint8_t id[64];
    size_t size = sizeof id;
    return gnutls_x509_crt_get_key_id(crt, GNUTLS_KEYID_USE_SHA1, id, &size) == 0 &&
           gnutls_x509_crt_set_subject_key_id(crt, id, size) == 0 && gnutls_x509_crt_set_authority_key_id(crt, id, size) == 0;
}

static bool crt_begin(gnutls_x509_crt_t crt, gnutls_x509_privkey_t key, const char *name, uint64_t from_s, uint64_t until_s) {
    uint8_t serial[16];
    bool good = gnutls_rnd(GNUTLS_RND_NONCE, serial, sizeof serial) == 0;
    serial[0] &= 0x7f;
    good = good && gnutls_x509_crt_set_version(crt, 3) == 0 && gnutls_x509_crt_set_serial(crt, serial, sizeof serial) == 0;
    good = good && gnutls_x509_crt_set_dn(crt, name, NULL) == 0 && gnutls_x509_crt_set_key(crt, key) == 0;
    good = good && gnutls_x509_crt_set_activation_time(crt, (time_t)from_s) == 0;
    good = good && gnutls_x509_crt_set_expiration_time(crt, (time_t)until_s) == 0;
    return good && gnutls_x509_crt_set_key_purpose_oid(crt, GNUTLS_KP_TLS_WWW_SERVER, 0) == 0 && key_ids_add(crt);
}

static bool pem_put(struct buf *out, gnutls_x509_crt_t crt) {
    size_t size = 0;
    /* with a null buffer, this call only sets `size` to the size needed */
    gnutls_x509_crt_export(crt, GNUTLS_X509_FMT_PEM, NULL, &size);
    uint8_t *pem = malloc(size);
    bool good = pem && gnutls_x509_crt_export(crt, GNUTLS_X509_FMT_PEM, pem, &size) == 0;
    if (good) buf_put_raw(out, pem, size);
    free(pem);
    return good;
}

static enum err result(bool good, const struct buf *out) { return good ? buf_result(out) : ERR_INTERNAL; }

enum err web_certificate_authority(struct buf *authority, struct buf *key, uint64_t now_s) {
    gnutls_x509_crt_t crt = NULL;
    gnutls_x509_privkey_t secret = NULL;
    char pem[KEY_PEM_BYTES];
    size_t size = sizeof pem;
    bool good = gnutls_x509_crt_init(&crt) == 0 && gnutls_x509_privkey_init(&secret) == 0;
    good = good && gnutls_x509_privkey_generate(secret, GNUTLS_PK_ECDSA, GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0) == 0;
    good = good && crt_begin(crt, secret, AUTHORITY_NAME, now_s - EARLIER_SECONDS, now_s + AUTHORITY_SECONDS);
    good = good && gnutls_x509_crt_set_basic_constraints(crt, 1, 0) == 0;
    good = good && gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE | GNUTLS_KEY_KEY_CERT_SIGN) == 0;
    good = good && gnutls_x509_crt_sign2(crt, crt, secret, GNUTLS_DIG_SHA256, 0) == 0 && pem_put(authority, crt);
    good = good && gnutls_x509_privkey_export(secret, GNUTLS_X509_FMT_PEM, pem, &size) == 0;
    if (good) buf_put_raw(key, pem, size);
    secret_wipe(pem, sizeof pem);
    if (secret) gnutls_x509_privkey_deinit(secret);
    if (crt) gnutls_x509_crt_deinit(crt);
    return result(good && !key->failed, authority);
}

/* --- checking and renewing an existing certificate --- */

static bool is_authority(gnutls_x509_crt_t crt) {
    char name[sizeof AUTHORITY_NAME];
    size_t size = sizeof name;
    return gnutls_x509_crt_get_dn(crt, name, &size) == 0 && strcmp(name, AUTHORITY_NAME) == 0 &&
           gnutls_x509_crt_get_ca_status(crt, NULL) > 0;
}

static bool is_fresh(gnutls_x509_crt_t crt, const struct web_names *names, uint64_t now_s) {
    uint64_t from_s = (uint64_t)gnutls_x509_crt_get_activation_time(crt),
             until_s = (uint64_t)gnutls_x509_crt_get_expiration_time(crt);
    bool fresh = from_s <= now_s && now_s < from_s + (until_s - from_s) / 2;
    for (size_t i = 0; i < names->count && fresh; i++) fresh = gnutls_x509_crt_check_hostname(crt, names->list[i]) != 0;
    return fresh;
}

enum web_certificate web_certificate_check(struct bytes certificates, const struct web_names *names, uint64_t now_s,
                                           struct buf *authority) {
    gnutls_datum_t pem = datum_of(certificates);
    gnutls_x509_crt_t list[2] = {NULL};
    unsigned count = 2;
    enum web_certificate found = WEB_CERTIFICATE_FOREIGN;
    if (gnutls_x509_crt_list_import(list, &count, &pem, GNUTLS_X509_FMT_PEM, GNUTLS_X509_CRT_LIST_IMPORT_FAIL_IF_EXCEED) < 0)
        return found;
    if (count > 0 && is_authority(list[count - 1])) {
        found = count == 2 && is_fresh(list[0], names, now_s) ? WEB_CERTIFICATE_GOOD : WEB_CERTIFICATE_DUE;
        if (found == WEB_CERTIFICATE_DUE && !pem_put(authority, list[count - 1])) authority->failed = true;
    }
    for (unsigned i = 0; i < count; i++) gnutls_x509_crt_deinit(list[i]);
    return found;
}

enum err web_certificate_renew(struct buf *out, struct bytes authority, struct bytes key, const struct web_names *names,
                               uint64_t now_s) {
    gnutls_x509_crt_t crt = NULL, issuer = NULL;
    gnutls_x509_privkey_t secret = NULL;
    gnutls_datum_t issuer_pem = datum_of(authority), key_pem = datum_of(key);
    uint8_t ids[2][64];
    size_t sizes[2] = {sizeof ids[0], sizeof ids[1]};
    bool made = gnutls_x509_crt_init(&crt) == 0 && gnutls_x509_crt_init(&issuer) == 0 && gnutls_x509_privkey_init(&secret) == 0;
    bool pair = made && gnutls_x509_crt_import(issuer, &issuer_pem, GNUTLS_X509_FMT_PEM) == 0 &&
                gnutls_x509_privkey_import(secret, &key_pem, GNUTLS_X509_FMT_PEM) == 0 &&
                gnutls_x509_crt_get_key_id(issuer, 0, ids[0], &sizes[0]) == 0 &&
                gnutls_x509_privkey_get_key_id(secret, 0, ids[1], &sizes[1]) == 0 && sizes[0] == sizes[1] &&
                memcmp(ids[0], ids[1], sizes[0]) == 0;
    uint64_t until_s = pair ? (uint64_t)gnutls_x509_crt_get_expiration_time(issuer) : 0;
    if (until_s > now_s - EARLIER_SECONDS + SERVER_SECONDS) until_s = now_s - EARLIER_SECONDS + SERVER_SECONDS;
    bool good = pair && crt_begin(crt, secret, "CN=Comity web", now_s - EARLIER_SECONDS, until_s);
    for (size_t i = 0; i < names->count && good; i++) good = name_add(crt, names->list[i]);
    good = good && gnutls_x509_crt_set_basic_constraints(crt, 0, -1) == 0;
    good = good && gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE) == 0;
    good = good && gnutls_x509_crt_sign2(crt, issuer, secret, GNUTLS_DIG_SHA256, 0) == 0 && pem_put(out, crt);
    if (good) buf_put(out, authority);
    if (secret) gnutls_x509_privkey_deinit(secret);
    if (issuer) gnutls_x509_crt_deinit(issuer);
    if (crt) gnutls_x509_crt_deinit(crt);
    return made && !pair ? ERR_FORMAT : result(good, out);
}
