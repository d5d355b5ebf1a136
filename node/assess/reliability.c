#include "node/assess/reliability.h"

#include <math.h>
#include <stdlib.h>

/* Expectation-maximisation in the manner of Dawid and Skene, with these changes. A vote is judged by the votes of other sources,
   never by itself. A new source starts with the rates of a coin toss, and evidence moves each rate away from that. Dependent
   sources share one vote: a source that copies another repeats its errors more often than chance explains, and a faction votes
   together on the claims that divide all sources. A source has a second record for votes cast together with its faction ("bloc" in
   the code), so that a good reputation earned elsewhere does not help there. */

#define ROUNDS 12
#define COIN   1.0  /* prior for a new source: this many right and this many wrong votes */
#define COMMON 10.0 /* weight, in votes, of the prior that a source errs equally on true and false claims */
/* weight, in votes, of the prior that a source is as reliable when it votes with its faction as when it votes alone */
#define USUAL       6.0
#define WEIGHT_MAX  3.0 /* cap on a vote's log odds: 95 % certain, whatever the source's record */
#define PRIOR_MAX   3.0 /* cap on the prior log odds: that most claims are true says little about a single claim */
#define PRIOR_VOTES 10.0
#define SAME_FROM   2.0 /* standard deviations from which two sources start to count as dependent */
#define SAME_FULL   4.0
#define GATHERS     0.2 /* fraction of a faction (sources that vote together) that may vote alike on a claim by chance */
#define GATHERED    0.5 /* if this fraction of a faction votes alike on a claim, it fully counts as voting together */
#define BLOC_LEAST  3.0 /* two sources must agree on this many claims before they can count as a faction */
/* share of a source's rate of disputed claims that counts as normal for it; the rest may be due to collusion */
#define HABIT      0.8
#define CALM_LEAST 5.0 /* undisputed claims that a source must vote on before we trust its normal rate of disputed ones */
#define HARD       1.5 /* some claims are harder than others: independent sources err together this much more often */

enum { RIGHT_YES, WRONG_NO, RIGHT_NO, WRONG_YES, COUNTS };

/* The outcomes of a source's votes, and the weight of its next vote. */
struct record {
    double counts[COUNTS], error, yes, no;
};

struct work {
    struct reliability *out;
    double *weights; /* each vote's effective weight: signed, and shared among dependent sources */
    /* for each vote: how much of its source's faction (sources that vote together) voted on this claim, 0 to 1 */
    double *gathered;
    struct record *records; /* two track records for each source: when it votes alone, and when it votes with its faction */
    float *together;        /* for each pair of sources, lower number first: how often they voted the same way */
    float *disputed;        /* for each pair of sources: how disputed the claims are on which they voted the same way */
    /* for each pair of sources: how strongly they vote as a faction, 0 to 1; derived from `together` and `disputed` */
    float *blocs;
    float *errors;    /* for each pair of sources: the votes that both cast and that others contradict */
    float *by_chance; /* for each pair of sources: how many wrong votes they would share if they were independent */
};

static double chance(double odds) { return 1 / (1 + exp(-odds)); }
static double bounded(double value, double most) { return value > most ? most : value < -most ? -most : value; }

static float *pair(float *pairs, const struct reliability *all, uint32_t one, uint32_t other) {
    return &pairs[(size_t)one * all->source_count + other];
}

/* --- claims --- */

static float *pair_of(float *pairs, const struct reliability *all, uint32_t one, uint32_t other) {
    return one < other ? pair(pairs, all, one, other) : pair(pairs, all, other, one);
}

/* The dependence between the sources of two votes on one claim. Copying always counts; belonging to one faction counts only if the
   faction votes together on this claim. */
static double same_on(const struct work *work, size_t vote, size_t other) {
    const struct reliability *all = work->out;
    uint32_t one = all->votes[vote].source, two = all->votes[other].source;
    double bloc = (double)*pair_of(work->blocs, all, one, two) * work->gathered[vote];
    double copied = (double)*pair_of(all->same, all, one, two);
    return bloc > copied ? bloc : copied;
}

static struct record *record_of(const struct work *work, size_t vote) {
    return &work->records[2 * (size_t)work->out->votes[vote].source + (work->gathered[vote] >= 0.5)];
}

/* Weighs the votes on one claim. Dependent sources that vote the same way together count as one. */
static void votes_weigh(struct work *work, size_t from, size_t to) {
    const struct reliability *all = work->out;
    for (size_t i = from; i < to; i++) {
        const struct reliability_vote *vote = &all->votes[i];
        const struct record *record = record_of(work, i);
        double voices = 1;
        for (size_t k = from; k < to; k++)
            if (k != i && all->votes[k].yes == vote->yes) voices += same_on(work, i, k);
        work->weights[i] = (vote->yes ? record->yes : -record->no) / voices;
    }
}

