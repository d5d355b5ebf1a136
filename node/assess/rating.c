#include "node/assess/rating.h"

#include <math.h>
#include <stdlib.h>

#define OUTWEIGHS  4.0  /* one source that agrees with a vote offsets this many that contradict it, so a group cannot frame it */
#define OPPONENTS  2.0  /* so many more contradictions make a whole error */
#define NEWCOMER   3.0  /* errors that a source can charge another with before it has been confirmed itself */
#define DOUBT_FREE 10.0 /* correct reports credited to every source in advance, so that its first errors weigh less */
#define TAKEN_BACK 0.1  /* a withdrawal counts as this fraction of an error, because corrections are welcome */
#define UNPROVEN   2.0  /* errors debited in advance when a source's opinion is weighed */

/* What one source, the judge, has to do with another, the accused. */
struct charge {
    double errors;   /* the accused's errors on claims where the judge votes against it */
    double seconded; /* the judge's seconded votes on claims on which the accused votes too */
};

struct counting {
    const struct votes *votes;
    struct rating *ratings;
    struct charge *charges; /* by accused, then by judge */
    double *seconded;       /* for each source: its votes that another source shares */
};

static double clamped(double value) { return fmax(0, fmin(1, value)); }

/* `own`: this agency's vote on the claim; null: none. `sides`: the numbers of votes against and for the claim. */
static struct rating vote_rate(const struct vote *vote, const struct vote *own, const double sides[static 2]) {
    const double with = sides[vote->yes] - 1;
    double against = sides[!vote->yes];
    if (own && !own->yes && vote->yes) return (struct rating){.wrong = 1};
    if (against > 0 && (vote == own || !vote->yes)) against--; /* the other party's own word */
    const bool backed = own && own != vote && own->yes == vote->yes;
    return (struct rating){clamped(with - against), backed ? 0 : clamped((against - OUTWEIGHS * with) / OPPONENTS)};
}

static void claim_count(struct counting *counting, const struct vote *from, const struct vote *to) {
    const struct vote *own = NULL;
    double sides[2] = {0};
    for (const struct vote *vote = from; vote < to; vote++) {
        sides[vote->yes]++;
        if (vote->source == counting->votes->own) own = vote;
    }
    for (const struct vote *vote = from; vote < to; vote++) {
        const struct rating rated = vote_rate(vote, own, sides);
        struct charge *charges = &counting->charges[(size_t)vote->source * counting->votes->source_count];
        counting->ratings[vote->source].right += rated.right;
        counting->ratings[vote->source].wrong += rated.wrong;
        counting->seconded[vote->source] += sides[vote->yes] > 1;
        for (const struct vote *judge = from; judge < to; judge++) {
            charges[judge->source].seconded += sides[judge->yes] > 1;
            if (judge->yes != vote->yes) charges[judge->source].errors += rated.wrong;
        }
    }
}

/* The most errors that the judges together can charge a source with. A judge's record on claims of the accused is left out: a vote
   on such a claim must not change the weight of the judge's other votes. */
static double errors_max(const struct counting *counting, uint32_t accused) {
    const struct votes *votes = counting->votes;
    double sum = 0;
    for (uint32_t judge = 0; judge < votes->source_count; judge++) {
        const struct charge *charge = &counting->charges[(size_t)accused * votes->source_count + judge];
        sum += judge == votes->own ? charge->errors : fmin(charge->errors, NEWCOMER + counting->seconded[judge] - charge->seconded);
    }
    return sum;
}

static bool votes_good(const struct votes *votes) {
    for (size_t i = 0; i < votes->count; i++) {
        const struct vote *vote = &votes->list[i];
        if (vote->source >= votes->source_count || vote->claim >= votes->claim_count) return false;
        if (i > 0 && vote->claim < vote[-1].claim) return false;
    }
    return votes->source_count <= RATING_SOURCES_MAX;
}

enum err rating_count(struct rating *out, const struct votes *votes) {
    if (!votes_good(votes)) return ERR_RANGE;
    const size_t sources = votes->source_count;
    struct counting counting = {votes, out, calloc(sources * sources + 1, sizeof(struct charge)),
                                calloc(sources + 1, sizeof(double))};
    const enum err err = counting.charges && counting.seconded ? OK : ERR_MEMORY;
    for (size_t i = 0; i < sources; i++) out[i] = (struct rating){0};
    for (size_t from = 0, to; err == OK && from < votes->count; from = to) {
        for (to = from; to < votes->count && votes->list[to].claim == votes->list[from].claim;) to++;
        claim_count(&counting, votes->list + from, votes->list + to);
    }
    for (uint32_t i = 0; err == OK && i < sources; i++) out[i].wrong = fmin(out[i].wrong, errors_max(&counting, i));
    free(counting.charges);
    free(counting.seconded);
    return err;
}

unsigned rating_trust(struct rating rating, uint64_t taken_back) {
    const double good = rating.right + DOUBT_FREE, bad = rating.wrong + TAKEN_BACK * (double)taken_back;
    if (bad < 1) return 100; /* every source makes some errors */
    const unsigned percent = (unsigned)lround(100 * good / (good + bad));
    return percent < RATING_TRUST_LEAST ? RATING_TRUST_LEAST : percent;
}

double rating_standing(struct rating rating) { return rating.right / (rating.right + rating.wrong + UNPROVEN); }
