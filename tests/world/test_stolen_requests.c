/* Each request that changes something declares in its row what `node revoke --stolen` does to its effect. A thief makes those
   that are UNDONE or LISTED at a node of agency a (stolen/scenes.c). Then a revokes that node, and each declaration is checked. */
#include "node/engine/requests.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"
#include "tests/world/stolen/scenes.h"
#include "tests/world/stolen/steps.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SCENES_MAX 128
#define POLICY                                                                                                                     \
    "own: {police: yes}\nmin_sources: 2\nexits: {console: {own_records: yes}}\nagencies: {a: {police: yes}, b: {police: yes, "     \
    "hit_no_hit: yes}}\n"

/* These have no scene, and another request's scene stands for them. */
static const struct {
    const char *request, *like;
} LIKE_OTHERS[] = {
    /* An invitation needs the network process. It ends in the same pin. */
    {"invite accept", "trust"},
    {"join accept", "trust"},
    {"match --tell", "sighting"},          /* it sends sightings */
    {"constituent answer", "notify mark"}, /* both make marks */
    {"constituent confirm", "notify mark"},
    {"publication settle", "recall"},    /* it makes recalls */
    {"user welcome", "user passphrase"}, /* its first step */
    {"group confirm", "group create"},   /* only a restored node takes it; the same suspension stops the group */
    /* The rest of an erasure that another node has ordered, once a second person confirms it. */
    {"erase for another node", "erase"},
};

static struct stage stage;
static struct buf made; /* the names of the thief's requests in the scene at hand, each between commas */
static size_t faults;

const struct request *__real_request_find(const struct request *table, const struct frame *frame);
const struct request *__wrap_request_find(const struct request *table, const struct frame *frame);
const struct request *__wrap_request_find(const struct request *table, const struct frame *frame) {
    const struct request *request = __real_request_find(table, frame);
    if (request && stage.thief != 0 && stage.world->running == &stage.world->nodes[stage.thief])
        buf_put_format(&made, ",%s,", request->name);
    return request;
}

static void fault(const struct scene *scene, const char *what) {
    print_error("%s: %s. The last step said: %.700s\n", scene->requests, what, stage.said);
    faults++;
}

static bool is_in(const char *names, const char *name) {
    char all[200], one[80];
    snprintf(all, sizeof all, ",%s,", names);
    snprintf(one, sizeof one, ",%s,", name);
    return strstr(all, one) != NULL;
}

static const struct scene *scene_of(const char *name) {
    for (size_t i = 0; i < countof(LIKE_OTHERS); i++)
        if (strcmp(LIKE_OTHERS[i].request, name) == 0) name = LIKE_OTHERS[i].like;
    for (size_t i = 0; i < scene_count; i++)
        if (is_in(scenes[i].requests, name)) return &scenes[i];
    return NULL;
}

static void test_each_declaration_has_its_scene(void **state) {
    (void)state;
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        const struct scene *scene = scene_of(request->name);
        const uint64_t shown = !scene ? 0 : scene->listed ? REQUEST_THEFT_LISTED : REQUEST_THEFT_UNDONE;
        if ((request->flags & REQUEST_THEFT & ~(uint64_t)REQUEST_THEFT_HARMLESS) != shown)
            fail_msg("'%s': its IF_STOLEN and tests/world/stolen/scenes.c do not agree", request->name);
    }
}

/* These can only widen through a case's label or listing, which are undone as "case open" and "hit list" show. */
#define CHANGES_OF_RECORDS "case add,case revise,case amend"

static void test_nothing_that_gives_authority_is_only_listed(void **state) {
    (void)state;
    for (const struct request *request = requests_all(); request->type != 0; request++)
        if ((request->flags & (REQUEST_WIDENS | REQUEST_SIGNS)) && (request->flags & REQUEST_THEFT_LISTED) &&
            !is_in(CHANGES_OF_RECORDS, request->name))
            fail_msg("'%s' gives lasting authority, so `node revoke --stolen` has to undo it", request->name);
}

static bool has_effect(const struct scene *scene) {
    const bool done = step_take(&stage, scene->probe);
    if (!scene->text) return done;
    const bool absent = scene->text[0] == '-';
    return (done && strstr(stage.said, step_expand(&stage, scene->text + absent))) != absent;
}

