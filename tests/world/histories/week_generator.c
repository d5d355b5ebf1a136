/* Makes an ordinary week (week.h) from a seed: one or two sources, so that steps collide. */
#include "crypto/bytes.h"
#include "crypto/random.h"
#include "tests/world/histories/week.h"

#define READERS (TO_ALL - 2)

struct planner {
    struct random random;
    struct history *history;
    unsigned members;
    struct step issues[2]; /* the last `issue` of each source */
};

static unsigned below(struct planner *p, unsigned bound) { return (unsigned)random_below(&p->random, bound); }
static bool chance(struct planner *p, unsigned percent) { return below(p, 100) < percent; }

static unsigned member_of(struct planner *p, unsigned set) {
    for (unsigned skip = below(p, (unsigned)__builtin_popcount(set)); skip > 0; skip--) set &= set - 1;
    return first_of(set);
}

static void put(struct planner *p, struct step step) { p->history->steps[p->history->count++] = step; }
static unsigned some_readers(struct planner *p) { return (1 + below(p, READERS >> 1)) << 1; }
static unsigned any_author(struct planner *p) { return chance(p, 70) ? A1 : A2; }

static void admit(struct planner *p, unsigned whom) {
    put(p, (struct step){.kind = STEP_ADMIT, .slot = p->history->steps[0].slot, .whom = whom});
    p->members |= BIT(whom);
}

/* Agencies a and b are members from the start, and one of them leads. */
static void group_begin(struct planner *p) {
    const unsigned admin = below(p, 2), how = chance(p, 60) ? HOW_HIDDEN_HISTORY : HOW_HISTORY;
    put(p, (struct step){.kind = STEP_GROUP, .slot = admin ? B1 : A1, .how = how});
    p->members = BIT(admin);
    admit(p, !admin);
    put(p, (struct step){.kind = STEP_SETTLE});
}

static void source_begin(struct planner *p, struct step *issue, unsigned kinds) {
    const unsigned kind = member_of(p, chance(p, 30) && HAS(kinds, SOURCE_EVENT) ? BIT(SOURCE_EVENT) : kinds);
    *issue = (struct step){.kind = STEP_ISSUE, .how = source_hows[kind]};
    issue->label = chance(p, 35) ? AMBER : GREEN;
    issue->to = p->members && chance(p, 70) ? TO_GROUP : some_readers(p);
    put(p, *issue);
}

static void reader_act(struct planner *p, struct step step, unsigned to) {
    const unsigned reader = member_of(p, (to == TO_GROUP ? p->members : to) & READERS);
    step.slot = first_of(slots_of(reader));
    step.whom = member_of(p, READERS & ~BIT(reader));
    put(p, step);
}

static void turn_take(struct planner *p, struct step *issue) {
    static const enum step_kind kinds[] = {STEP_ISSUE,   STEP_ISSUE,  STEP_ISSUE,  STEP_RETITLE, STEP_RETITLE, STEP_EDIT,
                                           STEP_EDIT,    STEP_TOGGLE, STEP_TOGGLE, STEP_AMEND,   STEP_AMEND,   STEP_RETRACT,
                                           STEP_RETRACT, STEP_ASK,    STEP_ASK,    STEP_ASK,     STEP_PASS,    STEP_PASS,
                                           STEP_ATTEND,  STEP_POLL,   STEP_ADMIT};
    struct step step = {.kind = kinds[below(p, countof(kinds))], .how = issue->how};
    step.objects = BIT(chance(p, 50) ? 1 : below(p, ENTRIES));
    if (step.kind == STEP_AMEND || step.kind == STEP_RETRACT || step.kind == STEP_ATTEND) step.slot = any_author(p);
    if (step.kind == STEP_ISSUE) {
        if (chance(p, 60)) issue->label = !issue->label;
        if (issue->to != TO_GROUP && chance(p, 70)) issue->to = some_readers(p);
        put(p, *issue);
    } else if (step.kind == STEP_ASK || step.kind == STEP_PASS) {
        reader_act(p, step, issue->to);
    } else if (step.kind != STEP_ADMIT) {
        put(p, step);
    } else if (p->members && (READERS & ~p->members)) {
        admit(p, member_of(p, READERS & ~p->members));
    }
}

void week_generate(struct history *history, uint64_t seed) {
    struct planner planner = {.history = history}, *p = &planner;
    uint8_t bytes[RANDOM_SEED_BYTES] = {3};
    unsigned kinds = BIT(SOURCES) - 1, begun = 1;
    put_be64(bytes + 8, seed);
    random_init_seed(&p->random, bytes);
    history->count = 0;
    if (chance(p, 35)) group_begin(p);
    if (chance(p, 15)) put(p, (struct step){.kind = STEP_AGREE, .whom = member_of(p, READERS)});
    source_begin(p, &p->issues[0], kinds);
    for (unsigned kind = 0; kind < SOURCES; kind++)
        if (source_hows[kind] == p->issues[0].how) kinds &= ~BIT(kind);
    put(p, (struct step){.kind = STEP_POLL});
    for (unsigned turns = 10 + below(p, 8); turns > 0; turns--) {
        if (begun == 1 && chance(p, 6)) source_begin(p, &p->issues[begun++], kinds);
        turn_take(p, &p->issues[below(p, begun)]);
    }
}
