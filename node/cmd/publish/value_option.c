#define _GNU_SOURCE /* memfd_create */
#include "node/cmd/publish/value_option.h"

#include "node/base/dir.h"

#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static enum err input_replace(struct bytes lines) {
    const int fd = memfd_create("values", 0);
    enum err err = fd < 0 ? dir_err_of(errno) : dir_fd_write(fd, lines);
    if (err == OK && (lseek(fd, 0, SEEK_SET) != 0 || dup2(fd, STDIN_FILENO) < 0)) err = dir_err_of(errno);
    if (fd > STDIN_FILENO) close(fd);
    return err;
}

enum outcome value_option_run(const struct invocation *invocation, enum outcome (*run)(const struct invocation *)) {
    static const char *const for_files[] = {"file", "follow", "format", "misp-feed", "again-to", "again-forked"};
    char dash[] = "-", *arguments[] = {dash, NULL};
    const char *value;
    if (!command_has(invocation, "value")) return run(invocation);
    if (invocation->argument_count > 0)
        return command_usage(invocation,
                             "unexpected '%s': give a FILE or --value, not both. Repeat --value for each value, and put commas "
                             "between recipients: --to NAME,NAME",
                             invocation->arguments[0]);
    for (size_t i = 0; i < countof(for_files); i++)
        if (command_has(invocation, for_files[i])) return command_usage(invocation, "--%s does not go with --value", for_files[i]);
    for (size_t i = 0; (value = command_value_at(invocation, "value", i)); i++)
        if (!*value || *value == '#' || strpbrk(value, "\r\n")) return command_usage(invocation, "--value takes one value");
    struct buf lines = {0};
    for (size_t i = 0; (value = command_value_at(invocation, "value", i)); i++) buf_put_format(&lines, "%s\n", value);
    const enum err err = lines.failed ? ERR_MEMORY : input_replace(bytes_of_buf(&lines));
    buf_free(&lines);
    if (err != OK) return command_fail(invocation, OUTCOME_INTERNAL, "--value: %s", err_text(err));
    struct invocation listed = *invocation;
    listed.arguments = arguments;
    listed.argument_count = 1;
    for (size_t i = 0; invocation->command->options[i].name; i++)
        if (strcmp(invocation->command->options[i].name, "format") == 0) listed.values[i] = "list";
    return run(&listed);
}
