/* Matches a STIX pattern against observations. Each condition on time is turned into time bounds on single observations: for WITHIN
   the search picks the start of the window, for FOLLOWEDBY a time between its two sides. Then each [bracketed] expression must get
   an observation of its own. That is a matching in a bipartite graph, and needs no backtracking. */
#include "node/formats/pattern/pattern_match.h"

#include "crypto/bisect.h"

#include <stdlib.h>

#define NONE      UINT32_MAX
#define DEPTH_MAX 1000 /* limit on the recursion depth of the backtracking search */

/* The observations that match one [bracketed] expression of a STIX pattern, or several such expressions joined by OR. */
struct pattern_leaf {
    uint32_t part;
    size_t from, to; /* the start and end, in match->candidates, of the observations that match this part of the pattern */
};

struct pattern_candidate {
    uint32_t observation;
    /* the earliest start time of this candidate observation and all later ones in the list; a search stops once it is past the
       allowed time window */
    int64_t first_least;
};

/* A part of the pattern that still has to be matched, with its time bounds. Goals form a linked list: `next` is the next goal's
   index + 1. */
struct pattern_goal {
    uint32_t part, next;
    uint32_t times;
    int64_t first_max, last_min;
};

struct pattern_use {
    uint64_t count;
    /* matching assigns observations to the [bracketed] expressions of a pattern; this is the head of the list of such assignments
       (bindings) that use this observation */
    uint32_t first;
    /* the binding (assignment to a bracket of the pattern) from which the search for an augmenting path reached this observation */
    uint32_t from;
    uint64_t search; /* number of the last search for an augmenting path that reached this observation */
};

static bool satisfied(struct pattern_match *match, uint32_t goals);

static void *grown(struct pattern_match *match, void **list, size_t count, size_t *capacity, size_t size) {
    if (count >= *capacity) {
        size_t more = *capacity ? 2 * *capacity : 64;
        while (more <= count) more *= 2;
        void *bigger = reallocarray(*list, more, size);
        if (bigger == NULL) {
            match->failed = true;
            return NULL;
        }
        *list = bigger;
        *capacity = more;
    }
    return (uint8_t *)*list + count * size;
}

static bool over(const struct pattern_match *match) { return match->budget == 0 || match->failed; }

static void step(struct pattern_match *match) {
    if (match->budget > 0) match->budget--;
}

/* --- candidates --- */

static bool observation_fits(struct pattern_match *match, uint32_t part, const struct observation *observation) {
    for (uint32_t i = observation->object; i < observation->object_end && match->budget > 0; i++)
        if (pattern_object_fits(match, part, observation, &match->observed->objects[i])) return true;
    return false;
}

static const struct pattern_leaf *leaf_of(struct pattern_match *match, uint32_t part) {
    for (size_t i = 0; i < match->leaf_count; i++, step(match))
        if (match->leaves[i].part == part) return &match->leaves[i];
    size_t from = match->candidate_count;
    bool possible = pattern_object_possible(match, part);
    for (uint32_t i = 0; possible && i < match->observed->count && !over(match); i++) {
        if (!observation_fits(match, part, &match->observed->list[i])) continue;
        struct pattern_candidate *candidate =
            grown(match, (void **)&match->candidates, match->candidate_count, &match->candidate_capacity, sizeof *candidate);
        if (candidate == NULL) return NULL;
        *candidate = (struct pattern_candidate){i, match->observed->list[i].first_us};
        match->candidate_count++;
    }
    for (size_t i = match->candidate_count; i > from + 1; i--)
        if (match->candidates[i - 1].first_least < match->candidates[i - 2].first_least)
            match->candidates[i - 2].first_least = match->candidates[i - 1].first_least;
    struct pattern_leaf *leaf = grown(match, (void **)&match->leaves, match->leaf_count, &match->leaf_capacity, sizeof *leaf);
    if (leaf == NULL) return NULL;
    *leaf = (struct pattern_leaf){part, from, match->candidate_count};
    match->leaf_count++;
    return leaf;
}

