#define _GNU_SOURCE /* sync_file_range */
#include "node/base/outfile.h"

#include "node/base/folder.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define BEGIN_BYTES (8u << 20)

static enum err create(struct outfile *file, const char *path, const char *temporary, mode_t mode) {
    const int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
    int size = snprintf(file->path, sizeof file->path, "%s", path);
    if (size < 0 || (size_t)size >= sizeof file->path) return ERR_TOO_BIG;
    size = temporary ? snprintf(file->temporary, sizeof file->temporary, "%s", temporary)
                     : snprintf(file->temporary, sizeof file->temporary, "%s.tmp-%ld", file->path, (long)getpid());
    if (size < 0 || (size_t)size >= sizeof file->temporary) return ERR_TOO_BIG;
    file->written = file->begun = file->too_open = 0;
    file->fd = open(file->temporary, flags, mode);
    /* What a killed process has left there would keep its mode. */
    if (file->fd < 0 && errno == EEXIST && unlink(file->temporary) == 0) file->fd = open(file->temporary, flags, mode);
    return file->fd >= 0 ? OK : dir_err_of(errno);
}

enum err outfile_open_path(struct outfile *file, const char *path) { return create(file, path, NULL, outfile_mode(TLP_NONE)); }

enum err outfile_open_as(struct outfile *file, const char *path, const char *temporary, mode_t mode) {
    const mode_t wanted = mode & 0777;
    struct stat facts;
    enum err err = create(file, path, temporary, wanted);
    if (err != OK) return err;
    bool known = fstat(file->fd, &facts) == 0;
    /* A mask of the process or the share gave another mode. A share may refuse the change, or ignore it: the result counts. */
    if (known && (facts.st_mode & 0777) != wanted && fchmod(file->fd, wanted) == 0) known = fstat(file->fd, &facts) == 0;
    if (known && outfile_more_open(facts.st_mode, wanted)) file->too_open = facts.st_mode & 0777;
    err = !known ? dir_err_of(errno) : file->too_open != 0 && (mode & OUTFILE_ANY_MODE) == 0 ? ERR_DENIED : OK;
    if (err != OK) outfile_drop(file);
    return err;
}

enum err outfile_open(struct outfile *file, const char *folder, const char *name) {
    char path[DIR_PATH_MAX];
    if (mkdir(folder, 0755) != 0 && errno != EEXIST) return dir_err_of(errno);
    enum err err = dir_path(path, folder, name);
    return err == OK ? outfile_open_path(file, path) : err;
}

enum err outfile_write(struct outfile *file, struct bytes text) {
    const enum err err = dir_fd_write(file->fd, text);
    if (err != OK) return err;
    file->written += text.size;
    /* The disk begins with a large file while more of it is made, not when it is synced; whether it does is not asked. */
    if (file->written - file->begun >= BEGIN_BYTES) {
        (void)sync_file_range(file->fd, (off_t)file->begun, (off_t)(file->written - file->begun), SYNC_FILE_RANGE_WRITE);
        file->begun = file->written;
    }
    return OK;
}

void outfile_label(const struct outfile *file, enum tlp label) {
    const mode_t mask = umask(0077); /* it can only be read by setting it */
    (void)umask(mask);
    if (file->fd >= 0) (void)fchmod(file->fd, outfile_mode(label) & ~mask);
}

/* link() refuses a name that is taken, where rename() would replace it. Returns an errno value. */
static int name_take(const struct outfile *file) {
    struct stat facts;
    if (link(file->temporary, file->path) == 0) return 0;
    if (errno != EPERM && errno != EOPNOTSUPP && errno != ENOSYS) return errno;
    if (lstat(file->path, &facts) == 0) return EEXIST;
    return errno == ENOENT && rename(file->temporary, file->path) == 0 ? 0 : errno;
}

static enum err place(struct outfile *file, bool replace) {
    char folder[DIR_PATH_MAX];
    if (file->fd < 0) return OK;
    int failed = fsync(file->fd) == 0 ? 0 : errno;
    /* Before the renaming: a file server may report a failed write only now, and may not rename an open file. */
    if (close(file->fd) != 0 && failed == 0) failed = errno;
    file->fd = -1;
    if (failed == 0) failed = !replace ? name_take(file) : rename(file->temporary, file->path) == 0 ? 0 : errno;
    if (failed != 0 || !replace) unlink(file->temporary);
    memcpy(folder, file->path, sizeof folder);
    return failed == 0 ? folder_sync(dirname(folder)) : dir_err_of(failed);
}

enum err outfile_place(struct outfile *file) { return place(file, true); }

enum err outfile_place_new(struct outfile *file) { return place(file, false); }

void outfile_drop(struct outfile *file) {
    if (file->fd < 0) return;
    close(file->fd);
    file->fd = -1;
    unlink(file->temporary);
}

void outfile_problem(char *why, size_t why_bytes, const char *where, enum err err, mode_t too_open) {
    if (err == ERR_DENIED && too_open != 0)
        snprintf(why, why_bytes,
                 "the folder gives files the mode %04o, which is more open than the hook's. Mount it with another mode, or give "
                 "the hook \"mode: any\". %.140s is not written",
                 (unsigned)too_open, where);
    else
        snprintf(why, why_bytes, "%.190s cannot be written: %s%s", where, err_text(err),
                 err == ERR_DENIED ? "; the folder must belong to the node's user, and be listed in the service's ReadWritePaths="
                                   : "");
}
