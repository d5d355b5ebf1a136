#include "node/engine/sharing/siblings/bonds.h"

#include "gossip/statements/group_reply.h"
#include "gossip/statements/permit.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BOUND "1" /* the state of an agreement or group while it binds */

static const uint8_t NO_LINK[HASH_BYTES]; /* a link's state is the agreement's id, or zeros, and the case */

/* --- states --- */

/* When this agency said the word; 0: it has not. */
static uint64_t word_ms(const struct engine *engine, const struct agreement_known *known, enum agreement_word word) {
    const int own = known ? agreement_party(&known->agreement, engine->agency_id) : -1;
    if (own < 0) return 0;
    return word == AGREEMENT_SIGN ? known->state.signed_ms[own] : known->state.ended_by == own ? known->state.ended_ms : 0;
}

enum err agreement_bond_state(struct buf *out, const struct engine *engine, struct bytes key) {
    const struct agreement_known *known = agreements_find(engine, key.data);
    const enum agreement_word word = (enum agreement_word)key.data[HASH_BYTES];
    if (!known || word_ms(engine, known, word) == 0) return OK;
    bool binds = word == AGREEMENT_END || agreement_takes_place(engine, known);
    /* The end of a mere proposal lifts no limit. */
    for (size_t i = 0; word == AGREEMENT_END && i < known->agreement.party_count; i++) binds &= known->state.signed_ms[i] != 0;
    if (binds) buf_put_text(out, BOUND);
    return buf_result(out);
}

void agreement_bond_name(char out[static ORIGIN_NAME_BYTES], const struct engine *engine, struct bytes key) {
    char id[9];
    (void)engine;
    hex_encode(id, bytes_of(key.data, 4));
    snprintf(out, ORIGIN_NAME_BYTES, "%s (its %s)", id, key.data[HASH_BYTES] == AGREEMENT_END ? "end" : "signature");
}

enum err group_bond_state(struct buf *out, const struct engine *engine, struct bytes key) {
    /* A node may hear that its agency has joined before it hears of the group. */
    if (!bond_ended(engine, ACCESS_GROUP, key)) buf_put_text(out, BOUND);
    return buf_result(out);
}

enum err link_bond_state(struct buf *out, const struct engine *engine, struct bytes key) {
    const struct group_known *known = groups_find(engine, key.data);
    if (!known || !group_is_ours_to_change(engine, known)) return OK;
    buf_put_raw(out, known->agreement_id, HASH_BYTES);
    buf_put_text(out, known->case_ref);
    return buf_result(out);
}

void link_bond_take_back(struct buf *out, const struct grant_change *change, struct bytes now) {
    buf_put(out, bytes_equal(now, change->after) ? change->before : now);
}

enum err link_bond_impose(struct engine *engine, struct bytes key, struct bytes state, const char *by) {
    struct group_known *known = groups_find(engine, key.data);
    (void)by;
    if (!known || state.size < HASH_BYTES || state.size > HASH_BYTES + MARKS_NAME_BYTES_MAX) return ERR_NOT_FOUND;
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = group_link_make(engine, batch, known, state.data, bytes_of(state.data + HASH_BYTES, state.size - HASH_BYTES));
    if (err == OK) err = group_keep(batch, known);
    store_commit(engine->store, batch, 0);
    return err;
}

bool bond_ended(const struct engine *engine, uint64_t kind, struct bytes key) {
    const struct group_known *group = kind == ACCESS_GROUP ? groups_find(engine, key.data) : NULL;
    const bool signature = kind == ACCESS_AGREEMENT && key.data[HASH_BYTES] == AGREEMENT_SIGN;
    const struct agreement_known *agreement = signature ? agreements_find(engine, key.data) : NULL;
    if (!group) return agreement && !agreement_takes_place(engine, agreement);
    return group_phase(group, engine_wall_ms(engine)) == ROSTER_OVER ||
           group_standing(engine, group, engine->agency_id) == ROSTER_REMOVED;
}

void bond_refusing(char out[static BOND_COMMAND_BYTES], const struct engine *engine, uint64_t kind, struct bytes key) {
    const struct group_known *group = kind == ACCESS_GROUP ? groups_find(engine, key.data) : NULL;
    const bool last = group && group_led(engine, group) && group->group && group->group->roster.admin_count == 1;
    char id[9];
    hex_encode(id, bytes_of(key.data, 4));
    if (kind == ACCESS_GROUP)
        snprintf(out, BOND_COMMAND_BYTES, "comity group %s %.64s", last ? "close" : "leave",
                 group ? GROUP_WORD(engine, group) : id);
    else if (key.data[HASH_BYTES] == AGREEMENT_END)
        snprintf(out, BOND_COMMAND_BYTES, "comity agreement propose FILE");
    else
        snprintf(out, BOND_COMMAND_BYTES, "comity agreement terminate %s", id);
}

