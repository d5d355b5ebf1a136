#include "gossip/core/clocks.h"

#include <stdlib.h>
#include <string.h>

void clocks_record(struct clocks *clocks, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t clock_ms,
                   uint64_t monotonic_ms) {
    struct clocks_report *word = NULL, *oldest = NULL;
    for (size_t i = 0; i < clocks->word_count && !word; i++) {
        struct clocks_report *each = &clocks->words[i];
        if (memcmp(each->agency_id, agency_id, AGENCY_ID_BYTES) == 0) word = each;
        if (!oldest || each->heard_ms < oldest->heard_ms) oldest = each;
    }
    if (!word) word = clocks->word_count < CLOCKS_WORDS_MAX ? &clocks->words[clocks->word_count++] : oldest;
    memcpy(word->agency_id, agency_id, AGENCY_ID_BYTES);
    word->heard_ms = monotonic_ms;
    word->apart_ms = (int64_t)clock_ms - (int64_t)monotonic_ms;
}

void clocks_resume(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, bool by_person) {
    if (clocks_jumped(clocks, clock_ms, monotonic_ms)) return;
    clocks->settled = true;
    clocks->by_person = clocks->by_person || by_person;
}

void clocks_vouch(struct clocks *clocks) { clocks->by_person = true; }

bool clocks_jumped(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms) {
    return !clocks_alike((int64_t)clock_ms - (int64_t)monotonic_ms - clocks->anchor_ms);
}

/* Compares the wall clock with the monotonic clock. If the wall clock was set, its earlier confirmation is dropped. */
static void steady_look(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms) {
    clocks->apart_ms = (int64_t)clock_ms - (int64_t)monotonic_ms;
    if (clocks->steady_ms == 0) clocks->steady_ms = monotonic_ms;
    if (clocks->begun && !clocks_jumped(clocks, clock_ms, monotonic_ms)) return;
    clocks->settled = clocks->by_person = false;
    clocks->begun = true;
    clocks->anchor_ms = clocks->apart_ms;
    clocks->steady_ms = monotonic_ms;
}

bool clocks_report_ahead(const struct clocks *clocks, const struct clocks_report *word, int64_t *ahead_ms) {
    *ahead_ms = word->apart_ms - clocks->apart_ms;
    return clocks->looked_ms - word->heard_ms <= CLOCKS_WORD_MS;
}

static int compare(const void *a, const void *b) {
    int64_t left = *(const int64_t *)a, right = *(const int64_t *)b;
    return (left > right) - (left < right);
}

/* Computes the median of the times that partners reported. If their number is even, it takes the middle value that is nearer to
   this node's clock. */
static void words_look(struct clocks *clocks) {
    int64_t ahead_ms[CLOCKS_WORDS_MAX];
    clocks->told = clocks->differ = 0;
    clocks->partners_ms = 0;
    for (size_t i = 0; i < clocks->word_count; i++) {
        if (!clocks_report_ahead(clocks, &clocks->words[i], &ahead_ms[clocks->told])) continue;
        clocks->differ += !clocks_alike(ahead_ms[clocks->told]);
        clocks->told++;
    }
    if (clocks->told == 0) return;
    qsort(ahead_ms, clocks->told, sizeof *ahead_ms, compare);
    int64_t low = ahead_ms[(clocks->told - 1) / 2], high = ahead_ms[clocks->told / 2];
    clocks->partners_ms = llabs(low) <= llabs(high) ? low : high;
}

