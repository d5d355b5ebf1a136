/* web_offline: lists the offline recipients of a POST in a message for its sender. Pure. */
#ifndef NODE_WEB_OFFLINE_H
#define NODE_WEB_OFFLINE_H

#include "crypto/bytes.h"

#define WEB_OFFLINE_BYTES 400

/* Builds the message from ANSWER_AUDIENCE (node/control/protocol.h); "": no recipient is offline. Names that do not fit are
   counted. */
void web_offline(char out[static WEB_OFFLINE_BYTES], struct bytes audience);

#endif
