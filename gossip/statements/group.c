#include "gossip/statements/group.h"

#include "gossip/codec/schema_table.h"
#include "gossip/codec/pack.h"

#include <stdlib.h>
#include <string.h>

static void version_free(struct group_version *version) {
    if (!version) return;
    buf_free(&version->bytes);
    free(version);
}

void group_free(struct group *group) {
    for (size_t i = 0; i < group->version_count; i++) version_free(group->versions[i]);
    buf_free(&group->first);
    buf_free(&group->base);
    buf_free(&group->bytes);
    roster_free(&group->roster);
    free(group->contested);
    *group = (struct group){0};
}

static enum err buf_set(struct buf *out, struct bytes bytes) {
    buf_clear(out);
    buf_put(out, bytes);
    return buf_result(out);
}

/* --- which version is in force --- */

/* How the signers of a version stand with a list of admins: their number, and the place of the first of them. */
struct vote {
    size_t votes;
    int first;
};

static struct vote vote_of(const struct group_version *version, const struct roster *roster) {
    struct vote vote = {.first = LIMIT_GROUP_ADMINS};
    for (size_t i = 0; i < version->signer_count; i++) {
        int place = roster_admin(roster, version->signers[i]);
        if (place < 0) continue;
        vote.votes++;
        if (place < vote.first) vote.first = place;
    }
    return vote;
}

/* The best version that follows the one in force; null when none does. */
static struct group_version *follower(struct group *group) {
    SCOPED_ROSTER struct roster roster = {0};
    struct group_version *best = NULL;
    int best_first = 0;
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *version = group->versions[i];
        if (version->barred || version->version != group->roster.version + 1) continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK) continue;
        if (roster_follows(&group->roster, group->hash, &roster) != OK) continue;
        struct vote vote = vote_of(version, &group->roster);
        if (vote.votes < group->roster.threshold) continue;
        bool better =
            !best || vote.first < best_first || (vote.first == best_first && memcmp(version->hash, best->hash, HASH_BYTES) < 0);
        if (best) group->contradicted = version->version;
        if (better) best = version, best_first = vote.first;
    }
    return best;
}

static bool is_handover(const struct group *group, const struct group_version *version) {
    for (size_t i = 0; i < version->signer_count; i++)
        if (memcmp(version->signers[i], group->id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* A later version whose predecessors never came, signed by enough admins of the one that is held: who was removed cannot leap over its
   removal. Unless it is a hand-over, enough of its own admins have signed it too, so it does not wait for anybody. The earliest of them. */
static struct group_version *anchor(const struct group *group, bool handover) {
    SCOPED_ROSTER struct roster roster = {0};
    struct group_version *best = NULL;
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *version = group->versions[i];
        if (version->barred || version->version <= group->roster.version || (handover && !is_handover(group, version))) continue;
        /* Something follows directly. If several must sign it, a newcomer may never hear a signer that is gone by now. */
        if (version->version == group->roster.version + 1 && group->roster.threshold == 1 && !handover) return NULL;
        if (version->version == group->roster.version + 1) continue;
        if (best && (version->version > best->version ||
                     (version->version == best->version && memcmp(version->hash, best->hash, HASH_BYTES) > 0)))
            continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK) continue;
        if (roster_continues(&group->roster, &roster) != OK) continue;
        if (!handover && vote_of(version, &roster).votes < roster.threshold) continue;
        if (vote_of(version, &group->roster).votes < group->roster.threshold) continue;
        best = version;
    }
    return best;
}

static enum err adopt(struct group *group, struct bytes bytes) {
    enum err err = roster_decode(&group->roster, bytes);
    roster_hash(group->hash, bytes);
    return err == OK ? buf_set(&group->bytes, bytes) : err;
}

/* --- what the versions beside it say --- */

struct group_version *group_version_find(const struct group *group, const uint8_t hash[static HASH_BYTES]) {
    for (size_t i = 0; i < group->version_count; i++)
        if (memcmp(group->versions[i]->hash, hash, HASH_BYTES) == 0) return group->versions[i];
    return NULL;
}

bool group_before(const struct group *group, const struct roster *roster, struct roster *out) {
    uint8_t base[HASH_BYTES];
    const struct group_version *before = group_version_find(group, roster->previous);
    roster_hash(base, bytes_of_buf(&group->base));
    if (!before && memcmp(base, roster->previous, HASH_BYTES) != 0) return false;
    return roster_decode(out, bytes_of_buf(before ? &before->bytes : &group->base)) == OK;
}

/* Did as many admins as it takes sign the version, and did it follow one of which the same is true? */
static bool version_good(const struct group *group, const struct group_version *version, struct roster *roster) {
    const struct group_version *previous = group_version_find(group, version->previous); /* null: the base, or unknown */
    SCOPED_ROSTER struct roster before = {0};
    return !version->barred && (!previous || previous->good) && roster_decode(roster, bytes_of_buf(&version->bytes)) == OK &&
           group_before(group, roster, &before) && roster_follows(&before, roster->previous, roster) == OK &&
           vote_of(version, &before).votes >= before.threshold;
}

/* When the agency was last added and last removed, by any good version. */
struct spoken {
    uint64_t added_ms, removed_ms;
};

/* An admin in force is removed by who is still one: of two who remove each other one stays. */
static void members_hear(const struct group *group, const struct group_version *version, const struct roster *roster,
                         struct spoken *spoken) {
    bool by_admin = vote_of(version, &group->roster).votes > 0;
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const uint8_t *id = group->roster.members[i].agency_id;
        const struct roster_member *row = roster_member(roster, id);
        if (!row) continue;
        if (row->since_ms > spoken[i].added_ms) spoken[i].added_ms = row->since_ms;
        if (row->removed_ms > spoken[i].removed_ms && (by_admin || roster_admin(&group->roster, id) < 0))
            spoken[i].removed_ms = row->removed_ms;
    }
}

