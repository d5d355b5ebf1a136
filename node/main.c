/* comity: one binary; a table of commands. The processes of a node are this program too: `comity --role NAME`. */
#include "crypto/selftest.h"
#include "gossip/policy/policy.h"
#include "node/cmd/cli/cmd.h"
#include "node/cmd/cli/error_line.h"
#include "node/process/proc.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

/* In the order of `comity help --all`, which gives each task a heading (node/cmd/cli/overview.c). */
static const struct command *const table[] = {
    &cmd_init,      &cmd_run,        &cmd_stop,      &cmd_card,     &cmd_config,      &cmd_check_config, &cmd_version,
    &cmd_invite,    &cmd_join,       &cmd_introduce, &cmd_trust,    &cmd_peers,       &cmd_verify,       &cmd_publish,
    &cmd_extract,   &cmd_lint,       &cmd_correct,   &cmd_recall,   &cmd_publication, &cmd_search,       &cmd_show,
    &cmd_get,       &cmd_tag,        &cmd_related,   &cmd_today,    &cmd_match,       &cmd_observed,     &cmd_source,
    &cmd_why,       &cmd_case,       &cmd_hit,       &cmd_group,    &cmd_who,         &cmd_notify,       &cmd_constituent,
    &cmd_agreement, &cmd_request,    &cmd_alert,     &cmd_comment,  &cmd_topic,       &cmd_objection,    &cmd_news,
    &cmd_sighting,  &cmd_permission, &cmd_share,     &cmd_feed,     &cmd_export,      &cmd_subscription, &cmd_fetch,
    &cmd_hook,      &cmd_webhook,    &cmd_parcel,    &cmd_token,    &cmd_client,      &cmd_neverblock,   &cmd_held,
    &cmd_rule,      &cmd_policy,     &cmd_ledger,    &cmd_evidence, &cmd_user,        &cmd_grant,        &cmd_status,
    &cmd_matter,    &cmd_top,        &cmd_reload,    &cmd_node,     &cmd_root,        &cmd_backup,       &cmd_restore,
    &cmd_rebuild,   &cmd_scrub,      &cmd_decode,    NULL,
};

int main(int argc, char **argv) {
    const char *failed = "libsodium";
    signal(SIGPIPE, SIG_IGN);
    if (argc == 3 && strcmp(argv[1], "--role") == 0) {
        int status = proc_role_main(argv[2]);
        if (status >= 0) return status;
        fprintf(stderr, "comity: there is no role '%s'; `comity run` starts the roles by itself\n", argv[2]);
        return OUTCOME_USAGE;
    }
    if (selftest_run(&failed) != OK) {
        fprintf(stderr, "comity: the cryptographic self-test '%s' failed: this machine or its libsodium is not to be used\n",
                failed);
        return OUTCOME_INTERNAL;
    }
    if (policy_selftest(&failed) != OK) {
        fprintf(stderr, "comity: the self-test of the policy failed at '%s': this build is not to be used\n", failed);
        return OUTCOME_INTERNAL;
    }
    const enum outcome outcome = command_main(table, argc, argv);
    error_line_print(outcome);
    return outcome;
}
