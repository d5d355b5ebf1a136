/* comity reload: the running node puts a changed policy and changed hooks in force. SIGHUP runs this command too. */
#include "node/base/dir.h"
#include "node/cmd/cli/client.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/settings_source.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/operate/neverblock_make.h"
#include "node/control/requests_processes.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/process/proc_reload.h"

#include <stdlib.h>

#define PATIENCE_MS 60000

static void yields_put(struct buf *out, const char *dir) {
    static struct policy_settings settings;
    char message[POLICY_FILE_ERROR_MAX];
    bool found;
    if (policy_file_read_dir(&settings, dir, &found, message) == OK) hit_yields_text(out, &settings);
    policy_file_free(&settings);
}

/* The other nodes are sent the file. */
static void reach_put(struct buf *out, const struct invocation *invocation) {
    struct card_file own;
    size_t nodes = 0;
    if (setup_own_card(invocation, &own) == OUTCOME_SUCCESS)
        for (size_t i = 0; i < own.card.agency.node_count; i++) nodes += !own.card.agency.nodes[i].revoked;
    if (nodes > 1) buf_put_text(out, "This agency's other nodes apply it when it arrives.\n");
    card_file_free(&own);
}

static void reloaded_print(const struct invocation *invocation, const uint64_t told[static RELOADED_COUNT]) {
    SCOPED struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("policy_changed", (bool)(told[RELOADED_POLICY_CHANGED] != 0)),
                     KEY("hooks_changed", (bool)(told[RELOADED_HOOKS_CHANGED] != 0)), KEY("hooks", told[RELOADED_HOOKS]),
                     KEY("two_persons_kept", (bool)(told[RELOADED_TWO_PERSONS_KEPT] != 0)));
        json_out_line(&json);
    } else {
        buf_put_text(&out, told[RELOADED_POLICY_CHANGED] ? "The new policy is in force.\n" : "The policy is unchanged.\n");
        if (told[RELOADED_POLICY_CHANGED]) reach_put(&out, invocation);
        if (told[RELOADED_POLICY_CHANGED]) yields_put(&out, invocation->dir);
        if (told[RELOADED_TWO_PERSONS_KEPT])
            buf_put_text(&out, "Acts that were deleted from two_persons still need two persons: see `comity matter`.\n");
        buf_put_format(&out, "The hooks %s: %llu active.\n", told[RELOADED_HOOKS_CHANGED] ? "have changed" : "are unchanged",
                       (unsigned long long)told[RELOADED_HOOKS]);
    }
    command_print_buf(&out);
}

static enum outcome run(const struct invocation *invocation) {
    const struct link_question question = {
        ASK(RELOAD, ask_name, bytes_of_text(getenv(PROC_RELOAD_VARIABLE) ? RELOAD_BY_SIGNAL : "")), .timeout_ms = PATIENCE_MS};
    uint64_t told[RELOADED_COUNT];
    struct client client;
    enum outcome outcome = setup_owner(invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = neverblock_make(invocation, NEVERBLOCK_TRY, NULL);
    if (outcome == OUTCOME_SUCCESS) outcome = settings_source_again(invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = client_counts(&client, &question, NULL, NULL, told, RELOADED_COUNT);
    client_close(&client);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    reloaded_print(invocation, told);
    /* The policy names warninglist files, which the engine may not read. So this command builds the never-block list from them for
       the engine. */
    outcome = neverblock_make(invocation, NEVERBLOCK_RELOAD, NULL);
    return outcome == OUTCOME_SUCCESS ? outcome : command_fail(invocation, outcome, "the previous never-block list stays in force");
}

static const struct example examples[] = {
    {"Put a changed policy and changed hooks in force", "reload"},
    {},
};

const struct command cmd_reload = {
    .name = "reload",
    .examples = examples,
    .forms = ONE_FORM("", ""),
    .summary = "put a changed policy, hooks and never-block list in force",
    .details = "The running node reads " DIR_POLICY ", " DIR_HOOKS
               " and never-block.txt again, from DIR or the folder of `run --config`.\n"
               "If one has an error, nothing changes and the exit code is 3. Links stay open. If the policy has changed, a\n"
               "publication that is under way ends with an error. A change of " DIR_CONFIG " takes a restart.\n"
               "SIGHUP and `systemctl reload comity` do the same.",
    .prints_json = true,
    .run = run,
};
