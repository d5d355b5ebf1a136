/* The engine's part of a backup: it makes a copy next to the store, and the client moves that copy away. */
#include "node/base/dir.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"

#include <stdio.h>

enum err backup_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    char folder[DIR_PATH_MAX], path[DIR_PATH_MAX], why[256] = "";
    enum err err = dir_path(folder, engine->settings.dir, DIR_BACKUP);
    if (err == OK) err = dir_path(path, folder, DIR_STORE);
    if (err == OK) err = store_copy(engine->store, path, why, sizeof why);
    const char *full = room_barred(engine);
    if (err == OK) return server_counts(client, frame->tag, NULL, 0);
    return server_refuse_as(client, err, "backup.not-copied", WITH(path, path),
                            WITH(why, full     ? full
                                      : why[0] ? why
                                               : err_text(err)));
}
