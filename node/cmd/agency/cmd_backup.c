/* comity backup: a whole copy of this node, while it runs or stands still. */
#include "crypto/secret.h"
#include "node/engine/operation/backups/backup.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/backup/copy_list.h"
#include "node/backup/disks.h"
#include "node/cmd/agency/drill.h"
#include "node/cmd/agency/single_copy.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/print.h"
#include "node/formats/json/document.h"
#include "node/base/clock.h"
#include "node/base/folder.h"
#include "node/base/outfile.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/root_file.h"
#include "node/cmd/cli/out_option.h"
#include "node/cmd/agency/held_store.h"
#include "node/cmd/cli/settings_source.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct backing {
    const struct invocation *invocation;
    const char *path;
    char part[DIR_PATH_MAX]; /* PATH.part, until all of it is there */
    char target[DIR_PATH_MAX];
    struct held_store held;
    struct backup_seal seal;
    bool same_disk;
    uint64_t begun_ms;
};

static enum outcome failed(const struct backing *backing, const char *what, enum err err) {
    return command_fail(backing->invocation, command_outcome(err), "%s: %s; no backup was written to %s", what, err_text(err),
                        backing->path);
}

static enum outcome paths_make(struct backing *backing) {
    struct stat facts;
    int size = snprintf(backing->part, sizeof backing->part, "%s.part", backing->path);
    enum err err = size > 0 && (size_t)size < sizeof backing->part ? OK : ERR_TOO_BIG;
    if (err == OK) err = dir_path(backing->target, backing->part, DIR_STORE);
    if (err != OK) return failed(backing, backing->path, err);
    if (lstat(backing->path, &facts) == 0)
        return command_fail(backing->invocation, OUTCOME_REFUSED, "%s already exists: name a new path", backing->path);
    return OUTCOME_SUCCESS;
}

/* A node that has not run since an upgrade lacks the seal's key. Its backup must not ask for a passphrase all at once. */
static enum outcome seal_take(struct backing *backing) {
    const struct invocation *invocation = backing->invocation;
    if (backup_seal_load(&backing->seal, invocation->dir) == OK) return OUTCOME_SUCCESS;
    if (command_has(invocation, "passphrase-file")) {
        struct passphrase passphrase;
        struct buf file = {0};
        const enum outcome outcome = setup_node_key_kept(invocation, &file, &passphrase);
        passphrase_free(&passphrase);
        buf_free(&file);
        if (outcome != OUTCOME_SUCCESS || backup_seal_load(&backing->seal, invocation->dir) == OK) return outcome;
    }
    return command_fail(invocation, OUTCOME_SUCCESS,
                        "warning: the passphrase does not protect all secrets of this copy, since " BACKUP_SEAL_FILE
                        " is missing or "
                        "damaged. Start the node once, or give --passphrase-file, and make the copy again");
}

/* The store before the keys: a prekey's private half is on disk before anybody hears of the public one. */
static enum outcome all_copy(struct backing *backing) {
    const char *name = DIR_STORE, *dir = backing->invocation->dir;
    enum err err = folder_remove(backing->part); /* of one that was cut short */
    if (err == OK && mkdir(backing->part, 0700) != 0) err = dir_err_of(errno);
    if (err == ERR_NOT_FOUND)
        return command_fail(backing->invocation, OUTCOME_NOT_FOUND, "%s: the parent folder of the backup does not exist",
                            backing->path);
    if (err != OK) return failed(backing, backing->part, err);
    err = held_store_copy(&backing->held, backing->target);
    if (err == ERR_NOT_FOUND) err = OK;
    if (err == OK) err = backup_files_copy(dir, backing->part, BACKUP_ALL, &backing->seal, &name);
    if (err == OK) return OUTCOME_SUCCESS;
    if (folder_remove(backing->part) != OK) name = backing->part;
    return failed(backing, name, err);
}

