/* console_http: the console's answers, headers and cookies. */
#include "node/apps/console/web/console.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <sodium.h>
#include <stdio.h>

#define MANUAL_PATH "/console/help/"
#define POLICY                                                                                                                     \
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; "           \
    "frame-ancestors 'none'; "
static const char policy[] = POLICY "img-src 'self'; require-trusted-types-for 'script'";
/* The manual's theme has icons in its style sheet, and writes the results of a search as HTML. It runs no inline script either. */
static const char manual_policy[] = POLICY "img-src 'self' data:";

static const char *const headers[] = {
    "X-Content-Type-Options",       "nosniff",    "Referrer-Policy", "no-referrer", "Cross-Origin-Opener-Policy", "same-origin",
    "Cross-Origin-Resource-Policy", "same-origin"};

static bool headers_add(struct MHD_Response *response, const char *content_policy) {
    bool good = MHD_add_response_header(response, "Content-Security-Policy", content_policy) == MHD_YES;
    for (size_t i = 0; i < countof(headers); i += 2)
        good = good && MHD_add_response_header(response, headers[i], headers[i + 1]) == MHD_YES;
    return good;
}

static enum MHD_Result queue(const struct web_request *request, unsigned status, struct MHD_Response *response, bool good) {
    enum MHD_Result result = good ? MHD_queue_response(request->connection, status, response) : MHD_NO;
    MHD_destroy_response(response);
    return result;
}

/* libmicrohttpd takes a non-const pointer, but does not modify the data. */
static struct MHD_Response *response_of(struct bytes text) {
    union {
        const uint8_t *constant;
        void *data;
    } body = {text.data};
    return MHD_create_response_from_buffer(text.size, body.data, MHD_RESPMEM_PERSISTENT);
}

enum MHD_Result console_file_answer(struct web_request *request, const struct console_file *file) {
    const char *known = web_header(request, "If-None-Match"), *coding = web_header(request, "Accept-Encoding");
    const bool manual = strncmp(request->url, MANUAL_PATH, strlen(MANUAL_PATH)) == 0;
    bool same = known && strstr(known, file->etag);
    if (!same && file->gzipped && coding && !strstr(coding, "gzip") && !strchr(coding, '*'))
        return web_error(request, MHD_HTTP_NOT_ACCEPTABLE, "The console's files are gzipped");
    struct MHD_Response *response = response_of(same ? bytes_of("", 0) : file->content);
    if (!response) return MHD_NO;
    bool good = headers_add(response, manual ? manual_policy : policy) &&
                MHD_add_response_header(response, "ETag", file->etag) == MHD_YES &&
                MHD_add_response_header(response, "Cache-Control", "no-cache") == MHD_YES &&
                MHD_add_response_header(response, "Vary", "Accept-Encoding") == MHD_YES;
    if (!same)
        good = good && MHD_add_response_header(response, "Content-Type", file->type) == MHD_YES &&
               (!file->gzipped || MHD_add_response_header(response, "Content-Encoding", "gzip") == MHD_YES);
    return queue(request, same ? MHD_HTTP_NOT_MODIFIED : MHD_HTTP_OK, response, good);
}

enum MHD_Result console_redirect(struct web_request *request, const char *to) {
    struct MHD_Response *response = response_of(bytes_of("", 0));
    if (!response) return MHD_NO;
    return queue(request, MHD_HTTP_FOUND, response,
                 headers_add(response, policy) && MHD_add_response_header(response, "Location", to) == MHD_YES);
}

