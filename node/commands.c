#include "node/commands.h"

#include "node/base/apps.h"
#include "node/cmd/cli/cmd.h"

#include <string.h>
#include <threads.h>

/* In the order of `comity help --all`, which gives each task a heading (node/cmd/cli/overview.c). */
static const struct command *const core[] = {
    &cmd_init,       &cmd_run,          &cmd_stop,      &cmd_card,    &cmd_config,     &cmd_check_config, &cmd_version,
    &cmd_invite,     &cmd_join,         &cmd_introduce, &cmd_trust,   &cmd_guest,      &cmd_peers,        &cmd_verify,
    &cmd_publish,    &cmd_extract,      &cmd_lint,      &cmd_correct, &cmd_recall,     &cmd_publication,  &cmd_search,
    &cmd_get,        &cmd_tag,          &cmd_related,   &cmd_today,   &cmd_source,     &cmd_why,          &cmd_group,
    &cmd_who,        &cmd_agreement,    &cmd_request,   &cmd_alert,   &cmd_permission, &cmd_share,        &cmd_feed,
    &cmd_export,     &cmd_subscription, &cmd_fetch,     &cmd_hook,    &cmd_webhook,    &cmd_token,        &cmd_client,
    &cmd_neverblock, &cmd_held,         &cmd_rule,      &cmd_policy,  &cmd_ledger,     &cmd_evidence,     &cmd_user,
    &cmd_grant,      &cmd_status,       &cmd_matter,    &cmd_top,     &cmd_reload,     &cmd_node,         &cmd_root,
    &cmd_backup,     &cmd_restore,      &cmd_rebuild,   &cmd_scrub,   &cmd_decode,
};

static const struct command *all[128];

static void all_join(void) {
    struct joined joined = JOINED(all);
    for (size_t i = 0; i < countof(core); i++) joined_add(&joined, &core[i]);
    EACH_APP_ENTRY (command, commands) {
        size_t at = 0;
        while (at < joined.count && strcmp(all[at]->name, (*command)->behind) != 0) at++;
        joined_insert(&joined, at + 1, command);
    }
}

const struct command *const *commands_all(void) {
    static once_flag once = ONCE_FLAG_INIT;
    call_once(&once, all_join);
    return all;
}
