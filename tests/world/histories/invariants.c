/* What is compared with the model, and what the exits of a node must have in common. */
#define _GNU_SOURCE /* memmem, strchrnul */
#include "tests/world/histories/run.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* --- reading feeds --- */

static const char *behind(const char *line, const char *end, const char *text) {
    const char *at = memmem(line, (size_t)(end - line), text, strlen(text));
    return at ? at + strlen(text) : NULL;
}

static bool is_label(const char *text, unsigned label) {
    size_t size = strlen(tlp_names[label]);
    return strncasecmp(text, tlp_names[label], size) == 0 && text[size] == '"';
}

/* Applies a line of `comity feed --json` to what its reader has. */
static void line_apply(struct run *run, unsigned slot, struct view *view, const char *line, const char *end) {
    const char *gone = behind(line, end, "\"withdrawn\":\""), *value = behind(line, end, "'o"),
               *name = behind(line, end, "\"name\":\"o");
    const char *id = behind(line, end, "\"id\":\"indicator--"), *label = behind(line, end, "\"tlp\":\"TLP:");
    if (behind(line, end, "\"reset\":true")) *view = (struct view){0};
    for (unsigned object = 0; gone && object < OBJECTS; object++)
        if (run->ids[object][0] && strncmp(gone, run->ids[object], ID_TEXT - 1) == 0) view->versions[object] = 0;
    if (gone || !value || !id || !label) return;
    unsigned object = (unsigned)(*value - '0'), index = name && name[1] == 'v' ? (unsigned)strtoul(name + 2, NULL, 10) : 0;
    if (index >= run->model.objects[object].count) {
        run_fault(run, FAULT_UNSENT, "%s has o%uv%u, which was refused", slot_names[slot], object, index);
        return;
    }
    const struct version *version = &run->model.objects[object].versions[index];
    if (version[1].how == HOW_TIED && !is_label(label, version->label)) {
        version++;
        index++;
    }
    (void)snprintf(run->ids[object], ID_TEXT, "indicator--%.36s", id);
    view->versions[object] |= BIT(index);
    /* Of two forms with one `modified`, a reader keeps the one that it gets last. */
    if (version[1].how == HOW_TIED) view->versions[object] &= ~BIT(index + 1);
    const struct claim *claim = &version->claims[agency_of(slot)];
    if (!claim->ways && !claim->earlier) run_fault(run, FAULT_UNSENT, "%s has o%uv%u", slot_names[slot], object, index);
    unsigned shown = 0;
    while (shown < TLPS && !is_label(label, shown)) shown++;
    if (!HAS(model_labels(version, slot), shown))
        run_fault(run, FAULT_LABEL, "%s has o%uv%u as %.12s", slot_names[slot], object, index, label);
}

void feed_apply(struct run *run, unsigned slot, struct view *view, const char *lines) {
    for (const char *line = lines, *end; *line; line = end + (*end != '\0'))
        line_apply(run, slot, view, line, end = strchrnul(line, '\n'));
}

static void view_print(unsigned slot, const struct view *view) {
    printf("      %s shows", slot_names[slot]);
    for (unsigned object = 0; object < OBJECTS; object++)
        for (unsigned index = 0; index < VERSIONS_MAX; index++)
            if (HAS(view->versions[object], index)) printf(" o%uv%u", object, index);
    printf("\n");
}

/* --- at any time --- */