struct counting {
    const char *kind;
    uint64_t count;
};

static void decisions_add(void *context, const struct decisions *some) {
    struct counting *counting = context;
    if (strcmp(some->rule.kind, counting->kind) == 0) counting->count += some->count;
}

/* How many things of this kind a would list for the thief's node, or with null as having no origin. */
static uint64_t listed_count(const char *kind, const uint8_t *node_id) {
    struct counting counting = {.kind = kind};
    if (kind) assert_int_equal(decisions_each(stage.world->nodes[A].engine, node_id, decisions_add, &counting), OK);
    return counting.count;
}

/* Groups, permissions and requests are merged from several nodes' parts, so all of them are listed. */
static bool has_origin(const char *kind) { return !is_in("group,permission,request", kind); }

static bool steps_take(const struct scene *scene, const char *const *steps) {
    for (size_t i = 0; i < SCENE_STEPS_MAX && steps[i]; i++) {
        if (!step_take(&stage, steps[i])) {
            fault(scene, steps[i]);
            return false;
        }
        world_run(stage.world, 12 * SECOND);
    }
    return true;
}

static void scene_play(const struct scene *scene, const uint8_t *thief_id) {
    if (!steps_take(scene, scene->before)) return;
    if (has_effect(scene)) fault(scene, "the effect is there before the theft");
    const uint64_t listed = listed_count(scene->listed, thief_id);
    buf_clear(&made);
    if (!steps_take(scene, scene->theft)) return;
    buf_put_u8(&made, 0);
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        char name[80];
        snprintf(name, sizeof name, ",%s,", request->name);
        if (is_in(scene->requests, request->name) && !strstr((const char *)made.data, name))
            fault(scene, "the request was not made");
    }
    if (!has_effect(scene)) fault(scene, "the theft has no effect");
    if (scene->listed && has_origin(scene->listed) && listed_count(scene->listed, thief_id) <= listed)
        fault(scene, "the effect is not counted for the thief's node");
}

static void scene_check(const struct scene *scene) {
    char kind[64];
    if (has_effect(scene) != (scene->listed != NULL))
        fault(scene, scene->listed ? "the effect is gone" : "the effect is not undone");
    snprintf(kind, sizeof kind, "\"kind\":\"%s\"", scene->listed ? scene->listed : "");
    if (scene->listed && !police_says(stage.world, A, "grant list --json", kind)) fault(scene, "`grant list` has no such row");
}

/* a knows b to e. b knows g, and all know a. */
static bool pins(size_t by, size_t whom) { return whom == A || (by <= E && whom <= E) || (by == B && whom == 'g' - 'a'); }

static void test_each_declaration_holds(void **state) {
    static char kept[SCENES_MAX][KEPT_BYTES];
    uint8_t thief_id[NODE_ID_BYTES];
    char hex[2 * NODE_ID_BYTES + 1];
    struct world *world = stage.world = *state = world_open_where('h' - 'a' + 1, 1, pins);
    assert_true(scene_count <= SCENES_MAX);
    police_policy(world, A, POLICY);
    police_policy(world, B, "own: {police: yes}\nagencies: {a: {police: yes, hit_no_hit: yes}}\n");
    world_must(world, A, "user add ana --role officer --groups '*' --max-label amber --may cases,records,amend,privacy,requests");
    stage.thief = police_sibling(world, A);
    memcpy(thief_id, world->nodes[stage.thief].engine->node_id, sizeof thief_id);
    for (size_t i = 0; i < scene_count; i++) {
        stage.kept = kept[i];
        scene_play(&scenes[i], thief_id);
    }
    hex_encode(hex, bytes_of(thief_id, sizeof thief_id));
    world_stop(world, stage.thief);
    world_must(world, A, "node revoke %s --stolen", hex);
    world_run(world, 2 * MINUTE);
    for (size_t i = 0; i < scene_count; i++) {
        stage.kept = kept[i];
        scene_check(&scenes[i]);
    }
    buf_free(&made);
    stage.thief = 0;
    assert_int_equal(faults, 0);
    world_close(world);
}

/* --- what a person does with the suspensions --- */

