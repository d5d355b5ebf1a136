#include "node/apps/victims/engine/notify/host_tally.h"

#include "node/engine/base/policy/constituents.h"

#include <sys/param.h>

#define PROBLEMS_MAX 100000 /* a sender chooses their names */
#define AHEAD        16

/* Of a host, or of one of its problems. */
struct standing {
    uint64_t key;
    uint64_t owner; /* the first constituent of its latest row */
    uint64_t days, seen_ms;
    const struct surveyed *sample;
    uint8_t state, rank;
    bool shared; /* its pairs are of several constituents */
};

void host_tally_free(struct host_tally *tally) {
    host_survey_free(&tally->survey);
    hashtable_free(&tally->problems);
    hashtable_free(&tally->sectors);
    hashtable_free(&tally->owners);
    *tally = (struct host_tally){};
}

static enum host_rank rank_of(const struct host_tally *tally, const struct surveyed *pair) {
    if (pair->state <= HOST_OPEN) return pair->scan_day >= tally->survey.scan_day ? RANK_SCAN : RANK_EARLIER;
    return pair->state == HOST_GONE ? RANK_GONE : pair->state == HOST_FIXED ? RANK_FIXED : RANK_NOT_OURS;
}

static void standing_add(struct standing *standing, const struct host_tally *tally, const struct surveyed *pair) {
    const uint8_t rank = (uint8_t)rank_of(tally, pair);
    standing->shared |= standing->sample && standing->sample->owner != pair->owner;
    standing->state = standing->sample ? MIN(standing->state, pair->state) : pair->state;
    standing->rank = standing->sample ? MIN(standing->rank, rank) : rank;
    standing->days |= pair->days;
    standing->sample = pair;
    if (pair->further || pair->seen_ms <= standing->seen_ms) return;
    standing->owner = pair->owner;
    standing->seen_ms = pair->seen_ms;
}

static void line_count(struct tally_line *line, const struct standing *standing) {
    line->hosts++;
    line->states[standing->state]++;
    line->last_scan += standing->rank == RANK_SCAN;
}

static bool problem_count(struct host_tally *tally, const struct standing *standing) {
    const struct surveyed *pair = standing->sample;
    const uint64_t key = hashtable_hash(bytes_of((const uint8_t *)&pair->problem, sizeof pair->problem));
    const bool room = tally->problems.count < PROBLEMS_MAX;
    struct problem_line *problem =
        room ? hashtable_put(&tally->problems, sizeof *problem, key) : hashtable_find(&tally->problems, key);
    if (problem && pair->cursor > problem->sample.cursor) problem->sample = *pair;
    if (problem) line_count(&problem->line, standing);
    return problem || !room;
}

/* The pairs of a host's constituents are one problem. */
static bool problems_count(struct host_tally *tally, const struct hashtable *hosts, bool any_shared) {
    struct hashtable shared = {};
    bool good = true;
    for (size_t i = 0; good && i < tally->survey.count; i++) {
        const struct surveyed *pair = &tally->survey.pairs[i];
        const struct standing *host = any_shared ? hashtable_find(hosts, pair->host) : nullptr;
        struct standing alone = {}, *standing = &alone;
        if (host && host->shared) standing = hashtable_put(&shared, sizeof alone, pair->host ^ (uint64_t)pair->problem << 1);
        if (standing) standing_add(standing, tally, pair);
        good = standing && (standing != &alone || problem_count(tally, standing));
    }
    for (const struct standing *each = nullptr; good && (each = hashtable_each(&shared, each));) good = problem_count(tally, each);
    hashtable_free(&shared);
    return good;
}

/* Sectors are typed by hand, so they are compared as names are: "Health" is "health". The line has the spelling of the owner with
   the highest id, whatever the order of the hosts. */
static struct sector_line *sector_of(struct host_tally *tally, const struct engine *engine, uint64_t id) {
    struct tally_owner *owner = id != 0 ? hashtable_find(&tally->owners, id) : nullptr;
    if (owner && owner->sector == 0) {
        const struct constituent *row = constituent_find(engine, id);
        owner->sector = row ? constituent_id(row->sector) | 2 : SECTOR_OF_NOBODY;
    }
    struct sector_line *sector = hashtable_put(&tally->sectors, sizeof *sector, owner ? owner->sector : SECTOR_OF_NOBODY);
    if (sector && sector->line.key != SECTOR_OF_NOBODY) sector->owner = MAX(sector->owner, id);
    return sector;
}

static bool host_count(struct host_tally *tally, const struct engine *engine, const struct standing *host) {
    struct sector_line *sector = sector_of(tally, engine, host->owner);
    if (!sector) return false;
    line_count(&sector->line, host);
    line_count(&tally->all, host);
    for (uint64_t days = host->days; days != 0; days &= days - 1) tally->days[__builtin_ctzll(days)]++;
    return true;
}

static bool owner_note(struct host_tally *tally, const struct surveyed *pair) {
    const size_t known = tally->owners.count;
    const enum host_rank rank = rank_of(tally, pair);
    struct tally_owner *owner = hashtable_put(&tally->owners, sizeof *owner, pair->owner);
    if (owner && (tally->owners.count > known || rank < owner->rank)) owner->rank = rank;
    return owner != nullptr;
}

static enum err pass_count(struct host_tally *tally, const struct engine *engine) {
    struct hashtable hosts = {};
    bool good = hashtable_reserve(&hosts, sizeof(struct standing), tally->survey.count), any_shared = false;
    for (size_t i = 0; good && i < tally->survey.count; i++) {
        const struct surveyed *pair = &tally->survey.pairs[i];
        if (i + AHEAD < tally->survey.count) hashtable_prefetch(&hosts, pair[AHEAD].host);
        struct standing *host = hashtable_put(&hosts, sizeof *host, pair->host);
        if (host) standing_add(host, tally, pair);
        any_shared |= host && host->shared;
        good = host && (pair->owner == 0 || owner_note(tally, pair));
    }
    good = good && problems_count(tally, &hosts, any_shared);
    for (const struct standing *host = nullptr; good && (host = hashtable_each(&hosts, host));)
        good = host_count(tally, engine, host);
    hashtable_free(&hosts);
    return good ? OK : ERR_MEMORY;
}

static enum err owners_count(struct host_tally *tally, const struct engine *engine) {
    for (const struct tally_owner *owner = nullptr; (owner = hashtable_each(&tally->owners, owner));) {
        if (!constituent_find(engine, owner->id)) continue;
        struct sector_line *sector = sector_of(tally, engine, owner->id);
        if (!sector) return ERR_MEMORY;
        sector->organisations[owner->rank]++;
        tally->organisations[owner->rank]++;
    }
    return OK;
}

enum err host_tally_turn(struct host_tally *tally, const struct finding_sight *sight) {
    tally->survey.by_owner = true;
    enum err err = host_survey_turn(&tally->survey, sight);
    if (err != OK || !tally->survey.passed) return err;
    err = pass_count(tally, sight->sight.engine);
    tally->done = err == OK && !host_survey_again(&tally->survey);
    return tally->done ? owners_count(tally, sight->sight.engine) : err;
}
