#include "node/formats/markings/marklabel.h"

#include "node/formats/markings/conditions.h"

#include <string.h>

/* The value of a machine tag such as scheme:predicate="value"; empty if the tag does not begin with `head`. */
static struct bytes tag_value(struct bytes label, const char *head) {
    size_t size = strlen(head);
    if (label.size < size + 2 || memcmp(label.data, head, size) != 0 || label.data[label.size - 1] != '"') return bytes_of(NULL, 0);
    return bytes_of(label.data + size, label.size - size - 1);
}

static struct marks_grade *admiralty(struct marks *marks) {
    static const char scheme[] = "admiralty";
    for (size_t i = 0; i < marks->grade_count; i++)
        if (bytes_equal_text(marks->grades[i].scheme, scheme)) return &marks->grades[i];
    if (marks->grade_count == MARKS_GRADES_MAX) return NULL;
    marks->grades[marks->grade_count] = (struct marks_grade){.scheme = bytes_of_text(scheme)};
    return &marks->grades[marks->grade_count++];
}

/* Sets the Admiralty grade of the source, or else of the information; false if `value` is not one of the characters in `valid`.
   MISP's taxonomy writes grades in lower case, and they are stored in capitals. */
static bool grade_set(struct marks *marks, struct bytes value, const char *valid, bool source) {
    static const char letters[] = "ABCDEF123456";
    const char *found = value.size == 1 ? strchr(valid, value.data[0]) : NULL;
    struct marks_grade *grade = found && *found ? admiralty(marks) : NULL;
    if (!grade) return false;
    const char *letter = strchr(letters, *found >= 'a' ? *found - ('a' - 'A') : *found);
    *(source ? &grade->source : &grade->information) = bytes_of(letter, 1);
    return true;
}

enum scheme_said marklabel_read(struct bytes label, struct marks *marks, enum tlp *tlp) {
    if (conditions_tag_is(label)) return conditions_tag_read(marks, label) ? SCHEME_GOOD : SCHEME_UNKNOWN;
    if (label.size > 0 && label.data[0] == 'a') {
        struct bytes value = tag_value(label, "admiralty-scale:source-reliability=\"");
        if (value.size > 0) return grade_set(marks, value, "abcdefABCDEF", true) ? SCHEME_GOOD : SCHEME_UNKNOWN;
        value = tag_value(label, "admiralty-scale:information-credibility=\"");
        if (value.size > 0) return grade_set(marks, value, "123456", false) ? SCHEME_GOOD : SCHEME_UNKNOWN;
    }
    return scheme_tag(label, marks, tlp);
}
