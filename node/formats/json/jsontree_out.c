#include "node/formats/json/jsontree_out.h"

void jsontree_key_out(struct json_out *json, struct bytes key) {
    json_out_string(json, key);
    buf_put_u8(json->out, ':');
    json->comma = false;
}

void jsontree_out(struct json_out *json, const struct jsontree *tree, uint32_t node) {
    const struct jsontree_node *value = jsontree_at(tree, node);
    const bool object = value->kind == JSONTREE_OBJECT;
    switch (value->kind) {
    case JSONTREE_NULL: json_out_null(json); break;
    case JSONTREE_FALSE:
    case JSONTREE_TRUE: json_out_bool(json, value->kind == JSONTREE_TRUE); break;
    case JSONTREE_NUMBER: json_out_raw(json, value->text); break;
    case JSONTREE_STRING: json_out_string(json, value->text); break;
    case JSONTREE_ARRAY:
    case JSONTREE_OBJECT:
        (object ? json_out_object : json_out_array)(json);
        JSONTREE_EACH (child, tree, node) (object ? jsontree_member_out : jsontree_out)(json, tree, child);
        (object ? json_out_object_end : json_out_array_end)(json);
    }
}

void jsontree_member_out(struct json_out *json, const struct jsontree *tree, uint32_t node) {
    jsontree_key_out(json, jsontree_at(tree, node)->key);
    jsontree_out(json, tree, node);
}
