/* Publications as wholes: the step that recalls one, and the model's rule for it. A part ends everywhere, unless another
   publication has it too. Then it ends at the readers that only the recalled one names, and stays at those that the other names. */
#include "tests/world/histories/run.h"

#include <string.h>

#define OPEN (TO_ALL | TO_GROUP) /* audiences that may gain readers */

void publication_note(struct run *run, const struct step *step, unsigned objects, unsigned version, bool sure) {
    const char *said = strstr(world_said(run->world), "\"publication\":\"");
    struct model *model = &run->model;
    struct whole *whole = model->wholes, *end = whole + model->whole_count;
    char id[sizeof whole->id] = "";
    if (sure && !run->repeated && said) memcpy(id, strchr(said, ':') + 2, sizeof id - 1);
    if (sure && !run->repeated && !said && !mesh_node(run, step->slot)->crashed) return; /* all of it stays recalled */
    while (whole < end && (!id[0] || strcmp(whole->id, id) != 0)) whole++;
    if (whole == end) *whole = (struct whole){.agency = agency_of(step->slot), .to = step->to};
    model->whole_count += whole == end;
    memcpy(whole->id, id, sizeof id);
    (void)model_fact(model, step->slot, TOPIC_WHOLES, true);
    for (unsigned object = 0; object < OBJECTS; object++)
        if (HAS(objects, object))
            whole->versions[object] |= BIT(version < VERSIONS_MAX ? version : model->objects[object].count - 1);
}

/* What the other publications of an object say, as sets of agencies. */
struct others {
    unsigned named; /* by one that surely stands, with the newest version */
    unsigned maybe;
};

static struct others others_of(const struct model *model, const struct whole *recalled, unsigned number) {
    const struct object *object = &model->objects[number];
    struct others others = {0};
    for (const struct whole *whole = model->wholes; whole < model->wholes + model->whole_count; whole++) {
        if (whole == recalled || whole->recalled || !whole->versions[number]) continue;
        others.maybe |= whole->to & OPEN ? TO_ALL - 1 : whole->to;
        if (whole->id[0] && !whole->doubted && !(whole->to & OPEN) && HAS(whole->versions[number], object->count - 1) &&
            !object->taken_back)
            others.named |= whole->to;
    }
    return others;
}

static void part_recall(struct model *model, unsigned slot, const struct whole *whole, unsigned number, enum exemption doubt,
                        bool outbox) {
    struct object *object = &model->objects[number];
    const struct others others = others_of(model, whole, number);
    if (!doubt && !model_informed(model, BIT(slot), TOPIC_OBJECT(number), object->author)) doubt = EXEMPT_RACE;
    if (!doubt && !others.maybe && !object->shared) {
        model_recall(model, slot, number, true);
        return;
    }
    const size_t fact = model_fact(model, slot, TOPIC_OBJECT(number), false);
    for (struct version *version = object->versions; version < object->versions + object->count; version++) {
        unsigned keepers = 0;
        const unsigned seen = model->facts[version->fact].seen;
        const bool part = HAS(whole->versions[number], version - object->versions);
        version->outranked |= version->how == HOW_TIED && (part || !HAS(seen, slot) || (outbox && seen == BIT(slot)));
        model_sealed_anew(model, version);
        for (unsigned agency = 0; agency < AGENCIES; agency++) {
            struct claim *claim = &version->claims[agency];
            const bool loses = (HAS(whole->to, agency) || (whole->to & OPEN)) && !HAS(others.maybe, agency);
            const bool keeps = HAS(others.named, agency) && claim->owed && !claim->ended && !claim->may_end &&
                               version == &object->versions[object->count - 1] && !version->until_ms &&
                               model_belief(model, slot, TOPIC_PIN(object->author, agency)) == SURELY_ON &&
                               !model_may_bar(model, version, agency, WAY_NAMED);
            if (agency == object->author) continue;
            if (!doubt && loses && !claim->ended && !(claim->ways & WAY_SHARE))
                claim->ended = END_RECALLED;
            else if (doubt || !keeps)
                claim->may_end = doubt ? doubt : EXEMPT_SHARED_PART;
            keepers += !doubt && keeps;
            if (!claim->ended) claim->sent = fact; /* what stays is sealed anew */
        }
        if (keepers == 0) version->claims[object->author].may_end = doubt ? doubt : EXEMPT_SHARED_PART;
        version->claims[object->author].sent = fact;
        if (HAS(seen, slot)) version->fact = fact;
        version->again = true; /* it may go and come back */
        version->slot = slot;
    }
    object->taken_back = object->shared = true;
    object->withdrawers |= BIT(slot);
}

/* Recalls the oldest standing publication of the step's object. */
bool step_withdraw(struct run *run, const struct step *step) {
    struct model *model = &run->model;
    struct whole *whole = model->wholes, *end = whole + model->whole_count;
    while (whole < end && (whole->recalled || !whole->id[0] || !whole->versions[first_of(step->objects)])) whole++;
    if (whole == end || whole->agency != agency_of(step->slot) || !HAS(mesh_running(run), step->slot)) return false;
    const bool knows = model_informed(model, BIT(step->slot), TOPIC_WHOLES, whole->agency);
    for (unsigned object = 0; object < OBJECTS; object++)
        if (whole->versions[object]) residue_note(run, object);
    const bool outbox = mesh_outbox(run, step->slot);
    const int code = mesh_ask(run, step->slot, "publication recall %s --reason mistake", whole->id);
    const bool stored = code == 0 || strstr(world_blamed(run->world), "the recall is stored");
    if (!stored && code <= 3 && knows && !run->repeated && !disk_harmed(run, step->slot))
        run_fault(run, FAULT_RECALL_REFUSED, "%s %s: %s", slot_names[step->slot], whole->id, world_blamed(run->world));
    const enum exemption doubt = code != 0 || run->repeated ? EXEMPT_UNANSWERED : knows ? EXEMPT_NONE : EXEMPT_RACE;
    for (unsigned object = 0; object < OBJECTS; object++) {
        if (!whole->versions[object]) continue;
        struct version *last = &model->objects[object].versions[model->objects[object].count - 1];
        const bool expired = !last->recalled && last->until_ms && last->until_ms <= world_now_ms(run->world);
        part_recall(model, step->slot, whole, object, doubt, outbox);
        last->recalled &= !expired; /* nothing was left to recall */
    }
    whole->recalled = !doubt;
    whole->doubted = true;
    (void)model_fact(model, step->slot, TOPIC_WHOLES, false);
    return true;
}
