#include "node/cmd/agency/drill.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/base/folder.h"
#include "node/base/moment.h"
#include "node/cmd/agency/adding.h"
#include "node/cmd/agency/backup_source.h"
#include "node/cmd/agency/lastentry.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/setup.h"
#include "node/identity/root_file.h"
#include "node/engine/operation/repair/rebuild.h"
#include "node/formats/json/document_map.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

struct drill {
    const struct invocation *invocation;
    const char *named, *temporary;
    struct backup_source source;
    struct adding adding;
    struct keyfile *keys;
    struct rebuild_report report;
    uint64_t rows, rows_bad, last_row_ms;
};

/* The node's own subfolder; or the whole folder, if a stopped node's id cannot be told. */
static enum outcome path_find(const struct invocation *invocation, char out[static DIR_PATH_MAX]) {
    uint8_t node_id[NODE_ID_BYTES];
    char hex[2 * NODE_ID_BYTES + 1] = "";
    struct config config;
    const enum outcome outcome = setup_config(invocation, &config);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (!config.backup_folder[0])
        return command_fail(invocation, OUTCOME_REFUSED, "the node has no backup folder: name a backup, or set backup.folder");
    if (lastentry_self(invocation, node_id)) hex_encode(hex, bytes_of(node_id, sizeof node_id));
    (void)snprintf(out, DIR_PATH_MAX, "%s%s%s", config.backup_folder, hex[0] ? "/" : "", hex);
    return OUTCOME_SUCCESS;
}

static enum outcome files_try(struct drill *drill) {
    static struct policy_settings policy;
    struct invocation there = *drill->invocation;
    bool found;
    (void)snprintf(there.dir, sizeof there.dir, "%.*s", COMMAND_DIR_MAX - 1, drill->source.staged);
    enum outcome outcome = backup_source_sound(&drill->source, drill->invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_config(&there, &drill->adding.config);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(&there, &drill->adding.card);
    if (outcome == OUTCOME_SUCCESS) outcome = backup_source_keys(&drill->source, &there, &drill->adding.passphrase, drill->keys);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_policy(&there, &policy, &found);
    if (outcome == OUTCOME_SUCCESS) policy_file_free(&policy);
    /* It fails if the agency's chain has no room for another node. */
    if (outcome == OUTCOME_SUCCESS) outcome = adding_draft(&there, &drill->adding, drill->keys->store_key);
    return outcome;
}

static bool row_count(void *context, uint64_t number, const struct disclosure_record *record) {
    struct drill *drill = context;
    struct disclosure_row row;
    (void)number;
    if (record->row_state == DISCLOSURE_MISSING) return true;
    const bool good = record->row_state == DISCLOSURE_GOOD && record->details_state != DISCLOSURE_DAMAGED &&
                      disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) == OK;
    if (good) drill->last_row_ms = row.time_ms;
    *(good ? &drill->rows : &drill->rows_bad) += 1;
    return true;
}

static enum err ledger_try(struct drill *drill, char why[static 256]) {
    char path[DIR_PATH_MAX];
    uint8_t hash[HASH_BYTES];
    struct store_options options = {.path = path, .cache_bytes = 8u << 20, .read_only_rebuild = true, .now_ms = clock_wall_ms()};
    struct store *store;
    memcpy(options.store_key, drill->keys->store_key, sizeof options.store_key);
    enum err err = dir_path(path, drill->temporary, DIR_STORE);
    if (err == OK) err = store_open(&store, &options, why, 256);
    secret_wipe(options.store_key, sizeof options.store_key);
    if (err != OK) return err;
    const uint64_t last = store_disclosure_last(store, hash);
    (void)snprintf(why, 256, "rows of the ledger cannot be read");
    if (last > 0) err = store_disclosures(store, 1, last, row_count, drill);
    store_close(store);
    return err == OK && drill->rows_bad > 0 ? ERR_CORRUPT : err;
}

static enum outcome store_try(struct drill *drill) {
    char why[256] = "";
    enum err err = rebuild_run(&drill->report, drill->temporary, drill->keys, &(struct rebuild_options){0}, why);
    if (drill->report.repaired) {
        (void)snprintf(why, sizeof why, "its store has damaged records. Run `comity scrub` at the node");
        err = ERR_CORRUPT;
    }
    if (err == OK) err = ledger_try(drill, why);
    if (err == OK) return OUTCOME_SUCCESS;
    return command_fail(drill->invocation, OUTCOME_INTERNAL, "%s does not restore: %s", drill->source.path,
                        why[0] ? why : err_text(err));
}

