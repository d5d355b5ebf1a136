/* follow_up: a request that names an earlier one between the same two agencies. It takes over that request's subject, unless it has
   its own, and with it the label and the restrictions. A request to produce data follows the one that preserved them, and has terms
   of its own. PROTOCOL.md 5.11 */
#ifndef NODE_FOLLOW_UP_H
#define NODE_FOLLOW_UP_H

#include "node/engine/sharing/inquiries/inquiry_row.h"

struct follow_up_room {
    uint8_t id[INQUIRY_ID_BYTES];
    uint8_t marks[MARKS_BYTES_MAX];
};

/* `row` is a new request whose `follows` is the id that a client has typed. It then points into `room`, and into the earlier
   request's row. An error comes with its message. */
enum err follow_up_take(struct engine *engine, struct client *client, struct inquiry_row *row, struct follow_up_room *room);

#endif
