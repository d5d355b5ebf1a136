#include "node/engine/base/policy/profile_rows.h"

#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <string.h>
#include <sys/param.h>

bool profile_at(const struct engine *engine, size_t index, struct profile *out) {
    return profile_read(out, records_at(profile_rows_of(engine), index));
}

enum err profiles_load(struct engine *engine) {
    struct records *rows = profile_rows_of(engine);
    struct profile profile;
    rows->each_max = PROFILES_EACH_MAX;
    const enum err err = records_load(rows, engine->store, ROW_PROFILE, engine->agency_id);
    for (size_t i = 0; i < rows->count; i++)
        if (profile_at(engine, i, &profile)) rows->rows[i].mark = get_be64(profile.group_id);
    return err;
}

void profiles_free(struct engine *engine) { records_free(profile_rows_of(engine)); }

size_t profile_find(const struct engine *engine, const uint8_t *group_id, const uint8_t *agency_id, struct profile *out) {
    const struct records *rows = profile_rows_of(engine);
    for (size_t i = 0; i < rows->count; i++)
        if (rows->rows[i].mark == get_be64(group_id) && memcmp(rows->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0 &&
            profile_at(engine, i, out) && memcmp(out->group_id, group_id, HASH_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

/* A profile may come before the roster that lists its author. One for a group that is not known makes room for others. */
static bool is_foreign(const void *engine, struct bytes value) {
    struct profile profile;
    return !profile_read(&profile, value) || !groups_find(engine, profile.group_id);
}

enum err profile_keep(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, const struct profile *profile) {
    struct records *rows = profile_rows_of(engine);
    struct profile held;
    const uint64_t mark = get_be64(profile->group_id);
    const size_t at = profile_find(engine, profile->group_id, agency_id, &held);
    if (at != SIZE_MAX && held.at_ms >= profile->at_ms) return OK;
    const enum err err =
        records_keep(rows, batch, at, profile_schema(), profile, &(struct records_cause){agency_id, is_foreign, engine});
    if (err == OK && at == SIZE_MAX) rows->rows[rows->count - 1].mark = mark;
    return err == OK && memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 ? constituency_read(engine) : err;
}

enum err profile_set(struct engine *engine, struct profile *profile) {
    struct profile held;
    struct store_batch *batch = store_batch_new(engine->store);
    profile->at_ms = engine_wall_ms(engine);
    if (profile_find(engine, profile->group_id, engine->agency_id, &held) != SIZE_MAX)
        profile->at_ms = MAX(profile->at_ms, held.at_ms + 1);
    const enum err err = profile_keep(engine, batch, engine->agency_id, profile);
    store_commit(engine->store, batch, 0);
    return err;
}
