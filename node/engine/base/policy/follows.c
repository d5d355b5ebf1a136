#include "node/engine/base/policy/follows.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "crypto/units.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

SCHEMA(follow_terms, IS(1), UINT(label_max, TLP_CLEAR, TLP_RED), UINT(decided_ms), BIN(members), BIN(former));

void follows_free(struct engine *engine) {
    buf_free(&follows_of(engine)->rows);
    buf_free(&follows_of(engine)->kept);
    buf_free(&follows_of(engine)->ties);
    buf_free(&follows_of(engine)->unblocking);
}

/* --- the decisions --- */

void follows_row_put(struct buf *rows, struct bytes group_id, struct bytes terms) {
    if (group_id.size != HASH_BYTES || terms.size == 0) return;
    buf_put(rows, group_id);
    buf_put_u32(rows, (uint32_t)terms.size);
    buf_put(rows, terms);
}

bool follows_set(struct engine *engine, struct buf *rows, struct buf *kept) {
    struct follows *follows = follows_of(engine);
    const bool differs = !bytes_equal(bytes_of_buf(rows), bytes_of_buf(&follows->rows)) ||
                         !bytes_equal(bytes_of_buf(kept), bytes_of_buf(&follows->kept));
    if (rows->failed || kept->failed) engine_fail(engine, "out of memory for followed groups");
    buf_free(&follows->rows);
    buf_free(&follows->kept);
    follows->rows = *rows;
    follows->kept = *kept;
    follows->made_at = 0;
    *rows = *kept = (struct buf){0};
    return differs;
}

uint64_t follows_changes(const struct engine *engine) {
    return engine->facts_changes + engine->recipients_changes + groups_of(engine)->count;
}

bool follows_group(const struct engine *engine, const uint8_t group_id[static HASH_BYTES], struct follow_terms *out) {
    struct follow_terms terms;
    for (struct cursor rows = cursor_of(bytes_of_buf(&follows_of(engine)->rows)); rows.left > 0 && !rows.failed;) {
        const struct bytes id = cursor_take(&rows, HASH_BYTES);
        const struct bytes text = cursor_take(&rows, cursor_u32(&rows));
        if (bytes_equal(id, bytes_of(group_id, HASH_BYTES))) return follow_terms_read(out ? out : &terms, text);
    }
    return false;
}

bool follows_list_has(struct bytes list, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t at = 0; at + FOLLOWS_ID_BYTES <= list.size; at += FOLLOWS_ID_BYTES)
        if (memcmp(list.data + at, agency_id, FOLLOWS_ID_BYTES) == 0) return true;
    return false;
}

/* --- the ties --- */

/* Is this removal one of too many in a day, which no person has seen? */
static bool one_of_many(const struct group *group, const struct follow_terms *terms, const uint8_t *agency_id) {
    const uint64_t at_ms = group_removed_ms(group, agency_id);
    size_t count = 0;
    if (follows_list_has(terms->former, agency_id)) return false;
    for (size_t i = 0; i < group->roster.member_count && count <= FOLLOWS_CHANGES_MAX; i++) {
        const struct roster_member *row = &group->roster.members[i];
        const uint64_t removed_ms = group->contested_count > 0 ? group_removed_ms(group, row->agency_id) : row->removed_ms;
        count += removed_ms != 0 && removed_ms <= at_ms && removed_ms + DAY_MS > at_ms &&
                 !follows_list_has(terms->former, row->agency_id);
    }
    return count > FOLLOWS_CHANGES_MAX;
}

