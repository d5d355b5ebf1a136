#include "gossip/statements/roster.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

bool roster_name_valid(struct bytes name) {
    if (name.size == 0 || name.size > LIMIT_GROUP_NAME_BYTES) return false;
    for (size_t i = 0; i < name.size; i++) {
        uint8_t c = name.data[i];
        bool word = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        if (!word && (i == 0 || (c != '.' && c != '_' && c != '-'))) return false;
    }
    return true;
}

void roster_hash(uint8_t out[static HASH_BYTES], struct bytes encoded) {
    hash_of(out, "comity-roster", encoded, bytes_of(NULL, 0));
}

void roster_free(struct roster *roster) {
    free(roster->members);
    *roster = (struct roster){0};
}

static struct roster_member *rows_sized(struct roster_member *rows, size_t count) {
    struct roster_member *sized = realloc(rows, (count > 0 ? count : 1) * sizeof *rows);
    assert(sized);
    return sized;
}

struct roster roster_copy(const struct roster *from) {
    struct roster copy = *from;
    copy.members = rows_sized(nullptr, from->member_count);
    if (from->member_count > 0) memcpy(copy.members, from->members, from->member_count * sizeof *from->members);
    return copy;
}

void roster_set(struct roster *out, const struct roster *from) {
    const struct roster copy = roster_copy(from);
    roster_free(out);
    *out = copy;
}

/* Where the agency's row stands, or where it belongs. */
static size_t row_at(const struct roster *roster, const uint8_t *agency_id) {
    return BISECT(i, 0, roster->member_count, memcmp(roster->members[i].agency_id, agency_id, AGENCY_ID_BYTES) < 0);
}

const struct roster_member *roster_member(const struct roster *roster, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const size_t at = row_at(roster, agency_id);
    if (at == roster->member_count) return nullptr;
    return memcmp(roster->members[at].agency_id, agency_id, AGENCY_ID_BYTES) == 0 ? &roster->members[at] : nullptr;
}

enum roster_place roster_place(const struct roster *roster, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct roster_member *member = roster_member(roster, agency_id);
    if (!member) return ROSTER_NEVER;
    return member->removed_ms ? ROSTER_REMOVED : ROSTER_MEMBER;
}

int roster_admin(const struct roster *roster, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < roster->admin_count; i++)
        if (memcmp(roster->admins[i], agency_id, AGENCY_ID_BYTES) == 0) return (int)i;
    return -1;
}

enum roster_phase roster_phase(const struct roster *roster, uint64_t now_ms) {
    if (roster->closed || (roster->ends_ms && now_ms >= roster->ends_ms)) return ROSTER_OVER;
    return now_ms < roster->starts_ms ? ROSTER_BEFORE : ROSTER_RUNNING;
}

/* --- form --- */

static bool members_sound(const struct roster *roster) {
    for (size_t i = 0; i < roster->member_count; i++) {
        const struct roster_member *member = &roster->members[i];
        if (i > 0 && memcmp(member[-1].agency_id, member->agency_id, AGENCY_ID_BYTES) >= 0) return false;
        if (member->since_ms > roster->time_ms || member->removed_ms > roster->time_ms) return false;
        if (member->removed_ms && member->removed_ms < member->since_ms) return false;
    }
    return true;
}

static bool admins_sound(const struct roster *roster) {
    if (roster->threshold > roster->admin_count) return false;
    for (size_t i = 0; i < roster->admin_count; i++) {
        if (roster_place(roster, roster->admins[i]) != ROSTER_MEMBER) return false;
        if (roster_admin(roster, roster->admins[i]) != (int)i) return false; /* stands twice */
    }
    return roster_place(roster, roster->lead) == ROSTER_MEMBER;
}

