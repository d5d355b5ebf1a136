/* Cheap new stores. RocksDB writes and parses its options again for each column family that it creates, and fills 40 MB for its
   log: together a third of a short story. So only a program's first database is created; later ones start as copies of it, and no
   room is set aside. Also: what a power cut leaves of a store. */
#define _GNU_SOURCE /* fallocate64 */
#include "node/base/dir.h"
#include "tests/world/parts.h"

#include <assert.h>
#include <dirent.h>
#include <fcntl.h>
#include <rocksdb/c.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILES_MAX      16
#define FILE_BYTES_MAX (1 << 20)

/* The files of an empty database. */
static struct {
    char name[256];
    struct buf bytes;
} files[FILES_MAX];
static size_t file_count;

static bool of_database(const char *name) {
    return strcmp(name, "CURRENT") == 0 || strncmp(name, "MANIFEST-", 9) == 0 || (name[0] >= '0' && name[0] <= '9');
}

static bool has_database(const char *path) {
    DIR *folder = opendir(path);
    bool found = false;
    assert(folder);
    for (const struct dirent *entry; !found && (entry = readdir(folder));) found = of_database(entry->d_name);
    closedir(folder);
    return found;
}

static void files_keep(const char *path) {
    DIR *folder = opendir(path);
    assert(folder);
    for (const struct dirent *entry; (entry = readdir(folder));) {
        if (!of_database(entry->d_name)) continue;
        assert(file_count < FILES_MAX);
        (void)snprintf(files[file_count].name, sizeof files->name, "%s", entry->d_name);
        enum err err = dir_read(&files[file_count++].bytes, path, entry->d_name, FILE_BYTES_MAX);
        assert(err == OK);
    }
    closedir(folder);
}

static void files_put(const char *path) {
    for (size_t i = 0; i < file_count; i++) {
        enum err err = dir_write(path, files[i].name, bytes_of_buf(&files[i].bytes), 0600);
        assert(err == OK);
    }
}

rocksdb_t *__real_rocksdb_open_column_families(const rocksdb_options_t *options, const char *path, int count,
                                               const char *const *names, const rocksdb_options_t *const *family_options,
                                               rocksdb_column_family_handle_t **families, char **error);
rocksdb_t *__wrap_rocksdb_open_column_families(const rocksdb_options_t *options, const char *path, int count,
                                               const char *const *names, const rocksdb_options_t *const *family_options,
                                               rocksdb_column_family_handle_t **families, char **error);

rocksdb_t *__wrap_rocksdb_open_column_families(const rocksdb_options_t *options, const char *path, int count,
                                               const char *const *names, const rocksdb_options_t *const *family_options,
                                               rocksdb_column_family_handle_t **families, char **error) {
    bool fresh = !has_database(path);
    if (fresh) files_put(path);
    rocksdb_t *db = __real_rocksdb_open_column_families(options, path, count, names, family_options, families, error);
    if (db && fresh && file_count == 0) files_keep(path);
    return db;
}

/* Overrides the C library's function for RocksDB, under both its names, so that no space is preallocated. */
int fallocate(int fd, int mode, off_t offset, off_t size) { return fallocate64(fd, mode, offset, size); }

int fallocate64(int fd, int mode, off64_t offset, off64_t size) {
    (void)fd;
    (void)mode;
    (void)offset;
    (void)size;
    return 0;
}

/* At each start RocksDB prints its options into its own log, and parses the file that it has just written of them. No code of ours
   reads either, and they take a fifteenth of a story. These override its C++ functions; where the names differ, they are unused. */
void options_dump(const void *options, void *logger) __asm__("_ZNK7rocksdb19ColumnFamilyOptions4DumpEPNS_6LoggerE");
void options_dump(const void *, void *) {}

#ifdef __x86_64__ /* here the place for a returned Status is the first argument */
#define STATUS_BYTES 16
void *options_verify(void *status) __asm__(
    "_ZN7rocksdb20RocksDBOptionsParser28VerifyRocksDBOptionsFromFileERKNS_13ConfigOptionsERKNS_9DBOptionsERKSt6vectorINSt7__cxx11"
    "12basic_stringIcSt11char_traitsIcESaIcEEESaISD_EERKS7_INS_19ColumnFamilyOptionsESaISI_EERKSD_PNS_10FileSystemE");
void *options_verify(void *status) { return memset(status, 0, STATUS_BYTES); }
#endif

/* --- power cuts --- */

/* Finds the newest write-ahead log of the node's store. Returns its length. */
static uint64_t newest_log(const struct world_node *node, char name[static sizeof node->synced_log],
                           char path[static DIR_PATH_MAX]) {
    struct stat about;
    (void)snprintf(path, DIR_PATH_MAX, "%s/" DIR_STORE, node->dir);
    DIR *folder = opendir(path);
    assert(folder);
    name[0] = '\0';
    for (const struct dirent *entry; (entry = readdir(folder));)
        if (strstr(entry->d_name, ".log") && strcmp(entry->d_name, name) > 0)
            (void)snprintf(name, sizeof node->synced_log, "%.20s", entry->d_name);
    closedir(folder);
    (void)snprintf(path, DIR_PATH_MAX, "%s/" DIR_STORE "/%s", node->dir, name);
    return name[0] && stat(path, &about) == 0 ? (uint64_t)about.st_size : 0;
}

void stores_synced(struct world_node *node) {
    char path[DIR_PATH_MAX];
    node->synced_bytes = newest_log(node, node->synced_log, path);
}

/* Cuts the log anywhere behind its last sync; one time in four it stays whole. */
void stores_lose_unsynced(struct world_node *node) {
    char name[sizeof node->synced_log], path[DIR_PATH_MAX];
    uint64_t bytes = newest_log(node, name, path), synced = strcmp(name, node->synced_log) == 0 ? node->synced_bytes : 0;
    if (bytes <= synced || random_below(&node->world->random, 4) == 0) return;
    int failed = truncate(path, (off_t)(synced + random_below(&node->world->random, bytes - synced)));
    assert(!failed);
}
