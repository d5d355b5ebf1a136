/* saving: the files of a node become pieces. */
#include "node/backup/saving.h"

#include "crypto/secret.h"
#include "node/base/folder.h"
#include "node/base/texts.h"
#include "node/engine/operation/backups/backup.h"
#include "node/engine/operation/backups/own_files.h"
#include "node/identity/root_file.h"
#include "node/store/inspection.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

/* A write-ahead log only grows, so all its pieces but the last stay the same. */
#define LOG_PIECE_BYTES ((uint64_t)512 * 1024)
#define UNFINISHED      "unfinished"
#define FOLDER_TRIES    3

static uint64_t stamp_of(const char *path, const struct stat *facts) {
    const bool once =
        text_ends(path, TABLE_SUFFIX) || text_ends(path, BLOB_SUFFIX) || strncmp(path, DIR_OBSERVED "/", sizeof DIR_OBSERVED) == 0;
    return once ? backup_stamp(facts) : 0;
}

/* A piece that was written to since the last backup began is read again. */
static bool piece_there(const struct saving *saving, const struct piece *piece) {
    char path[DIR_PATH_MAX];
    uint8_t hash[HASH_BYTES];
    struct stat facts;
    if (piece_locate(path, saving->subfolder, piece) != OK || stat(path, &facts) != 0 || (uint64_t)facts.st_size != piece->bytes)
        return false;
    if (!saving->rereads && (uint64_t)facts.st_mtime < saving->before.time_ms / 1000) return true;
    const int in = open(path, O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
    if (in < 0) return false;
    const bool sound =
        piece_pass(hash, in, 0, piece->bytes, -1, &saving->pulse) == OK && memcmp(hash, piece->hash, HASH_BYTES) == 0;
    close(in);
    return sound;
}

static int path_order(const void *one, const void *other) {
    return strcmp(((const struct piece *)one)->path, ((const struct piece *)other)->path);
}

struct copying {
    struct saving *saving;
    struct backup_seal seal;
    struct snapshot known;     /* the pieces of `before` that have a stamp, by path */
    struct snapshot unchanged; /* those of them that are in `now` too, by path once the store is done */
};

static const struct piece *piece_find(const struct snapshot *sorted, const struct piece *key) {
    return sorted->count > 0 ? bsearch(key, sorted->pieces, sorted->count, sizeof *key, path_order) : NULL;
}

static void pieces_sort(struct snapshot *snapshot) {
    if (snapshot->count > 0) qsort(snapshot->pieces, snapshot->count, sizeof *snapshot->pieces, path_order);
}

/* --- one file --- */

/* What goes into the backup: an open file, or its sealed form if that is not empty. */
struct original {
    int fd;
    struct buf sealed;
};

/* As piece_pass. */
static enum err original_pass(uint8_t hash[static HASH_BYTES], const struct original *in, uint64_t offset, uint64_t bytes, int out,
                              const struct pulse *pulse) {
    if (in->sealed.size == 0) return piece_pass(hash, in->fd, offset, bytes, out, pulse);
    crypto_generichash(hash, HASH_BYTES, in->sealed.data + offset, bytes, NULL, 0);
    return out >= 0 ? dir_fd_write(out, bytes_of(in->sealed.data + offset, bytes)) : OK;
}

/* A piece gets its name only when it was read back from the medium. */
static bool piece_copy(struct saving *saving, const struct piece *piece, const struct original *in, uint64_t offset) {
    char path[DIR_PATH_MAX], made[DIR_PATH_MAX];
    uint8_t hash[HASH_BYTES];
    enum err err = piece_locate(path, saving->subfolder, piece);
    if (err == OK) err = dir_path(made, saving->subfolder, SNAPSHOT_PIECES "/" UNFINISHED);
    if (err != OK) return saving_failed(saving, saving->subfolder, err);
    const int out = open(made, O_RDWR | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (out < 0) return saving_failed(saving, made, dir_err_of(errno));
    err = original_pass(hash, in, offset, piece->bytes, out, &saving->pulse);
    if (err == OK && fsync(out) != 0) err = dir_err_of(errno);
    (void)posix_fadvise(out, 0, 0, POSIX_FADV_DONTNEED);
    if (err == OK) err = piece_pass(hash, out, 0, piece->bytes, -1, &saving->pulse);
    (void)posix_fadvise(out, 0, 0, POSIX_FADV_DONTNEED);
    if (close(out) != 0 && err == OK) err = dir_err_of(errno);
    if (err == OK && memcmp(hash, piece->hash, HASH_BYTES) != 0)
        return saving_problem(saving, BACKUP_FAILED, bytes_of_text("a copy differs from its original"));
    if (err == OK && rename(made, path) != 0) err = dir_err_of(errno);
    saving->report.bytes_copied += piece->bytes;
    return err == OK || saving_failed(saving, made, err);
}

static bool pieces_save(struct saving *saving, struct piece *piece, const struct original *in, uint64_t bytes) {
    const uint64_t each = text_ends(piece->path, LOG_SUFFIX) ? LOG_PIECE_BYTES : UINT64_MAX;
    uint64_t offset = 0;
    do {
        piece->bytes = MIN(each, bytes - offset);
        enum err err = original_pass(piece->hash, in, offset, piece->bytes, -1, &saving->pulse);
        if (err == OK && !piece_there(saving, piece) && !piece_copy(saving, piece, in, offset)) return false;
        if (err == OK) err = snapshot_add(&saving->now, piece);
        if (err != OK) return saving_failed(saving, piece->path, err);
        offset += piece->bytes;
    } while (offset < bytes);
    return true;
}

/* Saves BASE/PATH as PATH. ERR_NOT_FOUND is not noted in the report; any other error is. */
static enum err file_save(struct copying *copying, const char *base, const char *path) {
    struct saving *saving = copying->saving;
    struct piece piece = {0};
    struct stat facts;
    char whole[DIR_PATH_MAX];
    enum err err = piece_path_valid(bytes_of_text(path)) ? dir_path(whole, base, path) : ERR_FORMAT;
    /* An operator may link a file of settings. In the folders the engine could make links. */
    const int in = err == OK ? open(whole, O_RDONLY | O_NONBLOCK | O_CLOEXEC | (strchr(path, '/') ? O_NOFOLLOW : 0)) : -1;
    if (in < 0 || fstat(in, &facts) != 0) {
        if (err == OK) err = dir_err_of(errno);
        if (in >= 0) close(in);
        if (err != ERR_NOT_FOUND) saving_failed(saving, path, err);
        return err;
    }
    (void)snprintf(piece.path, sizeof piece.path, "%s", path);
    piece.stamp = stamp_of(path, &facts);
    const struct piece *known = piece_find(&copying->known, &piece);
    saving->pulse.beat(saving->pulse.context);
    if (known && known->stamp == piece.stamp && piece_there(saving, known)) {
        err = snapshot_add(&saving->now, known);
        if (err == OK) err = snapshot_add(&copying->unchanged, known);
    } else if (S_ISREG(facts.st_mode)) {
        struct original original = {.fd = in};
        err = backup_seal_file(&original.sealed, &copying->seal, in, path);
        const uint64_t bytes = original.sealed.size > 0 ? original.sealed.size : (uint64_t)facts.st_size;
        if (err == OK && !pieces_save(saving, &piece, &original, bytes)) err = ERR_IO;
        buf_free(&original.sealed);
    }
    if (err != OK) saving_failed(saving, path, err);
    close(in);
    return err;
}

/* --- folders --- */

static enum err folder_try(struct copying *copying, const char *base, const char *folder) {
    char path[DIR_PATH_MAX];
    enum err err = dir_path(path, base, folder);
    DIR *listing = err == OK ? opendir(path) : NULL;
    if (!listing) return err != OK || errno == ENOENT ? err : dir_err_of(errno);
    while (err == OK) {
        errno = 0;
        const struct dirent *entry = readdir(listing);
        if (!entry) err = dir_err_of(errno);
        if (!entry) break;
        if (entry->d_name[0] == '.' || backup_is_root_key(entry->d_name)) continue;
        err = dir_path(path, folder, entry->d_name);
        if (err == OK) err = file_save(copying, base, path);
    }
    closedir(listing);
    return err;
}

/* A file that vanishes meanwhile may have been merged into one that the listing has missed, so the folder is read again. */
static bool folder_save(struct copying *copying, const char *base, const char *folder) {
    const size_t count = copying->saving->now.count;
    enum err err = ERR_NOT_FOUND;
    for (int tries = 0; err == ERR_NOT_FOUND && tries < FOLDER_TRIES; tries++) {
        copying->saving->now.count = count;
        err = folder_try(copying, base, folder);
    }
    return err == OK || saving_failed(copying->saving, folder, err);
}

static bool damage_none(struct saving *saving, struct buf *damaged) {
    const bool none = damaged->size == 0 || saving_problem(saving, BACKUP_DAMAGED, bytes_of_buf(damaged));
    buf_free(damaged);
    return none;
}

/* Checks the list of files, the write-ahead log and the new tables. A new blob file is checked with its table. */
static bool store_sound(struct copying *copying, const char *base) {
    char folder[DIR_PATH_MAX], name[FILE_NAME_BYTES];
    struct inspection inspection;
    struct buf damaged = {0};
    struct piece key;
    if (dir_path(folder, base, DIR_STORE) != OK) return saving_failed(copying->saving, base, ERR_TOO_BIG);
    pieces_sort(&copying->unchanged);
    inspection_begin(&inspection, folder);
    for (size_t i = 0; i < inspection.list.count; i++) {
        const struct manifest_table *table = &inspection.list.tables[i];
        (void)snprintf(key.path, sizeof key.path, DIR_STORE "/%s", file_name_of(name, "", table->number, TABLE_SUFFIX));
        if (piece_find(&copying->unchanged, &key)) continue;
        (void)inspection_table(folder, table, &inspection.found);
        copying->saving->pulse.beat(copying->saving->pulse.context);
    }
    /* The list tells whether there is a store. A checkpoint leaves an empty write-ahead log out, so it may have none. */
    const enum err err = inspection.failed != OK ? inspection.failed : inspection.list.bytes == 0 ? ERR_NOT_FOUND : OK;
    inspection_free(&inspection);
    damage_text(&damaged, &inspection.found, 2);
    return damage_none(copying->saving, &damaged) && (err == OK || saving_failed(copying->saving, DIR_STORE, err));
}

static bool name_save(void *context, const char *name, enum backup_part part) {
    struct copying *copying = context;
    const char *dir = copying->saving->settings->dir;
    if (part == BACKUP_PART_FOLDER) return folder_save(copying, dir, name);
    if (backup_is_root_key(name) && root_file_of(dir, name) != ROOT_FILE_SAFE) return true;
    const enum err err = file_save(copying, dir, name);
    return err == OK || (err == ERR_NOT_FOUND && part != BACKUP_PART_NEEDED) || saving_failed(copying->saving, name, err);
}

static bool keys_sound(struct saving *saving) {
    struct checked checked;
    struct buf damaged = {0};
    checked_read(&checked, saving->settings->dir);
    own_files_check(&damaged, saving->settings->dir, &checked, NULL, NULL);
    return damage_none(saving, &damaged);
}

static bool seal_take(struct copying *copying) {
    const enum err err = backup_seal_load(&copying->seal, copying->saving->settings->dir);
    copying->saving->now.sealed = copying->seal.on;
    return err == OK ||
           saving_problem(copying->saving, BACKUP_FAILED,
                          bytes_of_text(BACKUP_SEAL_FILE " is missing or damaged. Restart the node, which writes it anew"));
}

/* What a changed list says of a file must not get this node's seal. */
static bool before_sound(const struct copying *copying) {
    const struct snapshot *before = &copying->saving->before;
    uint8_t digest[HASH_BYTES];
    return !copying->seal.on ||
           (snapshot_digest(digest, before) == OK && backup_list_seal_fits(&before->seal, &copying->seal, digest));
}

static bool list_seal(struct copying *copying) {
    struct snapshot *now = &copying->saving->now;
    uint8_t digest[HASH_BYTES];
    const enum err err = snapshot_digest(digest, now);
    now->seal = backup_list_seal_make(&copying->seal, digest);
    return err == OK || saving_failed(copying->saving, BACKUP_MARK, err);
}

/* The store before the keys: a prekey's private half is on disk before anybody hears of the public one. */
bool saving_files(struct saving *saving) {
    struct copying copying = {.saving = saving};
    char base[DIR_PATH_MAX];
    if (!seal_take(&copying)) return false;
    const size_t trusted = before_sound(&copying) ? saving->before.count : 0;
    enum err err = dir_path(base, saving->settings->dir, DIR_BACKUPS);
    for (size_t i = 0; err == OK && i < trusted; i++)
        if (saving->before.pieces[i].stamp != 0) err = snapshot_add(&copying.known, &saving->before.pieces[i]);
    pieces_sort(&copying.known);
    const bool saved = (err == OK || saving_failed(saving, DIR_STORE, err)) && folder_save(&copying, base, DIR_STORE) &&
                       store_sound(&copying, base) && keys_sound(saving) &&
                       backup_parts_each(saving->settings->dir, name_save, &copying) && list_seal(&copying);
    for (size_t i = 0; i < saving->now.count; i++) saving->report.bytes += saving->now.pieces[i].bytes;
    secret_wipe(&copying.seal, sizeof copying.seal);
    snapshot_free(&copying.known);
    snapshot_free(&copying.unchanged);
    return saved;
}
