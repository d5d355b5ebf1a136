/* The steps that concern objects: each gives a command, and tells the model. */
#include "tests/world/histories/run.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#define LIFE_MS (20 * SECOND) /* of a version that ends by date */

const char *value_text(unsigned object, unsigned value) {
    static char text[32];
    (void)snprintf(text, sizeof text, "o%ux%u.example", object, value);
    return text;
}

static const char *stamp(char text[static 32], uint64_t ms) {
    time_t then = (time_t)(ms / 1000);
    struct tm parts;
    (void)strftime(text, 32, "%Y-%m-%dT%H:%M:%S.000Z", gmtime_r(&then, &parts));
    return text;
}

/* Appends a version to a file. Its name, such as "o3v1", tells readers which one it is. */
static void file_add(struct run *run, char *file, size_t room, unsigned object, unsigned index, const struct version *version) {
    char modified[32], until[32], more[96] = "";
    size_t used = strlen(file);
    if (version->how == HOW_LIST) {
        (void)snprintf(file + used, room - used, "%s\n", value_text(object, 0));
        return;
    }
    (void)snprintf(run->ids[object], ID_TEXT, "indicator--5e1f000%u-7a3c-4d21-9b6e-0c8f52a4d917", object);
    bool revoked = version->how == HOW_REVOKED || version->how == HOW_ENDED;
    if (version->until_ms && version->how != HOW_RETAINED)
        (void)snprintf(more, sizeof more, ",\"valid_until\":\"%s\"", stamp(until, version->until_ms));
    (void)snprintf(file + used, room - used,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2026-09-01T00:00:00.000Z\","
                   "\"modified\":\"%s\",\"name\":\"o%uv%u\",\"pattern\":\"[domain-name:value = '%s']\",\"pattern_type\":\"stix\","
                   "\"valid_from\":\"2026-09-01T00:00:00.000Z\"%s%s}\n",
                   run->ids[object], stamp(modified, version->modified_ms), object, index - (version->how == HOW_TIED),
                   value_text(object, version->value), more, revoked ? ",\"revoked\":true" : "");
}

static bool addressable(const struct run *run, const struct step *step) {
    if (!HAS(mesh_running(run), step->slot) || HAS(step->to, agency_of(step->slot))) return false;
    if (step->to == TO_GROUP)
        return model_belief(&run->model, step->slot, TOPIC_MEMBER(agency_of(step->slot))) != SURELY_OFF &&
               model_belief(&run->model, step->slot, TOPIC_CLOSED) != SURELY_ON;
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (HAS(step->to, whom) && model_belief(&run->model, step->slot, TOPIC_PIN(agency_of(step->slot), whom)) == SURELY_OFF)
            return false;
    return true;
}

/* For an act that must follow the one before: a command takes real time, but no virtual time. False: the node has crashed. */
static bool moment_passes(struct run *run, unsigned slot) {
    world_run(run->world, 3);
    return HAS(mesh_running(run), slot);
}

enum result { DONE, REFUSED, UNKNOWN };

static enum result send(struct run *run, const struct step *step, const char *file, const struct version *version,
                        const char *more) {
    char to[16] = "", until[32];
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (HAS(step->to, whom)) (void)snprintf(to + strlen(to), 3, "%s%c", to[0] ? "," : "", 'a' + whom);
    bool retained = version->how == HOW_RETAINED;
    int code =
        mesh_ask(run, step->slot, "publish %s --format %s --tlp %s --to %s %s %s %s --json",
                 world_file(run->world, "objects", file), version->how == HOW_LIST ? "list" : "stix", tlp_names[version->label],
                 step->to == TO_ALL     ? "all"
                 : step->to == TO_GROUP ? "group:ring"
                                        : to,
                 retained ? "--retain-until" : "", retained ? stamp(until, version->until_ms) : "", more);
    if (code == 0) return DONE;
    bool nothing = mesh_said(run, "\"accepted\":0") || !mesh_said(run, "\"accepted\":");
    const bool answered = code <= 3 || (disk_harmed(run, step->slot) && HAS(mesh_running(run), step->slot));
    return answered && nothing && !run->repeated ? REFUSED : UNKNOWN;
}

