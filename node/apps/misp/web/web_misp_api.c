#include "node/apps/misp/web/web_misp_api.h"

#include "node/base/clock.h"
#include "node/base/texts.h"
#include "node/export/misp_write.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonpick.h"
#include "node/apps/misp/web/web_misp_search.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define JSON_MEDIA   "application/json; charset=UTF-8"
#define TEXT_MEDIA   "text/plain; charset=UTF-8"
#define MISP_VERSION "2.5.0"       /* the version of MISP whose API clients may assume */
#define WHOLE_BYTES  (1024 * 1024) /* an answer longer than this is streamed while it is being made */
#define WHOLE_MS     250           /* and so is a slower one */
#define SLICE_MS     50
#define ONE_MS       5000 /* to find one event, or the attributes of one sighting */
#define BLOCK_BYTES  (64 * 1024)

static enum MHD_Result json_answer(struct web_request *request, struct buf body) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = JSON_MEDIA, .body = body};
    return web_answer(request, &answer);
}

static enum MHD_Result unknown_answer(struct web_request *request) {
    return web_error(request, MHD_HTTP_NOT_FOUND,
                     "This node has only a part of MISP's API: /attributes/restSearch, /events/restSearch, /events/view, "
                     "/sightings/add, /tags, /servers/getVersion and /users/view/me");
}

/* --- what a client asks when it starts --- */

static enum MHD_Result version_answer(struct web_request *request, const char *rest) {
    struct buf body = {0};
    struct json_out json = json_out_of(&body);
    (void)rest;
    json_out_map(&json, KEY("version", MISP_VERSION), KEY("pymisp_recommended_version", MISP_VERSION),
                 KEY("perm_sync", (bool)false), KEY("perm_sighting", request->user.token.sightings),
                 KEY("perm_galaxy_editor", (bool)false));
    return json_answer(request, body);
}

static enum MHD_Result user_answer(struct web_request *request, const char *rest) {
    struct buf body = {0};
    struct json_out json = json_out_of(&body);
    (void)rest;
    json_out_object(&json);
    json_out_key(&json, "User");
    json_out_map(&json, KEY("id", "1"), KEY("email", request->user.token.name), KEY("org_id", "1"), KEY("role_id", "1"));
    json_out_key(&json, "Role");
    json_out_map(&json, KEY("id", "1"), KEY("name", "Read Only"), KEY("perm_auth", (bool)true),
                 KEY("perm_sighting", request->user.token.sightings));
    json_out_key(&json, "UserSetting");
    json_out_array(&json);
    json_out_array_end(&json);
    json_out_object_end(&json);
    return json_answer(request, body);
}

/* n8n tests its key here. The node keeps no list of its partners' tags, so these are only the labels that the token may see. */
static enum MHD_Result tags_answer(struct web_request *request, const char *rest) {
    static const char *const colours[] = {
        [TLP_CLEAR] = "#ffffff", [TLP_GREEN] = "#33ff00", [TLP_AMBER] = "#ffc000", [TLP_AMBER_STRICT] = "#ffc000"};
    struct buf body = {0};
    struct json_out json = json_out_of(&body);
    if (rest[0]) return unknown_answer(request);
    json_out_object(&json);
    json_out_key(&json, "Tag");
    json_out_array(&json);
    for (enum tlp tlp = TLP_CLEAR; tlp <= request->user.token.label_max && tlp <= TLP_AMBER_STRICT; tlp++) {
        json_out_object(&json);
        json_out_key(&json, "id");
        json_out_digits(&json, tlp);
        json_out_keys(&json, KEY("name", misp_label_tag(tlp)), KEY("colour", colours[tlp]), KEY("exportable", (bool)true),
                      KEY("hide_tag", (bool)false));
        json_out_object_end(&json);
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
    return json_answer(request, body);
}

/* --- searches --- */

static enum MHD_Result on_argument(void *context, enum MHD_ValueKind kind, const char *key, const char *value) {
    (void)kind;
    json_out_key(context, key);
    json_out_text(context, value ? value : "");
    return MHD_YES;
}

static enum MHD_Result search_failed(struct web_request *request, struct web_search *search, enum err err) {
    const char *why = search->end.why[0] ? search->end.why : err_text(err);
    web_search_free(search);
    if (err == ERR_SYNTAX || err == ERR_LIMIT) return web_error(request, MHD_HTTP_BAD_REQUEST, "%s", why);
    if (err == ERR_DENIED) return web_error(request, MHD_HTTP_FORBIDDEN, "%s", why);
    if (err == ERR_BUSY) why = web_refused("the node is still listing what this token may see; ask again");
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "No answer at this moment: %s", why);
}

/* Begins a MISP search with the parameters from the request's URL path, query string and body. `path`: the part of the path that
   holds parameters, as misp_query_path reads them. */
