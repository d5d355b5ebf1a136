#include "node/apps/misp/web/guest_sync.h"

#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp.h"

#include <string.h>

/* MISP 2.5 pushes only to the same minor version, and MISP 3 to 2.5 too (ServerSyncTool::isCrossMajorCompatible). From 2.5.33 on, a
   server is expected to have the routes for caching, which this port lacks. */
#define VERSION          "2.5.32"
#define SMALL_BODY_BYTES ((size_t)256 * 1024)
#define LIST_BODY_BYTES  ((size_t)16 * 1024 * 1024) /* some 200,000 events */
#define VALUES_MAX       ((size_t)2 * 1024 * 1024)  /* of JSON in one body */

enum MHD_Result guest_answer(struct web_request *request, struct buf *body) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = GUEST_JSON, .body = *body};
    *body = (struct buf){};
    return web_answer(request, &answer);
}

enum MHD_Result guest_failed(struct web_request *request, enum err err) {
    if (err == ERR_DENIED) return web_error(request, MHD_HTTP_FORBIDDEN, "This key is no longer accepted");
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The node cannot answer now (%s): try again later",
                     web_refused(err_text(err)));
}

/* --- the connection test --- */

/* Never perm_sync_internal, with which a pull would keep the distribution. */
static enum MHD_Result version(struct guest_asked *asked) {
    struct buf body = {};
    struct json_out json = json_out_of(&body);
    json_out_map(&json, KEY("version", VERSION), KEY("perm_sync", asked->request->guest->told.writes),
                 KEY("perm_sighting", (bool)false), KEY("perm_galaxy_editor", (bool)false), KEY("perm_analyst_data", (bool)false),
                 KEY("filter_sightings", (bool)true));
    return guest_answer(asked->request, &body);
}

static enum MHD_Result user(struct guest_asked *asked) {
    struct buf body = {};
    struct json_out json = json_out_of(&body);
    json_out_object(&json);
    json_out_key(&json, "User");
    json_out_map(&json, KEY("id", "1"), KEY("email", "guest"));
    json_out_key(&json, "Role");
    json_out_map(&json, KEY("name", "Guest"), KEY("perm_sync", asked->request->guest->told.writes),
                 KEY("perm_sync_internal", (bool)false));
    json_out_object_end(&json);
    return guest_answer(asked->request, &body);
}

static const char *header_echo(const struct web_request *request, const char *name) {
    const char *value = web_header(request, name);
    return value && pack_utf8_valid(bytes_of_text(value)) ? value : "";
}

static enum MHD_Result post_test(struct guest_asked *asked) {
    struct buf body = {};
    struct json_out json = json_out_of(&body);
    if (!guest_member(asked, asked->root, "testString"))
        return web_error(asked->request, MHD_HTTP_BAD_REQUEST, "Send {\"testString\": TEXT}");
    json_out_object(&json);
    json_out_key(&json, "body");
    json_out_map(&json, KEY("testString", jsontree_string(&asked->tree, asked->root, "testString")));
    json_out_key(&json, "headers");
    json_out_map(&json, KEY("Accept", header_echo(asked->request, "Accept")),
                 KEY("Content-type", header_echo(asked->request, "Content-Type")));
    json_out_object_end(&json);
    return guest_answer(asked->request, &body);
}

/* Every pull also asks for these, and would log an error each time. */
static enum MHD_Result nothing(struct guest_asked *asked) {
    struct buf body = {};
    buf_put_text(&body, "[]");
    return guest_answer(asked->request, &body);
}

/* --- the routes --- */

static const struct route {
    const char *method, *path;
    enum MHD_Result (*handle)(struct guest_asked *asked);
    size_t body_max;
    bool pushes;
} routes[] = {
    {"GET", "/servers/getVersion", version, 0, false},
    {"GET", "/users/view/me", user, 0, false},
    {"POST", "/servers/postTest", post_test, SMALL_BODY_BYTES, false},
    {"POST", "/events/index", guest_index, SMALL_BODY_BYTES, false},
    {"GET", "/events/index", guest_index, 0, false},
    {"GET", "/events/view", guest_view, 0, false},
    {"HEAD", "/events/view", guest_exists, 0, false},
    {"GET", "/shadow_attributes/index", nothing, 0, false},
    {"POST", "/events/filterEventIdsForPush", guest_wanted, LIST_BODY_BYTES, true},
    {"POST", "/events/add", guest_push, MISP_EVENT_BYTES_MAX, true},
    {"POST", "/events/edit", guest_push, MISP_EVENT_BYTES_MAX, true},
    {"GET", "/lists", guest_lists, 0, false},
    {"HEAD", "/lists", guest_lists, 0, false},
};

/* A path may go on with MISP's parameters, each behind a slash, or with ".json". */
static const struct route *route_of(const struct web_request *request) {
    for (const struct route *route = routes; route < routes + countof(routes); route++) {
        const size_t size = strlen(route->path);
        if (strcmp(request->method, route->method) != 0 || strncmp(request->url, route->path, size) != 0) continue;
        if (request->url[size] == 0 || request->url[size] == '/' || strcmp(request->url + size, ".json") == 0) return route;
    }
    return nullptr;
}

bool guest_sync_takes(const struct web_request *request) { return route_of(request) != nullptr; }

size_t guest_sync_body_max(const struct web_request *request) {
    const struct route *route = route_of(request);
    return route->pushes && !request->guest->told.writes ? SMALL_BODY_BYTES : route->body_max;
}

static enum MHD_Result parsed_handle(struct guest_asked *asked, const struct route *route) {
    struct web_request *request = asked->request;
    struct jsonwalk_fault fault = {};
    enum err err = jsontree_init(&asked->tree);
    asked->tree.capacity_max = VALUES_MAX;
    if (err == OK) err = jsontree_add(&asked->tree, bytes_of_buf(&request->body), &asked->root, &fault);
    const enum MHD_Result result =
        err == OK ? route->handle(asked)
        : err == ERR_MEMORY
            ? web_error(request, MHD_HTTP_CONTENT_TOO_LARGE, "At most %zu values of JSON in one request", VALUES_MAX)
            : web_error(request, MHD_HTTP_BAD_REQUEST, "The body is not one value of JSON: %s", err_text(err));
    jsontree_free(&asked->tree);
    return result;
}

enum MHD_Result guest_sync(struct web_request *request) {
    const struct route *route = route_of(request);
    const char *rest = request->url + strlen(route->path);
    struct guest_asked asked = {.request = request, .rest = rest + (*rest == '/')};
    size_t slot;
    if (route->pushes && !request->guest->told.writes)
        return web_error(request, MHD_HTTP_FORBIDDEN, "This guest may not push: `comity guest change NAME --write` allows that");
    if (request->body.size == 0) return route->handle(&asked);
    if (!route->pushes) return parsed_handle(&asked, route);
    /* A large body's tree is larger still, so few are made at once. The route keeps this turn at the engine. */
    if (!guest_call_turn(request, &slot)) return guest_failed(request, ERR_BUSY);
    const enum MHD_Result result = parsed_handle(&asked, route);
    fair_slots_give(request->guest->turns, slot);
    return result;
}
