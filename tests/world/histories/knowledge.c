/* The model's first half: which node surely knows which fact. */
#include "tests/world/histories/model.h"

#include <assert.h>

size_t model_fact(struct model *model, unsigned slot, unsigned topic, bool on) {
    struct fact fact = {.topic = topic, .agency = agency_of(slot), .on = on, .seen = BIT(slot), .audience = BIT(slot)};
    for (unsigned other = 0; other < SLOTS; other++)
        if (topic >= OBJECTS || model_belief(model, slot, TOPIC_NODE(other)) == SURELY_ON) fact.audience |= BIT(other);
    assert(model->fact_count < FACTS_MAX);
    model->facts[model->fact_count] = fact;
    return model->fact_count++;
}

void model_init(struct model *model, unsigned slots) {
    *model = (struct model){.living = slots};
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(slots, slot)) (void)model_fact(model, slot, TOPIC_NODE(slot), true);
    for (unsigned by = 0; by < AGENCIES; by++)
        for (unsigned whom = 0; whom < AGENCIES; whom++) (void)model_fact(model, first_of(slots_of(by)), TOPIC_PIN(by, whom), true);
    for (size_t i = 0; i < model->fact_count; i++) model->facts[i].seen = slots;
}

bool model_is(const struct model *model, unsigned topic) {
    for (size_t i = model->fact_count; i-- > 0;)
        if (model->facts[i].topic == topic) return model->facts[i].on;
    return false;
}

bool model_was(const struct model *model, unsigned topic) {
    for (size_t i = 0; i < model->fact_count; i++)
        if (model->facts[i].topic == topic && model->facts[i].on) return true;
    return false;
}

/* The last state that it surely knows, or any later one. */
enum belief model_belief(const struct model *model, unsigned slot, unsigned topic) {
    unsigned states = SURELY_OFF;
    for (const struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++)
        if (fact->topic == topic) states = (HAS(fact->seen, slot) ? 0 : states) | (fact->on ? SURELY_ON : SURELY_OFF);
    return (enum belief)states;
}

bool model_informed(const struct model *model, unsigned slots, unsigned topic, unsigned agency) {
    for (const struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++)
        if (fact->topic == topic && fact->agency == agency && (slots & model->living & ~fact->seen)) return false;
    return true;
}

bool model_apart(const struct model *model, unsigned agency, unsigned other) {
    return !model_is(model, TOPIC_PIN(agency, other)) || !model_is(model, TOPIC_PIN(other, agency));
}

enum belief model_barred(const struct model *model, unsigned slot, unsigned whom, unsigned label) {
    enum belief suspended = model_belief(model, slot, TOPIC_SUSPENDED(agency_of(slot), whom));
    enum belief agreed = label > AMBER ? model_belief(model, slot, TOPIC_AGREED(agency_of(slot), whom)) : SURELY_OFF;
    return suspended == SURELY_ON || agreed == SURELY_ON ? SURELY_ON : (enum belief)(suspended | agreed);
}

/* May a node on the way from the author keep this version from the agency? In a hidden group the way leads through the admin,
   whose agreement with the author forbids passing on under any label. */
bool model_may_bar(const struct model *model, const struct version *version, unsigned whom, unsigned way) {
    unsigned author = agency_of(version->slot), admin = model->group.admin;
    bool through = (way & WAY_GROUP) && model->group.hidden && author != admin, barred = false;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(model->living, slot) || (agency_of(slot) != author && !(through && agency_of(slot) == admin))) continue;
        barred |= model_barred(model, slot, whom, version->label) != SURELY_OFF;
        barred |= through && model_barred(model, slot, admin, version->label) != SURELY_OFF;
        barred |= through && whom != admin && model_belief(model, slot, TOPIC_AGREED(author, admin)) != SURELY_OFF;
    }
    return barred && whom != author;
}

bool model_was_barred(const struct model *model, unsigned by, unsigned whom, unsigned label) {
    return model_was(model, TOPIC_SUSPENDED(by, whom)) || (label > AMBER && model_was(model, TOPIC_AGREED(by, whom)));
}

void model_bar(struct model *model, unsigned by, unsigned whom, unsigned label) {
    for (struct object *object = model->objects; object < model->objects + OBJECTS; object++)
        for (struct version *version = object->versions; version < object->versions + object->count; version++)
            for (unsigned agency = 0; agency < AGENCIES; agency++) {
                struct claim *claim = &version->claims[agency];
                bool relayed = (claim->ways & WAY_GROUP) && model->group.hidden;
                bool from = object->author == by || (claim->ways & WAY_SHARE) || (relayed && model->group.admin == by);
                bool to = agency == whom ? version->label >= label : relayed && model->group.admin == whom;
                if (!claim->ways || agency == object->author || !from || !to) continue;
                claim->slots &= model->facts[claim->sent].seen;
                claim->unsure = EXEMPT_BARRED;
            }
}

void model_unpin(struct model *model, unsigned by, unsigned whom) {
    for (struct object *object = model->objects; object < model->objects + OBJECTS; object++)
        for (struct version *version = object->versions; version < object->versions + object->count; version++) {
            struct claim *claim = &version->claims[whom];
            if (claim->ways != WAY_SHARE || claim->via != by) continue;
            claim->slots &= model->facts[claim->sent].seen;
            claim->unsure = EXEMPT_UNPINNED;
        }
}

/* Only a direct link to a node of the fact's agency counts: relays may bring it sooner. */
void model_settled(struct model *model, const unsigned links[SLOTS]) {
    bool whole = true;
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(model->living, slot) && (links[slot] | BIT(slot)) != model->living) whole = false;
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        unsigned tellers = fact->seen & slots_of(fact->agency);
        const bool leaving = fact->far && fact->topic == TOPIC_MEMBER(fact->agency);
        if (leaving && !(model->living & slots_of(model->group.admin))) continue;
        for (unsigned slot = 0; slot < SLOTS; slot++)
            if (HAS(whole ? model->living : fact->far ? 0 : tellers, slot)) fact->seen |= links[slot] & fact->audience;
    }
}

void model_backup(struct model *model, unsigned slot, bool outbox) {
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        const bool waits = outbox && fact->topic < OBJECTS && fact->on && fact->seen == BIT(slot);
        fact->waited = (fact->waited & ~BIT(slot)) | (waits ? BIT(slot) : 0);
        fact->backed_up = (fact->backed_up & ~BIT(slot)) | (waits ? 0 : fact->seen & BIT(slot));
    }
}
