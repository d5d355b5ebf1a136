#include "node/engine/sharing/community/following.h"

#include "node/engine/base/memory/siblings.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/sharing/community/handovers.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/sharing/community/told.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/engine/sharing/trust/pins.h"
#include "node/identity/trust_admission.h"
#include "node/formats/text/name_list.h"
#include "crypto/units.h"
#include "node/engine/sharing/restoring/restored.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <stdlib.h>

#define PINS_MAX   8      /* in one round */
#define LOOK_MS    60000  /* a day's changes age, and keys lapse, without an event */
#define TELL_MS    1000   /* changes come in bursts; what they cause is sent together */
#define SETTLED_MS 600000 /* a newcomer has the current roster when nothing has changed for so long */

void following_free(struct engine *engine) {
    buf_free(&following_of(engine)->waiters);
    buf_free(&following_of(engine)->unblocking);
    buf_free(&following_of(engine)->limits);
    buf_free(&following_of(engine)->proposed);
}

bool following_governs(const struct engine *engine, const struct group_known *known) {
    return !group_hidden(known) && group_has_us(engine, known);
}

void following_decide(struct engine *engine, const struct group_known *known, enum tlp label_max, uint64_t decided_ms) {
    const struct roster *roster = &known->group->roster;
    SCOPED struct buf members = {0}, former = {0}, text = {0};
    for (size_t i = 0; group_belongs(engine, known) && i < roster->member_count; i++) {
        const uint8_t *id = roster->members[i].agency_id;
        buf_put_raw(group_place(known->group, id) == ROSTER_MEMBER ? &members : &former, id, FOLLOWS_ID_BYTES);
    }
    const struct follow_terms terms = {label_max, decided_ms, bytes_of_buf(&members), bytes_of_buf(&former)};
    if (!members.failed && !former.failed && follow_terms_write(&text, &terms) == OK)
        access_say(engine, ACCESS_FOLLOW, bytes_of(known->id, HASH_BYTES), bytes_of_buf(&text), false);
    origins_asked_end(engine, ACCESS_FOLLOW);
    suspensions_partners_list(engine);
}

/* --- pinning --- */

enum err following_pin(struct engine *engine, const struct client *client, const struct group_known *known, struct bytes card,
                       char name[static TRUST_NAME_BYTES_MAX + 1], char problem[static TRUST_PROBLEM_MAX]) {
    struct trust_origin origin = {.by_policy = true};
    struct card_file file = {0};
    snprintf(origin.introducers, sizeof origin.introducers, TRUST_ORIGIN_GROUP "%s", group_name(known));
    buf_put(&file.binary, card);
    enum err err = file.binary.failed ? ERR_MEMORY : card_read(&file.card, bytes_of_buf(&file.binary));
    snprintf(problem, TRUST_PROBLEM_MAX, "its card cannot be read: %s", err_text(err));
    if (err == OK) trust_name_derive(name, file.card.agency.name);
    if (err == OK && strcmp(name, LIST_SELF) == 0) {
        snprintf(problem, TRUST_PROBLEM_MAX, "the name " LIST_SELF " is reserved");
        err = ERR_EXISTS;
    }
    if (err == OK)
        err = pin_card(engine, (struct pinner){.client = client, .by = origin.introducers}, name, &file, &origin, problem);
    card_file_free(&file);
    return err;
}

/* Lists the members whose addition this agency has signed as an admin. */
static void signed_list(const struct engine *engine, const struct group *group, struct buf *out) {
    SCOPED_ROSTER struct roster roster = {0}, before = {0};
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (!version->in_force || !group_version_signed(version, engine->agency_id)) continue;
        if (roster_decode(&roster, bytes_of_buf(&version->bytes)) != OK || !group_before(group, &roster, &before)) continue;
        for (const struct roster_member *member = roster.members; member < roster.members + roster.member_count; member++)
            if (!member->removed_ms && roster_place(&before, member->agency_id) != ROSTER_MEMBER)
                buf_put_raw(out, member->agency_id, FOLLOWS_ID_BYTES);
    }
}

/* Has a person seen this member, or would have? A decision from before the roster came covers those that were there by then. */
static bool is_covered(const struct engine *engine, const struct group_known *known, const struct follow_terms *terms,
                       const struct roster_member *member) {
    if (terms->members.size > 0) return follows_list_has(terms->members, member->agency_id);
    return member->since_ms <= MAX(terms->decided_ms, roster_member(&known->group->roster, engine->agency_id)->since_ms);
}

/* A member that is not pinned, and that no person has removed here. */
static bool is_due(const struct engine *engine, const struct group_known *known, const uint8_t *agency_id) {
    return group_place(known->group, agency_id) == ROSTER_MEMBER && !engine_agency(engine, agency_id) &&
           introductions_pinned_ms(engine, agency_id) == 0 && !trust_was_removed(engine->settings.dir, agency_id);
}

