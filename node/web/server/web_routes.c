/* web_routes: the HTTPS server: authenticates each request and passes it to its resource. */
#include "node/base/apps.h"
#include "node/base/clock.h"
#include "node/access/credentials.h"
#include "node/web/api/api.h"
#include "node/web/taxii_media.h"
#include "node/web/web_crowdsec.h"
#include "node/web/web_route.h"
#include "node/web/web_state.h"

#include <netinet/in.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define FAILURES_A_SECOND 10          /* of one address, without a good token */
#define ACCEPTED_A_SECOND 200         /* connections of one address: a handshake costs a millisecond */
#define MEMORY_BYTES      (48 * 1024) /* of one connection, for its request line and headers */

/* --- who asks --- */

static void user_copy(struct web_user *out, const struct token *token) {
    out->token = *token;
    memcpy(out->name, token->name.data, token->name.size);
    out->name[token->name.size] = 0;
    out->token.name = bytes_of(out->name, token->name.size);
    memcpy(out->scope, token->scope.data, token->scope.size); /* at most TOKENS_SCOPE_MAX: collections_parse */
    out->token.scope = bytes_of(out->scope, token->scope.size);
    size_t size = token->recipients.size < sizeof out->recipients ? token->recipients.size : 0;
    memcpy(out->recipients, token->recipients.data, size);
    out->recipients[size] = 0;
    out->token.recipients = bytes_of(out->recipients, size);
    if (token->about.size > 0) out->token.about = bytes_of_text("-"); /* only the engine needs to know which */
}

/* By the token that was sent, or else by the client's certificate; a token that is bound to a certificate needs both. */
static bool user_find(struct web_request *request) {
    struct web *web = request->web;
    const char *header = web_header(request, "Authorization");
    char space[CREDENTIALS_BYTES_MAX];
    struct bytes name = {0}, text;
    uint8_t mark[HASH_BYTES], fingerprint[TOKENS_FINGERPRINT], *proof = request->user.proof.bytes;
    if (!header && request->foreign_api) header = web_header(request, "X-Api-Key");
    /* Clients of MISP and CrowdSec send the token without a scheme. */
    const bool bare = header && request->foreign_api && !strchr(header, ' ');
    if (bare) text = bytes_of_text(header);
    if (header && !bare && !credentials_read(header, space, &name, &text)) return false;
    if (header) {
        proof[0] = TOKEN_PROOF_HASH;
        token_hash(proof + 1, text);
        token_mark(mark, proof + 1);
        sodium_memzero(space + name.size, sizeof space - name.size);
    }
    bool certified = web->client_ca && web_peer(request, fingerprint);
    pthread_rwlock_rdlock(&web->tokens_lock);
    const struct token *token = header      ? tokens_of_hash(&web->tokens, mark)
                                : certified ? tokens_of_certificate(&web->tokens, fingerprint)
                                            : NULL;
    bool good = token && (!name.data || bytes_equal(token->name, name));
    good = good && (token->expires_ms == 0 || token->expires_ms > clock_wall_ms());
    good = good && (!token->bound || (certified && memcmp(token->fingerprint, fingerprint, sizeof fingerprint) == 0));
    if (good) user_copy(&request->user, token);
    pthread_rwlock_unlock(&web->tokens_lock);
    if (good && !header) {
        proof[0] = TOKEN_PROOF_CERTIFICATE;
        memcpy(proof + 1, fingerprint, sizeof fingerprint);
    }
    return good;
}

static enum MHD_Result unknown_refuse(struct web_request *request) {
    struct web *web = request->web;
    atomic_fetch_add(&web->refused_unknown, 1);
    web_limiter_doubt(web->door, web_guest_of(request), clock_monotonic_ms());
    if (!web_client_take(web, web_connection_key(request->connection), FAILURES_A_SECOND))
        return web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "Too many requests without a valid token");
    if (request->foreign_api)
        return web_error(request, MHD_HTTP_UNAUTHORIZED, "Send the token that `comity token add NAME` printed as the API key");
    return web_error(request, MHD_HTTP_UNAUTHORIZED,
                     "Send the token that `comity token add NAME` printed: as the password of user NAME, or as a Bearer token; one "
                     "that is bound to a client certificate is valid only with it");
}

