#include "node/backup/saving.h"

#include "node/backup/disks.h"
#include "node/base/folder.h"
#include "node/base/log.h"
#include "node/base/outfile.h"
#include "node/engine/operation/backups/backup.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define KEPT_MAX 8 /* a failing disk is damaged again and again, and the oldest backups are the best */
#define MARK_TEXT                                                                                                                  \
    "Backups of Comity nodes, a subfolder for each. They contain keys.\n"                                                          \
    "`comity restore SUBFOLDER` makes a node of one. Without this file, nodes take the folder for an empty mount point.\n"

bool saving_problem(struct saving *saving, enum backup_problem problem, struct bytes detail) {
    if (saving->report.problem != BACKUP_FINE) return false;
    saving->report.problem = problem;
    log_escape(saving->report.detail, sizeof saving->report.detail, detail);
    return false;
}

bool saving_failed(struct saving *saving, const char *path, enum err err) {
    char detail[BACKUP_DETAIL_BYTES];
    const char *slash = strrchr(path, '/');
    (void)snprintf(detail, sizeof detail, "%.80s: %s", slash ? slash + 1 : path, err_text(err));
    const bool there = strncmp(path, saving->settings->folder, strlen(saving->settings->folder)) == 0;
    const enum backup_problem problem = err == ERR_FULL ? BACKUP_FULL : err == ERR_DENIED ? BACKUP_DENIED : BACKUP_FAILED;
    return saving_problem(saving, there ? problem : BACKUP_FAILED, bytes_of_text(detail));
}

void saving_free(struct saving *saving) {
    snapshot_free(&saving->before);
    snapshot_free(&saving->now);
    card_file_free(&saving->card);
    if (saving->lock >= 0) close(saving->lock);
    saving->lock = -1;
}

/* --- is it the right folder? --- */

/* The signed chain says which subfolders are this agency's, not the engine. */
static bool card_take(struct saving *saving, const struct backup_job *job) {
    char path[DIR_PATH_MAX];
    enum err err = dir_path(path, saving->settings->dir, DIR_CARD);
    if (err == OK) err = card_file_read(&saving->card, path);
    if (err == OK && !agency_node_find(&saving->card.card.agency, job->node_id)) err = ERR_NOT_FOUND;
    return err == OK || saving_failed(saving, DIR_CARD, err);
}

static bool folder_take(struct saving *saving, const struct backup_job *job) {
    const char *folder = saving->settings->folder;
    char mark[DIR_PATH_MAX];
    struct stat facts;
    enum err err = stat(folder, &facts) != 0 ? dir_err_of(errno) : S_ISDIR(facts.st_mode) ? OK : ERR_NOT_FOUND;
    if (err == ERR_NOT_FOUND) return saving_problem(saving, BACKUP_ABSENT, bytes_of(NULL, 0));
    if (err == OK) err = dir_path(mark, folder, SNAPSHOT_FOLDER_MARK);
    if (err != OK) return saving_failed(saving, folder, err);
    if (stat(mark, &facts) == 0) return true;
    if (errno != ENOENT) return saving_failed(saving, mark, dir_err_of(errno));
    if (!job->confirmed && (!job->first || disks_unmounted(folder, "/etc/fstab")))
        return saving_problem(saving, BACKUP_UNMOUNTED, bytes_of(NULL, 0));
    err = dir_write(folder, SNAPSHOT_FOLDER_MARK, bytes_of_text(MARK_TEXT), 0600);
    return err == OK || saving_failed(saving, mark, err);
}

static enum err subfolder_of(char out[static DIR_PATH_MAX], const struct saving *saving, const uint8_t *node_id) {
    char hex[2 * NODE_ID_BYTES + 1];
    hex_encode(hex, bytes_of(node_id, NODE_ID_BYTES));
    return dir_path(out, saving->settings->folder, hex);
}

static enum err folder_add(const char *path) {
    if (mkdir(path, 0700) == 0) return folder_sync_above(path);
    return errno == EEXIST ? OK : dir_err_of(errno);
}

