/* Makes a history from a seed, before it runs. Each seed mixes about half of the themes, over few objects, so that steps
   collide. */
#include "crypto/bytes.h"
#include "crypto/random.h"
#include "tests/world/histories/steps.h"

#define LATER_MAX 64

struct generator {
    struct random random;
    struct history *history;
    unsigned authors[OBJECTS], made; /* objects below `made` have been published */
    unsigned slots;                  /* those that have a node */
    unsigned admin;
    bool grouped;
    unsigned turn, turns;
    struct {
        unsigned turn;
        struct step step;
    } later[LATER_MAX]; /* the second halves of themes: start, pin, restore */
    size_t later_count;
};

static unsigned below(struct generator *g, unsigned bound) { return (unsigned)random_below(&g->random, bound); }
static bool chance(struct generator *g, unsigned percent) { return below(g, 100) < percent; }
#define ONE_OF(g, ...) ((const unsigned[]){__VA_ARGS__}[below(g, sizeof((const unsigned[]){__VA_ARGS__}) / sizeof(unsigned))])

static unsigned member_of(struct generator *g, unsigned set) {
    for (unsigned skip = below(g, (unsigned)__builtin_popcount(set)); skip > 0; skip--) set &= set - 1;
    return first_of(set);
}

static unsigned node_of(struct generator *g, unsigned agency) { return member_of(g, g->slots & slots_of(agency)); }
static unsigned other_than(struct generator *g, unsigned agencies) { return member_of(g, (TO_ALL - 1) & ~agencies); }

/* Appends a step, and returns it. Its fields are filled one by one, because C leaves the order of initialisers open. */
static struct step *now(struct generator *g, enum step_kind kind, unsigned slot) {
    if (g->history->count < STEPS_MAX) g->history->count++;
    struct step *step = &g->history->steps[g->history->count - 1];
    *step = (struct step){.kind = kind, .slot = slot};
    return step;
}

static struct step *later(struct generator *g, unsigned turns, enum step_kind kind, unsigned slot) {
    if (g->later_count < LATER_MAX) g->later_count++;
    g->later[g->later_count - 1].turn = g->turn + turns;
    g->later[g->later_count - 1].step = (struct step){.kind = kind, .slot = slot};
    return &g->later[g->later_count - 1].step;
}

static unsigned soon(struct generator *g) { return 2 + below(g, 6); }

/* A step of its author about one of the published objects. */
static struct step *by_author(struct generator *g, enum step_kind kind) {
    unsigned object = below(g, g->made);
    struct step *step = now(g, kind, node_of(g, g->authors[object]));
    step->objects = BIT(object);
    return step;
}

static void address(struct generator *g, struct step *step) {
    unsigned dice = below(g, 100);
    step->to = g->grouped && dice < 45 ? TO_GROUP : dice >= 80 ? TO_ALL : 0;
    while (step->to == 0) step->to = below(g, TO_ALL) & ~BIT(agency_of(step->slot));
    step->label = step->to == TO_ALL ? ONE_OF(g, GREEN, GREEN, AMBER) : ONE_OF(g, GREEN, GREEN, AMBER, AMBER, STRICT, RED);
}

/* --- themes --- */

static void fresh(struct generator *g, enum how how) {
    if (g->made == OBJECTS) return;
    unsigned author = ONE_OF(g, 0, 0, 0, 1, 1, 2);
    struct step *step = now(g, STEP_PUBLISH, node_of(g, author));
    for (unsigned count = ONE_OF(g, 1, 1, 2, 3); count > 0 && g->made < OBJECTS; count--) {
        step->objects |= BIT(g->made);
        g->authors[g->made++] = author;
    }
    step->how = how;
    address(g, step);
}

static void next(struct generator *g, unsigned how) {
    struct step *step = by_author(g, STEP_PUBLISH);
    step->how = how;
    address(g, step);
}

