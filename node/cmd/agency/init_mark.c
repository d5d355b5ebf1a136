#include "node/cmd/agency/init_mark.h"

#include "node/base/dir.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

static bool is_there(const char *dir, const char *name) {
    char path[DIR_PATH_MAX];
    return dir_path(path, dir, name) != OK || access(path, F_OK) == 0 || errno != ENOENT;
}

/* Is `name` the temporary file ".FILE.XXXXXX" that dir_create makes for this file? */
static bool is_temporary(const char *name, const char *file) {
    const size_t size = strlen(file);
    return name[0] == '.' && strncmp(name + 1, file, size) == 0 && strlen(name + 1 + size) == strlen(".XXXXXX");
}

static bool init_writes(const char *name) {
    static const char *const made[] = {DIR_CARD, DIR_NODE_SIGNING, DIR_NODE_KEY, DIR_OPS_KEY, DIR_ROOT_KEY, DIR_ROOT_NEXT};
    for (size_t i = 0; i < countof(made); i++)
        if (strcmp(name, made[i]) == 0 || is_temporary(name, made[i])) return true;
    return is_temporary(name, DIR_CONFIG);
}

void init_files_remove(const char *dir) {
    DIR *folder = opendir(dir);
    if (!folder) return;
    for (const struct dirent *entry; (entry = readdir(folder));)
        if (init_writes(entry->d_name)) (void)unlinkat(dirfd(folder), entry->d_name, 0);
    (void)unlinkat(dirfd(folder), DIR_TRUST, AT_REMOVEDIR); /* removes the trust folder only if it is empty */
    (void)fsync(dirfd(folder));
    closedir(folder);
}

enum err init_mark_recover(const char *dir) {
    char path[DIR_PATH_MAX];
    const int fd = dir_path(path, dir, DIR_INIT) == OK ? open(path, O_RDWR | O_CLOEXEC) : -1;
    if (fd < 0) return OK;
    if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return ERR_BUSY;
    }
    const bool finished = is_there(dir, DIR_STORE) || (is_there(dir, DIR_CARD) && is_there(dir, DIR_CONFIG));
    if (!finished) init_files_remove(dir);
    init_mark_remove(fd, dir);
    return OK;
}

enum err init_mark_set(int *fd, const char *dir) {
    char path[DIR_PATH_MAX];
    const enum err err = dir_path(path, dir, DIR_INIT);
    *fd = err == OK ? open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
    if (*fd < 0) return err == OK ? dir_err_of(errno) : err;
    if (flock(*fd, LOCK_EX | LOCK_NB) == 0) return OK;
    close(*fd);
    *fd = -1;
    return ERR_EXISTS;
}

void init_mark_remove(int fd, const char *dir) {
    if (fd < 0) return;
    /* A failure to remove the marker file is harmless: the next `comity init` sees that the node is complete, and keeps its
       files. */
    const enum err err = dir_remove(dir, DIR_INIT);
    (void)err;
    close(fd);
}
