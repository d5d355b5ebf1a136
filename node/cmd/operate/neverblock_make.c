#include "node/cmd/operate/neverblock_make.h"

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

static enum outcome make(const struct invocation *invocation, const struct collect_source *source, bool keep, struct lists **out) {
    struct buf compact = {0}, problems = {0};
    enum err err = collect(&compact, source, &problems);
    if (err == OK && out) err = lists_read(out, bytes_of_buf(&compact));
    if (err == OK && keep) err = dir_write(invocation->dir, COLLECT_MADE, bytes_of_buf(&compact), 0600);
    problems_say(invocation, bytes_of_buf(&problems));
    buf_free(&compact);
    buf_free(&problems);
    return err == OK ? OUTCOME_SUCCESS
                     : command_fail(invocation, command_outcome(err), "the never-block list cannot be made: %s", err_text(err));
}

enum outcome neverblock_make(const struct invocation *invocation, bool keep, struct lists **out) {
    static struct config config;
    static struct policy_settings policy;
    struct card_file own = {0};
    bool found;
    enum outcome outcome = setup_config(invocation, &config);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_own_card(invocation, &own);
    if (outcome == OUTCOME_SUCCESS) outcome = setup_policy(invocation, &policy, &found);
    if (outcome == OUTCOME_SUCCESS) {
        const struct collect_source source = {invocation->dir, &config, &own.card.agency, &policy.warninglists};
        outcome = make(invocation, &source, keep, out);
        policy_file_free(&policy);
    }
    card_file_free(&own);
    return outcome;
}
