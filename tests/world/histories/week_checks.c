/* What readers do in an ordinary week, and what is checked. Beside the model (week.h) there are four properties:

   1. A partner's object can be proved as long as it is shown.
   2. `why` says what `share` then does.
   3. The command of an open matter succeeds, and a permission that it grants can be used.
   4. A TAXII client that polls by date has got all that the node shows. */
#define _GNU_SOURCE /* strchrnul */
#include "tests/world/histories/run.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define AUTHOR  0
#define VALUE   "'s%1ue%1uf%u.example"
#define MATTERS 16 /* at one node, in one step */

static unsigned number_behind(const char *line, const char *word) {
    const char *at = strstr(line, word);
    return at ? (unsigned)strtoul(at + strlen(word), NULL, 10) : 0;
}

/* The entry whose value stands at `text`, with its quote; null: none does. */
static struct week_entry *entry_named(struct run *run, const char *text, unsigned *fix) {
    unsigned kind, number;
    /* NOLINTNEXTLINE(cert-err34-c) */
    if (!text || sscanf(text, VALUE, &kind, &number, fix) != 3 || kind >= SOURCES || number >= ENTRIES) return NULL;
    return &run->week.sources[kind].entries[number];
}

static void shown_read(struct run *run, unsigned slot) {
    for (unsigned i = 0; i < SOURCES * ENTRIES; i++) run->week.sources[i / ENTRIES].entries[i % ENTRIES].shown[slot].exists = false;
    (void)mesh_look(run, slot, "feed --json");
    char *lines = strdup(world_said(run->world)), *rest;
    assert(lines);
    for (char *line = strtok_r(lines, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        unsigned fix;
        struct week_entry *entry = entry_named(run, strstr(line, "'s"), &fix);
        const char *id = strstr(line, "indicator--"), *object = strstr(line, "\"object\":");
        if (!entry || !id || !object) continue;
        (void)snprintf(entry->id, sizeof entry->id, "%.47s", id);
        entry->shown[slot] = (struct wording){true, number_behind(object, "\"edit"), number_behind(object, "\"title"),
                                              strstr(line, "\"tlp\":\"TLP:AMBER\"") ? AMBER : GREEN, fix};
    }
    free(lines);
}

static void entry_compare(struct run *run, unsigned slot, unsigned kind, unsigned number) {
    const struct week_entry *entry = &run->week.sources[kind].entries[number];
    const struct wording *shown = &entry->shown[slot], *stands = &entry->stands;
    const bool must = HAS(entry->must, agency_of(slot)), may = must || HAS(entry->may, agency_of(slot));
    char name[32];
    (void)snprintf(name, sizeof name, "%s s%u o%u", slot_names[slot], kind, number);
    run->outcome->answers += must || shown->exists;
    if (!must && may && shown->exists)
        run->outcome->exempt[HAS(entry->passed, agency_of(slot)) ? EXEMPT_PASSED_ON : EXEMPT_SAME_DATE]++;
    if (shown->exists && agency_of(slot) != AUTHOR && !week_proved(mesh_node(run, slot)->engine, entry->id))
        run_fault(run, FAULT_UNPROVED, "%s", name);
    if (shown->exists && !may)
        run_fault(run, entry->recalled ? FAULT_RECALLED : entry->absent ? FAULT_UNLISTED : FAULT_NARROWED, "%s", name);
    if (must && !shown->exists) run_fault(run, FAULT_LACKS, "%s", name);
    if (!must || !shown->exists) return;
    if (shown->fix != stands->fix) run_fault(run, FAULT_CORRECTED, "%s has correction %u, not %u", name, shown->fix, stands->fix);
    if (shown->label != stands->label) run_fault(run, FAULT_LABEL, "%s is %s", name, tlp_names[shown->label]);
    if (kind != SOURCE_LIST && (shown->edit != stands->edit || shown->title != stands->title))
        run_fault(run, FAULT_REPLACED, "%s has edit %u and title %u, not %u and %u", name, shown->edit, shown->title, stands->edit,
                  stands->title);
}

void week_compare(struct run *run) {
    for (unsigned i = 0; i < SOURCES * ENTRIES; i++) { /* a group's new members get its history */
        struct week_entry *entry = &run->week.sources[i / ENTRIES].entries[i % ENTRIES];
        if (run->week.sources[i / ENTRIES].to == TO_GROUP && entry->stands.exists) entry->must |= week_readers(run, TO_GROUP);
    }
    mesh_settle(run);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(mesh_running(run), slot)) continue;
        shown_read(run, slot);
        for (unsigned i = 0; i < SOURCES * ENTRIES; i++) entry_compare(run, slot, i / ENTRIES, i % ENTRIES);
    }
}