/* Only a copy that was read back whole gets the backup's name. */
static enum outcome copy_name(struct backing *backing) {
    const struct invocation *invocation = backing->invocation;
    struct buf damaged = {0};
    enum outcome outcome = OUTCOME_SUCCESS;
    enum err err = backup_verify(backing->part, invocation->dir, &damaged);
    if (err == OK) err = copy_list_seal_write(backing->part, &backing->seal);
    if (err == OK)
        err = dir_write(backing->part, BACKUP_MARK, bytes_of_text(backing->seal.on ? BACKUP_TEXT_SEALED : BACKUP_TEXT), 0600);
    if (err == OK && rename(backing->part, backing->path) != 0) err = dir_err_of(errno);
    if (damaged.size > 0)
        outcome =
            command_fail(invocation, OUTCOME_INTERNAL,
                         "the copy is damaged: %.*s; no backup was written to %s. Keep the older backups. `comity scrub` tells "
                         "whether the node's own files are damaged, and `comity rebuild` repairs its store",
                         (int)damaged.size, (const char *)damaged.data, backing->path);
    else if (err != OK)
        outcome = failed(backing, backing->part, err);
    buf_free(&damaged);
    if (err != OK) return folder_remove(backing->part) == OK ? outcome : failed(backing, backing->part, err);
    err = folder_sync_above(backing->path);
    /* A folder that may only be written to cannot be opened for a sync. */
    if (err == ERR_DENIED) sync();
    if (err != OK && err != ERR_DENIED)
        return command_fail(invocation, command_outcome(err), "%s may not survive a power cut: syncing the folder above it: %s",
                            backing->path, err_text(err));
    backing->same_disk = disks_same(backing->path, invocation->dir);
    err = backup_last_write(invocation->dir, backing->begun_ms);
    if (err == OK) err = single_copy_note(invocation->dir, backing->path, backing->begun_ms, backing->same_disk);
    if (err != OK)
        command_fail(invocation, OUTCOME_SUCCESS, "warning: status and metrics may not tell of this backup: %s", err_text(err));
    return OUTCOME_SUCCESS;
}

#define OPEN_WORDS "gives files a mode that lets other users read or change them, and a backup contains keys"

static void told(const struct backing *backing) {
    struct buf out = {0};
    char key[DIR_PATH_MAX];
    struct stat facts;
    if (dir_path(key, backing->path, DIR_NODE_KEY) == OK && stat(key, &facts) == 0 && outfile_more_open(facts.st_mode, 0600))
        command_fail(backing->invocation, OUTCOME_SUCCESS, "warning: the disk of %s " OPEN_WORDS, backing->path);
    if (backing->invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("path", backing->path), KEY("running", backing->held.running));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "The backup is in %s. It contains keys: protect it like the node's directory.\n", backing->path);
        if (root_file_of(backing->path, DIR_ROOT_KEY) == ROOT_FILE_ABSENT)
            buf_put_text(
                &out, "It lacks the root key, which a restore needs. Keep that away from this disk, or run `comity root seal`.\n");
    }
    command_print_buf(&out);
    buf_free(&out);
}

/* A guessed verb must not leave a copy of the node in a folder of that name. */
static enum outcome word_refuse(const struct invocation *invocation, const char *word) {
    return command_usage(invocation,
                         "'%s' is no verb of this command, and nothing was copied. `comity status` shows the last backup, `comity "
                         "backup --now` makes one, `comity backup --drill` tests it, and `comity help backup` says more. To copy "
                         "the node into a folder of that name, write ./%s",
                         word, word);
}

static enum outcome path_run(const struct invocation *invocation) {
    struct backing backing = {.invocation = invocation, .path = invocation->arguments[0], .begun_ms = clock_wall_ms()};
    struct config config;
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS) outcome = paths_make(&backing);
    if (outcome == OUTCOME_SUCCESS) outcome = seal_take(&backing);
    if (outcome == OUTCOME_SUCCESS) outcome = held_store_take(&backing.held, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = all_copy(&backing);
    if (outcome == OUTCOME_SUCCESS) outcome = copy_name(&backing);
    held_store_release(&backing.held, invocation);
    secret_wipe(&backing.seal, sizeof backing.seal);
    if (outcome == OUTCOME_SUCCESS) told(&backing);
    return outcome;
}

/* --- the backup folder, which only the running node writes --- */

static enum err made_words(struct buf *out, struct bytes document) {
    char all[HUMAN_BYTES], copied[HUMAN_BYTES];
    const struct bytes folder = document_string(document, "backup_folder");
    human_size(all, document_number(document, "backup_bytes"));
    human_size(copied, document_number(document, "backup_bytes_copied"));
    buf_put_format(out, "Backed up to %.*s: %s, of which %s were new.\n", (int)folder.size, (const char *)folder.data, all, copied);
    if (document_flag(document, "backup_same_disk"))
        buf_put_text(out, "That folder is on the node's own disk, and would be lost with it.\n");
    if (document_flag(document, "backup_open")) buf_put_text(out, "That folder " OPEN_WORDS ".\n");
    return OK;
}

/* The node knows the folder of its start. It would ask for a setting that has been made, or use the old folder. */
static enum outcome folder_run(const struct invocation *invocation, const char *verb) {
    const enum outcome outcome = client_print(invocation, QUESTION(BACKUPS, ask_verb, asked_text(verb)), made_words);
    if (invocation->json || outcome == OUTCOME_NOT_RUNNING || !settings_source_newer(invocation->dir)) return outcome;
    command_fail(invocation, OUTCOME_SUCCESS,
                 "note: the settings have changed since the node started. A new backup.folder takes effect after a restart: "
                 "`systemctl restart comity`, or `comity stop` and `comity run --background`");
    return outcome;
}