/* Versions that contradict the one in force cannot change it, but to shut out: whom they removed, and, when they closed the group, everybody. */
static enum err beside(struct group *group) {
    SCOPED_ROSTER struct roster roster = {0};
    size_t aside = 0;
    for (size_t i = 0; i < group->version_count; i++) {
        group->versions[i]->good = group->versions[i]->in_force;
        aside += !group->versions[i]->good;
    }
    if (aside == 0) return OK;
    struct spoken *spoken = calloc(group->roster.member_count, sizeof *spoken);
    group->contested = spoken ? calloc(group->roster.member_count, sizeof *group->contested) : nullptr;
    if (!group->contested) {
        free(spoken);
        return ERR_MEMORY;
    }
    for (bool more = true; more;) { /* whatever order they stand in */
        more = false;
        for (size_t i = 0; i < group->version_count; i++) {
            if (group->versions[i]->good || !version_good(group, group->versions[i], &roster)) continue;
            group->versions[i]->good = more = true;
            members_hear(group, group->versions[i], &roster, spoken);
            if (roster.closed && roster.time_ms > group->closed_ms) group->closed_ms = roster.time_ms;
        }
    }
    for (size_t i = 0; i < group->roster.member_count; i++) {
        const struct roster_member *row = &group->roster.members[i];
        uint64_t added_ms = row->since_ms > spoken[i].added_ms ? row->since_ms : spoken[i].added_ms;
        if (row->removed_ms || spoken[i].removed_ms == 0 || spoken[i].removed_ms < added_ms) continue;
        group->contested[i] = spoken[i].removed_ms;
        group->contested_count++;
        if (spoken[i].removed_ms > group->contested_ms) group->contested_ms = spoken[i].removed_ms;
    }
    if (group->roster.closed) group->closed_ms = 0;
    if (group->closed_ms) group->roster.closed = true;
    free(spoken);
    return OK;
}

static void bars_spread(struct group *group) {
    bool more = false;
    for (size_t i = 0; i < group->version_count; i++) {
        group->versions[i]->barred = group->versions[i]->aside != GROUP_COUNTS;
        more |= group->versions[i]->barred;
    }
    while (more) {
        more = false;
        for (size_t i = 0; i < group->version_count; i++) {
            const struct group_version *previous = group_version_find(group, group->versions[i]->previous);
            if (previous && previous->barred && !group->versions[i]->barred) group->versions[i]->barred = more = true;
        }
    }
}

