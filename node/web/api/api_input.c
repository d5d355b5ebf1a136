/* api_input: checks a call's input against its operation's shape, and reads it. */
#include "node/web/api/api_call.h"

#include "node/base/fields.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define VALUES_MAX 65536 /* JSON values in one input */

static const struct api_field *field_named(const struct api_call *call, struct bytes name) {
    const struct api_shape *shape = call->operation->in;
    for (const struct api_field *field = shape ? shape->fields : NULL; field && field->name; field++)
        if (bytes_equal_text(name, field->name)) return field;
    return NULL;
}

static const struct jsontree_node *node_of(const struct api_call *call, const struct api_field *field) {
    const uint32_t object = field->place == API_IN_BODY ? call->body : call->parameters;
    const uint32_t node = jsontree_member(&call->input, object, bytes_of_text(field->name));
    return node != 0 && jsontree_at(&call->input, node)->kind != JSONTREE_NULL ? jsontree_at(&call->input, node) : NULL;
}

/* --- single values --- */

static bool word_read(uint64_t *out, const struct api_field *field, struct bytes text) {
    for (*out = 0; *out < API_WORDS_END; ++*out)
        if (field->word(*out) && bytes_equal_text(text, field->word(*out))) return true;
    return false;
}

/* The number that a value stands for. A parameter's number is a JSON string. */
static bool number_read(uint64_t *out, const struct api_call *call, const struct api_field *field, struct bytes text) {
    struct bytes place = bytes_of_text(call->cursor);
    if (field->kind == API_CURSOR) return fields_number(out, fields_split(&place, ' '), UINT64_MAX);
    if (field->kind == API_TIME) return when_moment_parse(out, text);
    if (field->word) return word_read(out, field, text);
    return fields_number(out, text, field->most) && *out >= field->least;
}

static bool cursor_read(struct api_call *call, struct bytes text) {
    size_t size = 0;
    return text.size > 0 &&
           sodium_base642bin((uint8_t *)call->cursor, sizeof call->cursor - 1, (const char *)text.data, text.size, NULL, &size,
                             NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING) == 0 &&
           pack_utf8_valid(bytes_of(call->cursor, size));
}

static bool value_good(struct api_call *call, const struct api_field *field, const struct jsontree_node *value) {
    const struct bytes text = value->text;
    uint64_t number;
    if (field->kind == API_FLAG) return value->kind == JSONTREE_TRUE || value->kind == JSONTREE_FALSE;
    if (value->kind != (field->kind == API_NUMBER && field->place == API_IN_BODY ? JSONTREE_NUMBER : JSONTREE_STRING)) return false;
    if (field->kind == API_CURSOR && !cursor_read(call, text)) return false;
    if (field->kind != API_TEXT || field->word) return number_read(&number, call, field, text);
    return text.size >= field->least && text.size <= field->most && pack_utf8_valid(text) &&
           (text.size == 0 || !memchr(text.data, 0, text.size));
}

static bool list_good(struct api_call *call, const struct api_field *field, const struct jsontree_node *list) {
    size_t count = 0;
    if (list->kind != JSONTREE_ARRAY) return false;
    for (uint32_t each = list->child; each != 0; each = jsontree_at(&call->input, each)->next)
        if (++count > field->count_max || !value_good(call, field, jsontree_at(&call->input, each))) return false;
    return count > 0 || field->optional;
}

static bool field_refuse(struct api_call *call, const struct api_field *field) {
    SCOPED struct buf wanted = {0};
    if (field->many) buf_put_format(&wanted, "an array of %d to %" PRIu32 " items, each ", !field->optional, field->count_max);
    if (field->kind == API_FLAG) buf_put_text(&wanted, "true or false");
    if (field->kind == API_TIME) buf_put_text(&wanted, "a time such as 2027-01-31T12:00:00Z");
    if (field->kind == API_CURSOR) buf_put_text(&wanted, "the member 'next' of the page before");
    if (field->kind == API_NUMBER)
        buf_put_format(&wanted, "a whole number from %" PRIu64 " to %" PRIu64, field->least, field->most);
    if (field->kind == API_TEXT && !field->word)
        buf_put_format(&wanted, "a text of %" PRIu64 " to %" PRIu64 " bytes, none of them zero", field->least, field->most);
    for (uint64_t number = 0, count = 0; field->word && number < API_WORDS_END; number++)
        if (field->word(number)) buf_put_format(&wanted, "%s%s", count++ == 0 ? "one of " : ", ", field->word(number));
    (void)api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.member-invalid", WITH(member, field->name),
                     WITH(wanted, bytes_of_buf(&wanted)));
    return false;
}

/* --- the whole input --- */

static enum MHD_Result parameter_put(void *json, enum MHD_ValueKind kind, const char *key, const char *value) {
    (void)kind;
    json_out_text(json, key);
    buf_put_u8(((struct json_out *)json)->out, ':');
    ((struct json_out *)json)->comma = false;
    json_out_text(json, value ? value : "");
    return MHD_YES;
}

