/* How well is the truth found when agencies err, copy and collude? The product's estimate (node/assess/reliability.h) beside a
   majority and Dawid-Skene.

   Usage: community [SEEDS] [NAME=VALUE...]   parameters of community.h, such as members=200; with nothing: both sizes that `make
                                              evaluate` shows
          community --votes FILE              real votes: lines of "source claim 0|1 TRUTH", in words without blanks; TRUTH, 0 or 1,
                                              where it is known */
#define _GNU_SOURCE /* tdestroy */
#include "tests/community/community.h"

#include "node/assess/conduct.h"

#include <search.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#define SEEDS_USUAL 20
#define METHODS     3
#define VOICES      3 /* the default of source_errors in the policy file */

static const char *const methods[METHODS] = {"majority", "Dawid-Skene", "Comity"};

struct tally {
    double right[METHODS], claims;
};

/* A claim without a verdict counts as half right; a claim without votes is not counted. */
static void tally_add(struct tally *tally, const struct community *community, double *const truth[METHODS], bool target) {
    for (size_t i = 0; i < community->vote_count; i++) {
        uint32_t claim = community->votes[i].claim;
        if ((i > 0 && community->votes[i - 1].claim == claim) || community->target[claim] != target) continue;
        tally->claims++;
        for (int method = 0; method < METHODS; method++) {
            double said = truth[method][claim];
            tally->right[method] += said > 0.5 ? community->truth[claim] : said < 0.5 ? !community->truth[claim] : 0.5;
        }
    }
}

static bool community_judge(const struct community *community, struct tally *ordinary, struct tally *targets) {
    struct reliability reliability;
    double *truth[METHODS] = {calloc(community->claims + 1u, sizeof(double)), calloc(community->claims + 1u, sizeof(double))};
    enum err err = truth[0] && truth[1] ? reliability_estimate(&reliability, community->votes, community->vote_count,
                                                               community->members, community->claims)
                                        : ERR_MEMORY;
    if (err == OK) {
        majority(community, truth[0]);
        dawid_skene(community, truth[1]);
        truth[2] = reliability.truth;
        tally_add(ordinary, community, truth, false);
        tally_add(targets, community, truth, true);
        reliability_free(&reliability);
    } else {
        fprintf(stderr, "community: %s\n", err_text(err));
    }
    free(truth[0]);
    free(truth[1]);
    return err == OK;
}

static void tally_print(const struct tally *tally) {
    for (int method = 0; method < METHODS; method++)
        printf(tally->claims > 0 ? " %12.4f" : "            -", tally->claims > 0 ? tally->right[method] / tally->claims : 0);
}

static bool table_print(struct community_parameters parameters, unsigned seeds) {
    static const uint32_t colluders[] = {0, 1, 2, 3, 5, 7, 10};
    uint32_t wanted = parameters.targets;
    printf("%u members, %u communities for each line: part of the claims that are judged rightly\n%-10s", parameters.members, seeds,
           "colluders");
    for (int i = 0; i < 2 * METHODS; i++) printf(" %12s", methods[i % METHODS]);
    printf("\n%10s %-38s %s\n", "", "ordinary claims", "the colluders' targets");
    for (size_t i = 0; i < sizeof colluders / sizeof *colluders && colluders[i] < parameters.members; i++) {
        struct tally ordinary = {0}, targets = {0};
        parameters.colluders = colluders[i];
        parameters.targets = colluders[i] > 0 ? wanted : 0;
        for (unsigned seed = 1; seed <= seeds; seed++) {
            struct community community;
            parameters.seed = 1000 * (uint64_t)seed + i;
            community_make(&community, &parameters);
            bool judged = community_judge(&community, &ordinary, &targets);
            community_free(&community);
            if (!judged) return false;
        }
        printf("%-10u", parameters.colluders);
        tally_print(&ordinary);
        tally_print(&targets);
        printf("\n");
    }
    return true;
}

