#include "node/engine/sharing/sources/misreports.h"

#include "crypto/units.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/assess/conduct.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/neverblock.h"

#include <stdlib.h>
#include <string.h>

#define VOTES_MAX   (64 * 1024)
#define HITS_MAX    64 /* most stored objects that are checked for one value */
#define BENIGN_BITS (1024 * 1024)
#define NOBODY      UINT32_MAX

/* Counters of one source's reports on one day, and of the false ones among them. */
struct day {
    uint32_t source, day; /* the source's index, and the day counted from 1970 */
    uint32_t reports, errors;
    uint64_t first;  /* cursor of the source's first false report on this day; 0: there is none */
    uint64_t before; /* number of the source's objects before its first false report of the day */
    /* name of a list of popular names or internet infrastructure on which falsely reported values were found; null: none */
    const char *list;
    uint32_t knowing[QUARANTINE_KNOWING_MAX];
    size_t knowing_count;
};

struct source {
    uint64_t decided; /* cursor up to which a person has already decided on this source's false reports */
    uint64_t objects; /* number of this source's objects that the scan has seen so far */
    /* 1 + the index, in the array `days`, of the counters for the latest day on which this source made reports; 0: there are
       none */
    uint32_t last;
    bool known;
};

/* A report that others call false or benign, with all votes on its value. The votes' `claim` is the dispute's index. */
struct dispute {
    /* index in the array `days`, which has one element per source and day, of the element for this report's source and day */
    uint32_t day;
    uint64_t cursor, before;
    size_t from, to;
};

struct misreports {
    struct policy_errors bounds;
    uint64_t since_ms;
    struct source sources[RATING_SOURCES_MAX];
    struct day *days;
    size_t day_count, day_capacity;
    struct dispute disputes[MISREPORTS_DISPUTES_MAX];
    size_t dispute_count;
    struct vote votes[VOTES_MAX];
    size_t vote_count;
    uint32_t own; /* this agency's own index among the sources, if it has voted on a disputed report */
    /* A bit for the hash of each value that an indicator calls benign. Kept between scans, because reports usually come first. */
    uint8_t benign[BENIGN_BITS / 8];
};

struct misreports *misreports_new(void) {
    return calloc(1, sizeof(struct misreports));
}

void misreports_free(struct misreports *misreports) {
    if (misreports) free(misreports->days);
    free(misreports);
}

void misreports_begin(struct engine *engine, struct misreports *misreports) {
    misreports->bounds = *policy_errors_of(&engine->policy);
    misreports->since_ms = engine_wall_ms(engine) - misreports->bounds.days * DAY_MS;
    misreports->day_count = misreports->dispute_count = misreports->vote_count = 0;
    misreports->own = NOBODY;
    memset(misreports->sources, 0, sizeof misreports->sources);
    quarantine_errors_begin(engine);
}

/* --- reports --- */

/* Finds or adds the counters of a source for this day. Null: out of memory. */
static struct day *day_of(struct misreports *misreports, uint32_t number, uint32_t day) {
    struct source *source = &misreports->sources[number];
    if (source->last > 0 && misreports->days[source->last - 1].day == day) return &misreports->days[source->last - 1];
    struct day *grown = array_room(misreports->days, misreports->day_count, &misreports->day_capacity, sizeof *grown);
    if (!grown) return NULL;
    misreports->days = grown;
    misreports->days[misreports->day_count] = (struct day){.source = number, .day = day};
    source->last = (uint32_t)++misreports->day_count;
    return &misreports->days[misreports->day_count - 1];
}

static void error_add(struct day *day, uint64_t cursor, uint64_t before) {
    day->errors++;
    if (day->first == 0 || cursor < day->first) {
        day->first = cursor;
        day->before = before;
    }
}

const char *misreports_popular(const struct engine *engine, const struct item *item) {
    static const char *const lists[] = {"popular-names", "infrastructure", "public-resolvers", "root-servers"};
    const char *found = NULL;
    for (size_t i = 0; i < item->observable_count; i++) {
        struct lists_verdict verdict = neverblock_judge(engine, item->observables[i]);
        found = NULL;
        for (size_t k = 0; k < countof(lists) && verdict.word == LISTS_STOPPED; k++)
            if (strcmp(verdict.list, lists[k]) == 0) found = lists[k];
        if (!found) return NULL;
    }
    return found;
}

/* --- benign indicators --- */

static bool maybe_benign(const struct misreports *misreports, struct observable value) {
    const uint64_t bit = dialogue_mark(value.value) % BENIGN_BITS;
    return misreports->benign[bit / 8] >> bit % 8 & 1;
}

