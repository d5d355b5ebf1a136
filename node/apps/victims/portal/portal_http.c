/* The portal's three addresses: the page, its table and its style sheet. Only a POST changes anything, because mail scanners open
   every link. The link is a secret, so nothing here logs a request, and no answer may be cached or name its address to another
   site. */
#include "gossip/codec/pack.h"
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/base/hashtable.h"
#include "node/base/texts.h"
#include "node/apps/victims/requests.h"
#include "node/formats/json/document.h"
#include "node/apps/victims/portal/portal.h"
#include "node/apps/victims/portal/portal_page.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CONNECTIONS_MAX (WEB_STRANGERS_MAX + WEB_TOKEN_CONNECTIONS_MAX + 64)
#define IDLE_SECONDS    15
#define HEAD_BYTES      (16 * 1024) /* of a request */
#define BODY_BYTES_MAX  (16 * 1024)
#define HELD_BYTES_MAX  (64u << 20) /* of all answers that are on their way */
#define LINK_CHARS      64
#define KEY_BYTES       12 /* of a line: its host and problem */
/* Requests a second; twice as many may come at once. */
#define OF_ADDRESS 20
#define OF_LINK    4
#define OF_TABLE   1

static_assert(BODY_BYTES_MAX > PORTAL_PAGE_MAX * (2 * KEY_BYTES + 3) + 32, "a whole page can be ticked");

struct visit {
    struct portal *portal;
    struct MHD_Connection *connection;
    struct bytes link; /* empty: it has not a link's form */
    struct buf body;
    size_t held; /* bytes of its answer */
};

/* --- answers --- */

static const char *const HEADERS[][2] = {
    {"Cache-Control", "no-store"},
    {"Referrer-Policy", "no-referrer"},
    {"X-Content-Type-Options", "nosniff"},
    {"X-Robots-Tag", "noindex, nofollow"},
    {"Content-Security-Policy",
     "default-src 'none'; style-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"},
    /* A connection that has shown a link would otherwise keep its place for as long as it goes on asking. */
    {"Connection", "close"},
};

/* Takes the body. `more`: names and values of further headers, ended by null; may be null. */
static enum MHD_Result respond(struct visit *visit, unsigned status, const char *type, struct buf *body, const char *const *more) {
    struct MHD_Response *response =
        body->failed ? NULL : MHD_create_response_from_buffer(body->size, body->data, MHD_RESPMEM_MUST_FREE);
    if (!response) {
        buf_free(body);
        return MHD_NO;
    }
    visit->held = body->size;
    visit->portal->held += body->size;
    bool good = MHD_add_response_header(response, "Content-Type", type) == MHD_YES;
    for (size_t i = 0; i < countof(HEADERS); i++)
        good = good && MHD_add_response_header(response, HEADERS[i][0], HEADERS[i][1]) == MHD_YES;
    for (; more && *more; more += 2) good = good && MHD_add_response_header(response, more[0], more[1]) == MHD_YES;
    const enum MHD_Result result = good ? MHD_queue_response(visit->connection, status, response) : MHD_NO;
    MHD_destroy_response(response);
    return result;
}

#define HTML "text/html; charset=utf-8"

static enum MHD_Result refuse(struct visit *visit, unsigned status) {
    const bool later = status == MHD_HTTP_TOO_MANY_REQUESTS || status == MHD_HTTP_SERVICE_UNAVAILABLE;
    const char *const retry[] = {"Retry-After", "5", NULL}, *const allow[] = {"Allow", "GET, HEAD, POST", NULL};
    struct buf body = {0};
    portal_refusal(&body, status == MHD_HTTP_NOT_FOUND ? NOTE_NO_LINK : later ? NOTE_BUSY : NOTE_BAD);
    return respond(visit, status, HTML, &body, later ? retry : status == MHD_HTTP_METHOD_NOT_ALLOWED ? allow : NULL);
}

/* --- asking the engine --- */

