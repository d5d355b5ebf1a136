#include "node/engine/operation/backups/backup.h"

#include "node/access/changed_by.h"
#include "node/base/apps.h"
#include "node/identity/root_file.h"
#include "node/access/user_rights.h"
#include "node/neverblock/collect.h"
#include "node/base/fields.h"
#include "node/base/folder.h"
#include "node/formats/table/layouts.h"
#include "node/engine/operation/backups/own_files.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/markings/answers_file.h"
#include "node/identity/agency_secret.h"
#include "node/sso/rules/sso_file.h"
#include "node/store/inspection.h"
#include "node/access/guests.h"
#include "node/access/inherited_guests.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const struct backup_file backup_files[BACKUP_FILE_COUNT] = {
    {DIR_CONFIG, true, BACKUP_ALL},
    {DIR_CARD, true, BACKUP_ALL},
    {DIR_NODE_KEY, true, BACKUP_ALL},
    {DIR_OPS_KEY, false, BACKUP_RESTORED},
    {DIR_ROOT_KEY, false, BACKUP_RESTORED},
    {DIR_POLICY, false, BACKUP_SIBLING},
    {DIR_TOKENS, false, BACKUP_SIBLING},
    {DIR_USERS, false, BACKUP_SIBLING},
    {DIR_WEB_CERT, false, BACKUP_SIBLING},
    {DIR_WEB_KEY, false, BACKUP_SIBLING},
    {DIR_CLIENTS, false, BACKUP_SIBLING},
    {DIR_LIVE_KEY, false, BACKUP_SIBLING},
    {DIR_HOOKS, false, BACKUP_RESTORED},
    {DIR_ROOT_NEXT, false, BACKUP_RESTORED},
    {DIR_JOINED, false, BACKUP_SIBLING},
    {COLLECT_OWN, false, BACKUP_SIBLING},
    {COLLECT_POPULAR, false, BACKUP_SIBLING},
    {AGENCY_SECRET_FILE, false, BACKUP_SIBLING},
    {USER_RIGHTS_FILE, false, BACKUP_SIBLING},
    {SSO_FILE, false, BACKUP_SIBLING},
    {ANSWERS_FILE, false, BACKUP_SIBLING},
    {DIR_STOLEN, false, BACKUP_SIBLING},
    {CHANGED_BY_FILE, false, BACKUP_SIBLING},
    {BACKUP_CLAIM_FILE, false, BACKUP_ALL},
    {TOKENS_CONSTITUENTS_FILE, false, BACKUP_SIBLING},
    {GUESTS_FILE, false, BACKUP_SIBLING},
    {IN_PLACE_OF_FILE, false, BACKUP_RESTORED},
};

static enum err part_copy(const char *from, const char *to, const char *folder, const struct backup_seal *seal) {
    char source[DIR_PATH_MAX], target[DIR_PATH_MAX];
    enum err err = dir_path(source, from, folder);
    if (err == OK) err = dir_path(target, to, folder);
    if (err != OK) return err;
    const bool absent = strcmp(folder, DIR_TRUST) != 0 && access(source, F_OK) != 0 && errno == ENOENT;
    return absent ? OK : folder_copy_by(source, target, backup_seal_copy, seal);
}

enum err backup_files_copy(const char *from, const char *to, enum backup_use use, const struct backup_seal *seal,
                           const char **name) {
    static const struct backup_seal none;
    char source[DIR_PATH_MAX], target[DIR_PATH_MAX];
    const bool making = seal != NULL;
    if (!seal) seal = &none;
    for (size_t i = 0; i < BACKUP_FILE_COUNT; i++) {
        *name = backup_files[i].name;
        if (use > backup_files[i].last) continue;
        if (making && backup_is_root_key(*name) && root_file_of(from, *name) != ROOT_FILE_SAFE) continue;
        enum err err = dir_path(source, from, *name);
        if (err == OK) err = dir_path(target, to, *name);
        if (err == OK) err = backup_seal_copy(seal, source, target);
        if (err == ERR_NOT_FOUND && !backup_files[i].needed) continue;
        if (err != OK) return err;
    }
    enum err err = part_copy(from, to, *name = MISP_EVENTS_FOLDER, seal);
    if (err == OK) err = part_copy(from, to, *name = LAYOUTS_FOLDER, seal);
    return err != OK || use != BACKUP_ALL ? err : part_copy(from, to, *name = DIR_TRUST, seal);
}

