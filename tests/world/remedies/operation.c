/* Matters about running a node, and an agency's other nodes. */
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/diode.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/helpers/restoring.h"
#include "tests/world/remedies/remedies.h"

#define CLIENT_KEY "'rq:rM>}U?@Lns47E1%%kR.o@n%%FcmmsL/@{H8]yf7'"

static void ops_key_move(struct world *world, bool away) {
    assert_int_equal(rename(file_in(world, A, away ? "ops.key" : "../ops.key"), file_in(world, A, away ? "../ops.key" : "ops.key")),
                     0);
}

struct world *story_certificates(void) {
    struct world *world = world_open(1, 41);
    const size_t second = police_sibling(world, A);
    const char *name = node_named(world, second);
    world_stop(world, second);
    for (int ended = 0; ended <= 1; ended++) {
        ops_key_move(world, true);
        restart(world, A);
        world_sleep(world, (ended ? 100 : 62) * DAY);
        ops_key_move(world, false);
        closes(world, A, ended ? "certificate.own.ended" : "certificate.own.ends");
        closes(world, A, ended ? "certificate.sibling.ended" : "certificate.sibling.ends");
    }
    waits(world, A, "node.silent", name, "start it, or revoke it");
    step(world, A, "node revoke %s", name);
    return world;
}

static void pull(struct world *world) {
    struct engine *engine = world->nodes[A].engine;
    tools_serve(world, A);
    token_use_note(engine, tokens_of_name(principals_token_list(engine), bytes_of_text("gateway")));
}

struct world *story_tools(void) {
    struct world *world = world_open(1, 42);
    step(world, A, "token add gateway --until 80d");
    step(world, A, "token add late --until 90d");
    step(world, A, "client add desk " CLIENT_KEY " --until 80d");
    for (int pulls = 0; pulls < 30; pulls++) {
        world_sleep(world, 4 * HOUR);
        pull(world);
    }
    world_sleep(world, DAY);
    waits(world, A, "tool.stopped", "gateway", "See to it");
    pull(world);
    settled(world);
    world_sleep(world, 46 * DAY);
    closes(world, A, "token.ends");
    waits(world, A, "client.ends", "desk", "add its key again");
    world_sleep(world, 40 * DAY);
    closes(world, A, "token.ended");
    waits(world, A, "client.ended", "desk", "remove it");
    step(world, A, "client remove desk");

    struct store_batch *batch = store_batch_new(world->nodes[A].engine->store);
    rows_drop(batch, ROW_KEY(ROW_EARLIER_TOOLS)); /* as a release before left the store */
    store_commit(world->nodes[A].engine->store, batch, 0);
    restart(world, A);
    tools_serve(world, A);
    shows(world, A, "tools.losses", "comity token change gateway --gets");
    return world;
}

struct world *story_root_keys(void) {
    struct world *world = world_open(1, 43);
    closes(world, A, "trust.root-keys-here");
    return world;
}

static void clock_move(struct world *world, size_t node, int64_t ahead_ms) {
    world_stop(world, node);
    world_clock_set(world, node, ahead_ms);
    world_start(world, node);
    world_run(world, 10 * MINUTE);
}

struct world *story_clocks(void) {
    struct world *world = world_open(4, 44);
    clock_move(world, C, (int64_t)(3 * HOUR));
    waits(world, A, "clock.partners", "c: 3 hours ahead", "Tell them");
    waits(world, C, "clock.apart", "a: 3 hours behind", "until the wrong clock is corrected");
    clock_move(world, C, 0);
    settled(world);
    world_stop(world, B);
    world_stop(world, D);
    clock_move(world, A, (int64_t)(3 * HOUR));
    waits(world, A, "clock.unconfirmed", "c: 3 hours behind", "until the wrong clock is corrected");
    clock_move(world, A, 0);
    return world;
}