enum err group_walk(struct group *group) {
    struct group_version *next;
    bars_spread(group);
    free(group->contested);
    group->contested = nullptr;
    group->contested_count = 0, group->contradicted = group->contested_ms = group->closed_ms = 0;
    for (size_t i = 0; i < group->version_count; i++) group->versions[i]->in_force = false;
    enum err err = adopt(group, bytes_of_buf(&group->base));
    while (err == OK) {
        next = follower(group);
        if (!next) next = anchor(group, true);
        if (!next) next = anchor(group, false);
        if (!next) break;
        next->in_force = true;
        err = adopt(group, bytes_of_buf(&next->bytes));
    }
    return err == OK ? beside(group) : err;
}

/* --- forks --- */

bool group_signed_alone(const struct group *group, const struct group_version *version,
                        const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < version->signer_count; i++)
        if (memcmp(version->signers[i], agency_id, AGENCY_ID_BYTES) != 0 &&
            memcmp(version->signers[i], group->id, AGENCY_ID_BYTES) != 0)
            return false;
    return true;
}

static struct group_version *in_force_at(const struct group *group, uint64_t number) {
    for (size_t i = 0; i < group->version_count; i++)
        if (group->versions[i]->in_force && group->versions[i]->version == number) return group->versions[i];
    return NULL;
}

/* What was in force before a version was taken. */
struct known {
    const struct group_version *versions[LIMIT_GROUP_VERSIONS];
    size_t count, contested_count;
    uint64_t contested_ms, number;
    bool closed;
};

static struct known known_of(const struct group *group) {
    struct known known = {.contested_count = group->contested_count,
                          .contested_ms = group->contested_ms,
                          .number = group->roster.version,
                          .closed = group->roster.closed};
    for (size_t i = 0; i < group->version_count; i++)
        if (group->versions[i]->in_force) known.versions[known.count++] = group->versions[i];
    return known;
}

/* Has the version displaced one that was in force, or shut somebody out from beside? Filling a gap in the past does neither. */
static bool upsets(const struct group *group, const struct known *known, const struct group_version *taken) {
    for (size_t i = 0; i < known->count; i++)
        if (!known->versions[i]->in_force && in_force_at(group, known->versions[i]->version)) return true;
    return !taken->in_force && known->number == group->roster.version &&
           (group->contested_count > known->contested_count || group->contested_ms > known->contested_ms ||
            group->roster.closed != known->closed);
}

static bool led_alone_from(const struct group *group, uint64_t number, const uint8_t *admin) {
    for (size_t i = 0; i < group->version_count; i++)
        if (group->versions[i]->in_force && group->versions[i]->version >= number &&
            !group_signed_alone(group, group->versions[i], admin))
            return false;
    return true;
}

/* `side` has lost, but dismisses an admin in force. If its signers are no admins, it is a fork. If they are, and all that is in
   force since is that admin's own work, then this is the fork, and has only arrived first. Returns the fork's first version. */
static struct group_version *fork_beside(const struct group *group, struct group_version *side) {
    SCOPED_ROSTER struct roster roster = {0}, before = {0};
    struct group_version *root = side;
    if (side->in_force || !side->good || roster_decode(&roster, bytes_of_buf(&side->bytes)) != OK) return NULL;
    if (!group_before(group, &roster, &before)) return NULL;
    for (struct group_version *up; (up = group_version_find(group, root->previous)) && !up->in_force;) root = up;
    for (size_t i = 0; i < before.admin_count; i++) {
        const uint8_t *admin = before.admins[i];
        if (roster_admin(&roster, admin) >= 0 || roster_admin(&group->roster, admin) < 0) continue;
        if (vote_of(side, &group->roster).votes == 0) return root;
        if (!group_signed_alone(group, side, admin) && led_alone_from(group, root->version, admin))
            return in_force_at(group, root->version);
    }
    return NULL;
}

static enum err dispute(struct group *group, struct group_version *fork) {
    fork->aside = GROUP_DISPUTED;
    return group_walk(group);
}

/* `place`: what the author was before the version was taken, if it was an admin; otherwise ROSTER_NEVER. */
static enum err guard(struct group *group, const struct known *known, struct group_version *taken, enum roster_place place) {
    if (place != ROSTER_MEMBER &&
        (upsets(group, known, taken) || (place == ROSTER_REMOVED && taken->in_force && taken->version > known->number)))
        return dispute(group, taken);
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *fork = fork_beside(group, group->versions[i]);
        if (fork) return dispute(group, fork);
    }
    return OK;
}

