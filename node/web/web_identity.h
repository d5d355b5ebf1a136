/* web_identity: the certificate and key by which the web process is known: files that the configuration names, or its own. */
#ifndef NODE_WEB_IDENTITY_H
#define NODE_WEB_IDENTITY_H

#include "crypto/agency.h"
#include "node/config/config.h"
#include "node/web/web_certificate.h"

#define WEB_IDENTITY_PROBLEM_MAX     512
#define WEB_IDENTITY_FINGERPRINT_MAX 96 /* SHA-256 of the certificate: 32 pairs of hexadecimal digits with colons */

/* Reads the files that the configuration names, or DIR's; those are made and renewed here (web_certificate.h). `key` gets the server's
   key alone. Says the fingerprint in the log. On an error `problem` says what and what to do. */
enum err web_identity_get(const char *dir, const struct config *config, const struct agency *agency, struct buf *certificate,
                          struct buf *key, char problem[static WEB_IDENTITY_PROBLEM_MAX]) MUST_USE;

/* Replaces DIR's files with a new authority. It is for localhost, the hosts of web.listen, web.url and advertise, the machine's name,
   the endpoints of the agency's nodes, and `more`. `told` gets these names, with commas between. */
enum err web_identity_make(const char *dir, const struct config *config, const struct agency *own, const struct web_names *more,
                           struct buf *told) MUST_USE;

/* A server's own certificate and keys in DIR. */
struct web_files {
    const char *certificate, *keys;
    const char *server; /* for the log */
};
/* Reads such files, and renews the certificate in time. It makes them anew if they are missing, or not for all of `names`. `key` gets
   the server's key alone. */
enum err web_identity_keep(const char *dir, const struct web_files *files, const struct web_names *names, struct buf *certificate,
                           struct buf *key, char problem[static WEB_IDENTITY_PROBLEM_MAX]) MUST_USE;

/* Is DIR's authority unlimited? `lacking` gets a name of this node that it may not certify, or stays empty. */
bool web_identity_faults(const struct config *config, struct bytes certificate, char lacking[static CONFIG_TEXT_MAX]);

/* Gets the name for links to this node: the host of web.listen or, if that is all addresses, the machine's name. If the certificate
   lacks it: the advertised host if the certificate has that, else its first name without a wildcard. */
void web_identity_host(char out[static CONFIG_TEXT_MAX], const char *dir, const struct config *config);

/* Reads the file of web.client_ca, if the configuration names one. */
enum err web_identity_clients(const struct config *config, struct buf *client_ca,
                              char problem[static WEB_IDENTITY_PROBLEM_MAX]) MUST_USE;

/* Of the first certificate of a PEM text. ERR_FORMAT. */
enum err web_identity_fingerprint(char out[static WEB_IDENTITY_FINGERPRINT_MAX], struct bytes certificate) MUST_USE;

/* The time in which a certificate is valid. */
struct web_term {
    uint64_t begins_ms, ends_ms;
};
/* Of the first certificate of a PEM text; zeros if there is none. */
struct web_term web_identity_term(struct bytes certificate);

#endif
