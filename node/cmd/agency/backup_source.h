/* backup_source: a backup that a person has named, of either kind: a folder that `comity backup PATH` has made, or a snapshot in a
   backup folder (node/backup/snapshot.h). */
#ifndef NODE_BACKUP_SOURCE_H
#define NODE_BACKUP_SOURCE_H

#include "node/backup/snapshot.h"
#include "node/cmd/cli/command.h"
#include "node/cmd/agency/held_store.h"

#define BACKUP_SOURCE_STAGED ".restoring"

struct backup_source {
    char path[DIR_PATH_MAX];  /* of the backup, or of the node's subfolder */
    struct snapshot snapshot; /* empty: it is of the first kind */
    bool sealed;              /* its files are (node/identity/backup_seal.h), so they have to be staged */
    bool unproven;            /* backup_source_keys has found no seal that fits (backup_origin.h) */
    int lock;
    struct held_store held;    /* where `path` is a node's own directory, and no backup */
    char staged[DIR_PATH_MAX]; /* a copy of all its files but the store; "": there is none */
};

/* `path` may also be a backup folder with one node's subfolder, or a kept list in a subfolder. Close it in any case. */
enum outcome backup_source_open(struct backup_source *out, const struct invocation *invocation, const char *path) MUST_USE;
/* The directory of a node in place of a backup. backup_source_store needs its store to be held by then. */
void backup_source_of_node(struct backup_source *out, const char *dir);
/* Makes source->staged, in the directory `dir`. */
enum outcome backup_source_stage(struct backup_source *source, const struct invocation *invocation, const char *dir) MUST_USE;
/* Removes such a copy, which a restore that was cut short has left in `dir`. */
void backup_source_unstage(const char *dir);
/* Checks its key files and cards, unless --damaged is given. */
enum outcome backup_source_sound(const struct backup_source *source, const struct invocation *invocation) MUST_USE;
/* Opens its node.key, with the passphrase if that needs one, checks its seal, and opens its sealed files. `there` names
   backup_source_files. The passphrase is the caller's to release, also after a failure; `keys` is guarded memory. */
struct keyfile;
struct passphrase;
enum outcome backup_source_keys(struct backup_source *source, const struct invocation *there, struct passphrase *passphrase,
                                struct keyfile *keys) MUST_USE;
/* Makes DIR/store, and reads all of it. With --damaged, damage is only a warning. After a failure it is gone. */
enum outcome backup_source_store(const struct backup_source *source, const struct invocation *invocation, const char *dir) MUST_USE;
void backup_source_unlock(struct backup_source *source); /* all is copied: the node may write its next backup */
void backup_source_close(struct backup_source *source);

/* Where the backup's settings, keys and cards can be read. */
static inline const char *backup_source_files(const struct backup_source *source) {
    return source->staged[0] ? source->staged : source->path;
}

#endif
