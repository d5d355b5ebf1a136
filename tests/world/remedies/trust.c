/* Matters about keys, partners, agreements and groups. */
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/places.h"
#include "tests/world/remedies/remedies.h"
#include "tests/world/helpers/restoring.h"

struct world *story_agreements(void) {
    struct world *world = world_open(2, 21);
    char until[80], first[100];
    snprintf(until, sizeof until, "until: %s", world_date(world, 20 * DAY));
    snprintf(first, sizeof first, "%s", treaty(world, "Short treaty", until));
    closes(world, B, "agreement.to-sign");
    step(world, A, "group create team");
    step(world, A, "group link team --agreement %s", first);
    world_sleep(world, 17 * DAY);
    waits(world, B, "agreement.ends", "Short treaty", "sharing under it is refused after that");
    world_sleep(world, 4 * DAY);
    closes(world, A, "agreement.ended.group");
    waits(world, B, "agreement.ended", "Short treaty", "until a new one is signed");
    (void)treaty(world, "Next treaty", "");
    closes(world, B, "agreement.to-sign");
    return world;
}

struct world *story_signatures(void) {
    struct world *world = world_open(5, 22);
    step(world, A, "group create op --admins b,c --threshold 2");
    step(world, A, "group add op d e");
    closes(world, B, "group.to-sign");
    closes(world, D, "group.joined");
    world_must(world, C, "group remove op e");
    step(world, A, "group remove op d");
    step(world, B, "group remove op d");
    closes(world, C, "group.lapsed");
    closes(world, A, "group.to-sign");

    police_policy(world, A, "two_persons: [close]\n");
    step(world, A, "group create harbour");
    world_refused(world, A, "two_persons", "group close harbour");
    world_user(world, 4711);
    closes(world, A, "act.waits");
    police_policy(world, A, "");
    remedy_exits(3);
    waits(world, A, "policy.two-persons", "two_persons", "two persons end it");
    world_user(world, 4712);
    closes(world, A, "act.waits");
    return world;
}

static bool through_a(size_t by, size_t whom) { return by == A || whom == A; }

struct world *story_introductions(void) {
    struct world *world = world_open_where(5, 23, through_a);
    police_policy(world, B, "introductions: {accept: 1 of [a]}\ntrust_rules: [e]\n");
    step(world, A, "introduce e --to b");
    closes(world, B, "trust.introduced.named");
    step(world, A, "introduce d --to c");
    closes(world, C, "trust.introduced");
    step(world, A, "introduce e --to c --note 'the new CERT'");
    closes(world, C, "trust.introduced.note");

    world_crash(world, D);
    const size_t anew = world_agency(world, "d", true);
    step(world, A, "trust remove d");
    step(world, A, "trust add %s --as d --yes", file_in(world, anew, "card"));
    step(world, A, "introduce d --to c");
    closes(world, C, "trust.introduced.namesake");
    return world;
}

struct world *story_new_nodes(void) {
    struct world *world = world_open(3, 24);
    police_policy(world, A, "confirm_new_nodes: yes\n");
    world_publish(world, A, "early.example", "amber", "b");
    world_sleep(world, HOUR);
    const size_t second = police_sibling(world, B);
    closes(world, A, "trust.new-node.waits");
    closes(world, C, "trust.new-node");

    const size_t thief = world_join(world, "--card %s --key %s", file_in(world, C, "card"), file_in(world, C, "ops.key"));
    step(world, A, "trust update %s", world_file(world, "thief.card", world_must(world, thief, "card")));
    closes(world, C, "trust.foreign-record");

    step(world, B, "node revoke %s --key %s", node_named(world, second), file_in(world, B, "root.key"));
    remedy_fill("CARD", file_in(world, B, "card"));
    closes(world, second, "node.refused");
    return world;
}

struct world *story_incomplete_nodes(void) {
    struct world *world = world_open(2, 124);
    step(world, A, "backup %s", file_in(world, A, "../copy"));
    world_publish(world, B, "since.example", "green", "a");
    world_run(world, MINUTE);
    world_stop(world, B);
    const size_t copy = world_join(world, "%s/../copy --key %s/root.key", world_dir(world, A), world_dir(world, A));
    step(world, A, "trust update %s", world_file(world, "new.card", world_must(world, copy, "card")));
    world_start(world, copy);
    world_run(world, 6 * MINUTE);
    closes(world, copy, "node.copying");
    closes(world, begun_empty(world, A), "node.incomplete");
    return world;
}

