/* api_description: the rows of the API as an OpenAPI 3.1 document. It uses only the plainest parts of JSON Schema, which every
   generator of clients reads. */
#include "node/web/api/api.h"
#include "node/web/api/api_table.h"

#include <stdio.h>
#include <string.h>

#define SHAPES_MAX 256
#define SCHEMAS    "#/components/schemas/"

static const char overview[] =
    "The daily work at a Comity node, for programs: look up, publish, recall, report sightings, ask partners and answer them.\n\n"
    "**Access.** Send a token as `Authorization: Bearer TOKEN`. The node's operator makes it with `comity token add NAME --may "
    "query,share,requests,decide --publish-to NAMES`. Every operation needs the right `query`, and some another one, which "
    "`x-right` names. The token's label, groups and recipients bind every operation. What it may not see does not exist for it.\n\n"
    "**Errors** are RFC 9457 problems. Decide by `id` and `values`; `detail` is for people. 429 and 503 have `Retry-After`.\n\n"
    "**Lists** have `items`. While a page has `next`, send that as `cursor`.\n\n"
    "**Repeats.** A write that is repeated with the same `Idempotency-Key` acts once. This node remembers a key for at least 24 "
    "hours, also across a restart. The repeated answer has the header `Idempotent-Replayed`, and no content: only ids, counts, "
    "recipients, and the lines and rules of refused entries. A refused write may be tried again with its key.\n\n"
    "**Limits.** A body has at most 8 MiB, and a token 50 requests a second unless its operator says otherwise. Each text and "
    "array states its own limit; that of a text counts bytes of UTF-8. Unknown members and parameters are refused. A member that "
    "is `null` counts as absent.\n\n"
    "**Changes.** Later releases add operations, members of answers and optional inputs. A text without `enum` may get new "
    "values. A member without a value is left out.\n\n"
    "**The stream** of new and withdrawn objects is `/feed`, beside this API: server-sent events, with the same token.";

static const struct api_field problem_fields[] = {
    TEXT("type", "`urn:comity:refusal:` and the id.", "urn:comity:refusal:right.lacking"),
    TEXT("id",
         "The refusal's id, which never changes its meaning. One that begins with `general.` may give way to a more exact one.",
         "right.lacking"),
    TEXT("title", "The name of the HTTP status.", "Forbidden"),
    NUMBER("status", "The HTTP status.", 403),
    TEXT("detail", "The cause, for people. Its wording may change.", "token soar lacks the right 'share'"),
    OBJECT("values", "The facts of this refusal by name: texts and numbers.", "{\"right\":\"share\"}"),
    {0},
};
SHAPE(problem, "Problem", "Why the node did not do it (RFC 9457).");

struct describing {
    struct json_out json;
    const struct api_shape *shapes[SHAPES_MAX]; /* those that were referred to */
    bool inputs[SHAPES_MAX];
    size_t count;
};

static void open_as(struct json_out *json, const char *key) {
    json_out_key(json, key);
    json_out_object(json);
}

static void raw_put(struct json_out *json, const char *key, const char *text) {
    json_out_key(json, key);
    json_out_raw(json, bytes_of_text(text));
}

/* --- schemas --- */

static void reference_put(struct describing *describing, const struct api_shape *shape, bool input) {
    char reference[96];
    size_t at = 0;
    while (at < describing->count && describing->shapes[at] != shape) at++;
    describing->json.out->failed |= at == SHAPES_MAX;
    if (at == describing->count && at < SHAPES_MAX) {
        describing->inputs[at] = input;
        describing->shapes[describing->count++] = shape;
    }
    snprintf(reference, sizeof reference, SCHEMAS "%s", shape->name);
    json_out_keys(&describing->json, KEY("$ref", reference));
}

static void value_schema_put(struct describing *describing, const struct api_field *field) {
    static const char *const types[] = {[API_TEXT] = "string", [API_NUMBER] = "integer", [API_FLAG] = "boolean",
                                        [API_TIME] = "string", [API_CURSOR] = "string",  [API_OBJECT] = "object"};
    struct json_out *json = &describing->json;
    const bool number = field->kind == API_NUMBER;
    if (field->kind == API_RECORD) {
        reference_put(describing, field->of, false);
        return;
    }
    json_out_keys(
        json, KEY("type", types[field->kind]), KEY_IF(field->kind == API_TIME, KEY("format", "date-time")),
        KEY_IF(number, KEY("format", "int64")), KEY_IF(field->kind == API_OBJECT, KEY("additionalProperties", (bool)true)),
        KEY_IF(field->least != 0 || (number && field->most != 0), KEY(number ? "minimum" : "minLength", field->least)),
        KEY_IF(field->most != 0, KEY(number ? "maximum" : "maxLength", field->most)),
        KEY_IF(field->usual != 0, field->word ? KEY("default", field->word(field->usual)) : KEY("default", field->usual)));
    if (field->word) {
        json_out_key(json, "enum");
        json_out_array(json);
        for (uint64_t each = 0; each < API_WORDS_END; each++)
            if (field->word(each)) json_out_text(json, field->word(each));
        json_out_array_end(json);
    }
    json_out_key(json, "examples");
    json_out_array(json);
    json_out_raw(json, bytes_of_text(field->example));
    json_out_array_end(json);
}