/* Counts the additions that no person has seen: those that are due, and those pinned within a day by this node's clock. */
static size_t additions_count(const struct engine *engine, const struct group_known *known, const struct follow_terms *terms) {
    const struct roster *roster = &known->group->roster;
    SCOPED struct buf own = {0};
    size_t count = 0;
    signed_list(engine, known->group, &own);
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++) {
        if (is_covered(engine, known, terms, member) || follows_list_has(bytes_of_buf(&own), member->agency_id)) continue;
        const bool fresh = follows_tie(engine, member->agency_id).by_roster &&
                           introductions_pinned_ms(engine, member->agency_id) + DAY_MS > engine_wall_ms(engine);
        count += fresh || is_due(engine, known, member->agency_id);
    }
    return count;
}

/* Pins the members that are due, and notes why the others wait. Returns how many it has pinned. */
static size_t members_pin(struct engine *engine, const struct group_known *known, const struct follow_terms *terms) {
    const struct roster *roster = &known->group->roster;
    const bool too_many = additions_count(engine, known, terms) > FOLLOWS_CHANGES_MAX;
    char name[TRUST_NAME_BYTES_MAX + 1], problem[TRUST_PROBLEM_MAX];
    struct name_list pinned = {0};
    SCOPED struct buf card = {0};
    for (size_t i = 0; i < roster->member_count && pinned.count < PINS_MAX; i++) {
        const struct roster_member *member = &roster->members[i];
        struct following_waiter waiter = {.why = FOLLOWING_REFUSED};
        if (!is_due(engine, known, member->agency_id)) continue;
        buf_clear(&card);
        const bool has_card = introduced_card(engine, member->agency_id, waiter.name, &card);
        if (too_many && !is_covered(engine, known, terms, member)) {
            waiter.why = FOLLOWING_TOO_MANY;
        } else if (!has_card) {
            waiter.why = FOLLOWING_NO_CARD;
        } else if (following_pin(engine, NULL, known, bytes_of_buf(&card), name, problem) == OK) {
            name_list_add(&pinned, name);
            continue;
        }
        if (waiter.why == FOLLOWING_REFUSED) snprintf(waiter.problem, sizeof waiter.problem, "%.199s", problem);
        if (!has_card) snprintf(waiter.name, sizeof waiter.name, "%s", directory_name(engine, member->agency_id, name));
        memcpy(waiter.group_id, known->id, HASH_BYTES);
        memcpy(waiter.agency_id, member->agency_id, AGENCY_ID_BYTES);
        buf_put_raw(&following_of(engine)->waiters, &waiter, sizeof waiter);
    }
    if (pinned.count > 0) engine_notice(engine, "group %s: now trusted: %s", group_name(known), pinned.text);
    return pinned.count;
}

/* --- what the members are told --- */

/* At an admin: every two members get each other's cards, once, and again when one of them has other nodes or is back. */
static void cards_tell(struct engine *engine, const struct group_known *known) {
    struct told_round round;
    char note[INTRODUCTION_NOTE_BYTES];
    enum err err = OK;
    if (!told_begin(engine, &round, known, TOLD_CARDS, 0)) return;
    snprintf(note, sizeof note, "a member of the group %s", group_name(known));
    for (size_t i = 0; round.fresh > 0 && i < round.count && err != ERR_FULL; i++) {
        const char *name = engine_agency_name(engine, round.ids[i]);
        err = introduction_say(engine, name, round.ids[0], i < round.fresh ? round.count : round.fresh, bytes_of_text(note));
        if (err != OK) engine_notice(engine, "group %s: the card of %s cannot be sent: %s", group_name(known), name, err_text(err));
    }
    told_end(engine, &round, err != ERR_FULL);
}

/* At an admin that proposes new members: the other admins get their cards, and so see whom they are asked to sign for. */
static void proposed_tell(struct engine *engine, const struct group_known *known) {
    const struct group *group = known->group;
    char note[INTRODUCTION_NOTE_BYTES];
    struct group_listeners admins = {0};
    struct group_change change;
    for (size_t i = 0; i < group->roster.admin_count; i++) group_listener_add(engine, &admins, group->roster.admins[i]);
    snprintf(note, sizeof note, "proposed for the group %s", group_name(known));
    for (size_t i = 0; i < group->version_count; i++) {
        const struct group_version *version = group->versions[i];
        if (!group_version_waits(group, version) || memcmp(version->signers[0], engine->agency_id, AGENCY_ID_BYTES) != 0) continue;
        const struct bytes mark = bytes_of(version->hash, FOLLOWS_ID_BYTES);
        if (follows_list_has(bytes_of_buf(&following_of(engine)->proposed), mark.data)) continue;
        buf_put(&following_of(engine)->proposed, mark);
        group_change_read(&change, group, version);
        for (size_t k = 0; change.kind == GROUP_ADD && k < change.count; k++) /* without a card, they see its fingerprint */
            (void)introduction_say(engine, engine_agency_name(engine, change.ids[k]), admins.ids[0], admins.count,
                                   bytes_of_text(note));
    }
}

