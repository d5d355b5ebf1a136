#include "node/engine/engine_confine.h"

#include "node/access/access_files.h"
#include "node/access/changed_by.h"
#include "node/access/tokens.h"
#include "node/access/user_rights.h"
#include "node/base/dir.h"
#include "node/base/folder.h"
#include "node/base/log.h"
#include "node/engine/operation/backups/backup.h"
#include "node/engine/operation/backups/own_files.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/fetcher/event_cache.h"
#include "node/identity/agency_secret.h"
#include "node/neverblock/collect.h"
#include "node/process/sandbox.h"
#include "node/process/scribe.h"
#include "node/access/guests.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

/* No file that names a program or a library belongs here, and no key that the engine does not renew. */
static const struct scribe_file files[] = {
    {DIR_NODE_KEY, 0600}, /* as the key process has sealed it, with new prekeys */
    {AGENCY_SECRET_FILE, 0600},
    {DIR_CARD, 0644},
    /* What the agency's nodes keep alike. */
    {DIR_POLICY, 0600},
    {DIR_TOKENS, 0600},
    {TOKENS_CONSTITUENTS_FILE, 0600},
    {GUESTS_FILE, 0600},
    {DIR_USERS, 0600},
    {USER_RIGHTS_FILE, 0600},
    {DIR_CLIENTS, 0600},
    {COLLECT_OWN, 0600},
    {COLLECT_MADE, 0600},
    {COLLECT_SHARED, 0600},
    /* The engine's own notes. */
    {CHECKED_FILE, 0600},
    {NEVERBLOCK_TOLD, 0600},
    {COLLECT_FETCHED, 0600},
    {DIR_HELD_BACK, 0600},
    {BACKUP_LAST_FILE, 0644},
    /* What others leave for the engine. */
    {DIR_RESTORED, SCRIBE_REMOVES_ONLY},
    {DIR_FORMER_KEY, SCRIBE_REMOVES_ONLY},
    {DIR_JOINED, SCRIBE_REMOVES_ONLY},
    {DIR_STOLEN, SCRIBE_REMOVES_ONLY},
    {CHANGED_BY_FILE, SCRIBE_REMOVES_ONLY},
    {COLLECT_OFFERED, SCRIBE_REMOVES_ONLY},
    {EVENT_CACHE_FOLDER "/*.events", SCRIBE_REMOVES_ONLY},
    {MISP_EVENTS_FOLDER "/*", SCRIBE_REMOVES_ONLY},
    {0},
};

/* The sandbox grants only what exists. A node on a full disk starts without what cannot be made. */
static void places_make(const char *dir) {
    char path[DIR_PATH_MAX];
    int lock = -1;
    for (const char *const *name = sandbox_engine_folders; *name; name++) {
        enum err err = dir_path(path, dir, *name);
        if (err == OK) err = dir_make(path);
        if (err != OK) log_warn("%s/%s cannot be made (%s): mend that, and start the node again", dir, *name, err_text(err));
    }
    if (access_hold(&lock, dir, false) == OK) access_let_go(&lock);
    if (folder_sync(dir) != OK) log_debug("the node's directory cannot be synced");
}

enum err engine_confine(const char *dir, char why[static 256]) {
    places_make(dir);
    if (scribe_start(dir, files) == OK) return sandbox_enter(ROLE_ENGINE, dir, why);
    snprintf(why, 256, "the process that writes its files cannot be started: %s", strerror(errno));
    return ERR_IO;
}