/* Returns the index of the first candidate observation, from index `at` on, that starts by `first_max` and ends no earlier than
   `last_min`; leaf->to if there is none. Candidates are sorted by their end time. */
static size_t candidate_next(struct pattern_match *match, const struct pattern_leaf *leaf, size_t at, int64_t first_max,
                             int64_t last_min) {
    if (at == leaf->from) at = BISECT(i, at, leaf->to, match->observed->list[match->candidates[i].observation].last_us < last_min);
    for (; at < leaf->to && !over(match); at++) {
        step(match);
        if (match->candidates[at].first_least > first_max) break;
        if (match->observed->list[match->candidates[at].observation].first_us <= first_max) return at;
    }
    return leaf->to;
}

/* --- an observation for each bracket --- */

static void unbind(struct pattern_match *match, uint32_t number) {
    struct pattern_binding *binding = &match->bindings[number];
    if (binding->observation == NONE) return;
    struct pattern_use *use = &match->uses[binding->observation];
    use->count--;
    if (binding->before != NONE)
        match->bindings[binding->before].after = binding->after;
    else
        use->first = binding->after;
    if (binding->after != NONE) match->bindings[binding->after].before = binding->before;
    binding->observation = NONE;
}

static void bind(struct pattern_match *match, uint32_t number, uint32_t observation) {
    struct pattern_binding *binding = &match->bindings[number];
    struct pattern_use *use = &match->uses[observation];
    binding->observation = observation;
    binding->before = NONE;
    binding->after = use->count > 0 ? use->first : NONE;
    if (binding->after != NONE) match->bindings[binding->after].before = number;
    use->first = number;
    use->count++;
}

/* Finds an observation for binding `number` (one bracket of the pattern) when all that fit are taken: moves other bindings to other
   observations, along the shortest augmenting path. False if that is impossible. */
static bool make_room(struct pattern_match *match, uint32_t number) {
    size_t read = 0, count = 1;
    uint32_t *first = grown(match, (void **)&match->queue, match->binding_count, &match->queue_capacity, sizeof *match->queue);
    if (first == NULL) return false;
    match->queue[0] = number;
    match->search++;
    for (; read < count && !over(match); read++) {
        const struct pattern_binding mover = match->bindings[match->queue[read]];
        const struct pattern_leaf *leaf = leaf_of(match, mover.part);
        if (leaf == NULL) return false;
        for (size_t at = leaf->from; (at = candidate_next(match, leaf, at, mover.first_max, mover.last_min)) < leaf->to; at++) {
            uint32_t observation = match->candidates[at].observation;
            struct pattern_use *use = &match->uses[observation];
            if (use->search == match->search) continue;
            use->search = match->search;
            use->from = match->queue[read];
            if (use->count < match->observed->list[observation].count) {
                for (uint32_t to = observation; to != NONE;) {
                    uint32_t moving = match->uses[to].from, left = match->bindings[moving].observation;
                    unbind(match, moving);
                    bind(match, moving, to);
                    to = left;
                }
                return true;
            }
            for (uint32_t holder = use->first; holder != NONE && count < match->binding_count;
                 holder = match->bindings[holder].after)
                match->queue[count++] = holder;
        }
    }
    return false;
}

static bool bind_new(struct pattern_match *match, const struct pattern_goal *goal, uint32_t observation) {
    struct pattern_binding *binding =
        grown(match, (void **)&match->bindings, match->binding_count, &match->binding_capacity, sizeof *binding);
    if (binding == NULL) return false;
    *binding = (struct pattern_binding){goal->part, goal->first_max, goal->last_min, NONE, NONE, NONE};
    uint32_t number = (uint32_t)match->binding_count++;
    if (observation == NONE) return make_room(match, number);
    bind(match, number, observation);
    return true;
}

/* Assigns goal->times matching observations to one [bracketed] expression of the pattern, trying unassigned observations first.
   False if there are not enough. */
