/* How well is the truth found when agencies err, copy and collude? The product's estimate (node/assess/reliability.h) beside a
   majority and Dawid-Skene.

   Usage: community [SEEDS] [FAMILY] [NAME=VALUE...]   a family of community.c (by default `usual`) with other parameters of
                                              community.h, such as members=200; with neither: all families, as in `make evaluate`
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
#define VOICES      3 /* the default of source_errors in the policy file */

static const char *const methods[METHODS] = {"majority", "Dawid-Skene", "Comity"};

static bool succeeded(enum err err) {
    if (err != OK) fprintf(stderr, "community: %s\n", err_text(err));
    return err == OK;
}

static void accuracy_print(const struct accuracy *accuracy) {
    for (int method = 0; method < METHODS; method++)
        printf(accuracy->claims > 0 ? " %12.4f" : "            -",
               accuracy->claims > 0 ? accuracy->right[method] / accuracy->claims : 0);
}

static bool table_print(const char *name, struct community_parameters parameters, unsigned seeds) {
    static const uint32_t colluders[] = {0, 1, 2, 3, 5, 7, 10};
    printf("%s: %u members, %u communities for each line: part of the claims that are judged rightly\n%-10s", name,
           parameters.members, seeds, "colluders");
    for (int i = 0; i < 2 * METHODS; i++) printf(" %12s", methods[i % METHODS]);
    printf("\n%10s %-38s %s\n", "", "ordinary claims", "the colluders' targets");
    for (size_t i = 0; i < countof(colluders) && 2 * colluders[i] < parameters.members; i++) {
        struct accuracy of[2] = {0};
        parameters.colluders = colluders[i];
        if (!succeeded(accuracy_measure(of, parameters, seeds))) return false;
        printf("%-10u", parameters.colluders);
        accuracy_print(&of[0]);
        accuracy_print(&of[1]);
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
    const struct votes votes = community_votes(&community);
    bool judged = reliability_estimate(&estimate, &votes) == OK;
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
    for (size_t i = 0; i < countof(colluders) && 2 * colluders[i] < parameters.members; i++) {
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
    } known[] = {PARAMETER(members, true),   PARAMETER(claims, true),     PARAMETER(votes, false),  PARAMETER(bad, false),
                 PARAMETER(error, false),    PARAMETER(error_max, false), PARAMETER(hard, false),   PARAMETER(busy, false),
                 PARAMETER(copiers, false),  PARAMETER(copied, false),    PARAMETER(targets, true), PARAMETER(attend, false),
                 PARAMETER(disguise, false), PARAMETER(denies, false)};
    for (size_t i = 0; i < countof(known); i++) {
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
    const struct vote *x = a, *y = b;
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
        community->votes[votes++] = (struct vote){at, name_number(&sources, source), yes[0] == '1'};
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
    struct accuracy of[2] = {0};
    FILE *file = fopen(path, "r");
    if (!file) {
        perror(path);
        return false;
    }
    bool judged = votes_read(&community, file, path);
    fclose(file);
    if (judged && community.vote_count > 0) qsort(community.votes, community.vote_count, sizeof *community.votes, compare);
    judged = judged && succeeded(accuracy_add(of, &community));
    if (judged) {
        printf("%zu votes of %u sources on %u claims, of %.0f of which the truth is known\n", community.vote_count,
               community.members, community.claims, of[0].claims);
        for (int method = 0; method < METHODS; method++) printf(" %12s", methods[method]);
        printf("\n");
        accuracy_print(&of[0]);
        printf("\n");
    }
    community_free(&community);
    return judged;
}

static bool family_print(const struct community_family *family, unsigned seeds) {
    const bool printed = table_print(family->name, family->parameters, seeds) && bursts_print(family->parameters, seeds);
    printf("\n");
    return printed;
}

int main(int argc, char **argv) {
    struct community_family chosen = community_families[0];
    unsigned seeds = SEEDS_USUAL;
    bool named = false;
    if (argc == 3 && strcmp(argv[1], "--votes") == 0) return votes_judge(argv[2]) ? 0 : 1;
    for (int i = 1; i < argc; i++) {
        const struct community_parameters *family = community_family(argv[i]);
        if (argv[i][0] >= '1' && argv[i][0] <= '9') {
            seeds = (unsigned)strtoul(argv[i], NULL, 10);
            continue;
        }
        named = true;
        if (family) {
            chosen = (struct community_family){argv[i], *family};
        } else if (!parameter_set(&chosen.parameters, argv[i])) {
            fprintf(stderr, "community: %s is no family and no parameter: see tests/community/community.c\n", argv[i]);
            return 2;
        }
    }
    if (named) return family_print(&chosen, seeds) ? 0 : 1;
    for (const struct community_family *family = community_families; family->name; family++)
        if (!family_print(family, seeds)) return 1;
    return 0;
}