static struct bytes argument(const struct visit *visit, const char *name) {
    const char *value = MHD_lookup_connection_value(visit->connection, MHD_GET_ARGUMENT_KIND, name);
    return bytes_of_text(value ? value : "");
}

/* 0: `answer` has the engine's documents. Otherwise the status with which to refuse. */
static unsigned engine_ask(struct visit *visit, struct link_question question, struct buf *answer) {
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(visit->connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    const uint64_t key = hashtable_hash(visit->link);
    if (visit->link.size == 0) return MHD_HTTP_NOT_FOUND;
    if (!web_rate_take(visit->portal->clients, key, OF_LINK)) return MHD_HTTP_TOO_MANY_REQUESTS;
    if (visit->portal->held > HELD_BYTES_MAX) return MHD_HTTP_SERVICE_UNAVAILABLE;
    question.part = link_document;
    question.context = answer;
    const enum err err = link_pool_ask(&visit->portal->links, bytes_of(NULL, 0), &question, NULL, NULL);
    if (err == ERR_NOT_FOUND) return MHD_HTTP_NOT_FOUND;
    if (err != OK || answer->failed) return err == ERR_LIMIT ? MHD_HTTP_TOO_MANY_REQUESTS : MHD_HTTP_SERVICE_UNAVAILABLE;
    /* A long table may take a slow line longer than a stranger is given. All links together count as one token. */
    if (info && answer->size > HEAD_BYTES) (void)!web_limiter_know(visit->portal->door, info->socket_context, 1);
    return 0;
}

/* --- the page and the table --- */

/* By the link, else by the table, else by the browser. */
static enum portal_language language_of(const struct visit *visit, struct bytes head) {
    const char *browser = MHD_lookup_connection_value(visit->connection, MHD_HEADER_KIND, "Accept-Language");
    struct bytes wish = argument(visit, "lang");
    if (wish.size == 0) wish = document_string(head, "language");
    if (wish.size == 0 && browser) wish = bytes_of_text(browser);
    return bytes_begins(wish, "de") ? PORTAL_GERMAN : PORTAL_ENGLISH;
}

static const char *const SAID[] = {
    [NOTE_NONE] = "", [NOTE_FIXED] = "fixed", [NOTE_DISOWNED] = "not-ours", [NOTE_UNDONE] = "ours", [NOTE_NOTHING] = "nothing"};

static enum portal_note note_named(struct bytes word) {
    enum portal_note note = NOTE_NOTHING;
    while (note > NOTE_NONE && !bytes_equal_text(word, SAID[note])) note--;
    return note;
}

static enum MHD_Result page_get(struct visit *visit) {
    struct buf answer = {0}, body = {0};
    const unsigned status = engine_ask(visit, *QUESTION(CONSTITUENT, ask_portal_page, visit->link, PORTAL_PAGE_MAX), &answer);
    if (status == 0)
        portal_page(&body, &(struct portal_view){visit->link, language_of(visit, portal_head(bytes_of_buf(&answer))),
                                                 note_named(argument(visit, "said")), argument(visit, "all").size > 0,
                                                 bytes_of_buf(&answer)});
    buf_free(&answer);
    return status == 0 ? respond(visit, MHD_HTTP_OK, HTML, &body, NULL) : refuse(visit, status);
}

/* A script takes the table for the whole, so it gets none while the node is still gathering the hosts. */
static enum MHD_Result table_get(struct visit *visit) {
    struct buf answer = {0}, body = {0};
    char total[24];
    if (visit->link.size > 0 && !web_rate_take(visit->portal->clients, ~hashtable_hash(visit->link), OF_TABLE))
        return refuse(visit, MHD_HTTP_TOO_MANY_REQUESTS);
    unsigned status = engine_ask(visit, *QUESTION(CONSTITUENT, ask_portal_page, visit->link, PORTAL_TABLE_MAX), &answer);
    const struct bytes head = portal_head(bytes_of_buf(&answer));
    if (status == 0 && !document_flag(head, "complete")) status = MHD_HTTP_SERVICE_UNAVAILABLE;
    if (status == 0) portal_csv(&body, bytes_of_buf(&answer));
    snprintf(total, sizeof total, "%" PRIu64, document_number(head, "total"));
    buf_free(&answer);
    const char *const more[] = {"Content-Disposition", "attachment; filename=\"findings.csv\"", "X-Total-Count", total, NULL};
    return status == 0 ? respond(visit, MHD_HTTP_OK, "text/csv; charset=utf-8", &body, more) : refuse(visit, status);
}

/* --- an answer --- */

/* Reads "h=KEY&h=KEY&answer=WORD", and nothing else. NOTE_NONE: it is no such form. */
static enum portal_note form_read(struct bytes form, struct buf *keys, uint32_t *count) {
    enum portal_note said = NOTE_NONE;
    while (form.size > 0) {
        struct bytes value = fields_split(&form, '&');
        const struct bytes name = fields_split(&value, '=');
        uint8_t key[KEY_BYTES];
        if (bytes_equal_text(name, "answer") && said == NOTE_NONE) {
            said = note_named(value);
            if (said == NOTE_NONE || said == NOTE_NOTHING) return NOTE_NONE;
            continue;
        }
        if (!bytes_equal_text(name, "h") || value.size != 2 * sizeof key || !hex_decode(key, sizeof key, value) ||
            *count == 2 * PORTAL_PAGE_MAX)
            return NOTE_NONE;
        pack_write_uint(keys, get_be64(key));
        pack_write_uint(keys, get_be32(key + 8));
        *count += 2;
    }
    return keys->failed ? NOTE_NONE : said;
}

/* Leads back to the page, so that reloading it does not answer again. */
static enum MHD_Result answer_post(struct visit *visit) {
    struct buf keys = {0}, answer = {0}, body = {0};
    char location[LINK_CHARS + 64];
    uint32_t count = 0;
    enum portal_note said = form_read(bytes_of_buf(&visit->body), &keys, &count);
    const struct ask_portal_answer ask = {visit->link, said == NOTE_DISOWNED, {count, bytes_of_buf(&keys)}, said == NOTE_UNDONE};
    unsigned status = visit->link.size == 0 ? MHD_HTTP_NOT_FOUND : said == NOTE_NONE ? MHD_HTTP_BAD_REQUEST : 0;
    if (status == 0 && (count > 0) != ask.undoes)
        status = engine_ask(visit, (struct link_question){ASK_OF(CONSTITUENT, ask_portal_answer, &ask)}, &answer);
    if (document_number(bytes_of_buf(&answer), "answered") == 0) said = NOTE_NOTHING;
    buf_free(&keys);
    buf_free(&answer);
    if (status != 0) return refuse(visit, status);
    snprintf(location, sizeof location, "./?link=%.64s&lang=%s&said=%.16s", (const char *)visit->link.data,
             portal_language_code(language_of(visit, bytes_of(NULL, 0))), SAID[said]);
    return respond(visit, MHD_HTTP_SEE_OTHER, HTML, &body, (const char *const[]){"Location", location, NULL});
}

/* --- requests --- */

/* Judges the head, before any body is read. 0: it is good. */
static unsigned head_judge(struct visit *visit, const char *method) {
    const char *length = MHD_lookup_connection_value(visit->connection, MHD_HEADER_KIND, "Content-Length");
    const struct bytes link = argument(visit, "link");
    uint64_t size;
    if (link.size == LINK_CHARS && strspn((const char *)link.data, "0123456789abcdef") == LINK_CHARS) visit->link = link;
    if (!web_rate_take(visit->portal->clients, web_connection_key(visit->connection), OF_ADDRESS))
        return MHD_HTTP_TOO_MANY_REQUESTS;
    if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0 && strcmp(method, "POST") != 0)
        return MHD_HTTP_METHOD_NOT_ALLOWED;
    return length && !fields_number(&size, bytes_of_text(length), BODY_BYTES_MAX) ? MHD_HTTP_CONTENT_TOO_LARGE : 0;
}

