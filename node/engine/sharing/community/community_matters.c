#include "gossip/statements/handover.h"
#include "node/control/matter.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/formats/text/name_list.h"
#include "node/identity/trust_admission.h"
#include "node/engine/base/policy/group_word.h"

#include <stdio.h>
#include <string.h>

/* What a group's membership leaves to a person. Many agencies with one cause share a matter, whose id changes with them. */

#define ROWS_WARN     (LIMIT_GROUP_MEMBERS - LIMIT_GROUP_MEMBERS / 8)
#define CARDS_WAIT_MS 120000 /* cards follow the roster within seconds, if an admin sends them */

struct crowd {
    struct name_list names;
    uint32_t mark;
    uint8_t first[AGENCY_ID_BYTES];
};

static void crowd_add(struct crowd *crowd, const uint8_t *agency_id, const char *name) {
    if (crowd->names.count == 0) memcpy(crowd->first, agency_id, AGENCY_ID_BYTES);
    name_list_add(&crowd->names, name);
    crowd->mark += get_be32(agency_id);
}

static struct matter matter_about(const struct group_known *known, const char *what, const struct crowd *crowd) {
    struct matter matter = {.source = secrecy_of_agency()};
    if (known) secrecy_join(&matter.source, secrecy_of_group(known->id));
    if (crowd && crowd->names.count == 1) memcpy(matter.agency_id, crowd->first, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_TRUST, "%s-%08x", what, (known ? get_be32(known->id) : 0) + (crowd ? crowd->mark : 0));
    return matter;
}

static void tell(const struct matter_visitor *visitor, const struct matter *matter) { visitor->visit(visitor->context, matter); }

/* --- a followed group --- */

static void refused_tell(const struct matter_visitor *visitor, const struct group_known *known,
                         const struct following_waiter *waiter) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    struct crowd one = {0};
    crowd_add(&one, waiter->agency_id, waiter->name);
    struct matter matter = matter_about(known, "listed", &one);
    agency_fingerprint(fingerprint, waiter->agency_id);
    matter_cause(&matter, "follow.refused", "the group %s lists %s with the fingerprint %s, which only a person can trust: %s",
                 group_name(known), waiter->name, fingerprint, waiter->problem);
    matter_command(&matter, "comity trust accept %s", fingerprint);
    tell(visitor, &matter);
}

static void waiters_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    const struct following *following = following_of(engine);
    const struct following_waiter *list = (const void *)following->waiters.data;
    struct crowd crowds[FOLLOWING_REFUSED] = {0};
    for (size_t i = 0; i < following->waiters.size / sizeof *list; i++) {
        if (memcmp(list[i].group_id, known->id, HASH_BYTES) != 0 || engine_agency(engine, list[i].agency_id)) continue;
        if (list[i].why == FOLLOWING_REFUSED)
            refused_tell(visitor, known, &list[i]);
        else
            crowd_add(&crowds[list[i].why], list[i].agency_id, list[i].name);
    }
    const struct crowd *many = &crowds[FOLLOWING_TOO_MANY], *cardless = &crowds[FOLLOWING_NO_CARD];
    struct matter matter = matter_about(known, "added", many);
    matter_cause(&matter, "follow.many", "the group %s has added more than %d members in a day. These wait for a person: %s",
                 group_name(known), FOLLOWS_CHANGES_MAX, many->names.text);
    matter_command(&matter, "comity group follow %s", GROUP_WORD(engine, known));
    if (many->names.count > 0) tell(visitor, &matter);
    matter = matter_about(known, "cardless", cardless);
    matter_cause(&matter, "follow.no-card",
                 "no card has come for %s of the group %s. An admin's node sends the cards once it follows the group too",
                 cardless->names.text, group_name(known));
    matter_command(&matter, "comity group show %s", GROUP_WORD(engine, known));
    if (cardless->names.count > 0 && engine_monotonic_ms(engine) >= following->changed_ms + CARDS_WAIT_MS) tell(visitor, &matter);
}

static void left_tell(const struct matter_visitor *visitor, const struct group_known *known, const struct crowd *suspended,
                      const struct crowd *staying) {
    struct matter matter = matter_about(known, "left", suspended);
    matter.once = true;
    matter_cause(
        &matter, "follow.left",
        "%s left the group %s: suspended here, and out of the blocking exports. Remove it, or keep it as a partner by `comity "
        "trust accept`",
        suspended->names.text, group_name(known));
    matter_command(&matter, "comity trust remove %s", suspended->names.count == 1 ? suspended->names.text : "NAME");
    if (suspended->names.count > 0) tell(visitor, &matter);
    matter = matter_about(known, "left-staying", staying);
    matter.once = true;
    matter_cause(
        &matter, "follow.left.stays",
        "%s left the group %s. This agency trusts it by its own choice, so it stays, and gets what is sent to all or by name",
        staying->names.text, group_name(known));
    matter_command(&matter, "comity trust suspend %s", staying->names.count == 1 ? staying->names.text : "NAME");
    if (staying->names.count > 0) tell(visitor, &matter);
}

