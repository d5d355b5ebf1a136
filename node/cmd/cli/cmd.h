/* cmd: the commands, one cmd_*.c each; node/commands.c puts them into its table. */
#ifndef NODE_CMD_H
#define NODE_CMD_H

#include "node/cmd/cli/command.h"

extern const struct command cmd_init, cmd_run, cmd_stop, cmd_card, cmd_config, cmd_check_config, cmd_version, cmd_invite, cmd_join,
    cmd_introduce, cmd_trust, cmd_peers, cmd_verify, cmd_publish, cmd_extract, cmd_lint, cmd_correct, cmd_recall, cmd_publication,
    cmd_search, cmd_get, cmd_tag, cmd_related, cmd_today, cmd_source, cmd_why, cmd_group, cmd_who, cmd_agreement, cmd_request,
    cmd_alert, cmd_permission, cmd_share, cmd_feed, cmd_export, cmd_subscription, cmd_fetch, cmd_hook, cmd_webhook, cmd_token,
    cmd_guest, cmd_client, cmd_neverblock, cmd_held, cmd_rule, cmd_policy, cmd_ledger, cmd_evidence, cmd_user, cmd_grant,
    cmd_status, cmd_matter, cmd_top, cmd_reload, cmd_node, cmd_root, cmd_backup, cmd_restore, cmd_rebuild, cmd_scrub, cmd_decode;

#endif
