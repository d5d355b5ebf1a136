/* What the author does in an ordinary week: each step gives a command, and tells the model (week.h). */
#include "tests/world/histories/run.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define AUTHOR 0

const enum how source_hows[SOURCES] = {HOW_EVENT, HOW_FEED, HOW_BUNDLE, HOW_TABLE, HOW_LIST};

const char *week_value(unsigned source, unsigned entry, unsigned fix) {
    static char text[48];
    (void)snprintf(text, sizeof text, "s%ue%uf%u.example", source, entry, fix);
    return text;
}

/* --- the files --- */

#define UUID "5e1f00%u%u-7a3c-4d21-9b6e-0c8f52a4d918"

static void entry_write(struct buf *out, unsigned kind, unsigned number, const struct week_entry *entry) {
    const char *value = week_value(kind, number, 0);
    const time_t edited = (time_t)entry->edited_s;
    struct tm parts;
    char modified[32];
    (void)strftime(modified, sizeof modified, "%Y-%m-%dT%H:%M:%S.000Z", gmtime_r(&edited, &parts));
    if (source_is_misp(kind))
        buf_put_format(out,
                       "{\"uuid\":\"" UUID "\",\"type\":\"domain\",\"category\":\"Network activity\",\"value\":\"%s\","
                       "\"to_ids\":true,\"comment\":\"edit%u\",\"timestamp\":\"%" PRIu64 "\",\"distribution\":\"5\"},",
                       kind, number, value, entry->edit, entry->edited_s);
    if (kind == SOURCE_BUNDLE)
        buf_put_format(out,
                       "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"indicator--" UUID "\","
                       "\"created\":\"2026-09-01T00:00:00.000Z\",\"modified\":\"%s\",\"description\":\"edit%u\","
                       "\"pattern\":\"[domain-name:value = '%s']\",\"pattern_type\":\"stix\","
                       "\"valid_from\":\"2026-09-01T00:00:00.000Z\"}\n",
                       kind, number, modified, entry->edit, value);
    if (kind == SOURCE_TABLE) buf_put_format(out, "%s,edit%u\n", value, entry->edit);
    if (kind == SOURCE_LIST) buf_put_format(out, "%s\n", value);
}

static void source_write(struct buf *out, unsigned kind, const struct week_source *source) {
    if (source_is_misp(kind))
        buf_put_format(out,
                       "{\"Event\":{\"uuid\":\"" UUID "\",\"info\":\"title%u\",\"date\":\"2026-09-01\",\"distribution\":\"3\","
                       "\"timestamp\":\"%" PRIu64 "\",\"Tag\":[{\"name\":\"tlp:%s\"}],\"Attribute\":[",
                       kind, ENTRIES, source->title, source->changed_s, tlp_names[source->label]);
    if (kind == SOURCE_TABLE) buf_put_text(out, "domain,description\n");
    for (unsigned number = 0; number < ENTRIES; number++)
        if (!source->entries[number].absent) entry_write(out, kind, number, &source->entries[number]);
    if (source_is_misp(kind)) {
        out->size--; /* the last comma */
        buf_put_text(out, "]}}");
    }
    buf_put_u8(out, 0);
}

/* --- the model --- */

/* The histories' agreements let nothing be passed on, and a hidden group's admin keeps to that. */
unsigned week_readers(const struct run *run, unsigned to) {
    const struct model *model = &run->model;
    const bool kept = model->group.hidden && model_is(model, TOPIC_AGREED(AUTHOR, model->group.admin));
    unsigned readers = BIT(AUTHOR) | (to & (TO_ALL - 1));
    for (unsigned agency = 0; to == TO_GROUP && agency < AGENCIES; agency++)
        if (model_is(model, TOPIC_MEMBER(agency)) && (!kept || agency == model->group.admin)) readers |= BIT(agency);
    return readers;
}

static void entry_end(struct week_entry *entry, unsigned stays) {
    entry->stands.exists = false;
    entry->must = 0;
    entry->may = entry->passed = stays;
}

/* Only a change of the entry itself undoes a correction or a recall, and a row stays recalled or corrected even then. A version
   that takes something back ends the older ones at the readers that it leaves out, unless it is a row. */
static void entry_publish(struct week_entry *entry, unsigned kind, const struct week_source *source, unsigned readers) {
    const struct wording before = entry->stands;
    const bool edited = entry->edit != before.edit && (before.exists || !entry->barred);
    const bool retitled = source->title != before.title;
    if (entry->absent) entry_end(entry, entry->passed); /* a share of a value that has left its list ends with its recall */
    if (entry->absent || ((entry->recalled || entry->barred) && !before.exists && !edited)) return;
    entry->recalled = false;
    if (before.exists && !edited && !retitled && source->label == before.label) {
        entry->may |= readers;
        if (before.fix == 0) entry->must |= readers;
        return;
    }
    entry->stands = (struct wording){true, entry->edit, source->title, source->label, 0};
    if (before.exists && source_has_rows(kind)) entry->stands.fix = before.fix;
    if (before.exists && !edited) entry->stands = (struct wording){true, before.edit, source->title, source->label, before.fix};
    const bool narrows = !source_has_rows(kind) && (edited || retitled || source->label > before.label);
    entry->may = narrows && (entry->must & ~readers) ? entry->passed : entry->may | entry->must;
    entry->must = readers;
}

