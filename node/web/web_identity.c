#include "node/web/web_identity.h"

#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/base/endpoint.h"
#include "node/base/endpoint_text.h"
#include "node/base/log.h"
#include "node/web/web.h"
#include "node/web/web_certificate.h"

#include <gnutls/x509.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* GnuTLS takes what it only reads through a pointer that could write. */
static gnutls_datum_t datum_of(struct bytes bytes) {
    gnutls_datum_t datum = {.size = (unsigned)bytes.size};
    memcpy(&datum.data, &bytes.data, sizeof datum.data);
    return datum;
}

enum err web_identity_fingerprint(char out[static WEB_IDENTITY_FINGERPRINT_MAX], struct bytes certificate) {
    gnutls_x509_crt_t crt;
    gnutls_datum_t pem = datum_of(certificate);
    uint8_t hash[32];
    size_t size = sizeof hash;
    out[0] = 0;
    if (gnutls_x509_crt_init(&crt) != 0) return ERR_MEMORY;
    bool good = gnutls_x509_crt_import(crt, &pem, GNUTLS_X509_FMT_PEM) == 0 &&
                gnutls_x509_crt_get_fingerprint(crt, GNUTLS_DIG_SHA256, hash, &size) == 0;
    gnutls_x509_crt_deinit(crt);
    for (size_t i = 0; good && i < sizeof hash; i++) snprintf(out + 3 * i, 4, i + 1 < sizeof hash ? "%02X:" : "%02X", hash[i]);
    return good ? OK : ERR_FORMAT;
}

struct web_term web_identity_term(struct bytes certificate) {
    gnutls_x509_crt_t crt;
    gnutls_datum_t pem = datum_of(certificate);
    struct web_term term = {0};
    if (certificate.size == 0 || gnutls_x509_crt_init(&crt) != 0) return term;
    if (gnutls_x509_crt_import(crt, &pem, GNUTLS_X509_FMT_PEM) == 0) {
        const time_t begins = gnutls_x509_crt_get_activation_time(crt), ends = gnutls_x509_crt_get_expiration_time(crt);
        term.begins_ms = begins > 0 ? 1000 * (uint64_t)begins : 0;
        term.ends_ms = ends > 0 ? 1000 * (uint64_t)ends : 0;
    }
    gnutls_x509_crt_deinit(crt);
    return term;
}

static void names_put(struct web_names *names, const char *host) {
    bool known = !host[0] || strcmp(host, "0.0.0.0") == 0 || strcmp(host, "::") == 0;
    for (size_t i = 0; i < names->count && !known; i++) known = strcmp(names->list[i], host) == 0;
    if (!known && names->count < sizeof names->list / sizeof *names->list) names->list[names->count++] = host;
}

/* By what clients call the node. A listener on all addresses has no name of its own: it is called as partners call the node, or by the machine's
   name. */
struct hosts {
    char listen[ENDPOINT_HOST_MAX], advertised[ENDPOINT_HOST_MAX], machine[HOST_NAME_MAX + 1], proxy[CONFIG_TEXT_MAX];
    struct web_names names;
};

static void hosts_of(struct hosts *hosts, const struct config *config) {
    char endpoint[CONFIG_TEXT_MAX + 8];
    uint16_t port;
    *hosts = (struct hosts){.names = {.list = {"localhost", "127.0.0.1", "::1"}, .count = 3}};
    snprintf(endpoint, sizeof endpoint, "tcp://%s", config->web_listen);
    if (endpoint_split(bytes_of_text(endpoint), hosts->listen, &port) != OK) hosts->listen[0] = 0;
    if (endpoint_split(bytes_of_text(config->advertise), hosts->advertised, &port) != OK) hosts->advertised[0] = 0;
    if (gethostname(hosts->machine, sizeof hosts->machine - 1) != 0) hosts->machine[0] = 0;
    if (config->web_url[0]) snprintf(hosts->proxy, sizeof hosts->proxy, "%s", config->web_url + strlen("https://"));
    hosts->proxy[strcspn(hosts->proxy, ":/[")] = 0; /* one that hands connections on as they are */
    names_put(&hosts->names, hosts->proxy);
    names_put(&hosts->names, hosts->listen);
    names_put(&hosts->names, hosts->advertised);
    names_put(&hosts->names, hosts->machine);
}

