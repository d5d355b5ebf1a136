#include "node/web/web_identity.h"

#include "crypto/secret.h"
#include "node/base/fields.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/base/endpoint.h"
#include "node/base/endpoint_text.h"
#include "node/base/log.h"
#include "node/web/web.h"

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
    char listen[ENDPOINT_HOST_MAX], guests[ENDPOINT_HOST_MAX], machine[HOST_NAME_MAX + 1], proxy[CONFIG_TEXT_MAX];
    char advertised[AGENCY_ENDPOINTS_MAX][ENDPOINT_HOST_MAX];
    char others[AGENCY_NODES_MAX * AGENCY_ENDPOINTS_MAX][ENDPOINT_HOST_MAX];
    struct web_names names;
};

static void hosts_of(struct hosts *hosts, const struct config *config) {
    char endpoint[CONFIG_TEXT_MAX + 8];
    uint16_t port;
    *hosts = (struct hosts){.names = {.list = {"localhost", "127.0.0.1", "::1"}, .count = 3}};
    snprintf(endpoint, sizeof endpoint, "tcp://%s", config->web_listen);
    if (endpoint_split(bytes_of_text(endpoint), hosts->listen, &port) != OK) hosts->listen[0] = 0;
    snprintf(endpoint, sizeof endpoint, "tcp://%s", config->web_guests);
    if (endpoint_split(bytes_of_text(endpoint), hosts->guests, &port) != OK) hosts->guests[0] = 0;
    struct bytes rest = bytes_of_text(config->advertise);
    for (size_t i = 0; i < countof(hosts->advertised); i++)
        if (endpoint_split(fields_split(&rest, ','), hosts->advertised[i], &port) != OK) hosts->advertised[i][0] = 0;
    if (gethostname(hosts->machine, sizeof hosts->machine - 1) != 0) hosts->machine[0] = 0;
    if (config->web_url[0]) snprintf(hosts->proxy, sizeof hosts->proxy, "%s", config->web_url + strlen("https://"));
    hosts->proxy[strcspn(hosts->proxy, ":/[")] = 0; /* one that hands connections on as they are */
    names_put(&hosts->names, hosts->proxy);
    names_put(&hosts->names, hosts->listen);
    names_put(&hosts->names, hosts->guests);
    for (size_t i = 0; i < countof(hosts->advertised); i++) names_put(&hosts->names, hosts->advertised[i]);
    names_put(&hosts->names, hosts->machine);
}

/* The agency's nodes share one authority, so that a tool can change between them. */
static void nodes_put(struct hosts *hosts, const struct agency *own) {
    size_t count = 0;
    uint16_t port;
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        for (size_t i = 0; !node->revoked && i < node->endpoint_count; i++, count++)
            if (endpoint_split(bytes_of_text(node->endpoints[i].text), hosts->others[count], &port) == OK)
                names_put(&hosts->names, hosts->others[count]);
}

static void keys_free(struct buf *keys) {
    if (keys->size > 0) secret_wipe(keys->data, keys->size);
    buf_free(keys);
}

static const struct web_files WEB_FILES = {DIR_WEB_CERT, DIR_WEB_KEY, "the web process"};

/* The old certificate goes first and the new one comes last: a certificate in DIR always has its key. */
static enum err files_make(const char *dir, const struct web_files *files, const struct web_names *names) {
    struct buf authority = {0}, keys = {0}, certificate = {0};
    const uint64_t now_s = clock_wall_ms() / 1000;
    enum err err = web_certificate_authority(&authority, &keys, names, now_s);
    if (err == OK) err = web_certificate_renew(&certificate, bytes_of_buf(&authority), bytes_of_buf(&keys), names, now_s);
    if (err == OK && (err = dir_remove(dir, files->certificate)) == ERR_NOT_FOUND) err = OK;
    if (err == OK) err = dir_write(dir, files->keys, bytes_of_buf(&keys), 0600);
    if (err == OK) err = dir_write(dir, files->certificate, bytes_of_buf(&certificate), 0644);
    keys_free(&keys);
    buf_free(&authority);
    buf_free(&certificate);
    return err;
}