/* Rule 3. What is hidden because its author is not pinned, or a version published `--again`, may come back. */
static void check_forward(struct run *run, unsigned slot, unsigned number) {
    struct place *place = &run->places[slot];
    const struct object *object = &run->model.objects[number];
    int now = newest_in(&place->shown, number), highest = place->highest[number];
    bool pinned = true;
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        pinned &= model_belief(&run->model, slot, TOPIC_PIN(agency_of(slot), whom)) == SURELY_ON;
    if (now == NOTHING) {
        place->withdrew[number] = highest != NOTHING && pinned;
        return;
    }
    const struct claim *claim = &object->versions[now].claims[agency_of(slot)];
    /* `same-date`: the forms that stay after the recall of a publication go out one after the other. */
    bool resealed = now + 1 == highest && object->shared && object->versions[highest].how == HOW_TIED;
    /* `same-date`: the author's own stricter form may come after a share of the weaker one. */
    if (now + 1 == highest && model_second_hand(&object->versions[highest], agency_of(slot))) {
        run->outcome->exempt[EXEMPT_SAME_DATE]++;
        resealed = true;
    }
    /* `race`: two versions that stay at different nodes go out one after the other. */
    if (now < highest && object->shared && object->versions[now].again && object->versions[highest].again &&
        claim->may_end == EXEMPT_RACE && (object->withdrawers & (object->withdrawers - 1))) {
        run->outcome->exempt[EXEMPT_RACE]++;
        resealed = true;
    }
    bool returns = now == highest && place->withdrew[number] && !object->versions[now].again && !claim->may_end;
    /* `removal`: what crossed its author's removal is hidden until the author is a member again. It was published before the
       removal, or in a race with it. */
    if (returns && (claim->ways & WAY_GROUP) && (claim->unsure == EXEMPT_REMOVAL || claim->unsure == EXEMPT_RACE) &&
        HAS(run->model.group.removed, object->author)) {
        run->outcome->exempt[EXEMPT_REMOVAL]++;
        returns = false;
    }
    /* `passed-on`: a node of the author has yet to recall its own copy. */
    if (returns && (claim->ways & WAY_SHARE) && claim->ways != WAY_SHARE &&
        !model_informed(&run->model, slots_of(object->author), TOPIC_OBJECT(number), object->author)) {
        run->outcome->exempt[EXEMPT_PASSED_ON]++;
        returns = false;
    }
    const bool outlived = now < highest && model_outlived(&object->versions[highest], agency_of(slot), world_now_ms(run->world));
    if ((now < highest && pinned && !resealed && !outlived) || returns)
        run_fault(run, FAULT_GOES_BACK, "%s shows o%uv%d after %s v%d", slot_names[slot], number, now,
                  place->withdrew[number] ? "withdrawing" : "showing", highest);
    if (now > highest) place->highest[number] = now;
    place->withdrew[number] = false;
}

static void evidence_note(struct run *run, struct place *place, unsigned number) {
    int now = newest_in(&place->shown, number);
    if (HAS(place->standing, number) && now != NOTHING && run->model.objects[number].versions[now].value == 0)
        place->evidence.versions[number] |= BIT(now);
}

bool check_node(struct run *run, unsigned slot) {
    struct place *place = &run->places[slot];
    struct view view = {0};
    if (mesh_look(run, slot, "feed --type indicator --json") > 1) return false;
    feed_apply(run, slot, &view, world_said(run->world));
    if (run->trace && memcmp(&view, &place->shown, sizeof view) != 0) view_print(slot, &view);
    place->shown = view;
    place->looked = mesh_node(run, slot)->writes;
    for (unsigned object = 0; object < OBJECTS; object++) {
        check_forward(run, slot, object);
        evidence_note(run, place, object);
    }
    return true;
}

/* A node without a link is left alone: the command would wait for its outbox, and end the race that the history is about. */
void check_changed(struct run *run) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (mesh_links(run, slot) && run->places[slot].looked != mesh_node(run, slot)->writes) (void)check_node(run, slot);
}

/* For a time in which nothing was under way: since the last look, no partner has got what this author has ended or barred. */
void check_gains(struct run *run, unsigned author) {
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        const struct view before = run->places[slot].shown;
        if (!HAS(mesh_running(run) & ~slots_of(author), slot) || run->places[slot].restored || !check_node(run, slot)) continue;
        for (unsigned number = 0; number < OBJECTS; number++) {
            const struct object *object = &run->model.objects[number];
            const int now = newest_in(&run->places[slot].shown, number);
            if (object->author != author || now <= newest_in(&before, number)) continue;
            if (object->versions[now].claims[agency_of(slot)].ended)
                run_fault(run, FAULT_GOES_BACK, "%s gets o%uv%d after its end", slot_names[slot], number, now);
            if (model_is(&run->model, TOPIC_SUSPENDED(author, agency_of(slot))))
                run_fault(run, FAULT_UNSENT, "%s gets o%uv%d while it is suspended", slot_names[slot], number, now);
        }
    }
}

/* The restored nodes of those agencies of which the last answer says that a new node may have the object. */
static unsigned new_nodes_listed(const struct run *run) {
    unsigned agencies = 0, slots = 0;
    for (const char *row = world_said(run->world); (row = strstr(row, "{\"agency\":\"")); row++)
        if (behind(row, strchrnul(row, '}'), "new node: may still have it")) agencies |= BIT(strchr(row, ':')[2] - 'a');
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (HAS(agencies, agency_of(slot)) && run->places[slot].restored) slots |= BIT(slot);
    return slots;
}