static bool roster_sound(const struct roster *roster) {
    static const uint8_t none[HASH_BYTES];
    bool first = roster->version == 1;
    if (roster->admin_count > LIMIT_GROUP_ADMINS || roster->member_count > LIMIT_GROUP_MEMBERS) return false;
    if (!roster_name_valid(bytes_of(roster->name, strnlen(roster->name, sizeof roster->name)))) return false;
    if (first != (memcmp(roster->group_id, none, HASH_BYTES) == 0)) return false;
    if (first != (memcmp(roster->previous, none, HASH_BYTES) == 0)) return false;
    if (roster->ends_ms && roster->ends_ms <= roster->starts_ms) return false;
    if (first && roster_admin(roster, roster->originator) != 0) return false;
    return members_sound(roster) && admins_sound(roster);
}

const struct schema *roster_member_schema(void);
SCHEMA(roster_member, FIXED(agency_id), UINT(since_ms), UINT(removed_ms));
SCHEMA(roster, IS(1), FIXED_OR_EMPTY(group_id), UINT(version, 1), FIXED_OR_EMPTY(previous), UINT(time_ms), FIXED(salt), CHARS(name),
       LINE_CHARS(purpose), FIXED(originator), UINT(ceiling, TLP_CLEAR, TLP_RED), UINT(starts_ms),
       UINT(history, ROSTER_HISTORY_NONE, ROSTER_HISTORY_ALL), BOOL(hidden), FIXED_ROWS(admins, admin_count), UINT(threshold, 1),
       FIXED(lead), UINT(ends_ms), BOOL(closed), RECORDS(rows, roster_member), NIL);

enum err roster_encode(struct buf *out, const struct roster *from) {
    SCOPED struct buf rows = {0};
    struct roster written = *from;
    enum err err = roster_sound(from) ? OK : ERR_RANGE;
    for (size_t i = 0; err == OK && i < from->member_count; i++)
        err = schema_write(&rows, roster_member_schema(), &from->members[i]);
    written.rows = (struct schema_list){(uint32_t)from->member_count, bytes_of_buf(&rows)};
    if (err != OK) out->failed = true;
    return err == OK ? schema_write(out, roster_schema(), &written) : err;
}

enum err roster_decode(struct roster *out, struct bytes text) {
    roster_free(out);
    const enum err err = schema_read(out, roster_schema(), text);
    const struct schema_list rows = out->rows;
    out->rows = (struct schema_list){0};
    if (err != OK) return err;
    if (rows.count > LIMIT_GROUP_MEMBERS) return ERR_RANGE;
    struct pack_reader reader = pack_reader_of(rows.values);
    out->members = rows_sized(nullptr, rows.count);
    for (; out->member_count < rows.count; out->member_count++)
        if (!schema_next(&out->members[out->member_count], roster_member_schema(), &reader)) return ERR_FORMAT;
    return roster_sound(out) ? OK : ERR_RANGE;
}

/* --- what may follow --- */

static bool same_for_ever(const struct roster *before, const struct roster *next) {
    return memcmp(before->salt, next->salt, ROSTER_SALT_BYTES) == 0 && strcmp(before->name, next->name) == 0 &&
           strcmp(before->purpose, next->purpose) == 0 && memcmp(before->originator, next->originator, AGENCY_ID_BYTES) == 0 &&
           before->ceiling == next->ceiling && before->starts_ms == next->starts_ms && before->history == next->history &&
           before->hidden == next->hidden;
}

/* Rows stay, and what a row says of the past stays with it: a change is dated between the two versions. */
static bool member_follows(const struct roster *before, const struct roster *next, const struct roster_member *row) {
    const struct roster_member *old = roster_member(before, row->agency_id);
    if (!old) return row->since_ms >= before->time_ms && row->removed_ms == 0;
    if (row->since_ms == old->since_ms && row->removed_ms == old->removed_ms) return true;
    if (!old->removed_ms)
        return row->since_ms == old->since_ms && row->removed_ms >= before->time_ms && row->removed_ms <= next->time_ms;
    return row->since_ms >= before->time_ms && row->since_ms >= old->removed_ms && row->removed_ms == 0;
}

enum err roster_continues(const struct roster *before, const struct roster *next) {
    if (roster_phase(before, next->time_ms) == ROSTER_OVER) return ERR_DENIED;
    return next->time_ms < before->time_ms || !same_for_ever(before, next) ? ERR_RANGE : OK;
}

