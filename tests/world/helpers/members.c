#include "tests/world/helpers/members.h"

#include "node/base/dir.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include <cmocka.h>

bool members_says(struct world *world, size_t node, const char *line, const char *text) {
    (void)world_ask(world, node, "%s", line);
    return strstr(world_said(world), text) != NULL;
}

bool members_nobody(size_t by, size_t whom) { return by == whom; }

void members_fingerprint_take(char out[static FINGERPRINT_BYTES], const char *json) {
    const char *at = strstr(json, "\"fingerprint\"");
    assert_non_null(at);
    assert_int_equal(sscanf(at, "\"fingerprint\" : \"%39[^\"]", out), 1);
}

const char *members_cards_file(struct world *world, size_t first, size_t last) {
    static char options[1500];
    char list[WORLD_NODES_MAX * 64] = "", name[64], folder[600], fingerprint[FINGERPRINT_BYTES];
    snprintf(folder, sizeof folder, "%s/../cards%zu", world_dir(world, A), first);
    mkdir(folder, 0700);
    for (size_t node = first; node <= last; node++) {
        members_fingerprint_take(fingerprint, world_must(world, node, "card show %s/card --json", world_dir(world, node)));
        snprintf(list + strlen(list), sizeof list - strlen(list), "team %zu;%s\r\n", node, fingerprint);
        snprintf(name, sizeof name, "%zu.card", node);
        assert_int_equal(dir_write(folder, name, bytes_of_text(world_must(world, node, "card")), 0600), OK);
    }
    snprintf(options, sizeof options, "--cards %s --fingerprints %s", folder, world_file(world, "fingerprints.txt", list));
    return options;
}

void members_join(struct world *world, size_t admin, size_t first, size_t last) {
    char fingerprint[FINGERPRINT_BYTES], path[600];
    members_fingerprint_take(fingerprint, world_must(world, admin, "group invite net --json"));
    snprintf(path, sizeof path, "%s", world_file(world, "net.group", world_must(world, admin, "group invite net")));
    for (size_t node = first; node <= last; node++)
        world_must(world, node, "group join %s --fingerprint %s --tlp-max amber", path, fingerprint);
}

void members_admit(struct world *world, size_t first, size_t last) {
    world_must(world, A, "group add net %s", members_cards_file(world, first, last));
    members_join(world, A, first, last);
    world_run(world, MINUTE);
}

struct world *members_founded(size_t nodes, size_t last, uint64_t seed) {
    struct world *world = world_open_where(nodes, seed, members_nobody);
    world_must(world, A, "group create net --history all");
    assert_says(world, A, "group follow net --tlp-max amber", "One admin alone decides who reads");
    members_admit(world, B, last);
    return world;
}

void members_policy_set(struct world *world, size_t node, const char *text) {
    assert_int_equal(dir_write(world_dir(world, node), DIR_POLICY, bytes_of_text(text), 0600), OK);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 10 * SECOND);
}

void members_carry_nothing(struct world *world) {
    for (size_t node = A; node <= B; node++) {
        world_must(world, node, "config set carry_for []");
        world_stop(world, node);
        world_start(world, node);
    }
}
