/* host_survey: the hosts and problems under some terms of the index, each with its state, from the rows that one reader may see. It
   reads no rows, and one page for each kind of part. A wave, the list of hosts and a constituent's page are made of it.

   Memory is bounded: a *pass* covers the hosts whose terms lie in a range, which shrinks until they fit.

       while (err == OK && !survey.passed) err = host_survey_turn(&survey, &sight);
       ... survey.pairs[0] to survey.pairs[survey.count - 1] ...
       if (host_survey_again(&survey)) ... the next pass */
#ifndef NODE_HOST_SURVEY_H
#define NODE_HOST_SURVEY_H

#include "node/apps/victims/engine/notify/finding_sight.h"

#define SURVEY_DAYS 64

struct surveyed {
    uint64_t key, host;
    uint64_t owner; /* of the last row */
    uint64_t days;  /* bit n: a row's time lies n days before today, in UTC */
    uint64_t seen_ms, news_ms;
    struct host_history history;
    uint64_t cursor; /* of the row with the latest time */
    struct finding_span span;
    uint32_t problem;
    uint32_t scan_day;  /* the latest day of a row, but none behind that of its arrival */
    bool further;       /* `owner` is not the first constituent of the last row */
    uint8_t row, state; /* `state` is an enum host_state, once the pass is over */
};

/* Zero-initialise, and add terms. */
struct host_survey {
    struct buf terms;
    size_t term_at;
    uint64_t cursor;
    uint64_t first, shrunk; /* of the range: its first term, and the complement of its last */
    uint64_t today;
    size_t pairs_max; /* 0: the usual number */
    bool by_owner;    /* a host and problem of two constituents is a pair for each */
    bool as_of_scan;  /* the days since the last scan make no host "no longer seen" */
    uint64_t owner;   /* of host_survey_of_constituent */
    /* Has the constituent said "not ours" of the host, which waits for a person? Null: such hosts count. */
    bool (*waits)(const struct engine *engine, uint64_t constituent, uint64_t host);
    /* The day of the last scan; 0: there is no row. A row that is dated after its arrival sets it only for want of another. */
    uint64_t scan_day, ahead_day;
    bool passed;
    struct surveyed *pairs;
    size_t count, capacity;
    struct hashtable places; /* of the pairs, by their keys */
    struct hashtable claims, verdicts;
};
void host_survey_free(struct host_survey *survey);

void host_survey_of_host(struct host_survey *survey, const struct engine *engine, struct observable host);
void host_survey_of_constituent(struct host_survey *survey, const struct engine *engine, uint64_t constituent);
/* `problem`: a class or type of the taxonomy, a CVE number or a malware's name; empty: all. Returns its normal form. */
struct problem_name host_survey_of_problem(struct host_survey *survey, const struct engine *engine, struct bytes problem);
/* Is this the problem of that row and name? */
bool host_problem_fits(struct bytes problem, const struct finding *row, const struct problem_name *name);

enum err host_survey_turn(struct host_survey *survey, const struct finding_sight *sight);
/* Begins the next pass. False: that was the last. */
bool host_survey_again(struct host_survey *survey);

/* A pair's latest row, and its problem's name. ERR_NOT_FOUND: the reader may not see it any more. Views end. */
enum err surveyed_read(const struct surveyed *pair, const struct finding_sight *sight, struct finding_reader *reader,
                       struct finding *row, struct problem_name *name);

#endif
