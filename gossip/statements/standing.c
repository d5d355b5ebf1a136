#include "gossip/statements/standing.h"

#include "gossip/codec/schema_table.h"

#include <string.h>

#define VERSIONS_LEAP 65536 /* how far one word may be ahead of the standing known */

void standing_of_roster(struct standing *out, const struct roster *roster, const uint8_t group_id[static HASH_BYTES],
                        bool removed) {
    *out = (struct standing){.version = roster->version, .time_ms = roster->time_ms, .ceiling = roster->ceiling};
    memcpy(out->group_id, group_id, HASH_BYTES);
    memcpy(out->name, roster->name, sizeof out->name);
    memcpy(out->purpose, roster->purpose, sizeof out->purpose);
    out->starts_ms = roster->starts_ms, out->ends_ms = roster->ends_ms;
    out->closed = roster->closed, out->removed = removed;
    memcpy(out->admins, roster->admins, sizeof out->admins);
    out->admin_count = roster->admin_count, out->threshold = roster->threshold;
}

static bool sound(const void *record) {
    const struct standing *standing = record;
    return roster_name_valid(bytes_of_text(standing->name)) && (!standing->ends_ms || standing->ends_ms > standing->starts_ms) &&
           standing->threshold <= standing->admin_count;
}

SCHEMA_WITH(standing, 0, sound, IS(2), FIXED(group_id), UINT(version, 1), UINT(time_ms), CHARS(name), LINE_CHARS(purpose),
            UINT(ceiling, TLP_CLEAR, TLP_RED), UINT(starts_ms), UINT(ends_ms), BOOL(closed), BOOL(removed),
            FIXED_ROWS(admins, admin_count), UINT(threshold, 1));

bool standing_admin(const struct standing *standing, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < standing->admin_count; i++)
        if (memcmp(standing->admins[i], agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* As roster.c: what stands before the admins in a roster never changes, and a closed group stays closed. */
static bool same_for_ever(const struct standing *before, const struct standing *next) {
    return memcmp(before->group_id, next->group_id, HASH_BYTES) == 0 && strcmp(before->name, next->name) == 0 &&
           strcmp(before->purpose, next->purpose) == 0 && before->ceiling == next->ceiling && before->starts_ms == next->starts_ms;
}

bool standing_replaces(const struct standing *before, const struct standing *next) {
    if (before->closed || next->version < 2) return false;
    return next->closed || next->version > before->version ||
           (next->version == before->version && next->removed && !before->removed);
}

enum err standing_follows(const struct standing *before, const struct standing *next,
                          const uint8_t author[static AGENCY_ID_BYTES]) {
    if (!same_for_ever(before, next)) return ERR_CHAIN;
    if (!standing_admin(before, author)) return ERR_DENIED;
    if (!standing_replaces(before, next)) return next->version <= before->version ? ERR_EXISTS : ERR_CHAIN;
    return next->version > before->version && next->version - before->version > VERSIONS_LEAP ? ERR_RANGE : OK;
}

enum roster_phase standing_phase(const struct standing *standing, uint64_t now_ms) {
    if (standing->closed || (standing->ends_ms && now_ms >= standing->ends_ms)) return ROSTER_OVER;
    return now_ms < standing->starts_ms ? ROSTER_BEFORE : ROSTER_RUNNING;
}