/* Rule 11. A reader that is off has what it showed last, unless it has written since. */
void check_recall_status(struct run *run, unsigned slot, unsigned number, bool at_rest) {
    const struct object *object = &run->model.objects[number];
    const struct version *last = &object->versions[object->count - 1];
    char line[100];
    if (!last->recalled || !run->ids[number][0] || !HAS(mesh_running(run), slot)) return;
    (void)snprintf(line, sizeof line, "recall status %s --json", run->ids[number]);
    (void)mesh_look(run, slot, line);
    if (at_rest && HAS(run->forgetful, object->author) && strstr(world_blamed(run->world), "was lost may have recalled")) {
        run->outcome->exempt[EXEMPT_ONLY_NODE]++;
        const bool unnoticed = HAS(run->unnoticed, number) || last->modified_ms + PAYLOAD_MS < run->places[slot].restored_ms;
        if ((last->after_backup || !HAS(run->model.facts[last->fact].backed_up, slot)) && unnoticed) return;
        for (unsigned reader = 0; reader < SLOTS; reader++)
            if (HAS(run->model.living & ~slots_of(object->author), reader) && run->places[reader].highest[number] != NOTHING)
                run_fault(run, FAULT_NEVER, "%s knows no recall of o%u, which %s had", slot_names[slot], number,
                          slot_names[reader]);
        return;
    }
    if (!mesh_said(run, "\"waiting\":0")) {
        if (at_rest)
            run_fault(run, FAULT_NEVER, "%s o%u: %s%s", slot_names[slot], number, world_said(run->world), world_blamed(run->world));
        return;
    }
    if (mesh_said(run, "\"complete\":true") && mesh_said(run, "may still have it"))
        run_fault(run, FAULT_NEVER, "%s o%u: complete, though a reader may have it", slot_names[slot], number);
    /* The answer does not wait for a reader that is not pinned, or for a node that it has never met, but lists them. */
    bool unpinned_listed = mesh_said(run, "not pinned: may still have it");
    const bool further_listed = mesh_said(run, "its reader may still have it");
    const unsigned new_listed = new_nodes_listed(run);
    if (at_rest && new_listed) run_fault(run, FAULT_NEVER, "%s o%u: a node stays new", slot_names[slot], number);
    for (unsigned reader = 0; reader < SLOTS; reader++) {
        const bool pinned = model_belief(&run->model, slot, TOPIC_PIN(object->author, agency_of(reader))) == SURELY_ON;
        if ((unpinned_listed && !pinned) || HAS(new_listed, reader)) continue;
        const struct place *place = &run->places[reader];
        if (!HAS(run->model.living & ~slots_of(object->author), reader) || !place->shown.versions[number]) continue;
        bool known = HAS(mesh_running(run), reader) ? check_node(run, reader) : place->looked == mesh_node(run, reader)->writes;
        if (!known || !place->shown.versions[number]) continue;
        const struct version *version = &object->versions[newest_in(&place->shown, number)];
        /* A reader that is off drops an expired version when it starts, and gets no recall for it. */
        if (!HAS(mesh_running(run), reader) && version->until_ms && version->until_ms <= world_now_ms(run->world)) continue;
        if (version->after_backup && !pinned) { /* who got it was lost with the node */
            run->outcome->exempt[EXEMPT_ONLY_NODE]++;
            continue;
        }
        const struct claim *claim = &version->claims[agency_of(reader)];
        const bool admin_unpinned =
            unpinned_listed && model_belief(&run->model, slot, TOPIC_PIN(object->author, run->model.group.admin)) != SURELY_ON;
        const bool behind_unpinned = run->model.group.hidden && (claim->ways & WAY_GROUP) && (admin_unpinned || further_listed);
        if (claim->ended && !(claim->ways & WAY_SHARE) && !behind_unpinned &&
            model_informed(&run->model, BIT(slot), TOPIC_OBJECT(number), object->author))
            run_fault(run, FAULT_EARLY, "%s says so of o%u, while %s has it", slot_names[slot], number, slot_names[reader]);
    }
}

/* --- at rest --- */

