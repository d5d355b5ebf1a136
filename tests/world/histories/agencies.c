/* The steps that concern agencies and their nodes: the group, pins, and the procedures of KEYS.md. */
#include "node/base/dir.h"
#include "tests/world/histories/run.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

/* --- the group --- */

/* A command that was repeated after a crash may find its work done. */
static bool done(const struct run *run, int code) { return code == 0 || run->repeated; }

bool step_group(struct run *run, const struct step *step) {
    struct model *model = &run->model;
    bool hidden = step->how == HOW_HIDDEN || step->how == HOW_HIDDEN_HISTORY;
    bool history = step->how == HOW_HISTORY || step->how == HOW_HIDDEN_HISTORY;
    if (model->group.made || !HAS(mesh_running(run), step->slot)) return false;
    if (!mesh_ready(run, step->slot)) return true;
    mesh_must(run, step->slot, "group create ring --history %s %s", history ? "all" : "none", hidden ? "--hidden" : "");
    model->group.made = true;
    model->group.hidden = hidden;
    model->group.history = history;
    model->group.admin = agency_of(step->slot);
    model_member(model, step->slot, model->group.admin, true);
    return true;
}

static bool may_lead(const struct run *run, unsigned slot) {
    return run->model.group.made && !model_is(&run->model, TOPIC_CLOSED) && HAS(mesh_running(run), slot);
}

/* Members are changed at a node that knows the whole roster. */
static bool knows_roster(const struct run *run, unsigned slot) {
    if (!may_lead(run, slot)) return false;
    for (unsigned agency = 0; agency < AGENCIES; agency++)
        for (unsigned by = 0; by < AGENCIES; by++)
            if (!model_informed(&run->model, BIT(slot), TOPIC_MEMBER(agency), by)) return false;
    return true;
}

bool step_member(struct run *run, const struct step *step) {
    bool on = step->kind == STEP_ADMIT, leaves = step->kind == STEP_LEAVE;
    unsigned whom = leaves ? agency_of(step->slot) : step->whom, admin = run->model.group.admin;
    if (!knows_roster(run, step->slot) || whom == admin || (!leaves && agency_of(step->slot) != admin)) return false;
    if (model_is(&run->model, TOPIC_MEMBER(whom)) == on) return false;
    if (!mesh_ready(run, step->slot)) return true;
    int code = leaves ? mesh_ask(run, step->slot, "group leave ring")
                      : mesh_ask(run, step->slot, "group %s ring %c", on ? "add" : "remove", 'a' + whom);
    if (done(run, code)) model_member(&run->model, step->slot, whom, on);
    return true;
}

/* A closing may cross a sibling's change of the roster. */
bool step_close(struct run *run, const struct step *step) {
    const unsigned admin = run->model.group.admin;
    if (!may_lead(run, step->slot) || agency_of(step->slot) != admin) return false;
    if (!model_informed(&run->model, BIT(step->slot), TOPIC_MEMBER(admin), admin)) return false;
    if (!mesh_ready(run, step->slot) || !done(run, guarded_ask(run, step->slot, "group close ring"))) return true;
    if (strstr(world_blamed(run->world), "ask for the action again")) (void)guarded_ask(run, step->slot, "group close ring");
    model_close(&run->model, step->slot);
    return true;
}

/* --- pins --- */

/* A running node that knows its agency's whole chain, which is where the chain may be changed; SLOTS if there is none. */
static unsigned chain_keeper(const struct run *run, unsigned agency, unsigned except) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(mesh_running(run) & slots_of(agency), slot) && slot != except &&
            model_informed(&run->model, BIT(slot), TOPIC_CHAIN(agency), agency))
            return slot;
    return SLOTS;
}

static void pin(struct run *run, unsigned slot, unsigned whom) {
    unsigned keeper = chain_keeper(run, whom, SLOTS);
    if (keeper < SLOTS) mesh_save_card(run, keeper);
    mesh_must(run, slot, "trust add %s/%c.card --as %c --yes", run->world->dir, 'a' + whom, 'a' + whom);
}

bool step_pin(struct run *run, const struct step *step) {
    unsigned by = agency_of(step->slot), topic = TOPIC_PIN(by, step->whom);
    bool on = step->kind == STEP_PIN;
    if (!HAS(mesh_running(run), step->slot) || by == step->whom) return false;
    if (model_belief(&run->model, step->slot, topic) != (on ? SURELY_OFF : SURELY_ON)) return false;
    if (!on && model_was(&run->model, TOPIC_SUSPENDED(by, step->whom))) return false;
    /* A restored node tells its siblings only once it has caught up. */
    if (!on && run->places[step->slot].restored && !mesh_ready(run, step->slot)) return true;
    if (on) pin(run, step->slot, step->whom);
    if (!on) mesh_must(run, step->slot, "trust remove %c", 'a' + step->whom);
    (void)model_fact(&run->model, step->slot, topic, on);
    if (!on) model_unpin(&run->model, by, step->whom);
    /* An unpinned agency's objects are hidden, and come back. */
    for (unsigned slot = 0; slot < SLOTS; slot++) memset(run->places[slot].withdrew, 0, sizeof run->places[slot].withdrew);
    return true;
}

