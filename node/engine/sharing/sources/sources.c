#include "node/engine/sharing/sources/sources.h"

#include "gossip/codec/pack.h"
#include "node/base/hashtable.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/holdings/objects/follow.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/formats/stix/comment.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/sources/levels.h"
#include "node/engine/sharing/sources/misreports.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/control/answer.h"
#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/json/document_map.h"
#include "node/assess/reliability.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/blockable.h"
#include "node/store/handover.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/sharing/sources/worth.h"

#include <math.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>

#define VOTES_MAX (256 * 1024)
#define TURN_MS   3
#define PAUSE_MS  20
/* the pause between two estimates of the sources' reliability is this time plus 100 times the duration of the last estimate */
#define REST_MS   5000
#define THREAD_MS 10
/* the background scan for the sources' reliability pauses if this many objects arrived since its last step, as when a file is being
   published */
#define MANY_OBJECTS 100
/* the paused background scan for the sources' reliability resumes once few objects have arrived for this long */
#define QUIET_MS     500
#define GIVES_WAY_MS 60000 /* longest time that the background scan for the sources' reliability pauses while many objects arrive */
#define VOICE_SURE   0.9f
#define SIGHTED_BITS (64 * 1024)

struct sources {
    struct levels last;
    uint64_t estimates; /* how many were made */
    struct follow heard;
    uint64_t end; /* the cursor at which the scan ends; 0: no scan is running */
    /* the cursor at which the last scan of all objects was meant to end. A scan that stopped short of its end, because the newest
       pages were not readable yet, is repeated, but only once for the same end */
    uint64_t short_end;
    uint64_t due_ms, began_ms;
    /* the positions of the newest object and sighting when the last scan began; if they have changed, new data has arrived */
    uint64_t seen_cursor, seen_sightings;
    /* monotonic time at which an object was last withdrawn, which calls for a new scan; 0: a scan has begun since then, late enough
       not to see the withdrawn object */
    uint64_t withdrawn_ms;
    /* cursor of the newest stored object at the background scan's last step, to tell how many objects have arrived since */
    uint64_t turn_cursor;
    /* `busy_ms`: the background scan for the sources' reliability is paused until this time, because many objects are arriving.
       `turn_ms`: when the scan last ran. */
    uint64_t busy_ms, turn_ms;
    uint64_t key; /* random seed for hashing the values of indicators */
    struct word *words;
    size_t word_count;
    /* to limit memory, votes are collected only for a sample of the values: those whose hash has none of these bits set */
    uint64_t mask;
    uint8_t (*agencies)[AGENCY_ID_BYTES];
    uint64_t (*taken_back)[SOURCES_ALL + 1]; /* counts of withdrawn reports, by source and by level (label) */
    /* Reliability is estimated separately for each level, which is a label or SOURCES_ALL. `level`: the level of the object being
       read. `levels`: the bit set of the levels of all objects read so far. */
    unsigned level, levels;
    /* agency_count: number of agencies that the scan has met; own: this agency's index among them, or RATING_NOBODY */
    uint32_t agency_count, own;
    uint8_t sighted[SIGHTED_BITS / 8]; /* bitmap, indexed by a hash of the object id, of the objects that may have sightings */
    struct misreports *misreports;
    struct worth_tally worth;
    /* The fields below are used by the thread that computes the estimate. */
    pthread_t thread;
    bool estimating;
    atomic_bool done;
    struct vote *votes;
    size_t vote_count;
    uint32_t claim_count;
    struct levels next;
    enum err err;
};

/* The sources' reliability is estimated separately for some labels. Returns the highest label, not above `level`, that has an
   estimate of its own. */
static unsigned level_estimated(const struct sources *sources, unsigned level) {
    while (level > 0 && !sources->last.records[level]) level--;
    return level;
}

static const struct source_record *records_of(const struct sources *sources, unsigned level) {
    return sources->last.records[level_estimated(sources, level)];
}

