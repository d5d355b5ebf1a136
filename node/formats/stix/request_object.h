/* request_object: the copy of a request for information, which other agencies get as an ordinary object. Pure. */
#ifndef NODE_REQUEST_OBJECT_H
#define NODE_REQUEST_OBJECT_H

#include "node/formats/text/uuid.h"

#define REQUEST_OBJECT_TYPE     "x-comity-request"
#define REQUEST_OBJECT_ID_BYTES (sizeof REQUEST_OBJECT_TYPE + 2 + UUID_CHARS)
/* In a file or note that was made to answer a request: the id of the request's copy, whether or not one was sent. */
#define REQUEST_ANSWERED_KEY "x_comity_answers"

void request_object_uuid(char out[static UUID_CHARS + 1], const uint8_t request[static UUID_BYTES]);
/* The copy's id, in `room`, which ends with a null byte. */
struct bytes request_object_id_of(char room[static REQUEST_OBJECT_ID_BYTES], const uint8_t request[static UUID_BYTES]);
/* The same from the id of the request's item; empty for any other id. */
struct bytes request_object_id(char room[static REQUEST_OBJECT_ID_BYTES], struct bytes item_id);

#endif
