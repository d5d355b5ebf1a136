#include "tests/community/community.h"

#include <stdlib.h>

/* A claim without a verdict counts as half right; a claim without votes is not counted. */
static void claims_add(struct accuracy of[static 2], const struct community *community, double *const truth[METHODS]) {
    for (size_t i = 0; i < community->vote_count; i++) {
        const uint32_t claim = community->votes[i].claim;
        struct accuracy *accuracy = &of[community->target[claim]];
        if (i > 0 && community->votes[i - 1].claim == claim) continue;
        accuracy->claims++;
        for (int method = 0; method < METHODS; method++) {
            const double said = truth[method][claim];
            accuracy->right[method] += said > 0.5 ? community->truth[claim] : said < 0.5 ? !community->truth[claim] : 0.5;
        }
    }
}

enum err accuracy_add(struct accuracy of[static 2], const struct community *community) {
    struct reliability reliability;
    const struct votes votes = community_votes(community);
    double *truth[METHODS] = {calloc(community->claims + 1u, sizeof(double)), calloc(community->claims + 1u, sizeof(double))};
    const enum err err =
        truth[METHOD_MAJORITY] && truth[METHOD_DAWID_SKENE] ? reliability_estimate(&reliability, &votes) : ERR_MEMORY;
    if (err == OK) {
        majority(community, truth[METHOD_MAJORITY]);
        dawid_skene(community, truth[METHOD_DAWID_SKENE]);
        truth[METHOD_COMITY] = reliability.truth;
        claims_add(of, community, truth);
        reliability_free(&reliability);
    }
    free(truth[METHOD_MAJORITY]);
    free(truth[METHOD_DAWID_SKENE]);
    return err;
}

enum err accuracy_measure(struct accuracy of[static 2], struct community_parameters parameters, unsigned seeds) {
    enum err err = OK;
    if (parameters.colluders == 0) parameters.targets = 0;
    for (unsigned seed = 1; seed <= seeds && err == OK; seed++) {
        struct community community;
        parameters.seed = 1000 * (uint64_t)seed + parameters.colluders;
        community_make(&community, &parameters);
        err = accuracy_add(of, &community);
        community_free(&community);
    }
    return err;
}
