#include "tests/community/community.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

#define ROUNDS 50
#define SMOOTH 0.01 /* added to vote counts, so that no estimated rate is 0 */

void majority(const struct community *community, double *truth) {
    double *count = calloc(community->claims, sizeof *count);
    assert(count);
    for (uint32_t claim = 0; claim < community->claims; claim++) truth[claim] = 0;
    for (size_t i = 0; i < community->vote_count; i++) {
        truth[community->votes[i].claim] += community->votes[i].yes;
        count[community->votes[i].claim]++;
    }
    for (uint32_t claim = 0; claim < community->claims; claim++)
        truth[claim] = count[claim] > 0 ? truth[claim] / count[claim] : 0.5;
    free(count);
}

struct rates {
    double yes[2], all[2]; /* one source's yes votes and all its votes; index 0: on false claims, 1: on true claims */
};

void dawid_skene(const struct community *community, double *truth) {
    struct rates *rates = calloc(community->members, sizeof *rates);
    double *odds = calloc(community->claims, sizeof *odds);
    assert(rates && odds);
    majority(community, truth);
    for (unsigned round = 0; round < ROUNDS; round++) {
        double sum = 0;
        for (uint32_t i = 0; i < community->members; i++) rates[i] = (struct rates){{SMOOTH, SMOOTH}, {2 * SMOOTH, 2 * SMOOTH}};
        for (size_t i = 0; i < community->vote_count; i++) {
            const struct vote *vote = &community->votes[i];
            double chance[2] = {1 - truth[vote->claim], truth[vote->claim]};
            for (int is = 0; is < 2; is++) {
                rates[vote->source].all[is] += chance[is];
                rates[vote->source].yes[is] += vote->yes * chance[is];
            }
        }
        for (uint32_t claim = 0; claim < community->claims; claim++) sum += truth[claim];
        double prior = (sum + SMOOTH) / (community->claims + 2 * SMOOTH);
        for (uint32_t claim = 0; claim < community->claims; claim++) odds[claim] = log(prior / (1 - prior));
        for (size_t i = 0; i < community->vote_count; i++) {
            const struct vote *vote = &community->votes[i];
            const struct rates *source = &rates[vote->source];
            double yes_true = source->yes[1] / source->all[1], yes_false = source->yes[0] / source->all[0];
            odds[vote->claim] += vote->yes ? log(yes_true / yes_false) : log((1 - yes_true) / (1 - yes_false));
        }
        for (uint32_t claim = 0; claim < community->claims; claim++) truth[claim] = 1 / (1 + exp(-odds[claim]));
    }
    free(rates);
    free(odds);
}
