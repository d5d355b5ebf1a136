/* web_guests: the guests' port. It takes their keys and no token, and has only the routes that are meant for them. The engine
   admits each request, so a key is refused from the moment of its removal. A stranger's body is never read. */
#include "node/access/credentials.h"
#include "node/access/guests.h"
#include "node/base/apps.h"
#include "node/base/clock.h"
#include "node/web/guest_call.h"
#include "node/web/web_route.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define TURNS             6 /* of the LINK_POOL_MAX links to the engine */
#define HELLOS            2 /* and these for keys that are not known yet */
#define REQUESTS_EACH     4 /* of one guest at once */
#define REQUESTS_A_SECOND 200
#define FAILURES_A_SECOND 10 /* of one address */
/* While all guests hold more, each gets one request at a time, and only a small body. */
#define ALL_BYTES_MAX   ((uint64_t)256 * 1024 * 1024)
#define EACH_BYTES_MAX  ((uint64_t)48 * 1024 * 1024)
#define SMALL_BYTES_MAX ((size_t)256 * 1024)

struct guest_use {
    uint64_t key;
    unsigned requests; /* 0: the place is free */
    _Atomic uint64_t bytes;
};

struct web_guests {
    struct MHD_Daemon *daemon;
    struct web_door *door;
    struct fair_slots turns, hellos;
    _Atomic uint64_t bytes;
    pthread_mutex_t lock; /* of the keys and requests in `uses` */
    struct guest_use uses[WEB_CONNECTIONS_MAX];
};

struct guest_request {
    struct web_request request;
    struct guest_call call;
};

/* --- who asks --- */

/* MISP sends the bare key. A firewall sends it as a password, under any name, or as a Bearer token. */
static bool key_read(struct web_request *request) {
    const char *header = web_header(request, "Authorization");
    char space[CREDENTIALS_BYTES_MAX];
    struct bytes name = {}, text = bytes_of_text(header ? header : "");
    const bool sent = header && (!strchr(header, ' ') || credentials_read(header, space, &name, &text));
    const bool good = sent && guest_key_hash(request->user.proof.bytes + 1, text);
    request->user.proof.bytes[0] = TOKEN_PROOF_GUEST;
    sodium_memzero(space, sizeof space);
    return good;
}

static enum err hello(struct web_request *request) {
    struct fair_slots *hellos = &request->web->guests->hellos;
    size_t slot;
    if (!key_read(request)) return ERR_DENIED;
    if (!fair_slots_take(hellos, web_address_key(request), WEB_CALL_WAIT_MS, &slot)) return ERR_BUSY;
    const enum err err =
        web_ask(request->web, &request->user.proof,
                QUESTION_OF(GUEST, ask_verb, &(struct ask_verb){asked_text("hello")}, TOLD(told_guest, &request->guest->told)),
                nullptr, nullptr);
    fair_slots_give(hellos, slot);
    return err;
}

static bool use_begin(struct web_guests *guests, struct guest_call *call) {
    const uint64_t key = get_be64(call->told.id);
    struct guest_use *use = nullptr;
    pthread_mutex_lock(&guests->lock);
    for (struct guest_use *each = guests->uses; each < guests->uses + countof(guests->uses); each++)
        if (each->requests > 0 ? each->key == key : !use) use = each;
    const bool room = use && (use->requests == 0 ||
                              (use->requests < REQUESTS_EACH && use->bytes < EACH_BYTES_MAX && guests->bytes < ALL_BYTES_MAX));
    if (room) {
        use->key = key;
        use->requests++;
        call->use = use;
        call->own_bytes = &use->bytes;
    }
    pthread_mutex_unlock(&guests->lock);
    return room;
}

static enum MHD_Result stranger_refuse(struct web_request *request) {
    struct web *web = request->web;
    atomic_fetch_add(&web->refused_unknown, 1);
    web_limiter_doubt(web->guests->door, web_guest_of(request), clock_monotonic_ms());
    if (!web_client_take(web, ~web_address_key(request), FAILURES_A_SECOND))
        return web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "Too many requests without a valid key");
    /* A firewall sends its password only when it is asked for one. */
    request->foreign_api = strncmp(request->url, "/lists/", 7) != 0;
    return web_error(
        request, MHD_HTTP_UNAUTHORIZED,
        "Send the key that `comity guest add` printed. It is refused if the guest was removed or suspended, and at any "
        "other node than the one that made the key");
}

/* --- what is asked --- */

static bool is_too_large(const struct web_request *request) {
    const char *length = web_header(request, "Content-Length");
    uint64_t size;
    return length && !fields_number(&size, bytes_of_text(length), request->guest->body_max);
}

