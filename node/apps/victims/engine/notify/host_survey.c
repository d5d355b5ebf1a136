#include "node/apps/victims/engine/notify/host_survey.h"

#include "node/apps/victims/engine/notify/owner_marks.h"
#include "node/base/huge_pages.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <sys/param.h>

#define PAIRS_MAX    520000 /* they and their places have 75 MB */
#define PAIRS_STEP   458752 /* the most by which their room grows */
#define TURN_ENTRIES 100000 /* a posting costs as much as POSTING_COST more */
#define POSTING_COST 10

struct term {
    uint64_t term;
    enum { TERM_BY, TERM_OF, TERM_CLAIMS } use;
};

struct place {
    uint64_t key, at;
};

struct claim {
    uint64_t host;
    struct host_claim claim;
};

void host_survey_free(struct host_survey *survey) {
    buf_free(&survey->terms);
    huge_pages_free(survey->pairs, survey->capacity * sizeof *survey->pairs);
    hashtable_free(&survey->places);
    hashtable_free(&survey->claims);
    hashtable_free(&survey->verdicts);
    *survey = (struct host_survey){0};
}

/* --- its terms --- */

static void term_add(struct host_survey *survey, struct term term) { buf_put_raw(&survey->terms, &term, sizeof term); }

void host_survey_of_host(struct host_survey *survey, const struct engine *engine, struct observable host) {
    term_add(survey, (struct term){finding_term_host(engine, host), TERM_BY});
}

void host_survey_of_constituent(struct host_survey *survey, const struct engine *engine, uint64_t constituent) {
    survey->owner = constituent;
    term_add(survey, (struct term){finding_term_owner(engine, constituent), TERM_BY});
}

static bool type_fits(const struct finding_type *type, const struct problem_name *problem) {
    return !problem->text[0] || strcmp(problem->text, type->class_name) == 0 || strcmp(problem->text, type->name) == 0;
}

/* A word of the taxonomy may also be a tag, as "spam" is. */
struct problem_name host_survey_of_problem(struct host_survey *survey, const struct engine *engine, struct bytes problem) {
    const struct problem_name name = problem_name_of(problem);
    if (problem.size > 0 && !name.text[0]) return name;
    for (const struct finding_type *type = finding_types; type->name; type++)
        if (type_fits(type, &name)) term_add(survey, (struct term){finding_term_type(engine, type), TERM_OF});
    if (name.text[0]) term_add(survey, (struct term){finding_term_name(engine, &name), TERM_OF});
    term_add(survey, (struct term){FINDING_TERM_CLAIMS, TERM_CLAIMS}); /* "not ours" may stand at a row of another problem */
    return name;
}

bool host_problem_fits(struct bytes problem, const struct finding *row, const struct problem_name *name) {
    const struct problem_name wanted = problem_name_of(problem);
    return problem.size == 0 || (wanted.text[0] && (type_fits(row->type, &wanted) || strcmp(wanted.text, name->text) == 0));
}

/* --- a turn --- */

struct turn {
    struct host_survey *survey;
    const struct finding_sight *sight;
    bool claims_only, paused, failed;
    size_t cost;
};

static uint64_t pair_key(const struct host_survey *survey, const struct finding_entry *entry) {
    return entry->host ^ (uint64_t)entry->problem * 0x9e3779b97f4a7c15u ^ (survey->by_owner ? entry->owner << 1 : 0);
}

static bool pairs_grow(struct host_survey *survey) {
    const size_t capacity = survey->capacity + MIN(MAX(7 * survey->capacity, 16), PAIRS_STEP);
    struct surveyed *pairs = huge_pages_new(capacity * sizeof *pairs);
    if (!pairs) return false;
    if (survey->count > 0) memcpy(pairs, survey->pairs, survey->count * sizeof *pairs);
    huge_pages_free(survey->pairs, survey->capacity * sizeof *pairs);
    survey->pairs = pairs;
    survey->capacity = capacity;
    return true;
}

/* The place of the pair with this key, which is added if there is none. SIZE_MAX: out of memory. */
static size_t pair_place(struct host_survey *survey, uint64_t key) {
    struct place *place = hashtable_find(&survey->places, key);
    if (place) return place->at;
    if (survey->count == survey->capacity && !pairs_grow(survey)) return SIZE_MAX;
    if (!(place = hashtable_add(&survey->places, sizeof *place, key))) return SIZE_MAX;
    survey->pairs[survey->count] = (struct surveyed){.key = key};
    return place->at = survey->count++;
}

