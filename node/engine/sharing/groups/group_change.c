#include "node/engine/sharing/groups/group_change.h"

#include "gossip/statements/handover.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/text/name_list.h"
#include "node/engine/base/policy/group_word.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum err group_change_apply(const struct group *group, struct roster *next, const struct group_change *change, size_t *at) {
    enum err err = OK;
    if (change->kind == GROUP_CLOSE) next->closed = true;
    *at = change->count;
    if (change->kind == GROUP_ADMINS) return roster_appoint(next, change->ids, change->count, change->threshold);
    for (*at = 0; *at < change->count; ++*at) {
        const uint8_t *id = change->ids[*at];
        /* If another admin's concurrent change to the group has removed this member, the new member list `next` already shows the
           removal, so removing the member again is no error. */
        bool removed = roster_place(&group->roster, id) == ROSTER_MEMBER && group_place(group, id) == ROSTER_REMOVED;
        if (change->kind == GROUP_ADD) err = roster_add(next, id);
        if (change->kind == GROUP_REMOVE) err = roster_remove(next, id);
        if (change->kind == GROUP_REMOVE && removed && err == ERR_EXISTS) err = OK;
        if (err != OK) return err;
    }
    return OK;
}

void group_change_read(struct group_change *out, const struct group *group, const struct group_version *version) {
    SCOPED_ROSTER struct roster next = {0}, before = {0};
    out->kind = GROUP_SAME;
    out->count = 0;
    if (roster_decode(&next, bytes_of_buf(&version->bytes)) != OK || !group_before(group, &next, &before)) return;
    if (next.closed) {
        if (!group->roster.closed) out->kind = GROUP_CLOSE;
        return;
    }
    if (handover_decided(&before, &next)) {
        if (handover_lies_between(&group->roster, &next)) out->kind = GROUP_ADMINS;
        out->threshold = next.threshold;
        out->count = out->kind == GROUP_ADMINS ? next.admin_count : 0;
        memcpy(out->ids, next.admins, out->count * AGENCY_ID_BYTES);
        return;
    }
    /* To describe what the proposed version of the group's member list changes, look for added members first, and for removed
       members only if none were added: a version that adds members may also repeat earlier removals. */
    for (int removes = 0; removes < 2 && out->count == 0; removes++)
        for (size_t i = 0; i < next.member_count; i++) {
            const uint8_t *id = next.members[i].agency_id;
            enum roster_place then = roster_place(&next, id);
            bool changes = then != roster_place(&before, id) && then != roster_place(&group->roster, id);
            /* The removals of a version that has lost still count, if enough admins have signed it. */
            if (version->version <= group->roster.version && then == group_place(group, id)) changes = false;
            if (!changes || (then == ROSTER_REMOVED) != (removes == 1)) continue;
            out->kind = removes ? GROUP_REMOVE : GROUP_ADD;
            memcpy(out->ids[out->count++], id, AGENCY_ID_BYTES);
        }
}

void group_change_words(const struct engine *engine, const struct group_known *known, const struct group_change *change,
                        char words[static MATTER_CAUSE_BYTES], char command[static MATTER_COMMAND_BYTES]) {
    static const char *const verbs[] = {"leave as it is", "add", "remove", "close", "admins"};
    SCOPED struct buf said = {0}, typed = {0};
    struct name_list names = {0};
    bool strangers = false;
    const char *name = group_name(known), *word = GROUP_WORD(engine, known);
    buf_put_text(&said, change->kind == GROUP_ADMINS ? "make" : verbs[change->kind]);
    buf_put_format(&typed, "comity group %s %s", change->kind == GROUP_SAME ? "show" : verbs[change->kind], word);
    for (size_t i = 0; i < change->count; i++) {
        char fingerprint[AGENCY_FINGERPRINT_CHARS + 1], own_name[AGENCY_NAME_BYTES_MAX + 1], both[sizeof own_name + 16];
        const char *agency = engine_agency_name(engine, change->ids[i]);
        const bool stranger = strcmp(agency, CONTROL_NAMELESS) == 0;
        agency_fingerprint(fingerprint, change->ids[i]);
        strangers |= stranger;
        buf_put_format(&typed, " %s", stranger ? fingerprint : agency);
        if (stranger) agency = fingerprint;
        if (stranger && engine->modules->stranger_name(engine, change->ids[i], own_name)) {
            snprintf(both, sizeof both, "%s (%.9s)", own_name, fingerprint);
            agency = both;
        }
        name_list_add(&names, agency);
    }
    if (names.count > 0) buf_put_format(&said, " %s", names.text);
    if (change->kind == GROUP_ADMINS) {
        buf_put_format(&said, " the admin%s of %s, with a threshold of %u", change->count > 1 ? "s" : "", name, change->threshold);
        buf_put_format(&typed, " --threshold %u", change->threshold);
    } else {
        buf_put_format(&said, " %s%s", change->kind == GROUP_ADD ? "to " : change->kind == GROUP_REMOVE ? "from " : "", name);
    }
    snprintf(words, MATTER_CAUSE_BYTES, "%.*s", (int)said.size, said.data ? (const char *)said.data : "");
    /* If the command is too long, suggest `comity group show` instead: a truncated command would make a different change to the
       group. */
    const bool by_cards = strangers && change->kind == GROUP_ADD; /* the admin compares their fingerprints itself */
    if (typed.size >= MATTER_COMMAND_BYTES || by_cards) {
        buf_clear(&typed);
        buf_put_format(&typed, by_cards ? "comity group add %s --cards FOLDER --fingerprints FILE" : "comity group show %s", word);
    }
    snprintf(command, MATTER_COMMAND_BYTES, "%.*s", (int)typed.size, typed.data ? (const char *)typed.data : "");
}

