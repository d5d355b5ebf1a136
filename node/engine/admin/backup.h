/* backup: the contents of a backup of a node's directory. A backup is a folder (0700) with the same file names as the directory.
   The file "comity-backup" is written last and marks the backup as complete. */
#ifndef NODE_BACKUP_H
#define NODE_BACKUP_H

#include "node/base/dir.h"

#define BACKUP_MARK "comity-backup"
#define BACKUP_TEXT "comity backup 1\n"

#define MISP_EVENTS_FOLDER "misp-events" /* in the node's directory (node/cmd/publish/misp_memory.h) */

/* The individual files, in addition to the folders DIR_TRUST, DIR_STORE and MISP_EVENTS_FOLDER. */
struct backup_file {
    const char *name;
    bool needed;   /* every node has this file */
    bool restored; /* copied to the new directory unchanged; the other files are created again there */
};
#define BACKUP_FILE_COUNT 24
extern const struct backup_file backup_files[BACKUP_FILE_COUNT];

/* Copies the files that exist, and MISP_EVENTS_FOLDER; with `restoring`, only the files marked `restored`. `name` reports the file
   that failed. */
enum err backup_files_copy(const char *from, const char *to, bool restoring, const char **name) MUST_USE;

/* Reads all of a backup's store, key files and cards. `dir`: the node's directory, which knows its key files; null: only
   the store. ERR_CORRUPT: `damaged` says which files are. */
enum err backup_verify(const char *path, const char *dir, struct buf *damaged) MUST_USE;

/* The time of the node's last verified backup, by the wall clock, which its directory keeps as text; 0: it has none. */
#define BACKUP_LAST_FILE "backed-up"
enum err backup_last_write(const char *dir, uint64_t time_ms) MUST_USE;
uint64_t backup_last_ms(const char *dir);

/* A restored node's directory, and so its backups, say when it was restored and from when on it claims what was sealed to the lost
   node (restoring/heirs.h). Both are 0 if the file is missing or cannot be read. */
#define BACKUP_CLAIM_FILE "restored-since"
struct backup_claim {
    uint64_t restored_ms, since_ms;
};
enum err backup_claim_write(const char *dir, struct backup_claim claim) MUST_USE;
struct backup_claim backup_claim_read(const char *dir);

/* ERR_NOT_FOUND: there is no complete backup. ERR_VERSION: this program does not know the backup's format. */
enum err backup_check(const char *path) MUST_USE;

#endif
