#include "node/cmd/agency/place.h"

#include "node/cmd/cli/setup.h"
#include "node/base/dir.h"
#include "node/base/endpoint_text.h"
#include "node/identity/backup_seal.h"
#include "node/backup/disks.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/hint.h"

#include <errno.h>
#include <libgen.h>
#include <limits.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SERVICE_DIR    "/var/lib/comity"
#define SERVICE_FOLDER "/var/backups/comity" /* the only other one that the service may write to */

/* Appends nothing if the folder above it does not exist. */
static void absolute_put(struct buf *out, const char *path) {
    char above[DIR_PATH_MAX], last[DIR_PATH_MAX], whole[PATH_MAX];
    snprintf(above, sizeof above, "%s", path);
    snprintf(last, sizeof last, "%s", path);
    if (realpath(path, whole))
        buf_put_text(out, whole);
    else if (strlen(path) < sizeof above && realpath(dirname(above), whole))
        buf_put_format(out, "%s/%s", strcmp(whole, "/") == 0 ? "" : whole, basename(last));
}

const char *place_typed(char room[static PLACE_TYPED_BYTES], const char *name, const char *typed) {
    SCOPED struct buf text = {};
    if (!typed || !*typed) return typed;
    if (grammar_names("backup backup.folder", bytes_of_text(name)) && !strchr("/~", *typed)) absolute_put(&text, typed);
    if (grammar_names("listen advertise", bytes_of_text(name)) && !strstr(typed, "://"))
        for (struct bytes rest = bytes_of_text(typed); rest.size > 0;) {
            buf_put_text(&text, text.size > 0 ? ",tcp://" : "tcp://");
            buf_put(&text, bytes_trimmed(fields_split(&rest, ',')));
        }
    if (text.size == 0 || text.failed || text.size >= PLACE_TYPED_BYTES) return typed;
    snprintf(room, PLACE_TYPED_BYTES, "%.*s", (int)text.size, (const char *)text.data);
    return room;
}

void place_backup_prepare(struct buf *out, const char *dir, const char *folder) {
    const struct passwd *user = getpwuid(geteuid());
    struct stat facts;
    if (disks_unmounted(folder, "/etc/fstab")) {
        buf_put_format(out, "The disk of %s is not mounted. Mount it, and create that folder on it.\n", folder);
        return;
    }
    if (mkdir(folder, 0700) == 0) buf_put_format(out, "Created %s.\n", folder);
    if (stat(folder, &facts) == 0 && !S_ISDIR(facts.st_mode)) {
        buf_put_format(out, "%s is a file, so no backup is made. Name a folder.\n", folder);
        return;
    }
    if (access(folder, W_OK | X_OK) != 0) {
        buf_put_format(out, "%s %s. No backup is made before you run:\n    sudo install -d -m 700 -o ", folder,
                       errno == ENOENT ? "does not exist" : "is not the node's to write to");
        hint_word(out, bytes_of_text(user ? user->pw_name : "USER"));
        buf_put_u8(out, ' ');
        hint_word(out, bytes_of_text(folder));
        buf_put_u8(out, '\n');
    } else if (disks_same(folder, dir)) {
        buf_put_text(out, "That folder is on the node's own disk, and would be lost with it.\n");
    }
    if (strcmp(dir, SERVICE_DIR) == 0 && strcmp(folder, SERVICE_FOLDER) != 0)
        buf_put_format(out,
                       "The service needs these lines, by `sudo systemctl edit comity`:\n    [Service]\n    ReadWritePaths=-%s\n",
                       folder);
}

enum outcome place_advertise(const struct invocation *invocation, char out[static CONFIG_ADVERTISE_BYTES]) {
    const char *given;
    out[0] = 0;
    for (size_t i = 0; (given = command_value_at(invocation, "advertise", i)) != nullptr; i++) {
        const char *problem = config_advertise_add(out, place_typed((char[PLACE_TYPED_BYTES]){}, "advertise", given));
        if (problem) return command_usage(invocation, "--advertise %s: %s", given, problem);
    }
    return OUTCOME_SUCCESS;
}