static void field_schema_put(struct describing *describing, const struct api_field *field) {
    struct json_out *json = &describing->json;
    if (field->many) {
        json_out_keys(json, KEY("type", "array"), KEY_IF(field->count_max != 0 && !field->optional, KEY("minItems", 1u)),
                      KEY_IF(field->count_max != 0, KEY("maxItems", field->count_max)));
        open_as(json, "items");
    }
    value_schema_put(describing, field);
    if (field->many) json_out_object_end(json);
}

static bool body_needed(const struct api_shape *shape) {
    for (const struct api_field *field = shape->fields; field->name; field++)
        if (field->place == API_IN_BODY && !field->optional) return true;
    return false;
}

static void shape_put(struct describing *describing, const struct api_shape *shape, bool input) {
    struct json_out *json = &describing->json;
    open_as(json, shape->name);
    json_out_keys(json, KEY("type", "object"), KEY("description", shape->about),
                  KEY_IF(input, KEY("additionalProperties", (bool)false)));
    if (body_needed(shape)) {
        json_out_key(json, "required");
        json_out_array(json);
        for (const struct api_field *field = shape->fields; field->name; field++)
            if (field->place == API_IN_BODY && !field->optional) json_out_text(json, field->name);
        json_out_array_end(json);
    }
    open_as(json, "properties");
    for (const struct api_field *field = shape->fields; field->name; field++) {
        if (field->place != API_IN_BODY) continue;
        open_as(json, field->name);
        json_out_keys(json, KEY("description", field->about));
        field_schema_put(describing, field);
        json_out_object_end(json);
    }
    json_out_object_end(json);
    json_out_object_end(json);
}

/* An answer with the examples of the fields that it always has. */
static void example_put(struct json_out *json, const struct api_shape *shape) {
    json_out_object(json);
    for (const struct api_field *field = shape->fields; field->name; field++) {
        if (field->optional) continue;
        json_out_key(json, field->name);
        if (field->many) json_out_array(json);
        if (field->of)
            example_put(json, field->of);
        else
            json_out_raw(json, bytes_of_text(field->example));
        if (field->many) json_out_array_end(json);
    }
    json_out_object_end(json);
}

/* `example` is that of an input; null: the shape is an answer's. */
static void content_put(struct describing *describing, const char *media, const struct api_shape *shape, const char *example) {
    struct json_out *json = &describing->json;
    open_as(json, "content");
    open_as(json, media);
    open_as(json, "schema");
    reference_put(describing, shape, example != NULL);
    json_out_object_end(json);
    json_out_key(json, "example");
    if (example)
        json_out_raw(json, bytes_of_text(example));
    else
        example_put(json, shape);
    json_out_object_end(json);
    json_out_object_end(json);
}

/* --- operations --- */

static void parameter_put(struct describing *describing, const struct api_field *field, const char *place) {
    struct json_out *json = &describing->json;
    json_out_object(json);
    json_out_keys(json, KEY("name", field->name), KEY("in", place), KEY("description", field->about),
                  KEY("required", (bool)!field->optional));
    open_as(json, "schema");
    field_schema_put(describing, field);
    json_out_object_end(json);
    json_out_object_end(json);
}

static void parameters_put(struct describing *describing, const struct api_operation *operation) {
    static const struct api_field
        key = TEXT("Idempotency-Key", "A random text, such as a UUID. With it, a repeat acts once.",
                   "1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed", OPTIONAL, .least = 1, .most = API_KEY_BYTES_MAX),
        reason = TEXT("Comity-Reason",
                      "For the ledger, where the policy says `reason_for_looking: yes`. Write it in UTF-8 or Latin-1, or "
                      "percent-encoded as in RFC 8187: `UTF-8''%C5%9Bledztwo`.",
                      "ticket 4711", OPTIONAL, .least = 1, .most = API_REASON_BYTES_MAX);
    json_out_key(&describing->json, "parameters");
    json_out_array(&describing->json);
    for (const struct api_field *field = operation->in ? operation->in->fields : NULL; field && field->name; field++)
        if (field->place != API_IN_BODY) parameter_put(describing, field, field->place == API_IN_PATH ? "path" : "query");
    if (operation->writes) parameter_put(describing, &key, "header");
    if (operation->reasoned) parameter_put(describing, &reason, "header");
    json_out_array_end(&describing->json);
}

