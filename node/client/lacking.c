#include "node/client/lacking.h"

static thread_local struct listener {
    lacking_tell *tell;
    const void *context;
    bool heard;
} listener;

void lacking_listen(lacking_tell *tell, const void *context) { listener = (struct listener){tell, context, false}; }

void lacking_note(void) {
    if (!listener.heard && listener.tell) listener.tell(listener.context);
    listener.heard = true;
}

bool lacking_heard(void) { return listener.heard; }
