#include "node/engine/sharing/siblings/profile_grants.h"

#include "node/base/version.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/profile_rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

static enum err state_write(struct buf *out, struct profile profile) {
    profile.at_ms = 0;
    profile.release = bytes_of(NULL, 0);
    return profile_empty(&profile) ? OK : profile_write(out, &profile);
}

static struct profile state_read(struct bytes state) {
    struct profile profile;
    return profile_read(&profile, state) ? profile : (struct profile){0};
}

enum err profile_grant_state(struct buf *out, const struct engine *engine, struct bytes key) {
    struct profile profile;
    return profile_find(engine, key.data, engine->agency_id, &profile) != SIZE_MAX ? state_write(out, profile) : OK;
}

enum err profile_grant_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    struct profile profile = state_read(state);
    (void)by;
    memcpy(profile.group_id, key.data, HASH_BYTES);
    if (state.size > 0) profile.release = bytes_of_text(COMITY_VERSION);
    return profile_set(engine, &profile);
}

static void text_back(struct bytes *now, struct bytes before, struct bytes after) {
    if (after.size > 0 && bytes_equal(*now, after)) *now = before;
}

static void list_back(struct schema_list *now, struct schema_list before, struct schema_list after) {
    if (after.count > 0 && bytes_equal(now->values, after.values)) *now = before;
}

void profile_grant_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    const struct profile before = state_read(change->before), after = state_read(change->after);
    struct profile profile = state_read(now);
    text_back(&profile.name, before.name, after.name);
    text_back(&profile.country, before.country, after.country);
    text_back(&profile.email, before.email, after.email);
    text_back(&profile.phone, before.phone, after.phone);
    list_back(&profile.networks, before.networks, after.networks);
    list_back(&profile.asns, before.asns, after.asns);
    list_back(&profile.domains, before.domains, after.domains);
    out->failed |= state_write(out, profile) != OK;
}

/* Each node of the agency sends the members the profile, so the sender need not be its maker. */
enum err profile_grant_note(struct engine *engine, struct store_batch *batch, const struct profile *profile,
                            const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct bytes key = bytes_of(profile->group_id, HASH_BYTES);
    SCOPED struct buf before = {0}, after = {0};
    struct origin origin = {0};
    struct profile held;
    if (profile_find(engine, profile->group_id, engine->agency_id, &held) != SIZE_MAX && held.at_ms >= profile->at_ms) return OK;
    memcpy(origin.node_id, node_id, NODE_ID_BYTES);
    enum err err = profile_grant_state(&before, engine, key);
    if (err == OK) err = state_write(&after, *profile);
    const struct grant_change change = {ACCESS_PROFILE, key, profile->at_ms, bytes_of_buf(&before), bytes_of_buf(&after)};
    if (err == OK && !bytes_equal(change.before, change.after)) err = origin_note(engine, batch, &change, &origin);
    return err;
}

enum err profile_grants_renew(struct engine *engine) {
    SCOPED struct buf state = {0};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const struct bytes key = bytes_of(known->id, HASH_BYTES);
        if (known->over || group_hidden(known) || !group_belongs(engine, known)) continue;
        buf_clear(&state);
        err = profile_grant_state(&state, engine, key);
        if (err == OK) err = profile_grant_impose(engine, key, bytes_of_buf(&state), "");
    }
    return err;
}