static void removed_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known,
                         const struct follow_terms *terms) {
    const struct roster *roster = &known->group->roster;
    struct crowd expelled = {0}, many = {0}, staying = {0}, left = {0}, left_staying = {0};
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++) {
        const uint8_t *id = member->agency_id;
        if (group_place(known->group, id) != ROSTER_REMOVED || !engine_agency(engine, id)) continue;
        const struct follow_tie tie = follows_tie(engine, id);
        const bool has_left = group_left_by(engine, known, id);
        struct crowd *gone = has_left ? &left : &expelled;
        if (tie.expelled) crowd_add(tie.unblocks ? gone : &many, id, engine_agency_name(engine, id));
        if (!tie.by_roster && !partner_suspended(engine, id) && !follows_list_has(terms->former, id) &&
            memcmp(id, engine->agency_id, AGENCY_ID_BYTES) != 0)
            crowd_add(has_left ? &left_staying : &staying, id, engine_agency_name(engine, id));
    }
    left_tell(visitor, known, &left, &left_staying);
    struct matter matter = matter_about(known, "expelled", &expelled);
    matter.once = true;
    matter_cause(
        &matter, "follow.expelled",
        "the group %s has removed %s: suspended here, and out of the blocking exports. Remove it, or keep it as a partner by "
        "`comity trust accept`",
        group_name(known), expelled.names.text);
    matter_command(&matter, "comity trust remove %s", expelled.names.count == 1 ? expelled.names.text : "NAME");
    if (expelled.names.count > 0) tell(visitor, &matter);
    matter = matter_about(known, "expelled-many", &many);
    matter.urgent = true;
    matter_cause(&matter, "follow.expelled.many",
                 "the group %s has removed more than %d members in a day: %s. They are suspended, but their values block until a "
                 "person agrees. `comity trust accept` keeps one",
                 group_name(known), FOLLOWS_CHANGES_MAX, many.names.text);
    matter_command(&matter, "comity group follow %s", GROUP_WORD(engine, known));
    if (many.names.count > 0) tell(visitor, &matter);
    matter = matter_about(known, "staying", &staying);
    matter.once = true;
    matter_cause(&matter, "follow.stays",
                 "the group %s has removed %s. This agency trusts it by its own choice, so it stays, and gets what is sent to all "
                 "or by name",
                 group_name(known), staying.names.text);
    matter_command(&matter, "comity trust suspend %s", staying.names.count == 1 ? staying.names.text : "NAME");
    if (staying.names.count > 0) tell(visitor, &matter);
}

/* Members that a person has unpinned here, and that the admins have admitted after their first pin. */
static void returned_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    const struct roster *roster = &known->group->roster;
    char name[TRUST_NAME_BYTES_MAX + 1], own_name[AGENCY_NAME_BYTES_MAX + 1], fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    if (!following_governs(engine, known)) return;
    const uint64_t joined_ms = roster_member(roster, engine->agency_id)->since_ms;
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++) {
        const uint8_t *id = member->agency_id;
        if (engine_agency(engine, id) || group_place(known->group, id) != ROSTER_MEMBER || member->since_ms <= joined_ms) continue;
        const uint64_t pinned_ms = introductions_pinned_ms(engine, id);
        if (pinned_ms != 0 ? member->since_ms <= pinned_ms : !trust_was_removed(engine->settings.dir, id)) continue;
        if (pinned_ms != 0 && group_led(engine, known)) continue; /* admin_tell names it */
        struct crowd one = {.mark = (uint32_t)member->since_ms};  /* each return is a matter of its own */
        crowd_add(&one, id, directory_name(engine, id, name));
        struct matter matter = matter_about(known, "returned", &one);
        matter.once = true;
        agency_fingerprint(fingerprint, id);
        matter_cause(
            &matter, "follow.returned",
            "the group %s has admitted %s, which a person has removed here. Nothing passes between you until you accept it",
            group_name(known), one.names.text);
        if (introduced_card(engine, id, own_name, NULL))
            matter_command(&matter, "comity trust accept %s", fingerprint);
        else
            matter_command(&matter, "comity trust add CARD --as %s", name);
        tell(visitor, &matter);
    }
}