/* --- one source and its reports --- */

static void report_count(void *context, uint32_t claim) {
    (void)claim;
    ++*(double *)context;
}

/* The fraction of the last member's reports on the targets that are judged false; negative if out of memory. */
static double burst_judge(const struct community_parameters *parameters) {
    struct community community;
    struct reliability estimate;
    double found = 0;
    community_make(&community, parameters);
    bool judged = reliability_estimate(&estimate, community.votes, community.vote_count, community.members, community.claims) == OK;
    if (judged) {
        size_t from = estimate.firsts[parameters->claims];
        const struct conduct conduct = {
            &estimate, 1, community.votes + from, community.vote_count - from, parameters->members - 1, UINT32_MAX, VOICES};
        judged = conduct_judge(&conduct, report_count, &found);
        reliability_free(&estimate);
    }
    community_free(&community);
    return judged && parameters->targets > 0 ? found / parameters->targets : -1;
}

static bool bursts_print(struct community_parameters parameters, unsigned seeds) {
    static const uint32_t colluders[] = {0, 3, 5, 10};
    printf("\n%u reports of one of %u members: part that counts as false, on average and at most\n", parameters.targets,
           parameters.members);
    for (size_t i = 0; i < sizeof colluders / sizeof *colluders && colluders[i] < parameters.members; i++) {
        double sum = 0, most = 0;
        parameters.colluders = colluders[i];
        parameters.burst = i == 0 ? BURST_FALSE : BURST_FRAMED;
        for (unsigned seed = 1; seed <= seeds; seed++) {
            parameters.seed = 1000 * (uint64_t)seed + i;
            double part = burst_judge(&parameters);
            if (part < 0) return false;
            sum += part;
            most = part > most ? part : most;
        }
        printf(i == 0 ? "they are false            " : "true, %2u colluders deny it", colluders[i]);
        printf(" %8.4f %8.4f\n", sum / seeds, most);
    }
    return true;
}

/* --- parameters by name --- */

static bool parameter_set(struct community_parameters *parameters, const char *text) {
#define PARAMETER(name, type)                                                                                                      \
    { #name, type, offsetof(struct community_parameters, name) }
    static const struct {
        const char *name;
        bool whole;
        size_t at;
    } known[] = {PARAMETER(members, true),  PARAMETER(claims, true),     PARAMETER(votes, false),  PARAMETER(bad, false),
                 PARAMETER(error, false),   PARAMETER(error_max, false), PARAMETER(hard, false),   PARAMETER(busy, false),
                 PARAMETER(copiers, false), PARAMETER(copied, false),    PARAMETER(targets, true), PARAMETER(attend, false),
                 PARAMETER(disguise, false)};
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        size_t size = strlen(known[i].name);
        if (strncmp(text, known[i].name, size) != 0 || text[size] != '=') continue;
        double value = strtod(text + size + 1, NULL);
        uint32_t whole = value > 0 ? (uint32_t)value : 0;
        memcpy((char *)parameters + known[i].at, known[i].whole ? (const void *)&whole : &value,
               known[i].whole ? sizeof whole : sizeof value);
        return true;
    }
    return false;
}

/* --- real votes --- */

#define WORD_BYTES 64

struct name {
    char text[WORD_BYTES];
    uint32_t number;
};

struct names {
    void *tree; /* root of a binary tree for tsearch(3) */
    uint32_t count;
};

static int name_compare(const void *a, const void *b) {
    return strcmp(((const struct name *)a)->text, ((const struct name *)b)->text);
}

static uint32_t name_number(struct names *names, const char *text) {
    struct name *name = calloc(1, sizeof *name);
    if (!name) abort();
    snprintf(name->text, WORD_BYTES, "%s", text);
    name->number = names->count;
    struct name **found = tsearch(name, &names->tree, name_compare);
    if (!found) abort();
    if (*found == name)
        names->count++;
    else
        free(name);
    return (*found)->number;
}

