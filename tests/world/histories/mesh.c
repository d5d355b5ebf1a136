/* The nodes of a history, and how to ask them. */
#include "tests/world/histories/run.h"

#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/outbox.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MADE_MS 1790000000000ull /* in September 2026 */

static void world_begin(struct run *run, const char *name, uint64_t seed, uint64_t start_ms) {
    run->world = world_new(seed, start_ms);
    run->world->exact = run->world->hands_over = true;
    (void)rmdir(run->world->dir);
    (void)snprintf(run->world->dir, sizeof run->world->dir, "%s/%s", run->folder, name);
    model_init(&run->model, FIRST_SLOTS);
}

void mesh_place(struct run *run, unsigned slot) {
    char dir[WORLD_DIR_BYTES];
    struct place *place = &run->places[slot];
    (void)snprintf(dir, sizeof dir, "%.60s/%s-%u", run->world->dir, slot_names[slot], (unsigned)run->world->node_count);
    place->node = world_add(run->world, dir);
    place->used = true;
    place->shown = place->evidence = (struct view){0};
    place->standing = 0;
    for (unsigned object = 0; object < OBJECTS; object++) place->highest[object] = NOTHING;
}

unsigned mesh_running(const struct run *run) {
    unsigned slots = 0;
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (run->places[slot].used && mesh_node(run, slot)->engine) slots |= BIT(slot);
    return slots;
}

unsigned mesh_links(const struct run *run, unsigned slot) {
    unsigned slots = 0;
    for (unsigned other = 0; other < SLOTS; other++)
        if (run->places[slot].used && run->places[other].used &&
            net_linked(run->world, run->places[slot].node, run->places[other].node))
            slots |= BIT(other);
    return slots;
}

bool mesh_outbox(const struct run *run, unsigned slot) { return outbox_of(mesh_node(run, slot)->engine)->items > 0; }

void mesh_start(struct run *run, unsigned slot) {
    if (!mesh_node(run, slot)->engine) {
        run->places[slot].looked = UINT64_MAX;
        (void)step_mend(run, &(struct step){.slot = slot}); /* or it may refuse to start */
    }
    world_start(run->world, run->places[slot].node);
}

/* --- commands --- */

static int ask_once(struct run *run, unsigned slot, const char *line) {
    struct world *world = run->world;
    world->give_up_ms = world->now_ms + 2 * MINUTE;
    int code = world_ask(world, run->places[slot].node, "%s", line);
    world->give_up_ms = 0;
    static const char *const looks[] = {"feed", "status", "card", "export", "search", "get", "user list"};
    bool reads = code == 0 && strncmp(line, "verify", 6) == 0;
    for (size_t i = 0; i < countof(looks); i++) reads |= code < 2 && strncmp(line, looks[i], strlen(looks[i])) == 0;
    if (run->trace > (reads ? 999 : 0))
        printf("      %s$ %s -> %d %.*s%.*s\n", slot_names[slot], line, code, run->trace, world_said(world), run->trace,
               world_blamed(world));
    return code;
}

static int ask(struct run *run, unsigned slot, const char *format, va_list arguments) {
    char line[1024];
    struct world_node *node = mesh_node(run, slot);
    bool ran = node->engine != NULL;
    (void)vsnprintf(line, sizeof line, format, arguments);
    int code = ask_once(run, slot, line);
    run->repeated = ran && node->crashed && code != 0;
    if (!run->repeated) return code;
    world_crash(run->world, run->places[slot].node);
    mesh_start(run, slot);
    return ask_once(run, slot, line);
}

int mesh_ask(struct run *run, unsigned slot, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    int code = ask(run, slot, format, arguments);
    va_end(arguments);
    return code;
}

const char *mesh_must(struct run *run, unsigned slot, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    int code = ask(run, slot, format, arguments);
    va_end(arguments);
    if (code == 0 || run->repeated) return world_said(run->world);
    run_fault(run, FAULT_STUCK, "%s: %.20s: exit %d: %s", slot_names[slot], format, code, world_blamed(run->world));
    (void)fflush(stdout);
    _exit(0);
}