static enum MHD_Result on_request(void *portal, struct MHD_Connection *connection, const char *url, const char *method,
                                  const char *version, const char *data, size_t *data_size, void **per_request) {
    struct visit *visit = *per_request;
    struct buf style = {0};
    (void)version;
    if (!visit) {
        if (!(visit = *per_request = calloc(1, sizeof *visit))) return MHD_NO;
        *visit = (struct visit){.portal = portal, .connection = connection};
        const unsigned status = head_judge(visit, method);
        return status != 0 ? refuse(visit, status) : MHD_YES;
    }
    if (*data_size > 0) {
        if (visit->body.size + *data_size > BODY_BYTES_MAX) return MHD_NO;
        buf_put(&visit->body, bytes_of(data, *data_size));
        *data_size = 0;
        return visit->body.failed ? MHD_NO : MHD_YES;
    }
    const bool posts = strcmp(method, "POST") == 0;
    if (strcmp(url, "/") == 0) return posts ? answer_post(visit) : page_get(visit);
    if (!posts && strcmp(url, "/findings.csv") == 0) return table_get(visit);
    if (posts || strcmp(url, "/style.css") != 0) return refuse(visit, MHD_HTTP_NOT_FOUND);
    buf_put_text(&style, portal_style);
    return respond(visit, MHD_HTTP_OK, "text/css", &style, NULL);
}

