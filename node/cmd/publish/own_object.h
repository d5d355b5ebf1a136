/* own_object: an object of one of Comity's own STIX types, as a command makes it: an alert, a task, the copy of a request. */
#ifndef NODE_OWN_OBJECT_H
#define NODE_OWN_OBJECT_H

#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"
#include "node/formats/stix/message.h"
#include "node/formats/text/uuid.h"

/* Derives the UUID for an object that a command creates, from this agency's id, the object's text (`words`) and the time. */
enum outcome own_object_id(const struct invocation *invocation, struct bytes words, uint64_t now_ms,
                           char out[static UUID_CHARS + 1]) MUST_USE;
/* Checks --about, if it is given, so that a check of a person can find the subject. */
enum outcome own_object_about_check(const struct invocation *invocation) MUST_USE;
/* Begins the object with its type, its id and its timestamps. Further properties and json_out_object_end follow. */
void own_object_begin(struct json_out *json, const char *type, const char *uuid, uint64_t now_ms);
/* Writes a property into the JSON object that own_object_begin began, unless its value is empty or 0. */
void own_object_text(struct json_out *json, const char *key, const char *value);
void own_object_time(struct json_out *json, const char *key, uint64_t ms);
/* Publishes and frees the object. Unless `said` is null, prints that text followed by the object's id. */
enum outcome own_object_publish(const struct invocation *invocation, struct publish_task task, struct buf *object, const char *said,
                                const char *uuid) MUST_USE;
#endif
