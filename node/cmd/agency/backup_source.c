#include "node/cmd/agency/backup_source.h"

#include "node/base/folder.h"
#include "node/base/moment.h"
#include "node/cmd/agency/backup_origin.h"
#include "node/cmd/cli/setup.h"
#include "node/engine/operation/backups/backup.h"
#include "node/engine/operation/backups/own_files.h"
#include "node/store/store.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* --- finding it --- */

static enum outcome unreadable(const struct invocation *invocation, const char *path, enum err err) {
    if (err == ERR_NOT_FOUND)
        return command_fail(invocation, dir_state(path) == DIR_MISSING ? OUTCOME_NOT_FOUND : OUTCOME_REFUSED,
                            "%s contains no complete backup. If its disk is not mounted, mount it", path);
    if (err == ERR_BUSY)
        return command_fail(invocation, OUTCOME_REFUSED, "%s is locked by a backup or an archive in progress: try again later",
                            path);
    if (err == ERR_VERSION)
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s/" BACKUP_MARK " names a kind of backup that this program does not know", path);
    return command_fail(invocation, command_outcome(err), "%s/" BACKUP_MARK ": %s%s", path, err_text(err),
                        err != ERR_DENIED ? ""
                        : geteuid() == 0  ? ". A file server may not trust root: run this as the user who owns the backup"
                                          : ". Run this as root, or as the user who owns the backup");
}

/* Goes from a backup folder to its only subfolder. */
static enum outcome subfolder_find(struct backup_source *source, const struct invocation *invocation) {
    char path[DIR_PATH_MAX], only[DIR_PATH_MAX] = "", moment[MOMENT_TEXT_BYTES];
    uint8_t node_id[NODE_ID_BYTES];
    SCOPED struct buf list = {0};
    size_t count = 0;
    DIR *listing = opendir(source->path);
    for (const struct dirent *entry; listing && (entry = readdir(listing));) {
        struct snapshot snapshot;
        if (!hex_decode(node_id, sizeof node_id, bytes_of_text(entry->d_name)) || dir_path(path, source->path, entry->d_name) != OK)
            continue;
        const enum err err = snapshot_read(&snapshot, path, BACKUP_MARK);
        if (err == ERR_NOT_FOUND) continue;
        moment_text(moment, snapshot.time_ms);
        buf_put_format(&list, "\n  %s  %s", path, err == OK ? moment : err_text(err));
        snapshot_free(&snapshot);
        memcpy(only, path, sizeof only);
        count++;
    }
    if (listing) closedir(listing);
    const enum outcome outcome = count <= 1
                                     ? OUTCOME_SUCCESS
                                     : command_fail(invocation, OUTCOME_REFUSED, "%s has the backups of %zu nodes. Name one:%.*s",
                                                    source->path, count, (int)list.size, (const char *)list.data);
    if (count == 1) memcpy(source->path, only, sizeof only);
    return outcome;
}

static enum outcome snapshot_open(struct backup_source *source, const struct invocation *invocation, const char *name) {
    enum err err = snapshot_lock(&source->lock, source->path, false);
    if (err == OK || err == ERR_NOT_FOUND) err = snapshot_read(&source->snapshot, source->path, name);
    source->sealed = source->snapshot.sealed;
    if (err == OK && source->snapshot.count == 0) err = ERR_CORRUPT;
    if (err == ERR_CORRUPT && source->lock < 0) err = ERR_VERSION; /* no snapshot's subfolder */
    return err == OK ? OUTCOME_SUCCESS : unreadable(invocation, source->path, err);
}

static enum outcome newer_refuse(const struct invocation *invocation, const char *path, const char *dir) {
    char store[DIR_PATH_MAX], why[256];
    if (dir_path(store, dir, DIR_STORE) != OK || !store_is_newer(store, why)) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, why);
}

