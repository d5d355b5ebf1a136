#define _GNU_SOURCE /* statx */
#include "node/backup/disks.h"

#include "node/base/dir.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define LAYERS_MAX 4 /* such as a volume in an encrypted partition */

static bool is_within(const char *path, const char *folder) {
    const size_t size = strlen(folder);
    return strncmp(path, folder, size) == 0 && (path[size] == 0 || path[size] == '/');
}

/* True also if the kernel does not say. */
static bool is_mounted(const char *path) {
    struct statx facts;
    if (statx(AT_FDCWD, path, 0, STATX_TYPE, &facts) != 0) return true;
    return !(facts.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT) || (facts.stx_attributes & STATX_ATTR_MOUNT_ROOT);
}

bool disks_unmounted(const char *folder, const char *table) {
    char path[PATH_MAX];
    bool unmounted = false;
    FILE *file = realpath(folder, path) ? setmntent(table, "re") : NULL;
    for (struct mntent *row; file && !unmounted && (row = getmntent(file));) {
        for (size_t size = strlen(row->mnt_dir); size > 1 && row->mnt_dir[size - 1] == '/';) row->mnt_dir[--size] = 0;
        unmounted = is_within(path, row->mnt_dir) && !is_mounted(row->mnt_dir);
    }
    if (file) endmntent(file);
    return unmounted;
}

/* Replaces a device's folder in /sys by that of the one device below it. False: it has none, or several, as a mirror has. */
static bool below(char device[static PATH_MAX]) {
    char path[DIR_PATH_MAX], only[DIR_PATH_MAX] = "";
    size_t count = 0;
    DIR *listing = dir_path(path, device, "slaves") == OK ? opendir(path) : NULL;
    for (const struct dirent *entry; listing && (entry = readdir(listing));)
        if (entry->d_name[0] != '.' && dir_path(only, path, entry->d_name) == OK) count++;
    if (listing) closedir(listing);
    return count == 1 && realpath(only, device);
}

static bool disk_of(char out[static PATH_MAX], dev_t device) {
    char path[DIR_PATH_MAX];
    (void)snprintf(path, sizeof path, "/sys/dev/block/%u:%u", major(device), minor(device));
    if (!realpath(path, out)) return false;
    for (int layer = 0; layer < LAYERS_MAX && below(out);) layer++;
    if (dir_path(path, out, "partition") == OK && access(path, F_OK) == 0) *strrchr(out, '/') = 0;
    return true;
}

bool disks_same(const char *one, const char *other) {
    char disks[2][PATH_MAX];
    struct stat facts[2];
    if (stat(one, &facts[0]) != 0 || stat(other, &facts[1]) != 0) return false;
    if (facts[0].st_dev == facts[1].st_dev) return true;
    return disk_of(disks[0], facts[0].st_dev) && disk_of(disks[1], facts[1].st_dev) && strcmp(disks[0], disks[1]) == 0;
}
