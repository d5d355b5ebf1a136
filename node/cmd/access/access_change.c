#include "node/cmd/access/access_change.h"

#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/stopped_change.h"

enum outcome access_change_open(const struct invocation *invocation, struct access_change *change, enum access_file file,
                                bool write) {
    struct config config;
    *change = (struct access_change){.which = file, .kind = access_kind(file), .lock = -1};
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = write ? access_hold(&change->lock, invocation->dir, true) : OK;
    if (err == OK) err = dir_read(&change->file, invocation->dir, change->kind->name, change->kind->bytes_max);
    if (err == OK || err == ERR_NOT_FOUND) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_INTERNAL, "%s/%s: %s", invocation->dir, change->kind->name, err_text(err));
}

void access_change_end(struct access_change *change) {
    access_let_go(&change->lock);
    buf_free(&change->file);
}

enum outcome access_change_save(const struct invocation *invocation, struct access_change *change, struct bytes without,
                                struct bytes added, const struct link_question *question) {
    struct link_end end;
    struct buf file = {0};
    access_without(&file, bytes_of_buf(&change->file), without);
    buf_put(&file, added);
    enum err err = buf_result(&file);
    if (err == OK) err = dir_write(invocation->dir, change->kind->name, bytes_of_buf(&file), 0600);
    buf_free(&file);
    access_let_go(&change->lock); /* unlock before notifying the node, which reads the file next */
    if (err != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "%s/%s: %s; nothing was changed", invocation->dir, change->kind->name,
                            err_text(err));
    err = link_once(invocation->dir, question, &end);
    if (err == ERR_CLOSED) stopped_change_note(invocation, change->which);
    if (err == ERR_CLOSED || (err == OK && end.err == OK)) return OUTCOME_SUCCESS;
    if (err == OK) err = ERR_BUSY;
    return command_fail(invocation, OUTCOME_INTERNAL, "the change is saved, but the running node was not told (%s): restart it",
                        err_text(err));
}