static void claims_judge(struct work *work) {
    struct reliability *all = work->out;
    double sum = 0, count = 0;
    for (uint32_t claim = 0; claim < all->claim_count; claim++) {
        double odds = all->prior;
        size_t from = all->firsts[claim], to = all->firsts[claim + 1];
        votes_weigh(work, from, to);
        for (size_t i = from; i < to; i++) odds += work->weights[i];
        all->truth[claim] = chance(odds);
        if (to - from > 1) {
            sum += all->truth[claim];
            count++;
        }
    }
    double share = (sum + PRIOR_VOTES / 2) / (count + PRIOR_VOTES);
    all->prior = bounded(log(share / (1 - share)), PRIOR_MAX);
}

/* The odds of a claim, leaving out one vote's source and the sources that depend on it. */
static double odds_without(const struct work *work, size_t from, size_t to, size_t vote) {
    double odds = 0;
    for (size_t k = from; k < to; k++)
        if (k != vote) odds += work->weights[k] * (1 - same_on(work, vote, k));
    return odds;
}

/* --- sources --- */

static double right_of(const double *counts) { return counts[RIGHT_YES] + counts[RIGHT_NO]; }
static double wrong_of(const double *counts) { return counts[WRONG_YES] + counts[WRONG_NO]; }

/* Derives a source's vote weights from its track record. `usual`: how often the source is right overall, alone or with its
   faction. */
static void record_settle(struct record *record, double usual) {
    const double *counts = record->counts;
    double common = (right_of(counts) + USUAL * usual) / (right_of(counts) + wrong_of(counts) + USUAL);
    record->error = 1 - common;
    double right_yes = (counts[RIGHT_YES] + COMMON * common) / (counts[RIGHT_YES] + counts[WRONG_NO] + COMMON);
    double right_no = (counts[RIGHT_NO] + COMMON * common) / (counts[RIGHT_NO] + counts[WRONG_YES] + COMMON);
    record->yes = bounded(log(right_yes / (1 - right_no)), WEIGHT_MAX);
    record->no = bounded(log(right_no / (1 - right_yes)), WEIGHT_MAX);
}

static void sources_judge(struct work *work) {
    struct reliability *all = work->out;
    for (size_t i = 0; i < 2 * (size_t)all->source_count; i++) memset(work->records[i].counts, 0, sizeof work->records[i].counts);
    for (uint32_t claim = 0; claim < all->claim_count; claim++)
        for (size_t i = all->firsts[claim], from = i, to = all->firsts[claim + 1]; i < to; i++) {
            bool yes = all->votes[i].yes;
            double *counts = record_of(work, i)->counts;
            double odds = odds_without(work, from, to, i), truth = chance(odds + all->prior);
            double sure = fabs(2 * chance(odds) - 1); /* a claim that no other source knows says nothing about this source */
            counts[yes ? RIGHT_YES : WRONG_NO] += sure * truth;
            counts[yes ? WRONG_YES : RIGHT_NO] += sure * (1 - truth);
        }
    for (size_t i = 0; i < 2 * (size_t)all->source_count; i += 2) {
        struct record *alone = &work->records[i], *gathered = alone + 1;
        double right = right_of(alone->counts) + right_of(gathered->counts),
               wrong = wrong_of(alone->counts) + wrong_of(gathered->counts);
        double usual = (right + COIN) / (right + wrong + 2 * COIN);
        record_settle(alone, usual);
        record_settle(gathered, usual);
    }
}

/* --- finding sources that are not independent --- */

/* How disputed a claim is: 0 if at most one source is in the minority, 0.5 with two, approaching 1 with more. */
static double split_of(const struct reliability *all, uint32_t claim) {
    size_t from = all->firsts[claim], to = all->firsts[claim + 1], yes = 0;
    for (size_t i = from; i < to; i++) yes += all->votes[i].yes;
    size_t no = to - from - yes;
    size_t fewer = yes < no ? yes : no;
    return fewer > 1 ? (double)(fewer - 1) / (double)fewer : 0;
}

static int compare(const void *a, const void *b) {
    float x = *(const float *)a, y = *(const float *)b;
    return x < y ? -1 : x > y;
}

/* Converts an excess over chance, in standard deviations, into the dependence of two sources: 0 to 1. */
static double voice(double deviations) {
    double part = (deviations - SAME_FROM) / (SAME_FULL - SAME_FROM);
    return part < 0 ? 0 : part > 1 ? 1 : part;
}