bool saving_open(struct saving *saving, const struct backup_job *job) {
    char pieces[DIR_PATH_MAX];
    struct stat facts;
    if (!card_take(saving, job) || !folder_take(saving, job)) return false;
    saving->report.same_disk = disks_same(saving->settings->folder, saving->settings->dir);
    enum err err = subfolder_of(saving->subfolder, saving, job->node_id);
    if (err == OK) err = folder_add(saving->subfolder);
    if (err == OK) err = snapshot_lock(&saving->lock, saving->subfolder, true);
    if (err == OK) err = snapshot_read(&saving->before, saving->subfolder, BACKUP_MARK);
    /* A damaged list restores nothing, so it is replaced. */
    if (err != OK && err != ERR_NOT_FOUND && err != ERR_CORRUPT) return saving_failed(saving, saving->subfolder, err);
    saving->report.open = saving->lock >= 0 && fstat(saving->lock, &facts) == 0 && outfile_more_open(facts.st_mode, 0600);
    saving->disowned =
        err == OK && (saving->before.serial > job->serial || memcmp(saving->before.node_id, job->node_id, NODE_ID_BYTES) != 0);
    saving->rereads = job->confirmed;
    if (saving->disowned && !job->confirmed) return saving_problem(saving, BACKUP_FOREIGN, bytes_of(NULL, 0));
    err = dir_path(pieces, saving->subfolder, SNAPSHOT_PIECES);
    if (err == OK) err = folder_add(pieces);
    return err == OK || saving_failed(saving, saving->subfolder, err);
}

/* --- what stays, and what goes --- */

static bool is_kept(const char *name) { return strncmp(name, SNAPSHOT_KEPT, strlen(SNAPSHOT_KEPT)) == 0; }

/* Calls `visit` with each name in the folder, up to the first error. */
static enum err names_each(const char *folder, enum err (*visit)(void *context, const char *folder, const char *name),
                           void *context) {
    DIR *listing = opendir(folder);
    if (!listing) return dir_err_of(errno);
    enum err err = OK;
    while (err == OK) {
        errno = 0;
        const struct dirent *entry = readdir(listing);
        if (!entry) err = dir_err_of(errno);
        if (!entry) break;
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) err = visit(context, folder, entry->d_name);
    }
    closedir(listing);
    return err;
}

static enum err kept_count(void *count, const char *folder, const char *name) {
    (void)folder;
    *(size_t *)count += is_kept(name);
    return OK;
}

static enum err before_keep(struct saving *saving) {
    const time_t seconds = (time_t)(saving->before.time_ms / 1000);
    char name[48];
    struct tm moment;
    size_t count = 0;
    if (!gmtime_r(&seconds, &moment) || strftime(name, sizeof name, SNAPSHOT_KEPT "%Y%m%dT%H%M%SZ", &moment) == 0) return ERR_RANGE;
    const enum err err = names_each(saving->subfolder, kept_count, &count);
    if (err != OK || (count >= KEPT_MAX && !saving->disowned)) return err;
    return snapshot_write(&saving->before, saving->subfolder, name);
}

struct sweeping {
    struct saving *saving;
    bool drop;
    struct buf names; /* of the pieces that stay, PIECE_NAME_BYTES each */
};

static int name_order(const void *one, const void *other) { return strcmp(one, other); }

static enum err name_remove(const char *folder, const char *name) {
    char path[DIR_PATH_MAX];
    const enum err err = dir_path(path, folder, name);
    return err != OK || unlink(path) == 0 || errno == ENOENT ? err : dir_err_of(errno);
}

