#include "node/assess/grading.h"

#include <ctype.h>
#include <string.h>

#define GRADES_MAX 5

struct scale {
    const char *grades;
    unsigned percent[GRADES_MAX];
};

/* The Admiralty scale of information follows STIX 2.1, appendix A. The other scales are matched to it by their wording. */
static const struct {
    const char *name;
    struct scale source, information;
} schemes[] = {
    {"admiralty", {"ABCDE", {100, 90, 75, 50, 25}}, {"12345", {90, 70, 50, 30, 10}}},
    {"europol-4x4", {"ABC", {100, 90, 35}}, {"1234", {90, 70, 60, 30}}},
    {"uk-3x5x2", {"13", {100, 35}}, {"ABCE", {90, 70, 50, 10}}},
};

/* Returns the percentage that a grade stands for on this scale; 0 if the scale has no such grade. */
static unsigned percent_of(const struct scale *scale, struct bytes grade) {
    const char *found = grade.size == 1 && grade.data[0] != 0 ? strchr(scale->grades, toupper(grade.data[0])) : NULL;
    return found ? scale->percent[found - scale->grades] : 0;
}

struct grading grading_of(const struct marks *marks) {
    struct grading worst = {.source = 100};
    for (size_t i = 0; i < marks->grade_count; i++)
        for (size_t k = 0; k < countof(schemes); k++) {
            if (!bytes_equal_text(marks->grades[i].scheme, schemes[k].name)) continue;
            const unsigned source = percent_of(&schemes[k].source, marks->grades[i].source);
            const unsigned information = percent_of(&schemes[k].information, marks->grades[i].information);
            if (source > 0 && source < worst.source) worst.source = source;
            if (information > 0 && (worst.information == 0 || information < worst.information)) worst.information = information;
        }
    return worst;
}