static bool bracket_satisfied(struct pattern_match *match, const struct pattern_goal *goal) {
    const struct pattern_leaf *leaf = leaf_of(match, goal->part);
    uint64_t there = 0, left = goal->times;
    if (leaf == NULL) return false;
    for (size_t at = leaf->from; there < left && (at = candidate_next(match, leaf, at, goal->first_max, goal->last_min)) < leaf->to;
         at++)
        there += match->observed->list[match->candidates[at].observation].count;
    if (there < left) return false;
    for (size_t at = leaf->from; left > 0 && (at = candidate_next(match, leaf, at, goal->first_max, goal->last_min)) < leaf->to;
         at++) {
        uint32_t observation = match->candidates[at].observation;
        while (left > 0 && match->uses[observation].count < match->observed->list[observation].count) {
            step(match);
            if (!bind_new(match, goal, observation)) return false;
            left--;
        }
    }
    while (left > 0 && !over(match) && bind_new(match, goal, NONE)) left--;
    return left == 0;
}

/* --- goals --- */

/* Puts a goal (a part of the pattern still to be matched) at the head of the linked list `next`, and returns the new head. */
static uint32_t goal_add(struct pattern_match *match, struct pattern_goal goal, uint32_t part, uint32_t next) {
    struct pattern_goal *added = grown(match, (void **)&match->goals, match->goal_count, &match->goal_capacity, sizeof *added);
    if (added == NULL) return next;
    goal.part = part;
    goal.next = next;
    *added = goal;
    return (uint32_t)++match->goal_count;
}

/* Matches a WITHIN or FOLLOWEDBY by trying each possible time in turn. A WITHIN window starts at some observation's end time. The
   time that separates the two sides of FOLLOWEDBY is the start time of an observation that matches the left side. */
static bool some_moment(struct pattern_match *match, const struct pattern_goal *goal, uint32_t rest) {
    const struct pattern_part *parts = match->plan->parts, *part = &parts[goal->part];
    bool within = part->joint == PATTERN_WITHIN;
    uint32_t right = goal->part - 1, left = within ? right : parts[right].first - 1;
    size_t mark = match->goal_count;
    for (uint32_t i = left + 1; i-- > parts[left].first;) {
        if (!parts[i].plain) continue;
        const struct pattern_leaf *found = leaf_of(match, i);
        if (found == NULL) return false;
        const struct pattern_leaf leaf = *found;
        int64_t before = INT64_MIN;
        for (size_t at = leaf.from; (at = candidate_next(match, &leaf, at, goal->first_max, goal->last_min)) < leaf.to; at++) {
            const struct observation *observation = &match->observed->list[match->candidates[at].observation];
            int64_t moment = within ? observation->last_us : observation->first_us;
            if (moment == before) continue;
            before = moment;
            struct pattern_goal inner = *goal;
            uint32_t goals = rest;
            if (within) {
                if (inner.last_min < moment) inner.last_min = moment;
                if (inner.first_max > moment + part->to) inner.first_max = moment + part->to;
            } else if (inner.first_max > moment) {
                inner.first_max = moment;
            }
            goals = goal_add(match, inner, left, goals);
            if (!within) {
                inner = *goal;
                if (inner.last_min < moment) inner.last_min = moment;
                goals = goal_add(match, inner, right, goals);
            }
            if (satisfied(match, goals)) return true;
            match->goal_count = mark;
            if (over(match)) return false;
        }
        i = parts[i].first;
    }
    return false;
}

static void bindings_drop(struct pattern_match *match, size_t mark) {
    while (match->binding_count > mark) {
        unbind(match, (uint32_t)match->binding_count - 1);
        match->binding_count--;
    }
}