struct world *story_preshared_keys(void) {
    struct world *world = world_open(2, 25);
    step(world, A, "trust psk b --create %s", file_in(world, A, "../one.key"));
    waits(world, A, "preshared.missing", "0 of 1", "until the key is installed there");
    remedy_fill("FILE", file_in(world, A, "../one.key"));
    closes(world, B, "preshared.theirs-only");
    settled(world);
    step(world, A, "trust psk b --create %s", file_in(world, A, "../two.key"));
    remedy_fill("FILE", file_in(world, A, "../two.key"));
    closes(world, B, "preshared.differs");

    const size_t second = world_join(world, "--from %s", world_dir(world, A));
    world_run(world, MINUTE);
    world_publish(world, A, "weak.example", "green", "b");
    waits(world, A, "sealing.no-ml-kem", "", "start such a node");
    world_start(world, second);
    world_run(world, MINUTE);
    settled(world);
    step(world, A, "trust psk a --create %s", file_in(world, A, "../own.key"));
    world_publish(world, A, "plain.example", "green", "b");
    remedy_fill("agency.secret", file_in(world, A, "agency.secret"));
    waits(world, A, "preshared.secret", "", "run the command there");
    step(world, second, "trust psk a --file %s", file_in(world, A, "agency.secret"));
    return world;
}

struct world *story_required_keys(void) {
    struct world *world = world_open(2, 26);
    police_policy(world, A, "agencies: {b: {pre_shared_key: yes}}\n");
    step(world, B, "trust psk a --create %s", file_in(world, A, "../ab.key"));
    remedy_fill("FILE", file_in(world, A, "../ab.key"));
    closes(world, A, "preshared.required");
    const size_t theirs = declared_complete(world, B), ours = declared_complete(world, A);
    waits(world, A, "preshared.missing.required", "1 of 2", "until the key is installed there");
    step(world, theirs, "trust psk a --file %s", file_in(world, A, "../ab.key"));
    settled(world);
    step(world, A, "trust psk a --create %s", file_in(world, A, "../own.key"));
    remedy_fill("agency.secret", file_in(world, A, "agency.secret"));
    waits(world, A, "preshared.secret.required", "", "run the command there");
    step(world, ours, "trust psk a --file %s", file_in(world, A, "agency.secret"));
    return world;
}

struct world *story_followed_group(void) {
    enum { F = E + 1, G };
    struct world *world = members_founded(7, G, 27);
    step(world, B, "trust accept e f");
    step(world, A, "group remove net c e");
    step(world, B, "trust accept e");
    closes(world, B, "follow.expelled");
    closes(world, B, "follow.stays");
    step(world, D, "group leave net");
    step(world, F, "group leave net");
    closes(world, B, "follow.left");
    closes(world, B, "follow.left.stays");
    closes(world, D, "follow.over");
    step(world, A, "group add net c");
    closes(world, B, "follow.returned");

    step(world, A, "trust remove c");
    closes(world, A, "group.unpinned");
    return world;
}

struct world *story_many_members(void) {
    struct world *world = members_founded(8, B, 28);
    world_run(world, 11 * MINUTE);
    members_admit(world, C, 7);
    closes(world, B, "follow.many");
    step(world, A, "group remove net c d e f g h");
    closes(world, B, "follow.expelled.many");
    return world;
}

struct world *story_own_policy(void) {
    struct world *world = world_open(3, 29);
    police_policy(world, B, "agencies: {c: {label_max: TLP:GREEN}}\n");
    step(world, A, "group create net");
    step(world, A, "group add net b");
    step(world, A, "group add net c");
    shows(world, B, "group.newcomer", "TLP:GREEN");
    step(world, B, "group follow net --tlp-max amber");
    world_publish(world, B, "most.example", "amber", "group:net");
    shows(world, B, "group.left-out", "TLP:GREEN");
    step(world, A, "group admins net a c");
    shows(world, B, "follow.admins", "admin");
    return world;
}

