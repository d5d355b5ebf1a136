/* table_door: a command's connection, as the door of client/table_send.h. */
#ifndef NODE_CMD_TABLE_DOOR_H
#define NODE_CMD_TABLE_DOOR_H

#include "node/apps/victims/client/table_send.h"
#include "node/cmd/cli/client.h"

struct command_door {
    struct client client;
    enum outcome outcome; /* of the last request */
};

static inline bool command_door_ask(void *context, const struct link_question *question) {
    struct command_door *door = context;
    door->outcome = client_exchange(&door->client, question, question->part, question->context, nullptr);
    return door->outcome == OUTCOME_SUCCESS;
}

static inline enum outcome command_door_outcome(const struct command_door *door, enum err err) {
    return err == OK || err == ERR_CLOSED ? door->outcome
                                          : command_fail(door->client.invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

#endif
