/* The requests about offers to a community. */
#include "node/engine/runtime/request_answers.h"

#define UNKNOWN(name)                                                                                                              \
    enum err name(struct engine *engine, struct client *client, const struct frame *frame) {                                       \
        return (void)engine, (void)client, (void)frame, ERR_VERSION;                                                               \
    }
UNKNOWN(offer_ask)
UNKNOWN(offer_ask_count)
UNKNOWN(offer_ask_withdraw)
UNKNOWN(community_ask)
UNKNOWN(community_ask_answers)
