#include "node/assess/conduct.h"

#include <math.h>
#include <stdlib.h>

#define ROUNDING 0.01
/* a report counts as false only if the sources that deny it outweigh those that confirm it by more than this factor */
#define OUTNUMBERS 2
#define SAME       0.5f

static float same(const struct reliability *estimate, uint32_t one, uint32_t other) {
    return estimate->same[(size_t)one * estimate->votes.source_count + other];
}

/* --- the weight of each source's votes against the judged source --- */

/* True if another source, which is independent of the source that cast `vote`, votes the same way on the same claim. `from` and
   `to` are the index range of that claim's votes. */
static bool seconded(const struct reliability *estimate, size_t vote, size_t from, size_t to) {
    const struct vote *votes = estimate->votes.list;
    for (size_t i = from; i < to; i++)
        if (votes[i].source != votes[vote].source && votes[i].yes == votes[vote].yes &&
            same(estimate, votes[i].source, votes[vote].source) < SAME)
            return true;
    return false;
}

/* Counts, for each source, its votes that agree with the estimated truth and that an independent source confirms. Claims on which
   the source under suspicion of false reports (conduct->accused) also voted are left out. */
static void confirmed_count(const struct conduct *conduct, double *confirmed) {
    const struct reliability *estimate = conduct->estimate;
    for (uint32_t claim = 0; claim < estimate->votes.claim_count; claim++) {
        size_t from = estimate->firsts[claim], to = estimate->firsts[claim + 1];
        bool silent = true;
        for (size_t i = from; i < to; i++) silent = silent && estimate->votes.list[i].source != conduct->accused;
        for (size_t i = from; silent && i < to; i++)
            if (estimate->votes.list[i].yes == (estimate->truth[claim] > 0.5) && seconded(estimate, i, from, to))
                confirmed[estimate->votes.list[i].source] += conduct->sampled;
    }
}

/* Weighs the sources that contradict a source under suspicion of false reports. Allocates *parts, with a weight from 0 to 1 for
   each source: the number of its confirmed votes on other values, divided by the number of its votes against the suspect's values,
   and at most 1. False if out of memory. */
static bool parts_make(const struct conduct *conduct, double **parts) {
    size_t sources = conduct->estimate->votes.source_count;
    double *confirmed = *parts = calloc(2 * sources + 1, sizeof **parts), *against = confirmed + sources;
    if (!confirmed) return false;
    confirmed_count(conduct, confirmed);
    for (size_t i = 0; i < conduct->vote_count; i++) against[conduct->votes[i].source] += !conduct->votes[i].yes;
    for (size_t i = 0; i < sources; i++) confirmed[i] = against[i] > 0 ? fmin(1, confirmed[i] / against[i]) : 1;
    return true;
}

/* --- single claims --- */

/* Returns the weight, from 0 to 1, of one vote on a claim. Sources that copy each other and vote the same way share the weight of a
   single vote. A vote also weighs less the more its source depends on the source whose reports are being judged. */
static double voice_of(const struct conduct *conduct, size_t from, size_t to, size_t vote) {
    const struct vote *votes = conduct->votes;
    double voices = 1;
    for (size_t i = from; i < to; i++)
        if (i != vote && votes[i].yes == votes[vote].yes)
            voices += (double)same(conduct->estimate, votes[vote].source, votes[i].source);
    return (1 - (double)same(conduct->estimate, conduct->accused, votes[vote].source)) / voices;
}

static bool claim_false(const struct conduct *conduct, const double *parts, size_t from, size_t to) {
    double against = 0, support = 0, odds = 0;
    for (size_t i = from; i < to; i++) {
        const struct vote *vote = &conduct->votes[i];
        const struct reliability_source *record = &conduct->estimate->sources[vote->source];
        double weight = rating_standing(record->rating) * (vote->yes ? record->yes : record->no);
        if (vote->source == conduct->own && !vote->yes) return true;
        if (vote->source == conduct->accused || weight <= 0) continue;
        double voice = voice_of(conduct, from, to, i) * (vote->yes ? 1 : parts[vote->source]);
        odds += vote->yes ? voice * weight : -voice * weight;
        *(vote->yes ? &support : &against) += voice;
    }
    return odds < 0 && against > OUTNUMBERS * support && against + ROUNDING >= conduct->voices;
}

bool conduct_judge(const struct conduct *conduct, void (*found)(void *context, uint32_t claim), void *context) {
    const struct vote *votes = conduct->votes;
    double *parts;
    if (!parts_make(conduct, &parts)) return false;
    for (size_t from = 0, to; from < conduct->vote_count; from = to) {
        for (to = from; to < conduct->vote_count && votes[to].claim == votes[from].claim;) to++;
        if (claim_false(conduct, parts, from, to)) found(context, votes[from].claim);
    }
    free(parts);
    return true;
}
