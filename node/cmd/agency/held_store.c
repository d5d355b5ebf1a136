#include "node/cmd/agency/held_store.h"

#include "node/base/folder.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/setup.h"
#include "node/store/handover.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY_MS 600000

static enum outcome failed(const struct invocation *invocation, const char *what, enum err err) {
    return command_fail(invocation, command_outcome(err), "%s: %s; no backup was written", what, err_text(err));
}

/* What a copy that was cut short has left behind goes. */
static enum outcome folder_take(struct held_store *held, const struct invocation *invocation) {
    enum err err = dir_path(held->folder, invocation->dir, DIR_BACKUP);
    if (err == OK && mkdir(held->folder, 0700) != 0 && errno != EEXIST) err = dir_err_of(errno);
    if (err != OK) return failed(invocation, held->folder, err);
    const int fd = open(held->folder, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0) return failed(invocation, held->folder, dir_err_of(errno));
    if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return command_fail(invocation, OUTCOME_REFUSED, "another backup of %s is in progress: try again later", invocation->dir);
    }
    held->folder_fd = fd;
    err = dir_path(held->path, held->folder, DIR_STORE);
    if (err == OK) err = folder_remove(held->path);
    return err == OK ? OUTCOME_SUCCESS : failed(invocation, held->path, err);
}

enum outcome held_store_take(struct held_store *out, const struct invocation *invocation) {
    const struct client client = {.invocation = invocation};
    const struct link_question question = {.type = FRAME_ASK_BACKUP, .timeout_ms = COPY_MS};
    struct link_end end;
    *out = (struct held_store){.folder_fd = -1, .lock = -1};
    const enum outcome outcome = folder_take(out, invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = link_once(invocation->dir, &question, &end);
    if (err == ERR_CLOSED) {
        err = dir_path(out->path, invocation->dir, DIR_STORE);
        return err == OK ? setup_lock(invocation, &out->lock) : failed(invocation, DIR_STORE, err);
    }
    out->running = true;
    return err == OK ? client_ended(&client, OK, &end) : failed(invocation, "asking the running node", err);
}

enum err held_store_copy(const struct held_store *held, const char *to) {
    char handover[DIR_PATH_MAX];
    enum err err = folder_copy(held->path, to);
    if (err == ERR_NOT_FOUND && held->running) return ERR_IO;
    if (err == OK) err = dir_path(handover, to, HANDOVER_FILE);
    return err == OK && unlink(handover) != 0 && errno != ENOENT ? dir_err_of(errno) : err;
}

void held_store_release(struct held_store *held, const struct invocation *invocation) {
    char copy[DIR_PATH_MAX];
    if (!held->folder[0]) return;
    /* The folder stays, since a running engine may write only to the one that it found at its start. */
    if (held->folder_fd >= 0 && dir_path(copy, held->folder, DIR_STORE) == OK && folder_remove(copy) != OK)
        command_fail(invocation, OUTCOME_SUCCESS, "note: %s cannot be removed now; it goes with the next backup", copy);
    if (held->folder_fd >= 0) close(held->folder_fd);
    if (held->lock >= 0) close(held->lock);
    held->folder[0] = 0;
}
