#include "node/apps/victims/engine/notify/finding_sight.h"

#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"

/* Empty if the token has gone. Two nodes may each have issued a token of one name, so its hash decides. */
static struct bytes about_of(const struct engine *engine, const struct principal *principal) {
    const struct tokens *tokens = principals_token_list(engine);
    for (size_t i = 0; tokens && i < tokens->count; i++)
        if (bytes_equal_text(tokens->items[i].name, principal->name) &&
            group_owner_token(tokens->items[i].hash) == principal->group_names)
            return tokens->items[i].about;
    return bytes_of(NULL, 0);
}

enum err finding_sight_open(struct finding_sight *out, struct engine *engine, struct client *client, bool whole) {
    const bool tool = client->principal.role == BY_API;
    *out = (struct finding_sight){.principal = &client->principal};
    if (tool && !(client->principal.rights & RIGHT_FINDINGS)) return server_refuse_as(client, ERR_DENIED, "notify.token");
    sight_of_person(&out->sight, engine, &client->principal);
    out->sight.findings = tool;
    if (!tool || (client->principal.rights & RIGHT_QUERY)) return OK;
    out->about = about_of(engine, &client->principal);
    out->vouched = true;
    if (constituent_of_about(out->about) != 0 && !constituent_of_token(engine, out->about))
        return server_refuse_as(client, ERR_DENIED, "notify.constituent-removed");
    return whole || out->about.size == 0 ? server_refuse_as(client, ERR_DENIED, "notify.constituent") : OK;
}

void finding_sight_public(struct finding_sight *out, struct engine *engine) {
    *out = (struct finding_sight){.vouched = true, .plain = true};
    sight_open(&out->sight, engine, POLICY_TAXII, (2u << TLP_AMBER) - 1, NULL);
    out->sight.findings = true;
}

enum finding_doubt finding_doubt_of(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes group) {
    if (agency_is_own(engine, author)) return FINDINGS_VOUCHED;
    if (partner_shunned(engine, author)) return FINDINGS_SHUNNED;
    if (group.size != HASH_BYTES) return FINDINGS_VOUCHED;
    const struct group_known *known = groups_find(engine, group.data);
    return known && (group_chosen(engine, known) || follows_group(engine, known->id, NULL)) ? FINDINGS_VOUCHED : FINDINGS_UNJOINED;
}

bool finding_sight_part(const struct finding_sight *sight, const struct object_view *view) {
    struct marks marks;
    if (sight->vouched &&
        (marks_decode(&marks, view->item.marks) != OK || (sight->plain && (marks.personal || marks.police)) ||
         finding_doubt_of(sight->sight.engine, finding_sender(sight->sight.engine, view), marks.group) != FINDINGS_VOUCHED))
        return false;
    return !view->via && sight_allows(&sight->sight, view);
}

/* A refusal may be due to a part's age, so it holds only for its notification. */
bool finding_sight_indexed(const struct finding_sight *sight, struct hashtable *verdicts, const struct indexed_part *part) {
    struct engine *engine = sight->sight.engine;
    const uint64_t allowed = part->stamp.kind, refused = allowed ^ part->notification;
    struct object_view view;
    if (part->until_ms != 0 && part->until_ms <= engine_wall_ms(engine)) return false;
    if (hashtable_find(verdicts, allowed)) return true;
    if (hashtable_find(verdicts, refused) || object_view_at(engine, &view, part->cursor) != OK) return false;
    const bool shown = finding_sight_part(sight, &view);
    (void)hashtable_note(verdicts, shown ? allowed : refused);
    return shown;
}

bool finding_sight_notification(const struct finding_sight *sight, const struct notification *notification,
                                struct object_view *out) {
    struct engine *engine = sight->sight.engine;
    return secrecy_shown(engine, sight->principal, &notification->least) &&
           object_view_at(engine, out, notification->first) == OK && finding_sight_part(sight, out);
}

const struct notification *finding_sight_named(const struct finding_sight *sight, struct client *client, struct bytes id,
                                               struct bytes from, enum err *err) {
    struct engine *engine = sight->sight.engine;
    const struct hashtable *table = &notifications_of(engine)->table;
    const struct notification *found = NULL;
    const uint64_t number = register_id_read(id);
    uint8_t author[AGENCY_ID_BYTES];
    struct object_view view;
    *err = from.size > 0 ? exchange_named(engine, client, from, ERR_NOT_FOUND, author) : OK;
    for (const struct notification *each = NULL; *err == OK && (each = hashtable_each(table, each));) {
        if (each->number != number || (from.size > 0 && memcmp(each->author, author, sizeof author) != 0)) continue;
        if (!finding_sight_notification(sight, each, &view)) continue;
        if (found) *err = server_refuse_as(client, ERR_DENIED, "notify.ambiguous");
        found = each;
    }
    if (*err == OK && !found) *err = server_refuse_as(client, ERR_NOT_FOUND, "notify.unknown");
    return *err == OK ? found : NULL;
}
