#include "node/engine/sharing/publish/addressing.h"

#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <string.h>

/* Null: the running request is not that of a token with a list of recipients. */
static const struct principal *token_of(const struct engine *engine) {
    const struct client *client = acting_of(engine)->client;
    if (!client || !(client->principal.role & (BY_API | BY_TOKEN))) return NULL;
    return principal_addresses(engine, &client->principal, bytes_of_text("")) ? NULL : &client->principal;
}

static bool refuse(struct engine *engine) {
    struct client *client = acting_of(engine)->client;
    (void)acting_refuse(engine, server_refuse_as(client, ERR_DENIED, "api.recipient"));
    return false;
}

static bool reaches(const struct engine *engine, const struct principal *token, const uint8_t *agency_id) {
    return agency_is_own(engine, agency_id) || (list_is_author(agency_id) && !guest_is(agency_id)) ||
           principal_addresses(engine, token, bytes_of_text(addressee_name(engine, agency_id)));
}

bool addressing_everybody(struct engine *engine) { return !token_of(engine) || refuse(engine); }

bool addressing_agencies(struct engine *engine, struct bytes ids) {
    const struct principal *token = token_of(engine);
    for (size_t at = 0; token && at < ids.size; at += AGENCY_ID_BYTES)
        if (!reaches(engine, token, ids.data + at)) return refuse(engine);
    return true;
}

/* `successor`: the publication of the version that replaces them; null: none does. A group's object stays the group's business
   unless it leaves the group. */
static bool holders_reached(struct engine *engine, struct bytes id, uint64_t upto_ms, const struct publication *successor) {
    const struct principal *token = token_of(engine);
    if (!token) return true;
    const struct stored_versions stored = stored_versions(engine, id);
    struct holders holders = {0};
    bool reached = stored.err == OK;
    for (const struct stored_version *each = stored.list; reached && each < stored.list + stored.count; each++) {
        if (!each->shown || each->version.modified_ms > upto_ms || !holders_own(engine, each)) continue;
        if (each->grouped && (!successor || (successor->group_set && memcmp(successor->group_id, each->group_id, HASH_BYTES) == 0)))
            continue;
        holders_of(engine, stored, each->version.modified_ms, NULL, &holders);
        reached = !holders.unknown;
        for (size_t i = 0; reached && i < addressee_count(engine); i++)
            reached = !holders_agency(&holders, addressee_at(engine, i)->agency_id) ||
                      reaches(engine, token, addressee_at(engine, i)->agency_id);
    }
    holders_free(&holders);
    return reached || refuse(engine);
}

bool addressing_ends(struct engine *engine, struct bytes id, uint64_t upto_ms) {
    return holders_reached(engine, id, upto_ms, NULL);
}

bool addressing_publishes(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    /* A client's own list of recipients, which may name several groups, was checked when it opened the publication. */
    const bool checked = publication->parts || publication->group_set;
    if (!checked && !addressing_agencies(engine, bytes_of_buf(&publication->agencies))) return false;
    /* A value from a list has a version for each list, and ends none. */
    if ((flags & CONTROL_ITEM_GENERATED) || item->modified_ms == 0 || publisher_of(engine)->hit_count == 0) return true;
    return holders_reached(engine, item->id, item->modified_ms - 1, publication);
}

enum posted addressing_posted(struct engine *engine, const struct item *item) {
    const struct client *client = acting_of(engine)->client;
    char by[PRINCIPAL_TEXT_BYTES];
    bool posted = false;
    if (!client || client->principal.role != BY_TOKEN) return POSTED_ALONE;
    if (register_open(engine) != OK) return POSTED_BY_OTHERS;
    principal_text(by, &client->principal);
    const struct inclusions inclusions = register_of_object(engine, item->id);
    for (const struct inclusion *each = inclusions.list; each < inclusions.list + inclusions.count; each++) {
        struct publication_head head;
        const struct registered *entry = each->version == part_version(item) ? register_find(engine, each->id, &head) : NULL;
        if (!entry || entry->recalled_ms != 0) continue;
        if (strcmp(head.by, by) != 0) return POSTED_BY_OTHERS;
        posted = true;
    }
    return posted ? POSTED_ALONE : POSTED_UNRECORDED;
}
