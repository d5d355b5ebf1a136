#include "tests/sim/gate.h"

#include "tests/sim/campaign.h"
#include "tests/sim/real.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#if defined(__SANITIZE_ADDRESS__)
#define SANITIZED 1
#else
#define SANITIZED 0
#endif

/* What is run: with stand-in signatures all seeds; with real ones, and under the sanitizers, a share. */
static const struct {
    const char *name;
    enum profile profile;
    uint64_t from, count;
    unsigned minutes; /* 0: the seed chooses */
} parts[] = {
    {"swarm", PROFILE_swarm, 1000, 160, 0},
    {"safety", PROFILE_safety, 2000, 200, 0},
    {"liveness", PROFILE_liveness, 3000, 50, 0},
    {"hostile", PROFILE_hostile, 4000, 120, 4},
    {"storage", PROFILE_storage, 5000, 160, 0},
    {"scale", PROFILE_scale, 6000, 2, 4},
    {"confidential", PROFILE_confidential, 7000, 60, 4},
};
#define PART_COUNT (sizeof parts / sizeof *parts)

static int line(int *number, bool good, const char *name, const char *what) {
    printf("%s %d - %s%s%s\n", good ? "ok" : "not ok", ++*number, name, what[0] ? ": " : "", what);
    fflush(stdout);
    return !good;
}

static struct campaign part_campaign(size_t part) {
    /* Every fifth seed runs twice and must give the same run. */
    struct campaign campaign = {.from = parts[part].from, .count = parts[part].count, .jobs = 1, .twice = true, .twice_each = 5};
    campaign.options.profile = parts[part].profile;
    campaign.options.minutes = parts[part].minutes;
    /* Signatures and sanitizers each cost ten times what the rest does. */
    if (sim_real_signatures) campaign.count = (campaign.count + 9) / 10;
    if (SANITIZED) campaign.count = (campaign.count + 14) / 15, campaign.twice = false;
    return campaign;
}

/* The plain build beside a sanitized program runs the same seeds: the sanitizers must not change what happens. Null where there is no such folder. */
static FILE *plain_runs(const char *program, size_t part, const struct campaign *campaign) {
    char command[1400];
    const char *folder = strstr(program, "build-san/");
    if (!folder || sim_real_signatures || !SANITIZED) return NULL;
    snprintf(command, sizeof command, "%.*sbuild/%s --hashes --no-shrink --profile %s --minutes %u --seeds %llu:%llu",
             (int)(folder - program), program, folder + strlen("build-san/"), profile_name(parts[part].profile),
             parts[part].minutes, (unsigned long long)campaign->from, (unsigned long long)campaign->count);
    return popen(command, "r");
}

static int run_parts(const char *program, int *number, struct situations *situations) {
    unsigned long long compared = 0, differing = 0;
    int failed = 0;
    char what[200];
    for (size_t i = 0; i < PART_COUNT; i++) {
        /* This profile is the slowest by far for each seed. test_many.c and `scale` have large meshes, too. */
        if (parts[i].profile == PROFILE_scale && (SANITIZED || sim_real_signatures)) continue;
        struct campaign campaign = part_campaign(i);
        struct campaign_sum sum;
        campaign.other = plain_runs(program, i, &campaign);
        bool good = campaign_run(&campaign, &sum);
        situations_add(situations, &sum.situations);
        snprintf(what, sizeof what, "%llu seeds%s, %.1f simulated hours, %llu events, slowest convergence %.1f s",
                 (unsigned long long)sum.done, campaign.twice ? ", every fifth twice" : "", (double)sum.virtual_ms / 3.6e6,
                 (unsigned long long)sum.events, (double)sum.converge_ms / 1000);
        failed += line(number, good, parts[i].name, what);
        if (!campaign.other) continue;
        pclose(campaign.other);
        compared += sum.done, differing += sum.differing;
    }
    if (compared == 0) return failed;
    snprintf(what, sizeof what, "%llu compared, %llu differ", compared, differing);
    return failed + line(number, differing == 0, "the same runs as in the plain build", what);
}

/* A fault that never occurs, or a path that is never taken, is no test of anything. */
static int check_situations(int *number, const struct situations *situations) {
    char missing[400] = "";
    for (unsigned i = 0; i < SITUATION_COUNT; i++) {
        if (situations->counts[i] > 0 || (i == SITUATION_real_signatures && !sim_real_signatures)) continue;
        strncat(missing, situation_name(i), sizeof missing - strlen(missing) - 2);
        strncat(missing, " ", sizeof missing - strlen(missing) - 1);
    }
    return line(number, missing[0] == 0, "every situation occurred", missing);
}

int gate(const char *program) {
    struct situations situations = {0};
    int number = 0, failed = run_parts(program, &number, &situations);
    if (!sim_real_signatures && !SANITIZED) failed += check_situations(&number, &situations);
    printf("1..%d\n", number);
    return failed;
}
