#include "node/engine/sharing/community/handovers.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/card.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/community/told.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"

#include <string.h>

SCHEMA(handover_row, IS(1), FIXED(group_id), UINT(version), FIXED(hash), FIXED(signer), UINT(cursor), BIN(handover));

static struct records *rows_of(const struct engine *engine) { return &handovers_of(engine)->rows; }

enum err handovers_load(struct engine *engine) {
    return records_load(rows_of(engine), engine->store, ROW_HANDOVER, engine->agency_id);
}

void handovers_free(struct engine *engine) { records_free(rows_of(engine)); }

static bool row_of_group(const struct engine *engine, size_t index, const struct group_known *known, struct handover_row *out) {
    return handover_row_read(out, records_at(rows_of(engine), index)) && memcmp(out->group_id, known->id, HASH_BYTES) == 0;
}

/* A group's hand-overs are added in their order. */
static bool handover_at(const struct engine *engine, size_t index, const struct group_known *known, struct handover_row *out) {
    return row_of_group(engine, index, known, out) && out->handover.size > 0;
}

enum err handovers_last(const struct engine *engine, const struct group_known *known, struct roster *out) {
    SCOPED_FACTS struct handover_facts facts = {0};
    struct handover handover;
    struct handover_row row;
    for (size_t i = rows_of(engine)->count; i-- > 0;) {
        if (!handover_at(engine, i, known, &row)) continue;
        const enum err err = handover_read(&handover, row.handover) ? handover_open(&facts, &handover) : ERR_CORRUPT;
        if (err == OK) roster_set(out, &facts.roster);
        return err;
    }
    return roster_decode(out, bytes_of_buf(&known->group->first));
}

uint32_t handovers_write(const struct engine *engine, const struct group_known *known, struct buf *out) {
    struct handover_row row;
    uint32_t count = 0;
    for (size_t i = 0; i < rows_of(engine)->count; i++) {
        if (!handover_at(engine, i, known, &row)) continue;
        pack_write_bin(out, row.handover);
        count++;
    }
    return count;
}

static const struct agency *pin_of(const void *engine, const uint8_t *agency_id) { return engine_agency(engine, agency_id); }

enum err handovers_take(struct engine *engine, struct store_batch *batch, struct group_known *known, struct bytes encoded) {
    struct handover_row row = {.handover = encoded};
    SCOPED_FACTS struct handover_facts facts = {0};
    struct handover handover;
    SCOPED_ROSTER struct roster before = {0};
    if (!handover_read(&handover, encoded)) return ERR_FORMAT;
    if (!bytes_equal(handover.first, bytes_of_buf(&known->group->first))) return ERR_CHAIN;
    enum err err = handovers_last(engine, known, &before);
    if (err == OK) err = handover_open(&facts, &handover);
    if (err != OK || facts.roster.version <= before.version) return err;
    err = handover_verify(&facts, &handover, &before, &(struct handover_pins){pin_of, engine});
    roster_set(&before, &known->group->roster);
    if (err == OK) err = handover_apply(known->group, &facts);
    if (known->group->roster.version != before.version) group_changed(engine, batch, known, &before);
    if (err == OK) err = group_keep(batch, known);
    if (err != OK) return err;
    if (known->group->roster.version < facts.roster.version) return ERR_DENIED; /* the admins of today have not signed it */
    memcpy(row.group_id, known->id, HASH_BYTES);
    row.version = facts.roster.version;
    roster_hash(row.hash, facts.version);
    following_of(engine)->look_ms = 0;
    const struct records_cause cause = {.agency_id = known->introducer};
    return records_keep(rows_of(engine), batch, SIZE_MAX, handover_row_schema(), &row, &cause);
}

/* --- making them --- */

void handovers_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const uint8_t *signer = object->head->agency_id;
    struct handover_row row = {.cursor = object->cursor}, held;
    SCOPED_ROSTER struct roster roster = {0}, last = {0};
    struct group_said said;
    if (!bytes_equal_text(object->item->type, GROUPS_TYPE) || !group_said_read(&said, object->item->text)) return;
    if (said.kind != SAID_VERSION || roster_decode(&roster, said.text) != OK || roster.hidden) return;
    const struct group_known *known = groups_find(engine, roster.group_id);
    if (!known || !known->group || handovers_last(engine, known, &last) != OK || roster.version <= last.version) return;
    if (!handover_lies_between(&last, &roster) && !handover_lies_between(&last, &known->group->roster)) return;
    memcpy(row.group_id, known->id, HASH_BYTES);
    memcpy(row.signer, signer, AGENCY_ID_BYTES);
    row.version = roster.version;
    roster_hash(row.hash, said.text);
    for (size_t i = 0; i < rows_of(engine)->count; i++)
        if (row_of_group(engine, i, known, &held) && memcmp(held.hash, row.hash, HASH_BYTES) == 0 &&
            memcmp(held.signer, signer, AGENCY_ID_BYTES) == 0)
            return;
    /* Without this row there is no hand-over, which handovers_last shows. */
    (void)records_keep(rows_of(engine), batch, SIZE_MAX, handover_row_schema(), &row, &(struct records_cause){.agency_id = signer});
    handovers_of(engine)->looked_at = 0;
}

/* `shared`: the roster, if the vote is to leave it out. */
static bool vote_put(struct engine *engine, const struct handover_row *row, struct bytes shared, struct buf *votes) {
    SCOPED struct buf proof = {0}, card = {0};
    struct proof_facts facts;
    enum err err = prove_item(engine, row->cursor, &proof, &facts);
    for (size_t i = 0; err == OK && i < gossip_agency_count(engine->gossip); i++)
        if (memcmp(gossip_agency(engine->gossip, i)->id, row->signer, AGENCY_ID_BYTES) == 0)
            err = card_write(&card, gossip_agency_chain(engine->gossip, i), bytes_of(NULL, 0));
    const struct handover_vote vote = {.proof = bytes_of_buf(&proof), .card = bytes_of_buf(&card)};
    if (err == OK) err = shared.size > 0 ? handover_vote_cut(votes, &vote, shared) : handover_vote_write(votes, &vote);
    return err == OK;
}

