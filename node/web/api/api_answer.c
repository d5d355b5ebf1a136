/* api_answer: what the engine has told becomes the answer of an operation, or its refusal. */
#include "node/web/api/api_call.h"

#include "node/client/freed.h"
#include "node/control/requests_api.h"
#include <sodium.h>
#include <stdio.h>
#include <string.h>

/* --- refusals --- */

static unsigned status_of(enum err err) {
    switch (err) {
    case ERR_NOT_FOUND: return MHD_HTTP_NOT_FOUND;
    case ERR_DENIED:
    case ERR_UNKNOWN_AUTHOR:
    case ERR_REVOKED:
    case ERR_UNCONFIRMED: return MHD_HTTP_FORBIDDEN;
    case ERR_EXISTS:
    case ERR_EXPIRED: return MHD_HTTP_CONFLICT;
    case ERR_TOO_BIG: return MHD_HTTP_CONTENT_TOO_LARGE;
    case ERR_TRUNCATED:
    case ERR_FORMAT:
    case ERR_RANGE:
    case ERR_SYNTAX:
    case ERR_UTF8:
    case ERR_LIMIT: return MHD_HTTP_UNPROCESSABLE_CONTENT;
    default: return MHD_HTTP_SERVICE_UNAVAILABLE;
    }
}

struct refusal *api_refusal(struct api_call *call, unsigned status) {
    call->status = status;
    return &call->refusal;
}

bool api_failed(struct api_call *call, const struct link_end *end) {
    /* The engine denies a correction that is no valid object, but no right is lacking. */
    const bool invalid = strcmp(refusal_id(&end->refusal, end->err), "correction.invalid") == 0;
    *api_refusal(call, status_of(invalid ? ERR_FORMAT : end->err)) = end->refusal;
    call->err = end->err;
    snprintf(call->why, sizeof call->why, "%s", end->why[0] ? end->why : err_text(end->err));
    return false;
}

/* --- answers --- */

#define KEPT_REST_BYTES 4096

struct writing {
    struct json_out json;
    const struct jsontree *tree;
    bool keeps; /* the answer is to be kept for a repeated write */
};

struct json_out api_told_reopen(struct buf *told) {
    if (told->size > 0) told->size--;
    return (struct json_out){told, true};
}

void api_cursor_put(struct json_out *json, struct bytes place) {
    char text[2 * API_CURSOR_BYTES] = "";
    if (place.size < API_CURSOR_BYTES)
        sodium_bin2base64(text, sizeof text, place.data, place.size, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
    json_out_text(json, text);
}

static void text_put(struct json_out *json, const struct api_field *field, struct bytes text) {
    const size_t start = json->out->size;
    json_out_string(json, text);
    for (size_t at = start; field->slug && at < json->out->size; at++)
        if (json->out->data[at] == ' ') json->out->data[at] = '-';
}

/* Where the engine has a text, the flag says whether there is one. */
static bool flag_of(const struct jsontree_node *value) {
    return value->kind == JSONTREE_STRING ? value->text.size > 0 : value->kind == JSONTREE_TRUE;
}

static void record_put(struct writing *writing, const struct api_shape *shape, uint32_t node);

/* `node` 0: the engine has told nothing. */
static void value_put(struct writing *writing, const struct api_field *field, uint32_t node) {
    static const struct jsontree_node nothing = {0};
    if (field->pick && node != 0) node = jsontree_member(writing->tree, node, bytes_of_text(field->pick));
    const struct jsontree_node *value = node != 0 ? jsontree_at(writing->tree, node) : &nothing;
    switch (field->kind) {
    case API_TEXT:
    case API_TIME: text_put(&writing->json, field, value->text); break;
    case API_NUMBER: json_out_raw(&writing->json, value->kind == JSONTREE_NUMBER ? value->text : bytes_of_text("0")); break;
    case API_FLAG: json_out_bool(&writing->json, flag_of(value)); break;
    case API_CURSOR: api_cursor_put(&writing->json, value->text); break;
    case API_RECORD: record_put(writing, field->of, node); break;
    case API_OBJECT: writing->json.out->failed = true; break; /* an operation with foreign JSON writes its answer itself */
    }
}

/* The engine says "none" with an empty text, a time of null, or a cursor of 0. */
static bool has_value(const struct api_field *field, const struct jsontree_node *value) {
    if (value->kind == JSONTREE_NULL || (value->kind == JSONTREE_STRING && value->text.size == 0)) return false;
    return field->kind != API_CURSOR || !bytes_equal_text(value->text, "0");
}

/* A kept answer has a limit, at which its lists end. The fields after them have room left. */
static bool item_kept(const struct writing *writing, const struct api_field *field, uint32_t item) {
    if (writing->json.out->size > ONCE_ANSWER_BYTES_MAX - KEPT_REST_BYTES) return false;
    if (!field->kept_with) return true;
    const uint32_t member = jsontree_member(writing->tree, item, bytes_of_text(field->kept_with));
    return member != 0 && has_value(field, jsontree_at(writing->tree, member));
}

/* The recursion is as deep as shapes are nested. */
static void record_put(struct writing *writing, const struct api_shape *shape, uint32_t node) {
    const struct jsontree *tree = writing->tree;
    json_out_object(&writing->json);
    for (const struct api_field *field = shape->fields; field->name; field++) {
        const struct bytes name = bytes_of_text(field->engine ? field->engine : field->name);
        const uint32_t member = node != 0 ? jsontree_member(tree, node, name) : 0;
        if (field->unkept && writing->keeps) continue;
        if (field->optional && (member == 0 || !has_value(field, jsontree_at(tree, member)))) continue;
        json_out_key(&writing->json, field->name);
        if (!field->many) {
            value_put(writing, field, member);
            continue;
        }
        json_out_array(&writing->json);
        for (uint32_t each = member != 0 ? jsontree_at(tree, member)->child : 0; each != 0; each = jsontree_at(tree, each)->next)
            if (!writing->keeps || item_kept(writing, field, each)) value_put(writing, field, each);
        json_out_array_end(&writing->json);
    }
    json_out_object_end(&writing->json);
}

void api_answer(struct api_call *call, struct bytes told) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    SCOPED struct buf more = {0};
    enum err err = jsontree_init(&tree);
    if (freed_lines().size > 0) {
        buf_put(&more, told);
        freed_add(&more);
        told = bytes_of_buf(&more);
    }
    if (err == OK) err = jsontree_add(&tree, told, &root, &fault);
    if (err == OK) record_put(&(struct writing){json_out_of(&call->out), &tree, false}, call->operation->out, root);
    if (err == OK && call->keyed) record_put(&(struct writing){json_out_of(&call->kept), &tree, true}, call->operation->out, root);
    if (err != OK || call->out.failed || call->kept.failed)
        (void)api_failed(call,
                         &(struct link_end){.err = ERR_INTERNAL, .why = "the node has answered, but its answer is unreadable"});
    jsontree_free(&tree);
}