static enum err search_begin(struct web_search *search, struct web_request *request, enum misp_query_kind kind, const char *path) {
    struct buf address = {0};
    struct json_out json = json_out_of(&address);
    json_out_object(&json);
    const bool understood = misp_query_path(&json, bytes_of_text(path));
    MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, on_argument, &json);
    json_out_object_end(&json);
    const enum err err = web_search_begin(search, request, kind, &address);
    if (understood) return err;
    snprintf(search->end.why, sizeof search->end.why, "write the parameters in the path as name:value, with slashes between");
    return ERR_SYNTAX;
}

/* Gives the HTTP server the next bytes of a streamed search result. If the search fails halfway, the response is broken off, so
   that no client takes it for complete. */
static ssize_t stream_read(void *context, uint64_t position, char *out, size_t room) {
    struct web_search *search = context;
    (void)position;
    if (search->sent == search->text.size) {
        if (search->ended) return MHD_CONTENT_READER_END_OF_STREAM;
        buf_free(&search->text);
        search->sent = 0;
        if (web_search_write(search, BLOCK_BYTES, SLICE_MS) != OK) return MHD_CONTENT_READER_END_WITH_ERROR;
        if (search->ended && search->text.size == 0) return MHD_CONTENT_READER_END_OF_STREAM;
        /* A search that has found nothing yet sends a space, which keeps the connection busy. A list has no room for one: `grep -f`
           would match everything by an empty line. The server calls again after 0. */
        if (search->text.size == 0 && search->as_text) return 0;
        if (search->text.size == 0) buf_put_u8(&search->text, ' ');
        if (search->text.failed) return MHD_CONTENT_READER_END_WITH_ERROR;
        web_search_charge(search);
    }
    const size_t size = search->text.size - search->sent < room ? search->text.size - search->sent : room;
    memcpy(out, search->text.data + search->sent, size);
    search->sent += size;
    atomic_fetch_add(&search->web->bytes_sent, size);
    return (ssize_t)size;
}

static void stream_free(void *context) {
    web_search_free(context);
    free(context);
}

static enum MHD_Result search_answer(struct web_request *request, enum misp_query_kind kind, const char *path) {
    struct web_search search;
    if (strncmp(path, "json", 4) == 0 && (path[4] == '/' || path[4] == 0)) path += path[4] ? 5 : 4;
    enum err err = search_begin(&search, request, kind, path);
    if (err == OK) err = web_search_write(&search, WHOLE_BYTES, WHOLE_MS);
    if (err != OK) return search_failed(request, &search, err);
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = search.as_text ? TEXT_MEDIA : JSON_MEDIA};
    if (search.ended) {
        answer.body = search.text;
        search.text = (struct buf){0};
        web_search_free(&search);
        return web_answer(request, &answer);
    }
    search.share = request->share;
    web_search_charge(&search);
    struct web_search *kept = malloc(sizeof *kept);
    if (kept) *kept = search;
    struct MHD_Response *response =
        kept ? MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES, stream_read, kept, stream_free) : NULL;
    if (response) return web_respond(request, &answer, response);
    web_search_free(&search);
    free(kept);
    return MHD_NO;
}

static enum MHD_Result attributes_answer(struct web_request *request, const char *path) {
    return search_answer(request, MISP_QUERY_ATTRIBUTES, path);
}

static enum MHD_Result events_answer(struct web_request *request, const char *path) {
    return search_answer(request, MISP_QUERY_EVENTS, path);
}

/* One event, by its number or UUID: a search for it, without the list around the result. As in MISP, an event that the token may
   not see is answered like one that does not exist. */
static enum MHD_Result view_answer(struct web_request *request, const char *rest) {
    struct web_search search;
    uint8_t uuid[UUID_BYTES];
    char path[64];
    const struct bytes id = bytes_of(rest, strlen(rest) - (text_ends(rest, ".json") ? strlen(".json") : 0));
    const bool number = id.size > 0 && id.size <= 20 && strspn(rest, "0123456789") == id.size;
    if (!number && !uuid_parse(uuid, id)) return web_error(request, MHD_HTTP_NOT_FOUND, "Invalid event");
    snprintf(path, sizeof path, "eventid:%.*s", (int)id.size, rest);
    enum err err = search_begin(&search, request, MISP_QUERY_EVENTS, path);
    buf_clear(&search.text);
    if (err == OK) err = web_search_write(&search, 1, ONE_MS);
    if (err == OK && !search.any && !search.ended) err = ERR_BUSY;
    if (err != OK) return search_failed(request, &search, err);
    char name[UUID_CHARS + 1];
    snprintf(name, sizeof name, "%.*s", (int)id.size, rest);
    if (!number) uuid_text(name, uuid);
    /* A parameter eventid adds to the path's, so the result may be another event. */
    const struct buf text = search.text;
    const bool found = search.any && jsonpick_has(bytes_of_buf(&text), number ? "Event.id" : "Event.uuid", name);
    if (found) search.text = (struct buf){0};
    web_search_free(&search);
    return found ? json_answer(request, text) : web_error(request, MHD_HTTP_NOT_FOUND, "Invalid event");
}