static bool informed(const struct run *run, unsigned slot, unsigned object) {
    return model_informed(&run->model, BIT(slot), TOPIC_OBJECT(object), run->model.objects[object].author);
}

/* A restored node may take the end of a group for a person's recall, and then publishes that date only with --again. */
static bool may_stay_recalled(const struct run *run, const struct object *object) {
    const struct version *last = &object->versions[object->count - 1];
    return (last->claims[object->author].ways & WAY_GROUP) && model_is(&run->model, TOPIC_CLOSED) &&
           model_was(&run->model, TOPIC_CHAIN(object->author));
}

/* Makes the object's next version. False if this node cannot publish one. */
static bool draft(const struct run *run, const struct step *step, unsigned number, struct version *version) {
    const struct object *object = &run->model.objects[number];
    uint64_t now_ms = world_now_ms(run->world) / 1000 * 1000;
    *version = (struct version){.label = step->label, .how = (enum how)step->how, .modified_ms = now_ms - MINUTE};
    if (step->how == HOW_EXPIRING || step->how == HOW_RETAINED) version->until_ms = now_ms + LIFE_MS;
    if (step->how == HOW_ENDED) version->until_ms = now_ms;
    if (object->count == 0) return step->how != HOW_TIED && step->how != HOW_ENDED && step->how != HOW_REVOKED;
    const struct version *last = &object->versions[object->count - 1];
    version->value = step->how == HOW_VALUE ? object->count : last->value;
    if (version->modified_ms <= last->modified_ms) version->modified_ms = last->modified_ms + SECOND;
    if (step->how == HOW_TIED) {
        version->modified_ms = last->modified_ms;
        bool plain = !last->corrects && !last->until_ms && last->how != HOW_TIED && last->label != step->label;
        if (!plain || object->taken_back || !informed(run, step->slot, number)) return false;
        if (may_stay_recalled(run, object) && step->objects != BIT(number)) return false; /* the answer has only counts */
    }
    return object->author == agency_of(step->slot) && object->count < VERSIONS_MAX && step->how != HOW_LIST &&
           last->how != HOW_LIST && last->how != HOW_REVOKED && last->how != HOW_ENDED;
}

/* Could the node have a reason to refuse these recipients? */
static bool refusable(const struct run *run, const struct step *step) {
    for (unsigned whom = 0; whom < AGENCIES; whom++)
        if (model_belief(&run->model, step->slot, TOPIC_PIN(agency_of(step->slot), whom)) != SURELY_ON ||
            model_barred(&run->model, step->slot, whom, step->label) != SURELY_OFF)
            return true;
    return step->to == TO_GROUP || disk_harmed(run, step->slot) || strstr(world_blamed(run->world), "certificate has expired");
}

bool step_publish(struct run *run, const struct step *step) {
    struct version versions[OBJECTS];
    char file[4096] = "";
    unsigned objects = 0;
    for (unsigned object = 0; object < OBJECTS && addressable(run, step); object++) {
        if (!HAS(step->objects, object) || !draft(run, step, object, &versions[object])) continue;
        file_add(run, file, sizeof file, object, run->model.objects[object].count, &versions[object]);
        objects |= BIT(object);
    }
    if (!objects) return false;
    if (step->how == HOW_TIED && !moment_passes(run, step->slot)) return true;
    if (objects & (objects - 1)) run->unnoticed |= objects;
    enum result result = send(run, step, file, &versions[first_of(objects)], step->how == HOW_TIED ? "--earlier-readers keep" : "");
    if (step->how == HOW_TIED && may_stay_recalled(run, &run->model.objects[first_of(objects)]) && mesh_said(run, "\"recalled\":1"))
        return true;
    const struct allowed before = model_allowed(&run->model, step->slot, first_of(objects), world_now_ms(run->world));
    const bool ends_nothing = step->how == HOW_ENDED && (before.nothing || !informed(run, step->slot, first_of(objects)));
    if (result == REFUSED && !refusable(run, step) && !ends_nothing)
        run_fault(run, FAULT_REFUSED, "%s o%u: %s%s", slot_names[step->slot], first_of(objects), world_blamed(run->world),
                  world_said(run->world));
    /* A revocation that may not go out recalls the object. */
    const bool unnamed = step->how == HOW_REVOKED && result == DONE && refusable(run, step) && !mesh_said(run, "\"publication\":");
    /* A publication that is cut off has no name either, and one that is repeated has a name even if it has recalled. */
    const bool cut_off = (unnamed && mesh_node(run, step->slot)->crashed) ||
                         (!unnamed && step->how == HOW_REVOKED && run->repeated && refusable(run, step));
    if (unnamed && !cut_off)
        for (unsigned object = 0; object < OBJECTS; object++) versions[object].until_ms = world_now_ms(run->world);
    for (unsigned object = 0; object < OBJECTS && result != REFUSED; object++)
        if (HAS(objects, object))
            model_publish(&run->model, step->slot, object, &versions[object], step->to, result == DONE && !cut_off);
    if (result != REFUSED) publication_note(run, step, objects, VERSIONS_MAX, result == DONE);
    return true;
}