static const struct {
    const char *status, *name, *about;
} refusals[] = {{"400", "Malformed", "The input does not have the described form."},
                {"401", "NoToken", "The token is missing, unknown or expired."},
                {"403", "Denied", "The token's rights, or the policy, forbid it."},
                {"404", "NotFound", "There is no such thing, or none that this token may see."},
                {"409", "Conflict", "It conflicts with what is stored, or with an earlier use of the Idempotency-Key."},
                {"413", "TooLarge", "The input is too large."},
                {"415", "NotJson", "The body is not sent as application/json."},
                {"422", "Unprocessable", "The input has the described form, but the node cannot take it."},
                {"429", "TooMany", "The token has made too many requests. Nothing was done."},
                {"503", "Unavailable", "The node cannot answer now."}};
#define REFUSALS countof(refusals)

static void operation_put(struct describing *describing, const struct api_subject *subject, const struct api_operation *operation) {
    struct json_out *json = &describing->json;
    char text[96];
    open_as(json, strcmp(operation->method, "GET") == 0 ? "get" : "post");
    snprintf(text, sizeof text, "[\"%s\"]", subject->name);
    raw_put(json, "tags", text);
    json_out_keys(json, KEY("operationId", operation->id), KEY("summary", operation->summary),
                  KEY_IF(operation->details, KEY("description", operation->details)),
                  KEY("x-right", user_right_name(operation->right ? operation->right : RIGHT_QUERY)));
    parameters_put(describing, operation);
    if (operation->example) {
        open_as(json, "requestBody");
        json_out_keys(json, KEY("required", body_needed(operation->in)));
        content_put(describing, "application/json", operation->in, operation->example);
        json_out_object_end(json);
    }
    open_as(json, "responses");
    open_as(json, "200");
    json_out_keys(json, KEY("description", operation->out->about));
    if (operation->writes)
        raw_put(json, "headers",
                "{\"Idempotent-Replayed\":{\"description\":\"`true` if the write was done "
                "earlier.\",\"schema\":{\"type\":\"string\"}}}");
    content_put(describing, "application/json", operation->out, NULL);
    json_out_object_end(json);
    for (size_t i = 0; i < REFUSALS; i++) {
        snprintf(text, sizeof text, "{\"$ref\":\"#/components/responses/%s\"}", refusals[i].name);
        raw_put(json, refusals[i].status, text);
    }
    json_out_object_end(json);
    json_out_object_end(json);
}

/* The operations of one path stand next to each other. */
static void paths_put(struct describing *describing, const struct api_subject *subject) {
    for (const struct api_operation *operation = subject->operations; operation->id; operation++) {
        if (operation == subject->operations || strcmp(operation[-1].path, operation->path) != 0)
            open_as(&describing->json, operation->path);
        operation_put(describing, subject, operation);
        if (!operation[1].id || strcmp(operation[1].path, operation->path) != 0) json_out_object_end(&describing->json);
    }
}

static void components_put(struct describing *describing) {
    struct json_out *json = &describing->json;
    open_as(json, "components");
    raw_put(json, "securitySchemes", "{\"token\":{\"type\":\"http\",\"scheme\":\"bearer\"}}");
    open_as(json, "responses");
    for (size_t i = 0; i < REFUSALS; i++) {
        open_as(json, refusals[i].name);
        json_out_keys(json, KEY("description", refusals[i].about));
        if (strcmp(refusals[i].status, "429") == 0 || strcmp(refusals[i].status, "503") == 0)
            raw_put(json, "headers", "{\"Retry-After\":{\"description\":\"Seconds to wait.\",\"schema\":{\"type\":\"integer\"}}}");
        content_put(describing, "application/problem+json", &problem, NULL);
        json_out_object_end(json);
    }
    json_out_object_end(json);
    open_as(json, "schemas");
    for (size_t i = 0; i < describing->count; i++) shape_put(describing, describing->shapes[i], describing->inputs[i]);
    json_out_object_end(json);
    json_out_object_end(json);
}

void api_description(struct buf *out) {
    struct describing describing = {.json = json_out_of(out)};
    struct json_out *json = &describing.json;
    json_out_object(json);
    json_out_keys(json, KEY("openapi", "3.1.0"));
    json_out_key(json, "info");
    json_out_map(json, KEY("title", "Comity"), KEY("version", "1"), KEY("description", overview));
    raw_put(json, "servers", "[{\"url\":\"" API_ROOT "\"}]");
    raw_put(json, "security", "[{\"token\":[]}]");
    json_out_key(json, "tags");
    json_out_array(json);
    EACH_API_SUBJECT (subject)
        if (subject->about) json_out_map(json, KEY("name", subject->name), KEY("description", subject->about));
    json_out_array_end(json);
    open_as(json, "paths");
    EACH_API_SUBJECT (subject)
        if (!subject->media) paths_put(&describing, subject);
    json_out_object_end(json);
    components_put(&describing);
    json_out_object_end(json);
}