/* --- origins --- */

/* The generation is the time that the word states. Any node may repeat the word, with that time. */
static enum err bond_note(struct engine *engine, struct store_batch *batch, const struct grant_change *change,
                          const struct origin *origin) {
    struct origin_row row;
    for (size_t i = 0; (i = origin_next(engine, i, change->kind, change->key, &row)) != SIZE_MAX; i++)
        if (row.change.generation == change->generation && bytes_equal(row.change.after, change->after))
            return origin->maker ? origin_correct(engine, batch, change, origin) : OK;
    return origin_add(engine, batch, &(struct origin_row){.change = *change, .origin = *origin, .at_ms = engine_wall_ms(engine)});
}

static enum err word_note(struct engine *engine, struct store_batch *batch, const struct agreement_said *said,
                          const struct origin *origin) {
    uint8_t key[AGREEMENT_BOND_KEY_BYTES];
    agreement_id(key, said->text);
    key[HASH_BYTES] = (uint8_t)said->word;
    /* Of a word that was said twice, only one time counts. */
    if (word_ms(engine, agreements_find(engine, key), said->word) != said->time_ms) return OK;
    const struct grant_change change = {ACCESS_AGREEMENT, bytes_of(key, sizeof key), said->time_ms, .after = bytes_of_text(BOUND)};
    return bond_note(engine, batch, &change, origin);
}

static enum err place_note(struct engine *engine, struct store_batch *batch, const uint8_t *group_id, uint64_t generation,
                           const struct origin *origin) {
    const struct grant_change change = {ACCESS_GROUP, bytes_of(group_id, HASH_BYTES), generation, .after = bytes_of_text(BOUND)};
    return bond_note(engine, batch, &change, origin);
}

/* Each node that follows a group joins it again, so a making or joining has the generation of the membership. */
static enum err entry_note(struct engine *engine, struct store_batch *batch, const uint8_t *group_id, const struct origin *origin) {
    const struct group_known *known = groups_find(engine, group_id);
    const struct roster_member *row = known && known->group ? roster_member(&known->group->roster, engine->agency_id) : NULL;
    return place_note(engine, batch, group_id, row ? row->since_ms : known ? known->left_ms : 0, origin);
}

static bool same_members(const struct roster *one, const struct roster *other) {
    bool same = one->member_count == other->member_count;
    for (size_t i = 0; same && i < one->member_count; i++)
        same = roster_place(one, one->members[i].agency_id) == roster_place(other, one->members[i].agency_id);
    return same;
}

/* A version that changes no member of a hidden group confirms them all: perhaps also one whose removal was lost with a node. */
static enum err version_note(struct engine *engine, struct store_batch *batch, const struct group_said *said,
                             const struct origin *origin) {
    uint8_t id[HASH_BYTES];
    SCOPED_ROSTER struct roster roster = {0}, before = {0};
    roster_hash(id, said->first.size > 0 ? said->first : said->text);
    const struct group_known *known = groups_find(engine, id);
    if (!known || !known->group || roster_decode(&roster, said->text) != OK) return OK;
    if (roster.version == 1) return agency_is_own(engine, roster.originator) ? entry_note(engine, batch, id, origin) : OK;
    const bool confirms = roster.hidden && (!group_before(known->group, &roster, &before) || same_members(&before, &roster));
    return confirms ? place_note(engine, batch, id, roster.version, origin) : OK;
}

static enum err link_note(struct engine *engine, struct store_batch *batch, const struct group_link *link,
                          const struct origin *origin) {
    const struct bytes key = bytes_of(link->group_id, HASH_BYTES);
    SCOPED struct buf before = {0}, after = {0};
    struct origin_row row;
    uint64_t latest_ms = 0;
    buf_put_raw(&before, NO_LINK, HASH_BYTES);
    for (size_t i = 0; (i = origin_next(engine, i, ACCESS_GROUP_LINK, key, &row)) != SIZE_MAX; i++) {
        if (row.reviewed || row.change.generation >= link->at_ms || row.change.generation < latest_ms) continue;
        latest_ms = row.change.generation;
        buf_clear(&before);
        buf_put(&before, row.change.after);
    }
    buf_put_raw(&after, link->agreement.size == HASH_BYTES ? link->agreement.data : NO_LINK, HASH_BYTES);
    buf_put(&after, link->case_ref);
    const struct grant_change change = {ACCESS_GROUP_LINK, key, link->at_ms, bytes_of_buf(&before), bytes_of_buf(&after)};
    return before.failed || after.failed ? ERR_MEMORY : bond_note(engine, batch, &change, origin);
}