bool clocks_evaluate(struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms, size_t partners) {
    uint64_t since_ms = clocks->looked_ms ? monotonic_ms - clocks->looked_ms : 0;
    clocks->looked_ms = monotonic_ms;
    steady_look(clocks, clock_ms, monotonic_ms);
    words_look(clocks);
    clocks->known = clocks->told > 0 && clocks->told >= (partners < CLOCKS_QUORUM ? partners : CLOCKS_QUORUM);
    bool agreed = clocks->known && clocks_alike(clocks->partners_ms);
    /* Our clock is outvoted only if at least two partners and the median disagree with it. So a single partner cannot keep it
       unconfirmed for ever, or undo its confirmation. */
    bool outvoted = clocks->differ > 1 && !clocks_alike(clocks->partners_ms);
    clocks->why = clocks->known || outvoted ? CLOCKS_APART : CLOCKS_SILENT;
    if (!outvoted && clocks->settled) clocks->why = CLOCKS_SETTLED;
    if (!outvoted && monotonic_ms - clocks->steady_ms >= CLOCKS_ALONE_MS) clocks->why = CLOCKS_STEADY;
    if (agreed) clocks->why = CLOCKS_AGREED;
    if (clocks->by_person) clocks->why = CLOCKS_BY_PERSON;
    clocks->confirmed = clocks->why >= CLOCKS_AGREED;
    clocks->settled = clocks->settled || clocks->confirmed;
    clocks->waited_ms = clocks->confirmed ? 0 : clocks->waited_ms + since_ms;
    return clocks->confirmed;
}

uint64_t clocks_erase_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms) {
    if (clocks_jumped(clocks, clock_ms, monotonic_ms)) return 0;
    if (clocks->confirmed) return clock_ms;
    if (clocks->waited_ms < CLOCKS_LAW_MS) return 0;
    /* This node's clock is unconfirmed, and at least two partners disagree with it. Choose the time by which expired objects are
       erased: the partners' median if three or more reported a time; if only two did, the earlier of the partners' time and
       ours. */
    bool theirs = clocks->told >= CLOCKS_QUORUM || clocks->partners_ms < 0;
    return theirs ? clock_ms + (uint64_t)clocks->partners_ms : clock_ms;
}

uint64_t clocks_earliest_ms(const struct clocks *clocks, uint64_t clock_ms, uint64_t monotonic_ms) {
    uint64_t erase_ms = clocks_erase_ms(clocks, clock_ms, monotonic_ms);
    int64_t least_ms = 0, ahead_ms;
    if (erase_ms != 0) return erase_ms;
    if (monotonic_ms - clocks->steady_ms < CLOCKS_TELL_MS) return 0;
    for (size_t i = 0; i < clocks->word_count; i++)
        if (clocks_report_ahead(clocks, &clocks->words[i], &ahead_ms) && ahead_ms < least_ms) least_ms = ahead_ms;
    return clock_ms + (uint64_t)least_ms;
}

uint64_t clocks_best_ms(const struct clocks *clocks, uint64_t clock_ms) {
    return clocks->confirmed || clocks->told == 0 ? clock_ms : clock_ms + (uint64_t)clocks->partners_ms;
}

uint64_t clocks_date_ms(const struct clocks *clocks, uint64_t clock_ms) {
    if (clocks->confirmed || (clocks->told > 0 && clocks_alike(clocks->partners_ms))) return clock_ms;
    return clocks->known ? clock_ms + (uint64_t)clocks->partners_ms : 0;
}

uint64_t clocks_renew_ms(const struct clocks *clocks, const struct agency_node *node, uint64_t clock_ms) {
    /* Date the new certificate by the best estimate of the time, even if that rests on a single partner's report. A wrong date
       locks nobody out, because the node's earlier certificates stay valid. */
    uint64_t now_ms = clocks_best_ms(clocks, clock_ms);
    const struct agency_term term = agency_node_term(node, now_ms);
    /* This node has a valid certificate, but its newest one is wrongly dated. Peers of the first release look only at the newest
       certificate, so a new one must be issued now. */
    if (agency_node_valid(node, now_ms) && term.not_before_ms != node->not_before_ms) return now_ms;
    uint64_t left_ms = clocks->confirmed ? CLOCKS_RENEW_MS : clocks->told > 0 ? CLOCKS_LATE_MS : 0;
    return term.not_after_ms <= now_ms + left_ms ? now_ms : 0;
}
