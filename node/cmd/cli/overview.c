#include "node/cmd/cli/overview.h"

#include <string.h>

#define COLUMNS      100
#define NAME_COLUMNS 16

/* Each name has a space on both sides. A command that no group names goes into the last group. */
static const struct group {
    const char *title, *names;
} groups[] = {
    {"Set up a node", " init run card check-config version "},
    {"Partners", " invite join introduce trust peers verify "},
    {"Publish and recall", " publish extract lint recall "},
    {"Look up and assess", " search get related today match observed source why "},
    {"Work with other agencies", " group agreement request alert sighting permission share "},
    {"Feed tools", " feed export subscription hook token client never-block held "},
    {"Policy and audit", " policy ledger evidence user grant "},
    {"Operate", ""},
};
#define GROUP_COUNT (sizeof groups / sizeof *groups)

static size_t group_of(const struct command *command) {
    char name[NAME_COLUMNS + 3];
    size_t group = 0;
    snprintf(name, sizeof name, " %s ", command->name);
    while (group + 1 < GROUP_COUNT && !strstr(groups[group].names, name)) group++;
    return group;
}

/* A long summary wraps, indented to its own start. */
static void row_print(FILE *out, const char *name, const char *summary) {
    for (; *summary; name = "") {
        size_t size = strlen(summary);
        if (size > COLUMNS - NAME_COLUMNS) size = COLUMNS - NAME_COLUMNS;
        while (size > 1 && summary[size] != 0 && summary[size] != ' ') size--;
        fprintf(out, "  %-*s%.*s\n", NAME_COLUMNS - 2, name, (int)size, summary);
        summary += size + (summary[size] == ' ');
    }
}

void overview_print(FILE *out, const struct command *const *table) {
    fprintf(out, "Usage: comity COMMAND [--dir DIR] [OPTIONS] [ARGUMENTS]\n\nCommands:\n");
    for (size_t group = 0; group < GROUP_COUNT; group++) {
        fprintf(out, "%s%s\n", group > 0 ? "\n" : "", groups[group].title);
        for (const struct command *const *command = table; *command; command++)
            if (group_of(*command) == group) row_print(out, (*command)->name, (*command)->summary);
    }
    row_print(out, "help",
              "explain a command, or find the command for a task: comity help wanted person; all tasks: comity help steps");
    fprintf(out, "\n"
                 "The node's directory DIR is --dir, else $COMITY_DIR, else /var/lib/comity (for root and for users\n"
                 "who may write there) or ~/.local/share/comity. Exit codes: 0 success, 1 not found, 2 usage,\n"
                 "3 refused (some or all), 4 not running, 5 internal.\n");
}