static void lines_heal(struct run *run) {
    memset(run->world->cut, 0, sizeof run->world->cut);
    for (size_t node = 0; node < run->world->node_count; node++) run->world->nodes[node].slow_ms = 0;
}

static void start_all(struct run *run, unsigned slots) {
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        (void)step_mend(run, &(struct step){.slot = slot});
        if (!HAS(slots & run->model.living, slot)) continue;
        if (mesh_node(run, slot)->crashed) world_crash(run->world, run->places[slot].node);
        mesh_start(run, slot);
    }
}

/* A sibling does not renew the certificate of a node that seems dead, so its operator does. True: it was necessary. */
static bool renewed(struct run *run, unsigned slot) {
    if (run->world->now_ms < 60 * DAY || !HAS(mesh_running(run), slot)) return false;
    (void)mesh_look(run, slot, "matter list --json");
    if (!mesh_said(run, "the node certificate ended")) return false;
    mesh_must(run, slot, "node renew --key %s/%c.root.key", run->world->dir, slot_names[slot][0]);
    return true;
}

/* These nodes run, and have told each other all. */
static void gather(struct run *run, unsigned slots) {
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(slots, slot)) continue;
        mesh_node(run, slot)->slow_ms = 0;
        for (unsigned other = 0; other < SLOTS; other++)
            if (HAS(slots, other)) run->world->cut[run->places[slot].node][run->places[other].node] = false;
    }
    start_all(run, slots);
    mesh_settle(run);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(slots, slot) && renewed(run, slot)) mesh_settle(run);
}

void run_calm(struct run *run) {
    bool pinned = false;
    lines_heal(run);
    gather(run, run->model.living);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        for (unsigned whom = 0; whom < AGENCIES; whom++)
            pinned |= step_pin(run, &(struct step){.kind = STEP_PIN, .slot = slot, .whom = whom});
    if (pinned) mesh_settle(run);
}

/* --- nodes --- */

static bool has_lost(const struct run *run, unsigned slots) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(slots, slot) && run->places[slot].lost) return true;
    return false;
}

static void chain_changed(struct run *run, unsigned slot) {
    (void)model_fact(&run->model, slot, TOPIC_CHAIN(agency_of(slot)), true);
    mesh_save_card(run, slot);
}

/* KEYS.md, "Restoring", steps 1 to 3. */
static void from_backup(struct run *run, unsigned slot, const char *name) {
    unsigned agency = agency_of(slot), keeper = chain_keeper(run, agency, slot), running = mesh_running(run);
    const char *dir = run->world->dir;
    if (keeper < SLOTS) mesh_save_card(run, keeper);
    mesh_place(run, slot);
    run->places[slot].restored = true;
    size_t host = run->places[slot].node + 1;
    mesh_must(run, slot,
              "restore %s/%s.%s --card %s/%c.card --key %s/%c.root.key --listen tcp://192.0.2.%zu:7000 --advertise "
              "tcp://192.0.2.%zu:7000",
              dir, slot_names[slot], name, dir, 'a' + agency, dir, 'a' + agency, host, host);
    /* The model knows what was taken back, and has no person who decides on the backup's outbox. */
    char held[DIR_PATH_MAX];
    if (dir_path(held, world_dir(run->world, run->places[slot].node), DIR_BACKUPS) == OK) (void)!dir_remove(held, "held-outbox");
    mesh_save_card(run, slot);
    for (unsigned other = 0; other < SLOTS; other++)
        if (HAS(keeper < SLOTS ? BIT(keeper) : running, other))
            (void)mesh_ask(run, other, "trust update %s/%c.card", dir, 'a' + agency);
}

bool step_add(struct run *run, const struct step *step) {
    unsigned slot = step->slot, agency = agency_of(slot), from = chain_keeper(run, agency, SLOTS);
    const char *dir = run->world->dir;
    char source[DIR_PATH_MAX];
    if (run->places[slot].used || from == SLOTS || disk_harmed(run, from) || has_lost(run, slots_of(agency))) return false;
    mesh_start(run, from); /* cancels a crash */
    if (!mesh_ready(run, from)) return true;
    mesh_place(run, slot);
    run->places[slot].restored = true;
    if (step->how == HOW_COPY) {
        mesh_must(run, from, "backup %s/%s.copy", dir, slot_names[slot]);
        (void)snprintf(source, sizeof source, "%s/%s.copy", dir, slot_names[slot]);
    } else {
        (void)snprintf(source, sizeof source, "--from %s", mesh_node(run, from)->dir);
    }
    mesh_must(run, slot, "node add %s --key %s/%c.root.key --listen tcp://192.0.2.%zu:7000 --no-passphrase", source, dir,
              'a' + agency, run->places[slot].node + 1);
    /* The model expects the others to know the node from this step on. */
    mesh_save_card(run, slot);
    if (step->how == HOW_COPY) (void)mesh_ask(run, from, "trust update %s/%c.card", dir, 'a' + agency);
    model_add(&run->model, slot, from);
    chain_changed(run, slot);
    run->model.facts[run->model.fact_count - 1].seen |= BIT(from);
    mesh_start(run, slot);
    return true;
}

