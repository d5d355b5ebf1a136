#include "tests/community/community.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define HABITS    .error_max = 0.4, .hard = 0.1, .busy = 0.5, .copiers = 0.15, .copied = 0.6, .targets = 60, .disguise = 1
#define REPORTING HABITS, .bad = 0.9, .denies = 0.2, .error = 0.1
#define VOTING    HABITS, .bad = 0.7, .denies = 1, .error = 0.15

const struct community_family community_families[] = {
    {"usual", {REPORTING, .members = 20, .claims = 3000, .votes = 1.5, .attend = 0.9}},
    {"small", {REPORTING, .members = 5, .claims = 1000, .votes = 1.2, .attend = 0.9}},
    {"three", {VOTING, .members = 3, .claims = 300, .votes = 2, .attend = 0.9}},
    {"voting", {VOTING, .members = 40, .claims = 1500, .votes = 6, .attend = 0.9}},
    {"large", {VOTING, .members = 200, .claims = 1500, .votes = 6, .attend = 0.9}},
    {"dense", {VOTING, .members = 40, .claims = 300, .votes = 35, .attend = 0.9}},
    {"dense-small", {VOTING, .members = 8, .claims = 500, .votes = 7, .attend = 0.9}},
    {"turns", {VOTING, .members = 40, .claims = 1500, .votes = 6, .attend = 0.4}},
    {0},
};

const struct community_parameters *community_family(const char *name) {
    for (const struct community_family *family = community_families; family->name; family++)
        if (strcmp(family->name, name) == 0) return &family->parameters;
    return NULL;
}

struct member {
    double error_yes, error_no; /* error rates on true and on false claims */
    double speaks;              /* probability that this member votes on a claim */
    uint32_t source;            /* index of the member whose votes this one copies; its own index: it copies nobody */
};

static double part(struct random *random) { return (double)(random_u64(random) >> 11) / 9007199254740992.0; }
static bool happens(struct random *random, double chance) { return part(random) < chance; }

static struct member *members_make(const struct community_parameters *parameters, struct random *random) {
    struct member *members = calloc(parameters->members, sizeof *members);
    double sum = 0;
    assert(members);
    for (uint32_t i = 0; i < parameters->members; i++) {
        struct member *member = &members[i];
        /* Error rates vary around the average, and each member is a little better on either true or false claims. */
        double error = parameters->error * (0.3 + 1.4 * part(random)), leans = 0.5 + part(random);
        member->error_yes = fmin(parameters->error_max, error * leans);
        member->error_no = fmin(parameters->error_max, error * (2 - leans));
        member->speaks = pow(0.05 + 0.95 * part(random), 3 * parameters->busy);
        member->source = i;
        sum += member->speaks;
    }
    for (uint32_t i = 0; i < parameters->members; i++) members[i].speaks *= parameters->votes / sum;
    for (uint32_t i = parameters->colluders; i < parameters->members; i++)
        if (happens(random, parameters->copiers)) members[i].source = (uint32_t)random_below(random, parameters->members);
    return members;
}

/* Draws every member's vote on a claim: 0 none, 1 no, 2 yes. */
static void claim_vote(const struct community_parameters *parameters, const struct member *members, struct random *random,
                       bool truth, bool target, uint8_t *said) {
    bool hard = happens(random, parameters->hard);
    uint32_t accused = target && parameters->burst ? parameters->members - 1 : UINT32_MAX;
    for (uint32_t i = 0; i < parameters->members; i++) {
        const struct member *member = &members[i];
        double error = truth ? member->error_yes : member->error_no;
        bool colludes = target && i < parameters->colluders && parameters->burst != BURST_FALSE;
        if (hard) error = fmin(0.45, 3 * error);
        said[i] = 0;
        if (!happens(random, colludes ? parameters->attend
                                      : fmin(1, member->speaks) * (i < parameters->colluders ? parameters->disguise : 1)))
            continue;
        said[i] = (uint8_t)(1 + (colludes ? !truth : happens(random, error) ? !truth : truth));
        if (said[i] == 1 && !colludes && parameters->denies < 1 && !happens(random, parameters->denies)) said[i] = 0;
    }
    for (uint32_t i = 0; i < parameters->members; i++) {
        const struct member *member = &members[i];
        if (member->source != i && said[member->source] && happens(random, parameters->copied)) said[i] = said[member->source];
    }
    if (accused != UINT32_MAX) said[accused] = 2;
    if (parameters->denies < 1 && !memchr(said, 2, parameters->members)) memset(said, 0, parameters->members);
}

void community_make(struct community *out, const struct community_parameters *parameters) {
    struct random random;
    uint8_t seed[RANDOM_SEED_BYTES] = {0};
    uint32_t claims = parameters->claims + parameters->targets;
    put_be64(seed, parameters->seed);
    random_init_seed(&random, seed);
    struct member *members = members_make(parameters, &random);
    uint8_t *said = calloc(parameters->members, 1);
    *out = (struct community){.members = parameters->members, .claims = claims};
    out->votes = calloc((size_t)claims * parameters->members, sizeof *out->votes);
    out->truth = calloc(claims, sizeof *out->truth);
    out->target = calloc(claims, sizeof *out->target);
    assert(said && out->votes && out->truth && out->target);
    for (uint32_t claim = 0; claim < claims; claim++) {
        out->truth[claim] = happens(&random, parameters->bad);
        out->target[claim] = claim >= parameters->claims;
        if (out->target[claim] && parameters->burst) out->truth[claim] = parameters->burst == BURST_FRAMED;
        claim_vote(parameters, members, &random, out->truth[claim], out->target[claim], said);
        for (uint32_t i = 0; i < parameters->members; i++)
            if (said[i]) out->votes[out->vote_count++] = (struct vote){claim, i, said[i] == 2};
    }
    free(members);
    free(said);
}

struct votes community_votes(const struct community *community) {
    return (struct votes){community->votes, community->vote_count, community->members, community->claims, RATING_NOBODY};
}

void community_free(struct community *community) {
    free(community->votes);
    free(community->truth);
    free(community->target);
    *community = (struct community){0};
}