/* --- for the backup folder --- */

#define STATE_FILE "state"
#define KEEP_FILE  "keep"

bool backup_is_root_key(const char *name) { return strcmp(name, DIR_ROOT_KEY) == 0 || strcmp(name, DIR_ROOT_NEXT) == 0; }

static bool extra_visit(DIR *listing, const char *pattern, backup_part_visit *visit, void *context) {
    char folder[DIR_PATH_MAX];
    const size_t size = strcspn(pattern, "/");
    (void)snprintf(folder, sizeof folder, "%.*s", (int)size, pattern);
    if (pattern[size] == '/') return visit(context, folder, BACKUP_PART_FOLDER);
    rewinddir(listing);
    for (const struct dirent *entry; (entry = readdir(listing));)
        if (fnmatch(pattern, entry->d_name, 0) == 0 && !visit(context, entry->d_name, BACKUP_PART_FILE)) return false;
    return true;
}

bool backup_extras_each(const char *dir, backup_part_visit *visit, void *context) {
    DIR *listing = opendir(dir);
    bool going = listing;
    EACH_APP_ENTRY (pattern, backup) going = going && extra_visit(listing, *pattern, visit, context);
    going = going && extra_visit(listing, "misp-feed-*", visit, context);
    if (listing) closedir(listing);
    return going;
}

static bool settings_each(backup_part_visit *visit, void *context) {
    for (const struct backup_file *file = backup_files; file < backup_files + BACKUP_FILE_COUNT; file++)
        if (!visit(context, file->name, file->needed ? BACKUP_PART_NEEDED : BACKUP_PART_FILE)) return false;
    return visit(context, DIR_TRUST, BACKUP_PART_FOLDER) && visit(context, LAYOUTS_FOLDER, BACKUP_PART_FOLDER);
}

bool backup_parts_each(const char *dir, backup_part_visit *visit, void *context) {
    return settings_each(visit, context) && visit(context, MISP_EVENTS_FOLDER, BACKUP_PART_FOLDER) &&
           backup_extras_each(dir, visit, context);
}

uint64_t backup_stamp(const struct stat *facts) {
    const uint64_t numbers[] = {facts->st_ino, (uint64_t)facts->st_size, (uint64_t)facts->st_mtim.tv_sec,
                                (uint64_t)facts->st_mtim.tv_nsec};
    uint8_t hash[HASH_BYTES];
    crypto_generichash(hash, sizeof hash, (const uint8_t *)numbers, sizeof numbers, NULL, 0);
    return get_be64(hash) >> 8 | 1;
}

struct stamping {
    const char *dir;
    uint64_t sum;
};

/* A folder's own stamp changes when a file in it is added, replaced or removed. */
static bool stamp_add(void *context, const char *name, enum backup_part part) {
    struct stamping *stamping = context;
    char path[DIR_PATH_MAX];
    struct stat facts;
    (void)part;
    if (dir_path(path, stamping->dir, name) == OK && lstat(path, &facts) == 0) stamping->sum += backup_stamp(&facts);
    return true;
}

uint64_t backup_parts_stamp(const char *dir) {
    struct stamping stamping = {.dir = dir};
    settings_each(stamp_add, &stamping);
    stamp_add(&stamping, COLLECT_MADE, BACKUP_PART_FILE); /* COLLECT_OWN may be a link to a file that cannot be seen from here */
    return stamping.sum;
}

static enum err work_file_write(const char *dir, const char *name, const char *text) {
    char folder[DIR_PATH_MAX];
    enum err err = dir_path(folder, dir, DIR_BACKUPS);
    if (err == OK) err = dir_make(folder);
    return err == OK ? dir_write(folder, name, bytes_of_text(text), 0600) : err;
}

