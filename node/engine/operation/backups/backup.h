/* backup: the contents of a backup of a node's directory. A backup is a folder (0700) with the same file names as the directory.
   The file "comity-backup" is written last and marks the backup as complete. */
#ifndef NODE_BACKUP_H
#define NODE_BACKUP_H

#include "node/base/dir.h"
#include "node/config/config.h"
#include "node/engine/sharing/publish/event_memory.h"
#include "node/identity/backup_seal.h"

#include <sys/stat.h>

#define BACKUP_MARK "comity-backup"
#define BACKUP_TEXT "comity backup 1\n"
/* Its files are sealed (node/identity/backup_seal.h). A release that could not open them refuses this mark. */
#define BACKUP_TEXT_SEALED "comity backup 1 sealed\n"

/* Who copies files. Each takes fewer than the one before, and makes the others anew or does without them. */
enum backup_use { BACKUP_ALL, BACKUP_RESTORED, BACKUP_SIBLING };

/* The individual files, in addition to the folders DIR_TRUST, DIR_STORE, MISP_EVENTS_FOLDER and LAYOUTS_FOLDER. */
struct backup_file {
    const char *name;
    bool needed;          /* every node has this file */
    enum backup_use last; /* that takes the file unchanged */
};
#define BACKUP_FILE_COUNT 27
extern const struct backup_file backup_files[BACKUP_FILE_COUNT];

/* Copies the files that exist, MISP_EVENTS_FOLDER, LAYOUTS_FOLDER and DIR_TRUST; a new node gets only the files for its
   `use`, and not DIR_TRUST. `seal` is given when a backup is made, which leaves out open root keys; otherwise it is null.
   `name` reports the file that failed. */
enum err backup_files_copy(const char *from, const char *to, enum backup_use use, const struct backup_seal *seal,
                           const char **name) MUST_USE;

/* The backup folder (backups.h) gets all of the above, and these extras: the memory of MISP feeds, and the values
   seen in logs. Both functions visit names in `dir`, which need not exist, until `visit` returns false. */
enum backup_part { BACKUP_PART_NEEDED, BACKUP_PART_FILE, BACKUP_PART_FOLDER };
typedef bool backup_part_visit(void *context, const char *name, enum backup_part part);
bool backup_parts_each(const char *dir, backup_part_visit *visit, void *context);
bool backup_extras_each(const char *dir, backup_part_visit *visit, void *context);
bool backup_is_root_key(const char *name);

/* A number that changes when the file is written or replaced; never 0, and below 2^56. */
uint64_t backup_stamp(const struct stat *facts);
/* One that changes with any file of settings, keys or pins. */
uint64_t backup_parts_stamp(const char *dir);

/* What a node remembers of its backup folder. It is outside the store, which a restore or repair may take back in time. */
struct backup_state {
    uint64_t serial;              /* of the last backup that it began */
    char folder[CONFIG_TEXT_MAX]; /* that it used last; "": none */
};
void backup_state_read(struct backup_state *out, const char *dir); /* zeros if there is none */
enum err backup_state_write(const struct backup_state *state, const char *dir) MUST_USE;

/* After damage, the backup that is in the folder is to stay beside the next one. */
enum err backup_keep_ask(const char *dir) MUST_USE;
bool backup_keep_asked(const char *dir);
enum err backup_keep_done(const char *dir) MUST_USE;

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
enum err backup_check(const char *path, bool *sealed) MUST_USE;

#endif