static void publish(struct generator *g) { fresh(g, HOW_PLAIN); }
static void list(struct generator *g) { fresh(g, HOW_LIST); }
static void version(struct generator *g) { next(g, ONE_OF(g, HOW_PLAIN, HOW_VALUE)); }
static void ending(struct generator *g) { next(g, ONE_OF(g, HOW_EXPIRING, HOW_EXPIRING, HOW_RETAINED, HOW_REVOKED, HOW_ENDED)); }
static void tie(struct generator *g) { next(g, HOW_TIED); }
static void correct(struct generator *g) { (void)by_author(g, STEP_CORRECT); }

static void resend(struct generator *g) {
    struct step *step = by_author(g, STEP_RESEND);
    step->how = ONE_OF(g, HOW_NEWEST, HOW_NEWEST, HOW_FIRST);
    address(g, step);
}

static void recall(struct generator *g) {
    struct step *step = by_author(g, STEP_RECALL);
    step->how = ONE_OF(g, HOW_ID, HOW_ID, HOW_VALUE, HOW_FILTER);
    if (!chance(g, 30)) return;
    unsigned slot = node_of(g, agency_of(step->slot));
    struct step *back = later(g, soon(g), STEP_RESEND, slot);
    back->objects = step->objects;
    back->how = ONE_OF(g, HOW_NEWEST, HOW_AGAIN);
    address(g, back);
}

/* Mostly after a part has gone to other readers too. */
static void withdraw(struct generator *g) {
    struct step *step = by_author(g, chance(g, 70) ? STEP_RESEND : STEP_WITHDRAW);
    if (step->kind == STEP_WITHDRAW) return;
    step->how = HOW_NEWEST;
    address(g, step);
    unsigned slot = node_of(g, agency_of(step->slot));
    later(g, soon(g), STEP_WITHDRAW, slot)->objects = step->objects;
}

static void erase(struct generator *g) {
    struct step *step = by_author(g, STEP_ERASE);
    if (chance(g, 60)) step->slot = member_of(g, g->slots);
    step->how = ONE_OF(g, HOW_NEWEST, HOW_NEWEST, HOW_FIRST);
}

static void request(struct generator *g) {
    struct step *step = by_author(g, STEP_REQUEST);
    step->whom = other_than(g, BIT(agency_of(step->slot)));
    unsigned slot = node_of(g, chance(g, 50) ? step->whom : agency_of(step->slot));
    struct step *erasure = later(g, soon(g), STEP_ERASE, slot);
    erasure->objects = step->objects;
    erasure->how = HOW_FIRST;
}

static void hold(struct generator *g) {
    struct step *step = by_author(g, STEP_HOLD);
    step->slot = member_of(g, g->slots);
    if (g->turn % 2) return;
    step->kind = STEP_STANDING;
    if (g->turn % 4 && g->made < OBJECTS) step->objects = BIT(g->made); /* the next one */
}

static void share(struct generator *g) {
    struct step *step = by_author(g, STEP_SHARE);
    unsigned author = agency_of(step->slot);
    step->slot = node_of(g, other_than(g, BIT(author)));
    step->whom = other_than(g, BIT(author) | BIT(agency_of(step->slot)));
}

static void roster_change(struct generator *g) {
    unsigned kind = chance(g, 8) ? STEP_CLOSE : ONE_OF(g, STEP_ADMIT, STEP_ADMIT, STEP_ADMIT, STEP_REMOVE, STEP_REMOVE, STEP_LEAVE);
    unsigned whom = other_than(g, BIT(g->admin));
    now(g, (enum step_kind)kind, node_of(g, kind == STEP_LEAVE ? whom : g->admin))->whom = whom;
}

/* Two changes in a row contradict each other if two nodes of the admin make them. */
static void roster(struct generator *g) {
    roster_change(g);
    if (chance(g, 25)) roster_change(g);
}

