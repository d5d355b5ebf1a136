#include "node/apps/casework/engine/incidents/agenda.h"

#include "node/control/matter.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

void agenda_free(struct engine *engine) {
    hashtable_free(&agenda_of(engine)->lines);
    *agenda_of(engine) = (struct agenda){};
}

static bool open_course(struct course *out, const struct engine *engine, const uint8_t *case_id) {
    struct case_file file;
    return case_of_id(engine, case_id, &file) && file.state == CASE_OPEN && course_of(out, engine, &file);
}

/* False: the case is no open incident. */
static bool line_fill(const struct engine *engine, struct agenda_line *line) {
    struct course course;
    if (!open_course(&course, engine, line->case_id)) return false;
    const struct duty *next = course_next(&course);
    line->due_ms = next ? next->due_ms : 0;
    line->matter_ms = UINT64_MAX;
    for (const struct duty *duty = course.duties; duty < course.duties + course.rules.count; duty++)
        if (duty_open(duty)) line->matter_ms = MIN(line->matter_ms, duty->rule->ours ? 0 : duty->due_ms);
    line->constituent = constituent_id(course.incident.constituent);
    line->tlp = course.file.tlp;
    line->stale = false;
    return true;
}

const struct hashtable *agenda_lines(struct engine *engine) {
    struct agenda *agenda = agenda_of(engine);
    for (const struct case_entry *entry; (entry = case_entry_after(engine, agenda->after)); agenda->after = entry->number) {
        const uint64_t kind = entry->row.kind;
        if (kind != CASE_ROW_CASE && kind != CASE_ROW_ERASURE && kind != NOTE_INCIDENT && kind != NOTE_STEP) continue;
        struct agenda_line *line =
            hashtable_put(&agenda->lines, sizeof *line, hashtable_hash(bytes_of(entry->row.case_id, CASE_ID_BYTES)));
        if (!line) return nullptr;
        memcpy(line->case_id, entry->row.case_id, CASE_ID_BYTES);
        line->stale = true;
    }
    for (size_t slot = 0; slot < agenda->lines.capacity;) {
        struct agenda_line *line = hashtable_at(&agenda->lines, slot);
        if (line && line->stale && !line_fill(engine, line))
            hashtable_remove(&agenda->lines, line);
        else
            slot++;
    }
    return &agenda->lines;
}

/* --- matters --- */

static void matter_tell(const struct matter_visitor *visitor, struct matter *matter, const struct case_file *file,
                        const char *what) {
    char name[CASE_NAME_BYTES_MAX + 3];
    case_name_quoted(name, file->name);
    matter->source = case_file_secrecy(file);
    matter_id(matter, MATTER_CASE, "%s-%016llx", what, (unsigned long long)get_be64(file->id));
    matter_command(matter, "comity case show %s", name);
    matter_subject(matter, ABOUT_CASE, file->name, 0);
    visitor->visit(visitor->context, matter);
}

/* Ours comes before the constituent's, and a real deadline that has passed before all others. */
static bool presses_more(const struct duty *duty, const struct duty *other) {
    if (duty->rule->ours != other->rule->ours) return duty->rule->ours;
    return duty->state != other->state ? duty->state == DUTY_OVERDUE : duty->due_ms < other->due_ms;
}

/* An acknowledgement holds until another duty joins the matter. */
static void duties_tell(const struct matter_visitor *visitor, const struct course *course) {
    const struct duty *first = nullptr;
    uint64_t renewed_ms = 0;
    for (const struct duty *duty = course->duties; duty < course->duties + course->rules.count; duty++) {
        if (duty->rule->ours ? !duty_open(duty) : duty->state != DUTY_OVERDUE) continue;
        if (!first || presses_more(duty, first)) first = duty;
        renewed_ms = MAX(renewed_ms, duty->state == DUTY_OVERDUE ? duty->due_ms : duty->began_ms);
    }
    if (!first) return;
    for (size_t i = 0; i < course->step_count; i++) renewed_ms = MAX(renewed_ms, course->steps[i].entered_ms);
    const struct bytes step = first->rule->step, name = course->file.name, whose = course->incident.constituent;
    struct matter matter = {.urgent = first->rule->ours && first->state == DUTY_OVERDUE,
                            .renewed_ms = MIN(renewed_ms, visitor->now_ms),
                            .since_ms = first->began_ms,
                            .deadline_ms = first->due_ms};
    if (first->rule->ours)
        matter_cause(&matter, "incident.ours", "we owe the step %.*s of the incident %.*s", (int)step.size, (const char *)step.data,
                     (int)name.size, (const char *)name.data);
    else
        matter_cause(&matter, "incident.theirs", "%.*s is late with the step %.*s of the incident %.*s", (int)whose.size,
                     (const char *)whose.data, (int)step.size, (const char *)step.data, (int)name.size, (const char *)name.data);
    matter_tell(visitor, &matter, &course->file, "due");
}

static void stranger_tell(const struct matter_visitor *visitor, const struct course *course) {
    const struct bytes name = course->file.name, whose = course->incident.constituent;
    struct matter matter = {.since_ms = course->file.opened_ms};
    matter_cause(&matter, "incident.stranger",
                 "%.*s, of the incident %.*s, is not in the table of constituents. Until its hosts are known there, the incident's "
                 "values go into no notice and no alarm",
                 (int)whose.size, (const char *)whose.data, (int)name.size, (const char *)name.data);
    matter_tell(visitor, &matter, &course->file, "stranger");
}

void agenda_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hashtable *lines = agenda_lines(engine);
    struct course course;
    if (!lines) engine_fail(engine, "out of memory for the deadlines of incidents");
    for (const struct agenda_line *line = nullptr; lines && (line = hashtable_each(lines, line));) {
        if (visitor->now_ms < line->matter_ms && constituent_find(engine, line->constituent)) continue;
        if (!open_course(&course, engine, line->case_id)) continue;
        duties_tell(visitor, &course);
        if (!constituent_named(engine, course.incident.constituent)) stranger_tell(visitor, &course);
    }
}