/* At an admin: a member gets a large roster once it is known to read it (groups/group_large.h). */
static void rosters_tell(struct engine *engine, const struct group_known *known) {
    struct group_listeners fresh = {0};
    struct told_round round;
    if (!told_begin(engine, &round, known, TOLD_ROSTERS, 0)) return;
    for (size_t i = 0; i < round.fresh; i++) group_listener_add(engine, &fresh, round.ids[i]);
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = group_tell_members_again(engine, batch, known, &fresh);
    store_commit(engine->store, batch, 0);
    told_end(engine, &round, err == OK);
}

static void group_tell_members(struct engine *engine, struct group_known *known) {
    struct follow_terms terms;
    profiles_tell(engine, known);
    if (group_led(engine, known)) handovers_tell(engine, known);
    if (!follows_group(engine, known->id, &terms)) return;
    if (group_led(engine, known)) cards_tell(engine, known);
    if (group_led(engine, known)) proposed_tell(engine, known);
    /* Only pinned members can be told, so the answer waits a while for the others' cards. */
    const uint64_t quiet_ms = engine_monotonic_ms(engine) - following_of(engine)->changed_ms;
    const bool answered = group_chosen(engine, known) || bond_suspended(engine, known->id);
    if (!answered && (following_of(engine)->waiters.size == 0 || quiet_ms >= LOOK_MS)) (void)group_agree(engine, known);
    if (terms.members.size > 0 || quiet_ms < SETTLED_MS || additions_count(engine, known, &terms) > FOLLOWS_CHANGES_MAX) return;
    /* From now on a date, which the admins choose, does not make a member one that was there before. */
    origins_asked(engine, ACCESS_FOLLOW, "the first roster");
    following_decide(engine, known, terms.label_max, terms.decided_ms);
}

/* --- the round --- */

static void blocking_reset(struct engine *engine) {
    struct buf *told = &following_of(engine)->unblocking;
    if (bytes_equal(follows_unblocking(engine), bytes_of_buf(told))) return;
    buf_clear(told);
    buf_put(told, follows_unblocking(engine));
    const enum err err = quarantine_terms(engine);
    if (err != OK) engine_fail(engine, "the blocking exports cannot be reset: %s", err_text(err));
}

static int waiters_order(const void *one, const void *other) {
    return strcmp(((const struct following_waiter *)one)->name, ((const struct following_waiter *)other)->name);
}

/* True: there may be more to pin. */
static bool groups_look(struct engine *engine) {
    struct follow_terms terms;
    buf_clear(&following_of(engine)->waiters);
    if (follows_of(engine)->rows.size == 0) return false;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (follows_group(engine, known->id, &terms) && following_governs(engine, known) && members_pin(engine, known, &terms) > 0)
            return true;
    }
    const struct buf *waiters = &following_of(engine)->waiters;
    if (waiters->size > 0)
        qsort(waiters->data, waiters->size / sizeof(struct following_waiter), sizeof(struct following_waiter), waiters_order);
    return false;
}

void following_work(struct engine *engine) {
    struct following *following = following_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const uint64_t changes = follows_changes(engine) + introductions_of(engine)->taken + engine->facts_changes;
    blocking_reset(engine);
    /* A restored node does not know yet what was decided since its backup. */
    if (groups_of(engine)->count == 0 || engine->unbriefed || engine->replaying) return;
    if (changes != following->changes || now_ms >= following->look_ms) {
        if (changes != following->changes) following->changed_ms = now_ms;
        following->changes = changes;
        following->look_ms = groups_look(engine) ? 0 : now_ms + LOOK_MS;
        if (following->tell_ms == 0) following->tell_ms = now_ms + TELL_MS;
    }
    if (following->look_ms != 0 && following->tell_ms != 0 && now_ms >= following->tell_ms) {
        following->tell_ms = 0;
        for (size_t i = 0; !publisher_barred(engine) && i < groups_of(engine)->count; i++) {
            struct group_known *known = groups_of(engine)->list[i];
            if (group_is_ours_to_change(engine, known) && roster_large(&known->group->roster)) rosters_tell(engine, known);
            if (following_governs(engine, known)) group_tell_members(engine, known);
        }
        if (groups_of(engine)->over > 0) profiles_forget(engine);
    }
    engine_wake_at(engine, following->tell_ms ? MIN(following->tell_ms, following->look_ms) : following->look_ms);
}