const struct group_version *group_disputed(const struct group *group) {
    for (size_t i = 0; i < group->version_count; i++)
        if (group->versions[i]->aside == GROUP_DISPUTED) return group->versions[i];
    return NULL;
}

void group_fork_choose(struct group *group, bool fork) {
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *version = group->versions[i], *root = version;
        if (version->aside != GROUP_DISPUTED) continue;
        for (struct group_version *up; (up = group_version_find(group, root->previous)) && !up->in_force;) root = up;
        struct group_version *rival = in_force_at(group, root->version);
        version->aside = fork ? GROUP_COUNTS : GROUP_REJECTED;
        if (fork && rival) rival->aside = GROUP_REJECTED;
    }
}

/* --- taking versions --- */

static enum err begin(struct group *out, struct bytes first, struct bytes base) {
    *out = (struct group){0};
    roster_hash(out->id, first);
    enum err err = roster_decode(&out->roster, first);
    if (err == OK && out->roster.version != 1) err = ERR_CHAIN;
    if (err == OK) err = buf_set(&out->first, first);
    if (err == OK) err = buf_set(&out->base, base);
    if (err == OK) err = adopt(out, base);
    if (err == OK && out->roster.version > 1 && memcmp(out->roster.group_id, out->id, HASH_BYTES) != 0) err = ERR_CHAIN;
    if (err != OK) group_free(out);
    return err;
}

enum err group_open(struct group *out, struct bytes first) { return begin(out, first, first); }

/* Room for one more: versions that lie far enough behind the one in force are settled for good. */
static enum err settle(struct group *group) {
    uint64_t until = group->roster.version > LIMIT_GROUP_SETTLED ? group->roster.version - LIMIT_GROUP_SETTLED : 0;
    const struct group_version *last = NULL;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *each = group->versions[i];
        if (each->in_force && each->version <= until && (!last || each->version > last->version)) last = each;
    }
    enum err err = last ? buf_set(&group->base, bytes_of_buf(&last->bytes)) : OK;
    if (err != OK) return err;
    SCOPED_ROSTER struct roster base = {0};
    err = roster_decode(&base, bytes_of_buf(&group->base));
    for (size_t i = 0; i < group->version_count;) {
        if (group->versions[i]->version > base.version) {
            i++;
            continue;
        }
        version_free(group->versions[i]);
        group->versions[i] = group->versions[--group->version_count];
    }
    return err;
}

static size_t waiting_of(const struct group *group, const uint8_t *author) {
    size_t count = 0;
    for (size_t i = 0; i < group->version_count; i++)
        count += !group->versions[i]->in_force && memcmp(group->versions[i]->signers[0], author, AGENCY_ID_BYTES) == 0;
    return count;
}

/* Which of two versions of one author goes first when it has published too many: what lost already, then the later, then the higher hash.
   So those that could still win stay, whatever order they came in. */
static bool goes_before(const struct group *group, const struct group_version *a, uint64_t version, const uint8_t *hash) {
    bool a_lost = a->version <= group->roster.version, lost = version <= group->roster.version;
    if (a_lost != lost) return a_lost;
    if (a->version != version) return a->version > version;
    return memcmp(a->hash, hash, HASH_BYTES) > 0;
}

static enum err author_room(struct group *group, const uint8_t *author, uint64_t version, const uint8_t *hash) {
    size_t worst = group->version_count;
    if (waiting_of(group, author) < LIMIT_GROUP_OF_AUTHOR) return OK;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *each = group->versions[i];
        if (each->in_force || each->signer_count > 1 || memcmp(each->signers[0], author, AGENCY_ID_BYTES) != 0) continue;
        if (worst == group->version_count ||
            goes_before(group, each, group->versions[worst]->version, group->versions[worst]->hash))
            worst = i;
    }
    if (worst == group->version_count || !goes_before(group, group->versions[worst], version, hash)) return ERR_LIMIT;
    version_free(group->versions[worst]);
    group->versions[worst] = group->versions[--group->version_count];
    return OK;
}

/* What no admin of the roster in force has signed gives way to what one of them says. */
static void strangers_drop(struct group *group, const uint8_t *author) {
    if (roster_admin(&group->roster, author) < 0) return;
    for (size_t i = 0; i < group->version_count; i++) {
        struct group_version *each = group->versions[i];
        if (each->in_force || vote_of(each, &group->roster).votes > 0) continue;
        version_free(each);
        group->versions[i] = group->versions[--group->version_count];
        return;
    }
}

