#include "node/engine/holdings/objects/standing.h"

#include <string.h>

/* --- ends --- */

static bool lifts(const struct end *lift, const struct end *end) {
    return lift->kind == (end->kind == END_IMPLIED ? END_ALONE : END_AGAIN) && end->at_ms <= lift->at_ms;
}

static bool is_lift(const struct end *end) { return end->kind == END_AGAIN || end->kind == END_ALONE; }

bool standing_in_force(struct ends ends, const struct end *end) {
    for (size_t i = 0; i < ends.count; i++)
        if (lifts(&ends.list[i], end)) return false;
    return !is_lift(end);
}

static bool reaches(const struct end *end, uint64_t modified_ms, uint64_t written_ms) {
    return modified_ms < end->modified_ms || (modified_ms == end->modified_ms && written_ms <= end->written_ms);
}

static bool spares(const struct end *end, uint64_t modified_ms) {
    return end->spared != TLP_NONE && modified_ms == end->modified_ms;
}

static bool bars(const struct end *end) { return end->kind != END_DROPPED && end->kind != END_IMPLIED && end->kind != END_LEFT; }

static bool covers(struct ends ends, const struct end *end, const struct version *version, bool by_author) {
    if (is_lift(end) || end->kind == END_UNSEEN || !reaches(end, version->modified_ms, version->written_ms)) return false;
    if (spares(end, version->modified_ms) && version->tlp == end->spared) return false;
    if (end->at_ms == END_UNDATED && version->written_ms != END_ALL) return false;
    /* Only the author itself can bring back what an expired version had replaced. */
    const bool stale = version->passed_on && end->kind == END_EXPIRED && version->modified_ms < end->modified_ms;
    if (standing_in_force(ends, end)) return version->written_ms < end->at_ms || stale || (by_author && bars(end));
    if (end->kind == END_IMPLIED) return false;
    /* What was written before the end stays ended. The clock of the node that lifted it may be behind. */
    for (size_t i = 0; i < ends.count; i++)
        if (lifts(&ends.list[i], end) && version->written_ms >= ends.list[i].written_ms) return false;
    return version->written_ms < end->at_ms;
}

bool standing_ended(struct ends ends, const struct version *version) {
    for (size_t i = 0; i < ends.count; i++)
        if (covers(ends, &ends.list[i], version, false)) return true;
    return ends.err != OK;
}

static unsigned precedence(const struct end *end) { return end->kind == END_ERASED ? 0 : end->kind; }

const struct end *standing_removal(struct ends ends, const struct version *version, bool by_author) {
    const struct end *found = NULL;
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++)
        if (end->kind != END_IMPLIED && covers(ends, end, version, by_author) && (!found || precedence(end) < precedence(found)))
            found = end;
    return found;
}

enum end_kind standing_due(struct ends ends, const struct version *version) {
    bool meant = false, erased = false;
    for (const struct end *end = ends.list; end < ends.list + ends.count; end++) {
        if (!standing_in_force(ends, end) || version->written_ms >= end->at_ms) continue;
        meant |= end->kind == END_UNSEEN;
        erased |= end->kind == END_ERASED;
    }
    if (!meant || version->passed_on || standing_removal(ends, version, false)) return 0;
    return erased ? END_ERASED : END_RECALLED;
}

bool standing_includes(const struct end *end, const struct end *other) {
    if (end->kind != other->kind || end->at_ms < other->at_ms || (other->said != 0 && other->said != end->said)) return false;
    if (end->kind == END_AGAIN) return end->written_ms <= other->written_ms;
    if (spares(end, other->modified_ms) && other->spared != end->spared) return false;
    return reaches(end, other->modified_ms, other->written_ms);
}

/* --- versions --- */

static bool same_rank(const struct version *a, const struct version *b) {
    return a->modified_ms == b->modified_ms && a->passed_on == b->passed_on;
}

static bool ranks_above(const struct version *a, const struct version *b) {
    return a->modified_ms != b->modified_ms ? a->modified_ms > b->modified_ms : b->passed_on && !a->passed_on;
}

/* Within one log the numbers decide, whatever that node's clock said. */
static bool follows_in_log(const struct version *a, const struct version *b) {
    return memcmp(a->node_id, b->node_id, NODE_ID_BYTES) == 0 && (a->seq != b->seq ? a->seq > b->seq : a->index > b->index);
}

/* Of the last versions of two logs. */
static bool beats(const struct version *a, const struct version *b) {
    if (a->written_ms != b->written_ms) return a->written_ms > b->written_ms;
    if (a->tlp != b->tlp) return a->tlp > b->tlp;
    return memcmp(a->node_id, b->node_id, NODE_ID_BYTES) > 0;
}

/* Callers list versions roughly in the order of their logs, so the search for a later one starts right behind. */
static bool last_of_its_log(struct ends ends, const struct version *versions, size_t count, size_t at) {
    for (size_t step = 1; step < count; step++) {
        const struct version *other = &versions[(at + step) % count];
        if (same_rank(other, &versions[at]) && follows_in_log(other, &versions[at]) && !standing_ended(ends, other)) return false;
    }
    return true;
}

/* The last version of the rank of `like`; SIZE_MAX: there is none. */
static size_t last_of_rank(struct ends ends, const struct version *versions, size_t count, const struct version *like) {
    size_t best = SIZE_MAX;
    for (size_t i = 0; i < count; i++) {
        if (!same_rank(&versions[i], like) || standing_ended(ends, &versions[i])) continue;
        if (last_of_its_log(ends, versions, count, i) && (best == SIZE_MAX || beats(&versions[i], &versions[best]))) best = i;
    }
    return best;
}

static bool tightens(const struct version *a, const struct version *b) {
    const bool one_log = memcmp(a->node_id, b->node_id, NODE_ID_BYTES) == 0;
    return a->tlp > b->tlp && (one_log ? follows_in_log(a, b) : beats(a, b));
}

size_t standing_current(struct ends ends, const struct version *versions, size_t count) {
    size_t top = SIZE_MAX;
    for (size_t i = count; i-- > 0;)
        if ((top == SIZE_MAX || ranks_above(&versions[i], &versions[top])) && !standing_ended(ends, &versions[i])) top = i;
    if (top == SIZE_MAX) return top;
    const struct version second_hand = {.modified_ms = versions[top].modified_ms, .passed_on = true};
    const size_t best = last_of_rank(ends, versions, count, &versions[top]),
                 passed = last_of_rank(ends, versions, count, &second_hand);
    return passed != SIZE_MAX && tightens(&versions[passed], &versions[best]) ? passed : best;
}
