#include "node/engine/sharing/community/profiles.h"

#include "node/base/version.h"
#include "node/engine/sharing/community/told.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/profile_grants.h"
#include "node/base/fields.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

bool profile_of(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES],
                struct profile *out) {
    const bool shown = !group_hidden(known) && group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER &&
                       group_standing(engine, known, agency_id) == ROSTER_MEMBER && engine_agency(engine, agency_id);
    if (shown && profile_find(engine, known->id, agency_id, out) != SIZE_MAX && !profile_empty(out)) return true;
    *out = (struct profile){0};
    return false;
}

void profile_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct profile profile;
    if (!profile_read(&profile, seen->item->text)) return;
    const bool own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    enum err err = own ? profile_grant_note(engine, batch, &profile, seen->node_id) : OK;
    if (err == OK) err = profile_keep(engine, batch, seen->agency_id, &profile);
    exchange_kept(engine, seen->agency_id, err);
}

/* "0.4.0" is 4000. */
static uint64_t release_number(struct bytes text) {
    uint64_t number = 0, part;
    for (int i = 0; i < 3; i++) number = 1000 * number + (fields_number(&part, fields_split(&text, '.'), 999) ? part : 0);
    return number;
}

/* Is this node's release later than the one that the profile tells? Siblings may differ, and must not undo each other. */
static bool is_upgraded(struct bytes told) {
    return told.size > 0 && release_number(bytes_of_text(COMITY_VERSION)) > release_number(told);
}

void profiles_tell(struct engine *engine, const struct group_known *known) {
    struct told_round round;
    struct profile profile;
    if (profile_find(engine, known->id, engine->agency_id, &profile) == SIZE_MAX) return;
    if (is_upgraded(profile.release)) {
        /* The claims keep their age. */
        profile.release = bytes_of_text(COMITY_VERSION);
        profile.at_ms++;
        struct store_batch *batch = store_batch_new(engine->store);
        (void)profile_keep(engine, batch, engine->agency_id, &profile);
        store_commit(engine->store, batch, 0);
        (void)profile_find(engine, known->id, engine->agency_id, &profile);
    }
    if (!told_begin(engine, &round, known, TOLD_PROFILE, profile.at_ms)) return;
    const bool any = round.fresh > 0 || round.own;
    told_end(engine, &round,
             !any || recipients_tell(engine, NULL, PROFILE_TYPE, profile_schema(), &profile, round.ids[0], round.fresh) == OK);
}

void profiles_forget(struct engine *engine) {
    struct records *rows = profile_rows_of(engine);
    struct store_batch *batch = NULL;
    struct profile profile;
    for (size_t i = rows->count; i-- > 0;) {
        const struct group_known *known = profile_at(engine, i, &profile) ? groups_find(engine, profile.group_id) : NULL;
        if (!known || !known->over) continue;
        if (!batch) batch = store_batch_new(engine->store);
        records_drop(rows, batch, i);
    }
    if (!batch) return;
    origins_forget_gone(engine, batch, ACCESS_PROFILE);
    store_commit(engine->store, batch, 0);
    if (constituency_read(engine) != OK) engine_fail(engine, "out of memory for the constituency");
}
