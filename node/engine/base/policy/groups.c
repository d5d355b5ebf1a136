#include "node/engine/base/policy/groups.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/policy/follows.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define AGREED_BYTES (AGENCY_ID_BYTES + 8)
#define KEY_ID_BYTES 16

void group_known_free(struct group_known *known) {
    if (!known) return;
    if (known->group) group_free(known->group);
    free(known->group);
    buf_free(&known->agreed);
    buf_free(&known->newcomers);
    buf_free(&known->leavers);
    buf_free(&known->pass_missed);
    free(known);
}

void groups_free(struct engine *engine) {
    struct groups *groups = groups_of(engine);
    for (size_t i = 0; i < groups->count; i++) group_known_free(groups->list[i]);
    free(groups->list);
    free(groups->facts);
    buf_free(&groups->marked);
    group_names_free(engine);
    *groups = (struct groups){0};
}

/* --- one group --- */

const char *group_name(const struct group_known *known) {
    return known->group ? known->group->roster.name : known->membership.standing.name;
}

enum tlp group_ceiling(const struct group_known *known) {
    return known->group ? known->group->roster.ceiling : known->membership.standing.ceiling;
}

enum roster_phase group_phase(const struct group_known *known, uint64_t now_ms) {
    if (!known->group) return standing_phase(&known->membership.standing, now_ms);
    const enum roster_phase phase = known->membership.standing.closed ? ROSTER_OVER : roster_phase(&known->group->roster, now_ms);
    return phase == ROSTER_RUNNING && known->lost_version != 0 ? ROSTER_BEFORE : phase;
}

bool group_unconfirmed(const struct group_known *known, uint64_t now_ms) {
    return known->lost_version != 0 && group_phase(known, now_ms) != ROSTER_OVER;
}

bool group_admin(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return known->group ? roster_admin(&known->group->roster, agency_id) >= 0
                        : standing_admin(&known->membership.standing, agency_id);
}

bool group_led(const struct engine *engine, const struct group_known *known) {
    return known->group && group_admin(known, engine->agency_id);
}

/* Did this agency leave the group, without being added again since? */
static bool has_left(const struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    if (known->left_ms == 0 || memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return false;
    const struct roster_member *row = known->group ? roster_member(&known->group->roster, agency_id) : NULL;
    return !row || row->since_ms <= known->left_ms;
}

enum roster_place group_standing(const struct engine *engine, const struct group_known *known,
                                 const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (has_left(engine, known, agency_id)) return ROSTER_REMOVED;
    if (known->group) return group_place(known->group, agency_id);
    const struct standing *standing = &known->membership.standing;
    if (memcmp(agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0)
        return standing_admin(standing, agency_id) ? ROSTER_MEMBER : ROSTER_NEVER;
    /* this agency is not a member of the hidden group yet: too few admins have confirmed its membership */
    if (!membership_begun(&known->membership)) return ROSTER_NEVER;
    return standing->removed ? ROSTER_REMOVED : ROSTER_MEMBER;
}

static uint64_t said_ms(const struct buf *list, const uint8_t *agency_id) {
    for (size_t at = 0; at + AGREED_BYTES <= list->size; at += AGREED_BYTES)
        if (memcmp(list->data + at, agency_id, AGENCY_ID_BYTES) == 0) return get_be64(list->data + at + AGENCY_ID_BYTES);
    return 0;
}

uint64_t group_agreed_ms(const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return said_ms(&known->agreed, agency_id);
}

bool group_left_by(const struct engine *engine, const struct group_known *known, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (has_left(engine, known, agency_id)) return true;
    const struct roster_member *row = known->group ? roster_member(&known->group->roster, agency_id) : NULL;
    return row && group_place(known->group, agency_id) == ROSTER_REMOVED && said_ms(&known->leavers, agency_id) == row->since_ms;
}

/* --- the list of known groups --- */

bool group_takes_place(const struct engine *engine, const struct group_known *known) {
    return group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER &&
           group_standing(engine, known, engine->agency_id) != ROSTER_REMOVED;
}

enum err groups_add(struct engine *engine, struct group_known *known) {
    struct groups *groups = groups_of(engine);
    struct group_known **list = array_room(groups->list, groups->count, &groups->capacity, sizeof(struct group_known *));
    if (!list) return ERR_MEMORY;
    groups->list = list;
    struct policy_group *facts = array_room(groups->facts, groups->count, &groups->facts_capacity, sizeof *facts);
    if (!facts) return ERR_MEMORY;
    groups->facts = facts;
    groups->list[groups->count++] = known;
    groups->over += known->over;
    return OK;
}

struct group_known *groups_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]) {
    for (size_t i = 0; i < groups_of(engine)->count; i++)
        if (memcmp(groups_of(engine)->list[i]->id, id, HASH_BYTES) == 0) return groups_of(engine)->list[i];
    return NULL;
}