/* The node's own, made or renewed where that is due. The key comes first: a certificate in DIR always has one. */
static enum err own_renew(const char *dir, const struct config *config, struct buf *certificate, struct buf *key, char *problem) {
    struct hosts hosts;
    struct buf authority = {0};
    uint64_t now_s = clock_wall_ms() / 1000;
    bool is_new = certificate->size == 0;
    hosts_of(&hosts, config);
    enum err err = OK;
    if (is_new) {
        err = web_certificate_authority(&authority, key, now_s);
        if (err == OK) err = dir_write(dir, DIR_WEB_KEY, bytes_of_buf(key), 0600);
    } else if (web_certificate_check(bytes_of_buf(certificate), &hosts.names, now_s, &authority) != WEB_CERTIFICATE_DUE) {
        return OK;
    }
    buf_clear(certificate);
    if (err == OK) err = web_certificate_renew(certificate, bytes_of_buf(&authority), bytes_of_buf(key), &hosts.names, now_s);
    if (err == OK) err = dir_write(dir, DIR_WEB_CERT, bytes_of_buf(certificate), 0644);
    buf_free(&authority);
    if (err == OK)
        log_info("%s the certificate of the web process: %s/%s%s", is_new ? "made" : "renewed", dir, DIR_WEB_CERT,
                 is_new ? "" : "; clients keep using the one that they have");
    else
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX,
                 "the web process's certificate cannot be made in %.300s: %s; remove " DIR_WEB_CERT " and " DIR_WEB_KEY
                 " there if they do not belong together",
                 dir, err_text(err));
    return err;
}

enum err web_identity_get(const char *dir, const struct config *config, struct buf *certificate, struct buf *key,
                          char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    char paths[2][DIR_PATH_MAX], fingerprint[WEB_IDENTITY_FINGERPRINT_MAX];
    bool own = !config->web_certificate[0];
    const char *wrong = paths[0];
    enum err err = OK;
    if (own) {
        err = dir_path(paths[0], dir, DIR_WEB_CERT);
        if (err == OK) err = dir_path(paths[1], dir, DIR_WEB_KEY);
    } else {
        snprintf(paths[0], sizeof paths[0], "%s", config->web_certificate);
        snprintf(paths[1], sizeof paths[1], "%s", config->web_key);
    }
    if (err == OK) err = dir_read_path(certificate, paths[0], WEB_PEM_BYTES_MAX);
    bool missing = own && err == ERR_NOT_FOUND;
    if (err == OK) {
        wrong = paths[1];
        err = dir_read_path(key, paths[1], WEB_PEM_BYTES_MAX);
    }
    if (missing || (own && err == OK)) {
        err = own_renew(dir, config, certificate, key, problem);
        if (err != OK) return err;
    }
    if (err == OK) {
        wrong = paths[0];
        err = web_identity_fingerprint(fingerprint, bytes_of_buf(certificate));
    }
    if (err == OK)
        log_info("web: https://%s/taxii2/, SHA-256 fingerprint %s", config->web_listen, fingerprint);
    else
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX, "%.300s: %s; the web process needs its certificate and key as PEM files%s",
                 wrong, err_text(err), own ? ", or neither, to make new ones" : "");
    return err;
}

enum err web_identity_clients(const struct config *config, struct buf *client_ca, char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    char fingerprint[WEB_IDENTITY_FINGERPRINT_MAX];
    if (!config->web_client_ca[0]) return OK;
    enum err err = dir_read_path(client_ca, config->web_client_ca, WEB_PEM_BYTES_MAX);
    if (err == OK) err = web_identity_fingerprint(fingerprint, bytes_of_buf(client_ca));
    if (err != OK)
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX,
                 "web.client_ca: %.300s: %s; give a PEM file with the CA certificates for clients", config->web_client_ca,
                 err_text(err));
    return err;
}
