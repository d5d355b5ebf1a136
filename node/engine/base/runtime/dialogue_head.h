/* dialogue_head: the first fields of every stored row that tracks an exchange with another agency, such as a request for
   information or for a permission: the other agency, who asked, and the exchange's state
   (node/engine/sharing/exchange/dialogue.h). */
#ifndef NODE_DIALOGUE_HEAD_H
#define NODE_DIALOGUE_HEAD_H

#include "crypto/agency.h"

struct dialogue_head {
    bool of_us;     /* true: the other agency made the request; false: this agency did */
    unsigned state; /* the exchange's current state; each kind of exchange defines its own values */
    /* id of the other agency in this exchange between two agencies, such as a request and its answer */
    uint8_t other[AGENCY_ID_BYTES];
    uint64_t at_ms; /* when the exchange was put into its current state */
};

#endif
