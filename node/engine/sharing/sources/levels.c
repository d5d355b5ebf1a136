#include "node/engine/sharing/sources/levels.h"

#include "node/store/handover.h"

#include <stdlib.h>

void levels_free(struct levels *levels) {
    for (unsigned level = 0; level <= SOURCES_ALL; level++) {
        free(levels->records[level]);
        copies_free(&levels->copies[level]);
    }
    reactions_free(&levels->reactions);
    *levels = (struct levels){0};
}

struct counts {
    size_t records, copies[SOURCES_ALL + 1], reactions;
    unsigned estimated; /* a bit for each level that has records */
};

void levels_hand_over(const struct levels *levels, struct handover *handover) {
    struct counts counts = {.records = levels->record_count, .reactions = levels->reactions.count};
    for (unsigned level = 0; level <= SOURCES_ALL; level++) {
        counts.copies[level] = levels->copies[level].count;
        counts.estimated |= (levels->records[level] ? 1u : 0u) << level;
    }
    handover_put(handover, &counts, sizeof counts);
    for (unsigned level = 0; level <= SOURCES_ALL; level++) {
        if (levels->records[level]) handover_put(handover, levels->records[level], counts.records * sizeof(struct source_record));
        handover_put(handover, levels->copies[level].spans, counts.copies[level] * sizeof(struct copies_span));
    }
    handover_put(handover, levels->reactions.list, counts.reactions * sizeof(struct reaction));
}

bool levels_take_over(struct levels *levels, struct handover *handover) {
    struct counts counts;
    if (!handover_get(handover, &counts, sizeof counts)) return false;
    levels->record_count = counts.records;
    for (unsigned level = 0; level <= SOURCES_ALL; level++) {
        const size_t count = counts.copies[level];
        if (counts.estimated >> level & 1)
            levels->records[level] = handover_get_array(handover, counts.records, sizeof(struct source_record));
        levels->copies[level] = (struct copies){handover_get_array(handover, count, sizeof(struct copies_span)), count, count};
    }
    /* After one failure all reads fail, so the last tells of all. */
    struct reaction *reactions = handover_get_array(handover, counts.reactions, sizeof *reactions);
    levels->reactions = (struct reactions){.list = reactions, .count = counts.reactions, .capacity = counts.reactions};
    if (!reactions) levels_free(levels);
    return reactions != NULL;
}
