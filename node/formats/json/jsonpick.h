/* jsonpick: reads one member of a JSON object, with jsonwalk. A path is keys joined by dots, from the top level down:
   "extensions.x.event". It does not lead through lists. A text that jsonwalk refuses, or has no memory for, has no members.
   Pure.

   jsontree.h is for many members. */
#ifndef NODE_JSONPICK_H
#define NODE_JSONPICK_H

#include "crypto/bytes.h"

/* The string at `path`, decoded into `room`. Empty: there is none, or it is longer than `room_bytes`. */
struct bytes jsonpick_string(struct bytes text, const char *path, uint8_t *room, size_t room_bytes);

struct jsonpick_member {
    const char *key;
    uint8_t *room;
    size_t room_bytes;
    struct bytes string; /* the result, as jsonpick_string gives it */
};
/* Several strings of the object at `path`, in one parse. */
void jsonpick_strings(struct bytes text, const char *path, struct jsonpick_member *members, size_t count);

/* Is the member at `path` this string, or a list that has it as an element? */
bool jsonpick_has(struct bytes text, const char *path, const char *string);
/* The same for any string that fits. */
bool jsonpick_any(struct bytes text, const char *path, bool (*fits)(struct bytes string));
bool jsonpick_true(struct bytes text, const char *path);
bool jsonpick_exists(struct bytes text, const char *path);

/* A check that saves parsing most texts: false if no string of the text has these bytes, in any case. */
bool jsonpick_may_have(struct bytes text, struct bytes part);

#endif
