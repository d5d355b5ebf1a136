/* The steps that set limits: suspension, agreements, the two-person rule; and what a thief does with a node. */
#include "node/base/dir.h"
#include "tests/world/histories/run.h"

#include <assert.h>
#include <string.h>

#define SECOND_PERSON 2 /* a login */

/* Copies the string that follows `key` in the text. False: there is none. */
static bool string_after(char out[static 64], const char *text, const char *key) {
    const char *at = strstr(text, key);
    return at && sscanf(at + strlen(key), "%63[^\"]", out) == 1;
}

/* --- a partner's standing --- */

bool step_suspend(struct run *run, const struct step *step) {
    unsigned by = agency_of(step->slot), topic = TOPIC_SUSPENDED(by, step->whom);
    bool on = step->kind == STEP_SUSPEND;
    if (!HAS(mesh_running(run), step->slot) || by == step->whom) return false;
    if (model_belief(&run->model, step->slot, TOPIC_PIN(by, step->whom)) != SURELY_ON) return false;
    if (model_belief(&run->model, step->slot, topic) != (on ? SURELY_OFF : SURELY_ON)) return false;
    mesh_must(run, step->slot, "trust %s %c", on ? "suspend" : "resume", 'a' + step->whom);
    const bool settled = model_informed(&run->model, run->model.living, topic, by) &&
                         model_informed(&run->model, slots_of(by), TOPIC_MEMBER(step->whom), run->model.group.admin);
    run->model.facts[model_fact(&run->model, step->slot, topic, on)].sudden = !settled;
    if (on) model_bar(&run->model, by, step->whom, GREEN);
    return true;
}

/* An only node has its standings as they were at the backup, so its operator sets them again. */
void guards_restored(struct run *run, unsigned slot) {
    for (unsigned whom = 0; whom < AGENCIES; whom++) {
        unsigned topic = TOPIC_SUSPENDED(agency_of(slot), whom);
        if (!model_was(&run->model, topic)) continue;
        (void)mesh_ask(run, slot, "trust %s %c", model_is(&run->model, topic) ? "suspend" : "resume", 'a' + whom);
        (void)model_fact(&run->model, slot, topic, model_is(&run->model, topic));
    }
}

/* --- two persons --- */

/* The rule is set before anything is published or backed up, so that all nodes have it for good. */
bool step_two_persons(struct run *run, const struct step *step) {
    unsigned agency = agency_of(step->slot);
    bool early = run->model.living == FIRST_SLOTS && !HAS(run->two_persons, agency);
    for (unsigned object = 0; object < OBJECTS; object++) early &= run->model.objects[object].count == 0;
    for (unsigned slot = 0; slot < SLOTS; slot++) early &= run->places[slot].backups == 0;
    if (!early) return false;
    run_calm(run);
    enum err err = dir_write(mesh_node(run, step->slot)->dir, DIR_POLICY,
                             bytes_of_text("version: 1\ntwo_persons: [sign, close, erase]\n"), 0600);
    assert(err == OK);
    mesh_must(run, step->slot, "reload");
    mesh_settle(run);
    run->two_persons |= BIT(agency);
    return true;
}

int guarded_ask(struct run *run, unsigned slot, const char *line) {
    char id[64];
    int code = mesh_ask(run, slot, "%s", line);
    bool repeated = run->repeated;
    if (!HAS(run->two_persons, agency_of(slot))) return code;
    if (code == 0) run_fault(run, FAULT_ALONE, "%s: %s", slot_names[slot], line);
    if (!strstr(world_blamed(run->world), "two_persons") && !mesh_said(run, "two_persons")) return code;
    /* An act that was asked for again after a crash may still wait, so the id is that of the refusal, if it names one. */
    const char *named = strstr(world_blamed(run->world), "signature-act-");
    if (named) (void)snprintf(id, sizeof id, "%.16s", named + strlen("signature-act-"));
    (void)mesh_look(run, slot, "matter list --json");
    if (named ? !mesh_said(run, id) : !string_after(id, world_said(run->world), "\"signature-act-")) {
        run_fault(run, FAULT_STUCK, "%s: nothing waits for a second person after %s", slot_names[slot], line);
        return code;
    }
    if (mesh_ask(run, slot, "matter confirm signature-act-%s", id) == 0)
        run_fault(run, FAULT_ALONE, "%s confirms its own %s", slot_names[slot], line);
    world_user(run->world, SECOND_PERSON);
    code = mesh_ask(run, slot, "matter confirm signature-act-%s --json", id);
    world_user(run->world, 0);
    run->repeated |= repeated;
    return code;
}

/* --- agreements --- */

