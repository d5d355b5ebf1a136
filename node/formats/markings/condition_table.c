#include "node/formats/markings/condition_table.h"

#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"

#include <stddef.h>
#include <string.h>

/* The offset of the first `part` in the text, or the text's size if there is none. */
static size_t find(struct bytes text, const char *part) {
    const size_t size = strlen(part);
    for (size_t at = 0; at + size <= text.size; at++)
        if (memcmp(text.data + at, part, size) == 0) return at;
    return text.size;
}

struct bytes condition_take(struct bytes *text, const char *separator) {
    const size_t at = find(*text, separator), behind = at == text->size ? at : at + strlen(separator);
    const struct bytes part = bytes_of(text->data, at);
    *text = bytes_of(text->data + behind, text->size - behind);
    return part;
}

/* --- forms that several marks can have: a text, names, a moment --- */

static void text_put(struct buf *out, const void *member, size_t index) {
    (void)index;
    buf_put(out, *(const struct bytes *)member);
}

static bool text_read(void *member, struct bytes text) {
    *(struct bytes *)member = text;
    return text.size <= MARKS_NAME_BYTES_MAX;
}

static void text_json(struct json_out *json, const char *key, const void *member) {
    const struct bytes *text = member;
    if (text->size > 0) json_out_keys(json, KEY(key, *text));
}

static void names_put(struct buf *out, const void *member, size_t index) {
    const struct marks_names *names = member;
    (void)index;
    for (size_t i = 0; i < names->count; i++) {
        if (i > 0) buf_put_text(out, ", ");
        buf_put(out, names->names[i]);
    }
}

static bool names_read(void *member, struct bytes text) {
    while (text.size > 0)
        if (marks_names_add(member, condition_take(&text, ", ")) != OK) return false;
    return true;
}

static void names_json(struct json_out *json, const char *key, const void *member) {
    const struct marks_names *names = member;
    if (names->count == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < names->count; i++) json_out_string(json, names->names[i]);
    json_out_array_end(json);
}

static void time_put(struct buf *out, const void *member, size_t index) {
    const uint64_t *ms = member;
    char text[MOMENT_TEXT_BYTES];
    (void)index;
    if (*ms == 0) return;
    moment_text(text, *ms);
    buf_put_text(out, text);
}

static bool time_read(void *member, struct bytes text) { return moment_parse(member, text); }

static void time_json(struct json_out *json, const char *key, const void *member) {
    const uint64_t *ms = member;
    if (*ms == 0) return;
    json_out_key(json, key);
    json_out_time(json, *ms);
}

/* --- handling codes --- */

