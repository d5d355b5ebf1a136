/* Agency a's lists: their steps, their model, and its comparison with the nodes. The values are others than those of the objects.

   At rest a node blocks no value but those of the last editions that were for it, and none that a person has recalled. Once the
   last editions have been published again, it also lacks none of them. */
#include "tests/world/histories/run.h"

#include <string.h>

#define TOPIC_LISTS TOPIC_REQUEST(OBJECTS + 1000) /* apart from all others */
#define AUTHOR      0

static const enum how hows[LISTS] = {HOW_FIRST, HOW_NEWEST, HOW_SELF};
static const char *const names[LISTS] = {"first", "newest", "own"};

static const char *listed_text(unsigned value) {
    static char text[32];
    (void)snprintf(text, sizeof text, "listed-%u.example", value);
    return text;
}

/* An added node lacks the earlier objects, so it can neither end nor recall them. */
static bool may_act(const struct run *run, unsigned slot) {
    return agency_of(slot) == AUTHOR && HAS(mesh_running(run), slot) && !disk_harmed(run, slot);
}

/* Returns whether the node surely knew all that its agency had done to its lists. */
static bool act_note(struct run *run, unsigned slot) {
    const bool informed = model_informed(&run->model, BIT(slot), TOPIC_LISTS, AUTHOR);
    (void)model_fact(&run->model, slot, TOPIC_LISTS, true);
    run->lists.acted_ms = run->world->now_ms;
    return informed;
}

static bool edition_send(struct run *run, unsigned slot, size_t number, unsigned values) {
    struct listed *list = &run->lists.each[number];
    char text[OBJECTS * 32] = "", to[16] = "";
    for (unsigned value = 0; value < OBJECTS; value++)
        if (HAS(values, value)) (void)snprintf(text + strlen(text), 32, "%s\n", listed_text(value));
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (HAS(list->to, whom)) (void)snprintf(to + strlen(to), 3, "%s%c", to[0] ? "," : "", 'a' + whom);
    const bool informed = act_note(run, slot);
    const int code = mesh_ask(run, slot, "publish %s --tlp green --to %s --edition %s --recall-missing",
                              world_file(run->world, "edition", text), list->to ? to : "self", names[number]);
    /* What waits in a sibling's outbox has no end yet. */
    list->lingering = code == 0 && informed && (list->slots & ~BIT(slot)) == 0 ? 0 : list->lingering | list->values | values;
    run->lists.raced |= !informed || (code != 0 && run->repeated);
    list->values = values;
    list->slots |= BIT(slot);
    return code == 0;
}

/* A list keeps the recipients of its first edition. */
bool step_edition(struct run *run, const struct step *step) {
    size_t number = 0;
    while (number < LISTS && hows[number] != step->how) number++;
    if (number == LISTS || !may_act(run, step->slot) || step->to >= TO_ALL || HAS(step->to, AUTHOR)) return false;
    if (!run->lists.each[number].slots && step->how != HOW_SELF) run->lists.each[number].to = step->to;
    (void)edition_send(run, step->slot, number, step->objects);
    return true;
}

/* Recalls a value that partners were given, which ends it in all lists. */
bool step_unlist(struct run *run, const struct step *step) {
    const char *value = listed_text(first_of(step->objects));
    char line[64];
    (void)snprintf(line, sizeof line, "search %s --json", value);
    if (!may_act(run, step->slot) || !mesh_ready(run, step->slot) || mesh_look(run, step->slot, line) != 0) return false;
    if (!mesh_said(run, "\"author\":\"a\"")) return false;
    run->lists.raced |= !act_note(run, step->slot);
    run->lists.raced |= mesh_ask(run, step->slot, "recall %s --reason mistake", value) != 0 || run->repeated;
    run->lists.recalled |= BIT(first_of(step->objects));
    return true;
}

/* `only-node`: a kept list is as it was at the backup, and of several recalls only the last need be known, for 75 days. */
void lists_restored(struct run *run, unsigned slot) {
    unsigned acts = 0;
    bool retired = false; /* a node that was revoked may have had a block from which a value has been recalled */
    for (const struct fact *fact = run->model.facts; fact < run->model.facts + run->model.fact_count; fact++) {
        acts += fact->topic == TOPIC_LISTS && !HAS(fact->backed_up, slot);
        retired |= fact->topic == TOPIC_CHAIN(AUTHOR) && acts > 0;
    }
    if (agency_of(slot) != AUTHOR || acts == 0) return;
    if (run->lists.each[LISTS - 1].slots) run->lists.each[LISTS - 1].lingering = BIT(OBJECTS) - 1;
    run->lists.raced |= acts > 1 || run->world->now_ms > run->lists.acted_ms + PAYLOAD_MS;
    run->lists.lost = true;
    run->lists.orphaned |= retired && acts > 1;
}

static bool is_for(const struct listed *list, unsigned slot) { return agency_of(slot) == AUTHOR || HAS(list->to, agency_of(slot)); }

static unsigned blocked_at(struct run *run, unsigned slot) {
    unsigned values = 0;
    (void)mesh_look(run, slot, "export list");
    for (unsigned value = 0; value < OBJECTS; value++)
        if (mesh_said(run, listed_text(value))) values |= BIT(value);
    return values;
}

/* `whole`: the lists of which no value may be missing, and none may linger. */
static void nodes_compare(struct run *run, unsigned whole) {
    const struct lists_model *lists = &run->lists;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        unsigned may = 0, must = 0;
        if (!HAS(run->model.living, slot)) continue;
        for (size_t number = 0; number < LISTS; number++) {
            const struct listed *list = &lists->each[number];
            if (is_for(list, slot)) may |= list->values | (HAS(whole, number) ? 0 : list->lingering);
            if (is_for(list, slot) && lists->lost && (lists->orphaned || run->world->now_ms > PAYLOAD_MS)) may = BIT(OBJECTS) - 1;
            if (is_for(list, slot) && HAS(whole, number)) must |= list->values & ~lists->recalled;
        }
        const unsigned reader = agency_of(slot);
        if (model_was_barred(&run->model, AUTHOR, reader, GREEN) || model_was_barred(&run->model, reader, AUTHOR, GREEN)) must = 0;
        const unsigned blocked = blocked_at(run, slot), recalled = lists->raced ? 0 : blocked & lists->recalled;
        if (blocked & ~may) run_fault(run, FAULT_UNLISTED, "%s blocks %s", slot_names[slot], listed_text(first_of(blocked & ~may)));
        if (recalled) run_fault(run, FAULT_RECALLED, "%s blocks %s", slot_names[slot], listed_text(first_of(recalled)));
        if (must & ~blocked) run_fault(run, FAULT_LACKS, "%s lacks %s", slot_names[slot], listed_text(first_of(must & ~blocked)));
    }
}

void lists_check(struct run *run) {
    unsigned slot = 0, made = 0, whole = 0;
    for (size_t number = 0; number < LISTS; number++)
        if (run->lists.each[number].slots) made |= BIT(number);
    if (!made) return;
    nodes_compare(run, 0);
    while (slot < SLOTS && !may_act(run, slot)) slot++;
    for (size_t number = 0; number < LISTS && slot < SLOTS; number++)
        if (HAS(made, number) && edition_send(run, slot, number, run->lists.each[number].values)) whole |= BIT(number);
    mesh_settle(run);
    world_run(run->world, MINUTE);
    mesh_settle(run);
    nodes_compare(run, whole);
}