struct world *story_backups(void) {
    struct world *world = world_open(2, 45);
    for (int old = 0; old <= 1; old++) {
        world_sleep(world, 8 * DAY);
        remedy_fill("PATH", file_in(world, B, "../backups"));
        waits(world, B, old ? "backup.old" : "backup.none", "comity.yaml", "restart");
        step(world, B, "backup %s", file_in(world, B, old ? "../second.backup" : "../first.backup"));
        settled(world);
    }
    return world;
}

struct world *story_allowances(void) {
    struct world *world = world_open(2, 46);
    step(world, B, "config set payload_quota '1 MiB'");
    restart(world, B);
    step(world, A, "publish %s --file --tlp amber --to b", police_photograph(world, 600000));
    waits(world, B, "allowance.room", "a ", "raise payload_quota");
    step(world, A, "publish %s --file --tlp amber --to b", police_photograph(world, 700000));
    waits(world, B, "allowance.disk", "a ", "raise payload_quota");
    step(world, B, "config set payload_quota '1 GiB'");
    restart(world, B);
    settled(world);
    for (int work = 0; work <= 1; work++) {
        gossip_charge(world->nodes[B].engine->gossip, world->nodes[A].engine->node_id,
                      work ? (struct gossip_cost){.work_us = 1000 * (12 * HOUR)} : (struct gossip_cost){.entry_bytes = 4ull << 30});
        world_publish(world, A, work ? "third.example" : "second.example", "amber", "b");
        waits(world, B, work ? "allowance.work" : "allowance.entries", "a ",
              work ? "raise allowance.time" : "raise allowance.entries");
        step(world, B, "config set %s", work ? "allowance.time '1 day'" : "allowance.entries '16 GiB'");
        restart(world, B);
        settled(world);
    }
    return world;
}

struct world *story_lists(void) {
    struct world *world = world_open(2, 47);
    step(world, A, "publish %s --edition daily --tlp green --to b", world_file(world, "daily.txt", "one.example\n"));
    world_refused(world, A, "", "publish %s --edition daily --tlp green --to b", world_file(world, "daily.txt", ""));
    remedy_fill("FILE", world_file(world, "daily.txt", "one.example\ntwo.example\n"));
    remedy_fill("NAMES", "b --tlp green");
    waits(world, A, "edition.refused", "", "an edition was not taken");
    step(world, A, "publish %s --edition daily --tlp green --to b", world_file(world, "daily.txt", "one.example\ntwo.example\n"));

    step(world, A, "fetch add feed https://lists.example/feed --every 300d --no-wait --tlp green --to b");
    for (int tries = 0; tries < 3; tries++) {
        for (int minutes = 0; minutes < 60 && !fetching_runs(world, A); minutes++) world_run(world, MINUTE);
        fetching_end(world, A, "HTTP status 500");
    }
    waits(world, A, "fetch.failing", "HTTP status 500", "could not be fetched");
    fetching_serve(world, A, "feed", "a.example\nb.example\n");
    step(world, A, "trust suspend b");
    fetching_serve(world, A, "feed", "a.example\nb.example\nc.example\n");
    waits(world, A, "fetch.left-out", "b is left out", "suspended");
    step(world, A, "trust resume b");
    fetching_serve(world, A, "feed", "a.example\nb.example\nc.example\n");

    step(world, A, "fetch now feed --no-wait");
    fetching_keep(world, A, "version: 1\ncolumns: {time: none, src_ip: ip}\n");
    shows(world, A, "fetch.kept", "feed");
    fetching_serve(world, A, "feed", "time,src_ip\n1,45.9.1.1\n2,45.9.1.2\n3,45.9.1.3\n");
    return world;
}

