/* Twins: two runs of a history's acts, which must end alike. Each act reaches all nodes before the next. In the second run,
   the nodes that have no part in an act are meanwhile off, crash, or cannot read their disks. This needs no model, and so also sees
   into the model's exemptions. */
#include "tests/world/histories/run.h"

/* The nodes that a step's commands do not need. */
static unsigned bystanders(const struct run *run, const struct step *step) {
    if (step->kind >= STEP_AGREE) return 0;
    const unsigned granting = step->kind == STEP_SHARE ? slots_of(run->model.objects[first_of(step->objects)].author) : 0;
    return mesh_running(run) & ~BIT(step->slot) & ~granting;
}

/* It follows from the step alone, so that it stays when other steps are deleted. */
static struct step hindrance(const struct step *step, unsigned slot) {
    static const enum step_kind kinds[] = {STEP_WAIT, STEP_STOP, STEP_CRASH, STEP_UNREADABLE, STEP_UNREADABLE};
    static const enum how harms[] = {HOW_PAGES, HOW_SOME, HOW_INDEX};
    const unsigned fields[] = {slot, step->kind, step->slot, step->objects, step->to, step->whom, step->how};
    uint64_t dice = 0;
    for (size_t i = 0; i < countof(fields); i++) dice = (dice + (dice >> 32) + fields[i] + 1) * 0x9e3779b97f4a7c15u;
    const enum step_kind kind = kinds[(dice >> 32) % 5];
    return (struct step){
        .kind = kind, .slot = slot, .how = harms[(dice >> 40) % 3], .number = kind == STEP_CRASH ? 1 + (dice >> 48) % 8 : 0};
}

bool twin_step(struct run *run, struct step step) {
    const struct step settle = {.kind = STEP_SETTLE};
    if (step.kind >= STEP_RELOAD) return false;
    if (step.how == HOW_EXPIRING || step.how == HOW_RETAINED) step.how = HOW_VALUE; /* the two runs take different times */
    const unsigned hindered = run->calm ? bystanders(run, &step) : 0;
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(hindered, slot)) (void)run_step(run, hindrance(&step, slot));
    const bool done = run_step(run, step);
    (void)run_step(run, settle);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(hindered, slot))
            (void)run_step(run, (struct step){.kind = disk_harmed(run, slot) ? STEP_MEND : STEP_START, .slot = slot});
    (void)run_step(run, settle);
    return done;
}

void twin_compare(struct run *run) {
    const struct outcome *calm = run->calm;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        for (unsigned object = 0; HAS(run->model.living, slot) && object < OBJECTS; object++) {
            const int shown = run->outcome->shown[slot][object] = newest_in(&run->places[slot].shown, object);
            if (calm && calm->shown[slot][object] != shown)
                run_fault(run, FAULT_TWINS, "%s has o%uv%d, but v%d if no node is hindered", slot_names[slot], object, shown,
                          calm->shown[slot][object]);
        }
    }
}
