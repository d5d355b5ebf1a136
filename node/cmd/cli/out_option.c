#include "node/cmd/cli/out_option.h"

#include "node/base/outfile.h"
#include "node/cmd/cli/terminal.h"

#include <assert.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define ARGUMENTS_MAX 4

static enum outcome printed(const struct invocation *invocation, out_run *run, enum tlp label) {
    const char *path = command_value(invocation, "out");
    struct outfile file = {.fd = -1};
    struct stat facts;
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!path || strcmp(path, "-") == 0) return run(invocation);
    if (stat(path, &facts) == 0 && !S_ISREG(facts.st_mode)) return command_usage(invocation, "--out %s: name a plain file", path);
    enum err err = outfile_open_path(&file, path);
    outfile_label(&file, label);
    if (err == OK && dup2(file.fd, STDOUT_FILENO) < 0) err = ERR_IO;
    if (err == OK) {
        terminal_begin(invocation->json);
        outcome = run(invocation);
        command_flush();
    }
    if (err == OK && outcome == OUTCOME_SUCCESS) err = outfile_place(&file);
    outfile_drop(&file);
    return err == OK ? outcome : command_fail(invocation, command_outcome(err), "%s cannot be written: %s", path, err_text(err));
}

enum outcome out_printed(const struct invocation *invocation, out_run *run) { return printed(invocation, run, TLP_NONE); }

enum outcome out_printed_public(const struct invocation *invocation, out_run *run) { return printed(invocation, run, TLP_CLEAR); }

enum outcome out_as_argument(const struct invocation *invocation, size_t index, bool needed, out_run *run) {
    const char *path = command_value(invocation, "out");
    const bool named = invocation->argument_count > index;
    char *arguments[ARGUMENTS_MAX] = {0}, copy[DIR_PATH_MAX];
    if (path && named) return command_usage(invocation, "name the file once: as FILE, or with --out");
    if (!path)
        return named || !needed ? run(invocation) : command_usage(invocation, "the file is missing: give FILE or --out FILE");
    if (strlen(path) >= sizeof copy) return command_usage(invocation, "--out: the name of the file is too long");
    assert(index == invocation->argument_count && index < ARGUMENTS_MAX);
    struct invocation whole = *invocation;
    memcpy(arguments, invocation->arguments, index * sizeof *arguments);
    arguments[index] = memcpy(copy, path, strlen(path) + 1);
    whole.arguments = arguments;
    whole.argument_count++;
    return run(&whole);
}