bool group_is_named(const struct group_known *known, struct bytes name) {
    return bytes_equal_text(name, group_name(known)) || meta_id_begins(known->id, name);
}

/* Any partner can make a group with a name that is in use here. The name then stays with the group that this agency has chosen: the
   one that it follows, or else the running one that it made or joined. */
static struct group_known *chosen_named(const struct engine *engine, struct bytes name) {
    struct group_known *chosen = NULL;
    unsigned best = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (!bytes_equal_text(name, group_name(known))) continue;
        const bool runs = group_phase(known, engine_wall_ms(engine)) != ROSTER_OVER;
        const unsigned rank = follows_group(engine, known->id, NULL) ? 2u + runs : runs && group_chosen(engine, known);
        if (rank > 0 && rank >= best) chosen = rank > best ? known : NULL;
        best = MAX(best, rank);
    }
    return chosen;
}

bool group_chosen(const struct engine *engine, const struct group_known *known) {
    const bool made = memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) == 0;
    return group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER && !bond_suspended(engine, known->id) &&
           (made || group_agreed_ms(known, engine->agency_id) != 0);
}

enum err groups_named(const struct engine *engine, struct bytes name, struct group_known **out) {
    size_t count = 0, running = 0;
    for (size_t i = 0; i < groups_of(engine)->count && name.size == 2 * HASH_BYTES; i++) {
        if (!meta_id_begins(groups_of(engine)->list[i]->id, name)) continue;
        *out = groups_of(engine)->list[i];
        return OK;
    }
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (!group_is_named(known, name)) continue;
        bool over = group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER;
        running += !over;
        if (!over || running == 0) *out = known;
        count++;
    }
    if (count == 0) return ERR_NOT_FOUND;
    struct group_known *chosen = count > 1 ? chosen_named(engine, name) : NULL;
    if (chosen) *out = chosen;
    /* A name may be reused once its group has ended, so several matches are fine if only one is active. */
    return count == 1 || running == 1 || chosen ? OK : ERR_EXISTS;
}

/* --- storage --- */

SCHEMA_SHORT(group_more, 4, NULL, IS(1), BIN(ending), UINT(left_ms), BIN(agreed), BIN(agreement, 0, HASH_BYTES),
             STR(case_ref, 0, MARKS_NAME_BYTES_MAX), UINT(linked_ms), BIN(pass_missed), UINT(lost_version), BIN(leavers));

static enum err more_keep(struct store_batch *batch, const struct group_known *known) {
    const struct membership *told = &known->membership;
    bool ending = known->group && (told->standing.closed || told->word_count > 0);
    SCOPED struct buf saved = {0}, value = {0};
    const struct row_key key = ROW_KEY(ROW_GROUP_MORE, known->id);
    if (!ending && known->left_ms == 0 && known->agreed.size == 0 && known->linked_ms == 0 && known->pass_old_until == 0 &&
        known->lost_version == 0 && known->leavers.size == 0) {
        rows_drop(batch, key);
        return OK;
    }
    enum err err = ending ? membership_save(&saved, told) : OK;
    const struct group_more more = {.ending = bytes_of_buf(&saved),
                                    .left_ms = known->left_ms,
                                    .agreed = bytes_of_buf(&known->agreed),
                                    .agreement = bytes_of(known->agreement_id, known->linked_ms ? HASH_BYTES : 0),
                                    .case_ref = bytes_of_text(known->case_ref),
                                    .linked_ms = known->linked_ms,
                                    .pass_missed = bytes_of_buf(&known->pass_missed),
                                    .lost_version = known->lost_version,
                                    .leavers = bytes_of_buf(&known->leavers)};
    if (err == OK) err = group_more_write(&value, &more);
    if (err == OK) rows_put(batch, key, bytes_of_buf(&value));
    return err;
}

struct group_row {
    /* true: the stored record's field `part` holds the group's encoded member list; false: it holds only this agency's own
       membership */
    bool roster;
    uint8_t introducer[AGENCY_ID_BYTES], told[HASH_BYTES];
    bool over;
    /* store position at which the removal of an ended group's objects restarts if it was interrupted; the range also covers objects
       that arrived during the removal */
    uint64_t purge_from;
    uint64_t pass_cursor, pass_old_until;
    struct bytes newcomers, part;
};
SCHEMA_FOR(group_row);
SCHEMA(group_row, IS(1), BOOL(roster), FIXED(introducer), FIXED(told), BOOL(over), UINT(purge_from), UINT(pass_cursor),
       UINT(pass_old_until), BIN(newcomers, 0, GROUPS_NEWCOMERS_MAX *AGENCY_ID_BYTES), BIN(part));