/* A names the source that release 0.7.0 made up, and then forgets that its store was checked. */
struct world *story_weak_labels(void) {
    struct world *world = world_open(3, 147);
    step(world, B, "publish --value heron.example --tlp amber --to a");
    step(world, A, "publish %s --tlp green --to self --own-source 'the list kept'", world_file(world, "kept", "heron.example\n"));
    step(world, A, "publish --value heron.example --tlp green --to c --own-source 'the list kept'");
    struct store *store = world->nodes[A].engine->store;
    struct store_batch *batch = store_batch_new(store);
    rows_drop(batch, ROW_KEY(ROW_KEPT_LABELS));
    store_commit(store, batch, 0);
    restart(world, A);
    world_run(world, 30 * SECOND);
    assert_non_null(strstr(world_must(world, A, "matter"), "heron.example"));
    assert_true(world_finds(world, C, "heron.example"));
    shows(world, A, "upgrade.weak-labels", "");
    world_run(world, 30 * SECOND);
    assert_false(world_finds(world, C, "heron.example"));
    return world;
}

struct world *story_damage(void) {
    struct world *world = world_open(2, 48);
    struct buf card = {0};
    assert_int_equal(dir_read_path(&card, file_in(world, A, "trust/b.card"), 1 << 20), OK);
    file_put(world, A, "trust/b.card", "cut");
    restart(world, A);
    remedy_exits(5);
    waits(world, A, "damage.files", "b.card", "Put sound copies in their place");
    assert_int_equal(dir_write(file_in(world, A, "trust"), "b.card", bytes_of_buf(&card), 0600), OK);
    buf_free(&card);
    return world;
}

struct world *story_absent_partner(void) {
    struct world *world = world_open(3, 49);
    step(world, A, "group create dune --history all");
    step(world, A, "group add dune c");
    world_publish(world, A, "sand.example", "amber", "group:dune");
    world_publish(world, A, "evil.example", "amber", "b");
    world_run(world, 5 * SECOND);
    world_crash(world, B);
    step(world, A, "recall evil.example --reason 'a mistake'");
    world_run(world, MINUTE);
    world_sleep(world, 80 * DAY);
    waits(world, A, "recall.unerased", " b ", "not reached");
    world_publish(world, A, "later.example", "amber", "b,c");
    waits(world, A, "delivery.waits", "b ", "nothing can be sealed to it now");
    step(world, A, "group add dune b");
    waits(world, A, "delivery.history", "b ", "wait for its new member b");
    world_start(world, B);
    world_run(world, 10 * MINUTE);
    return world;
}

struct world *story_no_path(void) {
    struct world *world = world_open(3, 61);
    world_run(world, 5 * SECOND);
    world_cut(world, A, B);
    world_publish(world, A, "strict.example", "amber+strict", "b");
    world_run(world, MINUTE);
    world_publish(world, B, "alive.example", "green", "a,c");
    world_run(world, MINUTE);
    assert_null(strstr(world_must(world, A, "matter --json"), "no-path"));
    world_sleep(world, HOUR);
    world_run(world, MINUTE);
    waits(world, A, "delivery.no-path", "b", "needs a node that listens");
    waits(world, B, "delivery.no-source", "a", "neither a link nor a carrier");
    world_heal(world, A, B);
    world_run(world, 2 * MINUTE);
    return world;
}

struct world *story_carriers(void) {
    struct world *world = world_open(3, 62);
    world_announce(world, A, WORLD_LEVEL_0);
    world_announce(world, A, WORLD_CURRENT);
    shows(world, A, "carriers.new", "carries for us");
    return world;
}