static enum err room(struct group *group, const uint8_t *author, uint64_t version, const uint8_t *hash) {
    enum err err = author_room(group, author, version, hash);
    if (err == OK && group->version_count == LIMIT_GROUP_VERSIONS) err = settle(group);
    if (err == OK && group->version_count == LIMIT_GROUP_VERSIONS) strangers_drop(group, author);
    return err == OK && group->version_count == LIMIT_GROUP_VERSIONS ? ERR_LIMIT : err;
}

static enum err version_sign(struct group_version *version, const uint8_t *author) {
    for (size_t i = 0; i < version->signer_count; i++)
        if (memcmp(version->signers[i], author, AGENCY_ID_BYTES) == 0) return ERR_EXISTS;
    if (version->signer_count == LIMIT_GROUP_SIGNERS) return ERR_LIMIT;
    memcpy(version->signers[version->signer_count++], author, AGENCY_ID_BYTES);
    return OK;
}

static enum err version_add(struct group *group, const uint8_t *author, const struct roster *roster, const uint8_t *hash,
                            struct bytes encoded) {
    struct group_version *version = calloc(1, sizeof *version);
    if (!version) return ERR_MEMORY;
    version->version = roster->version;
    memcpy(version->hash, hash, HASH_BYTES);
    memcpy(version->previous, roster->previous, HASH_BYTES);
    memcpy(version->signers[version->signer_count++], author, AGENCY_ID_BYTES);
    enum err err = buf_set(&version->bytes, encoded);
    if (err == OK)
        group->versions[group->version_count++] = version;
    else
        version_free(version);
    return err;
}

enum err group_take(struct group *group, const uint8_t author[static AGENCY_ID_BYTES], struct bytes encoded) {
    SCOPED_ROSTER struct roster roster = {0}, base = {0};
    uint8_t hash[HASH_BYTES];
    enum err err = roster_decode(&roster, encoded);
    if (err == OK) err = roster_decode(&base, bytes_of_buf(&group->base));
    if (err != OK) return err;
    roster_hash(hash, encoded);
    if (memcmp(roster.version == 1 ? hash : roster.group_id, group->id, HASH_BYTES) != 0) return ERR_CHAIN;
    if (roster.version <= base.version) return ERR_EXISTS;
    struct group_version *version = group_version_find(group, hash);
    if (!version) err = room(group, author, roster.version, hash);
    if (err == OK) err = version ? version_sign(version, author) : version_add(group, author, &roster, hash, encoded);
    if (err != OK) return err;
    const struct known known = known_of(group);
    const enum roster_place place = roster_admin(&group->roster, author) >= 0 ? group_place(group, author) : ROSTER_NEVER;
    err = group_walk(group);
    return err == OK && group->guards ? guard(group, &known, group_version_find(group, hash), place) : err;
}

/* --- questions --- */

void group_next(const struct group *group, struct roster *next, uint64_t now_ms) {
    roster_set(next, &group->roster);
    next->version++;
    memcpy(next->group_id, group->id, HASH_BYTES);
    memcpy(next->previous, group->hash, HASH_BYTES);
    if (now_ms > next->time_ms) next->time_ms = now_ms;
    /* Whoever is added again is added behind the removal, whatever the clocks of both admins say. */
    if (group->contested_count > 0 && next->time_ms <= group->contested_ms) next->time_ms = group->contested_ms + 1;
    for (size_t i = 0; group->contested_count > 0 && i < group->roster.member_count; i++)
        if (group->contested[i]) (void)!roster_remove(next, group->roster.members[i].agency_id); /* not the last admin */
}

bool group_closes(const struct group *group, struct roster *next) {
    if (!group->closed_ms) return false;
    group_next(group, next, group->closed_ms);
    return next->closed = true;
}

static uint64_t row_removed_ms(const struct group *group, const struct roster_member *row) {
    return row->removed_ms || group->contested_count == 0 ? row->removed_ms : group->contested[row - group->roster.members];
}