bool step_agree(struct run *run, const struct step *step) {
    unsigned by = agency_of(step->slot), signers = run->model.living & slots_of(step->whom), topic = TOPIC_AGREED(by, step->whom);
    char text[200], id[64];
    if (!HAS(run->model.living, step->slot) || by == step->whom || !signers || model_was(&run->model, topic)) return false;
    run_calm(run);
    if (!mesh_ready(run, step->slot) || !mesh_ready(run, first_of(signers))) return true;
    (void)snprintf(text, sizeof text,
                   "agreement: Pact %c%c\nparties: [self, %c]\nclauses: [{from: any, to: any, label_max: 'TLP:AMBER'}]\n", 'a' + by,
                   'a' + step->whom, 'a' + step->whom);
    const char *file = world_file(run->world, "agreement.yaml", text);
    (void)snprintf(text, sizeof text, "agreement propose %s --json", file);
    if (guarded_ask(run, step->slot, text) != 0) return true;
    mesh_settle(run);
    (void)mesh_look(run, first_of(signers), "agreement list --json");
    const char *proposed = strstr(world_said(run->world), "\"proposed\"");
    if (!proposed) return true; /* it does not reach a suspended partner */
    while (*proposed != '{') proposed--;
    if (!string_after(id, proposed, "\"id\":\"")) return true;
    (void)snprintf(text, sizeof text, "agreement sign %s", id);
    if (guarded_ask(run, first_of(signers), text) != 0) return true;
    memcpy(run->agreements[topic - TOPIC_AGREED(0, 0)], id, sizeof id);
    (void)model_fact(&run->model, first_of(signers), topic, true);
    model_bar(&run->model, by, step->whom, STRICT);
    model_bar(&run->model, step->whom, by, STRICT);
    return true;
}

bool step_terminate(struct run *run, const struct step *step) {
    unsigned topic = TOPIC_AGREED(agency_of(step->slot), step->whom);
    if (!HAS(mesh_running(run), step->slot) || model_belief(&run->model, step->slot, topic) != SURELY_ON) return false;
    if (!mesh_ready(run, step->slot)) return true;
    mesh_must(run, step->slot, "agreement terminate %s --yes", run->agreements[topic - TOPIC_AGREED(0, 0)]);
    (void)model_fact(&run->model, step->slot, topic, false);
    return true;
}

/* --- theft --- */

static const char *loot_name(unsigned slot) {
    static char name[16];
    (void)snprintf(name, sizeof name, "loot-%s", slot_names[slot]);
    return name;
}

/* The thief makes a token and a user. The node counts as stolen when it is revoked. */
bool step_plant(struct run *run, const struct step *step) {
    unsigned slot = step->slot;
    char token[128];
    if (!HAS(mesh_running(run), slot) || HAS(run->planted | run->stolen, slot)) return false;
    mesh_start(run, slot); /* cancels a crash */
    const char *said = mesh_must(run, slot, "token add %s --tlp-max amber+strict --json", loot_name(slot));
    int found = sscanf(strstr(said, "\"token\":"), "\"token\":\"%127[^\"]", token);
    assert(found == 1);
    (void)world_file(run->world, loot_name(slot), token);
    mesh_must(run, slot, "user add %s-user --role operator", loot_name(slot));
    run->planted |= BIT(slot);
    return true;
}

void theft_confirm(struct run *run, unsigned slot) {
    char line[1000] = "grant confirm", id[64], name[64];
    run->confirmers |= BIT(slot);
    for (const char *row = mesh_must(run, slot, "grant list --json"); (row = strchr(row + 1, '{'));) {
        const char *state = strstr(row, "\"state\":\"suspended\"");
        if (!state || state > strchr(row, '}') || !string_after(id, row, "\"id\":\"") || !string_after(name, row, "\"name\":\""))
            continue;
        if (!strstr(name, "loot-") && !strstr(line, id)) (void)snprintf(line + strlen(line), sizeof line - strlen(line), " %s", id);
    }
    if (strcmp(line, "grant confirm") != 0) mesh_must(run, slot, "%s", line);
    mesh_settle(run);
}

/* INCIDENTS.md: the operator revokes the node as stolen, and confirms what the agency itself had granted there. */
void theft_report(struct run *run, unsigned slot, unsigned stolen) {
    mesh_must(run, slot, "node revoke %s --stolen --key %s/%c.root.key", run->places[stolen].stolen_id, run->world->dir,
              slot_names[slot][0]);
    run->planted &= ~BIT(stolen);
    run->stolen |= BIT(stolen);
    mesh_settle(run);
    /* The revocation has removed the members that the node had added. For all others, and at a non-admin, this is refused. */
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (model_is(&run->model, TOPIC_MEMBER(whom))) (void)mesh_ask(run, slot, "group add ring %c", 'a' + whom);
    theft_confirm(run, slot);
}

void theft_check(struct run *run, unsigned slot) {
    for (unsigned stolen = 0; stolen < SLOTS; stolen++) {
        if (!HAS(run->stolen & slots_of(agency_of(slot)), stolen)) continue;
        if (exits_admit(run, slot, loot_name(stolen)))
            run_fault(run, FAULT_LOOT, "%s admits the token %s", slot_names[slot], loot_name(stolen));
        if (mesh_look(run, slot, "user list --json") > 1 || mesh_said(run, loot_name(stolen)))
            run_fault(run, FAULT_LOOT, "%s has the user %s-user", slot_names[slot], loot_name(stolen));
    }
}