enum err web_identity_make(const char *dir, const struct config *config, const struct agency *own, const struct web_names *more,
                           struct buf *told) {
    struct hosts hosts;
    hosts_of(&hosts, config);
    for (size_t i = 0; i < more->count; i++) names_put(&hosts.names, more->list[i]);
    nodes_put(&hosts, own);
    for (size_t i = 0; i < hosts.names.count; i++) buf_put_format(told, "%s%s", i > 0 ? ", " : "", hosts.names.list[i]);
    const enum err err = files_make(dir, &WEB_FILES, &hosts.names);
    return err == OK ? buf_result(told) : err;
}

bool web_identity_faults(const struct config *config, struct bytes certificate, char lacking[static CONFIG_TEXT_MAX]) {
    struct hosts hosts;
    lacking[0] = 0;
    if (config->web_certificate[0] || certificate.size == 0) return false;
    hosts_of(&hosts, config);
    const struct web_authority_faults faults = web_certificate_faults(certificate, &hosts.names);
    if (faults.lacking) snprintf(lacking, CONFIG_TEXT_MAX, "%s", faults.lacking);
    return faults.unlimited;
}

static void host_certified(char out[static CONFIG_TEXT_MAX], gnutls_x509_crt_t crt, const char *advertised) {
    char name[CONFIG_TEXT_MAX];
    if (gnutls_x509_crt_check_hostname(crt, out)) return;
    if (advertised[0] && gnutls_x509_crt_check_hostname(crt, advertised)) {
        snprintf(out, CONFIG_TEXT_MAX, "%.*s", CONFIG_TEXT_MAX - 1, advertised);
        return;
    }
    int kind = 0;
    for (unsigned i = 0; kind >= 0; i++) {
        size_t size = sizeof name;
        kind = gnutls_x509_crt_get_subject_alt_name(crt, i, name, &size, NULL);
        if (kind != GNUTLS_SAN_DNSNAME || name[0] == '*' || strcmp(name, "localhost") == 0) continue;
        memcpy(out, name, size + 1);
        return;
    }
}

void web_identity_host(char out[static CONFIG_TEXT_MAX], const char *dir, const struct config *config) {
    struct hosts hosts;
    struct buf file = {0};
    gnutls_x509_crt_t crt;
    hosts_of(&hosts, config);
    const bool all =
        !hosts.listen[0] || strcmp(hosts.listen, "0.0.0.0") == 0 || strcmp(hosts.listen, "::") == 0 || hosts.listen[0] == '*';
    snprintf(out, CONFIG_TEXT_MAX, "%.*s", CONFIG_TEXT_MAX - 1, !all ? hosts.listen : hosts.machine[0] ? hosts.machine : "HOST");
    const enum err err = config->web_certificate[0] ? dir_read_path(&file, config->web_certificate, WEB_PEM_BYTES_MAX)
                                                    : dir_read(&file, dir, DIR_WEB_CERT, WEB_PEM_BYTES_MAX);
    const gnutls_datum_t pem = datum_of(bytes_of_buf(&file));
    if (err == OK && gnutls_x509_crt_init(&crt) == 0) {
        if (gnutls_x509_crt_import(crt, &pem, GNUTLS_X509_FMT_PEM) == 0) host_certified(out, crt, hosts.advertised[0]);
        gnutls_x509_crt_deinit(crt);
    }
    buf_free(&file);
}

static enum err own_problem(const char *dir, const struct web_files *files, enum err err, char *problem) {
    if (err != OK)
        snprintf(problem, WEB_IDENTITY_PROBLEM_MAX,
                 "%.30s's certificate cannot be made in %.300s: %s; remove %.20s and %.20s there if they do not belong together",
                 files->server, dir, err_text(err), files->certificate, files->keys);
    return err;
}