struct world *story_absent_sibling(void) {
    struct world *world = world_open(2, 50);
    const size_t second = police_sibling(world, A);
    const char *name = node_named(world, second);
    world_publish(world, second, "away.example", "amber", "b");
    world_publish(world, B, "jane.example", "amber", "a");
    world_run(world, 10 * SECOND);
    world_crash(world, second);
    step(world, A, "recall away.example --reason 'a mistake'");
    step(world, A, "ledger erase jane.example --reason 'court order'");
    step(world, A, "case open K-1");
    world_sleep(world, 2 * HOUR);
    waits(world, A, "sibling.recall", name, "when it runs and is linked");
    waits(world, A, "sibling.erasure", name, "when it runs and is linked");
    waits(world, A, "sibling.cases.unlinked", name, "need a direct link");
    waits(world, A, "sibling.memory.unlinked", name, "needs a direct link");
    world_start(world, second);
    settled(world);
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) memory_sync_of(world->nodes[A].engine)->siblings[i].day_bytes = MEMORY_DAY_BYTES;
    world_publish(world, second, "more.example", "amber", "b");
    waits(world, A, "sibling.flood", name, "revoke it");
    step(world, A, "node revoke %s", name);
    return world;
}

struct world *story_older_sibling(void) {
    struct world *world = world_open(2, 51);
    const size_t second = police_sibling(world, A);
    world_announce(world, second, WORLD_LEVEL_0);
    world_announce(world, B, WORLD_BASIC);
    world_refused(world, A, "upgrade", "request send --to b --kind context --text 'Whose is it?'");
    world_run(world, SECOND);
    waits(world, A, "sibling.release", node_named(world, second), "upgrade it");
    waits(world, A, "partner.basic", "b ", "ask for an upgrade");
    world_announce(world, second, WORLD_CURRENT);
    world_announce(world, B, WORLD_CURRENT);
    return world;
}

struct world *story_one_way(void) {
    struct diode diode;
    diode_open(&diode, 54, "max-label: TLP:AMBER, heartbeat: 1 minute");
    struct world *world = diode.world;
    diode_pass(&diode, false);
    world_publish(world, A, "lost.example", "green", "b");
    world_run(world, 5 * SECOND);
    assert_int_equal(diode_write(&diode, false), OK);
    diode_carry(&diode, NULL);
    world_run(world, MINUTE);
    diode_pass(&diode, false);
    waits(world, diode.inner, "oneway.gap", "diode", "comity hook run");
    world_run(world, 5 * MINUTE);
    waits(world, diode.inner, "oneway.silent", "diode", "check the outer node's hook");
    diode_pass(&diode, true);
    settled(world);

    world_publish(world, A, "more.example", "green", "b");
    diode_pass(&diode, false);
    diode.outer = lost_since(world, backed_up(world), A);
    world_run(world, 2 * MINUTE);
    assert_int_equal(diode_write(&diode, false), OK);
    diode_carry(&diode, NULL);
    world_run(world, MINUTE);
    diode_pass(&diode, false);
    waits(world, diode.inner, "oneway.series", "diode", "Until all objects have come");
    diode_pass(&diode, true);
    return world;
}

struct world *story_years(void) {
    struct world *world = world_open(1, 55);
    for (int nodes = 2; nodes <= 12; nodes++) (void)world_join(world, "--from %s", world_dir(world, A));
    stays(world, A, "limit.nodes", node_named(world, A), "found a new agency");

    struct buf file = {0};
    for (unsigned i = 0; i < TOKENS_MAX * 3 / 4; i++) {
        char name[16];
        snprintf(name, sizeof name, "tool%u", i);
        struct token token = {
            .name = bytes_of_text(name), .label_max = TLP_GREEN, .read = true, .rate = 1, .recipients = bytes_of_text("-")};
        token_hash(token.hash, token.name);
        assert_int_equal(collections_parse(&token, bytes_of_text("all")), OK);
        token_write(&file, &token);
    }
    assert_int_equal(dir_write(world_dir(world, A), DIR_TOKENS, bytes_of_buf(&file), 0600), OK);
    buf_free(&file);
    restart(world, A);
    waits(world, A, "limit.access", "tool7", "remove those that are not needed");
    step(world, A, "token remove tool7");
    settled(world);
    for (int years = 0; years < 30 && !members_says(world, A, "matter", "never-block-old"); years++) world_sleep(world, 365 * DAY);
    stays(world, A, "never-block.old", "", "upgrade Comity");
    return world;
}
