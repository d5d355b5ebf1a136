#define _GNU_SOURCE /* memmem */
#include "node/web/web_certificate.h"

#include "crypto/secret.h"
#include "crypto/units.h"

#include <arpa/inet.h>
#include <gnutls/crypto.h>
#include <gnutls/x509-ext.h>
#include <gnutls/x509.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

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

/* --- names --- */

/* Returns the size of the address; 0: the host is a name. */
static unsigned address_of(uint8_t out[static 16], const char *host) {
    return inet_pton(AF_INET, host, out) == 1 ? 4 : inet_pton(AF_INET6, host, out) == 1 ? 16 : 0;
}

static bool name_add(gnutls_x509_crt_t crt, const char *host) {
    uint8_t address[16];
    const unsigned size = address_of(address, host);
    if (size > 0) return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_IPADDRESS, address, size, GNUTLS_FSAN_APPEND) == 0;
    return gnutls_x509_crt_set_subject_alt_name(crt, GNUTLS_SAN_DNSNAME, host, (unsigned)strlen(host), GNUTLS_FSAN_APPEND) == 0;
}

static bool any_ends_with(const struct web_names *names, const char *ending) {
    for (size_t i = 0; i < names->count; i++) {
        const size_t size = strlen(names->list[i]);
        if (size > strlen(ending) && strcasecmp(names->list[i] + size - strlen(ending), ending) == 0) return true;
    }
    return false;
}

/* A permitted name permits all names below it, which for a machine called "dev" is a whole top-level domain. So those are excluded,
   unless one of them is needed. */
static bool limit_add(gnutls_x509_name_constraints_t limits, const struct web_names *names, const char *host) {
    uint8_t range[32];
    char below[300];
    const unsigned size = address_of(range, host);
    memset(range + size, 0xff, size);
    if (size > 0)
        return gnutls_x509_name_constraints_add_permitted(limits, GNUTLS_SAN_IPADDRESS, &(gnutls_datum_t){range, 2 * size}) == 0;
    (void)snprintf(below, sizeof below, ".%s", host);
    const gnutls_datum_t name = datum_of(bytes_of_text(host)), subtree = datum_of(bytes_of_text(below));
    return gnutls_x509_name_constraints_add_permitted(limits, GNUTLS_SAN_DNSNAME, &name) == 0 &&
           (any_ends_with(names, below) || gnutls_x509_name_constraints_add_excluded(limits, GNUTLS_SAN_DNSNAME, &subtree) == 0);
}

static bool limits_set(gnutls_x509_crt_t crt, const struct web_names *names) {
    gnutls_x509_name_constraints_t limits = NULL;
    bool good = gnutls_x509_name_constraints_init(&limits) == 0;
    for (size_t i = 0; i < names->count && good; i++) good = limit_add(limits, names, names->list[i]);
    good = good && gnutls_x509_crt_set_name_constraints(crt, limits, 1) == 0;
    if (limits) gnutls_x509_name_constraints_deinit(limits);
    return good;
}

static bool is_limited(gnutls_x509_crt_t authority) {
    size_t size = 0;
    return gnutls_x509_crt_get_extension_by_oid(authority, GNUTLS_X509EXT_OID_NAME_CONSTRAINTS, 0, NULL, &size, NULL) !=
           GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE;
}

/* Gives the certificate every name and address that its issuer permits. */
static bool permitted_add(gnutls_x509_crt_t crt, gnutls_x509_crt_t issuer) {
    gnutls_x509_name_constraints_t limits = NULL;
    gnutls_datum_t name;
    unsigned type;
    bool good =
        gnutls_x509_name_constraints_init(&limits) == 0 && gnutls_x509_crt_get_name_constraints(issuer, limits, 0, NULL) == 0;
    for (unsigned i = 0; good && gnutls_x509_name_constraints_get_permitted(limits, i, &type, &name) == 0; i++)
        good = gnutls_x509_crt_set_subject_alt_name(crt, type, name.data, type == GNUTLS_SAN_IPADDRESS ? name.size / 2 : name.size,
                                                    GNUTLS_FSAN_APPEND) == 0;
    if (limits) gnutls_x509_name_constraints_deinit(limits);
    return good;
}

static const char *name_lacking(gnutls_x509_crt_t crt, const struct web_names *names) {
    for (size_t i = 0; i < names->count; i++)
        if (!gnutls_x509_crt_check_hostname(crt, names->list[i])) return names->list[i];
    return NULL;
}

/* --- keys --- */

