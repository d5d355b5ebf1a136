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

/* Only a direct link to a node of the fact's agency counts: relays may bring it sooner. */
void model_settled(struct model *model, const unsigned links[SLOTS]) {
    bool whole = true;
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(model->living, slot) && (links[slot] | BIT(slot)) != model->living) whole = false;
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        unsigned tellers = fact->seen & slots_of(fact->agency);
        for (unsigned slot = 0; slot < SLOTS; slot++)
            if (HAS(whole ? model->living : fact->far ? 0 : tellers, slot)) fact->seen |= links[slot] & fact->audience;
    }
}

void model_backup(struct model *model, unsigned slot) {
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++)
        fact->backed_up = (fact->backed_up & ~BIT(slot)) | (fact->seen & BIT(slot));
}
