/* log_json: one log line as a JSON object: ts, level, role, event (if the line has one), the event's fields, text. Pure.
   The input is either already escaped for the log or the node's own text, so only quotes and backslashes need escaping. */
#ifndef NODE_LOG_JSON_H
#define NODE_LOG_JSON_H

#include "node/base/log_event.h"

struct log_json {
    const char *when, *role, *level;
    const char *event; /* null: none */
    const struct log_field *fields;
    const char *text; /* out of log_escape */
    bool cut;         /* the text was longer */
};

/* Always a whole object with a line end, of at most out_bytes (at least 512): text and fields are cut where it gets too long.
   Returns its length. */
size_t log_json(char *out, size_t out_bytes, const struct log_json *line);

#endif