/* Finds the last version in force by which admins were appointed or dismissed, or the threshold was set. */
static const struct group_version *admins_changed(const struct group *group, struct roster *out) {
    const struct group_version *last = NULL;
    SCOPED_ROSTER struct roster roster = {0}, before = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (!version->in_force || (last && last->version > version->version)) continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK) continue;
        if (!group_before(group, &roster, &before) || !handover_decided(&before, &roster)) continue;
        last = version;
        roster_set(out, &roster);
    }
    return last;
}

static void admins_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct crowd admins = {0};
    SCOPED_ROSTER struct roster roster = {0};
    const struct group_version *version = following_governs(engine, known) ? admins_changed(known->group, &roster) : NULL;
    if (!version || group_version_signed(version, engine->agency_id) || roster_place(&roster, engine->agency_id) != ROSTER_MEMBER)
        return;
    for (size_t i = 0; i < roster.admin_count; i++) name_list_add(&admins.names, directory_name(engine, roster.admins[i], name));
    admins.mark = get_be32(version->hash);
    struct matter matter = matter_about(known, "admins", &admins);
    matter.once = true;
    matter_cause(
        &matter, "follow.admins",
        "the admins of the group %s are now %s. Any %u of them decide who reads what you send to it. Unfollow the group if "
        "you do not agree",
        group_name(known), admins.names.text, roster.threshold);
    matter_command(&matter, "comity group show %s", GROUP_WORD(engine, known));
    tell(visitor, &matter);
}

static void followed_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known,
                          const struct follow_terms *terms) {
    struct matter matter = matter_about(known, "following", NULL);
    waiters_tell(engine, visitor, known);
    removed_tell(engine, visitor, known, terms);
    returned_tell(engine, visitor, known);
    admins_tell(engine, visitor, known);
    if (group_belongs(engine, known) && !following_governs(engine, known)) {
        matter_cause(
            &matter, "follow.over",
            "this agency follows the group %s, which has ended or has it no longer as a member. Its members stay trusted, and no "
            "removal is heard of. Accept the partners that you keep, then unfollow",
            group_name(known));
        matter_command(&matter, "comity group unfollow %s", GROUP_WORD(engine, known));
        tell(visitor, &matter);
    }
}

/* Has an admin just pinned it, for a version that waits for signatures? */
static bool any_change_waits(const struct engine *engine) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        for (size_t k = 0; group_led(engine, known) && k < known->group->version_count; k++)
            if (group_version_waits(known->group, known->group->versions[k]) && follows_group(engine, known->id, NULL)) return true;
    }
    return false;
}

static void unlisted_tell(struct engine *engine, const struct matter_visitor *visitor) {
    struct crowd unlisted = {0};
    for (const struct name_of_agency *name = engine->names; name < engine->names + engine->name_count; name++) {
        const struct follow_tie tie = name->by_roster ? follows_tie(engine, name->agency_id) : (struct follow_tie){0};
        if (tie.unlisted && !tie.expelled) crowd_add(&unlisted, name->agency_id, name->name);
    }
    if (unlisted.names.count == 0 || any_change_waits(engine)) return;
    struct matter matter = matter_about(NULL, "unlisted", &unlisted);
    matter_cause(
        &matter, "follow.unlisted",
        "suspended, because only a group vouched for them and no followed group lists them: %s. Follow the group again, accept "
        "them, or remove them",
        unlisted.names.text);
    matter_command(&matter, "comity trust list");
    tell(visitor, &matter);
}

/* --- at an admin --- */

static void admin_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    const struct roster *roster = &known->group->roster;
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct crowd unpinned = {0};
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++)
        if (!engine_agency(engine, member->agency_id) && group_place(known->group, member->agency_id) == ROSTER_MEMBER &&
            introductions_pinned_ms(engine, member->agency_id) != 0)
            crowd_add(&unpinned, member->agency_id, directory_name(engine, member->agency_id, name));
    struct matter matter = matter_about(known, "unpinned", &unpinned);
    matter.once = true;
    matter_cause(&matter, "group.unpinned", "removed here, but still in the group %s, whose other members go on sending: %s",
                 group_name(known), unpinned.names.text);
    matter_command(&matter, "comity group remove %s %s", GROUP_WORD(engine, known),
                   unpinned.names.count == 1 ? unpinned.names.text : "NAME");
    if (unpinned.names.count > 0) tell(visitor, &matter);
    if (roster->member_count < ROWS_WARN) return;
    matter = matter_about(known, "rows", NULL);
    matter_cause(
        &matter, "group.rows",
        "the roster of %s has used %zu of its %d rows, and former members keep theirs. Found its successor before it is full",
        group_name(known), roster->member_count, LIMIT_GROUP_MEMBERS);
    matter_command(&matter, "comity group show %s", GROUP_WORD(engine, known));
    tell(visitor, &matter);
}

