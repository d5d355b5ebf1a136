/* levels: one finished estimate of the sources' reliability, for each label (see SOURCES_ALL). */
#ifndef NODE_LEVELS_H
#define NODE_LEVELS_H

#include "node/assess/copies.h"
#include "node/engine/sharing/sources/reactions.h"
#include "node/engine/sharing/sources/sources.h"

struct levels {
    /* Null: the objects with this label add no evidence, so the estimate of the next lower label applies. */
    struct source_record *records[SOURCES_ALL + 1];
    size_t record_count;
    struct copies copies[SOURCES_ALL + 1];
    struct reactions reactions;
};

void levels_free(struct levels *levels);

/* For node/store/handover.h. `levels` is zero when it takes over, and also if that fails. */
void levels_hand_over(const struct levels *levels, struct handover *handover);
bool levels_take_over(struct levels *levels, struct handover *handover) MUST_USE;

#endif
