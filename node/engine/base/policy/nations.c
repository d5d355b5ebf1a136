#include "node/engine/base/policy/nations.h"

#include "node/engine/base/runtime/runtime.h"

#include <xxhash.h>

const struct country *nations_country(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const bool own = memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    const struct policy_agency *declared = own || engine->policy.agency_count == 0
                                               ? NULL
                                               : policy_settings_agency(&engine->policy, engine_agency_name(engine, agency_id));
    return country_of(declared && declared->nation[0] ? declared->nation : engine->policy.own.nation);
}

static uint64_t mark_add(uint64_t mark, const char *text) { return XXH3_64bits_withSeed(text, strlen(text), mark); }

uint64_t nations_mark(const struct engine *engine) {
    uint64_t mark = mark_add(0, engine->policy.own.nation);
    for (size_t i = 0; i < engine->policy.agency_count; i++) {
        const struct policy_agency *agency = &engine->policy.agencies[i];
        if (agency->nation[0]) mark = mark_add(mark_add(mark, agency->name), agency->nation);
    }
    return mark | 1;
}