static bool key_make(struct buf *out, gnutls_x509_privkey_t *secret) {
    char pem[KEY_PEM_BYTES];
    size_t size = sizeof pem;
    const bool good =
        gnutls_x509_privkey_init(secret) == 0 &&
        gnutls_x509_privkey_generate(*secret, GNUTLS_PK_ECDSA, GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1), 0) == 0 &&
        gnutls_x509_privkey_export(*secret, GNUTLS_X509_FMT_PEM, pem, &size) == 0;
    if (good) buf_put_raw(out, pem, size);
    secret_wipe(pem, sizeof pem);
    return good && !out->failed;
}

struct bytes web_certificate_server_key(struct bytes keys) {
    static const char between[] = "KEY-----\n-----BEGIN";
    const uint8_t *end = keys.size > 0 ? memmem(keys.data, keys.size, between, sizeof between - 1) : NULL;
    return end ? bytes_of(keys.data, (size_t)(end - keys.data) + strlen("KEY-----\n")) : keys;
}

static struct bytes authority_key(struct bytes keys) {
    const size_t first = web_certificate_server_key(keys).size;
    return first < keys.size ? bytes_of(keys.data + first, keys.size - first) : keys;
}

static bool key_read(gnutls_x509_privkey_t out, struct bytes pem) {
    const gnutls_datum_t datum = datum_of(pem);
    return gnutls_x509_privkey_import(out, &datum, GNUTLS_X509_FMT_PEM) == 0;
}

/* --- making certificates --- */

/* Adds the identifier of the certificate's key: some clients find the issuer by it, and RFC 5280 (4.2.1.2) requires it in a CA
   certificate. */
static bool key_id_add(gnutls_x509_crt_t crt) {
    uint8_t id[64];
    size_t size = sizeof id;
    return gnutls_x509_crt_get_key_id(crt, GNUTLS_KEYID_USE_SHA1, id, &size) == 0 &&
           gnutls_x509_crt_set_subject_key_id(crt, id, size) == 0;
}

static bool crt_begin(gnutls_x509_crt_t crt, gnutls_x509_privkey_t key, const char *name, uint64_t from_s, uint64_t until_s) {
    uint8_t serial[16];
    bool good = gnutls_rnd(GNUTLS_RND_NONCE, serial, sizeof serial) == 0;
    serial[0] &= 0x7f;
    good = good && gnutls_x509_crt_set_version(crt, 3) == 0 && gnutls_x509_crt_set_serial(crt, serial, sizeof serial) == 0;
    good = good && gnutls_x509_crt_set_dn(crt, name, NULL) == 0 && gnutls_x509_crt_set_key(crt, key) == 0;
    good = good && gnutls_x509_crt_set_activation_time(crt, (time_t)from_s) == 0;
    good = good && gnutls_x509_crt_set_expiration_time(crt, (time_t)until_s) == 0;
    return good && gnutls_x509_crt_set_key_purpose_oid(crt, GNUTLS_KP_TLS_WWW_SERVER, 0) == 0 && key_id_add(crt);
}

static bool crt_sign(gnutls_x509_crt_t crt, gnutls_x509_crt_t issuer, gnutls_x509_privkey_t secret) {
    uint8_t id[64];
    size_t size = sizeof id;
    return gnutls_x509_crt_get_key_id(issuer, GNUTLS_KEYID_USE_SHA1, id, &size) == 0 &&
           gnutls_x509_crt_set_authority_key_id(crt, id, size) == 0 &&
           gnutls_x509_crt_sign2(crt, issuer, secret, GNUTLS_DIG_SHA256, 0) == 0;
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

enum err web_certificate_authority(struct buf *authority, struct buf *keys, const struct web_names *names, uint64_t now_s) {
    gnutls_x509_crt_t crt = NULL;
    gnutls_x509_privkey_t server = NULL, secret = NULL;
    bool good = gnutls_x509_crt_init(&crt) == 0 && key_make(keys, &server) && key_make(keys, &secret);
    good = good && crt_begin(crt, secret, AUTHORITY_NAME, now_s - EARLIER_SECONDS, now_s + AUTHORITY_SECONDS);
    good = good && gnutls_x509_crt_set_basic_constraints(crt, 1, 0) == 0 && limits_set(crt, names);
    good = good && gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE | GNUTLS_KEY_KEY_CERT_SIGN) == 0;
    good = good && crt_sign(crt, crt, secret) && pem_put(authority, crt);
    if (server) gnutls_x509_privkey_deinit(server);
    if (secret) gnutls_x509_privkey_deinit(secret);
    if (crt) gnutls_x509_crt_deinit(crt);
    return result(good, authority);
}

/* --- checking and renewing an existing certificate --- */

static bool is_authority(gnutls_x509_crt_t crt) {
    char name[sizeof AUTHORITY_NAME];
    size_t size = sizeof name;
    return gnutls_x509_crt_get_dn(crt, name, &size) == 0 && strcmp(name, AUTHORITY_NAME) == 0 &&
           gnutls_x509_crt_get_ca_status(crt, NULL) > 0;
}