/* A value that is new here needs another scan, which finds its earlier reports. */
static void benign_note(struct engine *engine, struct misreports *misreports, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++) {
        const uint64_t bit = dialogue_mark(item->observables[i].value) % BENIGN_BITS;
        if (!maybe_benign(misreports, item->observables[i])) sources_outdated(engine);
        misreports->benign[bit / 8] |= (uint8_t)(1u << bit % 8);
    }
}

/* --- votes --- */

struct hearing {
    struct engine *engine;
    struct misreports *misreports;
    size_t from; /* index in misreports->votes at which the agencies' votes on this disputed report begin */
};

/* Records an agency's vote on a disputed report. Each agency has one vote; if it says both yes and no, its vote is no. */
static void said(void *context, const uint8_t *agency_id, bool yes) {
    struct hearing *hearing = context;
    struct misreports *misreports = hearing->misreports;
    uint32_t source = sources_number(hearing->engine, agency_id);
    if (source == NOBODY || misreports->vote_count == VOTES_MAX) return;
    if (memcmp(agency_id, hearing->engine->agency_id, AGENCY_ID_BYTES) == 0) misreports->own = source;
    for (size_t i = hearing->from; i < misreports->vote_count; i++) {
        if (misreports->votes[i].source != source) continue;
        misreports->votes[i].yes = misreports->votes[i].yes && yes;
        return;
    }
    misreports->votes[misreports->vote_count++] = (struct vote){(uint32_t)misreports->dispute_count, source, yes};
}

static void doubt_count(void *context, const uint8_t *agency_id, bool yes) {
    (void)agency_id;
    *(unsigned *)context += !yes;
}

static bool doubted(struct engine *engine, const struct object_view *view) {
    unsigned doubts = 0;
    sighting_each(engine, view, doubt_count, &doubts);
    return doubts > 0;
}

/* Collects votes on whether the value is malicious: from the authors of the newest indicators that contain it, and from the
   agencies that sent sightings of those indicators. */
static void value_hear(struct hearing *hearing, struct observable value) {
    struct object_view other;
    struct walk walk = {.engine = hearing->engine, .depth = WALK_OBJECTS, .backwards = true, .items_max = HITS_MAX};
    walk_find(&walk, value);
    while (walk_next(&walk, &other)) {
        if (!bytes_equal_text(other.item.type, "indicator")) continue;
        if (!other.item.revoked && !versions_superseded(hearing->engine, &other))
            said(hearing, other.author, !sources_harmless(&other.item));
        sighting_each(hearing->engine, &other, said, hearing);
    }
    walk_leave(&walk);
}

static void dispute_add(struct engine *engine, struct misreports *misreports, const struct object_view *view, uint32_t day) {
    uint8_t bytes[ITEM_VALUE_BYTES_MAX];
    struct hearing hearing = {engine, misreports, misreports->vote_count};
    struct observable value = view->item.observables[0];
    struct dispute dispute = {.day = day, .cursor = view->cursor, .from = misreports->vote_count};
    if (misreports->dispute_count == MISREPORTS_DISPUTES_MAX) return;
    dispute.before = misreports->sources[misreports->days[day].source].objects;
    /* copy the value, because loading other objects may evict its page from the cache */
    memcpy(bytes, value.value.data, value.value.size);
    value.value.data = bytes;
    value_hear(&hearing, value);
    dispute.to = misreports->vote_count;
    bool denied = false;
    for (size_t i = dispute.from; i < dispute.to; i++)
        denied |= !misreports->votes[i].yes && misreports->votes[i].source != misreports->days[day].source;
    if (denied)
        misreports->disputes[misreports->dispute_count++] = dispute;
    else
        misreports->vote_count = dispute.from;
}

void misreports_hear(struct engine *engine, struct misreports *misreports, const struct object_view *view, uint32_t source,
                     bool sighted, bool harmless) {
    const struct item *item = &view->item;
    bool own = memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0,
         passed_on = memcmp(view->author, view->head.agency_id, AGENCY_ID_BYTES) != 0;
    const bool indicator = bytes_equal_text(item->type, "indicator") && !item->revoked, benign = indicator && harmless;
    if (benign) benign_note(engine, misreports, item);
    if (own || passed_on || source == NOBODY || item->observable_count == 0 || view->head.arrived_ms < misreports->since_ms) return;
    struct source *known = &misreports->sources[source];
    if (!known->known) {
        known->decided = quarantine_errors_decided(engine, view->author);
        known->known = true;
    }
    if (view->cursor <= known->decided || misreports->bounds.reports == 0) return;
    struct day *day = day_of(misreports, source, (uint32_t)(view->head.arrived_ms / DAY_MS));
    if (day && indicator && !benign) {
        const char *list = misreports_popular(engine, item);
        day->reports++;
        if (list) {
            day->list = list;
            error_add(day, view->cursor, known->objects);
        } else if (maybe_benign(misreports, item->observables[0]) || (sighted && doubted(engine, view)))
            dispute_add(engine, misreports, view, (uint32_t)(day - misreports->days));
    }
    known->objects++;
}