static void stolen_revoke(struct world *world, size_t at, size_t stolen) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(world->nodes[stolen].engine->node_id, NODE_ID_BYTES));
    world_stop(world, stolen);
    world_must(world, at, "node revoke %s --stolen --key %s/root.key", hex, world_dir(world, A));
    world_run(world, MINUTE);
}

static void play(const char *const *steps) {
    for (; *steps; steps++) {
        if (!step_take(&stage, *steps)) fail_msg("%s: %s", *steps, stage.said);
        world_run(stage.world, 12 * SECOND);
    }
}

/* The id of the suspension of this kind. */
static const char *suspension_of(struct world *world, const char *kind) {
    static char id[16];
    char named[40];
    snprintf(named, sizeof named, "\",\"kind\":\"%s\"", kind);
    const char *at = world_must(world, A, "grant list --json");
    while ((at = strstr(at + 1, named)) && at[-1] == '"') continue;
    assert_non_null(at);
    snprintf(id, sizeof id, "%.12s", at - 12);
    return id;
}

#define TO(whom)   "publish --value probe.example --tlp amber --dry-run --to " whom
#define TERMS(max) "\nparties: [self, b]\nclauses: [{from: any, to: any, label_max: TLP:" max "}]\n> --json > id"

/* a's honest agreement allows TLP:GREEN. The thief adds a wider one, and then ends the honest one too. */
static void test_agreements_widen_nothing(void **state) {
    static char kept[KEPT_BYTES];
    char honest[KEPT_BYTES];
    struct world *world = *state = world_open(2, 2);
    stage = (struct stage){.world = world, .kept = kept, .thief = police_sibling(world, A)};
    play((const char *[]){"a: agreement propose <agreement: Honest" TERMS("GREEN"), "b: agreement sign $kept", NULL});
    memcpy(honest, kept, sizeof honest);
    play((const char *[]){"t: agreement propose <agreement: Wider" TERMS("RED"), "b: agreement sign $kept", "a: " TO("b"), NULL});
    stolen_revoke(world, A, stage.thief);
    world_refused(world, A, "agreement.label", TO("b"));
    world_must(world, A, "publish --value probe.example --tlp green --dry-run --to b");
    world_refused(world, A, "comity agreement terminate", "grant discard %s", suspension_of(world, "agreement"));
    play((const char *[]){"a: agreement terminate $kept --yes", NULL});
    assert_false(police_says(world, A, "grant list --json", "\"suspended\""));

    stage.thief = police_sibling(world, A);
    memcpy(kept, honest, sizeof kept);
    play((const char *[]){"t: agreement terminate $kept --yes", "a: " TO("b"), NULL});
    stolen_revoke(world, A, stage.thief);
    world_stop(world, A);
    world_start(world, A);
    world_refused(world, A, "a stolen node has signed or ended it", TO("b"));
    world_must(world, A, "grant confirm %s", suspension_of(world, "agreement"));
    world_must(world, A, TO("b"));
    stage.thief = 0;
    world_close(world);
}

/* What the agency itself did at the stolen node comes back with one command. */
static void test_a_group_waits_for_a_person(void **state) {
    static char kept[KEPT_BYTES];
    struct world *world = *state = world_open(2, 3);
    stage = (struct stage){.world = world, .kept = kept, .thief = police_sibling(world, A)};
    play((const char *[]){"t: group create ours", "a: group add ours b", "a: group link ours --case Honest",
                          "t: group link ours --case Forged", "a: group create other --admins b", NULL});
    stolen_revoke(world, A, stage.thief);
    world_must(world, A, TO("group:other"));
    world_refused(world, A, "a stolen node has made or joined it", TO("group:ours"));
    assert_true(police_says(world, A, "matter", "comity group close ours"));
    assert_true(police_says(world, B, "group show ours", "Honest"));
    world_must(world, A, "grant confirm %s", suspension_of(world, "group"));
    world_run(world, MINUTE);
    world_must(world, A, TO("group:ours"));
    stage.thief = 0;
    world_close(world);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_each_declaration_has_its_scene),
                                       cmocka_unit_test(test_nothing_that_gives_authority_is_only_listed),
                                       world_test(test_each_declaration_holds), world_test(test_agreements_widen_nothing),
                                       world_test(test_a_group_waits_for_a_person)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