enum err roster_follows(const struct roster *before, const uint8_t before_hash[static HASH_BYTES], const struct roster *next) {
    const uint8_t *id = before->version == 1 ? before_hash : before->group_id;
    if (next->version != before->version + 1 || memcmp(next->previous, before_hash, HASH_BYTES) != 0) return ERR_CHAIN;
    if (memcmp(next->group_id, id, HASH_BYTES) != 0) return ERR_CHAIN;
    enum err err = roster_continues(before, next);
    if (err != OK) return err;
    if (next->ends_ms != before->ends_ms && next->ends_ms && next->ends_ms < next->time_ms) return ERR_RANGE;
    size_t kept = 0;
    for (size_t i = 0; i < next->member_count; i++) {
        if (!member_follows(before, next, &next->members[i])) return ERR_RANGE;
        kept += roster_member(before, next->members[i].agency_id) != NULL;
    }
    return kept == before->member_count ? OK : ERR_RANGE;
}

/* --- changes --- */

enum err roster_add(struct roster *roster, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const size_t at = row_at(roster, agency_id);
    const enum roster_place place = roster_place(roster, agency_id);
    struct roster_member row = {.since_ms = roster->time_ms};
    if (place == ROSTER_MEMBER) return ERR_EXISTS;
    memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
    if (place == ROSTER_NEVER) {
        if (roster->member_count == LIMIT_GROUP_MEMBERS) return ERR_LIMIT;
        roster->members = rows_sized(roster->members, roster->member_count + 1);
        memmove(roster->members + at + 1, roster->members + at, (roster->member_count++ - at) * sizeof row);
    }
    roster->members[at] = row;
    return OK;
}

enum err roster_remove(struct roster *roster, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const int admin = roster_admin(roster, agency_id);
    const enum roster_place place = roster_place(roster, agency_id);
    if (admin >= 0 && roster->admin_count == 1) return ERR_DENIED;
    if (place != ROSTER_MEMBER) return place == ROSTER_REMOVED ? ERR_EXISTS : ERR_NOT_FOUND;
    roster->members[row_at(roster, agency_id)].removed_ms = roster->time_ms;
    if (admin >= 0) {
        roster->admin_count--;
        memmove(roster->admins[admin], roster->admins[admin + 1], (roster->admin_count - (size_t)admin) * AGENCY_ID_BYTES);
        if (roster->threshold > roster->admin_count) roster->threshold = (uint8_t)roster->admin_count;
    }
    if (memcmp(roster->lead, agency_id, AGENCY_ID_BYTES) == 0) memcpy(roster->lead, roster->admins[0], AGENCY_ID_BYTES);
    return OK;
}

static bool is_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *id) {
    for (size_t i = 0; i < count; i++)
        if (memcmp(ids[i], id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

enum err roster_appoint(struct roster *roster, const uint8_t (*admins)[AGENCY_ID_BYTES], size_t count, uint8_t threshold) {
    uint8_t ordered[LIMIT_GROUP_ADMINS][AGENCY_ID_BYTES];
    size_t found = 0;
    if (count > LIMIT_GROUP_ADMINS || threshold == 0 || threshold > count) return ERR_RANGE;
    for (size_t i = 0; i < roster->admin_count; i++)
        if (is_among(admins, count, roster->admins[i])) memcpy(ordered[found++], roster->admins[i], AGENCY_ID_BYTES);
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++)
        if (!member->removed_ms && roster_admin(roster, member->agency_id) < 0 && is_among(admins, count, member->agency_id))
            memcpy(ordered[found++], member->agency_id, AGENCY_ID_BYTES);
    if (found != count) return ERR_RANGE;
    memcpy(roster->admins, ordered, count * AGENCY_ID_BYTES);
    roster->admin_count = count;
    roster->threshold = threshold;
    if (roster_admin(roster, roster->lead) < 0) memcpy(roster->lead, roster->admins[0], AGENCY_ID_BYTES);
    return OK;
}
