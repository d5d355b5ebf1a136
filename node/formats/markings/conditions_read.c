#include "node/formats/markings/conditions.h"

#include "node/base/moment.h"

#include <string.h>

/* This file parses conditions of use from the text form that conditions_each writes. ends_with: true if `text` ends with `end`. */

static bool ends_with(struct bytes text, const char *end) {
    const size_t size = strlen(end);
    return text.size >= size && memcmp(text.data + text.size - size, end, size) == 0;
}

/* The offset of the first `part` in the text, or the text's size if there is none. */
static size_t find(struct bytes text, const char *part) {
    const size_t size = strlen(part);
    for (size_t at = 0; at + size <= text.size; at++)
        if (memcmp(text.data + at, part, size) == 0) return at;
    return text.size;
}

/* Returns the part of *text before the first `separator` (all of it if there is none), and advances *text past that part and the
   separator. */
static struct bytes take(struct bytes *text, const char *separator) {
    const size_t at = find(*text, separator), behind = at == text->size ? at : at + strlen(separator);
    const struct bytes part = bytes_of(text->data, at);
    *text = bytes_of(text->data + behind, text->size - behind);
    return part;
}

static bool names_read(struct marks_names *names, struct bytes text) {
    while (text.size > 0)
        if (marks_names_add(names, take(&text, ", ")) != OK) return false;
    return true;
}

/* Parses handling codes and an optional free text into `marks`, from a text such as "H1, H3: not to be named in court". */
static bool handling_read(struct marks *marks, struct bytes text) {
    struct bytes codes = take(&text, ": ");
    while (codes.size > 0) {
        const struct bytes code = take(&codes, ", ");
        if (code.size != 2 || code.data[0] != 'H' || code.data[1] < '0' || code.data[1] > '3') return false;
        marks->handling |= 1u << (code.data[1] - '0');
    }
    if (text.size > 0) marks->handling_text = text;
    return marks->handling != 0;
}

/* Parses a national classification into `marks`: its authority, level, caveats and permitted recipients, from a text such as
   "FR:SECRET (NOFORN, ORCON), releasable to FR, DE". */
static bool level_read(struct marks *marks, struct bytes text) {
    if (marks->level_count == MARKS_LEVELS_MAX) return false;
    struct marks_level level = {0};
    struct bytes name = take(&text, ", releasable to ");
    if (!names_read(&level.releasable_to, text)) return false;
    if (ends_with(name, ")") && find(name, " (") < name.size) {
        struct bytes caveats = bytes_of(name.data, name.size - 1);
        name = take(&caveats, " (");
        if (!names_read(&level.caveats, caveats)) return false;
    }
    level.authority = take(&name, ":");
    level.level = name;
    marks->levels[marks->level_count++] = level;
    return level.authority.size > 0 && level.level.size > 0;
}

static bool data_read(struct marks *marks, struct bytes text) {
    while (text.size > 0) {
        const struct bytes kind = take(&text, ", ");
        const bool personal = bytes_equal_text(kind, "personal data"), police = bytes_equal_text(kind, "police data");
        if (!personal && !police) return false;
        marks->personal |= personal;
        marks->police |= police;
    }
    return true;
}

/* Parses a grading such as "B2 (admiralty)", where B grades the source and 2 the information. A code with only one part grades the
   source, except that a lone digit in the admiralty scheme grades the information. */
static bool grading_read(struct marks *marks, struct bytes text) {
    struct bytes code = take(&text, " (");
    if (marks->grade_count == MARKS_GRADES_MAX || code.size == 0 || !ends_with(text, ")")) return false;
    struct marks_grade *grade = &marks->grades[marks->grade_count++];
    *grade = (struct marks_grade){.scheme = bytes_of(text.data, text.size - 1)};
    const bool number = code.size == 1 && code.data[0] <= '9' && bytes_equal_text(grade->scheme, "admiralty");
    if (!number) grade->source = code.size == 2 ? bytes_of(code.data, 1) : code;
    if (number || code.size == 2) grade->information = bytes_of(code.data + code.size - 1, 1);
    return grade->scheme.size > 0;
}

bool conditions_read(struct marks *marks, struct bytes name, struct bytes text) {
    if (text.size == 0) return false;
    if (bytes_equal_text(name, "handling")) return handling_read(marks, text);
    if (bytes_equal_text(name, "level")) return level_read(marks, text);
    if (bytes_equal_text(name, "data")) return data_read(marks, text);
    if (bytes_equal_text(name, "purpose")) return names_read(&marks->purposes, text);
    if (bytes_equal_text(name, "grading")) return grading_read(marks, text);
    if (bytes_equal_text(name, "keep until")) return moment_parse(&marks->retain_until_ms, text);
    if (bytes_equal_text(name, "actions")) return pap_parse(&marks->pap, text);
    struct bytes *into = bytes_equal_text(name, "basis")  ? &marks->legal_basis
                         : bytes_equal_text(name, "case") ? &marks->case_ref
                                                          : NULL;
    if (into) *into = text;
    return into != NULL && text.size <= MARKS_NAME_BYTES_MAX;
}

bool conditions_line_read(struct marks *marks, struct bytes line) {
    static const char *const names[] = {"handling", "level", "actions", "data",      "purpose",
                                        "basis",    "case",  "grading", "keep until"};
    while (line.size > 0) {
        struct bytes part = take(&line, "; ");
        bool good = false;
        for (size_t i = 0; i < sizeof names / sizeof *names && !good; i++) {
            const size_t size = strlen(names[i]);
            if (part.size <= size || memcmp(part.data, names[i], size) != 0 || part.data[size] != ' ') continue;
            good = conditions_read(marks, bytes_of_text(names[i]), bytes_of(part.data + size + 1, part.size - size - 1));
        }
        if (!good) return false;
    }
    return true;
}

/* --- machine tags --- */

#define TAG_SPACE "comity:"

bool conditions_tag_is(struct bytes tag) {
    return tag.size > strlen(TAG_SPACE) && memcmp(tag.data, TAG_SPACE, strlen(TAG_SPACE)) == 0;
}

void conditions_tag(struct buf *out, const char *name, struct bytes text) {
    buf_put_text(out, TAG_SPACE);
    for (; *name; name++) buf_put_u8(out, *name == ' ' ? '-' : (uint8_t)*name);
    buf_put_text(out, "=\"");
    if (text.size > CONDITIONS_TAG_TEXT_BYTES) {
        text.size = CONDITIONS_TAG_TEXT_BYTES;
        while (text.size > 0 && (text.data[text.size] & 0xc0) == 0x80) text.size--;
    }
    buf_put(out, text);
    buf_put_u8(out, '"');
}

bool conditions_tag_read(struct marks *marks, struct bytes tag) {
    if (!conditions_tag_is(tag) || !ends_with(tag, "\"")) return false;
    struct bytes text = bytes_of(tag.data + strlen(TAG_SPACE), tag.size - strlen(TAG_SPACE) - 1), name = take(&text, "=\"");
    if (bytes_equal_text(name, "keep-until")) name = bytes_of_text("keep until");
    return conditions_read(marks, name, text);
}