/* True when the request may go on; else the answer was queued. */
static bool admitted(struct web_request *request, enum MHD_Result *result) {
    struct web *web = request->web;
    if (!user_find(request)) {
        *result = unknown_refuse(request);
        return false;
    }
    uint64_t key = get_be64(request->user.token.hash);
    request->share = web_share_of(web, key);
    if (!web_client_take(web, key, request->user.token.rate)) {
        atomic_fetch_add(&web->refused_rate, 1);
        *result = web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "This token is limited to %u requests per second",
                            request->user.token.rate);
        return false;
    }
    if (!web_limiter_know(web->door, web_guest_of(request), key)) {
        *result = web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "This token has %d connections open: use those",
                            WEB_TOKEN_CONNECTIONS_MAX);
        return false;
    }
    if (atomic_load(&web->answers_bytes) > WEB_ANSWERS_BYTES_MAX || atomic_load(&request->share->bytes) > WEB_TOKEN_BYTES_MAX) {
        *result = web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "Too many large answers are in progress");
        return false;
    }
    return true;
}

/* --- what is asked --- */

static bool is_taxii(const char *url) { return strncmp(url, "/taxii2", 7) == 0 && (url[7] == '/' || url[7] == 0); }

static bool is_feed_or_list(const char *url) {
    return strcmp(url, "/feed") == 0 || strcmp(url, "/feed.jsonl") == 0 || strncmp(url, "/lists/", 7) == 0;
}

static const struct web_route *route_find(const struct web_request *request) {
    const char *url = request->url;
    const struct web_route *found = nullptr;
    if (is_taxii(url) || is_feed_or_list(url) || api_takes(url) || web_crowdsec_takes(url)) return nullptr;
    EACH_APP_ROW (route, routes, takes)
        if (!route->guest_body_max && route->takes(request)) found = route;
    return found;
}

static bool by_session(const struct web_request *request) { return request->route && request->route->body_take; }

/* Does a token for one tool ask by another tool's route? If it may write, it still posts by TAXII, and reads no object there. */
static bool route_closed(struct web_request *request) {
    struct token *token = &request->user.token;
    const char *url = request->url;
    const enum token_route route = request->route                    ? request->route->by_token
                                   : is_taxii(url)                   ? TOKEN_TAXII
                                   : request->foreign_api            ? TOKEN_CROWDSEC
                                   : strncmp(url, "/lists/", 7) == 0 ? TOKEN_LISTS
                                                                     : TOKEN_FEED;
    if (token->routes == 0 || token_reads_by(token, route)) return false;
    token->read = false;
    return route != TOKEN_TAXII || !token->write;
}

static enum MHD_Result route(struct web_request *request) {
    const char *url = request->url;
    if (request->api) return api_handle(request);
    if (request->user.token.about.size > 0) return web_error(request, MHD_HTTP_FORBIDDEN, "This token only gets /findings.csv");
    if (route_closed(request))
        return web_error(request, MHD_HTTP_FORBIDDEN, "This token was made for another tool, and does not open %.200s", url);
    if (is_taxii(url)) return taxii_handle(request);
    if (request->foreign_api && !request->user.token.read) return web_error(request, MHD_HTTP_FORBIDDEN, "This token may not read");
    if (request->foreign_api) return request->route ? request->route->handle(request) : web_crowdsec(request);
    bool get = strcmp(request->method, "GET") == 0 || strcmp(request->method, "HEAD") == 0;
    if (!get) return web_error(request, MHD_HTTP_METHOD_NOT_ALLOWED, "Only GET is allowed for %.200s", url);
    if (is_feed_or_list(url) || request->route) {
        if (!request->user.token.read) return web_error(request, MHD_HTTP_FORBIDDEN, "This token may not read");
        if (strcmp(url, "/feed") == 0) return web_feed_events(request);
        if (request->route) return request->route->handle(request);
        return url[1] == 'f' ? web_feed_lines(request) : web_list(request, url + 7);
    }
    return web_error(request, MHD_HTTP_NOT_FOUND, "There is no %.200s; TAXII 2.1 begins at /taxii2/", url);
}

static enum MHD_Result call(struct web_request *request) {
    struct fair_slots *calls = &request->web->calls;
    size_t slot;
    if (!fair_slots_take(calls, get_be64(request->user.token.hash), WEB_CALL_WAIT_MS, &slot))
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "Too many calls are in progress; this one was not begun");
    const enum MHD_Result result = route(request);
    fair_slots_give(calls, slot);
    return result;
}

/* Returns 0 if the body is wanted, otherwise the HTTP status. An unwanted body is still read to its end and discarded, because a
   client that is answered before it has sent everything often sees a broken connection instead of the response. */
