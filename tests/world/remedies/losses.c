/* Matters after damage, a restore or a theft. */
#include "node/engine/base/runtime/runtime.h"
#include "node/store/manifest.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/remedies/remedies.h"

#include <stdlib.h>
#include <unistd.h>

/* Cuts a table of a's pages in half. */
static void pages_cut(struct world *world) {
    char name[FILE_NAME_BYTES], path[DIR_PATH_MAX];
    struct manifest list;
    assert_int_equal(manifest_read(&list, file_in(world, A, DIR_STORE), &(struct watermark){0}), OK);
    for (const struct manifest_table *table = list.tables; table < list.tables + list.count; table++) {
        if (strcmp(rocks_family_name(table->family), "pages") != 0) continue;
        (void)file_name_of(name, "", table->number, TABLE_SUFFIX);
        assert_true(dir_path(path, file_in(world, A, DIR_STORE), name) == OK && truncate(path, (off_t)table->bytes / 2) == 0);
    }
    manifest_free(&list);
}

struct world *story_damaged_store(void) {
    struct world *world = world_open(2, 61);
    world_publish(world, B, "theirs.example\nerased.example", "amber", "a");
    world_run(world, MINUTE);
    step(world, A, "ledger erase erased.example --reason request"); /* so no payload is left to rebuild the page from */
    world_run(world, MINUTE);
    restart(world, A);
    world_stop(world, B);
    pages_cut(world);
    (void)world_ask(world, A, "scrub");
    remedy_needs_a_stop();
    remedy_exits(5);
    closes(world, A, "damage.store");
    remedy_fill("NAME", "b");
    remedy_exits(3);
    waits(world, A, "damage.lost", "no link is open", "The node has asked for them");
    world_start(world, B);
    settled(world);
    closes(world, A, "damage.kept");
    assert_true(world_finds(world, A, "theirs.example"));
    return world;
}

/* Starts a with the key that `comity node add` has made, as `comity run` does. */
static void key_take(struct world *world) {
    world_run(world, MINUTE);
    world_stop(world, A);
    assert_int_equal(rename(file_in(world, A, DIR_NODE_NEXT), file_in(world, A, DIR_NODE_KEY)), 0);
    world_start(world, A);
    world_run(world, 5 * MINUTE);
}

struct world *story_lost_log(void) {
    struct world *world = world_open(3, 62);
    struct file_numbers logs;
    char name[FILE_NAME_BYTES], path[DIR_PATH_MAX];
    restart(world, A);
    world_stop(world, C);
    world_publish(world, A, "first.example", "amber", "b");
    world_run(world, 5 * SECOND);
    world_stop(world, B);
    world_stop(world, A);
    assert_true(file_numbers_list(&logs, file_in(world, A, DIR_STORE), "", LOG_SUFFIX) == OK && logs.count > 0);
    (void)file_name_of(name, "", logs.list[logs.count - 1], LOG_SUFFIX);
    free(logs.list);
    assert_true(dir_path(path, file_in(world, A, DIR_STORE), name) == OK && unlink(path) == 0);
    (void)world_ask(world, A, "rebuild --quiet --accept-loss");
    world_start(world, C);
    world_start(world, A);
    world_run(world, 5 * MINUTE);
    waits(world, A, "damage.own-log", "is added", "at the next start");
    key_take(world);
    return world;
}

struct world *story_restored_beside_a_sibling(void) {
    struct world *world = world_open(2, 63);
    const size_t second = police_sibling(world, B);
    const char *name = node_named(world, second), *backup = backed_up(world);
    world_stop(world, second);
    const size_t heir = lost_since(world, backup, A);
    world_run(world, 5 * MINUTE);
    waits(world, heir, "restored.held-back", name, "start that node");
    remedy_fill("- < ROOT.KEY", file_in(world, B, "root.key"));
    closes(world, heir, "restored.revoke-later");
    world_start(world, second);
    return world;
}