/* --- newcomers that would stop a publication --- */

/* Asks the policy, for each partner and label, about an indicator without marks. */
static const uint8_t *limits_of(struct engine *engine) {
    struct following *following = following_of(engine);
    if (following->limits_at == follows_changes(engine) + 1 && following->limits.size == engine->name_count)
        return following->limits.data;
    buf_clear(&following->limits);
    for (size_t i = 0; i < engine->name_count; i++) {
        struct policy_facts facts;
        struct verdict verdict;
        uint8_t refused = 0;
        policy_context_fill(&facts, engine, POLICY_PUBLISH, engine->names[i].agency_id);
        for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) {
            policy_decide(&verdict, &(struct policy_object){.tlp = tlp, .type = bytes_of_text("indicator")}, &facts.reader,
                          &facts.context);
            refused |= (uint8_t)(!verdict.allow << tlp);
        }
        buf_put_u8(&following->limits, refused);
    }
    following->limits_at = follows_changes(engine) + 1;
    return following->limits.failed ? NULL : following->limits.data;
}

/* The place of a partner in a publication to the group, or (null) to all. One that a partner's act has brought there is new. */
enum place { PLACE_NONE, PLACE_OLD, PLACE_NEW };

static enum place place_of(const struct engine *engine, const struct group_known *known, const struct name_of_agency *partner) {
    if (partner_suspended(engine, partner->agency_id)) return PLACE_NONE;
    if (known && group_place(known->group, partner->agency_id) != ROSTER_MEMBER) return PLACE_NONE;
    if (follows_tie(engine, partner->agency_id).label_max != TLP_NONE) return PLACE_OLD; /* it would be left out */
    if (!known || partner->by_policy) return partner->by_policy ? PLACE_NEW : PLACE_OLD;
    const struct roster *roster = &known->group->roster;
    const bool later = roster_member(roster, partner->agency_id)->since_ms > roster_member(roster, engine->agency_id)->since_ms;
    return later && !(group_led(engine, known) && roster->admin_count == 1) ? PLACE_NEW : PLACE_OLD;
}

static void newcomers_tell(struct engine *engine, const struct matter_visitor *visitor, const struct group_known *known) {
    struct crowd stopping = {0};
    unsigned usable = 0, stopped = 0;
    bool any = false;
    for (size_t i = 0; i < engine->name_count && !any; i++) any = place_of(engine, known, &engine->names[i]) == PLACE_NEW;
    const uint8_t *refused = any ? limits_of(engine) : NULL;
    const unsigned labels = (2u << (known ? group_ceiling(known) : TLP_AMBER_STRICT)) - (1u << TLP_CLEAR);
    for (size_t i = 0; refused && i < engine->name_count; i++)
        if (place_of(engine, known, &engine->names[i]) != PLACE_NONE) usable |= labels & ~(unsigned)refused[i];
    for (size_t i = 0; refused && i < engine->name_count; i++) {
        if (!(refused[i] & usable) || place_of(engine, known, &engine->names[i]) != PLACE_NEW) continue;
        crowd_add(&stopping, engine->names[i].agency_id, engine->names[i].name);
        stopped |= refused[i] & usable;
    }
    if (stopped == 0) return;
    struct name_list named = {0};
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (stopped >> tlp & 1) name_list_add(&named, tlp_name(tlp));
    stopping.mark += stopped;
    struct matter matter = matter_about(known, "newcomers", &stopping);
    matter.once = true;
    matter_cause(&matter, "group.newcomer",
                 "a publication to %s%s is now refused as a whole under %s, because this agency's policy excludes %s. Admit that "
                 "agency there, or leave it out in --to",
                 known ? "group:" : "", known ? group_name(known) : "all", named.text, stopping.names.text);
    matter_command(&matter, "comity policy show");
    tell(visitor, &matter);
}

void community_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct follow_terms terms;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (!known->group) continue;
        if (!group_hidden(known) && follows_group(engine, known->id, &terms)) followed_tell(engine, visitor, known, &terms);
        if (group_phase(known, visitor->now_ms) == ROSTER_OVER || group_standing(engine, known, engine->agency_id) != ROSTER_MEMBER)
            continue;
        if (group_led(engine, known)) admin_tell(engine, visitor, known);
        newcomers_tell(engine, visitor, known);
    }
    unlisted_tell(engine, visitor);
    if (owed_list_of(engine, OWED_EVERYBODY)) newcomers_tell(engine, visitor, NULL);
}