static void pins(struct generator *g) {
    unsigned by = chance(g, 60) ? 0 : below(g, AGENCIES), whom = other_than(g, BIT(by)), turns = soon(g);
    now(g, STEP_UNPIN, node_of(g, by))->whom = whom;
    later(g, turns, STEP_PIN, node_of(g, by))->whom = whom;
    if (chance(g, 60)) later(g, turns + 1, STEP_AGAIN_TO, node_of(g, by))->whom = whom;
}

static void suspension(struct generator *g) {
    unsigned by = ONE_OF(g, 0, 0, 1, 2), whom = other_than(g, BIT(by)), turns = soon(g);
    now(g, STEP_SUSPEND, node_of(g, by))->whom = whom;
    later(g, turns, STEP_RESUME, node_of(g, by))->whom = whom;
}

static void agreement(struct generator *g) {
    unsigned by = ONE_OF(g, 0, 0, 1), whom = other_than(g, BIT(by)), turns = 2 * soon(g);
    now(g, STEP_AGREE, node_of(g, by))->whom = whom;
    if (chance(g, 50))
        later(g, turns, STEP_TERMINATE, node_of(g, by))->whom = whom;
    else
        later(g, turns, STEP_TERMINATE, node_of(g, whom))->whom = by;
}

static void add(struct generator *g) {
    struct step *step = now(g, STEP_ADD, ONE_OF(g, A3, B2));
    step->how = ONE_OF(g, HOW_EMPTY, HOW_EMPTY, HOW_COPY);
    g->slots |= BIT(step->slot);
}

/* Two of three nodes end while their partners stay as they are. */
static enum step_kind revocation(const struct generator *g) { return g->turn % 3 ? STEP_REVOKE_APART : STEP_REVOKE; }
static enum step_kind loss(const struct generator *g) { return g->turn % 3 ? STEP_LOSE_APART : STEP_LOSE; }

static void revoke(struct generator *g) { (void)now(g, revocation(g), node_of(g, ONE_OF(g, 0, 0, 1))); }
static void reload(struct generator *g) { (void)now(g, STEP_RELOAD, member_of(g, g->slots)); }

static void restore(struct generator *g) {
    unsigned slot = member_of(g, g->slots), turns = soon(g);
    (void)now(g, STEP_BACKUP, slot);
    (void)later(g, turns, loss(g), slot);
    turns += below(g, 4);
    (void)later(g, turns, (g->turn + turns) % 3 == 0 ? STEP_RESTORE_ALONE : STEP_RESTORE, slot);
    if ((g->turn + turns) % 5 != 0) return;
    (void)later(g, turns, STEP_BACKUP_ANEW, slot); /* of a node that is still recovering */
    (void)later(g, turns + 1, loss(g), slot);
}

/* The stolen node is revoked by a sibling, or replaced from a backup, which may have the thief's grants. */
static void theft(struct generator *g) {
    unsigned slot = member_of(g, g->slots), turns = soon(g);
    bool replaced = !(g->slots & slots_of(agency_of(slot)) & ~BIT(slot)) || chance(g, 40), backed_up_first = chance(g, 50);
    if (replaced && backed_up_first) (void)now(g, STEP_BACKUP, slot);
    (void)now(g, STEP_PLANT, slot);
    if (replaced && !backed_up_first) (void)now(g, STEP_BACKUP, slot);
    (void)later(g, turns, replaced ? loss(g) : revocation(g), slot);
    if (replaced) (void)later(g, turns, STEP_RESTORE, slot);
}

static void unreadable(struct generator *g) {
    unsigned slot = member_of(g, g->slots), how = ONE_OF(g, HOW_PAGES, HOW_SOME, HOW_INDEX);
    now(g, STEP_UNREADABLE, slot)->how = how;
    (void)later(g, soon(g), STEP_MEND, slot);
}

