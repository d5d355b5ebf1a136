#include "node/cmd/cli/settings_source.h"

#include "node/base/dir.h"
#include "node/cmd/cli/setup.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/hook/settings/hook_file.h"
#include "node/neverblock/collect.h"
#include "node/sso/rules/sso_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_BYTES_MAX ((size_t)64 << 20)

/* The settings files that are copied from the --config source. Do not reorder them: the file DIR_SOURCE has one digit for each, in
   this order (1: it was copied), then a space and the source's path. */
enum { FILE_CONFIG, FILE_POLICY, FILE_HOOKS, FILE_NEVER_BLOCK, FILE_SSO, FILE_COUNT };
static const char *const names[FILE_COUNT] = {DIR_CONFIG, DIR_POLICY, DIR_HOOKS, COLLECT_OWN, SSO_FILE};

struct source {
    /* the absolute path given by --config; symbolic links in it are not resolved, because Kubernetes updates a ConfigMap by
       changing such links */
    char path[DIR_PATH_MAX];
    bool copied[FILE_COUNT]; /* for each settings file: was it copied from the --config source at the last start or reload? */
    struct source_file {
        char path[DIR_PATH_MAX];
        struct buf text;
        bool found;
    } files[FILE_COUNT];
};

const char *settings_source_given(const struct invocation *invocation) {
    const char *given = command_value(invocation, "config"), *variable = getenv("COMITY_CONFIG");
    if (given) return given;
    return variable && *variable ? variable : NULL;
}

/* --- the note in the node's directory --- */

static bool note_read(struct source *out, const char *dir) {
    SCOPED struct buf note = {0};
    const bool found = dir_read(&note, dir, DIR_SOURCE, FILE_COUNT + DIR_PATH_MAX) == OK && note.size > FILE_COUNT + 1;
    for (size_t i = 0; found && i < FILE_COUNT; i++) out->copied[i] = note.data[i] == '1';
    if (found) (void)snprintf(out->path, sizeof out->path, "%.*s", (int)(note.size - FILE_COUNT - 1), note.data + FILE_COUNT + 1);
    return found;
}

static enum err note_write(const struct source *source, const char *dir) {
    SCOPED struct buf note = {0};
    for (size_t i = 0; i < FILE_COUNT; i++) buf_put_u8(&note, source->files[i].found ? '1' : '0');
    buf_put_format(&note, " %s", source->path);
    enum err err = buf_result(&note);
    if (err == OK) err = dir_write(dir, DIR_SOURCE, bytes_of_buf(&note), 0600);
    return err;
}

/* --- reading and checking --- */

static enum outcome files_read(const struct invocation *invocation, struct source *source) {
    struct stat facts;
    if (stat(source->path, &facts) != 0)
        return command_fail(invocation, OUTCOME_REFUSED, "the settings in %s: %s", source->path, strerror(errno));
    const bool folder = S_ISDIR(facts.st_mode);
    for (size_t i = 0; i < (folder ? FILE_COUNT : 1); i++) {
        struct source_file *file = &source->files[i];
        memcpy(file->path, source->path, sizeof file->path);
        enum err err = folder ? dir_path(file->path, source->path, names[i]) : OK;
        if (err == OK) err = dir_read_path(&file->text, file->path, FILE_BYTES_MAX);
        file->found = err == OK;
        if (err != OK && (err != ERR_NOT_FOUND || i == FILE_CONFIG))
            return command_fail(invocation, OUTCOME_REFUSED, "%s: %s", file->path, err_text(err));
    }
    return OUTCOME_SUCCESS;
}