static void on_completed(void *context, struct MHD_Connection *connection, void **per_request,
                         enum MHD_RequestTerminationCode code) {
    struct visit *visit = *per_request;
    (void)context;
    (void)connection;
    (void)code;
    if (!visit) return;
    visit->portal->held -= visit->held;
    buf_free(&visit->body);
    free(visit);
    *per_request = NULL;
}

/* --- connections --- */

static enum MHD_Result on_accept(void *context, const struct sockaddr *address, socklen_t size) {
    struct portal *portal = context;
    (void)size;
    return web_rate_take(portal->clients, web_sockaddr_key(address, "comity-web-connect"), 2 * OF_ADDRESS) ? MHD_YES : MHD_NO;
}

static void on_connection(void *context, struct MHD_Connection *connection, void **guest,
                          enum MHD_ConnectionNotificationCode code) {
    web_door_notify(((struct portal *)context)->door, connection, guest, code == MHD_CONNECTION_NOTIFY_CLOSED);
}

struct MHD_Daemon *portal_http_start(struct portal *portal, int listener) {
    static char priorities[] = WEB_TLS_PRIORITIES;
    struct MHD_OptionItem options[] = {
        {MHD_OPTION_LISTEN_SOCKET, listener, NULL},
        {MHD_OPTION_CONNECTION_LIMIT, CONNECTIONS_MAX, NULL},
        {MHD_OPTION_CONNECTION_TIMEOUT, IDLE_SECONDS, NULL},
        {MHD_OPTION_CONNECTION_MEMORY_LIMIT, HEAD_BYTES, NULL},
        {MHD_OPTION_HTTPS_MEM_CERT, 0, portal->certificate},
        {MHD_OPTION_HTTPS_MEM_KEY, 0, portal->key},
        {MHD_OPTION_HTTPS_PRIORITIES, 0, priorities},
        {MHD_OPTION_NOTIFY_COMPLETED, (intptr_t)on_completed, portal},
        {MHD_OPTION_NOTIFY_CONNECTION, (intptr_t)on_connection, portal},
        {MHD_OPTION_END, 0, NULL},
    };
    portal->door = web_limiter_new(CONNECTIONS_MAX);
    if (!portal->door) return NULL;
    return MHD_start_daemon(MHD_USE_TLS | MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_ITC, 0, on_accept, portal, on_request, portal,
                            MHD_OPTION_ARRAY, options, MHD_OPTION_END);
}
