/* An open publication follows the rosters of followed groups, so that a partner's act does not stop it. Agency a publishes to
   "network" while the admins remove b and add n. From then on no block is sealed to b, not even the one that is half full. The
   remaining blocks are owed to n, like those of a recipient that is away, so the policy decides on n's copies when they are made.
   Whatever cannot be settled in this way ends the publication. */
#include "node/base/ids.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

static void id_remove(struct buf *ids, const uint8_t *agency_id) {
    const size_t size = ids->size;
    ids->size = 0;
    for (size_t at = 0; at < size; at += AGENCY_ID_BYTES) {
        if (memcmp(ids->data + at, agency_id, AGENCY_ID_BYTES) == 0) continue;
        memmove(ids->data + ids->size, ids->data + at, AGENCY_ID_BYTES);
        ids->size += AGENCY_ID_BYTES;
    }
}

/* False: the publisher has named it, or it was the last recipient. */
static bool recipient_drop(struct publication *publication, const uint8_t *agency_id) {
    const struct verdict refusal = {.rule = "group.removed", .reason = "its group removed it while publishing"};
    if (publication->by_name.failed || ids_have_agency(bytes_of_buf(&publication->by_name), agency_id)) return false;
    omitted_unseal(&publication->audience, agency_id);
    omitted_note(&publication->omitted, agency_id, &refusal);
    id_remove(&publication->agencies, agency_id);
    id_remove(&publication->away, agency_id);
    return --publication->recipients > 0;
}

/* False: the expression leaves somebody out, and might now leave out this member too. */
static bool recipient_add(struct publication *publication, const uint8_t *agency_id) {
    if (publication->withheld.size > 0) return !exclusion_lets(bytes_of_buf(&publication->withheld), agency_id);
    buf_put_raw(&publication->agencies, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(&publication->away, agency_id, AGENCY_ID_BYTES);
    publication->recipients++;
    return true;
}

static bool group_goes_on(const struct engine *engine, const struct publication *publication, const struct group_known *group) {
    return follows_group(engine, group->id, NULL) && !group_hidden(group) && group_ceiling(group) == publication->ceiling &&
           group_phase(group, engine_wall_ms(engine)) == ROSTER_RUNNING &&
           group_standing(engine, group, engine->agency_id) == ROSTER_MEMBER;
}

bool under_way_follow(const struct engine *engine, struct publishing *publishing) {
    struct publication *publication = &publishing->publication;
    const struct group_known *group = publication->group_set ? groups_find(engine, publication->group_id) : NULL;
    const bool changed = group && group->changes != publication->group_changes;
    if (!changed && publishing->follows_changes == follows_changes(engine)) return true;
    if (changed && !group_goes_on(engine, publication, group)) return false;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        const struct follow_tie tie = follows_tie(engine, id);
        const enum roster_place place = group ? group_standing(engine, group, id) : ROSTER_NEVER;
        if (!ids_have_agency(bytes_of_buf(&publication->agencies), id)) {
            const bool meant = group ? place == ROSTER_MEMBER : publication->everybody;
            if (meant && tie.label_max != TLP_NONE && !partner_suspended(engine, id) && !recipient_add(publication, id))
                return false;
        } else if (tie.unlisted || (changed && place == ROSTER_REMOVED)) {
            if (!recipient_drop(publication, id)) return false;
        } else if (changed && place != ROSTER_MEMBER) {
            return false;
        }
    }
    if (group) publication->group_changes = group->changes;
    publishing->follows_changes = follows_changes(engine);
    publication->decision.made_ms = 0;
    return !publication->agencies.failed && !publication->away.failed && !publication->omitted.failed;
}

void under_way_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (!follows_tie(engine, agency_id).by_roster) return;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        if (!engine->clients[i].used) continue;
        struct publication *publication = &publishing_of(&engine->clients[i])->publication;
        /* Of `all - b` only the result is kept, which does not tell whether the newcomer is meant. */
        const bool clear = publication->group_set || publication->named || publication->everybody;
        if (publication->open && clear && publication->recipients_changes + 1 == engine->recipients_changes &&
            !ids_have_agency(bytes_of_buf(&publication->agencies), agency_id))
            publication->recipients_changes++;
    }
}