static void check_model(struct run *run, unsigned slot, unsigned number) {
    static const enum fault faults[] = {
        [END_RECALLED] = FAULT_RECALLED, [END_NARROWED] = FAULT_NARROWED, [END_CORRECTED] = FAULT_CORRECTED,
        [END_ERASED] = FAULT_ERASED,     [END_CLOSED] = FAULT_CLOSED,     [END_EXPIRED] = FAULT_EXPIRED,
        [END_REPLACED] = FAULT_REPLACED, [END_UNSENT] = FAULT_UNSENT};
    struct allowed allowed = model_allowed(&run->model, slot, number, world_now_ms(run->world));
    const struct view *view = &run->places[slot].shown;
    int shown = newest_in(view, number);
    run->outcome->answers++;
    run->outcome->exempt[allowed.exemption]++;
    if (shown == NOTHING && !allowed.nothing)
        run_fault(run, FAULT_LACKS, "%s lacks o%uv%u", slot_names[slot], number, first_of(allowed.versions));
    /* Behind the current version a feed may list those that it replaced, but none that was taken back. */
    for (int index = 0; index <= shown; index++) {
        enum end why = allowed.why_not[index];
        bool wrong =
            index == shown ? why != END_NONE : why == END_RECALLED || why == END_ERASED || why == END_EXPIRED || why == END_CLOSED;
        if (wrong && HAS(view->versions[number], index))
            run_fault(run, faults[why], "%s has o%uv%d", slot_names[slot], number, index);
    }
}

/* The nodes of an agency agree, whichever way a race went. */
static void check_siblings(struct run *run, unsigned slot, unsigned other) {
    for (unsigned number = 0; number < OBJECTS; number++) {
        const struct object *object = &run->model.objects[number];
        int one = newest_in(&run->places[slot].shown, number), two = newest_in(&run->places[other].shown, number);
        bool comparable = true;
        for (unsigned index = 0; index < object->count; index++) {
            const struct claim *claim = &object->versions[index].claims[agency_of(slot)];
            comparable &= !claim->ways || (HAS(claim->slots, slot) && HAS(claim->slots, other));
            comparable &= !claim->orphan;
            /* `only-node`: what counts as recalled once more is not copied for a restored reader. */
            comparable &= !(object->versions[index].again && claim->may_end == EXEMPT_ONLY_NODE);
            /* `removal`: from a node that had not heard of it, an object may reach only some of the removed member's nodes. */
            comparable &= claim->ways != WAY_GROUP || claim->owed || !HAS(run->model.group.removed, agency_of(slot));
        }
        if (comparable && one != two)
            run_fault(run, FAULT_SIBLINGS, "%s has o%uv%d, %s has v%d", slot_names[slot], number, one, slot_names[other], two);
    }
}

/* What a node has shown under its standing hold can be exported, whatever has ended it since. */
static void check_evidence(struct run *run, unsigned slot, unsigned number) {
    char line[100];
    if (!run->places[slot].evidence.versions[number]) return;
    (void)snprintf(line, sizeof line, "evidence export %s", run->ids[number]);
    (void)mesh_look(run, slot, line);
    if (!mesh_said(run, value_text(number, 0)))
        run_fault(run, FAULT_EVIDENCE, "%s o%u: %s", slot_names[slot], number, world_blamed(run->world));
}

/* What a retired node has passed on reaches a restored one only if another node can still pass it on. */
static bool passed_on(const struct run *run, unsigned slot) {
    for (const struct object *object = run->model.objects; object < run->model.objects + OBJECTS; object++)
        for (unsigned index = 0; index < object->count; index++)
            if (object->versions[index].claims[agency_of(slot)].ways &
                (WAY_SHARE | (run->model.group.hidden && HAS(run->model.group.removed, object->author) ? WAY_GROUP : 0)))
                return true;
    for (const struct filed *file = run->files; file < run->files + FILES; file++)
        if (HAS(file->shared, agency_of(slot))) return true;
    return false;
}

/* After the restore of an only node, two things cannot be had: the payloads that it alone held, and the certainty that it had sent
   nothing to a node that is restored later. `verify` has to say so. */
static bool is_forgotten(const struct run *run, unsigned slot, unsigned whom, const char *reason, const char *end) {
    if (behind(reason, end, "may lack objects that a retired node"))
        return (HAS(run->forgetful, whom) || run->world->now_ms > PAYLOAD_MS) && run->places[slot].restored;
    if (behind(reason, end, "lacks objects that a retired node")) return run->places[slot].restored && passed_on(run, slot);
    if (behind(reason, end, "were removed there") || behind(reason, end, "were removed here")) return true; /* no difference */
    if (!behind(reason, end, "in transit") && !behind(reason, end, "still requested")) return false;
    const unsigned agency = (unsigned)(reason[0] - 'a'); /* "b: 2 payloads ..." */
    return HAS(run->forgetful, agency) && strtoul(reason + 2, NULL, 10) <= stored_nowhere(run, agency);
}