/* A node ends only after it has caught up, and all others have had what it wrote. With `apart` only its siblings must have had it,
   and with `unheard` only its partners. */
static void node_lose(struct run *run, unsigned slot, enum step_kind how) {
    const unsigned agency = run->model.living & slots_of(agency_of(slot));
    const bool only = agency == BIT(slot);
    if (how == STEP_REVOKE_UNHEARD)
        gather(run, (run->model.living & ~agency) | BIT(slot));
    else if ((how == STEP_REVOKE_APART || how == STEP_LOSE_APART) && !only)
        gather(run, agency);
    else
        run_calm(run);
    for (int i = 0; i < 20 && mesh_node(run, slot)->engine->replaying; i++) mesh_settle(run);
    if (run->world->now_ms > 30 * DAY) world_run(run->world, 35 * SECOND); /* a direct message to a dropped prekey is repeated */
    /* `only-node`: no other node would know what a restored reader has yet to get. */
    if (only && late_epochs_of(mesh_node(run, slot)->engine)->due_ms != 0) world_run(run->world, 20 * SECOND);
    mesh_settle(run);
    hex_encode(run->places[slot].id, bytes_of(mesh_node(run, slot)->engine->node_id, NODE_ID_BYTES));
    mesh_save_card(run, slot);
    world_crash(run->world, run->places[slot].node);
    run->model.living &= ~BIT(slot);
    run->confirmers_lost |= run->confirmers & BIT(slot);
}

static void node_revoke(struct run *run, unsigned slot, unsigned revoked) {
    struct place *place = &run->places[revoked];
    for (unsigned number = 0; number < OBJECTS; number++) {
        const struct object *object = &run->model.objects[number];
        if (object->count > 0 && object->author == agency_of(slot) && !object->versions[object->count - 1].recalled)
            run->unnoticed |= BIT(number);
    }
    if (HAS(run->planted, revoked)) {
        memcpy(place->stolen_id, place->id, sizeof place->id);
        theft_report(run, slot, revoked);
    } else {
        mesh_must(run, slot, "node revoke %s --key %s/%c.root.key", place->id, run->world->dir, slot_names[slot][0]);
    }
    chain_changed(run, slot);
}

/* One of the agency's first nodes stays, for an added one lacks the earlier objects. */
bool step_revoke(struct run *run, const struct step *step) {
    unsigned others = run->model.living & slots_of(agency_of(step->slot)) & ~BIT(step->slot) & ~BIT(A3) & ~BIT(B2);
    if (!HAS(run->model.living, step->slot) || !others || has_lost(run, BIT(SLOTS) - 1)) return false;
    node_lose(run, step->slot, step->kind);
    if (step->kind == STEP_REVOKE_UNHEARD) gather(run, run->model.living);
    node_revoke(run, first_of(others), step->slot);
    return true;
}

bool step_backup(struct run *run, const struct step *step) {
    struct place *place = &run->places[step->slot];
    if (!HAS(mesh_running(run), step->slot) || disk_harmed(run, step->slot)) return false;
    if (place->backups > 0 && step->kind == STEP_BACKUP) return false;
    mesh_start(run, step->slot);
    const bool outbox = mesh_outbox(run, step->slot);
    mesh_must(run, step->slot, "backup %s/%s.%u", run->world->dir, slot_names[step->slot], ++place->backups);
    model_backup(&run->model, step->slot, outbox);
    return true;
}

bool step_lose(struct run *run, const struct step *step) {
    if (!HAS(run->model.living, step->slot) || run->places[step->slot].backups == 0 || has_lost(run, BIT(SLOTS) - 1)) return false;
    node_lose(run, step->slot, step->kind);
    run->places[step->slot].lost = true;
    return true;
}

/* The only admin of a hidden group repeats the changes of its members since the backup. */
static void members_confirm(struct run *run, unsigned slot) {
    if (mesh_look(run, slot, "group show ring --json") != 0 || !mesh_said(run, "\"unconfirmed\"")) return;
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (whom != agency_of(slot))
            (void)mesh_ask(run, slot, "group %s ring %c", model_is(&run->model, TOPIC_MEMBER(whom)) ? "add" : "remove", 'a' + whom);
    mesh_must(run, slot, "group confirm ring");
    mesh_settle(run);
}

