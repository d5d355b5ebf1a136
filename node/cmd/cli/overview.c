#include "node/cmd/cli/overview.h"

#include "node/cmd/cli/command_help.h"

#include <string.h>

#define NAME_COLUMNS 16

/* The sections of `comity help --all`: each one's heading, and its first command in the table of commands. */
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

static const char *const first_week[] = {"init",   "run",   "invite", "join",  "publish", "recall",
                                         "search", "match", "export", "token", "user",    "status"};

static void row_print(FILE *out, const char *name, const char *summary) {
    fprintf(out, "  %-*s", NAME_COLUMNS - 2, name);
    help_wrap(out, bytes_of_text(summary), NAME_COLUMNS, NAME_COLUMNS);
}

void overview_first(FILE *out, const struct command *const *table) {
    fprintf(out, "Comity shares threat indicators between agencies without a hub. Only named\n"
                 "recipients can read them. To start, make a node with `init` and `run` (as a\n"
                 "service: `comity-setup`), and `invite` a partner.\n\n"
                 "Usage: comity COMMAND [--dir DIR] [OPTIONS] [ARGUMENTS]\n\nCommands:\n");
    for (; *table; table++)
        for (size_t i = 0; i < countof(first_week); i++)
            if (strcmp(first_week[i], (*table)->name) == 0) row_print(out, (*table)->name, (*table)->summary);
    fprintf(out, "\n"
                 "comity inbox             what waits for you, each with its next step\n"
                 "comity help --all        all commands, the node's directory, and exit codes\n"
                 "comity help COMMAND      one command, with examples\n"
                 "comity help WORDS        the command for a task: comity help firewall\n"
                 "comity help node         further nodes, certificates and the passphrase\n"
                 "comity help police       cases, wanted persons and hit/no-hit\n");
}

void overview_print(FILE *out, const struct command *const *table) {
    fprintf(out, "Usage: comity COMMAND [--dir DIR] [OPTIONS] [ARGUMENTS]\n\nCommands:\n");
    for (; *table; table++) {
        for (size_t i = 0; i < countof(groups); i++)
            if (strcmp(groups[i].first, (*table)->name) == 0) fprintf(out, "%s%s\n", i > 0 ? "\n" : "", groups[i].title);
        row_print(out, (*table)->name, (*table)->summary);
    }
    row_print(out, "help",
              "explain a command, or find the command for a task: comity help wanted person; all tasks: comity help steps");
    fprintf(out, "\n");
    help_wrap(out,
              bytes_of_text("The node's directory DIR is --dir, else $COMITY_DIR, else /var/lib/comity (for root and for users "
                            "who may write there) or ~/.local/share/comity."),
              0, 0);
    help_wrap(out,
              bytes_of_text("Exit codes: 0 success, 1 not found, 2 usage, 3 refused (some or all), 4 not running, 5 internal."), 0,
              0);
}