bool group_version_signed(const struct group_version *version, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return exchange_among(version->signers, version->signer_count, agency_id);
}

bool group_version_waits(const struct group *group, const struct group_version *version) {
    size_t needed, votes = group_votes(group, version->hash, &needed);
    return !version->in_force && !version->barred && version->version == group->roster.version + 1 && votes > 0 && votes < needed;
}

struct document_rows group_changes(const struct engine *engine, const struct group_known *known) {
    const struct group *group = known->group;
    struct group_change *change = malloc(sizeof *change);
    struct document_rows changes = {0};
    for (size_t i = 0; change && i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        char words[MATTER_CAUSE_BYTES], command[MATTER_COMMAND_BYTES];
        size_t needed, votes = group_votes(group, version->hash, &needed);
        if (!group_version_waits(group, version)) continue;
        group_change_read(change, group, version);
        group_change_words(engine, known, change, words, command);
        document_row(&changes, KEY("by", AGENCY(engine, version->signers[0])), KEY("change", words),
                     KEY("command", group_version_signed(version, engine->agency_id) ? "" : command), KEY("needed", needed),
                     KEY("signed", votes));
    }
    free(change);
    return changes;
}

/* An admin signs a change of a group by publishing a new version of the group's member list that contains the change. PROTOCOL.md
   5.7 */

/* Finds another admin's proposal of the same change, so that both sign one version. Appends its bytes; false: there is none. */
static bool proposed(const struct group *group, const struct group_change *change, struct buf *out) {
    size_t at;
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        SCOPED_ROSTER struct roster theirs = {0}, ours = {0};
        if (version->in_force || version->barred || version->version != group->roster.version + 1) continue;
        if (roster_decode(&theirs, bytes_of_buf(&version->bytes)) != OK) continue;
        group_next(group, &ours, theirs.time_ms);
        buf_clear(out);
        if (ours.time_ms == theirs.time_ms && group_change_apply(group, &ours, change, &at) == OK &&
            roster_encode(out, &ours) == OK && bytes_equal(bytes_of_buf(out), bytes_of_buf(&version->bytes)))
            return true;
    }
    buf_clear(out);
    return false;
}

static enum err version_make(const struct group_known *known, const struct group_change *change, uint64_t now_ms, struct buf *out,
                             size_t *at) {
    const struct group *group = known->group;
    SCOPED_ROSTER struct roster next = {0};
    if (proposed(group, change, out)) return OK;
    group_next(group, &next, now_ms);
    if (next.version <= known->lost_version) next.version = known->lost_version + 1; /* members ignore a lower number */
    enum err err = group_change_apply(group, &next, change, at);
    return err == OK ? roster_encode(out, &next) : err;
}

enum err group_change_sign(struct engine *engine, struct store_batch *batch, struct group_known *known,
                           const struct group_change *change, uint64_t now_ms, size_t *at, bool *in_force) {
    struct group *group = known->group;
    SCOPED struct buf version = {0};
    SCOPED_ROSTER struct roster before = roster_copy(&group->roster);
    uint8_t hash[HASH_BYTES];
    memcpy(hash, group->hash, HASH_BYTES);
    *at = 0;
    enum err err = version_make(known, change, now_ms, &version, at);
    if (err == OK) {
        *at = change->count;
        err = group_take(group, engine->agency_id, bytes_of_buf(&version));
    }
    *in_force = err == OK && memcmp(hash, group->hash, HASH_BYTES) != 0;
    if (*in_force) {
        group_changed(engine, batch, known, &before);
        if (change->kind == GROUP_ADD) err = group_link_say(engine, batch, known, change->ids[0], change->count);
    }
    if (!*in_force && err == OK) err = group_tell(engine, batch, known, &before, bytes_of_buf(&version));
    return err;
}