void week_poll(struct run *run) {
    for (unsigned slot = B1; slot < SLOTS; slot++) {
        if (!HAS(mesh_running(run), slot)) continue;
        unsigned fix;
        for (const char *at = exits_added(run, slot, run->week.polled_until[slot]); (at = strstr(at, "'s")); at++) {
            struct week_entry *entry = entry_named(run, at, &fix);
            if (entry) entry->polled[slot] |= BIT(fix);
        }
        for (unsigned i = 0; i < SOURCES * ENTRIES; i++) {
            const struct week_entry *entry = &run->week.sources[i / ENTRIES].entries[i % ENTRIES];
            if (entry->shown[slot].exists && !HAS(entry->polled[slot], entry->shown[slot].fix))
                run_fault(run, FAULT_FOLLOWER, "%s s%u o%u: a poll by date has missed it", slot_names[slot], i / ENTRIES,
                          i % ENTRIES);
        }
    }
}

/* --- passing on --- */

/* The last command's error, without the engine's log before it. */
static const char *refusal(const struct run *run) {
    const char *text = strstr(world_blamed(run->world), "comity ");
    return text ? text : "";
}

/* The step's entry, if the step's node is a reader that shows it, and the step names a third agency. */
static struct week_entry *entry_to_pass(struct run *run, const struct step *step) {
    const unsigned reader = agency_of(step->slot);
    if (reader == AUTHOR || step->whom == AUTHOR || step->whom == reader || first_of(step->objects) >= ENTRIES) return NULL;
    for (unsigned kind = 0; kind < SOURCES; kind++) {
        struct week_entry *entry = &run->week.sources[kind].entries[first_of(step->objects)];
        if (source_hows[kind] == step->how && entry->shown[step->slot].exists) return entry;
    }
    return NULL;
}

static bool entry_pass(struct run *run, unsigned slot, struct week_entry *entry, unsigned whom) {
    (void)mesh_ask(run, slot, "why %s %c --json", entry->id, 'a' + whom);
    const bool allowed = mesh_said(run, "\"allow\":true");
    const bool done = mesh_ask(run, slot, "share %s --to %c", entry->id, 'a' + whom) == 0;
    if (allowed != done)
        run_fault(run, FAULT_WHY, "%s: why says %s, and share: %s", slot_names[slot], allowed ? "yes" : "no",
                  done ? "done" : refusal(run));
    if (done) entry->passed |= BIT(whom);
    entry->may |= entry->passed;
    return done;
}

bool step_pass(struct run *run, const struct step *step) {
    struct week_entry *entry = entry_to_pass(run, step);
    if (entry) (void)entry_pass(run, step->slot, entry, step->whom);
    return entry != NULL;
}

/* The node may refuse to ask in vain. */
bool step_ask(struct run *run, const struct step *step) {
    const struct week_entry *entry = entry_to_pass(run, step);
    if (entry) (void)mesh_ask(run, step->slot, "permission ask %s --to %c", entry->id, 'a' + step->whom);
    return entry != NULL;
}

/* Call after a `permission grant --json` that has succeeded. One for a whole event does not say which entries it covers. */
static void grant_use(struct run *run, const char *command) {
    if (strstr(command, "--whole")) return;
    const char *grantee = strstr(world_said(run->world), "\"agency\":\""),
               *reader = strstr(world_said(run->world), "\"reader\":\"");
    assert(grantee && reader);
    const unsigned slot = first_of(slots_of((unsigned)(grantee[10] - 'a'))), whom = (unsigned)(reader[10] - 'a');
    mesh_settle(run);
    for (unsigned i = 0; i < SOURCES * ENTRIES; i++) {
        struct week_entry *entry = &run->week.sources[i / ENTRIES].entries[i % ENTRIES];
        if (entry->id[0] && strstr(command, entry->id) && !entry_pass(run, slot, entry, whom))
            run_fault(run, FAULT_STUCK, "%s has a permission in vain: %s", slot_names[slot], refusal(run));
    }
}

/* Runs the commands of the matters of one kind. Returns their number. */
static unsigned matters_attend(struct run *run, unsigned slot, const char *kind) {
    static const char key[] = "\"command\":\"comity ";
    char commands[MATTERS][200];
    unsigned count = 0;
    (void)mesh_ask(run, slot, "matter list --kind %s --json", kind);
    for (const char *at = world_said(run->world); count < MATTERS && (at = strstr(at, key)); count++) {
        at += strlen(key);
        (void)snprintf(commands[count], sizeof *commands, "%.*s", (int)strcspn(at, "\""), at);
    }
    for (unsigned i = 0; i < count; i++) {
        if (mesh_ask(run, slot, "%s --json", commands[i]) != 0)
            run_fault(run, FAULT_STUCK, "%s: %.16s: %s", slot_names[slot], commands[i], refusal(run));
        else if (strstr(commands[i], "permission grant"))
            grant_use(run, commands[i]);
    }
    return count;
}

bool step_attend(struct run *run, const struct step *step) {
    if (!run->week.begun || !HAS(mesh_running(run), step->slot)) return false;
    return matters_attend(run, step->slot, agency_of(step->slot) == AUTHOR ? "permission" : "correction") > 0;
}

void week_end(struct run *run) {
    week_poll(run);
    run->world->now_ms += HOUR;
    week_compare(run);
    for (unsigned slot = SLOTS; slot-- > 0;) /* what readers ask for, the author then answers */
        if (step_attend(run, &(struct step){.slot = slot})) week_compare(run);
    run->outcome->digest = run->world->digest;
}