static int compare(const void *a, const void *b) {
    const struct reliability_vote *x = a, *y = b;
    return x->claim != y->claim ? (x->claim < y->claim ? -1 : 1) : x->source < y->source ? -1 : x->source > y->source;
}

static bool digit_good(const char *text) { return strcmp(text, "0") == 0 || strcmp(text, "1") == 0; }

/* Claims whose truth no line gives are marked as targets: they are estimated but not scored. */
static bool votes_read(struct community *community, FILE *file, const char *path) {
    struct names sources = {0}, claims = {0};
    char line[4 * WORD_BYTES], source[WORD_BYTES], claim[WORD_BYTES], more[2];
    size_t votes = 0, room = 0;
    for (unsigned number = 1; fgets(line, sizeof line, file); number++) {
        char yes[3] = "", truth[3] = "0";
        int words = sscanf(line, "%63s %63s %2s %2s %1s", source, claim, yes, truth, more);
        if (words < 1 || source[0] == '#') continue;
        if (words < 3 || words > 4 || !digit_good(yes) || !digit_good(truth)) {
            fprintf(stderr, "%s:%u: write \"source claim 0|1\", and 0 or 1 behind it where the truth is known\n", path, number);
            return false;
        }
        uint32_t at = name_number(&claims, claim);
        if (votes == room) community->votes = realloc(community->votes, (room = 2 * room + 64) * sizeof *community->votes);
        community->truth = realloc(community->truth, claims.count);
        community->target = realloc(community->target, claims.count);
        if (!community->votes || !community->truth || !community->target) abort();
        community->votes[votes++] = (struct reliability_vote){at, name_number(&sources, source), yes[0] == '1'};
        if (at == claims.count - 1 && claims.count > community->claims) community->target[at] = true;
        if (words == 4) {
            community->truth[at] = truth[0] == '1';
            community->target[at] = false;
        }
        community->claims = claims.count;
    }
    community->vote_count = votes;
    community->members = sources.count;
    tdestroy(sources.tree, free);
    tdestroy(claims.tree, free);
    return true;
}

static bool votes_judge(const char *path) {
    struct community community = {0};
    struct tally ordinary = {0}, none = {0};
    FILE *file = fopen(path, "r");
    if (!file) {
        perror(path);
        return false;
    }
    bool judged = votes_read(&community, file, path);
    fclose(file);
    if (judged && community.vote_count > 0) qsort(community.votes, community.vote_count, sizeof *community.votes, compare);
    judged = judged && community_judge(&community, &ordinary, &none);
    if (judged) {
        printf("%zu votes of %u sources on %u claims, of %.0f of which the truth is known\n", community.vote_count,
               community.members, community.claims, ordinary.claims);
        for (int method = 0; method < METHODS; method++) printf(" %12s", methods[method]);
        printf("\n");
        tally_print(&ordinary);
        printf("\n");
    }
    community_free(&community);
    return judged;
}

int main(int argc, char **argv) {
    struct community_parameters parameters = community_usual;
    unsigned seeds = SEEDS_USUAL;
    bool named = false;
    if (argc == 3 && strcmp(argv[1], "--votes") == 0) return votes_judge(argv[2]) ? 0 : 1;
    for (int i = 1; i < argc; i++) {
        if (argv[i][0] >= '1' && argv[i][0] <= '9') {
            seeds = (unsigned)strtoul(argv[i], NULL, 10);
        } else if (parameter_set(&parameters, argv[i])) {
            named = true;
        } else {
            fprintf(stderr, "community: %s is no parameter: tests/community/community.h has them\n", argv[i]);
            return 2;
        }
    }
    if (!table_print(parameters, seeds) || !bursts_print(parameters, seeds)) return 1;
    parameters.members = 200;
    if (named) return 0;
    printf("\n");
    return table_print(parameters, seeds) && bursts_print(parameters, seeds) ? 0 : 1;
}
