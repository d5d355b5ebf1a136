/* topic_head: the first fields of a row about a topic that this agency settles with another agency
   (node/engine/sharing/topic.h). */
#ifndef NODE_TOPIC_HEAD_H
#define NODE_TOPIC_HEAD_H

#include "crypto/agency.h"

struct topic_head {
    bool of_us;                     /* true: the other agency made the request; false: this agency did */
    unsigned state;                 /* the exchange's current state; each kind of exchange defines its own values */
    uint8_t other[AGENCY_ID_BYTES]; /* the other agency */
    uint64_t at_ms;                 /* when `state` was declared */
};

#endif
