/* A group's admins change, and a newcomer verifies each change since the founding. */
#include "gossip/codec/armour.h"
#include "gossip/statements/group_file.h"
#include "gossip/statements/handover.h"
#include "tests/world/helpers/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { F = E + 1, G };

static void both_run(struct world *world, size_t one, size_t other, const char *line) {
    world_must(world, one, "%s", line);
    world_run(world, MINUTE);
    world_must(world, other, "%s", line);
    world_run(world, MINUTE);
}

/* a founds the group, and takes b in. Both hand it to c and d, and leave. e stays a member. */
static struct world *handed_over(uint64_t seed) {
    struct world *world = members_founded(7, E, seed);
    world_must(world, A, "group admins net a b --threshold 2");
    assert_non_null(strstr(world_blamed(world), "before 0.6.0 can no longer join"));
    world_run(world, MINUTE);
    world_must(world, A, "group admins net d c");
    assert_null(strstr(world_blamed(world), "can no longer join"));
    world_run(world, MINUTE);
    assert_silent(world, E, "matter", "are now c");
    assert_says(world, B, "matter", "the admins of net, with a threshold of 2");
    world_must(world, B, "group admins net c d");
    world_run(world, MINUTE);
    world_must(world, A, "group leave net");
    world_run(world, MINUTE);
    world_must(world, B, "group leave net");
    world_run(world, MINUTE);
    world_crash(world, A);
    world_crash(world, B);
    return world;
}

static void assert_member(struct world *world, size_t newcomer) {
    world_run(world, 3 * MINUTE);
    world_publish(world, E, "to-the-newcomer.example", "amber", "group:net");
    world_publish(world, newcomer, "from-the-newcomer.example", "amber", "group:net");
    world_run(world, MINUTE);
    assert_true(world_finds(world, newcomer, "to-the-newcomer.example"));
    assert_true(world_finds(world, E, "from-the-newcomer.example"));
    assert_silent(world, newcomer, "matter", "The admins of the group");
}

static void test_newcomer_after_the_founders(void **state) {
    struct world *world = *state = handed_over(41);
    char line[1600];
    assert_true(members_says(world, E, "matter", "are now c, d") || members_says(world, E, "matter", "are now d, c"));
    snprintf(line, sizeof line, "group add net %s", members_cards_file(world, F, F));
    world_must(world, C, "%s", line);
    world_run(world, 2 * MINUTE);
    assert_says(world, D, "matter", "c proposes to add f (");
    assert_silent(world, D, "matter", "introduces");
    world_must(world, D, "%s", line);
    world_stop(world, C);
    world_start(world, C);
    members_join(world, C, F, F);
    assert_member(world, F);
    /* The newcomer can prove it all to the next one. */
    both_run(world, C, D, "group admins net f --threshold 1");
    world_must(world, F, "group add net %s", members_cards_file(world, G, G));
    members_join(world, F, G, G);
    world_run(world, 3 * MINUTE);
    assert_says(world, G, "group show net --json", "\"admins\":[\"f\"]");
    assert_says(world, G, "trust list", "e");
    world_close(world);
}

static void test_newcomer_without_the_file(void **state) {
    struct world *world = *state = handed_over(42);
    char line[1600], fingerprint[FINGERPRINT_BYTES];
    for (size_t admin = C; admin <= D; admin++) {
        members_fingerprint_take(fingerprint, world_must(world, admin, "card show %s/card --json", world_dir(world, admin)));
        snprintf(line, sizeof line, "%s", world_file(world, "admin.card", world_must(world, admin, "card")));
        world_must(world, F, "trust add %s --as %c --fingerprint %s", line, (int)('a' + admin), fingerprint);
    }
    snprintf(line, sizeof line, "group add net %s", members_cards_file(world, F, F));
    both_run(world, C, D, line);
    world_run(world, 3 * MINUTE);
    world_must(world, F, "group follow net --tlp-max amber");
    assert_member(world, F);
    world_close(world);
}

/* Opens the file without its hand-over `without`, and with at most `votes` signatures in each of the others. */
static enum err opened(struct group_file file, uint32_t without, uint32_t votes, bool twice) {
    struct pack_reader reader = pack_reader_of(file.handovers.values);
    struct buf list = {0}, binary = {0};
    uint8_t id[HASH_BYTES];
    SCOPED_ROSTER struct roster first = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < file.handovers.count; i++) {
        struct buf kept = {0}, encoded = {0};
        struct handover_vote vote;
        struct handover handover;
        assert_true(handover_read(&handover, pack_read_bin(&reader)));
        struct pack_reader each = pack_reader_of(handover.votes.values);
        if (handover.votes.count > votes) handover.votes.count = votes;
        for (uint32_t k = 0; k < handover.votes.count; k++) {
            if (k == 0 || !twice) assert_true(schema_next(&vote, handover_vote_schema(), &each));
            assert_int_equal(handover_vote_write(&kept, &vote), OK);
        }
        handover.votes.values = bytes_of_buf(&kept);
        assert_int_equal(handover_write(&encoded, &handover), OK);
        if (i != without) pack_write_bin(&list, bytes_of_buf(&encoded));
        count += i != without;
        buf_free(&kept);
        buf_free(&encoded);
    }
    file.handovers = (struct schema_list){count, bytes_of_buf(&list)};
    assert_int_equal(group_file_write(&binary, &file), OK);
    const enum err err = group_file_open(&file, &first, id, bytes_of_buf(&binary));
    buf_free(&list);
    buf_free(&binary);
    return err;
}

static void test_file_needs_every_signature(void **state) {
    struct world *world = *state = handed_over(43);
    struct group_file file;
    struct buf binary = {0};
    assert_int_equal(armour_read(&binary, GROUP_FILE_ARMOUR, bytes_of_text(world_must(world, D, "group invite net"))), OK);
    assert_true(group_file_read(&file, bytes_of_buf(&binary)));
    assert_int_equal(file.handovers.count, 2);
    assert_int_equal(opened(file, 2, 2, false), OK);
    assert_int_equal(opened(file, 0, 2, false), ERR_DENIED);
    assert_int_equal(opened(file, 1, 2, false), ERR_DENIED);
    assert_int_equal(opened(file, 2, 1, false), ERR_DENIED);
    assert_int_equal(opened(file, 2, 2, true), ERR_DENIED);
    buf_free(&binary);
    world_close(world);
}

static void test_refusals(void **state) {
    struct world *world = *state = members_founded(4, C, 44);
    struct group_file file;
    struct buf binary = {0};
    world_refused(world, A, "only 2 of these admins", "group admins net a b --threshold 3");
    world_refused(world, A, "already", "group admins net a");
    world_refused(world, B, "only an admin", "group admins net b");
    world_must(world, A, "group remove net c");
    world_refused(world, A, "no member", "group admins net a c");
    world_must(world, A, "group create dark --hidden");
    world_must(world, A, "group add dark b");
    world_refused(world, A, "keeps its admins", "group admins dark a b");
    assert_int_equal(armour_read(&binary, GROUP_FILE_ARMOUR, bytes_of_text(world_must(world, A, "group invite net"))), OK);
    assert_true(group_file_read(&file, bytes_of_buf(&binary)));
    assert_int_equal(binary.data[0], 0x93); /* the three fields that every release reads */
    buf_free(&binary);
    world_close(world);
}

int main(int argc, char **argv) {
    if (argc > 1) cmocka_set_test_filter(argv[1]);
    const struct CMUnitTest tests[] = {world_test(test_newcomer_after_the_founders), world_test(test_newcomer_without_the_file),
                                       world_test(test_file_needs_every_signature), world_test(test_refusals)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