/* --- what the backup of a restored node had queued --- */

static enum err outbox_words(struct buf *out, struct bytes document) {
    const uint64_t more = document_number(document, "count") - document_count(document, "objects");
    const enum err err = print_list(out, document, "objects", "object: id, label: tlp, to, about: title", NULL,
                                    "Nothing of a backup's outbox is held.\n");
    if (more > 0) buf_put_format(out, "and %llu more\n", (unsigned long long)more);
    return err;
}

static enum outcome outbox_run(const struct invocation *invocation, const char *verb) {
    const struct link_question *list = QUESTION(BACKUPS, ask_verb, asked_text("outbox"));
    if (strcmp(verb, "outbox") == 0) return client_print(invocation, list, outbox_words);
    enum outcome outcome = consent_wanted(invocation) ? client_print(invocation, list, outbox_words) : OUTCOME_SUCCESS;
    if (outcome == OUTCOME_SUCCESS)
        outcome =
            consent_ask(invocation, bytes_of(NULL, 0), strcmp(verb, "drop-outbox") == 0 ? "Drop these for good?" : "Send these?");
    return outcome == OUTCOME_SUCCESS ? client_print(invocation, QUESTION(BACKUPS, ask_verb, asked_text(verb)), NULL) : outcome;
}

static enum outcome run(const struct invocation *invocation) {
    static const char *const verbs[][2] = {{"now", "now"},
                                           {"init", "init"},
                                           {"drop-kept", "drop"},
                                           {"outbox", "outbox"},
                                           {"confirm-outbox", "confirm-outbox"},
                                           {"drop-outbox", "drop-outbox"}};
    const bool drills = command_has(invocation, "drill");
    const char *verb = NULL;
    size_t count = drills;
    for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++)
        if (command_has(invocation, verbs[i][0])) verb = verbs[i][1], count++;
    if (count + command_has(invocation, "out") > 1 || (verb && invocation->argument_count > 0))
        return command_usage(invocation,
                             "give only one of PATH, --now, --init, --drop-kept, --drill and the options for the outbox");
    if (drills) return drill_run(invocation);
    if (verb && strstr(verb, "outbox")) return outbox_run(invocation, verb);
    if (verb) return folder_run(invocation, verb);
    if (command_has(invocation, "out")) return out_as_argument(invocation, 0, true, path_run);
    if (invocation->argument_count == 0) return command_incomplete(invocation);
    return strchr(invocation->arguments[0], '/') ? path_run(invocation) : word_refuse(invocation, invocation->arguments[0]);
}

static const struct command_option options[] = {
    {"out", "PATH", "another way to name the PATH of a single copy"},
    {"now", NULL, "make a backup in the backup folder now, and wait for it"},
    {"drill", NULL, "prove that the backup folder, or the backup in PATH, restores; needs room in $TMPDIR or /var/tmp"},
    {"init", NULL, "as --now, but check all earlier copies too, and take a folder that looks like an empty mount point"},
    {"drop-kept", NULL, "as --now, and delete the backups that were kept after damage, and those of revoked nodes"},
    {"outbox", NULL, "at a restored node: list what its backup had queued, which waits for your decision"},
    {"confirm-outbox", NULL, "send what the backup had queued"},
    {"drop-outbox", NULL, "delete what the backup had queued"},
    CONSENT_OPTION(NULL),
    {"passphrase-file", "FILE",
     "take the passphrase from FILE: for --drill, and for PATH if the node has not run since an upgrade"},
    {0},
};

static const struct command_form forms[] = {
    {NULL, "PATH", ""},
    {NULL, "", "--now"},
    {NULL, "[PATH]", "--drill"},
    {NULL, "", "--init"},
    {NULL, "", "--drop-kept"},
    {NULL, "", "--outbox"},
    {NULL, "", "--confirm-outbox"},
    {NULL, "", "--drop-outbox"},
    {0},
};

static const struct example examples[] = {
    {"Copy the running node into a new folder", "backup ./backup-monday"},
    {},
};

const struct command cmd_backup = {
    .name = "backup",
    .examples = examples,
    .forms = forms,
    .summary = "copy this node to a new folder, or use and test the backup folder that it writes itself",
    .details =
        "A node backs itself up every hour, and within a minute of a change, once it has a folder and is restarted:\n"
        "  comity config set backup.folder /mnt/backup\n"
        "PATH, which must have a slash, makes a single copy, running or not, with the keys, store, partners, policy, tokens and\n"
        "configuration. It appears only when it is complete and was read back. `comity restore` creates a node from either.\n"
        "Both have the root keys only if a recovery phrase seals them (`comity root seal`).",
    .options = options,
    .prints_json = true,
    .run = run,
};