static void down(struct generator *g) {
    unsigned slot = member_of(g, g->slots);
    struct step *step = now(g, chance(g, 40) ? STEP_STOP : STEP_CRASH, slot);
    if (step->kind == STEP_CRASH && chance(g, 60)) step->number = 1 + below(g, 12);
    unsigned turns = soon(g), commits = 1 + below(g, 6);
    (void)later(g, turns, STEP_START, slot);
    if (!chance(g, 20)) return;
    later(g, turns, STEP_CRASH, slot)->number = commits; /* again, while it catches up */
    (void)later(g, turns + 2, STEP_START, slot);
}

static void cut(struct generator *g) {
    unsigned slot = member_of(g, g->slots), other = member_of(g, g->slots & ~BIT(slot));
    now(g, STEP_CUT, slot)->other = other;
    later(g, soon(g), STEP_HEAL, slot)->other = other;
}

static void slow(struct generator *g) {
    unsigned slot = member_of(g, g->slots), ms = ONE_OF(g, 40, 300, 1500);
    now(g, STEP_SLOW, slot)->number = ms;
    (void)later(g, soon(g), STEP_SLOW, slot);
}

static void absence(struct generator *g) {
    unsigned slot = member_of(g, g->slots), turns = soon(g), days = ONE_OF(g, 1, 1, 31, 76);
    (void)now(g, STEP_STOP, slot);
    later(g, turns - 1, STEP_DAYS, slot)->number = days;
    (void)later(g, turns, STEP_START, slot);
}

static void poll(struct generator *g) { (void)now(g, STEP_POLL, 0); }

static const struct theme {
    void (*make)(struct generator *g);
    unsigned weight, percent; /* how often it comes in a history that has it; the share of histories that have it */
} themes[] = {
    {publish, 6, 100},  {poll, 3, 100},   {version, 10, 75}, {ending, 3, 50},     {tie, 2, 30},     {correct, 4, 60},
    {resend, 4, 60},    {recall, 6, 60},  {erase, 3, 50},    {hold, 1, 30},       {share, 5, 50},   {roster, 6, 50},
    {pins, 4, 50},      {add, 2, 40},     {revoke, 1, 40},   {restore, 3, 40},    {down, 7, 60},    {cut, 4, 40},
    {slow, 2, 30},      {absence, 1, 30}, {list, 2, 50},     {reload, 1, 30},     {request, 2, 25}, {suspension, 3, 30},
    {agreement, 2, 20}, {theft, 2, 20},   {withdraw, 4, 35}, {unreadable, 4, 25},
};
#define THEMES countof(themes)

/* `outside`: the agencies that are no members at first. */
static void group_begin(struct generator *g, unsigned outside) {
    unsigned how = ONE_OF(g, HOW_PLAIN, HOW_HISTORY, HOW_HISTORY, HOW_HISTORY, HOW_HIDDEN, HOW_HIDDEN_HISTORY);
    unsigned slot = first_of(slots_of(g->admin));
    g->grouped = true;
    now(g, STEP_GROUP, slot)->how = how;
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (whom != g->admin && chance(g, 65) && !HAS(outside, whom)) now(g, STEP_ADMIT, slot)->whom = whom;
    (void)now(g, STEP_SETTLE, 0);
}

static void insert(struct history *history, size_t at, struct step step) {
    if (history->count == STEPS_MAX) return;
    for (size_t i = history->count++; i > at; i--) history->steps[i] = history->steps[i - 1];
    history->steps[at] = step;
}

