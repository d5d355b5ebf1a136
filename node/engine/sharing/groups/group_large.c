#include "node/engine/sharing/groups/group_large.h"

#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/text/name_list.h"

#define ROWS_WARN (LIMIT_GROUP_LEVEL_0 - LIMIT_GROUP_LEVEL_0 / 4)

/* The readers of the roster that are not known to have level 1. */
static struct name_list older_readers(const struct engine *engine, const struct group *group) {
    struct name_list names = {0};
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const uint8_t *id = group->roster.members[i].agency_id;
        if (group_place(group, id) == ROSTER_MEMBER && group_roster_goes_to(&group->roster, id) && !agency_has_level(engine, id))
            name_list_add(&names, AGENCY(engine, id));
    }
    return names;
}

enum err group_large_judge(const struct engine *engine, struct client *client, const struct group_known *known,
                           const struct group_change *change) {
    const struct roster *roster = &known->group->roster;
    size_t rows = roster->member_count;
    if (change->kind != GROUP_ADD) return OK;
    for (size_t i = 0; i < change->count; i++) rows += roster_place(roster, change->ids[i]) == ROSTER_NEVER;
    if (rows <= LIMIT_GROUP_LEVEL_0) return OK;
    if (rows > LIMIT_GROUP_MEMBERS)
        return server_refuse_as(client, ERR_DENIED, "group.full", WITH(group, group_name(known)), WITH(most, LIMIT_GROUP_MEMBERS));
    struct name_list older = roster_large(roster) ? (struct name_list){0} : older_readers(engine, known->group);
    for (size_t i = 0; i < change->count && !roster->hidden; i++)
        if (agency_told_level_0(engine, change->ids[i])) name_list_add(&older, AGENCY(engine, change->ids[i]));
    if (older.count == 0) return OK;
    return server_refuse_as(client, ERR_DENIED, "group.rows-older", WITH(group, group_name(known)), WITH(most, LIMIT_GROUP_LEVEL_0),
                            WITH(agencies, older.text));
}

void group_large_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    if (!known->group || known->group->roster.member_count < ROWS_WARN || !group_is_ours_to_change(engine, known)) return;
    const struct roster *roster = &known->group->roster;
    const struct name_list older = older_readers(engine, known->group);
    struct matter matter = {.source = secrecy_of_agency()};
    if (older.count == 0) return;
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    matter_id(&matter, MATTER_DELIVERY, "%s-%08x", roster_large(roster) ? "roster" : "rows", get_be32(known->id));
    if (roster_large(roster))
        matter_cause(
            &matter, "group.roster-withheld",
            "these members do not get the roster of %s, which has more than %d rows, until they have joined with a release "
            "after 0.7.0: %s",
            group_name(known), LIMIT_GROUP_LEVEL_0, older.text);
    else
        matter_cause(&matter, "group.rows-older",
                     "the roster of %s has used %zu of its %d rows. It can have more once these members have joined with a release "
                     "after 0.7.0, or are removed: %s",
                     group_name(known), roster->member_count, LIMIT_GROUP_LEVEL_0, older.text);
    matter_command(&matter, "comity group show %s", GROUP_WORD(engine, known));
    visitor->visit(visitor->context, &matter);
}