static void handling_put(struct buf *out, const void *member, size_t index) {
    const struct marks *marks = member;
    (void)index;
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

/* Parses handling codes and an optional free text into `marks`, from a text such as "H1, H3: not to be named in court". */
static bool handling_read(void *member, struct bytes text) {
    struct marks *marks = member;
    struct bytes codes = condition_take(&text, ": ");
    while (codes.size > 0) {
        const struct bytes code = condition_take(&codes, ", ");
        if (code.size != 2 || code.data[0] != 'H' || code.data[1] < '0' || code.data[1] > '3') return false;
        marks->handling |= 1u << (code.data[1] - '0');
    }
    if (text.size > 0) marks->handling_text = text;
    return marks->handling != 0;
}

static void handling_json(struct json_out *json, const char *key, const void *member) {
    const struct marks *marks = member;
    static const char *const codes[] = {"H0", "H1", "H2", "H3"};
    if (marks->handling == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (unsigned code = 0; code < 4; code++)
        if (marks->handling >> code & 1) json_out_text(json, codes[code]);
    json_out_array_end(json);
    text_json(json, "handling_text", &marks->handling_text);
}

/* --- levels --- */

static size_t level_count(const void *member) { return ((const struct marks *)member)->level_count; }

static void level_put(struct buf *out, const void *member, size_t index) {
    const struct marks_level *level = &((const struct marks *)member)->levels[index];
    buf_put(out, level->authority);
    buf_put_text(out, ":");
    buf_put(out, level->level);
    if (level->caveats.count > 0) {
        buf_put_text(out, " (");
        names_put(out, &level->caveats, 0);
        buf_put_u8(out, ')');
    }
    if (level->releasable_to.count > 0) {
        buf_put_text(out, ", releasable to ");
        names_put(out, &level->releasable_to, 0);
    }
}

/* Parses a national classification into `marks`: its authority, level, caveats and permitted recipients, from a text such as
   "FR:SECRET (NOFORN, ORCON), releasable to FR, DE". */
static bool level_read(void *member, struct bytes text) {
    struct marks *marks = member;
    if (marks->level_count == MARKS_LEVELS_MAX) return false;
    struct marks_level level = {0};
    struct bytes name = condition_take(&text, ", releasable to ");
    if (!names_read(&level.releasable_to, text)) return false;
    if (bytes_ends(name, ")") && find(name, " (") < name.size) {
        struct bytes caveats = bytes_of(name.data, name.size - 1);
        name = condition_take(&caveats, " (");
        if (!names_read(&level.caveats, caveats)) return false;
    }
    level.authority = condition_take(&name, ":");
    level.level = name;
    marks->levels[marks->level_count++] = level;
    return level.authority.size > 0 && level.level.size > 0;
}

static void levels_json(struct json_out *json, const char *key, const void *member) {
    const struct marks *marks = member;
    if (marks->level_count == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < marks->level_count; i++) {
        json_out_object(json);
        text_json(json, "authority", &marks->levels[i].authority);
        text_json(json, "level", &marks->levels[i].level);
        names_json(json, "caveats", &marks->levels[i].caveats);
        names_json(json, "releasable_to", &marks->levels[i].releasable_to);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

/* --- permissible actions --- */

static void pap_put(struct buf *out, const void *member, size_t index) {
    const enum pap *pap = member;
    (void)index;
    if (*pap != PAP_NONE) buf_put_text(out, pap_name(*pap));
}

static bool pap_read(void *member, struct bytes text) { return pap_parse(member, text); }

static void pap_json(struct json_out *json, const char *key, const void *member) {
    const enum pap *pap = member;
    if (*pap != PAP_NONE) json_out_keys(json, KEY(key, pap_name(*pap)));
}

/* --- personal and police data --- */

static void data_put(struct buf *out, const void *member, size_t index) {
    const struct marks *marks = member;
    (void)index;
    if (marks->personal) buf_put_text(out, "personal data");
    if (marks->police) buf_put_text(out, marks->personal ? ", police data" : "police data");
}

static bool data_read(void *member, struct bytes text) {
    struct marks *marks = member;
    while (text.size > 0) {
        const struct bytes kind = condition_take(&text, ", ");
        const bool personal = bytes_equal_text(kind, "personal data"), police = bytes_equal_text(kind, "police data");
        if (!personal && !police) return false;
        marks->personal |= personal;
        marks->police |= police;
    }
    return true;
}

/* Each sort has a key of its own. */
static void data_json(struct json_out *json, const char *key, const void *member) {
    const struct marks *marks = member;
    (void)key;
    if (marks->personal) json_out_keys(json, KEY("personal", marks->personal));
    if (marks->police) json_out_keys(json, KEY("police_data", marks->police));
}

static void data_extension(struct json_out *json, const char *key, const void *member) {
    const struct marks *marks = member;
    if (!marks->personal && !marks->police) return;
    json_out_key(json, key);
    json_out_array(json);
    if (marks->personal) json_out_text(json, "personal");
    if (marks->police) json_out_text(json, "police");
    json_out_array_end(json);
}

/* --- gradings --- */

static size_t grade_count(const void *member) { return ((const struct marks *)member)->grade_count; }

static void grade_put(struct buf *out, const void *member, size_t index) {
    const struct marks_grade *grade = &((const struct marks *)member)->grades[index];
    buf_put(out, grade->source);
    buf_put(out, grade->information);
    buf_put_text(out, " (");
    buf_put(out, grade->scheme);
    buf_put_text(out, ")");
}

/* Parses a grading such as "B2 (admiralty)", where B grades the source and 2 the information. A code with only one part grades the
   source, except that a lone digit in the admiralty scheme grades the information. */
static bool grading_read(void *member, struct bytes text) {
    struct marks *marks = member;
    struct bytes code = condition_take(&text, " (");
    if (marks->grade_count == MARKS_GRADES_MAX || code.size == 0 || !bytes_ends(text, ")")) return false;
    struct marks_grade *grade = &marks->grades[marks->grade_count++];
    *grade = (struct marks_grade){.scheme = bytes_of(text.data, text.size - 1)};
    const bool number = code.size == 1 && code.data[0] <= '9' && bytes_equal_text(grade->scheme, "admiralty");
    if (!number) grade->source = code.size == 2 ? bytes_of(code.data, 1) : code;
    if (number || code.size == 2) grade->information = bytes_of(code.data + code.size - 1, 1);
    return grade->scheme.size > 0;
}

static void grades_json(struct json_out *json, const char *key, const void *member) {
    const struct marks *marks = member;
    if (marks->grade_count == 0) return;
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < marks->grade_count; i++) {
        json_out_object(json);
        text_json(json, "scheme", &marks->grades[i].scheme);
        text_json(json, "source", &marks->grades[i].source);
        text_json(json, "information", &marks->grades[i].information);
        json_out_object_end(json);
    }
    json_out_array_end(json);
}

/* --- the table --- */

static const struct condition_form as_text = {NULL, text_put, text_read, text_json, NULL};
static const struct condition_form as_remark = {NULL, text_put, NULL, text_json, NULL};
static const struct condition_form as_names = {NULL, names_put, names_read, names_json, NULL};
static const struct condition_form as_time = {NULL, time_put, time_read, time_json, NULL};
static const struct condition_form as_handling = {NULL, handling_put, handling_read, handling_json, NULL};
static const struct condition_form as_levels = {level_count, level_put, level_read, levels_json, NULL};
static const struct condition_form as_pap = {NULL, pap_put, pap_read, pap_json, NULL};
static const struct condition_form as_data = {NULL, data_put, data_read, data_json, data_extension};
static const struct condition_form as_grades = {grade_count, grade_put, grading_read, grades_json, NULL};

#define MEMBER(name) offsetof(struct marks, name)
#define WHOLE        0

const struct condition condition_table[] = {
    {"handling", WHOLE, &as_handling, "handling", "handling", 2},
    {"level", WHOLE, &as_levels, "levels", "levels", 1},
    {"actions", MEMBER(pap), &as_pap, "pap", NULL, 0}, /* STIX has marking definitions for it */
    {"data", WHOLE, &as_data, NULL, "data", 8},
    {"purpose", MEMBER(purposes), &as_names, "purposes", "purposes", 4},
    {"basis", MEMBER(legal_basis), &as_text, "legal_basis", "legal_basis", 5},
    {"case", MEMBER(case_ref), &as_text, "case", "case_ref", 6},
    {"grading", WHOLE, &as_grades, "gradings", "grading", 3},
    {"keep until", MEMBER(retain_until_ms), &as_time, "retain_until", "retain_until", 7},
    {"unclear", MEMBER(unknown), &as_remark, "unknown_marking", NULL, 0},
};
const size_t condition_count = countof(condition_table);
