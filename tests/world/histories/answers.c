/* The model's answer: which versions the claims allow a node to show. */
#include "tests/world/histories/model.h"

bool model_second_hand(const struct version *version, unsigned agency) {
    return version->how == HOW_TIED && version->label < version[-1].label && version->claims[agency].ways == WAY_SHARE &&
           (version[-1].claims[agency].ways & ~WAY_SHARE);
}

bool model_outlived(const struct version *version, unsigned agency, uint64_t now_ms) {
    const struct claim *claim = &version->claims[agency];
    return claim->overtaken || (claim->orphan && version->until_ms && version->modified_ms + LONG_AWAY_MS < now_ms);
}

/* The newest version that the node must get hides all older ones for good, whatever becomes of it. */
struct allowed model_allowed(const struct model *model, unsigned slot, unsigned number, uint64_t now_ms) {
    const struct object *object = &model->objects[number];
    struct allowed allowed = {0};
    bool hidden = false;
    for (unsigned index = object->count; index-- > 0;) {
        const struct version *version = &object->versions[index];
        const struct claim *claim = &version->claims[agency_of(slot)];
        bool expired = version->until_ms && version->until_ms <= now_ms, must = claim->owed && HAS(claim->slots, slot);
        enum end why = !claim->ways   ? END_UNSENT
                       : claim->ended ? claim->ended
                       : expired      ? END_EXPIRED
                       : hidden       ? END_REPLACED
                                      : END_NONE;
        allowed.why_not[index] = why;
        if (!why) allowed.versions |= BIT(index);
        if (hidden) continue;
        if (!must || why || claim->may_end) allowed.nothing = true;
        if (claim->ways && !must) allowed.exemption = claim->unsure ? claim->unsure : EXEMPT_LATE_NODE;
        if (!why && claim->may_end) allowed.exemption = claim->may_end;
        if (!why && allowed.nothing && !allowed.exemption)
            allowed.exemption = claim->ways & WAY_SHARE ? EXEMPT_PASSED_ON : EXEMPT_RACE;
        const bool outranked = version->outranked || model_second_hand(version, agency_of(slot));
        if (outranked) allowed.exemption = EXEMPT_SAME_DATE;
        const bool outlived = model_outlived(version, agency_of(slot), now_ms);
        if (outlived) allowed.exemption = EXEMPT_ONLY_NODE;
        hidden = must && !outranked && !outlived;
    }
    if (__builtin_popcount(allowed.versions) + allowed.nothing < 2) allowed.exemption = EXEMPT_NONE;
    return allowed;
}