enum err group_keep(struct store_batch *batch, const struct group_known *known) {
    SCOPED struct buf value = {0}, part = {0};
    if (known->carried) return OK;
    if (known->newcomers.failed) return ERR_MEMORY;
    enum err err = known->group ? group_save(&part, known->group) : membership_save(&part, &known->membership);
    struct group_row row = {.roster = known->group != NULL, .over = known->over, .purge_from = known->purge_from};
    row.pass_cursor = known->pass_cursor;
    row.pass_old_until = known->pass_old_until;
    row.newcomers = bytes_of_buf(&known->newcomers);
    row.part = bytes_of_buf(&part);
    memcpy(row.introducer, known->introducer, AGENCY_ID_BYTES);
    memcpy(row.told, known->told, HASH_BYTES);
    if (err == OK) err = group_row_write(&value, &row);
    if (err == OK) rows_put(batch, ROW_KEY(ROW_GROUP, known->id), bytes_of_buf(&value));
    return err == OK ? more_keep(batch, known) : err;
}

void group_keep_now(struct engine *engine, const struct group_known *known) {
    struct store_batch *batch = store_batch_new(engine->store);
    if (group_keep(batch, known) == OK)
        store_commit(engine->store, batch, 0);
    else
        store_batch_free(batch);
}

static enum err known_read(struct group_known *out, struct bytes value) {
    struct group_row row;
    if (!group_row_read(&row, value) || row.newcomers.size % AGENCY_ID_BYTES != 0) return ERR_FORMAT;
    out->over = row.over;
    out->purge_from = row.purge_from;
    out->pass_cursor = row.pass_cursor;
    out->pass_old_until = row.pass_old_until;
    buf_put(&out->newcomers, row.newcomers);
    if (out->newcomers.failed) return ERR_MEMORY;
    memcpy(out->introducer, row.introducer, AGENCY_ID_BYTES);
    memcpy(out->told, row.told, HASH_BYTES);
    if (!row.roster) {
        enum err err = membership_load(&out->membership, row.part);
        memcpy(out->id, out->membership.standing.group_id, HASH_BYTES);
        return err;
    }
    out->group = calloc(1, sizeof *out->group);
    if (!out->group) return ERR_MEMORY;
    enum err err = group_load(out->group, row.part);
    out->group->guards = true;
    memcpy(out->id, out->group->id, HASH_BYTES);
    return err;
}

static enum err known_load(void *context, const struct stored_row *row) {
    struct group_known *known = calloc(1, sizeof *known);
    enum err err = known ? known_read(known, row->value) : ERR_MEMORY;
    if (err == OK) err = groups_add(context, known);
    if (err != OK) group_known_free(known);
    return err;
}

static enum err more_load(void *context, const struct stored_row *row) {
    const struct engine *engine = context;
    struct group_more more;
    if (!group_more_read(&more, row->value)) return ERR_FORMAT;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        struct group_known *known = groups_of(engine)->list[i];
        if (memcmp(known->id, row->id, KEY_ID_BYTES) != 0) continue;
        known->left_ms = more.left_ms;
        known->linked_ms = more.linked_ms;
        known->lost_version = more.lost_version;
        if (more.agreement.size == HASH_BYTES) memcpy(known->agreement_id, more.agreement.data, HASH_BYTES);
        if (more.case_ref.size > 0) memcpy(known->case_ref, more.case_ref.data, more.case_ref.size);
        buf_put(&known->agreed, more.agreed);
        buf_put(&known->pass_missed, more.pass_missed);
        buf_put(&known->leavers, more.leavers);
        if (known->agreed.failed || known->leavers.failed || known->pass_missed.failed) return ERR_MEMORY;
        return more.ending.size > 0 ? membership_load(&known->membership, more.ending) : OK;
    }
    return OK;
}

/* An unreadable member list aborts start-up: ignoring it would admit agencies that it excludes. */
enum err groups_load(struct engine *engine) {
    enum err err = rows_load(engine->store, ROW_RANGE(ROW_GROUP), known_load, engine);
    return err == OK ? rows_load(engine->store, ROW_RANGE(ROW_GROUP_MORE), more_load, engine) : err;
}
