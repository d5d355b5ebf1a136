#include "node/cmd/cli/overview.h"

#include <string.h>

#define COLUMNS      100
#define NAME_COLUMNS 16

/* The sections of `comity --help`: each one's heading, and its first command in the table of commands. */
static const struct group {
    const char *title, *first;
} groups[] = {
    {"Set up a node", "init"},
    {"Partners", "invite"},
    {"Publish and recall", "publish"},
    {"Look up and assess", "search"},
    {"Work with other agencies", "case"},
    {"Feed tools", "feed"},
    {"Policy and audit", "policy"},
    {"Operate", "status"},
};

/* Prints one command's name and summary in the overview. A long summary continues on further lines, in the same column. */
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
    for (; *table; table++) {
        for (size_t i = 0; i < sizeof groups / sizeof *groups; i++)
            if (strcmp(groups[i].first, (*table)->name) == 0) fprintf(out, "%s%s\n", i > 0 ? "\n" : "", groups[i].title);
        row_print(out, (*table)->name, (*table)->summary);
    }
    row_print(out, "help",
              "explain a command, or find the command for a task: comity help wanted person; all tasks: comity help steps");
    fprintf(out, "\n"
                 "The node's directory DIR is --dir, else $COMITY_DIR, else /var/lib/comity (for root and for users\n"
                 "who may write there) or ~/.local/share/comity. Exit codes: 0 success, 1 not found, 2 usage,\n"
                 "3 refused (some or all), 4 not running, 5 internal.\n");
}