static bool range_halve(struct host_survey *survey) {
    const uint64_t last = survey->first + (~survey->shrunk - survey->first) / 2;
    const size_t count = survey->count;
    survey->shrunk = ~last;
    survey->count = 0;
    hashtable_clear(&survey->places);
    for (size_t i = 0; i < count; i++) {
        const struct surveyed pair = survey->pairs[i];
        if (pair.host > last) continue;
        const size_t at = pair_place(survey, pair.key);
        if (at == SIZE_MAX) return false;
        survey->pairs[at] = pair;
    }
    return true;
}

/* An entry on its way into its pair. */
struct taken {
    struct finding_entry entry;
    size_t at; /* of its pair; SIZE_MAX: it has none */
    bool further;
};

static void pair_add(struct host_survey *survey, const struct indexed_part *part, const struct taken *taken) {
    const struct finding_entry *entry = &taken->entry;
    struct surveyed *pair = &survey->pairs[taken->at];
    const uint64_t day = entry->seen_ms / DAY_MS, arrived_ms = part->arrived_ms;
    if (pair->news_ms == 0 || row_set_has(&part->stamp.news, entry->row)) pair->news_ms = MAX(pair->news_ms, arrived_ms);
    pair->scan_day = MAX(pair->scan_day, (uint32_t)MIN(day, arrived_ms / DAY_MS));
    if (day <= arrived_ms / DAY_MS && survey->today - day < SURVEY_DAYS) pair->days |= UINT64_C(1) << (survey->today - day);
    host_history_add(&pair->history, entry->seen_ms, arrived_ms, indexed_mark(part, entry->row));
    if (entry->seen_ms < pair->seen_ms) return;
    pair->host = entry->host;
    pair->problem = entry->problem;
    pair->owner = entry->owner;
    pair->further = taken->further;
    pair->seen_ms = entry->seen_ms;
    pair->cursor = part->cursor;
    pair->span = entry->span;
    pair->row = (uint8_t)entry->row;
}

static bool claim_add(struct host_survey *survey, uint64_t host, struct row_mark mark) {
    if (mark.state != FINDING_NOT_OURS && mark.state != FINDING_OPEN) return true;
    struct claim *claim = hashtable_put(&survey->claims, sizeof *claim, host);
    if (claim) host_claim_add(&claim->claim, mark);
    return claim != NULL;
}

/* The pairs do not fit the processor's cache. So each step asks for the next one's memory, for many entries at once. */
static bool entries_take(struct turn *turn, struct posting *posting, struct finding_entry *last) {
    struct host_survey *survey = turn->survey;
    const uint64_t arrived_day = posting->part->arrived_ms / DAY_MS;
    struct taken list[64], *end = list;
    while (end < list + countof(list) && posting_next(posting, &end->entry)) {
        const uint64_t day = end->entry.seen_ms / DAY_MS;
        uint64_t *newest = day <= arrived_day ? &survey->scan_day : &survey->ahead_day;
        if (!turn->claims_only) *newest = MAX(*newest, MIN(day, arrived_day));
        if (end->entry.host >= survey->first && end->entry.host <= ~survey->shrunk)
            hashtable_prefetch(&survey->places, pair_key(survey, &end++->entry));
    }
    for (struct taken *each = list; each < end; *last = each++->entry) {
        each->further = each->entry.row == last->row && each->entry.problem == last->problem;
        each->at = SIZE_MAX;
        if (!claim_add(survey, each->entry.host, indexed_mark(posting->part, each->entry.row))) return false;
        if (turn->claims_only || (each->further && !survey->by_owner)) continue;
        if ((each->at = pair_place(survey, pair_key(survey, &each->entry))) == SIZE_MAX) return false;
        const struct surveyed *pair = &survey->pairs[each->at];
        __builtin_prefetch(pair, 1);
        __builtin_prefetch(&pair->history.fixed_ms, 1);
        __builtin_prefetch(&pair->state, 1);
    }
    for (const struct taken *each = list; each < end; each++)
        if (each->at != SIZE_MAX) pair_add(survey, posting->part, each);
    return true;
}

static bool posting_take(void *context, struct posting posting) {
    struct turn *turn = context;
    struct host_survey *survey = turn->survey;
    struct finding_entry last = {.row = SIZE_MAX};
    survey->cursor = posting.part->cursor;
    turn->paused = turn->cost >= TURN_ENTRIES;
    if (turn->paused) return false;
    turn->cost += POSTING_COST + posting.entries.size / posting.entry_bytes;
    if (!finding_sight_indexed(turn->sight, &survey->verdicts, posting.part)) return true;
    while (posting.entries.size > 0 && !turn->failed) turn->failed = !entries_take(turn, &posting, &last);
    while (!turn->failed && survey->count > (survey->pairs_max ? survey->pairs_max : PAIRS_MAX) && survey->first < ~survey->shrunk)
        turn->failed = !range_halve(survey);
    return !turn->failed;
}