static unsigned body_unwanted(const struct web_request *request) {
    const char *coding = web_header(request, "Content-Encoding");
    bool taxii = strncmp(request->url, "/taxii2/", 8) == 0;
    if (request->foreign_api || request->api)
        return coding && strcasecmp(coding, "identity") != 0 ? MHD_HTTP_UNSUPPORTED_MEDIA_TYPE : 0;
    if (!taxii || strcmp(request->method, "POST") != 0) return MHD_HTTP_METHOD_NOT_ALLOWED;
    if (!taxii_media_accepted(web_header(request, "Accept"))) return MHD_HTTP_NOT_ACCEPTABLE;
    if (!request->user.token.write) return MHD_HTTP_FORBIDDEN;
    return coding && strcasecmp(coding, "identity") != 0 ? MHD_HTTP_UNSUPPORTED_MEDIA_TYPE : 0;
}

static enum MHD_Result body_take(struct web_request *request, const char *data, size_t *size) {
    struct web *web = request->web;
    if (request->refused == 0 && request->body.size + *size > WEB_BODY_BYTES_MAX) request->refused = MHD_HTTP_CONTENT_TOO_LARGE;
    if (request->refused == 0 && (atomic_load(&web->bodies_bytes) + *size > WEB_BODIES_BYTES_MAX ||
                                  atomic_load(&request->share->bytes) + *size > WEB_TOKEN_BYTES_MAX / 2))
        request->refused = MHD_HTTP_SERVICE_UNAVAILABLE;
    if (request->refused == 0) {
        buf_put_raw(&request->body, data, *size);
        request->body_bytes += *size;
        atomic_fetch_add(&web->bodies_bytes, *size);
        atomic_fetch_add(&request->share->bytes, *size);
    }
    *size = 0;
    return MHD_YES;
}

static enum MHD_Result body_refused(struct web_request *request) {
    unsigned status = request->refused;
    switch (status) {
    case MHD_HTTP_METHOD_NOT_ALLOWED:
        return web_error(request, status, "%.20s is not allowed for %.200s", request->method, request->url);
    case MHD_HTTP_NOT_ACCEPTABLE: return web_error(request, status, "This server speaks %s", TAXII_MEDIA);
    case MHD_HTTP_FORBIDDEN: return web_error(request, status, "This token may not write");
    case MHD_HTTP_UNSUPPORTED_MEDIA_TYPE: return web_error(request, status, "Send the body as it is, without Content-Encoding");
    case MHD_HTTP_CONTENT_TOO_LARGE: return web_error(request, status, "At most %d bytes in one request", WEB_BODY_BYTES_MAX);
    default: return web_error(request, status, "Too much is being posted at this moment: try again later");
    }
}

static enum MHD_Result on_request(void *context, struct MHD_Connection *connection, const char *url, const char *method,
                                  const char *version, const char *data, size_t *data_size, void **per_request) {
    struct web_request *request = *per_request;
    enum MHD_Result result = MHD_NO;
    (void)version;
    if (!request) {
        request = calloc(1, sizeof *request);
        if (!request) return MHD_NO;
        *request = (struct web_request){.web = context, .connection = connection, .method = method, .url = url};
        *per_request = request;
        atomic_fetch_add(&request->web->requests, 1);
        request->route = route_find(request);
        if (by_session(request)) return MHD_YES;
        request->api = api_takes(url);
        request->foreign_api = request->route ? request->route->foreign_api : !request->api && web_crowdsec_takes(url);
        /* Strangers' bodies are not even read: such an answer ends the connection, so others are given at the second call. */
        request->bodied = strcmp(method, "POST") == 0 || strcmp(method, "PUT") == 0 || strcmp(method, "PATCH") == 0;
        /* Some of MISP's clients send their filters in the body of a GET. */
        request->bodied |=
            request->foreign_api && (web_header(request, "Content-Length") || web_header(request, "Transfer-Encoding"));
        if (request->bodied && !admitted(request, &result)) return result;
        if (request->bodied) request->refused = body_unwanted(request);
        return MHD_YES;
    }
    if (*data_size > 0) {
        if (by_session(request)) request->route->body_take(request, bytes_of(data, *data_size));
        if (request->bodied) return body_take(request, data, data_size);
        *data_size = 0; /* no other resource reads a body */
        return MHD_YES;
    }
    if (by_session(request)) return request->route->handle(request);
    if (strcmp(url, API_DESCRIPTION) == 0 && strcmp(method, "GET") == 0) return api_describe(request);
    if (!request->bodied && !admitted(request, &result)) return result;
    if (request->refused != 0) return body_refused(request);
    if (buf_result(&request->body) != OK) return MHD_NO;
    return call(request);
}

