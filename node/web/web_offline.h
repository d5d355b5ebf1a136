/* web_offline: lists the offline recipients of a POST in a message for its sender. Pure. */
#ifndef NODE_WEB_OFFLINE_H
#define NODE_WEB_OFFLINE_H

#include "crypto/bytes.h"

#define WEB_OFFLINE_BYTES 400

/* Writes the message that tells a publisher which recipients are offline and will get the publication later; "": none is offline.
   `audience` is the body of ANSWER_AUDIENCE (node/control/protocol.h). Names that do not fit are given as a count. */
void web_offline(char out[static WEB_OFFLINE_BYTES], struct bytes audience);

#endif