/* For each vote, finds how much of its source's faction (sources that vote together) votes the same way on the claim. Where a
   faction does not, its members count as independent. */
static void blocs_gather(struct work *work) {
    const struct reliability *all = work->out;
    for (uint32_t claim = 0; claim < all->claim_count; claim++)
        for (size_t i = all->firsts[claim], from = i, to = all->firsts[claim + 1]; i < to; i++) {
            double here = 0, whole = 0;
            for (size_t k = from; k < to; k++)
                if (k != i && all->votes[k].yes == all->votes[i].yes)
                    here += (double)*pair_of(work->blocs, all, all->votes[i].source, all->votes[k].source);
            for (uint32_t other = 0; other < all->source_count && here > 0; other++)
                if (other != all->votes[i].source) whole += (double)*pair_of(work->blocs, all, all->votes[i].source, other);
            double part = whole > 0 ? (here / whole - GATHERS) / (GATHERED - GATHERS) : 0;
            work->gathered[i] = part < 0 ? 0 : part > 1 ? 1 : part;
        }
}

/* How disputed the claims are that a source votes on. */
struct habit {
    double votes, disputed, calm;
};

/* How disputed the claims that two sources share may be without suggesting collusion. Sources that often vote on disputed claims
   meet there by chance; that excuse fails if neither votes on much else. */
static double habit_of(const struct habit *one, const struct habit *other, double usual) {
    double a = one->disputed / (one->votes + 1), b = other->disputed / (other->votes + 1), most = HABIT * (a > b ? a : b);
    bool strangers = one->calm < CALM_LEAST && other->calm < CALM_LEAST;
    return strangers || most < usual ? usual : most;
}

/* Finds factions. Independent sources agree on claims of all kinds; a faction agrees mostly on disputed claims, because it causes
   the dispute. */
static enum err blocs_find(struct work *work) {
    const struct reliability *all = work->out;
    size_t pairs = (size_t)all->source_count * all->source_count, known = 0;
    float *means = calloc(pairs + 1, sizeof *means);
    struct habit *habits = calloc(all->source_count + 1u, sizeof *habits);
    double square = 0, sum = 0, count = 0;
    if (!means || !habits) {
        free(means);
        free(habits);
        return ERR_MEMORY;
    }
    for (uint32_t claim = 0; claim < all->claim_count; claim++) {
        double split = split_of(all, claim);
        for (size_t i = all->firsts[claim], to = all->firsts[claim + 1]; i < to; i++) {
            struct habit *habit = &habits[all->votes[i].source];
            habit->votes++;
            habit->disputed += split;
            habit->calm += split <= 0;
            for (size_t k = i + 1; k < to; k++) {
                if (all->votes[i].yes != all->votes[k].yes) continue;
                uint32_t one = all->votes[i].source, other = all->votes[k].source;
                *pair(work->together, all, one < other ? one : other, one < other ? other : one) += 1;
                *pair(work->disputed, all, one < other ? one : other, one < other ? other : one) += (float)split;
                sum += split;
                square += split * split;
                count++;
            }
        }
    }
    for (size_t i = 0; i < pairs; i++)
        if (work->together[i] >= BLOC_LEAST) means[known++] = work->disputed[i] / work->together[i];
    qsort(means, known, sizeof *means, compare);
    double usual = known > 0 ? (double)means[known / 2] : 0,
           deviation = sqrt(square / (count + 1) - sum * sum / (count + 1) / (count + 1));
    for (uint32_t one = 0; one < all->source_count; one++)
        for (uint32_t other = one + 1; other < all->source_count; other++) {
            double met = (double)*pair(work->together, all, one, other);
            double expected = met * habit_of(&habits[one], &habits[other], usual);
            double excess = (double)*pair(work->disputed, all, one, other) - expected;
            if (met >= BLOC_LEAST) *pair(work->blocs, all, one, other) = (float)voice(excess / (deviation * sqrt(met) + 0.01));
        }
    free(means);
    free(habits);
    blocs_gather(work);
    return OK;
}

