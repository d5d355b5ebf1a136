#include "node/engine/sharing/groups/group_forks.h"

#include "crypto/units.h"
#include "node/control/bodies.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/name_list.h"

#include <string.h>
#include <sys/param.h>

static bool is_forked(const struct engine *engine, const struct group_known *known) {
    return known->group && group_disputed(known->group) && group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER;
}

void group_fork_matter(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    struct name_list admins = {0};
    char hash[9];
    if (!is_forked(engine, known) || !group_belongs(engine, known)) return;
    const struct group_version *fork = group_disputed(known->group);
    const struct roster *roster = &known->group->roster;
    for (size_t i = 0; i < roster->admin_count; i++) name_list_add(&admins, engine_agency_name(engine, roster->admins[i]));
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    memcpy(matter.agency_id, fork->signers[0], AGENCY_ID_BYTES);
    hex_encode(hash, bytes_of(fork->hash, 4));
    matter_id(&matter, MATTER_TRUST, "fork-%s", hash);
    matter_cause(&matter, "group.forked",
                 "%.40s has signed a rival roster of the group %.40s, but is no admin of it any more. This node keeps the known "
                 "roster, whose admins are %.60s. Ask them. If the rival one is right, choose `fork` instead of `known`",
                 engine_agency_name(engine, fork->signers[0]), group_name(known), admins.text);
    matter_command(&matter, "comity group choose %s known", GROUP_WORD(engine, known));
    visitor->visit(visitor->context, &matter);
}

bool group_origin_note(struct engine *engine, struct group *group, const struct statement_seen *seen, struct bytes encoded,
                       bool fresh) {
    uint8_t hash[HASH_BYTES];
    SCOPED_ROSTER struct roster roster = {0};
    roster_hash(hash, encoded);
    struct group_version *version = group_version_find(group, hash);
    if (!seen->item || !version || version->heard_ms != 0 || !group_signed_alone(group, version, seen->agency_id)) return false;
    const uint64_t said_ms = MIN(seen->arrived_ms, object_written_ms(engine, seen->node_id, seen->seq, seen->arrived_ms));
    if (!fresh && (roster_decode(&roster, encoded) != OK || roster.time_ms + DAY_MS < said_ms)) return false;
    memcpy(version->node_id, seen->node_id, NODE_ID_BYTES);
    version->heard_ms = said_ms;
    return true;
}

enum err group_fork_settle(struct engine *engine, struct store_batch *batch, struct group_known *known,
                           const struct roster *before) {
    uint8_t hash[HASH_BYTES];
    memcpy(hash, known->group->hash, HASH_BYTES);
    const enum err err = group_walk(known->group);
    if (err == OK && memcmp(hash, known->group->hash, HASH_BYTES) != 0)
        group_changed(engine, batch, known, before);
    else
        group_again(engine, known);
    return err;
}

enum err group_ask_choose(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const bool fork = bytes_equal_text(ask->note, "fork");
    struct group_known *known;
    if (!fork && !bytes_equal_text(ask->note, "known")) return server_refuse_as(client, ERR_RANGE, "group.fork-choice");
    const enum err err = group_to_act_on(engine, client, ask->name, is_forked, &known);
    if (err != OK) return err;
    if (!is_forked(engine, known)) return server_refuse_as(client, ERR_NOT_FOUND, "group.no-fork", WITH(group, group_name(known)));
    SCOPED_ROSTER struct roster before = roster_copy(&known->group->roster);
    struct store_batch *batch = store_batch_new(engine->store);
    group_fork_choose(known->group, fork);
    return group_commit(engine, client, frame, batch, known, group_fork_settle(engine, batch, known, &before));
}
