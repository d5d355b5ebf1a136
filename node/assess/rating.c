#include "node/assess/rating.h"

#include <math.h>
#include <stdlib.h>

/* one source that agrees with a vote offsets this many that contradict it, so that a colluding group cannot easily make a correct
   vote count as an error */
#define OUTWEIGHS 4.0
/* a source is charged with one whole error for a vote if this many other sources voted against it, after subtracting the opposition
   that agreeing votes offset */
#define OPPONENTS 2.0
/* a source none of whose votes has been confirmed yet can, by voting against another source, add at most this many errors to that
   source's record */
#define NEWCOMER   3.0
#define DOUBT_FREE 10.0 /* correct reports credited to every source in advance, so that its first errors weigh less */
/* a report that its source withdrew itself counts as only this fraction of an error, because corrections are welcome */
#define TAKEN_BACK 0.1
/* this many errors are added to a source's record when computing how much its votes count in rating other sources, so that a source
   with few confirmed votes has little weight */
#define UNPROVEN 2.0

/* Counts that are kept for each pair of sources when rating reliability: one is the source being rated, and the other's votes may
   contradict it. */
struct charge {
    double errors; /* the errors charged to the source being rated because one particular other source voted against it */
    /* for a pair of sources, one being rated and one judging it: how many of the judge's votes another source confirmed, counting
       only claims on which the rated source votes too */
    double seconded;
};

struct counting {
    const struct votes *votes;
    struct rating *ratings;
    /* for each pair of sources, the counts of how the votes of one (the judge) contradict the other (the rated source); at index
       rated source * number of sources + judge */
    struct charge *charges;
    double *seconded; /* for each source: the number of its votes with which another source agrees */
};

static double clamped(double value) { return fmax(0, fmin(1, value)); }

/* Returns how far the other votes on a claim confirm or contradict this vote. `own`: this agency's vote on the claim; null: none.
   `sides`: the numbers of votes against and for the claim. */
static struct rating vote_rate(const struct vote *vote, const struct vote *own, const double sides[static 2]) {
    const double with = sides[vote->yes] - 1;
    double against = sides[!vote->yes];
    if (own && !own->yes && vote->yes) return (struct rating){.wrong = 1};
    /* If this vote denies the claim, or is this agency's own, ignore one opposing vote: a single opponent is only one word against
       another. */
    if (against > 0 && (vote == own || !vote->yes)) against--;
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

/* Returns the most errors that opposing votes may add to the record of the source `accused`. Each other agency may add NEWCOMER
   errors, plus one for each of its own confirmed votes. Claims on which `accused` votes too are left out of that count, so that a
   vote on such a claim cannot change the weight of the agency's other votes. */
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
    if (bad < 1) return 100; /* less than one whole error costs no trust, since every source makes some errors */
    const unsigned percent = (unsigned)lround(100 * good / (good + bad));
    return percent < RATING_TRUST_LEAST ? RATING_TRUST_LEAST : percent;
}

double rating_standing(struct rating rating) { return rating.right / (rating.right + rating.wrong + UNPROVEN); }
