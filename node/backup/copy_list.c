#include "node/backup/copy_list.h"

#include "node/backup/snapshot.h"
#include "node/base/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static enum err file_add(struct buf *list, const char *path, const char *name, uint64_t bytes) {
    uint8_t hash[HASH_BYTES] = {0};
    const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0) return dir_err_of(errno);
    const enum err err = piece_pass(hash, fd, 0, bytes, -1, NULL);
    close(fd);
    buf_put_raw(list, name, strlen(name) + 1);
    buf_put_raw(list, hash, sizeof hash);
    return err;
}

/* Some desktops leave hidden files on a stick, and no node reads those. */
static bool is_listed(const char *name, int depth) {
    return name[0] != '.' && (depth > 0 || (strcmp(name, DIR_STORE) != 0 && strncmp(name, "comity-backup", 13) != 0));
}

static int name_order(const struct dirent **one, const struct dirent **other) { return strcmp((*one)->d_name, (*other)->d_name); }

/* Names are taken from byte `base` of their paths on. */
static enum err folder_add(struct buf *list, const char *folder, size_t base, int depth) {
    char path[DIR_PATH_MAX];
    struct dirent **entries = NULL;
    struct stat facts;
    if (depth > FOLDER_DEPTH_MAX + 1) return ERR_LIMIT;
    const int count = scandir(folder, &entries, NULL, name_order);
    enum err err = count < 0 ? dir_err_of(errno) : OK;
    for (int i = 0; err == OK && i < count; i++) {
        if (!is_listed(entries[i]->d_name, depth)) continue;
        err = dir_path(path, folder, entries[i]->d_name);
        if (err != OK) break;
        if (lstat(path, &facts) != 0)
            err = dir_err_of(errno);
        else if (S_ISDIR(facts.st_mode))
            err = folder_add(list, path, base, depth + 1);
        else
            err = file_add(list, path, path + base, (uint64_t)facts.st_size);
    }
    for (int i = 0; i < count; i++) free(entries[i]);
    free(entries);
    return err;
}

enum err copy_list_digest(uint8_t out[static HASH_BYTES], const char *files, const char *copy) {
    char store[DIR_PATH_MAX];
    SCOPED struct buf list = {0};
    enum err err = folder_add(&list, files, strlen(files), 0);
    if (err == OK) err = dir_path(store, copy, DIR_STORE);
    if (err == OK && access(store, F_OK) == 0) err = folder_add(&list, store, strlen(copy), 1);
    if (err == OK) err = buf_result(&list);
    hash_of(out, "comity-copy-list", bytes_of_buf(&list), bytes_of(NULL, 0));
    return err;
}

enum err copy_list_seal_write(const char *copy, const struct backup_seal *seal) {
    uint8_t digest[HASH_BYTES];
    if (!seal->on) return OK;
    const enum err err = copy_list_digest(digest, copy, copy);
    if (err != OK) return err;
    const struct backup_list_seal made = backup_list_seal_make(seal, digest);
    return dir_write(copy, COPY_LIST_SEAL, bytes_of(made.bytes, sizeof made.bytes), 0600);
}

void copy_list_seal_read(struct backup_list_seal *out, const char *copy) {
    SCOPED struct buf file = {0};
    out->set = dir_read(&file, copy, COPY_LIST_SEAL, sizeof out->bytes) == OK && file.size == sizeof out->bytes;
    if (out->set) memcpy(out->bytes, file.data, sizeof out->bytes);
}