static void told(const struct drill *drill) {
    char moment[MOMENT_TEXT_BYTES], age[HUMAN_BYTES], items[HUMAN_BYTES], rows[HUMAN_BYTES];
    const uint64_t now_ms = clock_wall_ms(),
                   made_ms = drill->source.snapshot.count > 0 ? drill->source.snapshot.time_ms : drill->last_row_ms;
    SCOPED struct buf out = {0};
    struct json_out json = json_out_of(&out);
    moment_text(moment, made_ms);
    human_span(age, now_ms > made_ms ? now_ms - made_ms : 0);
    human_count(items, drill->report.items);
    human_count(rows, drill->rows);
    if (drill->invocation->json) {
        json_out_map(&json, KEY("path", (const char *)drill->source.path), KEY("restores", (bool)true),
                     KEY_TIME("backup_at", made_ms), KEY("items", drill->report.items), KEY("entries", drill->report.entries),
                     KEY("ledger_rows", drill->rows));
        json_out_line(&json);
    } else {
        buf_put_format(&out, "The backup in %s restores.\n", drill->named);
        if (made_ms != 0) buf_put_format(&out, "It is of %.19sZ, %s ago. ", moment, age);
        buf_put_format(&out,
                       "Its keys open, and its files are sound.\nBeside cases and settings, it has %s objects and messages and %s "
                       "ledger rows.\n",
                       items, rows);
        buf_put_format(&out, "A real restore also needs the %s%s.\n",
                       root_file_of(drill->source.staged, DIR_ROOT_KEY) == ROOT_FILE_SAFE
                           ? "recovery phrase or token of its root key"
                           : "root key",
                       drill->adding.passphrase.text ? " and this passphrase" : "");
    }
    command_print_buf(&out);
    command_show();
}

static enum outcome drill_do(const struct invocation *invocation, const char *path, const char *temporary) {
    struct drill drill = {.invocation = invocation, .named = path, .temporary = temporary, .keys = secret_new(sizeof *drill.keys)};
    if (!drill.keys) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    enum outcome outcome = backup_source_open(&drill.source, invocation, path);
    if (outcome == OUTCOME_SUCCESS) outcome = backup_source_stage(&drill.source, invocation, temporary);
    if (outcome == OUTCOME_SUCCESS) outcome = backup_source_store(&drill.source, invocation, temporary);
    backup_source_unlock(&drill.source);
    if (outcome == OUTCOME_SUCCESS) outcome = files_try(&drill);
    if (outcome == OUTCOME_SUCCESS) outcome = store_try(&drill);
    if (outcome == OUTCOME_SUCCESS) told(&drill);
    backup_source_close(&drill.source);
    adding_free(&drill.adding);
    secret_free(drill.keys);
    return outcome;
}

static pid_t child;

static void signal_pass(int number) { kill(child, number); }

/* A child does the work, so that the folder with its keys is removed however that ends. */
enum outcome drill_run(const struct invocation *invocation) {
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP};
    char path[DIR_PATH_MAX], temporary[DIR_PATH_MAX];
    const char *base = getenv("TMPDIR");
    int status = 0;
    const enum outcome outcome = invocation->argument_count == 0 ? path_find(invocation, path) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (!base || !*base) base = "/var/tmp";
    if (dir_path(temporary, base, "comity-drill-XXXXXX") != OK || !mkdtemp(temporary))
        return command_fail(invocation, OUTCOME_REFUSED, "no folder can be made in %s: set TMPDIR to one with room for the store",
                            base);
    command_show();
    child = fork();
    if (child == 0) _exit((int)drill_do(invocation, invocation->argument_count > 0 ? invocation->arguments[0] : path, temporary));
    for (size_t i = 0; child > 0 && i < countof(signals); i++) (void)signal(signals[i], signal_pass);
    const bool ended = child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status);
    if (folder_remove(temporary) != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "%s is left, with keys: remove it", temporary);
    return ended ? (enum outcome)WEXITSTATUS(status) : command_fail(invocation, OUTCOME_INTERNAL, "the drill was cut short");
}
