#include "node/formats/json/left_out_json.h"

#include "node/formats/json/document_map.h"

void left_out_json(struct json_out *json, const struct left_out *left) {
    json_out_key(json, "left_out");
    json_out_array(json);
    for (size_t i = 0; i < left->count; i++)
        json_out_map(json, KEY("reason", left->list[i].reason), KEY("count", left->list[i].count));
    json_out_array_end(json);
}