static void groups_make(struct world *world, unsigned first, unsigned end) {
    for (unsigned i = first; i < end; i++) {
        world_must(world, A, "group create op%u", i);
        world_must(world, A, "group add op%u b", i);
    }
    world_run(world, 20 * SECOND);
}

struct world *story_places(void) {
    struct world *world = world_open(2, 30);
    char ids[PLACES_OF_ONE_MAX + 1][100];
    groups_make(world, 0, PLACES_OF_ONE_MAX + 1);
    for (size_t i = 0; i <= PLACES_OF_ONE_MAX; i++) snprintf(ids[i], sizeof ids[i], "%s", treaty(world, "Open", ""));
    waits(world, A, "room.there.group", "op7", "close groups with it");
    waits(world, B, "room.here.group", "op7", "close or leave groups");
    waits(world, B, "limit.groups", "op7", "close or leave");
    waits(world, A, "room.there.agreement", "Open", "terminate agreements");
    waits(world, B, "room.here.agreement", "Open", "terminate agreements");
    waits(world, B, "limit.agreements", "Open", "terminate");
    for (unsigned i = 0; i < PLACES_OF_ONE_MAX / 2; i++) {
        world_must(world, A, "group close op%u", i);
        world_must(world, A, "agreement terminate %s --yes", ids[i]);
    }
    return world;
}

struct world *story_full_lists(void) {
    struct world *world = world_open(1, 31);
    step(world, A, "group create crowd");
    struct roster *roster = &groups_of(world->nodes[A].engine)->list[0]->group->roster;
    const uint8_t unheard[AGENCY_ID_BYTES] = {0xff};
    assert_int_equal(roster_add(roster, unheard), OK);
    for (uint8_t id[AGENCY_ID_BYTES] = {2}; roster->member_count < LIMIT_GROUP_LEVEL_0; put_be32(id, get_be32(id) + 1))
        assert_true(roster_add(roster, id) == OK && roster_remove(roster, id) == OK);
    waits(world, A, "group.rows-older", "crowd", "or are removed");
    for (uint8_t id[AGENCY_ID_BYTES] = {1}; roster->member_count < LIMIT_GROUP_MEMBERS * 7 / 8; put_be32(id, get_be32(id) + 1))
        assert_true(roster_add(roster, id) == OK && roster_remove(roster, id) == OK);
    waits(world, A, "group.roster-withheld", "crowd", "until they have joined");
    waits(world, A, "limit.members", "crowd", "need a new group");
    waits(world, A, "group.rows", "crowd", "Found its successor");
    restart(world, A);
    step(world, A, "group close crowd");
    settled(world);
    for (int i = 0; i < AGENCY_RECORDS_MAX && !members_says(world, A, "matter", "problem-chain"); i++) {
        world_must(world, A, "node renew");
        world_run(world, SECOND);
    }
    remedy_fill("ROOT-NEXT.KEY", file_in(world, A, "root-next.key"));
    closes(world, A, "limit.chain");
    return world;
}

struct world *story_unpinned_members(void) {
    struct world *world = world_open_where(3, 32, through_a);
    step(world, A, "group create net");
    step(world, A, "group add net b c");
    step(world, B, "group follow net --tlp-max amber");
    waits(world, B, "follow.no-card", "NOT TRUSTED", "once it follows the group too");
    step(world, A, "group follow net --tlp-max amber");
    settled(world);

    world_crash(world, C);
    const size_t anew = world_agency(world, "c", true);
    step(world, A, "group remove net c");
    step(world, A, "trust remove c");
    members_admit(world, anew, anew);
    closes(world, B, "follow.refused");
    step(world, B, "group unfollow net");
    waits(world, B, "follow.unlisted", "\nc\t", "Follow the group again");
    step(world, B, "group follow net --tlp-max amber");
    return world;
}

struct world *story_filters(void) {
    struct world *world = world_open(2, 142);
    step(world, A, "subscription add theirs --filter author=b");
    step(world, A, "trust remove b");
    waits(world, A, "filter.flawed", "theirs", "Correct the filter");
    step(world, A, "subscription remove theirs");
    return world;
}