/* The pair of one constituent also has that one's own marks. */
static void states_derive(struct host_survey *survey, const struct engine *engine) {
    if (survey->scan_day == 0) survey->scan_day = survey->ahead_day;
    const uint64_t now_ms = MIN(engine_wall_ms(engine), survey->as_of_scan ? (survey->scan_day + 1) * DAY_MS : UINT64_MAX);
    for (size_t i = 0; i < survey->count; i++) {
        struct surveyed *pair = &survey->pairs[i];
        const struct claim *held = hashtable_find(&survey->claims, pair->host);
        const uint64_t owner = survey->by_owner ? pair->owner : survey->owner;
        struct host_claim claim = held ? held->claim : (struct host_claim){};
        const uint64_t fixed_ms = owner_mark_ms(engine, (struct owned){owner, pair->host, pair->problem});
        const uint64_t disowned_ms = owner_mark_ms(engine, (struct owned){owner, pair->host, OWNER_DISOWNS});
        pair->history.fixed_ms = MAX(pair->history.fixed_ms, fixed_ms);
        claim.disowned_ms = MAX(claim.disowned_ms, disowned_ms);
        const bool waits = survey->waits && survey->waits(engine, owner, pair->host);
        pair->state = (uint8_t)(waits ? HOST_NOT_OURS : host_state_of(&pair->history, &claim, now_ms));
    }
}

enum err host_survey_turn(struct host_survey *survey, const struct finding_sight *sight) {
    struct engine *engine = sight->sight.engine;
    const struct read_mark mark = store_read_mark(engine->store);
    const struct term *terms = (const struct term *)(void *)survey->terms.data;
    const size_t count = survey->terms.size / sizeof *terms;
    struct turn turn = {.survey = survey, .sight = sight};
    enum err err = buf_result(&survey->terms);
    if (survey->today == 0) survey->today = engine_wall_ms(engine) / DAY_MS;
    while (err == OK && survey->term_at < count) {
        const struct term *term = &terms[survey->term_at];
        turn.claims_only = term->use == TERM_CLAIMS;
        err = postings_each(engine, term->use == TERM_OF ? ROW_FINDINGS_OF : ROW_FINDINGS_BY, term->term, survey->cursor,
                            posting_take, &turn);
        if (turn.failed) return ERR_MEMORY;
        if (turn.paused) break;
        survey->term_at++;
        survey->cursor = 0;
    }
    if (err == OK) err = store_read_since(engine->store, mark);
    survey->passed = err == OK && survey->term_at == count;
    if (survey->passed) states_derive(survey, engine);
    return err;
}

bool host_survey_again(struct host_survey *survey) {
    if (survey->shrunk == 0) return false;
    const uint64_t width = ~survey->shrunk - survey->first;
    survey->first = ~survey->shrunk + 1;
    survey->shrunk = width < UINT64_MAX - survey->first ? ~(survey->first + width) : 0;
    survey->term_at = 0;
    survey->passed = false;
    survey->count = 0;
    hashtable_clear(&survey->places);
    hashtable_clear(&survey->claims);
    return true;
}

enum err surveyed_read(const struct surveyed *pair, const struct finding_sight *sight, struct finding_reader *reader,
                       struct finding *row, struct problem_name *name) {
    struct engine *engine = sight->sight.engine;
    const struct read_mark mark = store_read_mark(engine->store);
    const struct indexed_part *part = finding_index_part(engine, pair->cursor);
    struct problem_name names[ROW_PROBLEMS_MAX];
    struct object_view view;
    if (!part || object_view_at(engine, &view, pair->cursor) != OK || !finding_sight_part(sight, &view)) {
        const enum err read = store_read_since(engine->store, mark);
        return read != OK ? read : ERR_NOT_FOUND;
    }
    const enum err err = finding_entry_read(reader, &view.item, part, pair->span, row);
    for (size_t i = err == OK ? finding_problems(names, row) : 0; i-- > 0;) {
        *name = names[i];
        if (finding_problem_key(engine, row, name) == pair->problem) return OK;
    }
    return err != OK ? err : ERR_CORRUPT;
}
