#define _GNU_SOURCE /* nftw */
#include "node/cmd/agency/owner.h"

#include "node/base/dir.h"
#include "node/cmd/agency/backup_source.h"
#include "node/cmd/agency/place.h"

#include <errno.h>
#include <ftw.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SERVICE_USER "comity"
#define FOLDERS_OPEN 8

enum outcome owner_find(struct owner *out, const struct invocation *invocation) {
    const char *name = command_value(invocation, "owner");
    const struct passwd *user = name ? getpwnam(name) : NULL;
    struct stat facts = {0};
    *out = (struct owner){0};
    if (name && !user) return command_usage(invocation, "--owner %s: this machine has no such user", name);
    if (geteuid() != 0)
        return !user || user->pw_uid == geteuid() ? OUTCOME_SUCCESS
                                                  : command_fail(invocation, OUTCOME_REFUSED, "--owner needs root: use sudo");
    if (!user && stat(invocation->dir, &facts) == 0 && facts.st_uid != 0) {
        *out = (struct owner){.uid = facts.st_uid, .gid = facts.st_gid};
        user = getpwuid(facts.st_uid);
        (void)snprintf(out->name, sizeof out->name, "#%lu", (unsigned long)facts.st_uid);
    } else if (user || (strcmp(invocation->dir, DIR_SYSTEM) == 0 && (user = getpwnam(SERVICE_USER)))) {
        *out = (struct owner){.uid = user->pw_uid, .gid = user->pw_gid};
    }
    if (user) (void)snprintf(out->name, sizeof out->name, "%s", user->pw_name);
    return OUTCOME_SUCCESS;
}

enum outcome owner_take(struct owner *owner, const struct invocation *invocation) {
    const enum dir_state state = dir_state(invocation->dir);
    char staged[DIR_PATH_MAX];
    const bool left = dir_path(staged, invocation->dir, BACKUP_SOURCE_STAGED) == OK && access(staged, F_OK) == 0;
    if (owner->uid != 0 && state != DIR_MISSING && state != DIR_EMPTY && !(state == DIR_OTHER && left))
        return command_fail(invocation, OUTCOME_REFUSED, "%s %s; nothing was changed. Move it away, or name another --dir",
                            invocation->dir, state == DIR_NODE ? "already holds a node" : "is not empty");
    if (owner->uid != 0) {
        enum err err = dir_make(invocation->dir);
        if (err == OK && (chown(invocation->dir, 0, 0) != 0 || chmod(invocation->dir, 0700) != 0)) err = dir_err_of(errno);
        if (err != OK) return command_fail(invocation, command_outcome(err), "%s: %s", invocation->dir, err_text(err));
        owner->taken = true;
    }
    backup_source_unstage(invocation->dir);
    const enum outcome outcome = place_empty(invocation);
    if (outcome == OUTCOME_SUCCESS || !owner->taken) return outcome;
    /* What the user has put there since the first look is not walked. */
    owner->taken = false;
    (void)!chown(invocation->dir, owner->uid, owner->gid);
    return outcome;
}

static const struct owner *receiver; /* nftw passes no context */

static int file_give(const char *path, const struct stat *facts, int kind, struct FTW *place) {
    (void)facts;
    (void)kind;
    (void)place;
    return strstr(path, "/lost+found") ? 0 : lchown(path, receiver->uid, receiver->gid);
}

/* A folder after its contents, so the user gets in last. */
enum outcome owner_give(struct owner *owner, const struct invocation *invocation) {
    char path[DIR_PATH_MAX];
    if (!owner->taken) return OUTCOME_SUCCESS;
    receiver = owner;
    owner->taken = false;
    if (dir_path(path, invocation->dir, ".") == OK && nftw(path, file_give, FOLDERS_OPEN, FTW_PHYS | FTW_DEPTH) == 0)
        return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s could not be given to the user %s: %s", invocation->dir, owner->name,
                        strerror(errno));
}
