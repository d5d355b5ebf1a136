/* left_out_json: the account of what was left out, in a command's or the console's JSON. Pure. */
#ifndef NODE_LEFT_OUT_JSON_H
#define NODE_LEFT_OUT_JSON_H

#include "node/formats/json/json_out.h"
#include "node/formats/text/left_out.h"

/* Writes the member "left_out": [{"reason", "count"}...]. */
void left_out_json(struct json_out *json, const struct left_out *left);

#endif
