#include "node/cmd/publish/input_format.h"

#include <string.h>

enum outcome input_format(const struct invocation *invocation, enum intake_format *out) {
    const char *name = command_value(invocation, "format");
    *out = INTAKE_AUTO;
    if (!name || strcmp(name, "auto") == 0) return OUTCOME_SUCCESS;
    for (int format = INTAKE_STIX; format <= INTAKE_FORMAT_LAST; format++) {
        *out = (enum intake_format)format;
        if (strcmp(name, intake_format_name(*out)) == 0) return OUTCOME_SUCCESS;
    }
    return command_usage(invocation,
                         "--format %s: unknown; valid values: stix, misp, list, csv, yara, sigma, suricata, csaf and auto", name);
}

void input_format_prose(struct buf *out, enum intake_format format) {
    if (format == INTAKE_LIST || format == INTAKE_CSV)
        buf_put_text(out, "If it is a report and not a list, `comity extract` extracts its indicators.\n");
}

void input_format_note(const struct invocation *invocation, const struct intake_place *place, const char *text) {
    char line[INTAKE_LINE_BYTES];
    command_fail(invocation, OUTCOME_SUCCESS, "note: %s: %s", intake_line_text(line, place), text);
}
