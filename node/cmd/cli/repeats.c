#include "node/cmd/cli/repeats.h"

#include "gossip/records/label.h"

#include <string.h>

static const char *const limiting[] = {
    /* labels and handling */
    "tlp", "tlp-max", "pap", "level", "caveat", "handling", "handling-text", "purpose", "legal-basis",
    /* recipients */
    "to", "edition", "again-to", "copy", "for", "publish-to", "releasable-to", "introduce", "sightings",
    /* what somebody may see or do */
    "collections", "groups", "subscription", "filter", "exit", "history", "role", "admins", "threshold", "certificate",
    /* for how long */
    "starts", "until", "valid-for", "retain-until"};

static bool limits(const struct command_option *option) {
    if (strcmp(option->argument, "TOOL") == 0) return false; /* `token add --for` only chooses what is printed */
    for (size_t i = 0; i < countof(limiting); i++)
        if (strcmp(option->name, limiting[i]) == 0) return true;
    return false;
}

static bool same_label(const struct command_option *option, const char *earlier, const char *later) {
    enum tlp one, other;
    return strcmp(option->argument, "LABEL") == 0 && tlp_parse(&one, bytes_of_text(earlier)) &&
           tlp_parse(&other, bytes_of_text(later)) && one == other;
}

bool repeats_conflict(const struct command_option *option, const char *earlier, const char *later) {
    return limits(option) && strcmp(earlier, later) != 0 && !same_label(option, earlier, later);
}