int mesh_look(struct run *run, unsigned slot, const char *line) {
    struct world_node *node = mesh_node(run, slot);
    uint64_t left = node->crash_at > node->writes ? node->crash_at - node->writes : 0;
    node->crash_at = 0;
    int code = mesh_ask(run, slot, "%s", line);
    if (left) node->crash_at = node->writes + left;
    return code;
}

bool mesh_said(const struct run *run, const char *text) { return strstr(world_said(run->world), text) != NULL; }

bool mesh_ready(struct run *run, unsigned slot) {
    for (int i = 0; i < 5 && HAS(mesh_running(run), slot); i++) {
        (void)mesh_ask(run, slot, "status --json");
        if (mesh_said(run, "\"publishing\":true") && mesh_said(run, "\"showing\":true")) return HAS(mesh_running(run), slot);
        world_run(run->world, 2 * SECOND);
    }
    return false;
}

void mesh_save_card(struct run *run, unsigned slot) {
    char name[8];
    (void)snprintf(name, sizeof name, "%c.card", slot_names[slot][0]);
    (void)world_file(run->world, name, mesh_must(run, slot, "card"));
}

/* --- settling --- */

static bool all_linked(const struct run *run) {
    unsigned running = mesh_running(run);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        for (unsigned other = 0; HAS(running, slot) && other < slot; other++) {
            size_t one = run->places[slot].node, two = run->places[other].node;
            if (!HAS(running, other) || run->world->cut[one][two] || model_apart(&run->model, agency_of(slot), agency_of(other)))
                continue;
            if (!net_linked(run->world, one, two)) return false;
        }
    return true;
}

/* After weeks of absence the first message goes to a prekey that is gone, and is repeated. */
static bool facts_arriving(const struct run *run) {
    for (unsigned slot = 0; slot < SLOTS && run->world->now_ms > 30 * DAY; slot++)
        if (HAS(mesh_running(run), slot) && memory_lagging(mesh_node(run, slot)->engine, MEMORY_ARRIVING, NULL) > 0) return true;
    return false;
}

static bool standing_untold(const struct model *model, unsigned slot) {
    const unsigned agency = agency_of(slot), nodes = model->living & slots_of(agency);
    for (const struct fact *fact = model->facts; fact < model->facts + model->fact_count && nodes != BIT(slot); fact++)
        if (fact->topic - TOPIC_SUSPENDED(agency, 0) < AGENCIES && (fact->seen & nodes) == BIT(slot)) return true;
    return false;
}

/* A restored node publishes, and tells its siblings of a suspension, only when it has caught up. */
static bool outbox_replaying(struct run *run) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (mesh_links(run, slot) && mesh_node(run, slot)->engine->replaying &&
            (mesh_outbox(run, slot) || standing_untold(&run->model, slot)))
            return true;
    return false;
}

/* A direct payload that cannot pass a cut line comes through a sibling of its author, once the reader asks there again. */
static bool direct_detour(const struct run *run) {
    const unsigned running = mesh_running(run);
    uint64_t forgotten;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(running, slot) || !(mesh_links(run, slot) & slots_of(agency_of(slot)))) continue;
        if (gossip_direct_count(mesh_node(run, slot)->engine->gossip, &forgotten) == 0) continue;
        for (unsigned other = 0; other < SLOTS; other++)
            if (HAS(running, other) && run->world->cut[run->places[slot].node][run->places[other].node]) return true;
    }
    return false;
}