/* Settings of another agency mean that the wrong volume or the wrong folder was mounted. */
static enum outcome config_check(const struct invocation *invocation, const struct source_file *file, struct config *config) {
    struct card_file own = {0};
    char message[CONFIG_ERROR_TEXT_MAX], path[DIR_PATH_MAX];
    enum outcome outcome = OUTCOME_SUCCESS;
    if (config_parse(config, bytes_of_buf(&file->text), file->path, message) != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "%s", message);
    if (dir_path(path, invocation->dir, DIR_CARD) == OK && card_file_read(&own, path) == OK &&
        strcmp(own.card.agency.name, config->agency_name) != 0)
        outcome = command_fail(invocation, OUTCOME_REFUSED, "%s is for the agency %s, but %s holds a node of %s", file->path,
                               config->agency_name, invocation->dir, own.card.agency.name);
    card_file_free(&own);
    return outcome;
}

static enum outcome policy_check(const struct invocation *invocation, const struct source_file *file) {
    static struct policy_settings settings;
    char message[POLICY_FILE_ERROR_MAX];
    if (!file->found) return OUTCOME_SUCCESS;
    const enum err err = policy_file_parse(&settings, bytes_of_buf(&file->text), file->path, message);
    policy_file_free(&settings);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s", message);
}

static enum outcome hooks_check(const struct invocation *invocation, struct source_file *file) {
    struct hook_file hooks;
    if (!file->found) return OUTCOME_SUCCESS;
    buf_clear(&file->text);
    const enum outcome outcome = setup_hooks(invocation, file->path, &file->text, &hooks, &file->found);
    hook_file_free(&hooks);
    return outcome;
}

/* --- copying --- */

static bool copy_differs(const char *dir, const char *name, const struct source_file *file) {
    SCOPED struct buf copy = {0};
    const bool same =
        dir_read(&copy, dir, name, FILE_BYTES_MAX) == OK && bytes_equal(bytes_of_buf(&copy), bytes_of_buf(&file->text));
    return !same;
}

static enum outcome files_copy(const struct invocation *invocation, const struct source *source, bool running) {
    const char *dir = invocation->dir;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < FILE_COUNT; i++) {
        const struct source_file *file = &source->files[i];
        if (!file->found && source->copied[i]) err = dir_remove(dir, names[i]);
        if (err == ERR_NOT_FOUND) err = OK;
        if (!file->found || !copy_differs(dir, names[i], file)) continue;
        if (running && (i == FILE_CONFIG || i == FILE_SSO))
            (void)command_fail(invocation, OUTCOME_SUCCESS, "note: %s has changed, which takes a restart", file->path);
        else
            err = dir_write(dir, names[i], bytes_of_buf(&file->text), 0600);
    }
    if (err == OK) err = note_write(source, dir);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, command_outcome(err), "copying the settings into %s: %s", dir, err_text(err));
}

static enum outcome source_apply(const struct invocation *invocation, struct source *source, bool running) {
    struct config config;
    enum outcome outcome = files_read(invocation, source);
    if (outcome == OUTCOME_SUCCESS) outcome = config_check(invocation, &source->files[FILE_CONFIG], &config);
    if (outcome == OUTCOME_SUCCESS) outcome = policy_check(invocation, &source->files[FILE_POLICY]);
    if (outcome == OUTCOME_SUCCESS) outcome = hooks_check(invocation, &source->files[FILE_HOOKS]);
    if (outcome == OUTCOME_SUCCESS) outcome = files_copy(invocation, source, running);
    for (size_t i = 0; i < FILE_COUNT; i++) buf_free(&source->files[i].text);
    return outcome;
}

static bool path_absolute(char out[static DIR_PATH_MAX], const char *path) {
    char here[DIR_PATH_MAX];
    if (path[0] == '/') return snprintf(out, DIR_PATH_MAX, "%s", path) < DIR_PATH_MAX;
    return path[0] != 0 && getcwd(here, sizeof here) && dir_path(out, here, path) == OK;
}

