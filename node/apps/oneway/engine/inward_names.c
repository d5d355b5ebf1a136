#include "node/apps/oneway/engine/inward.h"

#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>

/* Null: there is no room. */
static struct group_known *group_new(struct engine *engine, const uint8_t *id) {
    struct group_known *known = places_allow(engine, ROOM_GROUP, engine->agency_id, true) ? calloc(1, sizeof *known) : NULL;
    if (!known || groups_add(engine, known) != OK) {
        free(known);
        return NULL;
    }
    memcpy(known->id, id, HASH_BYTES);
    known->carried = true;
    return known;
}

/* It stands like a hidden group of which this agency is a member, and which has no admins. */
static void group_note(struct engine *engine, const struct inward_link *link, const struct parcel_name *name) {
    struct group_known *known = groups_find(engine, name->id);
    if (!known) known = group_new(engine, name->id);
    if (!known) engine_notice(engine, "this node knows too many groups: the objects of the group %s stay hidden", name->name);
    if (!known || !known->carried) return;
    struct standing *standing = &known->membership.standing;
    *standing = (struct standing){.version = 2, .ceiling = name->ceiling, .starts_ms = name->starts_ms, .ends_ms = name->ends_ms};
    memcpy(standing->group_id, name->id, HASH_BYTES);
    snprintf(standing->name, sizeof standing->name, "%s", trust_name_valid(name->name) ? name->name : "group");
    snprintf(standing->purpose, sizeof standing->purpose, "came by the one-way link %s", link->row.key.name);
    memcpy(known->introducer, link->row.key.agency_id, AGENCY_ID_BYTES);
    known->over = false;
}

static void names_note(struct engine *engine, const struct inward_link *link, const struct buf *names) {
    struct parcel_name name;
    for (struct pack_reader reader = pack_reader_of(bytes_of_buf(names)); schema_next(&name, parcel_name_schema(), &reader);)
        if (name.group)
            group_note(engine, link, &name);
        else
            carried_author_note(engine, name.id, name.name);
}

void inward_names_apply(struct engine *engine) {
    const struct inward *inward = inward_of(engine);
    struct groups *groups = groups_of(engine);
    struct carried *carried = carried_of(engine);
    memset(carried->links, 0, sizeof carried->links);
    for (size_t i = 0; i < groups->count; i++)
        if (groups->list[i]->carried) groups->list[i]->membership.standing.closed = true;
    for (size_t i = 0; i < inward->count; i++) {
        const struct inward_link *link = &inward->links[i];
        inward_node_id(carried->links[i].node_id, link);
        snprintf(carried->links[i].name, sizeof carried->links[i].name, "%s", link->row.key.name);
        names_note(engine, link, &link->former_names);
        names_note(engine, link, &link->names);
    }
    for (size_t i = 0; i < groups->count; i++)
        if (groups->list[i]->carried) groups->list[i]->over = groups->list[i]->membership.standing.closed;
    engine->facts_changes += inward->count > 0;
}