void backup_state_read(struct backup_state *out, const char *dir) {
    struct buf file = {0};
    *out = (struct backup_state){0};
    const enum err err = dir_read(&file, dir, DIR_BACKUPS "/" STATE_FILE, sizeof *out + 24);
    struct bytes text = bytes_of_buf(&file);
    if (err == OK && fields_number(&out->serial, fields_split(&text, ' '), INT64_MAX) && text.size > 0)
        (void)snprintf(out->folder, sizeof out->folder, "%.*s", (int)text.size - 1, (const char *)text.data);
    buf_free(&file);
}

enum err backup_state_write(const struct backup_state *state, const char *dir) {
    char text[sizeof *state + 24];
    (void)snprintf(text, sizeof text, "%llu %s\n", (unsigned long long)state->serial, state->folder);
    return work_file_write(dir, STATE_FILE, text);
}

enum err backup_keep_ask(const char *dir) { return work_file_write(dir, KEEP_FILE, ""); }

bool backup_keep_asked(const char *dir) {
    char path[DIR_PATH_MAX];
    return dir_path(path, dir, DIR_BACKUPS "/" KEEP_FILE) == OK && access(path, F_OK) == 0;
}

enum err backup_keep_done(const char *dir) {
    char folder[DIR_PATH_MAX];
    const enum err err = dir_path(folder, dir, DIR_BACKUPS);
    return err == OK ? dir_remove(folder, KEEP_FILE) : err;
}

/* --- checking, and notes --- */

enum err backup_verify(const char *path, const char *dir, struct buf *damaged) {
    char store[DIR_PATH_MAX];
    struct damage found = {0};
    struct checked checked;
    enum err err = dir_path(store, path, DIR_STORE);
    if (err == OK) err = inspection_all(store, &found);
    damage_text(damaged, &found, 4);
    if (dir) checked_read(&checked, dir);
    if (dir) own_files_check(damaged, path, &checked, NULL, NULL);
    return damaged->size > 0 ? ERR_CORRUPT : err;
}

enum err backup_last_write(const char *dir, uint64_t time_ms) {
    char text[24];
    snprintf(text, sizeof text, "%llu\n", (unsigned long long)time_ms);
    return dir_write(dir, BACKUP_LAST_FILE, bytes_of_text(text), 0644);
}

uint64_t backup_last_ms(const char *dir) {
    struct buf text = {0};
    const enum err err = dir_read(&text, dir, BACKUP_LAST_FILE, 24);
    buf_put_u8(&text, 0);
    const uint64_t time_ms = err == OK && !text.failed ? strtoull((const char *)text.data, NULL, 10) : 0;
    buf_free(&text);
    return time_ms;
}

enum err backup_claim_write(const char *dir, struct backup_claim claim) {
    char text[48];
    snprintf(text, sizeof text, "%llu %llu\n", (unsigned long long)claim.restored_ms, (unsigned long long)claim.since_ms);
    return dir_write(dir, BACKUP_CLAIM_FILE, bytes_of_text(text), 0600);
}

struct backup_claim backup_claim_read(const char *dir) {
    struct backup_claim claim = {0};
    struct buf text = {0};
    char *rest;
    const enum err err = dir_read(&text, dir, BACKUP_CLAIM_FILE, 48);
    buf_put_u8(&text, 0);
    if (err == OK && !text.failed) {
        claim.restored_ms = strtoull((const char *)text.data, &rest, 10);
        claim.since_ms = strtoull(rest, NULL, 10);
    }
    buf_free(&text);
    return claim;
}

enum err backup_check(const char *path, bool *sealed) {
    struct buf text = {0};
    enum err err = dir_read(&text, path, BACKUP_MARK, 1024);
    *sealed = err == OK && bytes_equal_text(bytes_of_buf(&text), BACKUP_TEXT_SEALED);
    if (err == OK && !*sealed && !bytes_equal_text(bytes_of_buf(&text), BACKUP_TEXT)) err = ERR_VERSION;
    buf_free(&text);
    return err;
}