/* The step's object, if it exists and the step's node runs. */
static struct object *object_for(struct run *run, const struct step *step, bool own) {
    struct object *object = &run->model.objects[first_of(step->objects)];
    if (object->count == 0 || !HAS(mesh_running(run), step->slot)) return NULL;
    return !own || object->author == agency_of(step->slot) ? object : NULL;
}

/* A restored only node cannot read what was published and recalled since its backup, and takes that file for news. */
static bool recall_forgotten(const struct run *run, unsigned slot, const struct object *object, unsigned index) {
    const struct version *version = &object->versions[index];
    return HAS(run->forgetful, object->author) && index + 1 == object->count && version->recalled &&
           !HAS(run->model.facts[version->fact].backed_up, slot) && mesh_said(run, "\"recalled\":0");
}

/* Likewise for an erasure or expiry, and for older versions. The model does not follow their return. */
static bool end_forgotten(const struct object *object, const struct version *version) {
    const struct version *last = &object->versions[object->count - 1];
    if (!version->unaddressed || (version == last && version->recalled)) return false;
    for (; version <= last; version++)
        if (version->until_ms || version->claims[object->author].ended || version->claims[object->author].may_end) return true;
    return false;
}

/* The newest versions of several objects in one file, as far as they are plain, under one label, and were never taken back. */
static bool resend_several(struct run *run, const struct step *step) {
    const struct version *first = NULL;
    char file[4096] = "";
    unsigned objects = 0;
    for (unsigned number = 0; number < OBJECTS; number++) {
        const struct object *object = &run->model.objects[number];
        if (!HAS(step->objects, number) || object->count == 0 || object->author != agency_of(step->slot)) continue;
        const struct version *version = &object->versions[object->count - 1];
        if (object->taken_back || object->shared || version->how != HOW_PLAIN || version->corrects || version->unaddressed)
            continue;
        if (!first) first = version;
        if (version->label != first->label) continue;
        file_add(run, file, sizeof file, number, object->count - 1, version);
        objects |= BIT(number);
    }
    if (!first) return false;
    run->unnoticed |= objects;
    const enum result result = send(run, step, file, first, "");
    for (unsigned number = 0; number < OBJECTS && result != REFUSED; number++)
        if (HAS(objects, number))
            model_resend(&run->model, step->slot, number, run->model.objects[number].count - 1, step->to, result == DONE);
    if (result != REFUSED) publication_note(run, step, objects, VERSIONS_MAX, result == DONE);
    return true;
}