static void on_completed(void *context, struct MHD_Connection *connection, void **per_request,
                         enum MHD_RequestTerminationCode code) {
    struct web_request *request = *per_request;
    (void)context, (void)connection, (void)code;
    if (!request) return;
    atomic_fetch_sub(&request->web->answers_bytes, request->answer_bytes);
    atomic_fetch_sub(&request->web->bodies_bytes, request->body_bytes);
    if (request->share) atomic_fetch_sub(&request->share->bytes, request->answer_bytes + request->body_bytes);
    buf_free(&request->body);
    free(request);
    *per_request = NULL;
}

/* --- connections --- */

static enum MHD_Result on_accept(void *context, const struct sockaddr *address, socklen_t size) {
    (void)size;
    return web_client_take(context, web_sockaddr_key(address, "comity-web-connect"), ACCEPTED_A_SECOND) ? MHD_YES : MHD_NO;
}

static void on_connection(void *context, struct MHD_Connection *connection, void **guest,
                          enum MHD_ConnectionNotificationCode code) {
    web_door_notify(context, connection, guest, code == MHD_CONNECTION_NOTIFY_CLOSED);
}

/* A zero would end the text in the middle: such a path or value stays as it was sent, and is then none that is known. */
static size_t on_escaped(void *context, struct MHD_Connection *connection, char *text) {
    (void)context, (void)connection;
    return strstr(text, "%00") ? strlen(text) : MHD_http_unescape(text);
}

/* --- start and end --- */

__attribute__((format(printf, 2, 0))) static void on_log(void *context, const char *format, va_list arguments) {
    char text[512];
    (void)context;
    vsnprintf(text, sizeof text, format, arguments);
    text[strcspn(text, "\n")] = 0;
    log_debug("http: %s", text);
}

struct MHD_Daemon *web_port_start(struct web *web, const struct web_port *port) {
    static char priorities[] = WEB_TLS_PRIORITIES;
    unsigned flags = MHD_USE_TLS | MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_THREAD_PER_CONNECTION | MHD_USE_ITC | MHD_USE_ERROR_LOG;
    struct MHD_OptionItem options[] = {
        {MHD_OPTION_EXTERNAL_LOGGER, (intptr_t)on_log, web},
        {MHD_OPTION_LISTEN_SOCKET, port->listener, NULL},
        {MHD_OPTION_CONNECTION_LIMIT, WEB_CONNECTIONS_MAX, NULL},
        {MHD_OPTION_CONNECTION_TIMEOUT, WEB_IDLE_SECONDS, NULL},
        {MHD_OPTION_CONNECTION_MEMORY_LIMIT, MEMORY_BYTES, NULL},
        {MHD_OPTION_HTTPS_MEM_CERT, 0, web->certificate},
        {MHD_OPTION_HTTPS_MEM_KEY, 0, web->key},
        {MHD_OPTION_HTTPS_PRIORITIES, 0, priorities},
        {MHD_OPTION_NOTIFY_COMPLETED, (intptr_t)port->on_completed, web},
        {MHD_OPTION_NOTIFY_CONNECTION, (intptr_t)on_connection, port->door},
        {MHD_OPTION_UNESCAPE_CALLBACK, (intptr_t)on_escaped, web},
        {port->asks_certificates ? MHD_OPTION_HTTPS_MEM_TRUST : MHD_OPTION_END, 0, web->client_ca},
        {MHD_OPTION_END, 0, NULL},
    };
    if (!port->door) return NULL;
    return MHD_start_daemon(flags, 0, on_accept, web, port->on_request, web, MHD_OPTION_ARRAY, options, MHD_OPTION_END);
}

bool web_http_start(struct web *web, char why[static 256]) {
    fair_slots_init(&web->calls, WEB_CALLS_MAX);
    web->door = web_limiter_new(WEB_CONNECTIONS_MAX);
    web->daemon =
        web_port_start(web, &(struct web_port){web->listener, web->door, on_request, on_completed, web->client_ca != NULL});
    if (!web->daemon)
        snprintf(why, 256,
                 "the HTTPS server does not start: are certificate and key a pair, and web.client_ca "
                 "certificates, in PEM?");
    return web->daemon != NULL;
}

void web_http_stop(struct web *web) {
    if (web->daemon) MHD_stop_daemon(web->daemon);
    web->daemon = NULL;
    web_limiter_free(web->door);
    web->door = NULL;
    web_crowdsec_free();
}