static bool all_forgotten(const struct run *run, unsigned slot, unsigned whom, const char *reasons) {
    const char *at = reasons ? strchr(reasons, '[') : NULL, *end;
    if (!at || at[1] != '"') return false;
    for (; at[1] == '"' && (end = strchr(at + 2, '"')); at = end + 1)
        if (!is_forgotten(run, slot, whom, at + 2, end)) return false;
    return true;
}

static bool verifies(struct run *run, unsigned slot, unsigned whom) {
    return mesh_ask(run, slot, "verify --with %c --json", 'a' + whom) == 0;
}

static void check_verify(struct run *run, unsigned slot, unsigned whom) {
    if (whom == agency_of(slot) || HAS(run->ignored, FAULT_VERIFY) || verifies(run, slot, whom)) return;
    world_run(run->world, SECOND); /* a checkpoint may have been on its way */
    if (verifies(run, slot, whom)) return;
    const char *reasons = strstr(world_said(run->world), "\"reasons\"");
    if ((run->forgetful || run->world->now_ms > PAYLOAD_MS) && all_forgotten(run, slot, whom, reasons)) {
        run->outcome->exempt[EXEMPT_ONLY_NODE]++;
        return;
    }
    run_fault(run, FAULT_VERIFY, "%s with %c: %s", slot_names[slot], 'a' + whom, reasons ? reasons : world_blamed(run->world));
}

/* Indicators that came from a suspended partner block nothing until a person releases them. False: none waits at this node. */
static bool suspended_release(struct run *run, unsigned slot) {
    unsigned suspended = 0;
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (model_was(&run->model, TOPIC_SUSPENDED(agency_of(slot), whom))) suspended |= BIT(whom);
    if (!suspended || mesh_look(run, slot, "held --json") != 0) return false;
    for (const char *row = world_said(run->world); (row = strstr(row, "\"entry\":")); row++) {
        const char *next = strstr(row + 1, "\"entry\":"), *end = next ? next : strchr(row, 0);
        const char *from = behind(row, end, "\"from\":\"");
        if (!from || !HAS(suspended, (unsigned)(*from - 'a') % AGENCIES)) continue;
        if (!behind(row, end, "\"reason\":\"suspended\"") || !behind(row, end, "\"state\":\"waits\"")) continue;
        return mesh_ask(run, slot, "held release %lu", strtoul(strchr(row, ':') + 1, NULL, 10)) == 0;
    }
    return false;
}

void check_at_rest(struct run *run) {
    for (unsigned slot = 0; slot < SLOTS; slot++)
        for (int i = 0; i < STEPS_MAX && HAS(run->model.living, slot) && suspended_release(run, slot); i++) mesh_settle(run);
    run->outcome->answers = 0;
    memset(run->outcome->exempt, 0, sizeof run->outcome->exempt);
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        if (!HAS(run->model.living, slot)) continue;
        if (!check_node(run, slot)) run_fault(run, FAULT_STUCK, "%s shows nothing: %s", slot_names[slot], world_blamed(run->world));
        if (!HAS(run->ignored, FAULT_EXIT) || !HAS(run->ignored, FAULT_FOLLOWER)) exits_check(run, slot);
        for (unsigned other = 0; other < slot; other++)
            if (HAS(run->model.living & slots_of(agency_of(slot)), other)) check_siblings(run, slot, other);
        for (unsigned whom = 0; whom < AGENCIES; whom++) check_verify(run, slot, whom);
        if (mesh_node(run, slot)->engine->counters.blocks_bad > 0)
            run_fault(run, FAULT_VERIFY, "%s reports unreadable payloads, although all nodes are honest", slot_names[slot]);
        theft_check(run, slot);
        for (unsigned number = 0; number < OBJECTS; number++) {
            if (run->model.objects[number].count == 0) continue;
            check_model(run, slot, number);
            residue_check(run, slot, number);
            check_evidence(run, slot, number);
            if (run->model.objects[number].author == agency_of(slot)) check_recall_status(run, slot, number, true);
        }
    }
}