/* The ties stay sorted. */
static struct follow_tie *tie_take(struct buf *ties, const uint8_t *agency_id) {
    struct follow_tie *list = (void *)ties->data, fresh = {0};
    const size_t count = ties->size / sizeof fresh;
    const size_t at = BISECT(i, 0, count, memcmp(list[i].agency_id, agency_id, AGENCY_ID_BYTES) < 0);
    if (at < count && memcmp(list[at].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &list[at];
    memcpy(fresh.agency_id, agency_id, AGENCY_ID_BYTES);
    buf_put_raw(ties, &fresh, sizeof fresh);
    if (ties->failed) return NULL;
    list = (void *)ties->data;
    memmove(list + at + 1, list + at, (count - at) * sizeof fresh);
    list[at] = fresh;
    return &list[at];
}

static void roster_tie(const struct engine *engine, struct buf *ties, const struct group_known *known,
                       const struct follow_terms *terms) {
    const struct group *group = known->group;
    const struct roster_member *own = roster_member(&group->roster, engine->agency_id);
    for (size_t i = 0; i < group->roster.member_count; i++) {
        struct follow_tie *tie = tie_take(ties, group->roster.members[i].agency_id);
        if (!tie) return;
        if (group_place(group, tie->agency_id) == ROSTER_MEMBER) {
            tie->label_max = MAX(tie->label_max, terms->label_max);
        } else {
            tie->expelled = true;
            tie->unblocks |= !one_of_many(group, terms, tie->agency_id);
            const uint64_t removed_ms = group_removed_ms(group, tie->agency_id);
            if (own && own != &group->roster.members[i] && removed_ms >= own->since_ms &&
                !group_left_by(engine, known, tie->agency_id))
                tie->ousted_ms = MAX(tie->ousted_ms, removed_ms);
        }
    }
}

static bool is_kept(const struct follows *follows, const struct follow_tie *tie) {
    const struct follow_kept *list = (const void *)follows->kept.data;
    for (size_t i = 0; tie->ousted_ms != 0 && i < follows->kept.size / sizeof *list; i++)
        if (list[i].at_ms > tie->ousted_ms && memcmp(list[i].agency_id, tie->agency_id, AGENCY_ID_BYTES) == 0) return true;
    return tie->ousted_ms == 0;
}

static int ties_order(const void *one, const void *other) { return memcmp(one, other, AGENCY_ID_BYTES); }

static const struct follows *ties_make(const struct engine *engine) {
    struct follows *follows = follows_of(engine);
    struct follow_terms terms;
    struct follow_tie *tie;
    if (follows->made_at == follows_changes(engine) + 1) return follows;
    buf_clear(&follows->ties);
    buf_clear(&follows->unblocking);
    for (size_t i = 0; follows->rows.size > 0 && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (!group_hidden(known) && follows_group(engine, known->id, &terms)) roster_tie(engine, &follows->ties, known, &terms);
    }
    for (size_t i = 0; i < engine->name_count; i++)
        if (engine->names[i].by_roster && (tie = tie_take(&follows->ties, engine->names[i].agency_id)) != NULL)
            tie->by_roster = true;
    const size_t count = follows->ties.size / sizeof *tie;
    /* Searching the pins for each former member would take their product. */
    bool *pinned = calloc(count + 1, sizeof *pinned);
    follows->ties.failed |= !pinned;
    for (size_t i = 0; pinned && count > 0 && i < gossip_agency_count(engine->gossip); i++) {
        tie = bsearch(gossip_agency(engine->gossip, i)->id, follows->ties.data, count, sizeof *tie, ties_order);
        if (tie) pinned[tie - (struct follow_tie *)(void *)follows->ties.data] = true;
    }
    for (size_t i = 0; pinned && i < count; i++) {
        tie = (struct follow_tie *)(void *)follows->ties.data + i;
        /* Removing an expelled member's pin must not bring its values back. */
        const bool unpinned = tie->label_max == TLP_NONE && !pinned[i];
        tie->unlisted = tie->label_max == TLP_NONE && (tie->by_roster || (!unpinned && !is_kept(follows, tie)));
        tie->expelled &= tie->unlisted || unpinned;
        tie->unblocks &= tie->unlisted || unpinned;
        if (tie->unblocks) buf_put_raw(&follows->unblocking, tie->agency_id, AGENCY_ID_BYTES);
    }
    free(pinned);
    follows->made_at = follows->ties.failed ? 0 : follows_changes(engine) + 1;
    return follows;
}

struct follow_tie follows_tie(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct buf *ties = &ties_make(engine)->ties;
    if (ties->failed) return (struct follow_tie){.unlisted = engine_agency_by_policy(engine, agency_id)};
    const struct follow_tie *tie =
        ties->size > 0 ? bsearch(agency_id, ties->data, ties->size / sizeof *tie, sizeof *tie, ties_order) : NULL;
    return tie ? *tie : (struct follow_tie){0};
}

struct bytes follows_unblocking(const struct engine *engine) {
    return bytes_of_buf(&ties_make(engine)->unblocking);
}

bool follows_unblocks(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return follows_unblocking(engine).size > 0 && follows_tie(engine, agency_id).unblocks;
}