enum outcome backup_source_open(struct backup_source *out, const struct invocation *invocation, const char *path) {
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    struct stat facts;
    *out = (struct backup_source){.lock = -1};
    if (strlen(path) >= COMMAND_DIR_MAX)
        return command_fail(invocation, OUTCOME_REFUSED, "the path of the backup is longer than %d bytes", COMMAND_DIR_MAX - 1);
    if (strncmp(name, SNAPSHOT_KEPT, strlen(SNAPSHOT_KEPT)) == 0 && stat(path, &facts) == 0 && S_ISREG(facts.st_mode)) {
        (void)snprintf(out->path, sizeof out->path, "%.*s", slash ? (int)(slash - path) : 1, slash ? path : ".");
        return snapshot_open(out, invocation, name);
    }
    (void)snprintf(out->path, sizeof out->path, "%s", path);
    const enum err err = backup_check(path, &out->sealed);
    if (err == OK) return newer_refuse(invocation, path, path);
    const enum outcome outcome = err == ERR_NOT_FOUND ? subfolder_find(out, invocation) : OUTCOME_SUCCESS;
    return outcome == OUTCOME_SUCCESS ? snapshot_open(out, invocation, BACKUP_MARK) : outcome;
}

void backup_source_of_node(struct backup_source *out, const char *dir) {
    *out = (struct backup_source){.lock = -1};
    (void)snprintf(out->path, sizeof out->path, "%s", dir);
}

/* --- copying it --- */

void backup_source_unstage(const char *dir) {
    char path[DIR_PATH_MAX];
    struct stat facts;
    if (dir_path(path, dir, BACKUP_SOURCE_STAGED) == OK && lstat(path, &facts) == 0 && S_ISDIR(facts.st_mode))
        (void)!folder_remove(path);
}

enum outcome backup_source_stage(struct backup_source *source, const struct invocation *invocation, const char *dir) {
    SCOPED struct buf damaged = {0};
    const char *name = "";
    enum outcome outcome = OUTCOME_SUCCESS;
    enum err err = strlen(dir) + sizeof BACKUP_SOURCE_STAGED < COMMAND_DIR_MAX ? dir_path(source->staged, dir, BACKUP_SOURCE_STAGED)
                                                                               : ERR_TOO_BIG;
    if (err == OK && mkdir(source->staged, 0700) != 0) err = dir_err_of(errno);
    if (err == OK && source->snapshot.count > 0)
        err = snapshot_unpack(&source->snapshot, source->path, source->staged, false, &damaged);
    else if (err == OK)
        err = backup_files_copy(source->path, source->staged, BACKUP_ALL, NULL, &name);
    if (damaged.size > 0)
        outcome = command_fail(invocation, command_has(invocation, "damaged") ? OUTCOME_SUCCESS : OUTCOME_INTERNAL,
                               "files of %s are damaged or missing: %.*s. If the node still runs, `comity backup --init` "
                               "copies them again",
                               source->path, (int)damaged.size, (const char *)damaged.data);
    else if (err != OK)
        outcome = command_fail(invocation, command_outcome(err), "copying %s/%s to %s: %s", source->path, name, dir, err_text(err));
    return outcome;
}

enum outcome backup_source_sound(const struct backup_source *source, const struct invocation *invocation) {
    struct checked checked = {0};
    SCOPED struct buf names = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    if (!command_has(invocation, "damaged")) own_files_check(&names, backup_source_files(source), &checked, NULL, NULL);
    if (names.size > 0)
        outcome =
            command_fail(invocation, OUTCOME_REFUSED,
                         "files of %s are damaged or cannot be read: %.*s. Use another backup, or put sound copies in their place",
                         source->path, (int)names.size, (const char *)names.data);
    return outcome;
}