static enum err own_make(const char *dir, const struct config *config, const struct agency *own) {
    struct buf names = {0};
    const enum err err = web_identity_make(dir, config, own, &(struct web_names){0}, &names);
    if (err == OK)
        log_info("made the certificate of the web process: %s/" DIR_WEB_CERT ", for %.*s", dir, (int)names.size,
                 (const char *)names.data);
    buf_free(&names);
    return err;
}

/* Renews the node's own certificate where that is due, and leaves only the server's key in `keys`. */
static enum err own_renew(const char *dir, const struct web_files *files, const struct web_names *names, struct buf *certificate,
                          struct buf *keys) {
    struct buf authority = {0};
    const uint64_t now_s = clock_wall_ms() / 1000;
    enum err err = OK;
    const enum web_certificate found = web_certificate_check(bytes_of_buf(certificate), names, now_s, &authority);
    if (found == WEB_CERTIFICATE_DUE) {
        buf_clear(certificate);
        err = web_certificate_renew(certificate, bytes_of_buf(&authority), bytes_of_buf(keys), names, now_s);
        if (err == OK) err = dir_write(dir, files->certificate, bytes_of_buf(certificate), 0644);
        if (err == OK)
            log_info("renewed the certificate of %s: %s/%s; clients keep using the one that they have", files->server, dir,
                     files->certificate);
    }
    const size_t size = web_certificate_server_key(bytes_of_buf(keys)).size;
    if (size < keys->size) secret_wipe(keys->data + size, keys->size - size);
    keys->size = size;
    buf_free(&authority);
    return err;
}

enum err web_identity_keep(const char *dir, const struct web_files *files, const struct web_names *names, struct buf *certificate,
                           struct buf *key, char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    enum err err = dir_read(certificate, dir, files->certificate, WEB_PEM_BYTES_MAX);
    if (err == ERR_NOT_FOUND || (err == OK && web_certificate_faults(bytes_of_buf(certificate), names).lacking)) {
        buf_clear(certificate);
        err = files_make(dir, files, names);
        if (err == OK) log_info("made the certificate of %s: %s/%s", files->server, dir, files->certificate);
        if (err == OK) err = dir_read(certificate, dir, files->certificate, WEB_PEM_BYTES_MAX);
    }
    if (err == OK && web_identity_term(bytes_of_buf(certificate)).ends_ms == 0) err = ERR_FORMAT;
    if (err == OK) err = dir_read(key, dir, files->keys, WEB_PEM_BYTES_MAX);
    if (err == OK) err = key->size > 0 ? own_renew(dir, files, names, certificate, key) : ERR_FORMAT;
    return own_problem(dir, files, err, problem);
}

enum err web_identity_get(const char *dir, const struct config *config, const struct agency *agency, struct buf *certificate,
                          struct buf *key, char problem[static WEB_IDENTITY_PROBLEM_MAX]) {
    char paths[2][DIR_PATH_MAX], fingerprint[WEB_IDENTITY_FINGERPRINT_MAX];
    struct hosts hosts;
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
    if (own && err == ERR_NOT_FOUND) {
        if ((err = own_make(dir, config, agency)) != OK) return own_problem(dir, &WEB_FILES, err, problem);
        err = dir_read_path(certificate, paths[0], WEB_PEM_BYTES_MAX);
    }
    if (err == OK) {
        wrong = paths[1];
        err = dir_read_path(key, paths[1], WEB_PEM_BYTES_MAX);
    }
    hosts_of(&hosts, config);
    if (own && err == OK && (err = own_renew(dir, &WEB_FILES, &hosts.names, certificate, key)) != OK)
        return own_problem(dir, &WEB_FILES, err, problem);
    if (err == OK) {
        wrong = paths[0];
        err = web_identity_fingerprint(fingerprint, bytes_of_buf(certificate));
    }
    if (err == OK && config->web_listen[0])
        log_info("web: https://%s/taxii2/, SHA-256 fingerprint %s", config->web_listen, fingerprint);
    if (err == OK && config->web_guests[0]) log_info("guests: https://%s, SHA-256 fingerprint %s", config->web_guests, fingerprint);
    if (err != OK)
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
