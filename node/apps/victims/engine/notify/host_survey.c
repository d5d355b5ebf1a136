#include "node/apps/victims/engine/notify/host_survey.h"

#include "node/apps/victims/engine/notify/owner_marks.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <sys/param.h>

#define PAIRS_MAX    390000 /* their table has 59 MB */
#define TURN_ENTRIES 100000 /* a posting costs as much as POSTING_COST more */
#define POSTING_COST 10

struct term {
    uint64_t term;
    enum { TERM_BY, TERM_OF, TERM_CLAIMS } use;
};

struct claim {
    uint64_t host;
    struct host_claim claim;
};

void host_survey_free(struct host_survey *survey) {
    buf_free(&survey->terms);
    hashtable_free(&survey->pairs);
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

static void range_halve(struct host_survey *survey) {
    const uint64_t last = survey->first + (~survey->shrunk - survey->first) / 2;
    survey->shrunk = ~last;
    for (size_t slot = 0; slot < survey->pairs.capacity; slot++)
        for (struct surveyed *pair; (pair = hashtable_at(&survey->pairs, slot)) && pair->host > last;)
            hashtable_remove(&survey->pairs, pair);
}

static bool pair_add(struct host_survey *survey, const struct indexed_part *part, const struct finding_entry *entry, bool further) {
    struct surveyed *pair = hashtable_put(&survey->pairs, sizeof *pair, pair_key(survey, entry));
    if (!pair) return false;
    const uint64_t day = entry->seen_ms / DAY_MS, arrived_ms = part->arrived_ms;
    if (pair->news_ms == 0 || row_set_has(&part->stamp.news, entry->row)) pair->news_ms = MAX(pair->news_ms, arrived_ms);
    pair->scan_day = MAX(pair->scan_day, (uint32_t)MIN(day, arrived_ms / DAY_MS));
    if (day <= arrived_ms / DAY_MS && survey->today - day < SURVEY_DAYS) pair->days |= UINT64_C(1) << (survey->today - day);
    host_history_add(&pair->history, entry->seen_ms, arrived_ms, indexed_mark(part, entry->row));
    if (entry->seen_ms < pair->seen_ms) return true;
    pair->host = entry->host;
    pair->problem = entry->problem;
    pair->owner = entry->owner;
    pair->further = further;
    pair->seen_ms = entry->seen_ms;
    pair->cursor = part->cursor;
    pair->span = entry->span;
    pair->row = (uint8_t)entry->row;
    return true;
}

static bool claim_add(struct host_survey *survey, uint64_t host, struct row_mark mark) {
    if (mark.state != FINDING_NOT_OURS && mark.state != FINDING_OPEN) return true;
    struct claim *claim = hashtable_put(&survey->claims, sizeof *claim, host);
    if (claim) host_claim_add(&claim->claim, mark);
    return claim != NULL;
}

static bool posting_take(void *context, struct posting posting) {
    struct turn *turn = context;
    struct host_survey *survey = turn->survey;
    struct finding_entry entries[32], last = {.row = SIZE_MAX};
    const uint64_t arrived_day = posting.part->arrived_ms / DAY_MS;
    survey->cursor = posting.part->cursor;
    turn->paused = turn->cost >= TURN_ENTRIES;
    if (turn->paused) return false;
    turn->cost += POSTING_COST + posting.entries.size / posting.entry_bytes;
    if (!finding_sight_indexed(turn->sight, &survey->verdicts, posting.part)) return true;
    while (posting.entries.size > 0 && !turn->failed) {
        size_t count = 0;
        while (count < countof(entries) && posting_next(&posting, &entries[count])) {
            const uint64_t day = entries[count].seen_ms / DAY_MS;
            uint64_t *newest = day <= arrived_day ? &survey->scan_day : &survey->ahead_day;
            if (!turn->claims_only) *newest = MAX(*newest, MIN(day, arrived_day));
            if (entries[count].host >= survey->first && entries[count].host <= ~survey->shrunk)
                hashtable_prefetch(&survey->pairs, pair_key(survey, &entries[count++]));
        }
        for (const struct finding_entry *entry = entries; entry < entries + count; last = *entry++) {
            const bool further = entry->row == last.row && entry->problem == last.problem;
            turn->failed |=
                !claim_add(survey, entry->host, indexed_mark(posting.part, entry->row)) ||
                (!turn->claims_only && (survey->by_owner || !further) && !pair_add(survey, posting.part, entry, further));
        }
    }
    while (survey->pairs.count > (survey->pairs_max ? survey->pairs_max : PAIRS_MAX) && survey->first < ~survey->shrunk)
        range_halve(survey);
    return !turn->failed;
}

/* The pair of one constituent also has that one's own marks. */
static void states_derive(struct host_survey *survey, const struct engine *engine) {
    if (survey->scan_day == 0) survey->scan_day = survey->ahead_day;
    const uint64_t now_ms = MIN(engine_wall_ms(engine), survey->as_of_scan ? (survey->scan_day + 1) * DAY_MS : UINT64_MAX);
    for (struct surveyed *pair = NULL; (pair = hashtable_each(&survey->pairs, pair));) {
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
    hashtable_clear(&survey->pairs);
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
