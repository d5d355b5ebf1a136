#include "node/assess/factions.h"

#include <math.h>
#include <stdlib.h>

/* threshold for suspecting collusion: two sources begin to count as a faction if other sources dispute the claims on which the two
   agree more than expected, by this many standard deviations */
#define SAME_FROM 2.0
#define SAME_FULL 4.0
/* if at most this fraction of a faction votes alike on a claim, that is taken for chance, and each of those votes counts in full */
#define GATHERS   0.2
#define GATHERED  0.5 /* if at least this fraction of a faction votes alike on a claim, those members share a single vote */
#define MET_LEAST 3.0 /* two sources must agree on this many claims before they can count as a faction */
/* Two sources that agree on unusually disputed claims are suspected of collusion. This factor times the average dispute of all
   claims that a source votes on is accepted as that source's habit; only the excess is suspicious. */
#define HABIT 0.8
/* Two sources are suspected of collusion if the claims on which they agree are more disputed than expected. This is the tolerance:
   on average those claims may be this much more disputed (on a scale of 0 to 1), however many they are. */
#define MARGIN 0.03
/* Two sources that agree on many disputed claims may collude, or may just tend to vote on disputed claims. The second explanation
   is accepted only if one of the two has also voted on this many undisputed claims. */
#define CALM_LEAST 5.0

/* Sums for the test for collusion, over the claims that one source votes on, or on which two sources agree. `claims` counts them;
   `disputed` adds up how disputed each is, and `calm` how undisputed. */
struct tally {
    float claims, disputed, calm;
};

struct search {
    const struct votes *votes;
    const size_t *firsts;
    /* the sums of how disputed their claims are: for each source, and for each pair of sources; a pair's index is its lower source
       number * source count + its higher source number */
    struct tally *sources, *pairs;
    /* standard deviation of how disputed a claim is, over all cases in which two sources vote alike */
    double deviation;
};

static double ramp(double value, double from, double to) { return fmax(0, fmin(1, (value - from) / (to - from))); }

/* How disputed a claim is: 0 if at most one source is in the minority, 0.5 with two, approaching 1 with more. */
static float dispute_of(const struct vote *from, const struct vote *to) {
    size_t sides[2] = {0};
    for (; from < to; from++) sides[from->yes]++;
    const size_t fewer = sides[0] < sides[1] ? sides[0] : sides[1];
    return fewer > 1 ? (float)(fewer - 1) / (float)fewer : 0;
}

static void tally_add(struct tally *tally, float dispute) {
    tally->claims++;
    tally->disputed += dispute;
    tally->calm += dispute <= 0;
}

static void tallies_make(struct search *search) {
    const struct votes *votes = search->votes;
    double count = 1, sum = 0, squares = 0;
    for (uint32_t claim = 0; claim < votes->claim_count && votes->count > 0; claim++) {
        const struct vote *from = votes->list + search->firsts[claim], *to = votes->list + search->firsts[claim + 1];
        const float dispute = dispute_of(from, to);
        for (const struct vote *one = from; one < to; one++) {
            tally_add(&search->sources[one->source], dispute);
            for (const struct vote *other = from; other < to; other++) {
                if (one->yes != other->yes || one->source >= other->source) continue;
                tally_add(&search->pairs[(size_t)one->source * votes->source_count + other->source], dispute);
                count++;
                sum += (double)dispute;
                squares += (double)(dispute * dispute);
            }
        }
    }
    search->deviation = sqrt(fmax(0, squares / count - sum * sum / count / count));
}

static int compare(const void *a, const void *b) {
    const float x = *(const float *)a, y = *(const float *)b;
    return (x > y) - (x < y);
}

/* Returns a baseline for detecting collusion. For each pair of sources, takes how disputed, on average, the claims are on which the
   two agree; the result is the median over the pairs. `room`: scratch space for one number per pair. */
static double usual_of(const struct search *search, float *room) {
    size_t count = 0;
    for (size_t i = 0; i < (size_t)search->votes->source_count * search->votes->source_count; i++)
        if ((double)search->pairs[i].claims >= MET_LEAST) room[count++] = search->pairs[i].disputed / search->pairs[i].claims;
    qsort(room, count, sizeof *room, compare);
    return count > 0 ? (double)room[count / 2] : 0;
}

/* Two sources are suspected of collusion if the claims on which they agree are too disputed on average. Returns the limit for that
   average. The limit is higher if one of the sources often votes on disputed claims anyway, unless both have voted on hardly any
   undisputed claims. */
static double excused(const struct tally *one, const struct tally *other, double usual) {
    const double habit = HABIT * (double)fmaxf(one->disputed / (one->claims + 1), other->disputed / (other->claims + 1));
    const bool strangers = (double)one->calm < CALM_LEAST && (double)other->calm < CALM_LEAST;
    return MARGIN + (strangers ? usual : fmax(usual, habit));
}

static void pairs_judge(const struct search *search, double usual, float *same) {
    const size_t count = search->votes->source_count;
    for (size_t one = 0; one < count; one++)
        for (size_t other = one + 1; other < count; other++) {
            const struct tally *pair = &search->pairs[one * count + other];
            const double met = (double)pair->claims;
            if (met < MET_LEAST) continue;
            const double excess = (double)pair->disputed - met * excused(&search->sources[one], &search->sources[other], usual);
            same[one * count + other] = (float)ramp(excess / (search->deviation * sqrt(met) + 0.01), SAME_FROM, SAME_FULL);
            same[other * count + one] = same[one * count + other];
        }
}

/* Computes the fraction of a whole vote that each vote counts for. Members of a faction share one vote on claims where many of them
   vote alike; elsewhere they count as independent. */
static void shares_make(const struct search *search, const float *same, double *shares) {
    const struct votes *votes = search->votes;
    for (size_t i = 0; i < votes->count; i++) {
        const struct vote *vote = &votes->list[i];
        const float *fellows = &same[(size_t)vote->source * votes->source_count];
        double here = 0, whole = 0;
        for (size_t k = search->firsts[vote->claim]; k < search->firsts[vote->claim + 1]; k++)
            if (votes->list[k].yes == vote->yes) here += (double)fellows[votes->list[k].source];
        for (uint32_t other = 0; other < votes->source_count && here > 0; other++) whole += (double)fellows[other];
        shares[i] = here > 0 ? 1 / (1 + here * ramp(here / whole, GATHERS, GATHERED)) : 1;
    }
}

enum err factions_find(const struct votes *votes, const size_t *firsts, float *same, double *shares) {
    const size_t sources = votes->source_count;
    struct search search = {votes, firsts, calloc(sources + 1, sizeof(struct tally)),
                            calloc(sources * sources + 1, sizeof(struct tally)), 0};
    float *room = calloc(sources * sources + 1, sizeof *room);
    const enum err err = search.sources && search.pairs && room ? OK : ERR_MEMORY;
    if (err == OK) {
        tallies_make(&search);
        pairs_judge(&search, usual_of(&search, room), same);
        shares_make(&search, same, shares);
    }
    free(search.sources);
    free(search.pairs);
    free(room);
    return err;
}
