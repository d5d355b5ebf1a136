#include "node/cmd/publish/grading_option.h"

#include <ctype.h>
#include <string.h>

static const struct {
    const char *name, *source, *information, *handling;
} SCHEMES[] = {
    /* the default grading scheme: its name, the grades of a source, and the grades of its information */
    {"admiralty", "ABCDEF", "123456", NULL},
    {"europol-4x4", "ABCX", "1234", NULL},
    {"uk-3x5x2", "123", "ABCDE", "PC"},
};

/* Consumes the next character and returns it if it is in `valid`; otherwise returns an empty view. */
static struct bytes letter(const char *valid, const char **at) {
    const char *found = **at ? strchr(valid, toupper((unsigned char)**at)) : NULL;
    *at += found != NULL;
    return found ? bytes_of(found, 1) : bytes_of(NULL, 0);
}

enum outcome grading_option(const struct invocation *invocation, struct marks *out) {
    const char *text = command_value(invocation, "grading"), *colon = text ? strrchr(text, ':') : NULL;
    if (!text) return OUTCOME_SUCCESS;
    for (size_t i = 0; i < countof(SCHEMES); i++) {
        size_t size = colon ? (size_t)(colon - text) : 0;
        if (colon ? strlen(SCHEMES[i].name) != size || strncmp(text, SCHEMES[i].name, size) != 0 : i > 0) continue;
        const char *at = colon ? colon + 1 : text;
        const struct bytes scheme = bytes_of_text(SCHEMES[i].name), source = letter(SCHEMES[i].source, &at);
        const struct bytes information = letter(SCHEMES[i].information, &at);
        const struct bytes handling = SCHEMES[i].handling && *at ? letter(SCHEMES[i].handling, &at) : bytes_of(NULL, 0);
        if (*at || source.size == 0 || information.size == 0) break;
        out->grades[out->grade_count++] = (struct marks_grade){scheme, source, information};
        if (handling.size > 0)
            out->grades[out->grade_count++] =
                (struct marks_grade){.scheme = bytes_of_text(GRADING_3X5X2_HANDLING), .source = handling};
        return OUTCOME_SUCCESS;
    }
    return command_usage(invocation, "--grading %s: write B2 (Admiralty), europol-4x4:A1 (A, B, C, X and 1 to 4) or uk-3x5x2:1AP",
                         text);
}
