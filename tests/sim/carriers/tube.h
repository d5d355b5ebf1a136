/* tube: what the network process does with a pipe (node/net/net_pipe.c), for the simulator and for tests/world: a greeting each
   way, then messages in numbered boxes, as a stream of bytes within the pipe's window. Like CURVE, it notices each byte that was
   changed, left out or repeated. Its key is no secret, since no test attacks it. */
#ifndef TESTS_SIM_TUBE_H
#define TESTS_SIM_TUBE_H

#include "crypto/agency.h"
#include "crypto/random.h"

#define TUBE_GREETING_BYTES 16

struct tube {
    bool calls, up, broken;
    uint8_t keys[2][CURVE_KEY_BYTES], greetings[2][TUBE_GREETING_BYTES]; /* of the caller, and of the callee */
    struct buf out, in;
    struct buf sizes;                     /* of the messages that are not reported as sent yet */
    uint64_t boxed, opened;               /* messages */
    uint64_t sent, taken, received, told; /* bytes */
    uint64_t reported;                    /* bytes of the stream up to the last message that was reported as sent */
};

void tube_open(struct tube *tube, bool calls, const uint8_t *own_key, const uint8_t *other_key, struct random *random);
void tube_free(struct tube *tube);
void tube_send(struct tube *tube, struct bytes message);
void tube_take(struct tube *tube, uint64_t taken, struct bytes data); /* what a PIPE has brought */

enum tube_news {
    TUBE_QUIET,
    TUBE_BROKEN,
    TUBE_UP,
    TUBE_MESSAGE, /* in `data` */
    TUBE_PIECE,   /* for a PIPE: `number` bytes were received, and `data` */
    TUBE_SENT     /* a message of `number` bytes has left */
};
enum tube_news tube_next(struct tube *tube, uint64_t *number, struct buf *data);

#endif
