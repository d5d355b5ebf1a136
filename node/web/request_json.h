/* request_json: builds a request of the control socket from its name and a JSON object, so that the console's pages make the
   same requests as commands do. The object's keys are the members of the request's body (requests.h). A missing member is empty
   or zero, and the verb is filled in. Enums are numbers, lists are arrays, and records are objects. Binary data is a text, or
   {"hex": "..."}; ids of a fixed size are hexadecimal. The engine decides whether the asker may make the request. */
#ifndef NODE_REQUEST_JSON_H
#define NODE_REQUEST_JSON_H

#include "node/control/frame.h"

#define REQUEST_JSON_PROBLEM_BYTES 160

struct request_json {
    enum frame_type type;
    struct buf body;
    char problem[REQUEST_JSON_PROBLEM_BYTES]; /* after an error: what is wrong, and in which member */
};

/* Empty `json` stands for {}. ERR_NOT_FOUND: no request with a table of fields has this name. ERR_SYNTAX, ERR_FORMAT, ERR_RANGE,
   ERR_MEMORY. The caller frees out->body, also after an error. */
enum err request_json_read(struct request_json *out, struct bytes name, struct bytes json);
/* Does the request of this name change anything? */
bool request_json_changes(struct bytes name);

#endif
