/* Matters for agreements and groups: signatures that others need from this agency, and agreements that have ended. */
#include "node/engine/base/runtime/runtime.h"

#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/ended_agreements.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/groups/group_large.h"
#include "node/engine/sharing/groups/group_forks.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/engine/base/policy/group_word.h"

#include <stdlib.h>
#include <string.h>

/* --- agreements --- */

static void agreement_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct agreement_known *known) {
    const struct agreement *agreement = &known->agreement;
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = agreement->made_ms};
    char id[9];
    hex_encode(id, bytes_of(known->id, 4));
    if (memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) != 0)
        memcpy(matter.agency_id, known->introducer, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_SIGNATURE, "%s", id);
    matter_cause(&matter, "agreement.to-sign", "the agreement \"%.*s\" waits for this agency's signature",
                 (int)agreement->title.size, (const char *)agreement->title.data);
    matter_command(&matter, "comity agreement sign %s", id);
    visitor->visit(visitor->context, &matter);
}

void agreement_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        const struct agreement *agreement = &known->agreement;
        int own = agreement_party(agreement, engine->agency_id);
        enum agreement_phase phase = agreement_phase(&known->state, agreement, visitor->now_ms);
        if (phase == AGREEMENT_PROPOSED && own >= 0 && known->state.signed_ms[own] == 0) agreement_tell(engine, visitor, known);
    }
}

/* --- groups --- */

static void version_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known,
                         const struct group_version *version, const struct group_change *change) {
    struct matter matter = {.source = secrecy_of_agency()};
    char hash[9], words[MATTER_CAUSE_BYTES], command[MATTER_COMMAND_BYTES];
    SCOPED_ROSTER struct roster next = {0};
    if (roster_decode(&next, bytes_of_buf(&version->bytes)) != OK) return;
    matter.since_ms = next.time_ms;
    memcpy(matter.agency_id, version->signers[0], AGENCY_ID_BYTES);
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    hex_encode(hash, bytes_of(version->hash, 4));
    matter_id(&matter, MATTER_SIGNATURE, "%s", hash);
    group_change_words(engine, known, change, words, command);
    matter_command(&matter, "%s", command);
    matter.once = group_version_signed(version, engine->agency_id);
    if (matter.once)
        matter_cause(&matter, "group.lapsed",
                     "this agency's change \"%.250s\" lapsed, as another admin's came first: make it again, or leave it", words);
    else
        matter_cause(&matter, "group.to-sign", "%s proposes to %.250s, which waits for this agency's signature",
                     engine_agency_name(engine, version->signers[0]), words);
    visitor->visit(visitor->context, &matter);
}

static void lost_version_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    struct matter matter = {.source = secrecy_of_agency()};
    char hash[9];
    if (!group_unconfirmed(known, visitor->now_ms)) return;
    secrecy_join(&matter.source, secrecy_of_group(known->id));
    hex_encode(hash, bytes_of(known->id, 4));
    matter_id(&matter, MATTER_DELIVERY, "group-%s", hash);
    matter_cause(&matter, "group.unconfirmed",
                 "nothing goes to the group %s, because the last changes of its members were lost with a node: repeat them with "
                 "`comity group remove` and `add`, then `comity group confirm`",
                 group_name(known));
    matter_command(&matter, "comity group show %s", GROUP_WORD(engine, known));
    visitor->visit(visitor->context, &matter);
}

/* Has this agency signed the same change again, in a version that can still take effect? `other` is room. */
static bool made_again(const struct engine *engine, const struct group *group, const struct group_change *change,
                       struct group_change *other) {
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (version->version <= group->roster.version || !group_version_signed(version, engine->agency_id)) continue;
        group_change_read(other, group, version);
        if (other->kind == change->kind && other->count == change->count &&
            memcmp(other->ids, change->ids, change->count * AGENCY_ID_BYTES) == 0)
            return true;
    }
    return false;
}

/* Reports open matters for groups: changes that wait for this agency's signature, and changes that this agency signed but that can
   no longer take effect. */
void group_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct group_change *change = malloc(2 * sizeof *change);
    for (size_t i = 0; change && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        const struct group *group = known->group;
        group_reply_matter(engine, visitor, known);
        group_link_matter(engine, visitor, known);
        lost_version_tell(engine, visitor, known);
        group_fork_matter(engine, visitor, known);
        group_large_matter(engine, visitor, known);
        if (!group || group->version_count == 0 || roster_admin(&group->roster, engine->agency_id) < 0) continue;
        if (roster_phase(&group->roster, visitor->now_ms) == ROSTER_OVER) continue;
        for (size_t k = 0; k < group->version_count; k++) {
            const struct group_version *version = group->versions[k];
            bool ours = group_version_signed(version, engine->agency_id);
            if (version->in_force || version->barred ||
                (ours ? version->version > group->roster.version : !group_version_waits(group, version)))
                continue;
            group_change_read(change, group, version);
            if (change->kind == GROUP_SAME || (ours && made_again(engine, group, change, change + 1))) continue;
            version_tell(engine, visitor, known, version, change);
        }
    }
    free(change);
}

/* Does this agency have an agreement in force with any other party to the ended agreement `over`? */
static bool followed(const struct engine *engine, const struct agreement *over, uint64_t now_ms) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        if (agreement_phase(&known->state, &known->agreement, now_ms) != AGREEMENT_IN_FORCE) continue;
        for (size_t k = 0; k < over->party_count; k++)
            if (memcmp(over->parties[k], engine->agency_id, AGENCY_ID_BYTES) != 0 &&
                agreement_party(&known->agreement, over->parties[k]) >= 0 &&
                agreement_party(&known->agreement, engine->agency_id) >= 0)
                return true;
    }
    return false;
}

void ended_agreements_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        const struct agreement *agreement = &known->agreement;
        struct matter matter = {.source = secrecy_of_agency(), .since_ms = agreement->until_ms};
        char id[9];
        if (!ended_agreements_has(engine, known, visitor->now_ms) || followed(engine, agreement, visitor->now_ms)) continue;
        hex_encode(id, bytes_of(known->id, 4));
        matter_id(&matter, MATTER_AGREEMENT, "%s", id);
        matter_cause(&matter, "agreement.ended",
                     "the agreement \"%.*s\" has ended, and sharing under it is refused until a new one is signed",
                     (int)agreement->title.size, (const char *)agreement->title.data);
        matter_command(&matter, "comity agreement show %s", id);
        visitor->visit(visitor->context, &matter);
    }
}