enum MHD_Result console_json_answer(struct console_ask *ask, struct buf *body) {
    size_t size = body->size;
    struct MHD_Response *response = NULL;
    if (buf_result(body) == OK) response = MHD_create_response_from_buffer(size, body->data, MHD_RESPMEM_MUST_FREE);
    if (!response) {
        buf_free(body);
        return MHD_NO;
    }
    ask->request->answer_bytes += size;
    atomic_fetch_add(&ask->web->answers_bytes, size);
    atomic_fetch_add(&ask->web->bytes_sent, size);
    bool good = headers_add(response, policy) &&
                MHD_add_response_header(response, "Content-Type", ask->type ? ask->type : "application/json") == MHD_YES &&
                MHD_add_response_header(response, "Cache-Control", "no-store") == MHD_YES;
    char act[24];
    snprintf(act, sizeof act, "%" PRIu64, ask->act);
    if (ask->act != 0) good = good && MHD_add_response_header(response, "Comity-Act", act) == MHD_YES;
    for (size_t i = 0; i < CONSOLE_COOKIES; i++)
        if (ask->cookies[i][0]) good = good && MHD_add_response_header(response, "Set-Cookie", ask->cookies[i]) == MHD_YES;
    return queue(ask->request, ask->status ? ask->status : MHD_HTTP_OK, response, good);
}

/* --- cookies --- */

#define COOKIE_NAME_BYTES 48

static void cookie_name(char out[static COOKIE_NAME_BYTES], const struct web *web, enum console_cookie which) {
    static const char *const names[CONSOLE_COOKIES] = {"session", "device", "sso"};
    char agency[9];
    hex_encode(agency, bytes_of(web->settings.agency_id, 4));
    snprintf(out, COOKIE_NAME_BYTES, "__Host-comity-%s-%s", names[which], agency);
}

bool console_cookie_read(const struct web_request *request, enum console_cookie which, uint8_t *out, size_t size) {
    char name[COOKIE_NAME_BYTES];
    size_t read = 0;
    cookie_name(name, request->web, which);
    const char *text = MHD_lookup_connection_value(request->connection, MHD_COOKIE_KIND, name);
    return text &&
           sodium_base642bin(out, size, text, strlen(text), NULL, &read, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0 &&
           read == size;
}

void console_cookie_write(struct console_ask *ask, enum console_cookie which, struct bytes value, uint64_t seconds) {
    char name[COOKIE_NAME_BYTES], text[96] = "";
    cookie_name(name, ask->web, which);
    if (value.size > 0 && sodium_base64_ENCODED_LEN(value.size, sodium_base64_VARIANT_URLSAFE_NO_PADDING) <= sizeof text)
        sodium_bin2base64(text, sizeof text, value.data, value.size, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    snprintf(ask->cookies[which], sizeof ask->cookies[which], "%s=%s; Path=/; Secure; HttpOnly; SameSite=Strict; Max-Age=%" PRIu64,
             name, text, seconds);
    sodium_memzero(text, sizeof text);
}

/* --- the client --- */

/* Does `origin` name this host, or the origin of this address? */
static bool origin_is(const char *origin, const char *host, const char *url) {
    const size_t size = strlen(origin), scheme = strlen("https://");
    if (size <= scheme || strncmp(origin, "https://", scheme) != 0) return false;
    return (host && strcmp(origin + scheme, host) == 0) ||
           (strncmp(url, origin, size) == 0 && (url[size] == 0 || url[size] == '/'));
}

/* Sec-Fetch-Site stays true behind a proxy that changes Host. A browser that is too old to send it sends Origin with every POST. */
bool console_cross_site(const struct web_request *request) {
    const char *site = web_header(request, "Sec-Fetch-Site"), *origin = web_header(request, "Origin");
    if (site) return strcmp(site, "same-origin") != 0;
    return origin && !origin_is(origin, web_header(request, "Host"), request->web->settings.url);
}

void console_address(const struct web_request *request, char out[static CONSOLE_ADDRESS_BYTES]) {
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    const struct sockaddr *from = info ? info->client_addr : NULL;
    const void *four = from ? &((const struct sockaddr_in *)(const void *)from)->sin_addr : NULL,
               *six = from ? &((const struct sockaddr_in6 *)(const void *)from)->sin6_addr : NULL;
    out[0] = 0;
    if (from && from->sa_family == AF_INET && !inet_ntop(AF_INET, four, out, CONSOLE_ADDRESS_BYTES)) out[0] = 0;
    if (from && from->sa_family == AF_INET6 && !inet_ntop(AF_INET6, six, out, CONSOLE_ADDRESS_BYTES)) out[0] = 0;
}
