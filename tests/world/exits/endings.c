/* The scene, and what each ending does in it. */
#include "node/base/moment.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/exits/exits.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define SETTLE  (10 * SECOND)
#define KEPT_MS (2 * HOUR) /* in EXPIRY */
#define HITS    "agencies: {f: {hit_no_hit: yes}}\n"

/* --- the subjects --- */

static const char *object_file(const struct scene *scene, const char *id, const char *value) {
    char created[MOMENT_TEXT_BYTES], members[200], text[600];
    moment_text(created, scene->world->start_ms - HOUR);
    snprintf(members, sizeof members,
             "\"type\":\"indicator\",\"valid_from\":\"%s\",\"pattern_type\":\"stix\","
             "\"pattern\":\"[domain-name:value = '%s']\"",
             created, value);
    snprintf(text, sizeof text, "{%s,\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\"}", members, id,
             created, world_date(scene->world, 0));
    return world_file(scene->world, "object.json", text);
}

static void objects_publish(const struct scene *scene, const char *partners_options, const char *our_options) {
    struct world *world = scene->world;
    char kept[64] = "";
    if (scene->ending == EXPIRY) snprintf(kept, sizeof kept, "--retain-until %s", world_date(world, KEPT_MS));
    if (partners_options)
        world_must(world, scene->partners_writer, "publish %s %s %s", object_file(scene, PARTNERS_ID, PARTNERS), partners_options,
                   kept);
    if (our_options) world_must(world, scene->our_writer, "publish %s %s %s", object_file(scene, OURS_ID, OURS), our_options, kept);
    world_run(world, SETTLE);
}

static void case_list(const struct scene *scene) {
    struct world *world = scene->world;
    world_must(world, F, "trust accept b");
    world_must(world, B, "trust accept f");
    world_must(world, F, "agreement propose %s --json",
               world_file(world, "agreement.yaml",
                          "agreement: Hits\nparties: [self, b]\nclauses: [{from: any, to: any, label_max: TLP:AMBER}]\n"
                          "hit_no_hit: {kinds: [domain], uses: [questions]}\n"));
    const char *id = police_string(world, "id");
    world_run(world, SETTLE);
    world_must(world, B, "agreement sign %s", id);
    world_run(world, SETTLE);
    world_must(world, F, "case open asking --tlp green --purpose fraud --legal-basis 'Art. 3' --retain-until 90d");
    world_must(world, scene->our_writer, "case open wren --tlp green --purpose fraud --legal-basis 'Art. 3' --retain-until %s",
               world_date(world, scene->ending == EXPIRY ? KEPT_MS : 90 * DAY));
    world_must(world, scene->our_writer, "case add wren %s --tlp green", object_file(scene, RECORD_ID, RECORD));
    world_must(world, scene->our_writer, "hit offer wren --to f");
}

static void finding_send(struct scene *scene) {
    struct world *world = scene->world;
    world_must(world, scene->partners_writer, "notify load net %s", world_file(world, "routes", AFFECTED ",b\n"));
    world_must(world, scene->partners_writer, "notify %s --to group:net --tlp green --type spam --valid-for %s --json",
               world_file(world, "report.csv", "seen,ip\n2026-02-02T10:00:00Z," AFFECTED "\n"),
               scene->ending == EXPIRY ? "2h" : "9d");
    snprintf(scene->notification, sizeof scene->notification, "%s", police_string(world, "id"));
}

static void policy_set(struct scene *scene, const char *exits) {
    char text[600];
    snprintf(text, sizeof text, "exits: {%s}\n" HITS "%s", exits, scene->ending == QUARANTINE ? "min_sources: 2\n" : "");
    diode_policy(&scene->diode, B, text);
}

static void readers_connect(struct scene *scene) {
    struct world *world = scene->world;
    world_must(world, B, "user add ulla --role analyst --max-label amber");
    world_must(world, B, "token add tool --max-label amber --read --may query");
    world_must(world, B, "token add school --about " AFFECTED);
    world_run(world, SETTLE);
    asker_of_user(&scene->user, world, B, "ulla");
    asker_of_token(&scene->token, world, B, "tool");
    asker_of_api(&scene->constituent, world, B, "school");
    asker_of_api(&scene->api, world, B, "tool");
}