bool step_resend(struct run *run, const struct step *step) {
    if (step->objects & (step->objects - 1)) return addressable(run, step) && resend_several(run, step);
    const struct object *object = object_for(run, step, true);
    char file[1024] = "", again[64] = "";
    if (!object || object->shared || !addressable(run, step)) return false;
    unsigned number = first_of(step->objects), index = step->how == HOW_FIRST ? 0 : object->count - 1;
    const struct version *version = &object->versions[index];
    /* A file with the date of a later version would be the latest of the two. */
    if (version->corrects || version->until_ms || (index + 1 < object->count && version[1].how == HOW_TIED)) return false;
    if (end_forgotten(object, version)) return false;
    if (step->how == HOW_AGAIN) {
        if (!version->recalled || !informed(run, step->slot, number) || !run->ids[number][0]) return false;
        if (!moment_passes(run, step->slot)) return true;
        (void)snprintf(again, sizeof again, "--again %s", run->ids[number]);
    }
    file_add(run, file, sizeof file, number, index, version);
    enum result result = send(run, step, file, version, again);
    if (result == REFUSED) return true;
    const bool forgotten = !again[0] && recall_forgotten(run, step->slot, object, index);
    if (again[0] || forgotten) model_again(&run->model, step->slot, number, step->to, result == DONE);
    for (unsigned agency = 0; forgotten && agency < AGENCIES; agency++)
        run->model.objects[number].versions[index].claims[agency].may_end = EXEMPT_ONLY_NODE;
    if (!again[0] && !forgotten) model_resend(&run->model, step->slot, number, index, step->to, result == DONE);
    /* A revocation that may not go out recalls the object, if it has not been stored here before. */
    if (version->how == HOW_REVOKED && !mesh_said(run, "\"publication\":") && !mesh_said(run, "\"accepted\":0"))
        model_recall(&run->model, step->slot, number, false);
    publication_note(run, step, BIT(number), index, result == DONE);
    return true;
}

/* The version that the node shows, once it is ready for commands that write. */
static int shown_at(struct run *run, const struct step *step) {
    if (!mesh_ready(run, step->slot) || !check_node(run, step->slot)) return NOTHING;
    return newest_in(&run->places[step->slot].shown, first_of(step->objects));
}

bool step_correct(struct run *run, const struct step *step) {
    const struct object *object = object_for(run, step, true);
    unsigned number = first_of(step->objects);
    struct version version;
    if (!object || !informed(run, step->slot, number) || !draft(run, step, number, &version)) return false;
    const struct version *wrong = &object->versions[object->count - 1];
    if (wrong->until_ms) return false;
    if (shown_at(run, step) != (int)object->count - 1) return true;
    version.value = object->count;
    version.label = wrong->label;
    version.corrects = true;
    int code = mesh_ask(run, step->slot, "correct %s --set name=o%uv%u --set pattern=[domain-name:value='%s'] --reason wrong",
                        run->ids[number], number, object->count, value_text(number, version.value));
    uint64_t later_ms = world_now_ms(run->world) / 1000 * 1000 + SECOND;
    if (version.modified_ms < later_ms) version.modified_ms = later_ms;
    if (code == 0 || code > 3 || run->repeated)
        model_correct(&run->model, step->slot, number, &version, code == 0 && !run->repeated);
    return true;
}

bool step_recall(struct run *run, const struct step *step) {
    const struct object *object = object_for(run, step, true);
    unsigned number = first_of(step->objects), slot = step->slot;
    if (!object) return false;
    const struct version *last = &object->versions[object->count - 1];
    struct allowed allowed = model_allowed(&run->model, slot, number, world_now_ms(run->world) + 3 * MINUTE);
    bool has = informed(run, slot, number) && !allowed.nothing, by_id = step->how == HOW_ID && run->ids[number][0];
    residue_note(run, number);
    const char *value = value_text(number, last->value);
    int code = step->how == HOW_FILTER && has && last->how != HOW_REVOKED
                   ? mesh_ask(run, slot, "recall --filter 'value = %s' --reason mistake", value)
                   : mesh_ask(run, slot, "recall %s --reason mistake", by_id ? run->ids[number] : value);
    const bool stored = code == 0 || strstr(world_blamed(run->world), "the recall is stored");
    bool refused = !stored && code <= 3 && !run->repeated;
    if (refused && has && (by_id || last->how != HOW_REVOKED))
        run_fault(run, FAULT_RECALL_REFUSED, "%s o%u: %s", slot_names[slot], number, world_blamed(run->world));
    if (!refused) model_recall(&run->model, slot, number, stored);
    if (code == 0) check_recall_status(run, slot, number, false);
    return true;
}