/* --- the steps --- */

static unsigned kind_of(const struct step *step) {
    unsigned kind = 0;
    while (kind < SOURCES && source_hows[kind] != step->how) kind++;
    return agency_of(step->slot) == AUTHOR ? kind : SOURCES;
}

static void source_publish(struct run *run, unsigned slot, unsigned kind) {
    static const char *const options[SOURCES] = {"", "--edition feed", "", "--format csv --earlier-readers keep",
                                                 "--format list --edition values"};
    struct week_source *source = &run->week.sources[kind];
    struct buf text = {0};
    char to[16] = "group:ring";
    for (unsigned whom = 0, at = 0; whom < AGENCIES; whom++)
        if (HAS(source->to, whom)) at += (unsigned)snprintf(to + at, 3, "%s%c", at ? "," : "", 'a' + whom);
    source_write(&text, kind, source);
    if (mesh_ask(run, slot, "publish %s %s%s --to %s %s", world_file(run->world, "source", (const char *)text.data),
                 source_is_misp(kind) ? "" : "--tlp ", source_is_misp(kind) ? "" : tlp_names[source->label], to,
                 options[kind]) != 0)
        run_fault(run, FAULT_REFUSED, "%s s%u: %s%s", slot_names[slot], kind, world_blamed(run->world), world_said(run->world));
    buf_free(&text);
    for (unsigned number = 0; number < ENTRIES; number++)
        entry_publish(&source->entries[number], kind, source, week_readers(run, source->to));
}

static void entry_edit(struct week_entry *entry, uint64_t now_s) {
    entry->edit++;
    entry->edited_s = now_s;
}

/* A source stays with its group, or with named readers. Rows keep their label or raise it: each list has a version of its own. */
bool step_issue(struct run *run, const struct step *step) {
    const unsigned kind = kind_of(step);
    const uint64_t now_s = world_now_ms(run->world) / 1000;
    if (kind == SOURCES || step->to == TO_ALL || HAS(step->to, AUTHOR) || step->label > AMBER) return false;
    struct week_source *source = &run->week.sources[kind];
    if (step->to == TO_GROUP && !(run->model.group.history && model_is(&run->model, TOPIC_MEMBER(AUTHOR)))) return false;
    if (source->to && (source->to == TO_GROUP) != (step->to == TO_GROUP)) return false;
    if (source_has_rows(kind) && step->label < source->label) return false;
    for (unsigned number = 0; number < ENTRIES; number++)
        if (!source->to || (kind == SOURCE_BUNDLE && step->label != source->label)) entry_edit(&source->entries[number], now_s);
    if (!source->to || step->label != source->label) source->changed_s = now_s;
    source->label = step->label;
    source->to = step->to;
    run->week.begun = true;
    source_publish(run, step->slot, kind);
    return true;
}

bool step_change(struct run *run, const struct step *step) {
    const unsigned kind = kind_of(step), number = step->objects ? first_of(step->objects) : 0;
    if (kind == SOURCES || !run->week.sources[kind].to || number >= ENTRIES) return false;
    struct week_source *source = &run->week.sources[kind];
    struct week_entry *entry = &source->entries[number];
    if (step->kind == STEP_RETITLE && !source_is_misp(kind)) return false;
    if (step->kind == STEP_EDIT && (kind == SOURCE_LIST || entry->absent)) return false;
    if (step->kind == STEP_TOGGLE && (!source_loses_entries(kind) || number == 0)) return false; /* one entry always stays */
    source->changed_s = world_now_ms(run->world) / 1000;
    source->title += step->kind == STEP_RETITLE;
    entry->absent ^= step->kind == STEP_TOGGLE;
    if (step->kind != STEP_RETITLE && kind != SOURCE_LIST) entry_edit(entry, source->changed_s);
    source_publish(run, step->slot, kind);
    return true;
}

static struct week_entry *standing_entry(struct run *run, const struct step *step) {
    if (kind_of(step) == SOURCES || first_of(step->objects) >= ENTRIES) return NULL;
    struct week_entry *entry = &run->week.sources[kind_of(step)].entries[first_of(step->objects)];
    return entry->stands.exists && entry->id[0] ? entry : NULL;
}

bool step_amend(struct run *run, const struct step *step) {
    struct week_entry *entry = standing_entry(run, step);
    if (!entry) return false;
    entry->stands.fix = ++entry->fixes;
    mesh_must(run, step->slot, "correct %s --set pattern=[domain-name:value='%s'] --reason wrong --json", entry->id,
              week_value(kind_of(step), first_of(step->objects), entry->fixes));
    entry->barred |= source_has_rows(kind_of(step)) && mesh_said(run, "\"recalled\":true");
    return true;
}

bool step_retract(struct run *run, const struct step *step) {
    struct week_entry *entry = standing_entry(run, step);
    if (!entry) return false;
    if (mesh_ask(run, step->slot, "recall %s --reason mistake", entry->id) != 0)
        run_fault(run, FAULT_RECALL_REFUSED, "%s: %s", slot_names[step->slot], world_blamed(run->world));
    entry->recalled = true;
    entry->barred = source_has_rows(kind_of(step));
    entry_end(entry, 0);
    return true;
}
