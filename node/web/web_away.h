/* web_away: lists the offline recipients of a POST in a message for its sender. Pure. */
#ifndef NODE_WEB_AWAY_H
#define NODE_WEB_AWAY_H

#include "crypto/bytes.h"

#define WEB_AWAY_BYTES 400

/* Builds the message from ANSWER_AUDIENCE (node/control/protocol.h); "": no recipient is offline. Names that do not fit are
   counted. */
void web_away(char out[static WEB_AWAY_BYTES], struct bytes audience);

#endif
