/* gets_option: --gets, which `comity token` and `comity client` share. */
#ifndef NODE_GETS_OPTION_H
#define NODE_GETS_OPTION_H

#include "node/access/gets.h"
#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"

#define GETS_OPTION                                                                                                                \
    { "gets", "KIND,...", "what it gets only by name: " GETS_WORDS "; or none, the default", "add, change" }

/* Leaves *gets as it is without the option. */
enum outcome gets_option(const struct invocation *invocation, unsigned *gets) MUST_USE;
/* For `list`: the member "gets", and the end of a line. */
void gets_member(struct json_out *json, unsigned gets);
void gets_column(struct buf *out, unsigned gets);

#endif
