#include "node/engine/admin/backup.h"

#include "node/access/changed_by.h"
#include "node/access/user_rights.h"
#include "node/neverblock/collect.h"
#include "node/base/folder.h"
#include "node/engine/admin/own_files.h"
#include "node/engine/policy/policy_file.h"
#include "node/formats/markings/answers_file.h"
#include "node/identity/agency_secret.h"
#include "node/sso/rules/sso_file.h"
#include "node/store/inspection.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const struct backup_file backup_files[BACKUP_FILE_COUNT] = {
    {DIR_CONFIG, true, false},       {DIR_CARD, true, false},        {DIR_NODE_KEY, true, false},
    {DIR_OPS_KEY, false, true},      {DIR_ROOT_KEY, false, true},    {DIR_POLICY, false, true},
    {DIR_TOKENS, false, true},       {DIR_USERS, false, true},       {DIR_WEB_CERT, false, true},
    {DIR_WEB_KEY, false, true},      {DIR_CLIENTS, false, true},     {DIR_LIVE_KEY, false, true},
    {DIR_HOOKS, false, true},        {DIR_ROOT_NEXT, false, true},   {DIR_JOINED, false, true},
    {COLLECT_OWN, false, true},      {COLLECT_POPULAR, false, true}, {AGENCY_SECRET_FILE, false, true},
    {USER_RIGHTS_FILE, false, true}, {SSO_FILE, false, true},        {ANSWERS_FILE, false, true},
    {DIR_STOLEN, false, true},       {CHANGED_BY_FILE, false, true}, {BACKUP_CLAIM_FILE, false, false},
};

enum err backup_files_copy(const char *from, const char *to, bool restoring, const char **name) {
    char source[DIR_PATH_MAX], target[DIR_PATH_MAX];
    for (size_t i = 0; i < BACKUP_FILE_COUNT; i++) {
        *name = backup_files[i].name;
        if (restoring && !backup_files[i].restored) continue;
        enum err err = dir_path(source, from, *name);
        if (err == OK) err = dir_path(target, to, *name);
        if (err == OK) err = folder_file_copy(source, target, 0600);
        if (err == ERR_NOT_FOUND && !backup_files[i].needed) continue;
        if (err != OK) return err;
    }
    *name = MISP_EVENTS_FOLDER;
    enum err err = dir_path(source, from, *name);
    if (err == OK) err = dir_path(target, to, *name);
    if (err != OK) return err;
    return access(source, F_OK) != 0 && errno == ENOENT ? OK : folder_copy(source, target);
}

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

enum err backup_check(const char *path) {
    struct buf text = {0};
    enum err err = dir_read(&text, path, BACKUP_MARK, 1024);
    if (err == OK && !bytes_equal_text(bytes_of_buf(&text), BACKUP_TEXT)) err = ERR_VERSION;
    buf_free(&text);
    return err;
}