/* --- sightings --- */

/* Writes a sighting as JSON. `uuids`: the UUID of the sighted attribute, followed by that of its event. */
static void sighting_write(struct json_out *json, const uint8_t uuids[static 2 * UUID_BYTES]) {
    char uuid[UUID_CHARS + 1];
    uuid_text(uuid, uuids);
    json_out_key(json, "Sighting");
    json_out_object(json);
    json_out_keys(json, KEY("attribute_uuid", uuid), KEY("type", "0"), KEY("source", ""));
    misp_write_id(json, "id", uuids);
    misp_write_id(json, "attribute_id", uuids);
    misp_write_id(json, "event_id", uuids + UUID_BYTES);
    json_out_key(json, "date_sighting");
    json_out_digits(json, clock_wall_ms() / 1000);
    json_out_object_end(json);
}

static enum MHD_Result sighting_answer(struct web_request *request, const char *id) {
    struct web_search search;
    struct buf body = {0};
    struct json_out json = json_out_of(&body);
    uint8_t first[2 * UUID_BYTES];
    char path[64] = "", message[200];
    bool found = false;
    if (strcmp(request->method, "POST") != 0) return web_error(request, MHD_HTTP_METHOD_NOT_ALLOWED, "Send a sighting with POST");
    if (id[0]) snprintf(path, sizeof path, "id:%.60s", id);
    enum err err = search_begin(&search, request, MISP_QUERY_SIGHTING, path);
    while (err == OK && search.more && !(found && id[0])) {
        err = clock_monotonic_ms() - search.begun_ms < ONE_MS ? web_search_piece(&search) : ERR_BUSY;
        if (err != OK || found || search.found.size < sizeof first) continue;
        memcpy(first, search.found.data, sizeof first);
        found = true;
    }
    if (err != OK) return search_failed(request, &search, err);
    snprintf(message, sizeof message, "%s",
             !found                ? "Could not add Sighting: no attribute matches"
             : search.reported > 0 ? "The sighting was reported to the author"
                                   : "The sighting was not passed on: nobody here confirmed the indicator, tell_sightings in the "
                                     "policy does not name its author, or the value is on the never-block list");
    json_out_object(&json);
    if (found) sighting_write(&json, first);
    json_out_keys(&json, KEY("message", message), KEY("reported", search.reported));
    json_out_object_end(&json);
    web_search_free(&search);
    return json_answer(request, body);
}

/* --- routes --- */

static const struct route {
    const char *path;
    enum MHD_Result (*answer)(struct web_request *request, const char *rest);
} routes[] = {{"/attributes/restSearch", attributes_answer},
              {"/events/restSearch", events_answer},
              {"/servers/getVersion", version_answer},
              {"/servers/getPyMISPVersion", version_answer},
              {"/users/view/me", user_answer},
              {"/sightings/add", sighting_answer},
              {"/events/view", view_answer},
              {"/tags/index", tags_answer},
              {"/tags", tags_answer}};

static const char *below_base(const char *url) {
    if (strncmp(url, "/misp/", 6) == 0) url += 5;
    while (url[0] == '/' && url[1] == '/') url++; /* tools append "/path" to a base that ends with a slash */
    return url;
}

bool web_misp_api_takes(const char *url) {
    url = below_base(url);
    for (const struct route *route = routes; route < routes + countof(routes); route++) {
        const size_t controller = strcspn(route->path + 1, "/") + 2;
        if (strncmp(url, route->path, controller) == 0) return true;
    }
    return false;
}

enum MHD_Result web_misp_api(struct web_request *request) {
    const char *url = below_base(request->url);
    for (const struct route *route = routes; route < routes + countof(routes); route++) {
        if (strncmp(url, route->path, strlen(route->path)) != 0) continue;
        const char *rest = url + strlen(route->path);
        if (strncmp(rest, ".json", 5) == 0) rest += 5;
        if (rest[0] != 0 && rest[0] != '/') continue;
        /* PyMISP asks with HEAD whether an event exists. */
        const bool head = route->answer == view_answer && strcmp(request->method, "HEAD") == 0;
        if (!head && strcmp(request->method, "GET") != 0 && strcmp(request->method, "POST") != 0)
            return web_error(request, MHD_HTTP_METHOD_NOT_ALLOWED, "Only GET and POST are allowed for %.200s", url);
        return route->answer(request, rest[0] ? rest + 1 : rest);
    }
    return unknown_answer(request);
}