void scene_open(struct scene *scene, enum ending ending) {
    struct world *world = members_founded(6, C, 20 + ending);
    *scene = (struct scene){.world = world, .ending = ending, .our_writer = B, .partners_writer = C};
    diode_attach(&scene->diode, world, B, "max-label: TLP:AMBER");
    policy_set(scene, "oneway: open");
    scene->sibling = police_sibling(world, B);
    if (ending == THEFT) {
        scene->our_writer = police_sibling(world, B);
        scene->partners_writer = police_sibling(world, C);
    }
    objects_publish(scene, NULL, "--tlp green --to-all");
    members_admit(world, D, F);
    diode_policy(&scene->diode, F, "agencies: {b: {hit_no_hit: yes}}\n");
    objects_publish(scene, "--tlp green --to b", NULL);
    world_must(world, B, "permission ask " PARTNERS_ID " --to d,e");
    world_run(world, SETTLE);
    world_must(world, C, "permission grant " PARTNERS_ID);
    world_must(world, scene->partners_writer, "group profile net --email " PROFILE " --networks 198.51.100.0/24");
    world_must(world, B, "fetch add " LIST " https://lists.example/ --tlp green --to self --no-wait");
    finding_send(scene);
    case_list(scene);
    discussion_make(scene, KEPT_MS);
    world_run(world, ending == QUARANTINE ? 10 * MINUTE : MINUTE);
    if (ending == QUARANTINE) world_must(world, B, "held release 1");
    readers_connect(scene);
}

void scene_close(struct scene *scene) {
    asker_close(&scene->user);
    asker_close(&scene->token);
    asker_close(&scene->api);
    asker_close(&scene->constituent);
    world_close(scene->world);
}

/* --- the endings --- */

static void recall(struct scene *scene) {
    world_must(scene->world, C, "recall " PARTNERS_ID " --reason mistaken");
    world_must(scene->world, C, "publication recall %s --reason mistaken", scene->notification);
    world_must(scene->world, B, "recall " OURS_ID " --reason mistaken");
    world_must(scene->world, B, "case remove wren " RECORD_ID);
    world_must(scene->world, C, "group profile net --remove");
}

static void erase(struct scene *scene) {
    static const char *const values[] = {PARTNERS, OURS, RECORD, AFFECTED};
    for (size_t i = 0; i < countof(values); i++) world_must(scene->world, B, "ledger erase %s --reason 'order 5'", values[i]);
}

/* The user's session does not last that long. */
static void expire(struct scene *scene) {
    world_sleep(scene->world, KEPT_MS);
    asker_close(&scene->user);
    asker_of_user(&scene->user, scene->world, B, "ulla");
}

static void relabel(struct scene *scene) {
    struct world *world = scene->world;
    /* The roster allows TLP:AMBER at most, and a person's acceptance lifts that. */
    world_must(world, C, "trust accept b");
    world_must(world, B, "trust accept c");
    objects_publish(scene, "--tlp red --to b", "--tlp red --to c");
    world_must(world, B, "case add wren %s --tlp red", object_file(scene, RECORD_ID, RECORD));
}

static void expel(struct scene *scene) {
    world_must(scene->world, A, "group remove net c");
    world_must(scene->world, A, "group remove net e");
    world_must(scene->world, A, "group remove net f");
}

static void refuse(struct scene *scene) {
    world_must(scene->world, B, "held undo 1");
    world_must(scene->world, B, "held refuse 1");
}

static void rights_remove(struct scene *scene) {
    struct buf told = {0};
    policy_set(scene, "search: closed, feed: closed, export-stix: closed, export-list: closed, export-blocking: closed, "
                      "live: closed, hook: closed, oneway: closed");
    world_must(scene->world, B, "user remove ulla");
    world_must(scene->world, B, "token remove tool");
    world_must(scene->world, B, "token remove school");
    principals_tokens(scene->world->nodes[B].engine, &told); /* as the web process asks when the file has changed */
    buf_free(&told);
    world_must(scene->world, B, "trust suspend e");
    world_must(scene->world, B, "trust suspend f");
    world_must(scene->world, B, "fetch remove " LIST);
}

static void node_revoke(struct world *world, size_t by, size_t stolen) {
    char id[2 * NODE_ID_BYTES + 1];
    hex_encode(id, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_stop(world, stolen);
    world_must(world, by, "node revoke %s --after 0 --stolen", id);
}

static void theft(struct scene *scene) {
    node_revoke(scene->world, B, scene->our_writer);
    node_revoke(scene->world, C, scene->partners_writer);
}

const struct ending_row endings[] = {
    [RECALL] = {"recall", "the author recalls the object, removes the record from its case, or withdraws the profile", recall},
    [ERASURE] = {"erasure", "`comity ledger erase` at this agency", erase},
    [EXPIRY] = {"expiry", "the retention date passes", expire},
    [LABEL] = {"label", "a new version has TLP:RED", relabel},
    [EXPULSION] = {"expulsion", "a followed group removes the author; for an exit to a partner, that partner", expel},
    [QUARANTINE] = {"quarantine", "a person refuses the indicator in the quarantine", refuse},
    [RIGHT] = {"right", "the user, token or list is removed, the exit is closed, or the recipient is suspended", rights_remove},
    [THEFT] = {"theft", "the node that wrote the data is revoked as stolen, from before it did so", theft},
};
static_assert(countof(endings) == ENDINGS, "each ending needs its row");

void scene_end(struct scene *scene) {
    endings[scene->ending].happen(scene);
    discussion_end(scene);
    scene->ended = true;
    world_run(scene->world, 2 * MINUTE);
}