/* Lists have values of their own, so their steps are mixed into a finished history. */
static void editions_mix(struct generator *g) {
    struct history *history = g->history;
    for (unsigned left = chance(g, 35) ? 4 + below(g, 6) : 0; left > 0 && history->count < STEPS_MAX; left--) {
        struct step step = {.kind = chance(g, 15) ? STEP_UNLIST : STEP_EDITION, .slot = node_of(g, 0)};
        step.objects = step.kind == STEP_UNLIST ? BIT(below(g, OBJECTS)) : 1 + below(g, BIT(OBJECTS) - 1);
        if (step.kind == STEP_EDITION) {
            step.how = ONE_OF(g, HOW_FIRST, HOW_FIRST, HOW_NEWEST, HOW_SELF);
            step.to = (1 + below(g, BIT(AGENCIES - 1) - 1)) << 1;
        }
        insert(history, below(g, (unsigned)history->count + 1), step);
    }
}

/* What becomes of the file that this step publishes. */
static struct step file_act(struct generator *g, const struct step *file) {
    const unsigned author = agency_of(file->slot), reader = member_of(g, file->to), dice = below(g, 100);
    const bool passes = file->label == GREEN && dice >= 60;
    struct step step = {.kind = passes      ? STEP_SHARE_FILE
                                : dice < 30 ? STEP_RECALL_FILE
                                            : STEP_ERASE_FILE,
                        .objects = file->objects};
    step.slot = node_of(g, dice < 45 ? author : passes || chance(g, 70) ? reader : other_than(g, BIT(author)));
    if (step.kind == STEP_RECALL_FILE) step.how = ONE_OF(g, HOW_ID, HOW_VALUE);
    if (passes) step.whom = other_than(g, BIT(author) | BIT(reader));
    return step;
}

/* So are those of files. Each act follows the one before, often at once. */
static void files_mix(struct generator *g) {
    struct history *history = g->history;
    for (unsigned number = 0, count = chance(g, 25) ? FILES : 0; number < count; number++) {
        struct step file = {.kind = STEP_FILE, .slot = node_of(g, ONE_OF(g, 0, 0, 1, 2)), .objects = BIT(number)};
        file.to = BIT(other_than(g, BIT(agency_of(file.slot))));
        file.to |= below(g, TO_ALL) & ~BIT(agency_of(file.slot));
        file.label = ONE_OF(g, GREEN, GREEN, AMBER, RED);
        file.how = ONE_OF(g, HOW_PLAIN, HOW_PARTS);
        size_t at = below(g, (unsigned)history->count);
        insert(history, at++, file);
        for (unsigned left = below(g, 4); left > 0 && at <= history->count; left--) {
            const unsigned room = (unsigned)(history->count - at) + 1;
            at += below(g, chance(g, 40) && room > 3 ? 3 : room);
            insert(history, at++, file_act(g, &file));
        }
    }
}

/* One turn: a theme, perhaps a pause, and the second halves that are due. */
static void turn_take(struct generator *g, void (*theme)(struct generator *g)) {
    theme(g);
    unsigned pause = below(g, 100), ms = ONE_OF(g, 15, 35, 250, 1500);
    if (pause < 45) (void)now(g, STEP_SETTLE, 0);
    if (pause >= 80) now(g, STEP_WAIT, 0)->number = ms;
    g->turn++;
    for (size_t i = 0; i < g->later_count && g->turn < g->turns; i++)
        if (g->later[i].turn == g->turn) *now(g, STEP_WAIT, 0) = g->later[i].step;
}

static void themes_mix(struct generator *g) {
    unsigned weights[THEMES], sum = 0;
    if (chance(g, 15)) (void)now(g, STEP_TWO_PERSONS, node_of(g, ONE_OF(g, 0, 0, 1)));
    for (size_t i = 0; i < THEMES; i++) {
        weights[i] = chance(g, themes[i].percent) ? themes[i].weight : 0;
        sum += weights[i];
        if (weights[i] > 0 && themes[i].make == roster) group_begin(g, 0);
    }
    for (g->turns = 14 + below(g, 14); g->turn < g->turns;) {
        size_t theme = 0;
        for (unsigned dice = below(g, sum); g->made > 0 && dice >= weights[theme]; theme++) dice -= weights[theme];
        turn_take(g, themes[theme].make);
    }
    editions_mix(g);
    files_mix(g);
}

