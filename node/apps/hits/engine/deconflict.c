#include "node/apps/hits/engine/deconflict.h"

#include "crypto/units.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/listings.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <sys/param.h>

#define PAIR_BYTES       (CASE_ID_BYTES + AGENCY_ID_BYTES)
#define LOOK_MS          (HOUR_MS / 6)
#define SILENT_PAUSE_MS  HOUR_MS
#define REFUSED_PAUSE_MS DAY_MS
/* how many of one partner's notices to ask again are acted on at once in a day; further ones wait for the next day */
#define NEWS_A_DAY   8
#define TURN_RECORDS 64 /* most own records that are read in one round of the loop */
#define FIRST_POINTS 16 /* in a question to a partner whose budget is not known yet */

static uint64_t tomorrow_ms(const struct engine *engine) { return (engine_wall_ms(engine) / DAY_MS + 1) * DAY_MS; }

static int pair_compare(const void *one, const void *other) { return memcmp(one, other, PAIR_BYTES); }

static struct case_passes *pair_find(const struct deconflict *state, const uint8_t *case_id, const uint8_t *agency_id) {
    uint8_t key[PAIR_BYTES];
    memcpy(key, case_id, CASE_ID_BYTES);
    memcpy(key + CASE_ID_BYTES, agency_id, AGENCY_ID_BYTES);
    return state->pair_count ? bsearch(key, state->pairs, state->pair_count, sizeof *state->pairs, pair_compare) : NULL;
}