enum outcome settings_source_take(const struct invocation *invocation) {
    struct source before = {0}, source = {0};
    const char *given = settings_source_given(invocation);
    const bool noted = note_read(&before, invocation->dir);
    if (!given) {
        const enum err err = noted ? dir_remove(invocation->dir, DIR_SOURCE) : OK;
        if (err == OK) return OUTCOME_SUCCESS;
        return command_fail(invocation, command_outcome(err), "%s/" DIR_SOURCE ": %s", invocation->dir, err_text(err));
    }
    if (!path_absolute(source.path, given)) return command_usage(invocation, "--config: the path is empty or too long");
    /* A copied settings file is deleted when its original is gone, but only if --config still names the same path. So a changed
       path cannot delete the policy file, without which the node would disclose more. */
    if (strcmp(before.path, source.path) == 0) memcpy(source.copied, before.copied, sizeof source.copied);
    return source_apply(invocation, &source, false);
}

/* The lock file is written when the node starts. */
bool settings_source_newer(const char *dir) {
    char path[DIR_PATH_MAX];
    struct stat lock, config;
    if (dir_path(path, dir, DIR_LOCK) != OK || stat(path, &lock) != 0) return false;
    if (dir_path(path, dir, DIR_CONFIG) != OK || stat(path, &config) != 0) return false;
    const struct timespec started = lock.st_mtim, written = config.st_ctim;
    return written.tv_sec != started.tv_sec ? written.tv_sec > started.tv_sec : written.tv_nsec > started.tv_nsec;
}

enum outcome settings_source_again(const struct invocation *invocation) {
    struct source source = {0};
    if (note_read(&source, invocation->dir)) return source_apply(invocation, &source, true);
    if (settings_source_newer(invocation->dir))
        (void)command_fail(invocation, OUTCOME_SUCCESS,
                           "note: %s/" DIR_CONFIG " was written after the node started; a change takes a restart", invocation->dir);
    return OUTCOME_SUCCESS;
}

/* A file that the source lacks, and that was not copied from it either, is the directory's own. */
static bool source_rules(const struct source *source, bool folder, const char *name, char out[static DIR_PATH_MAX]) {
    if (!folder) {
        memcpy(out, source->path, DIR_PATH_MAX);
        return strcmp(name, DIR_CONFIG) == 0;
    }
    if (dir_path(out, source->path, name) != OK) return false;
    for (size_t i = 0; i < FILE_COUNT; i++)
        if (strcmp(name, names[i]) == 0 && (i == FILE_CONFIG || source->copied[i])) return true;
    return access(out, F_OK) == 0 || errno != ENOENT;
}

enum outcome settings_source_path(const struct invocation *invocation, const char *given, const char *name,
                                  char out[static DIR_PATH_MAX]) {
    struct source source = {0};
    struct stat facts;
    const bool noted = note_read(&source, invocation->dir);
    if (given && !path_absolute(out, given)) return command_usage(invocation, "--config: the path is empty or too long");
    if (given && strcmp(out, source.path) != 0) {
        memset(source.copied, 0, sizeof source.copied);
        memcpy(source.path, out, sizeof source.path);
    }
    if (given || noted) {
        if (stat(source.path, &facts) != 0)
            return command_fail(invocation, OUTCOME_REFUSED, "the settings in %s: %s", source.path, strerror(errno));
        if (source_rules(&source, S_ISDIR(facts.st_mode), name, out)) return OUTCOME_SUCCESS;
    }
    const enum err err = dir_path(out, invocation->dir, name);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s: %s", invocation->dir, err_text(err));
}

enum outcome settings_source_config(const struct invocation *invocation, struct config *config, char path[static DIR_PATH_MAX]) {
    struct source_file file = {0};
    char own[DIR_PATH_MAX];
    enum outcome outcome = settings_source_path(invocation, settings_source_given(invocation), DIR_CONFIG, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (dir_path(own, invocation->dir, DIR_CONFIG) == OK && strcmp(own, path) == 0) return setup_config(invocation, config);
    memcpy(file.path, path, sizeof file.path);
    const enum err err = dir_read_path(&file.text, path, FILE_BYTES_MAX);
    outcome = err == OK ? config_check(invocation, &file, config)
                        : command_fail(invocation, OUTCOME_REFUSED, "%s: %s", path, err_text(err));
    buf_free(&file.text);
    return outcome;
}
