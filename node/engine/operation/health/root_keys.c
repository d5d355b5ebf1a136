#include "node/engine/operation/health/root_keys.h"

#include "node/base/dir.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/identity/root_file.h"

#include <dirent.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define LOOK_HOLDS_MS 250
#define FOLDERS_MAX   32 /* that are searched, the nearest first */

/* Appends the subfolders of `folder`, each with its terminating zero. The store holds no keys, and has many files. */
static void subfolders_add(struct buf *folders, const char *folder) {
    char path[DIR_PATH_MAX];
    DIR *listing = opendir(folder);
    for (const struct dirent *entry; listing && (entry = readdir(listing));) {
        const char *name = entry->d_name;
        if (entry->d_type != DT_DIR || strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strcmp(name, DIR_STORE) == 0) continue;
        if (dir_path(path, folder, name) == OK && access(path, X_OK) == 0) buf_put_raw(folders, path, strlen(path) + 1);
    }
    if (listing) closedir(listing);
}

/* Looks in the node's directory and below it. */
static void keys_look(struct root_keys *keys, const char *dir) {
    char folder[DIR_PATH_MAX];
    SCOPED struct buf folders = {0};
    buf_put_raw(&folders, dir, strlen(dir) + 1);
    keys->next[0] = 0;
    for (size_t at = 0, count = 0; at < folders.size && count < FOLDERS_MAX; at += strlen(folder) + 1, count++) {
        (void)snprintf(folder, sizeof folder, "%s", (const char *)folders.data + at);
        if (root_file_of(folder, DIR_ROOT_NEXT) == ROOT_FILE_OPEN) {
            (void)snprintf(keys->next, sizeof keys->next, ".%.150s/" DIR_ROOT_NEXT, folder + strlen(dir));
            break;
        }
        subfolders_add(&folders, folder);
    }
}

/* A command that was cut off, or whose quotes a path ends, would do something else. */
static void command_put(struct matter *matter, const struct root_keys *keys, const char *dir) {
    matter_command(matter, "comity root seal");
    if (strcmp(keys->next, "./" DIR_ROOT_NEXT) == 0) return;
    const int size = snprintf(matter->command, sizeof matter->command, "cd '%s' && mv '%s' MEDIUM/", dir, keys->next);
    const bool quoted = strchr(dir, '\'') || strchr(keys->next, '\'');
    if (quoted || size >= MATTER_COMMAND_BYTES || !pack_utf8_valid(bytes_of_text(matter->command)))
        matter_command(matter, "mv " DIR_ROOT_NEXT " MEDIUM/");
}

void root_keys_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct root_keys *keys = root_keys_of(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms >= keys->until_ms) {
        keys_look(keys, engine->settings.dir);
        keys->until_ms = now_ms + LOOK_HOLDS_MS;
    }
    if (!keys->next[0]) return;
    matter_id(&matter, MATTER_PROBLEM, "root-keys");
    matter_cause(&matter, "trust.root-keys-here",
                 "the root key " DIR_ROOT_NEXT " lies open in or below this node's directory: whoever steals the disk can keep the "
                 "agency for good. Seal the root keys under a recovery phrase, or move them off this machine. The node runs "
                 "without them");
    command_put(&matter, keys, engine->settings.dir);
    visitor->visit(visitor->context, &matter);
}
