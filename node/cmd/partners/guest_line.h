/* guest_line: the connection of `comity join` to the node that invites (gossip/statements/invitation.h). It reconnects after a
   break. */
#ifndef NODE_GUEST_LINE_H
#define NODE_GUEST_LINE_H

#include "gossip/statements/invitation.h"
#include "node/curve/curve_socket.h"

struct guest_line {
    struct curve_socket socket, monitor;
    const struct invitation_code *code;
    const struct invitation_keys *keys;
    struct buf heard; /* the last message received: its views point into this buffer */
    char problem[512];
};

void guest_line_start(struct guest_line *line, const struct invitation_code *code, const struct invitation_keys *keys);
void guest_line_end(struct guest_line *line);

/* ERR_NOT_FOUND: the name or address does not answer; ERR_KEY: a node answers, and does not know the code. `problem` says what to
   do. */
enum err guest_line_open(struct guest_line *line) MUST_USE;
/* ERR_CLOSED: the connection broke. */
enum err guest_line_say(struct guest_line *line, struct invitation_message *message) MUST_USE;
/* ERR_TIMEOUT, ERR_CLOSED, and what invitation_read returns. */
enum err guest_line_hear(struct guest_line *line, struct invitation_message *out, unsigned timeout_ms) MUST_USE;

#endif