unsigned sources_level(const struct engine *engine, enum policy_exit exit, unsigned labels, const struct scope *scope) {
    unsigned level = engine->policy.exits[exit].label_max;
    while (level > 0 && (labels >> level & 1) == 0) level--;
    if (scope && scope->only) return TLP_NONE;
    return exit == POLICY_LOCAL && level == TLP_RED && (!scope || scope->any) ? SOURCES_ALL : level;
}

unsigned sources_level_of_principal(const struct engine *engine, const struct principal *principal) {
    return sources_level(engine, principal->role == BY_LOGIN ? POLICY_LOCAL : POLICY_CONSOLE, principal->labels, &principal->scope);
}

const struct source_record *sources_record(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                           unsigned level) {
    const struct sources *sources = sources_of(engine);
    const struct source_record *records = sources ? records_of(sources, level) : NULL;
    for (size_t i = 0; records && i < sources->last.record_count; i++)
        if (memcmp(records[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &records[i];
    return NULL;
}

static bool passed_on_at(const struct engine *engine, const struct object_view *view, unsigned level) {
    const struct sources *sources = sources_of(engine);
    const struct source_record *record = sources_record(engine, view->author, level);
    return record && copies_have(&sources->last.copies[level_estimated(sources, level)],
                                 (uint32_t)(record - records_of(sources, level)), view->cursor);
}

static bool passed_on(const struct engine *engine, const struct object_view *view) {
    return passed_on_at(engine, view, SOURCES_ALL);
}

static uint64_t sighted_ms(const struct engine *engine, const struct object_view *view) {
    return sources_of(engine) ? reactions_sighted_ms(engine, &sources_of(engine)->last.reactions, view) : 0;
}

void sources_evidence(struct engine *engine, const struct object_view *view, unsigned level, struct evidence_told *out,
                      struct buf *names) {
    const struct sources *sources = sources_of(engine);
    *out = (struct evidence_told){.own = memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0};
    if (!sources || !bytes_equal_text(view->item.type, "indicator")) return;
    out->well_known = misreports_popular(engine, &view->item) != NULL;
    out->renewed_ms = renewals_last_ms(engine, view);
    out->passed_on = passed_on_at(engine, view, level);
    size_t count;
    const struct reaction *reactions = reactions_find(engine, &sources->last.reactions, view->item.id, &count), *named = NULL;
    for (size_t i = 0; i < count; i++) {
        const struct reaction *reaction = &reactions[i];
        if (reaction->level > level || reaction->told) continue;
        if (reaction->seen_ms > out->sighted_ms) out->sighted_ms = reaction->seen_ms;
        if (reaction->seen_ms > 0 || (named && memcmp(named->agency_id, reaction->agency_id, AGENCY_ID_BYTES) == 0)) continue;
        named = reaction;
        pack_write_str(names, bytes_of_text(engine_agency_name(engine, reaction->agency_id)));
        out->doubters.count++;
    }
    out->doubters.values = bytes_of_buf(names);
}

/* --- votes --- */

static uint32_t agency_number(struct sources *sources, const uint8_t *agency_id) {
    for (uint32_t i = 0; i < sources->agency_count; i++)
        if (memcmp(sources->agencies[i], agency_id, AGENCY_ID_BYTES) == 0) return i;
    if (sources->agency_count == RATING_SOURCES_MAX) return UINT32_MAX;
    memcpy(sources->agencies[sources->agency_count], agency_id, AGENCY_ID_BYTES);
    memset(sources->taken_back[sources->agency_count], 0, sizeof *sources->taken_back);
    return sources->agency_count++;
}

uint32_t sources_number(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return agency_number(sources_of(engine), agency_id);
}

/* Halves the sample when too many values were collected: drops the votes on half of the values, chosen by hash for all sources
   alike, and skips those values from now on. */
static void words_halve(struct sources *sources) {
    size_t kept = 0;
    sources->mask = 2 * sources->mask + 1;
    for (size_t i = 0; i < sources->word_count; i++)
        if ((sources->words[i].value & sources->mask) == 0) sources->words[kept++] = sources->words[i];
    sources->word_count = kept;
}

static void word_add(struct sources *sources, struct observable value, const uint8_t *agency_id, struct word word) {
    uint64_t hash = sources->key ^ value.kind;
    hash = fnv_add(hash, value.value);
    hash ^= hash >> 29;
    if (hash & sources->mask) return;
    while (sources->word_count == VOTES_MAX) words_halve(sources);
    word.value = hash;
    word.source = agency_number(sources, agency_id);
    word.level = (uint8_t)sources->level;
    if (word.source != UINT32_MAX && (hash & sources->mask) == 0) sources->words[sources->word_count++] = word;
}

struct hearing {
    struct sources *sources;
    const struct item *item;
};

/* Records an agency's vote on each of the object's values: malicious (`yes`) or harmless. */
static void reader_said(void *context, const uint8_t *agency_id, bool yes) {
    const struct hearing *hearing = context;
    for (size_t i = 0; i < hearing->item->observable_count; i++)
        word_add(hearing->sources, hearing->item->observables[i], agency_id, (struct word){.yes = yes});
}

static void author_said(struct sources *sources, const struct object_view *view, bool yes) {
    const struct item *item = &view->item;
    const bool dated = item->modified_ms > 0 && item->modified_ms < view->head.arrived_ms;
    const struct word word = {
        .cursor = yes ? view->cursor : 0, .stated_ms = dated ? item->modified_ms : view->head.arrived_ms, .yes = yes};
    for (size_t i = 0; i < item->observable_count; i++) word_add(sources, item->observables[i], view->author, word);
}

bool sources_harmless(const struct item *item) { return blockable_benign(item->text); }

static void level_set(struct sources *sources, enum tlp tlp, bool restricted) {
    sources->level = restricted || tlp == TLP_NONE ? SOURCES_ALL : tlp;
    sources->levels |= 1u << sources->level;
}

unsigned sources_level_of(struct engine *engine, const struct object_view *view) {
    const struct secrecy source = object_secrecy(engine, view);
    /* The levels are those of the console and hooks. */
    const bool closed = (source.closed & SECRECY_EXITS & ~(1u << POLICY_TAXII)) != 0;
    level_set(sources_of(engine), source.tlp, source.any_group || closed || secrecy_group(&source).size > 0);
    return sources_of(engine)->level;
}

static void object_hear(struct engine *engine, struct sources *sources, const struct object_view *view) {
    const struct item *item = &view->item;
    uint64_t mark = dialogue_mark(item->id) % SIGHTED_BITS;
    bool sighted = sources->sighted[mark / 8] >> mark % 8 & 1, report = bytes_equal_text(item->type, "indicator");
    const bool harmless = report && sources_harmless(item);
    if (report || item->observable_count > 0)
        misreports_hear(engine, sources->misreports, view, agency_number(sources, view->author), sighted, harmless);
    if (!report && !bytes_equal_text(item->type, "opinion") && !bytes_equal_text(item->type, "sighting")) return;
    const unsigned level = sources_level_of(engine, view);
    if (!report) {
        reactions_hear(engine, &sources->next.reactions, view, level);
        return;
    }
    const bool twin = originals_second(engine, view);
    if (item->revoked) {
        uint32_t number = agency_number(sources, view->author);
        if (number != UINT32_MAX) sources->taken_back[number][sources->level]++;
    } else if (!twin) {
        author_said(sources, view, !harmless);
    }
    if (sighted && !harmless) sighting_each(engine, view, reader_said, &(struct hearing){sources, item});
    if (!harmless && !item->revoked) worth_hear(engine, &sources->worth, view, level, sighted);
}

static bool recall_hear(void *context, const struct tombstone_row *row) {
    struct sources *sources = context;
    uint32_t number = row->cause == TOMBSTONE_RECALL ? agency_number(sources, row->author) : UINT32_MAX;
    /* A comment is recalled with its object, through no error of its writer. */
    if (number == UINT32_MAX || comment_has_type(bytes_of_text(row->type))) return true;
    level_set(sources, row->tlp, row->grouped || (row->exits >> POLICY_CONSOLE & 1) == 0);
    sources->taken_back[number][sources->level]++;
    return true;
}

/* --- scanning all objects --- */

static void walk_begin(struct engine *engine, struct sources *sources, uint64_t now_ms) {
    sources->heard = (struct follow){0};
    sources->end = last_cursor(engine);
    sources->seen_cursor = sources->end;
    sources->seen_sightings = sighting_rows_of(engine)->next + worth_stamp(engine);
    sources->began_ms = now_ms;
    /* for REST_MS after a withdrawal, a scan may still see the object, because its page may not have been rewritten yet */
    if (now_ms >= sources->withdrawn_ms + REST_MS) sources->withdrawn_ms = 0;
    sources->word_count = 0;
    levels_free(&sources->next);
    sources->mask = 0;
    sources->agency_count = 0;
    sources->levels = 0;
    memset(sources->sighted, 0, sizeof sources->sighted);
    for (size_t i = 0; i < sighting_rows_of(engine)->count; i++) {
        uint64_t mark = sighting_rows_of(engine)->rows[i].mark % SIGHTED_BITS;
        sources->sighted[mark / 8] |= (uint8_t)(1u << mark % 8);
    }
    reactions_hear_told(engine, &sources->next.reactions);
    worth_begin(engine, &sources->worth);
    misreports_begin(engine, sources->misreports);
    if (tombstones_each(engine, 0, recall_hear, sources) != OK) engine_notice(engine, "the withdrawal list cannot be read");
}

/* Continues the scan of all objects for a few milliseconds. True: it is complete. */
static bool walk_on(struct engine *engine, struct sources *sources, uint64_t now_ms) {
    struct walk walk = follow_walk(engine, &sources->heard, WALK_OBJECTS);
    struct object_view view;
    walk.before = sources->end + 1;
    walk.end_ms = now_ms + TURN_MS;
    while (walk_next(&walk, &view)) object_hear(engine, sources, &view);
    follow_end(&sources->heard, &walk);
    return walk.done;
}

/* --- the estimate --- */

static int compare(const void *a, const void *b) {
    const struct word *x = a, *y = b;
    if (x->value != y->value) return x->value < y->value ? -1 : 1;
    if (x->source != y->source) return x->source < y->source ? -1 : 1;
    return x->yes - y->yes;
}

/* Among the sorted votes from objects with labels up to `level`, marks those that are part of a list that one agency copied from
   another, so that they do not count as independent confirmation. */
static enum err copies_mark(struct sources *sources, unsigned level) {
    struct word *words = sources->words;
    struct copies_report *reports = calloc(sources->word_count + 1, sizeof *reports);
    size_t count = 0;
    uint32_t claim = 0;
    if (!reports) return ERR_MEMORY;
    for (size_t i = 0; i < sources->word_count; i++) {
        claim += i > 0 && words[i].value != words[i - 1].value;
        if (word_reports(&words[i], level))
            reports[count++] = (struct copies_report){claim, words[i].source, words[i].stated_ms, words[i].cursor, false};
    }
    const enum err err = copies_find(&sources->next.copies[level], reports, count, sources->agency_count);
    for (size_t i = 0, at = 0; i < sources->word_count; i++)
        words[i].passed_on = word_reports(&words[i], level) && reports[at++].passed_on;
    free(reports);
    return err;
}

/* Builds the input for estimating the sources' reliability from the sorted votes of objects with labels up to `level`. Keeps only
   values on which several agencies vote. If a source calls a value both malicious and harmless, its vote is "harmless". */
static void votes_make(struct sources *sources, unsigned level) {
    const struct word *words = sources->words;
    sources->vote_count = 0;
    sources->claim_count = 0;
    for (size_t from = 0, to; from < sources->word_count; from = to) {
        size_t first = sources->vote_count;
        for (to = from; to < sources->word_count && words[to].value == words[from].value; to++)
            if (words[to].level <= level && !words[to].passed_on &&
                (sources->vote_count == first || sources->votes[sources->vote_count - 1].source != words[to].source))
                sources->votes[sources->vote_count++] = (struct vote){sources->claim_count, words[to].source, words[to].yes};
        if (sources->vote_count - first > 1)
            sources->claim_count++;
        else
            sources->vote_count = first;
    }
}

/* Builds each agency's reliability record from the estimate. Null: out of memory. */
static struct source_record *records_make(const struct sources *sources, const struct reliability *found, unsigned level) {
    struct source_record *records = calloc(sources->agency_count + 1u, sizeof *records);
    for (uint32_t i = 0; records && i < sources->agency_count; i++) {
        struct source_record *record = &records[i];
        memcpy(record->agency_id, sources->agencies[i], AGENCY_ID_BYTES);
        record->right = (uint64_t)llround(found->sources[i].rating.right);
        record->wrong = (uint64_t)llround(found->sources[i].rating.wrong);
        for (unsigned below = 0; below <= level; below++) record->taken_back += sources->taken_back[i][below];
        record->weight = i == sources->own ? 1 : rating_standing(found->sources[i].rating);
        record->trust = rating_trust(found->sources[i].rating, record->taken_back);
        for (uint32_t other = 0; other < i; other++) {
            if (found->same[(size_t)i * sources->agency_count + other] < VOICE_SURE) continue;
            if (records[other].voice == 0) records[other].voice = other + 1;
            record->voice = records[other].voice;
        }
    }
    if (records)
        worth_count(records, sources->agency_count, &sources->worth, sources->words, sources->word_count, level, sources->mask + 1);
    return records;
}

static enum err level_estimate(struct sources *sources, unsigned level) {
    struct reliability found;
    enum err err = copies_mark(sources, level);
    if (err != OK) return err;
    votes_make(sources, level);
    const struct votes votes = {sources->votes, sources->vote_count, sources->agency_count, sources->claim_count, sources->own};
    err = reliability_estimate(&found, &votes);
    if (err != OK) return err;
    const bool highest = sources->levels >> level == 1;
    if (highest) misreports_judge(sources->misreports, &found, (unsigned)sources->mask + 1);
    sources->next.records[level] = records_make(sources, &found, level);
    reliability_free(&found);
    return sources->next.records[level] ? OK : ERR_MEMORY;
}

static void *estimate(void *context) {
    struct sources *sources = context;
    qsort(sources->words, sources->word_count, sizeof *sources->words, compare);
    reactions_sort(&sources->next.reactions);
    if (sources->levels == 0) sources->levels = 1u << SOURCES_ALL;
    sources->next.record_count = sources->agency_count;
    sources->err = OK;
    for (unsigned level = TLP_CLEAR; level <= SOURCES_ALL && sources->err == OK; level++)
        if (sources->levels >> level & 1) sources->err = level_estimate(sources, level);
    atomic_store(&sources->done, true);
    return NULL;
}

static void estimate_begin(const struct engine *engine, struct sources *sources) {
    sigset_t every, before;
    sources->own = RATING_NOBODY;
    for (uint32_t i = 0; i < sources->agency_count; i++)
        if (memcmp(sources->agencies[i], engine->agency_id, AGENCY_ID_BYTES) == 0) sources->own = i;
    atomic_store(&sources->done, false);
    sigfillset(&every);
    pthread_sigmask(SIG_SETMASK, &every, &before);
    sources->estimating = pthread_create(&sources->thread, NULL, estimate, sources) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
}

static void estimate_end(struct sources *sources) {
    pthread_join(sources->thread, NULL);
    sources->estimating = false;
    if (sources->err != OK) {
        levels_free(&sources->next);
        return;
    }
    levels_free(&sources->last);
    sources->last = sources->next;
    sources->next = (struct levels){0};
    sources->estimates++;
}

uint64_t sources_stamp(const struct engine *engine) {
    return sighting_rows_of(engine)->next + (sources_of(engine) ? sources_of(engine)->estimates : 0);
}

/* A number that changes with the reports that count as passed on. */
static uint64_t copies_stamp(const struct sources *sources) {
    const struct copies *copies = &sources->last.copies[level_estimated(sources, SOURCES_ALL)];
    uint64_t stamp = 0;
    for (size_t i = 0; i < copies->count; i++) stamp += (copies->spans[i].first * 1099511628211u) ^ copies->spans[i].last;
    return stamp;
}

/* Puts the new estimate of the sources' reliability in force. If policy blocks only values with several sources (min_sources), a
   list that turns out to be a copy no longer counts as a source, so the blocking exports are made anew. */
static void estimate_take(struct engine *engine, struct sources *sources) {
    const uint64_t before = copies_stamp(sources);
    estimate_end(sources);
    stale_of(engine)->revived |= sources->last.reactions.revive;
    stale_of(engine)->sightings_known = true;
    sources->last.reactions.revive = false;
    misreports_tell(engine, sources->misreports, (const uint8_t(*)[AGENCY_ID_BYTES])sources->agencies);
    if (quarantine_min_sources(engine) < 2 || copies_stamp(sources) == before) return;
    quarantine_of(engine)->fence = true;
    quarantine_of(engine)->survey.stale = true;
}

/* --- the module --- */

enum err sources_load(struct engine *engine) {
    struct sources *sources = calloc(1, sizeof *sources);
    if (!sources) return ERR_MEMORY;
    sources_set(engine, sources);
    quarantine_of(engine)->passed_on = passed_on;
    stale_of(engine)->sighted_ms = sighted_ms;
    sources->key = random_u64(&engine->random);
    sources->words = malloc(VOTES_MAX * sizeof *sources->words);
    sources->votes = malloc(VOTES_MAX * sizeof *sources->votes);
    sources->agencies = calloc(RATING_SOURCES_MAX, sizeof *sources->agencies);
    sources->taken_back = calloc(RATING_SOURCES_MAX, sizeof *sources->taken_back);
    sources->misreports = misreports_new();
    return sources->misreports && sources->words && sources->votes && sources->agencies && sources->taken_back ? OK : ERR_MEMORY;
}

void sources_free(struct engine *engine) {
    struct sources *sources = sources_of(engine);
    if (!sources) return;
    if (sources->estimating) estimate_end(sources);
    levels_free(&sources->last);
    levels_free(&sources->next);
    free(sources->words);
    free(sources->votes);
    free(sources->agencies);
    free(sources->taken_back);
    worth_free(&sources->worth);
    misreports_free(sources->misreports);
    free(sources);
    sources_set(engine, NULL);
}

void sources_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    (void)object;
    if (sources_of(engine)) sources_of(engine)->withdrawn_ms = engine_monotonic_ms(engine);
}

bool sources_busy(const struct engine *engine) {
    const struct sources *sources = sources_of(engine);
    return sources && sources->estimating && !atomic_load(&sources->done);
}

/* Are objects arriving so fast that the background scan should pause? */
static bool gives_way(const struct engine *engine, struct sources *sources, uint64_t now_ms) {
    uint64_t newest = last_cursor(engine);
    if (newest - sources->turn_cursor >= MANY_OBJECTS) sources->busy_ms = now_ms + QUIET_MS;
    sources->turn_cursor = newest;
    if (now_ms < sources->busy_ms && now_ms - sources->turn_ms < GIVES_WAY_MS) return true;
    sources->turn_ms = now_ms;
    return false;
}

/* True if objects or sightings have come or gone since the last scan began. */
static bool has_news(const struct engine *engine, const struct sources *sources) {
    return last_cursor(engine) != sources->seen_cursor ||
           sighting_rows_of(engine)->next + worth_stamp(engine) != sources->seen_sightings || sources->withdrawn_ms != 0;
}

static bool is_current(const struct engine *engine, const struct sources *sources) {
    return !sources->estimating && sources->end == 0 && sources->heard.err == OK && !has_news(engine, sources);
}

void sources_hand_over(const struct engine *engine, struct handover *handover) {
    struct levels levels = sources_of(engine)->last;
    const bool current = is_current(engine, sources_of(engine)) && sources_of(engine)->err == OK;
    if (!current) levels.reactions.count = 0; /* they may be those of erased objects */
    handover_put(handover, &current, sizeof current);
    levels_hand_over(&levels, handover);
}

bool sources_take_over(struct engine *engine, struct handover *handover) {
    struct sources *sources = sources_of(engine);
    bool current;
    if (!handover_get(handover, &current, sizeof current) || !levels_take_over(&sources->last, handover)) return false;
    stale_of(engine)->sightings_known = current;
    sources->seen_cursor = current ? last_cursor(engine) : UINT64_MAX;
    sources->seen_sightings = sighting_rows_of(engine)->next + worth_stamp(engine);
    return true;
}

/* Runs one step of estimating the sources' reliability: continues the scan of all objects for votes, or checks on the thread that
   computes the estimate. Returns the time of the next step; UINT64_MAX: not until new data arrives. */
static uint64_t turn(struct engine *engine, struct sources *sources, uint64_t now_ms) {
    if (sources->estimating && !atomic_load(&sources->done)) return now_ms + THREAD_MS;
    if (sources->estimating) {
        estimate_take(engine, sources);
        return now_ms + REST_MS + 100 * (now_ms - sources->began_ms);
    }
    if (gives_way(engine, sources, now_ms)) return now_ms + PAUSE_MS;
    if (sources->end == 0) {
        if (!has_news(engine, sources)) return UINT64_MAX;
        walk_begin(engine, sources, now_ms);
    }
    if (!walk_on(engine, sources, now_ms)) return now_ms + TURN_MS + PAUSE_MS;
    if (sources->heard.after < sources->end && sources->end != sources->short_end) sources->seen_cursor = sources->heard.after;
    sources->short_end = sources->end;
    sources->end = 0;
    estimate_begin(engine, sources);
    return now_ms + THREAD_MS;
}

void sources_outdated(struct engine *engine) {
    if (sources_of(engine)) sources_of(engine)->seen_cursor = UINT64_MAX;
}

void sources_work(struct engine *engine) {
    struct sources *sources = sources_of(engine);
    uint64_t now_ms = engine_monotonic_ms(engine);
    if (!sources || engine->replaying) return;
    if (sources->end == 0 && follow_mended(engine, &sources->heard)) sources_outdated(engine);
    if (now_ms >= sources->due_ms) sources->due_ms = turn(engine, sources, now_ms);
    if (sources->due_ms == UINT64_MAX)
        sources->due_ms = now_ms;
    else
        engine_wake_at(engine, sources->due_ms);
}

/* Lists the other sources that are not independent of this one, and so count as one with it. */
static void one_voice_put(const struct engine *engine, struct document_rows *out, const struct source_record *record) {
    for (size_t i = 0; record->voice && i < sources_of(engine)->last.record_count; i++) {
        const struct source_record *other = &records_of(sources_of(engine), SOURCES_ALL)[i];
        if (other == record || other->voice != record->voice) continue;
        pack_write_str(&out->values, bytes_of_text(engine_agency_name(engine, other->agency_id)));
        out->count++;
    }
}

enum err sources_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows rows = {0};
    struct buf document = {0};
    for (size_t i = 0; i < sources_of(engine)->last.record_count; i++) {
        const struct source_record *record = &records_of(sources_of(engine), SOURCES_ALL)[i];
        struct document_rows others = {0};
        one_voice_put(engine, &others, record);
        document_row(&rows, agency_key(engine, "agency", record->agency_id), KEY("confirmed", record->right),
                     KEY("contradicted", record->wrong), KEY("one_voice_with", &others), KEY("taken_back", record->taken_back),
                     KEY("trust", record->trust), KEY("weight", (uint64_t)llround(100 * record->weight)),
                     SOURCE_WORTH_KEYS(record));
        buf_free(&others.values);
    }
    document_map(&document, KEY("current", is_current(engine, sources_of(engine))), KEY("sources", &rows));
    buf_free(&rows.values);
    return server_document(client, frame->tag, &document);
}