/* Finds or adds the record of when this partner may be asked. Null: out of memory. */
static struct partner_pace *pace_of(struct deconflict *state, const uint8_t *agency_id) {
    for (size_t i = 0; i < state->partner_count; i++)
        if (memcmp(state->partners[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &state->partners[i];
    struct partner_pace *grown = array_room(state->partners, state->partner_count, &state->partner_capacity, sizeof *grown);
    if (!grown) return NULL;
    state->partners = grown;
    struct partner_pace *pace = &grown[state->partner_count++];
    *pace = (struct partner_pace){0};
    memcpy(pace->agency_id, agency_id, AGENCY_ID_BYTES);
    return pace;
}

/* --- what has happened --- */

static void pairs_renew(struct engine *engine, struct deconflict *state) {
    const struct listings *listings = listings_of(engine);
    struct case_passes *pairs = calloc(listings->partner_count + 1, sizeof *pairs);
    size_t count = 0;
    for (const struct listed_case *listed = listings->cases; pairs && listed < listings->cases + listings->case_count; listed++)
        for (const struct listed_partner *partner = listed->partners; partner < listed->partners + listed->partner_count;
             partner++) {
            const struct case_passes *former = pair_find(state, listed->id, partner->agency_id);
            if (partner->mode == LISTING_OFFERED) continue;
            if (former && former->selection == listed->selection) pairs[count] = *former;
            memcpy(pairs[count].case_id, listed->id, CASE_ID_BYTES);
            memcpy(pairs[count].agency_id, partner->agency_id, AGENCY_ID_BYTES);
            pairs[count].mode = partner->mode;
            pairs[count++].selection = listed->selection;
        }
    if (!pairs) engine_fail(engine, "out of memory for deconfliction");
    free(state->pairs);
    state->pairs = pairs;
    state->pair_count = count;
    state->at = 0;
}

static uint64_t pause_end_ms(enum hit_outcome outcome, uint64_t asked_ms) {
    switch ((unsigned)outcome) {
    case HIT_ANSWERED: return 0;
    case HIT_BUDGET_SPENT: return (asked_ms / DAY_MS + 1) * DAY_MS;
    case HIT_NOT_ALLOWED:
    case HIT_NO_LIST:
    case HIT_OTHER_KEYS: return asked_ms + REFUSED_PAUSE_MS;
    case HIT_LIST_CHANGED: return asked_ms + LOOK_MS;
    default: return asked_ms + SILENT_PAUSE_MS;
    }
}

static void results_count(struct engine *engine, struct deconflict *state, const struct case_row *row) {
    struct hit_results results;
    struct hit_result result;
    struct hit_asked asked;
    struct case_row question;
    if (!case_row_find(engine, row->case_id, NOTE_QUESTION, row->key, &question) || !hit_asked_read(&asked, question.body)) return;
    if (asked.use == HIT_QUESTIONS || memcmp(asked.node_id, engine->node_id, NODE_ID_BYTES) != 0) return;
    if (!hit_results_read(&results, row->body)) return;
    for (struct pack_reader each = pack_reader_of(results.results.values); schema_next(&result, hit_result_schema(), &each);) {
        struct case_passes *pair = pair_find(state, row->case_id, result.agency_id);
        struct partner_pace *pace = pair ? pace_of(state, result.agency_id) : NULL;
        if (!pace) continue;
        pace->outcomes[asked.kind] = result.outcome;
        /* If the partner said after this question was sent that it would answer, its refusal is outdated and causes no pause,
           unless the budget was spent. */
        const bool outdated = pace->open_ms[asked.kind] > asked.asked_ms && (unsigned)result.outcome != HIT_BUDGET_SPENT;
        pace->paused_ms[asked.kind] = outdated ? 0 : pause_end_ms(result.outcome, asked.asked_ms);
        if (result.outcome != HIT_ANSWERED) continue;
        pair->passes[asked.kind].place = asked.until;
        if (asked.begins) pair->passes[asked.kind].began_ms = asked.asked_ms;
    }
}

void deconflict_news(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct deconflict *state = deconflict_of(engine);
    const uint64_t now_ms = engine_wall_ms(engine);
    struct hit_news news;
    (void)batch;
    if (!hit_from_partner(engine, seen) || !hit_news_read(&news, seen->item->text)) return;
    struct partner_pace *pace = pace_of(state, seen->agency_id);
    if (!pace) return;
    if (pace->news_day != now_ms / DAY_MS) pace->news_count = 0;
    pace->news_day = now_ms / DAY_MS;
    const uint64_t from_ms = ++pace->news_count <= NEWS_A_DAY ? now_ms : tomorrow_ms(engine);
    for (size_t kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        if (news.grown >> kind & 1) pace->grown_ms[kind] = from_ms;
        if (!(news.offered >> kind & 1) || from_ms != now_ms) continue;
        pace->open_ms[kind] = now_ms;
        pace->paused_ms[kind] = 0;
    }
    state->quiet = 0;
}

/* --- who is due --- */

static bool under_way(const struct engine *engine, const uint8_t *agency_id, enum comparison_kind kind) {
    const struct asking *asking = asking_of(engine);
    for (size_t i = 0; i < asking->flight_count; i++) {
        const struct flight *flight = asking->flights[i];
        for (size_t k = 0; flight->regular && flight->kind == kind && k < flight->partner_count; k++)
            if (memcmp(flight->partners[k].result.agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
    }
    return false;
}

/* Returns how many blinded points an automatic question to this partner may have now. Questions about new values leave a quarter of
   the partner's daily budget unused, and repeated questions leave half. */
static size_t points_allowed(const struct engine *engine, const uint8_t *agency_id, enum comparison_kind kind, bool repeats) {
    const struct budget_told *told = asking_budget(engine, agency_id, kind);
    if (!told || told->budget == 0) return FIRST_POINTS;
    const uint32_t left = told->day == engine_wall_ms(engine) / DAY_MS ? told->left : told->budget;
    const uint32_t kept = told->budget / (repeats ? 2 : 4);
    return left <= kept ? 0 : MAX(MIN(left - kept, HIT_POINTS_MAX) / HIT_POINTS_STEP, 1) * HIT_POINTS_STEP;
}

/* For one case, partner and kind of value: starts asking from the case's beginning again if that is due, and returns how many
   blinded points may be asked now. */
static size_t pass_due(struct engine *engine, struct case_passes *pair, enum comparison_kind kind) {
    const struct partner_pace *pace = pace_of(deconflict_of(engine), pair->agency_id);
    const uint64_t now_ms = engine_wall_ms(engine);
    struct pass *pass = &pair->passes[kind];
    if (!pace || now_ms < pace->paused_ms[kind] || under_way(engine, pair->agency_id, kind)) return 0;
    const bool grown = pace->grown_ms[kind] > pass->began_ms && pace->grown_ms[kind] <= now_ms;
    if (pass->ended && pass->began_ms != 0 && (grown || now_ms >= pass->began_ms + WEEK_MS)) *pass = (struct pass){.repeats = true};
    return points_allowed(engine, pair->agency_id, kind, pass->repeats && !pass->ended);
}

/* --- asking --- */

/* The partners that have been asked up to the same position in one case's values of one kind, and so get the same next question. */
struct group {
    struct engine *engine;
    enum comparison_kind kind;
    struct case_passes **pairs;
    size_t count, points_max;
    struct hit_place place;
    struct hit_values values;
    size_t records; /* how many more own records this round may read */
};

/* Adds the values of one record that fit. False: the question is full. */
static bool record_add(struct group *group, const struct case_row *row, uint64_t number) {
    const size_t done = number == group->place.row ? group->place.values : 0;
    struct hit_values all = {0};
    struct own_record record;
    size_t next = done;
    if (listing_record(group->engine, row, &record))
        hit_values_of_record(
            &all, &(struct hit_record_walk){
                      .row = row, .item = &record.item, .kinds = 1u << group->kind, .home = listings_of(group->engine)->home});
    for (; next < all.count; next++) {
        if (group->values.count > 0 && group->values.key_count + all.list[next].key_count > group->points_max) break;
        hit_values_move(&group->values, &all.list[next]);
    }
    const bool whole = next >= all.count;
    group->values.failed |= all.failed;
    group->place = whole ? (struct hit_place){number + 1, 0} : (struct hit_place){number, (uint32_t)next};
    hit_values_cut(&all, 0);
    return whole;
}

/* Collects the values for the next question from the case's records. Returns whether the end of the case was reached. */
static bool values_collect(struct group *group) {
    uint64_t after = MAX(group->place.row, 1) - 1;
    struct case_row row;
    while (group->records > 0) {
        if (!case_row_next(group->engine, group->pairs[0]->case_id, CASE_ROW_RECORD, &after, &row)) {
            group->place = (struct hit_place){after + 1, 0};
            return true;
        }
        group->records--;
        if (!record_add(group, &row, after)) break;
    }
    return false;
}

static enum err group_ask(struct group *group) {
    struct engine *engine = group->engine;
    struct question_plan plan = {
        .case_id = group->pairs[0]->case_id, .values = group->values.list, .value_count = group->values.count};
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf partners = {0};
    plan.asked = (struct hit_asked){
        .use = HIT_DECONFLICTION, .begins = group->pairs[0]->passes[group->kind].began_ms == 0, .until = group->place};
    random_bytes(&engine->random, plan.asked.id, HIT_GROUP_BYTES);
    for (size_t i = 0; i < group->count; i++) {
        buf_put_raw(&partners, group->pairs[i]->agency_id, AGENCY_ID_BYTES);
        if (group->pairs[i]->mode == LISTING_COVERT) plan.asked.use = HIT_COVERT;
    }
    plan.asked.partners = bytes_of_buf(&partners);
    enum err err = partners.failed || group->values.failed ? ERR_MEMORY : asking_send(engine, batch, &plan);
    store_commit(engine->store, batch, 0);
    return err;
}

/* Collects a case's next values of one kind, and asks the partners in `group` about them. Returns whether there may be more to do
   for these partners at once. */
static bool group_go_on(struct group *group) {
    const bool ended = values_collect(group), asks = group->values.count > 0 || group->values.failed;
    const enum err err = asks ? group_ask(group) : OK;
    bool newly_ended = false;
    for (size_t i = 0; i < group->count; i++) {
        struct pass *pass = &group->pairs[i]->passes[group->kind];
        struct partner_pace *pace = pace_of(deconflict_of(group->engine), group->pairs[i]->agency_id);
        if (err != OK && pace) pace->paused_ms[group->kind] = engine_wall_ms(group->engine) + LOOK_MS;
        if (asks) continue; /* if a question was due, only its answer advances the position in the case */
        pass->place = group->place;
        newly_ended |= ended && !pass->ended;
        pass->ended |= ended;
    }
    if (err != OK) engine_notice(group->engine, "a regular question of deconfliction cannot be asked: %s", err_text(err));
    hit_values_cut(&group->values, 0);
    return asks || !ended || newly_ended;
}

static bool same_place(const struct pass *one, const struct pass *other) {
    return one->place.row == other->place.row && one->place.values == other->place.values &&
           (one->began_ms == 0) == (other->began_ms == 0);
}

/* A case's partners in one round. */
struct turn {
    struct case_passes *pairs;
    size_t count;
    /* for each partner of the case: a bit for each kind of value that it may be asked about, and that this round has not handled
       yet */
    uint32_t *kinds;
    struct case_passes **grouped; /* scratch space for the partners that get the same question */
};

static bool kind_go_on(struct engine *engine, const struct turn *turn, enum comparison_kind kind, size_t first) {
    struct group group = {engine, kind, turn->grouped, 0, HIT_POINTS_MAX, {0}, {0}, TURN_RECORDS};
    for (size_t i = first; i < turn->count; i++) {
        struct case_passes *pair = &turn->pairs[i];
        const size_t points = turn->kinds[i] >> kind & 1 ? pass_due(engine, pair, kind) : 0;
        if (points > 0 && group.count > 0 && !same_place(&pair->passes[kind], &group.pairs[0]->passes[kind])) continue;
        turn->kinds[i] &= ~(1u << kind);
        if (points == 0) continue;
        group.pairs[group.count++] = pair;
        group.points_max = MIN(group.points_max, points);
        group.place = pair->passes[kind].place;
    }
    return group.count > 0 && group_go_on(&group);
}

/* Does one step for a case. False: it has nothing to do now. */
static bool case_go_on(struct engine *engine, struct case_passes *pairs, size_t count) {
    const struct turn turn = {pairs, count, calloc(count, sizeof *turn.kinds), calloc(count, sizeof(struct case_passes *))};
    bool busy = false;
    for (size_t i = 0; turn.kinds && i < count; i++)
        turn.kinds[i] = hit_kinds_agreed(engine, pairs[i].agency_id, listing_mode_uses(pairs[i].mode), NULL);
    for (enum comparison_kind kind = 1; turn.kinds && turn.grouped && !busy && kind < COMPARISON_KIND_COUNT; kind++)
        for (size_t i = 0; i < count && !busy; i++)
            if (turn.kinds[i] >> kind & 1) busy = kind_go_on(engine, &turn, kind, i);
    free(turn.kinds);
    free(turn.grouped);
    return busy;
}

void deconflict_work(struct engine *engine) {
    struct deconflict *state = deconflict_of(engine);
    const struct listings *listings = listings_of(engine);
    bool changed = state->records != listings->records || state->facts_changes != engine->facts_changes;
    struct case_row row;
    if (state->serial != listings->serial) {
        pairs_renew(engine, state);
        changed = true;
    }
    state->serial = listings->serial;
    state->records = listings->records;
    state->facts_changes = engine->facts_changes;
    for (; case_row_next(engine, NULL, NOTE_RESULTS, &state->after, &row); changed = true) results_count(engine, state, &row);
    if (state->pair_count == 0 || !answerer_is_here(engine) || engine->unbriefed) return;
    if (changed || engine_monotonic_ms(engine) >= state->due_ms) {
        state->quiet = 0;
        state->due_ms = engine_monotonic_ms(engine) + LOOK_MS;
    }
    if (state->quiet < state->pair_count && asking_of(engine)->flight_count < FLIGHTS_MAX / 2) {
        struct case_passes *first = &state->pairs[state->at];
        size_t count = 1;
        while (state->at + count < state->pair_count && memcmp(first[count].case_id, first->case_id, CASE_ID_BYTES) == 0) count++;
        state->quiet = case_go_on(engine, first, count) ? 0 : state->quiet + count;
        state->at = (state->at + count) % state->pair_count;
        engine_wake_at(engine, 0);
    }
    engine_wake_at(engine, state->due_ms);
}

void deconflict_free(struct engine *engine) {
    free(deconflict_of(engine)->pairs);
    free(deconflict_of(engine)->partners);
    *deconflict_of(engine) = (struct deconflict){0};
}

/* --- for people --- */

static bool values_left(const struct engine *engine, const struct case_passes *pair, enum comparison_kind kind) {
    uint64_t after = MAX(pair->passes[kind].place.row, 1) - 1;
    struct case_row row;
    return case_row_next(engine, pair->case_id, CASE_ROW_RECORD, &after, &row);
}

void deconflict_state(struct engine *engine, struct buf *out, const uint8_t case_id[static CASE_ID_BYTES],
                      const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct case_passes *pair = pair_find(deconflict_of(engine), case_id, agency_id);
    const struct partner_pace *pace = pair ? pace_of(deconflict_of(engine), agency_id) : NULL;
    if (!pace) return;
    const uint32_t kinds = hit_kinds_agreed(engine, agency_id, listing_mode_uses(pair->mode), NULL);
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        if (!(kinds >> kind & 1) || !values_left(engine, pair, kind)) continue;
        const bool repeats = pair->passes[kind].repeats && !pair->passes[kind].ended;
        const char *why = pace->outcomes[kind] != HIT_ANSWERED               ? hit_outcome_text(pace->outcomes[kind])
                          : points_allowed(engine, agency_id, kind, repeats) ? "being asked"
                                                                             : "waits for tomorrow's budget";
        buf_put_format(out, "%s%s: %s", out->size ? "; " : "", comparison_kind_name(kind), why);
    }
    if (out->size == 0) buf_put_text(out, "all that can be asked was answered");
}