/* Finds sources that copy: they repeat the errors of another source. */
static void voices_find(struct work *work) {
    struct reliability *all = work->out;
    size_t bytes = sizeof(float) * all->source_count * all->source_count;
    memset(work->errors, 0, bytes);
    memset(work->by_chance, 0, bytes);
    for (uint32_t claim = 0; claim < all->claim_count; claim++)
        for (size_t i = all->firsts[claim], to = all->firsts[claim + 1]; i < to; i++)
            for (size_t k = i + 1; k < to; k++) {
                const struct reliability_vote *vote = &all->votes[i];
                uint32_t one = vote->source, other = all->votes[k].source, low = one < other ? one : other,
                         high = one < other ? other : one;
                double wrong = vote->yes ? 1 - all->truth[claim] : all->truth[claim];
                double calm = 1 - (double)*pair(work->blocs, all, low, high) * work->gathered[i];
                if (vote->yes == all->votes[k].yes) *pair(work->errors, all, low, high) += (float)(calm * wrong);
                *pair(work->by_chance, all, low, high) +=
                    (float)(calm * work->records[2 * (size_t)one].error * work->records[2 * (size_t)other].error);
            }
    for (uint32_t one = 0; one < all->source_count; one++)
        for (uint32_t other = one + 1; other < all->source_count; other++) {
            double expected = HARD * (double)*pair(work->by_chance, all, one, other);
            double copied = voice(((double)*pair(work->errors, all, one, other) - expected) / sqrt(expected + 0.5));
            *pair(all->same, all, one, other) = (float)copied;
        }
}

/* Fills in the result: the outcomes of each source's votes, and which sources are dependent, for any reason and in both
   directions. */
static void result_fill(struct work *work) {
    struct reliability *all = work->out;
    for (uint32_t one = 0; one < all->source_count; one++) {
        const struct record *alone = &work->records[2 * (size_t)one], *gathered = alone + 1;
        all->sources[one] = (struct reliability_source){.right = right_of(alone->counts) + right_of(gathered->counts),
                                                        .wrong = wrong_of(alone->counts) + wrong_of(gathered->counts),
                                                        .yes = alone->yes,
                                                        .no = alone->no};
        for (uint32_t other = one + 1; other < all->source_count; other++) {
            float *copied = pair(all->same, all, one, other), bloc = *pair(work->blocs, all, one, other);
            *copied = *pair(all->same, all, other, one) = bloc > *copied ? bloc : *copied;
        }
    }
}

/* --- the whole estimate --- */

static enum err votes_index(struct reliability *out) {
    size_t at = 0;
    for (uint32_t claim = 0; claim <= out->claim_count; claim++) {
        while (at < out->vote_count && out->votes[at].claim < claim) at++;
        out->firsts[claim] = at;
    }
    for (size_t i = 0; i < out->vote_count; i++)
        if (out->votes[i].source >= out->source_count || out->votes[i].claim >= out->claim_count ||
            (i > 0 && out->votes[i].claim < out->votes[i - 1].claim))
            return ERR_RANGE;
    return OK;
}

enum err reliability_estimate(struct reliability *out, const struct reliability_vote *votes, size_t vote_count,
                              uint32_t source_count, uint32_t claim_count) {
    size_t pairs = (size_t)source_count * source_count;
    *out = (struct reliability){.votes = votes, .vote_count = vote_count, .source_count = source_count, .claim_count = claim_count};
    if (source_count > RELIABILITY_SOURCES_MAX) return ERR_RANGE;
    out->sources = calloc(source_count + 1, sizeof *out->sources);
    out->truth = calloc(claim_count + 1, sizeof *out->truth);
    out->same = calloc(pairs + 1, sizeof *out->same);
    out->firsts = calloc(claim_count + 2, sizeof *out->firsts);
    struct work work = {.out = out,
                        .weights = calloc(vote_count + 1, sizeof(double)),
                        .gathered = calloc(vote_count + 1, sizeof(double)),
                        .records = calloc(2 * (size_t)source_count + 1, sizeof(struct record)),
                        .together = calloc(5 * pairs + 1, sizeof(float))};
    enum err err = ERR_MEMORY;
    if (out->sources && out->truth && out->same && out->firsts && work.weights && work.gathered && work.records && work.together) {
        work.disputed = work.together + pairs;
        work.blocs = work.disputed + pairs;
        work.errors = work.blocs + pairs;
        work.by_chance = work.errors + pairs;
        err = votes_index(out);
        if (err == OK) err = blocs_find(&work);
        for (size_t i = 0; i < 2 * (size_t)source_count; i++)
            work.records[i].yes = work.records[i].no = 1; /* equal weights make the first round a majority vote */
        for (unsigned round = 0; round < ROUNDS && err == OK; round++) {
            claims_judge(&work);
            sources_judge(&work);
            voices_find(&work);
        }
        if (err == OK) {
            claims_judge(&work);
            result_fill(&work);
        }
    }
    free(work.weights);
    free(work.gathered);
    free(work.records);
    free(work.together);
    if (err != OK) reliability_free(out);
    return err;
}

void reliability_free(struct reliability *reliability) {
    free(reliability->sources);
    free(reliability->truth);
    free(reliability->same);
    free(reliability->firsts);
    *reliability = (struct reliability){0};
}