enum roster_place group_place(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct roster_member *row = roster_member(&group->roster, agency_id);
    return !row ? ROSTER_NEVER : row_removed_ms(group, row) ? ROSTER_REMOVED : ROSTER_MEMBER;
}

uint64_t group_removed_ms(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct roster_member *row = roster_member(&group->roster, agency_id);
    return row ? row_removed_ms(group, row) : 0;
}

size_t group_votes(const struct group *group, const uint8_t hash[static HASH_BYTES], size_t *needed) {
    const struct group_version *version = group_version_find(group, hash);
    *needed = group->roster.threshold;
    return version ? vote_of(version, &group->roster).votes : 0;
}

size_t group_signed(const struct group *group, const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const struct group_version *out[static LIMIT_GROUP_VERSIONS]) {
    size_t count = 0;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        bool ours = false;
        for (size_t k = 0; k < version->signer_count; k++)
            ours = ours || memcmp(version->signers[k], agency_id, AGENCY_ID_BYTES) == 0;
        if (ours && !version->barred && memcmp(version->hash, group->hash, HASH_BYTES) != 0) out[count++] = version;
    }
    return count;
}

/* --- kept --- */

enum err group_save(struct buf *out, const struct group *group) {
    struct group_saved saved = {bytes_of_buf(&group->first), bytes_of_buf(&group->base), {(uint32_t)group->version_count, {0}}};
    struct buf versions = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        const struct bytes signers = bytes_of(version->signers, version->signer_count * AGENCY_ID_BYTES);
        (void)group_vote_write(&versions, &(struct group_vote){bytes_of_buf(&version->bytes), signers, version->aside,
                                                               bytes_of(version->node_id, version->heard_ms ? NODE_ID_BYTES : 0),
                                                               version->heard_ms});
    }
    saved.versions.values = bytes_of_buf(&versions);
    enum err err = versions.failed ? ERR_MEMORY : group_saved_write(out, &saved);
    buf_free(&versions);
    return err;
}

static enum err version_load(struct group *group, struct pack_reader *reader) {
    SCOPED_ROSTER struct roster roster = {0};
    uint8_t hash[HASH_BYTES];
    struct group_vote vote;
    if (!schema_next(&vote, group_vote_schema(), reader)) return ERR_FORMAT;
    if (vote.signers.size == 0 || vote.signers.size % AGENCY_ID_BYTES != 0) return ERR_FORMAT;
    enum err err = roster_decode(&roster, vote.roster);
    if (err != OK) return err;
    roster_hash(hash, vote.roster);
    if (memcmp(roster.group_id, group->id, HASH_BYTES) != 0 || group_version_find(group, hash)) return ERR_CHAIN;
    err = version_add(group, vote.signers.data, &roster, hash, vote.roster);
    for (size_t at = AGENCY_ID_BYTES; err == OK && at < vote.signers.size; at += AGENCY_ID_BYTES)
        err = version_sign(group->versions[group->version_count - 1], vote.signers.data + at);
    if (err != OK) return err;
    struct group_version *version = group->versions[group->version_count - 1];
    version->aside = vote.aside;
    if (vote.node_id.size != NODE_ID_BYTES) return OK;
    memcpy(version->node_id, vote.node_id.data, NODE_ID_BYTES);
    version->heard_ms = vote.heard_ms;
    return OK;
}

enum err group_load(struct group *out, struct bytes saved) {
    struct group_saved kept;
    *out = (struct group){0};
    if (!group_saved_read(&kept, saved) || kept.versions.count > LIMIT_GROUP_VERSIONS) return ERR_FORMAT;
    struct pack_reader reader = pack_reader_of(kept.versions.values);
    enum err err = begin(out, kept.first, kept.base);
    for (uint32_t i = 0; err == OK && i < kept.versions.count; i++) err = version_load(out, &reader);
    if (err == OK) err = group_walk(out);
    if (err != OK) group_free(out);
    return err;
}

SCHEMA(group_said, IS(1), UINT(kind), BIN(first), BIN(text));
SCHEMA_SHORT(group_vote, 2, NULL, BIN(roster), BIN(signers), UINT(aside, GROUP_COUNTS, GROUP_REJECTED),
             BIN(node_id, 0, NODE_ID_BYTES), UINT(heard_ms));
SCHEMA(group_saved, IS(1), BIN(first), BIN(base), RECORDS(versions, group_vote));
