/* commonplace: questions that many modules ask in the same words. */
#ifndef NODE_COMMONPLACE_H
#define NODE_COMMONPLACE_H

#include "node/engine/base/runtime/runtime.h"

/* For a struct records_cause: any row may give way to a new one. */
static inline bool records_any_may_go(const void *context, struct bytes value) {
    (void)context;
    (void)value;
    return true;
}

static inline bool agency_is_own(const struct engine *engine, const uint8_t *author) {
    return memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0;
}

#endif
