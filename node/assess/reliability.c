#include "node/assess/reliability.h"

#include "node/assess/factions.h"

#include <math.h>
#include <stdlib.h>

/* The method of Dawid and Skene (1979): claims and sources are judged by each other in turn, starting from the majority. With few
   sources or one-sided votes that method drifts, so here every source starts with a record of being mostly right, its vote never
   counts for the opposite of what it says, and in a small mesh all votes weigh nearly the same. A faction's members share one vote
   (factions.h), whose weight has no such protection. */

#define ROUNDS      20
#define PRIOR_RIGHT 3.0 /* each source's record starts with this many assumed correct votes, before its real votes are counted */
#define PRIOR_WRONG 1.0
/* A source's error rates on true and on false claims are estimated separately, but start from the assumption that they are equal.
   That assumption weighs as much as this many votes. */
#define COMMON     2.0
#define ODDS_MAX   3.0 /* cap on the log odds of a vote and of the prior: 95 % certain */
#define ODDS_LEAST (-2.0)
#define ODDS_USUAL 1.5
/* A vote's weight is a mix of a fixed default, which prevails in a small mesh, and the weight that its source has earned by its
   past votes. With this many sources, both count half. */
#define SMALL_MESH 10.0
/* a vote that counts for at most this fraction of a whole vote is treated as cast together with a faction */
#define GANG 0.5
/* factor for the weight of a faction's votes in the first round; small, so that independent sources decide the first estimate */
#define GANG_START 0.1

struct record {
    double counts[2][2]; /* how often the source cast each vote on each kind of claim: [the claim is true][the vote is yes] */
    double weights[2];   /* the weights, as log odds, of the source's vote against [0] and for [1] a claim */
};

struct work {
    struct reliability *all;
    /* Two track records for each source: one for the votes that it casts independently, and one for those that it casts with its
       faction. So a reputation earned independently gives the faction's votes no weight. */
    struct record *records;
    double *shares; /* for each vote, the fraction of a whole vote that it counts for: less than 1 if cast with a faction */
    double prior;   /* the log odds that a claim is true before any vote is seen */
};

static struct record *record_of(const struct work *work, size_t vote) {
    return &work->records[2 * (size_t)work->all->votes.list[vote].source + (work->shares[vote] <= GANG)];
}

static double weight_of(double if_right, double if_wrong) { return fmax(ODDS_LEAST, fmin(ODDS_MAX, log(if_right / if_wrong))); }

static void record_settle(struct record *record) {
    const double *on_true = record->counts[true], *on_false = record->counts[false];
    const double trues = on_true[true] + on_true[false], falses = on_false[true] + on_false[false];
    const double right = (on_true[true] + on_false[false] + PRIOR_RIGHT) / (trues + falses + PRIOR_RIGHT + PRIOR_WRONG);
    const double hits = (on_true[true] + COMMON * right) / (trues + COMMON);
    const double rejections = (on_false[false] + COMMON * right) / (falses + COMMON);
    record->weights[true] = weight_of(hits, 1 - rejections);
    record->weights[false] = weight_of(rejections, 1 - hits);
}

static void record_temper(struct record *record, uint32_t source_count) {
    const double usual = 1 / (1 + pow(source_count / SMALL_MESH, 2));
    for (int yes = 0; yes < 2; yes++) record->weights[yes] = usual * ODDS_USUAL + (1 - usual) * fmax(0, record->weights[yes]);
}

static void sources_judge(struct work *work) {
    const struct reliability *all = work->all;
    const struct votes *votes = &all->votes;
    double claims[2] = {1, 1};
    for (size_t i = 0; i < 2 * (size_t)votes->source_count; i++) work->records[i] = (struct record){0};
    for (size_t i = 0; i < votes->count; i++) {
        const struct vote *vote = &votes->list[i];
        const double truth = all->truth[vote->claim];
        record_of(work, i)->counts[true][vote->yes] += truth;
        record_of(work, i)->counts[false][vote->yes] += 1 - truth;
        if (i != all->firsts[vote->claim]) continue;
        claims[true] += truth;
        claims[false] += 1 - truth;
    }
    for (size_t i = 0; i < 2 * (size_t)votes->source_count; i++) record_settle(&work->records[i]);
    for (size_t i = 0; i < votes->source_count; i++) record_temper(&work->records[2 * i], votes->source_count);
    work->prior = fmax(-ODDS_MAX, fmin(ODDS_MAX, log(claims[true] / claims[false])));
}

static void claims_count(struct work *work) {
    struct reliability *all = work->all;
    for (uint32_t claim = 0; claim < all->votes.claim_count; claim++) {
        double yes = 0, sum = 0;
        for (size_t i = all->firsts[claim]; i < all->firsts[claim + 1]; i++) {
            const double share = work->shares[i] * (work->shares[i] <= GANG ? GANG_START : 1);
            yes += share * all->votes.list[i].yes;
            sum += share;
        }
        all->truth[claim] = sum > 0 ? yes / sum : 0.5;
    }
}

static void claims_judge(struct work *work) {
    struct reliability *all = work->all;
    for (uint32_t claim = 0; claim < all->votes.claim_count; claim++) {
        double odds = work->prior;
        for (size_t i = all->firsts[claim]; i < all->firsts[claim + 1]; i++) {
            const bool yes = all->votes.list[i].yes;
            odds += (yes ? 1 : -1) * work->shares[i] * record_of(work, i)->weights[yes];
        }
        all->truth[claim] = 1 / (1 + exp(-odds));
    }
}

static void rounds_run(struct work *work, const struct rating *ratings) {
    claims_count(work);
    for (unsigned round = 0; round < ROUNDS; round++) {
        sources_judge(work);
        claims_judge(work);
    }
    for (size_t i = 0; i < work->all->votes.source_count; i++) {
        const double *weights = work->records[2 * i].weights;
        work->all->sources[i] = (struct reliability_source){ratings[i], weights[true], weights[false]};
    }
}

static void votes_index(struct reliability *all) {
    size_t at = 0;
    for (uint32_t claim = 0; claim <= all->votes.claim_count; claim++) {
        while (at < all->votes.count && all->votes.list[at].claim < claim) at++;
        all->firsts[claim] = at;
    }
}

enum err reliability_estimate(struct reliability *out, const struct votes *votes) {
    const size_t sources = votes->source_count;
    *out = (struct reliability){.votes = *votes};
    if (sources > RATING_SOURCES_MAX) return ERR_RANGE;
    out->sources = calloc(sources + 1, sizeof *out->sources);
    out->truth = calloc(votes->claim_count + 1u, sizeof *out->truth);
    out->same = calloc(sources * sources + 1, sizeof *out->same);
    out->firsts = calloc(votes->claim_count + 2u, sizeof *out->firsts);
    struct rating *ratings = calloc(sources + 1, sizeof *ratings);
    struct record *records = calloc(2 * sources + 1, sizeof *records);
    double *shares = calloc(votes->count + 1, sizeof *shares);
    const bool allocated = out->sources && out->truth && out->same && out->firsts && ratings && records && shares;
    enum err err = allocated ? rating_count(ratings, votes) : ERR_MEMORY;
    if (err == OK) {
        votes_index(out);
        err = factions_find(votes, out->firsts, out->same, shares);
    }
    if (err == OK) rounds_run(&(struct work){.all = out, .records = records, .shares = shares}, ratings);
    free(ratings);
    free(records);
    free(shares);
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