/* The operator of a restored only node pins the partners that it lacks. False: there is none. */
static bool pins_repeat(struct run *run, unsigned slot) {
    bool pinned = false;
    for (unsigned whom = 0; whom < AGENCIES; whom++) {
        if (whom == agency_of(slot) || mesh_ask(run, slot, "trust card %c", 'a' + whom) == 0) continue;
        pin(run, slot, whom);
        pinned = true;
    }
    return pinned;
}

/* Are the other agencies' running nodes all added or restored ones? */
static bool all_replaced(const struct run *run, unsigned agency) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(mesh_running(run) & FIRST_SLOTS & ~slots_of(agency), slot) && !run->places[slot].restored) return false;
    return true;
}

/* If the backup knows none of the nodes that run, its operator asks the partners for their cards. */
static void cards_renew(struct run *run, unsigned slot) {
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (whom != agency_of(slot)) mesh_must(run, slot, "trust update %s/%c.card", run->world->dir, 'a' + whom);
    mesh_settle(run);
}

/* The siblings pass the new card on, and are then off for longer than a restored node usually waits. It restarts meanwhile. */
static void start_alone(struct run *run, unsigned slot) {
    const unsigned siblings = mesh_running(run) & slots_of(agency_of(slot));
    world_run(run->world, 3 * SECOND);
    for (unsigned other = 0; other < SLOTS; other++)
        if (HAS(siblings, other)) world_stop(run->world, run->places[other].node);
    mesh_start(run, slot);
    world_run(run->world, 30 * SECOND);
    world_stop(run->world, run->places[slot].node);
    mesh_start(run, slot);
    world_run(run->world, 90 * SECOND);
    check_gains(run, agency_of(slot));
    start_all(run, siblings);
}

/* KEYS.md, "Restoring". An only node has its pins as they were at the backup, so its operator pins the others again. */
bool step_restore(struct run *run, const struct step *step) {
    unsigned slot = step->slot, agency = agency_of(slot);
    struct place *place = &run->places[slot];
    if (!place->lost) return false;
    bool apart = !(mesh_running(run) & ~slots_of(agency)), only = !(run->model.living & slots_of(agency));
    for (unsigned other = 0; other < AGENCIES; other++) apart |= model_apart(&run->model, agency, other);
    if (apart) run_calm(run);
    lines_heal(run);
    start_all(run, slots_of(agency) | mesh_running(run));
    mesh_settle(run);
    check_changed(run);
    char name[12];
    (void)snprintf(name, sizeof name, "%u", place->backups);
    /* The new node takes over no prekey. It opens only the epochs whose secrets it has, and residue_check asks for those. */
    for (size_t i = 0; i < run->block_count; i++) run->blocks[i].openers &= ~BIT(slot);
    from_backup(run, slot, name);
    model_restore(&run->model, slot, world_now_ms(run->world));
    place->lost = false;
    if (step->kind == STEP_RESTORE_ALONE && !only) start_alone(run, slot);
    mesh_start(run, slot);
    if (only) (void)pins_repeat(run, slot);
    bool witnessed = false; /* an added node lacks the earlier objects */
    for (unsigned other = 0; other < SLOTS; other++) witnessed |= other != slot && HAS(run->model.living & slots_of(agency), other);
    if (!witnessed) run->forgetful |= BIT(agency);
    run->places[slot].restored_ms = world_now_ms(run->world);
    if (only) guards_restored(run, slot);
    if (only) lists_restored(run, slot);
    for (unsigned object = 0; object < OBJECTS && only; object++) run->asked[object] |= run->ever_asked[object] & BIT(agency);
    mesh_settle(run);
    if (only && !mesh_links(run, slot) && all_replaced(run, agency)) cards_renew(run, slot);
    for (int i = 0; !mesh_ready(run, slot); i++)
        if (i == 20) {
            run_fault(run, FAULT_STUCK, "%s shows or publishes nothing, minutes after its restore", slot_names[slot]);
            return true;
        }
    if (only && pins_repeat(run, slot)) world_run(run->world, 2 * MINUTE); /* it may have read of an unpinning, and no further */
    world_run(run->world, 10 * SECOND); /* a payload that only its author has is asked for again after a pause */
    mesh_settle(run);
    if (!only) check_gains(run, agency);
    for (unsigned stolen = 0; stolen < SLOTS && only; stolen++)
        if (HAS(run->stolen & slots_of(agency), stolen)) theft_report(run, slot, stolen);
    /* A confirmation counts only from the node at which it was made. */
    if (!only && (run->confirmers_lost & slots_of(agency))) theft_confirm(run, slot);
    node_revoke(run, slot, slot);
    members_confirm(run, slot);
    return true;
}