/* Answers, before any of the body is read, a request that cannot go on. */
static enum MHD_Result request_begin(struct web_request *request) {
    struct web *web = request->web;
    const char *coding = web_header(request, "Content-Encoding");
    const enum err err = hello(request);
    if (err == ERR_DENIED) return stranger_refuse(request);
    if (err != OK)
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The node cannot answer now: %s", web_refused(err_text(err)));
    const uint64_t key = get_be64(request->guest->told.id);
    if (!web_client_take(web, key, REQUESTS_A_SECOND))
        return web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "A guest is limited to %d requests per second", REQUESTS_A_SECOND);
    if (!use_begin(web->guests, request->guest) || !web_limiter_know(web->guests->door, web_guest_of(request), key))
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "Too many of this guest's requests are under way: wait for those");
    EACH_APP_ROW (route, routes, takes)
        if (route->guest_body_max && route->takes(request)) request->route = route;
    if (!request->route)
        return web_error(request, MHD_HTTP_NOT_FOUND,
                         "There is no %.10s %.200s. This port has MISP's pull and push of events, and /lists/", request->method,
                         request->url);
    request->guest->body_max = request->route->guest_body_max(request);
    if (coding && strcasecmp(coding, "identity") != 0)
        return web_error(request, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "Send the body as it is, without Content-Encoding");
    if (is_too_large(request))
        return web_error(request, MHD_HTTP_CONTENT_TOO_LARGE, "At most %zu bytes in this request", request->guest->body_max);
    return MHD_YES;
}

/* A body that has not announced its size cannot be answered before its end, so one that is too large ends its connection. */
static enum MHD_Result body_take(struct web_request *request, const char *data, size_t size) {
    const struct guest_call *call = request->guest;
    request->body_bytes += size;
    if (request->body_bytes > call->body_max) return MHD_NO;
    if (request->body_bytes > SMALL_BYTES_MAX && (*call->all_bytes > ALL_BYTES_MAX || *call->own_bytes > EACH_BYTES_MAX))
        request->refused = MHD_HTTP_SERVICE_UNAVAILABLE;
    if (request->refused != 0) return MHD_YES;
    buf_put_raw(&request->body, data, size);
    guest_call_holds(request, size);
    return request->body.failed ? MHD_NO : MHD_YES;
}

static enum MHD_Result on_request(void *context, struct MHD_Connection *connection, const char *url, const char *method,
                                  const char *version, const char *data, size_t *data_size, void **per_request) {
    struct web *web = context;
    struct guest_request *both = *per_request;
    (void)version;
    if (!both) {
        *per_request = both = calloc(1, sizeof *both);
        if (!both) return MHD_NO;
        both->call = (struct guest_call){.turns = &web->guests->turns, .all_bytes = &web->guests->bytes};
        both->request = (struct web_request){
            .web = web, .connection = connection, .method = method, .url = url, .foreign_api = true, .guest = &both->call};
        atomic_fetch_add(&web->requests, 1);
        return request_begin(&both->request);
    }
    struct web_request *request = &both->request;
    const size_t size = *data_size;
    *data_size = 0;
    if (!request->route || !both->call.use) return MHD_NO;
    if (size > 0) return body_take(request, data, size);
    if (request->refused != 0)
        return web_error(request, request->refused, "Too much is being pushed at this moment: try again later");
    return request->route->handle(request);
}

static void on_completed(void *context, struct MHD_Connection *connection, void **per_request,
                         enum MHD_RequestTerminationCode code) {
    struct web_guests *guests = ((struct web *)context)->guests;
    struct guest_request *both = *per_request;
    (void)connection;
    if (!both) return;
    if (both->call.delivered && code == MHD_REQUEST_TERMINATED_COMPLETED_OK) both->call.delivered(&both->request);
    if (both->call.use) {
        pthread_mutex_lock(&guests->lock);
        guests->bytes -= both->request.answer_bytes;
        both->call.use->bytes -= both->request.answer_bytes;
        both->call.use->requests--;
        pthread_mutex_unlock(&guests->lock);
    }
    buf_free(&both->request.body);
    free(both);
    *per_request = nullptr;
}

/* --- start and end --- */

bool web_guests_start(struct web *web, char why[static 256]) {
    struct web_guests *guests = web->guests = calloc(1, sizeof *guests);
    snprintf(why, 256, "the guests' HTTPS server does not start: are certificate and key a pair, in PEM?");
    if (!guests) return false;
    fair_slots_init(&guests->turns, TURNS);
    fair_slots_init(&guests->hellos, HELLOS);
    pthread_mutex_init(&guests->lock, nullptr);
    guests->door = web_limiter_new(WEB_CONNECTIONS_MAX);
    guests->daemon = web_port_start(web, &(struct web_port){web->guests_listener, guests->door, on_request, on_completed, false});
    return guests->daemon != nullptr;
}

void web_guests_step(struct web *web) {
    if (web->guests) web_limiter_step(web->guests->door, clock_monotonic_ms());
}

void web_guests_stop(struct web *web) {
    if (!web->guests) return;
    if (web->guests->daemon) MHD_stop_daemon(web->guests->daemon);
    web_limiter_free(web->guests->door);
    free(web->guests);
    web->guests = nullptr;
}