enum outcome backup_source_keys(struct backup_source *source, const struct invocation *there, struct passphrase *passphrase,
                                struct keyfile *keys) {
    struct buf file = {0}, damaged = {0};
    enum outcome outcome = setup_node_key(there, &file, passphrase, keys);
    buf_free(&file);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum backup_origin origin = backup_origin_of(source, there, keys);
    const enum err err = source->sealed ? backup_seal_open_all(source->staged, keys->store_key, &damaged) : OK;
    source->unproven = origin != ORIGIN_SOUND;
    if (damaged.size > 0)
        outcome = command_fail(there, command_has(there, "damaged") ? OUTCOME_SUCCESS : OUTCOME_INTERNAL,
                               "files of %s are damaged, and cannot be decrypted: %.*s. Use another backup, or restore with "
                               "--damaged and replace them before the start",
                               source->path, (int)damaged.size, (const char *)damaged.data);
    else if (err != OK)
        outcome = command_fail(there, command_outcome(err), "decrypting the files of %s: %s", source->path, err_text(err));
    else if (origin == ORIGIN_CHANGED && !command_has(there, "damaged"))
        outcome = command_fail(there, OUTCOME_REFUSED,
                               "the seal of %s does not fit: a file was added, changed or removed after the node wrote it. Use "
                               "another backup, and find out who can write there",
                               source->path);
    buf_free(&damaged);
    return outcome;
}

static enum outcome damage_tell(const struct backup_source *source, const struct invocation *invocation, struct bytes damaged) {
    const bool wanted = command_has(invocation, "damaged");
    const char *advice = "Nothing was restored. Use another backup, or give --damaged and then run `comity rebuild`";
    if (wanted) advice = "Run `comity rebuild` before you start the node";
    if (command_has(invocation, "drill"))
        advice = source->snapshot.count > 0 ? "`comity backup --init` copies them again" : "Make a new backup";
    return command_fail(invocation, wanted ? OUTCOME_SUCCESS : OUTCOME_INTERNAL, "%sthe store of %s is damaged: %.*s. %s",
                        wanted ? "warning: " : "", source->path, (int)damaged.size, (const char *)damaged.data, advice);
}

/* The copy is what counts, so that is verified. */
enum outcome backup_source_store(const struct backup_source *source, const struct invocation *invocation, const char *dir) {
    char from[DIR_PATH_MAX], to[DIR_PATH_MAX];
    struct buf damaged = {0};
    const bool listed = source->snapshot.count > 0;
    enum err err = dir_path(to, dir, DIR_STORE);
    if (err != OK) return command_fail(invocation, command_outcome(err), "%s: %s", dir, err_text(err));
    err = dir_path(from, source->path, DIR_STORE);
    if (err == OK && source->held.folder[0])
        err = held_store_copy(&source->held, to);
    else if (err == OK)
        err = listed ? snapshot_unpack(&source->snapshot, source->path, dir, true, &damaged) : folder_copy(from, to);
    if (err == ERR_NOT_FOUND && !listed) return OUTCOME_SUCCESS; /* the node had never run */
    enum outcome outcome = err == OK && listed ? newer_refuse(invocation, source->path, dir) : OUTCOME_SUCCESS;
    if (err == OK && outcome == OUTCOME_SUCCESS) err = backup_verify(dir, NULL, &damaged);
    if (damaged.size > 0)
        outcome = damage_tell(source, invocation, bytes_of_buf(&damaged));
    else if (err != OK)
        outcome = command_fail(invocation, command_outcome(err), "copying %s to %s: %s", from, dir, err_text(err));
    buf_free(&damaged);
    if (outcome != OUTCOME_SUCCESS && folder_remove(to) != OK) command_fail(invocation, outcome, "%s is left: remove it", to);
    return outcome;
}

void backup_source_unlock(struct backup_source *source) {
    if (source->lock >= 0) close(source->lock);
    source->lock = -1;
}

void backup_source_close(struct backup_source *source) {
    if (source->staged[0]) (void)!folder_remove(source->staged);
    backup_source_unlock(source);
    snapshot_free(&source->snapshot);
    source->staged[0] = 0;
}
