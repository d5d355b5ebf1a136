/* web_http: what every resource needs of an HTTPS request: its headers, who sent it, and sending the response. */
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/web/taxii_media.h"
#include "node/web/web_problem.h"
#include "node/web/web_state.h"
#include "node/web/guest_call.h"

#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* --- answers --- */

const char *web_header(const struct web_request *request, const char *name) {
    return MHD_lookup_connection_value(request->connection, MHD_HEADER_KIND, name);
}

static bool headers_add(struct MHD_Response *response, const struct web_answer *answer) {
    bool good = MHD_add_response_header(response, "Content-Type", answer->type) == MHD_YES;
    good = good && MHD_add_response_header(response, "X-Content-Type-Options", "nosniff") == MHD_YES;
    good = good && MHD_add_response_header(response, "Cache-Control", "no-store") == MHD_YES;
    if (answer->first[0]) {
        good = good && MHD_add_response_header(response, "X-TAXII-Date-Added-First", answer->first) == MHD_YES;
        good = good && MHD_add_response_header(response, "X-TAXII-Date-Added-Last", answer->last) == MHD_YES;
    }
    for (size_t i = 0; answer->headers[i]; i += 2)
        good = good && MHD_add_response_header(response, answer->headers[i], answer->headers[i + 1]) == MHD_YES;
    return good;
}

enum MHD_Result web_respond(struct web_request *request, const struct web_answer *answer, struct MHD_Response *response) {
    enum MHD_Result result =
        headers_add(response, answer) ? MHD_queue_response(request->connection, answer->status, response) : MHD_NO;
    MHD_destroy_response(response);
    return result;
}

bool web_call_holds(struct web_request *request, size_t size) {
    request->answer_bytes += size;
    if (request->share) atomic_fetch_add(&request->share->bytes, size);
    return atomic_fetch_add(&request->web->answers_bytes, size) + size <= WEB_ANSWERS_BYTES_MAX;
}

void web_answer_count(struct web_request *request, size_t size) {
    if (request->guest)
        guest_call_holds(request, size);
    else
        (void)web_call_holds(request, size);
    atomic_fetch_add(&request->web->bytes_sent, size);
}

enum MHD_Result web_answer(struct web_request *request, struct web_answer *answer) {
    struct MHD_Response *response = NULL;
    size_t size = answer->body.size;
    if (buf_result(&answer->body) == OK) response = MHD_create_response_from_buffer(size, answer->body.data, MHD_RESPMEM_MUST_FREE);
    if (!response) {
        buf_free(&answer->body);
        return MHD_NO; /* without memory the connection ends */
    }
    web_answer_count(request, size);
    return web_respond(request, answer, response);
}

static const char *status_title(unsigned status) {
    switch (status) {
    case MHD_HTTP_BAD_REQUEST: return "The request is not well formed";
    case MHD_HTTP_UNAUTHORIZED: return "A token is needed";
    case MHD_HTTP_FORBIDDEN: return "Not permitted";
    case MHD_HTTP_NOT_FOUND: return "Not found";
    case MHD_HTTP_METHOD_NOT_ALLOWED: return "Method not allowed";
    case MHD_HTTP_NOT_ACCEPTABLE: return "No acceptable media type";
    case MHD_HTTP_CONTENT_TOO_LARGE: return "The body is too large";
    case MHD_HTTP_UNSUPPORTED_MEDIA_TYPE: return "The media type of the body is not supported";
    case MHD_HTTP_TOO_MANY_REQUESTS: return "Too many requests";
    case MHD_HTTP_SERVICE_UNAVAILABLE: return "Not available at this moment";
    default: return "The server failed";
    }
}

enum MHD_Result web_error(struct web_request *request, unsigned status, const char *format, ...) {
    struct web_answer answer = {.status = status, .type = "application/taxii+json;version=2.1"};
    struct json_out json = json_out_of(&answer.body);
    char text[512], number[8];
    size_t at = 0;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (request->api) return web_problem_of_status(request, status, text);
    snprintf(number, sizeof number, "%u", status);
    if (request->foreign_api) {
        answer.type = "application/json; charset=UTF-8";
        if (status == MHD_HTTP_UNAUTHORIZED) answer.status = MHD_HTTP_FORBIDDEN; /* as MISP and CrowdSec refuse a key */
        json_out_map(&json, KEY("name", text), KEY("message", text), KEY("url", request->url),
                     KEY_IF(request->guest, KEY("errors", text)));
    } else {
        json_out_map(&json, KEY("title", status_title(status)), KEY("description", text), KEY("http_status", number));
    }
    if (answer.status == MHD_HTTP_UNAUTHORIZED) {
        answer.headers[at++] = "WWW-Authenticate";
        answer.headers[at++] = "Bearer realm=\"Comity\"";
        answer.headers[at++] = "WWW-Authenticate";
        answer.headers[at++] = "Basic realm=\"Comity\", charset=\"UTF-8\"";
    }
    if (status == MHD_HTTP_TOO_MANY_REQUESTS || status == MHD_HTTP_SERVICE_UNAVAILABLE) {
        answer.headers[at++] = "Retry-After";
        answer.headers[at++] = "1";
    }
    if (status == MHD_HTTP_METHOD_NOT_ALLOWED) {
        answer.headers[at++] = "Allow";
        answer.headers[at++] = "GET, HEAD, POST, DELETE";
    }
    return web_answer(request, &answer);
}

/* --- who asks --- */

uint64_t web_address_key(const struct web_request *request) { return web_connection_key(request->connection); }

struct web_guest *web_guest_of(const struct web_request *request) {
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    return info ? info->socket_context : NULL;
}

void web_request_known(struct web_request *request, uint64_t key) {
    if (!web_limiter_know(request->web->door, web_guest_of(request), key)) log_debug("a session has too many connections");
}
