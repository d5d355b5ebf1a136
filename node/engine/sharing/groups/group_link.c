#include "gossip/statements/group_reply.h"

#include "node/control/requests_sharing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/group_word.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

/* An admin links a group to an agreement, a case, or both. Every member's node shows the link, and assigns the case to objects for
   the group that have no case. PROTOCOL.md 5.7 */

static void link_set(struct group_known *known, const struct group_link *link) {
    memset(known->agreement_id, 0, HASH_BYTES);
    if (link->agreement.size == HASH_BYTES) memcpy(known->agreement_id, link->agreement.data, HASH_BYTES);
    snprintf(known->case_ref, sizeof known->case_ref, "%.*s", (int)link->case_ref.size,
             link->case_ref.size > 0 ? (const char *)link->case_ref.data : "");
    known->linked_ms = link->at_ms;
}

static bool linked_agreement(const struct group_known *known) {
    static const uint8_t none[HASH_BYTES];
    return memcmp(known->agreement_id, none, HASH_BYTES) != 0;
}

enum err group_link_say(struct engine *engine, struct store_batch *batch, const struct group_known *known, const uint8_t *agencies,
                        size_t agency_count) {
    struct group_link link = {.at_ms = known->linked_ms, .case_ref = bytes_of_text(known->case_ref)};
    if (known->linked_ms == 0 || agency_count == 0) return OK;
    memcpy(link.group_id, known->id, HASH_BYTES);
    if (linked_agreement(known)) link.agreement = bytes_of(known->agreement_id, HASH_BYTES);
    return recipients_tell(engine, batch, GROUP_LINK_TYPE, group_link_schema(), &link, agencies, agency_count);
}

enum err group_link_make(struct engine *engine, struct store_batch *batch, struct group_known *known, const uint8_t *agreement_id,
                         struct bytes case_ref) {
    const struct group_link link = {.at_ms = MAX(engine_wall_ms(engine), known->linked_ms + 1),
                                    .agreement = bytes_of(agreement_id, agreement_id ? HASH_BYTES : 0),
                                    .case_ref = case_ref};
    struct group_listeners members = {0};
    link_set(known, &link);
    group_members(engine, known, true, &members);
    return group_link_say(engine, batch, known, members.ids[0], members.count);
}

enum err group_ask_link(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_link *ask = frame->record;
    const struct bytes digits = ask->agreement;
    struct agreement_known *agreement = NULL;
    struct group_known *known;
    enum err err = group_to_change(engine, client, ask->name, group_is_ours_to_change, &known);
    if (err != OK) return err;
    const char *name = group_name(known);
    if (ask->case_ref.size > MARKS_NAME_BYTES_MAX)
        return server_refuse_as(client, ERR_FORMAT, "group.case-long", WITH(most, MARKS_NAME_BYTES_MAX));
    if (!group_led(engine, known)) return server_refuse_as(client, ERR_DENIED, "group.link-not-admin", WITH(group, name));
    if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER)
        return server_refuse_as(client, ERR_DENIED, "group.ended", WITH(group, name));
    if (digits.size > 0 && agreements_named(engine, digits, &agreement) != OK)
        return server_refuse_as(client, ERR_NOT_FOUND, "group.agreement-unknown",
                                WITH(digits, bytes_of(digits.data, digits.size < 64 ? digits.size : 64)));
    struct store_batch *batch = store_batch_new(engine->store);
    err = group_link_make(engine, batch, known, agreement ? agreement->id : NULL, ask->case_ref);
    return group_commit(engine, client, frame, batch, known, err);
}

void group_link_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct group_link link;
    struct group_known *known = group_link_read(&link, seen->item->text) ? groups_find(engine, link.group_id) : NULL;
    if (!known || link.at_ms <= known->linked_ms) return;
    if (!group_admin(known, seen->agency_id)) return;
    link_set(known, &link);
    if (group_keep(batch, known) != OK) engine_fail(engine, "out of memory for a group");
}

/* Reports an open matter if the group still runs after its linked agreement has ended, since it then has no legal basis. */
void group_link_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    const struct agreement_known *agreement =
        known->group && linked_agreement(known) ? agreements_find(engine, known->agreement_id) : NULL;
    struct matter matter = {.source = secrecy_of_agency()};
    char hash[9];
    if (!agreement || !group_led(engine, known)) return;
    if (group_phase(known, visitor->now_ms) == ROSTER_OVER) return;
    enum agreement_phase phase = agreement_phase(&agreement->state, &agreement->agreement, visitor->now_ms);
    if (phase != AGREEMENT_OVER && phase != AGREEMENT_ENDED) return;
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    hex_encode(hash, bytes_of(known->id, 4));
    matter_id(&matter, MATTER_AGREEMENT, "group-%s", hash);
    matter_cause(
        &matter, "agreement.ended.group",
        "the agreement \"%.*s\" has ended, and the group %s that belongs to it is still active: close it, or link it to another",
        (int)agreement->agreement.title.size, (const char *)agreement->agreement.title.data, group_name(known));
    matter_command(&matter, "comity group close %s", GROUP_WORD(engine, known));
    visitor->visit(visitor->context, &matter);
}