static enum err statement_note(struct engine *engine, struct store_batch *batch, const struct item *item,
                               const struct origin *origin) {
    struct agreement_said word;
    struct group_said said;
    struct group_reply reply;
    struct group_link link;
    if (bytes_equal_text(item->type, AGREEMENTS_TYPE) && agreement_said_read(&word, item->text))
        return word_note(engine, batch, &word, origin);
    if (bytes_equal_text(item->type, GROUPS_TYPE) && group_said_read(&said, item->text) && said.kind == SAID_VERSION)
        return version_note(engine, batch, &said, origin);
    if (bytes_equal_text(item->type, GROUP_REPLY_TYPE) && group_reply_read(&reply, item->text) && reply.answer == GROUP_JOINS)
        return entry_note(engine, batch, reply.group_id, origin);
    if (bytes_equal_text(item->type, GROUP_LINK_TYPE) && group_link_read(&link, item->text))
        return link_note(engine, batch, &link, origin);
    /* The stolen node's permissions are found by their statements, and this one may have come after the review. */
    origins_of(engine)->changed |= bytes_equal_text(item->type, PERMIT_GRANT_TYPE);
    return OK;
}

void bonds_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct origin origin = {.maker = true};
    if (!statement_is(object->item->type)) return;
    /* Any party's statement may end a suspended bond. */
    origins_of(engine)->changed |= suspended_partners_of(engine)->bonds.size > 0;
    if (!agency_is_own(engine, object->head->agency_id)) return;
    memcpy(origin.node_id, object->head->node_id, NODE_ID_BYTES);
    const enum err err = statement_note(engine, batch, object->item, &origin);
    if (err != OK) engine_notice(engine, "the origin of an agreement or group cannot be recorded: %s", err_text(err));
}

enum err bonds_agreement_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) {
    struct agreement_known *told = calloc(1, sizeof *told);
    if (!told) return ERR_MEMORY;
    const bool traced = origin && agreement_kept_read(told, value);
    if (traced) agreement_id(told->id, told->text);
    const struct agreement_known *known = agreements_find(engine, told->id);
    const uint64_t before[] = {0, word_ms(engine, known, AGREEMENT_SIGN), word_ms(engine, known, AGREEMENT_END)};
    const bool budgets = told->budget_count > 0 && known && known->budget_count == 0; /* they widen as a signature does */
    enum err err = agreements_merge(engine, batch, value);
    for (enum agreement_word word = AGREEMENT_SIGN; traced && err == OK && word <= AGREEMENT_END; word++) {
        const struct agreement_said said = {word, told->text, word_ms(engine, agreements_find(engine, told->id), word)};
        if ((said.time_ms != before[word] || (budgets && word == AGREEMENT_SIGN)) && said.time_ms != 0)
            err = word_note(engine, batch, &said, origin);
    }
    free(told);
    return err;
}

enum err bonds_group_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) {
    const struct groups *groups = groups_of(engine);
    const size_t count = groups->count;
    const enum err err = group_copy_take(engine, batch, value);
    if (err != OK || !origin || groups->count <= count) return err;
    const struct group_known *known = groups->list[groups->count - 1];
    return known->group && agency_is_own(engine, known->group->roster.originator) ? entry_note(engine, batch, known->id, origin)
                                                                                  : OK;
}

/* Nothing of a group outlasts it, for a link names a case. */
void bonds_work(struct engine *engine) {
    if (bonds_of(engine)->groups_over == groups_of(engine)->over) return;
    bonds_of(engine)->groups_over = groups_of(engine)->over;
    struct store_batch *batch = store_batch_new(engine->store);
    origins_forget_gone(engine, batch, ACCESS_GROUP);
    origins_forget_gone(engine, batch, ACCESS_GROUP_LINK);
    store_commit(engine->store, batch, 0);
    origins_of(engine)->changed = true;
}
