#include "gossip/core/lacking.h"

#include "crypto/bisect.h"
#include "gossip/records/limits.h"

#include <stdlib.h>
#include <string.h>

void lacking_free(struct lacking *lacking) {
    free(lacking->rows);
    *lacking = (struct lacking){0};
}

/* Index of the first lacking payload whose entry number is at least `seq`. */
static size_t row_at(const struct lacking *lacking, uint64_t seq) {
    return BISECT(i, 0, lacking->count, lacking->rows[i].seq < seq);
}

static bool room(struct lacking *lacking) {
    if (lacking->count < lacking->capacity) return true;
    size_t capacity = lacking->capacity ? 2 * lacking->capacity : 16;
    struct lacking_row *grown = capacity <= LIMIT_LACKING_PER_LOG ? reallocarray(lacking->rows, capacity, sizeof *grown) : NULL;
    if (grown) {
        lacking->rows = grown;
        lacking->capacity = capacity;
    }
    return grown != NULL;
}

bool lacking_add(struct lacking *lacking, const struct lacking_row *row) {
    size_t at = row_at(lacking, row->seq);
    if (at < lacking->count && lacking->rows[at].seq == row->seq) {
        lacking->rows[at] = *row;
        return false;
    }
    if (!room(lacking)) {
        if (lacking->more_from == 0 || row->seq < lacking->more_from) lacking->more_from = row->seq;
        return false;
    }
    memmove(lacking->rows + at + 1, lacking->rows + at, (lacking->count - at) * sizeof *lacking->rows);
    lacking->rows[at] = *row;
    lacking->count++;
    return true;
}

uint8_t lacking_remove(struct lacking *lacking, uint64_t seq) {
    size_t at = row_at(lacking, seq);
    if (at == lacking->count || lacking->rows[at].seq != seq) return 0;
    uint8_t why = lacking->rows[at].why;
    lacking->count--;
    memmove(lacking->rows + at, lacking->rows + at + 1, (lacking->count - at) * sizeof *lacking->rows);
    return why;
}

void lacking_prune(struct lacking *lacking, uint64_t now_ms, uint64_t seq) {
    size_t kept = 0;
    for (size_t i = 0; i < lacking->count; i++)
        if (lacking->rows[i].expires_ms > now_ms && (seq == 0 || lacking->rows[i].seq < seq))
            lacking->rows[kept++] = lacking->rows[i];
    lacking->count = kept;
}

void lacking_sums(const struct lacking *lacking, uint64_t now_ms, bool author, uint64_t sums[static LACK_KINDS]) {
    memset(sums, 0, LACK_KINDS * sizeof *sums);
    for (size_t i = 0; i < lacking->count; i++) {
        const struct lacking_row *row = &lacking->rows[i];
        if (row->expires_ms > now_ms && row->why < LACK_KINDS && (author || !row->closed)) sums[row->why]++;
    }
}
