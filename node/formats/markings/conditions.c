#include "node/formats/markings/conditions.h"
#include "node/formats/json/document_map.h"

#include "node/base/moment.h"

#include <string.h>

static void names_put(struct buf *out, const struct marks_names *names) {
    for (size_t i = 0; i < names->count; i++) {
        if (i > 0) buf_put_text(out, ", ");
        buf_put(out, names->names[i]);
    }
}

static void handling_put(struct buf *out, const struct marks *marks) {
    for (unsigned code = 0, first = 1; code < 4; code++) {
        if (!(marks->handling >> code & 1)) continue;
        buf_put_format(out, "%sH%u", first ? "" : ", ", code);
        first = 0;
    }
    if (marks->handling_text.size > 0) {
        buf_put_text(out, ": ");
        buf_put(out, marks->handling_text);
    }
}

static void level_put(struct buf *out, const struct marks_level *level) {
    buf_put(out, level->authority);
    buf_put_text(out, ":");
    buf_put(out, level->level);
    if (level->caveats.count > 0) {
        buf_put_text(out, " (");
        names_put(out, &level->caveats);
        buf_put_u8(out, ')');
    }
    if (level->releasable_to.count > 0) {
        buf_put_text(out, ", releasable to ");
        names_put(out, &level->releasable_to);
    }
}

static void grade_put(struct buf *out, const struct marks_grade *grade) {
    buf_put(out, grade->source);
    buf_put(out, grade->information);
    buf_put_text(out, " (");
    buf_put(out, grade->scheme);
    buf_put_text(out, ")");
}

static void moment_put(struct buf *out, uint64_t ms) {
    char text[MOMENT_TEXT_BYTES];
    moment_text(text, ms);
    buf_put_text(out, text);
}

struct telling {
    conditions_visit *visit;
    void *context;
    struct buf text;
};

static void tell(struct telling *telling, const char *name) {
    if (telling->text.size > 0) telling->visit(telling->context, name, bytes_of_buf(&telling->text));
    buf_clear(&telling->text);
}

static void tell_text(struct telling *telling, const char *name, struct bytes text) {
    buf_put(&telling->text, text);
    tell(telling, name);
}

void conditions_each(const struct marks *marks, conditions_visit *visit, void *context) {
    struct telling telling = {.visit = visit, .context = context};
    handling_put(&telling.text, marks);
    tell(&telling, "handling");
    for (size_t i = 0; i < marks->level_count; i++) {
        level_put(&telling.text, &marks->levels[i]);
        tell(&telling, "level");
    }
    if (marks->pap != PAP_NONE) tell_text(&telling, "actions", bytes_of_text(pap_name(marks->pap)));
    if (marks->personal || marks->police)
        tell_text(&telling, "data",
                  bytes_of_text(!marks->police    ? "personal data"
                                : marks->personal ? "personal data, police data"
                                                  : "police data"));
    names_put(&telling.text, &marks->purposes);
    tell(&telling, "purpose");
    tell_text(&telling, "basis", marks->legal_basis);
    tell_text(&telling, "case", marks->case_ref);
    for (size_t i = 0; i < marks->grade_count; i++) {
        grade_put(&telling.text, &marks->grades[i]);
        tell(&telling, "grading");
    }
    if (marks->retain_until_ms) {
        moment_put(&telling.text, marks->retain_until_ms);
        tell(&telling, "keep until");
    }
    tell_text(&telling, "unclear", marks->unknown);
    buf_free(&telling.text);
}

/* Appends one condition of use, as name and text, to a line of conditions. Semicolons separate the conditions, so a semicolon in
   the text becomes a comma. */
static void line_add(void *context, const char *name, struct bytes text) {
    struct buf *out = context;
    buf_put_format(out, "%s%s ", out->size > 0 ? "; " : "", name);
    for (size_t i = 0; i < text.size; i++) buf_put_u8(out, text.data[i] == ';' ? ',' : text.data[i]);
}

void conditions_line(struct buf *out, const struct marks *marks) {
    struct buf line = {0};
    conditions_each(marks, line_add, &line);
    buf_put(out, bytes_of_buf(&line));
    out->failed |= line.failed;
    buf_free(&line);
}

/* --- JSON --- */

static void names_json(struct json_out *json, const char *key, const struct marks_names *names) {
    if (names->count == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < names->count; i++) json_out_string(json, names->names[i]);
    json_out_array_end(json);
}

static void text_json(struct json_out *json, const char *key, struct bytes text) {
    if (text.size == 0) return;
    json_out_keys(json, KEY(key, text));
}

static void handling_json(struct json_out *json, const struct marks *marks) {
    static const char *const codes[] = {"H0", "H1", "H2", "H3"};
    if (marks->handling == 0) return;
    json_out_key(json, "handling");
    json_out_array(json);
    for (unsigned code = 0; code < 4; code++)
        if (marks->handling >> code & 1) json_out_text(json, codes[code]);
    json_out_array_end(json);
    text_json(json, "handling_text", marks->handling_text);
}

static void levels_json(struct json_out *json, const struct marks *marks) {
    if (marks->level_count == 0) return;
    json_out_key(json, "levels");
    json_out_array(json);
    for (size_t i = 0; i < marks->level_count; i++) {
        json_out_object(json);
        text_json(json, "authority", marks->levels[i].authority);
        text_json(json, "level", marks->levels[i].level);
        names_json(json, "caveats", &marks->levels[i].caveats);
        names_json(json, "releasable_to", &marks->levels[i].releasable_to);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

static void grades_json(struct json_out *json, const char *key, const struct marks *marks) {
    if (marks->grade_count == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < marks->grade_count; i++) {
        json_out_object(json);
        text_json(json, "scheme", marks->grades[i].scheme);
        text_json(json, "source", marks->grades[i].source);
        text_json(json, "information", marks->grades[i].information);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

void conditions_json(struct json_out *json, const struct marks *marks) {
    handling_json(json, marks);
    levels_json(json, marks);
    if (marks->pap != PAP_NONE) text_json(json, "pap", bytes_of_text(pap_name(marks->pap)));
    if (marks->personal) {
        json_out_key(json, "personal");
        json_out_bool(json, true);
    }
    if (marks->police) {
        json_out_key(json, "police_data");
        json_out_bool(json, true);
    }
    names_json(json, "purposes", &marks->purposes);
    text_json(json, "legal_basis", marks->legal_basis);
    text_json(json, "case", marks->case_ref);
    grades_json(json, "gradings", marks);
    if (marks->retain_until_ms) {
        json_out_key(json, "retain_until");
        json_out_time(json, marks->retain_until_ms);
    }
    text_json(json, "unknown_marking", marks->unknown);
}

/* Writes the conditions of use as the JSON object of Comity's STIX extension, in the form that stixmarks.c reads. */
void conditions_extension(struct json_out *json, const struct marks *marks) {
    json_out_object(json);
    text_json(json, "extension_type", bytes_of_text("property-extension"));
    levels_json(json, marks);
    handling_json(json, marks);
    grades_json(json, "grading", marks);
    names_json(json, "purposes", &marks->purposes);
    text_json(json, "legal_basis", marks->legal_basis);
    text_json(json, "case_ref", marks->case_ref);
    if (marks->retain_until_ms) {
        json_out_key(json, "retain_until");
        json_out_time(json, marks->retain_until_ms);
    }
    if (marks->personal || marks->police) {
        json_out_key(json, "data");
        json_out_array(json);
        if (marks->personal) json_out_text(json, "personal");
        if (marks->police) json_out_text(json, "police");
        json_out_array_end(json);
    }
    json_out_object_end(json);
}
