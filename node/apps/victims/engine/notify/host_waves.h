/* host_waves: "notify wave" counts the hosts that have a problem, and "notify hosts" lists them. Both survey the index in turns
   (host_survey.h), and store nothing. Only rows of a sender for which this agency vouches count. */
#ifndef NODE_HOST_WAVES_H
#define NODE_HOST_WAVES_H

#include "node/engine/base/runtime/state.h"

struct host_question {
    struct waving *waving; /* null: none is under way */
};
CLIENT_STATE(host_question);
void host_waves_left(struct engine *engine, struct client *client);

#endif