/* False: too few of `last`'s admins are known to have signed this version. */
static bool handover_make(struct engine *engine, struct store_batch *batch, struct group_known *known, const struct roster *last,
                          const struct group_version *version, bool large) {
    const struct bytes none = {0}, shared = large ? bytes_of_buf(&version->bytes) : none;
    struct handover handover = {.first = bytes_of_buf(&known->group->first)};
    SCOPED struct buf votes = {0}, encoded = {0};
    struct handover_row row;
    for (size_t i = 0; i < rows_of(engine)->count && handover.votes.count < last->threshold; i++)
        if (row_of_group(engine, i, known, &row) && memcmp(row.hash, version->hash, HASH_BYTES) == 0 &&
            roster_admin(last, row.signer) >= 0)
            handover.votes.count += vote_put(engine, &row, handover.votes.count > 0 ? shared : none, &votes);
    handover.votes.values = bytes_of_buf(&votes);
    return handover.votes.count == last->threshold && handover_write(&encoded, &handover) == OK &&
           handovers_take(engine, batch, known, bytes_of_buf(&encoded)) == OK;
}

static const struct group_version *in_force_after(const struct group *group, uint64_t number) {
    const struct group_version *next = NULL;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *each = group->versions[i];
        if (each->in_force && each->version > number && (!next || each->version < next->version)) next = each;
    }
    return next;
}

static bool has_lost(const struct group *group, const struct handover_row *row) {
    for (size_t i = 0; i < group->version_count; i++)
        if (memcmp(group->versions[i]->hash, row->hash, HASH_BYTES) == 0) return !group->versions[i]->in_force;
    return false;
}

static bool is_spent(const struct engine *engine, const struct handover_row *row) {
    const struct group_known *known = groups_find(engine, row->group_id);
    if (!known || !known->group || known->over) return true;
    return row->handover.size > 0 ? has_lost(known->group, row) : row->version + LIMIT_GROUP_SETTLED < known->group->roster.version;
}

static void group_look(struct engine *engine, struct store_batch *batch, struct group_known *known) {
    SCOPED_ROSTER struct roster last = {0}, roster = {0};
    if (!known->group || known->group->roster.hidden || known->over || handovers_last(engine, known, &last) != OK) return;
    for (const struct group_version *version = in_force_after(known->group, last.version); version;
         version = in_force_after(known->group, version->version))
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) == OK && handover_lies_between(&last, &roster) &&
            handover_make(engine, batch, known, &last, version, roster_large(&roster)))
            roster_set(&last, &roster);
}

void handovers_work(struct engine *engine) {
    struct handovers *handovers = handovers_of(engine);
    struct handover_row row;
    if (handovers->rows.count == 0 || handovers->looked_at == follows_changes(engine) + 1) return;
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t i = handovers->rows.count; i-- > 0;)
        if (handover_row_read(&row, records_at(&handovers->rows, i)) && is_spent(engine, &row))
            records_drop(&handovers->rows, batch, i);
    for (size_t i = 0; i < groups_of(engine)->count; i++) group_look(engine, batch, groups_of(engine)->list[i]);
    store_commit(engine->store, batch, 0);
    handovers->looked_at = follows_changes(engine) + 1;
}

/* --- on the wire --- */

void handovers_tell(struct engine *engine, const struct group_known *known) {
    struct told_round round;
    struct handover handover;
    struct handover_row row;
    SCOPED_ROSTER struct roster last = {0};
    if (handovers_last(engine, known, &last) != OK || last.version == 1) return;
    if (!told_begin(engine, &round, known, TOLD_HANDOVERS, last.version)) return;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (size_t i = 0; err == OK && (round.fresh > 0 || round.own) && i < rows_of(engine)->count; i++)
        if (handover_at(engine, i, known, &row) && handover_read(&handover, row.handover))
            err = recipients_tell(engine, batch, HANDOVER_TYPE, handover_schema(), &handover, round.ids[0], round.fresh);
    /* Without them a newcomer has refused this agency's rosters. */
    struct group_listeners newcomers = {0};
    for (size_t i = 0; i < round.fresh; i++)
        if (roster_member(&known->group->roster, round.ids[i])->since_ms > last.time_ms)
            group_listener_add(engine, &newcomers, round.ids[i]);
    if (err == OK) err = group_tell_members_again(engine, batch, known, &newcomers);
    store_commit(engine->store, batch, 0);
    if (err != OK)
        engine_notice(engine, "group %s: the proof of its admins cannot be sent (%s): newcomers need the group's file",
                      group_name(known), err_text(err));
    told_end(engine, &round, err != ERR_FULL);
}

void handover_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const bool own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    struct handover handover;
    uint8_t id[HASH_BYTES];
    if (!handover_read(&handover, seen->item->text)) return;
    roster_hash(id, handover.first);
    struct group_known *known = groups_find(engine, id);
    enum err err = known ? OK : group_begin_first(engine, batch, seen, handover.first, &known);
    if (err == OK && (!known->group || known->carried)) return;
    if (err == OK && !own && group_place(known->group, seen->agency_id) == ROSTER_REMOVED) return;
    if (err == OK) err = handovers_take(engine, batch, known, seen->item->text);
    if (err != OK && !own)
        engine_notice(engine, "%s's proof of a group's admins was rejected: %s", engine_agency_name(engine, seen->agency_id),
                      err_text(err));
}