/* Waits for the links that can be, and then for some exchanges over them. Only links that lasted that long count. */
void mesh_settle(struct run *run) {
    unsigned links[SLOTS];
    uint64_t slowest_ms = 0;
    if (run->mended_ms > run->world->now_ms) world_run(run->world, run->mended_ms - run->world->now_ms);
    for (int i = 0; i < 90 && !all_linked(run); i++) world_run(run->world, SECOND);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        links[slot] = mesh_links(run, slot);
        if (links[slot] && mesh_node(run, slot)->slow_ms > slowest_ms) slowest_ms = mesh_node(run, slot)->slow_ms;
    }
    for (int i = 0; i < 40 && facts_arriving(run); i++) world_run(run->world, SECOND);
    for (int i = 0; i < 90 && outbox_replaying(run); i++) world_run(run->world, SECOND);
    for (int i = 0; i < 20 && direct_detour(run); i++) world_run(run->world, SECOND);
    world_run(run->world, 6 * SECOND + 30 * slowest_ms);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        links[slot] &= disk_harmed(run, slot) ? 0 : mesh_links(run, slot);
        for (unsigned other = 0; other < SLOTS; other++) links[slot] &= ~(disk_harmed(run, other) ? BIT(other) : 0);
    }
    model_settled(&run->model, links);
}

/* --- the first nodes --- */

static void key_away(struct run *run, unsigned slot, const char *key) {
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    (void)snprintf(from, sizeof from, "%s/%s", mesh_node(run, slot)->dir, key);
    (void)snprintf(to, sizeof to, "%s/%c.%s", run->world->dir, slot_names[slot][0], key);
    int failed = rename(from, to);
    assert(!failed);
}

void mesh_make(struct run *run) {
    static const unsigned firsts[AGENCIES] = {A1, B1, C1, D1};
    world_begin(run, "mesh", 1, MADE_MS);
    const char *dir = run->world->dir;
    enum err err = dir_make(dir);
    assert(err == OK);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(FIRST_SLOTS, slot)) mesh_place(run, slot);
    for (unsigned agency = 0; agency < AGENCIES; agency++) {
        unsigned slot = firsts[agency];
        mesh_must(run, slot, "init --agency %c --listen tcp://192.0.2.%zu:7000 --no-passphrase", 'a' + agency,
                  run->places[slot].node + 1);
        key_away(run, slot, DIR_ROOT_KEY);
        key_away(run, slot, DIR_ROOT_NEXT);
        mesh_save_card(run, slot);
    }
    for (unsigned agency = 0; agency < AGENCIES; agency++) {
        for (unsigned whom = 0; whom < AGENCIES; whom++)
            if (whom != agency) mesh_must(run, firsts[agency], "trust add %s/%c.card --as %c --yes", dir, 'a' + whom, 'a' + whom);
        mesh_start(run, firsts[agency]);
    }
    mesh_settle(run);
    mesh_must(run, A2, "node add --from %s --key %s/a.root.key --listen tcp://192.0.2.2:7000 --no-passphrase",
              mesh_node(run, A1)->dir, dir);
    mesh_start(run, A2);
    mesh_settle(run);
    world_run(run->world, MINUTE);
    mesh_save_card(run, A1);
    for (unsigned agency = 0; agency < AGENCIES; agency++) exits_make(run, firsts[agency]);
    mesh_settle(run);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(FIRST_SLOTS, slot)) exits_poll(run, slot);
    mesh_settle(run);
    assert(run->world->now_ms < 5 * MINUTE);
    /* The second start moves the stores' logs into tables, which saves each history that work. */
    for (int round = 0; round < 2; round++)
        for (size_t node = 0; node < run->world->node_count; node++) {
            world_start(run->world, node);
            world_stop(run->world, node);
            (void)!dir_remove(world_dir(run->world, node), "control.sock");
        }
}

void mesh_open(struct run *run) {
    char made[WORLD_DIR_BYTES];
    world_begin(run, "run", 2, MADE_MS + 5 * MINUTE);
    (void)snprintf(made, sizeof made, "%s/mesh", run->folder);
    enum err err = folder_copy(made, run->world->dir);
    assert(err == OK);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(FIRST_SLOTS, slot)) continue;
        mesh_place(run, slot);
        run->places[slot].subscribed = true;
        mesh_start(run, slot);
    }
    mesh_settle(run);
}
