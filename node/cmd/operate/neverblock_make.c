#include "node/cmd/operate/neverblock_make.h"

#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/neverblock/collect.h"
#include "node/base/dir.h"

/* Prints each problem on a line of its own. */
static void problems_say(const struct invocation *invocation, struct bytes problems) {
    while (problems.size > 0) {
        const uint8_t *end = memchr(problems.data, '\n', problems.size);
        size_t size = end ? (size_t)(end - problems.data) : problems.size;
        (void)command_fail(invocation, OUTCOME_SUCCESS, "never-block list: %.*s", (int)size, (const char *)problems.data);
        problems = end ? bytes_of(end + 1, problems.size - size - 1) : bytes_of(NULL, 0);
    }
}

/* The engine reads the note of the faults when it sees a new list, so the note comes first. */
static enum err keep(const char *dir, struct bytes compact, struct bytes faults) {
    char first[COLLECT_SKIPPED_BYTES];
    log_escape(first, sizeof first, fields_split(&faults, '\n'));
    enum err err = first[0] ? dir_write(dir, COLLECT_SKIPPED, bytes_of_text(first), 0600) : dir_remove(dir, COLLECT_SKIPPED);
    return err == OK || err == ERR_NOT_FOUND ? dir_write(dir, COLLECT_MADE, compact, 0600) : err;
}

static enum outcome make(const struct invocation *invocation, const struct collect_source *source, enum neverblock_aim aim,
                         struct lists **out) {
    SCOPED struct buf compact = {0};
    struct collect_problems problems = {0};
    enum err err = collect(&compact, source, &problems);
    if (err == OK) err = buf_result(&problems.faults);
    const bool refused = problems.faults.size > 0 && (aim == NEVERBLOCK_TRY || aim == NEVERBLOCK_RELOAD);
    if (err == OK && !refused && out) err = collect_join(out, bytes_of_buf(&compact), invocation->dir);
    if (err == OK && !refused && (aim == NEVERBLOCK_RELOAD || aim == NEVERBLOCK_START))
        err = keep(invocation->dir, bytes_of_buf(&compact), bytes_of_buf(&problems.faults));
    if (aim != NEVERBLOCK_TRY) problems_say(invocation, bytes_of_buf(&problems.notes));
    problems_say(invocation, bytes_of_buf(&problems.faults));
    buf_free(&problems.faults);
    buf_free(&problems.notes);
    if (err != OK) return command_fail(invocation, command_outcome(err), "the never-block list cannot be made: %s", err_text(err));
    return refused
               ? command_fail(invocation, OUTCOME_REFUSED, "the lists in force stay as they are: correct this, and reload again")
               : OUTCOME_SUCCESS;
}

static enum outcome policy_read(const struct invocation *invocation, struct policy_settings *policy) {
    char path[DIR_PATH_MAX], message[POLICY_FILE_ERROR_MAX];
    const enum outcome outcome = settings_source_path(invocation, NULL, DIR_POLICY, path);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const enum err err = policy_file_read(policy, path, message);
    return err == OK || err == ERR_NOT_FOUND ? OUTCOME_SUCCESS : command_fail(invocation, command_outcome(err), "%s", message);
}

enum outcome neverblock_make(const struct invocation *invocation, enum neverblock_aim aim, struct lists **out) {
    static struct config config;
    static struct policy_settings policy;
    struct card_file own = {0};
    char own_path[DIR_PATH_MAX];
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = settings_source_path(invocation, NULL, COLLECT_OWN, own_path);
    if (outcome == OUTCOME_SUCCESS) outcome = policy_read(invocation, &policy);
    if (outcome == OUTCOME_SUCCESS) {
        const struct collect_source source = {invocation->dir, own_path, &config, &own.card.agency, &policy.warninglists};
        outcome = make(invocation, &source, aim, out);
        policy_file_free(&policy);
    }
    card_file_free(&own);
    return outcome;
}