/* --- a short history around one loss ---

   In a long one, later steps mostly end the objects that a loss has left undelivered. Here agency a sends a partner that is away
   what it lacks, loses a node, and changes a part before the partner is back. */

static void acts_take(struct generator *g, unsigned count) {
    static void (*const acts[])(struct generator * g) = {recall,  recall, recall, erase, correct, withdraw,
                                                         version, ending, resend, share, roster,  tie};
    while (count-- > 0) turn_take(g, acts[below(g, countof(acts))]);
}

/* Three objects in one block, which the partner may get later as a copy. Returns the step that asks for that copy. */
static struct step block_publish(struct generator *g, unsigned slot, unsigned partner) {
    struct step *step = now(g, STEP_PUBLISH, slot);
    step->objects = 7u << g->made;
    g->made += 3;
    address(g, step);
    if (g->grouped && chance(g, 50)) step->to = TO_GROUP;
    if (step->to == TO_GROUP) return (struct step){.kind = STEP_ADMIT, .slot = node_of(g, g->admin), .whom = partner};
    if (step->to == TO_ALL) return (struct step){.kind = STEP_AGAIN_TO, .slot = slot, .whom = partner};
    if (step->to != BIT(partner) && chance(g, 70)) step->to &= ~BIT(partner);
    return (struct step){
        .kind = STEP_RESEND, .slot = slot, .objects = step->objects, .to = step->to | BIT(partner), .how = HOW_NEWEST};
}

static void loss_tell(struct generator *g) {
    const unsigned lost = node_of(g, 0), partner = other_than(g, BIT(0) | BIT(g->admin)), away = node_of(g, partner);
    const bool restored = chance(g, 40), unpinned = chance(g, 25);
    struct step copies[2];
    g->turns = STEPS_MAX;
    if (chance(g, 60)) group_begin(g, BIT(partner));
    if (chance(g, 20)) add(g);
    if (restored && chance(g, 50)) (void)now(g, STEP_BACKUP, lost);
    if (unpinned) now(g, STEP_UNPIN, lost)->whom = partner;
    const unsigned blocks = 1 + below(g, 2);
    for (unsigned i = 0; i < blocks; i++) copies[i] = block_publish(g, chance(g, 80) ? lost : node_of(g, 0), partner);
    (void)now(g, STEP_SETTLE, 0);
    (void)now(g, STEP_STOP, away);
    if (unpinned) now(g, STEP_PIN, lost)->whom = partner;
    if (restored) (void)now(g, STEP_BACKUP, lost);
    acts_take(g, below(g, 2));
    for (unsigned i = 0; i < blocks; i++) *now(g, STEP_WAIT, 0) = copies[i];
    acts_take(g, below(g, 2));
    (void)now(g, restored ? STEP_LOSE_APART : STEP_REVOKE_APART, lost);
    if (restored && chance(g, 70))
        (void)now(g, ONE_OF(g, STEP_RESTORE, STEP_RESTORE, STEP_RESTORE_ALONE), lost);
    else
        g->slots &= ~BIT(lost);
    acts_take(g, below(g, 3));
    if (chance(g, 15)) now(g, STEP_DAYS, 0)->number = ONE_OF(g, 1, 31, 76);
    (void)now(g, STEP_START, away);
    acts_take(g, below(g, 2));
}

void history_generate(struct history *history, uint64_t seed) {
    struct generator generator = {.history = history, .slots = (BIT(SLOTS) - 1) & ~BIT(A3) & ~BIT(B2)}, *g = &generator;
    uint8_t bytes[RANDOM_SEED_BYTES] = {2};
    put_be64(bytes + 8, seed);
    random_init_seed(&g->random, bytes);
    history->count = 0;
    g->admin = ONE_OF(g, 0, 0, 1);
    (seed % 8 == 7 ? loss_tell : themes_mix)(g);
}