bool step_erase(struct run *run, const struct step *step) {
    const struct object *object = object_for(run, step, false);
    if (!object) return false;
    unsigned number = first_of(step->objects), value = object->versions[step->how == HOW_FIRST ? 0 : object->count - 1].value;
    int shown = shown_at(run, step);
    if (!HAS(mesh_running(run), step->slot)) return true;
    residue_note(run, number);
    char line[100];
    (void)snprintf(line, sizeof line, "ledger erase %s --reason request --json", value_text(number, value));
    int code = guarded_ask(run, step->slot, line);
    bool answered = HAS(run->two_persons, agency_of(step->slot)) || disk_harmed(run, step->slot) ? code == 0 : mesh_said(run, "{");
    model_erase(&run->model, step->slot, number, value, answered ? shown : NOTHING);
    bool knows = value == 0 && answered;
    for (unsigned asker = 0; asker < AGENCIES; asker++)
        knows &= model_informed(&run->model, BIT(step->slot), TOPIC_REQUEST(number), asker);
    if (knows) run->asked[number] &= ~BIT(agency_of(step->slot));
    return true;
}

/* Asks the author for permission first, unless the label needs none. */
bool step_share(struct run *run, const struct step *step) {
    const struct object *object = object_for(run, step, false);
    unsigned number = first_of(step->objects), sharer = agency_of(step->slot);
    if (!object || sharer == object->author || step->whom == object->author || step->whom == sharer) return false;
    int shown = shown_at(run, step);
    if (shown == NOTHING) return true;
    const struct version *version = &object->versions[shown];
    if (version->label != GREEN) {
        if (!mesh_ready(run, version->slot) || mesh_ask(run, version->slot, "permission grant %s --for %c --to %c",
                                                        run->ids[number], 'a' + sharer, 'a' + step->whom) != 0)
            return true;
        mesh_settle(run);
        if (shown_at(run, step) != shown) return true;
    }
    int code = mesh_ask(run, step->slot, "share %s --to %c", run->ids[number], 'a' + step->whom);
    if (code == 0 || code > 3 || run->repeated)
        model_share(&run->model, step->slot, number, (unsigned)shown, step->whom, code == 0);
    return true;
}

bool step_request(struct run *run, const struct step *step) {
    unsigned number = first_of(step->objects);
    if (!object_for(run, step, false) || step->whom == agency_of(step->slot)) return false;
    if (!mesh_ready(run, step->slot)) return true;
    (void)mesh_ask(run, step->slot, "request send --to %c --kind context --deadline 3d --text 'Who has seen %s here?'",
                   'a' + step->whom, value_text(number, 0));
    (void)model_fact(&run->model, step->slot, TOPIC_REQUEST(number), true);
    run->asked[number] |= BIT(agency_of(step->slot)) | BIT(step->whom);
    run->ever_asked[number] |= run->asked[number];
    return true;
}

/* A hold changes nothing of what is shown. */
bool step_hold(struct run *run, const struct step *step) {
    if (!object_for(run, step, false)) return false;
    if (shown_at(run, step) == NOTHING) return true;
    run->held |= step->objects;
    (void)mesh_ask(run, step->slot, "evidence hold %s --order 26/118", run->ids[first_of(step->objects)]);
    return true;
}

bool step_standing(struct run *run, const struct step *step) {
    if (!HAS(mesh_running(run), step->slot)) return false;
    if (!mesh_ready(run, step->slot)) return true;
    run->held |= step->objects;
    if (mesh_ask(run, step->slot, "evidence hold --filter 'value = %s' --order 26/119", value_text(first_of(step->objects), 0)) !=
        0)
        return true;
    run->places[step->slot].standing |= step->objects;
    (void)check_node(run, step->slot);
    return true;
}

bool step_again_to(struct run *run, const struct step *step) {
    if (!HAS(mesh_running(run), step->slot) || step->whom == agency_of(step->slot)) return false;
    if (!mesh_ready(run, step->slot)) return true;
    int code = mesh_ask(run, step->slot, "publish --again-to %c", 'a' + step->whom);
    if (code == 0 || code > 3 || run->repeated) model_again_to(&run->model, step->slot, step->whom, code == 0);
    return true;
}