enum outcome place_config(const struct invocation *invocation, const char *agency, struct config *config) {
    const char *listen = place_typed((char[PLACE_TYPED_BYTES]){}, "listen", command_value(invocation, "listen"));
    const char *advertise = command_value(invocation, "advertise"), *problem;
    config_defaults(config);
    if (!agency) return command_usage(invocation, "--agency NAME is missing: the name of your agency, as partners will see it");
    if ((problem = config_name_problem(agency))) return command_usage(invocation, "--agency: invalid name: %s", problem);
    if (listen && (problem = endpoint_text_problem(listen))) return command_usage(invocation, "--listen %s: %s", listen, problem);
    const enum outcome outcome = place_advertise(invocation, config->advertise);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (listen && !advertise && endpoint_text_wildcard(listen))
        return command_usage(
            invocation, "--listen %s names all addresses: specify with --advertise tcp://HOST:PORT how partners reach this node",
            listen);
    const char *web = command_value(invocation, "web");
    if (web && (problem = config_web_problem(web)))
        return command_usage(invocation, "--web %s: %s; write HOST:PORT, such as 127.0.0.1:8443", web, problem);
    snprintf(config->web_listen, sizeof config->web_listen, "%s", web ? web : "");
    const char *live = command_value(invocation, "live");
    if (live && (problem = config_web_problem(live)))
        return command_usage(invocation, "--live %s: %s; write HOST:PORT, such as 127.0.0.1:7448", live, problem);
    snprintf(config->live_listen, sizeof config->live_listen, "%s", live ? live : "");
    const char *folder = place_typed((char[PLACE_TYPED_BYTES]){}, "backup", command_value(invocation, "backup"));
    if (folder && (problem = config_folder_problem(folder))) return command_usage(invocation, "--backup %s: %s", folder, problem);
    snprintf(config->backup_folder, sizeof config->backup_folder, "%s", folder ? folder : "");
    snprintf(config->agency_name, sizeof config->agency_name, "%s", agency);
    snprintf(config->listen, sizeof config->listen, "%s", listen ? listen : "");
    if (!advertise) memcpy(config->advertise, config->listen, sizeof config->listen);
    return OUTCOME_SUCCESS;
}

enum outcome place_empty(const struct invocation *invocation) {
    enum outcome outcome = setup_owner(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = dir_make(invocation->dir);
    if (err != OK)
        return command_fail(invocation, err == ERR_DENIED ? OUTCOME_REFUSED : OUTCOME_INTERNAL,
                            "cannot create the directory %s: %s", invocation->dir,
                            err == ERR_EXISTS ? "a file of that name exists" : err_text(err));
    switch (dir_state(invocation->dir)) {
    case DIR_EMPTY: return OUTCOME_SUCCESS;
    case DIR_NODE:
        return command_fail(invocation, OUTCOME_REFUSED, "%s already holds a node; nothing was changed. Name another --dir",
                            invocation->dir);
    case DIR_UNFINISHED:
        return command_fail(invocation, OUTCOME_REFUSED,
                            "%s contains keys of a node but no " DIR_CONFIG
                            ": an earlier init was interrupted, or the file was lost.\n"
                            "If that agency was never used, remove the directory and try again",
                            invocation->dir);
    case DIR_SETTINGS:
    case DIR_OTHER:
        return command_fail(invocation, OUTCOME_REFUSED, "%s is not empty: name an empty directory, or a new one", invocation->dir);
    default: return command_fail(invocation, OUTCOME_REFUSED, "%s cannot be read", invocation->dir);
    }
}

enum err place_key_write(const char *dir, const char *name, const struct keyfile *keyfile, struct bytes passphrase,
                         struct random *random) {
    struct buf sealed = {0};
    enum err err = keyfile_seal(&sealed, keyfile, passphrase, random);
    if (err == OK) err = dir_create(dir, name, bytes_of_buf(&sealed), 0600);
    buf_free(&sealed);
    return err;
}

void place_seal_keep(const char *dir, const struct keyfile *keys) {
    if (backup_seal_wanted(dir)) (void)!backup_seal_keep(dir, keys->store_key);
}
