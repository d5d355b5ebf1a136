/* host_tally: counts the hosts and the organisations of a survey (host_survey.h). A host that a scan did not see again stays open
   for a week, so open hosts are split: seen on the day of the last scan, or earlier. A host counts once, under the most pressing of
   its problems, and an organisation once, under the most pressing of its hosts. */
#ifndef NODE_HOST_TALLY_H
#define NODE_HOST_TALLY_H

#include "node/apps/victims/engine/notify/host_survey.h"

/* The most pressing first. */
enum host_rank { RANK_SCAN, RANK_EARLIER, RANK_GONE, RANK_FIXED, RANK_NOT_OURS, RANK_COUNT };

struct tally_line {
    uint64_t key, hosts, states[HOST_STATE_COUNT];
    uint64_t last_scan; /* of the open and returned hosts */
};

struct problem_line {
    struct tally_line line;
    struct surveyed sample;
};

#define SECTOR_OF_NOBODY 1 /* the key of the hosts without a constituent */
struct sector_line {
    struct tally_line line;
    uint64_t owner; /* one of its constituents */
    uint64_t organisations[RANK_COUNT];
};

struct tally_owner {
    uint64_t id;
    uint64_t sector; /* the key of its line; 0: not looked up yet */
    enum host_rank rank;
};

/* Zero-initialise, and add the survey's terms. */
struct host_tally {
    struct host_survey survey;
    bool done;
    struct tally_line all;
    uint64_t organisations[RANK_COUNT];
    uint64_t days[SURVEY_DAYS]; /* the hosts that were seen n days before today */
    struct hashtable problems, sectors, owners;
};
void host_tally_free(struct host_tally *tally);

/* Call until `done`, in rounds of the engine's loop. */
enum err host_tally_turn(struct host_tally *tally, const struct finding_sight *sight);

#endif