static bool is_fresh(gnutls_x509_crt_t crt, uint64_t now_s) {
    uint64_t from_s = (uint64_t)gnutls_x509_crt_get_activation_time(crt),
             until_s = (uint64_t)gnutls_x509_crt_get_expiration_time(crt);
    return from_s <= now_s && now_s < from_s + (until_s - from_s) / 2;
}

/* Reads a file of at most two certificates, and returns their number. */
static unsigned file_read(gnutls_x509_crt_t list[static 2], struct bytes certificates) {
    gnutls_datum_t pem = datum_of(certificates);
    unsigned count = 2;
    return gnutls_x509_crt_list_import(list, &count, &pem, GNUTLS_X509_FMT_PEM, GNUTLS_X509_CRT_LIST_IMPORT_FAIL_IF_EXCEED) < 0
               ? 0
               : count;
}

enum web_certificate web_certificate_check(struct bytes certificates, const struct web_names *names, uint64_t now_s,
                                           struct buf *authority) {
    gnutls_x509_crt_t list[2] = {NULL};
    const unsigned count = file_read(list, certificates);
    enum web_certificate found = WEB_CERTIFICATE_FOREIGN;
    if (count > 0 && is_authority(list[count - 1])) {
        const bool good = count == 2 && is_fresh(list[0], now_s) && (is_limited(list[1]) || !name_lacking(list[0], names));
        found = good ? WEB_CERTIFICATE_GOOD : WEB_CERTIFICATE_DUE;
        if (!good && !pem_put(authority, list[count - 1])) authority->failed = true;
    }
    for (unsigned i = 0; i < count; i++) gnutls_x509_crt_deinit(list[i]);
    return found;
}

struct web_authority_faults web_certificate_faults(struct bytes certificates, const struct web_names *names) {
    gnutls_x509_crt_t list[2] = {NULL};
    const unsigned count = file_read(list, certificates);
    struct web_authority_faults faults = {0};
    if (count > 0 && is_authority(list[count - 1]))
        faults = (struct web_authority_faults){!is_limited(list[count - 1]), name_lacking(list[0], names)};
    for (unsigned i = 0; i < count; i++) gnutls_x509_crt_deinit(list[i]);
    return faults;
}

enum err web_certificate_renew(struct buf *out, struct bytes authority, struct bytes keys, const struct web_names *names,
                               uint64_t now_s) {
    gnutls_x509_crt_t crt = NULL, issuer = NULL;
    gnutls_x509_privkey_t server = NULL, secret = NULL;
    gnutls_datum_t issuer_pem = datum_of(authority);
    uint8_t ids[2][64];
    size_t sizes[2] = {sizeof ids[0], sizeof ids[1]};
    bool made = gnutls_x509_crt_init(&crt) == 0 && gnutls_x509_crt_init(&issuer) == 0 && gnutls_x509_privkey_init(&server) == 0 &&
                gnutls_x509_privkey_init(&secret) == 0;
    bool pair = made && gnutls_x509_crt_import(issuer, &issuer_pem, GNUTLS_X509_FMT_PEM) == 0 &&
                key_read(server, web_certificate_server_key(keys)) && key_read(secret, authority_key(keys)) &&
                gnutls_x509_crt_get_key_id(issuer, 0, ids[0], &sizes[0]) == 0 &&
                gnutls_x509_privkey_get_key_id(secret, 0, ids[1], &sizes[1]) == 0 && sizes[0] == sizes[1] &&
                memcmp(ids[0], ids[1], sizes[0]) == 0;
    uint64_t until_s = pair ? (uint64_t)gnutls_x509_crt_get_expiration_time(issuer) : 0;
    if (until_s > now_s - EARLIER_SECONDS + SERVER_SECONDS) until_s = now_s - EARLIER_SECONDS + SERVER_SECONDS;
    bool good = pair && crt_begin(crt, server, "CN=Comity web", now_s - EARLIER_SECONDS, until_s);
    if (good && is_limited(issuer))
        good = permitted_add(crt, issuer);
    else
        for (size_t i = 0; i < names->count && good; i++) good = name_add(crt, names->list[i]);
    good = good && gnutls_x509_crt_set_basic_constraints(crt, 0, -1) == 0;
    good = good && gnutls_x509_crt_set_key_usage(crt, GNUTLS_KEY_DIGITAL_SIGNATURE) == 0;
    good = good && crt_sign(crt, issuer, secret) && pem_put(out, crt);
    if (good) buf_put(out, authority);
    if (server) gnutls_x509_privkey_deinit(server);
    if (secret) gnutls_x509_privkey_deinit(secret);
    if (issuer) gnutls_x509_crt_deinit(issuer);
    if (crt) gnutls_x509_crt_deinit(crt);
    return made && !pair ? ERR_FORMAT : result(good, out);
}