static enum err list_visit(void *context, const char *folder, const char *name) {
    struct sweeping *sweeping = context;
    struct backup_report *report = &sweeping->saving->report;
    struct snapshot snapshot;
    const bool unfinished = name[0] == '.' && (is_kept(name + 1) || strncmp(name + 1, BACKUP_MARK, strlen(BACKUP_MARK)) == 0);
    if (unfinished || (is_kept(name) && sweeping->drop)) return name_remove(folder, name);
    if (!is_kept(name) && strcmp(name, BACKUP_MARK) != 0) return OK;
    const enum err err = snapshot_read(&snapshot, folder, name);
    if (err != OK) saving_failed(sweeping->saving, name, err);
    if (err != OK) return err; /* no piece goes that it may name */
    if (is_kept(name) && (report->kept++ == 0 || snapshot.time_ms < report->kept_ms)) report->kept_ms = snapshot.time_ms;
    for (size_t i = 0; i < snapshot.count; i++) {
        char *row = (char *)buf_grow(&sweeping->names, PIECE_NAME_BYTES);
        if (row) piece_name(row, &snapshot.pieces[i]);
    }
    snapshot_free(&snapshot);
    return buf_result(&sweeping->names);
}

static enum err piece_visit(void *context, const char *folder, const char *name) {
    const struct sweeping *sweeping = context;
    const size_t count = sweeping->names.size / PIECE_NAME_BYTES;
    sweeping->saving->pulse.beat(sweeping->saving->pulse.context);
    if (count > 0 && bsearch(name, sweeping->names.data, count, PIECE_NAME_BYTES, name_order)) return OK;
    /* NFS gives this name to a removed file that somebody still reads. */
    return strncmp(name, ".nfs", 4) == 0 ? OK : name_remove(folder, name);
}

/* Removes the pieces that no list names. The lists are read from the folder, since a write that failed may yet have happened. */
static enum err sweep(struct saving *saving, bool drop) {
    struct sweeping sweeping = {.saving = saving, .drop = drop};
    char pieces[DIR_PATH_MAX];
    enum err err = names_each(saving->subfolder, list_visit, &sweeping);
    if (err == OK) err = folder_sync(saving->subfolder);
    if (err == OK && sweeping.names.size > 0)
        qsort(sweeping.names.data, sweeping.names.size / PIECE_NAME_BYTES, PIECE_NAME_BYTES, name_order);
    if (err == OK) err = dir_path(pieces, saving->subfolder, SNAPSHOT_PIECES);
    if (err == OK) err = names_each(pieces, piece_visit, &sweeping);
    if (err == OK) err = folder_sync(pieces);
    buf_free(&sweeping.names);
    return err;
}

/* Nobody renews the backup of a revoked node, so it keeps whatever is erased from now on. */
static enum err retired_look(struct saving *saving, const struct backup_job *job) {
    char path[DIR_PATH_MAX];
    enum err err = OK;
    const struct agency *own = &saving->card.card.agency;
    for (const struct agency_node *node = own->nodes; err == OK && node < own->nodes + own->node_count; node++) {
        if (!node->revoked || node->suspended || memcmp(node->id, job->node_id, NODE_ID_BYTES) == 0) continue;
        err = subfolder_of(path, saving, node->id);
        if (err == OK && job->drop) err = folder_remove(path);
        if (err == OK && access(path, F_OK) == 0) saving->report.retired++;
    }
    return err;
}

static bool list_replace(struct saving *saving, const struct backup_job *job) {
    char pieces[DIR_PATH_MAX];
    const bool keep = saving->before.count > 0 && (job->keep || saving->disowned || saving->before.format != job->format);
    enum err err = dir_path(pieces, saving->subfolder, SNAPSHOT_PIECES);
    if (err == OK) err = folder_sync(pieces);
    if (err == OK && keep) err = before_keep(saving);
    if (err == OK) err = snapshot_write(&saving->now, saving->subfolder, BACKUP_MARK);
    return err == OK || saving_failed(saving, saving->subfolder, err);
}

bool saving_write(struct saving *saving, const struct backup_job *job) {
    saving->now = (struct snapshot){.serial = job->serial, .time_ms = job->time_ms, .format = job->format};
    memcpy(saving->now.node_id, job->node_id, NODE_ID_BYTES);
    const bool saved = saving_files(saving) && list_replace(saving, job);
    enum err err = sweep(saving, saved && job->drop);
    if (err == OK && saved) err = retired_look(saving, job);
    return err == OK ? saved : saving_failed(saving, saving->subfolder, err);
}