struct world *story_restored_unknown(void) {
    struct world *world = world_open(2, 64);
    char dir[WORLD_DIR_BYTES];
    const char *backup = backed_up(world);
    world_crash(world, B);
    snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    const size_t heir = world_add(world, dir);
    world_must(world, heir, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000", backup);
    world_start(world, heir);
    remedy_fill(" > new.card", "");
    waits(world, heir, "restored.card", "", "comity trust update new.card");
    step(world, A, "trust update %s", world_file(world, "new.card", world_must(world, heir, "card")));
    return world;
}

struct world *story_restored_admin(void) {
    struct world *world = world_open(3, 65);
    step(world, B, "group create dune --hidden");
    step(world, B, "group add dune a c");
    const char *backup = backed_up(world);
    world_sleep(world, 2 * DAY);
    step(world, B, "group remove dune c");
    const size_t heir = lost_since(world, backup, A);
    remedy_fill("- < ROOT.KEY", file_in(world, B, "root.key"));
    remedy_exits(3);
    waits(world, heir, "restored.revoke-soon", "has not caught up", "Wait until this node has caught up");
    world_run(world, 5 * MINUTE);
    waits(world, heir, "group.unconfirmed", "dune", "comity group confirm");
    step(world, heir, "group remove dune c");
    step(world, heir, "group confirm dune");
    return world;
}

struct world *story_restored_outbox(void) {
    struct world *world = world_open(2, 74);
    world_stop(world, B);
    world_cut(world, B, A);
    world_start(world, B);
    world_publish(world, B, "queued.example", "amber", "a");
    const size_t heir = lost_since(world, backed_up(world), A);
    world_run(world, 5 * MINUTE);
    closes(world, heir, "restored.outbox");
    return world;
}

struct world *story_forked_group(void) {
    struct world *world = world_open(3, 75);
    step(world, A, "group create dune --admins b");
    step(world, A, "group add dune c");
    world_cut(world, A, B);
    world_cut(world, A, C);
    step(world, B, "group remove dune a");
    step(world, A, "group remove dune b");
    world_heal(world, A, C);
    world_run(world, 5 * MINUTE);
    closes(world, C, "group.forked");
    return world;
}

struct world *story_retired_sender(void) {
    struct world *world = world_open(3, 66);
    const size_t second = police_sibling(world, A);
    const char *name = node_named(world, second), *backup = backed_up(world);
    world_publish(world, C, "shoal.example", "green", "a");
    world_run(world, 10 * SECOND);
    step(world, second, "share shoal.example --to b");
    world_crash(world, second);
    step(world, A, "node revoke %s", name);
    step(world, A, "trust remove c");
    const size_t heir = lost_since(world, backup, A);
    world_run(world, 30 * MINUTE);
    remedy_exits(1);
    stays(world, heir, "restored.lacks", "a retired node of a", "ask that agency to publish them again");
    return world;
}

struct world *story_stolen_rights(void) {
    struct world *world = world_open(2, 67);
    struct asker user;
    const size_t stolen = police_sibling(world, A);
    const char *name = node_named(world, stolen);
    step(world, stolen, "user add mole --role analyst --may share");
    world_publish(world, B, "theirs.example", "green", "a");
    world_run(world, 10 * SECOND);
    asker_of_user(&user, world, A, "mole");
    assert_int_equal(asker_do(&user, "comment add", "{\"id\":\"%s\",\"text\":\"Forged\"}", world_id(world, A, "theirs.example")),
                     OK);
    asker_close(&user);
    world_stop(world, stolen);
    step(world, A, "node revoke %s --stolen --key %s", name, file_in(world, A, "root.key"));
    shows(world, A, "theft.used", "mole");
    return world;
}

static bool a_lacks_c(size_t by, size_t whom) { return by != A || whom != C; }

struct world *story_theft(void) {
    struct world *world = world_open_where(3, 52, a_lacks_c);
    const size_t stolen = police_sibling(world, A), absent = police_sibling(world, A);
    const char *name = node_named(world, absent), *thief = node_named(world, stolen);
    file_put(world, A, "live.key", "a key");
    file_put(world, A, "web.key", "a key");
    police_policy(world, A, "introductions: {accept: 1 of [b]}\n");
    step(world, A, "trust psk b --create %s", file_in(world, A, "../ab.key"));
    step(world, B, "introduce c --to a");
    step(world, B, "publish %s --tlp green --to a", world_file(world, "their.rules", "drop ip any any -> any any (sid:1;)\n"));
    step(world, stolen, "rule release sid:1");
    step(world, stolen, "token add backdoor");
    world_stop(world, stolen);
    world_stop(world, absent);
    step(world, A, "node revoke %s --stolen --key %s", thief, file_in(world, A, "root.key"));
    closes(world, A, "theft.suspended");
    closes(world, A, "theft.key.live");
    closes(world, A, "theft.key.web");
    remedy_fill("FILE", file_in(world, A, "../ab-new.key"));
    shows(world, A, "theft.preshared", "Bring the file to b");
    remedy_fill("FILE", file_in(world, A, "../own-new.key"));
    shows(world, A, "theft.preshared.own", "Bring the file to a");
    shows(world, A, "theft.decisions", "rule");
    waits(world, A, "theft.pinned", "\nc\t", "comity trust accept");
    step(world, A, "trust accept c");
    waits(world, A, "theft.sibling", name, "has not suspended the grants");
    world_start(world, absent);
    return world;
}

struct world *story_restore(void) {
    struct world *world = world_open(3, 53);
    step(world, B, "constituent add school --networks 10.2.0.0/24 --contact head@school.example");
    const char *backup = backed_up(world);
    world_publish(world, B, "away.example", "amber", "c");
    world_run(world, MINUTE);
    world_stop(world, C);
    const size_t heir = lost_since(world, backup, A);
    world_run(world, 10 * MINUTE);
    shows(world, heir, "restored.access", "partner");
    shows(world, heir, "restored.sharing", "school");
    world_sleep(world, DAY);
    waits(world, heir, "restored.lost-node", "c ", "their readers are offline");
    remedy_exits(3);
    waits(world, heir, "restored.unanswered", "no link is open to 'c'", "runs and has confirmed this one");
    world_start(world, C);
    world_run(world, 20 * MINUTE);
    settled(world);
    remedy_fill("- < ROOT.KEY", file_in(world, B, "root.key"));
    closes(world, heir, "restored.revoke");
    return world;
}

/* Stops a's node, and copies its directory; with `back`, puts the copy in its place. */
static void directory_copy(struct world *world, bool back) {
    char line[400];
    world_stop(world, A);
    snprintf(line, sizeof line, back ? "cd '%s/..' && rm -r a && mv copy a" : "cd '%s/..' && cp -a a copy", world_dir(world, A));
    assert_int_equal(system(line), 0); /* NOLINT(cert-env33-c): as an operator does it */
    world_start(world, A);
    world_run(world, 5 * MINUTE);
}

struct world *story_two_histories(void) {
    struct world *world = world_open(3, 68);
    const char *old = node_named(world, A);
    struct gossip_log_view log;
    world_run(world, MINUTE);
    world_stop(world, C);
    directory_copy(world, false);
    assert_true(gossip_log_find(world->nodes[B].engine->gossip, world->nodes[A].engine->node_id, &log));
    world_publish(world, A, "one.example", "green", "b,c");
    world_run(world, MINUTE);
    world_stop(world, B);
    directory_copy(world, true);
    world_start(world, C);
    world_run(world, 15 * MINUTE);
    world_publish(world, A, "other.example", "green", "b,c");
    world_run(world, MINUTE);
    world_start(world, B);
    waits(world, B, "trust.two-histories", old, "until its agency revokes it");
    step(world, A, "node add --no-passphrase");
    key_take(world);
    step(world, A, "node revoke %s --after %llu", old, (unsigned long long)log.head);
    closes(world, A, "log.forked");
    assert_true(world_finds(world, B, "other.example"));
    return world;
}

struct world *story_two_chains(void) {
    struct world *world = world_open(2, 69);
    directory_copy(world, false);
    step(world, A, "root rotate");
    world_stop(world, B);
    directory_copy(world, true);
    step(world, A, "root rotate");
    world_start(world, B);
    (void)world_ask(world, B, "trust update %s", world_file(world, "second.card", world_must(world, A, "card")));
    closes(world, B, "trust.two-chains");
    step(world, B, "trust add %s --as a --yes", world_file(world, "second.card", world_must(world, A, "card")));
    assert_silent(world, B, "matter", "two chains");
    world_run(world, MINUTE);
    world_publish(world, B, "again.example", "amber", "a");
    world_run(world, MINUTE);
    assert_true(world_finds(world, A, "again.example"));
    return world;
}