static bool parameters_read(struct api_call *call, struct bytes path_part) {
    SCOPED struct buf text = {0};
    struct json_out json = json_out_of(&text);
    struct jsonwalk_fault fault;
    json_out_object(&json);
    for (const struct api_field *field = path_part.size > 0 ? call->operation->in->fields : NULL; field && field->name; field++)
        if (field->place == API_IN_PATH) json_out_keys(&json, KEY(field->name, path_part));
    MHD_get_connection_values(call->request->connection, MHD_GET_ARGUMENT_KIND, parameter_put, &json);
    json_out_object_end(&json);
    const enum err err = jsontree_add(&call->input, bytes_of_buf(&text), &call->parameters, &fault);
    return err == OK || api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.parameter-repeated");
}

static bool is_json(const char *type) {
    const size_t size = strlen("application/json");
    return type && strncasecmp(type, "application/json", size) == 0 && strchr("; ", type[size]);
}

static bool body_read(struct api_call *call) {
    const struct bytes body = bytes_of_buf(&call->request->body);
    struct jsonwalk_fault fault = {0};
    if (body.size > 0 && !is_json(web_header(call->request, "Content-Type")))
        return api_refuse(call, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "api.media-type");
    const enum err err = jsontree_add(&call->input, body.size > 0 ? body : bytes_of_text("{}"), &call->body, &fault);
    if (err == ERR_MEMORY) return api_refuse(call, MHD_HTTP_CONTENT_TOO_LARGE, "api.too-large");
    if (err == OK && jsontree_at(&call->input, call->body)->kind == JSONTREE_OBJECT) return true;
    return api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.not-json", WITH(offset, fault.offset),
                      WITH(reason, err == OK ? "it is another kind of value" : fault.reason));
}

/* A misspelled `dry_run` must not publish. */
static bool names_good(struct api_call *call, uint32_t object) {
    const struct jsontree *tree = &call->input;
    for (uint32_t each = jsontree_at(tree, object)->child; each != 0; each = jsontree_at(tree, each)->next) {
        const struct bytes name = jsontree_at(tree, each)->key;
        const struct api_field *field = field_named(call, name);
        if (!field || (field->place == API_IN_BODY) != (object == call->body))
            return api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.member-unknown", WITH(member, name));
    }
    return true;
}

bool api_input_read(struct api_call *call, struct bytes path_part) {
    const struct api_shape *shape = call->operation->in;
    if (jsontree_init(&call->input) != OK) return api_failed(call, &(struct link_end){.err = ERR_MEMORY});
    call->input.capacity_max = VALUES_MAX;
    if (!parameters_read(call, path_part) || !body_read(call)) return false;
    if (!names_good(call, call->parameters) || !names_good(call, call->body)) return false;
    for (const struct api_field *field = shape ? shape->fields : NULL; field && field->name; field++) {
        const struct jsontree_node *value = node_of(call, field);
        if (!value && !field->optional)
            return api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.member-missing", WITH(member, field->name));
        if (value && !(field->many ? list_good : value_good)(call, field, value)) return field_refuse(call, field);
    }
    return true;
}

/* --- reading it --- */

const struct jsontree_node *api_given(const struct api_call *call, const char *name) {
    const struct api_field *field = field_named(call, bytes_of_text(name));
    return field ? node_of(call, field) : NULL;
}

struct bytes api_text(const struct api_call *call, const char *name) {
    const struct jsontree_node *value = api_given(call, name);
    return value && value->text.size > 0 ? value->text : bytes_of("", 0);
}

bool api_flag(const struct api_call *call, const char *name) {
    const struct jsontree_node *value = api_given(call, name);
    return value && value->kind == JSONTREE_TRUE;
}

uint64_t api_number(const struct api_call *call, const char *name) {
    const struct api_field *field = field_named(call, bytes_of_text(name));
    const struct jsontree_node *value = field ? node_of(call, field) : NULL;
    uint64_t number;
    return value && number_read(&number, call, field, value->text) ? number : field ? field->usual : 0;
}

void api_input_members(const struct api_call *call, struct json_out *json) {
    const struct api_shape *shape = call->operation->in;
    for (const struct api_field *field = shape ? shape->fields : NULL; field && field->name; field++) {
        const struct jsontree_node *value = node_of(call, field);
        if (field->own || (!value && field->usual == 0)) continue;
        json_out_key(json, field->engine ? field->engine : field->name);
        if (value && field->many) {
            json_out_array(json);
            for (uint32_t each = value->child; each != 0; each = jsontree_at(&call->input, each)->next)
                json_out_string(json, jsontree_at(&call->input, each)->text);
            json_out_array_end(json);
        } else if (field->kind == API_FLAG) {
            json_out_bool(json, api_flag(call, field->name));
        } else if (field->kind == API_TEXT && (!field->word || field->spelled)) {
            json_out_string(json, api_text(call, field->name));
        } else {
            json_out_uint(json, api_number(call, field->name));
        }
    }
}