/* --- the judgement --- */

struct judging {
    struct misreports *misreports;
    const struct reliability *estimate;
    /* for each agency: how many reports it voted against, among those that the source being judged made on the day being judged and
       that were found false */
    uint32_t against[RATING_SOURCES_MAX];
};

static void found(void *context, uint32_t claim) {
    struct judging *judging = context;
    struct misreports *misreports = judging->misreports;
    const struct dispute *dispute = &misreports->disputes[claim];
    error_add(&misreports->days[dispute->day], dispute->cursor, dispute->before);
    for (size_t i = dispute->from; i < dispute->to; i++) {
        const struct vote *vote = &misreports->votes[i];
        bool counts = vote->source == misreports->own || judging->estimate->sources[vote->source].rating.right > 0;
        judging->against[vote->source] += !vote->yes && counts;
    }
}

/* For one source's false reports on one day, finds the agencies that voted against the largest number of them, and lists those
   agencies in day->knowing. */
static void knowing_find(struct judging *judging, struct day *day) {
    for (day->knowing_count = 0; day->knowing_count < QUARANTINE_KNOWING_MAX; day->knowing_count++) {
        uint32_t most = 0;
        for (uint32_t i = 1; i < judging->estimate->votes.source_count; i++)
            if (judging->against[i] > judging->against[most]) most = i;
        if (judging->estimate->votes.source_count == 0 || judging->against[most] == 0) return;
        day->knowing[day->knowing_count] = most;
        judging->against[most] = 0;
    }
}

/* Copies to `out`, in order, all votes on the disputed reports that one source made on one day. Returns the number of votes. */
static size_t votes_take(const struct misreports *misreports, uint32_t day, struct vote *out) {
    size_t count = 0;
    for (size_t i = 0; i < misreports->dispute_count; i++) {
        const struct dispute *dispute = &misreports->disputes[i];
        if (dispute->day != day) continue;
        memcpy(out + count, misreports->votes + dispute->from, (dispute->to - dispute->from) * sizeof *out);
        count += dispute->to - dispute->from;
    }
    return count;
}

void misreports_judge(struct misreports *misreports, const struct reliability *estimate, unsigned sampled) {
    struct vote *votes = malloc((misreports->vote_count + 1) * sizeof *votes);
    struct judging *judging = calloc(1, sizeof *judging);
    for (uint32_t i = 0; i < misreports->day_count && votes && judging; i++) {
        struct day *day = &misreports->days[i];
        size_t disputes = 0;
        for (size_t k = 0; k < misreports->dispute_count; k++) disputes += misreports->disputes[k].day == i;
        if (disputes == 0 || day->errors + disputes < misreports->bounds.reports) continue;
        *judging = (struct judging){misreports, estimate, {0}};
        const struct conduct conduct = {.estimate = estimate,
                                        .sampled = sampled,
                                        .votes = votes,
                                        .vote_count = votes_take(misreports, i, votes),
                                        .accused = day->source,
                                        .own = misreports->own,
                                        .voices = misreports->bounds.sources};
        if (conduct_judge(&conduct, found, judging)) knowing_find(judging, day);
    }
    free(votes);
    free(judging);
}

void misreports_tell(struct engine *engine, const struct misreports *misreports, const uint8_t (*agencies)[AGENCY_ID_BYTES]) {
    const struct policy_errors *bounds = &misreports->bounds;
    for (size_t i = 0; i < misreports->day_count; i++) {
        const struct day *day = &misreports->days[i];
        if (day->errors < bounds->reports || 100ull * day->errors < (uint64_t)bounds->percent * day->reports || day->errors == 0)
            continue;
        struct quarantine_errors errors = {.agency_id = agencies[day->source],
                                           .day = day->day,
                                           .reports = day->reports,
                                           .errors = day->errors,
                                           .first = day->first,
                                           .objects = misreports->sources[day->source].objects - day->before,
                                           .list = day->list ? day->list : "",
                                           .knowing_count = day->knowing_count};
        for (size_t k = 0; k < day->knowing_count; k++) errors.knowing[k] = agencies[day->knowing[k]];
        quarantine_errors_found(engine, &errors);
    }
}
