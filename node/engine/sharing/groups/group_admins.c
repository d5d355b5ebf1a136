/* The request to change a group's admins and their threshold. */
#include "gossip/statements/handover.h"
#include "node/control/requests_sharing.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

static enum err admins_judge(const struct engine *engine, struct client *client, const struct group_known *known,
                             const struct group_change *change) {
    const char *group = group_name(known);
    size_t able = 0;
    for (size_t i = 0; i < change->count; i++) {
        const uint8_t *id = change->ids[i];
        const char *name = engine_agency_name(engine, id);
        if (group_standing(engine, known, id) != ROSTER_MEMBER)
            return server_refuse_as(client, ERR_DENIED, "group.admin-outside", WITH(agency, name), WITH(group, group));
        /* A basic node gets no proof of who the admins are. */
        if (!group_admin(known, id) && agency_is_basic(engine, id))
            return server_refuse_as(client, ERR_DENIED, "group.admin-older", WITH(agency, name));
        able += !recipients_unreachable(engine, id);
    }
    if (able >= change->threshold) return OK;
    return server_refuse_as(client, ERR_DENIED, "group.too-few-admins", WITH(threshold, change->threshold), WITH(able, able));
}

enum err group_ask_admins(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_admins *ask = frame->record;
    struct group_change change = {.kind = GROUP_ADMINS};
    SCOPED_ROSTER struct roster first = {0}, next = {0};
    struct group_known *known;
    size_t at;
    enum err err = group_to_lead(engine, client, ask->name, GROUP_ADMINS, &known);
    if (err != OK) return err;
    const struct roster *roster = &known->group->roster;
    if (roster->hidden) return server_refuse_as(client, ERR_DENIED, "group.hidden-admins", WITH(group, group_name(known)));
    change.threshold = ask->threshold ? ask->threshold : roster->threshold;
    change.count = ask->admins.count > 0 ? 0 : roster->admin_count;
    memcpy(change.ids, roster->admins, change.count * AGENCY_ID_BYTES);
    err = exchange_agencies(engine, client, &ask->admins, ERR_NOT_FOUND, change.ids, LIMIT_GROUP_ADMINS, &change.count);
    if (err == OK) err = admins_judge(engine, client, known, &change);
    if (err != OK) return err;
    group_next(known->group, &next, engine_wall_ms(engine));
    err = group_change_apply(known->group, &next, &change, &at);
    if (err == OK) err = roster_decode(&first, bytes_of_buf(&known->group->first));
    if (err != OK)
        return server_refuse_as(client, err, "group.change-failed", WITH(group, group_name(known)), WITH(why, err_text(err)));
    if (!handover_decided(roster, &next)) return server_refuse_as(client, ERR_DENIED, "group.same-admins");
    if (!ask->foresee) return group_change_make(engine, client, frame, known, &change);
    return reply(client, frame, KEY("all_must_sign", (bool)(next.threshold > 1 && next.threshold == next.admin_count)),
                 KEY("shuts_out_older", (bool)(handover_needed(&first, &next) && !handover_needed(&first, roster))));
}
