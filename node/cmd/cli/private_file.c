#include "node/cmd/cli/private_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

static enum outcome unwritten(const struct private_file *file) {
    int number = errno ? errno : ENOMEM;
    return command_fail(file->invocation, command_outcome(dir_err_of(number)), "%s cannot be written: %s; nothing was exported",
                        file->path, strerror(number));
}

enum outcome private_file_open(struct private_file *out, const struct invocation *invocation, const char *path) {
    *out = (struct private_file){.invocation = invocation, .path = path};
    if (strcmp(path, "-") == 0) {
        out->file = stdout;
        return OUTCOME_SUCCESS;
    }
    int size = snprintf(out->temporary, sizeof out->temporary, "%s.part", path);
    if (size < 0 || (size_t)size >= sizeof out->temporary) return command_usage(invocation, "the name of the file is too long");
    int fd = open(out->temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    out->file = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (out->file) return OUTCOME_SUCCESS;
    if (fd >= 0) close(fd);
    return unwritten(out);
}

void private_file_write(struct private_file *file, struct buf *text) {
    if (buf_result(text) != OK || fwrite(text->data, 1, text->size, file->file) != text->size) file->failed = true;
    buf_clear(text);
}

enum outcome private_file_finish(struct private_file *file, enum outcome outcome) {
    bool named = file->file && file->file != stdout;
    if (outcome == OUTCOME_SUCCESS && file->failed) outcome = unwritten(file);
    if (!named) return outcome;
    errno = 0;
    bool good = fflush(file->file) == 0 && fsync(fileno(file->file)) == 0;
    good = fclose(file->file) == 0 && good;
    if (outcome == OUTCOME_SUCCESS && !(good && rename(file->temporary, file->path) == 0)) outcome = unwritten(file);
    if (outcome != OUTCOME_SUCCESS) unlink(file->temporary);
    return outcome;
}