/* Tries to match all parts of the pattern in the linked list `goals`. On failure the state of the match is unchanged. */
static bool goals_satisfied(struct pattern_match *match, uint32_t goals) {
    while (goals != 0 && !over(match)) {
        struct pattern_goal goal = match->goals[goals - 1];
        const struct pattern_part *part = &match->plan->parts[goal.part];
        uint32_t inner = goal.part - 1;
        goals = goal.next;
        step(match);
        if (part->plain) {
            if (!bracket_satisfied(match, &goal)) return false;
            continue;
        }
        bool chooses = part->joint == PATTERN_ANY || part->joint == PATTERN_FOLLOWEDBY ||
                       (part->joint == PATTERN_WITHIN && !match->plan->parts[inner].plain);
        /* if a part of the pattern must match several times (REPEATS), split off one repetition and match it separately, because
           each repetition may take another OR branch or another time */
        if (goal.times > 1 && chooses) {
            goal.times--;
            goals = goal_add(match, goal, goal.part, goals);
            goal.times = 1;
        }
        switch (part->joint) {
        case PATTERN_ALL:
            goals = goal_add(match, goal, inner, goals);
            goals = goal_add(match, goal, match->plan->parts[inner].first - 1, goals);
            break;
        case PATTERN_ANY:
            if (satisfied(match, goal_add(match, goal, inner, goals))) return true;
            goals = goal_add(match, goal, match->plan->parts[inner].first - 1, goals);
            break;
        case PATTERN_REPEATS:
            if ((uint64_t)goal.times * part->times > PATTERN_REPEATS_MAX) match->budget = 0;
            goal.times *= part->times;
            goals = goal_add(match, goal, inner, goals);
            break;
        case PATTERN_BETWEEN:
            if (part->from >= part->to) return false;
            if (goal.last_min < part->from) goal.last_min = part->from;
            if (goal.first_max >= part->to) goal.first_max = part->to - 1;
            goals = goal_add(match, goal, inner, goals);
            break;
        case PATTERN_WITHIN:
            if (!match->plan->parts[inner].plain) return some_moment(match, &goal, goals);
            /* the expression under WITHIN needs only a single observation, which fits any time window, so match that expression and
               ignore the window */
            goals = goal_add(match, goal, inner, goals);
            break;
        default: return some_moment(match, &goal, goals);
        }
    }
    return !over(match);
}

static bool satisfied(struct pattern_match *match, uint32_t goals) {
    size_t mark = match->binding_count;
    if (match->depth == DEPTH_MAX) match->budget = 0;
    if (over(match)) return false;
    match->depth++;
    bool good = goals_satisfied(match, goals);
    match->depth--;
    if (!good) bindings_drop(match, mark);
    return good;
}

static int number_order(const void *a, const void *b) {
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

static void found_list(struct pattern_match *match) {
    if (grown(match, (void **)&match->found, match->binding_count, &match->found_capacity, sizeof *match->found) == NULL) return;
    for (size_t i = 0; i < match->binding_count; i++) match->found[i] = match->bindings[i].observation;
    qsort(match->found, match->binding_count, sizeof *match->found, number_order);
    for (size_t i = 0; i < match->binding_count; i++)
        if (i == 0 || match->found[i] != match->found[match->found_count - 1]) match->found[match->found_count++] = match->found[i];
}

enum err pattern_match_run(struct pattern_match *match, const struct pattern_plan *plan, const struct observed *observed,
                           bool *fits) {
    const struct pattern_goal all = {.times = 1, .first_max = INT64_MAX, .last_min = INT64_MIN};
    bindings_drop(match, 0);
    if (match->uses == NULL || match->use_count != observed->count) {
        free(match->uses);
        match->uses = calloc(observed->count + 1, sizeof *match->uses);
        match->use_count = observed->count;
        if (match->uses == NULL) return ERR_MEMORY;
    }
    match->plan = plan;
    match->observed = observed;
    match->leaf_count = match->candidate_count = match->goal_count = 0;
    match->found_count = 0;
    match->depth = 0;
    match->failed = false;
    *fits = satisfied(match, goal_add(match, all, (uint32_t)plan->part_count - 1, 0));
    if (*fits) found_list(match);
    if (match->failed || match->scratch.failed) return ERR_MEMORY;
    return match->budget == 0 ? ERR_LIMIT : OK;
}

void pattern_match_free(struct pattern_match *match) {
    free(match->found);
    free(match->bindings);
    free(match->leaves);
    free(match->candidates);
    free(match->goals);
    free(match->uses);
    free(match->queue);
    buf_free(&match->scratch);
    *match = (struct pattern_match){0};
}
